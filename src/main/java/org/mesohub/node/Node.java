package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.WorkerExecutor;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.backup.LocalBackups;
import org.mesohub.backup.LocalRepairs;
import org.mesohub.catalog.Snapshots;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.cluster.CatalogueMachine;
import org.mesohub.cluster.LogStop;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.cluster.RaftVerticle;
import org.mesohub.cluster.RosterFile;
import org.mesohub.config.NodeConfig;
import org.mesohub.deletion.Deletion;
import org.mesohub.host.DiskSpaceMonitor;
import org.mesohub.host.FolderPermissions;
import org.mesohub.host.NodeIdentity;
import org.mesohub.host.SystemClock;
import org.mesohub.ingest.Ingest;
import org.mesohub.ingest.Leases;
import org.mesohub.ingest.Space;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.objects.ObjectParts;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Init;
import org.mesohub.query.QueryEngine;
import org.mesohub.recovery.FolderOwner;
import org.mesohub.recovery.LogGuard;
import org.mesohub.replication.Scrub;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.CachedChunks;
import org.mesohub.retrieval.IdleThreads;
import org.mesohub.retrieval.Pins;
import org.mesohub.retrieval.Retrieval;
import org.mesohub.retrieval.StationDirectory;
import org.mesohub.retrieval.StationRegister;
import org.mesohub.retrieval.TileCache;
import org.mesohub.segment.VersionRank;
import org.mesohub.service.LocalCommitsAdapter;
import org.mesohub.service.LocalNode;
import org.mesohub.service.ObjectModule;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.Identity;
import org.mesohub.store.MongoVerticle;
import org.mesohub.store.RejectStore;
import org.mesohub.store.StoreException;
import org.mesohub.upkeep.ClusterView;
import org.mesohub.upkeep.Rests;
import org.mesohub.upkeep.Upkeep;
import org.mesohub.upkeep.damage.DamageMonitor;
import org.mesohub.upkeep.damage.Repairer;
import org.mesohub.upkeep.damage.ReportingStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running node: the one place where parts are made and wired. They start in the order in which
 * data needs them (store and log, then what reads and writes, then the public port) and stop in the
 * opposite one.
 */
public final class Node {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** One task reads a whole archive, so Vert.x must not report it as blocked after a minute. */
  private static final int PUT_WARN_HOURS = 6;

  /** Longest time a worker may compute one piece of a query or put before Vert.x warns, seconds. */
  private static final long WORKER_WARN_SECONDS = 60;

  /** Longest wait for one part to close, milliseconds. */
  private static final long CLOSE_STEP_MS = 15_000;

  /** Pieces of a query computed ahead of its reader. */
  private static final int LOOK_AHEAD = 2;

  private final NodeConfig config;
  private final Vertx vertx;
  private final NodeIdentity identity;
  private final NodeRegistry registry = new NodeRegistry(Version.TEXT);
  private final CatalogueMachine machine = new CatalogueMachine();
  private final @Nullable Membership membership;
  private final NodeEnvironment surroundings;
  private final LongSupplier clockMicros;
  private final ExecutorService lookAhead;
  private final Ports ports;
  private @Nullable NodeStore store;
  private @Nullable ClusterBus bus;
  private volatile @Nullable RaftVerticle raft;
  private @Nullable LogGuard guard;
  private @Nullable ClusterModule side;
  private @Nullable Ingest ingest;
  private @Nullable Upkeep upkeep;
  private @Nullable TileCache tiles;
  private @Nullable Scrub scrub;
  private @Nullable DamageMonitor damage;
  private @Nullable LocalNode api;
  private volatile @Nullable NodeSecurity security;

  private Node(NodeConfig config, NodeEnvironment surroundings) {
    this.config = config;
    this.surroundings = surroundings;
    this.clockMicros = surroundings.clockMicros();
    this.identity = NodeIdentity.of(config.data(), config.cluster().id(), config.nodeId());
    this.vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(Math.max(2, Runtime.getRuntime().availableProcessors()))
                .setMaxWorkerExecuteTime(WORKER_WARN_SECONDS)
                .setMaxWorkerExecuteTimeUnit(TimeUnit.SECONDS));
    Members members = config.cluster().members();
    this.membership =
        members == null ? null : new RosterFile(config.data()).membership(members, machine);
    this.ports = new Ports(vertx, config, registry, clockMicros);
    this.lookAhead = IdleThreads.pool(Ports.cores(), "mesohub-scan");
  }

  /** What would stop a valid configuration from starting, as far as is known without I/O. */
  public static Optional<String> startupProblem(NodeConfig config) {
    return Optional.ofNullable(config.mongoUri()).flatMap(MongoVerticle::uriProblem);
  }

  /** Starts a node; fails with a clear text and nothing left behind when a part does not start. */
  public static Future<Node> start(NodeConfig config) {
    return start(config, NodeEnvironment.of(SystemClock::micros));
  }

  /** Starts a node in surroundings of its own. */
  static Future<Node> start(NodeConfig config, NodeEnvironment surroundings) {
    Node node;
    try {
      node = new Node(config, surroundings);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
    // Joined: a part that comes up late must be known when the other's failure closes all.
    return Future.join(node.startStore(), node.startBus())
        .compose(ignored -> node.startLog())
        .compose(ignored -> node.nameCluster())
        .compose(ignored -> node.emptySpill())
        .compose(ignored -> node.restrictFolders())
        .compose(ignored -> node.startService())
        .map(ignored -> node)
        .recover(failure -> node.close().transform(closed -> Future.failedFuture(failure)));
  }

  /** Opens the store, and reads what the log will be checked against. */
  private Future<?> startStore() {
    RaftConfig log = RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data());
    return NodeStore.start(vertx, config)
        .map(opened -> store = opened)
        .compose(
            opened -> opened.mongo().claim(Identity.of(identity.clusterId(), identity.nodeId())))
        .compose(
            claimed ->
                vertx.executeBlocking(
                    () -> guard = new LogGuard(vertx, log, started(store).mongo(), machine)))
        .recover(failure -> Future.failedFuture(withRemedy(failure)));
  }

  private static Throwable withRemedy(Throwable failure) {
    return failure instanceof StoreException store
            && (store.reason() == StoreException.Reason.FOREIGN
                || store.reason() == StoreException.Reason.CORRUPT)
        ? new StoreException(
            store.reason(), store.getMessage() + " " + FolderOwner.IF_DAMAGED + ".", failure)
        : failure;
  }

  private Future<?> startBus() {
    return membership == null
        ? Future.succeededFuture()
        : ClusterBus.start(identity.clusterId(), membership, config.cluster().tls())
            .map(opened -> bus = opened);
  }

  private Future<?> startLog() {
    var verticle =
        new RaftVerticle(
            membership == null
                ? RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data())
                : started(bus).log(identity.clusterId(), membership, config.data()),
            machine,
            started(guard).witness(),
            clockMicros);
    raft = verticle;
    if (bus != null) {
      bus.watchdog()
          .onFenced(
              reason ->
                  vertx.executeBlocking(
                      () -> {
                        verticle.fence(reason);
                        return reason;
                      },
                      false));
    }
    return vertx.deployVerticle(verticle);
  }

  /** A member does that when it leads. */
  private Future<?> nameCluster() {
    if (membership != null) {
      return Future.succeededFuture();
    }
    return catalogue()
        .submit(Entry.newBuilder().setInit(Init.newBuilder().setCluster(identity.clusterId())))
        .compose(
            applied ->
                applied.hasRefused()
                    ? Future.failedFuture(
                        new IllegalStateException(applied.getRefused().getMessage()))
                    : Future.succeededFuture());
  }

  private Future<?> emptySpill() {
    return vertx.executeBlocking(() -> Ingest.emptyFolder(config.data().resolve("spill")));
  }

  private Future<?> restrictFolders() {
    return vertx.executeBlocking(
        () -> {
          FolderPermissions.restrict(config.data());
          return null;
        });
  }

  private Future<?> startService() {
    started(store).takeAlong(started(raft).log());
    CatalogueLog catalogue = catalogue();
    MongoVerticle database = started(store).mongo();
    ChunkStore all = surroundings.chunks().apply(database.chunks());
    ChunkStore own = started(guard).guard(all);
    DiskSpaceMonitor room = started(store).room(config);
    var pins = new Pins();
    ClusterModule among =
        membership == null
            ? null
            : new ClusterModule(
                vertx,
                config.cluster(),
                membership,
                started(raft).log(),
                catalogue,
                own,
                database.rejects(),
                machine,
                identity,
                pins,
                room,
                clockMicros);
    side = among;
    Future<?> bound = startGuard(among);
    Engine engine = engine(catalogue, own, pins, room, among);
    ingest = ingest(engine);
    ObjectModule objects = objects(engine);
    startMaintenance(engine, objects, all, among);
    var metrics = new NodeMetrics(registry);
    LocalNode local = localNode(engine, objects, room, metrics, among);
    api = local;
    if (among != null) {
      among.measure(metrics, started(bus).watchdog());
      among.nameCluster(catalogue, identity.clusterId());
      among.startBackground(machine::state, engine.chunks, engine.leases, started(ingest));
    }
    FederationModule others = federation(engine, local, among);
    security = new NodeSecurity(vertx, config, registry, clockMicros, others, bus);
    Supplier<Future<?>> part = () -> surroundings.takePart(vertx, started(raft), among);
    return bound
        .compose(ready -> others.start(vertx, () -> metrics.peers(others.api())))
        .compose(ready -> ports.open(local, among, others, security().principals(), part));
  }

  /**
   * The storage and the read path, which all services share.
   *
   * @param reserve the chunk store for work that may use the disk's reserve
   * @param level the feature level that all members support
   */
  private record Engine(
      CatalogueLog catalogue,
      ChunkStore stored,
      ChunkStore reserve,
      RejectStore rejects,
      CachedChunks chunks,
      StationRegister listed,
      QueryEngine queries,
      Retrieval retrieval,
      WorkerExecutor workers,
      Leases leases,
      Pins pins,
      Space space,
      IntSupplier level) {}

  private Engine engine(
      CatalogueLog catalogue,
      ChunkStore own,
      Pins pins,
      DiskSpaceMonitor room,
      @Nullable ClusterModule among) {
    DamageMonitor.Scope scope =
        among == null
            ? new DamageMonitor.Scope(own, own::present, catalogue::linearizable, () -> true)
            : among.damageScope(catalogue);
    damage = new DamageMonitor(catalogue::rows, pins, scope);
    ChunkStore stored = new ReportingStore(scope.store(), damage);
    RejectStore rejects = started(store).mongo().rejects();
    var chunks = new CachedChunks(stored, ComponentSettings.cacheBytes(config.limits()));
    var rank = new VersionRank(config.owned(), identity.clusterId());
    var listed = new StationRegister(stored, FederationModule.closedNetworks(config));
    tiles =
        new TileCache(
            config.data().resolve("tiles"),
            config.cache().tileBytes(),
            room::freeBytes,
            () -> pins.pin(catalogue::rows),
            System::nanoTime);
    QueryEngine queries =
        new QueryEngine(chunks, rank, listed, lookAhead, LOOK_AHEAD)
            .withTiles(tiles, ComponentSettings.tiles(config.limits()));
    tiles.start(queries::tilePeriods);
    WorkerExecutor workers = vertx.createSharedWorkerExecutor("mesohub-work", 2 * Ports.cores());
    return new Engine(
        catalogue,
        stored,
        among == null ? own : among.chunksInReserve(),
        among == null ? rejects : among.rejects(rejects),
        chunks,
        listed,
        queries,
        new Retrieval(catalogue, queries, pins, workers, config.limits().queriesMax()),
        workers,
        new Leases(),
        pins,
        room.space(among == null ? null : among::shortage),
        among == null ? () -> Snapshots.FEATURE_LEVEL : among::featureLevel);
  }

  private Ingest ingest(Engine engine) {
    return new Ingest(
        vertx,
        // A separate pool: behind queries a put waits twice, and its client retries meanwhile.
        vertx.createSharedWorkerExecutor(
            "mesohub-put", 2 * Ports.cores(), PUT_WARN_HOURS, TimeUnit.HOURS),
        engine.catalogue,
        engine.queries,
        engine.stored,
        engine.rejects,
        engine.leases,
        engine.pins,
        new Ingest.Settings(
            config.data().resolve("spill"),
            ComponentSettings.networks(config.networks()),
            ComponentSettings.ingest(config.limits())),
        engine.space,
        clockMicros);
  }

  private ObjectModule objects(Engine engine) {
    return ObjectModule.of(
        new ObjectParts(
            vertx,
            engine.catalogue,
            engine.stored,
            engine.reserve,
            engine.chunks,
            engine.leases,
            engine.pins,
            engine.space,
            engine.level,
            clockMicros),
        config.objects());
  }

  private void startMaintenance(
      Engine engine, ObjectModule objects, ChunkStore unguarded, @Nullable ClusterModule among) {
    started(ingest).committer().yieldTo(engine.retrieval::queueDelayNanos);
    upkeep =
        new Upkeep(
            engine.catalogue,
            engine.queries,
            engine.chunks,
            engine.reserve,
            engine.leases,
            engine.pins,
            among == null ? ClusterView.alone(engine.pins, engine.space) : among.view(),
            started(ingest).committer(),
            new Rests(() -> started(ingest).isBusy() || engine.retrieval.running() > 0),
            Runtime.getRuntime().maxMemory(),
            ComponentSettings.upkeep(config),
            objects.keeper()::look,
            ExpiryClock.of(surroundings, machine.state(), among));
    upkeep.start();
    scrub = scrub(unguarded, among, started(damage));
    started(damage).start();
    scrub.start();
  }

  private LocalNode localNode(
      Engine engine,
      ObjectModule objects,
      DiskSpaceMonitor room,
      NodeMetrics metrics,
      @Nullable ClusterModule among) {
    Repairer repairer = repairer(engine);
    LocalBackups backups = backups(engine, repairer);
    metrics.node(started(raft).log(), room, started(upkeep), started(scrub), backups);
    registry.measureFreshness(
        engine.chunks, () -> engine.pins.pin(engine.catalogue::rows), clockMicros);
    metrics.tiles(started(tiles));
    metrics.damage(started(damage));
    metrics.recovery(started(guard));
    return new LocalNode(
        new LocalNode.Parts(
            vertx,
            engine.catalogue,
            engine.chunks,
            engine.stored,
            engine.rejects,
            started(ingest),
            engine.retrieval,
            new StationDirectory(engine.chunks, engine.listed),
            new Deletion(engine.catalogue, engine.queries, engine.pins, repairer),
            started(upkeep),
            started(scrub),
            started(damage),
            among == null
                ? LocalNode.Place.alone(identity.nodeId(), config.nodeNumber())
                : among.place(),
            backups,
            objects,
            ComponentSettings.networks(config.networks()),
            room::usedBytes,
            started(ingest).commits(engine.level)),
        new LocalNode.Self(
            identity,
            config.nodeNumber(),
            Version.TEXT,
            () -> ports.addresses(started(store)),
            started(guard)::setAside));
  }

  private Repairer repairer(Engine engine) {
    return new Repairer(
        new Repairer.Parts(
            engine.catalogue,
            engine.chunks,
            engine.reserve,
            engine.leases,
            engine.pins,
            started(ingest).committer(),
            engine.level),
        started(damage));
  }

  private LocalBackups backups(Engine engine, Repairer repairer) {
    return new LocalBackups(
        new LocalBackups.Parts(
            vertx,
            engine.catalogue,
            engine.chunks,
            engine.stored,
            engine.leases,
            engine.pins,
            started(ingest).committer(),
            engine.space,
            engine.level),
        new LocalRepairs(vertx, repairer, started(upkeep)),
        started(damage));
  }

  private FederationModule federation(
      Engine engine, LocalNode local, @Nullable ClusterModule among) {
    BooleanSupplier leads = () -> among == null || among.passesOn(machine.state());
    var commits =
        new LocalCommitsAdapter(
            vertx,
            engine.workers,
            engine.catalogue,
            engine.queries,
            engine.pins,
            started(ingest),
            leads,
            engine.level);
    var others =
        new FederationModule(
            vertx, config, identity.clusterId(), among, clockMicros, local, commits);
    started(ingest).overflowTo(others.overflow());
    started(upkeep).keep(others::owes);
    return others;
  }

  /** A scrub that reports corrupt chunks and ends each round with a look for missing ones. */
  private static Scrub scrub(ChunkStore own, @Nullable ClusterModule among, DamageMonitor monitor) {
    return new Scrub(
        own,
        id -> {
          monitor.suspect(id);
          return among == null ? Future.succeededFuture(false) : among.heal(id);
        },
        () -> {
          monitor.check();
          if (among != null) {
            among.removeSurplus();
          }
        });
  }

  private Future<?> startGuard(@Nullable ClusterModule among) {
    if (among == null) {
      return started(guard).start(null);
    }
    started(guard).mark().ifPresent(among.leadership()::resume);
    return started(guard).start(among.leadership()::freshAsOfMicros);
  }

  /** Completes when its log or its store has stopped; with the store's reason if both have. */
  CompletableFuture<LogStop> stopped() {
    return started(store).stopped().applyToEither(started(raft).log().stopped(), stop -> stop);
  }

  /** What this node does for its clients, without other clusters. */
  NodeApi api() {
    return started(api);
  }

  NodeSecurity security() {
    return started(security);
  }

  /** The public port; 0 before it is open. */
  public int port() {
    return ports.port();
  }

  /** One line for people: what listens where, and where the data is. */
  public String listening() {
    return "mesohub "
        + Version.TEXT
        + ": "
        + String.join(", ", ports.addresses(started(store)))
        + (started(store).enginePort().isEmpty() ? ", MongoDB at the configured URI" : "")
        + ", data in "
        + config.data();
  }

  /** Stops in order: no new calls, running ones end, commits end, then log and store close. */
  public Future<Void> close() {
    // A thread of its own: the last steps come after Vert.x and its threads are gone.
    var done = new CompletableFuture<Void>();
    new Thread(
            () -> {
              try {
                closeInOrder();
                done.complete(null);
              } catch (RuntimeException e) {
                done.completeExceptionally(e);
              }
            },
            "mesohub-close")
        .start();
    return Future.fromCompletionStage(done);
  }

  private void closeInOrder() {
    if (tiles != null) {
      step("tile builds", tiles::close);
    }
    if (upkeep != null) {
      step("background work", upkeep::close);
    }
    ClusterModule among = side;
    if (among != null) {
      step("leadership", () -> Blocking.await(among.handOver(), CLOSE_STEP_MS, "the next leader"));
    }
    step("the public port", () -> Blocking.await(ports.close(), CLOSE_STEP_MS, "the public port"));
    if (ingest != null) {
      step("the write path", ingest::close);
    }
    lookAhead.shutdownNow();
    step("metrics", registry::close);
    if (damage != null) {
      step("the damage check", damage::close);
    }
    if (scrub != null) {
      step("scrub", scrub::close);
    }
    if (guard != null) {
      step("the checkpoint", guard::close);
    }
    if (among != null) {
      step("the other members", among::close);
    }
    step("the event loops", () -> Blocking.await(vertx.close(), CLOSE_STEP_MS, "the event loops"));
    ClusterBus opened = bus;
    if (opened != null) {
      step("the bus", () -> opened.close(CLOSE_STEP_MS));
    }
    NodeStore database = store;
    if (database != null) {
      step("the database", database::close);
    }
  }

  /** One step of closing; a part that does not close keeps none behind it open. */
  private static void step(String part, Runnable close) {
    try {
      close.run();
    } catch (RuntimeException e) {
      LOG.warn("{} did not close cleanly; acknowledged writes are safe", part, e);
    }
  }

  private CatalogueLog catalogue() {
    return new CatalogueLog(surroundings.log().apply(started(raft).log()), machine);
  }

  private static <T> T started(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("this component is not started yet");
    }
    return part;
  }
}
