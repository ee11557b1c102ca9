package org.mesohub.format.binary.netcdf;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.Exports;
import org.mesohub.http.wire.erddap.FileType;

/** Tables in classic netCDF and netCDF-4, in each representation of time series. */
class NetcdfTableFuzz {
  static Stream<byte[]> seeds() {
    return Stream.concat(
        Stream.of(Exports.of(FileType.nc), Exports.of(FileType.ncCF)),
        Stream.concat(Shapes.SERIES.stream(), Shapes.OTHERS.stream()).map(Shapes::file));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input, SourceHints.NONE);
  }
}
