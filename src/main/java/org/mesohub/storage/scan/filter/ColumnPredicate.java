package org.mesohub.storage.scan.filter;

import java.util.List;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.LongPredicate;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;

/** A predicate on one column. Immutable. */
sealed interface ColumnPredicate {
  Column column();

  /**
   * Whether some value between two bounds may satisfy; bounds are NaN for text or where no value is
   * present.
   */
  boolean mayMatch(double min, double max);

  /** Sets {@code hit} where a value is present and satisfies. */
  void mark(ColumnVector cells, int rows, boolean[] hit);

  /** Whether trailing zeros of a decimal make no difference. */
  default boolean ignoresDigits() {
    return false;
  }

  /** Whether every value satisfies it, so that it only seeks the rows that have one. */
  boolean acceptsAll();

  /** A test in a unit that compares traces as results show them in that unit. */
  static ColumnPredicate withTraces(Converted test, String unit) {
    Trace stored = Trace.of(test.column());
    Trace shown = Trace.of(test.column().variable(), unit);
    return stored == null || shown == null || test.conversion().isIdentity()
        ? test
        : new Traces(
            test, stored, test.comparison().test(shown.code().unscaled(), shown.code().state()));
  }

  /** A test of amounts, with one verdict for all traces. */
  record Traces(Converted amounts, Trace trace, boolean verdict) implements ColumnPredicate {
    @Override
    public boolean acceptsAll() {
      return amounts.acceptsAll();
    }

    @Override
    public Column column() {
      return amounts.column();
    }

    @Override
    public boolean mayMatch(double min, double max) {
      return (verdict && trace.mayLieIn(min, max)) || amounts.mayMatch(min, max);
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      var own = new boolean[rows];
      amounts.mark(cells, rows, own);
      for (int row = 0; row < rows; row++) {
        hit[row] |= trace.matches(cells, row) ? verdict : own[row];
      }
    }
  }

  /** Any value satisfies it. */
  record Present(Column column) implements ColumnPredicate {
    @Override
    public boolean acceptsAll() {
      return true;
    }

    @Override
    public boolean mayMatch(double min, double max) {
      return true;
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      for (int row = 0; row < rows; row++) {
        hit[row] |= cells.isPresent(row);
      }
    }
  }

  /** Decimals against decimals of the same unit, exactly. */
  record Exact(Column column, Comparison comparison) implements ColumnPredicate {
    @Override
    public boolean acceptsAll() {
      return comparison.acceptsAll();
    }

    @Override
    public boolean ignoresDigits() {
      return true;
    }

    @Override
    public boolean mayMatch(double min, double max) {
      return comparison.mayMatch(min, max);
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      var decimals = (ColumnVector.Decimals) cells;
      byte[] states = decimals.states();
      long[] unscaled = decimals.unscaled();
      if (comparison.isInterval()) {
        long[] from = comparison.from();
        long[] to = comparison.to();
        for (int row = 0; row < rows; row++) {
          int s = states[row];
          if (s >= 0) {
            long u = unscaled[row];
            if (u >= from[s] && u <= to[s]) {
              hit[row] = true;
            }
          }
        }
        return;
      }
      for (int row = 0; row < rows; row++) {
        if (states[row] >= 0 && !hit[row]) {
          hit[row] = comparison.test(unscaled[row], states[row]);
        }
      }
    }
  }

  /**
   * Numbers after conversion to the unit of the condition: decimals with the digits that answers
   * show, so that 273.15 K are 32 °F; others as doubles.
   */
  record Converted(
      Column column, Units.Conversion conversion, DoublePredicate test, Comparison comparison)
      implements ColumnPredicate {
    /** Relative slack for bounds, far above what conversion may err by. */
    private static final double SLACK = 1e-9;

    /** Converted decimals are rounded to two digits after the point or more. */
    private static final double ROUNDING = 0.005;

    /** Rows from which converting the bounds is cheaper than converting the values. */
    private static final int MANY_ROWS = 128;

    /** Stored digits within which the bounds are searched. */
    private static final long DIGITS_MAX = 1 << 24;

    @Override
    public boolean acceptsAll() {
      return comparison.acceptsAll();
    }

    @Override
    public boolean mayMatch(double min, double max) {
      if (Double.isNaN(min) || Double.isNaN(max)) {
        return false;
      }
      // Conversions between units of one quantity ascend, so bounds stay bounds.
      double from = conversion.apply(min);
      double to = conversion.apply(max);
      double slack =
          ROUNDING + SLACK * (1 + Math.abs(from) + Math.abs(to) + Math.abs(min) + Math.abs(max));
      return comparison.mayMatch(from - slack, to + slack);
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      byte[] states = cells.states();
      if (cells instanceof ColumnVector.Decimals decimals) {
        markDecimals(states, decimals.unscaled(), rows, hit);
        return;
      }
      float[] values = ((ColumnVector.Floats) cells).values();
      for (int row = 0; row < rows; row++) {
        if (states[row] >= 0) {
          hit[row] |= test.test(conversion.apply(values[row]));
        }
      }
    }

    /** An interval is converted to the stored unit, for the scale of the first value. */
    private void markDecimals(byte[] states, long[] unscaled, int rows, boolean[] hit) {
      int first = 0;
      while (first < rows && states[first] < 0) {
        first++;
      }
      int scale = rows - first >= MANY_ROWS ? CellState.scale(states[first]) : -1;
      boolean converted =
          scale >= 0
              && comparison.isInterval()
              && conversion.digits(-DIGITS_MAX, scale) != Units.Conversion.NO_DIGITS
              && conversion.digits(DIGITS_MAX, scale) != Units.Conversion.NO_DIGITS;
      long from = 0;
      long end = 0;
      if (converted) {
        int shown = scale + conversion.extraDigits();
        from = least(scale, digits -> digits >= comparison.from()[shown]);
        end = least(scale, digits -> digits > comparison.to()[shown]);
      }
      for (int row = first; row < rows; row++) {
        long value = unscaled[row];
        if (converted && states[row] == scale && value >= -DIGITS_MAX && value <= DIGITS_MAX) {
          if (value >= from && value < end) {
            hit[row] = true;
          }
        } else if (states[row] >= 0 && !hit[row]) {
          hit[row] = matches(value, states[row]);
        }
      }
    }

    /** The least stored digits whose converted ones reach a bound; conversions ascend. */
    private long least(int scale, LongPredicate reached) {
      long low = -DIGITS_MAX;
      long high = DIGITS_MAX + 1;
      while (low < high) {
        long middle = (low + high) >> 1;
        if (reached.test(conversion.digits(middle, scale))) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return low;
    }

    private boolean matches(long unscaled, int state) {
      int scale = CellState.scale(state);
      long digits = conversion.digits(unscaled, scale);
      return digits == Units.Conversion.NO_DIGITS
          ? test.test(conversion.apply(Decimal.toDouble(unscaled, state)))
          : comparison.test(digits, scale + conversion.extraDigits());
    }
  }

  /**
   * A test that {@link RowPredicate} applies only to the rows in which no preferred column supplies
   * the value.
   */
  record Substitute(ColumnPredicate test, List<Column> preferred) implements ColumnPredicate {
    @Override
    public boolean acceptsAll() {
      return test.acceptsAll();
    }

    @Override
    public boolean ignoresDigits() {
      return test.ignoresDigits();
    }

    @Override
    public Column column() {
      return test.column();
    }

    @Override
    public boolean mayMatch(double min, double max) {
      return test.mayMatch(min, max);
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      test.mark(cells, rows, hit);
    }
  }

  record Text(Column column, Set<String> values, boolean equal) implements ColumnPredicate {
    @Override
    public boolean acceptsAll() {
      return false;
    }

    @Override
    public boolean mayMatch(double min, double max) {
      return true;
    }

    @Override
    public void mark(ColumnVector cells, int rows, boolean[] hit) {
      var texts = (ColumnVector.Texts) cells;
      String[] dictionary = texts.dictionary();
      var matches = new boolean[dictionary.length];
      for (int i = 0; i < matches.length; i++) {
        matches[i] = values.contains(dictionary[i]) == equal;
      }
      for (int row = 0; row < rows; row++) {
        hit[row] |= texts.states()[row] >= 0 && matches[texts.codes()[row]];
      }
    }
  }
}
