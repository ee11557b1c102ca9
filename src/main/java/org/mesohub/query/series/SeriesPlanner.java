package org.mesohub.query.series;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.ChunkSource;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.Selection;
import org.mesohub.query.TileSettings;
import org.mesohub.query.TileStore;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.query.result.PartialSums;
import org.mesohub.query.result.Projection;
import org.mesohub.query.result.Review;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.scan.ScanTask;
import org.mesohub.query.tile.TileIndex;
import org.mesohub.query.tile.TileReader;

/**
 * Decides which periods of a query are read from tiles, and requests the files that are missing. No
 * query waits for a build. Thread-safe.
 */
public final class SeriesPlanner {
  /** Each column is a file per period. */
  private static final int COLUMNS_MAX = 64;

  /** Most named stations whose rows are worth restoring to key order without a condition. */
  private static final int STATIONS_MAX = 256;

  /** A scan of all stations reads every tile, and so needs this share of a period to gain. */
  private static final int PERIOD_SHARE = 8;

  /** Tiles per task for sums and extremes: one tile takes little more than a thread handoff. */
  private static final int REDUCED_TILES = 8;

  private final TileStore store;
  private final TileSettings settings;
  private final ChunkSource chunks;
  private final ChunkScans scans;
  private final TileReader reader;
  private final Periods periods;

  public SeriesPlanner(
      TileStore store, TileSettings settings, ChunkSource chunks, ChunkScans scans) {
    this.store = store;
    this.settings = settings;
    this.chunks = chunks;
    this.scans = scans;
    this.reader = new TileReader(store, settings.cacheBytes());
    this.periods = new Periods(settings, scans::fingerprint);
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
    return periods.of(at, scope.range()).stream()
        .filter(period -> scope.mayMatchNetworks(period.networks()))
        .filter(
            period ->
                isNarrow(scope)
                    || days(period, scope) * PERIOD_SHARE >= Period.days(period.range()))
        .toList();
  }

  /** The names of the periods of a state. Files of other periods are obsolete. */
  public Set<String> periodNames(CatalogueState at) {
    return periods.of(at, TimeRange.ALL).stream().map(Period::name).collect(Collectors.toSet());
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
      List<String> names = scan.columns().stream().map(Period::nameOf).toList();
      for (Period period : periods(at, scan.scope())) {
        List<String> files = names.stream().map(period::file).toList();
        TileIndex index = index(period, scan.columns(), files);
        if (index != null) {
          var read =
              new PeriodRead(
                  reader,
                  within(scan, period.range()),
                  period.keyFile(),
                  files,
                  tiles(index, query.selection()));
          reads.add(read);
          parts.add(split(read, index, byStation));
        }
      }
    }
    var shared =
        new SeriesScan.Shared(
            positions(projection.stored(), scan),
            byStation,
            ExtremeFilter.of(query, projection.review(), scan, reads),
            sums(PartialSums.of(query, projection), scan, projection.review()),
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
    List<ScanTask> each =
        parts.stream()
            .map(part -> new ScanTask(() -> new SeriesScan(part, shared), true, List.of()))
            .toList();
    int step = shared.sums() != null || shared.extremes() != null ? REDUCED_TILES : 1;
    var tasks = new ArrayList<ScanTask>();
    for (int from = 0; from < each.size(); from += step) {
      List<ScanTask> some = each.subList(from, Math.min(each.size(), from + step));
      tasks.add(new ScanTask(() -> ScanTask.chain(some), true, List.of(), shared.rowsMax()));
    }
    return tasks;
  }

  private static int[] positions(Collection<Column> columns, ScanContext scan) {
    return columns.stream().mapToInt(scan.columns()::indexOf).toArray();
  }

  /** Null unless blocks can be summed as they are stored. */
  private static SeriesSums.@Nullable Plan sums(
      @Nullable PartialSums sums, ScanContext scan, Review review) {
    List<Column> stored = sums == null ? null : sums.storedColumns();
    return sums == null || stored == null || !scan.predicate().isTrue()
        ? null
        : new SeriesSums.Plan(sums.hint(), positions(stored, scan), review);
  }

  private static ScanContext within(ScanContext scan, TimeRange range) {
    return scan.withScope(scan.scope().within(range));
  }

  private static List<PeriodRead> split(PeriodRead read, TileIndex index, boolean byStation) {
    return byStation || read.tiles().isEmpty()
        ? read.tiles().stream().map(tile -> read.only(tile, index.tiles().get(tile))).toList()
        : List.of(read);
  }

  private static List<Integer> tiles(TileIndex index, Selection selection) {
    IntStream tiles =
        selection.stations().isEmpty()
            ? IntStream.range(0, index.tiles().size())
            : selection.stations().stream().mapToInt(selector -> index.tileOf(selector.station()));
    return tiles.filter(tile -> tile >= 0).distinct().sorted().boxed().toList();
  }

  /** The index of a period's key file; null unless all files are there. */
  private @Nullable TileIndex index(Period period, List<Column> columns, List<String> files) {
    var missing = new ArrayList<TileStore.Build>();
    for (int i = 0; i < files.size(); i++) {
      if (store.size(files.get(i)) < 0) {
        // Texts first: if one is too large, the other files would be of no use.
        int position = columns.get(i).kind() == ValueKind.TEXT ? 0 : missing.size();
        missing.add(position, new FileBuild(period, files.get(i), columns.get(i)));
      }
    }
    if (store.size(period.keyFile()) < 0) {
      missing.add(new FileBuild(period, period.keyFile(), null));
    }
    if (!missing.isEmpty()) {
      store.request(missing);
      return null;
    }
    try {
      return reader.index(period.keyFile());
    } catch (IOException discarded) {
      return null;
    }
  }

  private final class FileBuild implements TileStore.Build {
    private final Period period;
    private final String file;
    private final @Nullable Column column;

    FileBuild(Period period, String file, @Nullable Column column) {
      this.period = period;
      this.file = file;
      this.column = column;
    }

    @Override
    public String file() {
      return file;
    }

    @Override
    public TimeRange period() {
      return period.range();
    }

    @Override
    public TileStore.Outcome write(CatalogueState at, OutputStream out) throws IOException {
      if (!periods.of(at, period.range()).contains(period)) {
        return TileStore.Outcome.OBSOLETE;
      }
      List<ScanTask> tasks =
          scans.currentRows(at, period.range(), column == null ? Set.of() : Set.of(column));
      return new TileBuilder(column, settings).build(tasks, chunks, file, out);
    }
  }
}
