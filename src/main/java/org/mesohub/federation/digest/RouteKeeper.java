package org.mesohub.federation.digest;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.api.RelayedList;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.ListCall;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerDirectory;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.storage.scan.Selection;

/**
 * Keeps the digest streams of a hub's peers from being quiet while a subscriber needs them. Only
 * requests cause its calls, and those that come too early are dropped, so that a ring of hubs does
 * not keep itself busy. Confined to one event loop.
 */
public final class RouteKeeper {
  private final Vertx vertx;
  private final FederationSettings settings;
  private final PeerDirectory peers;
  private final long pauseNanos;
  private final Map<PeerTracker, Long> calledNanos = new HashMap<>();

  /**
   * @param quietAfter see {@link HeartbeatPace}
   */
  public RouteKeeper(
      Vertx vertx, FederationSettings settings, PeerDirectory peers, Duration quietAfter) {
    this.vertx = vertx;
    this.settings = settings;
    this.peers = peers;
    this.pauseNanos = quietAfter.toNanos() / 2;
  }

  public void keepFresh(List<PeerTracker> sources) {
    long now = System.nanoTime();
    calledNanos.keySet().retainAll(peers.trackers());
    for (PeerTracker source : sources) {
      PeerClient client = peers.clients().get(source.cluster());
      long called =
          calledNanos.computeIfAbsent(source, first -> source.isQuiet() ? now - pauseNanos : now);
      if (now - called >= pauseNanos && client != null && !source.isLegacy() && !source.isDown()) {
        calledNanos.put(source, now);
        call(client);
      }
    }
  }

  /** The outcome does not matter: a peer that the call does not reach stays quiet. */
  private void call(PeerClient client) {
    Ticket ticket = Ticket.issue(RequestIds.random(), settings.cluster(), 0);
    Duration timeout = settings.patience();
    var request = FederationCodec.write(new RelayedList(ticket, Selection.ALL, timeout.toMillis()));
    ListCall.unary(vertx, client, FederationServiceGrpcClient.Confirm, request, timeout);
  }
}
