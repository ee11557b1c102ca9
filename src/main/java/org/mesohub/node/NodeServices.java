package org.mesohub.node;

import static org.mesohub.node.NodeContext.started;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.access.ScopedNode;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.api.settings.StoredSite;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.grpc.Principals;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.objects.ObjectParts;
import org.mesohub.node.Shutdown.Step;
import org.mesohub.node.deletion.Deletion;
import org.mesohub.node.delivery.Deliveries;
import org.mesohub.node.delivery.DeliveryParts;
import org.mesohub.node.host.DiskSpaceMonitor;
import org.mesohub.node.host.HostNames;
import org.mesohub.node.host.NodeIdentity;
import org.mesohub.node.metrics.NodeRegistry;
import org.mesohub.node.migration.DisclosureUpgrade;
import org.mesohub.node.migration.UnmarkedJoins;
import org.mesohub.node.service.FormerCopies;
import org.mesohub.node.service.LocalCommitsAdapter;
import org.mesohub.node.service.LocalNode;
import org.mesohub.node.service.NetworkRenames;
import org.mesohub.node.service.ObjectModule;
import org.mesohub.node.service.RenameFollower;
import org.mesohub.node.service.StoredTokens;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.RenameNetworkRequest;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.alerts.AlertService;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.Preparer;
import org.mesohub.query.local.Retrieval;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.query.local.StoredColumns;
import org.mesohub.query.monitor.StationMonitor;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.storage.scan.ReadProfile;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.support.heap.HeapPool;

/**
 * Assembles the services of a node on its open store and log, in dependency order: the read and
 * write paths, maintenance, federation, then the ports, alerts, deliveries and MQTT.
 */
final class NodeServices {
  /** One task reads a whole archive, so Vert.x must not report it as blocked after a minute. */
  private static final int PUT_WARN_HOURS = 6;

  private final NodeContext node;
  private final NodeConfig config;
  private final Vertx vertx;
  private final NodeIdentity identity;
  private final Supplier<Names> names;
  private final NodeRegistry registry;
  private final CatalogueMachine machine;
  private final Shutdown shutdown;
  private final LongSupplier clockMicros;
  private final StoreAndLog durable;
  private final Ports ports;
  private final Principals principals = Principals.of(List.of());
  private @Nullable ClusterModule cluster;
  private @Nullable Engine engine;
  private @Nullable Ingest ingest;
  private @Nullable Preparer preparer;
  private @Nullable StationMonitor monitor;
  private @Nullable FederationModule peers;
  private @Nullable LocalNode api;
  private @Nullable LocalCommitsAdapter commits;
  private volatile @Nullable NodeSecurity security;
  private volatile @Nullable AlertService alerts;
  private volatile @Nullable MqttModule mqtt;

  NodeServices(NodeContext node, StoreAndLog durable, Ports ports) {
    this.node = node;
    this.config = node.config();
    this.vertx = node.vertx();
    this.identity = node.identity();
    this.names = node.names();
    this.registry = node.registry();
    this.machine = node.machine();
    this.shutdown = node.shutdown();
    this.clockMicros = node.environment().clockMicros();
    this.durable = durable;
    this.ports = ports;
  }

  /** Creates and starts the services; completes when clients are served. */
  Future<?> start() {
    durable.store().propagateFailure(durable.raft().log());
    CatalogueLog catalogue = durable.catalogue();
    MongoVerticle database = durable.store().mongo();
    ChunkStore unguarded = node.environment().chunks().apply(database.chunks());
    ChunkStore localStore = durable.guard().guard(unguarded);
    DiskSpaceMonitor disk = durable.store().diskMonitor(config);
    var pins = new Pins();
    ClusterModule cluster = clusterModule(catalogue, localStore, pins, disk);
    this.cluster = cluster;
    Future<?> guarded =
        node.startup().step("the checkpoint to be written", () -> durable.startGuard(cluster));
    var engine = new Engine(node, catalogue, localStore, database.rejects(), pins, disk, cluster);
    this.engine = engine;
    ingest = ingest(engine);
    shutdown.add(Step.WRITE_PATH, ingest::close);
    ingest.compareIdsWith(engine.directory);
    var settings = new Settings(catalogue);
    var networks = ComponentSettings.networks(config.networks(), names);
    var remembered =
        new RememberedAnswers(
            settings,
            networks::network,
            id -> catalogue.state().edits().ledger().renames().current(id));
    var columns = new StoredColumns(catalogue::state, pins, engine.chunks, engine.queries);
    var answers = ingest.answerFrom(remembered, columns);
    if (cluster != null) {
      ingest.committer().limitTo(cluster::featureLevel);
    }
    preparer = engine.preparer(ingest, cluster);
    shutdown.add(Step.PREPARATION, preparer::close);
    ObjectModule objects = objects(engine);
    var maintenance = new MaintenanceModule(node, engine, ingest, objects, unguarded, cluster);
    var metrics = new NodeMetrics(registry);
    registerMetrics(metrics, engine, maintenance, objects, disk);
    LocalNode local = localNode(engine, maintenance, objects, disk, cluster);
    api = local;
    if (cluster != null) {
      cluster.registerMetrics(metrics, started(durable.bus()).watchdog());
      cluster.initClusterId(catalogue, identity.clusterId());
      cluster.startBackground(
          machine::state, engine.chunks, engine.leases, started(ingest), engine.retrieval);
    }
    var tokens = new TokenModule(vertx, config, principals, cluster);
    tokens.follow(catalogue, names);
    FederationModule federation = federation(engine, local, maintenance.upkeep, cluster);
    peers = federation;
    engine.directory.follow(
        new StationSettingsView(
            settings,
            remembered.records(),
            () -> catalogue.state().edits().ledger().renames(),
            names,
            () -> federation.api().listedSettings()));
    if (cluster != null && config.cluster().followerReads()) {
      cluster.reads.start(federation::isAlone); // only the leader is sure to reach peers
    }
    security =
        new NodeSecurity(
            vertx, config, registry, clockMicros, principals, federation, durable.bus());
    StoredTokens storedTokens =
        tokens.serve(federation, catalogue, clockMicros, started(ingest).committer()::mayWrite);
    federation
        .settingsCalls()
        .addChange(
            "SetSite",
            SiteSetting.parser(),
            site -> {
              StoredSite.set(settings, site);
              return Notice.notes("the site's name, units and zone are saved");
            });
    maintenance.backups.serve(tokens.access(names, clockMicros, engine.rejects));
    Supplier<Future<?>> join =
        () ->
            node.environment()
                .join(vertx, durable.raft(), cluster)
                .compose(joined -> tokens.storeFirst(storedTokens))
                .compose(stored -> tokens.awaitTokens());
    var parts =
        new NodeParts(
            vertx,
            config,
            identity.clusterId(),
            new ScopedNode(federation.clientApi(), federation.api()),
            catalogue,
            node.profiles(),
            answers,
            () -> cluster == null || cluster.leadership().isSelf(),
            registry,
            clockMicros);
    started(monitor)
        .prepareWhile(() ->
            parts.isLeader().getAsBoolean()
                && !started(ingest).isBusy()
                && engine.retrieval.running() == 0);
    alerts = alertService(parts);
    shutdown.await(Step.ALERTS, alerts::close, "the alerts");
    Deliveries deliveries = deliveries(parts, federation);
    mqtt = new MqttModule(parts);
    shutdown.await(Step.MQTT, mqtt::close, "the brokers");
    return guarded
        .compose(ready ->
            durable.logStep(
                "the log to record the cluster name", () -> federation.applyName(vertx)))
        .compose(ready -> federation.start(vertx, () -> metrics.peers(federation.api())))
        .andThen(ready -> node.startup().end())
        .compose(ready ->
            ports.open(
                local,
                durable.store(),
                cluster,
                federation,
                security().principals(),
                started(alerts),
                remembered,
                started(ingest).sensors(),
                new StoredConsoles(settings, catalogue::state, networks::network, clockMicros),
                started(mqtt)::status,
                () -> DisclosureUpgrade.notices(catalogue.state().registers()),
                settings.view(StoredSite.KIND, all -> StoredSite.in(catalogue.state().registers())),
                join))
        .compose(ready -> {
          started(alerts).start();
          deliveries.start();
          return started(mqtt).start();
        })
        .onSuccess(ready -> started(preparer).start());
  }

  /** Null on a standalone node. */
  private @Nullable ClusterModule clusterModule(
      CatalogueLog catalogue, ChunkStore localStore, Pins pins, DiskSpaceMonitor disk) {
    Membership membership = node.membership();
    if (membership == null) {
      return null;
    }
    var module =
        new ClusterModule(
            vertx,
            config.cluster(),
            membership,
            durable.raft().log(),
            catalogue,
            localStore,
            durable.store().mongo().rejects(),
            machine,
            identity,
            pins,
            disk,
            clockMicros);
    shutdown.await(Step.LEADERSHIP, module::handOver, "the next leader");
    shutdown.add(Step.MEMBERS, module::close);
    return module;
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
            started(monitor)::healthWithin,
            started(monitor)::federationHealth,
            started(peers).api()::holdings,
            started(monitor)::untracked,
            parts.catalogue(),
            parts.isLeader(),
            registry,
            clockMicros),
        config.alerts());
  }

  private Deliveries deliveries(NodeParts parts, FederationModule federation) {
    var deliveries =
        new Deliveries(
            new DeliveryParts(
                vertx.getOrCreateContext(),
                parts.api(),
                federation.api(),
                started(commits),
                parts.catalogue(),
                new NetworkDescriptions(federation::descriptions, federation.api()::announced),
                () -> ports.workspace("(deliveries)"),
                started(alerts)::transport,
                config.data(),
                clockMicros),
            registry);
    deliveries.addTo(federation.settingsCalls());
    shutdown.add(Step.DELIVERIES, deliveries::close);
    return deliveries;
  }

  private Ingest ingest(Engine engine) {
    return new Ingest(
        vertx,
        // A separate pool: behind queries a put waits twice, and its client retries meanwhile.
        vertx.createSharedWorkerExecutor(
            "mesohub-put", 2 * Ports.cores(), PUT_WARN_HOURS, TimeUnit.HOURS),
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
            node.profiles()),
        engine.space,
        clockMicros);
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
            clockMicros),
        config.objects());
  }

  private void registerMetrics(
      NodeMetrics metrics,
      Engine engine,
      MaintenanceModule maintenance,
      ObjectModule objects,
      DiskSpaceMonitor disk) {
    metrics.node(
        durable.raft().log(), disk, maintenance.upkeep, maintenance.scrub, maintenance.backups);
    registry.measureFreshness(
        engine.chunks, () -> engine.pins.pin(engine.catalogue::rows), clockMicros);
    metrics.tiles(engine.tiles, started(preparer));
    metrics.reads(engine.retrieval.totals());
    var resources = new ResourceMetrics(registry);
    resources.engine(engine.pins, engine.leases, engine.retrieval, objects.local());
    resources.slots("large_puts", started(ingest)::largePuts);
    resources.bytes("puts", started(ingest)::reservedBytes);
    metrics.edits(engine.catalogue);
    metrics.damage(engine.damage);
    metrics.recovery(durable.guard());
  }

  private LocalNode localNode(
      Engine engine,
      MaintenanceModule maintenance,
      ObjectModule objects,
      DiskSpaceMonitor disk,
      @Nullable ClusterModule cluster) {
    StationDirectory directory = engine.directory;
    NetworkRules networks = ComponentSettings.networks(config.networks(), names);
    monitor =
        new StationMonitor(
            vertx,
            new MonitoredStore(
                engine.catalogue, engine.pins, engine.queries, directory, () -> started(peers)),
            new StationMonitor.Capacity(directory::networks, directory::spareBytes),
            clockMicros);
    shutdown.add(Step.OVERVIEW, monitor::close);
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
            new Deletion(engine.catalogue, engine.queries, engine.pins, maintenance.repairer),
            maintenance.upkeep,
            maintenance.scrub,
            engine.damage,
            cluster == null
                ? LocalNode.Place.alone(identity.nodeId(), config.nodeNumber())
                : cluster.place(),
            maintenance.backups,
            objects,
            networks,
            disk::usedBytes,
            started(ingest).commits(),
            UnmarkedJoins::new),
        new LocalNode.Self(
            identity,
            config.nodeNumber(),
            Version.TEXT,
            () -> ports.addresses(durable.store()),
            durable.guard()::setAside),
        monitor);
  }

  private void chargeHeap(StationDirectory directory, ObjectModule objects) {
    HeapPool pool = HeapPool.PROCESS;
    shutdown.add(Step.HEAP, () -> pool.remove(this));
    pool.chargeStations(this, directory::heapBytes);
    pool.chargeStations(this, started(monitor)::heapBytes);
    pool.chargeStations(this, ports::peerStationBytes);
    pool.charge(this, started(ingest)::reservedBytes);
    pool.charge(this, ports::heldBytes);
    pool.charge(this, () -> (long) objects.local().activeUploads() << 20); // a block of 1 MiB each
  }

  private FederationModule federation(
      Engine engine, LocalNode local, Upkeep upkeep, @Nullable ClusterModule cluster) {
    BooleanSupplier mayReplicate = () -> cluster == null || cluster.mayReplicate();
    var formerCopies = new FormerCopies(engine.catalogue, upkeep);
    commits =
        new LocalCommitsAdapter(
            vertx,
            engine.workers,
            engine.catalogue,
            engine.queries,
            engine.pins,
            started(ingest),
            mayReplicate,
            formerCopies::archive);
    var federation =
        new FederationModule(
            vertx,
            config,
            identity.clusterId(),
            names,
            principals,
            cluster,
            node.environment(),
            local,
            commits,
            formerCopies);
    federation
        .links()
        .keepPartnerships(federation.settingsCalls(), federation::copyReturns, mayReplicate);
    started(ingest).overflowTo(federation.overflow());
    upkeep.keep(federation::owes);
    var renames =
        new NetworkRenames(
            config, names, federation.settings(), engine.stations, upkeep, federation.api());
    federation
        .settingsCalls()
        .addAsync("RenameNetwork", RenameNetworkRequest.parser(), renames::rename);
    new RenameFollower(
            engine.catalogue, federation.settings(), engine.stations, upkeep, federation.api())
        .start(vertx, () -> cluster == null || cluster.leadership().isSelf());
    return federation;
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
    ReadProfile reads = retrieval().totals();
    WarmupPort port = ports.warmupPort();
    var host =
        new ReadWarmup.Host(
            vertx,
            machine::state,
            () ->
                (cluster == null || cluster.leadership().isSelf() || cluster.reads.isServing())
                    && !started(ingest).isBusy(),
            () -> started(preparer).pending() == 0,
            () -> started(engine).stationPreparation.isAffordable(machine.state()),
            () -> reads.get(ReadProfile.Count.PREPARED) + reads.get(ReadProfile.Count.READS),
            port.federation()::isAlone,
            port::open);
    var created = new ReadWarmup(host, settings);
    shutdown.add(Step.WARM_UP, created::close);
    return created.start();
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

  Retrieval retrieval() {
    return started(engine).retrieval;
  }

  private int port() {
    return ports.port();
  }
}
