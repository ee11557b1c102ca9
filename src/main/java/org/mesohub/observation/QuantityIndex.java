package org.mesohub.observation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the columns that supersede another one without comparing all pairs. Immutable. */
public final class QuantityIndex {
  private static final int[] NONE = {};

  private record Quantity(String variable, String level, int sensor, int intervalSeconds) {
    static Quantity of(String variable, Column column) {
      return new Quantity(variable, column.level(), column.sensor(), column.intervalSeconds());
    }
  }

  private final List<Column> columns;

  /** Positions by quantity, ascending; empty for narrow lists, which are searched directly. */
  private final Map<Quantity, List<Integer>> positions = new HashMap<>();

  public QuantityIndex(List<Column> columns) {
    this.columns = columns;
    if (columns.size() > CellLimits.NARROW_COLUMNS_MAX) {
      for (int i = 0; i < columns.size(); i++) {
        Column column = columns.get(i);
        positions
            .computeIfAbsent(Quantity.of(column.variable(), column), key -> new ArrayList<>(1))
            .add(i);
      }
    }
  }

  public static QuantityIndex of(List<ColumnVector> vectors) {
    var columns = new ArrayList<Column>(vectors.size());
    vectors.forEach(vector -> columns.add(vector.column()));
    return new QuantityIndex(columns);
  }

  /**
   * Positions of the columns that equal a column or {@link Column#supersedes supersede} it,
   * ascending.
   */
  public int[] counterparts(Column older) {
    int[] found = NONE;
    if (positions.isEmpty()) {
      for (int i = 0; i < columns.size(); i++) {
        found = withMatch(found, i, older);
      }
      return found;
    }
    String variable = older.variable();
    for (int i : positions.getOrDefault(Quantity.of(variable, older), List.of())) {
      found = withMatch(found, i, older);
    }
    String flagged = PlainNames.flagged(variable);
    if (flagged != null) {
      for (int i : positions.getOrDefault(Quantity.of(flagged, older), List.of())) {
        found = withMatch(found, i, older);
      }
      Arrays.sort(found);
    }
    return found;
  }

  private int[] withMatch(int[] found, int position, Column older) {
    Column column = columns.get(position);
    if (!column.equals(older) && !column.supersedes(older)) {
      return found;
    }
    int[] more = Arrays.copyOf(found, found.length + 1);
    more[found.length] = position;
    return more;
  }
}
