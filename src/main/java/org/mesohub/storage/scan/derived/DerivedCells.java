package org.mesohub.storage.scan.derived;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;

/** Builds the column of one variable from its observed and its derived values. */
final class DerivedCells {
  private final Derived variable;
  private final ColumnVector observed;
  private final byte[] observedStates;
  private final ColumnBuilder cells;
  private final Units.Conversion conversion;
  private final @Nullable ValueRange possible;
  private final int scale;

  DerivedCells(Derived variable, ColumnVector observed, int rows) {
    String unit = observed.column().unit();
    this.variable = variable;
    this.observed = observed;
    this.observedStates = observed.states();
    this.cells = new ColumnBuilder(observed.column(), rows);
    this.conversion = Units.conversion(variable.column().unit(), unit);
    this.possible = VariableDictionary.range(variable.column()).orElse(null);
    this.scale =
        switch (unit) {
          case "Pa" -> 0;
          case "kPa", "[in_i'Hg]", "1" -> 4;
          default -> 2;
        };
  }

  /**
   * Sets all cells, and a bit of {@code filled} in the rows in which they were derived.
   *
   * @param open the rows that {@code air} has, ascending; they include those without a value
   * @param own by row, whether it has a cell in this column; null for all rows
   */
  void fill(Air air, int[] open, boolean @Nullable [] own, int[] filled, int bit) {
    for (int row = 0, at = 0; row < filled.length; row++) {
      if (own != null && !own[row]) {
        continue;
      }
      if (observedStates[row] >= 0) {
        copy(row);
        continue;
      }
      while (open[at] < row) {
        at++;
      }
      filled[row] |= derive(row, air.at(at)) ? bit : 0;
    }
  }

  private void copy(int row) {
    if (observed instanceof ColumnVector.Texts texts) {
      cells.text(row, texts.dictionary()[texts.codes()[row]]);
    } else {
      cells.decimal(row, ((ColumnVector.Decimals) observed).unscaled()[row], observedStates[row]);
    }
  }

  /** Returns whether the cell has got a value. */
  private boolean derive(int row, Air air) {
    double value = air.derive(variable);
    if (!Double.isFinite(value) || (possible != null && !possible.contains(value))) {
      if (observedStates[row] == CellState.MISSING) {
        cells.missing(row);
      }
      return false;
    }
    if (variable == Derived.CARDINAL_DIRECTION) {
      cells.text(row, Compass.POINTS.get((int) value));
    } else {
      cells.decimal(row, Math.round(conversion.apply(value) * Decimal.pow10(scale)), scale);
    }
    return true;
  }

  ColumnVector vector(int rows) {
    return cells.vector(rows);
  }
}
