package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.proto.v1.Ticket;

/** A scripted cluster of protocol 4 is refused in both directions, until it is upgraded. */
class OlderPeerIT {
  private static final int DAY = 17_600;
  private static final String[] REFUSAL = {
    "old", "does not support federation protocol 5", "install 0.5.0 there first"
  };

  private final Vertx vertx = Vertx.vertx();
  private Organisations all;
  private ScriptedPeer old;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    int port = FreePorts.one();
    var row = new ScriptedPeer.Row("n", "THERE", DAY * 86_400_000_000L, 10);
    old =
        new ScriptedPeer(
            vertx, "old", port, (reply, query) -> reply.header().rows(List.of(row)).end());
    old.updates = List.of(ScriptedPeer.heartbeat("old").setProtocol(4).build());
    all = new Organisations(folder);
    all.start("here", "peers: [{cluster: old, endpoints: ['127.0.0.1:%d']}]".formatted(port));
    eventually(
        "the status", () -> assertThat(all.attempt("here", "status").toString()).contains(REFUSAL));
  }

  @AfterEach
  void close() throws Exception {
    all.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  @Test
  void it_is_not_queried_until_it_is_upgraded() throws Exception {
    assertThat(all.attempt("here", "get", "-f", "csv").toString()).contains(REFUSAL);
    assertThat(old.asked).isEmpty();

    old.holds("n", DAY, DAY);
    eventually("its row", () -> assertThat(all.run("here", "get -f csv")).contains("THERE"));
  }

  @Test
  void its_calls_are_refused() {
    NodeFixture here = all.node("here");
    var digests =
        DigestsRequest.newBuilder().setCluster("old").setProtocolMin(1).setProtocolMax(4).build();
    assertThatThrownBy(() ->
            NodeFixture.await(here.call(FederationServiceGrpcClient.Digests, List.of(digests))))
        .hasMessageContaining("not 1 to 4: install release 0.5.0 at old first");
    var pull = GiveRequest.newBuilder().setCluster("old").build();
    assertThatThrownBy(
            () -> NodeFixture.await(here.call(FederationServiceGrpcClient.Give, List.of(pull))))
        .hasMessageContainingAll(REFUSAL);
    assertThatThrownBy(() -> query("old", true)).hasMessageContainingAll(REFUSAL);
    assertThatThrownBy(() -> query("unlisted", false))
        .hasMessageContaining("install release 0.5.0");
  }

  private void query(String caller, boolean knowsMoves) {
    var ticket =
        Ticket.newBuilder()
            .setRequestId(ByteString.copyFrom(new byte[16]))
            .setOrigin(caller)
            .addPath(caller);
    var query =
        RelayedQuery.newBuilder()
            .setTicket(ticket)
            .setQuery(QueryRequest.getDefaultInstance())
            .setRules(RelayedQuery.Rules.APPLY)
            .setKnowsMoves(knowsMoves)
            .build();
    NodeFixture.await(all.node("here").call(FederationServiceGrpcClient.Query, List.of(query)));
  }
}
