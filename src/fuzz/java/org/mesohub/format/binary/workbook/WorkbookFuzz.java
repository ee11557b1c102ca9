package org.mesohub.format.binary.workbook;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.Archives;

/**
 * The rows of a sheet, or a whole part named by its root element, in a workbook with the right
 * checksums; or an .xls file, with or without its container.
 */
class WorkbookFuzz {
  private static final Map<String, String> PARTS =
      Map.of(
          "<sst", "xl/strings.xml", "<styleSheet", "xl/styles.xml", "<workbook", "xl/workbook.xml");

  static Stream<byte[]> seeds() {
    var cells =
        new XlsFile.Sheet("T", XlsFile.bytes(XlsTest.CELLS, XlsFile.record(0xE5, 1, 0, 1, 0, 2)));
    byte[] stream = XlsFile.stream(XlsFile.BIFF8, XlsTest.STRINGS, XlsFile.sheet("S", "A"), cells);
    return Stream.concat(
        xlsxSeeds(),
        Stream.of(
            stream,
            XlsFile.stream(XlsFile.BIFF5, XlsFile.record(0x42, 1251), XlsFile.sheet("S", "A")),
            XlsFile.compound("Workbook", stream),
            XlsFile.compound("Book", XlsFile.bytes(stream, new byte[4_096]))));
  }

  private static Stream<byte[]> xlsxSeeds() {
    return Stream.of(
            WorkbookTest.sheet("A"),
            WorkbookTest.sheet("A")
                + "<row r='1048576'><c r='XFD1048576' s='6'><v>1e300</v></c></row>",
            WorkbookTest.sheet("A") + "<row r='3'><c r='XFD3' s='6'><v>1e300</v></c></row>",
            "<row><c t='str'><f t='array' ref='A1:B2'>1</f><v>_x0041_</v></c><c t='e'><v>#N/A</v></c><c t='b'><v>1</v></c></row>",
            "<sst><si><t>a</t></si><si><r><t>b</t></r><rPh><t>c</t></rPh></si></sst>",
            "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='[h]:mm'/></numFmts><cellXfs><xf numFmtId='164'/></cellXfs></styleSheet>",
            "<workbook><workbookPr date1904='1'/><sheets><sheet name='a' id='r0' state='hidden'/></sheets><calcPr fullCalcOnLoad='1'/></workbook>",
            "<row r='2'><c r='B2' s='2'><f t='shared' ref='B2:B3' si='0'>A1</f><v>45413.5</v></c><c t='s'><v>1</v></c></row>")
        .map(rows -> rows.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    if (XlsReader.SIGNATURE.matcher(new String(input, StandardCharsets.ISO_8859_1)).lookingAt()) {
      ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
      return;
    }
    String text = new String(input, StandardCharsets.UTF_8);
    String root = PARTS.keySet().stream().filter(text::startsWith).findFirst().orElse(null);
    Map<String, byte[]> parts =
        WorkbookTest.parts("", root == null ? text : WorkbookTest.sheet("A"));
    if (root != null) {
      parts.put(PARTS.get(root), input);
    }
    ReaderChecks.readsAlikeInPieces(Archives.zip(parts), SourceHints.NONE);
  }
}
