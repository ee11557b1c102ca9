package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.Source;

/** The end of an answer tells where its rows come from. */
class SourcesIT {
  private static final long NOON = 1_521_201_600_000_000L;
  private static final long DAY = 86_400_000_000L;

  @TempDir Path folder;

  private static byte[] file(String station, long time) {
    return OracleWorld.file(
        List.of("TMPF"), List.of(new Row(new Key("1", station, time), Map.of("TMPF", "1.00"))));
  }

  private static List<String> sources(List<QueryResponse> answer) {
    QueryResponse last = answer.get(answer.size() - 1);
    assertThat(last.hasEnd()).isTrue();
    return last.getEnd().getSourcesList().stream().map(Source::getSource).toList();
  }

  private static List<String> query(NodeFixture node, Selection.Builder selection) {
    return sources(
        NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Query,
                List.of(QueryRequest.newBuilder().setSelection(selection).build()))));
  }

  @Test
  void namesTheSourcesOfTheRowsBeforeAndAfterCompaction() {
    try (var node = new NodeFixture(folder)) {
      node.putFrom("morning feed", file("A", NOON));
      node.putFrom("evening feed", file("B", NOON));
      node.putFrom("the day after", file("A", NOON + DAY));
      var both = Selection.newBuilder().setFromUs(NOON).setToUs(NOON + 1);
      var after = Selection.newBuilder().setFromUs(NOON + DAY).setToUs(NOON + 2 * DAY);
      assertThat(query(node, both)).containsExactly("evening feed", "morning feed");
      assertThat(query(node, after)).containsExactly("the day after");
      assertThat(latest(node)).containsExactly("evening feed", "the day after");
      assertThat(query(node, Selection.newBuilder().setFromUs(0).setToUs(1))).isEmpty();

      node.compact(); // small days share a chunk now
      assertThat(query(node, both)).containsExactly("evening feed", "morning feed");
      assertThat(query(node, both.clone().addStations("A"))).containsExactly("morning feed");
      assertThat(latest(node)).containsExactly("evening feed", "the day after");
      assertThat(query(node, Selection.newBuilder().setFromUs(0).setToUs(1))).isEmpty();
    }
  }

  private static void putUnder(String licence, NodeFixture node, String network, long time) {
    byte[] rows =
        OracleWorld.file(
            List.of("TMPF"), List.of(new Row(new Key(network, "A", time), Map.of("TMPF", "1.0"))));
    NodeFixture.await(
        node.call(
            ObservationServiceGrpcClient.Put,
            List.of(
                PutRequest.newBuilder()
                    .setHeader(PutHeader.newBuilder().setSource("feed").setLicence(licence))
                    .build(),
                PutRequest.newBuilder().setData(ByteString.copyFrom(rows)).build())));
  }

  /** cluster|licence|networks */
  private static List<String> licences(NodeFixture node, Selection.Builder selection) {
    List<QueryResponse> answer =
        NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Query,
                List.of(QueryRequest.newBuilder().setSelection(selection).build())));
    return answer.get(answer.size() - 1).getEnd().getLicencesList().stream()
        .map(l -> l.getCluster() + "|" + l.getLicence() + "|" + l.getNetworksList())
        .toList();
  }

  @Test
  void tellsWhichNetworksALicenceIsFor() {
    try (var node = new NodeFixture(folder)) {
      putUnder("CC0-1.0", node, "1", NOON);
      putUnder("CC0-1.0", node, "2", NOON);
      putUnder("CC-BY-4.0", node, "8", NOON);
      putUnder("", node, "9", NOON);
      var all = Selection.newBuilder().setFromUs(NOON).setToUs(NOON + 1);
      var told = List.of("||[9]", "|CC-BY-4.0|[8]", "|CC0-1.0|[1, 2]");
      assertThat(licences(node, all)).isEqualTo(told);
      node.compact(); // one chunk has rows under all of them now
      assertThat(licences(node, all)).isEqualTo(told);
      assertThat(licences(node, all)).as("kept").isEqualTo(told);
      assertThat(licences(node, all.clone().addNetworks("8"))).containsExactly("|CC-BY-4.0|[8]");
      putUnder("CC-BY-4.0", node, "2", NOON); // nothing new, so still under the licence before
      assertThat(licences(node, all)).isEqualTo(told);
    }
  }

  private NodeFixture cluster(String name, int port, Map<String, Integer> peers) {
    List<NodeConfig.Peer> known =
        peers.entrySet().stream()
            .map(peer ->
                TestPeers.of(
                    peer.getKey(), List.of(new HostPort("127.0.0.1", peer.getValue())), null))
            .toList();
    return new NodeFixture(
        NodeFixture.config(
            folder.resolve(name),
            name,
            port,
            new NodeConfig.Federation(known, Duration.ofSeconds(60), 4, true)));
  }

  @Test
  void namesClustersOfLicencesThroughAHub() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    try (var lab = cluster("lab", ports.get(0), Map.of());
        var hub = cluster("hub", ports.get(1), Map.of("lab", ports.get(0)));
        var node = cluster("node", ports.get(2), Map.of("hub", ports.get(1)))) {
      putUnder("CC-BY-4.0", lab, "12", NOON);
      putUnder("CC0-1.0", lab, "13", NOON);
      putUnder("CC0-1.0", hub, "11", NOON);
      putUnder("", node, "10", NOON);
      NodeFixture.eventually(
          "told by all",
          () ->
              assertThat(licences(node, Selection.newBuilder().setFromUs(NOON).setToUs(NOON + 1)))
                  .containsExactly(
                      "||[10]", "hub|CC0-1.0|[11]", "lab|CC-BY-4.0|[12]", "lab|CC0-1.0|[13]"));
    }
  }

  private static List<String> latest(NodeFixture node) {
    return sources(
        NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Latest, List.of(LatestRequest.getDefaultInstance()))));
  }
}
