package org.mesohub.node;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.util.internal.PlatformDependent;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts;
import org.mesohub.api.Sensors;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.access.ScopedNode;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.SenderSettings;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.cluster.bus.ClusteredBus;
import org.mesohub.grpc.AllowedHosts;
import org.mesohub.grpc.ConsoleApi;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.GrpcOptions;
import org.mesohub.grpc.GrpcServerVerticle;
import org.mesohub.grpc.GrpcServices;
import org.mesohub.grpc.HostGuard;
import org.mesohub.grpc.HttpAccess;
import org.mesohub.grpc.InfluxState;
import org.mesohub.grpc.InternalServerVerticle;
import org.mesohub.grpc.LeaderPuts;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.PortLimits;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.http.HttpVerticle;
import org.mesohub.http.MapTiles;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.http.spool.Spool;
import org.mesohub.input.senders.ConsoleListener;
import org.mesohub.node.service.LocalNode;
import org.mesohub.proto.v1.ConsolePorts;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.tls.ClusterTrusts;
import org.mesohub.support.tls.PublicTls;
import org.mesohub.weather.statistics.Workspace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network listeners of a node: one port for clients and, in a multi-node cluster, one for the
 * other nodes.
 */
final class Ports {
  /** The blocks and messages of an object that its client leaves unread. */
  private static final long OBJECT_READ_BYTES = 8 << 20;

  private static final int OBJECTS_MIN = 8;

  private static final long SPOOL_SWEEP_MS = 30_000;

  /** How soon a wrong clock is logged if nobody asks for the status. */
  private static final long CLOCK_CHECK_MS = 10_000;

  private static final long RELOAD_MS = 10_000;
  private static final Logger LOG = LoggerFactory.getLogger(Ports.class);

  private final Vertx vertx;
  private final NodeConfig config;
  private final PrometheusMeterRegistry registry;
  private final LongSupplier clockMicros;
  private final NodeClock clock;
  private final List<GrpcServerVerticle> servers = new ArrayList<>();
  private final ResultCache results;
  private @Nullable FederationModule federation;
  private final RelayTurns objects =
      new RelayTurns(
          (int) Math.max(OBJECTS_MIN, HeapPlan.OBJECT_READS.bytes() / OBJECT_READ_BYTES),
          "objects are being read");
  private final SendBudget sendBudget =
      SendBudget.of(HeapPlan.HEAP_BYTES, PlatformDependent.maxDirectMemory());
  private final List<PortGuard> guards = new CopyOnWriteArrayList<>();
  private final Spool spool;
  private final WebGuard webGuard;
  private final InfluxState influx = new InfluxState();
  private volatile @Nullable ConsoleListener consoles;
  private volatile @Nullable WarmupPort warmupPort;
  private volatile ClusteredBus.@Nullable Bind memberBind;

  /** Completes with the reason when the node has stopped for good. */
  final CompletableFuture<String> fatal = new CompletableFuture<>();

  private BooleanSupplier crowded = () -> false;
  private ToLongFunction<String> expectedNanos = caller -> 0;

  Ports(
      Vertx vertx,
      NodeConfig config,
      PrometheusMeterRegistry registry,
      NodeEnvironment environment,
      NodeClock clock) {
    this.clock = clock;
    this.vertx = vertx;
    this.config = config;
    this.registry = registry;
    this.clockMicros = environment.clockMicros();
    this.results = ResultCacheFactory.of(vertx, config, environment.steadyNanos());
    this.spool =
        new Spool(config.data().resolve("spill"), config.http().spoolBytes(), System::nanoTime);
    this.webGuard = new WebGuard(HeapPlan.HEAP_BYTES, sendBudget, spool);
    new ResourceMetrics(registry).ports(guards, webGuard, objects);
    Gauge.builder("mesohub.http.spool.bytes", spool, Spool::usedBytes)
        .description("Disk space of binary files held for downloads")
        .register(registry);
    influx.stationTag(config.senders().stationTag());
    var metrics = new NodeMetrics(registry);
    metrics.results(results);
    metrics.web(webGuard);
    metrics.sendBuffers(sendBudget);
  }

  /**
   * Opens the internal port, then the public one and that of consoles.
   *
   * @param withheld the lines of the status about what an upgrade has begun to withhold
   * @param between runs after the internal port has opened and before the public one does
   */
  Future<?> open(
      LocalNode node,
      NodeStore store,
      @Nullable ClusterModule cluster,
      FederationModule federation,
      Principals principals,
      Alerts alerts,
      RememberedAnswers answers,
      Sensors sensors,
      StoredConsoles keys,
      Supplier<List<String>> mqtt,
      Supplier<List<String>> withheld,
      Supplier<SiteSetting> site,
      Supplier<Future<?>> between) {
    this.federation = federation;
    vertx.setPeriodic(
        SPOOL_SWEEP_MS, timer -> vertx.executeBlocking(Executors.callable(spool::sweep), false));
    vertx.setPeriodic(1, CLOCK_CHECK_MS, timer -> clock.problem());
    crowded =
        () ->
            node.isCrowded()
                || objects.isCrowded()
                || webGuard.isCrowded()
                || sendBudget.isCrowded();
    expectedNanos = node::expectedNanos;
    new NodeMetrics(registry).crowded(crowded);

    Supplier<List<String>> problems =
        () ->
            Stream.of(
                    store.mongo().problem().stream(),
                    results.problems().stream(),
                    clock.problem().stream(),
                    Stream.ofNullable(cluster).map(member -> member.sharedProblem.get()))
                .flatMap(all -> all)
                .filter(text -> !text.isEmpty())
                .toList();
    var readiness =
        new Readiness(vertx, () -> Future.all(store.ready(), node.ready()).mapEmpty(), problems);
    fatal.thenAccept(readiness::failLiveness);
    var scoped = new ScopedNode(federation.clientApi(), federation.api());
    var networks = new NetworkDescriptions(federation::descriptions, federation.api()::announced);
    var http =
        new HttpVerticle(
            readiness,
            config.metrics().enabled() ? registry : null,
            Web.builder(scoped, new HttpAccess(principals), clockMicros)
                .limits(webGuard, crowded)
                .cluster(cluster == null ? null : cluster.monitor())
                .federation(federation.api(), federation::isAlone, config.http().allowPartial())
                .results(results)
                .mapTiles(new MapTiles(config.http().mapTiles(), config.http().mapAttribution()))
                .networks(networks)
                .owners(federation.owners())
                .site(site)
                .build());

    if (cluster != null) {
      cluster.monitor().problemsFrom(problems);
    }
    var services =
        new GrpcServices(
            scoped,
            results,
            objects,
            principals,
            new GrpcMetrics(registry),
            readiness,
            cluster == null ? null : cluster.monitor(),
            new GrpcServices.Federated(
                federation.api(),
                federation.peerRegistry(),
                config.nodeId(),
                federation.settingsCalls().all(),
                federation.partnerPort(),
                federation.owners()),
            webGuard,
            alerts,
            mqtt,
            () -> Stream.concat(problems.get().stream(), withheld.get().stream()).toList(),
            networks,
            sensors,
            new ConsoleApi(vertx, keys, this::consolePorts));
    var listener =
        new ConsoleListener(
            keys,
            answers.records(),
            () -> new LeaderPuts(vertx, services, relay(cluster), guard()),
            services.metrics(),
            principals,
            clock::read);
    consoles = listener;
    federation.partnerPort().enable(services, this::guard, relay(cluster));
    warmupPort = new WarmupPort(vertx, services, http, this::guard, federation, clockMicros);
    return vertx
        .deployVerticle(http)
        .compose(deployed -> vertx.deployVerticle(listener))
        .compose(deployed ->
            cluster == null ? Future.succeededFuture() : openInternal(services, http, cluster))
        .compose(deployed -> between.get())
        .compose(ready -> openPublic(services, http, cluster, federation.trusts()))
        .compose(opened -> openConsoles(config.senders()));
  }

  /** Memory and disk space for one aggregation, out of a caller's share. */
  Workspace workspace(String caller) {
    return webGuard.workspace(caller);
  }

  private Future<?> openConsoles(SenderSettings senders) {
    ConsoleListener listener = Objects.requireNonNull(consoles);
    listener.configure(senders, config.networks().aliases());
    HostPort address = senders.listen();
    if (address != null && address.equals(new HostPort(config.listen().host(), port()))) {
      // Vert.x would divide the connections between both servers.
      return Future.failedFuture(address + " is the public port: give senders.listen another");
    }
    return listener
        .listen(address)
        .recover(e -> Future.failedFuture(address == null ? e : bindFailure(e, address)));
  }

  private ConsolePorts consolePorts() {
    var ports = ConsolePorts.newBuilder();
    HostPort own = Objects.requireNonNull(consoles).address();
    if (own != null) {
      ports.setListener(consolePort(own));
    }
    if (config.secure() == null) {
      ports.setPublicPort(consolePort(config.listen()).setNumber(port()));
    }
    return ports.build();
  }

  private static ConsolePorts.Port.Builder consolePort(HostPort address) {
    return ConsolePorts.Port.newBuilder()
        .setHost(address.isWildcard() ? "" : address.host())
        .setNumber(address.port())
        .setLoopback(address.isLoopback());
  }

  private @Nullable RelayOptions relay(@Nullable ClusterModule cluster) {
    return cluster == null
        ? null
        : new RelayOptions(
            config.nodeId(), cluster.leadership(), cluster.leadership(), config.cluster().tls());
  }

  private Future<?> openPublic(
      GrpcServices services,
      HttpVerticle http,
      @Nullable ClusterModule cluster,
      ClusterTrusts callers) {
    HostPort plain = config.plain();
    Future<?> opened = open(config.listen(), tls(callers), false, services, http, cluster);
    return plain == null
        ? opened
        : opened.compose(secure -> open(plain, null, true, services, http, cluster));
  }

  private GrpcOptions.@Nullable Tls tls(ClusterTrusts callers) {
    PublicTls identity = config.secure();
    return identity == null ? null : new GrpcOptions.Tls(identity, callers);
  }

  private Future<?> open(
      HostPort address,
      GrpcOptions.@Nullable Tls tls,
      boolean contractOnly,
      GrpcServices services,
      HttpVerticle http,
      @Nullable ClusterModule cluster) {
    var options =
        new GrpcOptions(
            address.host(),
            address.port(),
            GrpcOptions.DRAIN_MS,
            tls,
            contractOnly,
            allowedHosts());
    PortGuard guard = guard();
    RelayOptions relay = relay(cluster);
    return vertx
        .deployVerticle(
            () -> {
              var server = new GrpcServerVerticle(options, services, guard, http, relay);
              server.share(influx, Objects.requireNonNull(consoles)::handle);
              synchronized (servers) {
                servers.add(server);
              }
              return server;
            },
            new DeploymentOptions().setInstances(cores()))
        .recover(failure -> Future.failedFuture(bindFailure(failure, address)));
  }

  /** Adds the address to a failure to bind, which the system's message lacks. */
  static Throwable bindFailure(Throwable failure, HostPort address) {
    return failure instanceof BindException
        ? new IllegalStateException(
            "cannot listen on %s (%s): stop the process that uses it, or set another address in the configuration"
                .formatted(address, failure.getMessage()),
            failure)
        : failure;
  }

  /** The local addresses of the ports for other members. The first call may block. */
  ClusteredBus.Bind memberBind(Members members) {
    if (memberBind == null) {
      memberBind =
          BindAddress.choose(members, config.cluster().bind(), config.cluster().tls() != null);
    }
    return memberBind;
  }

  private Future<?> openInternal(GrpcServices services, HttpVerticle http, ClusterModule cluster) {
    Members members = Objects.requireNonNull(config.cluster().members());
    var address = new HostPort(memberBind(members).host(), members.self().internalPort());
    var options = new GrpcOptions(address.host(), address.port(), GrpcOptions.DRAIN_MS);
    PortGuard guard = guard();
    // Without certificates a browser can reach this port as well.
    var hosts = new HostGuard(config.cluster().tls() == null ? allowedHosts() : AllowedHosts.ANY);
    return vertx
        .deployVerticle(
            () ->
                new InternalServerVerticle(
                    options,
                    services,
                    cluster.services(services.metrics()),
                    guard,
                    cluster.leadership(),
                    config.cluster().tls(),
                    request -> {
                      if (hosts.admits(request)) {
                        http.handle(request);
                      }
                    }),
            new DeploymentOptions().setInstances(cores()))
        .recover(failure -> Future.failedFuture(bindFailure(failure, address)));
  }

  /** The configured hosts, and the names that the rest of the configuration gives this cluster. */
  private AllowedHosts allowedHosts() {
    List<String> names = new ArrayList<>(config.allowedHosts());
    Members members = config.cluster().members();
    if (members != null) {
      for (Member member : members.all()) {
        names.add(member.host());
        names.add(member.publicAddress());
      }
    }
    PublicTls secure = config.secure();
    if (secure != null) {
      names.addAll(secure.hostNames());
    }
    return new AllowedHosts(names);
  }

  /** The heap that requests and responses hold in the ports. */
  long heldBytes() {
    long bytes = sendBudget.usedBytes() + webGuard.heldBytes() + results.heldBytes();
    for (PortGuard guard : guards) {
      bytes += guard.unfinishedBytes();
    }
    return bytes;
  }

  long peerStationBytes() {
    return webGuard.peerStationBytes().get();
  }

  private PortGuard guard() {
    var guard =
        new PortGuard(
            PortLimits.of(HeapPlan.HEAP_BYTES),
            crowded,
            expectedNanos,
            sendBudget,
            config.http().allowPartial());
    guards.add(guard);
    return guard;
  }

  /** Applies the settings of senders. Blocks. */
  void reload(NodeConfig next) {
    influx.stationTag(next.senders().stationTag());
    try {
      Blocking.await(openConsoles(next.senders()), RELOAD_MS, "the port for consoles");
    } catch (RuntimeException e) {
      HostPort open = Objects.requireNonNull(consoles).address();
      LOG.error("senders.listen stays {}: {}", open == null ? "closed" : open, e.getMessage());
    }
  }

  /** Available once the ports are open. */
  WarmupPort warmupPort() {
    return Objects.requireNonNull(warmupPort);
  }

  /** The public port; 0 before it is open. */
  int port() {
    synchronized (servers) {
      return servers.isEmpty() ? 0 : servers.get(0).port();
    }
  }

  /** Describes every listener, including that of the embedded engine. */
  List<String> addresses(NodeStore store) {
    List<String> all = new ArrayList<>();
    all.add(
        "gRPC and HTTP%s on %s"
            .formatted(
                config.secure() == null ? "" : " over TLS",
                new HostPort(config.listen().host(), port())));
    if (config.plain() != null) {
      all.add("the contract of 2018 in plain text on " + config.plain());
    }
    ConsoleListener listener = consoles;
    if (listener != null && listener.address() != null) {
      all.add("weather consoles on " + listener.address());
    }
    Members members = config.cluster().members();
    if (members != null) {
      Member self = members.self();
      all.add(
          "other nodes on %s:%d, %d, discovery on %s:%d"
              .formatted(
                  memberBind(members).host(),
                  self.internalPort(),
                  self.busPort(),
                  memberBind(members).discoveryHost(),
                  self.discoveryPort()));
    }
    store.enginePort().ifPresent(port -> all.add("embedded MongoDB engine on 127.0.0.1:" + port));
    return List.copyOf(all);
  }

  /** Stops accepting calls, drains those in flight for a limited time, then closes. */
  Future<?> close() {
    if (federation != null) {
      federation.leave();
    }
    Future<?> links =
        federation == null ? Future.succeededFuture() : federation.partnerPort().close();
    List<String> deployments = new ArrayList<>();
    synchronized (servers) {
      servers.forEach(server -> deployments.add(server.deploymentID()));
    }
    ConsoleListener listener = consoles;
    if (listener != null) {
      deployments.add(listener.deploymentID());
    }
    return Future.join(
            deployments.stream()
                .filter(Objects::nonNull)
                .distinct() // the instances share one deployment
                .filter(vertx.deploymentIDs()::contains) // not one that failed to open the port
                .map(vertx::undeploy)
                .toList())
        .eventually(() -> links)
        .onComplete(closed -> spool.close())
        .onComplete(closed -> results.close());
  }

  /** The number of event loops: one per core, and at least two. */
  static int cores() {
    return Math.max(2, Runtime.getRuntime().availableProcessors());
  }
}
