package org.mesohub.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.delivery.ReceivedOracle.files;
import static org.mesohub.node.delivery.ReceivedOracle.rows;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.access.Client;

/** Deliveries to OpenSSH's server and to an HTTP receiver. */
@Tag("long")
class DeliveryFailoverIT {
  private static final Instant START = Instant.parse("2024-06-01T00:00:00Z");
  private static final String HEAD = "station,time,air_temperature[Cel]\n";

  @TempDir Path folder;

  private final List<Integer> ports = FreePorts.some(12);
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final Random random = new Random(1);

  @AfterEach
  void close() throws InterruptedException {
    for (NodeProcess node : nodes) {
      node.kill();
    }
  }

  @Test
  void sftp_logs_in_only_at_the_pinned_key_of_any_type() throws Exception {
    try (var ssh = new SshServer(folder);
        var node = new NodeFixture(folder.resolve("data"))) {
      var cli = new Client(node.port(), "");
      cli.ok("put - --network=farm", HEAD + "A,2024-06-01T00:00Z,1\n");
      String set = "deliver set nws -n farm --every=1d --test --to=%s --host-key=%s --key=%s";
      Path stranger = ssh.key("stranger", "ed25519");

      assertThat(
              cli.refused(set.formatted(ssh.url(), ssh.fingerprint("stranger"), ssh.userKey), ""))
          .contains("does not have the pinned key", ssh.fingerprint("ed25519"));
      assertThat(cli.refused(set.formatted(ssh.url(), ssh.fingerprint("ecdsa"), stranger), ""))
          .contains("refuses the login");
      assertThat(
              cli.refused(
                  set.formatted(ssh.url(), ssh.fingerprint("ecdsa"), stranger + ".pub"), ""))
          .contains("no private key");
      assertThat(
              cli.refused(
                  set.formatted(ssh.url() + "/none", ssh.fingerprint("ecdsa"), ssh.userKey), ""))
          .contains("No such file");
      assertThat(ssh.incoming).isEmptyDirectory();

      cli.ok(set.formatted(ssh.url(), ssh.fingerprint("ecdsa"), ssh.userKey));
      assertThat(files(ssh.incoming).values()).containsExactly(cli.ok("get -f csv"));
      assertThat(cli.ok("deliver list -f json")).doesNotContain("PRIVATE KEY");
    }
  }

  @Test
  @Tag("thorough")
  void the_files_equal_get_despite_kills_of_the_leader_and_outages() throws Exception {
    try (var ssh = new SshServer(folder);
        var receiver = new Receiver()) {
      List<CompletableFuture<NodeProcess>> starting =
          IntStream.range(0, 3)
              .mapToObj(n ->
                  CompletableFuture.supplyAsync(() -> start(n), work -> new Thread(work).start()))
              .toList();
      starting.forEach(one -> nodes.add(one.join()));
      put(at(0), 10);
      String set = "deliver set %s -n farm --every=1s --from=2024 --to=";
      at(0).ok(set.formatted("web") + receiver.url());
      at(0)
          .ok(
              set.formatted("nws")
                  + ssh.url()
                  + " --host-key="
                  + ssh.fingerprint("ed25519")
                  + " --key="
                  + ssh.userKey);

      // The leader dies amid a backlog, when the recipient has a file that it has not acknowledged.
      int first = leader();
      var seen = new AtomicInteger();
      eventually("the first file", () -> assertThat(receiver.files).isNotEmpty());
      receiver.onFile =
          () -> {
            if (seen.incrementAndGet() == 2) {
              ProcessHandle.of(nodes.get(first).pid()).ifPresent(ProcessHandle::destroyForcibly);
            }
          };
      put(at((first + 1) % 3), 70_000);
      eventually("the kill", () -> assertThat(nodes.get(first).isAlive()).isFalse());
      put(at((first + 1) % 3), 100);
      nodes.set(first, start(first));

      // The next leader dies while both recipients are away, and rows are late, corrected and
      // flagged.
      ssh.close();
      receiver.isDown = true;
      put(at(first), 100);
      eventually(
          "both failures",
          () -> assertThat(at(first).ok("deliver list")).contains("nws,failing", "web,failing"));
      int second = leader();
      Client cli = at((second + 1) % 3);
      cli.ok(
          "flag -s S1 -v temp --from=2024-06-02T03:00 --to=2024-06-02T09:00 --as=bad --reason=ice");
      nodes.get(second).kill();
      put(cli, 100);
      ssh.start();
      receiver.isDown = false;

      var expected = rows(List.of(cli.ok("get -f csv")));
      eventually(
          "both backlogs",
          120,
          () ->
              assertThat(cli.ok("deliver list"))
                  .containsPattern("nws,ok,[^,]*,0,")
                  .containsPattern("web,ok,[^,]*,0,"));
      assertThat(rows(files(ssh.incoming).values()).equals(expected))
          .as("SFTP has the rows of get")
          .isTrue();
      assertThat(rows(receiver.files.values()).equals(expected))
          .as("HTTP has the rows of get")
          .isTrue();
      assertThat(receiver.files.values()).allMatch(file -> file.lines().count() <= 20_001);
    }
  }

  /** Random rows of five stations and twenty days, by the minute. */
  private void put(Client cli, int count) throws InterruptedException {
    String table =
        random
            .ints(0, 5 * 20 * 1_440)
            .distinct()
            .limit(count)
            .sorted()
            .mapToObj(n ->
                "S%d,%s,%d\n"
                    .formatted(n % 5, START.plus(Duration.ofMinutes(n / 5)), random.nextInt(30)))
            .collect(Collectors.joining("", HEAD, ""));
    eventually("a put", () -> cli.ok("put - --network=farm --source=" + table.hashCode(), table));
  }

  private Client at(int node) {
    return new Client(ports.get(4 * node + 3), "");
  }

  private int leader() throws InterruptedException {
    try (var client = new NodeFixture(at(0).port())) {
      return eventually(
          "a leader",
          () -> {
            String id = client.status().getLeader();
            assertThat(id).isNotEmpty();
            return Integer.parseInt(id.substring("node".length())) - 1;
          });
    }
  }

  private NodeProcess start(int node) {
    var yaml =
        new StringBuilder(
            "node: {id: node%d, number: %1$d}\ntls: {plaintext: true}\ncluster:\n  id: farm\n  members:\n"
                .formatted(node + 1));
    for (int n = 0; n < 3; n++) {
      yaml.append(
          "    - {id: node%d, number: %1$d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: \"127.0.0.1:%d\"}\n"
              .formatted(
                  n + 1,
                  ports.get(4 * n),
                  ports.get(4 * n + 1),
                  ports.get(4 * n + 2),
                  ports.get(4 * n + 3)));
    }
    try {
      return new NodeProcess(folder.resolve("node" + (node + 1)), at(node).port(), yaml.toString());
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
