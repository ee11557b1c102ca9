package org.mesohub.observation.rules;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;

/**
 * An adjustment in the unit of one column: {@code gain * value + offset}. Decimals are computed
 * exactly, and gain only the digits that the result needs. Immutable.
 */
final class Adjustment {
  private static final int CIRCLE = 360;

  /** Digits to which an offset is converted, beyond those that it was given with. */
  private static final int CONVERTED_DIGITS = 4;

  private static final long DIGITS_END = Decimal.pow10(CellState.SCALE_MAX);

  /** The product of two smaller numbers, plus a third, has fewer digits than a cell. */
  private static final long SMALL_END = 1 << 29;

  private static final Target ANEMOMETER = new Target("wind_speed", null, Target.ANY, Target.ANY);

  private final BigDecimal gain;
  private final BigDecimal offset;
  private final long gainDigits;
  private final long offsetDigits;
  private final double binaryGain;
  private final double binaryOffset;
  private final boolean rotates;
  private final @Nullable Trace trace;
  private final @Nullable PhysicalLimits limits;

  /** Whether it is an offset of wind speeds, which leaves calms and gives no negative speed. */
  private final boolean keepsCalms;

  private final Change.Adjust rule;
  private final String unit;

  /** The value that a gain leaves as it is. */
  private final BigDecimal zero;

  /** Throws {@link IllegalArgumentException} if the column's unit is of another quantity. */
  Adjustment(Change.Adjust rule, Column column) {
    this(
        rule,
        rule.amount(),
        column.unit(),
        zero(rule, column),
        Trace.of(column),
        PhysicalLimits.of(column),
        rule.operation() == Operation.OFFSET && ANEMOMETER.covers(column));
  }

  private Adjustment(
      Change.Adjust rule,
      BigDecimal amount,
      String unit,
      BigDecimal zero,
      @Nullable Trace trace,
      @Nullable PhysicalLimits limits,
      boolean keepsCalms) {
    this.rule = rule;
    this.unit = unit;
    this.zero = zero;
    this.rotates = rule.operation() == Operation.ROTATE;
    this.trace = trace;
    this.limits = limits;
    this.keepsCalms = keepsCalms;
    if (rule.operation() == Operation.GAIN) {
      this.gain = plain(amount);
      this.offset = plain(zero.multiply(BigDecimal.ONE.subtract(gain)));
    } else {
      this.gain = BigDecimal.ONE;
      this.offset = plain(rotates ? amount : difference(amount, rule.unit(), unit));
    }
    this.gainDigits = gain.unscaledValue().longValueExact();
    this.offsetDigits = offset.unscaledValue().longValueExact();
    this.binaryGain = gain.doubleValue();
    this.binaryOffset = offset.doubleValue();
  }

  /** The same by another amount, without looking up the column again. */
  Adjustment by(BigDecimal amount) {
    return new Adjustment(rule, amount, unit, zero, trace, limits, keepsCalms);
  }

  private static BigDecimal zero(Change.Adjust rule, Column column) {
    LoggedStatistic logged = LoggedStatistic.of(column);
    boolean isDifference = logged != null && logged.kind() == LoggedStatistic.Kind.DEVIATION;
    return rule.operation() == Operation.GAIN
            && !isDifference
            && Units.convertible("Cel", column.unit())
        ? convert(BigDecimal.ZERO, "Cel", column.unit())
        : BigDecimal.ZERO;
  }

  private static BigDecimal plain(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }

  /** A difference of 1 °C is one of 1.8 °F. */
  private static BigDecimal difference(BigDecimal amount, String from, String to) {
    if (from.equals(to)) {
      return amount;
    }
    int scale = Math.max(0, amount.scale()) + CONVERTED_DIGITS;
    return convert(amount.setScale(scale), from, to)
        .subtract(convert(BigDecimal.ZERO.setScale(scale), from, to))
        .setScale(scale, RoundingMode.HALF_EVEN);
  }

  private static BigDecimal convert(BigDecimal value, String from, String to) {
    var digits = new Decimal(value.unscaledValue().longValueExact(), value.scale());
    Decimal converted = Units.convert(digits, from, to);
    return BigDecimal.valueOf(converted.unscaled(), converted.scale());
  }

  /** Equal for amounts that change the column's values alike. */
  List<Double> effect() {
    return List.of(binaryGain, rotates && binaryOffset < 0 ? binaryOffset + CIRCLE : binaryOffset);
  }

  Bounds apply(Bounds before) {
    if (rotates) {
      return before.union(Bounds.of(0, CIRCLE));
    }
    Bounds mapped = before.mapped(binaryGain, binaryOffset);
    Bounds after = limits == null ? mapped : limits.apply(mapped);
    if (keepsCalms && Math.min(before.lower(), after.lower()) <= 0) {
      return after.union(Bounds.of(Math.min(0, before.lower()), 0));
    }
    return trace != null && trace.mayLieIn(before.lower(), before.upper())
        ? after.union(before)
        : after;
  }

  /** Adjusts the values of some rows in place. */
  void apply(ColumnVector cells, int from, int to) {
    if (!keepsCalms) {
      applyToAll(cells, from, to);
      return;
    }
    for (int start = from, end; start < to; start = end + 1) {
      for (end = start; end < to && sign(cells, end) > 0; ) {
        end++;
      }
      applyToAll(cells, start, end);
      for (int row = start; row < end; row++) {
        if (sign(cells, row) < 0) {
          setZero(cells, row, cells.states()[row]);
        }
      }
    }
  }

  /** The sign of a number; arbitrary for a cell without one. */
  static float sign(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Floats floats
        ? Math.signum(floats.values()[row])
        : Long.signum(((ColumnVector.Decimals) cells).unscaled()[row]);
  }

  static void setZero(ColumnVector cells, int row, byte state) {
    cells.states()[row] = state;
    if (cells instanceof ColumnVector.Floats floats) {
      floats.values()[row] = 0;
    } else {
      ((ColumnVector.Decimals) cells).unscaled()[row] = 0;
    }
  }

  private void applyToAll(ColumnVector cells, int from, int to) {
    byte[] states = cells.states();
    for (int row = from; row < to; ) {
      if (states[row] < 0 || (trace != null && trace.matches(cells, row))) {
        row++;
      } else if (cells instanceof ColumnVector.Floats floats) {
        floats.values()[row] = apply(floats.values()[row]);
        states[row] = Float.isFinite(floats.values()[row]) ? states[row] : CellState.MISSING;
        row++;
      } else {
        long[] unscaled = ((ColumnVector.Decimals) cells).unscaled();
        int end = applySmall(states, unscaled, row, to);
        if (end == row) {
          apply(states, unscaled, end++);
        }
        row = end;
      }
    }
  }

  /** Adjusts rows while they share a state and cannot overflow; returns the first other row. */
  private int applySmall(byte[] states, long[] unscaled, int from, int to) {
    byte state = states[from];
    int own = CellState.scale(state);
    int scale = Math.max(own + gain.scale(), offset.scale());
    if (rotates || scale > CellState.SCALE_MAX) {
      return from;
    }
    long addend = digits(0, own, scale);
    long factor = digits(1, own, scale) - addend;
    if (!isSmall(addend) || !isSmall(factor)) {
      return from;
    }
    int row = from;
    for (;
        row < to
            && states[row] == state
            && isSmall(unscaled[row])
            && (trace == null || !trace.matches(unscaled[row], state));
        row++) {
      set(states, unscaled, row, unscaled[row] * factor + addend, scale, own);
    }
    return row;
  }

  private static boolean isSmall(long digits) {
    return digits > -SMALL_END && digits < SMALL_END;
  }

  /** Without the zeros that end it beyond the scale of the stored value. */
  private static void set(
      byte[] states, long[] unscaled, int row, long result, int resultScale, int own) {
    long digits = result;
    int scale = resultScale;
    for (; scale > own && digits % 10 == 0; scale--) {
      digits /= 10;
    }
    unscaled[row] = digits;
    states[row] = (byte) scale;
  }

  private float apply(float value) {
    if (rotates && !isAngle(value)) {
      return value;
    }
    double result = value * binaryGain + binaryOffset;
    return (float) (rotates ? result - CIRCLE * Math.floor(result / CIRCLE) : result);
  }

  /** Other numbers are codes, such as 990 for a variable wind. */
  private static boolean isAngle(double degrees) {
    return degrees >= 0 && degrees <= CIRCLE;
  }

  private void apply(byte[] states, long[] unscaled, int row) {
    if (rotates && !isAngle(Decimal.toDouble(unscaled[row], states[row]))) {
      return;
    }
    int own = CellState.scale(states[row]);
    int scale = Math.max(own + gain.scale(), offset.scale());
    long digits = scale > CellState.SCALE_MAX ? DIGITS_END : digits(unscaled[row], own, scale);
    if (digits <= -DIGITS_END || digits >= DIGITS_END) {
      applyRounded(states, unscaled, row);
    } else {
      set(states, unscaled, row, digits, scale, own);
    }
  }

  /** The digits of the result at a scale; {@link #DIGITS_END} if a long cannot hold them. */
  private long digits(long value, int own, int scale) {
    try {
      long sum =
          Math.addExact(
              Math.multiplyExact(
                  Math.multiplyExact(value, gainDigits), Decimal.pow10(scale - own - gain.scale())),
              Math.multiplyExact(offsetDigits, Decimal.pow10(scale - offset.scale())));
      return rotates ? Math.floorMod(sum, Math.multiplyExact(CIRCLE, Decimal.pow10(scale))) : sum;
    } catch (ArithmeticException overflow) {
      return DIGITS_END;
    }
  }

  /** For a result with more digits than a cell has. It is missing if its whole part has. */
  private void applyRounded(byte[] states, long[] unscaled, int row) {
    BigDecimal exact =
        BigDecimal.valueOf(unscaled[row], CellState.scale(states[row])).multiply(gain).add(offset);
    if (rotates) {
      var circle = BigDecimal.valueOf(CIRCLE);
      exact = exact.remainder(circle).add(circle).remainder(circle);
    }
    int whole = Math.max(0, exact.precision() - exact.scale());
    int scale = Math.min(exact.scale(), CellState.SCALE_MAX - whole);
    states[row] = scale < 0 ? CellState.MISSING : (byte) scale;
    // Rounding up could add a digit.
    unscaled[row] =
        scale < 0 ? 0 : exact.setScale(scale, RoundingMode.DOWN).unscaledValue().longValueExact();
  }
}
