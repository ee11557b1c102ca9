package org.mesohub.federation.digest;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Subscription;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.RenamedFilter;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Publishes digests of this cluster's holdings to other clusters. Changes are batched briefly, and
 * everything published has been confirmed by a quorum. Confined to one event loop, except for
 * {@link #filter}.
 */
public final class DigestPublisher {
  /** Interval of polling the catalogue; changes within it are published together. */
  static final long POLL_MS = 50;

  private final Vertx vertx;
  private final Supplier<String> name;
  private String cluster;
  private final Supplier<CatalogueState> applied;
  private final Supplier<Future<CatalogueState>> confirmed;
  private final LongSupplier clockMicros;
  private long firstGeneration;
  private final Supplier<AccessRules> sharing;

  /** The digests by what their readers may read. The full one is also used locally. */
  private final Map<NetworkAccess, LocalDigest> holdings = new HashMap<>();

  /** Downstream digests as subscribers get them, by the instance of the original filter. */
  private final Map<DayFilter, Map<NetworkAccess, Digest>> narrowed =
      Caffeine.newBuilder()
          .weakKeys()
          .executor(Runnable::run)
          .<DayFilter, Map<NetworkAccess, Digest>>build()
          .asMap();

  private final List<Listener> listeners = new ArrayList<>();
  private final Downstream downstream;
  private boolean confirming;
  private long downstreamState;

  /** Sequence number of the current or last quorum confirmation. */
  private long round;

  private boolean started;

  /** Runs only while there are listeners. */
  private long timer = -1;

  private volatile Set<String> subscribers = Set.of();
  private AccessRules appliedPolicy;
  private volatile @Nullable Digest last;

  /** The clusters to which this one forwards queries. */
  interface Downstream {
    /** The routes to advertise to a subscriber, with their digests where known. */
    List<Reachable> at(String subscriber, long nowNanos);

    /** The networks to announce to a subscriber, from those that are held here and its routes. */
    default List<AnnouncedNetwork> offered(
        String subscriber, CatalogueState state, Set<String> held, List<Reachable> routes) {
      return List.of();
    }

    /** Whether a subscriber pulls without naming networks. */
    default boolean mirrorsAll(String subscriber) {
      return false;
    }

    /** Whether a subscriber pulls, and so needs to learn of each commit. */
    default boolean pulls(String subscriber) {
      return false;
    }

    /** A number that changes when the filter, the networks or the health of a route does. */
    default long state() {
      return 0;
    }

    /** The clusters that are up, and whose digests arrive here by a quiet stream. */
    default Set<String> quiet() {
      return Set.of();
    }

    /** Called while a subscriber needs fresh digests of its routes. */
    default void keepFresh(String subscriber) {}

    /** The progress of push replication to a subscriber; null if nothing is pushed to it. */
    default @Nullable Copied copied(String subscriber) {
      return null;
    }
  }

  private static final class Listener implements Subscription {
    final Consumer<Told> onUpdate;
    final Consumer<Throwable> onEnd;
    final String subscriber;
    NetworkAccess access;
    NetworkAccess ofThirdParties;

    long version = -1;
    Map<String, Long> downstreamVersions = Map.of();
    final HeartbeatPace pace;
    @Nullable Told sent;
    boolean cancelled;

    Listener(
        String subscriber,
        HeartbeatPace pace,
        AccessRules shares,
        Consumer<Told> onUpdate,
        Consumer<Throwable> onEnd) {
      this.subscriber = subscriber;
      this.pace = pace;
      this.access = shares.to(subscriber);
      this.ofThirdParties = shares.beyond(subscriber);
      this.onUpdate = onUpdate;
      this.onEnd = onEnd;
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  /**
   * @param applied supplies the catalogue state that this node has applied
   * @param confirmed the catalogue with everything that was acknowledged before the call
   * @param firstGeneration must exceed every filter generation that this cluster has published
   * @param sharing supplies the current access policy
   * @param downstream the clusters to which this one forwards queries
   */
  public DigestPublisher(
      Vertx vertx,
      Supplier<String> name,
      Supplier<CatalogueState> applied,
      Supplier<Future<CatalogueState>> confirmed,
      LongSupplier clockMicros,
      long firstGeneration,
      Supplier<AccessRules> sharing,
      Downstream downstream) {
    this.downstream = downstream;
    this.vertx = vertx;
    this.name = name;
    this.cluster = name.get();
    this.applied = applied;
    this.confirmed = confirmed;
    this.clockMicros = clockMicros;
    this.firstGeneration = firstGeneration;
    this.sharing = sharing;
    this.appliedPolicy = sharing.get();
  }

  public void start() {
    started = true;
    updateTimer();
  }

  private void updateTimer() {
    if (!started || listeners.isEmpty()) {
      vertx.cancelTimer(timer);
      timer = -1;
    } else if (timer < 0) {
      timer = vertx.setPeriodic(POLL_MS, tick -> poll());
    }
  }

  /** The local filter, for query planning; null if there is none as recent as {@code version}. */
  public @Nullable DayFilter filter(long version) {
    Digest digest = last;
    return digest != null && digest.version() >= version ? digest.filter() : null;
  }

  /**
   * @param quietAfter see {@link HeartbeatPace}
   */
  Subscription listen(
      String subscriber, Duration quietAfter, Consumer<Told> onUpdate, Consumer<Throwable> onEnd) {
    applyName();
    var pace = new HeartbeatPace(quietAfter, System.nanoTime());
    var listener = new Listener(subscriber, pace, applyShares(), onUpdate, onEnd);
    listeners.add(listener);
    downstream.keepFresh(subscriber);
    poll();
    return listener;
  }

  public void endQuiet() {
    long nanos = System.nanoTime();
    listeners.forEach(listener -> listener.pace.onRequest(nanos));
  }

  /** Records a request of a cluster, which ends the quiet of its streams. */
  public void onRequest(String subscriber) {
    long nanos = System.nanoTime();
    boolean wasQuiet = false;
    for (Listener listener : listeners) {
      if (listener.subscriber.equals(subscriber)) {
        listener.pace.onRequest(nanos);
        wasQuiet |= listener.pace.isQuiet();
      }
    }
    downstream.keepFresh(subscriber);
    if (wasQuiet) {
      poll();
    }
  }

  /**
   * Subscribes with callbacks that run on the caller's context. Callable from any thread.
   *
   * @param loop the context of this publisher
   */
  public Subscription listenFrom(
      Context caller,
      Context loop,
      String subscriber,
      Duration quietAfter,
      Consumer<Told> onUpdate,
      Consumer<Throwable> onEnd) {
    var cancelled = new AtomicBoolean();
    var inner = new AtomicReference<@Nullable Subscription>();
    loop.runOnContext(begin -> {
      if (!cancelled.get()) {
        inner.set(
            listen(
                subscriber,
                quietAfter,
                update -> caller.runOnContext(v -> onUpdate.accept(update)),
                failure -> caller.runOnContext(v -> onEnd.accept(failure))));
      }
    });
    return () -> {
      cancelled.set(true);
      loop.runOnContext(done -> {
        Subscription started = inner.get();
        if (started != null) {
          started.cancel();
        }
      });
    };
  }

  /**
   * Sends a listener its next update without delay if it lacks one of these versions, by cluster.
   */
  public void flush(String subscriber, Map<String, Long> downstreamVersions) {
    for (Listener listener : listeners) {
      if (listener.subscriber.equals(subscriber)
          && !listener.downstreamVersions.equals(downstreamVersions)) {
        listener.downstreamVersions = downstreamVersions;
        listener.version = -1;
      }
    }
    poll();
  }

  /** Confirms the leadership without delay, which ends even a quiet stream if it is lost. */
  public void flushAll() {
    listeners.forEach(listener -> listener.version = -1);
  }

  /** Whether there is any subscriber. Callable from any thread. */
  public boolean hasListeners() {
    return !subscribers.isEmpty();
  }

  /** Callable from any thread. */
  public Set<String> subscribers() {
    return subscribers;
  }

  /** Brings the subscriptions up to date with the current shares, and returns those. */
  private AccessRules applyShares() {
    AccessRules shares = sharing.get();
    AccessRules before = appliedPolicy;
    appliedPolicy = shares;
    if (shares.equals(before)) {
      return shares;
    }
    var used = new HashSet<>(Set.of(NetworkAccess.ALL));
    for (Listener listener : listeners) {
      NetworkAccess access = shares.to(listener.subscriber);
      // Only a new stream makes a subscriber distrust its mirror.
      if (!listener.cancelled
          && (!access.denied().equals(listener.access.denied())
              || (!access.equals(listener.access) && downstream.mirrorsAll(listener.subscriber)))) {
        listener.cancel();
        listener.onEnd.accept(ApiException.unavailable("policies have changed"));
      }
      listener.access = access;
      listener.ofThirdParties = shares.beyond(listener.subscriber);
      listener.version = -1;
      used.addAll(List.of(access, listener.ofThirdParties));
    }
    holdings.keySet().retainAll(used);
    return shares;
  }

  private void applyName() {
    if (!cluster.equals(name.get())) {
      cluster = name.get();
      holdings.clear();
      firstGeneration = clockMicros.getAsLong();
      end(ApiException.unavailable("this cluster is now named " + cluster));
    }
  }

  private void poll() {
    applyName();
    applyShares();
    listeners.removeIf(listener -> listener.cancelled);
    subscribers = Set.copyOf(listeners.stream().map(listener -> listener.subscriber).toList());
    updateTimer();
    if (listeners.isEmpty() || confirming) {
      return;
    }
    long nanos = System.nanoTime();
    long commit = applied.get().commit();
    long routes = downstream.state();
    if (routes != downstreamState) {
      downstreamState = routes;
      listeners.forEach(listener -> listener.version = -1);
    }
    if (listeners.stream().noneMatch(listener -> isDue(listener, commit, nanos))) {
      return;
    }
    confirming = true;
    long roundNumber = ++round;
    long before = clockMicros.getAsLong();
    Context loop = vertx.getOrCreateContext();
    Future.<Void>succeededFuture()
        .compose(started -> confirmed.get())
        .onComplete(
            state -> loop.runOnContext(v -> onConfirmed(roundNumber, state, before, nanos)));
  }

  /** Publishes a confirmed state, unless {@link #end} has invalidated its round. */
  private void onConfirmed(
      long roundNumber, AsyncResult<CatalogueState> state, long completeToMicros, long sinceNanos) {
    if (roundNumber != round) {
      return;
    }
    if (state.failed()) {
      end(state.cause());
    } else {
      confirming = false;
      publish(state.result(), completeToMicros, sinceNanos);
    }
  }

  /**
   * @param sinceNanos when the confirmation was requested
   */
  private void publish(CatalogueState state, long completeToMicros, long sinceNanos) {
    applyShares();
    last = digest(NetworkAccess.ALL, state, completeToMicros);
    long nanos = System.nanoTime();
    long age = (nanos - sinceNanos) / 1_000_000;
    for (Listener listener : List.copyOf(listeners)) {
      if (!listener.cancelled && isDue(listener, state.commit(), nanos)) {
        update(listener, state, completeToMicros, age, nanos);
      }
    }
  }

  private void update(
      Listener listener, CatalogueState state, long completeToMicros, long ageMillis, long nanos) {
    String subscriber = listener.subscriber;
    HeartbeatPace pace = listener.pace;
    Digest own = digest(listener.access, state, completeToMicros);
    List<Reachable> routes = routes(listener, nanos);
    List<AnnouncedNetwork> networks = downstream.offered(subscriber, state, own.networks(), routes);
    Told sent = listener.sent;
    boolean isOnlyCommit =
        listener.version >= 0
            && !pace.isHeartbeatDue(nanos)
            && sent != null
            && Objects.requireNonNull(sent.digest()).completeToMicros() == own.completeToMicros()
            && sent.networks().equals(networks);
    listener.version = state.commit();
    if (isOnlyCommit && !pace.reportsCommit(nanos) && !downstream.pulls(subscriber)) {
      return;
    }
    pace.onSent(sent != null && sent.version() != state.commit(), nanos);
    var quiet = new HashSet<>(downstream.quiet());
    if (pace.isQuiet()) {
      quiet.add(cluster);
    }

    listener.sent =
        new Told(
            state.commit(),
            ageMillis,
            own,
            listener.access.equals(listener.ofThirdParties)
                ? null
                : digest(listener.ofThirdParties, state, completeToMicros),
            routes,
            downstream.copied(subscriber),
            networks,
            quiet);
    listener.onUpdate.accept(listener.sent);
  }

  private List<Reachable> routes(Listener listener, long nanos) {
    return downstream.at(listener.subscriber, nanos).stream()
        .map(other ->
            new Reachable(
                other.cluster(),
                other.hops(),
                other.version(),
                other.ageMillis(),
                visible(other.digest(), listener.access),
                other.about()))
        .toList();
  }

  /** A downstream digest for a subscriber. A partner gets no filter bits of other networks. */
  private @Nullable Digest visible(@Nullable Digest digest, NetworkAccess access) {
    if (digest == null) {
      return null;
    }
    Digest permitted = digest.without(access.denied());
    if (access.only() == null && permitted.networks().stream().allMatch(access::allows)) {
      return permitted;
    }
    return narrowed
        .computeIfAbsent(digest.filter(), filter -> new HashMap<>())
        .computeIfAbsent(access, key -> narrow(digest, access))
        .at(digest.version());
  }

  private static Digest narrow(Digest all, NetworkAccess access) {
    SortedSet<String> networks = access.among(all.networks());
    var names = networks.stream().collect(Collectors.toMap(name -> name, name -> name));
    boolean objects = all.objects() && access.only() == null && access.allows(Digest.OBJECTS);
    DayFilter filter =
        new RenamedFilter(all.filter(), all.firstDay(), all.lastDay(), objects, names).build();
    return new Digest(
        all.cluster(),
        all.generation(),
        all.version(),
        all.completeToMicros(),
        all.firstDay(),
        all.lastDay(),
        networks,
        filter,
        objects);
  }

  private static boolean isDue(Listener listener, long commit, long nanos) {
    return listener.version != commit || listener.pace.isHeartbeatDue(nanos);
  }

  private Digest digest(NetworkAccess access, CatalogueState state, long completeToMicros) {
    return holdings
        .computeIfAbsent(access, networks -> new LocalDigest(cluster, networks, firstGeneration))
        .at(state, completeToMicros);
  }

  /** Ends all subscriptions with a failure. */
  public void end(Throwable failure) {
    confirming = false;
    round++;
    List<Listener> ended = List.copyOf(listeners);
    listeners.clear();
    ended.stream().filter(listener -> !listener.cancelled).forEach(l -> l.onEnd.accept(failure));
  }

  public void close() {
    started = false;
    updateTimer();
  }
}
