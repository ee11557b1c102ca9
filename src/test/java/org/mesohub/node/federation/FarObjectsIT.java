package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.federation.FederationIT.awaitCurrent;

import com.google.protobuf.ByteString;
import io.vertx.grpc.common.GrpcStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Peer.Dial;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.AddressTranslator;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.ObjectClient;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatObjectRequest;

/** Objects of clusters that the client did not ask, each a node in this process. */
@Tag("long")
class FarObjectsIT {
  private static final int MIB = 1 << 20;
  private static final long DAY = 86_400_000_000L;

  @TempDir Path folder;
  private final Map<String, NodeFixture> clusters = new LinkedHashMap<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters.values());
  }

  private static NodeConfig.Peer peer(String name, int port) {
    return TestPeers.of(name, List.of(new HostPort("127.0.0.1", port)), null);
  }

  private void start(
      String name, int port, boolean transit, Map<String, Set<String>> closed, Object... peers) {
    List<NodeConfig.Peer> known = Arrays.stream(peers).map(NodeConfig.Peer.class::cast).toList();
    var federation =
        new NodeConfig.Federation(known, Duration.ofSeconds(20), 4, transit, 1_000, closed);
    clusters.put(
        name, new NodeFixture(NodeFixture.config(folder.resolve(name), name, port, federation)));
  }

  private ObjectClient at(String name) {
    return new ObjectClient(clusters.get(name));
  }

  private static byte[] noise(long seed, int length) {
    var bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static ObjectInfo stat(ObjectClient at, String id, Scope scope) {
    return NodeFixture.await(
            at.node()
                .call(
                    ObjectServiceGrpcClient.Stat,
                    List.of(StatObjectRequest.newBuilder().setId(id).setScope(scope).build())))
        .get(0);
  }

  /** Until a cluster has heard that another one has objects. */
  private static ObjectInfo found(ObjectClient at, String id) throws Exception {
    return NodeFixture.eventually(id, () -> stat(at, id, Scope.SCOPE_AUTO));
  }

  private static void empty(ObjectClient at, String id, long day) {
    var talk = at.node().talk(ObjectServiceGrpcClient.Put);
    talk.send(
        PutObjectRequest.newBuilder()
            .setHeader(PutObjectHeader.newBuilder().setId(id).setTimeUs(day * DAY))
            .build());
    talk.next();
    talk.send(ObjectClient.commit(new byte[0]));
    assertThat(talk.next().hasObject()).isTrue();
  }

  /** id@cluster in the order of arrival, then what came of whom. */
  private static String list(ObjectClient at, ListObjectsRequest.Builder request) {
    var told = new StringBuilder();
    for (ListObjectsResponse some :
        NodeFixture.await(at.node().call(ObjectServiceGrpcClient.List, List.of(request.build())))) {
      some.getObjectsList()
          .forEach(o -> told.append(o.getId()).append('@').append(o.getCluster()).append(' '));
      for (PeerOutcome peer : some.getPeersList()) {
        told.append("| ").append(peer.getCluster()).append(' ').append(peer.getState());
        told.append(' ').append(peer.getRows()).append(' ');
      }
    }
    return told.toString().strip();
  }

  @Test
  void an_object_is_found_wherever_it_is_and_comes_whole_and_in_ranges() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    start("a", ports.get(0), false, Map.of(), peer("b", ports.get(1)), peer("c", ports.get(2)));
    start("b", ports.get(1), false, Map.of());
    start("c", ports.get(2), false, Map.of());
    byte[] bytes = noise(1, 3 * MIB + 77);
    at("b").put("radar", "", bytes);
    ObjectInfo object = found(at("a"), "radar");
    assertThat(object.getCluster()).isEqualTo("b");
    assertThat(object.getTreeHash().toByteArray()).isEqualTo(ObjectClient.hash(bytes).hash());
    assertThat(at("a").get("radar", 0, 0)).isEqualTo(bytes);
    var random = new Random(2);
    for (int i = 0; i < 8; i++) {
      int from = random.nextInt(bytes.length);
      int to = from + 1 + random.nextInt(bytes.length - from);
      assertThat(at("a").get("radar", from, to))
          .as("bytes %d to %d", from, to)
          .isEqualTo(Arrays.copyOfRange(bytes, from, to));
    }
    assertThat(at("a").get("radar", bytes.length, 0)).isEmpty();
    assertThatThrownBy(() -> stat(at("a"), "radar", Scope.SCOPE_LOCAL))
        .hasMessageContaining("no object radar");
    awaitCurrent(clusters.get("a"), "b", "c");
    assertThatThrownBy(() -> stat(at("a"), "none", Scope.SCOPE_AUTO))
        .isInstanceOfSatisfying(
            NodeFixture.Refused.class, e -> assertThat(e.status).isEqualTo(GrpcStatus.NOT_FOUND));

    // The contract of 2018: for end users only.
    Request.Builder ask =
        Request.newBuilder()
            .setGetRequest(
                GetRequest.newBuilder().setMetaData(MetaData.newBuilder().setUuid("radar")));
    assertThat(contract("a", ask)).isEqualTo(ByteString.EMPTY);
    assertThat(contract("a", ask.setFromSender("external-client")))
        .isEqualTo(ByteString.copyFrom(bytes));

    // What is here counts; elsewhere what was stored last does.
    byte[] later = noise(3, 3);
    at("c").put("radar", "", later);
    NodeFixture.eventually(
        "the later one",
        () -> {
          assertThat(at("a").get("radar", 0, 0)).isEqualTo(later);
          return 0;
        });
    at("a").put("radar", "", bytes);
    assertThat(stat(at("a"), "radar", Scope.SCOPE_ALL).getCluster()).isEmpty();
  }

  private ByteString contract(String name, Request.Builder ask) {
    return NodeFixture.await(
            clusters
                .get(name)
                .call(CommunicationServiceGrpcClient.getHandler, List.of(ask.build())))
        .stream()
        .map(part -> part.getDatFragment().getData())
        .reduce(ByteString.EMPTY, ByteString::concat);
  }

  @Test
  void lists_of_all_clusters_are_one_and_only_those_are_asked_that_may_have_some()
      throws Exception {
    List<Integer> ports = FreePorts.some(3);
    start("a", ports.get(0), false, Map.of(), peer("b", ports.get(1)), peer("c", ports.get(2)));
    start("b", ports.get(1), false, Map.of());
    start("c", ports.get(2), false, Map.of());
    empty(at("a"), "m", 1);
    empty(at("b"), "a", 2);
    empty(at("b"), "m", 1);
    empty(at("b"), "z", 1);
    empty(at("c"), "b", 9);
    empty(at("c"), "z", 1);
    NodeFixture.eventually(
        "all",
        () -> {
          assertThat(list(at("a"), ListObjectsRequest.newBuilder()))
              .isEqualTo("a@b b@c m@ z@c | b OK 3 | c OK 2");
          assertThat(list(at("a"), ListObjectsRequest.newBuilder().setFromUs(DAY).setToUs(3 * DAY)))
              .isEqualTo("m@ z@c a@b | b OK 3 | c OK 1");
          // The filter says that c has none of this day.
          assertThat(
                  list(
                      at("a"), ListObjectsRequest.newBuilder().setFromUs(2 * DAY).setToUs(3 * DAY)))
              .isEqualTo("a@b | b OK 1");
          return 0;
        });
    assertThat(list(at("a"), ListObjectsRequest.newBuilder().setScope(Scope.SCOPE_LOCAL)))
        .isEqualTo("m@");
    clusters.get("b").stop();
    assertThat(list(at("a"), ListObjectsRequest.newBuilder()))
        .isEqualTo("b@c m@ z@c | b UNREACHABLE 0 | c OK 2");
    assertThatThrownBy(() -> stat(at("a"), "a", Scope.SCOPE_AUTO))
        .isInstanceOfSatisfying(
            NodeFixture.Refused.class, e -> assertThat(e.status).isEqualTo(GrpcStatus.UNAVAILABLE))
        .hasMessageContaining("not be checked: b UNREACHABLE");
  }

  /**
   * A laboratory that nobody can call, a hub that it dials, and a cluster that knows the hub only.
   */
  @Test
  void objects_come_through_a_hub_out_of_a_cluster_that_nobody_can_call() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    start(
        "hub",
        ports.get(0),
        true,
        Map.of(),
        new NodeConfig.Peer("lab", List.of(), Dial.IN, null, null, null, null, false));
    start(
        "lab",
        ports.get(1),
        false,
        Map.of("12", Set.of("hub")),
        new NodeConfig.Peer(
            "hub",
            List.of(new HostPort("127.0.0.1", ports.get(0))),
            Dial.OUT,
            null,
            null,
            null,
            null,
            false));
    start("far", ports.get(2), false, Map.of(), peer("hub", ports.get(0)));
    byte[] bytes = noise(4, 9 * MIB + 1);
    at("lab").put("cam", "", bytes);
    at("lab").put("sources/1/rows.csv", "", noise(5, 10));
    assertThat(found(at("far"), "cam").getCluster()).isEqualTo("lab");
    assertThat(at("far").get("cam", 0, 0)).isEqualTo(bytes);
    assertThat(at("far").get("cam", 8 * MIB + 5, 0))
        .isEqualTo(Arrays.copyOfRange(bytes, 8 * MIB + 5, bytes.length));
    // A file of rows may have some of network 12, which the hub is told and nobody behind it.
    assertThat(found(at("hub"), "sources/1/rows.csv").getCluster()).isEqualTo("lab");
    assertThat(list(at("hub"), ListObjectsRequest.newBuilder()))
        .isEqualTo("cam@lab sources/1/rows.csv@lab | lab OK 2");
    assertThat(list(at("far"), ListObjectsRequest.newBuilder()))
        .isEqualTo("cam@lab | hub OK 1 | lab OK 1");
    assertThatThrownBy(() -> stat(at("far"), "sources/1/rows.csv", Scope.SCOPE_AUTO))
        .hasMessageContaining("no object");
  }

  @Test
  void who_is_not_told_of_objects_gets_none() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    start("a", ports.get(0), false, Map.of("objects", Set.of("b")));
    start("b", ports.get(1), false, Map.of(), peer("a", ports.get(0)));
    start("c", ports.get(2), false, Map.of(), peer("a", ports.get(0)));
    at("a").put("cam", "", noise(6, 10));
    assertThat(found(at("b"), "cam").getCluster()).isEqualTo("a");
    awaitCurrent(clusters.get("c"), "a");
    assertThatThrownBy(() -> stat(at("c"), "cam", Scope.SCOPE_AUTO))
        .hasMessageContaining("there is no object cam");
    assertThat(list(at("c"), ListObjectsRequest.newBuilder())).isEmpty();
  }

  /** The connection to the first cluster that is asked breaks; another one has the same bytes. */
  @Test
  void an_object_goes_on_from_another_cluster_that_has_it() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    start("b", ports.get(1), false, Map.of());
    start("c", ports.get(2), false, Map.of());
    try (var way = new AddressTranslator(ports.get(2))) {
      start("a", ports.get(0), false, Map.of(), peer("b", ports.get(1)), peer("c", way.port()));
      byte[] bytes = noise(7, 6 * MIB);
      at("b").put("cam", "", bytes);
      at("c").put("cam", "", bytes); // later: asked first
      NodeFixture.eventually(
          "c",
          () -> {
            assertThat(stat(at("a"), "cam", Scope.SCOPE_AUTO).getCluster()).isEqualTo("c");
            return 0;
          });
      way.breakAfter(5 * MIB / 2); // within the third block
      assertThat(at("a").get("cam", 0, 0)).isEqualTo(bytes);
      NodeFixture.eventually(
          "trouble with c",
          () -> assertThat(FederationIT.status(clusters.get("a"), "c").getTrouble()).isNotEmpty());
    }
  }
}
