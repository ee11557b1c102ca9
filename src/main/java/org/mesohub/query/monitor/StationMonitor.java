package org.mesohub.query.monitor;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.Overviews;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.query.monitor.PeerMonitor.Peers;
import org.mesohub.query.question.Owners;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;
import org.mesohub.weather.overview.FederationHealth;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.OverviewTable;
import org.mesohub.weather.overview.State;
import org.mesohub.weather.overview.StationStatus;
import org.mesohub.weather.overview.Status;
import org.mesohub.weather.overview.Withholding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The overview of stations. Each call brings its state up to a linearizable snapshot, and so fails
 * on a follower. Thread-safe.
 */
public final class StationMonitor implements Overviews, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StationMonitor.class);

  /** The state is freed after this time without an update. */
  private static final long IDLE_HOURS = 1;

  private static final int CONCURRENT_STATIONS_MAX = 5_000;
  private static final long PREPARE_SECONDS = 1;
  private static final int WORKERS = Math.min(4, Runtime.getRuntime().availableProcessors());
  private static final long WORKER_IDLE_SECONDS = 30;

  /** What the monitor uses of a node. */
  public interface Store {
    /** Completes when this node's state has every write that was acknowledged before the call. */
    Future<?> confirm();

    /** Pins this node's state. */
    PinnedReads pin();

    /** The node whose reads can include peers. */
    NodeApi node();

    FederationApi federation();

    /** Changes whenever settings change the zones that stations are listed with. */
    long settingsVersion();

    /** The archived copies that are not among some networks. */
    default Set<String> hiddenCopies(Set<String> named) {
      return Set.of();
    }

    /** The failure as clients get it. */
    Throwable translate(Throwable failure);
  }

  /**
   * What decides which networks are tracked.
   *
   * @param networks lists those with rows or records; blocks
   * @param bytes the heap that the state of the stations may take
   */
  public record Capacity(Function<CatalogueState, Set<String>> networks, LongSupplier bytes) {}

  /** A board, and the networks that it lacks. */
  private record Update(Board board, Set<String> untracked) {}

  /** The stations that a request selects, and the checks of its audience. */
  private record Selected(View view, List<Status> stations, Checker own, Checker ofPeers) {
    Stream<StationStatus> reports(Predicate<String> evidence) {
      return stations.stream()
          .map(one -> view.report(one, checkerOf(one).result(one.key()), evidence));
    }

    Checker checkerOf(Status station) {
      return view.isFederated(station) ? ofPeers : own;
    }
  }

  private final Vertx vertx;
  private final Capacity capacity;
  private final Store store;
  private final LongSupplier clockMicros;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-overview");
  private final ExecutorService workers =
      Threads.pool("mesohub-today", WORKERS, WORKER_IDLE_SECONDS, new LinkedBlockingQueue<>());
  private final ExecutorService tables =
      Threads.pool("mesohub-overview-table", 1, WORKER_IDLE_SECONDS, new LinkedBlockingQueue<>());
  private final Checkers checkers;
  private final PeerMonitor peers;

  /** Reads as an anonymous client, so that the peers themselves withhold what it may not see. */
  private final PeerMonitor publicPeers;

  private volatile Board followed = Board.EMPTY;

  // Confined to the thread.
  private final Tracker tracker = new Tracker(workers);
  private final Preparation preparation = new Preparation();
  private long usedNanos;
  private boolean holdsState;
  private long updatedCommit;

  private volatile long heapBytes;
  private volatile Set<String> untracked = Set.of();

  /** The update that has not begun; calls that arrive meanwhile share it. */
  private @Nullable CompletableFuture<Update> queued;

  private boolean queuedChecks;

  public StationMonitor(Vertx vertx, Store store, Capacity capacity, LongSupplier clockMicros) {
    this.capacity = capacity;
    this.vertx = vertx;
    this.store = store;
    this.clockMicros = clockMicros;
    this.peers = peerMonitor(false);
    this.publicPeers = peerMonitor(true);
    this.checkers =
        new Checkers(store::pin, audience -> peersOf(audience.anonymous()).reads, () -> followed);
  }

  private PeerMonitor peerMonitor(boolean anonymous) {
    return new PeerMonitor(
        new PeerReads(vertx.getOrCreateContext(), store, anonymous),
        store,
        () -> followed,
        () -> capacity.bytes.getAsLong() - heapBytes,
        clockMicros);
  }

  /**
   * Starts to keep the state of many recent rows ready for the first request.
   *
   * @param idleLeader whether this node leads, and has no puts or reads to serve
   */
  public void prepareWhile(BooleanSupplier idleLeader) {
    var unused =
        thread.scheduleWithFixedDelay(
            () -> prepare(idleLeader), PREPARE_SECONDS, PREPARE_SECONDS, TimeUnit.SECONDS);
  }

  /** An estimate of the heap of its state. */
  public long heapBytes() {
    return heapBytes + peers.heapBytes() + publicPeers.heapBytes();
  }

  /** The networks that the last update had no heap for, and that {@link #health()} lacks. */
  public Set<String> untracked() {
    return tracker.ignored();
  }

  private void prepare(BooleanSupplier idleLeader) {
    if (heapBytes > capacity.bytes.getAsLong()) {
      free();
    }
    if (!idleLeader.getAsBoolean()) {
      return;
    }
    try (PinnedReads snapshot = store.pin()) {
      long now = clockMicros.getAsLong();
      long rows = Preparation.recentRows(snapshot.state(), now);
      if (preparation.isDue(snapshot.state().commit(), rows, System.nanoTime())) {
        preparation.done(rows, System.nanoTime());
        if (holdsState || Preparation.fits(snapshot, now, HeapPlan.HEAP_BYTES)) {
          update(snapshot);
        }
      }
    } catch (RuntimeException e) {
      LOG.debug("the overview was not prepared; a request will report the cause", e);
    }
  }

  /**
   * This cluster's stations in key order, with every acknowledged write. It starts the checks that
   * are due, and returns the last findings without waiting for them.
   */
  public Future<List<Health>> health() {
    return health(
        board(true)
            .compose(update -> onWorker(() -> checkers.start(Audience.WHOLE)).map(update.board)),
        network -> true);
  }

  @Override
  public Future<List<Health>> health(Predicate<String> networks) {
    return health(board(false).map(update -> complete(update, Selection.ALL, networks)), networks);
  }

  private Future<List<Health>> health(Future<Board> updated, Predicate<String> networks) {
    return translated(
        updated.compose(board ->
            onWorker(
                board.stations().size(),
                () ->
                    health(
                        new View(board, Peers.NONE),
                        checkers.whole(),
                        networks.and(copies()::isOwn)))));
  }

  /**
   * The stations of the last {@link #health()} that belong to some networks, with findings that
   * rest on no others. It starts the checks that are due.
   */
  public List<Health> healthWithin(Set<String> networks) {
    Predicate<String> named = networks::contains;
    return health(
        new View(followed, Peers.NONE),
        checkers.start(Audience.of(networks, Disclosures.WHOLE, false, null)),
        named.and(copies()::isOwn));
  }

  private List<Health> health(View view, Checker own, Predicate<String> networks) {
    return new Selected(view, view.visible(networks).toList(), own, peers.checkers.whole())
        .reports(networks)
        .filter(one -> one.status().hasRows() || one.state() == State.UNAVAILABLE)
        .map(StationStatus::health)
        .toList();
  }

  /**
   * The stations of the last {@link #health()}, and those of peers as last read. Waits for no peer.
   */
  public FederationHealth federationHealth() {
    var view = new View(followed, peers.recent());
    peers.checkers.start(Audience.WHOLE);
    StoredCopies copies = copies();
    return new FederationHealth(
        health(view, checkers.whole(), any -> true).stream()
            .filter(one -> !one.cluster().isEmpty() || copies.isOwn(one.station().network()))
            .toList(),
        Set.copyOf(view.down(any -> true)));
  }

  private StoredCopies copies() {
    return new StoredCopies(peers.reads.routes(), store.federation().frozenCopies());
  }

  @Override
  public Future<Overview> list(
      OverviewRequest request, Predicate<String> readable, @Nullable List<StationStatus> ofOwners) {
    Set<String> archived = store.hiddenCopies(request.selection().namedNetworks());
    Predicate<String> networks = readable.and(network -> !archived.contains(network));
    return translated(
        Future.all(board(request, networks), onWorker(() -> isDisclosed(request, ofOwners)))
            .compose(both -> {
              Board board = both.resultAt(0);
              boolean usesOwners = both.resultAt(1);
              List<StationStatus> others = usesOwners && ofOwners != null ? ofOwners : List.of();
              Future<View> view =
                  usesOwners
                      ? Future.succeededFuture(new View(board, Peers.NONE))
                      : view(request, board);
              return view.compose(all ->
                      checked(
                          request,
                          all,
                          readable,
                          request.filter().and(one -> networks.test(one.key().network()))))
                  .compose(selected ->
                      onWorker(
                          selected.stations.size() + others.size(),
                          () -> table(request, selected, others, networks)));
            }));
  }

  /** Whether the owners have responded, and with states that rest on no withheld variable. */
  private static boolean isDisclosed(
      OverviewRequest request, @Nullable List<StationStatus> ofOwners) {
    var withholding = new Withholding(request.disclosures());
    return ofOwners != null
        && ofOwners.stream().allMatch(one -> withholding.withheld(one.status()).isEmpty());
  }

  @Override
  public Future<List<StationStatus>> states(
      OverviewRequest request, Predicate<String> networks, UnaryOperator<String> shownAs) {
    return translated(
        board(request, networks)
            .compose(board -> {
              if (!board.damaged(request.selection(), networks).isEmpty()) {
                throw Owners.declined("stations may be missing because rows are lost");
              }
              var view = new View(board, Peers.NONE);
              return checked(request, view, networks, request.filter(shownAs))
                  .compose(selected ->
                      onWorker(
                          selected.stations.size(),
                          () ->
                              reports(selected, networks)
                                  .map(one -> one.detached(board.timeMicros()))
                                  .toList()));
            }));
  }

  private Future<Board> board(OverviewRequest request, Predicate<String> networks) {
    return board(true).map(update -> complete(update, request.selection(), networks));
  }

  private List<Status> select(
      OverviewRequest request, View view, Predicate<String> networks, Predicate<Status> filter) {
    StoredCopies copies = copies();
    return view.visible(networks, filter)
        .filter(one -> !(copies.isDeleted(one.key().network()) && view.isOnlyStored(one.key())))
        .map(new Withholding(request.disclosures())::of)
        .toList();
  }

  /** A request that names only networks that no peer holds does not wait for the peers. */
  private Future<View> view(OverviewRequest request, Board own) {
    Set<String> named = request.selection().namedNetworks();
    Survey routes = peers.reads.routes();
    if (!request.federated()
        || routes.routes().isEmpty()
        || (!named.isEmpty()
            && Collections.disjoint(named, routes.networks(any -> true))
            && own.networks().containsAll(named))) {
      return Future.succeededFuture(new View(own, Peers.NONE));
    }
    return onContext(peersOf(request.anonymous()).current().thenApply(read -> new View(own, read)));
  }

  /** The selected stations, once their checks are current or the request's wait is over. */
  private Future<Selected> checked(
      OverviewRequest request, View view, Predicate<String> readable, Predicate<Status> filter) {
    return onWorker(
            () -> {
              var audience = Audience.of(request, networks(view), readable);
              Checkers ofPeers = peersOf(request.anonymous()).checkers;
              return new Selected(
                  view,
                  select(request, view, readable, filter),
                  checkers.start(audience),
                  view.hasFederated() ? ofPeers.start(audience) : ofPeers.whole());
            })
        .compose(selected -> {
          long waitMillis = request.waitMillis(selected.stations.size());
          Function<Checker, CompletableFuture<Void>> await =
              checks ->
                  checks.await(
                      selected.stations.stream()
                          .filter(one -> waitMillis > 0 && checks.equals(selected.checkerOf(one)))
                          .filter(
                              one -> request.waitsForEveryRow(view.size()) || checks.isUrgent(one))
                          .toList(),
                      view.own.timeMicros(),
                      waitMillis);
          return onContext(
                  CompletableFuture.allOf(await.apply(selected.own), await.apply(selected.ofPeers)))
              .map(selected);
        });
  }

  private PeerMonitor peersOf(boolean anonymous) {
    return anonymous ? publicPeers : peers;
  }

  private Overview table(
      OverviewRequest request,
      Selected selected,
      List<StationStatus> ofOwners,
      Predicate<String> networks) {
    View view = selected.view;
    var withholding = new Withholding(request.disclosures());
    Predicate<String> stored =
        name ->
            Stream.concat(view.visible(networks), ofOwners.stream().map(StationStatus::status))
                .filter(one -> request.knows(one.key()))
                .anyMatch(one -> one.has(name) && withholding.of(one).has(name));
    Set<String> named = request.selection().namedNetworks();
    StoredCopies copies = copies();
    List<StationStatus> rows =
        Stream.concat(reports(selected, networks), ofOwners.stream())
            .sorted(Comparator.comparing(row -> row.status().key()))
            .toList();
    return OverviewTable.of(
            request, rows, stored, store.federation().cluster(), view.own.timeMicros())
        .withDamaged(view.own.damaged(request.selection(), networks))
        .withNotices(
            selected.stations.stream()
                .map(Status::key)
                .filter(key -> view.isOnlyStored(key) || copies.isFrozen(key.network()))
                .map(StationKey::network)
                .distinct()
                .flatMap(network -> copies.warning(network).stream())
                .toList())
        .withoutLegacy(peers.reads.legacyPeers())
        .without(view.down(networks.and(one -> named.isEmpty() || named.contains(one))));
  }

  /** A finding quotes no values of a network that can no longer be read. */
  private Stream<StationStatus> reports(Selected selected, Predicate<String> networks) {
    return selected.reports(networks.and(networks(selected.view)::contains)).map(copies()::mark);
  }

  /** Those of this cluster and of its peers. */
  private Set<String> networks(View view) {
    var networks = new HashSet<>(view.own.networks());
    networks.addAll(peers.reads.routes().networks(any -> true));
    return networks;
  }

  private Future<Update> board(boolean checks) {
    return store.confirm().compose(confirmed -> onContext(enqueue(checks)));
  }

  private synchronized CompletableFuture<Update> enqueue(boolean checks) {
    if (thread.isShutdown()) {
      throw ApiException.shuttingDown(null);
    }
    queuedChecks |= checks;
    if (queued == null) {
      queued = CompletableFuture.supplyAsync(this::serveQueued, thread);
    }
    return queued;
  }

  private Update serveQueued() {
    boolean checks;
    synchronized (this) {
      checks = queuedChecks;
      queuedChecks = false;
      queued = null;
    }
    try (PinnedReads snapshot = store.pin()) {
      Board board = update(snapshot);
      if (checks) {
        followed = board;
        checkers.follow(board);
      }
      return new Update(board, untracked);
    }
  }

  private Board update(PinnedReads snapshot) {
    usedNanos = System.nanoTime();
    if (!holdsState) {
      holdsState = true;
      expire();
    }
    CatalogueState at = snapshot.state();
    if (!untracked.isEmpty() && at.mayHaveDeleted(updatedCommit, at.days().keySet().stream())) {
      tracker.clear(); // an untracked network may fit now
    }
    updatedCommit = at.commit();
    tracker.followSettings(store.settingsVersion());
    var limited =
        new PinnedReads(
            snapshot.state(),
            snapshot.engine(),
            snapshot.latest(),
            (state, some) ->
                some.equals(Selection.ALL)
                    ? tracked(snapshot)
                    : snapshot.directory().apply(state, some),
            snapshot.errors(),
            () -> {});
    return tracker.update(limited, clockMicros.getAsLong());
  }

  private ReadableStations tracked(PinnedReads snapshot) {
    var tracked = new TrackedNetworks(capacity, snapshot);
    if (!untracked.containsAll(tracked.omitted())) {
      LOG.warn(
          "{}",
          tooLarge(
              tracked.omitted().first(),
              "it has no overview, and no alerts if its stations with rows do not fit: delete stations"));
    }
    untracked = tracked.omitted();
    tracker.ignore(tracked.unmonitored());
    heapBytes = tracked.heapBytes();
    HeapPool.PROCESS.makeRoom(0);
    return tracked.stations();
  }

  private static String tooLarge(String network, String remedy) {
    return HeapPlan.STATIONS.exceededBy("the overview of network '" + network + "'", remedy);
  }

  /** Fails if a board lacks a network that is visible and selected. */
  private static Board complete(Update update, Selection selection, Predicate<String> visible) {
    Set<String> named = selection.namedNetworks();
    for (String network : update.untracked) {
      if (visible.test(network) && (named.isEmpty() || named.contains(network))) {
        throw InvalidQueryException.tooLarge(tooLarge(network, "name other networks"));
      }
    }
    return update.board;
  }

  private void expire() {
    long left = usedNanos + TimeUnit.HOURS.toNanos(IDLE_HOURS) - System.nanoTime();
    if (left > 0) {
      var unused = thread.schedule(this::expire, left, TimeUnit.NANOSECONDS);
    } else {
      holdsState = false;
      free();
    }
  }

  private void free() {
    tracker.clear();
    followed = Board.EMPTY;
    checkers.free();
    peers.free();
    publicPeers.free();
    heapBytes = 0;
  }

  /** Long tables are built one at a time, so that concurrent requests do not add up their heap. */
  private <T> Future<T> onWorker(int stations, Supplier<T> work) {
    return stations <= CONCURRENT_STATIONS_MAX
        ? onWorker(work::get)
        : onContext(CompletableFuture.supplyAsync(work, tables));
  }

  private <T> Future<T> onWorker(Callable<T> work) {
    return vertx.executeBlocking(work, false);
  }

  private <T> Future<T> onContext(CompletableFuture<T> stage) {
    return Future.fromCompletionStage(stage, vertx.getOrCreateContext());
  }

  private <T> Future<T> translated(Future<T> result) {
    return result.recover(e ->
        Future.failedFuture(
            store.translate(
                e instanceof CompletionException && e.getCause() != null ? e.getCause() : e)));
  }

  @Override
  public synchronized void close() {
    thread.shutdownNow();
    workers.shutdownNow();
    tables.shutdown();
    if (queued != null) {
      queued.completeExceptionally(ApiException.shuttingDown(null));
    }
    checkers.close();
    peers.close();
    publicPeers.close();
  }
}
