package org.mesohub.format.source.madis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.netcdf.Header;
import org.mesohub.format.binary.netcdf.Header.Type;

/**
 * Where a classic netCDF file has its records and, before them, the {@link ProviderTable}.
 *
 * @param recordsAt offset of the first record, bytes
 * @param recordBytes length of a record, bytes
 * @param variables record variables by name
 * @param table the variables of the provider table by name; their data is still to be read
 */
record RecordLayout(
    long recordsAt,
    int recordBytes,
    Map<String, RecordLayout.Variable> variables,
    Map<String, RecordLayout.Fixed> table) {
  /** Longest record read, bytes; one of MADIS has 2 KB. */
  static final int RECORD_BYTES_MAX = 1 << 20;

  /**
   * A variable that has a value, or several, in each record.
   *
   * @param elements values in a record
   * @param at offset in the record, bytes
   * @param units as the file says; empty when it does not
   * @param fill value of cells that were never written, if told
   * @param missing value of cells without a valid value, if told
   * @param packing how numbers are packed, of which the two before are some; null for not at all
   */
  record Variable(
      Type type,
      int elements,
      int at,
      String units,
      @Nullable Double fill,
      @Nullable Double missing,
      @Nullable Packing packing) {
    /** The number that a record has here, of values that are packed the one that they stand for. */
    double unpacked(double number) {
      return packing == null ? number : packing.unpacked(number);
    }
  }

  /**
   * A variable that precedes the records.
   *
   * @param begin offset of its data in the file, bytes
   */
  record Fixed(long begin, FixedVariable variable) {
    /** Copies its part of some bytes, which are at an offset of the file. */
    void fill(long offset, byte[] bytes, int from, int length) {
      byte[] data = variable.data();
      long start = Math.max(begin, offset);
      long end = Math.min(begin + data.length, offset + length);
      if (start < end) {
        System.arraycopy(
            bytes, from + (int) (start - offset), data, (int) (start - begin), (int) (end - start));
      }
    }
  }

  /**
   * The layout that a header declares.
   *
   * @throws FormatException if its data cannot be read as a stream
   */
  static RecordLayout of(Header header) {
    List<Header.Variable> declared =
        header.variables().stream().filter(Header.Variable::isRecord).toList();
    if (declared.isEmpty()) {
      throw new FormatException(
          "the netCDF file has no record dimension, so its observations cannot be streamed;"
              + " make the dimension of its records unlimited (ncks --mk_rec_dmn)");
    }
    long from = declared.stream().mapToLong(Header.Variable::begin).min().orElse(0);
    // A single record variable is not padded.
    long size =
        declared.size() == 1
            ? bytes(declared.get(0))
            : declared.stream().mapToLong(v -> Header.padded(bytes(v))).sum();
    Map<String, Variable> variables = new LinkedHashMap<>();
    for (Header.Variable v : declared) {
      if (v.begin() - from > size - bytes(v) || size > RECORD_BYTES_MAX) {
        throw Header.damaged("has records that overlap or are longer than " + RECORD_BYTES_MAX);
      }
      variables.put(
          v.name(),
          new Variable(
              v.type(),
              elements(v),
              (int) (v.begin() - from),
              v.text("units"),
              number(v, "_FillValue"),
              number(v, "missing_value"),
              Packing.of(v.name(), attribute(v, "scale_factor"), attribute(v, "add_offset"))));
    }
    Map<String, Fixed> table = new LinkedHashMap<>();
    for (Header.Variable v : header.variables()) {
      if (!v.isRecord() && ProviderTable.VARIABLES.contains(v.name())) {
        if (v.begin() > from - bytes(v)) {
          throw Header.damaged("places " + v.name() + " among the records");
        }
        int entries = v.dimensions().isEmpty() ? 1 : length(v.dimensions().get(0));
        byte[] data = FixedVariable.allocate(v.name(), bytes(v));
        table.put(
            v.name(), new Fixed(v.begin(), new FixedVariable(v.type(), entries, v.texts(), data)));
      }
    }
    return new RecordLayout(from, (int) size, variables, table);
  }

  /** Values in one record, or in all of a fixed variable; saturates instead of overflowing. */
  private static int elements(Header.Variable v) {
    return (int)
        v.dimensions().stream()
            .skip(v.isRecord() ? 1 : 0)
            .mapToLong(RecordLayout::length)
            .reduce(1, (a, b) -> Math.min(Integer.MAX_VALUE, a * b));
  }

  private static int length(Header.Dimension dimension) {
    return (int) Math.min(Integer.MAX_VALUE, dimension.length());
  }

  private static long bytes(Header.Variable v) {
    return (long) elements(v) * v.type().bytes;
  }

  private static @Nullable Double number(Header.Variable v, String attribute) {
    List<Number> values = v.numbers(attribute);
    return values.isEmpty() ? null : values.get(0).doubleValue();
  }

  /** A text, or the first number as a Double; null for none. */
  private static @Nullable Object attribute(Header.Variable v, String name) {
    return v.texts().containsKey(name) ? v.texts().get(name) : number(v, name);
  }
}
