package org.mesohub.format.source.madis;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.netcdf.Header.Type;

/**
 * A small netCDF variable without the record dimension: one column of a table.
 *
 * @param entries length of its first dimension
 * @param attributes those that are texts
 * @param data all entries, big-endian
 */
@SuppressWarnings("ArrayRecordComponent")
record FixedVariable(Type type, int entries, Map<String, String> attributes, byte[] data) {
  private static final int BYTES_MAX = 1 << 20;

  /** A buffer for the data of a variable. */
  static byte[] allocate(String name, long bytes) {
    if (bytes < 0 || bytes > BYTES_MAX) {
      throw new FormatException(
          "the netCDF variable %s has more than %,d bytes: the file is damaged, send it again"
              .formatted(name, BYTES_MAX));
    }
    return new byte[(int) bytes];
  }

  /** The first number of an entry; 0 if there is none. */
  int number(int entry) {
    return entry < entries && width() >= type.bytes ? (int) type.read(data, entry * width()) : 0;
  }

  /** The text of an entry without its padding; empty if there is none. */
  String text(int entry) {
    if (entry >= entries) {
      return "";
    }
    int at = entry * width();
    return new String(data, at, MadisRowParser.end(data, at, width()) - at, StandardCharsets.UTF_8);
  }

  private int width() {
    return data.length / entries;
  }
}
