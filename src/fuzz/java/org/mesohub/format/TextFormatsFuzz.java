package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.read.TableReadersTest;
import org.mesohub.format.source.metar.MetarReaderTest;
import org.mesohub.format.source.synoptic.SynopticReaderTest;

/** Tables and bulletins of other networks, in whatever encoding. */
class TextFormatsFuzz {
  private static final SourceHints HINTS =
      new SourceHints("a_20190701.txt", null, 0, ZoneOffset.ofHours(-7), "");

  static Stream<byte[]> seeds() {
    return Stream.of(
            "Title\n\nStation;Date;Time;Temp (°C);note\nA;13.5.24;1:00 PM;1.013,2;\"a\nb\"\n",
            "time,North - Temp (°F),South - rh\n1714564800,65,NA\n",
            "station,lat,lon,elevation_ft,name\nA,40.5,-111.5,4800,Roof\n",
            TableReadersTest.DAT,
            TableReadersTest.IEM,
            TableReadersTest.OKLAHOMA,
            TableReadersTest.TOA5,
            TableReadersTest.SYNOPTIC,
            SynopticReaderTest.SERIES,
            SynopticReaderTest.STATIONS,
            MetarReaderTest.BULLETINS)
        .flatMap(text ->
            Stream.of(
                text.getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE)));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, HINTS);
  }
}
