package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.input.feed.Receipts;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;

/** Feeds and backup folders across a restore. */
class RestoredFeedsIT {
  private static final String HEADING = "network,station,time,air_temperature[Cel]\n";

  @TempDir Path root;
  private NodeFixture node;
  private String printed = "";
  private String token = "";

  @AfterEach
  void stop() {
    node.close();
  }

  private int run(String... args) {
    var out = new ByteArrayOutputStream();
    Map<String, String> environment =
        Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port(), "MESOHUB_TOKEN", token);
    var err = new PrintStream(out, true);
    int exitCode =
        Cli.run(
            args,
            new Console(InputStream.nullInputStream(), out, err, false, false, false, environment));
    printed = out.toString(StandardCharsets.UTF_8);
    return exitCode;
  }

  private void succeed(String... args) {
    assertThat(run(args)).as(() -> printed).isZero();
  }

  private static String row(String station, int minute) {
    return "farm,%s,%s,1.5\n"
        .formatted(station, Instant.ofEpochSecond(1_714_564_800L + 60L * minute));
  }

  private String path(String name) {
    return root.resolve(name).toString();
  }

  private void put(String source, String rows) {
    node.putFrom(source, (HEADING + rows).getBytes(StandardCharsets.UTF_8));
  }

  private void list(String station) {
    node.put(
        ("network,station,latitude,longitude\n" + station + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private long rows() {
    return node.count(QueryRequest.newBuilder());
  }

  @Test
  void aRestoreKeepsTheRowsThatWerePutFirst() {
    node = new NodeFixture(root.resolve("old"));
    put("old", row("A", 0) + row("A", 1) + row("A", 8));
    succeed("backup", path("backup"));
    node.close();

    node = new NodeFixture(root.resolve("new"));
    put("logger", row("A", 1).replace("1.5", "2.5"));
    put("logger", row("A", 1).replace("1.5", "3.5"));
    put("logger", row("A", 2));
    succeed("restore", path("backup"));
    assertThat(printed).contains("commit 1 restored: 4 rows");
    put("logger", row("A", 8) + row("A", 9));
    assertThat(node.status().getRows()).as("the key index knows the restored rows").isEqualTo(5);
    assertThat(rows()).isEqualTo(5);
    succeed("get", "--format", "csv");
    assertThat(printed).containsOnlyOnce("3.5").doesNotContain("2.5");

    assertThat(run("restore", path("backup"), "--merge")).isEqualTo(ExitCode.REFUSED);
    assertThat(printed).contains("as after a completed restore");
    succeed("backup", path("backup"));
    assertThat(printed).doesNotContain("this cluster lacks");
  }

  @Test
  void theBackupOfALostCommitOutlivesTheNextOneOfAClusterWithTheSameId() {
    node =
        new NodeFixture(
            NodeFixture.config(root.resolve("old"), "lab", 0, NodeConfig.Federation.NONE));
    put("old", row("A", 0));
    succeed("backup", path("early"));
    put("old", row("A", 1));
    succeed("backup", path("late"));
    node.close();

    node =
        new NodeFixture(
            NodeFixture.config(root.resolve("new"), "lab", 0, NodeConfig.Federation.NONE));
    succeed("restore", path("early"));
    assertThat(printed).contains("commit numbers continue from " + node.status().getCommit());
    succeed("backup", path("late"));
    assertThat(printed).contains("stays as generation 1");
    assertThat(run("revert", "--commit", "2", "--yes"))
        .as(() -> printed)
        .isEqualTo(ExitCode.REFUSED);
  }

  private String createToken(String principal, String options) {
    succeed(("token create " + principal + " " + options).split(" "));
    return printed.lines().filter(line -> line.matches("\\S{20,}")).findFirst().orElseThrow();
  }

  @Test
  void aTokenOfAnotherPrincipalRepeatsOnlyWhatARestoreHasLost() throws IOException {
    node = new NodeFixture(root.resolve("old"));
    String ops = createToken("ops", "--rights read,put,admin");
    token = ops;
    String first = createToken("first", "--rights put --network farm");
    String second = createToken("second", "--rights put --network farm");
    Path log = Files.writeString(root.resolve("log.csv"), HEADING);
    Path drop = Files.createDirectory(root.resolve("drop"));
    String[] follow = {"watch", "--follow", "--once", "--state", path("state"), log.toString()};
    String[] watch = {"watch", "--once", "--interval", "10ms", drop.toString()};
    succeed(follow);
    int minute = 0;
    for (String next : List.of(ops, first, second, ops, second)) {
      token = next;
      succeed(follow);
      assertThat(printed).isEmpty();
      succeed(watch);
      assertThat(printed).isEmpty();
      Files.writeString(log, row("LOG", minute), StandardOpenOption.APPEND);
      Files.writeString(drop.resolve(minute + ".csv"), HEADING + row("DROP", minute));
      minute++;
      succeed(follow);
      succeed(watch);
      if (next.equals(first)) {
        token = ops;
        succeed("token", "revoke", "first");
        succeed("backup", path("backup"));
      }
    }
    node.close();

    node = new NodeFixture(root.resolve("new"));
    token = "";
    succeed("restore", path("backup"));
    token = ops;
    token = createToken("third", "--rights read,put --network farm");
    succeed(follow);
    assertThat(printed).contains("has lost puts of this feed made after");
    succeed(watch);
    assertThat(printed).contains("has lost puts of this feed made after");
    succeed("get", "--format", "csv");
    assertThat(printed.lines().filter(line -> line.startsWith("farm,"))).hasSize(2 * minute);
  }

  @Test
  void aCorrectionOutlastsPrincipalsThatHaveMadeNoCommit() throws IOException {
    node = new NodeFixture(root.resolve("old"));
    token = createToken("ops", "--rights read,put,admin");
    String ops = token;
    Path log = Files.writeString(root.resolve("log.csv"), HEADING + row("LOG", 0));
    String[] follow = {"watch", "--follow", "--once", "--state", path("state"), log.toString()};
    succeed(follow);
    Files.writeString(root.resolve("fix.csv"), HEADING + row("LOG", 0).replace("1.5", "9.5"));
    succeed("put", path("fix.csv"));
    for (String principal : List.of("first", "second", "third")) {
      token = createToken(principal, "--rights read,put --network farm");
      succeed(follow);
      assertThat(printed).isEmpty();
      token = ops;
    }
    succeed("get", "--format", "csv");
    assertThat(printed).contains("9.5");
  }

  @Test
  void otherDataNeedsMerge() {
    node = new NodeFixture(root.resolve("old"));
    put("old", row("A", 0));
    list("farm,A,40.25,-100");
    succeed("backup", path("backup"));
    node.close();

    node = new NodeFixture(root.resolve("new"));
    put("other", row("A", 1) + row("GONE", 1));
    list("farm,B,41.75,-100");
    succeed("delete", "--station", "GONE", "--yes");
    assertThat(run("restore", path("backup"))).isEqualTo(ExitCode.REFUSED);
    assertThat(printed).contains("deletions", "--merge");
    assertThat(rows()).isEqualTo(1);
    succeed("restore", path("backup"), "--merge");
    assertThat(rows()).isEqualTo(2);
    succeed("stations");
    assertThat(printed).contains("40.25", "41.75");
  }

  @Test
  void feedsRepeatLostPutsAndTheBackupFolderContinues() throws IOException {
    node = new NodeFixture(root.resolve("old"));
    Path log = Files.writeString(root.resolve("log.csv"), HEADING);
    Path drop = Files.createDirectory(root.resolve("drop"));
    Files.writeString(drop.resolve("edited.csv~"), HEADING + row("EDITOR", 0));
    String[] follow = {"watch", "--follow", "--once", "--state", path("state"), log.toString()};
    String[] watch = {"watch", "--once", "--interval", "10ms", drop.toString()};
    for (int minute = 0; minute < 3; minute++) {
      Files.writeString(log, row("LOG", minute), StandardOpenOption.APPEND);
      Files.writeString(drop.resolve("a.csv"), HEADING + row("DROP", minute));
      succeed(follow);
      succeed(watch);
      if (minute == 0) {
        succeed("delete", "--station", "LOG", "--station", "DROP", "--yes");
      }
      if (minute < 2) {
        succeed("backup", path("backup"), "--keep", "2");
      }
    }
    assertThat(rows()).isEqualTo(4);
    node.close();

    node = new NodeFixture(root.resolve("new"));
    assertThat(run(follow)).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(run(watch)).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(printed).contains("run mesohub restore");
    succeed("restore", path("backup"), "--generation", "1");
    for (int minute = 0; minute < 10; minute++) {
      put("other", row("OTHER", minute));
    }
    Files.delete(drop.resolve(Receipts.FILE)); // as left by an earlier release
    succeed(follow);
    assertThat(printed).contains("has lost puts", "sending again from line 3 on");
    succeed(watch);
    assertThat(printed).contains("has lost puts");
    assertThat(rows()).as("the deleted rows stay deleted").isEqualTo(14);
    succeed(follow);
    assertThat(printed).isEmpty();
    succeed(watch);
    assertThat(printed).isEmpty();

    succeed("backup", path("backup"), "--keep", "1");
    assertThat(printed).contains("stays as generation 2");
    succeed("restore", path("backup"), "--check", "--generation", "2");
    succeed("backup", path("backup"));
    assertThat(printed).doesNotContain("this cluster lacks");

    put("wrong.csv", row("UNDO", 0) + row("UNDO", 1));
    String wrong = Long.toString(node.status().getCommit());
    put("separate.csv", row("UNDO", 9));
    put("overlap.csv", row("UNDO", 1) + row("UNDO", 2));
    succeed("revert", "--commit", wrong, "--dry-run");
    assertThat(printed).contains("\n  overlap.csv").doesNotContain("separate.csv", "a.csv");
  }
}
