package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.config.ConfigException;
import org.mesohub.config.ConfigSource;
import org.mesohub.config.NodeConfig;
import org.mesohub.placement.Member;
import org.mesohub.tls.Validity;

/** Members by invitation, with their supervisors, in this process. */
@Tag("long")
class JoinIT {
  private static final String OPS = "token-of-the-operator";
  private static final String ROWS =
      "/erddap/tabledap/observations.csv?network,station,air_temperature";

  @TempDir Path folder;
  private final Map<String, Supervisor> nodes = new LinkedHashMap<>();

  @AfterEach
  void stop() {
    try {
      nodes.values().stream()
          .map(Supervisor::node)
          .filter(Objects::nonNull)
          .forEach(node -> LeakCheck.assertReleased(node, LeakCheck.PATIENCE));
    } finally {
      nodes.values().stream().map(Supervisor::close).toList().forEach(NodeFixture::await);
    }
  }

  @Test
  void a_node_with_data_and_policies_grows_to_three() throws Exception {
    Files.writeString(folder.resolve("guest.token"), "first-guest-token");
    start("a", founder("secret"));
    put("a", "open,ROOF", "secret,MAST");
    String second = run("a", "node", "invite").strip();
    assertThat(second).startsWith("mesohub-node-").doesNotContain("\n");

    assertThatThrownBy(() -> NodeJoin.of(founder("secret"), second))
        .hasMessageContaining("is not empty");
    try (var taken = new ServerSocket(0)) {
      assertThatThrownBy(() -> join("b", second, "listen: 127.0.0.1:" + taken.getLocalPort()))
          .hasMessageContainingAll("cannot listen", "can be used again");
    }
    assertThat(folder.resolve("b")).isEmptyDirectory();
    assertThat(members("a")).containsExactly("node1");

    join("b", second, "federation: {policies: {}}");
    assertThat(NodeJoin.of(source("b", ""), second)).as("a repeated --join").isNull();
    assertThatThrownBy(() -> join("c", second, "")).hasMessageContaining("already used");

    Path certificate = folder.resolve("b/member/node.pem");
    String before = Files.readString(certificate);
    try (var member = new ManagedMember(nodes.get("b"), source("b", ""))) {
      member.poll(Instant.now().plus(Duration.ofDays(29)));
      assertThat(certificate).hasContent(before);
      member.poll(Instant.now().plus(Duration.ofDays(31)));
      assertThat(Validity.end(certificate)).isAfter(Instant.now().plus(Duration.ofDays(120)));
      assertThat(
              nodes
                  .get("b")
                  .node()
                  .registry()
                  .get("mesohub.certificate.left.seconds")
                  .tag("file", certificate.toString())
                  .gauge()
                  .value())
          .as("loaded")
          .isGreaterThan(Duration.ofDays(120).toSeconds());
    }

    join("c", run("b", "node", "invite").strip(), "");
    assertThat(members("a")).containsExactly("node1", "node2", "node3");

    assertThat(get("c", "first-guest-token")).contains("MAST");
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");
    assertThat(nodes.get("a").reload(founder("secret"))).isTrue();
    eventually("the new token", () -> assertThat(get("c", "second-guest-token")).contains("MAST"));
    assertThat(get("c", "first-guest-token")).startsWith("401");

    Files.writeString(folder.resolve("guest.token"), "third-guest-token");
    NodeConfig pending = founder("open").read().config();
    nodes.values().forEach(member -> member.withdrawFor(pending)); // the leader checks the token
    assertThat(get("c", "second-guest-token")).as("before a restart").startsWith("401");
    assertThat(get("c", "third-guest-token")).as("under the old policy").startsWith("401");
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");

    await(nodes.remove("a").close());
    eventually(
        "the inherited policy",
        () -> assertThat(get("c", null)).contains("open,ROOF,4.2").doesNotContain("MAST"));
    assertThat(get("b", OPS)).contains("secret,MAST,4.2");

    Path copy = folder.resolve("c/member/shared.yaml");
    Files.writeString(copy, Files.readString(copy).replace(OPS, "edited-without-the-founder"));
    assertThat(nodes.get("c").reload(source("c", ""))).isTrue();
    eventually("the latest copy", () -> assertThat(get("b", OPS)).startsWith("401"));

    start("a", founder("secret"));
    eventually("the founder follows", () -> assertThat(get("a", OPS)).startsWith("401"));
    assertThat(get("b", OPS)).startsWith("401");
    eventually(
        "the warning",
        () ->
            assertThat(nodes.get("a").node().cluster().sharedProblem.get()).contains("overrides"));
  }

  @Test
  @Tag("slow")
  void members_restart_for_a_changed_policy() throws Exception {
    Files.writeString(folder.resolve("guest.token"), "first-guest-token");
    start("a", founder("secret"));
    put("a", "open,ROOF", "secret,MAST");
    join("b", run("a", "node", "invite").strip(), "");
    join("c", run("a", "node", "invite").strip(), "");
    await(nodes.remove("a").close());
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");

    start("a", founder("open"));
    eventually("the withdrawal", () -> assertThat(get("c", "first-guest-token")).startsWith("401"));

    for (String name : nodes.keySet()) {
      eventually(
          name,
          () -> {
            assertThat(nodes.get(name).config().federation().closed()).containsOnlyKeys("open");
            return assertThat(nodes.get(name).node()).isNotNull();
          });
    }
    await(nodes.remove("a").close());
    eventually(
        "the new policy", () -> assertThat(get("c", null)).contains("MAST").doesNotContain("ROOF"));

    run("b", "node", "remove", "node1");
    Path copy = folder.resolve("b/member/shared.yaml");
    Files.writeString(copy, Files.readString(copy).replace("open: private", "secret: private"));
    await(nodes.remove("b").close());
    start("b", source("b", ""));
    run("b", "node", "add", "--no-wait", folder.resolve("a").toString());
    start("a", founder("open"));
    eventually(
        "a founder that is added again",
        () -> {
          assertThat(nodes.get("a").config().federation().closed()).containsOnlyKeys("secret");
          return assertThat(nodes.values()).allMatch(one -> one.node() != null);
        });
  }

  @Test
  @Tag("slow")
  void a_node_that_members_cannot_reach_is_removed_again() throws Exception {
    start("a", source("a", "listen: 127.0.0.1:0"));
    run("a", "node", "invite", "--host", "127.0.0.3");
    String invitation = run("a", "node", "invite", "b", "--host", "127.0.0.1").strip();
    try (NodeJoin join = NodeJoin.of(source("b", "cluster: {bind: 127.0.0.2}"), invitation)) {
      join.voteTimeout = Duration.ofSeconds(10);
      assertThatThrownBy(() -> join.run(null, Supervisor::start))
          .hasMessageContainingAll("127.0.0.1", "the cluster is as it was");
    }
    assertThat(members("a")).containsExactly("node1");
    assertThat(folder.resolve("b")).isEmptyDirectory();
    join("b", invitation, "listen: 0.0.0.0:" + port);
    assertThat(members("a")).containsExactly("node1", "b");

    put("a", "open,ROOF");
    assertThat(get("b", null))
        .as("an exposed follower of a leader without tokens")
        .startsWith("403");
    run("a", "node", "remove", "b");
    assertThat(get("b", null)).as("a removed node that still runs").startsWith("503");
  }

  private final int port = FreePorts.one();

  private ConfigSource founder(String closed) throws IOException {
    return source(
        "a",
        """
    listen: 127.0.0.1:%d
    security:
      anonymous: [read]
      tokens:
        - {principal: ops, token: %s, rights: [read, put, admin]}
        - {principal: guest, tokenFile: guest.token, rights: [read]}
    federation: {policies: {%s: private}}
    """
            .formatted(port, OPS, closed));
  }

  private ConfigSource source(String name, String yaml) throws IOException {
    Path file =
        Files.writeString(folder.resolve(name + ".yaml"), "tuning: {warmUp: false}\n" + yaml);
    return new ConfigSource(file, Map.of("data", folder.resolve(name).toString()));
  }

  private void start(String name, ConfigSource source) throws ConfigException {
    nodes.put(name, new Supervisor(source));
    await(nodes.get(name).start());
  }

  private void join(String name, String invitation, String yaml) throws Exception {
    try (NodeJoin join = NodeJoin.of(source(name, yaml), invitation)) {
      await(
          join.run(
              null,
              supervisor -> {
                nodes.put(name, supervisor);
                return supervisor.start();
              }));
    }
  }

  private List<String> members(String at) {
    return nodes.get(at).node().cluster().membership().now().all().stream()
        .map(Member::id)
        .toList();
  }

  private void put(String at, String... stations) throws IOException {
    var csv = new StringBuilder("network,station,time,air_temperature[degC]\n");
    for (String station : stations) {
      csv.append(station).append(",2024-01-01T00:00:00Z,4.2\n");
    }
    run(at, "put", Files.writeString(folder.resolve("rows.csv"), csv).toString());
  }

  private String address(String at) {
    return "127.0.0.1:" + nodes.get(at).node().port();
  }

  private String get(String at, String token) {
    var request = HttpRequest.newBuilder(URI.create("http://" + address(at) + ROWS));
    if (token != null) {
      request.header("Authorization", "Bearer " + token);
    }
    var response =
        java.net.http.HttpClient.newHttpClient()
            .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
            .join();
    return response.statusCode() + " " + response.body();
  }

  private String run(String at, String... words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", address(at), "MESOHUB_TOKEN", OPS));
    int code = Cli.run(words, console);
    assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isZero();
    return out.toString(StandardCharsets.UTF_8);
  }
}
