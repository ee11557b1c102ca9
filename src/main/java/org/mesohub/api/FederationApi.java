package org.mesohub.api;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.Sharing;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The operations that a cluster offers its peers. Threading and failures are those of {@link
 * NodeApi}. A {@code caller} parameter is the authenticated principal, or null if authentication is
 * off.
 */
public interface FederationApi {
  /** The highest federation protocol version that this release supports. */
  int PROTOCOL = 5;

  /** The lowest supported version. */
  int PROTOCOL_MIN = 5;

  /** The first release that supports {@link #PROTOCOL_MIN}. */
  String RELEASE_MIN = "0.5.0";

  /** Name of this cluster. */
  String cluster();

  /** The identity that this cluster advertises. */
  About about();

  /**
   * Returns the networks to withhold from a named caller whose request has no routing header.
   *
   * @param client whether the caller claims not to be a cluster; ignored if it has a peer's name
   */
  SortedSet<String> closedTo(String name, boolean client);

  /** What such a caller may read, by policies and shares. */
  default NetworkAccess accessOf(String name, boolean client) {
    return NetworkAccess.allBut(closedTo(name, client));
  }

  /** Who may read what now. */
  default AccessRules shares() {
    return AccessRules.of(Sharing.OPEN);
  }

  /** What a peer may read here, unless its token is limited further. */
  default List<AnnouncedNetwork> offeredTo(String peer) {
    return List.of();
  }

  /** Sentences about invitations and shares for the peer status, which are not warnings. */
  default List<String> remarks() {
    return List.of();
  }

  /**
   * Completes, on any thread, once no query of exactly this selection is in flight to a legacy peer
   * (one that supports only the 2018 contract).
   */
  Future<Void> foreignAnswered(Selection selection);

  /** Lists the days of each legacy peer, with the outcome of the request. */
  default Future<List<Listed<Day>>> foreignDays() {
    return Future.succeededFuture(List.of());
  }

  /** This node's clock, in microseconds since 1970. */
  long timeMicros();

  /** Federation diagnostics, one sentence for each problem. */
  List<String> notices();

  /**
   * Runs a peer's query and returns stamped rows. Fails as TOKEN_CONFLICT for a duplicate or
   * looping request, as INVALID for a bad routing header, and as OVERLOADED above the peer's rate
   * limit.
   *
   * @param reach supplies the deadline and cancellation; the routing header decides the scope
   */
  Future<AnswerStream> answer(RelayedQuery query, @Nullable String caller, Reach reach);

  /**
   * Returns a text that changes with anything that can change a peer's read of a selection, here or
   * at a cluster behind this one. Only its hash may leave the node. Fails as {@link #answer}, and
   * as UNAVAILABLE if such a cluster has no tag.
   */
  default Future<String> state(RelayedList request, @Nullable String caller, Reach reach) {
    return Future.failedFuture(ApiException.unavailable("this cluster has no tag; query the rows"));
  }

  /** Lists stations for a peer. TOKEN_CONFLICT and {@code reach} are as in {@link #answer}. */
  Future<Listed<NodeApi.StationInfo>> stations(
      RelayedList request, @Nullable String caller, Reach reach);

  /** Lists days for a peer. TOKEN_CONFLICT and {@code reach} are as in {@link #answer}. */
  Future<Listed<Map.Entry<Day, DayEntry>>> days(
      RelayedList request, @Nullable String caller, Reach reach);

  /** Finds an object for a peer and reads its blocks. TOKEN_CONFLICT is as in {@link #answer}. */
  Future<FoundObject> object(RelayedObject request, @Nullable String caller, long deadlineNanos);

  /**
   * The result of an object lookup.
   *
   * @param blocks null if the object was not found
   * @param peers in that case, the outcomes of the queried peers
   */
  record FoundObject(ObjectApi.@Nullable Blocks blocks, List<PeerOutcome> peers) {}

  /** Lists objects for a peer. TOKEN_CONFLICT is as in {@link #answer}. */
  Future<ObjectApi.Listing> objects(
      RelayedObjects request, @Nullable String caller, long deadlineNanos);

  /**
   * Stores rows that a peer pushes, preserving their origins. Fails as UNAVAILABLE if their commit
   * times are ahead of this node's clock.
   *
   * @param from the pushing cluster
   * @param rows in any order; the commits of their origins are not known yet
   * @param sharing their sharing policies
   */
  Future<Taken> take(String from, VersionBatch rows, Sharing sharing, @Nullable String caller);

  /**
   * Stores the records and rules of stations that a peer pushes. Blocks.
   *
   * @return false if this cluster cannot store edits
   */
  default boolean takeEdits(String from, List<Edit> edits, Sharing sharing) {
    return false;
  }

  /** The edits that another cluster has made since a time, for that cluster. */
  default Future<List<Edit>> editsOf(String author, long sinceMicros) {
    return Future.succeededFuture(List.of());
  }

  /** The sharing policies of replicated rows. */
  PassedPolicies policies();

  /** The deletions that push and pull replicate. */
  default PeerDeletions deletions() {
    return PeerDeletions.NONE;
  }

  /**
   * Returns the last commit of this cluster and of each cluster behind it that can be confirmed
   * now, by cluster name.
   */
  default Future<Map<String, Long>> confirm(RelayedList request) {
    return Future.succeededFuture(Map.of());
  }

  /** Exchanges the sharing policies of replicated rows. */
  interface PassedPolicies {
    /** Returns the policies to send along with rows that are replicated to a peer. */
    Sharing toldTo(String peer);

    /** The networks that policies withhold from a current or future peer. */
    default SortedSet<String> forbiddenTo(String peer) {
      return toldTo(peer).denied(List.of(peer));
    }

    /**
     * Records the policies of rows that a peer has already replicated here. Blocks; fails as
     * FORBIDDEN.
     *
     * @param networks those that the policies cover; ignored unless the peer has sent rows of them
     * @return all networks of which the peer has sent rows
     */
    SortedSet<String> keep(
        String from, Collection<String> networks, Sharing allowed, @Nullable String caller);
  }

  /**
   * Serves a peer's pull.
   *
   * @param to the pulling cluster
   * @param at its replication cursor
   */
  Future<Given> give(
      String to, PassCursor at, Choice choice, @Nullable String caller, PulledCopy copy);

  /**
   * What a pulling cluster says of its copy.
   *
   * @param editsAfter it has the edits up to this commit; empty if it cannot store edits
   * @param keptUnread the networks whose private parts none of its readers would get
   * @param withoutRows networks of which it stores no rows
   */
  record PulledCopy(OptionalLong editsAfter, Set<String> keptUnread, Set<String> withoutRows) {}

  /** A sentence for each copy at a partner that holds private parts without the grant. */
  default List<String> privateCopies() {
    return List.of();
  }

  /** The rows of one replication round. Confined to one context. */
  interface Given {
    /** Last commit of the round; below the cursor if this cluster has lost commits. */
    long round();

    /** The edits that precede the rows. */
    default List<Edit> edits() {
      return List.of();
    }

    /** For a puller that cannot store edits, the days with rules or renames. */
    default List<DaysPart> gaps() {
      return List.of();
    }

    /** The networks of which the copy must show only present values; grows with the rows. */
    default Set<String> presentOnly() {
      return Set.of();
    }

    /** Returns the next part, encoded on a worker thread; null at the end. One call at a time. */
    <T> Future<@Nullable T> next(Function<GivenPart, T> encode);

    /** Idempotent. */
    void close();
  }

  /**
   * A part of a replication round.
   *
   * @param rows null to mark that this day and all earlier ones are complete
   */
  record GivenPart(int epochDay, @Nullable AnswerBatch rows) {}

  /**
   * The acknowledgement of a push.
   *
   * @param commit last commit of this cluster
   */
  record Taken(long stored, long unchanged, long corrected, long commit) {}

  /**
   * Subscribes to this cluster's digest. The listener is called at once, after every change, and
   * otherwise twice a second, or rarely while the subscriber sends no requests. {@code end}
   * receives the failure when this node can no longer publish it.
   *
   * @param subscriber name of the subscribing cluster
   */
  Subscription digests(String subscriber, Consumer<Told> listener, Consumer<Throwable> end);

  /**
   * A digest update.
   *
   * @param version last commit of this cluster
   * @param ageMillis time since the confirmation of that version was requested
   * @param digest valid at that version, unless it names an earlier one; null if none is available
   * @param beyond the digest that the subscriber may forward to third parties, if that is more
   *     restricted; otherwise null
   * @param reachable the clusters to which this one forwards queries, except the subscriber
   * @param copied the rows replicated to the subscriber; null for none
   * @param networks the networks to announce to the subscriber
   * @param quiet the clusters, this one included, whose digests arrive by a quiet stream
   */
  record Told(
      long version,
      long ageMillis,
      @Nullable Digest digest,
      @Nullable Digest beyond,
      List<Reachable> reachable,
      @Nullable Copied copied,
      List<AnnouncedNetwork> networks,
      Set<String> quiet) {
    public Told {}

    /** Without an announcement. */
    public Told(
        long version,
        long ageMillis,
        @Nullable Digest digest,
        @Nullable Digest beyond,
        List<Reachable> reachable,
        @Nullable Copied copied) {
      this(version, ageMillis, digest, beyond, reachable, copied, List.of(), Set.of());
    }
  }

  /**
   * The rows of one cluster that are replicated to another.
   *
   * @param commit all chosen rows up to this commit are replicated
   * @param taker identity of the receiver; empty if unknown
   * @param gaps days with deletions, rules or renames that the receiver has not applied
   */
  record Copied(long commit, Choice choice, String taker, List<DaysPart> gaps) {}

  /**
   * A cluster that is reachable through a peer.
   *
   * @param hops distance from the advertising cluster
   * @param ageMillis time since it confirmed that version; -1 for never
   * @param digest as in {@link Told}
   * @param about its identity; null if unknown or unchanged
   */
  record Reachable(
      String cluster,
      int hops,
      long version,
      long ageMillis,
      @Nullable Digest digest,
      @Nullable About about) {}

  /** A handle that cancels a subscription; idempotent. */
  interface Subscription {
    void cancel();
  }

  /**
   * Accepts a reverse tunnel connection. Fails as NOT_FOUND if that cluster is not expected to dial
   * in, and as FORBIDDEN if the caller is another principal.
   *
   * @param cluster the dialling cluster
   * @param node the dialling node
   * @param epoch supersedes that node's connections of lower epochs
   * @param remote receives the bytes for that cluster
   * @return the end that receives the bytes from that cluster
   */
  LinkEnd link(String cluster, String node, long epoch, @Nullable String caller, LinkEnd remote);

  /** The peers as seen by this node, in configuration order. */
  List<PeerState> peers();

  /** Client requests since this node started, by the peer that they needed; "" for none. */
  default Map<String, Long> routedRequests() {
    return Map.of();
  }

  /**
   * The status of a peer.
   *
   * @param endpoints each as host:port
   * @param endpoint the one in use; empty for none
   * @param current whether its digest is fresh enough for queries to skip the peer
   * @param trouble the last error; empty for none
   * @param lastContactMillis time since the last contact; -1 for never
   * @param digest the last one received; null for none
   * @param dial "in" if it opens a reverse tunnel to this cluster, "out" for the opposite
   * @param links open tunnel connections
   * @param added whether it was added at run time rather than in the configuration
   * @param counts since the node started
   * @param push replication to it; null for none
   * @param pull replication from it; null for none
   * @param overflow overflow puts to it; null if it has none and is no overflow target
   */
  record PeerState(
      String cluster,
      List<String> endpoints,
      String endpoint,
      boolean current,
      String trouble,
      long lastContactMillis,
      @Nullable Digest digest,
      String dial,
      int links,
      boolean added,
      Counts counts,
      Seen seen,
      @Nullable Passed push,
      @Nullable Passed pull,
      @Nullable Overflowing overflow,
      boolean hasRemovedThisCluster) {
    /** Whether operators see it as current: a quiet stream is no fault. */
    public boolean isInOrder() {
      return current || seen.inOrder();
    }
  }

  /**
   * The health of a peer.
   *
   * @param paused whether its circuit breaker is open
   * @param confirmedMillis time since it confirmed its digest; -1 for never
   * @param clockAheadMillis its clock minus this node's
   * @param behind the clusters to which it forwards queries
   * @param quiet those of it and the clusters behind it that are up, and have a quiet stream
   * @param inOrder whether the digest of each of them is fresh, or is stale only for that reason
   */
  record Seen(
      boolean paused,
      long confirmedMillis,
      long clockAheadMillis,
      List<Reachable> behind,
      Set<String> quiet,
      boolean inOrder) {
    public Seen {}
  }

  /**
   * The progress of a push or pull.
   *
   * @param commit replication is complete up to this commit
   * @param behind replication lag in commits
   * @param rows rows replicated since this node became leader
   * @param news those of them that were new to the receiver
   * @param trouble why it is stalled or incomplete; empty if it is not
   */
  record Passed(long commit, long behind, long rows, long news, String trouble) {}

  /**
   * The puts that a peer stored because this cluster was full.
   *
   * @param on whether it is still an overflow target
   * @param puts since this node started
   * @param rows of those puts
   * @param where the days and networks of its overflow rows, as committed to the catalogue
   * @param trouble why it rejected the last put; empty if it accepted it
   */
  record Overflowing(boolean on, long puts, long rows, NotedDays where, String trouble) {}

  /**
   * Query counters of a peer.
   *
   * @param asked sent
   * @param avoided skipped because of its digest
   * @param inVain completed without rows: false positives of its digest
   * @param failed with no response or an incomplete one
   * @param rows rows received
   * @param repeated retries after a broken call
   * @param hedged hedged requests to a second endpoint
   */
  record Counts(
      long asked, long avoided, long inVain, long failed, long rows, long repeated, long hedged) {}

  /** What the peers last announced, including those that are down. */
  default List<AnnouncedNetwork> announced() {
    return List.of();
  }

  /** What each peer and each cluster behind one is known to hold, also while it is down. */
  default List<KnownHoldings> holdings() {
    return List.of();
  }

  /** By peer, what it listed last. Each value is the same instance until it changes. */
  default Map<String, ListedSettings> listedSettings() {
    return Map.of();
  }

  /** By network, the warning for each copy that is no longer updated; empty for a deleted one. */
  default Map<String, String> frozenCopies() {
    return Map.of();
  }

  /** The renames that the owners of other clusters' networks have announced. */
  default OwnerRenames ownerRenames() {
    return OwnerRenames.NONE;
  }

  /** The clusters that subscribe to this node's digests. */
  default Set<String> subscribers() {
    return Set.of();
  }
}
