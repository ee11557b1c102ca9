package org.mesohub.storage.scan.result;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.InvalidQueryException;

/** Converts the cells of one column to the unit of another. Not thread-safe. */
public final class CellConversion {
  private static final int TABLE_ROWS_MIN = 256;

  private final Column target;
  private final Units.Conversion conversion;
  private final boolean hasTraces;
  private final boolean missing;
  private long rowsSeen;

  /** For the scale of the first value after enough rows. */
  private @Nullable ConversionTable known;

  /**
   * For many short vectors, which then share a table.
   *
   * @param missing whether a number that is too long in the other unit is missing: for readers who
   *     cannot ask for another
   */
  public CellConversion(Column source, Column target, boolean missing) {
    this.target = target;
    this.conversion = Units.conversion(source.unit(), target.unit());
    this.hasTraces = Trace.of(source) != null;
    this.missing = missing;
  }

  /**
   * The cells in the unit of the target column; the same cells when units are equal. Throws {@link
   * InvalidQueryException} for a number that is too long in that unit.
   */
  static ColumnVector apply(ColumnVector cells, int rows, Column target) {
    return apply(cells, rows, target, false);
  }

  /** Converts a single vector. */
  public static ColumnVector apply(ColumnVector cells, int rows, Column target, boolean missing) {
    return cells.column().equals(target)
        ? cells
        : new CellConversion(cells.column(), target, missing).apply(cells, rows);
  }

  public ColumnVector apply(ColumnVector cells, int rows) {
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
    if (conversion.isIdentity()) {
      return new ColumnVector.Decimals(target, rows, decimals.states(), decimals.unscaled());
    }
    ColumnVector converted = converted(decimals, rows);
    return hasTraces ? TraceCells.restore(cells, converted) : converted;
  }

  private ColumnVector converted(ColumnVector.Decimals cells, int rows) {
    byte[] from = cells.states();
    long[] digits = cells.unscaled();
    var states = new byte[rows];
    var unscaled = new long[rows];
    ConversionTable table = table(cells, rows);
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

  private @Nullable ConversionTable table(ColumnVector cells, int rows) {
    rowsSeen += rows;
    for (int row = 0; known == null && row < rows && row <= rowsSeen - TABLE_ROWS_MIN; row++) {
      if (cells.states()[row] >= 0) {
        int scale = CellState.scale(cells.states()[row]);
        known = ConversionTable.of(cells.column().unit(), target.unit(), scale);
      }
    }
    return known;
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
