package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.source.metar.SynopBulletinTest;

/** Bulletins and downloads of SYNOP reports. */
class SynopFuzz {
  private static final SourceHints HINTS = SourceHints.NONE.withName("synop_20240115.txt");

  static Stream<byte[]> seeds() {
    return Stream.of(
            SynopBulletinTest.BULLETINS,
            "78001,2022,12,31,18,00,AAXX 31184 78001 07583 /3699 00104 29085 333 55408 41234 79999=")
        .map(text -> text.getBytes(StandardCharsets.US_ASCII));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, HINTS);
  }
}
