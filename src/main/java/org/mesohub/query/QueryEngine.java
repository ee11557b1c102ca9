package org.mesohub.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.RunRef;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.filter.BoundingBoxPredicate;
import org.mesohub.query.filter.PredicateCompiler;
import org.mesohub.query.filter.RowPredicate;
import org.mesohub.query.latest.LatestKeyScan;
import org.mesohub.query.latest.LatestKeySearch;
import org.mesohub.query.latest.LatestResultCursor;
import org.mesohub.query.latest.LatestScan;
import org.mesohub.query.plan.ChunkSlice;
import org.mesohub.query.plan.DayHashCache;
import org.mesohub.query.plan.DayWindows;
import org.mesohub.query.plan.KeyScope;
import org.mesohub.query.plan.MergeGroup;
import org.mesohub.query.plan.OpenSlice;
import org.mesohub.query.plan.PlanColumns;
import org.mesohub.query.plan.Planner;
import org.mesohub.query.plan.QueryPlan;
import org.mesohub.query.plan.RenamedIds;
import org.mesohub.query.plan.ResultColumns;
import org.mesohub.query.plan.ResultFingerprint;
import org.mesohub.query.plan.SortedKeys;
import org.mesohub.query.plan.StationMatcher;
import org.mesohub.query.result.ColumnList;
import org.mesohub.query.result.Moves;
import org.mesohub.query.result.PartialSums;
import org.mesohub.query.result.Projection;
import org.mesohub.query.result.ResultBatches;
import org.mesohub.query.result.Review;
import org.mesohub.query.scan.ColumnProbe;
import org.mesohub.query.scan.Cursor;
import org.mesohub.query.scan.JoinedTasks;
import org.mesohub.query.scan.PlanCursor;
import org.mesohub.query.scan.RetainedVersionCursor;
import org.mesohub.query.scan.RowCounter;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.scan.ScanPipeline;
import org.mesohub.query.scan.ScanResultCursor;
import org.mesohub.query.scan.ScanTask;
import org.mesohub.query.scan.StoredKeyScan;
import org.mesohub.query.scan.StoredRowScan;
import org.mesohub.query.scan.VisibilityFilter;
import org.mesohub.query.series.ChunkScans;
import org.mesohub.query.series.PeriodFiles;
import org.mesohub.query.series.SeriesPlanner;
import org.mesohub.segment.Chunk;
import org.mesohub.segment.Fold;
import org.mesohub.segment.FoldedBatch;
import org.mesohub.segment.FoldedCursor;
import org.mesohub.segment.HistoryTrim;
import org.mesohub.segment.Origin;
import org.mesohub.segment.RowKey;
import org.mesohub.segment.Tombstone;
import org.mesohub.segment.VersionBatch;
import org.mesohub.segment.VersionCursor;
import org.mesohub.segment.VersionDiff;
import org.mesohub.segment.VersionRank;
import org.mesohub.station.Edit;
import org.mesohub.station.RecordHistory;
import org.mesohub.station.Renames;

/**
 * Plans and runs queries over a pinned catalogue. Thread-safe; every method may block on storage.
 */
public final class QueryEngine {
  /** What a decoded cell takes when it is kept, as a rule. */
  private static final int PACKED_CELL_BYTES = 2;

  /** Most stations whose latest rows are searched for day by day; one of many is usually old. */
  private static final int NAMED_MAX = 256;

  /** The largest limit whose rows are scanned once more, to find their columns. */
  private static final int PROBED_ROWS_MAX = 65_536;

  private final ChunkSource chunks;
  private final Planner planner;
  private final PlanColumns planColumns;
  private final ResultColumns resultColumns;
  private final VersionRank rank;
  private final ListedStations listed;
  private final DayHashCache runNames;
  private final @Nullable Executor workers;
  private final int lookAhead;
  private final @Nullable SeriesPlanner series;
  private final @Nullable StoredStations stations;
  private final ScanCounter counter;

  /** An engine that computes on the thread that pulls. */
  public QueryEngine(ChunkSource chunks) {
    this(chunks, new VersionRank(Set.of()), ListedStations.NONE, null, 0);
  }

  /**
   * An engine that computes up to {@code lookAhead} pieces of about 2 MB ahead of the reader on
   * other threads.
   */
  public QueryEngine(ChunkSource chunks, Executor workers, int lookAhead) {
    this(chunks, new VersionRank(Set.of()), ListedStations.NONE, workers, lookAhead);
  }

  /**
   * @param rank which versions win
   * @param workers threads for computing ahead, null for none
   * @param lookAhead pieces of work of one answer computed ahead of its reader
   */
  public QueryEngine(
      ChunkSource chunks,
      VersionRank rank,
      ListedStations listed,
      @Nullable Executor workers,
      int lookAhead) {
    this(chunks, rank, listed, workers, lookAhead, null, null);
  }

  private QueryEngine(
      ChunkSource chunks,
      VersionRank rank,
      ListedStations listed,
      @Nullable Executor workers,
      int lookAhead,
      @Nullable SeriesPlanner series,
      @Nullable StoredStations stations) {
    this.listed = listed;
    this.chunks = chunks;
    this.planner = new Planner(chunks);
    this.planColumns = new PlanColumns(planner, chunks);
    this.resultColumns = new ResultColumns(chunks);
    this.rank = rank;
    this.workers = workers;
    this.lookAhead = lookAhead;
    this.series = series;
    this.stations = stations;
    this.runNames = new DayHashCache();
    this.counter = ScanCounter.NONE;
  }

  private QueryEngine(QueryEngine shared, ScanCounter counter) {
    this.listed = shared.listed;
    this.chunks = shared.chunks;
    this.planner = shared.planner;
    this.planColumns = shared.planColumns;
    this.resultColumns = shared.resultColumns;
    this.rank = shared.rank;
    this.workers = shared.workers;
    this.lookAhead = shared.lookAhead;
    this.series = shared.series;
    this.stations = shared.stations;
    this.runNames = shared.runNames;
    this.counter = counter;
  }

  /** A view of this engine that reports the days and chunks of its scans. */
  @Internal(shared = true)
  public QueryEngine counting(ObjLongConsumer<ReadProfile.Count> counts) {
    return new QueryEngine(this, new ScanCounter(counts));
  }

  /** An engine that answers queries over many days from station-major tiles, where they exist. */
  public QueryEngine withTiles(TileStore store, TileSettings settings) {
    var tiles =
        new SeriesPlanner(new PeriodFiles(store, settings, chunks, new TileInput()), settings);
    return new QueryEngine(chunks, rank, listed, workers, lookAhead, tiles, stations);
  }

  /** An engine that searches for latest rows only within the stations' periods of record. */
  @Internal(shared = true)
  public QueryEngine withStations(StoredStations stored) {
    return new QueryEngine(chunks, rank, listed, workers, lookAhead, series, stored);
  }

  /** The periods whose tile files are valid in a state. */
  public Set<String> tilePeriods(CatalogueState at) {
    return series == null ? Set.of() : series.files().periodNames(at);
  }

  private final class TileInput implements ChunkScans {
    @Override
    public String fingerprint(CatalogueState at, TimeRange range) {
      var all = new Selection(range, List.of(), Set.of(), null, List.of());
      Query raw = Query.builder(all).rules(RuleMode.RAW).build();
      return ResultFingerprint.of(
          at, raw, false, rank.owned(), runNames, RenamedIds.of(Renames.NONE, all), List.of());
    }

    @Override
    public List<ScanTask> currentRows(CatalogueState at, TimeRange range, Set<Column> columns) {
      KeyScope scope = KeyScope.of(range);
      QueryPlan plan = planner.plan(at, scope);
      return ScanTask.of(
          plan, scan(at, scope, plan, RowPredicate.TRUE, columns, at.commit(), false, false));
    }
  }

  /**
   * Starts an answer. Throws {@link InvalidQueryException}, and {@link HistoryExpiredException} for
   * a state that is not kept.
   */
  public Answer open(CatalogueState state, Query asked) {
    long commit = commit(state, asked.asOfCommit());
    DeletedHistory deleted = asked.deletions() ? DeletedHistory.of(state, asked, commit) : null;
    CatalogueState at = deleted == null ? state : deleted.state();
    RenamedIds renamed = RenamedIds.of(at, asked);
    Query filtered = asked.selecting(renamed.selection());
    Query query = filtered.hinting(filtered.hint().unfiltered());
    if (query.limit() < 0) {
      throw new InvalidQueryException("limit " + query.limit() + ": use 0 for no limit");
    }
    KeyScope scope = KeyScope.of(query.selection());
    if (series != null && series.suits(at, filtered, scope)) {
      List<Column> columns = planColumns.of(at, query.selection());
      if (columns.size() <= CellLimits.RESULT_COLUMNS_MAX) {
        var plan = new QueryPlan(List.of(), columns);
        return openSeries(series, at, query, renamed, scope, plan, predicate(at, filtered, plan));
      }
    }
    QueryPlan plan = counter.chunks(at, planner.plan(at, scope));
    RowPredicate stated = predicate(at, filtered, plan);
    Shape shape =
        shape(
            at,
            query,
            plan,
            scope,
            stated,
            some -> emptyColumns(at, query, renamed, plan, scope, stated, some));
    RowPredicate predicate = shape.predicate;
    Projection projection = shape.projection;
    ScanContext scan =
        query.history() && at.floor() > 0
            ? history(at, scope, predicate, plan, commit)
            : scan(
                    at,
                    scope,
                    plan,
                    predicate,
                    projection.stored(),
                    commit,
                    query.history(),
                    keeps(plan, scope, projection.stored().size()))
                .returning(query);
    var read = new RenamedRead(this, at, renamed, scan);
    if (deleted != null) {
      Projection marked = projection.prepending(HistoryColumns.DELETED);
      return new ScanResultCursor(
          new AnswerHeader(commit, marked.columns()),
          answer(List.of(read.merged(deleted::mark)), marked),
          query.limit());
    }
    PartialSums sums = PartialSums.of(query, projection);
    return result(
        query,
        shape.header(commit),
        sums,
        renamed.isEmpty()
            ? output(tasks(query, plan, scan), projection, sums)
            : read.rows(query, projection));
  }

  /** Rows within a limit must not wait for later chunks, or fail because one is lost. */
  static List<ScanTask> tasks(Query query, QueryPlan plan, ScanContext scan) {
    return query.limit() > 0 ? ScanTask.of(plan, scan) : JoinedTasks.of(plan, scan);
  }

  QueryPlan plan(CatalogueState at, KeyScope scope) {
    return planner.plan(at, scope);
  }

  /**
   * @param columns a plan without chunks, which are planned only for days without tiles
   */
  private Answer openSeries(
      SeriesPlanner tiles,
      CatalogueState at,
      Query query,
      RenamedIds renamed,
      KeyScope scope,
      QueryPlan columns,
      RowPredicate predicate) {
    Shape shape =
        shape(
            at,
            query,
            columns,
            scope,
            predicate,
            some -> emptyInSeries(tiles, at, scope, query, columns, predicate, some));
    Projection projection = shape.projection;
    PartialSums sums = PartialSums.of(query, projection);
    AnswerHeader header = shape.header(at.commit());
    if (renamed.isEmpty()) {
      List<ScanTask> tasks = seriesTasks(tiles, at, query, scope, columns, predicate, projection);
      return result(query, header, sums, output(tasks, projection, sums));
    }
    BiFunction<RowPredicate, Projection, RenamedRead.Tiles> scans =
        (tested, returned) ->
            (part, range, hint) ->
                seriesTasks(
                    tiles,
                    at,
                    query.selecting(part.selection()).hinting(hint),
                    part.scope().within(range),
                    columns,
                    tested,
                    returned);
    ScanContext scan =
        scan(at, scope, columns, predicate, projection.stored(), at.commit(), false, false);
    Cursor<AnswerBatch> rows =
        new RenamedRead(this, at, renamed, scan)
            .series(
                query,
                projection,
                scans.apply(predicate, projection),
                scans.apply(RowPredicate.TRUE, Projection.identity(List.of())));
    return result(query, header, sums, rows);
  }

  private List<ScanTask> seriesTasks(
      SeriesPlanner tiles,
      CatalogueState at,
      Query query,
      KeyScope scope,
      QueryPlan columns,
      RowPredicate predicate,
      Projection projection) {
    Set<Column> returned = projection.stored();
    ScanContext scan = scan(at, scope, columns, predicate, returned, at.commit(), false, false);
    Function<KeyScope, List<ScanTask>> fromChunks =
        part -> {
          QueryPlan plan = counter.chunks(at, planner.plan(at, part));
          return tasks(
              query, plan, scan.withScope(part).keeping(keeps(plan, part, returned.size())));
        };
    return counter.tiles(
        at, scope.range(), fromChunks, rest -> tiles.tasks(at, query, scan, projection, rest));
  }

  /**
   * Those of some columns that a result leaves out. The current rows decide for named stations and
   * within a small limit; otherwise, so that nothing large is scanned twice, all versions do.
   */
  private Set<Column> emptyColumns(
      CatalogueState at,
      Query query,
      RenamedIds renamed,
      QueryPlan plan,
      KeyScope scope,
      RowPredicate predicate,
      Set<Column> some) {
    boolean isLimited = isProbed(query);
    if (query.versions() != null
        || some.size() > CellLimits.RESULT_COLUMNS_MAX
        || (!isLimited && (query.history() || scope.stations() == StationMatcher.EVERY))) {
      return resultColumns.empty(plan, scope, some);
    }
    long commit = commit(at, query.asOfCommit());
    RowPredicate tested = isLimited ? predicate : RowPredicate.TRUE;
    ScanContext scan =
        query.history()
            ? history(at, scope, tested, plan, commit)
            : scan(at, scope, plan, tested, some, commit, false, keeps(plan, scope, some.size()));
    var probe = new ColumnProbe(some, isLimited ? query.limit() : 0);
    return isLimited && !renamed.isEmpty()
        ? probe.empty(List.of(new RenamedRead(this, at, renamed, scan).merged(same -> same)))
        : probe.empty(plan, scan);
  }

  private static boolean isProbed(Query query) {
    return query.limit() > 1 && query.limit() <= PROBED_ROWS_MAX;
  }

  /** As {@link #emptyColumns} for a query of tiles, which plans no more days than it must. */
  private Set<Column> emptyInSeries(
      SeriesPlanner tiles,
      CatalogueState at,
      KeyScope scope,
      Query query,
      QueryPlan columns,
      RowPredicate predicate,
      Set<Column> some) {
    Projection stored = Projection.identity(List.copyOf(some));
    var uncounted = new QueryEngine(this, ScanCounter.NONE);
    if (isProbed(query)) {
      return new ColumnProbe(some, query.limit())
          .empty(uncounted.seriesTasks(tiles, at, query, scope, columns, predicate, stored));
    }
    if (scope.stations() != StationMatcher.EVERY) {
      Query keys =
          Query.of(query.selection().filteredBy(null, List.of())).hinting(ScanHint.BY_STATION);
      return new ColumnProbe(some, 0)
          .empty(uncounted.seriesTasks(tiles, at, keys, scope, columns, RowPredicate.TRUE, stored));
    }
    return emptyByWindows(at, scope, some);
  }

  /** Searches from the newest days on, and stops when every column has been seen. */
  private Set<Column> emptyByWindows(CatalogueState at, KeyScope scope, Set<Column> some) {
    Set<Column> empty = some;
    var windows = new DayWindows(at, scope);
    for (DayWindows.Window window; !empty.isEmpty() && (window = windows.next()) != null; ) {
      empty = resultColumns.empty(planner.plan(at, window.scope()), window.scope(), empty);
    }
    return empty;
  }

  private static Answer result(
      Query query, AnswerHeader header, @Nullable PartialSums sums, Cursor<AnswerBatch> rows) {
    return new ScanResultCursor(
        sums == null ? header : new AnswerHeader(header.commit(), sums.hint().columns()),
        rows,
        query.limit());
  }

  Cursor<AnswerBatch> output(
      List<ScanTask> tasks, Projection projection, @Nullable PartialSums sums) {
    return sums == null
        ? answer(tasks, projection)
        : new ScanPipeline<>(tasks, chunks, sums::apply, workers, lookAhead);
  }

  /** Which rows and columns of a plan a query returns. */
  private record Shape(
      RowPredicate predicate, Projection projection, VersionRead.@Nullable Context context) {
    AnswerHeader header(long commit) {
      return new AnswerHeader(commit, projection.columns(), context);
    }
  }

  /**
   * @param empty finds those of some columns that the result leaves out
   */
  private Shape shape(
      CatalogueState at,
      Query query,
      QueryPlan plan,
      KeyScope scope,
      RowPredicate predicate,
      UnaryOperator<Set<Column>> empty) {
    VersionRead versions = query.versions();
    if (versions == null) {
      planner.demandKnown(at, query.quality().stored(query.variables()), plan);
    }
    List<Column> needed =
        plan.columns().stream().allMatch(query.hint()::needs)
            ? plan.columns()
            : ColumnList.of(plan.columns().stream().filter(query.hint()::needs).toList());
    Projection projection = ResultColumns.projection(query, review(at, query, plan), needed, empty);
    if (versions == null) {
      return new Shape(predicate, projection, null);
    }
    var columns = new LinkedHashSet<>(projection.stored());
    columns.addAll(predicate.columns());
    columns.addAll(plan.counterparts(columns));
    BoundingBoxPredicate box = predicate.box();
    return new Shape(
        predicate.exempting(versions),
        Projection.identity(List.copyOf(columns)),
        new VersionRead.Context(
                VisibilityFilter.of(Long.MAX_VALUE, at.tombstones(), scope).tombstones(),
                box == null ? InsideStations.NONE : box.inside())
            .within(query.selection().networks()));
  }

  /**
   * The name of an answer: answers that share it have the same rows, and what changes one of them
   * changes it. Reads only what {@link #moves} needs.
   *
   * @param latest the latest row of each station instead of all rows
   */
  public String fingerprint(CatalogueState at, Query query, boolean latest) {
    RenamedIds renamed = RenamedIds.of(at, query);
    return ResultFingerprint.of(
        at, query, latest, rank.owned(), runNames, renamed, moves(at, query));
  }

  /** The {@link ListedStations#moves} that can change the result of a query. */
  @Internal(shared = true)
  public List<Edit> moves(CatalogueState at, Query query) {
    return stations == null || at.edits().isEmpty() || !QueryEdits.heedsMoves(query)
        ? List.of()
        : listed.moves(
            at,
            query.asOfCommit() == 0 ? at.commit() : query.asOfCommit(),
            query.selection(),
            stations);
  }

  /** As {@link ListedStations#history}. */
  @Internal(shared = true)
  public RecordHistory history(CatalogueState at, StationKey station) {
    return listed.history(at, station);
  }

  private Review review(CatalogueState at, Query query, QueryPlan plan) {
    List<Edit> moves = Moves.concern(plan.columns()) ? moves(at, query) : List.of();
    Review review = Review.of(at, query);
    return moves.isEmpty()
        ? review
        : review.with(
            new Moves(moves, at.edits().ledgerAsOf(commit(at, query.asOfCommit())).renames()));
  }

  /** Whether {@link #fingerprint} takes no more than some microseconds, as any event loop may. */
  public boolean isQuicklyNamed(CatalogueState at, Query query) {
    // An earlier commit may have moves that were withdrawn since.
    boolean mayHaveMoves =
        query.asOfCommit() == 0 ? listed.mayHaveMoves(at) : !at.edits().isEmpty();
    return ResultFingerprint.isQuick(at, query) && !(mayHaveMoves && QueryEdits.heedsMoves(query));
  }

  /**
   * The number of matching rows under their stored ids, as the catalogue and deletions count them:
   * renames do not apply. Decodes only the columns that conditions need.
   */
  public long count(CatalogueState at, Selection selection, long asOfCommit) {
    Query query = Query.builder(selection).asOfCommit(asOfCommit).build();
    return count(at, query, RenamedIds.of(Renames.NONE, selection));
  }

  /** The number of rows that a query with a quality returns. */
  public long count(CatalogueState at, Selection selection, long asOfCommit, Quality quality) {
    return count(at, Query.builder(selection).asOfCommit(asOfCommit).quality(quality).build());
  }

  /** The number of keys that a query returns, whatever its limit. */
  @Internal(shared = true)
  public long count(CatalogueState at, Query query) {
    return count(at, query, RenamedIds.of(at, query));
  }

  private long count(CatalogueState at, Query query, RenamedIds renamed) {
    long commit = commit(at, query.asOfCommit());
    KeyScope scope = KeyScope.of(renamed.selection());
    QueryPlan plan = counter.chunks(at, planner.plan(at, scope));
    Query keys =
        query.toBuilder().selection(renamed.selection()).variables(Query.KEYS_ONLY).build();
    RowPredicate predicate = predicate(at, keys, plan);
    ScanContext scan =
        scan(at, scope, plan, predicate, Set.of(), commit, false, keeps(plan, scope, 0));
    long stored = RowCounter.count(plan, scan, workers, lookAhead);
    if (renamed.isEmpty()) {
      return stored;
    }
    // Chunks that match entirely are still counted from their manifests.
    KeyScope ids = renamed.all().scope();
    return stored
        - RowCounter.count(planner.plan(at, ids), scan.withScope(ids), workers, lookAhead)
        + new RenamedRead(this, at, renamed, scan).count();
  }

  /** Whether a selection includes a renamed station. */
  @Internal(shared = true)
  public static boolean coversRenamed(CatalogueState at, Selection selection) {
    return !selection.renamed(at.edits().ledger().renames()).isEmpty();
  }

  /** The latest row of each station among those selected, in order of (network, station). */
  public Answer latest(
      CatalogueState at, Selection selection, List<String> variables, String units) {
    return latest(at, Query.builder(selection).variables(variables).units(units).build());
  }

  /** The same of a query without history; its limit does not count. */
  public Answer latest(CatalogueState at, Query asked) {
    long commit = commit(at, asked.asOfCommit());
    RenamedIds renamed = RenamedIds.of(at, asked);
    Selection selection = renamed.selection();
    Query query = asked.selecting(selection);
    KeyScope scope = KeyScope.of(selection);
    long wanted = stationsWanted(selection);
    // Named stations are searched for backwards, so only the columns are needed of all days.
    List<Column> columns = wanted <= NAMED_MAX ? planColumns.of(at, selection) : null;
    boolean backwards = columns != null && columns.size() <= CellLimits.RESULT_COLUMNS_MAX;
    QueryPlan plan =
        columns != null && backwards ? new QueryPlan(List.of(), columns) : planner.plan(at, scope);
    Query unlimited = query.of(selection, 0);
    RowPredicate predicate = predicate(at, query, plan);
    // The reader of versions may go on to earlier rows under the same header.
    if (selection.stations().isEmpty() || query.versions() != null) {
      Shape shape =
          shape(
              at,
              unlimited,
              plan,
              scope,
              predicate,
              some ->
                  backwards
                      ? emptyInNetworks(at, selection, some)
                      : resultColumns.empty(plan, scope, some));
      boolean keeps = keeps(plan, scope, shape.projection.stored().size());
      return new LatestResultCursor(
          shape.header(commit),
          () -> latestKeys(at, commit, renamed, plan, shape.predicate, backwards, keeps),
          page -> rows(at, page, renamed, shape.projection, keeps, query));
    }
    // The latest rows decide the columns of named stations, whose older days are not read.
    NavigableMap<StationKey, Long> keys =
        latestKeys(at, commit, renamed, plan, predicate, backwards, true);
    UnaryOperator<Set<Column>> empty =
        some -> {
          if (keys.isEmpty()) {
            return some;
          }
          KeyScope found = storedKeys(keys, renamed);
          return emptyColumns(
              at, unlimited, renamed, planner.plan(at, found), found, predicate, some);
        };
    Shape shape = shape(at, unlimited, plan, scope, predicate, empty);
    return new LatestResultCursor(
        shape.header(commit),
        () -> keys,
        page -> rows(at, page, renamed, shape.projection, true, query));
  }

  /**
   * Those of some columns that only networks outside a selection have. The search may read all
   * days, so it is made only if the selection lists networks, as it does wherever some are hidden.
   */
  private Set<Column> emptyInNetworks(CatalogueState at, Selection selection, Set<Column> some) {
    var all = new Selection(selection.range(), List.of(), selection.networks(), null, List.of());
    return all.networks().isEmpty() ? Set.of() : emptyByWindows(at, KeyScope.of(all), some);
  }

  /** The time of each station's latest row. */
  private NavigableMap<StationKey, Long> latestKeys(
      CatalogueState at,
      long commit,
      RenamedIds renamed,
      QueryPlan plan,
      RowPredicate predicate,
      boolean backwards,
      boolean keeps) {
    ScanContext all =
        scan(at, KeyScope.of(renamed.selection()), plan, predicate, Set.of(), commit, false, keeps);
    NavigableMap<StationKey, Long> found = new TreeMap<>();
    for (RenamedIds.Part others : renamed.others()) {
      ScanContext keys = all.withScope(others.scope());
      long wanted = stationsWanted(others.selection());
      StoredStations summed = commit == at.commit() ? stations : null;
      Function<KeyScope, QueryPlan> plans =
          part -> !backwards && part.equals(keys.scope()) ? plan : planner.plan(at, part);
      var search =
          new LatestKeySearch(
              at,
              keys.scope(),
              predicate.isTrue()
                  ? lastRows(keys, plans)
                  : lastMatches(at, commit, others.selection(), plan, keys, plans),
              predicate.isTrue(),
              () -> summed == null ? null : summed.ifSummed(at, others.selection()));
      found = backwards ? search.named(wanted) : search.any();
    }
    if (!renamed.isEmpty()) {
      found.putAll(new RenamedRead(this, at, renamed, all).latestTimes());
    }
    return found;
  }

  private static LatestKeySearch.Scan lastRows(
      ScanContext keys, Function<KeyScope, QueryPlan> plans) {
    var scan = new LatestKeyScan(keys);
    return part -> scan.find(plans.apply(part));
  }

  /** Reads tiles for the long parts that a search reaches when a match is rare. */
  private LatestKeySearch.Scan lastMatches(
      CatalogueState at,
      long commit,
      Selection selection,
      QueryPlan columns,
      ScanContext keys,
      Function<KeyScope, QueryPlan> plans) {
    var scan = new LatestScan(keys, stationsWanted(selection));
    Query rows = Query.of(selection).hinting(ScanHint.BY_STATION);
    Projection none = Projection.identity(List.of());
    SeriesPlanner tiles = commit == at.commit() ? series : null;
    return part ->
        tiles != null && !part.equals(keys.scope()) && tiles.suits(at, rows, part)
            ? scan.find(
                part.range(),
                left -> seriesTasks(tiles, at, rows, left, columns, keys.predicate(), none))
            : scan.find(plans.apply(part));
  }

  /** One time for each station, under all its ids. */
  private static KeyScope storedKeys(NavigableMap<StationKey, Long> keys, RenamedIds renamed) {
    if (renamed.isEmpty()) {
      return KeyScope.of(SortedKeys.of(keys));
    }
    var all = new TreeSet<RowKey>();
    keys.forEach(
        (station, time) ->
            renamed.renames().storedIds(station).stream()
                .filter(stored -> stored.period().contains(time))
                .forEach(stored -> all.add(new RowKey(stored.id(), time))));
    return KeyScope.of(SortedKeys.of(all));
  }

  /** The rows of some keys that are known to match, in any order. */
  private ScanPipeline<AnswerBatch> rows(
      CatalogueState at,
      NavigableMap<StationKey, Long> keys,
      RenamedIds renamed,
      Projection projection,
      boolean keeps,
      Query query) {
    KeyScope scope = storedKeys(keys, renamed);
    QueryPlan plan = counter.chunks(at, planner.plan(at, scope));
    long commit = commit(at, query.asOfCommit());
    ScanContext scan =
        scan(at, scope, plan, RowPredicate.TRUE, projection.stored(), commit, false, keeps)
            .returning(query);
    RenamedIds found = renamed.only(keys::containsKey);
    if (found.isEmpty()) {
      return answer(ScanTask.of(plan, scan), projection);
    }
    ScanContext others = scan.withScope(scope.excluding(found.all().selection().stations()));
    var tasks = new ArrayList<>(ScanTask.of(plan, others));
    tasks.add(new RenamedRead(this, at, found, scan).rowsAt(keys));
    return answer(tasks, projection);
  }

  /**
   * Folded rows with the given columns and those that supersede them (absent ones left out), for
   * comparing a put with what is stored: no projection, no units. Rows of a batch are in key order,
   * batches in no order.
   */
  public FoldedCursor stored(CatalogueState at, KeyFilter keys, List<Column> columns) {
    return stored(at, keys, columns, StoredRowScan::works);
  }

  /**
   * {@link #stored} at less cost: a key whose versions lie in several chunks comes once for each,
   * folded within the chunk; only {@link #stored} tells what is read of it.
   */
  public FoldedCursor storedParts(CatalogueState at, KeyFilter keys, List<Column> columns) {
    return stored(at, keys, columns, StoredRowScan::parts);
  }

  /** The keys of stored rows alone. */
  StoredKeyScan keys() {
    return new StoredKeyScan(planner, chunks);
  }

  private FoldedCursor stored(
      CatalogueState at,
      KeyFilter filter,
      List<Column> columns,
      BiFunction<QueryPlan, ScanContext, List<ScanTask>> works) {
    SortedKeys keys = SortedKeys.of(filter.sorted());
    KeyScope scope = KeyScope.of(keys);
    QueryPlan plan = planner.plan(at, scope);
    List<Column> known = plan.counterparts(columns);
    ScanContext scan = scan(at, scope, plan, RowPredicate.TRUE, known, at.commit(), false, false);
    var pipeline =
        new ScanPipeline<>(
            works.apply(plan, scan),
            chunks,
            hits -> StoredRowScan.batches(hits, keys, known),
            // What a few keys need is soon done, and waking other threads for it is not.
            keys.areFew() ? null : workers,
            lookAhead);
    return new FoldedCursor() {
      @Override
      public @Nullable FoldedBatch next() {
        return pipeline.next();
      }

      @Override
      public void close() {
        pipeline.close();
      }
    };
  }

  /** Every version of some runs within a range, with resolved origins, complete keys per batch. */
  public VersionCursor versions(List<RunRef> runs, TimeRange range) {
    QueryPlan plan = planner.plan(runs, range);
    KeyScope scope = KeyScope.of(range);
    return new PlanCursor(plan, slice -> new OpenSlice(slice, chunks, scope, false));
  }

  /**
   * The versions of some runs by day, without what no state shows that can still be read; resolved
   * origins, complete keys per batch.
   *
   * @param runs those whose rows of a day count, at least one day
   */
  public VersionCursor keptVersions(CatalogueState at, SortedMap<Day, List<RunRef>> runs) {
    var range = new TimeRange(runs.firstKey().startMicros(), runs.lastKey().endMicros());
    QueryPlan plan = planner.plan(runs);
    KeyScope scope = KeyScope.of(range);
    VersionCursor all = new PlanCursor(plan, slice -> new OpenSlice(slice, chunks, scope, false));
    if (at.floor() == 0) {
      return all;
    }
    List<Tombstone> settled =
        at.tombstones().stream()
            .filter(t -> t.commit() <= at.floor() && !t.range().intersect(range).isEmpty())
            .toList();
    return new RetainedVersionCursor(
        all, new Fold(Long.MAX_VALUE, settled, rank), new HistoryTrim(at.floor(), rank));
  }

  /**
   * What rows of other clusters change here. An incoming version counts for the cells that no
   * better version of its key has; one that is here already counts for none.
   *
   * @param incoming in key order, commits not known yet
   */
  public VersionDiff difference(CatalogueState at, VersionBatch incoming) {
    KeyScope scope = KeyScope.of(SortedKeys.of(incoming.rows()));
    QueryPlan plan = planner.plan(at, scope);
    List<Column> columns = incoming.rows().columns().stream().map(ColumnVector::column).toList();
    VersionCursor stored =
        new PlanCursor(
            new QueryPlan(plan.units(), plan.counterparts(columns)),
            slice -> new OpenSlice(slice, chunks, scope, false));
    List<Tombstone> ofPeers = at.tombstones().stream().filter(t -> !t.cluster().isEmpty()).toList();
    VersionBatch live = new Fold(Long.MAX_VALUE, ofPeers, rank).filter(incoming);
    return new VersionDiff(live, existing(at, stored), rank);
  }

  /** The versions of some keys that came after a commit and exist; perhaps earlier ones, too. */
  VersionCursor versions(CatalogueState at, SortedSet<RowKey> keys, long after) {
    KeyScope scope = KeyScope.of(SortedKeys.of(keys));
    QueryPlan plan = planner.plan(at, scope, after);
    return existing(at, new PlanCursor(plan, slice -> new OpenSlice(slice, chunks, scope, false)));
  }

  /** Every version of a selection of keys, deleted ones too. */
  VersionCursor allVersions(CatalogueState at, KeyScope scope) {
    return new PlanCursor(
        planner.plan(at, scope), slice -> new OpenSlice(slice, chunks, scope, false));
  }

  /** Whether a chunk with such keys and commits after one lists some origin; decodes no rows. */
  boolean listsOrigin(CatalogueState at, Selection keys, long after, Predicate<Origin> wanted) {
    for (MergeGroup unit : planner.plan(at, KeyScope.of(keys), after).units()) {
      for (ChunkSlice slice : unit.slices()) {
        RunRef run = slice.part().ref();
        Chunk chunk = slice.part().open(chunks);
        if (chunk.origins(run.commit(), run.commitTimeMicros()).list().stream().anyMatch(wanted)) {
          return true;
        }
      }
    }
    return false;
  }

  VersionRank rank() {
    return rank;
  }

  /** Versions without those that are deleted. */
  @Internal(shared = true)
  public VersionCursor existing(CatalogueState at, VersionCursor versions) {
    return new RetainedVersionCursor(
        versions, new Fold(Long.MAX_VALUE, at.tombstones(), rank), new HistoryTrim(0, rank));
  }

  /** History where part of it is not kept: what is superseded shows only beside all columns. */
  private ScanContext history(
      CatalogueState at, KeyScope scope, RowPredicate predicate, QueryPlan plan, long commit) {
    return scan(at, scope, plan, predicate, plan.columns(), commit, true, false);
  }

  private RowPredicate predicate(CatalogueState at, Query query, QueryPlan plan) {
    Selection selection = query.selection();
    planner.demandKnown(
        at,
        selection.where().stream().filter(Conditions::isOwn).map(Condition::variable).toList(),
        plan);
    BoundingBox box = selection.bbox();
    InsideStations inside =
        box == null
            ? InsideStations.NONE
            : listed.periodsInside(
                at,
                commit(at, query.asOfCommit()),
                box,
                selection.range().intersect(TimeRange.ALL));
    Review review = review(at, query, plan);
    return PredicateCompiler.compile(selection, plan.columns(), inside)
        .checking(review, plan.columns())
        .withHint(query, review, at.edits().ledger().renames(), plan.columns());
  }

  private ScanContext scan(
      CatalogueState at,
      KeyScope scope,
      QueryPlan plan,
      RowPredicate predicate,
      Collection<Column> returned,
      long commit,
      boolean history,
      boolean keeps) {
    var columns = new LinkedHashSet<>(predicate.columns());
    columns.addAll(returned);
    columns.addAll(plan.counterparts(columns));
    // The newest state needs no look at commits: the catalogue lists no run of a later one.
    long asOf = commit == at.commit() ? Long.MAX_VALUE : commit;
    VisibilityFilter existence = VisibilityFilter.of(asOf, at.tombstones(), scope);
    Fold fold = new Fold(asOf, existence.tombstones(), rank);
    var trim = new HistoryTrim(at.floor(), rank);
    return new ScanContext(
        chunks,
        scope,
        predicate,
        existence,
        fold,
        trim,
        ColumnList.of(columns),
        history,
        false,
        false,
        keeps);
  }

  /**
   * Whether what a query decodes is kept: not when it is so much that it would push itself out
   * before it is asked for again.
   */
  private boolean keeps(QueryPlan plan, KeyScope scope, int columns) {
    StationMatcher stations =
        scope.stations() instanceof StationMatcher.Without most ? most.all() : scope.stations();
    if (stations != StationMatcher.EVERY) {
      return true;
    }
    long cells = 0;
    for (MergeGroup unit : plan.units()) {
      for (ChunkSlice slice : unit.slices()) {
        cells += (long) slice.part().summary().rows() * (columns + 1);
      }
    }
    return cells * PACKED_CELL_BYTES <= chunks.decodedBytesMax();
  }

  ScanPipeline<AnswerBatch> answer(List<ScanTask> tasks, Projection projection) {
    return new ScanPipeline<>(
        tasks, chunks, hits -> ResultBatches.of(hits, projection), workers, lookAhead);
  }

  /** The commit that a read as of a commit sees; 0 asks for the newest. Throws as {@link #open}. */
  @Internal(shared = true)
  public static long commit(CatalogueState at, long asOfCommit) {
    if (asOfCommit == Long.MAX_VALUE) {
      return at.commit();
    }
    if (asOfCommit < 0 || asOfCommit > at.commit()) {
      throw new InvalidQueryException(
          "as of commit %d: the newest commit is %d; use %d to %d, or 0 for the newest"
              .formatted(asOfCommit, at.commit(), Math.max(1, at.floor()), at.commit()));
    }
    if (asOfCommit != 0 && asOfCommit < at.floor()) {
      throw new HistoryExpiredException(asOfCommit, at.floor());
    }
    return asOfCommit == 0 ? at.commit() : asOfCommit;
  }

  /** How many stations a selection names one by one; Long.MAX_VALUE when it leaves some open. */
  private static long stationsWanted(Selection selection) {
    boolean open =
        selection.stations().isEmpty()
            || selection.stations().stream().anyMatch(s -> s.network().isEmpty());
    return open ? Long.MAX_VALUE : selection.stations().stream().distinct().count();
  }
}
