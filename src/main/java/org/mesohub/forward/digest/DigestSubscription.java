package org.mesohub.forward.digest;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.concurrent.Backoff;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.forward.FederationSettings.Endpoint;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerFailure;
import org.mesohub.forward.peer.PeerProbe;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.HeardDigests;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.routing.About;
import org.mesohub.routing.WayDelay;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to a peer's digests, and resubscribes whenever the stream ends. Confined to one event
 * loop.
 */
public final class DigestSubscription {
  private static final Logger LOG = LoggerFactory.getLogger(DigestSubscription.class);

  /** A peer that says nothing for so long is called anew; it speaks twice a second. */
  private static final long SILENCE_MS = 3_000;

  /** Queries that are under way on a connection given up may still end by then. */
  private static final long GRACE_MS = 30_000;

  private final Vertx vertx;
  private final Supplier<About> about;
  private final LongSupplier clockMicros;
  private final PeerTracker book;
  private final PeerClient client;
  private final PeerClient queries;
  private final Backoff backoffMs = new Backoff(200, 5_000);
  private long timer = -1;
  private int attempts;
  private boolean pausing;
  private long renewedNanos = System.nanoTime() - 1_000_000 * GRACE_MS;
  private @Nullable GrpcClientRequest<DigestsRequest, DigestUpdate> call;
  private final HeardDigests heard;
  private WayDelay delay = new WayDelay(0);
  private @Nullable Endpoint asking;
  private boolean closed;

  /**
   * @param about what this cluster says of itself
   * @param queries calls of others, which learn from here when a connection leads nowhere
   */
  public DigestSubscription(
      Vertx vertx,
      Supplier<About> about,
      LongSupplier clockMicros,
      PeerTracker book,
      PeerClient client,
      PeerClient queries) {
    this.vertx = vertx;
    this.about = about;
    this.clockMicros = clockMicros;
    this.book = book;
    this.client = client;
    this.queries = queries;
    this.heard = new HeardDigests(book.cluster());
  }

  public void start() {
    pausing = false;
    asking = client.endpoint();
    int attempt = ++attempts;
    vertx.cancelTimer(timer);
    timer =
        vertx.setTimer(
            SILENCE_MS,
            late -> {
              attempts++; // what comes of this one no longer counts
              book.breaker().trip(System.nanoTime());
              renew();
              lost(silent());
            });
    client
        .<DigestsRequest, DigestUpdate>open(FederationServiceGrpcClient.Digests)
        .onComplete(
            opened -> {
              if (attempt != attempts) {
                if (opened.succeeded()) {
                  opened.result().cancel();
                }
              } else if (opened.succeeded()) {
                ask(opened.result());
              } else {
                lost(opened.cause());
              }
            });
  }

  /** Does not wait any longer until the next try. */
  public void retry() {
    if (pausing) {
      vertx.cancelTimer(timer);
      start();
    }
  }

  private void ask(GrpcClientRequest<DigestsRequest, DigestUpdate> request) {
    if (closed || call != null) {
      request.cancel();
      return;
    }
    call = request;
    delay = new WayDelay(System.nanoTime());
    quiet(request);
    request
        .response()
        .onSuccess(response -> listen(request, response))
        .onFailure(e -> lost(request, PeerClient.failure(e)));
    request.end(
        DigestsRequest.newBuilder()
            .setCluster(about.get().cluster())
            .setIdentity(FederationCodec.write(about.get()).getIdentity())
            .setProtocolMin(FederationApi.PROTOCOL_MIN)
            .setProtocolMax(FederationApi.PROTOCOL)
            .addAllKnown(heard.known())
            .build());
  }

  private void listen(
      GrpcClientRequest<DigestsRequest, DigestUpdate> request,
      GrpcClientResponse<DigestsRequest, DigestUpdate> response) {
    response.handler(update -> told(request, update));
    response.exceptionHandler(e -> lost(request, PeerClient.failure(e)));
    response.errorHandler(
        error -> lost(request, new PeerFailure(State.UNREACHABLE, "it reset the call: " + error)));
    response.endHandler(
        end -> {
          PeerFailure failure = PeerClient.failure(response);
          lost(
              request,
              failure == null ? new PeerFailure(State.UNREACHABLE, "it ended the call") : failure);
        });
  }

  private void told(GrpcClientRequest<DigestsRequest, DigestUpdate> request, DigestUpdate update) {
    if (!isCurrent(request)) {
      return;
    }
    if (!update.getCluster().equals(book.cluster())) {
      refuse(
          request,
          new PeerFailure(
              State.REFUSED,
              "%s belongs to cluster %s: correct the name or the address under peers"
                  .formatted(client.endpoint(), update.getCluster())));
      return;
    }
    if (update.getProtocol() < FederationApi.PROTOCOL_MIN
        || update.getProtocol() > FederationApi.PROTOCOL) {
      refuse(
          request,
          new PeerFailure(
              State.REFUSED,
              "it uses protocol %d, but %d to %d was requested: upgrade the older cluster"
                  .formatted(
                      update.getProtocol(), FederationApi.PROTOCOL_MIN, FederationApi.PROTOCOL)));
      return;
    }
    book.negotiated(update.getProtocol());
    long now = System.nanoTime();
    long sentMicros = update.getUptimeUs();
    long onWayNanos = sentMicros == 0 ? 0 : delay.arrived(1_000 * sentMicros, now);
    Told told;
    try {
      if (update.hasPiece()) {
        heard.take(update.getPiece());
        quiet(request);
        return;
      }
      told = heard.take(ofThisCluster(update));
    } catch (ApiException e) {
      refuse(request, new PeerFailure(State.REFUSED, "its digest is invalid: " + e.getMessage()));
      return;
    }
    backoffMs.reset();
    if (book.connected(client.endpoint().toString())) {
      LOG.info("receiving digests of peer {} from {}", book.cluster(), client.endpoint());
    }
    if (update.hasAbout()) {
      book.said(
          FederationCodec.read(update.getCluster(), update.getAbout()),
          client.endpoint().toString(),
          System.nanoTime());
    }
    if (update.getTimeUs() != 0) {
      book.sightings().clock(update.getTimeUs() - clockMicros.getAsLong());
    }
    book.told(told, now - onWayNanos - 1_000_000 * told.ageMillis(), now);
    PeerProbe.tryNow(vertx, about.get().cluster(), book, queries);
    quiet(request);
  }

  /** What the peer says of copies here may be of a cluster of which this one is a restored copy. */
  private DigestUpdate ofThisCluster(DigestUpdate update) {
    if (!update.hasCopied()) {
      return update;
    }
    ByteString identity = FederationCodec.write(about.get()).getIdentity();
    boolean same = !identity.isEmpty() && identity.equals(update.getCopied().getTaker());
    return same ? update : update.toBuilder().clearCopied().build();
  }

  private boolean isCurrent(GrpcClientRequest<DigestsRequest, DigestUpdate> request) {
    return request == call;
  }

  /** Waits for the next sign of life. */
  private void quiet(GrpcClientRequest<DigestsRequest, DigestUpdate> request) {
    vertx.cancelTimer(timer);
    timer =
        vertx.setTimer(
            SILENCE_MS,
            late -> {
              book.breaker().trip(System.nanoTime());
              refuse(request, silent());
              renew();
            });
  }

  /**
   * A connection on which nothing comes may lead nowhere: another one is made. Queries have one of
   * their own, which is in doubt as well where all go through links.
   */
  private void renew() {
    client.renew(0);
    long now = System.nanoTime();
    if (book.peer().dial() == Dial.IN && now - renewedNanos > 1_000_000 * GRACE_MS) {
      renewedNanos = now;
      queries.renew(GRACE_MS);
    }
  }

  private static PeerFailure silent() {
    return new PeerFailure(State.TIMEOUT, "it has sent nothing for " + SILENCE_MS + " ms");
  }

  /** Ends a call from here; told first, as cancelling tells of itself. */
  private void refuse(
      GrpcClientRequest<DigestsRequest, DigestUpdate> request, PeerFailure failure) {
    lost(request, failure);
    request.cancel();
  }

  private void lost(GrpcClientRequest<DigestsRequest, DigestUpdate> request, PeerFailure failure) {
    if (isCurrent(request)) {
      call = null;
      lost(failure);
    }
  }

  private void lost(Throwable failure) {
    vertx.cancelTimer(timer);
    if (closed) {
      return;
    }
    Endpoint failed = asking;
    if (failed != null) {
      client.avoid(failed);
    }
    String text = String.valueOf(failure.getMessage());
    if (book.troubled(text)) {
      LOG.warn("peer {}: {}; trying again", book.cluster(), book.trouble());
    }
    long pause = backoffMs.nextWithJitter();
    pausing = true;
    timer = vertx.setTimer(pause, again -> start());
  }

  public void close() {
    closed = true;
    pausing = false;
    vertx.cancelTimer(timer);
    GrpcClientRequest<DigestsRequest, DigestUpdate> open = call;
    if (open != null) {
      call = null;
      open.cancel();
    }
    client.close();
  }
}
