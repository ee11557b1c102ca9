package org.mesohub.format.binary.container;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;

/** Archives and compressed streams, also inside each other. */
class ContainerFuzz {
  static Stream<byte[]> seeds() {
    Map<String, byte[]> files =
        Archives.files(
            "a.csv", Archives.table("A"), "x".repeat(120), Archives.zstd(Archives.table("B")));
    return Stream.of(
        Archives.zip(files),
        Archives.tar(files),
        Archives.zip(Archives.files("a.zip", Archives.zip(files))),
        Archives.zstd(
            Archives.concat(
                Archives.table("A"), "\n".repeat(20_000).getBytes(StandardCharsets.UTF_8))),
        Archives.xz(Archives.tar(files)),
        Archives.bzip2(Archives.table("A")),
        Archives.zstd(Archives.table("A")));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
