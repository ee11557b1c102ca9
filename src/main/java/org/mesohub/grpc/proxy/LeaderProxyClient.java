package org.mesohub.grpc.proxy;

import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.admission.SendBudget.Charge;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.Leadership;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.StaleBound;
import org.mesohub.grpc.call.ConnectionTracker;
import org.mesohub.grpc.call.KeepAlive;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.http.Outflow;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.PeerTls;

/**
 * The proxy's HTTP/2 client for the internal ports of other nodes. It opens one connection per node
 * and {@code Window} on demand and pings it continuously, so that calls do not hang on a stopped or
 * partitioned node. Confined to one event loop.
 *
 * <p>The pings are continuous because clients of the 2018 contract set no deadline. A pool of
 * connections would cost the memory of a window for each.
 */
final class LeaderProxyClient {
  /**
   * The flow-control window of a response stream from the leader. Those bytes arrive whether or not
   * the client reads, so they are reserved in the send budget before the stream opens. HTTP/2 sets
   * the window of new streams for a whole connection.
   */
  enum Window {
    /** The default, for throughput. */
    WIDE(InternalPortLimits.STREAM_WINDOW_BYTES, 256 << 10),
    /** Used while the budget is tight, and for streams that stay open. */
    NARROW(16 << 10, 4 << 10),
    /** For reverse tunnels, whose connections may lead to a follower. */
    TUNNEL(64 << 10, 16 << 10);

    /** An HTTP/2 frame, by which the unsent bytes may exceed their limit. */
    private static final int FRAME_BYTES = 16 << 10;

    private final int bytes;
    private final int unsentBytesMax;

    Window(int bytes, int unsentBytesMax) {
      this.bytes = bytes;
      this.unsentBytesMax = unsentBytesMax;
    }

    /** The send buffer of a response that is proxied with this window. */
    Outflow outflow(HttpServerResponse response) {
      return new Outflow(response, unsentBytesMax);
    }

    private Charge reservation() {
      return Charge.of((long) bytes + unsentBytesMax + FRAME_BYTES);
    }
  }

  /** Requests whose responses never end, and would waste a wide window. */
  private static final Set<String> LONG_LIVED =
      Set.of(
          "/mesohub.v1.ObservationService/Follow",
          "/mesohub.v1.FederationService/Digests",
          "/events");

  private record Link(String memberId, Window window) {}

  /** Covers the windows of all streams, so that a stalled client cannot block the others. */
  private static final int CONNECTION_WINDOW_BYTES = InternalPortLimits.CONNECTION_WINDOW_BYTES;

  private static final int HEADER_BYTES_MAX = 64 * 1024;

  /** Most calls that wait for a stream when the connection is at its limit. */
  private static final int WAITING_MAX = 1_000;

  private static final int CONNECT_MS = 1_000;

  /** Timeout for a silent leader whose Raft heartbeats still arrive, in milliseconds. */
  static final long BUSY_LEADER_MS = 15_000;

  /** Timeout for a silent node that no longer leads, in milliseconds. */
  private static final long FORMER_LEADER_MS = 750;

  /** A state this fresh proves a recent heartbeat; its age includes two election timeouts. */
  private static final Duration FRESH = Duration.ofMillis(4_500);

  private final Map<Window, HttpClient> clients = new EnumMap<>(Window.class);
  private final SendBudget budget;
  private final ConnectionTracker connections;
  private final Leadership leadership;
  private final StaleBound stale;

  /** The latest connections to each member. */
  private final Map<Link, HttpConnection> latest = new ConcurrentHashMap<>();

  /** The per-caller quota of streams. */
  private final Shares streams = new Shares(InternalPortLimits.CONCURRENT_STREAMS_MAX);

  /**
   * @param guard the guard of the port that receives the proxied calls
   */
  LeaderProxyClient(Vertx vertx, RelayOptions proxyOptions, PortGuard guard) {
    this.connections = guard.connections();
    this.budget = guard.sendBudget();
    guard.addProxy(streams);
    this.leadership = proxyOptions.leadership();
    this.stale = proxyOptions.stale();
    for (Window window : Window.values()) {
      clients.put(window, client(vertx, proxyOptions.tls(), window));
    }
  }

  private HttpClient client(Vertx vertx, @Nullable PeerTls tls, Window window) {
    var options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setTcpNoDelay(true)
            .setConnectTimeout(CONNECT_MS)
            .setSslHandshakeTimeout(CONNECT_MS)
            .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
            .setInitialSettings(
                new Http2Settings()
                    .setInitialWindowSize(window.bytes)
                    .setMaxHeaderListSize(HEADER_BYTES_MAX))
            .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
    if (tls != null) {
      tls.secure(options);
    }
    ToLongFunction<HttpConnection> timeoutMillis =
        window == Window.TUNNEL ? connection -> BUSY_LEADER_MS : this::keepAliveTimeoutMillis;
    return vertx
        .httpClientBuilder()
        .with(options)
        .with(new PoolOptions().setHttp2MaxSize(1).setMaxWaitQueueSize(WAITING_MAX))
        .withConnectHandler(new KeepAlive(vertx, timeoutMillis)::watch)
        .build();
  }

  /**
   * Reserves a stream slot and the response's memory until the request ends. Fails as OVERLOADED if
   * the send budget or the caller's quota is exhausted; without a quota, long-lived calls could
   * block all others.
   */
  Window reserve(HttpServerRequest request, String caller) {
    if (!streams.tryTake(caller, 1)) {
      throw ApiException.overloaded(PortGuard.TOO_MANY);
    }
    String path = String.valueOf(request.path());
    SendBudget.Account account = budget.open(caller, path, request.connection());
    connections.onRequestEnd(
        request,
        () -> {
          streams.give(caller, 1);
          account.close();
        });
    if (LeaderMethod.changes(path)) {
      return Window.WIDE; // its response is short
    }
    Window usual = budget.isTight() || LONG_LIVED.contains(path) ? Window.NARROW : Window.WIDE;
    Window window = path.equals(LeaderProxy.TUNNEL) ? Window.TUNNEL : usual;
    if (!account.tryAdd(List.of(window.reservation()), false)) {
      throw SendBudget.exhausted();
    }
    return window;
  }

  /**
   * Whether another node leads and its heartbeats arrive. Raft has its own event loops, so they
   * arrive even while a burst of calls occupies those of the internal port.
   */
  boolean isLeaderAlive() {
    return !leadership.isSelf() && leadership.leader().isPresent() && stale.within(FRESH);
  }

  /**
   * Cancels a stream to the leader, in a task of its own. A write to a broken connection calls the
   * exception handlers of all its streams at once, so resets from those handlers would nest until
   * the stack overflows.
   */
  static void cancel(Context context, HttpClientRequest stream) {
    context.runOnContext(ignored -> stream.reset(Http2Error.CANCEL.code()));
  }

  private long keepAliveTimeoutMillis(HttpConnection connection) {
    if (!isToLeader(connection) && !delegates()) {
      return FORMER_LEADER_MS;
    }
    return isLeaderAlive() ? BUSY_LEADER_MS : KeepAlive.TIMEOUT_MS;
  }

  /** Whether connections lead to followers, to which this node delegates reads. */
  private boolean delegates() {
    return leadership.sharedReads() != null && leadership.isSelf();
  }

  /** Whether a connection goes to the leader; also true while no leader is known. */
  private boolean isToLeader(HttpConnection connection) {
    return leadership
        .leader()
        .map(leader ->
            clients.keySet().stream()
                .anyMatch(window -> latest.get(new Link(leader.id(), window)) == connection))
        .orElse(true);
  }

  /** Opens a stream; fails when the member cannot be reached, and then nothing was sent. */
  Future<HttpClientRequest> open(Member member, Window window, String path) {
    return open(member, window, HttpMethod.POST, path);
  }

  /** Opens a stream with any HTTP method; on failure, nothing was sent. */
  Future<HttpClientRequest> open(Member member, Window window, HttpMethod method, String path) {
    return Objects.requireNonNull(clients.get(window))
        .request(
            new RequestOptions()
                .setMethod(method)
                .setConnectTimeout(
                    delegates() ? CONNECT_MS : RequestOptions.DEFAULT_CONNECT_TIMEOUT)
                .setHost(member.host())
                .setPort(member.internalPort())
                .setURI(path))
        .onSuccess(opened -> latest.put(new Link(member.id(), window), opened.connection()));
  }

  Future<Void> close() {
    return Future.join(clients.values().stream().map(HttpClient::close).toList()).mapEmpty();
  }
}
