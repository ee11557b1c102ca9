package org.mesohub.forward.digest;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.mesohub.catalog.CatalogueState;
import org.mesohub.routing.AccessRules;
import org.mesohub.routing.DayFilter;
import org.mesohub.routing.Digest;
import org.mesohub.routing.NetworkAccess;
import org.mesohub.routing.RenamedFilter;

/**
 * Publishes digests of this cluster's holdings to other clusters. Changes are batched briefly, and
 * everything published has been confirmed by a quorum. Confined to one event loop, except for
 * {@link #filter}.
 */
public final class DigestPublisher {
  /** Interval of polling the catalogue; changes within it are published together. */
  static final long POLL_MS = 50;

  /** Interval of heartbeats to a subscriber while nothing changes. */
  static final long HEARTBEAT_NANOS = 500_000_000L;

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
  private long downstreamFilters;

  /** Sequence number of the current or last quorum confirmation. */
  private long round;

  private boolean started;

  /** Runs only while there are listeners. */
  private long timer = -1;

  private volatile boolean hasListeners;
  private AccessRules appliedPolicy;
  private volatile @Nullable Digest last;

  /** The clusters to which this one forwards queries. */
  interface Downstream {
    /** The routes to advertise to a subscriber, with their digests where known. */
    List<Reachable> at(String subscriber, long nowNanos);

    /** The networks to announce to a subscriber, from those that are held here and its routes. */
    default List<AnnouncedNetwork> offered(
        String subscriber, Set<String> held, List<Reachable> routes) {
      return List.of();
    }

    /** Whether a subscriber pulls without naming networks. */
    default boolean mirrorsAll(String subscriber) {
      return false;
    }

    /** A number that changes when the filter of a downstream cluster does. */
    default long filters() {
      return 0;
    }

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
    long lastSentNanos;
    boolean cancelled;

    Listener(
        String subscriber, AccessRules shares, Consumer<Told> onUpdate, Consumer<Throwable> onEnd) {
      this.subscriber = subscriber;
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

  Subscription listen(String subscriber, Consumer<Told> onUpdate, Consumer<Throwable> onEnd) {
    applyName();
    var listener = new Listener(subscriber, applyShares(), onUpdate, onEnd);
    listeners.add(listener);
    poll();
    return listener;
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
      Consumer<Told> onUpdate,
      Consumer<Throwable> onEnd) {
    var cancelled = new AtomicBoolean();
    var inner = new AtomicReference<@Nullable Subscription>();
    loop.runOnContext(
        begin -> {
          if (!cancelled.get()) {
            inner.set(
                listen(
                    subscriber,
                    update -> caller.runOnContext(v -> onUpdate.accept(update)),
                    failure -> caller.runOnContext(v -> onEnd.accept(failure))));
          }
        });
    return () -> {
      cancelled.set(true);
      loop.runOnContext(
          done -> {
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

  /** Whether there is any subscriber. Callable from any thread. */
  public boolean hasListeners() {
    return hasListeners;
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
    hasListeners = !listeners.isEmpty();
    updateTimer();
    if (listeners.isEmpty() || confirming) {
      return;
    }
    long nanos = System.nanoTime();
    long commit = applied.get().commit();
    long filters = downstream.filters();
    if (filters != downstreamFilters) {
      downstreamFilters = filters;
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
        listener.version = state.commit();
        listener.lastSentNanos = nanos;
        Digest own = digest(listener.access, state, completeToMicros);
        List<Reachable> routes =
            downstream.at(listener.subscriber, nanos).stream()
                .map(
                    other ->
                        new Reachable(
                            other.cluster(),
                            other.hops(),
                            other.version(),
                            other.ageMillis(),
                            visible(other.digest(), listener.access),
                            other.about()))
                .toList();
        listener.onUpdate.accept(
            new Told(
                state.commit(),
                age,
                own,
                listener.access.equals(listener.ofThirdParties)
                    ? null
                    : digest(listener.ofThirdParties, state, completeToMicros),
                routes,
                downstream.copied(listener.subscriber),
                downstream.offered(listener.subscriber, own.networks(), routes)));
      }
    }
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
    return listener.version != commit || nanos - listener.lastSentNanos >= HEARTBEAT_NANOS;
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
