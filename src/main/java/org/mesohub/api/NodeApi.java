package org.mesohub.api;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.catalog.DayEntry;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.StationPlace;
import org.mesohub.station.Description;
import org.mesohub.station.Located;
import org.mesohub.store.RejectStore.Rejected;

/**
 * Everything a node does for its clients. Threading: callable from any thread; futures complete on
 * the caller's Vert.x context, and every one of them completes. Failures are {@link ApiException}s.
 */
public interface NodeApi {
  /** Opens a put. */
  PutSession put(PutOptions options);

  /** Deletes by station, network and time; gives (rows deleted, commit). */
  Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal);

  /** Starts an answer at a linearizable version. */
  Future<AnswerStream> query(Query query);

  /** Number of matching rows. */
  Future<Counted> count(Selection selection, long asOfCommit);

  /** The same where conditions may not see values that fail a check. */
  default Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return count(selection, asOfCommit);
  }

  /** Latest row per station. */
  default Future<AnswerStream> latest(Selection selection, List<String> variables, String units) {
    return latest(new Query(selection, variables, units, 0, false, 0));
  }

  /** Latest row per station, of a query without history as of now; its limit does not count. */
  Future<AnswerStream> latest(Query query);

  /**
   * Settles what a read will read, at a linearizable version, without beginning it.
   *
   * @param latest the latest row of each station instead of all rows
   */
  default Future<PreparedRead> prepare(Query query, boolean latest) {
    return Future.succeededFuture(
        PreparedRead.unnamed(() -> latest ? latest(query) : query(query)));
  }

  /**
   * What reads see that begin now.
   *
   * @param epoch rises with whatever is stored, corrected, deleted, described, or dropped for its
   *     age
   * @param lists equal for as long as station lists say the same
   */
  record Version(long epoch, Object lists) {}

  /** Includes everything acknowledged before the call; cheap. */
  Future<Version> version();

  /**
   * A text that changes whenever another cluster commits, becomes unreachable or returns; for
   * validating what is cached of other clusters. Empty without peers; a {@code ?} marks a cluster
   * whose digest does not count.
   *
   * @param confirm whether to include everything that they acknowledged before the call, at the
   *     cost of a round trip; otherwise it may lag by 2 s
   */
  default Future<String> peerVersions(boolean confirm) {
    return Future.succeededFuture("");
  }

  /** Whether a query of a selection would ask another cluster, by the digests at hand. */
  default Future<Boolean> asksPeers(Selection selection) {
    return Future.succeededFuture(false);
  }

  /** Stations with rows or a description, ascending. */
  Future<List<StationInfo>> stations(Selection selection);

  /** The same from the chunks that can be read, where {@link #stations} fails for lost ones. */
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

  /** Days with rows in a range, ascending. */
  Future<List<java.util.Map.Entry<Day, DayEntry>>> days(TimeRange range);

  /** The networks with stored versions in this cluster, deleted ones included. */
  default Future<Set<String>> networks() {
    return status().map(NodeStatus::networks);
  }

  /** The fingerprints of this cluster's days in a range. */
  default Future<DayFingerprints> fingerprints(TimeRange range) {
    return Future.failedFuture(
        new ApiException(ApiException.Reason.INVALID, "fingerprints: this node has none"));
  }

  /** The same as {@link #stations}, with those of other clusters that may be asked. */
  default Future<Listed<StationInfo>> listStations(Selection selection) {
    return stations(selection).map(Listed::own);
  }

  /** The same as {@link #days}, with those of other clusters that may be asked. */
  default Future<Listed<java.util.Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    return days(range).map(Listed::own);
  }

  /** Rejected rows, of one put when given. */
  Future<List<Rejected>> rejects(@Nullable String putId, int limit);

  /**
   * Compacts every day that has more than one run, flushes inline runs, collects garbage, and
   * shrinks the data file.
   */
  Future<CompactOutcome> compact();

  /**
   * How far this node's own scrub is.
   *
   * @param start whether to begin a round unless one is under way
   */
  Future<ScrubStatus> scrub(boolean start);

  /**
   * A round in which every stored chunk is read.
   *
   * @param round number since the node started; 0: there was none
   * @param stored chunks that are to be read, about
   * @param chunks chunks read
   * @param bytes bytes of those that were whole
   * @param failure why it ended early; empty when it did not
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
      Damage damage) {
    /** Without a comparison with the catalogue. */
    public ScrubStatus(
        long round,
        boolean running,
        long stored,
        long chunks,
        long bytes,
        long corrupt,
        long healed,
        String failure) {
      this(round, running, stored, chunks, bytes, corrupt, healed, failure, Damage.UNCHECKED);
    }
  }

  /**
   * The same for reads that may miss what was acknowledged within an age: when this node has
   * everything from before, they are answered from its state as it is, without asking others.
   */
  default NodeApi allowing(Duration staleness) {
    return this;
  }

  /**
   * The same for reads that may ask other clusters: queries, counts, and latest rows. Without other
   * clusters, and for history, everything is answered here.
   */
  default NodeApi reaching(Reach reach) {
    return this;
  }

  /**
   * The same with {@link #stations} that leave out lost chunks, for who needs only those of other
   * clusters.
   */
  default NodeApi skippingDamage() {
    return this;
  }

  /** The same for somebody who calls: those who read take turns. */
  default NodeApi calledBy(Caller caller) {
    return this;
  }

  /**
   * The same for reads whose client asks other clusters itself: whom and where is among what came
   * of them.
   */
  default NodeApi redirecting() {
    return this;
  }

  /**
   * The same for queries that came through other clusters, which wait for turns of their own: so
   * clusters that ask each other never wait for one another's clients.
   *
   * @param clusters how many they came through
   */
  default NodeApi relayed(int clusters) {
    return this;
  }

  /** The selection with the names of networks that are stored, for names that clients may use. */
  default Selection canonical(Selection selection) {
    return selection;
  }

  /** Throws FORBIDDEN if a selection names a network that the caller may not read. */
  default void checkAccess(Selection selection) {}

  /** Copies of everything, out of here and into here. */
  Backups backups();

  /** Lists and reverts commits. */
  default Commits commits() {
    return Commits.NONE;
  }

  /** Any bytes under an id. */
  ObjectApi objects();

  /** What this node is. */
  Future<NodeStatus> status();

  /** Writes, reads and commits a probe; fails when the node cannot serve. */
  Future<Void> ready();

  /** Outcome of a deletion; commit 0 when nothing matched. */
  record DeleteOutcome(long deleted, long commit, List<CopyHolder> copies) {
    /** Without copies at other clusters. */
    public DeleteOutcome(long deleted, long commit) {
      this(deleted, commit, List.of());
    }
  }

  /**
   * A count and the commit it is of.
   *
   * @param peers what came of other clusters that were asked
   */
  record Counted(long rows, long commit, List<PeerOutcome> peers) {
    /** Of this cluster alone. */
    public Counted(long rows, long commit) {
      this(rows, commit, List.of());
    }
  }

  /** Outcome of a compaction. */
  record CompactOutcome(
      long days, long chunksBefore, long chunksAfter, long bytesBefore, long bytesAfter) {}

  /**
   * A station that has rows or is described by a station list.
   *
   * @param description from station lists, except for coordinates that rows have: the latest of
   *     those take precedence
   * @param firstMicros time of the earliest row; 0 without rows
   * @param lastMicros time of the latest row; 0 without rows
   * @param rows stored row versions
   * @param source source name of the put that described it; empty if none did
   * @param variables dictionary ids of the variables that it has values of, ascending
   * @param places position history from its rows, in time order
   * @param listed the position that applies to rows without one
   */
  record StationInfo(
      StationKey key,
      @Internal(shared = true) Description description,
      long firstMicros,
      long lastMicros,
      long rows,
      String source,
      List<String> variables,
      List<StationPlace> places,
      ListedPlace listed)
      implements Located {
    @Internal(shared = true)
    public StationInfo {}

    public StationInfo(
        StationKey key,
        String latitude,
        String longitude,
        String elevationMetres,
        long firstMicros,
        long lastMicros,
        long rows,
        String name,
        String state,
        String country,
        String networkName,
        String status,
        String timeZone,
        String source,
        List<String> variables,
        List<StationPlace> places,
        ListedPlace listed) {
      this(
          key,
          Description.of(
              latitude,
              longitude,
              elevationMetres,
              name,
              state,
              country,
              networkName,
              status,
              timeZone),
          firstMicros,
          lastMicros,
          rows,
          source,
          variables,
          places,
          listed);
    }

    public String elevationMetres() {
      return elevation();
    }
  }

  /**
   * Where a station list of this cluster has a station, whatever its rows say.
   *
   * @param latitude decimal degrees, empty when no list says, like the others
   */
  record ListedPlace(String latitude, String longitude, String elevationMetres) {
    public static final ListedPlace NONE = new ListedPlace("", "", "");
  }

  /**
   * A node in numbers.
   *
   * @param historyFloor oldest commit that can be read; 0 while all can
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
      List<String> setAside) {
    /** Without a comparison with the catalogue. */
    public NodeStatus(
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
        Set<String> networks) {
      this(
          clusterId,
          nodeId,
          nodeNumber,
          role,
          term,
          leaderId,
          leaderNumber,
          commitIndex,
          appliedIndex,
          commit,
          historyFloor,
          days,
          rows,
          chunks,
          chunkBytes,
          diskBytes,
          version,
          uptimeSeconds,
          listening,
          networks,
          Damage.UNCHECKED,
          List.of());
    }
  }
}
