package org.mesohub.federation.digest;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.WayDelay;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerProbe;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.grpc.AnnouncementCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.HeardDigests;
import org.mesohub.proto.v1.Announcement;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.support.concurrent.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to a peer's digests, and resubscribes whenever the stream ends. Confined to one event
 * loop.
 */
public final class DigestSubscription {
  private static final Logger LOG = LoggerFactory.getLogger(DigestSubscription.class);

  /** A stream that is not quiet is reopened after this long; peers send two messages a second. */
  private static final long IDLE_TIMEOUT_MS = 3_000;

  /** The last part of that time; see {@link #afterSilence}. */
  private static final long LAST_WAIT_MS = 1_000;

  /** Grace period for the queries in flight on a replaced connection. */
  private static final long GRACE_MS = 30_000;

  /** A removal counts after this many refusals, since a member whose log lags refuses too. */
  private static final int REMOVALS_MIN = 3;

  private final Vertx vertx;
  private final Supplier<About> about;
  private final LongSupplier clockMicros;
  private final PeerTracker tracker;
  private final PeerClient client;
  private final PeerClient queryClient;
  private final Backoff backoffMs = new Backoff(200, 5_000);
  private long timer = -1;
  private int attempts;
  private int removals;
  private boolean backingOff;
  private long reconnectedNanos = System.nanoTime() - 1_000_000 * GRACE_MS;
  private @Nullable GrpcClientRequest<DigestsRequest, DigestUpdate> call;
  private final HeardDigests received;
  private final DigestTranslation translation;

  /** The last announcement in the peer's names, whose translation changes with the routes. */
  private @Nullable Announcement announced;

  private WayDelay delay = new WayDelay(0);
  private @Nullable Endpoint endpoint;
  private boolean closed;

  /**
   * @param about supplies the identity that this cluster announces
   * @param queryClient the client for queries, which is reconnected when a tunnel appears dead
   */
  public DigestSubscription(
      Vertx vertx,
      Supplier<About> about,
      LongSupplier clockMicros,
      PeerTracker tracker,
      PeerClient client,
      PeerClient queryClient) {
    this.vertx = vertx;
    this.about = about;
    this.clockMicros = clockMicros;
    this.tracker = tracker;
    this.client = client;
    this.queryClient = queryClient;
    this.translation = new DigestTranslation(vertx);
    this.received = new HeardDigests(tracker.cluster());
  }

  public void start() {
    backingOff = false;
    endpoint = client.endpoint();
    int attempt = ++attempts;
    afterSilence(() -> {
      attempts++; // ignore any later result of this attempt
      tracker.breaker().trip(System.nanoTime());
      reconnect();
      onStreamLost(idleTimeout());
    });
    client
        .<DigestsRequest, DigestUpdate>open(FederationServiceGrpcClient.Digests)
        .onComplete(opened -> {
          if (attempt != attempts) {
            if (opened.succeeded()) {
              opened.result().cancel();
            }
          } else if (opened.succeeded()) {
            subscribe(opened.result());
          } else {
            onStreamLost(opened.cause());
          }
        });
  }

  /** Resubscribes at once if a backoff is in progress. */
  public void retry() {
    if (backingOff) {
      vertx.cancelTimer(timer);
      start();
    }
  }

  private void subscribe(GrpcClientRequest<DigestsRequest, DigestUpdate> request) {
    if (closed || call != null) {
      request.cancel();
      return;
    }
    call = request;
    announced = null;
    delay = new WayDelay(System.nanoTime());
    resetIdleTimer(request);
    request
        .response()
        .onSuccess(response -> listen(request, response))
        .onFailure(e -> onStreamLost(request, PeerClient.failure(e)));
    request.end(
        DigestsRequest.newBuilder()
            .setCluster(about.get().cluster())
            .setIdentity(FederationCodec.write(about.get()).getIdentity())
            .setProtocolMin(FederationApi.PROTOCOL_MIN)
            .setProtocolMax(FederationApi.PROTOCOL)
            .addAllKnown(received.known())
            .setAcceptsQuiet(true)
            .build());
  }

  private void listen(
      GrpcClientRequest<DigestsRequest, DigestUpdate> request,
      GrpcClientResponse<DigestsRequest, DigestUpdate> response) {
    response.handler(update -> onUpdate(request, update));
    PeerClient.onEnd(
        response,
        () -> onStreamLost(request, new PeerFailure(State.UNREACHABLE, "it ended the call")),
        failure -> onStreamLost(request, failure));
  }

  private void onUpdate(
      GrpcClientRequest<DigestsRequest, DigestUpdate> request, DigestUpdate update) {
    if (!isCurrent(request)) {
      return;
    }
    if (!update.getCluster().equals(tracker.cluster())) {
      abort(
          request,
          new PeerFailure(
              State.REFUSED,
              "%s belongs to cluster %s: correct the name or the address under peers"
                  .formatted(client.endpoint(), update.getCluster())));
      return;
    }
    if (update.getProtocol() < FederationApi.PROTOCOL_MIN
        || update.getProtocol() > FederationApi.PROTOCOL) {
      abort(request, incompatible());
      return;
    }
    tracker.onNegotiation(true);
    long now = System.nanoTime();
    long sentMicros = update.getUptimeUs();
    long transitNanos = sentMicros == 0 ? 0 : delay.arrived(1_000 * sentMicros, now);
    Told announcement;
    try {
      if (update.hasPiece()) {
        received.take(update.getPiece());
        resetIdleTimer(request);
        return;
      }
      update = withAnnouncement(update);
      LinkNames names = names(update);
      update = LinkMessages.toLocal(tracker, names, update);
      announcement = translation.toLocal(received.take(withVerifiedReceiver(update)), names);
    } catch (ApiException e) {
      abort(request, new PeerFailure(State.REFUSED, "its digest is invalid: " + e.getMessage()));
      return;
    }
    backoffMs.reset();
    removals = 0;
    if (tracker.connected(client.endpoint().toString())) {
      LOG.info("receiving digests of peer {} from {}", tracker.cluster(), address());
    }
    if (update.hasAbout()) {
      tracker.onIdentity(
          FederationCodec.read(update.getCluster(), update.getAbout()),
          address(),
          System.nanoTime());
    }
    if (update.getTimeUs() != 0) {
      tracker.identityLog().recordClockOffset(update.getTimeUs() - clockMicros.getAsLong());
    }
    List<AnnouncedNetwork> networks =
        AnnouncementCodec.read(tracker.cluster(), update.getAnnouncement());
    if (!networks.equals(tracker.announced())) {
      tracker.onAnnouncement(networks);
    }
    long confirmedNanos = now - transitNanos - 1_000_000 * announcement.ageMillis();
    tracker.onDigest(announcement, quiet(update), confirmedNanos, now);
    PeerProbe.probeIfDue(vertx, about.get().cluster(), tracker, queryClient);
    resetIdleTimer(request);
  }

  /** The names that admit the partners whose networks the peer passes on. */
  private LinkNames names(DigestUpdate update) {
    var hops = new HashMap<String, Integer>();
    update.getReachableList().forEach(one -> hops.put(one.getCluster(), one.getHops()));
    List<String> networks =
        update.getAnnouncement().getSharesList().stream().map(NetworkShare::getNetwork).toList();
    LinkNames link = tracker.names().withBehind(hops.keySet());
    return link.using(new Routes.Use(Routes.onTheWay(networks, hops, link.isPartner()), Set.of()));
  }

  /** The clusters that are up, although their digests will be stale before the next heartbeat. */
  private static Set<String> quiet(DigestUpdate update) {
    var quiet = new HashSet<String>();
    if (update.getQuiet()) {
      quiet.add(update.getCluster());
    }
    for (var other : update.getReachableList()) {
      boolean isFresh =
          other.getAgeMs() >= 0 && 1_000_000 * other.getAgeMs() <= PeerView.CONFIRMED_NANOS;
      if (other.getQuiet() || (update.getQuiet() && isFresh)) {
        quiet.add(other.getCluster());
      }
    }
    return quiet;
  }

  private DigestUpdate withAnnouncement(DigestUpdate update) {
    announced = update.hasAnnouncement() ? update.getAnnouncement() : announced;
    return announced == null ? update : update.toBuilder().setAnnouncement(announced).build();
  }

  /** Drops push progress that refers to another incarnation of this cluster, as after a restore. */
  private DigestUpdate withVerifiedReceiver(DigestUpdate update) {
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

  private void resetIdleTimer(GrpcClientRequest<DigestsRequest, DigestUpdate> request) {
    afterSilence(() -> {
      if (tracker.isQuiet()) {
        resetIdleTimer(request);
        return;
      }
      tracker.breaker().trip(System.nanoTime());
      abort(request, idleTimeout());
      reconnect();
    });
  }

  /**
   * Restarts the idle timeout. It runs in two parts, so that a pause of this machine ends only the
   * first, and the peer still has time to be heard.
   */
  private void afterSilence(Runnable action) {
    vertx.cancelTimer(timer);
    timer =
        vertx.setTimer(
            IDLE_TIMEOUT_MS - LAST_WAIT_MS,
            first -> timer = vertx.setTimer(LAST_WAIT_MS, last -> action.run()));
  }

  /**
   * Replaces the idle connection, which may be dead. The separate connection for queries is suspect
   * too if it is kept open for ever, as in a tunnel.
   */
  private void reconnect() {
    client.reconnect(0);
    long now = System.nanoTime();
    if (queryClient.isKeptOpen() && now - reconnectedNanos > 1_000_000 * GRACE_MS) {
      reconnectedNanos = now;
      queryClient.reconnect(tracker.peer().dial() == Dial.IN ? GRACE_MS : PeerClient.GRACE_MS);
    }
  }

  /** The endpoint in use, for operators, to whom the loopback port of a tunnel means nothing. */
  private String address() {
    return tracker.peer().dial() == Dial.IN ? "its tunnel" : client.endpoint().toString();
  }

  /** Records that the negotiation has failed, and returns the failure to report. */
  private PeerFailure incompatible() {
    tracker.onNegotiation(false);
    return new PeerFailure(State.REFUSED, PeerFailure.INCOMPATIBLE);
  }

  private static PeerFailure idleTimeout() {
    return new PeerFailure(State.TIMEOUT, "it has sent nothing for " + IDLE_TIMEOUT_MS + " ms");
  }

  /** Records the failure and then cancels the call, because cancelling reports its own failure. */
  private void abort(GrpcClientRequest<DigestsRequest, DigestUpdate> request, PeerFailure failure) {
    onStreamLost(request, failure);
    request.cancel();
  }

  private void onStreamLost(
      GrpcClientRequest<DigestsRequest, DigestUpdate> request, PeerFailure failure) {
    if (isCurrent(request)) {
      call = null;
      onStreamLost(failure.isProtocolRefusal() ? incompatible() : failure);
    }
  }

  private void onStreamLost(Throwable failure) {
    vertx.cancelTimer(timer);
    if (closed) {
      return;
    }
    Endpoint failed = endpoint;
    if (failed != null) {
      client.failOver(failed);
    }
    String text = String.valueOf(failure.getMessage());
    if (tracker.recordError(text)) {
      LOG.warn("peer {}: {}; trying again", tracker.cluster(), tracker.lastError());
    }
    if (tracker.peer().joint() != null
        && PeerClient.failure(failure).isRemoval()
        && ++removals >= REMOVALS_MIN) {
      tracker.onRemoval();
    }
    long pause = backoffMs.nextWithJitter();
    if (PeerClient.failure(failure).state() != State.REFUSED) {
      // A peer that is down is skipped, so its return must be noticed before a digest would be
      // stale.
      pause = Math.min(pause, PeerTracker.SILENCE_MAX.toMillis());
    }
    backingOff = true;
    timer = vertx.setTimer(pause, id -> start());
  }

  public void close() {
    closed = true;
    backingOff = false;
    vertx.cancelTimer(timer);
    GrpcClientRequest<DigestsRequest, DigestUpdate> open = call;
    if (open != null) {
      call = null;
      open.cancel();
    }
    client.close();
  }
}
