package org.mesohub.format.binary.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.binary.container.Archives.zip;
import static org.mesohub.format.binary.workbook.WorkbookTest.parts;
import static org.mesohub.format.binary.workbook.WorkbookTest.row;
import static org.mesohub.format.binary.workbook.WorkbookTest.sheet;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadCost;

/** Small workbooks that describe much work. */
class WorkbookCostTest {
  private static final List<String> FIRST = Collected.of(zip(parts("", sheet("A")))).rows();

  private static byte[] book(String rows) {
    return zip(parts("", sheet("A") + rows));
  }

  private static byte[] book(String rows, String path, String part) {
    Map<String, byte[]> parts = parts("", sheet("A") + rows);
    parts.put(path, part.getBytes(UTF_8));
    return zip(parts);
  }

  private static String repeat(int count, String format) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private static void refused(byte[] book, String part) {
    assertThatThrownBy(() -> ReadCost.read(book))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(part);
  }

  @Test
  void formulas_are_not_expanded() {
    String shared =
        "<c><f t='shared' ref='A3:NTP3' si='0'>%s1</f></c>".formatted("1+".repeat(100_000))
            + "<c><f t='shared' si='0'/></c>".repeat(10_000);
    String arrays = row("<c><f t='array' ref='A4:XFD1048576'>1</f></c>").repeat(2_000);
    assertThat(ReadCost.read(book(row(shared) + arrays)).rows()).isEqualTo(FIRST);
  }

  @Test
  void a_huge_number_rejects_only_its_value() {
    for (String number : List.of("1".repeat(3_000_000), "1e999999999")) {
      Collected read =
          ReadCost.read(
              book(row("farm", "B", "2024-05-01T12:00:00Z", "<c><v>" + number + "</v></c>")));
      assertThat(read.rows()).isEqualTo(FIRST);
      assertThat(read.rejects.size() + read.rejectedCells.size()).isEqualTo(1);
    }
  }

  @Test
  void a_long_shared_string_is_not_copied_into_every_cell() {
    String strings = "<sst><si><t>" + "_x0041_".repeat(400_000) + "</t></si></sst>";
    String cell = "<c t='s'><v>0</v></c>";
    assertThat(ReadCost.read(book(row(cell).repeat(200), "xl/strings.xml", strings)).rows())
        .isEqualTo(FIRST);
    refused(book(row(cell.repeat(16_000)), "xl/strings.xml", strings), "a row or text of more");
  }

  @Test
  void empty_space_and_merged_ranges_cost_nothing() {
    String rows =
        row("<c r='XFD1' s='1'/>").repeat(20_000)
            + "<row r='1048576'><c r='XFD1048576'><v>1</v></c></row>";
    String merged =
        "<mergeCells>" + "<mergeCell ref='A1:XFD1048576'/>".repeat(20_000) + "</mergeCells>";
    Collected read = ReadCost.read(book(rows + "</sheetData>" + merged + "<sheetData>"));
    assertThat(read.rows()).isEqualTo(FIRST);
    assertThat(read.warnings).singleElement().asString().endsWith("'1' in row 1048576");
  }

  @Test
  void a_stray_cell_in_the_last_column_costs_little() {
    for (int row : List.of(3, 148_576)) {
      String stray = "<row r='%d'><c r='XFD%<d'><v>1e300</v></c></row>".formatted(row);
      assertThat(ReadCost.read(book(stray)).rows()).isEqualTo(FIRST);
    }
  }

  @Test
  void xml_is_bounded() {
    String entities = "<!DOCTYPE sst [<!ENTITY a 'aaaa'><!ENTITY b '&a;&a;'>]>";
    refused(book("", "xl/strings.xml", entities + "<sst><si><t>&b;</t></si></sst>"), "damaged");
    refused(book("<row spans='" + "1".repeat(5 << 20) + "'/>"), "a row or text of more");
    refused(book(repeat(20_000, "<name%d/>")), "too many distinct XML names");
    refused(book("<row " + repeat(100_000, "xmlns:n%d='u' ") + "/>"), "too many namespaces");
    refused(book("<a>".repeat(200)), "nested too deeply");
    refused(book(row("<c><v>1</v></c>".repeat(20_000))), "more than 16384 columns");
  }

  @Test
  void sheets_cannot_share_a_part() {
    String sheets =
        "<workbook><sheets>" + repeat(4_000, "<sheet name='%d' id='r0'/>") + "</sheets></workbook>";
    refused(book("", "xl/workbook.xml", sheets), "no part of its own");
  }
}
