package org.mesohub.observation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Fills a batch row by row. A cell that is not set is {@link CellState#ABSENT}. Not thread-safe;
 * {@link #build()} hands the arrays over and leaves the builder empty, with the same columns and
 * station dictionary.
 */
public final class BatchBuilder {
  private final List<StationKey> stations = new ArrayList<>();
  private final Map<StationKey, Integer> stationIndex = new HashMap<>();
  private final List<ColumnBuilder> columns = new ArrayList<>();
  private final Map<Column, Integer> columnIndex = new HashMap<>();
  private int capacity;
  private int rows;
  private int[] station;
  private long[] timeMicros;

  public BatchBuilder(int capacity) {
    this.capacity = Math.max(16, capacity);
    this.station = new int[this.capacity];
    this.timeMicros = new long[this.capacity];
  }

  /** Rows added since the last {@link #build()}. */
  public int rows() {
    return rows;
  }

  /** Index of a station in the dictionary, added when new. */
  public int station(StationKey key) {
    return stationIndex.computeIfAbsent(
        key,
        k -> {
          stations.add(k);
          return stations.size() - 1;
        });
  }

  /** Position of a column, added when new. */
  public int column(Column column) {
    return columnIndex.computeIfAbsent(
        column,
        c -> {
          columns.add(new ColumnBuilder(c, capacity));
          return columns.size() - 1;
        });
  }

  /** Starts a row; the cell setters then apply to it. */
  public void addRow(int stationIndexInDictionary, long rowTimeMicros) {
    if (rows == capacity) {
      grow();
    }
    station[rows] = stationIndexInDictionary;
    timeMicros[rows] = rowTimeMicros;
    rows++;
  }

  /** Sets a number by its digits and the {@link CellState} that tells how it is spelled. */
  public void decimal(int column, long unscaled, int state) {
    columns.get(column).decimal(rows - 1, unscaled, state);
  }

  public void float32(int column, float value) {
    columns.get(column).float32(rows - 1, value);
  }

  public void text(int column, String value) {
    columns.get(column).text(rows - 1, value);
  }

  public void missing(int column) {
    columns.get(column).missing(rows - 1);
  }

  /** Copies a cell of a vector; an absent one adds no column. */
  public void copy(ColumnVector cells, int row) {
    if (cells.states()[row] != CellState.ABSENT) {
      columns.get(column(cells.column())).copy(rows - 1, cells, row);
    }
  }

  /** The rows so far as a batch. */
  public ObservationBatch build() {
    List<ColumnVector> vectors = new ArrayList<>(columns.size());
    for (ColumnBuilder cells : columns) {
      vectors.add(cells.vector(rows));
    }
    var batch = new ObservationBatch(rows, List.copyOf(stations), station, timeMicros, vectors);
    station = new int[capacity];
    timeMicros = new long[capacity];
    columns.replaceAll(cells -> new ColumnBuilder(cells.column(), capacity));
    rows = 0;
    return batch;
  }

  private void grow() {
    capacity = capacity * 2;
    station = Arrays.copyOf(station, capacity);
    timeMicros = Arrays.copyOf(timeMicros, capacity);
    for (ColumnBuilder cells : columns) {
      cells.grow(capacity);
    }
  }
}
