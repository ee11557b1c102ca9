package org.mesohub.federation.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Counts;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Seen;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.Listed;
import org.mesohub.api.ListedSettings;
import org.mesohub.api.NodeApi;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.api.routing.Hedging;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.PeerView.Behind;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Silence;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.observation.Day;
import org.mesohub.observation.QualifiedName;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Breaker;

/** Tracks the state and request statistics of a peer cluster. Thread-safe. */
public final class PeerTracker {
  /** Maximum concurrent queries to one peer. */
  static final int QUERIES_MAX = 64;

  /** Maximum concurrent queries to a legacy peer, whose rows are sorted in memory. */
  private static final int LEGACY_QUERIES_MAX = 4;

  /** Maximum concurrent object downloads and listings from one peer; readers may be slow. */
  static final int STREAMS_MAX = 16;

  /** Number of consecutive failures that open the circuit. */
  private static final int FAILURES_MAX = 3;

  /** A peer that responds to none of its waiting callers for this long is considered hung. */
  private static final long HUNG_NANOS = 2_000_000_000L;

  /** A peer is down after three missed heartbeats, shortly before its digest becomes stale. */
  public static final Duration SILENCE_MAX = Duration.ofMillis(1_600);

  /** The same for a quiet stream, whose heartbeat may have to be retransmitted. */
  private static final Duration QUIET_SILENCE_MAX = HeartbeatPace.QUIET_INTERVAL.plusSeconds(10);

  private static final long PAUSE_MIN_NANOS = 1_000_000_000L;
  private static final long PAUSE_MAX_NANOS = 30_000_000_000L;

  private final FederationSettings.Peer peer;
  private final IntSupplier tunnelCount;
  private final Breaker breaker = new Breaker(FAILURES_MAX, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger streams = new AtomicInteger();
  private final AtomicLong queries = new AtomicLong();
  private final AtomicLong skipped = new AtomicLong();
  private final AtomicLong falsePositives = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private final PeerIdentityLog identityLog = new PeerIdentityLog();
  private volatile @Nullable About about;
  private volatile List<AnnouncedNetwork> announced = List.of();
  private volatile @Nullable Digest transitDigest;
  private final AtomicLong retries = new AtomicLong();
  private final AtomicLong outagesBypassed = new AtomicLong();
  private final AtomicLong hedged = new AtomicLong();
  private final AtomicLong connects = new AtomicLong();
  private final Hedging hedging = new Hedging();
  private volatile Supplier<List<DaysPart>> pushGaps = List::of;
  private volatile Supplier<@Nullable Copied> pullMirror = () -> null;
  private volatile @Nullable Copied copied;
  private volatile Supplier<LinkNames> names;
  private volatile @Nullable PendingRenames pendingRenames;
  private volatile PeerView view;
  private volatile Set<String> former = Set.of();
  private volatile Supplier<Set<String>> currentFormer = Set::of;
  private volatile String endpoint = "";
  private volatile String lastError = "not connected yet";
  private volatile boolean hasRemovedThisCluster;
  private final WarningThrottle warnings = new WarningThrottle();
  private final long createdNanos = System.nanoTime();
  private volatile long lastContactNanos = createdNanos;
  private volatile boolean unresponsive;

  /** Those of the peer and the clusters behind it whose digests arrive by a quiet stream. */
  private volatile Set<String> quiet = Set.of();

  /** Until then, a stale digest does not show that a cluster behind the peer is down. */
  private long laggingUntilNanos = createdNanos;

  private final CompletableFuture<Boolean> firstContact =
      new CompletableFuture<Boolean>()
          .completeOnTimeout(false, SILENCE_MAX.toNanos(), TimeUnit.NANOSECONDS);
  private volatile PeerHoldings remembered = PeerHoldings.UNKNOWN;
  private volatile List<NodeApi.StationInfo> stations = List.of();
  private volatile ListedSettings listedSettings = ListedSettings.NONE;
  private volatile boolean contacted;
  private volatile boolean negotiated;
  private volatile boolean incompatible;

  private final Silence silence = new Silence();

  private volatile Supplier<@Nullable Passed> push = () -> null;
  private volatile Supplier<String> receiverIdentity = () -> "";
  private volatile Supplier<@Nullable Passed> pull = () -> null;
  private volatile @Nullable OverflowTarget overflow;
  private volatile Supplier<@Nullable Overflowing> overflowed = () -> null;

  /**
   * @param tunnelCount supplies the number of open reverse tunnel connections
   */
  public PeerTracker(FederationSettings.Peer peer, IntSupplier tunnelCount) {
    this.peer = peer;
    this.tunnelCount = tunnelCount;
    this.names = () -> LinkNames.of(peer.cluster(), peer.joint());
    this.view = new PeerView(peer.cluster(), null, 0, 0);
  }

  /** The peer's digest that may be advertised to third clusters; null if none has arrived. */
  public @Nullable Digest transitDigest() {
    Digest restricted = transitDigest;
    return restricted == null ? view.digest() : restricted;
  }

  /** The current translation of network names on the link to the peer. */
  public LinkNames names() {
    return names.get();
  }

  /** As {@link #names()}, for a request that has chosen its routes. */
  public LinkNames names(Routes routes) {
    return names().using(routes.of(cluster()));
  }

  public void registerNames(Supplier<LinkNames> current) {
    names = current;
  }

  /** Registers the former names of own networks, which change the names of the peer's. */
  public void registerFormer(Supplier<Set<String>> current) {
    if (peer.joint() == null) {
      former = current.get();
      currentFormer = current;
    }
  }

  public void registerRenames(PendingRenames pending) {
    pendingRenames = pending;
  }

  /** See {@link PendingRenames#concerns}. */
  public boolean awaitsRename(String network, long commit) {
    PendingRenames pending = pendingRenames;
    return pending != null && pending.concerns(this, network, commit);
  }

  /** Whether any announced network {@link #awaitsRename(String, long) awaits a rename}. */
  public boolean awaitsRename(long commit) {
    PendingRenames pending = pendingRenames;
    return pending != null && pending.concernsAny(this, commit);
  }

  Set<String> former() {
    return former;
  }

  /** After a rename, nothing is known of the peer until a new tracker replaces this one. */
  private boolean isOutdated() {
    return !former.equals(currentFormer.get());
  }

  public PeerIdentityLog identityLog() {
    return identityLog;
  }

  /** Records whether the peer's digest stream has found a common protocol. */
  public void onNegotiation(boolean succeeded) {
    negotiated |= succeeded;
    incompatible = !succeeded;
  }

  /** Whether the last negotiation found no common protocol, so that no calls are exchanged. */
  public boolean isIncompatible() {
    return incompatible;
  }

  /** Whether the peer speaks the 2018 contract, which has no digests, edits or questions. */
  public boolean isLegacy() {
    return peer.dial() == Dial.CONTRACT;
  }

  /** The identity that the peer last announced; null before the first announcement. */
  public @Nullable About about() {
    return about;
  }

  /** The networks that the peer last announced. */
  public List<AnnouncedNetwork> announced() {
    return announced;
  }

  /** Whether an announced network has one owner, by which its name is qualified. */
  boolean isForeign(AnnouncedNetwork one) {
    Set<String> joint = peer.joint();
    return QualifiedName.isQualified(one.network())
        && !(joint == null ? one.grants().contains(Grant.JOINT) : joint.contains(one.network()));
  }

  public void onAnnouncement(List<AnnouncedNetwork> networks) {
    announced = networks;
  }

  public void onIdentity(About announced, String address, long nowNanos) {
    about = announced;
    identityLog.recordIdentity(announced, address, nowNanos);
  }

  /**
   * Registers the status suppliers of push replication to the peer.
   *
   * @param identity supplies the identity of the peer incarnation to which the status refers
   */
  public void registerPush(
      Supplier<@Nullable Passed> state, Supplier<String> identity, Supplier<List<DaysPart>> gaps) {
    pushGaps = gaps;
    push = state;
    receiverIdentity = identity;
  }

  public void registerPull(Supplier<@Nullable Passed> state, Supplier<@Nullable Copied> mirror) {
    pullMirror = mirror;
    pull = state;
  }

  /**
   * Registers the peer's overflow target, which is null if overflow to it is disabled.
   *
   * @param state supplies the status of current and past overflow, or null if there is none
   */
  public void registerOverflow(
      @Nullable OverflowTarget target, Supplier<@Nullable Overflowing> state) {
    overflow = target;
    overflowed = state;
  }

  /** The target that redirects puts to the peer; null if overflow to it is disabled. */
  public @Nullable OverflowTarget overflow() {
    return overflow;
  }

  public FederationSettings.Peer peer() {
    return peer;
  }

  /** Whether this cluster copies every network of the peer, and so has their station records. */
  public boolean isCopiedWhole() {
    return Stream.of(copied, pullMirror.get())
        .anyMatch(mirror -> mirror != null && mirror.choice().networks().isEmpty());
  }

  /** Whether a hub's response can replace the peer's own. A partner shares by route. */
  public boolean isSameByAnyRoute() {
    return peer.joint() == null;
  }

  public String cluster() {
    return peer.cluster();
  }

  public PeerView view() {
    return isOutdated() ? new PeerView(peer.cluster(), null, 0, 0) : view;
  }

  /** The part of the view that a request reads by this link. */
  public PeerView view(Routes routes) {
    PeerView all = view();
    Set<String> refused = routes.of(cluster()).refused();
    PeerView reached = all.behind().isEmpty() ? all : all.without(names(routes).excluded());
    return refused.isEmpty() ? reached : reached.withoutNetworks(new TreeSet<>(refused));
  }

  public Breaker breaker() {
    return breaker;
  }

  /**
   * Applies a digest update from the peer.
   *
   * @param quietClusters see {@link #quiet}
   * @param confirmedNanos when the peer confirmed the update's version, on this node's clock
   */
  public synchronized void onDigest(
      Told update, Set<String> quietClusters, long confirmedNanos, long nowNanos) {
    transitDigest = update.beyond();

    copied = accepted(update.copied());
    var downstream = new ArrayList<Behind>();
    var identities = new HashMap<String, About>();
    for (Reachable other : update.reachable()) {
      About announced = other.about();
      if (announced != null) {
        identities.put(other.cluster(), announced);
      }
      downstream.add(
          new Behind(
              other.hops(),
              new PeerView(
                  other.cluster(),
                  other.ageMillis() < 0 ? null : other.digest(),
                  other.version(),
                  confirmedNanos - 1_000_000 * other.ageMillis())));
    }
    view =
        new PeerView(
            peer.cluster(),
            update.digest(),
            update.version(),
            confirmedNanos,
            List.copyOf(downstream));
    remembered = remembered.with(view);
    identityLog.downstream(
        update.reachable().stream().map(Reachable::cluster).toList(), identities);
    markHealthy(nowNanos);
    quiet = Set.copyOf(quietClusters); // after the contact, which a stream in use needs
  }

  /**
   * Of what a partner reports as pushed, only joint networks are stored under their local names.
   */
  private @Nullable Copied accepted(@Nullable Copied pushed) {
    Set<String> joint = peer.joint();
    if (pushed == null || joint == null) {
      return pushed;
    }
    Choice choice = pushed.choice().within(joint);
    return choice == null
        ? null
        : new Copied(pushed.commit(), choice, pushed.taker(), pushed.gaps());
  }

  private synchronized void markHealthy(long nowNanos) {
    lastContactNanos = nowNanos;
    contacted = true;
    lastError = "";
    hasRemovedThisCluster = false;
    unresponsive = false;
    firstContact.complete(true);
  }

  /**
   * Records that the peer has responded to a read barrier.
   *
   * @param lagging whether a cluster behind it is up, but has a stale digest
   */
  public synchronized void onConfirmed(boolean lagging) {
    if (lagging) {
      laggingUntilNanos = System.nanoTime() + PeerView.CONFIRMED_NANOS;
    }
    lastContactNanos = System.nanoTime();
    unresponsive = false;
  }

  /**
   * Records that a read barrier got no response. The peer is down unless it was heard meanwhile.
   */
  public synchronized void onUnconfirmed(long sentNanos) {
    unresponsive |= isSilentSince(sentNanos);
  }

  boolean isSilentSince(long nanos) {
    return lastContactNanos - nanos < 0;
  }

  /** Whether the peer is stopped, hung or unreachable, or refuses this cluster. */
  public boolean isDown() {
    Duration allowed = quiet.contains(cluster()) ? QUIET_SILENCE_MAX : SILENCE_MAX;
    return unresponsive
        || breaker.isOpen()
        || (!isLegacy() && System.nanoTime() - lastContactNanos >= allowed.toNanos());
  }

  /**
   * Those of the peer and the clusters behind it that are up, and whose digests are stale between
   * the heartbeats of a quiet stream. A read barrier makes them fresh.
   */
  public Set<String> quiet() {
    Set<String> clusters = quiet;
    return isDown() ? Set.of() : clusters;
  }

  /** Whether the peer is up, and its own stream is quiet. */
  public boolean isQuiet() {
    return quiet().contains(cluster());
  }

  /** Whether the digest of the peer or of one cluster behind it is fresh or quiet. */
  public boolean isInOrder(PeerView one, long nowNanos) {
    return one.of(one.peer()).isCurrent(nowNanos) || quiet().contains(one.peer());
  }

  /** Completes when it is known whether restored holdings stand in for the peer. */
  public CompletableFuture<Boolean> firstContact() {
    return remembered.clusters().isEmpty()
        ? CompletableFuture.completedFuture(false)
        : firstContact;
  }

  /** False if a selection has only networks that cannot arrive from the peer, whatever it holds. */
  public boolean mayContribute(Selection selection) {
    Set<String> networks = selection.namedNetworks();
    LinkNames link = names().unrouted();
    return networks.isEmpty() || networks.stream().anyMatch(one -> link.toRemote(one) != null);
  }

  public PeerHoldings remembered() {
    return isOutdated() ? PeerHoldings.UNKNOWN : remembered;
  }

  /** The last station list of the peer and the clusters behind it; empty if it is too large. */
  public List<NodeApi.StationInfo> stations() {
    return stations;
  }

  public ListedSettings listedSettings() {
    return listedSettings;
  }

  /** Takes the settings of a station list; one call at a time, in time proportional to the list. */
  public void rememberSettings(Listed<NodeApi.StationInfo> list) {
    listedSettings = listedSettings.with(list);
  }

  public synchronized void onListed(PeerHoldings listed, List<NodeApi.StationInfo> list) {
    remembered = listed.with(view);
    stations = list;
  }

  synchronized void restore(
      PeerHoldings stored, List<AnnouncedNetwork> announcement, ListedSettings settings) {
    remembered = stored.with(view);
    listedSettings = settings;
    if (!negotiated) { // no heartbeat has arrived
      announced = announcement;
    }
  }

  /** What the peer and each cluster behind it are known to hold, and whether they are down. */
  public synchronized List<KnownHoldings> holdings() {
    var all = new ArrayList<KnownHoldings>();
    remembered()
        .with(view())
        .clusters()
        .forEach((name, cluster) -> {
          var ids = new HashMap<>(remembered.stations());
          ids.keySet().retainAll(cluster.known());
          all.add(
              new KnownHoldings(
                  name,
                  cluster(),
                  cluster.hops(),
                  cluster.networks(),
                  ids,
                  remembered.formerIds(),
                  silentMillis(name)));
        });
    return all;
  }

  /** The part of the holdings that a request reads by this link. */
  public List<KnownHoldings> holdings(Routes routes) {
    Set<String> excluded = names(routes).excluded();
    return holdings().stream()
        .filter(held -> !excluded.contains(held.cluster()))
        .map(held -> held.without(routes.of(cluster()).refused()))
        .toList();
  }

  private long silentMillis(String cluster) {
    long now = System.nanoTime();
    if (isDown() || !contacted || cluster.equals(cluster())) {
      return isDown() ? (now - lastContactNanos) / 1_000_000 : -1;
    }
    if (now - laggingUntilNanos < 0 || quiet.contains(cluster)) {
      return -1;
    }
    PeerView behind = view.of(cluster);
    if (behind.digest() == null) {
      return (now - createdNanos) / 1_000_000;
    }
    long age = now - behind.confirmedNanos();
    return age > PeerView.CONFIRMED_NANOS ? age / 1_000_000 : -1;
  }

  /**
   * Whether the peer's digest stream is open. If not, the peer may have restarted with other
   * policies, which changes what it shares without changing its version.
   */
  public boolean isStreaming() {
    return lastError.isEmpty();
  }

  /** The push or pull by which this cluster has the peer's rows up to a version; null: neither. */
  public @Nullable Copied mirrored(long version) {
    if (!isStreaming()) {
      return null;
    }
    Copied pushed = copied;
    if (pushed != null && pushed.commit() >= version) {
      return pushed;
    }
    Copied pulled = pullMirror.get();
    return pulled != null && pulled.commit() >= version ? pulled : null;
  }

  /** Marks an unconfirmed digest stale, so that it rules nothing out until the next update. */
  public void markDigestStale() {
    markDigestsStale(cluster()::equals);
  }

  /** As {@link #markDigestStale}, for any of the peer and the clusters behind it. */
  public synchronized void markDigestsStale(Predicate<String> clusters) {
    view = view.expired(clusters, System.nanoTime());
    quiet = quiet.stream().filter(clusters.negate()).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether a day has rows that match the push filter and that the peer has not acknowledged. */
  public boolean hasUnpushedRows(Day day, DayEntry rows) {
    Copied progress = pushProgress();
    return progress != null
        && rows.version() > progress.commit()
        && progress.choice().has(day.epochDay(), rows.networks());
  }

  /** The progress of push replication as this node knows it; null if nothing is pushed. */
  public @Nullable Copied pushProgress() {
    Choice choice = peer.push();
    Passed reached = choice == null ? null : push.get();
    return choice == null || reached == null
        ? null
        : new Copied(reached.commit(), choice, receiverIdentity.get(), pushGaps.get());
  }

  /** Records that the peer is connected at an endpoint; returns whether to log that. */
  public synchronized boolean connected(String address) {
    if (endpoint.isEmpty()) {
      connects.incrementAndGet();
    }
    endpoint = address;
    return warnings.onRecovery();
  }

  /** Records a successful health check of a legacy peer, which publishes no digest. */
  public void alive(String address, long nowNanos) {
    connected(address);
    markHealthy(nowNanos);
  }

  /** Records that a read which could use this peer skipped a cluster by its last known holdings. */
  public void onOutageBypassed() {
    outagesBypassed.incrementAndGet();
  }

  public long outagesBypassed() {
    return outagesBypassed.get();
  }

  /** How often the digest stream has begun, as it does whenever the peer's policies change. */
  public long connects() {
    return connects.get();
  }

  /** The last error of the digest stream or health check; empty while the peer is healthy. */
  public String lastError() {
    return lastError;
  }

  /** Drops what a partner has last granted, because it has ended the partnership. */
  public void onRemoval() {
    hasRemovedThisCluster = true;
    onAnnouncement(List.of());
  }

  /** Records a connection error; returns whether to log it. Endpoints may fail differently. */
  public synchronized boolean recordError(String failure) {
    String text =
        peer.dial() == Dial.IN && tunnelCount.getAsInt() == 0
            ? "it has no open reverse tunnel: "
                + (peer.link() == null
                    ? "it is expected to dial in"
                    : "it is stopped, cannot reach this node, or has removed this cluster")
            : identityLog.isCloned() ? PeerIdentityLog.CLONED : failure;
    endpoint = "";
    lastError = text;
    unresponsive = true;
    firstContact.complete(false);

    return warnings.onError(text, System.nanoTime());
  }

  /** Acquires a query slot if one is free; {@link #endQuery} or {@link #releaseQuery} frees it. */
  public boolean tryAcquireQuery() {
    int limit = isLegacy() ? LEGACY_QUERIES_MAX : QUERIES_MAX;
    if (running.incrementAndGet() > limit) {
      running.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Records that a caller waits for a response; must be paired with {@link #endWait}. */
  public void beginWait() {
    silence.waits(System.nanoTime());
  }

  public void endWait() {
    silence.waited();
  }

  /** Records progress of any query, which shows that the peer is not hung. */
  public void onResponse() {
    silence.broken(System.nanoTime());
  }

  /**
   * Opens the circuit if the peer is hung; called after a timeout or when no slot is free. Legacy
   * peers are exempt because they are slow: only their failed calls count.
   */
  public void tripIfHung() {
    long now = System.nanoTime();
    if (!isLegacy() && silence.nanos(now) >= HUNG_NANOS) {
      breaker.trip(now);
    }
  }

  /** Acquires a slot for an object stream if one is free; {@link #releaseStream} frees it. */
  public boolean tryAcquireStream() {
    if (streams.incrementAndGet() > STREAMS_MAX) {
      streams.decrementAndGet();
      return false;
    }
    return true;
  }

  public void releaseStream() {
    streams.decrementAndGet();
  }

  /** Whether no query or object stream is in flight. */
  public boolean isIdle() {
    return running.get() == 0 && streams.get() == 0;
  }

  public void countQuery() {
    queries.incrementAndGet();
  }

  /** Releases a query slot without updating the statistics, in place of {@link #endQuery}. */
  public void releaseQuery() {
    running.decrementAndGet();
  }

  public void endQuery(long rowsReceived, boolean complete) {
    running.decrementAndGet();
    rows.addAndGet(rowsReceived);
    if (!complete) {
      failed.incrementAndGet();
    } else if (rowsReceived == 0) {
      falsePositives.incrementAndGet();
    }
  }

  public Hedging hedging() {
    return hedging;
  }

  public void countRetry() {
    retries.incrementAndGet();
  }

  public void countHedge() {
    hedged.incrementAndGet();
  }

  public void countSkipped() {
    skipped.incrementAndGet();
  }

  public PeerState state(long nowNanos) {
    PeerView current = view;
    return new PeerState(
        peer.cluster(),
        peer.endpoints().stream().map(Object::toString).toList(),
        endpoint,
        current.isCurrent(nowNanos),
        lastError,
        contacted ? (nowNanos - lastContactNanos) / 1_000_000 : -1,
        current.digest(),
        peer.dial().word(),
        tunnelCount.getAsInt(),
        peer.added(),
        new Counts(
            queries.get(),
            skipped.get(),
            falsePositives.get(),
            failed.get(),
            rows.get(),
            retries.get(),
            hedged.get()),
        seen(current, nowNanos),
        push.get(),
        pull.get(),
        overflowed.get(),
        hasRemovedThisCluster);
  }

  private Seen seen(PeerView current, long nowNanos) {
    return new Seen(
        breaker.isOpen(),
        current.digest() == null ? -1 : (nowNanos - current.confirmedNanos()) / 1_000_000,
        identityLog.clockAheadMicros() / 1_000,
        current.behind().stream()
            .map(other ->
                new Reachable(
                    other.view().peer(),
                    other.hops(),
                    other.view().version(),
                    other.view().digest() == null
                        ? -1
                        : (nowNanos - other.view().confirmedNanos()) / 1_000_000,
                    other.view().digest(),
                    null))
            .toList(),
        quiet(),
        isInOrder(current, nowNanos)
            && current.behind().stream().allMatch(other -> isInOrder(other.view(), nowNanos)));
  }
}
