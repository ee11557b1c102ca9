package org.mesohub.format.records;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;

/** Rows in JSON: Mesohub's own, flat objects, ERDDAP's table and GeoJSON. */
class JsonRowsFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
            JsonReadersTest.OWN, JsonReadersTest.FLAT, JsonReadersTest.ERDDAP, JsonReadersTest.GEO)
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
