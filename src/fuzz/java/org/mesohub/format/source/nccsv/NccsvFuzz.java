package org.mesohub.format.source.nccsv;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;

/** NCCSV with patterns, counted times and packed numbers. */
class NccsvFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
            NccsvReaderTest.BUOY,
            NccsvReaderTest.BUOY
                .replace("M/d/yyyy H:mm", "days since 2024-05-01")
                .replaceAll("5/1/2024 (..):00", "$1")
                .replace("ticks,*DATA", "ticks,scale_factor,0.1f\nticks,*DATA"))
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
