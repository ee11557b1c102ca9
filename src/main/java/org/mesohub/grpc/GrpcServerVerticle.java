package org.mesohub.grpc;

import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.admission.Shares;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.HeaderOverrideRequest;
import org.mesohub.grpc.call.LoadShedder;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.call.UpgradeFilter;
import org.mesohub.grpc.proxy.HttpLeaderProxy;
import org.mesohub.grpc.proxy.LeaderProxy;
import org.mesohub.grpc.web.CallTranscoder;
import org.mesohub.grpc.web.InfluxTranscoder;
import org.mesohub.grpc.web.UploadTranscoder;
import org.mesohub.grpc.wire.GrpcTimeout;
import org.mesohub.http.RowsHint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public port: gRPC and plain HTTP on one HTTP server, distinguished by content type. Deploy
 * one instance per event loop; they share the port.
 */
public final class GrpcServerVerticle extends VerticleBase {
  /**
   * The HTTP/2 flow-control window of a stream: a small window makes uploads slow, a large one
   * takes heap for every put that waits.
   */
  private static final int STREAM_WINDOW_BYTES = 1024 * 1024;

  /** The HTTP/2 flow-control window of a connection. */
  private static final int CONNECTION_WINDOW_BYTES = 4 * 1024 * 1024;

  /**
   * Largest frame that clients may send. Each frame crosses all layers on the event loop; with the
   * default of 16 KiB, a file cost the node a third more time.
   */
  private static final int FRAME_BYTES_MAX = 64 * 1024;

  private static final int CONCURRENT_STREAMS_MAX = 1_000;

  private static final int HEADER_BYTES_MAX = 16 * 1024;

  private static final int ACCEPT_BACKLOG = 1_024;

  /** Interval between checks for timed-out connections. */
  static final long SWEEP_MS = 500;

  /**
   * Most stream resets per connection and window before they count as a flood; cancelling many
   * reads is normal use.
   */
  private static final int RESETS_MAX = 5_000;

  private static final int RESETS_WINDOW_S = 10;

  /** Makes Vert.x choose a free port that all instances of a deployment share. */
  private static final int ANY_PORT = -1;

  /** The path prefix of all methods except those of the 2018 contract, health and reflection. */
  private static final String OWN_PACKAGE = "/mesohub.";

  private static final String HEALTH = "/grpc.health.";

  /** The liveness check of the 2018 contract. */
  private static final String PING = "/grpcComm.CommunicationService/ping";

  /** The methods that wait in the query admission queue. */
  private static final Set<String> QUEUED_METHODS =
      Set.of(
          "/mesohub.v1.ObservationService/Query",
          "/mesohub.v1.ObservationService/Latest",
          "/mesohub.v1.ObservationService/Stats",
          "/mesohub.v1.ReportService/Report",
          "/mesohub.v1.CheckService/Check",
          "/grpcComm.CommunicationService/getHandler");

  private static final String SHED_MESSAGE =
      "the node is overloaded, or this client exceeds its share, and the response would miss the"
          + " deadline; nothing was done: try again later, or allow more time";

  private static final Logger LOG = LoggerFactory.getLogger(GrpcServerVerticle.class);

  private final GrpcOptions options;
  private final GrpcServices services;
  private final PortGuard guard;

  private final Handler<HttpServerRequest> httpRoutes;
  private final @Nullable RelayOptions proxyOptions;
  private volatile @Nullable LeaderProxy grpcProxy;
  private volatile @Nullable HttpLeaderProxy httpProxy;
  private volatile @Nullable HttpServer server;
  private @Nullable LoadShedder loadShedder;
  private InfluxState influxState = new InfluxState();
  private @Nullable Handler<HttpServerRequest> consoles;

  /** How long a gRPC call waits for a leader; read at deployment. */
  long leaderWaitMillis = LeaderProxy.LEADER_WAIT_MS;

  /**
   * @param guard shared by all instances of the port
   * @param httpRoutes handles plain HTTP requests
   */
  public GrpcServerVerticle(
      GrpcOptions options,
      GrpcServices services,
      PortGuard guard,
      Handler<HttpServerRequest> httpRoutes) {
    this(options, services, guard, httpRoutes, null);
  }

  /**
   * @param guard shared by all instances of the port
   * @param httpRoutes handles plain HTTP requests
   * @param proxyOptions how to proxy calls to the leader; null to serve all calls locally
   */
  public GrpcServerVerticle(
      GrpcOptions options,
      GrpcServices services,
      PortGuard guard,
      Handler<HttpServerRequest> httpRoutes,
      @Nullable RelayOptions proxyOptions) {
    this.options = options;
    this.services = services;
    this.guard = guard;

    this.httpRoutes = httpRoutes;
    this.proxyOptions = proxyOptions;
  }

  /** Sets what all instances share for senders; call it before deployment. */
  public void share(InfluxState state, Handler<HttpServerRequest> consoleReports) {
    consoles = consoleReports;
    influxState = state;
  }

  /** Returns the bound port; 0 until the server listens. */
  public int port() {
    HttpServer open = server;
    return open == null ? 0 : open.actualPort();
  }

  @Override
  public Future<?> start() {
    var context = vertx.getOrCreateContext();
    loadShedder =
        new LoadShedder(System::nanoTime, work -> context.runOnContext(ignored -> work.run()));
    var served = options.contractOnly() ? services.contract(vertx) : services.services(vertx);
    var local = new GrpcHandler(vertx, served, guard);
    Handler<HttpServerRequest> calls = local;
    if (proxyOptions != null) {
      var proxy =
          new LeaderProxy(
              vertx,
              proxyOptions,
              services.principals(),
              services.metrics(),
              guard,
              local,
              leaderWaitMillis);
      grpcProxy = proxy;
      httpProxy =
          new HttpLeaderProxy(
              vertx.getOrCreateContext(),
              proxyOptions,
              proxy.client(),
              guard,
              services.principals());
      calls = proxy::handle;
    }
    Handler<HttpServerRequest> grpc = calls;
    var web = new CallTranscoder(vertx, served, guard, call -> call(call, grpc));
    var uploads =
        new UploadTranscoder(services.principals(), services.metrics(), call -> call(call, grpc));
    var influx =
        new InfluxTranscoder(
            services.principals(), services.metrics(), influxState, call -> call(call, grpc));
    vertx.setPeriodic(SWEEP_MS, timer -> guard.connections().sweep());
    return vertx
        .createHttpServer(serverOptions(options, guard.limits()))
        .connectionHandler(guard.connections()::opened)
        .requestHandler(request -> handle(request, grpc, web, uploads, influx))
        .invalidRequestHandler(GrpcServerVerticle::malformed)
        .listen(options.port() == 0 ? ANY_PORT : options.port(), options.host())
        .compose(open -> {
          server = open;
          LOG.debug("listening host={} port={}", options.host(), open.actualPort());
          if (options.tls() != null) {
            return Future.succeededFuture();
          }
          var filtered =
              UpgradeFilter.install(
                  open,
                  uri ->
                      uri.startsWith(UploadTranscoder.PATH)
                          || InfluxTranscoder.handles(uri)
                          || isReport(uri));
          return Future.fromCompletionStage(filtered, context).mapEmpty();
        });
  }

  /** Shuts down gracefully: refuses new calls and gives running ones the drain time to finish. */
  @Override
  public Future<?> stop() {
    services.readiness().stopping();
    HttpServer open = server;
    Future<Void> closed =
        open == null
            ? Future.succeededFuture()
            : open.shutdown(options.drainMillis(), TimeUnit.MILLISECONDS);
    LeaderProxy proxy = grpcProxy;
    return proxy == null ? closed : closed.eventually(proxy::close);
  }

  private void handle(
      HttpServerRequest request,
      Handler<HttpServerRequest> grpc,
      CallTranscoder web,
      UploadTranscoder uploads,
      InfluxTranscoder influx) {
    if (HostGuard.lacksTokens(request, services.principals())) {
      guard.connections().requested(request);
      HostGuard.reject(request, HostGuard.NO_TOKENS);
      return;
    }
    // Its key authenticates a console, whatever host it names.
    if (consoles != null && isReport(request.uri()) && !options.contractOnly()) {
      guard.connections().requested(request);
      consoles.handle(request);
      return;
    }
    var hosts = new HostGuard(options.hosts());
    boolean isUpload = UploadTranscoder.handles(request) && !RowsHint.applies(request);
    if ((isUpload || InfluxTranscoder.handles(request.path())) && !options.contractOnly()) {
      guard.connections().arrived(request);
      if (hosts.admitsClient(request, services.principals())) {
        Handler<HttpServerRequest> transcoder = isUpload ? uploads::handle : influx::handle;
        transcoder.handle(request);
      }
      return;
    }
    guard.connections().requested(request);
    if (!hosts.admitsClient(request, services.principals())) {
      return;
    }
    if (GrpcHandler.isGrpc(request)) {
      call(request, grpc);
    } else if (options.contractOnly()) {
      request.response().setStatusCode(404).end("gRPC only\n");
    } else if (web.handles(request)) {
      web.handle(request);
    } else {
      serveHttp(request);
    }
  }

  private static boolean isReport(String uri) {
    // Ecowitt's app adds a slash before the path that is entered.
    int start = uri.startsWith("//") ? 1 : 0;
    return uri.startsWith("/data/report/", start) || uri.startsWith("/weatherstation/", start);
  }

  private static void malformed(HttpServerRequest request) {
    if (!(request.decoderResult().cause() instanceof TooLongHttpLineException)) {
      HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
      return;
    }
    String text =
        "the URL is longer than %d bytes: shorten it; simplify a polygon to a few hundred points, or give a longer mapping to mesohub put as a file"
            .formatted(HEADER_BYTES_MAX);
    request
        .response()
        .setStatusCode(414)
        .putHeader("content-type", "application/problem+json")
        .end(
            JsonObject.of("title", "URI Too Long", "status", 414, "detail", text, "error", text)
                .toBuffer());
    request.connection().close();
  }

  private void call(HttpServerRequest request, Handler<HttpServerRequest> grpc) {
    String forged = ProxyHeaders.forged(request.headers());
    if (forged == null && options.contractOnly() && request.path().startsWith(OWN_PACKAGE)) {
      RawStatus.end(
          request,
          GrpcStatus.UNIMPLEMENTED,
          "this port serves only the 2018 contract: use the TLS port",
          Map.of());
    } else if (forged == null && shouldShed(request)) {
      services.metrics().callShed();
      RawStatus.end(
          request,
          GrpcStatus.RESOURCE_EXHAUSTED,
          SHED_MESSAGE,
          Map.of(Call.RETRY_AFTER, Long.toString(Call.retryAfterMillis())));
    } else if (forged == null) {
      grpc.handle(certified(request));
    } else {
      var refusal =
          new ApiException(
              ApiException.Reason.FORBIDDEN,
              "the header "
                  + forged
                  + " is internal to the cluster and not accepted on this port: remove it");
      services.principals().refused(request, refusal);
      RawStatus.end(request, refusal);
    }
  }

  /**
   * Whether a call would miss its deadline. Health checks are never shed, since a busy node is
   * healthy.
   */
  private boolean shouldShed(HttpServerRequest request) {
    LoadShedder shedder = loadShedder;
    String timeout = request.getHeader(GrpcTimeout.HEADER);
    return timeout != null
        && shedder != null
        && !request.path().startsWith(HEALTH)
        && !request.path().equals(PING)
        && shedder.shouldShed(GrpcTimeout.nanos(timeout), waitNanos(request));
  }

  /** Estimates a query's wait for admission; 0 for other calls, and on a follower. */
  private long waitNanos(HttpServerRequest request) {
    boolean servedLocally = proxyOptions == null || proxyOptions.leadership().isSelf();
    return servedLocally && QUEUED_METHODS.contains(request.path())
        ? guard.expectedNanos(callerOf(request))
        : 0;
  }

  private String callerOf(HttpServerRequest request) {
    try {
      Principal principal = services.principals().authenticate(request.getHeader("authorization"));
      return ProxyHeaders.caller(request, principal);
    } catch (ApiException e) {
      return "";
    }
  }

  private void serveHttp(HttpServerRequest request) {
    String host = ProxyHeaders.host(request);
    Shares slots = isProbe(request) ? guard.probes() : guard.calls();
    if (!slots.tryTake(host, 1)) {
      // Send no body: a client that did not read it would hold the request open.
      request.response().setStatusCode(429).putHeader("retry-after", "1").end();
      return;
    }
    guard.connections().onRequestEnd(request, () -> slots.give(host, 1));
    request.headers().remove(ProxyHeaders.HOST);
    HttpLeaderProxy proxy = httpProxy;
    if (proxy != null) {
      proxy.route(request, httpRoutes);
    } else {
      httpRoutes.handle(request);
    }
  }

  /**
   * Whether a request is for health or metrics. These have their own quota, since long-lived calls
   * from the same host may use up the other.
   */
  private static boolean isProbe(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    return path.startsWith("/health/") || path.equals("/metrics");
  }

  /** Adds the calling cluster's name to a request, if its client certificate identifies one. */
  private HttpServerRequest certified(HttpServerRequest request) {
    GrpcOptions.Tls tls = options.tls();
    String cluster =
        tls == null ? null : tls.callers().clusterOf(request.connection().sslSession());
    if (cluster == null) {
      return request;
    }
    MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
    return new HeaderOverrideRequest(request, headers.set(ProxyHeaders.CERTIFIED, cluster));
  }

  private static HttpServerOptions serverOptions(GrpcOptions options, PortLimits limits) {
    HttpServerOptions http = serverOptions(limits);
    GrpcOptions.Tls tls = options.tls();
    if (tls != null) {
      tls.identity().secure(http, tls.callers());
    }
    return http;
  }

  static HttpServerOptions serverOptions(PortLimits limits) {
    return new HttpServerOptions()
        .setInitialSettings(
            new Http2Settings()
                .setInitialWindowSize(STREAM_WINDOW_BYTES)
                .setMaxFrameSize(FRAME_BYTES_MAX)
                .setMaxConcurrentStreams(CONCURRENT_STREAMS_MAX)
                .setMaxHeaderListSize(HEADER_BYTES_MAX))
        .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES)
        .setHttp2RstFloodMaxRstFramePerWindow(RESETS_MAX)
        .setHttp2RstFloodWindowDuration(RESETS_WINDOW_S)
        .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS)
        .setMaxHeaderSize(HEADER_BYTES_MAX)
        .setMaxInitialLineLength(HEADER_BYTES_MAX)
        .setAcceptBacklog(ACCEPT_BACKLOG)
        .setTcpNoDelay(true)
        .setTcpKeepAlive(true)
        .setIdleTimeout((int) limits.firstRequestMillis())
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
  }
}
