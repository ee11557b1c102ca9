package org.mesohub.http.wire.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.format.ByteBuilder;
import org.mesohub.storage.scan.InvalidQueryException;

/** A netCDF file in the classic format with 64-bit offsets (CDF-2), without records. */
public final class NetcdfFile {
  private static final int CHAR = 2;
  private static final int INT = 4;
  private static final int DOUBLE = 6;
  private static final int DIMENSIONS = 0x0A;
  private static final int VARIABLES = 0x0B;
  private static final int ATTRIBUTES = 0x0C;
  private static final int ALIGNMENT = 4;

  /** Longest variable of texts, bytes. */
  private static final long TEXT_BYTES_MAX = 64L << 20;

  private NetcdfFile() {}

  /**
   * A variable with its values.
   *
   * @param attributes texts, and {@code double[]}
   * @param length characters of each text; 0 for numbers
   * @param values as they stand in the file
   */
  public record Variable(
      String name,
      int type,
      Map<String, Object> attributes,
      String dimension,
      int length,
      ByteBuilder values) {
    /** That of a column. */
    public static Variable of(
        TableColumn column,
        Map<String, Object> attributes,
        String dimension,
        Cells cells,
        int count) {
      var values = new ByteBuilder(count * Double.BYTES + ALIGNMENT);
      if (column.type() != TableColumn.Type.TEXT) {
        for (int row = 0; row < count; row++) {
          Binary.big(values, Double.doubleToLongBits(cells.number(row)), Double.BYTES);
        }
        return new Variable(column.name(), DOUBLE, attributes, dimension, 0, values);
      }
      var texts = (Cells.Texts) cells;
      int length = 1;
      for (int row = 0; row < count; row++) {
        length = Math.max(length, text(texts, row).length);
      }
      if ((long) length * count > TEXT_BYTES_MAX) {
        throw InvalidQueryException.tooLarge(
            "%s: netCDF pads every string to the longest, which is too large for %,d rows; omit the variable or request fewer days or stations"
                .formatted(column.name(), count));
      }
      for (int row = 0; row < count; row++) {
        byte[] text = text(texts, row);
        values.append(text);
        values.append(new byte[length - text.length]);
      }
      // Without it, netCDF4-python and xarray return bytes.
      var encoded = new LinkedHashMap<>(attributes);
      encoded.put("_Encoding", "UTF-8");
      return new Variable(column.name(), CHAR, encoded, dimension, length, values);
    }

    private static byte[] text(Cells.Texts texts, int row) {
      return texts.has(row) ? texts.encoded(row, Binary::utf8) : new byte[0];
    }

    /** Whole numbers. */
    public static Variable counts(
        String name, Map<String, Object> attributes, String dimension, long[] counts) {
      var values = new ByteBuilder(counts.length * Integer.BYTES + ALIGNMENT);
      for (long count : counts) {
        Binary.big(values, count, Integer.BYTES);
      }
      return new Variable(name, INT, new TreeMap<>(attributes), dimension, 0, values);
    }

    private String lengthDimension() {
      return name + "_strlen";
    }
  }

  /** Appends a whole file to an empty builder. */
  public static void write(
      ByteBuilder out,
      Map<String, Object> attributes,
      Map<String, Integer> dimensions,
      List<Variable> variables) {
    Map<String, Integer> sizes = new LinkedHashMap<>(new TreeMap<>(dimensions));
    for (Variable variable : variables) {
      if (variable.length() > 0) {
        sizes.put(variable.lengthDimension(), variable.length());
      }
    }
    var head = new ByteBuilder(8_192);
    head(head, attributes, sizes, variables, 0);
    long begin = head.size(); // as long with the right offsets as without
    head(out, attributes, sizes, variables, begin);
    for (Variable variable : variables) {
      out.append(variable.values().array(), 0, variable.values().size());
      Binary.pad(out, ALIGNMENT);
    }
  }

  private static void head(
      ByteBuilder out,
      Map<String, Object> attributes,
      Map<String, Integer> sizes,
      List<Variable> variables,
      long begin) {
    out.append(new byte[] {'C', 'D', 'F', 2});
    Binary.big(out, 0, Integer.BYTES);
    list(out, DIMENSIONS, sizes.size());
    sizes.forEach((name, size) -> {
      name(out, name);
      Binary.big(out, size, Integer.BYTES);
    });
    attributes(out, attributes);
    list(out, VARIABLES, variables.size());
    List<String> order = List.copyOf(sizes.keySet());
    long at = begin;
    for (Variable variable : variables) {
      name(out, variable.name());
      boolean text = variable.length() > 0;
      Binary.big(out, text ? 2 : 1, Integer.BYTES);
      Binary.big(out, order.indexOf(variable.dimension()), Integer.BYTES);
      if (text) {
        Binary.big(out, order.indexOf(variable.lengthDimension()), Integer.BYTES);
      }
      attributes(out, variable.attributes());
      Binary.big(out, variable.type(), Integer.BYTES);
      long size = (variable.values().size() + ALIGNMENT - 1L) / ALIGNMENT * ALIGNMENT;
      Binary.big(out, Math.min(size, 0xFFFFFFFFL), Integer.BYTES);
      Binary.big(out, at, Long.BYTES);
      at += size;
    }
  }

  private static void list(ByteBuilder out, int tag, int count) {
    Binary.big(out, count == 0 ? 0 : tag, Integer.BYTES);
    Binary.big(out, count, Integer.BYTES);
  }

  private static void name(ByteBuilder out, String name) {
    text(out, Binary.utf8(name));
  }

  private static void text(ByteBuilder out, byte[] bytes) {
    Binary.big(out, bytes.length, Integer.BYTES);
    out.append(bytes);
    Binary.pad(out, ALIGNMENT);
  }

  private static void attributes(ByteBuilder out, Map<String, Object> attributes) {
    list(out, ATTRIBUTES, attributes.size());
    attributes.forEach((name, value) -> {
      name(out, name);
      if (value instanceof double[] numbers) {
        Binary.big(out, DOUBLE, Integer.BYTES);
        Binary.big(out, numbers.length, Integer.BYTES);
        for (double number : numbers) {
          Binary.big(out, Double.doubleToLongBits(number), Double.BYTES);
        }
      } else {
        Binary.big(out, CHAR, Integer.BYTES);
        text(out, Binary.utf8((String) value));
      }
    });
  }
}
