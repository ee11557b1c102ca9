package org.mesohub.query.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.TileSettings;
import org.mesohub.query.filter.RowPredicate;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.query.plan.RenamedIds;
import org.mesohub.query.plan.StationMatcher;
import org.mesohub.query.result.HitCursor;
import org.mesohub.query.result.PartialSums;
import org.mesohub.query.result.Projection;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.scan.ScanTask;

/** Decides whether a query reads tiles, and makes the tasks of its scan. Thread-safe. */
public record SeriesPlanner(PeriodFiles files, TileSettings settings) {
  /** Each column is a file per period. */
  private static final int COLUMNS_MAX = 64;

  /** Most named stations that are worth reading from tiles for a few days of a period. */
  private static final int STATIONS_MAX = 256;

  /** The same for a single day. */
  private static final int FEW_STATIONS = 8;

  /** A scan of all stations reads every tile, and so needs this share of a period to gain. */
  private static final int PERIOD_SHARE = 8;

  /**
   * Tiles per task for sums, best and distinct rows: one tile takes little more than a thread
   * handoff.
   */
  private static final int REDUCED_TILES = 8;

  /** Whether tiles can answer some of a query, and faster than chunks. */
  public boolean suits(CatalogueState at, Query query, KeyScope scope) {
    boolean isFolded = !query.history() && !query.stamped() && query.versions() == null;
    boolean isSelective =
        query.selection().hasFilter()
            || !scope.networks().isEmpty()
            || scope.stations() != StationMatcher.EVERY;
    // A limit is reached in the first chunks unless few of their rows match.
    boolean gains =
        query.limit() == 0
            ? isSelective || !query.hint().equals(ScanHint.NONE)
            : (isNarrow(scope) || query.selection().hasFilter())
                && query.hint().equals(ScanHint.NONE)
                && RenamedIds.of(at, query).isEmpty();
    // Over a few days, tiles gain only if they skip most rows or need not be sorted.
    boolean isCheap = isFew(scope) || !query.hint().unfiltered().equals(ScanHint.NONE);
    boolean hasDay = scope.range().toMicros() - scope.range().fromMicros() >= Day.MICROS;
    int daysMin = isCheap && hasDay ? 1 : settings.queryDaysMin();
    return isFolded
        && gains
        && TilePeriod.days(scope.range()) >= daysMin
        && periods(at, scope).stream().mapToInt(period -> days(period, scope)).sum() >= daysMin;
  }

  private static boolean isFew(KeyScope scope) {
    return scope.stations().count() <= FEW_STATIONS;
  }

  /** The fewest consecutive days of a period that are read from tiles between changed days. */
  private int stretchMin(TilePeriod period, KeyScope scope) {
    return isFew(scope)
        ? 1
        : Math.min(settings.queryDaysMin(), TilePeriod.days(period.range()) / PERIOD_SHARE);
  }

  private static boolean isNarrow(KeyScope scope) {
    return scope.stations().count() <= STATIONS_MAX;
  }

  private static int days(TilePeriod period, KeyScope scope) {
    return TilePeriod.days(period.range().intersect(scope.range()));
  }

  private List<TilePeriod> periods(CatalogueState at, KeyScope scope) {
    return files.periods(at, scope.range()).stream()
        .filter(period -> scope.mayMatchNetworks(period.networks()))
        .filter(
            period ->
                isNarrow(scope)
                    || days(period, scope) * PERIOD_SHARE >= TilePeriod.days(period.range()))
        .toList();
  }

  /** The tasks of a query that {@link #suits}: tiles where they exist, and chunks between them. */
  public List<ScanTask> tasks(
      CatalogueState at,
      Query query,
      ScanContext scan,
      Projection projection,
      Function<ScanContext, List<ScanTask>> fromChunks) {
    List<PeriodRead> reads =
        scan.columns().size() > COLUMNS_MAX
            ? List.of()
            : files.reads(
                at,
                periods(at, scan.scope()),
                scan,
                query.selection(),
                period -> stretchMin(period, scan.scope()));
    var shared =
        new SeriesScan.Shared(
            projection.stored().stream().mapToInt(scan.columns()::indexOf).toArray(),
            !query.hint().isOrdered(),
            BestRows.of(query, projection, scan),
            SumScan.Plan.of(PartialSums.of(query, projection), projection.review()),
            settings,
            fromChunks);
    Supplier<@Nullable DistinctRows> distinct =
        () ->
            query.hint() instanceof ScanHint.Distinct hint
                ? new DistinctRows(hint, projection.review(), shared.returned())
                : null;
    int step = shared.byStation() && !(query.hint() instanceof ScanHint.Order) ? REDUCED_TILES : 1;
    var tasks = new ArrayList<ScanTask>();
    long done = TimeRange.TIME_MIN_MICROS;
    BestRows best = shared.best();
    RowPredicate predicate =
        best == null || isFew(scan.scope()) ? scan.predicate() : best.cutOff(reads);
    Function<TimeRange, List<ScanTask>> between =
        days ->
            fromChunks.apply(scan.withPredicate(predicate).withScope(scan.scope().within(days)));
    for (PeriodRead all : reads) {
      PeriodRead read = all.matching(predicate);
      TimeRange range = read.range();
      tasks.addAll(between.apply(new TimeRange(done, range.fromMicros())));
      List<PeriodRead> parts =
          shared.byStation() || read.tiles().isEmpty() ? read.byTile() : List.of(read);
      for (int from = 0; from < parts.size(); from += step) {
        List<PeriodRead> some = parts.subList(from, Math.min(parts.size(), from + step));
        Supplier<HitCursor> cursor = () -> cursor(some, shared, distinct.get());
        tasks.add(new ScanTask(cursor, true, List.of(), shared.rowsMax()));
      }
      done = range.toMicros();
    }
    tasks.addAll(between.apply(new TimeRange(done, TimeRange.TIME_END_MICROS)));
    return tasks;
  }

  private static HitCursor cursor(
      List<PeriodRead> parts, SeriesScan.Shared shared, @Nullable DistinctRows distinct) {
    var matching = new ArrayList<PeriodRead>();
    var tasks = new ArrayList<ScanTask>();
    for (PeriodRead part : parts) {
      List<Integer> tiles = matchingTiles(part);
      if (!tiles.isEmpty()) {
        matching.add(part);
        tasks.add(
            new ScanTask(() -> new SeriesScan(part, tiles, shared, distinct), true, List.of()));
      }
    }
    SumScan.Plan sums = shared.sums();
    return sums == null ? ScanTask.chain(tasks) : new SumScan(matching, sums, shared);
  }

  /** The tiles in which a block may match; reads only the tested columns for that. */
  private static List<Integer> matchingTiles(PeriodRead read) {
    RowPredicate predicate = read.scan().predicate();
    if (predicate.isTrue() && read.scan().scope().networks().isEmpty()) {
      return read.tiles();
    }
    List<Column> tested = List.copyOf(predicate.columns());
    var tiles = new ArrayList<Integer>();
    for (int number : read.tiles()) {
      try {
        if (mayMatch(read, read.open(number, tested))) {
          tiles.add(number);
        }
      } catch (IOException discarded) {
        return read.tiles(); // its scan continues from chunks
      }
    }
    return tiles;
  }

  private static boolean mayMatch(PeriodRead read, OpenTile tile) {
    for (int block = 0; block < tile.keys.blocks(); block++) {
      if (read.selects(tile.keys, block, read.range())
          && read.scan().predicate().valuesMayMatch(new SeriesBlock(tile, block))) {
        return true;
      }
    }
    return false;
  }
}
