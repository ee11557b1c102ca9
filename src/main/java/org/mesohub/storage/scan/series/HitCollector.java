package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueRange;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.tile.TileBlock;
import org.mesohub.storage.scan.tile.TileIndex;

/** Collects matching rows of one period station by station, and returns them as hits. Used once. */
final class HitCollector {
  private static final int CAPACITY_MIN = 256;

  private final List<Column> columns;
  private final TileIndex[] indexes;
  private final int[] returned;
  private final SeriesSources sources;
  private final CollectedStations stations = new CollectedStations();
  private final byte[][] states;
  private final long[][] numbers;
  private final ValueRange[] bounds;
  private long[] times = {};
  private int[] source = {};
  private byte @Nullable [] flags;
  private int rows;

  /**
   * @param tile any tile of the period
   * @param returned positions among the tile's columns
   */
  HitCollector(OpenTile tile, int[] returned, int capacity) {
    this.columns = tile.columns;
    this.indexes = tile.indexes;
    this.returned = returned;
    this.sources = new SeriesSources(tile.keyIndex.sources(), returned);
    this.states = new byte[returned.length][0];
    this.numbers = new long[returned.length][0];
    this.bounds = new ValueRange[returned.length];
    Arrays.fill(bounds, new ValueRange(Double.NaN, Double.NaN));
    resize(Math.max(CAPACITY_MIN, capacity));
  }

  int rows() {
    return rows;
  }

  /** Adds the rows {@code from} to {@code to - 1} of a block. */
  void add(SeriesBlock block, int from, int to) {
    int end = rows + to - from;
    begin(block, end);
    block.keys().copyScaled(from, to, times, rows);
    if (block.keys().hasFlags()) {
      flags = flags == null ? new byte[times.length] : flags;
      block.keys().states(from, to, flags, rows);
    }
    for (int i = 0; i < returned.length; i++) {
      TileBlock cells = block.cells(returned[i]);
      if (cells == null) {
        Arrays.fill(states[i], rows, end, CellState.ABSENT);
      } else {
        cells.copy(from, to, numbers[i], states[i], rows);
      }
    }
    sources.copy(block, from, to, source, rows);
    rows = end;
  }

  /** Precedes the copy of a block's rows, which reach up to {@code end}. */
  private void begin(SeriesBlock block, int end) {
    if (end > times.length) {
      resize(Math.max(end, 2 * rows));
    }
    stations.add(block.key(), rows, end);
    for (int i = 0; i < returned.length; i++) {
      bounds[i] = union(bounds[i], block.bounds(returned[i]));
    }
  }

  private static ValueRange union(ValueRange one, ValueRange other) {
    if (Double.isNaN(one.min()) || Double.isNaN(other.min())) {
      return Double.isNaN(one.min()) ? other : one;
    }
    return new ValueRange(Math.min(one.min(), other.min()), Math.max(one.max(), other.max()));
  }

  /** Adds some rows of a block; null picks all. */
  void add(SeriesBlock block, int @Nullable [] picks) {
    if (picks == null) {
      add(block, 0, block.rows());
      return;
    }
    if (picks.length == 0) {
      return;
    }
    long[] own = block.timeMicros();
    int from = picks[0];
    int to = picks[picks.length - 1] + 1;
    int end = rows + picks.length;
    begin(block, end);
    var ownSources = new int[to - from];
    sources.copy(block, from, to, ownSources, 0);
    for (int i = 0; i < picks.length; i++) {
      times[rows + i] = own[picks[i]];
      source[rows + i] = ownSources[picks[i] - from];
    }
    if (block.keys().hasFlags()) {
      flags = flags == null ? new byte[times.length] : flags;
      gather(block.keys(), picks, flags, times);
    }
    for (int i = 0; i < returned.length; i++) {
      TileBlock cells = block.cells(returned[i]);
      if (cells == null) {
        Arrays.fill(states[i], rows, end, CellState.ABSENT);
      } else {
        gather(cells, picks, states[i], numbers[i]);
      }
    }
    rows = end;
  }

  /** Spells only the picked values. */
  private void gather(TileBlock cells, int[] picks, byte[] toStates, long[] toNumbers) {
    long[] scaled = cells.scaled();
    boolean isUniform = cells.isUniform();
    for (int i = 0, span = 0; i < picks.length; i++) {
      while (cells.spanEnd(span) <= picks[i]) {
        span++;
      }
      byte state = cells.state(span, picks[i]);
      int zeros = isUniform || state < 0 ? 0 : cells.scale() - CellState.scale(state);
      toStates[rows + i] = state;
      toNumbers[rows + i] = zeros == 0 ? scaled[picks[i]] : scaled[picks[i]] / Decimal.pow10(zeros);
    }
  }

  private void resize(int capacity) {
    times = Arrays.copyOf(times, capacity);
    source = Arrays.copyOf(source, capacity);
    flags = flags == null ? null : Arrays.copyOf(flags, capacity);
    for (int i = 0; i < returned.length; i++) {
      states[i] = Arrays.copyOf(states[i], capacity);
      numbers[i] = Arrays.copyOf(numbers[i], capacity);
    }
  }

  /** The rows as they were added. */
  SeriesHits asAdded() {
    var vectors = new HashMap<Column, ColumnVector>();
    var known = new HashMap<Column, ValueRange>();
    for (int i = 0; i < returned.length; i++) {
      Column column = columns.get(returned[i]);
      known.put(column, bounds[i]);
      vectors.put(
          column,
          SeriesBlock.vector(column, rows, states[i], numbers[i], indexes[returned[i]].texts()));
    }
    return new SeriesHits(
        rows,
        null,
        stations.stations(),
        stations.codes(rows),
        times,
        flags,
        vectors,
        sources.of(source),
        false,
        known);
  }

  /** The rows in key order: a counting sort by day, of the series in the order of their keys. */
  List<Hits> inKeyOrder(TimeRange range, int batchRows) {
    int firstDay = range.firstDay().epochDay();
    var next = new int[TilePeriod.days(range) + 1];
    for (int row = 0; row < rows; row++) {
      next[Day.epochDayOf(times[row]) - firstDay + 1]++;
    }
    for (int day = 1; day < next.length; day++) {
      next[day] += next[day - 1];
    }
    var order = new int[rows];
    for (CollectedStations.Run run : stations.sorted()) {
      for (int row = run.from; row < run.to; row++) {
        order[next[Day.epochDayOf(times[row]) - firstDay]++] = row;
      }
    }
    SeriesHits all = asAdded();
    var batches = new ArrayList<Hits>();
    for (int from = 0; from < rows; from += batchRows) {
      batches.add(all.picking(Arrays.copyOfRange(order, from, Math.min(rows, from + batchRows))));
    }
    return batches;
  }
}
