package org.mesohub.query.series;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;
import org.mesohub.quality.Coverage;
import org.mesohub.query.ScanHint;
import org.mesohub.query.aggregate.GroupBy;
import org.mesohub.query.aggregate.TimeKey;
import org.mesohub.query.result.ConvertedSum;
import org.mesohub.query.result.Hits;
import org.mesohub.query.result.PartialSums;
import org.mesohub.query.result.Review;
import org.mesohub.query.result.Vectors;
import org.mesohub.query.tile.TileBlock;

/**
 * Collects the {@link PartialSums} of a tile straight from its blocks, whose states and sources are
 * run-length encoded, so that no row is copied. Used once.
 */
final class SeriesSums {
  private static final int CAPACITY_MIN = 256;

  private final List<Column> columns;
  private final int[] stored;
  private final int[] returned;
  private final ConvertedSum[] sums;

  /** By quantity: its trace in the stored unit, and in the unit of the sums. */
  private final @Nullable Trace[] storedTraces;

  private final @Nullable Trace[] shownTraces;
  private final TimeKey time;
  private final GroupBy buckets;
  private final SeriesSources sources;
  private final StationRuns stations = new StationRuns();

  /** By quantity: the current block's cells, and the run of states that was read last. */
  private final @Nullable TileBlock[] cells;

  private final int[] runs;

  /** By quantity: the current block's cells after its rules; null where it has none. */
  private final ColumnVector.@Nullable Decimals[] reviewed;

  private final Review review;
  private final byte[][] states;
  private final long[][] digits;
  private final long[][] counts;
  private long[] times = new long[CAPACITY_MIN];
  private int[] source = new int[CAPACITY_MIN];
  private int rows;

  /**
   * What the scans of one query share.
   *
   * @param stored for each quantity, the position of its only column among those of the scan
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Plan(ScanHint.Sums hint, int[] stored, Review review) {}

  /**
   * @param returned positions of the columns whose sources are credited
   */
  SeriesSums(OpenTile tile, Plan plan, int[] returned) {
    int quantities = plan.stored.length;
    this.columns = plan.hint.columns();
    this.stored = plan.stored;
    this.returned = returned;
    this.sums = new ConvertedSum[quantities];
    this.storedTraces = new Trace[quantities];
    this.shownTraces = new Trace[quantities];
    for (int i = 0; i < quantities; i++) {
      shownTraces[i] = Trace.of(plan.hint.quantities().get(i));
      storedTraces[i] = shownTraces[i] == null ? null : Trace.of(tile.columns.get(stored[i]));
      sums[i] =
          new ConvertedSum(
              tile.columns.get(stored[i]).unit(), plan.hint.quantities().get(i).unit());
    }
    this.time = plan.hint.buckets().get();
    this.buckets = new GroupBy(List.of(time));
    this.sources = new SeriesSources(tile.keyIndex.sources(), returned);
    this.cells = new TileBlock[quantities];
    this.runs = new int[quantities];
    this.reviewed = new ColumnVector.Decimals[quantities];
    this.review = plan.review;
    this.states = new byte[quantities][CAPACITY_MIN];
    this.digits = new long[quantities][CAPACITY_MIN];
    this.counts = new long[quantities][CAPACITY_MIN];
  }

  int rows() {
    return rows;
  }

  /**
   * Adds the rows {@code from} to {@code to - 1} of a block.
   *
   * @return false, with nothing added, if cells have their own sources or a sum is too large
   */
  boolean add(SeriesBlock block, int from, int to) {
    for (int column : returned) {
      TileBlock own = block.cells(column);
      if (own != null && own.hasOwnSources()) {
        return false;
      }
    }
    Arrays.setAll(cells, i -> block.cells(stored[i]));
    Coverage coverage = block.cover(review);
    for (int i = 0; i < reviewed.length; i++) {
      Column column = block.tile.columns.get(stored[i]);
      reviewed[i] = coverage.covers(column) ? block.reviewed(column, review, coverage) : null;
    }
    Arrays.fill(runs, 0);
    TileBlock keys = block.keys();
    time.read(keys.values());
    int start = rows;
    for (int row = from, run = 0, end; row < to; row = end) {
      run = keys.runAt(row, run);
      end = buckets.runEnd(row, Math.min(to, keys.runEnd(run)));
      if (!addRow(row, end)) {
        rows = start;
        return false;
      }
      times[rows] = keys.values()[row];
      source[rows++] = sources.position(keys.runSource(run));
    }
    stations.add(block.key(), start, rows);
    return true;
  }

  /** Sets the sums of the next row. */
  private boolean addRow(int from, int to) {
    if (rows == times.length) {
      grow();
    }
    for (int i = 0; i < sums.length; i++) {
      ConvertedSum sum = sums[i];
      TileBlock own = cells[i];
      ColumnVector.Decimals changed = reviewed[i];
      sum.clear();
      int traces = 0;
      for (int row = from, end; own != null && row < to; row = end) {
        long[] values = changed == null ? own.values() : changed.unscaled();
        byte state;
        if (changed == null) {
          runs[i] = own.runAt(row, runs[i]);
          end = Math.min(to, own.runEnd(runs[i]));
          state = own.runState(runs[i]);
        } else {
          end = Vectors.runEnd(changed.states(), row, to);
          state = changed.states()[row];
        }
        int trace = firstTrace(storedTraces[i], values, state, row, end);
        if (state >= 0 && trace > row && !sum.add(values, row, trace, CellState.scale(state))) {
          return false;
        }
        if (trace < end) {
          traces++;
          end = trace + 1;
        }
      }
      Trace shown = shownTraces[i];
      Decimal code = shown != null && traces > 0 && sum.unscaled() == 0 ? shown.code() : null;
      states[i][rows] = code == null ? sum.state() : (byte) code.state();
      digits[i][rows] = code == null ? sum.unscaled() : code.unscaled();
      counts[i][rows] = (long) sum.count() + traces;
    }
    return true;
  }

  /** The first row of a run of one state that has a trace; {@code to} for none. */
  private static int firstTrace(
      @Nullable Trace trace, long[] values, byte state, int from, int to) {
    for (int row = from; trace != null && state >= 0 && row < to; row++) {
      if (trace.matches(values[row], state)) {
        return row;
      }
    }
    return to;
  }

  private void grow() {
    int capacity = 4 * rows;
    times = Arrays.copyOf(times, capacity);
    source = Arrays.copyOf(source, capacity);
    for (int i = 0; i < sums.length; i++) {
      states[i] = Arrays.copyOf(states[i], capacity);
      digits[i] = Arrays.copyOf(digits[i], capacity);
      counts[i] = Arrays.copyOf(counts[i], capacity);
    }
  }

  Hits hits() {
    var vectors = new HashMap<Column, ColumnVector>();
    for (int i = 0; i < sums.length; i++) {
      Column sum = columns.get(2 * i);
      Column count = columns.get(2 * i + 1);
      vectors.put(sum, new ColumnVector.Decimals(sum, rows, states[i], digits[i]));
      vectors.put(count, new ColumnVector.Decimals(count, rows, new byte[rows], counts[i]));
    }
    return new SeriesHits(
        rows,
        null,
        stations.stations(),
        stations.codes(rows),
        times,
        null,
        vectors,
        sources.of(source),
        true);
  }
}
