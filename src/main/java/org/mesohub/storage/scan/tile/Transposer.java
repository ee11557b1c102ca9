package org.mesohub.storage.scan.tile;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/** Collects rows in key order, and encodes their columns in blocks by station. Not thread-safe. */
public final class Transposer {
  /** Heap for the keys of a row, and for one of its cells, as a rule. */
  public static final int KEY_BYTES = 24;

  public static final int CELL_BYTES = 4;

  private static final int STATION_HEAP_BYTES = 120;

  private final Map<StationKey, Integer> stations = new LinkedHashMap<>();
  private final List<CellBuffer> columns = new ArrayList<>();

  /** Per row, the position of its station. */
  private int[] station;

  private int rows;
  private int added;

  /** The rows by station, and where each station's end; null until all rows are added. */
  private int @Nullable [] order;

  private int[] ends = {};

  /**
   * @param columnCount including the keys
   */
  public Transposer(int columnCount, int rowsExpected) {
    station = new int[rowsExpected];
    while (columns.size() < columnCount) {
      columns.add(new CellBuffer());
    }
  }

  /** Adds rows whose cells are absent until they are {@link #set}. */
  public void add(List<StationKey> dictionary, int[] codes, int count) {
    if (rows + count > station.length) {
      station = Arrays.copyOf(station, rows + count + rows / 2);
    }
    for (int from = 0, to = 1; to <= count; to++) {
      if (to == count || codes[to] != codes[from]) {
        int position =
            stations.computeIfAbsent(dictionary.get(codes[from]), key -> stations.size());
        Arrays.fill(station, rows + from, rows + to, position);
        from = to;
      }
    }
    rows += count;
    added = count;
  }

  /**
   * Sets a column of the rows that were added last, as {@link TileBlock} describes its cells.
   *
   * @param sources null if all are {@link TileBlock#ROW_SOURCE}
   */
  public void set(int column, long[] numbers, byte[] states, int @Nullable [] sources) {
    columns.get(column).fillTo(rows - added, station.length);
    columns.get(column).append(added, numbers, states, sources);
  }

  public long heapBytes() {
    long bytes = 2L * Integer.BYTES * station.length + (long) STATION_HEAP_BYTES * stations.size();
    for (CellBuffer column : columns) {
      bytes += column.heapBytes();
    }
    return bytes;
  }

  /**
   * Encodes a column and frees its buffer. A station's rows are divided into blocks of equal size.
   *
   * @param kind null for the keys
   * @return all blocks, with the stations in the order in which they appeared
   */
  public Tile encode(int column, @Nullable ValueKind kind, int blockRows) {
    CellBuffer cells = columns.set(column, new CellBuffer());
    if (cells.isEmpty()) {
      return Tile.ABSENT;
    }
    cells.fillTo(rows, rows);
    order = order == null ? sort() : order;
    var tile = new Tile.Encoder();
    var block = new BlockWriter(kind, blockRows);
    int from = 0;
    for (Map.Entry<StationKey, Integer> one : stations.entrySet()) {
      int end = ends[one.getValue()];
      for (int left = (end - from + blockRows - 1) / blockRows; left > 0; left--) {
        int count = (end - from) / left;
        if (kind == null) {
          tile.describe(one.getKey(), count);
        }
        cells.write(order, from, count, block, tile);
        from += count;
      }
    }
    return tile.toTile();
  }

  /** A counting sort. */
  private int[] sort() {
    ends = new int[stations.size() + 1];
    for (int row = 0; row < rows; row++) {
      ends[station[row] + 1]++;
    }
    for (int i = 1; i < ends.length; i++) {
      ends[i] += ends[i - 1];
    }
    var sorted = new int[rows];
    for (int row = 0; row < rows; row++) {
      sorted[ends[station[row]]++] = row;
    }
    return sorted;
  }
}
