package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.tile.Tile;

/**
 * Scans tiles of one period. Rows stream as they are stored if that is the wanted order. Otherwise
 * windows of days are collected and sorted. If too many rows match for that, it takes the {@link
 * StationsInTurn}. If they are too many, or a file is unreadable, the rest of the range is read
 * from chunks.
 */
final class SeriesScan implements HitCursor {
  /** Each window decodes the blocks that overlap it, so many windows are slower than chunks. */
  private static final int WINDOWS_MAX = 32;

  /** The part of the memory that a shortened window is expected to fill. */
  private static final double WINDOW_FILL = 0.85;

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
      @Nullable BestRows best,
      SumScan.@Nullable Plan sums,
      TileSettings settings,
      Function<ScanContext, List<ScanTask>> fromChunks) {
    /** Most rows that one scan holds. */
    int rowsMax() {
      return settings.windowCells() / (returned.length + KEY_CELLS);
    }
  }

  private final PeriodRead read;
  private final List<Integer> tiles;
  private final Shared shared;
  private final RowPredicate predicate;
  private final @Nullable DistinctRows distinct;
  private final int batchRows;
  private HitCursor current = () -> null;

  /** The range that {@link #current} does not cover. */
  private TimeRange rest;

  private int windowDays;
  private int nextBlock;
  private @Nullable StationsInTurn stations;

  /**
   * @param tiles those of the read that may have matches, at least one
   * @param distinct drops repeated rows; null for none
   */
  SeriesScan(PeriodRead read, List<Integer> tiles, Shared shared, @Nullable DistinctRows distinct) {
    this.read = read;
    this.tiles = tiles;
    this.shared = shared;
    this.predicate = read.scan().predicate();
    this.distinct = distinct;
    this.batchRows = ResultBatches.rowsMax(shared.returned.length);
    this.rest = read.range();
    this.windowDays = TilePeriod.days(rest);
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
    OpenTile first = read.open(tiles.get(0));
    boolean inOrder = tiles.size() == 1 && isInOrder(first.keys);
    if (inOrder && shared.best == null) {
      TimeRange range = take(rest.toMicros());
      return () -> nextAsStored(first, range);
    }
    while (windowDays >= Math.max(1, TilePeriod.days(read.range()) / WINDOWS_MAX)) {
      long end = Math.min(rest.toMicros(), rest.firstDay().startMicros() + windowDays * Day.MICROS);
      var window = new TimeRange(rest.fromMicros(), end);
      var rows = new HitCollector(first, shared.returned, 0);
      double share = collect(window, rows);
      if (share == 1) {
        take(end);
        return new ArrayDeque<>(
                inOrder && rows.rows() > 0
                    ? List.<Hits>of(rows.asAdded())
                    : rows.inKeyOrder(window, batchRows))
            ::poll;
      }
      windowDays = (int) (TilePeriod.days(window) * share * WINDOW_FILL);
    }
    if (stations == null && shared.best == null) {
      stations = StationsInTurn.of(read, tiles, shared.settings);
    }
    StationsInTurn turns = stations;
    if (turns == null) {
      return fromChunks();
    }
    turns.rewind();
    TimeRange day = take(Math.min(rest.toMicros(), rest.firstDay().endMicros()));
    return () -> nextInTurn(turns, first, day);
  }

  private @Nullable Hits nextInTurn(StationsInTurn turns, OpenTile first, TimeRange day) {
    var rows = new HitCollector(first, shared.returned, 0);
    try {
      for (List<SeriesBlock> blocks;
          rows.rows() < batchRows && !(blocks = turns.next(day)).isEmpty(); ) {
        blocks.forEach(block -> addMatches(block, day, null, rows));
      }
    } catch (IOException discarded) {
      ScanContext all = read.fallback(day);
      current =
          ScanTask.chain(
              shared.fromChunks.apply(all.withScope(all.scope().without(turns.passed()))));
      return rows.rows() == 0 ? current.next() : rows.asAdded();
    }
    return rows.rows() == 0 ? null : rows.asAdded();
  }

  private HitCursor fromChunks() {
    return ScanTask.chain(shared.fromChunks.apply(read.fallback(take(rest.toMicros()))));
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
    int ahead = 0;
    for (int block = nextBlock; block < tile.keys.blocks() && ahead < batchRows; block++) {
      ahead += read.selects(tile.keys, block, range) ? tile.keys.rows(block) : 0;
    }
    if (ahead == 0) {
      return null;
    }
    boolean takesAll = predicate.isTrue() && distinct == null;
    var rows = new HitCollector(tile, shared.returned, takesAll ? Math.min(ahead, batchRows) : 0);
    for (; nextBlock < tile.keys.blocks(); nextBlock++) {
      if (read.selects(tile.keys, nextBlock, range)) {
        if (rows.rows() > 0 && rows.rows() + tile.keys.rows(nextBlock) > batchRows) {
          break;
        }
        addMatches(new SeriesBlock(tile, nextBlock), range, distinct, rows);
      }
    }
    return rows.rows() == 0 ? null : rows.asAdded();
  }

  /** Returns 1 if all matches of a window fit, or else an estimate of the share that does. */
  private double collect(TimeRange window, HitCollector rows) throws IOException {
    int rowsMax = shared.rowsMax();
    if (shared.best != null) {
      return shared.best.collect(read, tiles, window, rows, rowsMax) ? 1 : 1.0 / 3;
    }
    for (int i = 0; i < tiles.size(); i++) {
      OpenTile tile = read.open(tiles.get(i));
      for (int block = 0; block < tile.keys.blocks(); block++) {
        if (read.selects(tile.keys, block, window)) {
          addMatches(new SeriesBlock(tile, block), window, null, rows);
          if (rows.rows() > rowsMax) {
            return (i + (double) block / tile.keys.blocks()) / tiles.size();
          }
        }
      }
    }
    return 1;
  }

  private void addMatches(
      SeriesBlock block, TimeRange range, @Nullable DistinctRows repeats, HitCollector into) {
    if (!predicate.valuesMayMatch(block)) {
      return;
    }
    if (predicate.isTrue() && (repeats == null || repeats.isConstant(block))) {
      int to = block.rowAt(range.toMicros());
      for (int from = block.rowAt(range.fromMicros()), next; from < to; from = next) {
        // Of equal rows, the first of each source is enough.
        next = repeats == null ? to : block.keys().spanEnd(block.keys().spanOf(from));
        into.add(block, from, repeats == null ? to : from + 1);
      }
      return;
    }
    boolean[] keep = block.matches(range, predicate);
    if (repeats != null) {
      repeats.narrow(block, keep);
    }
    into.add(block, SelectionVector.of(keep, keep.length));
  }
}
