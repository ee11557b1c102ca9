package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.federation.FederationIT.put;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.FederationApi;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.StationCalls;
import org.mesohub.proto.v1.About;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GivenNetworks;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.TakenRows;
import org.mesohub.support.rpc.ServiceTable;

/** Pushes of records and rules to receivers that do not take them all. */
class EditPushIT {
  private final Vertx vertx = Vertx.vertx();
  private Federation clusters;

  /** What the scripted receiver has stored. */
  private final Set<String> stationsOfRows = ConcurrentHashMap.newKeySet();

  private final Set<String> stationsOfEdits = ConcurrentHashMap.newKeySet();
  private volatile boolean upgraded;

  @BeforeEach
  void prepare(@TempDir Path folder) throws Exception {
    clusters = new Federation(folder, List.of("sender", "receiver"));
  }

  @AfterEach
  void stop() throws Exception {
    clusters.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** Starts a receiver that takes no edits until it is {@link #upgraded}, and returns its port. */
  private int startReceiver() throws Exception {
    GrpcServer server = GrpcServer.server(vertx);
    DigestUpdate.Builder update =
        DigestUpdate.newBuilder()
            .setCluster("old")
            .setProtocol(FederationApi.PROTOCOL)
            .setAbout(About.newBuilder().setIdentity(ByteString.copyFromUtf8("old")))
            .setLate(true);
    server.callHandler(
        ServiceTable.served(
            FederationServiceGrpcClient.Digests, DigestsRequest.getDefaultInstance()),
        call -> {
          long heartbeats = vertx.setPeriodic(1, 100, id -> call.response().write(update.build()));
          call.errorHandler(gone -> vertx.cancelTimer(heartbeats));
          call.exceptionHandler(gone -> vertx.cancelTimer(heartbeats));
        });
    server.callHandler(
        ServiceTable.served(FederationServiceGrpcClient.Take, PassedRows.getDefaultInstance()),
        call -> call.handler(passed -> call.response().end(take(passed))));
    server.callHandler(
        ServiceTable.served(
            FederationServiceGrpcClient.Policies, PassedPolicies.getDefaultInstance()),
        call -> call.handler(policies -> call.response().end(GivenNetworks.getDefaultInstance())));
    return vertx
        .createHttpServer()
        .requestHandler(server)
        .listen(0, "127.0.0.1")
        .await(60, TimeUnit.SECONDS)
        .actualPort();
  }

  private TakenRows take(PassedRows passed) {
    if (upgraded && passed.hasEdits()) {
      passed.getEdits().getEditsList().forEach(edit -> stationsOfEdits.add(edit.getStation()));
      return TakenRows.newBuilder().setEditsAccepted(true).build();
    }
    PassedCodec.read(passed).rows().stations().forEach(key -> stationsOfRows.add(key.station()));
    return TakenRows.getDefaultInstance();
  }

  @Test
  void a_receiver_without_edits_gets_changed_rows_only_after_a_withdrawal_or_its_upgrade()
      throws Exception {
    NodeFixture sender =
        clusters.start(
            "sender",
            "",
            "{cluster: old, endpoints: ['127.0.0.1:%d'], push: {networks: ['11']}}"
                .formatted(startReceiver()));
    var calls = new StationCalls(sender);
    calls.list("list.csv", "11,LISTED,Lake,40,-111\n11,LIFTED,Peak,41,-111\n11,BAD,Pass,42,-111\n");
    put(sender, "11", "LISTED", 0, "1.0");

    eventually("a row", () -> assertThat(stationsOfRows).containsExactly("LISTED"));
    assertThat(FederationIT.status(sender, "old").getPush().getTrouble()).isEmpty();

    String lifted = calls.edit(StationCalls.flag("11/LIFTED", "BAD")).getEdits(0).getId();
    calls.edit(StationCalls.flag("11/BAD", "BAD"));
    put(sender, "11", "LIFTED", 0, "1.0");
    put(sender, "11", "BAD", 0, "1.0");
    put(sender, "11", "LATER", 1, "1.0");

    eventually("a later row", () -> assertThat(stationsOfRows).contains("LATER"));
    assertThat(stationsOfRows).containsExactlyInAnyOrder("LISTED", "LATER");
    assertThat(FederationIT.status(sender, "old").getPush().getTrouble()).contains("too old");

    calls.edit("withdraw: '" + lifted + "'");

    eventually("the lifted row", () -> assertThat(stationsOfRows).contains("LIFTED"));
    assertThat(stationsOfRows).doesNotContain("BAD");

    sender.restart();
    upgraded = true;

    eventually("the withheld row", () -> assertThat(stationsOfRows).contains("BAD"));
    assertThat(stationsOfEdits).contains("LISTED", "BAD");
  }

  @Test
  void a_receiver_gets_ignored_rules_when_the_owner_changes_but_no_restricted_list()
      throws Exception {
    clusters.start("receiver", "owner: {n: receiver}");
    var sender =
        new StationCalls(
            clusters.start(
                "sender",
                "federation: {policies: {secret: private}}",
                clusters.peer("receiver", "push: {networks: [n, open, secret, SECRET]}")));
    sender.list("list.csv", "SECRET,H,Hidden,40,-111\nopen,O,Lake,40,-111\nn,S,Peak,41,-111\n");
    sender.edit(StationCalls.flag("n/S", "BAD"));
    clusters.settle();
    assertThat(new StationCalls(clusters.at("receiver")).edits(""))
        .extracting(StationEdit::getStation)
        .containsExactly("O");

    var receiver = new StationCalls(clusters.start("receiver", ""));

    eventually(
        "the flag",
        () ->
            assertThat(receiver.edits(""))
                .extracting(StationEdit::getStation)
                .containsExactly("O", "S", "S"));
  }

  @Test
  void a_rule_outside_the_networks_of_a_token_is_refused_and_a_record_is_ignored()
      throws Exception {
    NodeFixture receiver =
        clusters.start(
            "receiver",
            """
            security:
              tokens:
                - {principal: sender, token: sender-token, rights: [peer, put], networks: [open]}
                - {principal: reader, token: reader-token, rights: [read]}
            """);

    assertThat(push(receiver, "network: 'n' station: 'S' note: 'trees'").getEditsAccepted())
        .isTrue();
    assertThatThrownBy(() -> push(receiver, StationCalls.flag("n/S", "BAD")))
        .hasMessageContaining("network 'n'");
    assertThat(new StationCalls(receiver, "reader-token").edits("")).isEmpty();
  }

  private static TakenRows push(NodeFixture receiver, String edit) throws Exception {
    PassedRows message =
        TextFormat.parse(
            "cluster: 'sender' edits {edits {%s stamp {batch: 'b2' time_us: 5}}}".formatted(edit),
            PassedRows.class);
    return NodeFixture.await(
            receiver.call(
                FederationServiceGrpcClient.Take,
                List.of(message),
                Map.of("authorization", "Bearer sender-token")))
        .get(0);
  }
}
