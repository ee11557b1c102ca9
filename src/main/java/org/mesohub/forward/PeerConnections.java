package org.mesohub.forward;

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
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.FederationSettings.Endpoint;
import org.mesohub.forward.FederationSettings.Peer;
import org.mesohub.forward.FederationSettings.Pull;
import org.mesohub.forward.digest.DigestSubscription;
import org.mesohub.forward.legacy.LegacyHealthCheck;
import org.mesohub.forward.legacy.LegacyPushTarget;
import org.mesohub.forward.overflow.PeerOverflow;
import org.mesohub.forward.peer.OverflowLocations;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerDirectory;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.SharingPolicies;
import org.mesohub.forward.peer.SingleResponseCalls;
import org.mesohub.forward.sync.DeletionExchange;
import org.mesohub.forward.sync.DeletionPush;
import org.mesohub.forward.sync.EditExchange;
import org.mesohub.forward.sync.EditPush;
import org.mesohub.forward.sync.NativePushTarget;
import org.mesohub.forward.sync.PeerPull;
import org.mesohub.forward.sync.PeerPush;
import org.mesohub.forward.sync.ReplicationSink;
import org.mesohub.forward.sync.WithheldRows;
import org.mesohub.forward.tunnel.TunnelClient;
import org.mesohub.forward.tunnel.TunnelServer;
import org.mesohub.query.Selection;
import org.mesohub.routing.About;
import org.mesohub.routing.Choice;
import org.mesohub.tls.ClusterTrust;

/**
 * Manages the connections to all peers, direct or by reverse tunnel. Peers may be added and
 * removed; queries in flight to a removed one are allowed to finish. Confined to one context,
 * except for {@link #attach}, {@link #books} and {@link #clients}.
 */
final class PeerConnections implements PeerDirectory {
  /** Pause between two looks whether queries are still with a peer that has gone. */
  private static final long RETIRE_MS = 15_000;

  private final Vertx vertx;
  private final Context context;
  private final FederationSettings settings;
  private final Supplier<About> about;
  private final LongSupplier clockMicros;
  private final LocalCommits commits;
  private final ReplicationSink intake;
  private final OverflowLocations notes;
  private final SharingPolicies policies;
  private final DeletionExchange deletions;
  private final EditExchange edits;

  /** By cluster, in the order in which they were named. */
  private Map<String, Way> ways = Map.of();

  private final Map<String, TunnelServer> dialIns = new ConcurrentHashMap<>();
  private Future<?> changed = Future.succeededFuture();
  private volatile List<PeerTracker> books = List.of();
  private volatile Map<String, PeerClient> clients = Map.of();

  /**
   * What leads to one peer.
   *
   * @param leave ends what is held open for no query
   * @param close ends all else
   */
  private record Way(PeerTracker book, PeerClient client, Runnable leave, Runnable close) {}

  /**
   * @param about what this cluster says of itself
   */
  PeerConnections(
      Vertx vertx,
      Context context,
      FederationSettings settings,
      Supplier<About> about,
      LongSupplier clockMicros,
      LocalCommits commits,
      ReplicationSink intake,
      OverflowLocations notes,
      SharingPolicies policies,
      DeletionExchange deletions,
      EditExchange edits) {
    this.edits = edits;
    this.deletions = deletions;
    this.policies = policies;
    this.about = about;
    this.clockMicros = clockMicros;
    this.vertx = vertx;
    this.context = context;
    this.settings = settings;
    this.commits = commits;
    this.intake = intake;
    this.notes = notes;
  }

  /** Begins to listen to those that are new, and leaves those that are not among them any more. */
  Future<?> become(List<Peer> peers) {
    changed = changed.transform(before -> change(peers));
    return changed;
  }

  private Future<?> change(List<Peer> peers) {
    Map<String, Way> next = new LinkedHashMap<>();
    Map<String, Way> gone = new HashMap<>(ways);
    Future<?> met = Future.succeededFuture();
    for (Peer peer : peers) {
      Way known = gone.get(peer.cluster());
      if (known != null && known.book().peer().equals(peer)) {
        gone.remove(peer.cluster());
        met =
            met.map(
                before -> {
                  next.put(peer.cluster(), known);
                  return before;
                });
      } else {
        if (known != null) {
          known.leave().run(); // its name is taken by the new one
        }
        met =
            met.compose(before -> meet(peer))
                .map(
                    way -> {
                      next.put(peer.cluster(), way);
                      return way;
                    });
      }
    }
    return met.onFailure(e -> next.values().forEach(this::discard))
        .map(
            all -> {
              ways = next;
              books = next.values().stream().map(Way::book).toList();
              Map<String, PeerClient> called = new HashMap<>();
              next.forEach((cluster, way) -> called.put(cluster, way.client()));
              clients = Map.copyOf(called);
              gone.values().forEach(this::retire);
              return all;
            });
  }

  /** Takes one back that was met in vain. */
  private void discard(Way way) {
    if (!ways.containsValue(way)) {
      way.leave().run();
      way.close().run();
    }
  }

  private void retire(Way way) {
    way.leave().run();
    vertx.setPeriodic(
        RETIRE_MS,
        look -> {
          if (way.book().isIdle()) {
            vertx.cancelTimer(look);
            way.close().run();
          }
        });
  }

  /** What is known of them, in the order in which they were named. */
  @Override
  public List<PeerTracker> books() {
    return books;
  }

  /** Calls to them, by cluster. */
  @Override
  public Map<String, PeerClient> clients() {
    return clients;
  }

  /** Completes, on any thread, when none of them is asked exactly this by the 2018 contract. */
  Future<Void> foreignAnswered(Selection selection) {
    Future<Void> answered = Future.succeededFuture();
    for (PeerClient client : clients.values()) {
      answered = answered.compose(before -> client.foreignQueries().over(selection));
    }
    return answered;
  }

  private Future<Way> meet(Peer peer) {
    return switch (peer.dial()) {
      case BOTH -> Future.succeededFuture(listen(peer, peer, () -> 0).way());
      case OUT -> {
        List<TunnelClient> out = dialOut(peer);
        Listening heard =
            listen(peer, peer, () -> out.stream().mapToInt(TunnelClient::lines).sum());
        yield Future.succeededFuture(heard.way(() -> out.forEach(TunnelClient::close), () -> {}));
      }
      case IN -> {
        var in = new TunnelServer(vertx, context, peer);
        yield in.start()
            .map(
                entry -> {
                  dialIns.put(peer.cluster(), in);
                  Listening heard = listen(peer, peer.at(entry), in::lines);
                  in.onLine(heard.link()::retry);
                  return heard.way(() -> leave(peer, in), in::close);
                });
      }
      case CONTRACT -> {
        var book = new PeerTracker(peer, () -> 0);
        var client = new PeerClient(vertx, peer, settings.identity());
        var link = new LegacyHealthCheck(vertx, settings.cluster(), book, client);
        link.start();
        Runnable noMore = passOn(peer, peer, book);
        yield Future.succeededFuture(
            new Way(
                book,
                client,
                () -> {
                  link.close();
                  noMore.run();
                },
                client::close));
      }
    };
  }

  private void leave(Peer peer, TunnelServer in) {
    dialIns.remove(peer.cluster(), in);
    in.leave();
  }

  private List<TunnelClient> dialOut(Peer peer) {
    List<TunnelClient> out = new ArrayList<>();
    for (Endpoint endpoint : peer.endpoints()) {
      // Two endpoints may be one node: what it knows by this name it takes for one after the other.
      String name = settings.node() + "/" + out.size();
      out.add(
          new TunnelClient(
              vertx,
              settings.cluster(),
              name,
              peer.at(endpoint),
              settings.identity(),
              settings.own()));
    }
    out.forEach(TunnelClient::start);
    return out;
  }

  /** A peer that is listened to. */
  private record Listening(
      PeerTracker book, PeerClient client, DigestSubscription link, Runnable noMore) {
    Way way() {
      return way(() -> {}, () -> {});
    }

    Way way(Runnable leave, Runnable close) {
      return new Way(
          book,
          client,
          () -> {
            link.close();
            noMore.run();
            leave.run();
          },
          () -> {
            client.close();
            close.run();
          });
    }
  }

  /** Listens to a peer, which is called at an address of its own or one that leads to it. */
  private Listening listen(Peer peer, Peer called, IntSupplier lines) {
    var book = new PeerTracker(peer, lines);
    var client = new PeerClient(vertx, called, settings.identity());
    Runnable noMore = passOn(peer, called, book);
    // Connections of its own: answers that nobody reads must not make it silent.
    var own = new PeerClient(vertx, called, settings.identity(), PeerClient.SIGNS_WINDOW_BYTES);
    var link = new DigestSubscription(vertx, about, clockMicros, book, own, client);
    link.start();
    return new Listening(book, client, link, noMore);
  }

  /**
   * Begins to pass rows on to a peer, and to fetch some from it, on connections of their own; gives
   * what ends that.
   */
  private Runnable passOn(Peer peer, Peer called, PeerTracker book) {
    List<Runnable> ends = new ArrayList<>();
    Choice pushed = peer.push();
    if (pushed != null) {
      var client = new PeerClient(vertx, called, settings.identity());
      var call = new SingleResponseCalls(vertx, client);
      boolean foreign = peer.dial() == Dial.CONTRACT;
      PeerPush.Way way =
          foreign
              ? new LegacyPushTarget(
                  settings.cluster(),
                  commits,
                  WithheldRows.ofPush(commits, peer.cluster()),
                  call,
                  client,
                  settings.aliases())
              : new NativePushTarget(
                  settings.cluster(), call, () -> policies.toldTo(peer.cluster()));
      long look = foreign ? LegacyPushTarget.LOOK_MS : PeerPush.LOOK_MS;
      Supplier<Choice> allowed = () -> pushed.without(policies.closedTo(peer.cluster()));
      DeletionPush deleted =
          foreign ? null : new DeletionPush(settings.cluster(), peer.cluster(), call);
      var edited =
          new EditPush(
              settings.cluster(),
              commits,
              edits,
              book,
              call,
              () -> policies.toldTo(peer.cluster()));
      var push =
          new PeerPush(commits, settings.cluster(), book, way, deleted, edited, allowed, look);
      book.pushed(push::state, push::taker, push::gaps);
      push.start();
      ends.add(push::close);
      ends.add(client::close);
    }
    Pull pulled = peer.pull();
    if (pulled != null) {
      var client = new PeerClient(vertx, called, settings.identity());
      var pull =
          new PeerPull(
              vertx,
              commits,
              settings.cluster(),
              book,
              client,
              intake,
              policies,
              deletions,
              edits,
              pulled);
      book.pulled(pull::state, pull::mirrored);
      pull.start();
      ends.add(pull::close);
      ends.add(client::close);
    }
    overflow(peer, called, book, ends);
    var ended = new AtomicBoolean();
    return () -> {
      if (ended.compareAndSet(false, true)) {
        ends.forEach(Runnable::run);
      }
    };
  }

  private void overflow(Peer peer, Peer called, PeerTracker book, List<Runnable> ends) {
    if (peer.overflow()) {
      var client = new PeerClient(vertx, called, settings.identity());
      var way = new PeerOverflow(vertx, settings.cluster(), book, client, notes, policies);
      book.overflows(way, way::state);
      ends.add(client::close);
    } else {
      book.overflows(null, () -> notes.state(peer.cluster()));
    }
  }

  /**
   * Takes in a connection that a peer holds open.
   *
   * @param caller as it has proved; null where nobody has to
   */
  LinkEnd attach(String cluster, String node, long epoch, @Nullable String caller, LinkEnd other) {
    TunnelServer in = dialIns.get(cluster);
    if (in == null) {
      throw new ApiException(
          Reason.NOT_FOUND,
          "no cluster %s is expected to dial in: add it under peers, with dial: in"
              .formatted(cluster));
    }
    ClusterTrust trust = in.peer().tls();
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
    return in.attach(node, epoch, other);
  }

  /** Lets go of connections that others hold open, which would hold up the end of this node. */
  void leave() {
    dialIns.values().forEach(TunnelServer::close);
  }

  void close() {
    ways.values().forEach(way -> way.leave().run());
    ways.values().forEach(way -> way.close().run());
  }
}
