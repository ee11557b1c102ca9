package org.mesohub.observation;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The number that stands for a trace of precipitation, snow or ice: more than nothing, and less
 * than any measurement. It is a code and not an amount, so a conversion replaces it by the code of
 * the other unit, and it adds nothing to a sum. Immutable.
 */
public final class Trace {
  /** The code in every unit but metres of water or ice. */
  public static final Decimal CODE = new Decimal(1, 4);

  /** Above every code. */
  private static final double LIMIT = 0.003;

  /**
   * Each unit's code, then the codes of other units converted as amounts, which older exports have.
   * Numbers that an instrument may report are left out: 0.001 mm, and 0.0001 m of water.
   */
  private static final Map<String, Trace> BY_UNIT =
      Map.of(
          "mm", new Trace(CODE, "0.00254"),
          "cm", new Trace(CODE, "0.000254", "0.00001"),
          "[in_i]", new Trace(CODE, "0.000004", "0.000039"),
          "m", new Trace(new Decimal(1, 7), "0.00000254", "0.000001"));

  /** Snow, unlike water, is not measured to 0.0001 m. */
  private static final Trace SNOW_METRES = new Trace(CODE, "0.00000254", "0.000001", "0.0000001");

  private final Decimal code;

  /** As floats, so that decimals and binary numbers compare alike. */
  private final float[] accepted;

  private Trace(Decimal code, String... converted) {
    this.code = code;
    this.accepted = new float[converted.length + 1];
    accepted[0] = (float) code.toDouble();
    for (int i = 0; i < converted.length; i++) {
      accepted[i + 1] = Float.parseFloat(converted[i]);
    }
  }

  /** The trace of a column; null unless it holds depths of precipitation, snow or ice. */
  public static @Nullable Trace of(@Nullable Column column) {
    return column == null ? null : of(column.variable(), column.unit());
  }

  /** As {@link #of(Column)}, for a variable in a unit. */
  public static @Nullable Trace of(String variable, String unit) {
    if (unit.equals("m") && variable.contains("snow")) {
      return SNOW_METRES;
    }
    return occursIn(variable) ? BY_UNIT.get(unit) : null;
  }

  /** Whether a variable is precipitation, snow or ice. */
  public static boolean occursIn(String variable) {
    return variable.contains("precipitation")
        || variable.contains("snow")
        || variable.contains("ice_accretion");
  }

  /** Whether a value of a column, in the column's unit, is a trace. */
  public static boolean is(Column column, double value) {
    Trace trace = value > 0 && value < LIMIT ? of(column) : null;
    return trace != null && trace.matches(value);
  }

  /** The number that is stored and shown. */
  public Decimal code() {
    return code;
  }

  /** Whether values between two bounds may include a trace; false for NaN. */
  public boolean mayLieIn(double min, double max) {
    return max > 0 && min < LIMIT;
  }

  /** Whether a value, which may have been a float, is a trace. */
  public boolean matches(double value) {
    if (value > 0 && value < LIMIT) {
      for (float one : accepted) {
        if ((float) value == one) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a decimal cell is a trace; false for one without a value. */
  public boolean matches(long unscaled, int state) {
    // Every code has at least the decimals of CODE, which few measurements have.
    return state >= CODE.state() && unscaled > 0 && matches(Decimal.toDouble(unscaled, state));
  }

  /** Whether a row has a trace. */
  public boolean matches(ColumnVector cells, int row) {
    if (cells instanceof ColumnVector.Decimals decimals) {
      return matches(decimals.unscaled()[row], decimals.states()[row]);
    }
    return cells instanceof ColumnVector.Floats floats
        && floats.isPresent(row)
        && matches(floats.values()[row]);
  }
}
