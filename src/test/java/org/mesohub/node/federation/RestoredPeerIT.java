package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Chosen;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;

/** A cluster that has copies of another one's rows, and is restored from a backup. */
@Tag("long")
class RestoredPeerIT {
  private static final long DAY = 86_400_000_000L;
  private static final long MONDAY = 17_600 * DAY;

  @TempDir Path folder;
  private final Map<String, NodeFixture> clusters = new HashMap<>();
  private final Map<String, Integer> ports = new HashMap<>();

  @BeforeEach
  void ports() throws Exception {
    List<Integer> free = FreePorts.some(2);
    ports.put("a", free.get(0));
    ports.put("b", free.get(1));
  }

  @AfterEach
  void close() {
    NodeFixture.closeAll(clusters.values());
  }

  private NodeFixture start(String name, String other, @Nullable Chosen push) {
    return start(name, other, push, null);
  }

  private NodeFixture start(
      String name, String other, @Nullable Chosen push, NodeConfig.@Nullable Pull pull) {
    var endpoints = List.of(new HostPort("127.0.0.1", ports.get(other)));
    var peer =
        new NodeConfig.Peer(
            other, endpoints, NodeConfig.Peer.Dial.BOTH, null, null, push, pull, false);
    var federation =
        new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(10), 4, false, Map.of());
    var node =
        new NodeFixture(
            NodeFixture.config(folder.resolve(name), name, ports.get(name), federation));
    clusters.put(name, node);
    return node;
  }

  private static int run(NodeFixture node, String... args) {
    var out = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(out, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    return Cli.run(args, console);
  }

  /** What is there on the first day. */
  private static QueryRequest monday(Scope scope) {
    return FederationIT.query(scope).toBuilder()
        .setSelection(Selection.newBuilder().setFromUs(MONDAY).setToUs(MONDAY + DAY))
        .build();
  }

  /** It counts as many commits as before soon, so that numbers do not tell what it lacks. */
  @Test
  void it_asks_for_what_it_has_lost_and_gets_that_again() throws Exception {
    List<String> all = List.of("11/s1 0: 1.0", "11/s2 0: 2.0");
    NodeFixture a = start("a", "b", null);
    NodeFixture b = start("b", "a", Chosen.ALL);
    FederationIT.put(b, "11", "s1", 0, "1.0");
    FederationIT.awaitRows(a, monday(Scope.SCOPE_LOCAL), all.subList(0, 1));
    String copy = folder.resolve("copy").toString();
    assertThat(run(a, "backup", copy)).isZero();
    FederationIT.put(b, "11", "s2", 0, "2.0");
    FederationIT.awaitRows(a, monday(Scope.SCOPE_LOCAL), all);
    NodeFixture.eventually(
        "b knows that",
        () -> {
          assertThat(FederationIT.status(b, "a").getPush().getBehind()).isZero();
          return 0;
        });
    b.close();
    a.close();
    Files.move(folder.resolve("a"), folder.resolve("lost"));

    NodeFixture restored = start("a", "b", null);
    assertThat(run(restored, "restore", copy)).isZero();
    for (long day = 1; day < 4; day++) {
      FederationIT.put(restored, "12", "own", day, "3.0");
    }
    start("b", "a", null);
    FederationIT.awaitCurrent(restored, "b");
    assertThat(FederationIT.rows(restored, monday(Scope.SCOPE_LOCAL))).hasSize(1);
    assertThat(FederationIT.rows(restored, monday(Scope.SCOPE_AUTO))).isEqualTo(all);

    clusters.get("b").close();
    start("b", "a", Chosen.ALL);
    FederationIT.awaitRows(restored, monday(Scope.SCOPE_LOCAL), all);
  }

  /** What it got since has numbers of commits that were fetched before it was restored. */
  @Test
  void what_it_gets_after_a_restore_is_fetched_from_it() throws Exception {
    NodeFixture a = start("a", "b", null);
    FederationIT.put(a, "11", "s1", 0, "1.0");
    String copy = folder.resolve("copy").toString();
    assertThat(run(a, "backup", copy)).isZero();
    FederationIT.put(a, "11", "lost", 0, "2.0");
    var often = new NodeConfig.Pull(Chosen.ALL, Duration.ofMillis(200));
    NodeFixture b = start("b", "a", null, often);
    FederationIT.awaitRows(b, monday(Scope.SCOPE_LOCAL), List.of("11/lost 0: 2.0", "11/s1 0: 1.0"));
    b.close();
    a.close();
    Files.move(folder.resolve("a"), folder.resolve("lost"));

    NodeFixture restored = start("a", "b", null);
    assertThat(run(restored, "restore", copy)).isZero();
    FederationIT.put(restored, "11", "new", 0, "3.0");
    FederationIT.awaitRows(
        start("b", "a", null, often),
        monday(Scope.SCOPE_LOCAL),
        List.of("11/lost 0: 2.0", "11/new 0: 3.0", "11/s1 0: 1.0"));
  }
}
