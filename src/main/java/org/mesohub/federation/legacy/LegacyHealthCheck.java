package org.mesohub.federation.legacy;

import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerProbe;
import org.mesohub.federation.peer.PeerTracker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings a legacy (2018) peer to check that it is up; such a peer publishes no digest. Confined to
 * one event loop.
 */
public final class LegacyHealthCheck {
  private static final Logger LOG = LoggerFactory.getLogger(LegacyHealthCheck.class);

  private static final long PAUSE_MS = 5_000;
  private static final long TIMEOUT_MS = 3_000;

  /** Grace period for the queries in flight on a replaced connection. */
  private static final long GRACE_MS = 30_000;

  private final Vertx vertx;
  private final String cluster;
  private final PeerTracker tracker;
  private final PeerClient client;
  private long timer = -1;
  private int attempts;
  private boolean closed;

  public LegacyHealthCheck(Vertx vertx, String cluster, PeerTracker tracker, PeerClient client) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.tracker = tracker;
    this.client = client;
  }

  public void start() {
    if (closed) {
      return;
    }
    int attempt = ++attempts;
    long timeoutId =
        vertx.setTimer(
            TIMEOUT_MS,
            timer -> {
              client.reconnect(GRACE_MS);
              onPingResult(
                  attempt,
                  new PeerFailure(
                      State.TIMEOUT, "it has not responded to a ping for " + TIMEOUT_MS + " ms"));
            });
    PeerProbe.ping(client, cluster)
        .onComplete(result -> {
          vertx.cancelTimer(timeoutId);
          onPingResult(attempt, result.succeeded() ? null : PeerClient.failure(result.cause()));
        });
  }

  /** Records a ping's outcome and schedules the next; ignores a ping that has already timed out. */
  private void onPingResult(int attempt, @Nullable PeerFailure failure) {
    if (closed || attempt != attempts) {
      return;
    }
    attempts++;
    if (failure == null || failure.state() == State.REFUSED) { // ping may be unimplemented
      tracker.alive(client.endpoint().toString(), System.nanoTime());
      PeerProbe.probeIfDue(vertx, cluster, tracker, client);
    } else {
      client.failOver(client.endpoint());
      if (tracker.recordError(String.valueOf(failure.getMessage()))) {
        LOG.warn("peer {}: {}; trying again", tracker.cluster(), tracker.lastError());
      }
    }
    timer = vertx.setTimer(PAUSE_MS, id -> start());
  }

  public void close() {
    closed = true;
    vertx.cancelTimer(timer);
  }
}
