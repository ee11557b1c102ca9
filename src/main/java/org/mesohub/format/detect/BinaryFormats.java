package org.mesohub.format.detect;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.madis.Netcdf4Reader;
import org.mesohub.format.madis.NetcdfReader;

/** Recognizes binary formats by their first bytes. */
final class BinaryFormats {
  private static final String NETCDF = "CDF";

  /** NetCDF-4 is HDF5 inside. */
  private static final String HDF5 = "\u0089HDF\r\n\u001a\n";

  /** Classic, with 64-bit offsets, and with 64-bit data. */
  private static final String NETCDF_VERSIONS = "\u0001\u0002\u0005";

  /** Beginnings of formats that are not read, and their names. */
  private static final List<Magic> MAGICS =
      List.of(
          new Magic("\u001f\u008b", "gzip inside gzip; unpack it once"),
          new Magic("PK\u0003\u0004", "a zip archive; unpack it"),
          new Magic("BZh", "bzip2; unpack it"),
          new Magic("\u00fd7zXZ", "xz; unpack it"),
          new Magic("(\u00b5/\u00fd", "zstd; unpack it"),
          new Magic("PAR1", "Parquet"),
          new Magic("GRIB", "GRIB"),
          new Magic("BUFR", "BUFR"),
          new Magic("%PDF", "PDF"));

  private BinaryFormats() {}

  /** A beginning of a file, one char per byte, and what it means. */
  private record Magic(String bytes, String name) {}

  /**
   * The name of a format that is not read; null when the bytes are none of those known, or too few
   * to tell.
   */
  static @Nullable String foreign(byte[] b, int off, int len) {
    for (Magic magic : MAGICS) {
      if (len >= magic.bytes.length() && startsWith(b, off, magic.bytes)) {
        return magic.name;
      }
    }
    return null;
  }

  /** The reader for bytes that are no text; null when they may be text, or too few to tell. */
  static @Nullable FormatReader binary(byte[] b, int len, ReaderOptions options, RowSink sink) {
    if (len >= HDF5.length() && startsWith(b, 0, HDF5)) {
      return new Netcdf4Reader(options, sink);
    }
    boolean netcdf =
        len > NETCDF.length()
            && startsWith(b, 0, NETCDF)
            && NETCDF_VERSIONS.indexOf(b[NETCDF.length()]) >= 0;
    return netcdf ? new NetcdfReader(options, sink) : null;
  }

  private static boolean startsWith(byte[] b, int off, String text) {
    for (int i = 0; i < text.length(); i++) {
      if ((b[off + i] & 0xFF) != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }
}
