package org.mesohub.federation;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.settings.Names;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.FederationSettings.Pull;
import org.mesohub.federation.digest.DigestSubscription;
import org.mesohub.federation.legacy.LegacyHealthCheck;
import org.mesohub.federation.legacy.LegacyPushTarget;
import org.mesohub.federation.overflow.PeerOverflow;
import org.mesohub.federation.peer.NetworkOwners;
import org.mesohub.federation.peer.OverflowLocations;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerDirectory;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.PendingRenames;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.federation.sync.CopyGuards;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.federation.sync.DeletionPush;
import org.mesohub.federation.sync.EditExchange;
import org.mesohub.federation.sync.EditPush;
import org.mesohub.federation.sync.EditReturn;
import org.mesohub.federation.sync.NativePushTarget;
import org.mesohub.federation.sync.PartnerCopies;
import org.mesohub.federation.sync.PeerPull;
import org.mesohub.federation.sync.PeerPush;
import org.mesohub.federation.sync.ReplicationSink;
import org.mesohub.federation.sync.SentCopies;
import org.mesohub.federation.sync.WithheldRows;
import org.mesohub.federation.tunnel.TunnelClient;
import org.mesohub.federation.tunnel.TunnelServer;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.tls.ClusterTrust;

/**
 * Manages the connections to all peers, direct or by reverse tunnel. Peers may be added and
 * removed; queries in flight to a removed one are allowed to finish. Confined to one context,
 * except for {@link #attach}, {@link #trackers} and {@link #clients}.
 */
final class PeerConnections implements PeerDirectory {
  /** Interval between checks of whether a removed peer still has queries in flight. */
  private static final long DRAIN_POLL_MS = 15_000;

  private final Vertx vertx;
  private final Context context;
  private final FederationSettings settings;
  private final Supplier<About> about;
  private final LongSupplier clockMicros;
  private final LocalCommits commits;
  private final ReplicationSink sink;
  private final OverflowLocations overflowLocations;
  private final SharingPolicies policies;
  private final DeletionExchange deletions;
  private final EditExchange edits;
  private final SentCopies sentCopies;
  private final CopyGuards guards;
  private final PendingRenames pendingRenames;
  final NetworkOwners owners;

  /** The connections by cluster name, in configuration order. */
  private Map<String, Connection> connections = Map.of();

  private final Map<String, TunnelServer> tunnelServers = new ConcurrentHashMap<>();

  /** The name of this cluster and the former names of its networks, when it last connected. */
  private List<?> names = List.of();

  private Future<?> lastUpdate = Future.succeededFuture();
  private volatile List<PeerTracker> trackers = List.of();
  private volatile Map<String, PeerClient> clients = Map.of();

  /**
   * The resources for one peer.
   *
   * @param stop stops background activity, and lets queries in flight continue
   * @param close releases the remaining resources
   */
  private record Connection(
      PeerTracker tracker, PeerClient client, Runnable stop, Runnable close) {}

  /**
   * @param about supplies the identity that this cluster announces
   */
  PeerConnections(
      Vertx vertx,
      Context context,
      FederationSettings settings,
      Supplier<About> about,
      LongSupplier clockMicros,
      LocalCommits commits,
      ReplicationSink sink,
      OverflowLocations overflowLocations,
      SharingPolicies policies,
      DeletionExchange deletions,
      EditExchange edits,
      SentCopies sentCopies,
      CopyGuards guards) {
    this.sentCopies = sentCopies;
    this.guards = guards;
    this.edits = edits;
    this.owners = new NetworkOwners(settings, commits, this::trackers);
    this.pendingRenames = new PendingRenames(commits, policies::renames);
    this.deletions = deletions;
    this.policies = policies;
    this.about = about;
    this.clockMicros = clockMicros;
    this.vertx = vertx;
    this.context = context;
    this.settings = settings;
    this.commits = commits;
    this.sink = sink;
    this.overflowLocations = overflowLocations;
  }

  /** Connects to new peers and retires removed ones. Updates are applied one after another. */
  Future<?> update(List<Peer> peers) {
    lastUpdate = lastUpdate.transform(before -> change(peers));
    return lastUpdate;
  }

  private Future<?> change(List<Peer> peers) {
    Names named = settings.names().get();
    List<?> current = List.of(named.cluster(), named.former());
    Map<String, Connection> next = new LinkedHashMap<>();
    Map<String, Connection> removed = new HashMap<>(connections);
    Future<?> connected = Future.succeededFuture();
    for (Peer peer : peers) {
      Connection existing = removed.get(peer.cluster());
      if (existing != null && current.equals(names) && existing.tracker().peer().equals(peer)) {
        removed.remove(peer.cluster());
        connected =
            connected.map(before -> {
              next.put(peer.cluster(), existing);
              return before;
            });
      } else {
        if (existing != null) {
          existing.stop().run(); // its replacement registers under the same name
        }
        connected =
            connected
                .compose(before -> connect(peer))
                .map(connection -> {
                  next.put(peer.cluster(), connection);
                  return connection;
                });
      }
    }
    return connected
        .onFailure(e -> next.values().forEach(this::discard))
        .map(all -> {
          connections = next;
          names = current;
          trackers = next.values().stream().map(Connection::tracker).toList();
          Map<String, PeerClient> nextClients = new HashMap<>();
          next.forEach((cluster, connection) -> nextClients.put(cluster, connection.client()));
          clients = Map.copyOf(nextClients);
          removed.values().forEach(this::retire);
          return all;
        });
  }

  /** Closes a connection that a failed update has opened. */
  private void discard(Connection connection) {
    if (!connections.containsValue(connection)) {
      connection.stop().run();
      connection.close().run();
    }
  }

  private void retire(Connection connection) {
    connection.stop().run();
    vertx.setPeriodic(
        DRAIN_POLL_MS,
        timer -> {
          if (connection.tracker().isIdle()) {
            vertx.cancelTimer(timer);
            connection.close().run();
          }
        });
  }

  /** The trackers of the current peers, in configuration order. */
  @Override
  public List<PeerTracker> trackers() {
    return trackers;
  }

  @Override
  public Map<String, PeerClient> clients() {
    return clients;
  }

  /** Completes, on any thread, when no query for this selection is in flight to a legacy peer. */
  Future<Void> awaitLegacyQueries(Selection selection) {
    Future<Void> finished = Future.succeededFuture();
    for (PeerClient client : clients.values()) {
      finished = finished.compose(before -> client.legacyQueries().whenFinished(selection));
    }
    return finished;
  }

  private Future<Connection> connect(Peer peer) {
    return switch (peer.dial()) {
      case BOTH -> Future.succeededFuture(subscribe(peer, peer, () -> 0).connection());
      case OUT -> {
        List<TunnelClient> tunnelClients = dialOut(peer);
        Subscribed subscribed =
            subscribe(
                peer, peer, () -> tunnelClients.stream().mapToInt(TunnelClient::tunnelCount).sum());
        long discovery =
            peer.link() == null
                ? -1
                : new MemberDiscovery(vertx, peer, subscribed.client())
                    .start(
                        () -> commits.leads() && subscribed.tracker().isStreaming(),
                        subscribed.tracker()::isQuiet);
        Runnable stop =
            () -> {
              vertx.cancelTimer(discovery);
              tunnelClients.forEach(TunnelClient::close);
            };
        yield Future.succeededFuture(subscribed.connection(stop, () -> {}));
      }
      case IN -> {
        var tunnelServer = new TunnelServer(vertx, context, peer);
        yield tunnelServer
            .start()
            .map(entry -> {
              tunnelServers.put(peer.cluster(), tunnelServer);
              Subscribed subscribed = subscribe(peer, peer.at(entry), tunnelServer::tunnelCount);
              tunnelServer.onTunnel(subscribed.link()::retry);
              tunnelServer.onClones(subscribed.tracker().identityLog()::recordClones);
              return subscribed.connection(() -> leave(peer, tunnelServer), tunnelServer::close);
            });
      }
      case CONTRACT -> {
        var tracker = new PeerTracker(peer, () -> 0);
        tracker.registerNames(() -> owners.link(tracker));
        tracker.registerFormer(() -> settings.names().get().former().keySet());
        var client = new PeerClient(vertx, peer, settings.identity());
        var link = new LegacyHealthCheck(vertx, settings.cluster(), tracker, client);
        link.start();
        Runnable stopReplication = startReplication(peer, peer, tracker);
        yield Future.succeededFuture(
            new Connection(
                tracker,
                client,
                () -> {
                  link.close();
                  stopReplication.run();
                },
                client::close));
      }
    };
  }

  private void leave(Peer peer, TunnelServer tunnelServer) {
    tunnelServers.remove(peer.cluster(), tunnelServer);
    tunnelServer.closeIdle();
  }

  /** Opens tunnels to each member of an inviter, or to each endpoint if no members are known. */
  private List<TunnelClient> dialOut(Peer peer) {
    List<TunnelClient> tunnelClients = new ArrayList<>();
    if (peer.link() != null && peer.link().link().getMembersCount() > 0) {
      for (String member : peer.link().link().getMembersMap().keySet()) {
        tunnelClients.add(new TunnelClient(vertx, settings, member, peer, member));
      }
    } else {
      for (Endpoint endpoint : peer.endpoints()) {
        String name = String.valueOf(tunnelClients.size());
        tunnelClients.add(new TunnelClient(vertx, settings, name, peer.at(endpoint), null));
      }
    }
    tunnelClients.forEach(TunnelClient::start);
    return tunnelClients;
  }

  /** A peer with a running digest subscription. */
  private record Subscribed(
      PeerTracker tracker, PeerClient client, DigestSubscription link, Runnable stopReplication) {
    Connection connection() {
      return connection(() -> {}, () -> {});
    }

    Connection connection(Runnable stop, Runnable close) {
      return new Connection(
          tracker,
          client,
          () -> {
            link.close();
            stopReplication.run();
            stop.run();
          },
          () -> {
            client.close();
            close.run();
          });
    }
  }

  /** Subscribes to a peer and starts replication; {@code dialled} may have a tunnel's address. */
  private Subscribed subscribe(Peer peer, Peer dialled, IntSupplier tunnelCount) {
    var tracker = new PeerTracker(peer, tunnelCount);
    tracker.registerRenames(pendingRenames);
    tracker.registerNames(() -> owners.link(tracker));
    tracker.registerFormer(() -> settings.names().get().former().keySet());
    var client = client(dialled, tracker);
    Runnable stopReplication = startReplication(peer, dialled, tracker);
    // A separate connection, so that unread query results cannot stall the heartbeats.
    var digestClient =
        new PeerClient(vertx, dialled, settings.identity(), PeerClient.DIGEST_WINDOW_BYTES);
    var link = new DigestSubscription(vertx, about, clockMicros, tracker, digestClient, client);
    link.start();
    return new Subscribed(tracker, client, link, stopReplication);
  }

  private PeerClient client(Peer dialled, PeerTracker tracker) {
    return new PeerClient(vertx, dialled, settings.identity()).whileCompatible(tracker);
  }

  /** Starts all replication, each kind on its own connection; returns the stop action. */
  private Runnable startReplication(Peer peer, Peer dialled, PeerTracker tracker) {
    List<Runnable> cleanups = new ArrayList<>();
    Choice pushed = peer.push();
    if (pushed != null) {
      var client = client(dialled, tracker);
      var call = new SingleResponseCalls(vertx, client);
      boolean legacy = peer.dial() == Dial.CONTRACT;
      PeerPush.Target target =
          legacy
              ? new LegacyPushTarget(
                  settings.cluster(),
                  commits,
                  WithheldRows.ofPush(commits, peer.cluster()),
                  call,
                  client,
                  settings.aliases())
              : new NativePushTarget(
                  settings.cluster(), call, () -> policies.toldTo(peer.cluster()));
      long pollMs = legacy ? LegacyPushTarget.POLL_MS : PeerPush.POLL_MS;
      Supplier<Choice> allowed = () -> policies.replicable(peer.cluster(), pushed);
      DeletionPush deletionPush =
          legacy ? null : new DeletionPush(settings.cluster(), peer.cluster(), call);
      var editPush =
          new EditPush(
              settings.cluster(),
              commits,
              edits,
              tracker,
              call,
              () -> policies.toldTo(peer.cluster()));
      var push =
          new PeerPush(
              commits,
              settings.cluster(),
              tracker,
              target,
              deletionPush,
              editPush,
              allowed,
              sentCopies,
              pollMs);
      tracker.registerPush(push::state, push::receiverIdentity, push::gaps);
      push.start();
      cleanups.add(push::close);
      cleanups.add(client::close);
    }
    Pull pulled = peer.pull() == null && peer.joint() != null ? PartnerCopies.PULL : peer.pull();
    if (pulled != null) {
      var client = client(dialled, tracker);
      var pull =
          new PeerPull(
              vertx,
              commits,
              settings.cluster(),
              tracker,
              client,
              sink,
              policies,
              deletions,
              edits,
              new PartnerCopies(settings, commits),
              guards,
              pulled);
      tracker.registerPull(pull::state, pull::mirrored);
      pull.start();
      cleanups.add(pull::close);
      cleanups.add(client::close);
    }
    if (peer.dial() != Dial.CONTRACT) {
      var client = client(dialled, tracker);
      var returns = new EditReturn(vertx, settings, commits, edits, peer, client);
      returns.start();
      cleanups.add(returns::close);
      cleanups.add(client::close);
    }
    configureOverflow(peer, dialled, tracker, cleanups);
    var ended = new AtomicBoolean();
    return () -> {
      if (ended.compareAndSet(false, true)) {
        cleanups.forEach(Runnable::run);
      }
    };
  }

  private void configureOverflow(
      Peer peer, Peer dialled, PeerTracker tracker, List<Runnable> cleanups) {
    if (peer.overflow()) {
      var client = client(dialled, tracker);
      var target =
          new PeerOverflow(vertx, settings.cluster(), tracker, client, overflowLocations, policies);
      tracker.registerOverflow(target, target::state);
      cleanups.add(client::close);
    } else {
      tracker.registerOverflow(null, () -> overflowLocations.state(peer.cluster()));
    }
  }

  /**
   * Accepts a reverse tunnel connection from a peer.
   *
   * @param caller the authenticated principal; null if authentication is not required
   */
  LinkEnd attach(String cluster, String node, long epoch, @Nullable String caller, LinkEnd other) {
    TunnelServer tunnelServer = tunnelServers.get(cluster);
    if (tunnelServer == null) {
      throw new ApiException(
          Reason.NOT_FOUND,
          "no cluster %s is expected to dial in: add it under peers, with dial: in"
              .formatted(cluster));
    }
    ClusterTrust trust = tunnelServer.peer().tls();
    if (caller == null
        && trust != null
        && (trust.authority() != null || trust.fingerprint() != null)) {
      throw new ApiException(
          Reason.UNAUTHENTICATED,
          "%s must authenticate with its client certificate".formatted(cluster));
    }
    if (caller != null && !caller.equals(cluster)) {
      throw new ApiException(
          Reason.FORBIDDEN,
          "%s cannot open a tunnel on behalf of %s: give that cluster a token whose principal is its name"
              .formatted(caller, cluster));
    }
    return tunnelServer.attach(node, epoch, other);
  }

  /** Closes the inbound tunnels, which would otherwise delay shutdown. */
  void leave() {
    tunnelServers.values().forEach(TunnelServer::close);
  }

  void close() {
    connections.values().forEach(connection -> connection.stop().run());
    connections.values().forEach(connection -> connection.close().run());
  }
}
