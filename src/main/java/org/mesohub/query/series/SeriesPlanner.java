package org.mesohub.query.series;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.TileSettings;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.query.result.HitCursor;
import org.mesohub.query.result.PartialSums;
import org.mesohub.query.result.Projection;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.scan.ScanTask;

/** Decides whether a query reads tiles, and makes the tasks of its scan. Thread-safe. */
public final class SeriesPlanner {
  /** Each column is a file per period. */
  private static final int COLUMNS_MAX = 64;

  /** Most named stations whose rows are worth restoring to key order without a condition. */
  private static final int STATIONS_MAX = 256;

  /** A scan of all stations reads every tile, and so needs this share of a period to gain. */
  private static final int PERIOD_SHARE = 8;

  /** Tiles per task for sums and extremes: one tile takes little more than a thread handoff. */
  private static final int REDUCED_TILES = 8;

  private final PeriodFiles files;
  private final TileSettings settings;

  public SeriesPlanner(PeriodFiles files, TileSettings settings) {
    this.files = files;
    this.settings = settings;
  }

  public PeriodFiles files() {
    return files;
  }

  /** Whether tiles can answer some of a query, and faster than chunks. */
  public boolean suits(CatalogueState at, Query query, KeyScope scope) {
    boolean current =
        !query.history() && query.asOfCommit() == 0 && !query.stamped() && query.versions() == null;
    boolean gains =
        isNarrow(scope)
            || !query.hint().equals(ScanHint.NONE)
            || !query.selection().where().isEmpty();
    if (!current
        || !gains
        || query.limit() != 0
        || Period.days(scope.range()) < settings.queryDaysMin()) {
      return false;
    }
    return periods(at, scope).stream().mapToInt(period -> days(period, scope)).sum()
        >= settings.queryDaysMin();
  }

  private static boolean isNarrow(KeyScope scope) {
    return scope.stations().count() <= STATIONS_MAX;
  }

  private static int days(Period period, KeyScope scope) {
    return Period.days(period.range().intersect(scope.range()));
  }

  private List<Period> periods(CatalogueState at, KeyScope scope) {
    return files.periods(at, scope.range()).stream()
        .filter(period -> scope.mayMatchNetworks(period.networks()))
        .filter(
            period ->
                isNarrow(scope)
                    || days(period, scope) * PERIOD_SHARE >= Period.days(period.range()))
        .toList();
  }

  /** The tasks of a query that {@link #suits}: tiles where they exist, and chunks between them. */
  public List<ScanTask> tasks(
      CatalogueState at,
      Query query,
      ScanContext scan,
      Projection projection,
      Function<KeyScope, List<ScanTask>> fromChunks) {
    List<List<PeriodRead>> parts = new ArrayList<>();
    List<PeriodRead> reads = new ArrayList<>();
    boolean byStation = !query.hint().equals(ScanHint.NONE);
    if (scan.columns().size() <= COLUMNS_MAX) {
      for (PeriodRead read : files.reads(at, periods(at, scan.scope()), scan, query.selection())) {
        reads.add(read);
        parts.add(byStation || read.tiles().isEmpty() ? read.byTile() : List.of(read));
      }
    }
    var shared =
        new SeriesScan.Shared(
            positions(projection.stored(), scan),
            byStation,
            ExtremeFilter.of(query, projection.review(), scan, reads),
            SumScan.Plan.of(PartialSums.of(query, projection), projection.review()),
            settings,
            fromChunks);
    var tasks = new ArrayList<ScanTask>();
    long done = TimeRange.TIME_MIN_MICROS;
    for (int i = 0; i < reads.size(); i++) {
      TimeRange range = reads.get(i).range();
      tasks.addAll(fromChunks.apply(scan.scope().within(new TimeRange(done, range.fromMicros()))));
      tasks.addAll(tasks(parts.get(i), shared));
      done = range.toMicros();
    }
    tasks.addAll(
        fromChunks.apply(scan.scope().within(new TimeRange(done, TimeRange.TIME_END_MICROS))));
    return tasks;
  }

  private static List<ScanTask> tasks(List<PeriodRead> parts, SeriesScan.Shared shared) {
    SumScan.Plan sums = shared.sums();
    int step = sums != null || shared.extremes() != null ? REDUCED_TILES : 1;
    var tasks = new ArrayList<ScanTask>();
    for (int from = 0; from < parts.size(); from += step) {
      List<PeriodRead> some = parts.subList(from, Math.min(parts.size(), from + step));
      Supplier<HitCursor> cursor =
          sums == null
              ? () -> ScanTask.chain(some.stream().map(part -> task(part, shared)).toList())
              : () -> new SumScan(some, sums, shared);
      tasks.add(new ScanTask(cursor, true, List.of(), shared.rowsMax()));
    }
    return tasks;
  }

  private static ScanTask task(PeriodRead part, SeriesScan.Shared shared) {
    return new ScanTask(() -> new SeriesScan(part, shared), true, List.of());
  }

  private static int[] positions(Collection<Column> columns, ScanContext scan) {
    return columns.stream().mapToInt(scan.columns()::indexOf).toArray();
  }
}
