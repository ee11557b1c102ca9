package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.ChildJvm;
import org.mesohub.FreePorts;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/** A rolling upgrade of three invited members of 0.5.0, with a revocation at each stage. */
@Tag("slow")
class InvitedUpgradeIT {
  private static final Path OLD = Path.of("target/tools/releases/mesohub-0.5.0.jar");
  private static final String OPS = "token-of-the-operator";

  @TempDir Path folder;
  private final Map<String, Process> members = new HashMap<>();
  private final Map<String, Integer> ports =
      Map.of("a", FreePorts.one(), "b", FreePorts.one(), "c", FreePorts.one());
  private int guest;

  @AfterEach
  void stopAll() {
    members.values().forEach(member -> member.destroyForcibly().onExit().join());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b c", "c b a"})
  void revocations_reach_members_of_both_releases(String order) throws Exception {
    assumeTrue(Files.exists(OLD), "no " + OLD + "; deploy/slow.sh builds it");
    writeFounder();
    start("a", true);
    for (String name : List.of("b", "c")) {
      Files.writeString(folder.resolve(name + ".yaml"), "tuning: {warmUp: false}");
      start(name, true, "--join", run("a", "node", "invite").strip());
    }

    for (String name : order.split(" ")) {
      stop(name);
      if (!name.equals("a")) { // it misses a revocation, and its folder is then copied
        revoke(name.equals("b") ? "c" : "b");
        Files.setLastModifiedTime(copy(name), FileTime.from(Instant.now()));
      }
      start(name, false);
      awaitCopies("b", "c");
      revoke("b", "c");
      eventually("agreement", () -> assertThat(run("b", "status")).doesNotContain("configuration"));
    }

    for (String name : ports.keySet()) {
      var data = new MemberFolder(folder.resolve(name));
      eventually("the log at " + name, () -> assertThat(version(data)).isPositive());
    }
    assertThat(copy("a")).as("the founder's file still applies").doesNotExist();
  }

  private void writeFounder() throws IOException {
    Files.writeString(
        folder.resolve("a.yaml"),
        """
        tuning: {warmUp: false}
        security:
          tokens:
            - {principal: ops, token: %s, rights: [read, admin]}
            - {principal: guest, token: token-of-guest-%d, rights: [read]}
        """
            .formatted(OPS, guest));
  }

  /** Replaces the guest's token in the founder's file, and waits for some members. */
  private void revoke(String... following) throws Exception {
    guest++;
    writeFounder();
    assertThat(new ProcessBuilder("kill", "-USR1", "" + members.get("a").pid()).start().waitFor())
        .isZero();
    awaitCopies(following);
  }

  private void awaitCopies(String... names) throws InterruptedException {
    for (String name : names) {
      eventually(
          "the token at " + name,
          () -> assertThat(copy(name)).content().contains("token-of-guest-" + guest));
    }
  }

  private Path copy(String name) {
    return folder.resolve(name + "/member/shared.yaml");
  }

  private static long version(MemberFolder data) {
    try {
      return Objects.requireNonNull(data.applied()).getVersion();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void start(String name, boolean isOld, String... more) throws Exception {
    String classPath = isOld ? OLD.toString() : System.getProperty("java.class.path");
    var command =
        new ArrayList<>(List.of("-Xmx512m", "-cp", classPath, "org.mesohub.Mesohub", "serve"));
    command.addAll(List.of("--config", folder.resolve(name + ".yaml").toString()));
    command.addAll(List.of("--data", folder.resolve(name).toString()));
    command.addAll(List.of("--listen", "127.0.0.1:" + ports.get(name)));
    command.addAll(List.of(more));
    Path log = folder.resolve(name + ".log");
    members.put(
        name, ChildJvm.of(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
    eventually(
        "the start of " + name, 120, () -> assertThat(log).content().contains("gRPC and HTTP on"));
  }

  private void stop(String name) throws InterruptedException {
    members.get(name).destroy();
    members.remove(name).waitFor();
  }

  private String run(String at, String... words) {
    var command = new ArrayList<>(List.of(words));
    command.addAll(List.of("--token", OPS));
    try (var client = new NodeFixture(ports.get(at))) {
      return RecoveryRig.run(client, command.toArray(String[]::new)).succeeded().out();
    }
  }
}
