package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Overflow;
import org.mesohub.api.SharedPeers;
import org.mesohub.api.access.DisclosedNode;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.GuardedCopies;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PeerTable;
import org.mesohub.api.settings.PeerTable.Connection;
import org.mesohub.api.settings.Settings;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.CopyReturns;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.FederationSettings.Pull;
import org.mesohub.federation.ForwardingVerticle;
import org.mesohub.federation.LinkRoute;
import org.mesohub.grpc.PartnerPort;
import org.mesohub.grpc.Principals;
import org.mesohub.node.service.AccessList;
import org.mesohub.node.service.ClusterName;
import org.mesohub.node.service.FormerCopies;
import org.mesohub.node.service.Inviter;
import org.mesohub.node.service.Joiner;
import org.mesohub.node.service.LocalCommitsAdapter;
import org.mesohub.node.service.PeerCopies;
import org.mesohub.node.service.PeerCredentials;
import org.mesohub.node.service.PeerRegistry;
import org.mesohub.node.service.PeerShares;
import org.mesohub.node.service.SettingsCalls;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.proto.v1.CopyRequest;
import org.mesohub.proto.v1.LinkMembers;
import org.mesohub.proto.v1.NameClusterRequest;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.question.Owners;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.support.tls.ClusterTrusts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The federation components of a node, for the peers in its configuration and those in the
 * catalogue.
 */
final class FederationModule {
  private static final Logger LOG = LoggerFactory.getLogger(FederationModule.class);

  /** How often the catalogue is polled for a changed peer list. */
  private static final long POLL_MS = 200;

  /** Least time between two attempts to create the cluster's identity. */
  private static final long IDENTIFY_NANOS = 5_000_000_000L;

  private final NodeConfig config;
  private final PeerRegistry registry;
  private final Principals principals;
  private final PeerCredentials credentials;
  private volatile List<NodeConfig.Peer> trusted = List.of();
  private final ClusterName clusterName;
  private final Supplier<Names> names;
  private Names appliedNames;
  private final Settings settings;
  private final SettingsCalls settingsCalls;
  private final PeerShares shares;
  private final AccessList access;
  private final LinkModule links;
  private Map<String, LinkRoute> appliedRoutes;

  private final ClusterTrusts callers = new ClusterTrusts(List.of());
  private final ForwardingVerticle verticle;
  private final BooleanSupplier isLeader;
  private volatile List<String> clashes = List.of();
  private PeerTable applied;
  private volatile boolean dirty;
  private volatile List<NodeConfig.Peer> configuredPeers;
  private long identifiedNanos;
  private LinkMembers members = LinkMembers.getDefaultInstance();

  /** On a single node, {@code cluster} is null. */
  FederationModule(
      Vertx vertx,
      NodeConfig config,
      String clusterId,
      Supplier<Names> names,
      Principals principals,
      @Nullable ClusterModule cluster,
      NodeEnvironment environment,
      NodeApi local,
      LocalCommitsAdapter commits,
      FormerCopies formerCopies) {
    CatalogueLog catalogue = commits.catalogue();
    LongSupplier clockMicros = environment.clockMicros();
    NodeConfig.Federation federation = config.federation();
    this.config = config;
    this.configuredPeers = withLoadedAuthorities(federation.peers());
    this.identifiedNanos = System.nanoTime() - IDENTIFY_NANOS;
    this.settings = new Settings(catalogue);
    this.settingsCalls = new SettingsCalls(vertx);

    this.links = new LinkModule(vertx, config, settings, cluster, clockMicros);
    this.appliedRoutes = links.routes();
    this.registry =
        new PeerRegistry(vertx, catalogue, () -> names.get().cluster(), federation.peers());
    this.names = names;
    this.principals = principals;
    this.credentials = new PeerCredentials(registry, catalogue, principals);
    this.appliedNames = names.get();
    this.clusterName = new ClusterName(clusterId, config, catalogue, settings, registry);
    settingsCalls.addChange(
        "NameCluster", NameClusterRequest.parser(), request -> clusterName.set(request.getName()));
    this.isLeader = cluster == null ? () -> true : cluster.leadership()::isSelf;
    this.applied = registry.table();
    this.verticle =
        new ForwardingVerticle(
            new FederationSettings(
                names,
                config.nodeId(),
                selfEndpoint(config.listen()),
                config.secure(),
                loadPeers(),
                federation.patience(),
                federation.hops(),
                federation.transit(),
                federation.queriesPerSecond(),
                config.networks().aliases(),
                () -> Stream.concat(clashes.stream(), credentials.warnings().stream()).toList(),
                federation.acceptDeletionsFrom(),
                settings.view(Partner.KIND, Partner::all)),
            registry::identity,
            new ForwardingVerticle.Catalogue(
                catalogue::state,
                () -> ApiErrors.translated(catalogue.linearizable()),
                clockMicros),
            clockMicros,
            new DisclosedNode(local, new GuardedCopies(() -> catalogue.state().registers())),
            commits,
            commits.workers());
    verticle.setDigestTimeout(environment.timeouts().digest());
    verticle.setQuietAfter(environment.timeouts().quiet());
    verticle.setHoldingsFolder(config.data().resolve("peers"));
    this.shares = new PeerShares(settings, registry, local, verticle, principals);
    verticle.describeNetworks(this::descriptions);
    shares.addTo(settingsCalls);
    this.access = new AccessList(principals, local, verticle, clusterName);
    access.addTo(settingsCalls);
    links.serve(
        settingsCalls,
        new Inviter(
            config,
            settings,
            registry,
            shares,
            clusterName,
            formerCopies,
            verticle,
            () -> LinkModule.addresses(cluster),
            clockMicros),
        new Joiner(vertx, settings, registry, shares, clusterName, formerCopies, verticle),
        principals);
    verticle.setMaxCopyAge(federation.maxCopyAge());
    var copies =
        new PeerCopies(
            settings,
            verticle,
            name ->
                configuredPeers.stream()
                    .anyMatch(peer -> peer.cluster().equals(name) && peer.pull() != null));
    settingsCalls.addChange("Copy", CopyRequest.parser(), copies::change);
  }

  /** Returns the configured peers and those added at run time, and trusts their certificates. */
  private List<Peer> loadPeers() {
    List<NodeConfig.Peer> all = new ArrayList<>();
    List<Peer> peers = new ArrayList<>();
    for (PeerTable.Entry entry : applied.entries().values()) {
      LinkRoute route = appliedRoutes.get(entry.cluster());
      if (entry.connection() == Connection.INVITED && route != null) {
        // The keys of invited partners are not among the callers of the public port.
        peers.add(peer(entry, LinkModule.peer(entry.cluster(), route), route));
      }
      registry
          .connection(entry, configuredPeers)
          .ifPresent(peer -> {
            all.add(peer);
            peers.add(peer(entry, peer, null));
          });
    }
    Stream<String> unlinked =
        applied.names(entry -> entry.connection() == Connection.INVITED).stream()
            .filter(name -> !appliedRoutes.containsKey(name))
            .map(name ->
                "partner %s is not connected since the restore: run mesohub access resume, and if the backup had no secrets, invite or join it again with --replace"
                    .formatted(name));
    Stream<String> twice =
        applied
            .names(entry -> entry.connection() == Connection.CONFIGURED && entry.added() != null)
            .stream()
            .map(name ->
                "peer %s was added at runtime and is also in this node's configuration, which takes precedence here: remove it from the configuration, or run peer remove"
                    .formatted(name));
    clashes = Stream.concat(twice, unlinked).toList();
    trusted = all;
    if (config.isOpen()
        && !principals.requiresTokens()
        && all.stream().anyMatch(peer -> peer.dial() == NodeConfig.Peer.Dial.OUT)) {
      LOG.warn(
          "peers with dial: out reach this node's port, which requires no token: anyone who can"
              + " connect to loopback on such a peer has full access here; set security.tokens");
    }
    callers.become(all.stream().map(NodeConfig.Peer::tls).flatMap(Stream::ofNullable).toList());
    return List.copyOf(peers);
  }

  /** Reads the peers' authority files, so that a changed file makes a changed peer. */
  static List<NodeConfig.Peer> withLoadedAuthorities(List<NodeConfig.Peer> peers) {
    return peers.stream()
        .map(peer ->
            peer.withCredentials(peer.token(), peer.tls() == null ? null : peer.tls().loaded()))
        .toList();
  }

  /** Reconnects to the peers whose credentials have changed; queries in flight finish. */
  void reconfigure(List<NodeConfig.Peer> peers) {
    if (!peers.equals(configuredPeers)) {
      configuredPeers = peers;
      dirty = true;
    }
  }

  /** Applies the peer list if it has changed, or if the last attempt failed. */
  private void refreshPeers(Runnable onPeersChanged) {
    if (config.secure() != null) { // only then can callers present certificates
      credentials.checkCertificates(trusted);
      if (isLeader.getAsBoolean()) {
        credentials.recordTokenHolders();
      }
    }
    identify();
    announceMembers();
    PeerTable table = registry.table();
    Names named = names.get();
    Map<String, LinkRoute> routes = links.routes();
    if (dirty
        || !routes.equals(appliedRoutes)
        || !named.equals(appliedNames)
        || !table.equals(applied)) {
      appliedRoutes = routes;
      appliedNames = named;
      dirty = false;
      applied = table;
      verticle
          .meet(loadPeers())
          .onSuccess(all -> onPeersChanged.run())
          .onFailure(e -> {
            LOG.error("the peer list could not be applied; retrying", e);
            dirty = true;
          });
    }
  }

  /** Partners rarely ask for the members while their links are quiet. */
  private void announceMembers() {
    LinkMembers current = links.members();
    if (!current.equals(members)) {
      members = current;
      verticle.endQuiet();
    }
  }

  /** On the leader, creates the cluster's identity once it has peers or subscribers. */
  private void identify() {
    long now = System.nanoTime();
    if (registry.identity().isEmpty()
        && isLeader.getAsBoolean()
        && (!isAlone() || verticle.isAsked())
        && now - identifiedNanos > IDENTIFY_NANOS) {
      identifiedNanos = now;
      registry.identify();
    }
  }

  private Peer peer(PeerTable.Entry entry, NodeConfig.Peer peer, @Nullable LinkRoute link) {
    Map<String, String> aliases = appliedNames.aliases();
    Partner partner = entry.partner();
    Choice push = peer.push() == null ? null : choice(peer.push(), aliases);
    return new Peer(
        peer.cluster(),
        peer.endpoints().stream().map(a -> new Endpoint(a.host(), a.port())).toList(),
        switch (peer.dial()) {
          case BOTH -> Dial.BOTH;
          case IN -> Dial.IN;
          case OUT -> Dial.OUT;
          case CONTRACT -> Dial.CONTRACT;
        },
        peer.token(),
        peer.tls(),
        entry.connection() != Connection.CONFIGURED,
        push == null || partner == null ? push : push.within(partner.granted(Grant.JOINT)),
        peer.pull() == null
            ? null
            : new Pull(choice(peer.pull().chosen(), aliases), peer.pull().every()),
        peer.overflow(),
        partner == null ? null : partner.granted(Grant.JOINT),
        link);
  }

  private static Choice choice(NodeConfig.Chosen chosen, Map<String, String> aliases) {
    return new Choice(
        chosen.networks().stream()
            .map(network -> aliases.getOrDefault(network, network))
            .collect(Collectors.toCollection(TreeSet::new)),
        Collections.emptySortedSet(),
        chosen.firstDay(),
        chosen.lastDay());
  }

  /** The address at which this node reaches its own public port. */
  private static Endpoint selfEndpoint(HostPort listen) {
    return switch (listen.host()) {
      case "0.0.0.0" -> new Endpoint("127.0.0.1", listen.port());
      case "::", "0:0:0:0:0:0:0:0" -> new Endpoint("::1", listen.port());
      default -> new Endpoint(listen.host(), listen.port());
    };
  }

  /** Applies the configured name of the cluster; before {@link #start}. */
  Future<?> applyName(Vertx vertx) {
    return clusterName.start(vertx, isLeader);
  }

  /** Runs {@code onPeersChanged} after the start, and each time a new peer list is applied. */
  Future<?> start(Vertx vertx, Runnable onPeersChanged) {
    return vertx
        .deployVerticle(verticle)
        .onSuccess(deployed -> {
          onPeersChanged.run();
          vertx.setPeriodic(POLL_MS, timer -> refreshPeers(onPeersChanged));
        });
  }

  /** Notifies subscribed clusters that this node is shutting down. Calls in flight finish. */
  void leave() {
    verticle.leave();
  }

  /** The node as clients see it, with reads that may query peers. */
  NodeApi clientApi() {
    return verticle.federated();
  }

  /** The trust anchors by which calling clusters are authenticated. */
  ClusterTrusts trusts() {
    return callers;
  }

  /** The configured descriptions, by the current names of their networks. */
  Map<String, NetworkDescription> descriptions() {
    var current = new HashMap<>(config.networks().descriptions());
    names
        .get()
        .former()
        .forEach((old, name) -> {
          NetworkDescription moved = current.remove(old);
          if (moved != null) {
            current.putIfAbsent(name, moved);
          }
        });
    return current;
  }

  Settings settings() {
    return settings;
  }

  AccessList access() {
    return access;
  }

  CopyReturns copyReturns() {
    return verticle.copyReturns();
  }

  LinkModule links() {
    return links;
  }

  PartnerPort partnerPort() {
    return links.port();
  }

  SettingsCalls settingsCalls() {
    return settingsCalls;
  }

  SharedPeers peerRegistry() {
    return credentials;
  }

  /** Whether this cluster currently has no peers. */
  boolean isAlone() {
    return verticle.peers().isEmpty();
  }

  /** Whether a day has rows that are still to be replicated to a peer. */
  boolean owes(Day day, DayEntry rows) {
    return verticle.owes(day, rows);
  }

  /** The peers that accept puts while this cluster is full. */
  Overflow overflow() {
    return verticle.overflow();
  }

  FederationApi api() {
    return verticle;
  }

  Owners owners() {
    return verticle.answeringOwners();
  }
}
