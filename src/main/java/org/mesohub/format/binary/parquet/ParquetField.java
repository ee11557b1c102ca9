package org.mesohub.format.binary.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.Type;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.CellRow;

/** A flat column of a Parquet file, and the conversion of its values (LogicalTypes.md). */
final class ParquetField {
  private static final long MICROS_PER_DAY = 86_400_000_000L;
  private static final int JULIAN_DAY_1970 = 2_440_588;
  private static final int NANOS_PER_MICRO = 1_000;
  private static final int NANOS_PER_MILLI = 1_000_000;

  /** The most that a decimal of 256 bits has. */
  private static final int DECIMAL_DIGITS_MAX = 77;

  private static final int DECIMAL_BYTES_MAX = 32;
  private static final int EXACT_DIGITS_MAX = 18;

  /** What the values mean. */
  enum Kind {
    BOOLEAN,
    INTEGER,
    UNSIGNED,
    FLOATING,
    DECIMAL,
    TEXT,
    DATE,
    TIME_OF_DAY,
    INSTANT,
    LOCAL_TIME;

    boolean isTime() {
      return this == DATE || this == INSTANT || this == LOCAL_TIME;
    }

    /** Null for values that no table cell can hold. */
    static @Nullable Kind of(SchemaElement element) {
      Type type = element.getType();
      LogicalType logical =
          element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
      String converted = element.isSetConverted_type() ? element.getConverted_type().name() : "";
      if (logical.isSetDECIMAL() || converted.equals("DECIMAL")) {
        return DECIMAL;
      }
      return switch (type) {
        case BOOLEAN -> BOOLEAN;
        case FLOAT, DOUBLE -> FLOATING;
        // Spark and Hive, which write this type, convert to UTC.
        case INT96 -> INSTANT;
        case FIXED_LEN_BYTE_ARRAY -> null;
        case BYTE_ARRAY ->
            logical.isSetSTRING()
                    || logical.isSetENUM()
                    || converted.equals("UTF8")
                    || converted.equals("ENUM")
                ? TEXT
                : null;
        case INT32, INT64 -> ofInteger(logical, converted);
      };
    }

    private static Kind ofInteger(LogicalType logical, String converted) {
      if (logical.isSetTIMESTAMP()) {
        return logical.getTIMESTAMP().isIsAdjustedToUTC() ? INSTANT : LOCAL_TIME;
      }
      if (converted.startsWith("TIMESTAMP_")) {
        return INSTANT;
      }
      if (logical.isSetTIME() || converted.startsWith("TIME_")) {
        return TIME_OF_DAY;
      }
      if (logical.isSetDATE() || converted.equals("DATE")) {
        return DATE;
      }
      boolean unsigned = logical.isSetINTEGER() && !logical.getINTEGER().isIsSigned();
      return unsigned || converted.startsWith("UINT_") ? UNSIGNED : INTEGER;
    }
  }

  private final String name;
  private final String units;
  private final int index;
  private final Kind kind;
  private final Type type;
  private final ColumnDescriptor descriptor;
  private final int scale;
  private final int nanosPerTick;

  /**
   * @param index position among the leaves of the schema
   */
  ParquetField(String name, String units, int index, SchemaElement element, Kind kind) {
    this.name = name;
    // Existing mappings name an INT96 column without a unit.
    this.units = kind == Kind.INSTANT && element.getType() != Type.INT96 ? "UTC" : units;
    this.index = index;
    this.kind = kind;
    this.type = element.getType();
    LogicalType logical = element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
    this.scale = logical.isSetDECIMAL() ? logical.getDECIMAL().getScale() : element.getScale();
    if (kind == Kind.DECIMAL && (scale < 0 || scale > DECIMAL_DIGITS_MAX)) {
      throw new IllegalArgumentException("column " + name + " has the scale " + scale);
    }
    this.nanosPerTick = nanosPerTick(logical, element.getConverted_type());
    boolean optional = element.getRepetition_type() != FieldRepetitionType.REQUIRED;
    var primitive =
        new PrimitiveType(
            optional ? Repetition.OPTIONAL : Repetition.REQUIRED,
            type == Type.BYTE_ARRAY
                ? PrimitiveTypeName.BINARY
                : PrimitiveTypeName.valueOf(type.name()),
            element.getType_length(),
            name);
    if (type == Type.FIXED_LEN_BYTE_ARRAY
        && (element.getType_length() < 1 || element.getType_length() > DECIMAL_BYTES_MAX)) {
      throw new IllegalArgumentException("column " + name + " has an invalid length");
    }
    this.descriptor = new ColumnDescriptor(new String[] {name}, primitive, 0, optional ? 1 : 0);
  }

  private static int nanosPerTick(LogicalType logical, @Nullable ConvertedType converted) {
    if (logical.isSetTIMESTAMP() || logical.isSetTIME()) {
      TimeUnit unit =
          logical.isSetTIME() ? logical.getTIME().getUnit() : logical.getTIMESTAMP().getUnit();
      return unit.isSetNANOS() ? 1 : unit.isSetMICROS() ? NANOS_PER_MICRO : NANOS_PER_MILLI;
    }
    return converted == ConvertedType.TIMESTAMP_MILLIS || converted == ConvertedType.TIME_MILLIS
        ? NANOS_PER_MILLI
        : NANOS_PER_MICRO;
  }

  String name() {
    return name;
  }

  String units() {
    return units;
  }

  int index() {
    return index;
  }

  ColumnDescriptor descriptor() {
    return descriptor;
  }

  /** The current value: a Float, a Double, a String, or for a time a Long of microseconds. */
  Object value(ColumnReader column) {
    return switch (kind) {
      case BOOLEAN -> column.getBoolean() ? "TRUE" : "FALSE";
      case INTEGER -> Long.toString(integer(column));
      case UNSIGNED ->
          type == Type.INT32
              ? Integer.toUnsignedString(column.getInteger())
              : Long.toUnsignedString(column.getLong());
      case FLOATING ->
          type == Type.FLOAT ? (Object) column.getFloat() : (Object) column.getDouble();
      case DECIMAL -> withoutPadding(new BigDecimal(unscaled(column), scale)).toPlainString();
      case TEXT -> text(column.getBinary());
      case DATE -> LocalDate.ofEpochDay(integer(column)).toString();
      case TIME_OF_DAY ->
          DateTimeFormatter.ISO_LOCAL_TIME.format(
              LocalTime.ofNanoOfDay(Math.multiplyExact(integer(column), nanosPerTick)));
      case INSTANT, LOCAL_TIME -> micros(column);
    };
  }

  private static String text(Binary bytes) {
    if (bytes.length() <= LongValues.CHARS_MAX) {
      return bytes.toStringUsingUTF8();
    }
    return StandardCharsets.UTF_8.decode(bytes.toByteBuffer().slice().limit(LongValues.CHARS_MAX))
        + LongValues.ELLIPSIS;
  }

  /** The zeros that pad a number to a wide column's scale would make it too long to be exact. */
  private static BigDecimal withoutPadding(BigDecimal number) {
    return number.precision() > EXACT_DIGITS_MAX ? number.stripTrailingZeros() : number;
  }

  /** Writes a {@link #value}, or an empty cell for null. */
  void write(@Nullable Object value, CellRow cells) {
    if (value == null) {
      cells.empty();
    } else if (value instanceof Long micros) {
      cells.time(micros, kind == Kind.INSTANT);
    } else if (value instanceof Number number) {
      cells.number(number.doubleValue(), number instanceof Double);
    } else {
      cells.text((String) value);
    }
  }

  private long integer(ColumnReader column) {
    return type == Type.INT32 ? column.getInteger() : column.getLong();
  }

  private BigInteger unscaled(ColumnReader column) {
    if (type == Type.INT32 || type == Type.INT64) {
      return BigInteger.valueOf(integer(column));
    }
    Binary bytes = column.getBinary();
    if (bytes.length() > DECIMAL_BYTES_MAX) {
      throw new IllegalArgumentException("column " + name + " has an overlong decimal");
    }
    return new BigInteger(bytes.getBytes());
  }

  boolean isTime() {
    return kind.isTime();
  }

  boolean isInt96() {
    return type == Type.INT96;
  }

  private long micros(ColumnReader column) {
    if (type == Type.INT96) {
      ByteBuffer bytes =
          ByteBuffer.wrap(column.getBinary().getBytes()).order(ByteOrder.LITTLE_ENDIAN);
      long ofDay = bytes.getLong() / NANOS_PER_MICRO;
      return Math.addExact(
          Math.multiplyExact((long) bytes.getInt() - JULIAN_DAY_1970, MICROS_PER_DAY), ofDay);
    }
    long ticks = integer(column);
    return nanosPerTick == 1
        ? Math.floorDiv(ticks, NANOS_PER_MICRO)
        : Math.multiplyExact(ticks, nanosPerTick / NANOS_PER_MICRO);
  }
}
