package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.source.metar.MetarReaderTest;

/** Bulletins, downloads and months of METAR reports. */
class MetarFuzz {
  private static final SourceHints HINTS = SourceHints.NONE.withName("a_20190701_20190831.txt");

  static Stream<byte[]> seeds() {
    return Stream.of(
            MetarReaderTest.BULLETINS,
            "202301051200 METAR EXYZ 051200Z 20005KT 20KM 05/02 Q1010=\n# x\n<pre>\n</pre>\n",
            "KXYZ 011153Z 11/2SM RMK PK WND 28045/15 4/012 I1004 10142 401121084\n"
                + "KXYZ 151153Z COR\nKXYA 311153Z RMK\nTAF KXYZ 151130Z 1512/1612=\nAAXX 15121\n")
        .map(text -> text.getBytes(StandardCharsets.US_ASCII));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, HINTS);
  }
}
