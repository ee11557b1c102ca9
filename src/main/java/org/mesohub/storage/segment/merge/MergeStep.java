package org.mesohub.storage.segment.merge;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.mesohub.observation.CellLimitException;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.vector.ColumnScatter;
import org.mesohub.storage.segment.vector.KeySort;
import org.mesohub.storage.segment.vector.OriginUnion;
import org.mesohub.support.heap.HeapPlan;

/**
 * One step of a {@code Merge}: sorts row ranges of several sorted batches together and emits them
 * as batches, split only between keys.
 */
public final class MergeStep {
  /** Rows of a batch handed out, except for a key that has more versions. */
  public static final int BATCH_ROWS_MAX = 8_192;

  /** Cells of all versions of one key, which cannot be split. */
  private static final long KEY_CELLS_MAX =
      Math.max(1 << 23, HeapPlan.ONE_SCAN.bytes() / Long.BYTES);

  /** Station, time and origin of a row take as much memory as this many cells. */
  private static final int KEY_CELLS = 2;

  private final List<StationKey> stations;
  private final List<MergeInputBatch> sources;
  private final int rows;

  /** Per source its first place; places number the rows of all sources one source after another. */
  private final int[] placeOf;

  /** Per place. */
  private final int[] source;

  private final int[] rank;
  private final long[] timeMicros;
  private final int[] target;

  /** Places in key order. */
  private final int[] order;

  /** Per source the first row that is meant, and the first not handed out yet. */
  private final int[] first;

  private final int[] cursor;

  /** Whether the sources together have more columns than a narrow batch. */
  private final boolean wide;

  private int done;

  /**
   * @param sources batches whose rows {@code [from, safe)} are meant, earlier ones first where
   *     commits are equal
   * @param rows number of these rows
   */
  public MergeStep(List<StationKey> stations, List<MergeInputBatch> sources, int rows) {
    this.stations = stations;
    this.sources = sources;
    this.rows = rows;
    this.placeOf = new int[sources.size()];
    this.source = new int[rows];
    this.rank = new int[rows];
    this.timeMicros = new long[rows];
    this.target = new int[rows];
    this.first = sources.stream().mapToInt(MergeInputBatch::from).toArray();
    this.cursor = first.clone();
    int place = 0;
    for (int s = 0; s < cursor.length; s++) {
      placeOf[s] = place;
      place = flatten(s, place);
    }
    this.order = order();
    this.wide = isWide(sources);
  }

  private static boolean isWide(List<MergeInputBatch> sources) {
    if (sources.stream().mapToInt(from -> from.batch().rows().columns().size()).sum()
        <= CellLimits.NARROW_COLUMNS_MAX) {
      return false;
    }
    var union = new HashSet<Column>();
    for (MergeInputBatch from : sources) {
      addColumns(from, union);
      if (union.size() > CellLimits.NARROW_COLUMNS_MAX) {
        return true;
      }
    }
    return false;
  }

  private static void addColumns(MergeInputBatch from, Set<Column> union) {
    from.batch().rows().columns().forEach(vector -> union.add(vector.column()));
  }

  /** Memory of some rows in cells, their keys included. */
  public static long cells(int rows, int columns) {
    return (long) rows * (columns + KEY_CELLS);
  }

  /**
   * Throws {@link CellLimitException} when the versions of a key have too many cells to be held.
   */
  public static void checkKey(long cells, RowKey key) {
    if (cells > KEY_CELLS_MAX) {
      throw new CellLimitException(
          String.format(
              Locale.ROOT,
              "station %s has so many versions of its row at %s that they take at least %,d"
                  + " cells, and the limit is %,d; in a put, remove the repeated rows; in a"
                  + " query, select fewer variables",
              key.station(),
              Timestamps.format(key.timeMicros()),
              cells,
              KEY_CELLS_MAX));
    }
  }

  private int flatten(int s, int place) {
    MergeInputBatch from = sources.get(s);
    int size = from.safe() - from.from();
    int[] ranks = from.ranks().rank();
    ObservationBatch batch = from.batch().rows();
    int[] station = batch.station();
    int shift = place - from.from();
    for (int row = from.from(); row < from.safe(); row++) {
      rank[row + shift] = ranks[station[row]];
    }
    System.arraycopy(batch.timeMicros(), from.from(), timeMicros, place, size);
    Arrays.fill(source, place, place + size, s);
    return place + size;
  }

  private int[] order() {
    int[] sorted = KeySort.order(rank, timeMicros, rows);
    if (sorted == null) {
      sorted = new int[rows];
      for (int i = 0; i < rows; i++) {
        sorted[i] = i;
      }
    }
    for (int i = 1; i < rows; i++) {
      int place = sorted[i];
      int to = i;
      while (to > 0 && isSameKey(sorted[to - 1], place) && commit(sorted[to - 1]) > commit(place)) {
        sorted[to] = sorted[to - 1];
        to--;
      }
      sorted[to] = place;
    }
    return sorted;
  }

  private boolean isSameKey(int placeA, int placeB) {
    return timeMicros[placeA] == timeMicros[placeB] && rank[placeA] == rank[placeB];
  }

  private long commit(int place) {
    MergeInputBatch from = sources.get(source[place]);
    int row = first[source[place]] + place - placeOf[source[place]];
    return from.batch().origins().get(from.batch().origin()[row]).commit();
  }

  public boolean isDone() {
    return done == rows;
  }

  /**
   * Where the next batch ends: batches of much the same size, moved back to the nearest change of
   * key, or on if there is none.
   */
  private int end() {
    int left = rows - done;
    int batches = (left + BATCH_ROWS_MAX - 1) / BATCH_ROWS_MAX;
    int aim = done + (left + batches - 1) / batches;
    int end = aim;
    while (end > done && end < rows && isSameKey(order[end - 1], order[end])) {
      end--;
    }
    if (end > done) {
      return end;
    }
    end = aim;
    while (end < rows && isSameKey(order[end - 1], order[end])) {
      end++;
    }
    return end;
  }

  /** Moves the end of a batch back to the last key at which its cells are within the limit. */
  private int endWithinCells(int end) {
    var union = new HashSet<Column>();
    var seen = new boolean[sources.size()];
    int keyStart = done;
    for (int i = done; i < end; i++) {
      int place = order[i];
      keyStart = i > done && !isSameKey(order[i - 1], place) ? i : keyStart;
      if (!seen[source[place]]) {
        seen[source[place]] = true;
        addColumns(sources.get(source[place]), union);
      }
      long cells = cells(i + 1 - done, union.size());
      if (cells > CellLimits.BATCH_CELLS_MAX) {
        if (keyStart > done) {
          return keyStart;
        }
        checkKey(cells, new RowKey(stations.get(rank[place]), timeMicros[place]));
      }
    }
    return end;
  }

  /** The next batch; only while not done. */
  public VersionBatch next() {
    int start = done;
    int end = wide ? endWithinCells(end()) : end();
    done = end;
    var station = new int[end - start];
    var time = new long[end - start];
    var counts = new int[sources.size()];
    for (int i = start; i < end; i++) {
      int place = order[i];
      int to = i - start;
      station[to] = rank[place];
      time[to] = timeMicros[place];
      target[place] = to;
      counts[source[place]]++;
    }
    var parts = new ArrayList<ColumnScatter.Part>();
    var origins = new OriginUnion(end - start);
    for (int s = 0; s < counts.length; s++) {
      if (counts[s] > 0) {
        MergeInputBatch from = sources.get(s);
        int row = cursor[s];
        int place = placeOf[s] + row - first[s];
        cursor[s] += counts[s];
        parts.add(new ColumnScatter.Part(from.batch().rows(), row, cursor[s], place));
        origins.scatter(from.batch(), row, cursor[s], target, place);
      }
    }
    var scatter = new ColumnScatter(parts, target, end - start);
    var merged = new ObservationBatch(end - start, stations, station, time, scatter.columns());
    // Most columns of sparse inputs have no cell in a given range of rows.
    return new VersionBatch(
        wide ? Batches.withoutEmptyColumns(merged) : merged, origins.origins(), origins.origin());
  }
}
