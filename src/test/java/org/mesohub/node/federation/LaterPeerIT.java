package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.federation.FederationIT.awaitCurrent;
import static org.mesohub.node.federation.FederationIT.peers;
import static org.mesohub.node.federation.FederationIT.put;
import static org.mesohub.node.federation.FederationIT.query;
import static org.mesohub.node.federation.FederationIT.rows;
import static org.mesohub.node.federation.FederationIT.states;
import static org.mesohub.node.federation.FederationIT.status;

import com.google.protobuf.UnknownFieldSet;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.FederationApi;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.proto.v1.Scope;
import org.mesohub.support.rpc.ServiceTable;

/**
 * A cluster of the next release, played by a script: it speaks this release's protocol and the
 * next, and its messages have fields that nobody here knows.
 */
class LaterPeerIT {
  private static final int LATEST = 6;

  /** What later releases add. */
  private static final UnknownFieldSet NEWS =
      UnknownFieldSet.newBuilder()
          .addField(900, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
          .build();

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private NodeFixture here;
  private volatile int oldest = FederationApi.PROTOCOL;

  @BeforeEach
  void start() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    GrpcServer later = GrpcServer.server(vertx);
    later.callHandler(
        ServiceTable.served(
            FederationServiceGrpcClient.Digests, DigestsRequest.getDefaultInstance()),
        call ->
            call.handler(ask -> {
              long signs =
                  vertx.setPeriodic(
                      1,
                      200,
                      sign ->
                          updates(Math.max(oldest, ask.getProtocolMax()))
                              .forEach(call.response()::write));
              call.errorHandler(gone -> vertx.cancelTimer(signs));
              call.exceptionHandler(gone -> vertx.cancelTimer(signs));
            }));
    later.callHandler(
        ServiceTable.served(FederationServiceGrpcClient.Query, RelayedQuery.getDefaultInstance()),
        call ->
            call.handler((RelayedQuery ask) -> {
              answer().forEach(call.response()::write);
              call.response().end();
            }));
    vertx
        .createHttpServer()
        .requestHandler(later)
        .listen(ports.get(1), "127.0.0.1")
        .await(60, TimeUnit.SECONDS);
    var peer = TestPeers.of("later", List.of(new HostPort("127.0.0.1", ports.get(1))), null);
    here =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve("here"),
                "here",
                ports.get(0),
                new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(3), 4, false)));
  }

  @AfterEach
  void close() throws Exception {
    here.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  private static List<DigestUpdate> updates(int protocol) {
    return ScriptedPeer.withDigest(
            ScriptedPeer.heartbeat("later"),
            ScriptedPeer.digest("11", 17_600, 17_601).setUnknownFields(NEWS))
        .stream()
        .map(update -> update.toBuilder().setProtocol(protocol).setUnknownFields(NEWS).build())
        .toList();
  }

  /** Nothing, after asking a cluster of which came what no release before knows. */
  private static List<QueryResponse> answer() {
    return List.of(
        QueryResponse.newBuilder()
            .setHeader(QueryHeader.newBuilder().setCommit(1).setUnknownFields(NEWS))
            .build(),
        QueryResponse.newBuilder()
            .setEnd(
                QueryEnd.newBuilder()
                    .addPeers(PeerOutcome.newBuilder().setCluster("far").setStateValue(77))
                    .setUnknownFields(NEWS))
            .setUnknownFields(NEWS)
            .build());
  }

  @Test
  void one_that_speaks_this_protocol_too_is_asked_and_may_ask() throws Exception {
    put(here, "12", "s1", 0, "1.0");
    awaitCurrent(here, "later");
    assertThat(rows(here, query(Scope.SCOPE_AUTO))).containsExactly("12/s1 0: 1.0");
    assertThat(states(peers(here, query(Scope.SCOPE_AUTO)))).contains("far PARTIAL 0");
    var asking =
        DigestsRequest.newBuilder()
            .setCluster("later")
            .setProtocolMin(FederationApi.PROTOCOL)
            .setProtocolMax(LATEST)
            .setUnknownFields(NEWS)
            .build();
    var talk = here.talk(FederationServiceGrpcClient.Digests);
    talk.send(asking);
    talk.end();
    assertThat(talk.next().getProtocol()).isEqualTo(5);
    talk.cancel();
  }

  @Test
  void one_that_has_given_this_protocol_up_is_told_of() throws Exception {
    oldest = LATEST;
    NodeFixture.eventually(
        "told",
        () -> {
          assertThat(status(here, "later").getTrouble())
              .contains("not support federation protocol 5");
          return 0;
        });
    var asking =
        DigestsRequest.newBuilder()
            .setCluster("later")
            .setProtocolMin(LATEST)
            .setProtocolMax(LATEST)
            .build();
    assertThatThrownBy(() ->
            NodeFixture.await(here.call(FederationServiceGrpcClient.Digests, List.of(asking))))
        .hasMessageContaining("supports protocols 5 to 5, not 6 to 6: upgrade the older cluster");
  }
}
