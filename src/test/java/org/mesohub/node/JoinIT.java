package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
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
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigSource;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.recovery.offline.Recovery;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.Validity;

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
    await(nodes.remove("c").close());
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");
    assertThat(nodes.get("a").reload(founder("secret"))).isTrue();
    awaitTokens("b", OPS, "second-guest-token");
    // Its folder is copied to a new disk.
    Files.setLastModifiedTime(
        folder.resolve("c/member/shared.yaml"), FileTime.from(Instant.now().plusSeconds(60)));
    start("c", source("c", ""));
    awaitTokens("c", OPS, "second-guest-token");
    eventually("the new token", () -> assertThat(get("c", "second-guest-token")).contains("MAST"));
    assertThat(get("c", "first-guest-token")).startsWith("401");
    assertThat(folder.resolve("a/member/shared.yaml"))
        .as("the founder's file still applies")
        .doesNotExist();
    assertThat(problem("a")).isEmpty();

    ClusterModule caller = nodes.get("c").node().cluster();
    SharedConfiguration offered =
        caller.sharedOf(
            caller.membership().now().all().get(1),
            SharedConfiguration.newBuilder().setYaml("{}").build());
    assertThat(offered.getFilesMap().values())
        .extracting(ByteString::toStringUtf8)
        .containsExactly("second-guest-token");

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

    editCopy("c", OPS, "edited-without-the-founder");
    assertThat(nodes.get("c").reload(source("c", ""))).isTrue();
    eventually("the latest copy", () -> assertThat(get("b", OPS)).startsWith("401"));

    // The founder's file has missed that revocation, so its edit must not count.
    Files.writeString(folder.resolve("guest.token"), "outdated-guest-token");
    start("a", founder("secret"));
    awaitTokens("a", "edited-without-the-founder", "second-guest-token");
    eventually("the refusal", () -> assertThat(get("b", OPS)).startsWith("401"));
    eventually("the warning", () -> assertThat(problem("a")).contains("overrides"));

    Files.delete(folder.resolve("a/member/shared.yaml"));
    assertThat(nodes.get("a").reload(founder("secret"))).isTrue();
    awaitTokens("b", OPS, "outdated-guest-token");
    eventually("no warning", () -> assertThat(problem("a")).isEqualTo(""));
  }

  @Test
  @Tag("slow")
  void a_member_configured_by_hand_shares_its_file_from_the_first_invitation() throws Exception {
    Files.writeString(folder.resolve("guest.token"), "first-guest-token");
    Authority authority =
        Authority.create("test", Instant.now(), Duration.ofDays(1), new SecureRandom());
    Certified own =
        authority.node("node1", List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
    Files.writeString(folder.resolve("authority.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("authority-key.pem"), authority.certified().keyPem());
    Files.writeString(folder.resolve("own.pem"), own.certificatePem());
    Files.writeString(folder.resolve("own-key.pem"), own.keyPem());
    start("a", source("a", "listen: 127.0.0.1:0\ncluster: {id: west}"));
    await(nodes.remove("a").close());
    ConfigSource byHand = founder("secret");
    Files.writeString(
        byHand.file(),
        """
        tls: {certificate: own.pem, key: own-key.pem, authority: authority.pem}
        cluster:
          id: west
          members:
            - {id: node1, number: 1, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: "127.0.0.1:%d"}
        """
            .formatted(FreePorts.one(), FreePorts.one(), FreePorts.one(), port),
        StandardOpenOption.APPEND);
    start("a", byHand);
    put("a", "open,ROOF");
    assertThat(version("a")).isZero();

    join("b", run("a", "node", "invite").strip(), "");
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");
    nodes.get("a").reload(byHand);

    awaitTokens("b", OPS, "second-guest-token");
    assertThat(version("a")).isPositive();
  }

  @Test
  @Tag("slow")
  void a_recovery_does_not_revive_a_token() throws Exception {
    Files.writeString(folder.resolve("guest.token"), "first-guest-token");
    start("a", founder("secret"));
    put("a", "open,ROOF");
    run("a", "node", "invite");
    eventually("the first version", () -> assertThat(version("a")).isPositive());
    long first = version("a");
    await(nodes.remove("a").close());
    Path earlier = RecoveryRig.copy(folder.resolve("a"), folder.resolve("earlier"));
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");
    start("a", founder("secret"));
    eventually("the second version", () -> assertThat(version("a")).isGreaterThan(first));
    long second = version("a");
    await(nodes.remove("a").close());

    try (var recovery =
        new Recovery(founder("secret").read().config(), earlier.resolve("raft"), false)) {
      recovery.apply();
    }
    start("a", founder("secret"));

    eventually("the lost version", () -> assertThat(version("a")).isEqualTo(second));
    assertThat(get("a", "first-guest-token")).startsWith("401");
    join("b", run("a", "node", "invite").strip(), "");
    awaitTokens("b", OPS, "second-guest-token");
  }

  @Test
  @Tag("slow")
  void members_report_an_outdated_edit_and_a_change_that_they_cannot_apply() throws Exception {
    Files.writeString(folder.resolve("guest.token"), "first-guest-token");
    start("a", founder("secret"));
    join("b", run("a", "node", "invite").strip(), "");
    join("c", run("a", "node", "invite").strip(), "");
    await(nodes.remove("c").close());
    Files.writeString(folder.resolve("guest.token"), "second-guest-token");
    nodes.get("a").reload(founder("secret"));
    awaitTokens("b", OPS, "second-guest-token");

    editCopy("c", OPS, "edited-while-it-was-down");
    start("c", source("c", ""));
    awaitTokens("c", OPS, "second-guest-token");
    eventually("the refusal", () -> assertThat(problem("c")).contains("refused.yaml"));
    assertThat(folder.resolve("c/member/refused.yaml")).content().contains("while-it-was-down");
    Files.delete(folder.resolve("c/member/refused.yaml"));

    await(nodes.remove("a").close());
    start("a", source("a", "listen: 127.0.0.1:" + port));
    eventually("no tokens", () -> assertThat(problem("c")).contains("cannot apply"));
    awaitTokens("c", OPS, "second-guest-token");

    editCopy("c", OPS, "corrected-on-a-member");
    nodes.get("c").reload(source("c", ""));
    awaitTokens("b", "corrected-on-a-member", "second-guest-token");
    eventually("no problem", () -> assertThat(problem("b") + problem("c")).isEqualTo(""));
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
    editCopy("b", "open: private", "secret: private");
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
  void a_node_that_members_cannot_reach_keeps_trying_and_can_change_its_host() throws Exception {
    start("a", source("a", "listen: 127.0.0.1:0"));
    run("a", "node", "invite", "--host", "127.0.0.3");
    String invitation = run("a", "node", "invite", "b", "--host", "127.0.0.1").strip();
    var unreachable = new AtomicReference<Supervisor>();
    ExecutorService joining = Executors.newSingleThreadExecutor();
    try (var log = new CapturedLog();
        NodeJoin join = NodeJoin.of(source("b", "cluster: {bind: 127.0.0.2}"), invitation)) {
      var attempt =
          joining.submit(() ->
              join.run(
                  "127.0.0.4",
                  supervisor -> {
                    unreachable.set(supervisor);
                    return supervisor.start();
                  }));
      eventually(
          "the obstacle",
          () -> assertThat(log.text()).containsPattern("the join keeps trying: .*127.0.0.4"));
      assertThat(attempt).isNotDone();
      joining.shutdownNow();
      assertThat(joining.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
      await(unreachable.get().abort());
    }
    try (NodeJoin join = NodeJoin.of(source("b", "listen: 0.0.0.0:" + port), invitation)) {
      await(
          join.run(
              "127.0.0.1",
              supervisor -> {
                nodes.put("b", supervisor);
                return supervisor.start();
              }));
    }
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

  private void editCopy(String at, String from, String to) throws IOException {
    Path copy = folder.resolve(at + "/member/shared.yaml");
    Files.writeString(copy, Files.readString(copy).replace(from, to));
  }

  private void awaitTokens(String at, String... secrets) throws InterruptedException {
    eventually(
        "the tokens of " + at,
        () ->
            assertThat(nodes.get(at).config().tokens())
                .extracting(NodeConfig.Token::secret)
                .containsExactly(secrets));
  }

  private String problem(String at) {
    return nodes.get(at).node().cluster().sharedProblem.get();
  }

  private long version(String at) {
    return nodes.get(at).node().cluster().configuration.current().getVersion();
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
