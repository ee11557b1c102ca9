package org.mesohub.storage.segment.diff;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CorrectionNumber;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.QuantityIndex;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.vector.ColumnGather;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * Sorted incoming rows with pending edits: rows to be emptied, and cells to be omitted or marked
 * missing.
 */
public final class Revision {
  private final ObservationBatch rows;
  private final KeyGroups groups;
  private final QuantityIndex quantities;
  private final Map<Column, ColumnVector> byColumn = new HashMap<>();
  private final Map<Column, int[]> counterparts = new HashMap<>();
  private final BitSet emptied = new BitSet();
  private final Map<Column, BitSet> omitted = new HashMap<>();
  private final Map<Column, BitSet> withdrawn = new TreeMap<>();

  public Revision(ObservationBatch sorted) {
    this.rows = sorted;
    this.groups = KeyGroups.of(sorted);
    this.quantities = QuantityIndex.of(sorted.columns());
    sorted.columns().forEach(cells -> byColumn.put(cells.column(), cells));
  }

  ObservationBatch original() {
    return rows;
  }

  KeyGroups groups() {
    return groups;
  }

  /** Number of groups of rows with equal keys. */
  public int keys() {
    return groups.count();
  }

  public int firstRow(int group) {
    return groups.start(group);
  }

  public RowKey key(int group) {
    return RowKey.of(rows, groups.start(group));
  }

  /** The group of rows with a key; negative if there is none. */
  public int group(RowKey key) {
    int group = Bisection.first(0, keys(), at -> key(at).compareTo(key) >= 0);
    return group < keys() && key(group).compareTo(key) == 0 ? group : -1;
  }

  @Nullable ColumnVector cells(Column column) {
    return byColumn.get(column);
  }

  /** The {@link CorrectionNumber} of a row. */
  int correction(int row) {
    return CorrectionNumber.of(cells(CorrectionNumber.COLUMN), row);
  }

  /** Whether a row of a group has a cell in a column. */
  public boolean has(int group, Column column) {
    ColumnVector cells = byColumn.get(column);
    return cells != null && has(group, cells);
  }

  /** Whether a row of a group has a cell in a column, or in one that supersedes it. */
  public boolean covers(int group, Column column) {
    for (int position : counterparts.computeIfAbsent(column, quantities::counterparts)) {
      if (has(group, rows.columns().get(position))) {
        return true;
      }
    }
    return false;
  }

  private boolean has(int group, ColumnVector cells) {
    for (int row = groups.start(group); row < groups.end(group); row++) {
      if (cells.states()[row] != CellState.ABSENT && !emptied.get(row)) {
        return true;
      }
    }
    return false;
  }

  /** Makes all cells of a row absent. */
  void empty(int row) {
    emptied.set(row);
  }

  /** Makes one cell absent. */
  void omit(int row, Column column) {
    omitted.computeIfAbsent(column, c -> new BitSet()).set(row);
  }

  void withdraw(int row, Column column) {
    withdrawn.computeIfAbsent(column, c -> new BitSet()).set(row);
  }

  public boolean isEmpty() {
    return emptied.isEmpty() && omitted.isEmpty() && withdrawn.isEmpty();
  }

  /** The edited rows; the original ones are not changed. */
  public ObservationBatch rows() {
    List<ColumnVector> columns = new ArrayList<>(rows.columns());
    for (Column column : withdrawn.keySet()) {
      if (!byColumn.containsKey(column)) {
        columns.add(new ColumnBuilder(column, rows.rows()).vector(rows.rows()));
      }
    }
    columns.replaceAll(this::edited);
    columns.sort(Comparator.comparing(ColumnVector::column));
    return rows.withColumns(columns);
  }

  private ColumnVector edited(ColumnVector cells) {
    BitSet missing = withdrawn.get(cells.column());
    BitSet absent = omitted.get(cells.column());
    if (missing == null && absent == null && emptied.isEmpty()) {
      return cells;
    }
    byte[] states = cells.states().clone();
    emptied.stream().forEach(row -> states[row] = CellState.ABSENT);
    if (absent != null) {
      absent.stream().forEach(row -> states[row] = CellState.ABSENT);
    }
    if (missing != null) {
      missing.stream().forEach(row -> states[row] = CellState.MISSING);
    }
    return ColumnGather.withStates(cells, states);
  }
}
