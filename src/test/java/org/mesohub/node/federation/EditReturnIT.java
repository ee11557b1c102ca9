package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.routing.Sharing;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.StationCalls;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.PassStatus;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.ReturnEditsRequest;
import org.mesohub.support.rpc.ServiceTable;

/** A restored cluster takes the edits that it made after its backup back from a peer's copy. */
class EditReturnIT {
  private static final String GET = "get -s 11/FEED --qc mark --scope local -f csv";

  @TempDir Path folder;
  private Federation clusters;

  @BeforeEach
  void prepare() throws IOException {
    clusters = new Federation(folder, List.of("a", "b"));
  }

  @AfterEach
  void stop() {
    clusters.close();
  }

  private String run(String cluster, String command) {
    return RecoveryRig.run(clusters.at(cluster), command.split(" ")).succeeded().out();
  }

  private void restore(String yaml, String peer) throws Exception {
    clusters.stop("a");
    RecoveryRig.remove(folder.resolve("a"));
    clusters.start("a", yaml, peer);
    run("a", "restore " + folder.resolve("backup"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ownEditsReturnFromACopy(boolean pushed) throws Exception {
    String toB = pushed ? clusters.peer("b", "push: {networks: ['11']}") : clusters.peer("b");
    String toA = pushed ? clusters.peer("a") : clusters.peer("a", "pull: {every: 1s}");
    NodeFixture a = clusters.start("a", "", toB);
    FederationIT.put(a, "11", "FEED", 0, "10");
    String flag = new StationCalls(a).edit(StationCalls.flag("11/FEED", "BAD")).getEdits(0).getId();
    run("a", "backup " + folder.resolve("backup"));
    String backedUp = run("a", GET);
    clusters.start("b", "", toA);
    new StationCalls(a).edit("withdraw: '" + flag + "'");
    run("a", "station note 11/FEED moved-the-mast");
    run("a", "adjust -s 11/FEED -v temp --from 2018 --offset=-2Cel --reason test");
    String edited = run("a", GET);
    assertThat(edited).isNotEqualTo(backedUp);
    eventually("the copy", () -> assertThat(run("b", GET)).isEqualTo(edited));
    run("b", "station note 11/FEED seen-by-b");

    restore("", toB);

    eventually("the edits", () -> assertThat(run("a", GET)).isEqualTo(edited));
    assertThat(run("a", "station show 11/FEED --scope local"))
        .contains("moved-the-mast")
        .doesNotContain("seen-by-b");
    clusters.settle();
    assertThat(run("b", GET)).isEqualTo(edited);
    assertThat(returnedBy("b", "c")).isEmpty();
    assertThatThrownBy(() -> returnedBy("b", "")).hasMessageContaining("name of the calling");
  }

  @Test
  void skippedNumbersAreNoLag() throws Exception {
    NodeFixture a = clusters.start("a", "");
    FederationIT.put(a, "11", "FEED", 0, "10");
    run("a", "backup " + folder.resolve("backup"));
    NodeFixture b = clusters.start("b", "", clusters.peer("a", "pull: {every: 1h}"));
    eventually("the copy", () -> assertThat(pull(b).getCommit()).isOne());

    restore("", clusters.peer("b"));

    eventually("the lag", () -> assertThat(pull(b).getBehind()).isEqualTo(2));
  }

  private static PassStatus pull(NodeFixture puller) {
    var request = List.of(PeersRequest.getDefaultInstance());
    return NodeFixture.await(puller.call(FederationServiceGrpcClient.Peers, request))
        .get(0)
        .getPeers(0)
        .getPull();
  }

  private List<PassedRows> returnedBy(String holder, String caller) {
    var request = ReturnEditsRequest.newBuilder().setCluster(caller).build();
    return NodeFixture.await(
        clusters.at(holder).call(FederationServiceGrpcClient.ReturnEdits, List.of(request)));
  }

  private static Edit note(String network, String text, String cluster, long micros) {
    return new Edit(
        new StationKey(network, "FEED"),
        TimeRange.ALL,
        new Change.Note(text),
        "",
        new Stamp(text, cluster, 0, micros, "", ""),
        0);
  }

  @Test
  void aPeerReturnsOnlyOwnEditsOfTheLostTimeInTheNetworksThatItGets() throws Exception {
    NodeFixture a = clusters.start("a", "");
    List.of("11", "12", "13").forEach(network -> FederationIT.put(a, network, "FEED", 0, "10"));
    run("a", "backup " + folder.resolve("backup"));
    long lost = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    long day = TimeUnit.DAYS.toMicros(1);
    List<Edit> offered =
        List.of(
            note("11", "genuine", "a", lost),
            note("11", "forgedearly", "a", lost - day),
            note("11", "forgedlate", "a", lost + day),
            note("11", "forgedpeer", "", lost),
            note("11", "forgedthird", "c", lost),
            note("12", "forgedprivate", "a", lost),
            note("13", "forgedunpushed", "a", lost));
    Vertx vertx = Vertx.vertx();
    try {
      GrpcServer server = GrpcServer.server(vertx);
      server.callHandler(
          ServiceTable.served(
              FederationServiceGrpcClient.ReturnEdits, ReturnEditsRequest.getDefaultInstance()),
          call -> call.response().end(PeerEditCodec.messages("b", offered, Sharing.OPEN).get(0)));
      int port =
          vertx
              .createHttpServer()
              .requestHandler(server)
              .listen(0, "127.0.0.1")
              .await(60, TimeUnit.SECONDS)
              .actualPort();

      restore(
          "federation: {policies: {'12': private}}",
          "{cluster: b, endpoints: ['127.0.0.1:%d'], push: {networks: ['11', '12']}}"
              .formatted(port));

      String show = "station show --scope local %s/FEED";
      eventually("the note", () -> assertThat(run("a", show.formatted("11"))).contains("genuine"));
      for (String network : List.of("11", "12", "13")) {
        assertThat(run("a", show.formatted(network))).doesNotContain("forged");
      }
    } finally {
      vertx.close().await(60, TimeUnit.SECONDS);
    }
  }
}
