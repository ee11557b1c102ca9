package org.mesohub.query.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.RowSources;
import org.mesohub.query.result.Hits;
import org.mesohub.query.tile.TileBlock;
import org.mesohub.query.tile.TileIndex;

/** Collects matching rows of one period station by station, and returns them as hits. Used once. */
final class SeriesRows {
  private static final int CAPACITY_MIN = 256;

  /** The rows of one station start here, and end where the next one's start. */
  private record Series(StationKey station, int start) {}

  private final List<Column> columns;
  private final TileIndex[] indexes;
  private final int[] returned;
  private final SeriesSources sources;
  private final List<Series> series = new ArrayList<>();
  private final byte[][] states;
  private final long[][] numbers;
  private long[] times = {};
  private int[] source = {};
  private byte @Nullable [] flags;
  private int rows;

  /**
   * @param tile any tile of the period
   * @param returned positions among the tile's columns
   */
  SeriesRows(OpenTile tile, int[] returned, int capacity) {
    this.columns = tile.columns;
    this.indexes = tile.indexes;
    this.returned = returned;
    this.sources = new SeriesSources(tile.keyIndex.sources(), returned);
    this.states = new byte[returned.length][0];
    this.numbers = new long[returned.length][0];
    resize(Math.max(CAPACITY_MIN, capacity));
  }

  int rows() {
    return rows;
  }

  /** Adds the rows {@code from} to {@code to - 1} of a block. */
  void add(SeriesBlock block, int from, int to) {
    int end = rows + to - from;
    if (end > times.length) {
      resize(Math.max(end, 2 * rows));
    }
    if (series.isEmpty() || !series.get(series.size() - 1).station.equals(block.station())) {
      series.add(new Series(block.station(), rows));
    }
    System.arraycopy(block.timeMicros(), from, times, rows, to - from);
    if (block.keys().hasFlags()) {
      flags = flags == null ? new byte[times.length] : flags;
      block.keys().states(from, to, flags, rows);
    }
    for (int i = 0; i < returned.length; i++) {
      TileBlock cells = block.cells(returned[i]);
      if (cells == null) {
        Arrays.fill(states[i], rows, end, CellState.ABSENT);
      } else {
        cells.states(from, to, states[i], rows);
        System.arraycopy(cells.values(), from, numbers[i], rows, to - from);
      }
    }
    sources.copy(block, from, to, source, rows);
    rows = end;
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
  Hits asAdded() {
    return hits(byStationKey());
  }

  /** The rows in key order: a counting sort by day, of the series in the order of their keys. */
  List<Hits> inKeyOrder(TimeRange range, int batchRows) {
    int firstDay = range.firstDay().epochDay();
    var next = new int[Period.days(range) + 1];
    for (int row = 0; row < rows; row++) {
      next[Day.epochDayOf(times[row]) - firstDay + 1]++;
    }
    for (int day = 1; day < next.length; day++) {
      next[day] += next[day - 1];
    }
    List<Integer> sorted = byStationKey();
    var order = new int[rows];
    for (int one : sorted) {
      for (int row = series.get(one).start, end = end(one); row < end; row++) {
        order[next[Day.epochDayOf(times[row]) - firstDay]++] = row;
      }
    }
    SeriesHits all = hits(sorted);
    var batches = new ArrayList<Hits>();
    for (int from = 0; from < rows; from += batchRows) {
      batches.add(all.picking(Arrays.copyOfRange(order, from, Math.min(rows, from + batchRows))));
    }
    return batches;
  }

  private int end(int one) {
    return one + 1 < series.size() ? series.get(one + 1).start : rows;
  }

  private List<Integer> byStationKey() {
    return IntStream.range(0, series.size())
        .boxed()
        .sorted(Comparator.comparing(one -> series.get(one).station))
        .toList();
  }

  private SeriesHits hits(List<Integer> sorted) {
    var stations = new ArrayList<StationKey>(sorted.size());
    var station = new int[rows];
    for (int one : sorted) {
      Arrays.fill(station, series.get(one).start, end(one), stations.size());
      stations.add(series.get(one).station);
    }
    var vectors = new HashMap<Column, ColumnVector>();
    for (int i = 0; i < returned.length; i++) {
      Column column = columns.get(returned[i]);
      vectors.put(
          column,
          SeriesBlock.vector(column, rows, states[i], numbers[i], indexes[returned[i]].texts()));
    }
    return new SeriesHits(rows, null, stations, station, times, flags, vectors, sources.of(source));
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record SeriesHits(
      int count,
      int @Nullable [] picks,
      List<StationKey> stations,
      int[] station,
      long[] timeMicros,
      byte @Nullable [] flags,
      Map<Column, ColumnVector> vectors,
      RowSources all)
      implements Hits {
    SeriesHits picking(int[] rows) {
      return new SeriesHits(rows.length, rows, stations, station, timeMicros, flags, vectors, all);
    }

    @Override
    public @Nullable ColumnVector column(Column column) {
      return vectors.get(column);
    }

    @Override
    public boolean hasOwnStations() {
      return picks == null;
    }

    @Override
    public RowSources sources(Supplier<Set<Column>> returned) {
      return all.gather(picks);
    }
  }
}
