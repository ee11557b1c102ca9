package org.mesohub.storage.scan;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.decode.StoredRowScan;
import org.mesohub.storage.scan.engine.LatestRead;
import org.mesohub.storage.scan.engine.RowRead;
import org.mesohub.storage.scan.engine.ScanCounter;
import org.mesohub.storage.scan.engine.Scans;
import org.mesohub.storage.scan.engine.StoredReads;
import org.mesohub.storage.scan.plan.RenamedIds;
import org.mesohub.storage.scan.series.SeriesPlanner;
import org.mesohub.storage.scan.series.SummarizedAnswer;
import org.mesohub.storage.scan.series.SummaryKeeper;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.VersionDiff;
import org.mesohub.storage.segment.VersionRank;

/**
 * Plans and runs queries over a pinned catalogue. Thread-safe; every method may block on storage. A
 * facade over {@link RowRead}, {@link LatestRead} and {@link StoredReads}.
 */
public final class QueryEngine {
  private final Scans scans;
  private final @Nullable SummaryKeeper summaries;

  /** An engine that computes on the thread that pulls. */
  public QueryEngine(ChunkSource chunks) {
    this(chunks, new VersionRank(Set.of()), ListedStations.NONE, null, 0);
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
    this(chunks, () -> rank, listed, workers, lookAhead);
  }

  /** An engine for a cluster whose name, and those of its networks, may change. */
  public QueryEngine(
      ChunkSource chunks,
      Supplier<VersionRank> rank,
      ListedStations listed,
      @Nullable Executor workers,
      int lookAhead) {
    this(new Scans(chunks, rank, listed, workers, lookAhead), null);
  }

  private QueryEngine(Scans scans, @Nullable SummaryKeeper summaries) {
    this.scans = scans;
    this.summaries = summaries;
  }

  public ChunkSource chunks() {
    return scans.chunks();
  }

  /** A view of this engine that reports the days and chunks of its scans. */
  public QueryEngine counting(ObjLongConsumer<ReadProfile.Count> counts) {
    return new QueryEngine(scans.counting(new ScanCounter(counts)), summaries);
  }

  /** An engine that answers queries over many days from station-major tiles, where they exist. */
  public QueryEngine withTiles(TileStore store, TileSettings settings) {
    return new QueryEngine(scans.withTiles(store, settings), null);
  }

  /** An engine that searches for latest rows only within the stations' periods of record. */
  public QueryEngine withStations(StoredStations stored) {
    return new QueryEngine(scans.withStations(stored), summaries);
  }

  /**
   * An engine that also keeps daily summaries beside its tiles, which it must have.
   *
   * @param schedule receives the source of the work that keeps them current
   */
  public QueryEngine withSummaries(DaySummaries content, Consumer<TileStore.Maintainer> schedule) {
    var keeper =
        new SummaryKeeper(Objects.requireNonNull(scans.series()).files(), content, this::open);
    schedule.accept(keeper);
    return new QueryEngine(scans, keeper);
  }

  /** The periods whose tile files are valid in a state. */
  public Set<String> tilePeriods(CatalogueState at) {
    SeriesPlanner series = scans.series();
    var names = new HashSet<>(series == null ? Set.<String>of() : series.files().periodNames(at));
    if (summaries != null) {
      summaries.names().forEach(names::add);
    }
    return names;
  }

  /**
   * Starts an answer. Throws {@link InvalidQueryException}, and {@link HistoryExpiredException} for
   * a state that is not kept.
   */
  public Answer open(CatalogueState state, Query asked) {
    Answer whole = RowRead.open(scans, state, asked);
    if (summaries == null
        || asked.hint().isOrdered()
        || asked.asOfCommit() != 0
        || asked.selection().hasFilter()) {
      return whole;
    }
    Scans parts = scans.ruledOver(asked.selection().range());
    return new SummarizedAnswer(
        summaries,
        state,
        asked,
        whole,
        rows -> RowRead.open(parts, state, asked.selecting(rows)),
        days -> scans.counter().counts().accept(ReadProfile.Count.SUMMARY_DAYS, days));
  }

  /**
   * The name of an answer: answers that share it have the same rows, and what changes one of them
   * changes it. Reads only what {@link #moves} needs.
   *
   * @param latest the latest row of each station instead of all rows
   */
  public String fingerprint(CatalogueState at, Query query, boolean latest) {
    return scans.fingerprint(at, query, latest);
  }

  /** The {@link ListedStations#moves} that can change the result of a query. */
  public List<Edit> moves(CatalogueState at, Query query) {
    return scans.moves(at, query);
  }

  /** As {@link ListedStations#history}. */
  public RecordHistory history(CatalogueState at, StationKey station) {
    return scans.listed().history(at, station);
  }

  /** As {@link ListedStations#recordedNetworks}. */
  public Set<String> recordedNetworks(CatalogueState at) {
    return scans.listed().recordedNetworks(at);
  }

  /** Whether {@link #fingerprint} takes no more than some microseconds, as any event loop may. */
  public boolean isQuicklyNamed(CatalogueState at, Query query) {
    // An earlier commit may have moves that were withdrawn since.
    boolean mayHaveMoves =
        query.asOfCommit() == 0 ? scans.listed().mayHaveMoves(at) : !at.edits().isEmpty();
    return scans.isQuicklyNamed(at, query) && !(mayHaveMoves && QueryEdits.heedsMoves(query));
  }

  /**
   * The number of matching rows under their stored ids, as the catalogue and deletions count them:
   * renames do not apply. Decodes only the columns that conditions need.
   */
  public long count(CatalogueState at, Selection selection, long asOfCommit) {
    Query query = Query.builder(selection).asOfCommit(asOfCommit).build();
    return new RowRead(scans, at).count(query, RenamedIds.literal(selection));
  }

  /** The number of rows that a query with a quality returns. */
  public long count(CatalogueState at, Selection selection, long asOfCommit, Quality quality) {
    return count(at, Query.builder(selection).asOfCommit(asOfCommit).quality(quality).build());
  }

  /** The number of keys that a query returns, whatever its limit. */
  public long count(CatalogueState at, Query query) {
    return new RowRead(scans, at).count(query, RenamedIds.of(at, query));
  }

  /** Whether a selection includes a renamed station. */
  public static boolean coversRenamed(CatalogueState at, Selection selection) {
    return !RenamedIds.of(at, Query.of(selection)).isEmpty();
  }

  /** The latest row of each station for a query without history; its limit is ignored. */
  public Answer latest(CatalogueState at, Query asked) {
    return new LatestRead(scans, at, asked).open();
  }

  /**
   * Folded rows with the given columns and those that supersede them (absent ones left out), for
   * comparing a put with what is stored: no projection, no units. Rows of a batch are in key order,
   * batches in no order.
   */
  public FoldedCursor stored(CatalogueState at, KeyFilter keys, List<Column> columns) {
    return storedReads().stored(at, keys, columns, StoredRowScan::works);
  }

  /**
   * {@link #stored} at less cost: a key whose versions lie in several chunks comes once for each,
   * folded within the chunk; only {@link #stored} tells what is read of it.
   */
  public FoldedCursor storedParts(CatalogueState at, KeyFilter keys, List<Column> columns) {
    return storedReads().stored(at, keys, columns, StoredRowScan::parts);
  }

  /** Every version of some runs within a range, with resolved origins, complete keys per batch. */
  public VersionCursor versions(List<RunRef> runs, TimeRange range) {
    return storedReads().versions(runs, range);
  }

  /**
   * The versions of some runs by day, without what no state shows that can still be read; resolved
   * origins, complete keys per batch.
   *
   * @param runs those whose rows of a day count, at least one day
   */
  public VersionCursor keptVersions(CatalogueState at, SortedMap<Day, List<RunRef>> runs) {
    return storedReads().keptVersions(at, runs);
  }

  /**
   * What rows of other clusters change here. An incoming version counts for the cells that no
   * better version of its key has; one that is here already counts for none.
   *
   * @param incoming in key order, commits not known yet
   */
  public VersionDiff difference(CatalogueState at, VersionBatch incoming) {
    return storedReads().difference(at, incoming);
  }

  /** Versions without those that are deleted. */
  public VersionCursor existing(CatalogueState at, VersionCursor versions) {
    return storedReads().existing(at, versions);
  }

  /** The commit that a read as of a commit sees; 0 asks for the newest. Throws as {@link #open}. */
  public static long commit(CatalogueState at, long asOfCommit) {
    return Scans.commit(at, asOfCommit);
  }

  StoredReads storedReads() {
    return new StoredReads(scans);
  }

  VersionRank rank() {
    return scans.rank();
  }
}
