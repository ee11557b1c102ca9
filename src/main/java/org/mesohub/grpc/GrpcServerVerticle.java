package org.mesohub.grpc;

import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.admission.Shares;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.CertifiedRequest;
import org.mesohub.grpc.call.LeaderMethod;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public port: gRPC and plain HTTP on one HTTP server, told apart by content type. Deploy one
 * instance per event loop; they share the port.
 */
public final class GrpcServerVerticle extends VerticleBase {
  /**
   * What a client may send on one stream before it is read, in bytes: a small window makes uploads
   * slow, a large one takes heap for every put that waits.
   */
  private static final int STREAM_WINDOW_BYTES = 1024 * 1024;

  /** What a client may send on one connection before it is read, in bytes. */
  private static final int CONNECTION_WINDOW_BYTES = 4 * 1024 * 1024;

  /**
   * Largest frame that clients may send, in bytes: each walks through all layers on the event loop,
   * and in the usual 16 KiB a file took a third more of the node's time.
   */
  private static final int FRAME_BYTES_MAX = 64 * 1024;

  /** Calls at once on one connection. */
  private static final int CONCURRENT_STREAMS_MAX = 1_000;

  /** Largest request headers, in bytes. */
  private static final int HEADER_BYTES_MAX = 16 * 1024;

  /** Connections that wait to be accepted. */
  private static final int ACCEPT_BACKLOG = 1_024;

  /** Pause between two looks for connections that take too long, in milliseconds. */
  static final long SWEEP_MS = 500;

  /**
   * Resets that a connection may send in a window before it is taken for a flood; cancelling many
   * reads is normal use.
   */
  private static final int RESETS_MAX = 5_000;

  /** Length of that window, in seconds. */
  private static final int RESETS_WINDOW_S = 10;

  /** Vert.x's way to ask for any free port that the instances of one deployment share. */
  private static final int ANY_PORT = -1;

  /**
   * Where the path of all calls but those of the contract of 2018, health and reflection begins.
   */
  private static final String OWN_PACKAGE = "/mesohub.";

  private static final String HEALTH = "/grpc.health.";

  /** How programs of 2018 ask for a sign of life. */
  private static final String PING = "/grpcComm.CommunicationService/ping";

  /** Calls that wait for turns. */
  private static final Set<String> QUERIES =
      Set.of(
          "/mesohub.v1.ObservationService/Query",
          "/mesohub.v1.ObservationService/Latest",
          "/mesohub.v1.ObservationService/Stats",
          "/mesohub.v1.ReportService/Report",
          "/grpcComm.CommunicationService/getHandler");

  private static final String TOO_LATE =
      "the node is overloaded, or this client exceeds its share, and the response would miss the"
          + " deadline; nothing was done: try again later, or allow more time";

  private static final Logger LOG = LoggerFactory.getLogger(GrpcServerVerticle.class);

  private final GrpcOptions options;
  private final GrpcServices services;
  private final PortGuard guard;

  private final Handler<HttpServerRequest> plain;
  private final @Nullable RelayOptions relaying;
  private volatile @Nullable LeaderProxy relay;
  private volatile @Nullable HttpLeaderProxy plainRelay;
  private volatile @Nullable HttpServer server;
  private @Nullable LoadShedder loopDelay;
  private InfluxState influxState = new InfluxState();

  /** How long a gRPC call seeks a leader; read at deployment. */
  long patienceMillis = LeaderProxy.PATIENCE_MS;

  /**
   * @param guard shared by all instances of the port
   * @param plain takes what is not gRPC
   */
  public GrpcServerVerticle(
      GrpcOptions options,
      GrpcServices services,
      PortGuard guard,
      Handler<HttpServerRequest> plain) {
    this(options, services, guard, plain, null);
  }

  /**
   * @param guard shared by all instances of the port
   * @param plain takes what is not gRPC
   * @param relaying how calls reach the leader; null: this node answers all
   */
  public GrpcServerVerticle(
      GrpcOptions options,
      GrpcServices services,
      PortGuard guard,
      Handler<HttpServerRequest> plain,
      @Nullable RelayOptions relaying) {
    this.options = options;
    this.services = services;
    this.guard = guard;

    this.plain = plain;
    this.relaying = relaying;
  }

  /** Sets what this instance shares with others for InfluxDB's clients; before deployment. */
  @Internal(shared = true)
  public void share(InfluxState state) {
    influxState = state;
  }

  /** The port that is open, 0 when none is. */
  public int port() {
    HttpServer open = server;
    return open == null ? 0 : open.actualPort();
  }

  @Override
  public Future<?> start() {
    var context = vertx.getOrCreateContext();
    loopDelay = new LoadShedder(System::nanoTime, work -> context.runOnContext(turn -> work.run()));
    var served = options.contractOnly() ? services.contract(vertx) : services.services(vertx);
    var local = new GrpcHandler(vertx, served, guard);
    Handler<HttpServerRequest> calls = local;
    if (relaying != null) {
      var made =
          new LeaderProxy(
              vertx,
              relaying,
              services.principals(),
              services.metrics(),
              guard,
              local,
              patienceMillis);
      relay = made;
      plainRelay = new HttpLeaderProxy(vertx.getOrCreateContext(), relaying, made.client(), guard);
      calls = made::handle;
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
        .compose(
            open -> {
              server = open;
              LOG.debug("listening host={} port={}", options.host(), open.actualPort());
              if (options.tls() != null) {
                return Future.succeededFuture();
              }
              var filtered =
                  UpgradeFilter.install(
                      open,
                      uri -> uri.startsWith(UploadTranscoder.PATH) || InfluxTranscoder.takes(uri));
              return Future.fromCompletionStage(filtered, context).mapEmpty();
            });
  }

  /** Takes no new calls, lets running ones finish for a while, then closes. */
  @Override
  public Future<?> stop() {
    services.readiness().stopping();
    HttpServer open = server;
    Future<Void> closed =
        open == null
            ? Future.succeededFuture()
            : open.shutdown(options.drainMillis(), TimeUnit.MILLISECONDS);
    LeaderProxy made = relay;
    return made == null ? closed : closed.eventually(made::close);
  }

  private void handle(
      HttpServerRequest request,
      Handler<HttpServerRequest> grpc,
      CallTranscoder web,
      UploadTranscoder uploads,
      InfluxTranscoder influx) {
    var hosts =
        new HostGuard(services.principals().requiresTokens() ? AllowedHosts.ANY : options.hosts());
    boolean isUpload = UploadTranscoder.takes(request);
    if ((isUpload || InfluxTranscoder.takes(request.path())) && !options.contractOnly()) {
      guard.connections().arrived(request);
      if (hosts.admits(request)) {
        Handler<HttpServerRequest> transcoder = isUpload ? uploads::handle : influx::handle;
        transcoder.handle(request);
      }
      return;
    }
    guard.connections().requested(request);
    if (!hosts.admits(request) || (mayChange(request) && !hosts.admitsOrigin(request))) {
      return;
    }
    if (GrpcHandler.isGrpc(request)) {
      call(request, grpc);
    } else if (options.contractOnly()) {
      request.response().setStatusCode(404).end("gRPC only\n");
    } else if (web.takes(request)) {
      web.handle(request);
    } else {
      plain(request);
    }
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

  private static boolean mayChange(HttpServerRequest request) {
    if (!request.method().equals(HttpMethod.POST)) {
      return false;
    }
    LeaderMethod call = LeaderMethod.at(request.path());
    return call == null || call.right() != Right.READ || call.changes();
  }

  private void call(HttpServerRequest request, Handler<HttpServerRequest> grpc) {
    String forged = ProxyHeaders.forged(request.headers());
    if (forged == null && options.contractOnly() && request.path().startsWith(OWN_PACKAGE)) {
      RawStatus.end(
          request,
          GrpcStatus.UNIMPLEMENTED,
          "this port serves only the 2018 contract: use the TLS port",
          Map.of());
    } else if (forged == null && isTooLate(request)) {
      services.metrics().turnedAway();
      RawStatus.end(
          request,
          GrpcStatus.RESOURCE_EXHAUSTED,
          TOO_LATE,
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

  /** Health is asked for with a deadline, and a node that has much to do is well. */
  private boolean isTooLate(HttpServerRequest request) {
    LoadShedder delay = loopDelay;
    String timeout = request.getHeader(GrpcTimeout.HEADER);
    return timeout != null
        && delay != null
        && !request.path().startsWith(HEALTH)
        && !request.path().equals(PING)
        && delay.isTooLong(GrpcTimeout.nanos(timeout), waitNanos(request));
  }

  /** How long a query that is answered here would wait for its turn. */
  private long waitNanos(HttpServerRequest request) {
    boolean here = relaying == null || relaying.leadership().isSelf();
    return here && QUERIES.contains(request.path()) ? guard.expectedNanos(callerOf(request)) : 0;
  }

  private String callerOf(HttpServerRequest request) {
    try {
      Principal principal = services.principals().authenticate(request.getHeader("authorization"));
      return ProxyHeaders.caller(request, principal);
    } catch (ApiException e) {
      return "";
    }
  }

  private void plain(HttpServerRequest request) {
    String host = ProxyHeaders.host(request);
    Shares places = isProbe(request) ? guard.probes() : guard.calls();
    if (!places.tryTake(host, 1)) {
      // Without a body, as the client might not take it, and the request would not end.
      request.response().setStatusCode(429).putHeader("retry-after", "1").end();
      return;
    }
    guard.connections().whenOver(request, () -> places.give(host, 1));
    request.headers().remove(ProxyHeaders.HOST);
    HttpLeaderProxy relayed = plainRelay;
    if (relayed != null && relayed.takes(request)) {
      relayed.handle(request);
    } else {
      plain.handle(request);
    }
  }

  /** Whether somebody looks after the node: from the same host, perhaps, as calls without end. */
  private static boolean isProbe(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    return path.startsWith("/health/") || path.equals("/metrics");
  }

  /** The request with the name of the cluster that calls, if its certificate tells. */
  private HttpServerRequest certified(HttpServerRequest request) {
    GrpcOptions.Tls tls = options.tls();
    String cluster =
        tls == null ? null : tls.callers().clusterOf(request.connection().sslSession());
    return cluster == null ? request : new CertifiedRequest(request, cluster);
  }

  private static HttpServerOptions serverOptions(GrpcOptions options, PortLimits limits) {
    HttpServerOptions http = serverOptions(limits);
    GrpcOptions.Tls tls = options.tls();
    if (tls != null) {
      tls.identity().secure(http, tls.callers());
    }
    return http;
  }

  private static HttpServerOptions serverOptions(PortLimits limits) {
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
