package org.mesohub.storage.scan.engine;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.HistoryExpiredException;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ListedStations;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredStations;
import org.mesohub.storage.scan.TileSettings;
import org.mesohub.storage.scan.TileStore;
import org.mesohub.storage.scan.decode.Cursor;
import org.mesohub.storage.scan.decode.JoinedTasks;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.decode.ScanPipeline;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.decode.VisibilityFilter;
import org.mesohub.storage.scan.filter.PredicateCompiler;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.DayHashCache;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.PlanColumns;
import org.mesohub.storage.scan.plan.Planner;
import org.mesohub.storage.scan.plan.QueryPlan;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.plan.ResultColumns;
import org.mesohub.storage.scan.plan.ResultFingerprint;
import org.mesohub.storage.scan.plan.StationMatcher;
import org.mesohub.storage.scan.result.ColumnList;
import org.mesohub.storage.scan.result.Moves;
import org.mesohub.storage.scan.result.PartialSums;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.series.ChunkScans;
import org.mesohub.storage.scan.series.PeriodFiles;
import org.mesohub.storage.scan.series.SeriesPlanner;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.VersionRank;

/**
 * What all reads of one engine share, and the steps of a scan: plan, predicate, context, pipeline.
 * Thread-safe.
 *
 * @param workers threads that compute ahead of the reader; null for none
 * @param lookAhead the most tasks of one result that are computed ahead
 * @param series null without tiles
 * @param stations null without a station directory
 * @param ruled the range whose rules apply; null for that of each query
 */
public record Scans(
    ChunkSource chunks,
    Supplier<VersionRank> ranks,
    ListedStations listed,
    @Nullable Executor workers,
    int lookAhead,
    @Nullable SeriesPlanner series,
    @Nullable StoredStations stations,
    Caches caches,
    ScanCounter counter,
    @Nullable TimeRange ruled) {
  /** The typical size of a decoded cell in the cache. */
  private static final int PACKED_CELL_BYTES = 2;

  /** The planners and hashes, which outlive a single read. */
  record Caches(
      Planner planner,
      PlanColumns planColumns,
      ResultColumns resultColumns,
      DayHashCache dayHashes) {
    static Caches of(ChunkSource chunks) {
      var planner = new Planner(chunks);
      return new Caches(
          planner,
          new PlanColumns(planner, chunks),
          new ResultColumns(chunks),
          new DayHashCache(chunks));
    }
  }

  public Scans(
      ChunkSource chunks,
      Supplier<VersionRank> ranks,
      ListedStations listed,
      @Nullable Executor workers,
      int lookAhead) {
    this(
        chunks,
        ranks,
        listed,
        workers,
        lookAhead,
        null,
        null,
        Caches.of(chunks),
        ScanCounter.NONE,
        null);
  }

  public VersionRank rank() {
    return ranks.get();
  }

  public Scans counting(ScanCounter other) {
    return new Scans(
        chunks, ranks, listed, workers, lookAhead, series, stations, caches, other, ruled);
  }

  /** For a part of a read, whose rows must name the rules of the whole range. */
  public Scans ruledOver(TimeRange range) {
    return new Scans(
        chunks, ranks, listed, workers, lookAhead, series, stations, caches, counter, range);
  }

  public Scans withTiles(TileStore store, TileSettings settings) {
    var files = new PeriodFiles(store, settings, chunks, new TileInput(this));
    return with(new SeriesPlanner(files, settings), stations);
  }

  public Scans withStations(StoredStations stored) {
    return with(series, stored);
  }

  private Scans with(@Nullable SeriesPlanner tiles, @Nullable StoredStations stored) {
    return new Scans(
        chunks,
        ranks,
        listed,
        workers,
        lookAhead,
        tiles,
        stored,
        Caches.of(chunks),
        ScanCounter.NONE,
        null);
  }

  private record TileInput(Scans scans) implements ChunkScans {
    @Override
    public String fingerprint(CatalogueState at, TimeRange range) {
      var all = new Selection(range, List.of(), Set.of(), null, List.of());
      Query raw = Query.builder(all).rules(RuleMode.RAW).build();
      RenamedIds none = RenamedIds.literal(all);
      return ResultFingerprint.of(
          at,
          raw,
          /* latest= */ false,
          scans.rank().owned(),
          scans.caches.dayHashes,
          none,
          List.of());
    }

    @Override
    public List<ScanTask> currentRows(CatalogueState at, TimeRange range, Set<Column> columns) {
      KeyScope scope = KeyScope.of(range);
      QueryPlan plan = scans.plan(at, scope);
      return ScanTask.of(
          plan, scans.folded(at, scope, plan, RowPredicate.TRUE, columns, at.commit()));
    }
  }

  public String fingerprint(CatalogueState at, Query query, boolean latest) {
    RenamedIds renamed = RenamedIds.of(at, query);
    return ResultFingerprint.of(
        at, query, latest, rank().owned(), caches.dayHashes, renamed, moves(at, query));
  }

  public boolean isQuicklyNamed(CatalogueState at, Query query) {
    return ResultFingerprint.isQuick(at, query, caches.dayHashes);
  }

  public List<Edit> moves(CatalogueState at, Query query) {
    return stations == null || at.edits().isEmpty() || !QueryEdits.heedsMoves(query)
        ? List.of()
        : listed.moves(
            at,
            query.asOfCommit() == 0 ? at.commit() : query.asOfCommit(),
            query.selection(),
            stations);
  }

  Review review(CatalogueState at, Query query, QueryPlan plan) {
    List<Edit> moves = Moves.concern(plan.columns()) ? moves(at, query) : List.of();
    Review review =
        Review.of(at, ruled == null ? query : query.selecting(query.selection().withRange(ruled)));
    return moves.isEmpty()
        ? review
        : review.with(new Moves(moves, currentIds(at, commit(at, query.asOfCommit()))));
  }

  /** Maps an id to the current one of the station that it names after a commit. */
  private static UnaryOperator<StationKey> currentIds(CatalogueState at, long commit) {
    return at.edits().ledgerAsOf(commit).renames()::current;
  }

  public static long commit(CatalogueState at, long asOfCommit) {
    if (asOfCommit == Long.MAX_VALUE) {
      return at.commit();
    }
    if (asOfCommit != 0 && at.commit() == 0) {
      throw new InvalidQueryException(
          "as of commit %d: this cluster has no commits, and only the owner of a station has its history; ask that cluster, or leave out the commit"
              .formatted(asOfCommit));
    }
    if (asOfCommit < 0 || asOfCommit > at.commit()) {
      throw new InvalidQueryException(
          "as of commit %d: the newest commit is %d; use %d to %d, or 0 for the newest"
              .formatted(asOfCommit, at.commit(), Math.max(1, at.floor()), at.commit()));
    }
    if (asOfCommit != 0 && asOfCommit < at.floor()) {
      throw new HistoryExpiredException(asOfCommit, at.floor());
    }
    Optional<String> loss = at.restorations().loss(asOfCommit);
    if (loss.isPresent()) {
      throw new InvalidQueryException(
          "as of commit %d: %s; use one of those, or restore a later backup"
              .formatted(asOfCommit, loss.get()));
    }
    return asOfCommit == 0 ? at.commit() : asOfCommit;
  }

  QueryPlan plan(CatalogueState at, KeyScope scope) {
    return caches.planner.plan(at, scope);
  }

  /** Plans a scan and reports its days and chunks to the counter. */
  QueryPlan countedPlan(CatalogueState at, KeyScope scope) {
    return counter.chunks(at, plan(at, scope));
  }

  RowPredicate predicate(CatalogueState at, Query query, QueryPlan plan) {
    return predicate(at, query, plan, UnaryOperator.identity());
  }

  /**
   * @param narrowed adds conditions, which also test reviewed values
   */
  RowPredicate predicate(
      CatalogueState at, Query query, QueryPlan plan, UnaryOperator<RowPredicate> narrowed) {
    Selection selection = query.selection();
    caches.planner.demandKnown(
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
    return narrowed
        .apply(PredicateCompiler.compile(selection, plan.columns(), inside))
        .checking(review, plan.columns())
        .withHint(query, review, currentIds(at, at.commit()), plan.columns());
  }

  /** A scan that folds the versions of each key as of a commit, and caches no decoded cells. */
  ScanContext folded(
      CatalogueState at,
      KeyScope scope,
      QueryPlan plan,
      RowPredicate predicate,
      Collection<Column> returned,
      long commit) {
    var columns = new LinkedHashSet<>(predicate.columns());
    columns.addAll(returned);
    columns.addAll(plan.counterparts(columns));
    // The newest state needs no look at commits: the catalogue lists no run of a later one.
    long asOf = commit == at.commit() ? Long.MAX_VALUE : commit;
    VisibilityFilter existence = VisibilityFilter.of(asOf, at.tombstones(), scope);
    Fold fold = new Fold(asOf, existence.tombstones(), rank());
    var trim = new HistoryTrim(at.floor(), rank());
    return new ScanContext(
        chunks,
        scope,
        predicate,
        existence,
        fold,
        trim,
        ColumnList.of(columns),
        /* history= */ false,
        /* stamped= */ false,
        /* unfolded= */ false,
        /* keeps= */ false);
  }

  /** A scan of versions with all columns, which are needed to recognize expired versions. */
  ScanContext history(
      CatalogueState at, KeyScope scope, RowPredicate predicate, QueryPlan plan, long commit) {
    return folded(at, scope, plan, predicate, plan.columns(), commit).withHistory(true);
  }

  /** Whether to cache what a scan decodes: not if it would evict itself before it is reused. */
  boolean keeps(QueryPlan plan, KeyScope scope, int columns) {
    StationMatcher matcher =
        scope.stations() instanceof StationMatcher.Without most ? most.all() : scope.stations();
    if (matcher != StationMatcher.EVERY) {
      return true;
    }
    long cells = 0;
    for (ChunkSlice slice : plan.slices()) {
      cells += (long) slice.part().summary().rows() * (columns + 1);
    }
    return cells * PACKED_CELL_BYTES <= chunks.decodedBytesMax();
  }

  /** Rows within a limit must not wait for later chunks, or fail because one is lost. */
  static List<ScanTask> tasks(Query query, QueryPlan plan, ScanContext scan) {
    return query.limit() > 0 ? ScanTask.of(plan, scan) : JoinedTasks.of(plan, scan);
  }

  List<ScanTask> seriesTasks(
      SeriesPlanner tiles,
      CatalogueState at,
      Query query,
      KeyScope scope,
      QueryPlan columns,
      RowPredicate predicate,
      Projection projection) {
    Set<Column> returned = projection.stored();
    ScanContext scan =
        folded(at, scope, columns, predicate, returned, commit(at, query.asOfCommit()));
    Function<ScanContext, List<ScanTask>> fromChunks =
        part -> {
          QueryPlan plan = countedPlan(at, part.scope());
          return tasks(query, plan, part.keeping(keeps(plan, part.scope(), returned.size())));
        };
    return counter.tiles(
        at, scope.range(), fromChunks, rest -> tiles.tasks(at, query, scan, projection, rest));
  }

  Cursor<AnswerBatch> output(
      List<ScanTask> tasks, Projection projection, @Nullable PartialSums sums) {
    return sums == null
        ? answer(tasks, projection)
        : new ScanPipeline<>(tasks, chunks, sums::apply, workers, lookAhead);
  }

  ScanPipeline<AnswerBatch> answer(List<ScanTask> tasks, Projection projection) {
    return new ScanPipeline<>(
        tasks, chunks, hits -> ResultBatches.of(hits, projection), workers, lookAhead);
  }
}
