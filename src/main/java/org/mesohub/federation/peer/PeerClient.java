package org.mesohub.federation.peer;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.client.InvalidStatusException;
import io.vertx.grpc.common.GrpcErrorException;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.MessageSizeOverflowException;
import io.vertx.grpc.common.ServiceMethod;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.LinkRoute;
import org.mesohub.grpc.AnswerCall;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.StatusText;
import org.mesohub.support.rpc.CheckedClient;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PublicTls;
import org.mesohub.support.tls.TlsDiagnosis;

/**
 * The gRPC client for the public ports of another cluster. It uses the endpoint that worked last
 * and fails over to the next. Callable from any context; each call stays on the one that opened it.
 */
public final class PeerClient {
  /** Message size limit for legacy peers and digest streams, which may not split large messages. */
  private static final long LARGE_MESSAGE_BYTES_MAX = 16L << 20;

  private static final int STREAM_WINDOW_BYTES = 1 << 20;
  private static final int FRAME_BYTES_MAX = 1 << 16;

  /** Flow-control window of digest streams; small, to limit heartbeat delay on slow links. */
  public static final int DIGEST_WINDOW_BYTES = 1 << 16;

  private static final int CONNECT_MS = 2_000;

  /** Grace period of an abandoned connection: stalled calls time out, and live ones may be long. */
  public static final long GRACE_MS = 600_000;

  /** Interval of the pings that keep a server from closing an unused connection after an hour. */
  private static final long PING_MS = 1_200_000;

  private static final String NO_TUNNEL =
      "it has no usable reverse tunnel: see mesohub peer status";
  private final Peer peer;
  private final @Nullable PublicTls identity;
  private final int windowBytes;
  private final Vertx vertx;
  private final Map<Endpoint, LinkForwarder> forwarders = new HashMap<>();
  private volatile Transport transport;
  private volatile BooleanSupplier incompatible = () -> false;
  private final AtomicInteger current = new AtomicInteger();
  private final LegacyQueryTracker legacyQueries = new LegacyQueryTracker();
  private final LegacyFilterSupport legacyFilter = new LegacyFilterSupport();

  /**
   * @param identity the client certificate presented to the peer; null for none
   */
  public PeerClient(Vertx vertx, Peer peer, @Nullable PublicTls identity) {
    this(vertx, peer, identity, STREAM_WINDOW_BYTES);
  }

  /**
   * @param windowBytes the HTTP/2 receive window of each call
   */
  public PeerClient(Vertx vertx, Peer peer, @Nullable PublicTls identity, int windowBytes) {
    this.peer = peer;
    this.windowBytes = windowBytes;
    this.identity = identity;
    this.vertx = vertx;
    LinkRoute link = peer.link();
    if (link != null && peer.dial() == Dial.OUT) {
      for (Endpoint endpoint : Set.copyOf(peer.endpoints())) {
        forwarders.put(endpoint, new LinkForwarder(vertx, link, endpoint));
      }
    }
    this.transport = connect();
  }

  /** Makes calls fail while the peer has no protocol in common with this cluster. */
  public PeerClient whileCompatible(PeerTracker tracker) {
    incompatible = tracker::isIncompatible;
    return this;
  }

  /** The HTTP and gRPC clients, which share one connection per endpoint. */
  private record Transport(HttpClient http, GrpcClient grpc) {}

  private Transport connect() {
    var http =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setTcpNoDelay(true)
            .setConnectTimeout(CONNECT_MS)
            .setInitialSettings(
                new Http2Settings()
                    .setInitialWindowSize(windowBytes)
                    .setMaxFrameSize(Math.min(FRAME_BYTES_MAX, windowBytes / 4)))
            // Fits the windows of all concurrent calls, so that unread responses block no others.
            .setHttp2ConnectionWindowSize(
                (PeerTracker.QUERIES_MAX + PeerTracker.STREAMS_MAX + 2) * windowBytes);
    ClusterTrust trust = peer.tls();
    if (trust != null) {
      // A peer that dials in is reached at a loopback port, so its host name is not verified.
      trust.secure(http, identity, peer.dial() != Dial.IN);
    }
    if (peer.link() != null) {
      http.setKeyCertOptions(peer.link().key().identity());
    }
    boolean allowsLarge = peer.dial() == Dial.CONTRACT || windowBytes == DIGEST_WINDOW_BYTES;
    long messageBytesMax = allowsLarge ? LARGE_MESSAGE_BYTES_MAX : BatchCodec.MESSAGE_BYTES_MAX;
    HttpClient client =
        isKeptOpen()
            ? vertx
                .httpClientBuilder()
                .with(http.setHttp2KeepAliveTimeout(0))
                .withConnectHandler(this::keepOpen)
                .build()
            : vertx.createHttpClient(http);
    var options = new GrpcClientOptions().setMaxMessageSize(messageBytesMax);
    return new Transport(client, new CheckedClient(vertx, options, client));
  }

  /**
   * Whether unused connections stay open, which saves the next query their handshakes. They do in
   * tunnels and links, whose own heartbeats detect a dead path.
   */
  public boolean isKeptOpen() {
    return peer.dial() == Dial.IN || peer.link() != null;
  }

  private void keepOpen(HttpConnection connection) {
    long timer =
        vertx.setPeriodic(PING_MS, id -> connection.ping(Buffer.buffer(new byte[Long.BYTES])));
    connection.closeHandler(closed -> vertx.cancelTimer(timer));
  }

  /**
   * Sends further calls over a new connection, because the current one may be dead.
   *
   * @param graceMillis how long calls in flight may continue on the old connection
   */
  public synchronized void reconnect(long graceMillis) {
    HttpClient before = transport.http();
    transport = connect();
    if (graceMillis == 0) {
      before.close();
    } else {
      vertx.setTimer(graceMillis, timer -> before.close());
    }
  }

  public LegacyQueryTracker legacyQueries() {
    return legacyQueries;
  }

  public LegacyFilterSupport legacyFilter() {
    return legacyFilter;
  }

  /** Ends all calls. */
  public void close() {
    transport.http().close();
    forwarders.values().forEach(LinkForwarder::close);
  }

  /** The endpoint that new calls try first. */
  public Endpoint endpoint() {
    return peer.endpoints().get(Math.floorMod(current.get(), peer.endpoints().size()));
  }

  public void prefer(Endpoint endpoint) {
    current.set(peer.endpoints().indexOf(endpoint));
  }

  /** Advances to the next endpoint, unless the failed one is no longer the current one. */
  public void failOver(Endpoint failed) {
    int index = current.get();
    if (peer.endpoints().get(Math.floorMod(index, peer.endpoints().size())).equals(failed)) {
      current.compareAndSet(index, index + 1);
    }
  }

  /**
   * Fails over and reconnects after a call has timed out, since a hung endpoint may still accept
   * connections. Calls in flight may continue.
   */
  public void abandon(Endpoint unresponsive) {
    failOver(unresponsive);
    reconnect(GRACE_MS);
  }

  /** Opens a call, at the first endpoint that can be reached. */
  public <Q, R> Future<GrpcClientRequest<Q, R>> open(ServiceMethod<R, Q> method) {
    return openWithFailover(
        endpoint -> this.<Q, R>request(method, endpoint), peer.endpoints().size());
  }

  /**
   * Opens a query.
   *
   * @param hedge whether to call the next endpoint instead of the current one
   */
  public Future<AnswerCall> openQuery(boolean hedge) {
    if (!hedge) {
      return openWithFailover(this::query, peer.endpoints().size());
    }
    int next = Math.floorMod(current.get() + 1, peer.endpoints().size());
    return openAt(this::query, peer.endpoints().get(next));
  }

  /** Tries up to {@code attempts} endpoints in rotation, starting with the current one. */
  private <T> Future<T> openWithFailover(Function<Endpoint, Future<T>> opener, int attempts) {
    int index = current.get();
    return openAt(opener, endpoint())
        .recover(e -> {
          current.compareAndSet(index, index + 1);
          return attempts > 1
              ? openWithFailover(opener, attempts - 1)
                  .recover(next -> Future.failedFuture(moreSpecific(e, next)))
              : Future.failedFuture(e);
        });
  }

  /** An endpoint that is down must not hide the TLS problem of another. */
  private static Throwable moreSpecific(Throwable earlier, Throwable later) {
    return failure(earlier).hasNoListener() || failure(later).isDenied() ? later : earlier;
  }

  private <T> Future<T> openAt(Function<Endpoint, Future<T>> opener, Endpoint endpoint) {
    if (incompatible.getAsBoolean()) {
      return Future.failedFuture(new PeerFailure(State.REFUSED, PeerFailure.INCOMPATIBLE));
    }
    return opener.apply(endpoint).recover(e -> explain(endpoint, e).compose(Future::failedFuture));
  }

  private Future<PeerFailure> explain(Endpoint endpoint, Throwable failure) {
    LinkForwarder forwarder = forwarders.get(endpoint);
    if (forwarder != null) {
      return Future.succeededFuture(PeerFailure.connectFailed(forwarder.explain(failure)));
    }
    if (peer.dial() == Dial.IN && peer.tls() != null && TlsDiagnosis.isDisconnect(failure)) {
      return Future.succeededFuture(PeerFailure.connectFailed(NO_TUNNEL));
    }
    String where = peer.dial() == Dial.IN ? "through its tunnel" : "to " + endpoint;
    return TlsDiagnosis.PEER
        .diagnose(vertx, address(endpoint), peer.tls() != null, failure)
        .map(problem ->
            problem
                .map(text -> PeerFailure.connectFailed("cannot connect " + where + ": " + text))
                .orElse(
                    peer.dial() == Dial.IN
                        ? PeerFailure.connectFailed(NO_TUNNEL)
                        : PeerFailure.noListener(
                            "nothing answers at " + endpoint + ": " + failure.getMessage())));
  }

  private Future<AnswerCall> query(Endpoint endpoint) {
    return dialled(endpoint).compose(at -> AnswerCall.open(transport.http(), at, peer.token()));
  }

  private <Q, R> Future<GrpcClientRequest<Q, R>> request(
      ServiceMethod<R, Q> method, Endpoint endpoint) {
    return dialled(endpoint)
        .compose(at -> transport.grpc().<Q, R>request(at, method))
        .map(request -> {
          String token = peer.token();
          if (token != null) {
            request.headers().set("authorization", "Bearer " + token);
          }
          return request;
        });
  }

  private Future<SocketAddress> dialled(Endpoint endpoint) {
    LinkForwarder forwarder = forwarders.get(endpoint);
    return forwarder == null ? Future.succeededFuture(address(endpoint)) : forwarder.address();
  }

  private static SocketAddress address(Endpoint endpoint) {
    return SocketAddress.inetSocketAddress(endpoint.port(), endpoint.host());
  }

  /** When the response ends, completes the promise with {@code result} or the call's failure. */
  public static <T> void settle(GrpcClientResponse<?, ?> response, Promise<T> promise, T result) {
    onEnd(response, () -> promise.tryComplete(result), promise::tryFail);
  }

  /** Runs {@code ended} when a response ends with OK, and reports every other end as a failure. */
  public static void onEnd(
      GrpcClientResponse<?, ?> response, Runnable ended, Consumer<PeerFailure> failed) {
    response.exceptionHandler(e -> failed.accept(failure(e)));
    response.errorHandler(
        error -> failed.accept(new PeerFailure(State.UNREACHABLE, "it reset the call: " + error)));
    response.endHandler(end -> {
      PeerFailure failure = failure(response);
      if (failure == null) {
        ended.run();
      } else {
        failed.accept(failure);
      }
    });
  }

  /** The failure of an ended response; null if its status is OK. */
  public static @Nullable PeerFailure failure(GrpcClientResponse<?, ?> response) {
    GrpcStatus status = response.status();
    return status == null || status == GrpcStatus.OK
        ? ended(status, "")
        : PeerFailure.stated(status, StatusText.of(response), StatusText.notice(response));
  }

  /**
   * Converts the final status of a call to a failure; null if it is OK.
   *
   * @param status null if the call ended without a known status
   */
  public static @Nullable PeerFailure ended(@Nullable GrpcStatus status, String text) {
    if (status == GrpcStatus.OK) {
      return null;
    }
    return status == null
        ? new PeerFailure(
            State.UNREACHABLE, "the connection closed before the response was complete")
        : PeerFailure.stated(status, text, null);
  }

  public static PeerFailure failure(Throwable e) {
    if (e instanceof PeerFailure peerFailure) {
      return peerFailure;
    }
    if (e instanceof ApiException invalid) {
      return new PeerFailure(State.REFUSED, "its response is invalid: " + invalid.getMessage());
    }
    if (e instanceof MessageSizeOverflowException large) {
      return new PeerFailure(
          State.PARTIAL,
          "it sent a message of %d bytes, which exceeds the limit".formatted(large.messageSize()));
    }
    if (e instanceof InvalidStatusException ended) {
      return PeerFailure.stated(ended.actualStatus(), "it ended the call", null);
    }
    return e instanceof GrpcErrorException reset
        ? PeerFailure.stated(reset.status(), "it reset the call", null)
        : new PeerFailure(
            State.UNREACHABLE,
            "the connection was lost: " + TlsDiagnosis.PEER.explain(e).orElse(e.getMessage()));
  }
}
