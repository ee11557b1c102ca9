package org.mesohub.query.series;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.TileSettings;
import org.mesohub.query.filter.RowPredicate;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.query.result.HitCursor;
import org.mesohub.query.result.Hits;
import org.mesohub.query.result.ResultBatches;
import org.mesohub.query.scan.ScanTask;
import org.mesohub.query.tile.Tile;

/**
 * Scans tiles of one period. Rows stream as they are stored if that is the wanted order. Otherwise
 * windows of days are collected and sorted. If too many rows match for that, or a file is
 * unreadable, the rest of the range is read from chunks.
 */
final class SeriesScan implements HitCursor {
  /** Each window decodes the blocks that overlap it, so many windows are slower than chunks. */
  private static final int WINDOWS_MAX = 16;

  private static final int WINDOW_SHRINK = 4;
  private static final int KEY_CELLS = 2;

  /**
   * What the scans of one query share.
   *
   * @param returned positions among the scan's columns
   * @param byStation whether only the rows of one station id must be in key order
   * @param fromChunks plans a scan without tiles
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Shared(
      int[] returned,
      boolean byStation,
      @Nullable ExtremeFilter extremes,
      SumScan.@Nullable Plan sums,
      TileSettings settings,
      Function<KeyScope, List<ScanTask>> fromChunks) {
    /** Most rows that one scan holds. */
    int rowsMax() {
      return settings.windowCells() / (returned.length + KEY_CELLS);
    }
  }

  private final PeriodRead read;
  private final Shared shared;
  private final RowPredicate predicate;
  private final boolean filtered;
  private final int batchRows;
  private HitCursor current = () -> null;

  /** The range that {@link #current} does not cover. */
  private TimeRange rest;

  private int windowDays;
  private int nextBlock;

  SeriesScan(PeriodRead read, Shared shared) {
    this.read = read;
    this.shared = shared;
    this.predicate = read.scan().predicate();
    this.filtered = !predicate.isTrue() || shared.extremes != null;
    this.batchRows = ResultBatches.rowsMax(shared.returned.length);
    this.rest = read.range();
    this.windowDays = Period.days(rest);
  }

  @Override
  public @Nullable Hits next() {
    Hits hits;
    while ((hits = current.next()) == null && !rest.isEmpty()) {
      try {
        current = fromTiles();
      } catch (IOException discarded) {
        current = fromChunks();
      }
    }
    return hits;
  }

  private HitCursor fromTiles() throws IOException {
    OpenTile first = read.open(read.tiles().get(0));
    if (read.tiles().size() == 1 && isInOrder(first.keys)) {
      TimeRange range = take(rest.toMicros());
      return () -> nextAsStored(first, range);
    }
    int daysMin = Math.max(1, Period.days(read.range()) / WINDOWS_MAX);
    for (; windowDays >= daysMin; windowDays /= WINDOW_SHRINK) {
      long end = Math.min(rest.toMicros(), rest.firstDay().startMicros() + windowDays * Day.MICROS);
      var rows = new SeriesRows(first, shared.returned, 0);
      if (collect(new TimeRange(rest.fromMicros(), end), rows)) {
        return new ArrayDeque<>(rows.inKeyOrder(take(end), batchRows))::poll;
      }
    }
    return fromChunks();
  }

  private HitCursor fromChunks() {
    KeyScope scope = read.scan().scope().within(take(rest.toMicros()));
    return ScanTask.chain(shared.fromChunks.apply(scope));
  }

  private TimeRange take(long toMicros) {
    var taken = new TimeRange(rest.fromMicros(), toMicros);
    rest = new TimeRange(toMicros, rest.toMicros());
    return taken;
  }

  private boolean isInOrder(Tile keys) {
    StationKey last = null;
    for (int block = 0; block < keys.blocks(); block++) {
      StationKey station = keys.station(block);
      if (!station.equals(last) && read.selects(keys, block, rest)) {
        if (last != null && (!shared.byStation || last.station().equals(station.station()))) {
          return false;
        }
        last = station;
      }
    }
    return true;
  }

  private @Nullable Hits nextAsStored(OpenTile tile, TimeRange range) {
    int full = Math.max(0, batchRows - shared.settings.blockRows());
    SeriesRows rows = null;
    for (; nextBlock < tile.keys.blocks() && (rows == null || rows.rows() <= full); nextBlock++) {
      if (read.selects(tile.keys, nextBlock, range)) {
        rows =
            rows == null ? new SeriesRows(tile, shared.returned, filtered ? 0 : batchRows) : rows;
        addMatches(new SeriesBlock(tile, nextBlock), range, rows);
      }
    }
    return rows == null || rows.rows() == 0 ? null : rows.asAdded();
  }

  /** Returns false if the window has too many matches. */
  private boolean collect(TimeRange window, SeriesRows rows) throws IOException {
    int rowsMax = shared.rowsMax();
    for (int number : read.tiles()) {
      OpenTile tile = read.open(number);
      for (int block = 0; block < tile.keys.blocks(); block++) {
        if (read.selects(tile.keys, block, window)) {
          addMatches(new SeriesBlock(tile, block), window, rows);
          if (rows.rows() > rowsMax) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private void addMatches(SeriesBlock block, TimeRange range, SeriesRows into) {
    ExtremeFilter extremes = shared.extremes;
    if (!predicate.valuesMayMatch(block) || (extremes != null && !extremes.mayMatch(block))) {
      return;
    }
    int from = block.rowAt(range.fromMicros());
    int to = block.rowAt(range.toMicros());
    if (from == to) {
      return;
    }
    if (!filtered) {
      into.add(block, from, to);
      return;
    }
    var keep = new boolean[block.timeMicros().length];
    if (extremes == null) {
      Arrays.fill(keep, true);
    } else {
      extremes.mark(block, keep);
    }
    predicate.narrow(block, keep.length, keep);
    for (int row = next(keep, true, from, to); row < to; ) {
      int end = next(keep, false, row, to);
      into.add(block, row, end);
      row = next(keep, true, end, to);
    }
  }

  /** The first row whose flag equals {@code value}, or {@code to}; the search is vectorised. */
  private static int next(boolean[] keep, boolean value, int from, int to) {
    if (from == to || keep[from] == value) {
      return from;
    }
    int change = Arrays.mismatch(keep, from, to - 1, keep, from + 1, to);
    return change < 0 ? to : from + change + 1;
  }
}
