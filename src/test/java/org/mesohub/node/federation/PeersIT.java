package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.federation.FederationIT.awaitRows;
import static org.mesohub.node.federation.FederationIT.put;
import static org.mesohub.node.federation.FederationIT.query;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Clusters that are made known to each other, and forgotten, while they run. */
class PeersIT {
  private static final String SECRET = "nobody-is-told-this";

  @TempDir Path folder;
  private final List<NodeFixture> nodes = new ArrayList<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @AfterEach
  void close() {
    nodes.forEach(NodeFixture::close);
  }

  private NodeFixture alone(String name, NodeConfig.Peer... peers) throws Exception {
    var node =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve(name),
                name,
                FreePorts.one(),
                new NodeConfig.Federation(List.of(peers), Duration.ofSeconds(10), 4, false)));
    nodes.add(node);
    return node;
  }

  private List<NodeFixture> trio() throws Exception {
    List<Member> members = NodeFixture.three();
    List<NodeFixture> trio =
        NodeFixture.startAll(
            members,
            self ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(self.id()), new Members(self.id(), members))));
    nodes.addAll(trio);
    return trio;
  }

  /** Output of a command that must end so; 0 is success. */
  private String run(int code, NodeFixture node, String... words) {
    out.reset();
    err.reset();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(words, console)).as(err::toString).isEqualTo(code);
    return code == 0 ? out.toString(StandardCharsets.UTF_8) : err.toString(StandardCharsets.UTF_8);
  }

  private void awaitStatus(NodeFixture node, String text) throws InterruptedException {
    eventually(
        text,
        () -> {
          assertThat(run(0, node, "peer", "status")).contains(text);
          return 0;
        });
  }

  private static String endpoint(NodeFixture node) {
    return "--endpoint=127.0.0.1:" + node.port();
  }

  @Test
  @Tag("long")
  void any_node_takes_a_peer_and_all_follow_also_after_a_restart() throws Exception {
    NodeFixture other = alone("other");
    put(other, "11", "s1", 0, "1.0");
    List<NodeFixture> trio = trio();
    NodeFixture follower =
        eventually(
            "one that follows",
            () ->
                trio.stream()
                    .filter(node -> !node.status().getLeader().isEmpty())
                    .filter(node -> !node.status().getLeader().equals(node.status().getNode()))
                    .findFirst()
                    .orElseThrow(AssertionError::new));
    eventually(
        "added", // when all have told which release they are
        () -> {
          assertThat(run(0, follower, "peer", "add", "other", endpoint(other)))
              .contains("other is a peer");
          return 0;
        });
    for (NodeFixture node : trio) {
      awaitStatus(node, "127.0.0.1:" + other.port() + "  current");
      awaitRows(node, query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0"));
    }
    follower.restart();
    awaitRows(follower, query(Scope.SCOPE_AUTO), List.of("11/s1 0: 1.0"));
    run(0, trio.get(0), "peer", "remove", "other");
    for (NodeFixture node : trio) {
      awaitStatus(node, "has no peers");
      // The status changes just before the routes do.
      awaitRows(node, query(Scope.SCOPE_AUTO), List.of());
    }
  }

  @Test
  @Tag("long")
  void an_answer_under_way_is_whole_though_its_peer_is_removed() throws Exception {
    NodeFixture here = alone("here");
    NodeFixture there = alone("there");
    var random = new Random(5);
    var file = new StringBuilder("network,station,time,TMPF,DWPF,RELH,SKNT,DRCT\n");
    int rows = 60_000;
    for (int row = 0; row < rows; row++) {
      file.append("11,s").append(row % 100).append(",2018-03-10T");
      file.append(LocalTime.ofSecondOfDay(row / 100)).append('Z');
      for (int column = 0; column < 5; column++) {
        file.append(',').append(random.nextInt(1_000_000)).append(".25");
      }
      file.append('\n');
    }
    assertThat(there.put(file.toString().getBytes(StandardCharsets.UTF_8)).getStored())
        .isEqualTo(rows);
    run(0, here, "peer", "add", "there", endpoint(there));
    awaitStatus(here, "127.0.0.1:" + there.port() + "  current");
    var all = query(Scope.SCOPE_AUTO).toBuilder().clearVariables().clearSelection().build();
    NodeFixture.Stalled reader = here.stalled(all);
    run(0, here, "peer", "remove", "there");
    awaitStatus(here, "has no peers");
    assertThat(reader.rest()).isEqualTo(rows);
    assertThat(here.rows(all)).isEmpty();
  }

  @Test
  void tokens_of_peers_are_told_to_nobody() throws Exception {
    NodeFixture here = alone("here");
    Path token = Files.writeString(folder.resolve("token"), SECRET + "\n");
    run(0, here, "peer", "add", "x", "-e=127.0.0.1:1", "--peer-token-file=" + token);
    awaitStatus(here, "127.0.0.1:1");
    assertThat(run(0, here, "peer", "status", "--json")).contains("127.0.0.1:1");
    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain(SECRET);
    run(0, here, "backup", folder.resolve("copy").toString());
    try (Stream<Path> files = Files.walk(folder.resolve("copy"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
      }
    }
    assertThat(Files.getPosixFilePermissions(folder.resolve("here"))).hasSize(3);
  }

  @Test
  void what_cannot_be_is_refused_in_words_of_the_configuration() throws Exception {
    var named = TestPeers.of("named", List.of(new HostPort("127.0.0.1", 1)), null);
    NodeFixture here = alone("here", named);
    assertThat(run(4, here, "peer", "add", "here", "-e=127.0.0.1:1"))
        .contains("'here' is this cluster");
    assertThat(run(4, here, "peer", "add", "x", "--dial=up"))
        .contains("dial: 'up'; expected in ", "endpoints: absent");
    assertThat(run(4, here, "peer", "add", "x", "-e=127.0.0.1:1", "--fingerprint=12"))
        .contains("a SHA-256");
    assertThat(run(4, here, "peer", "add", "named", "-e=127.0.0.1:2"))
        .contains("in the nodes' configuration");
    assertThat(run(4, here, "peer", "remove", "named")).contains("remove it there");
    assertThat(run(4, here, "peer", "remove", "x")).contains("no peer x was added");
  }
}
