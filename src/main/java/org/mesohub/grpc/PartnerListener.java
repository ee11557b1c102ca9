package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.access.TrustedProxies;
import org.mesohub.grpc.call.HeaderOverrideRequest;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.proxy.LeaderProxy;
import org.mesohub.observation.notice.FailureCode;
import org.mesohub.support.tls.PinnedKey;

/**
 * The loopback port at which links and their reverse tunnels end. It identifies callers by their
 * keys, and serves only the calls between clusters.
 */
final class PartnerListener extends VerticleBase {
  private static final String REDEEM = "/mesohub.v1.LinkService/Redeem";
  private static final String MEMBERS = "/mesohub.v1.LinkService/Members";
  private static final String RECLAIM = "/mesohub.v1.LinkService/Reclaim";
  private static final String FEDERATION = "/mesohub.v1.FederationService/";

  /** How long a key that is no partner's may begin calls. */
  private static final long STRANGER_MS = 3_000;

  private final PinnedKey key;
  private final Predicate<String> isPartner;
  private final GrpcServices services;
  private final PortGuard guard;
  private final @Nullable RelayOptions relay;
  private volatile @Nullable HttpServer server;

  PartnerListener(
      PinnedKey key,
      Predicate<String> isPartner,
      GrpcServices services,
      PortGuard guard,
      @Nullable RelayOptions relay) {
    this.key = key;
    this.isPartner = isPartner;
    this.services = services;
    this.guard = guard;
    this.relay = relay;
  }

  static ApiException notInvited(String detail) {
    return new ApiException(ApiException.Reason.FORBIDDEN, FailureCode.NOT_INVITED.of(detail));
  }

  int port() {
    return Objects.requireNonNull(server).actualPort();
  }

  @Override
  public Future<?> start() {
    var local = new GrpcHandler(vertx, services.services(vertx), guard);
    Handler<HttpServerRequest> calls =
        relay == null
            ? local
            : new LeaderProxy(
                    vertx,
                    relay,
                    services.principals(),
                    services.metrics(),
                    guard,
                    local,
                    LeaderProxy.LEADER_WAIT_MS)
                ::handle;
    vertx.setPeriodic(GrpcServerVerticle.SWEEP_MS, timer -> guard.connections().sweep());
    return vertx
        .createHttpServer(key.secure(GrpcServerVerticle.serverOptions(guard.limits())))
        .connectionHandler(this::opened)
        .requestHandler(request -> handle(request, calls))
        .listen(0, PartnerPort.HOST)
        .andThen(open -> server = open.result());
  }

  @Override
  public Future<?> stop() {
    return Objects.requireNonNull(server).shutdown(GrpcOptions.DRAIN_MS, TimeUnit.MILLISECONDS);
  }

  private void opened(HttpConnection connection) {
    guard.connections().opened(connection);
    String fingerprint = PinnedKey.fingerprint(connection.sslSession());
    vertx.setPeriodic(
        STRANGER_MS,
        timer -> {
          if (!guard.connections().isOpen(connection)) {
            vertx.cancelTimer(timer);
          } else if (!isPartner.test(fingerprint)) {
            vertx.cancelTimer(timer);
            connection.shutdown(GrpcOptions.DRAIN_MS, TimeUnit.MILLISECONDS);
          }
        });
  }

  private void handle(HttpServerRequest request, Handler<HttpServerRequest> calls) {
    guard.connections().requested(request);
    String path = String.valueOf(request.path());
    String fingerprint = PinnedKey.fingerprint(request.connection().sslSession());
    if (!GrpcHandler.isGrpc(request)
        || ProxyHeaders.forged(request.headers()) != null
        || !(path.equals(REDEEM)
            || path.equals(MEMBERS)
            || path.equals(RECLAIM)
            || path.startsWith(FEDERATION))) {
      refuse(
          request,
          new ApiException(
              ApiException.Reason.FORBIDDEN,
              "a link serves only the calls between clusters: use the public port"));
    } else if (!path.equals(REDEEM) && !isPartner.test(fingerprint)) {
      refuse(request, notInvited(""));
    } else {
      // Loopback may be a trusted proxy, but a partner is none.
      MultiMap headers =
          MultiMap.caseInsensitiveMultiMap()
              .addAll(request.headers())
              .remove(TrustedProxies.HEADER);
      calls.handle(
          new HeaderOverrideRequest(request, headers.set(ProxyHeaders.PARTNER, fingerprint)));
    }
  }

  private void refuse(HttpServerRequest request, ApiException refusal) {
    services.principals().refused(request, refusal);
    RawStatus.end(request, refusal);
  }
}
