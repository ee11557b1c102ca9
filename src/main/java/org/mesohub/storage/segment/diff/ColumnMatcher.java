package org.mesohub.storage.segment.diff;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.QuantityIndex;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;

/**
 * Matches incoming columns with those of other rows: the same column or, in cells where that is
 * absent, the same quantity in another unit.
 */
public final class ColumnMatcher {
  private final List<ColumnVector> incoming;
  private final @Nullable ColumnVector[] same;
  private final List<List<OtherUnit>> others = new ArrayList<>();

  public ColumnMatcher(List<ColumnVector> incoming, List<ColumnVector> columns) {
    this.incoming = incoming;
    this.same = new @Nullable ColumnVector[incoming.size()];
    var index = QuantityIndex.of(columns);
    for (int c = 0; c < same.length; c++) {
      ColumnVector in = incoming.get(c);
      var convertible = new ArrayList<OtherUnit>(0);
      for (int position : index.counterparts(in.column())) {
        ColumnVector vector = columns.get(position);
        if (vector.column().equals(in.column())) {
          same[c] = vector;
        } else if (in.column().kind() != ValueKind.TEXT) {
          convertible.add(OtherUnit.of(in, vector));
        }
      }
      others.add(convertible);
    }
  }

  /** {@link CellCompare#differs} of an incoming column. */
  void differs(int column, int[] inRow, int[] row, int pairs, boolean[] differs) {
    CellCompare.differs(incoming.get(column), inRow, same[column], row, pairs, differs);
    if (!others.get(column).isEmpty()) {
      for (int i = 0; i < pairs; i++) {
        differs[i] = differs[i] && !isToldOtherwise(column, inRow[i], row[i]);
      }
    }
  }

  /** Whether an incoming cell says what a row does. */
  public boolean isSame(int column, int inRow, int row) {
    ColumnVector in = incoming.get(column);
    ColumnVector there = same[column];
    boolean isSame =
        there == null
            ? in.states()[inRow] == CellState.ABSENT
            : CellCompare.same(in, inRow, there, row);
    return isSame || isToldOtherwise(column, inRow, row);
  }

  /** Whether a row has a value or a missing mark for an incoming column, in any unit. */
  boolean hasCell(int column, int row) {
    ColumnVector there = same[column];
    if (there != null && there.states()[row] != CellState.ABSENT) {
      return true;
    }
    for (OtherUnit other : others.get(column)) {
      if (other.vector.states()[row] != CellState.ABSENT) {
        return true;
      }
    }
    return false;
  }

  private boolean isToldOtherwise(int column, int inRow, int row) {
    ColumnVector there = same[column];
    if (there == null || there.states()[row] == CellState.ABSENT) {
      for (OtherUnit other : others.get(column)) {
        if (other.agrees(inRow, row)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A column with the quantity of an incoming one.
   *
   * @param factor how much one of its units is in the incoming one's
   */
  private record OtherUnit(
      ColumnVector in, ColumnVector vector, Units.Conversion conversion, double factor) {
    /** Half a step, and what doubles lose on the way. */
    private static final double TOLERANCE = 0.5 + 1e-6;

    static OtherUnit of(ColumnVector in, ColumnVector vector) {
      Column from = vector.column();
      Units.Conversion conversion = Units.conversion(from.unit(), in.column().unit());
      return new OtherUnit(in, vector, conversion, conversion.apply(1.0) - conversion.apply(0.0));
    }

    /** Whether two cells are both missing, or equal as far as the coarser of them tells. */
    boolean agrees(int inRow, int row) {
      byte stateIn = in.states()[inRow];
      byte state = vector.states()[row];
      if (stateIn < 0 || state < 0) {
        return stateIn == CellState.MISSING && state == CellState.MISSING;
      }
      boolean isTraceIn = Trace.is(in.column(), in.doubleAt(inRow));
      boolean isTrace = Trace.is(vector.column(), vector.doubleAt(row));
      if (isTraceIn || isTrace) {
        return isTraceIn == isTrace;
      }
      if (conversion.apply(0.0) == 0 && (isPlainZero(in, inRow) || isPlainZero(vector, row))) {
        return in.doubleAt(inRow) == vector.doubleAt(row);
      }
      double step = Math.max(step(in, inRow), factor * step(vector, row));
      return Math.abs(in.doubleAt(inRow) - conversion.apply(vector.doubleAt(row)))
          <= step * TOLERANCE;
    }

    /** No rain is spelled 0 by who tells hundredths of an inch of others: half an inch is more. */
    private static boolean isPlainZero(ColumnVector vector, int row) {
      return vector instanceof ColumnVector.Decimals decimals
          && decimals.unscaled()[row] == 0
          && CellState.scale(decimals.states()[row]) == 0;
    }

    /** What the last digit of a value stands for. */
    private static double step(ColumnVector vector, int row) {
      return vector instanceof ColumnVector.Floats floats
          ? Math.ulp(floats.values()[row])
          : 1.0 / Decimal.pow10(CellState.scale(vector.states()[row]));
    }
  }
}
