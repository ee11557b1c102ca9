package org.mesohub.grpc;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.http.HttpVerticle;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.tls.PeerTls;

/** The internal port of a node on loopback. Ends with its Vert.x, or before. */
public record InternalPort(Vertx vertx, String deployment, Member member, PortGuard guard) {
  /** Of a node that leads and serves ClusterService. */
  public static InternalPort open(
      Vertx vertx, FakeNode node, ClusterApi cluster, @Nullable PeerTls tls) throws Exception {
    return open(vertx, node, cluster, FakeLeadership.self(), tls);
  }

  public static InternalPort open(
      Vertx vertx, FakeNode node, Leadership leadership, @Nullable PeerTls tls, Service... further)
      throws Exception {
    return open(vertx, node, null, leadership, tls, further);
  }

  private static InternalPort open(
      Vertx vertx,
      FakeNode node,
      @Nullable ClusterApi cluster,
      Leadership leadership,
      @Nullable PeerTls tls,
      Service... further)
      throws Exception {
    var services =
        new GrpcServices(
            node,
            ResultCache.keepingNone(vertx),
            new RelayTurns(8, "objects are being read"),
            Principals.of(List.of()),
            new GrpcMetrics(new SimpleMeterRegistry()),
            new Readiness(vertx, node::ready),
            cluster,
            null,
            new WebGuard(HeapPlan.HEAP_BYTES));
    var guard =
        new PortGuard(
            PortLimits.of(Runtime.getRuntime().maxMemory()),
            () -> false,
            caller -> 0,
            new SendBudget(Long.MAX_VALUE),
            false);
    var http =
        new HttpVerticle(services.readiness(), null, new Web(node, (token, right) -> "", () -> 0));
    PublicPort.await(vertx.deployVerticle(http));
    var server =
        new InternalServerVerticle(
            new GrpcOptions("127.0.0.1", 0, 0),
            services,
            List.of(further),
            guard,
            leadership,
            tls,
            http);
    String deployment = PublicPort.await(vertx.deployVerticle(server));
    return new InternalPort(vertx, deployment, FakeLeadership.member("n1", server.port()), guard);
  }

  void close() throws Exception {
    PublicPort.await(vertx.undeploy(deployment));
  }
}
