package org.mesohub.cluster.bus;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.mesohub.storage.placement.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A failure detector: pings every peer over the bus, and logs each change of its reachability once.
 * The address of an unresponsive peer is checked by an {@link IdentityProbe}. The pings also give
 * the endpoint its peers' clock offsets.
 */
public final class BusWatchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BusWatchdog.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** A peer is down after this long without a response; also the interval of identity probes. */
  private static final Duration DOWN_AFTER = Duration.ofSeconds(3);

  /**
   * The health of a peer.
   *
   * @param silentMillis time since its last response; -1 if it never responded
   * @param roundTripMicros round-trip time of the last successful ping; -1 if there was none
   * @param lateFrames number of its frames that were dropped as stale
   */
  public record PeerState(
      String id, boolean up, long silentMillis, long roundTripMicros, long lateFrames) {}

  private final BusEndpoint endpoint;
  private final Vertx vertx;
  private final IdentityProbe identityProbe;
  private final long timer;
  private final long startedNanos = System.nanoTime();
  private final Map<String, Long> roundTrips = new ConcurrentHashMap<>();
  private final Map<String, Long> lastProbeNanos = new ConcurrentHashMap<>();
  private volatile Consumer<String> listener = id -> {};

  public BusWatchdog(BusEndpoint endpoint, Membership membership) {
    this.endpoint = endpoint;
    this.vertx = endpoint.vertx();
    this.identityProbe = new IdentityProbe(endpoint, membership);
    this.timer = vertx.setPeriodic(0, INTERVAL.toMillis(), id -> pingAll());
  }

  /** Sets the listener that receives the id of a peer that responds again after being down. */
  public void onReturn(Consumer<String> next) {
    listener = next;
  }

  /**
   * Probes all peers now, and unresponsive ones periodically, to learn whether they were recovered
   * as a new cluster without this node. The listener gets the reason, on an event loop, possibly
   * repeatedly.
   */
  public void onFenced(Consumer<String> fence) {
    identityProbe.onFenced(fence);
  }

  /** The health of all peers, sorted by id. */
  public List<PeerState> peers() {
    return endpoint.peerIds().stream().sorted().map(this::peer).toList();
  }

  /** The health of a node; an unknown node is reported as never having responded. */
  public PeerState peer(String id) {
    long silent = endpoint.silentMillis(id);
    return new PeerState(
        id,
        silent >= 0 && silent < DOWN_AFTER.toMillis(),
        silent,
        roundTrips.getOrDefault(id, -1L),
        endpoint.lateFrames(id));
  }

  private void pingAll() {
    for (String id : endpoint.peerIds()) {
      endpoint
          .ping(id)
          .thenAccept(micros -> onPong(id, micros))
          .exceptionally(failure -> {
            onPingFailure(id);
            return null;
          });
    }
  }

  private void onPong(String id, long micros) {
    roundTrips.put(id, micros);
    if (lastProbeNanos.remove(id) != null) {
      LOG.info("node {} responds on the bus again", id);
      listener.accept(id);
    }
  }

  private void onPingFailure(String id) {
    long now = System.nanoTime();
    long silent = endpoint.silentMillis(id);
    long millis = silent < 0 ? (now - startedNanos) / 1_000_000 : silent;
    if (millis < DOWN_AFTER.toMillis()) {
      return;
    }
    Long before = lastProbeNanos.get(id);
    if (before == null) {
      LOG.warn("node {} has not responded on the bus for {} ms", id, millis);
    } else if (now - before < DOWN_AFTER.toNanos()) {
      return;
    }
    lastProbeNanos.put(id, now);
    identityProbe.probe(id);
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
    identityProbe.close();
  }
}
