package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.access.ScopedNode;
import org.mesohub.alerts.AlertService;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.backup.LocalBackups;
import org.mesohub.backup.LocalRepairs;
import org.mesohub.catalog.Snapshots;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.cluster.CatalogueMachine;
import org.mesohub.cluster.LogException;
import org.mesohub.cluster.LogStop;
import org.mesohub.cluster.RaftConfig;
import org.mesohub.cluster.RaftVerticle;
import org.mesohub.cluster.RosterFile;
import org.mesohub.concurrent.NameResolution;
import org.mesohub.concurrent.Startup;
import org.mesohub.concurrent.WorkerPools;
import org.mesohub.config.HostPort;
import org.mesohub.config.NodeConfig;
import org.mesohub.deletion.Deletion;
import org.mesohub.format.profile.Profiles;
import org.mesohub.grpc.Principals;
import org.mesohub.heap.HeapPlan;
import org.mesohub.heap.HeapPool;
import org.mesohub.host.DiskSpaceMonitor;
import org.mesohub.host.FolderPermissions;
import org.mesohub.host.HostNames;
import org.mesohub.host.NodeIdentity;
import org.mesohub.host.SystemClock;
import org.mesohub.ingest.Ingest;
import org.mesohub.ingest.Leases;
import org.mesohub.ingest.NetworkRules;
import org.mesohub.ingest.Space;
import org.mesohub.monitor.StationMonitor;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.objects.ObjectParts;
import org.mesohub.placement.Members;
import org.mesohub.placement.Membership;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Init;
import org.mesohub.proto.v1.RenameNetworkRequest;
import org.mesohub.query.QueryEngine;
import org.mesohub.query.ReadProfile;
import org.mesohub.recovery.FolderOwner;
import org.mesohub.recovery.LogGuard;
import org.mesohub.replication.Scrub;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.CachedChunks;
import org.mesohub.retrieval.IdleThreads;
import org.mesohub.retrieval.Pins;
import org.mesohub.retrieval.Preparer;
import org.mesohub.retrieval.Retrieval;
import org.mesohub.retrieval.StationDirectory;
import org.mesohub.retrieval.StationPreparation;
import org.mesohub.retrieval.StationRegister;
import org.mesohub.retrieval.StoredColumns;
import org.mesohub.retrieval.StoredSummaries;
import org.mesohub.retrieval.SummaryFolder;
import org.mesohub.retrieval.TileCache;
import org.mesohub.segment.VersionRank;
import org.mesohub.service.FormerCopies;
import org.mesohub.service.LocalCommitsAdapter;
import org.mesohub.service.LocalNode;
import org.mesohub.service.NetworkRenames;
import org.mesohub.service.ObjectModule;
import org.mesohub.settings.Names;
import org.mesohub.settings.RememberedAnswers;
import org.mesohub.settings.Settings;
import org.mesohub.settings.StoredConsoles;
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
 * A running node, and the composition root that creates and wires its components. They start in
 * dependency order (store and log, then the read and write paths, then the public port) and stop in
 * reverse.
 */
public final class Node {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  /** One task reads a whole archive, so Vert.x must not report it as blocked after a minute. */
  private static final int PUT_WARN_HOURS = 6;

  /** How long a worker may run one task of a query before Vert.x reports it as blocked. */
  private static final long WORKER_WARN_SECONDS = 60;

  /** Longest wait for one component to close. */
  private static final long CLOSE_STEP_MS = 15_000;

  /** Scan tasks of a query that may run ahead of its reader. */
  private static final int LOOK_AHEAD = 2;

  /** A member that lags further behind its leader prepares nothing for queries. */
  private static final Duration PREPARE_LAG_MAX = Duration.ofSeconds(10);

  private final NodeConfig config;
  private final Profiles profiles;
  private final Vertx vertx;
  private final Startup startup;
  private final NodeIdentity identity;
  private final Supplier<Names> names;
  private final NodeRegistry registry = new NodeRegistry(Version.TEXT);
  private final CatalogueMachine machine = new CatalogueMachine();
  private final @Nullable Membership membership;
  private final NodeEnvironment environment;
  private final LongSupplier clockMicros;
  private final ExecutorService lookAhead;
  private final Ports ports;
  private final AtomicReference<CompletableFuture<Void>> closing = new AtomicReference<>();
  private final Principals principals = Principals.of(List.of());
  private @Nullable NodeStore store;
  private @Nullable ClusterBus bus;
  private volatile @Nullable RaftVerticle raft;
  private @Nullable LogGuard guard;
  private @Nullable ClusterModule cluster;
  private @Nullable Ingest ingest;
  private @Nullable Upkeep upkeep;
  private @Nullable TileCache tiles;
  private @Nullable Preparer preparer;
  private @Nullable StationPreparation stationPreparation;
  private @Nullable Scrub scrub;
  private @Nullable DamageMonitor damage;
  private @Nullable StationMonitor monitor;
  private @Nullable FederationModule peers;
  private @Nullable LocalNode api;
  private @Nullable Retrieval retrieval;
  private volatile @Nullable ReadWarmup warmup;
  private volatile @Nullable NodeSecurity security;
  private volatile @Nullable AlertService alerts;
  private volatile @Nullable MqttModule mqtt;

  private Node(NodeConfig config, NodeEnvironment environment) {
    this.config = config;
    this.profiles = ProfileFolder.load(config.profiles());
    this.environment = environment;
    this.clockMicros = environment.clockMicros();
    this.identity = NodeIdentity.of(config.data(), config.cluster().id(), config.nodeId());
    this.names =
        ComponentSettings.names(config, identity.clusterId())
            .following(() -> machine.state().registers());
    this.vertx =
        Vertx.vertx(
            NameResolution.vertxOptions()
                .setEventLoopPoolSize(Math.max(2, Runtime.getRuntime().availableProcessors()))
                .setMaxWorkerExecuteTime(WORKER_WARN_SECONDS)
                .setMaxWorkerExecuteTimeUnit(TimeUnit.SECONDS));
    this.startup = new Startup(vertx, environment.timeouts().startReport());
    Members members = config.cluster().members();
    this.membership =
        members == null ? null : new RosterFile(config.data()).membership(members, machine);
    this.ports = new Ports(vertx, config, registry, environment);
    this.lookAhead = IdleThreads.pool(Ports.cores(), "mesohub-scan");
  }

  /** Why a valid configuration cannot start, as far as that is known without its store. */
  public static Optional<String> startupProblem(NodeConfig config) {
    try {
      ProfileFolder.load(config.profiles());
    } catch (IllegalStateException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return Optional.ofNullable(config.mongoUri())
        .flatMap(MongoVerticle::uriProblem)
        .or(() -> Optional.ofNullable(config.mongoFrom()).flatMap(MongoVerticle::uriProblem));
  }

  /** Starts a node. If a component fails to start, closes the others and fails with its error. */
  public static Future<Node> start(NodeConfig config) {
    return start(config, NodeEnvironment.of(SystemClock::micros));
  }

  /** Starts a node with injected clocks and hooks. */
  static Future<Node> start(NodeConfig config, NodeEnvironment environment) {
    return start(config, environment, created -> {});
  }

  /** Passes the node to a consumer before it starts, which may close it at any time. */
  static Future<Node> start(
      NodeConfig config, NodeEnvironment environment, Consumer<Node> created) {
    Node node;
    try {
      node = new Node(config, environment);
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
    created.accept(node);
    // Wait for both: if one fails, close() must also see the one that finishes later.
    return Future.join(node.startStore(), node.startBus())
        .compose(ignored -> node.startLog())
        .compose(ignored -> node.initClusterId())
        .compose(ignored -> node.emptySpill())
        .compose(ignored -> node.restrictFolders())
        .compose(ignored -> node.startService())
        .map(ignored -> node)
        .recover(failure -> node.close().transform(closed -> Future.failedFuture(failure)));
  }

  /** Opens and claims the store, and reads the evidence that the log will be checked against. */
  private Future<?> startStore() {
    RaftConfig log = RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data());
    Identity owner = Identity.of(identity.clusterId(), identity.nodeId());
    Duration deadline = environment.timeouts().store();
    return startup
        .step("the store to open", () -> NodeStore.start(vertx, config, startup, deadline))
        .map(opened -> store = opened)
        .compose(opened -> startup.step("the store's identity", () -> opened.mongo().claim(owner)))
        .compose(claimed -> startup.step("the store to be checked or copied", () -> settle(log)))
        .compose(settled -> startup.step("the checkpoint to be read", () -> readEvidence(log)))
        .recover(failure -> Future.failedFuture(withRemedy(failure)));
  }

  private Future<?> settle(RaftConfig log) {
    return started(store).settle(vertx, config, log, startup);
  }

  private Future<?> readEvidence(RaftConfig log) {
    return vertx.executeBlocking(
        () -> guard = new LogGuard(vertx, log, started(store).mongo(), machine));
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
        : Future.succeededFuture(membership.now())
            .map(ports::memberBind)
            .compose(
                bind ->
                    startup.step(
                        "the cluster bus to open",
                        () ->
                            ClusterBus.start(
                                identity.clusterId(), membership, bind, config.cluster().tls())))
            .map(opened -> bus = opened);
  }

  private Future<?> startLog() {
    var verticle =
        new RaftVerticle(
            membership == null
                ? RaftConfig.alone(identity.nodeId(), identity.clusterId(), config.data())
                : started(bus)
                    .raftConfig(identity.clusterId(), membership, config.data())
                    .withElection(environment.timeouts().election()),
            machine,
            started(guard).witness(),
            clockMicros);
    raft = verticle;
    if (bus != null) {
      bus.watchdog()
          .onFenced(
              reason ->
                  vertx.executeBlocking(Executors.callable(() -> verticle.fence(reason)), false));
    }
    return startup.step(
        membership == null ? "the log to be replayed" : "the join handshake and the log",
        () -> vertx.deployVerticle(verticle));
  }

  /** Whether the store or the bus is still opening, so that no other member can add this node. */
  boolean isOpening() {
    return raft == null;
  }

  /** A step of the start that writes to the log of a single node. It must be idempotent. */
  private <T> Future<T> logStep(String what, Supplier<Future<T>> write) {
    return startup.step(what, () -> startup.retryTimeouts(this::isLogTimeout, write));
  }

  private boolean isLogTimeout(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LogException log) {
        return !started(raft).log().stopped().isDone()
            && (log.reason() == LogException.Reason.INDETERMINATE
                || log.reason() == LogException.Reason.OVERLOADED);
      }
    }
    return false;
  }

  /** Records the cluster id on a single node. In a cluster, the leader does so. */
  private Future<?> initClusterId() {
    if (membership != null) {
      return Future.succeededFuture();
    }
    var init = Entry.newBuilder().setInit(Init.newBuilder().setCluster(identity.clusterId()));
    return logStep("the log to record the cluster id", () -> catalogue().submit(init))
        .compose(
            applied ->
                applied.hasRefused()
                    ? Future.failedFuture(
                        new IllegalStateException(applied.getRefused().getMessage()))
                    : Future.succeededFuture());
  }

  private Future<?> emptySpill() {
    return startup.step(
        "the spill folder to be emptied",
        () -> vertx.executeBlocking(() -> Ingest.emptyFolder(config.data().resolve("spill"))));
  }

  private Future<?> restrictFolders() {
    return vertx.executeBlocking(
        Executors.callable(() -> FolderPermissions.restrict(config.data())));
  }

  private Future<?> startService() {
    started(store).propagateFailure(started(raft).log());
    CatalogueLog catalogue = catalogue();
    MongoVerticle database = started(store).mongo();
    ChunkStore unguarded = environment.chunks().apply(database.chunks());
    ChunkStore localStore = started(guard).guard(unguarded);
    DiskSpaceMonitor disk = started(store).diskMonitor(config);
    var pins = new Pins();
    ClusterModule cluster =
        membership == null
            ? null
            : new ClusterModule(
                vertx,
                config.cluster(),
                membership,
                started(raft).log(),
                catalogue,
                localStore,
                database.rejects(),
                machine,
                identity,
                pins,
                disk,
                clockMicros);
    this.cluster = cluster;
    Future<?> guarded = startup.step("the checkpoint to be written", () -> startGuard(cluster));
    Engine engine = engine(catalogue, localStore, pins, disk, cluster);
    retrieval = engine.retrieval;
    ingest = ingest(engine);
    ingest.compareIdsWith(engine.directory);
    var settings = new Settings(catalogue, engine.featureLevel);
    var networks = ComponentSettings.networks(config.networks(), names);
    var remembered = new RememberedAnswers(settings, networks::network);
    var columns = new StoredColumns(catalogue::state, pins, engine.chunks, engine.queries);
    var answers = ingest.answerFrom(remembered, columns);
    ingest.committer().limitTo(engine.featureLevel);
    preparer = preparer(engine, cluster);
    ObjectModule objects = objects(engine);
    startMaintenance(engine, objects, unguarded, cluster);
    var metrics = new NodeMetrics(registry);
    LocalNode local = localNode(engine, objects, disk, metrics, cluster);
    api = local;
    if (cluster != null) {
      cluster.registerMetrics(metrics, started(bus).watchdog());
      cluster.initClusterId(catalogue, identity.clusterId());
      cluster.startBackground(
          machine::state, engine.chunks, engine.leases, started(ingest), engine.retrieval);
    }
    var tokens = new TokenModule(vertx, config, principals, cluster);
    tokens.follow(catalogue, names);
    FederationModule federation = federation(engine, local, cluster);
    peers = federation;
    if (cluster != null && config.cluster().followerReads()) {
      cluster.reads.start(federation::isAlone); // only the leader is sure to reach peers
    }
    security = new NodeSecurity(vertx, config, registry, clockMicros, principals, federation, bus);
    tokens.serve(federation, clockMicros);
    Supplier<Future<?>> join =
        () ->
            environment.join(vertx, started(raft), cluster).compose(joined -> tokens.awaitTokens());
    var parts =
        new NodeParts(
            vertx,
            config,
            identity.clusterId(),
            new ScopedNode(federation.clientApi(), federation.api()),
            catalogue,
            profiles,
            answers,
            () -> cluster == null || cluster.leadership().isSelf(),
            engine.featureLevel,
            registry,
            clockMicros);
    started(monitor)
        .prepareWhile(
            () ->
                parts.isLeader().getAsBoolean()
                    && !started(ingest).isBusy()
                    && engine.retrieval.running() == 0);
    alerts = alertService(parts);
    mqtt = new MqttModule(parts);
    return guarded
        .compose(
            ready ->
                logStep("the log to record the cluster name", () -> federation.applyName(vertx)))
        .compose(ready -> federation.start(vertx, () -> metrics.peers(federation.api())))
        .andThen(ready -> startup.end())
        .compose(
            ready ->
                ports.open(
                    local,
                    started(store),
                    cluster,
                    federation,
                    security().principals(),
                    started(alerts),
                    remembered,
                    new StoredConsoles(settings, catalogue::state, networks::network, clockMicros),
                    started(mqtt)::status,
                    join))
        .compose(
            ready -> {
              started(alerts).start();
              return started(mqtt).start();
            })
        .onSuccess(ready -> started(preparer).start());
  }

  private AlertService alertService(NodeParts parts) {
    Members members = config.cluster().members();
    String host = config.listen().isWildcard() ? HostNames.address() : config.listen().host();
    String scheme = config.secure() == null ? "http://" : "https://";
    return new AlertService(
        new AlertService.Parts(
            vertx,
            () -> names.get().cluster(),
            () ->
                scheme
                    + (members == null
                        ? new HostPort(host, port())
                        : members.self().publicAddress()),
            parts.api().calledBy(new Caller("(alerts)", Long.MAX_VALUE)),
            started(monitor)::health,
            started(monitor)::federationHealth,
            started(peers).api()::holdings,
            started(monitor)::untracked,
            parts.catalogue(),
            parts.isLeader(),
            parts.featureLevel(),
            registry,
            clockMicros),
        config.alerts());
  }

  /**
   * The storage and the read path, which all services share.
   *
   * @param reserve the chunk store for work that may use the disk's reserve
   * @param featureLevel the highest that all voters support
   */
  private record Engine(
      CatalogueLog catalogue,
      ChunkStore chunkStore,
      ChunkStore reserve,
      RejectStore rejects,
      CachedChunks chunks,
      StationRegister stations,
      StationDirectory directory,
      QueryEngine queries,
      Retrieval retrieval,
      WorkerExecutor workers,
      Leases leases,
      Pins pins,
      Space space,
      IntSupplier featureLevel) {}

  private Engine engine(
      CatalogueLog catalogue,
      ChunkStore localStore,
      Pins pins,
      DiskSpaceMonitor disk,
      @Nullable ClusterModule cluster) {
    DamageMonitor.Scope scope =
        cluster == null
            ? new DamageMonitor.Scope(
                localStore, localStore::present, catalogue::linearizable, () -> true)
            : cluster.damageScope(catalogue);
    damage = new DamageMonitor(catalogue::rows, pins, scope);
    ChunkStore chunkStore = new ReportingStore(scope.store(), damage);
    RejectStore rejects = started(store).mongo().rejects();
    var chunks = new CachedChunks(chunkStore, ComponentSettings.cacheBytes(config.limits()));
    Supplier<VersionRank> rank = () -> new VersionRank(names.get().owned(), names.get().cluster());
    var stations = new StationRegister(chunkStore, () -> names.get().closed().keySet());
    var summaries = new SummaryFolder(config.data().resolve("stations"), disk::spareBytes);
    var directory = new StationDirectory(chunks, stations, summaries);
    tiles =
        new TileCache(
            config.data().resolve("tiles"),
            config.cache().tileBytes(),
            disk::spareBytes,
            () -> pins.pin(catalogue::rows),
            System::nanoTime);
    stationPreparation = new StationPreparation(directory, chunks, System::nanoTime);
    var days = new StoredSummaries(directory, stationPreparation, Version.TEXT);
    QueryEngine queries =
        new QueryEngine(chunks, rank, stations, lookAhead, LOOK_AHEAD)
            .withStations(directory.stored())
            .withTiles(tiles, ComponentSettings.tiles(config.limits()))
            .withSummaries(days, tiles::summarizeWith);
    tiles.start(queries::tilePeriods);
    WorkerExecutor workers =
        WorkerPools.closedWith(
            vertx, vertx.createSharedWorkerExecutor("mesohub-work", 2 * Ports.cores()));
    return new Engine(
        catalogue,
        chunkStore,
        cluster == null ? localStore : cluster.chunksInReserve(),
        cluster == null ? rejects : cluster.rejects(rejects),
        chunks,
        stations,
        directory,
        queries,
        new Retrieval(
            catalogue,
            queries,
            pins,
            workers,
            config.limits().queriesMax(),
            cluster == null ? catalogue::linearizable : cluster.reads::barrier),
        workers,
        new Leases(),
        pins,
        disk.space(cluster == null ? null : cluster::shortage),
        cluster == null ? () -> Snapshots.FEATURE_LEVEL : cluster::featureLevel);
  }

  private Ingest ingest(Engine engine) {
    return new Ingest(
        vertx,
        // A separate pool: behind queries a put waits twice, and its client retries meanwhile.
        WorkerPools.closedWith(
            vertx,
            vertx.createSharedWorkerExecutor(
                "mesohub-put", 2 * Ports.cores(), PUT_WARN_HOURS, TimeUnit.HOURS)),
        engine.catalogue,
        engine.queries,
        engine.chunkStore,
        engine.stations,
        engine.rejects,
        engine.leases,
        engine.pins,
        new Ingest.Settings(
            config.data().resolve("spill"),
            ComponentSettings.networks(config.networks(), names),
            ComponentSettings.ingest(config.limits()),
            profiles),
        engine.space,
        clockMicros);
  }

  private Preparer preparer(Engine engine, @Nullable ClusterModule cluster) {
    var activity =
        new Preparer.Activity(
            () -> cluster == null || cluster.leadership().within(PREPARE_LAG_MAX),
            started(ingest)::isBusy,
            () -> engine.retrieval.running() > 0);
    var created = new Preparer(engine.catalogue::rows, engine.pins, activity, System::nanoTime);
    created.add(started(tiles).preparation());
    created.add(started(stationPreparation));
    created.add(started(tiles).summarization());
    return created;
  }

  private ObjectModule objects(Engine engine) {
    return ObjectModule.of(
        new ObjectParts(
            vertx,
            engine.catalogue,
            engine.chunkStore,
            engine.reserve,
            engine.chunks,
            engine.leases,
            engine.pins,
            engine.space,
            engine.featureLevel,
            clockMicros),
        config.objects());
  }

  private void startMaintenance(
      Engine engine, ObjectModule objects, ChunkStore unguarded, @Nullable ClusterModule cluster) {
    if (config.tuning().commitPacing()) {
      started(ingest).committer().yieldTo(engine.retrieval::queueDelayNanos);
    }
    upkeep =
        new Upkeep(
            engine.catalogue,
            engine.queries,
            engine.chunks,
            engine.reserve,
            engine.leases,
            engine.pins,
            cluster == null ? ClusterView.alone(engine.pins, engine.space) : cluster.view(),
            started(ingest).committer(),
            new Rests(() -> started(ingest).isBusy() || engine.retrieval.running() > 0),
            HeapPlan.HEAP_BYTES,
            ComponentSettings.upkeep(config),
            objects.keeper()::look,
            ExpiryClock.of(environment, machine.state(), cluster));
    upkeep.deferTo(() -> started(ingest).largePuts() > 0);
    upkeep.start();
    scrub = scrub(unguarded, cluster, started(damage));
    started(damage).start();
    scrub.start();
  }

  private LocalNode localNode(
      Engine engine,
      ObjectModule objects,
      DiskSpaceMonitor disk,
      NodeMetrics metrics,
      @Nullable ClusterModule cluster) {
    Repairer repairer = repairer(engine);
    LocalBackups backups = backups(engine, repairer);
    metrics.node(started(raft).log(), disk, started(upkeep), started(scrub), backups);
    registry.measureFreshness(
        engine.chunks, () -> engine.pins.pin(engine.catalogue::rows), clockMicros);
    metrics.tiles(started(tiles), started(preparer));
    metrics.reads(engine.retrieval.totals());
    var resources = new ResourceMetrics(registry);
    resources.engine(engine.pins, engine.leases, engine.retrieval, objects.local());
    resources.slots("large_puts", started(ingest)::largePuts);
    resources.bytes("puts", started(ingest)::reservedBytes);
    metrics.edits(engine.catalogue);
    metrics.damage(started(damage));
    metrics.recovery(started(guard));
    StationDirectory directory = engine.directory;
    NetworkRules networks = ComponentSettings.networks(config.networks(), names);
    monitor =
        new StationMonitor(
            vertx,
            new MonitoredStore(
                engine.catalogue, engine.pins, engine.queries, directory, () -> started(peers)),
            new StationMonitor.Capacity(directory::networks, directory::spareBytes),
            clockMicros);
    chargeHeap(directory, objects);
    return new LocalNode(
        new LocalNode.Parts(
            vertx,
            engine.catalogue,
            engine.chunks,
            engine.chunkStore,
            engine.rejects,
            started(ingest),
            engine.retrieval,
            directory,
            new Deletion(engine.catalogue, engine.queries, engine.pins, repairer),
            started(upkeep),
            started(scrub),
            started(damage),
            cluster == null
                ? LocalNode.Place.alone(identity.nodeId(), config.nodeNumber())
                : cluster.place(),
            backups,
            objects,
            networks,
            disk::usedBytes,
            started(ingest).commits(engine.featureLevel)),
        new LocalNode.Self(
            identity,
            config.nodeNumber(),
            Version.TEXT,
            () -> ports.addresses(started(store)),
            started(guard)::setAside),
        monitor);
  }

  private void chargeHeap(StationDirectory directory, ObjectModule objects) {
    HeapPool pool = HeapPool.PROCESS;
    pool.chargeStations(this, directory::heapBytes);
    pool.chargeStations(this, started(monitor)::heapBytes);
    pool.chargeStations(this, ports::peerStationBytes);
    pool.charge(this, started(ingest)::reservedBytes);
    pool.charge(this, ports::heldBytes);
    pool.charge(this, () -> (long) objects.local().activeUploads() << 20); // a block of 1 MiB each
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
            engine.featureLevel),
        started(damage));
  }

  private LocalBackups backups(Engine engine, Repairer repairer) {
    return new LocalBackups(
        new LocalBackups.Parts(
            vertx,
            engine.catalogue,
            engine.chunks,
            engine.chunkStore,
            engine.leases,
            engine.pins,
            started(ingest).committer(),
            engine.space,
            engine.featureLevel),
        engine.queries,
        new LocalRepairs(vertx, repairer, started(upkeep)),
        started(damage));
  }

  private FederationModule federation(
      Engine engine, LocalNode local, @Nullable ClusterModule cluster) {
    BooleanSupplier mayReplicate = () -> cluster == null || cluster.mayReplicate(machine.state());
    var commits =
        new LocalCommitsAdapter(
            vertx,
            engine.workers,
            engine.catalogue,
            engine.queries,
            engine.pins,
            started(ingest),
            mayReplicate,
            engine.featureLevel);
    var federation =
        new FederationModule(
            vertx,
            config,
            identity.clusterId(),
            names,
            principals,
            cluster,
            environment,
            local,
            commits,
            new FormerCopies(engine.catalogue, started(upkeep)));
    started(ingest).overflowTo(federation.overflow());
    started(upkeep).keep(federation::owes);
    var renames =
        new NetworkRenames(
            config,
            names,
            federation.settings(),
            engine.stations,
            started(upkeep),
            federation.api());
    federation
        .settingsCalls()
        .addAsync("RenameNetwork", RenameNetworkRequest.parser(), renames::rename);
    return federation;
  }

  /** A scrub that reports and heals corrupt chunks, and checks for missing ones after a round. */
  private static Scrub scrub(
      ChunkStore unguarded, @Nullable ClusterModule cluster, DamageMonitor monitor) {
    return new Scrub(
        unguarded,
        id -> {
          monitor.suspect(id);
          return cluster == null ? Future.succeededFuture(false) : cluster.heal(id);
        },
        () -> {
          monitor.check();
          if (cluster != null) {
            cluster.removeSurplus();
          }
        });
  }

  private Future<?> startGuard(@Nullable ClusterModule cluster) {
    if (cluster == null) {
      return started(guard).start(null);
    }
    started(guard).mark().ifPresent(cluster.leadership()::resume);
    return started(guard).start(cluster.leadership()::freshAsOfMicros, cluster::featureLevel);
  }

  /** Completes when the log or the store has stopped; with the store's reason if both have. */
  CompletableFuture<LogStop> stopped() {
    return started(store).stopped().applyToEither(started(raft).log().stopped(), stop -> stop);
  }

  /** Fails the liveness check: nothing in this process restarts the node. */
  void failLiveness(String reason) {
    ports.fatal.complete(reason);
  }

  /** The API of this cluster alone, without federation or access control. */
  NodeApi api() {
    return started(api);
  }

  LinkModule links() {
    return started(peers).links();
  }

  /** Null on a standalone node. */
  @Nullable ClusterModule cluster() {
    return cluster;
  }

  NodeSecurity security() {
    return started(security);
  }

  /** Applies the settings that can change while the node runs. Blocks. */
  void reload(NodeConfig next) {
    security().reload(next);
    ports.reload(next);
    started(alerts).reload(next.alerts());
    started(mqtt).reload(next);
  }

  /** Starts the read warm-up, and returns as {@link ReadWarmup#start}. */
  CompletableFuture<List<String>> warmUpReads(ReadWarmup.Settings settings) {
    ReadProfile reads = started(retrieval).totals();
    WarmupPort port = ports.warmupPort();
    var host =
        new ReadWarmup.Host(
            vertx,
            machine::state,
            () ->
                (cluster == null || cluster.leadership().isSelf() || cluster.reads.isServing())
                    && !started(ingest).isBusy(),
            () -> started(preparer).pending() == 0,
            () -> started(stationPreparation).isAffordable(machine.state()),
            () -> reads.get(ReadProfile.Count.PREPARED) + reads.get(ReadProfile.Count.READS),
            port.federation()::isAlone,
            port::open);
    var created = new ReadWarmup(host, settings);
    warmup = created;
    return created.start();
  }

  /** The public port; 0 before it is open. */
  public int port() {
    return ports.port();
  }

  /** A human-readable line with the version, the listening addresses and the data folder. */
  public String listening() {
    return "mesohub "
        + Version.TEXT
        + ": "
        + String.join(", ", ports.addresses(started(store)))
        + (started(store).enginePort().isEmpty() ? ", MongoDB at the configured URI" : "")
        + ", data in "
        + config.data();
  }

  /** Shuts down gracefully: refuses new calls, drains calls and commits, closes log and store. */
  public Future<Void> close() {
    var done = new CompletableFuture<Void>();
    if (!closing.compareAndSet(null, done)) {
      return Future.fromCompletionStage(closing.get());
    }
    startup.end();
    // A dedicated thread: the last steps run after Vert.x and its threads are gone.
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
    HeapPool.PROCESS.remove(this);
    step("the warm-up", warmup, ReadWarmup::close);
    step("MQTT", mqtt, module -> Blocking.await(module.close(), CLOSE_STEP_MS, "the brokers"));
    step("alerts", alerts, module -> Blocking.await(module.close(), CLOSE_STEP_MS, "the alerts"));
    step("the overview", monitor, StationMonitor::close);
    step("the preparation", preparer, Preparer::close);
    step("tile builds", tiles, TileCache::close);
    step("background work", upkeep, Upkeep::close);
    ClusterModule cluster = this.cluster;
    step(
        "leadership",
        cluster,
        module -> Blocking.await(module.handOver(), CLOSE_STEP_MS, "the next leader"));
    step("the public port", () -> Blocking.await(ports.close(), CLOSE_STEP_MS, "the public port"));
    step("the write path", ingest, Ingest::close);
    lookAhead.shutdownNow();
    step("metrics", registry::close);
    step("the damage check", damage, DamageMonitor::close);
    step("scrub", scrub, Scrub::close);
    step("the checkpoint", guard, LogGuard::close);
    step("the other members", cluster, ClusterModule::close);
    step("the event loops", () -> Blocking.await(vertx.close(), CLOSE_STEP_MS, "the event loops"));
    step("the bus", bus, opened -> opened.close(CLOSE_STEP_MS));
    step("the database", store, NodeStore::close);
  }

  /** Runs one step of the shutdown. A failure is logged, so that the later steps still run. */
  private static void step(String name, Runnable close) {
    try {
      close.run();
    } catch (RuntimeException e) {
      LOG.warn("{} did not close cleanly; acknowledged writes are safe", name, e);
    }
  }

  /** Closes a component, unless the start failed before it was created. */
  private static <T> void step(String name, @Nullable T component, Consumer<T> close) {
    if (component != null) {
      step(name, () -> close.accept(component));
    }
  }

  private CatalogueLog catalogue() {
    return new CatalogueLog(environment.log().apply(started(raft).log()), machine);
  }

  private static <T> T started(@Nullable T component) {
    if (component == null) {
      throw new IllegalStateException("this component is not started yet");
    }
    return component;
  }

  NodeRegistry registry() {
    return registry;
  }

  NodeConfig config() {
    return config;
  }
}
