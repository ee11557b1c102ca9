package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.OverflowStatus;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** A cluster that is full, and others that take what is put to it. */
@Tag("long")
class OverflowIT {
  private static final long DAY = 86_400_000_000L;
  private static final long MONDAY = 17_600 * DAY;
  private static final long MINUTE = 60_000_000L;
  private static final long ROOMY = Long.MAX_VALUE;

  /** More than a put may hold in memory here, and than what is read at once. */
  private static final int ROWS = 40_000;

  /** Less than what a node keeps back, so that it is full; long puts may still pass through it. */
  private static final long FULL = 12L << 20;

  @TempDir Path folder;
  private final Map<String, NodeFixture> clusters = new LinkedHashMap<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters.values());
  }

  private void ports(String... names) throws Exception {
    List<Integer> free = FreePorts.some(names.length);
    for (int i = 0; i < names.length; i++) {
      ports.put(names[i], free.get(i));
    }
  }

  private NodeConfig.Peer taker(String name) {
    return new NodeConfig.Peer(
        name,
        List.of(new HostPort("127.0.0.1", ports.get(name))),
        NodeConfig.Peer.Dial.BOTH,
        null,
        null,
        null,
        null,
        true);
  }

  private void start(
      String name, long capacityBytes, Map<String, Set<String>> closed, String... takers) {
    NodeFixture before = clusters.remove(name);
    if (before != null) {
      before.close();
    }
    List<NodeConfig.Peer> peers = new ArrayList<>();
    for (String taker : takers) {
      peers.add(taker(taker));
    }
    var federation = new NodeConfig.Federation(peers, Duration.ofSeconds(10), 4, false, closed);
    NodeConfig usual = NodeFixture.config(folder.resolve(name), name, ports.get(name), federation);
    clusters.put(name, new NodeFixture(with(capacityBytes, usual)));
  }

  private static NodeConfig with(long capacityBytes, NodeConfig usual) {
    return usual.toBuilder()
        .capacityBytes(capacityBytes)
        .owner(Map.of("11", "full")) // its own rows go before those of others
        .limits(new NodeConfig.Limits(1L << 40, 256, 256, 1, 64L << 20))
        .build();
  }

  private NodeFixture at(String name) {
    return clusters.get(name);
  }

  private static byte[] file(String network, String station, int rows, String value) {
    List<Row> all = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      String name = i < 1_000 ? station : station + "-" + i / 1_000;
      var key = new OracleWorld.Key(network, name, MONDAY + i % 1_000 * MINUTE);
      all.add(new Row(key, Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), all);
  }

  private List<String> rows(String name, Scope scope) {
    return FederationIT.rows(at(name), FederationIT.query(scope));
  }

  @Test
  void what_a_full_cluster_has_no_room_for_is_at_a_peer_and_found_at_once() throws Exception {
    ports("full", "roomy");
    start("roomy", ROOMY, Map.of());
    start("full", ROOMY, Map.of(), "roomy");
    FederationIT.put(at("full"), "11", "s1", 0, "1.0");
    assertThat(rows("roomy", Scope.SCOPE_LOCAL)).isEmpty();
    start("full", FULL, Map.of(), "roomy");

    PutResponse put = at("full").put(file("11", "s2", 1, "2.0"), 7);
    assertThat(put.getTakenBy()).isEqualTo("roomy");
    assertThat(put.getStored()).isEqualTo(1);
    assertThat(put.getReplayed()).isFalse();
    // The day is here, too, and the filter that the peer told last says no.
    assertThat(rows("full", Scope.SCOPE_AUTO)).containsExactly("11/s1 0: 1.0", "11/s2 0: 2.0");
    assertThat(rows("full", Scope.SCOPE_LOCAL)).containsExactly("11/s1 0: 1.0");
    assertThat(rows("roomy", Scope.SCOPE_LOCAL)).containsExactly("11/s2 0: 2.0");

    PutResponse again = at("full").put(file("11", "s2", 1, "2.0"), 7);
    assertThat(again.getReplayed()).isTrue();
    assertThat(again.getTakenBy()).isEqualTo("roomy");
    assertThat(again.getStored()).isEqualTo(1);

    OverflowStatus status = FederationIT.status(at("full"), "roomy").getOverflow();
    assertThat(status.getOn()).isTrue();
    assertThat(status.getPuts()).isEqualTo(1);
    assertThat(status.getDays()).isEqualTo(1);

    // What is corrected there counts more than what is here.
    assertThat(at("full").put(file("11", "s1", 1, "3.0")).getTakenBy()).isEqualTo("roomy");
    assertThat(rows("full", Scope.SCOPE_AUTO)).containsExactly("11/s1 0: 3.0", "11/s2 0: 2.0");

    // Only the catalogue remembers now, and the peer is asked for no more.
    start("full", ROOMY, Map.of());
    assertThat(at("full").put(file("11", "s2", 1, "2.0"), 7).getTakenBy()).isEqualTo("roomy");
    NodeFixture.eventually(
        "a notice",
        () ->
            assertThat(FederationIT.notices(at("full")))
                .singleElement()
                .asString()
                .startsWith("roomy holds overflow rows"));
  }

  @Test
  void a_long_put_goes_to_the_first_that_has_room_and_may_have_it() throws Exception {
    ports("full", "closed", "stuffed", "away", "roomy", "spare");
    start("closed", ROOMY, Map.of());
    start("stuffed", FULL, Map.of());
    start("roomy", ROOMY, Map.of());
    start("spare", ROOMY, Map.of());
    var told = Map.of("11", Set.of("stuffed", "away", "roomy", "spare"));
    start("full", FULL, told, "closed", "stuffed", "away", "roomy", "spare");
    PutResponse put = at("full").put(file("11", "s1", ROWS, "1.0"));
    assertThat(put.getTakenBy()).isEqualTo("roomy");
    assertThat(put.getStored()).isEqualTo(ROWS);
    assertThat(put.getFormat()).isEqualTo("mesowest");
    assertThat(at("full").count(FederationIT.query(Scope.SCOPE_AUTO).toBuilder())).isEqualTo(ROWS);
    for (String other : List.of("closed", "stuffed", "spare")) {
      assertThat(rows(other, Scope.SCOPE_LOCAL)).as(other).isEmpty();
    }
    assertThat(FederationIT.status(at("full"), "closed").getOverflow().getTrouble())
        .contains("has no access to network 11");
    assertThat(FederationIT.status(at("full"), "stuffed").getOverflow().getTrouble())
        .contains("capacity");
    assertThat(FederationIT.status(at("full"), "away").getOverflow().getTrouble())
        .contains("nothing answers");
  }

  @Test
  void clusters_that_are_full_refuse_and_do_not_pass_puts_to_and_fro() throws Exception {
    ports("one", "other");
    start("one", FULL, Map.of(), "other");
    start("other", FULL, Map.of(), "one");
    for (String name : ports.keySet()) {
      assertThatThrownBy(() -> at(name).put(file("11", "s1", 1, "1.0")))
          .hasMessageContaining("RESOURCE_EXHAUSTED")
          .hasMessageContaining("no other cluster accepts it either")
          .hasMessageContaining("capacity");
      assertThat(rows(name, Scope.SCOPE_LOCAL)).isEmpty();
    }
  }

  /** Else the first would not know where its rows are. */
  @Test
  void what_a_full_cluster_gets_from_another_full_one_goes_no_further() throws Exception {
    ports("first", "second", "third");
    start("third", ROOMY, Map.of());
    start("second", FULL, Map.of(), "third");
    start("first", FULL, Map.of(), "second");
    assertThatThrownBy(() -> at("first").put(file("11", "s1", 1, "1.0")))
        .hasMessageContaining("no other cluster accepts it either (second: ");
    assertThat(rows("third", Scope.SCOPE_LOCAL)).isEmpty();
    assertThat(at("second").put(file("11", "s2", 1, "2.0")).getTakenBy()).isEqualTo("third");
    assertThat(rows("second", Scope.SCOPE_AUTO)).containsExactly("11/s2 0: 2.0");
  }

  /** Three full members. */
  @Test
  void no_private_column_overflows_to_a_partner() throws Exception {
    try (var all =
        new Organisations(
            folder,
            usual ->
                new NodeFixture(
                    with(usual.federation().peers().isEmpty() ? ROOMY : FULL, usual)))) {
      int port = all.start("roomy").port();
      all.start(
          "full",
          "peers: [{cluster: roomy, endpoints: ['127.0.0.1:%d'], overflow: true}]".formatted(port));
      all.run("full", "peer separate roomy --joint soil --allow copy,private");
      Path file = folder.resolve("pit.csv");
      String put = "put --retries 0 --network soil --station PIT " + file;
      Files.writeString(file, "time,air_temperature[Cel],gate\n2024-01-01T00:00Z,4.5,77\n");
      assertThat(all.refused("full", put)).contains("gate of network soil is withheld");
      Files.writeString(file, "time,air_temperature[Cel]\n2024-01-01T00:00Z,4.5\n");
      all.run("full", put);
      assertThat(all.run("roomy", "get -f csv")).contains(",4.5");
    }
  }

  private void startTrio() throws Exception {
    List<Member> members = NodeFixture.three();
    var federation =
        new NodeConfig.Federation(List.of(taker("roomy")), Duration.ofSeconds(10), 4, false);
    List<NodeFixture> trio =
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    with(
                        FULL,
                        NodeFixture.config(
                            folder.resolve(member.id()),
                            new Members(member.id(), members),
                            federation))));
    for (int n = 0; n < 3; n++) {
      clusters.put("node" + (n + 1), trio.get(n));
    }
  }

  @Test
  void every_member_of_a_full_cluster_finds_what_was_put_to_any_and_remembers_its_token()
      throws Exception {
    ports("roomy");
    start("roomy", ROOMY, Map.of());
    startTrio();
    List<String> nodes = List.of("node1", "node2", "node3");
    byte[] first = file("11", "s", 1, "1.0");
    for (String node : nodes) { // members tell each other that they are full once they run
      NodeFixture.eventually(
          "no room known at " + node,
          () -> assertThat(at(node).put(first).getTakenBy()).isEqualTo("roomy"));
    }
    List<String> all = new ArrayList<>(List.of("11/s 0: 1.0"));
    for (String node : nodes) {
      String station = "s" + all.size();
      int sequence = all.size();
      PutResponse put =
          NodeFixture.eventually(
              "a put", () -> at(node).put(file("11", station, 1, "1.0"), sequence));
      assertThat(put.getTakenBy()).isEqualTo("roomy");
      all.add("11/" + station + " 0: 1.0");
      for (String other : nodes) {
        assertThat(rows(other, Scope.SCOPE_AUTO)).as(other).isEqualTo(all);
      }
    }
    String leader =
        NodeFixture.eventually(
            "a leader",
            () ->
                nodes.stream()
                    .filter(node -> at(node).status().getLeader().equals(node))
                    .findFirst()
                    .orElseThrow(AssertionError::new));
    clusters.remove(leader).close();
    String left = nodes.get(nodes.indexOf(leader) == 0 ? 1 : 0);
    PutResponse again =
        NodeFixture.eventually("the answer", () -> at(left).put(file("11", "s1", 1, "1.0"), 1));
    assertThat(again.getReplayed()).isTrue();
    assertThat(again.getTakenBy()).isEqualTo("roomy");
    assertThat(rows(left, Scope.SCOPE_AUTO)).isEqualTo(all);
  }
}
