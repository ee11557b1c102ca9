package org.mesohub.grpc;

import io.netty.util.AsciiString;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.grpc.call.PauseSafeRequest;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.proxy.HttpLeaderProxy;
import org.mesohub.grpc.proxy.InternalPortLimits;
import org.mesohub.grpc.proxy.ReadRouter;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.PeerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The internal port, for the other nodes of the cluster only: it serves their proxied calls while
 * this node is the leader, and the internal services. With TLS, only members of this cluster can
 * connect. Deploy one instance per event loop; they share the port.
 */
public final class InternalServerVerticle extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(InternalServerVerticle.class);

  /** Largest request headers: the public port's limit plus the headers that a proxy adds. */
  private static final int HEADER_BYTES_MAX = 24 * 1024;

  /** Most stream resets per connection and window; high, since one proxy carries many clients. */
  private static final int RESETS_MAX = 100_000;

  private static final int RESETS_WINDOW_S = 10;

  /** Chunks arrive in messages of megabytes, and each frame has a fixed cost. */
  private static final int FRAME_BYTES_MAX = 128 << 10;

  /** Longest time that a call is held while no leader is known. */
  private static final Duration LEADER_WAIT = Duration.ofSeconds(1);

  private final GrpcOptions options;
  private final GrpcServices services;
  private final List<Service> internalServices;
  private final PortGuard guard;
  private final Leadership leadership;
  private final ReadRouter reads;
  private final @Nullable PeerTls tls;
  private final Handler<HttpServerRequest> httpRoutes;
  private volatile @Nullable HttpServer server;

  /**
   * @param options port 0 selects a free port and allows only one instance
   * @param services the public services, for proxied calls
   * @param internalServices the services that only members call
   * @param guard shared by all instances of the port
   * @param tls null for plaintext, on loopback only
   * @param httpRoutes handles proxied HTTP data requests
   */
  public InternalServerVerticle(
      GrpcOptions options,
      GrpcServices services,
      List<Service> internalServices,
      PortGuard guard,
      Leadership leadership,
      @Nullable PeerTls tls,
      Handler<HttpServerRequest> httpRoutes) {
    this.options = options;
    this.services = services;
    this.internalServices = List.copyOf(internalServices);
    this.guard = guard;
    this.leadership = leadership;
    this.reads = new ReadRouter(leadership, guard);
    this.tls = tls;
    this.httpRoutes = httpRoutes;
  }

  /** Returns the bound port; 0 until the server listens. */
  public int port() {
    HttpServer open = server;
    return open == null ? 0 : open.actualPort();
  }

  @Override
  public Future<?> start() {
    var all = new ArrayList<>(services.relayed(vertx));
    all.addAll(internalServices);
    var grpc = new GrpcHandler(vertx, all, guard);
    vertx.setPeriodic(GrpcServerVerticle.SWEEP_MS, timer -> guard.connections().sweep());
    return vertx
        .createHttpServer(serverOptions())
        .connectionHandler(guard.connections()::opened)
        .requestHandler(request -> handle(request, grpc))
        .listen(options.port(), options.host())
        .map(open -> {
          server = open;
          LOG.debug("internal port host={} port={}", options.host(), open.actualPort());
          return open;
        });
  }

  @Override
  public Future<?> stop() {
    HttpServer open = server;
    return open == null
        ? Future.succeededFuture()
        : open.shutdown(options.drainMillis(), TimeUnit.MILLISECONDS);
  }

  private void handle(HttpServerRequest request, GrpcHandler grpc) {
    guard.connections().requested(request);
    if (isFromFormerMember(request)) {
      String text =
          "this node is not a member of the cluster; nothing was stored, use another node";
      if (GrpcHandler.isGrpc(request)) {
        RawStatus.end(request, ApiException.unavailable(text));
      } else {
        request.response().setStatusCode(503).end(text);
      }
    } else if (HostGuard.lacksTokens(request, services.principals())) {
      HostGuard.reject(request, HostGuard.NO_TOKENS);
    } else if (!GrpcHandler.isGrpc(request)) {
      if (request.headers().contains(ProxyHeaders.PROXIED_BY)) {
        serveHttp(request);
      } else {
        request.response().setStatusCode(404).end("for nodes only\n");
      }
    } else if (LeaderMethod.at(request.path()) == null) {
      grpc.handle(request);
    } else if (!request.headers().contains(ProxyHeaders.PROXIED_BY)) {
      RawStatus.end(
          request,
          new ApiException(
              ApiException.Reason.UNAUTHENTICATED,
              "this port is internal to the cluster: use the public port"));
    } else if (isDelegated(request)) {
      var read = new PauseSafeRequest(request);
      reads.afterBarrier(
          read,
          () -> grpc.handle(read),
          () -> {
            serveIfLeader(read, grpc);
            read.resume();
          });
    } else if (leadership.isSelf() || leadership.leader().isPresent()) {
      serveIfLeader(request, grpc);
    } else {
      awaitLeader(new PauseSafeRequest(request), grpc);
    }
  }

  private boolean isDelegated(HttpServerRequest request) {
    String proxy = request.getHeader(ProxyHeaders.PROXIED_BY);
    return reads.shares(request)
        && leadership.leader().filter(one -> one.id().equals(proxy)).isPresent();
  }

  private void serveHttp(HttpServerRequest request) {
    if (leadership.sharedReads() == null || leadership.isSelf()) {
      httpRoutes.handle(request);
    } else {
      reads.afterBarrier(
          request,
          () -> httpRoutes.handle(request),
          () -> HttpLeaderProxy.refuse(request.resume(), "the leader changed; try again"));
    }
  }

  /** A removed node authenticates clients by outdated tokens. It may only learn of its removal. */
  private boolean isFromFormerMember(HttpServerRequest request) {
    String proxy = request.getHeader(ProxyHeaders.PROXIED_BY);
    List<Member> members = leadership.members();
    return proxy != null
        && !members.isEmpty()
        && members.stream().noneMatch(one -> AsciiString.of(one.id()).toString().equals(proxy))
        && !"/mesohub.v1.ClusterService/RemoveNode".equals(request.path());
  }

  /** Serves a leader-only call, or refuses it as moved if this node is not the leader. */
  private void serveIfLeader(HttpServerRequest request, GrpcHandler grpc) {
    if (leadership.isSelf()) {
      grpc.handle(request);
    } else {
      RawStatus.end(
          request,
          GrpcStatus.UNAVAILABLE,
          "the leader changed while the call was in flight; nothing was stored, try again",
          Map.of(ProxyHeaders.MOVED, "true"));
    }
  }

  /**
   * Holds a call during an election or leadership transfer; an immediate refusal would only cause
   * repeated retries.
   */
  private void awaitLeader(HttpServerRequest request, GrpcHandler grpc) {
    request.pause();
    request.exceptionHandler(ignored -> {});
    leadership
        .awaitKnown(LEADER_WAIT)
        .onComplete(known ->
            context.runOnContext(ignored -> {
              if (!request.response().closed()) {
                serveIfLeader(request, grpc);
                request.resume();
              }
            }));
  }

  private HttpServerOptions serverOptions() {
    var http =
        new HttpServerOptions()
            .setInitialSettings(
                new Http2Settings()
                    .setInitialWindowSize(InternalPortLimits.STREAM_WINDOW_BYTES)
                    .setMaxFrameSize(FRAME_BYTES_MAX)
                    .setMaxConcurrentStreams(InternalPortLimits.CONCURRENT_STREAMS_MAX)
                    .setMaxHeaderListSize(HEADER_BYTES_MAX))
            .setHttp2ConnectionWindowSize(InternalPortLimits.CONNECTION_WINDOW_BYTES)
            .setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
            .setHttp2RstFloodWindowDuration(RESETS_WINDOW_S)
            .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS)
            .setMaxHeaderSize(HEADER_BYTES_MAX)
            .setTcpNoDelay(true)
            .setTcpKeepAlive(true)
            .setIdleTimeout((int) guard.limits().firstRequestMillis())
            .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
    if (tls != null) {
      tls.secure(http);
    }
    return http;
  }
}
