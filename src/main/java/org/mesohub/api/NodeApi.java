package org.mesohub.api;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.weather.overview.Listing;

/**
 * The operations that a node offers its clients. Callable from any thread; every future completes,
 * on the caller's Vert.x context. Failures are {@link ApiException}s.
 *
 * <p>Methods that return a {@code NodeApi} return a view and leave this object unchanged. The
 * defaults suit a node without peers or access control, so a decorator must override them.
 */
public interface NodeApi {
  /** Opens a put. */
  PutSession put(PutOptions options);

  /** Deletes the rows of the selected stations, networks and times. */
  Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal);

  /**
   * Erases the deleted versions of a selection from every commit, and frees their space.
   * Idempotent.
   *
   * @param dryRun only counts, as if the selection had been deleted
   */
  default Future<Erased> erase(Selection selection, boolean dryRun) {
    return Future.failedFuture(ApiException.invalid("this node cannot purge rows"));
  }

  /** Starts a query on a linearizable snapshot. */
  Future<AnswerStream> query(Query query);

  /** Counts the matching rows as of a commit, or in the latest snapshot for 0. */
  Future<Counted> count(Selection selection, long asOfCommit);

  /**
   * Counts the matching rows; {@code quality} can hide values that fail a check from conditions.
   */
  default Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return count(selection, asOfCommit);
  }

  /**
   * Returns the latest row of each station. The query must not ask for history or a past commit;
   * its limit is ignored.
   */
  Future<AnswerStream> latest(Query query);

  /**
   * Pins a linearizable snapshot for a read, without starting the read.
   *
   * @param latest whether to read the latest row of each station instead of all rows
   */
  default Future<PreparedRead> prepare(Query query, boolean latest) {
    return Future.succeededFuture(
        PreparedRead.unnamed(() -> latest ? latest(query) : query(query)));
  }

  /**
   * The version of the data that a read would see.
   *
   * @param epoch increases whenever rows, station records or rules are stored, corrected, deleted
   *     or expired, and may increase without such a change
   * @param lists equal as long as the station records are unchanged
   */
  record Version(long epoch, Object lists, long commit) {
    public Version {}

    /** Of a node whose views all see its latest commit. */
    public Version(long epoch, Object lists) {
      this(epoch, lists, Long.MAX_VALUE);
    }
  }

  /** Returns a version that includes every write acknowledged before the call. Reads no chunks. */
  Future<Version> version();

  /** Finds the commit of a past state, and fails unless it can be read. */
  default Future<AsOf.Found> findCommit(AsOf asked) {
    return Future.failedFuture(ApiException.invalid("as-of: this node has no history"));
  }

  /**
   * Returns a validator for cached data of peers. It changes whenever a peer commits, becomes
   * unreachable or returns. Empty without peers; a {@code ?} marks a peer whose digest is stale.
   *
   * @param confirm whether to include every write that they acknowledged before the call, at the
   *     cost of a round trip; otherwise it may lag by 2 s
   */
  default Future<String> peerVersions(boolean confirm) {
    return Future.succeededFuture("");
  }

  /** Whether the current digests would route a query of this selection to a peer. */
  default Future<Boolean> asksPeers(Selection selection) {
    return Future.succeededFuture(false);
  }

  /** The selected networks of which the caller gets no values of earlier versions or commits. */
  default Future<Set<String>> withoutEarlierValues(Selection selection) {
    return Future.succeededFuture(Set.of());
  }

  /** Lists this cluster's stations that have rows or a description, in key order. */
  Future<List<StationInfo>> stations(Selection selection);

  /**
   * Some of the selected stations, found without a read: one for each named network, or else those
   * that are named by their current ids. Each exists, but may be described as it was before recent
   * puts.
   */
  default Future<List<StationInfo>> knownStations(Selection selection) {
    return Future.succeededFuture(List.of());
  }

  /**
   * Lists stations like {@link #stations}, for suggestions. In a large store it may lack the newest
   * ones, and fails as UNAVAILABLE instead of waiting behind another such call.
   */
  default Future<List<StationInfo>> recentStations(Selection selection) {
    return stations(selection);
  }

  /** Lists stations like {@link #stations}, by the rows and records of a commit. */
  default Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return stations(selection);
  }

  /** Lists stations like {@link #stations}, but reports lost chunks as gaps instead of failing. */
  default Future<ReadableStations> readableStations(Selection selection) {
    return stations(selection).map(all -> new ReadableStations(all, Collections.emptySortedMap()));
  }

  /**
   * A list of stations that may be incomplete.
   *
   * @param gaps days with rows that could not be read, each with the message of the failure
   */
  record ReadableStations(List<StationInfo> stations, SortedMap<Day, String> gaps) {
    /** Fails as CORRUPT when rows in a range are missing from the list. */
    public void requireComplete(TimeRange range) {
      if (!range.isEmpty()) {
        for (Map.Entry<Day, String> gap : gaps.tailMap(range.firstDay()).entrySet()) {
          if (gap.getKey().compareTo(range.lastDay()) <= 0) {
            throw new ApiException(ApiException.Reason.CORRUPT, gap.getValue());
          }
        }
      }
    }
  }

  /** Lists this cluster's days that have rows in a range, ascending. */
  Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range);

  /** The networks with stored versions in this cluster, deleted ones included. */
  default Future<Set<String>> networks() {
    return status().map(NodeStatus::networks);
  }

  /** The networks of this cluster with a station whose network name is among {@code names}. */
  default Future<Set<String>> networksListedAs(Set<String> names) {
    return Future.succeededFuture(Set.of());
  }

  /**
   * Whether a put with a token was committed, in the shared namespace or in a principal's.
   *
   * @param principals those to try besides the ones of the recorded commits
   */
  default Future<Boolean> hasPut(PutOptions.Token token, List<String> principals) {
    return Future.succeededFuture(false);
  }

  /** The fingerprints of this cluster's days in a range. */
  default Future<DayFingerprints> fingerprints(TimeRange range) {
    return Future.failedFuture(ApiException.invalid("fingerprints: this node has none"));
  }

  /** Merges {@link #stations} with the lists of the peers within {@link #reaching reach}. */
  default Future<Listed<StationInfo>> listStations(Selection selection) {
    return stations(selection).map(Listed::own);
  }

  /** Merges {@link #days} with the lists of the peers within {@link #reaching reach}. */
  default Future<Listed<Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    return days(range).map(Listed::own);
  }

  /** As {@link #listDays}, but versions may be 0. Cheaper for a caller with hidden networks. */
  default Future<Listed<Map.Entry<Day, DayEntry>>> countDays(TimeRange range) {
    return listDays(range);
  }

  /** Lists the rejected rows of one put, or of all puts for a null id. */
  Future<List<Rejected>> rejects(@Nullable String putId, int limit);

  /**
   * Compacts every day that has more than one run, flushes inline runs, collects garbage, and
   * shrinks the data file.
   */
  Future<CompactOutcome> compact();

  /**
   * Returns the progress of this node's scrub.
   *
   * @param start whether to start a round unless one is running
   */
  Future<ScrubStatus> scrub(boolean start);

  /**
   * A scrub round, which reads and verifies every stored chunk.
   *
   * @param round counted since the node started; 0 before the first
   * @param stored approximate number of chunks to read
   * @param chunks chunks read so far
   * @param bytes size of the intact ones
   * @param failure why it ended early; empty if it did not
   */
  record ScrubStatus(
      long round,
      boolean running,
      long stored,
      long chunks,
      long bytes,
      long corrupt,
      long healed,
      String failure,
      Damage damage) {}

  /**
   * Returns a view whose reads may miss the writes of the last {@code staleness}. A follower that
   * lags by less serves them from its own state, without a ReadIndex round.
   */
  default NodeApi allowing(Duration staleness) {
    return this;
  }

  /**
   * Returns a view whose queries, counts, latest rows, merged lists and objects include the peers
   * in the given scope. History and past commits are read locally; scope ALL rejects them as
   * INVALID.
   */
  default NodeApi reaching(Reach reach) {
    return this;
  }

  /**
   * Returns a view whose reads of this cluster also apply some flags and adjustments that are not
   * stored. Their ids must differ whenever their contents do. The overview ignores them.
   */
  default NodeApi withRules(List<Edit> rules) {
    throw ApiException.invalid("rules: this node applies only those that it stores");
  }

  /**
   * Returns a view whose {@link #stations} skips lost chunks instead of failing, for callers that
   * need only the stations of peers.
   */
  default NodeApi skippingDamage() {
    return this;
  }

  /**
   * Returns a view that acts for a caller. Access control depends on it: every client request must
   * use such a view, and the node behind the public port serves no data without one.
   *
   * <p>The view confines reads and writes to the caller's {@link NetworkScope}, which later calls
   * of this method do not change; naming another network fails as FORBIDDEN. Its reads wait for a
   * query slot in the caller's fair queue, until the caller's deadline at most. {@link Right}s are
   * not checked here, but by the protocol adapters.
   */
  default NodeApi calledBy(Caller caller) {
    return this;
  }

  /**
   * Returns a view for clients that query peers themselves. It reads locally, and its {@link
   * PeerOutcome}s name the peers to query and their endpoints.
   */
  default NodeApi redirecting() {
    return this;
  }

  /**
   * Returns a view for forwarded queries. Each hop count has its own query slots, so that saturated
   * clusters that query each other cannot deadlock.
   *
   * @param clusters number of clusters that the query has passed through
   */
  default NodeApi relayed(int clusters) {
    return this;
  }

  /** Replaces the network aliases in a selection with the stored names. */
  default Selection canonical(Selection selection) {
    return selection;
  }

  /** As {@link #canonical}, for a read of this cluster alone, where an emptied network remains. */
  default Selection canonicalHere(Selection selection) {
    return canonical(selection);
  }

  /** Throws FORBIDDEN if a selection names a network that the caller may not read. */
  default void checkAccess(Selection selection) {}

  /** Backs up and restores the whole cluster. */
  Backups backups();

  /** Lists and reverts commits. */
  default Commits commits() {
    return Commits.NONE;
  }

  /** Changes and lists the records and rules of stations. */
  default StationEdits edits() {
    return StationEdits.NONE;
  }

  /** Shows the present state of this cluster's stations. */
  default Overviews overviews() {
    return Overviews.NONE;
  }

  /** Stores and reads objects. */
  ObjectApi objects();

  /** Returns the identity, Raft state and storage figures of this node. */
  Future<NodeStatus> status();

  /** Returns the descriptions of this node's own format profiles, by name. */
  default Map<String, String> profiles() {
    return Map.of();
  }

  /** Writes, reads and commits a probe; fails when the node cannot serve. */
  Future<Void> ready();

  /**
   * Outcome of {@link #erase}.
   *
   * @param archivedSources the sources of the versions that name archived files, which stay
   */
  record Erased(long versions, List<String> archivedSources) {
    /** The prefix of the ids of archived source files. */
    public static final String SOURCE_FOLDER = "sources/";

    public Erased plus(Erased other) {
      return new Erased(
          versions + other.versions,
          Stream.concat(archivedSources.stream(), other.archivedSources.stream())
              .distinct()
              .toList());
    }
  }

  /**
   * Outcome of a deletion; commit 0 when nothing matched.
   *
   * @param ids those of the renamed stations that it names
   */
  record DeleteOutcome(long deleted, long commit, List<CopyHolder> copies, List<StoredId> ids) {
    public DeleteOutcome {}

    /** Without renamed stations. */
    public DeleteOutcome(long deleted, long commit, List<CopyHolder> copies) {
      this(deleted, commit, copies, List.of());
    }

    /** Without copies at other clusters. */
    public DeleteOutcome(long deleted, long commit) {
      this(deleted, commit, List.of());
    }
  }

  /**
   * A row count and the commit that was read.
   *
   * @param peers outcomes of the peers that were queried
   */
  record Counted(long rows, long commit, List<PeerOutcome> peers) {
    /** Without peers. */
    public Counted(long rows, long commit) {
      this(rows, commit, List.of());
    }
  }

  record CompactOutcome(
      long days, long chunksBefore, long chunksAfter, long bytesBefore, long bytesAfter) {}

  /**
   * A station that has rows or is described by a station list.
   *
   * @param description from station lists, except for coordinates that rows have: the latest of
   *     those take precedence, unless a recorded move replaces them
   * @param firstMicros time of the earliest row; 0 without rows
   * @param lastMicros time of the latest row; 0 without rows
   * @param rows stored row versions
   * @param source source name of the put that described it; empty if none did
   * @param variables dictionary ids of the variables that it has values of, ascending
   * @param places position history from its rows, in time order
   * @param listed the current position of its records
   * @param history its records, which apply to rows without a position
   * @param held the columns in which each value holds until the next one
   */
  record StationInfo(
      StationKey key,
      Description description,
      long firstMicros,
      long lastMicros,
      long rows,
      String source,
      List<String> variables,
      List<StationPlace> places,
      ListedPlace listed,
      RecordHistory history,
      Set<Column> held)
      implements Located {
    /** Without held columns. */
    public StationInfo(
        StationKey key,
        Description description,
        long firstMicros,
        long lastMicros,
        long rows,
        String source,
        List<String> variables,
        List<StationPlace> places,
        ListedPlace listed,
        RecordHistory history) {
      this(
          key,
          description,
          firstMicros,
          lastMicros,
          rows,
          source,
          variables,
          places,
          listed,
          history,
          Set.of());
    }

    public String elevationMetres() {
      return elevation();
    }

    /** Every key that selects it; the current one comes first. */
    public Stream<StationKey> keys() {
      return history.keys(key);
    }

    public Listing listing() {
      return new Listing(
          key, description, firstMicros, lastMicros, rows, variables, places, history);
    }
  }

  /**
   * The position of a station in this cluster's station lists, regardless of its rows. The
   * coordinates are decimal text, empty if unknown.
   */
  record ListedPlace(String latitude, String longitude, String elevationMetres) {
    public static final ListedPlace NONE = new ListedPlace("", "", "");
  }

  /**
   * The status of a node.
   *
   * @param historyFloor oldest readable commit; 0 while all are readable
   */
  record NodeStatus(
      String clusterId,
      String nodeId,
      int nodeNumber,
      String role,
      long term,
      String leaderId,
      int leaderNumber,
      long commitIndex,
      long appliedIndex,
      long commit,
      long historyFloor,
      long days,
      long rows,
      long chunks,
      long chunkBytes,
      long diskBytes,
      String version,
      long uptimeSeconds,
      List<String> listening,
      Set<String> networks,
      Damage damage,
      List<String> setAside) {}

  /** As {@code peerVersions(true)}, but does not wait if no peer can contribute to a selection. */
  default Future<String> confirmPeers(Selection selection) {
    return peerVersions(true);
  }

  /** The clusters that may be down, and whose failure leaves a selection complete. */
  default Future<Set<String>> unaffectedPeers(Selection selection) {
    return Future.succeededFuture(Set.of());
  }

  /** A view whose reads of this cluster all see its present state. Valid until {@code done}. */
  default Future<NodeApi> snapshot(CompletionStage<?> done) {
    return Future.succeededFuture(this);
  }
}
