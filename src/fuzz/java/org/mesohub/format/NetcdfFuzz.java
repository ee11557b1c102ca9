package org.mesohub.format;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.source.madis.Netcdf4ReaderTest;
import org.mesohub.format.source.madis.NetcdfReaderTest;

/** MADIS files: a binary header that counts and places everything, then records. */
class NetcdfFuzz {
  static Stream<byte[]> seeds() {
    return Stream.concat(
        Stream.of(1, 2, 5).map(version -> NetcdfReaderTest.file(version).bytes()),
        Stream.of(Netcdf4ReaderTest.file()));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_bytes_are_rows_rejects_or_a_format_exception(byte[] input) {
    ReaderChecks.readsAlikeInPieces(input);
  }
}
