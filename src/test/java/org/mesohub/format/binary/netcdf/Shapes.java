package org.mesohub.format.binary.netcdf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** The files of {@code shapes.py}; a name ends in 3 for the classic format and 4 for netCDF-4. */
final class Shapes {
  /** The same observations in each representation. */
  static final List<String> SERIES =
      List.of(
          "orthogonal3",
          "orthogonal4",
          "transposed3",
          "transposed4",
          "chunked4",
          "described4",
          "incomplete3",
          "incomplete4",
          "indexed3",
          "indexed4",
          "contiguous3",
          "contiguous4");

  static final List<String> OTHERS =
      List.of("bounds3", "bounds4", "heights4", "snapshot4", "gaps4", "numbered4");

  private Shapes() {}

  static byte[] file(String name) {
    try (var in =
        new GZIPInputStream(
            Objects.requireNonNull(Shapes.class.getResourceAsStream(name + ".nc.gz")))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
