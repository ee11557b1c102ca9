package org.mesohub.format.binary.netcdf;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;

/**
 * The header of a classic netCDF file (NetCDF Classic Format Specification; CDF-1, CDF-2 and
 * CDF-5).
 *
 * @param records length of the unlimited dimension; -1 if the writer did not set it
 * @param texts the global attributes of characters
 */
public record Header(long records, List<Variable> variables, Map<String, String> texts) {
  /** Longest header read, bytes; that of a MADIS file with 186 variables has 70 KB. */
  static final int BYTES_MAX = 4 << 20;

  /** Most entries of a list; more do not fit in {@link #BYTES_MAX}. */
  private static final int COUNT_MAX = 1 << 20;

  private static final int TAG_DIMENSION = 10;
  private static final int TAG_VARIABLE = 11;
  private static final int TAG_ATTRIBUTE = 12;
  private static final int VERSION_64_BIT_DATA = 5;

  /** Numbers of an attribute that are kept. */
  static final int NUMBERS_MAX = 64;

  /** Types of values, numbered from 1 as in the format, with their default fill values. */
  public enum Type {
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

    public final int bytes;
    final double fill;

    Type(int bytes, double fill) {
      this.bytes = bytes;
      this.fill = fill;
    }

    boolean isInteger() {
      return this != FLOAT && this != DOUBLE && this != CHAR;
    }

    /** A value as {@link Variable#numbers} holds it. */
    Number attribute(double value) {
      if (isInteger() && value < 0x1p63) {
        return (long) value;
      }
      return this == FLOAT ? (Number) (float) value : (Number) value;
    }

    /** The big-endian value at an offset. */
    public double read(byte[] b, int at) {
      return switch (this) {
        case BYTE -> b[at];
        case CHAR, UBYTE -> b[at] & 0xFF;
        case SHORT -> (short) (b[at] << 8 | (b[at + 1] & 0xFF));
        case USHORT -> (b[at] & 0xFF) << 8 | (b[at + 1] & 0xFF);
        case INT -> int32(b, at);
        case UINT -> Integer.toUnsignedLong(int32(b, at));
        case FLOAT -> Float.intBitsToFloat(int32(b, at));
        case DOUBLE -> Double.longBitsToDouble(int64(b, at));
        case INT64 -> (double) int64(b, at);
        case UINT64 -> unsigned(int64(b, at));
      };
    }

    private static int int32(byte[] b, int at) {
      return b[at] << 24 | (b[at + 1] & 0xFF) << 16 | (b[at + 2] & 0xFF) << 8 | (b[at + 3] & 0xFF);
    }

    private static long int64(byte[] b, int at) {
      return (long) int32(b, at) << 32 | Integer.toUnsignedLong(int32(b, at + 4));
    }

    private static double unsigned(long bits) {
      return bits >= 0 ? (double) bits : Double.parseDouble(Long.toUnsignedString(bits));
    }
  }

  /**
   * @param length 0 for the unlimited dimension
   */
  public record Dimension(String name, long length) {}

  /**
   * @param texts attributes of characters, not stripped
   * @param numbers the other attributes, as Long, Float or Double
   * @param begin offset of the first value
   */
  public record Variable(
      String name,
      List<Dimension> dimensions,
      Type type,
      Map<String, String> texts,
      Map<String, List<Number>> numbers,
      long begin) {
    public String text(String attribute) {
      return texts.getOrDefault(attribute, "").strip();
    }

    public List<Number> numbers(String attribute) {
      return numbers.getOrDefault(attribute, List.of());
    }

    public boolean isRecord() {
      return !dimensions.isEmpty() && dimensions.get(0).length == 0;
    }

    /** The dimensions without that of a text's characters. */
    List<Dimension> shape() {
      return hasTextDimension() ? dimensions.subList(0, dimensions.size() - 1) : dimensions;
    }

    /** Length of one number or text, bytes. */
    long valueBytes() {
      return hasTextDimension() ? dimensions.getLast().length : type.bytes;
    }

    private boolean hasTextDimension() {
      return type == Type.CHAR && dimensions.size() > (isRecord() ? 1 : 0);
    }
  }

  /**
   * Parses the beginning of a file.
   *
   * @throws BufferUnderflowException if the header is longer
   * @throws FormatException if it is damaged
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
            .mapToLong(v ->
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

  /** A text that ends at its first NUL or fills its room; in UTF-8, or else as ERDDAP writes it. */
  static String text(ByteBuffer from, int room) {
    int start = skip(from, room);
    int length = 0;
    while (length < room && from.get(start + length) != 0) {
      length++;
    }
    String text = new String(from.array(), start, length, StandardCharsets.UTF_8);
    return text.indexOf('\uFFFD') < 0
        ? text
        : new String(from.array(), start, length, StandardCharsets.ISO_8859_1);
  }

  /** Advances a buffer and returns its former position. */
  private static int skip(ByteBuffer from, int length) {
    if (length > from.remaining()) {
      throw new BufferUnderflowException();
    }
    return from.position(from.position() + length).position() - length;
  }

  /** The refusal of a header, with a predicate such as "has a negative data offset". */
  public static FormatException damaged(String what) {
    return new FormatException(
        "the netCDF header " + what + ": the file is damaged, send it again");
  }

  /** A length rounded up to the format's alignment of four bytes. */
  public static long padded(long size) {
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
      if (records < -1) {
        throw damaged("has a negative number of records");
      }
      var dimensions = new ArrayList<Dimension>();
      for (int i = list(TAG_DIMENSION); i > 0; i--) {
        dimensions.add(dimension());
      }
      var texts = new HashMap<String, String>();
      attributes(texts, new HashMap<>());
      var variables = new ArrayList<Variable>();
      for (int i = list(TAG_VARIABLE); i > 0; i--) {
        variables.add(variable(dimensions));
      }
      return new Header(records, variables, texts);
    }

    /** A length of 32 bits is unsigned, as the netCDF library writes it in CDF-2. */
    private Dimension dimension() {
      String name = name();
      long length = version == VERSION_64_BIT_DATA ? size() : size() & 0xFFFF_FFFFL;
      if (length < 0) {
        throw damaged("has a dimension of negative length");
      }
      return new Dimension(name, length);
    }

    private Variable variable(List<Dimension> dimensions) {
      String name = name();
      var own = new ArrayList<Dimension>();
      for (int i = count(COUNT_MAX); i > 0; i--) {
        long id = size();
        if (id < 0 || id >= dimensions.size()) {
          throw damaged("names a dimension that it does not have");
        }
        own.add(dimensions.get((int) id));
      }
      var texts = new HashMap<String, String>();
      var numbers = new HashMap<String, List<Number>>();
      attributes(texts, numbers);
      Type type = type();
      size();
      long begin = version == 1 ? Integer.toUnsignedLong(bytes.getInt()) : bytes.getLong();
      if (begin < 0) {
        throw damaged("has a negative data offset");
      }
      return new Variable(name, own, type, texts, numbers, begin);
    }

    private void attributes(Map<String, String> texts, Map<String, List<Number>> numbers) {
      for (int i = list(TAG_ATTRIBUTE); i > 0; i--) {
        String name = name();
        Type type = type();
        int count = count(BYTES_MAX);
        int size = count * type.bytes;
        if (size > BYTES_MAX) {
          throw damaged("has an attribute that exceeds the header size limit");
        }
        if (type == Type.CHAR) {
          texts.put(name, text(bytes, count));
        } else {
          int from = skip(bytes, size);
          var values = new ArrayList<Number>();
          for (int j = 0; j < Math.min(count, NUMBERS_MAX); j++) {
            values.add(type.attribute(type.read(bytes.array(), from + j * type.bytes)));
          }
          numbers.put(name, values);
        }
        align();
      }
    }

    /** The number of entries of a list; an absent list has two zeros for its tag and number. */
    private int list(int tag) {
      int found = bytes.getInt();
      int entries = count(COUNT_MAX);
      if (found != tag && (found != 0 || entries != 0)) {
        throw damaged("is damaged at byte " + bytes.position());
      }
      return entries;
    }

    private Type type() {
      int number = bytes.getInt();
      if (number < 1 || number > Type.values().length) {
        throw damaged("has values of type " + number);
      }
      return Type.values()[number - 1];
    }

    private String name() {
      String name = text(bytes, count(BYTES_MAX));
      align();
      return name;
    }

    private void align() {
      skip(bytes, -bytes.position() & 3);
    }

    private long size() {
      return version == VERSION_64_BIT_DATA ? bytes.getLong() : bytes.getInt();
    }

    private int count(int max) {
      long count = size();
      if (count < 0 || count > max) {
        throw damaged("declares " + count + " elements at byte " + bytes.position());
      }
      return (int) count;
    }
  }
}
