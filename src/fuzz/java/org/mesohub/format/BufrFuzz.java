package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.source.bufr.BufrReaderTest;

/** BUFR messages with replication, operators and compression. */
class BufrFuzz {
  static Stream<byte[]> seeds() {
    return BufrReaderTest.samples();
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
