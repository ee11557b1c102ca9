package org.mesohub.format.netcdf;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The header of a classic netCDF file (CDF-1, CDF-2 or CDF-5), with the variables of all
 * dimensions.
 *
 * @param records length of the unlimited dimension; -1 if the writer did not set it
 */
record Header(long records, List<Variable> variables) {
  private static final int VERSION_64_BIT_DATA = 5;
  private static final int DIMENSIONS_MAX = 1_024;

  /** Numbers of an attribute that are kept. */
  private static final int NUMBERS_MAX = 16;

  /** Types of values, numbered from 1 as in the format, with their default fill values. */
  enum Type {
    BYTE(1, Double.NaN),
    CHAR(1, Double.NaN),
    SHORT(2, -32_767),
    INT(4, -2_147_483_647),
    FLOAT(4, 9.96921e36f),
    DOUBLE(8, 9.969209968386869e36),
    UBYTE(1, Double.NaN),
    USHORT(2, 65_535),
    UINT(4, 4_294_967_295.0),
    INT64(8, -0x1p63),
    UINT64(8, 0x1p64);

    final int bytes;
    final double fill;

    Type(int bytes, double fill) {
      this.bytes = bytes;
      this.fill = fill;
    }

    double read(ByteBuffer from) {
      return switch (this) {
        case BYTE -> from.get();
        case CHAR, UBYTE -> from.get() & 0xFF;
        case SHORT -> from.getShort();
        case USHORT -> from.getShort() & 0xFFFF;
        case INT -> from.getInt();
        case UINT -> Integer.toUnsignedLong(from.getInt());
        case FLOAT -> from.getFloat();
        case DOUBLE -> from.getDouble();
        case INT64 -> (double) from.getLong();
        case UINT64 -> Double.parseDouble(Long.toUnsignedString(from.getLong()));
      };
    }
  }

  /**
   * @param length 0 for the unlimited dimension
   */
  record Dimension(String name, long length) {}

  /**
   * @param texts attributes of characters
   * @param numbers the other attributes, as Float or Double
   * @param begin offset of the first value
   */
  record Variable(
      String name,
      List<Dimension> dimensions,
      Type type,
      Map<String, String> texts,
      Map<String, List<Number>> numbers,
      long begin) {
    String text(String attribute) {
      return texts.getOrDefault(attribute, "");
    }

    List<Number> numbers(String attribute) {
      return numbers.getOrDefault(attribute, List.of());
    }

    boolean isRecord() {
      return !dimensions.isEmpty() && dimensions.get(0).length == 0;
    }

    /** The dimensions without that of a text's characters. */
    List<Dimension> shape() {
      return hasTextDimension() ? dimensions.subList(0, dimensions.size() - 1) : dimensions;
    }

    /** Length of one number or text, bytes. */
    long valueBytes() {
      return hasTextDimension() ? dimensions.get(dimensions.size() - 1).length : type.bytes;
    }

    private boolean hasTextDimension() {
      return type == Type.CHAR && dimensions.size() > (isRecord() ? 1 : 0);
    }
  }

  /**
   * Parses the beginning of a file.
   *
   * @throws BufferUnderflowException if the header is longer
   * @throws IllegalArgumentException if it is invalid
   */
  static Header parse(ByteBuffer bytes) {
    return new Parser(bytes).header();
  }

  @Nullable Variable variable(String name) {
    return variables.stream().filter(v -> v.name.equals(name)).findFirst().orElse(null);
  }

  long length(Dimension dimension) {
    return dimension.length == 0 ? records : dimension.length;
  }

  /** Distance between two records, bytes. A single record variable is not padded. */
  long recordBytes() {
    long[] sizes =
        variables.stream()
            .filter(Variable::isRecord)
            .mapToLong(
                v ->
                    v.dimensions.stream()
                        .skip(1)
                        .mapToLong(Dimension::length)
                        .reduce(v.type.bytes, Math::multiplyExact))
            .toArray();
    long sum = 0;
    for (long size : sizes) {
      sum = Math.addExact(sum, sizes.length == 1 ? size : padded(size));
    }
    return sum;
  }

  /** A text that ends at its first NUL or fills its room. */
  static String text(ByteBuffer from, int room) {
    if (room > from.remaining()) {
      throw new BufferUnderflowException();
    }
    int start = from.position();
    int length = 0;
    while (length < room && from.get(start + length) != 0) {
      length++;
    }
    from.position(start + room);
    return new String(from.array(), start, length, StandardCharsets.UTF_8);
  }

  private static long padded(long size) {
    return (size + 3) & ~3L;
  }

  private static final class Parser {
    private final ByteBuffer bytes;
    private final int version;

    Parser(ByteBuffer bytes) {
      this.bytes = bytes;
      this.version = bytes.getInt() & 0xFF;
    }

    Header header() {
      long records = size();
      var dimensions = new ArrayList<Dimension>();
      for (int i = list(); i > 0; i--) {
        dimensions.add(new Dimension(name(), count()));
      }
      attributes(new HashMap<>(), new HashMap<>());
      var variables = new ArrayList<Variable>();
      for (int i = list(); i > 0; i--) {
        variables.add(variable(dimensions));
      }
      return new Header(records, variables);
    }

    private Variable variable(List<Dimension> dimensions) {
      String name = name();
      var own = new ArrayList<Dimension>();
      for (int i = count(); i > 0; i--) {
        int id = count();
        require(id < dimensions.size() && own.size() < DIMENSIONS_MAX);
        own.add(dimensions.get(id));
      }
      var texts = new HashMap<String, String>();
      var numbers = new HashMap<String, List<Number>>();
      attributes(texts, numbers);
      Type type = type();
      size();
      long begin = version == 1 ? Integer.toUnsignedLong(bytes.getInt()) : bytes.getLong();
      return new Variable(name, own, type, texts, numbers, begin);
    }

    private void attributes(Map<String, String> texts, Map<String, List<Number>> numbers) {
      for (int i = list(); i > 0; i--) {
        String name = name();
        Type type = type();
        int count = count();
        if (type == Type.CHAR) {
          texts.put(name, text(bytes, count).strip());
        } else {
          var values = new ArrayList<Number>();
          for (int j = 0; j < count; j++) {
            double value = type.read(bytes);
            if (j < NUMBERS_MAX) {
              values.add(type == Type.FLOAT ? (Number) (float) value : (Number) value);
            }
          }
          numbers.put(name, values);
        }
        align();
      }
    }

    private int list() {
      bytes.getInt();
      return count();
    }

    private Type type() {
      int number = bytes.getInt();
      require(number >= 1 && number <= Type.values().length);
      return Type.values()[number - 1];
    }

    private String name() {
      String name = text(bytes, count());
      align();
      return name;
    }

    private void align() {
      while (bytes.position() % 4 != 0) {
        bytes.get();
      }
    }

    private long size() {
      return version == VERSION_64_BIT_DATA ? bytes.getLong() : bytes.getInt();
    }

    private int count() {
      long count = size();
      require(count >= 0 && count <= Integer.MAX_VALUE);
      return (int) count;
    }

    private static void require(boolean condition) {
      if (!condition) {
        throw new IllegalArgumentException("its header is invalid");
      }
    }
  }
}
