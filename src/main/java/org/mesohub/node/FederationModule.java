package org.mesohub.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Overflow;
import org.mesohub.api.SharedPeers;
import org.mesohub.catalog.DayEntry;
import org.mesohub.catalog.Registers;
import org.mesohub.catalog.Snapshots;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.config.HostPort;
import org.mesohub.config.NodeConfig;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.FederationSettings.Endpoint;
import org.mesohub.forward.FederationSettings.Peer;
import org.mesohub.forward.FederationSettings.Pull;
import org.mesohub.forward.ForwardingVerticle;
import org.mesohub.observation.Day;
import org.mesohub.retrieval.ApiErrors;
import org.mesohub.routing.Choice;
import org.mesohub.routing.Sharing;
import org.mesohub.service.LocalCommitsAdapter;
import org.mesohub.service.PeerRegistry;
import org.mesohub.tls.ClusterTrusts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The federation components of a node, for the peers in its configuration and those in the
 * catalogue.
 */
final class FederationModule {
  private static final Logger LOG = LoggerFactory.getLogger(FederationModule.class);

  /** Pause between two looks whether the nodes have agreed on others, milliseconds. */
  private static final long LOOK_MS = 200;

  /** Pause between two attempts to make the cluster's identity. */
  private static final long IDENTIFY_NANOS = 5_000_000_000L;

  private final NodeConfig config;
  private final PeerRegistry register;
  private final ClusterTrusts callers = new ClusterTrusts(List.of());
  private final ForwardingVerticle verticle;
  private final BooleanSupplier leads;
  private volatile List<String> clashes = List.of();
  private SortedMap<String, Registers.Value> followed;
  private volatile boolean missed;
  private volatile List<NodeConfig.Peer> configuredPeers;
  private long identifiedNanos;

  /**
   * @param side the other nodes of the cluster; null: this one is alone
   */
  FederationModule(
      Vertx vertx,
      NodeConfig config,
      String cluster,
      @Nullable ClusterModule side,
      LongSupplier clockMicros,
      NodeApi local,
      LocalCommitsAdapter commits) {
    CatalogueLog catalogue = commits.catalogue();
    NodeConfig.Federation federation = config.federation();
    this.config = config;
    this.configuredPeers = withLoadedAuthorities(federation.peers());
    this.identifiedNanos = System.nanoTime() - IDENTIFY_NANOS;
    this.register =
        new PeerRegistry(
            vertx,
            catalogue,
            cluster,
            federation.peers(),
            side == null ? () -> Snapshots.FEATURE_LEVEL : side::featureLevel);
    this.leads = side == null ? () -> true : side.leadership()::isSelf;
    this.followed = register.entries();
    this.verticle =
        new ForwardingVerticle(
            new FederationSettings(
                cluster,
                config.nodeId(),
                own(config.listen()),
                config.secure(),
                known(),
                federation.patience(),
                federation.hops(),
                federation.transit(),
                federation.queriesPerSecond(),
                closed(federation.closed(), config.networks().aliases()),
                config.networks().aliases(),
                () -> clashes,
                config.owned(),
                federation.acceptDeletionsFrom()),
            register::identity,
            new ForwardingVerticle.Catalogue(
                catalogue::state,
                () -> ApiErrors.translated(catalogue.linearizable()),
                clockMicros),
            clockMicros,
            local,
            commits,
            commits.workers());
  }

  /** All that are to be met now; lets them in by their certificates. */
  private List<Peer> known() {
    List<NodeConfig.Peer> configured = configuredPeers;
    List<NodeConfig.Peer> all = new ArrayList<>(configured);
    List<String> twice = new ArrayList<>();
    for (NodeConfig.Peer peer : register.peers()) {
      if (configured.stream().noneMatch(named -> named.cluster().equals(peer.cluster()))) {
        all.add(peer);
      } else {
        twice.add(
            "peer %s was added at runtime and is also in this node's configuration, which takes precedence"
                    .formatted(peer.cluster())
                + " here: remove it from the configuration, or run peer remove");
      }
    }
    clashes = List.copyOf(twice);
    if (config.isOpen() && all.stream().anyMatch(peer -> peer.dial() == NodeConfig.Peer.Dial.OUT)) {
      LOG.warn(
          "peers with dial: out reach this node's port, which requires no token: anyone who can"
              + " connect to loopback on such a peer has full access here; set security.tokens");
    }
    callers.become(all.stream().map(NodeConfig.Peer::tls).flatMap(Stream::ofNullable).toList());
    return all.stream()
        .map(peer -> peer(peer, !configured.contains(peer), config.networks().aliases()))
        .toList();
  }

  /** Reads the peers' authority files, so that a changed file makes a changed peer. */
  static List<NodeConfig.Peer> withLoadedAuthorities(List<NodeConfig.Peer> peers) {
    return peers.stream()
        .map(
            peer ->
                peer.withCredentials(peer.token(), peer.tls() == null ? null : peer.tls().loaded()))
        .toList();
  }

  /** Reconnects to the peers whose credentials have changed; queries in flight finish. */
  void reconfigure(List<NodeConfig.Peer> peers) {
    if (!peers.equals(configuredPeers)) {
      configuredPeers = peers;
      missed = true;
    }
  }

  /** Meets others when the nodes have agreed on that. */
  private void follow(Runnable met) {
    identify();
    SortedMap<String, Registers.Value> now = register.entries();
    if (missed || !now.equals(followed)) {
      missed = false;
      followed = now;
      verticle
          .meet(known())
          .onSuccess(all -> met.run())
          .onFailure(
              e -> {
                LOG.error("the peer list could not be applied; retrying", e);
                missed = true;
              });
    }
  }

  /** A cluster that others know gets an identity, from its leader. */
  private void identify() {
    long now = System.nanoTime();
    if (register.identity().isEmpty()
        && leads.getAsBoolean()
        && (!isAlone() || verticle.isAsked())
        && now - identifiedNanos > IDENTIFY_NANOS) {
      identifiedNanos = now;
      register.identify();
    }
  }

  private static Peer peer(NodeConfig.Peer peer, boolean added, Map<String, String> aliases) {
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
        added,
        peer.push() == null ? null : choice(peer.push(), aliases),
        peer.pull() == null
            ? null
            : new Pull(choice(peer.pull().chosen(), aliases), peer.pull().every()),
        peer.overflow());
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

  /** The networks that a sharing policy restricts. */
  static Set<String> closedNetworks(NodeConfig config) {
    return closed(config.federation().closed(), config.networks().aliases()).keySet();
  }

  /**
   * Under the names that are stored: a network that is closed by another name is closed as well.
   */
  private static Map<String, Set<String>> closed(
      Map<String, Set<String>> named, Map<String, String> aliases) {
    Map<String, Set<String>> closed = new HashMap<>();
    named.forEach(
        (network, clusters) ->
            closed.merge(
                aliases.getOrDefault(network, network),
                clusters.stream()
                    .map(name -> name.equals(NodeConfig.Federation.MEMBERS) ? Sharing.PEERS : name)
                    .collect(Collectors.toSet()),
                (one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet())));
    return closed;
  }

  /** Where a node reaches its own public port. */
  private static Endpoint own(HostPort listen) {
    return switch (listen.host()) {
      case "0.0.0.0" -> new Endpoint("127.0.0.1", listen.port());
      case "::", "0:0:0:0:0:0:0:0" -> new Endpoint("::1", listen.port());
      default -> new Endpoint(listen.host(), listen.port());
    };
  }

  /**
   * @param met is run whenever other clusters are met than before
   */
  Future<?> start(Vertx vertx, Runnable met) {
    return vertx
        .deployVerticle(verticle)
        .onSuccess(
            deployed -> {
              met.run();
              vertx.setPeriodic(LOOK_MS, look -> follow(met));
            });
  }

  /** Lets other clusters know that this node goes. */
  void leave() {
    verticle.leave();
  }

  /** What clients are served. */
  NodeApi served() {
    return verticle.federated();
  }

  /** Clusters that are known by their certificates when they call. */
  ClusterTrusts callers() {
    return callers;
  }

  SharedPeers list() {
    return register;
  }

  /** Whether there are no other clusters now. */
  boolean isAlone() {
    return verticle.peers().isEmpty();
  }

  /** Whether some of a day's rows are still to be passed on. */
  boolean owes(Day day, DayEntry rows) {
    return verticle.owes(day, rows);
  }

  /** The peers that take what there is no room for. */
  Overflow overflow() {
    return verticle.overflow();
  }

  FederationApi api() {
    return verticle;
  }
}
