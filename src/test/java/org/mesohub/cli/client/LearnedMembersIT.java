package org.mesohub.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.grpc.server.GrpcServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.config.HostPort;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.ClusterStatusRequest;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.proto.v1.NodeChange;
import org.mesohub.proto.v1.RemoveNodeRequest;
import org.mesohub.support.rpc.ServiceTable;

class LearnedMembersIT {
  private final Vertx vertx = Vertx.vertx();
  private final ClusterStatusResponse.Builder status =
      ClusterStatusResponse.newBuilder().setCluster("west");
  private final List<String> written = new CopyOnWriteArrayList<>();

  private volatile String hung = "";

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void a_learned_address_is_used_only_while_its_member_responds_there() throws Exception {
    HttpServer given = member("n1");
    HttpServer other = member("n2");
    try (var client =
        new NodeClient(
            new HostPort("localhost", given.actualPort()), null, Duration.ofMinutes(1))) {
      learn(client, other);
      given.close().await();
      write(client);
      synchronized (status) {
        status.setCluster("east");
      }
      assertThatThrownBy(() -> write(client)).hasMessageContaining("does not respond as a member");
      assertThat(written).containsExactly("n2");
    }
  }

  @Test
  @Tag("long")
  void a_call_to_a_member_that_hangs_is_abandoned() throws Exception {
    var given = new HostPort("127.0.0.1", member("n1").actualPort());
    HttpServer other = member("n2");
    try (var client = new NodeClient(given, null, Duration.ofMinutes(1))) {
      learn(client, other);
      client.rotate();
      hung = "n1";
      assertThatThrownBy(() -> write(client)).hasMessageEndingWith("does not respond");
      client.moveOn();
      write(client);
      assertThat(written).containsExactly("n2");
    }
  }

  /** Waits until a member is learned, and makes it the current one. */
  private static void learn(NodeClient client, HttpServer member) throws Exception {
    client.learnMembers();
    NodeFixture.eventually(
        "members are learned",
        () -> {
          client.rotate();
          return assertThat(client.node().port()).isEqualTo(member.actualPort());
        });
  }

  private static void write(NodeClient client) {
    client.call(ClusterServiceGrpcClient.RemoveNode, RemoveNodeRequest.getDefaultInstance());
  }

  private HttpServer member(String id) {
    GrpcServer grpc =
        GrpcServer.server(vertx)
            .callHandler(
                ServiceTable.served(
                    ClusterServiceGrpcClient.Contacts, ClusterStatusRequest.getDefaultInstance()),
                call -> {
                  if (id.equals(hung)) {
                    return;
                  }
                  synchronized (status) {
                    call.response().end(status.setNode(id).build());
                  }
                })
            .callHandler(
                ServiceTable.served(
                    ClusterServiceGrpcClient.RemoveNode, RemoveNodeRequest.getDefaultInstance()),
                call -> {
                  if (id.equals(hung)) {
                    return;
                  }
                  written.add(id);
                  call.response().end(NodeChange.getDefaultInstance());
                });
    HttpServer server =
        vertx.createHttpServer().requestHandler(grpc).listen(0, "127.0.0.1").await();
    status.addMembersBuilder().setId(id).setPublicAddress("127.0.0.1:" + server.actualPort());

    return server;
  }
}
