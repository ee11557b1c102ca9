package org.mesohub.format.source.influx;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;

/** InfluxDB's lines, plain and as an export. */
class LineProtocolFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of("", "# DDL\nCREATE DATABASE a\n# DML\n# CONTEXT-DATABASE: a\n")
        .map(start -> (start + LineProtocolReaderTest.SAMPLE).getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_read_alike_in_any_pieces(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
