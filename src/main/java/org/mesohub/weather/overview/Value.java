package org.mesohub.weather.overview;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;

/** A number that a station has reported, in the unit of its column. */
public record Value(Column column, long timeMicros, Decimal number) {
  /** Of the columns of a variable, the main sensor at the usual height comes first. */
  static final Comparator<Column> PREFERENCE =
      Comparator.comparingInt(Column::sensor)
          .thenComparingDouble(Value::distanceFromGround)
          .thenComparing(PlainNames.PRECEDENCE);

  private static double distanceFromGround(Column column) {
    return column.level().isEmpty() ? -1 : Math.abs(Double.parseDouble(column.level()));
  }

  /** The number in a cell that has one; null if it has too many digits for a decimal. */
  static @Nullable Decimal decimal(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], decimals.states()[row]);
    }
    var shortest = new BigDecimal(Float.toString(((ColumnVector.Floats) cells).values()[row]));
    BigDecimal value =
        shortest.setScale(
            Math.clamp(shortest.scale(), 0, CellState.SCALE_MAX), RoundingMode.HALF_UP);
    return value.precision() > CellState.SCALE_MAX
        ? null
        : new Decimal(value.unscaledValue().longValue(), value.scale());
  }

  /** As {@link #decimal}; NaN for null. */
  static double number(ColumnVector cells, int row) {
    Decimal decimal = decimal(cells, row);
    return decimal == null ? Double.NaN : decimal.toDouble();
  }

  /** With the digits that a query returns; NaN if the unit is of another quantity. */
  double in(String unit) {
    if (unit.equals(column.unit())) {
      return number.toDouble();
    }
    if (!Units.convertible(column.unit(), unit)) {
      return Double.NaN;
    }
    Trace trace = Trace.is(column, number.toDouble()) ? Trace.of(column.variable(), unit) : null;
    try {
      return (trace != null ? trace.code() : Units.convert(number, column.unit(), unit)).toDouble();
    } catch (ArithmeticException tooManyDigits) {
      return Units.convert(number.toDouble(), column.unit(), unit);
    }
  }
}
