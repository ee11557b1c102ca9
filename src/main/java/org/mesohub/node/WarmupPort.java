package org.mesohub.node;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.api.Right;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.GrpcOptions;
import org.mesohub.grpc.GrpcServerVerticle;
import org.mesohub.grpc.GrpcServices;
import org.mesohub.grpc.HttpAccess;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.Principals;
import org.mesohub.http.HttpVerticle;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.node.warmup.ReadWarmup;
import org.mesohub.query.cache.HeapParts;
import org.mesohub.query.cache.ResultCache;

/**
 * Opens the loopback port of the read warm-up. It runs the code of the public port on the same
 * data, but with its own token, metrics and result cache.
 *
 * @param services those of the public port
 */
record WarmupPort(
    Vertx vertx,
    GrpcServices services,
    HttpVerticle http,
    Supplier<PortGuard> guard,
    FederationModule federation,
    LongSupplier clockMicros) {
  private static final long CACHE_BYTES = 4 << 20;

  Future<ReadWarmup.Port> open(String token) {
    var principals =
        Principals.of(
            List.of(new Principals.Token(ReadWarmup.PRINCIPAL, token, Set.of(Right.READ))));
    var results =
        new ResultCache(
            vertx,
            new ResultCache.Settings(Version.TEXT, CACHE_BYTES, CACHE_BYTES, CACHE_BYTES),
            new HeapParts(CACHE_BYTES));
    var own =
        new GrpcServices(
            services.node(),
            results,
            services.objects(),
            principals,
            new GrpcMetrics(new SimpleMeterRegistry()),
            new Readiness(vertx, services.node()::ready),
            null,
            null,
            services.guard());
    Web web =
        Web.builder(services.node(), new HttpAccess(principals), clockMicros)
            .limits(services.guard(), () -> false)
            .federation(federation.api(), federation::isAlone, false)
            .results(results)
            .build();
    return vertx
        .executeBlocking(() ->
            new GrpcServerVerticle(
                new GrpcOptions("127.0.0.1", freePort(), 0), own, guard.get(), http.unmetered(web)))
        .compose(server ->
            vertx
                .deployVerticle(server)
                .map(id ->
                    new ReadWarmup.Port(
                        server.port(),
                        () -> vertx.undeploy(id).andThen(closed -> results.close()))));
  }

  /** Not port 0, which Vert.x would share with a public port that is configured as 0. */
  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.getLocalPort();
    }
  }
}
