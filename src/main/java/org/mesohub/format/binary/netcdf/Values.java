package org.mesohub.format.binary.netcdf;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.cf.ValidRange;
import org.mesohub.format.binary.netcdf.Header.Type;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.CellRow;

/** The values of a variable, unpacked and without missing codes. */
final class Values {
  /** NumPy's NaT, which xarray writes without declaring a fill value. */
  private static final double NOT_A_TIME = -0x1p63;

  private final Storage.Elements elements;
  private final Variable variable;
  private final long stationStride;
  private final long rowStride;
  private final @Nullable TimeAxis axis;
  private final double[] missing;
  private final ValidRange range;
  private final boolean packed;
  private final BigDecimal scale;
  private final BigDecimal offset;
  private final boolean unsigned;
  private long textIndex = -1;
  private String text = "";
  private long numberIndex = -1;
  private double number;
  private boolean hasInvalid;

  Values(Storage.Elements elements, Variable variable, Geometry geometry) {
    this.elements = elements;
    this.variable = variable;
    this.stationStride = geometry.stride(variable, geometry.stations);
    this.rowStride = geometry.stride(variable, geometry.rows);
    this.axis = TimeAxis.isTime(variable) ? TimeAxis.of(variable) : null;
    this.unsigned = variable.text("_Unsigned").equals("true");
    this.missing =
        DoubleStream.concat(
                DoubleStream.of(attribute("_FillValue", 0, unsigned(variable.type().fill))),
                variable.numbers("missing_value").stream().mapToDouble(this::stored))
            .toArray();
    this.scale = decimal("scale_factor", BigDecimal.ONE);
    this.offset = decimal("add_offset", BigDecimal.ZERO);
    this.packed = scale.compareTo(BigDecimal.ONE) != 0 || offset.signum() != 0;
    this.range =
        new ValidRange(
            attribute("valid_range", 0, attribute("valid_min", 0, Double.NEGATIVE_INFINITY)),
            attribute("valid_range", 1, attribute("valid_max", 0, Double.POSITIVE_INFINITY)),
            variable.type().isInteger()
                && Stream.of("valid_range", "valid_min", "valid_max")
                    .flatMap(name -> variable.numbers(name).stream())
                    .noneMatch(Long.class::isInstance));
  }

  private double attribute(String name, int index, double otherwise) {
    List<Number> values = variable.numbers(name);
    return index < values.size() ? stored(values.get(index)) : otherwise;
  }

  /** An attribute's number as the variable would hold it. */
  private double stored(Number number) {
    if (variable.type() == Type.FLOAT) {
      return number.floatValue();
    }
    return number instanceof Long ? unsigned(number.doubleValue()) : number.doubleValue();
  }

  private double unsigned(double value) {
    return unsigned && value < 0 ? value + Math.scalb(1.0, 8 * variable.type().bytes) : value;
  }

  private BigDecimal decimal(String name, BigDecimal otherwise) {
    List<Number> values = variable.numbers(name);
    return values.isEmpty() ? otherwise : new BigDecimal(values.get(0).toString());
  }

  /** The index of an observation's value, or of the first one along a further dimension. */
  long index(long station, long row) {
    return station * stationStride + row * rowStride;
  }

  /** Whether a value was outside the valid range. */
  boolean hasInvalid() {
    return hasInvalid;
  }

  boolean isPresent(long index) {
    return variable.type() == Type.CHAR ? !text(index).isEmpty() : !Double.isNaN(number(index));
  }

  void write(long index, @Nullable UnaryOperator<BigDecimal> conversion, CellRow cells) {
    if (variable.type() == Type.CHAR) {
      cells.text(text(index));
      return;
    }
    double value = number(index);
    boolean isDouble = packed || variable.type() != Type.FLOAT;
    if (Double.isNaN(value)) {
      cells.empty();
    } else if (axis != null) {
      cells.time(axis.micros(value), true);
    } else if (conversion != null && Double.isFinite(value)) {
      cells.number(conversion.apply(exact(value, isDouble)).doubleValue(), isDouble);
    } else {
      cells.number(value, isDouble);
    }
  }

  private static BigDecimal exact(double value, boolean isDouble) {
    return isDouble ? BigDecimal.valueOf(value) : new BigDecimal(Float.toString((float) value));
  }

  /** Decodes the text of a station or of the file once for all its rows. */
  private String text(long index) {
    if (index != textIndex) {
      text = LongValues.truncate(elements.text(index).stripTrailing());
      textIndex = index;
    }
    return text;
  }

  /** The value as the code of a flag; NaN if it is missing. */
  String code(long index) {
    return variable.type() == Type.CHAR ? text(index).strip() : code(number(index));
  }

  private static String code(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }

  /** The text of an attribute, or its numbers as codes that are separated by spaces. */
  String list(String attribute) {
    return variable.text(attribute)
        + variable.numbers(attribute).stream()
            .map(number -> code(stored(number)))
            .collect(Collectors.joining(" "));
  }

  /** The unpacked number; NaN if it is missing or outside of its valid range. */
  double number(long index) {
    if (index != numberIndex) {
      number = unpack(index);
      numberIndex = index;
    }
    return number;
  }

  private double unpack(long index) {
    double value = unsigned(elements.number(index));
    if (axis != null && value == NOT_A_TIME) {
      return Double.NaN;
    }
    for (double code : missing) {
      if (value == code) {
        return Double.NaN;
      }
    }
    double unpacked =
        packed && Double.isFinite(value)
            ? exact(value, variable.type() != Type.FLOAT).multiply(scale).add(offset).doubleValue()
            : value;
    if (range.excludes(value, unpacked)) {
      hasInvalid = true;
      return Double.NaN;
    }
    return unpacked;
  }
}
