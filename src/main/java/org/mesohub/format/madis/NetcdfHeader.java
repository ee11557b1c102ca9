package org.mesohub.format.madis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;

/**
 * The header of a netCDF classic file (NetCDF Classic Format Specification; versions 1, 2 and 5).
 * Of the variables without the record dimension, only those of the {@link ProviderTable} are kept.
 *
 * @param records number of records; {@link #UNKNOWN_RECORDS} when the writer never came back to
 *     tell
 * @param recordsAt offset of the first record, bytes
 * @param recordBytes length of a record, bytes
 * @param variables record variables by name
 * @param table the variables of the provider table by name; their data is still to be read
 */
record NetcdfHeader(
    long records,
    long recordsAt,
    long recordBytes,
    Map<String, NetcdfHeader.Variable> variables,
    Map<String, NetcdfHeader.Fixed> table) {
  static final long UNKNOWN_RECORDS = -1;

  /** Names, dimensions and values of attributes; more is no header. */
  private static final int COUNT_MAX = 1 << 20;

  private static final int TAG_DIMENSION = 10;
  private static final int TAG_VARIABLE = 11;
  private static final int TAG_ATTRIBUTE = 12;
  private static final int VERSION_64_BIT_DATA = 5;

  /** Types of values, numbered from 1 as in the format. */
  enum Type {
    BYTE(1),
    CHAR(1),
    SHORT(2),
    INT(4),
    FLOAT(4),
    DOUBLE(8),
    UBYTE(1),
    USHORT(2),
    UINT(4),
    INT64(8),
    UINT64(8);

    final int bytes;

    Type(int bytes) {
      this.bytes = bytes;
    }
  }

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

  /** Thrown when the bytes end within the header. */
  static final class IncompleteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    IncompleteException() {
      super("the header goes on", null, false, false);
    }
  }

  /**
   * Reads a header from the beginning of a file.
   *
   * @throws IncompleteException when it is longer than the bytes
   * @throws FormatException when it is none, or one whose data cannot be read as they come
   */
  static NetcdfHeader parse(byte[] bytes, int length) {
    return new Parser(bytes, length).header();
  }

  /** A declared variable, before it is known where records begin. */
  private record Declared(
      String name,
      boolean record,
      int entries,
      long elements,
      Type type,
      Map<String, Object> attributes,
      long begin) {
    long bytes() {
      return elements * type.bytes;
    }

    Fixed fixed() {
      Map<String, String> texts = new LinkedHashMap<>();
      attributes.forEach(
          (key, value) -> {
            if (value instanceof String text) {
              texts.put(key, text);
            }
          });
      return new Fixed(
          begin, new FixedVariable(type, entries, texts, FixedVariable.allocate(name, bytes())));
    }
  }

  private static final class Parser {
    private final byte[] bytes;
    private final int length;
    private final boolean wide;
    private final boolean wideOffsets;
    private int at = 4;

    Parser(byte[] bytes, int length) {
      this.bytes = bytes;
      this.length = length;
      need(4);
      this.wide = bytes[3] == VERSION_64_BIT_DATA;
      this.wideOffsets = bytes[3] != 1;
    }

    NetcdfHeader header() {
      long records = wide ? int64() : int32();
      boolean unknown = records == -1;
      if (records < -1) {
        throw bad("has a negative number of records");
      }
      List<Long> dimensions = new ArrayList<>();
      for (int i = list(TAG_DIMENSION); i > 0; i--) {
        name();
        long size = wide ? int64() : int32() & 0xFFFF_FFFFL;
        dimensions.add(Math.max(0, Math.min(size, Integer.MAX_VALUE)));
      }
      attributes();
      List<Declared> ofRecords = new ArrayList<>();
      Map<String, Declared> table = new LinkedHashMap<>();
      for (int i = list(TAG_VARIABLE); i > 0; i--) {
        Declared variable = variable(dimensions);
        if (variable.record) {
          ofRecords.add(variable);
        } else if (ProviderTable.VARIABLES.contains(variable.name)) {
          table.put(variable.name, variable);
        }
      }
      return layout(unknown ? UNKNOWN_RECORDS : records, ofRecords, table);
    }

    private static NetcdfHeader layout(
        long records, List<Declared> declared, Map<String, Declared> table) {
      if (declared.isEmpty()) {
        throw new FormatException(
            "the netCDF file has no record dimension, so its observations cannot be streamed;"
                + " make the dimension of its records unlimited (ncks --mk_rec_dmn)",
            0);
      }
      long from = declared.stream().mapToLong(Declared::begin).min().orElse(0);
      // A single record variable is not padded.
      long size =
          declared.size() == 1
              ? declared.get(0).bytes()
              : declared.stream().mapToLong(v -> padded(v.bytes())).sum();
      Map<String, Variable> variables = new LinkedHashMap<>();
      for (Declared v : declared) {
        if (v.begin - from + v.bytes() > size || size > NetcdfReader.RECORD_BYTES_MAX) {
          throw bad("has records that overlap or are longer than " + NetcdfReader.RECORD_BYTES_MAX);
        }
        variables.put(
            v.name,
            new Variable(
                v.type,
                (int) v.elements,
                (int) (v.begin - from),
                v.attributes.get("units") instanceof String units ? units.strip() : "",
                number(v.attributes.get("_FillValue")),
                number(v.attributes.get("missing_value")),
                Packing.of(
                    v.name, v.attributes.get("scale_factor"), v.attributes.get("add_offset"))));
      }
      Map<String, Fixed> fixed = new LinkedHashMap<>();
      for (Declared v : table.values()) {
        if (v.begin > from - v.bytes()) {
          throw bad("places " + v.name + " among the records");
        }
        fixed.put(v.name, v.fixed());
      }
      return new NetcdfHeader(records, from, size, variables, fixed);
    }

    private static @Nullable Double number(@Nullable Object value) {
      return value instanceof Double number ? number : null;
    }

    private Declared variable(List<Long> dimensions) {
      String name = name();
      long elements = 1;
      int entries = 1;
      boolean record = false;
      for (int i = count(), first = i; i > 0; i--) {
        long id = wide ? int64() : int32();
        if (id < 0 || id >= dimensions.size()) {
          throw bad("names a dimension that it does not have");
        }
        long size = dimensions.get((int) id);
        entries = i == first ? (int) size : entries;
        record |= i == first && size == 0;
        elements = Math.min(Integer.MAX_VALUE, elements * (i == first && size == 0 ? 1 : size));
      }
      Map<String, Object> attributes = attributes();
      Type type = type();
      if (wide) {
        int64();
      } else {
        int32();
      }
      long begin = wideOffsets ? int64() : int32() & 0xFFFF_FFFFL;
      if (begin < 0) {
        throw bad("has a negative data offset");
      }
      return new Declared(name, record, entries, elements, type, attributes, begin);
    }

    /** Texts as String, others as the Double of their first value. */
    private Map<String, Object> attributes() {
      Map<String, Object> attributes = new LinkedHashMap<>();
      for (int i = list(TAG_ATTRIBUTE); i > 0; i--) {
        String name = name();
        Type type = type();
        int values = count();
        long size = padded((long) values * type.bytes);
        if (size > NetcdfReader.HEADER_BYTES_MAX) {
          throw bad("has an attribute that exceeds the header size limit");
        }
        need((int) size);
        if (type == Type.CHAR) {
          attributes.put(name, text(at, values));
        } else if (values > 0) {
          attributes.put(name, Cells.number(bytes, at, type));
        }
        at += (int) size;
      }
      return attributes;
    }

    /** The number of entries of a list; an absent list has two zeros for its tag and number. */
    private int list(int tag) {
      int found = int32();
      int entries = count();
      if (found != tag && (found != 0 || entries != 0)) {
        throw bad("is damaged at byte " + at);
      }
      return entries;
    }

    private Type type() {
      int type = int32();
      if (type < 1 || type > Type.values().length) {
        throw bad("has values of type " + type);
      }
      return Type.values()[type - 1];
    }

    private String name() {
      int chars = count();
      int size = (int) padded(chars);
      need(size);
      String name = text(at, chars);
      at += size;
      return name;
    }

    private String text(int from, int chars) {
      int end = from;
      while (end < from + chars && bytes[end] != 0) {
        end++;
      }
      return new String(bytes, from, end - from, StandardCharsets.UTF_8);
    }

    private int count() {
      long count = wide ? int64() : int32();
      if (count < 0 || count > COUNT_MAX) {
        throw bad("declares " + count + " elements at byte " + at);
      }
      return (int) count;
    }

    private int int32() {
      need(4);
      at += 4;
      return Cells.int32(bytes, at - 4);
    }

    private long int64() {
      need(8);
      at += 8;
      return Cells.int64(bytes, at - 8);
    }

    private void need(int more) {
      if (more > length - at) {
        throw new IncompleteException();
      }
    }

    private static long padded(long size) {
      return (size + 3) & ~3L;
    }

    private static FormatException bad(String what) {
      return new FormatException(
          "the netCDF header " + what + ": the file is damaged, send it again", 0);
    }
  }

  /** Values of the format, which are big-endian. */
  static final class Cells {
    private Cells() {}

    static int int32(byte[] b, int at) {
      return b[at] << 24 | (b[at + 1] & 0xFF) << 16 | (b[at + 2] & 0xFF) << 8 | (b[at + 3] & 0xFF);
    }

    static long int64(byte[] b, int at) {
      return (long) int32(b, at) << 32 | (int32(b, at + 4) & 0xFFFF_FFFFL);
    }

    static double number(byte[] b, int at, Type type) {
      return switch (type) {
        case BYTE -> b[at];
        case CHAR, UBYTE -> b[at] & 0xFF;
        case SHORT -> (short) (b[at] << 8 | (b[at + 1] & 0xFF));
        case USHORT -> (b[at] & 0xFF) << 8 | (b[at + 1] & 0xFF);
        case INT -> int32(b, at);
        case UINT -> int32(b, at) & 0xFFFF_FFFFL;
        case FLOAT -> Float.intBitsToFloat(int32(b, at));
        case DOUBLE -> Double.longBitsToDouble(int64(b, at));
        case INT64, UINT64 -> int64(b, at);
      };
    }
  }
}
