package org.mesohub.format.workbook;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;
import org.mesohub.format.container.Archives;

/** The rows of a sheet, in a workbook with the right checksums. */
class WorkbookFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
            WorkbookTest.sheet("A"),
            "<row r='2'><c r='B2' s='2'><f t='shared' ref='B2:B3' si='0'>A1</f><v>45413.5</v></c><c t='s'><v>1</v></c></row>")
        .map(rows -> rows.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    String rows = new String(input, StandardCharsets.UTF_8);
    ReaderChecks.readsAlikeInPieces(Archives.zip(WorkbookTest.parts("", rows)), SourceHints.NONE);
  }
}
