package org.mesohub.query.result;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.query.InvalidQueryException;

/** Converts the cells of one column to the unit of another. */
public final class CellConversion {
  private static final int TABLE_ROWS_MIN = 256;

  private CellConversion() {}

  /**
   * The cells in the unit of the target column; the same cells when units are equal. Throws {@link
   * InvalidQueryException} for a number that is too long in that unit.
   */
  static ColumnVector apply(ColumnVector cells, int rows, Column target) {
    return apply(cells, rows, target, false);
  }

  /**
   * @param missing whether a number that is too long in the other unit is missing: for readers who
   *     cannot ask for another
   */
  public static ColumnVector apply(ColumnVector cells, int rows, Column target, boolean missing) {
    if (cells.column().equals(target)) {
      return cells;
    }
    Units.Conversion conversion = Units.conversion(cells.column().unit(), target.unit());
    if (cells instanceof ColumnVector.Floats floats) {
      var values = new float[rows];
      for (int row = 0; row < rows; row++) {
        if (floats.isPresent(row)) {
          values[row] = (float) conversion.apply(floats.values()[row]);
        }
      }
      return TraceCells.restore(
          cells, new ColumnVector.Floats(target, rows, floats.states(), values));
    }
    var decimals = (ColumnVector.Decimals) cells;
    return conversion.isIdentity()
        ? new ColumnVector.Decimals(target, rows, decimals.states(), decimals.unscaled())
        : TraceCells.restore(cells, converted(decimals, rows, target, conversion, missing));
  }

  private static ColumnVector converted(
      ColumnVector.Decimals cells,
      int rows,
      Column target,
      Units.Conversion conversion,
      boolean missing) {
    byte[] from = cells.states();
    long[] digits = cells.unscaled();
    var states = new byte[rows];
    var unscaled = new long[rows];
    ConversionTable table = table(cells, rows, target);
    for (int row = 0; row < rows; row++) {
      if (table != null && (row = table.convert(cells, row, states, unscaled)) == rows) {
        break;
      }
      byte state = from[row];
      if (state < 0) {
        states[row] = state;
        continue;
      }
      int scale = CellState.scale(state);
      long quick =
          table == null ? conversion.digits(digits[row], scale) : table.digits(digits[row], scale);
      if (quick == Units.Conversion.NO_DIGITS) {
        var value = new Decimal(digits[row], state);
        Decimal exact = exact(conversion, value);
        if (exact == null && !missing) {
          throw new InvalidQueryException(
              value + " cannot be converted; request units as stored (source)");
        }
        states[row] = exact == null ? CellState.MISSING : (byte) exact.state();
        unscaled[row] = exact == null ? 0 : exact.unscaled();
      } else {
        states[row] = (byte) (scale + conversion.extraDigits());
        unscaled[row] = quick;
      }
    }
    return new ColumnVector.Decimals(target, rows, states, unscaled);
  }

  /** For the scale of the first value; null if there are few. */
  private static @Nullable ConversionTable table(ColumnVector cells, int rows, Column target) {
    for (int row = 0; row <= rows - TABLE_ROWS_MIN; row++) {
      if (cells.states()[row] >= 0) {
        int scale = CellState.scale(cells.states()[row]);
        return ConversionTable.of(cells.column().unit(), target.unit(), scale);
      }
    }
    return null;
  }

  /** Null for a number that no decimal can hold then. */
  private static @Nullable Decimal exact(Units.Conversion conversion, Decimal value) {
    try {
      return conversion.apply(value);
    } catch (ArithmeticException e) {
      return null;
    }
  }
}
