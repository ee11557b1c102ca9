package org.mesohub.format.binary.parquet;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.Exports;
import org.mesohub.http.wire.erddap.FileType;

/** Parquet: a footer that counts and locates everything, and pages. */
class ParquetFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
        Exports.of(FileType.parquet),
        Exports.of(FileType.parquetWMeta),
        ParquetFiles.file(
            100, ParquetFiles.dictionary("a"), ParquetFiles.indexes(100, 100 << 1, 1)),
        ParquetFiles.file(
            80,
            ParquetFiles.dictionary("a".repeat(5_000)),
            ParquetFiles.indexes(0, 0, 0),
            ParquetFiles.indexes(80, 10 << 1 | 1, 10)));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
