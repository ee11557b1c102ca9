package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.table.layout.providers.GhcnhTest;
import org.mesohub.format.table.layout.providers.IsdTest;
import org.mesohub.format.table.layout.providers.LcdTest;
import org.mesohub.format.table.layout.providers.NdbcTest;
import org.mesohub.format.table.layout.providers.UscrnTest;

/** The tables of NOAA's archives, with and without the zone that some of them need. */
class ArchivesFuzz {
  private static final SourceHints HINTS = TextInput.HINTS.withName("41099.txt");

  static Stream<byte[]> seeds() {
    return Stream.of(
            IsdTest.CSV,
            IsdTest.LITE,
            IsdTest.HISTORY,
            GhcnhTest.PSV,
            LcdTest.ENGLISH,
            LcdTest.METRIC,
            NdbcTest.HISTORICAL,
            UscrnTest.SUBHOURLY,
            UscrnTest.HOURLY,
            UscrnTest.DAILY)
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, HINTS);
    ReaderChecks.readsAlikeInPieces(input, HINTS.withZone(ZoneId.of("America/Chicago")));
  }
}
