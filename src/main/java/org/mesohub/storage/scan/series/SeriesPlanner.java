package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.plan.StationMatcher;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.PartialSums;
import org.mesohub.storage.scan.result.Projection;

/** Decides whether a query reads tiles, and makes the tasks of its scan. Thread-safe. */
public record SeriesPlanner(PeriodFiles files, TileSettings settings) {
  /** Each column is a file per period. */
  private static final int COLUMNS_MAX = 64;

  /** Most named stations that are worth reading from tiles for a few days of a period. */
  private static final int STATIONS_MAX = 256;

  /** The same for each day of a short range: chunks cost by the day, and tiles by the station. */
  private static final int FEW_STATIONS = 8;

  /** A scan of all stations gains if it uses one in this many of the days that it pays for. */
  private static final int PERIOD_SHARE = 8;

  /** About this many tiles are read in the time that it takes to decode one. */
  private static final int READS_PER_DECODE = 4;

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
    int daysMin = isDirect(query, scope) ? 1 : settings.queryDaysMin();
    return isFolded
        && gains
        && TilePeriod.days(scope.range()) >= daysMin
        && periods(at, query, scope).stream().mapToInt(period -> days(period, scope)).sum()
            >= daysMin;
  }

  /** Whether a scan skips most blocks or need not sort, and so gains even over a few days. */
  private static boolean isDirect(Query query, KeyScope scope) {
    boolean hasDay = scope.range().toMicros() - scope.range().fromMicros() >= Day.MICROS;
    return query.selection().bbox() != null
        || (hasDay
            && (namesStations(scope)
                || query.selection().hasFilter()
                || !query.hint().equals(ScanHint.NONE)));
  }

  private static boolean namesStations(KeyScope scope) {
    return scope.stations().count() < Integer.MAX_VALUE;
  }

  private static boolean isFew(KeyScope scope) {
    return scope.stations().count() <= FEW_STATIONS;
  }

  private static boolean isFewForDays(KeyScope scope) {
    return isNarrow(scope)
        && scope.stations().count() <= FEW_STATIONS * TilePeriod.days(scope.range());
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

  private List<TilePeriod> periods(CatalogueState at, Query query, KeyScope scope) {
    boolean takesAll =
        isFewForDays(scope)
            || (isNarrow(scope) && TilePeriod.days(scope.range()) >= settings.queryDaysMin());
    boolean isDirect = isDirect(query, scope);
    return files.periods(at, scope.range()).stream()
        .filter(period -> scope.mayMatchNetworks(period.networks()))
        .filter(
            period -> takesAll || days(period, scope) * PERIOD_SHARE >= costDays(period, isDirect))
        .toList();
  }

  /** The days that any scan of a period pays for: it reads all tiles, and decodes whole slabs. */
  private static int costDays(TilePeriod period, boolean isDirect) {
    int days = TilePeriod.days(period.range());
    TileSet set = period.files();
    return isDirect && set != null
        ? Math.max(days / READS_PER_DECODE, Math.min(days, set.manifest().slabDays()))
        : days;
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
                periods(at, query, scan.scope()),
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
      // A search for the best rows opens only the tested columns too, except in its first tile.
      List<Integer> tiles =
          shared.best() == null || shared.byStation() ? matchingTiles(part) : part.tiles();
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
