package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/** The commands commits, revert and get --history against a node. */
class UndoIT {
  @TempDir Path folder;

  private static String secret(String principal) {
    return principal.repeat(12);
  }

  private NodeFixture start(String name) throws IOException {
    List<String> tokens = new ArrayList<>();
    for (var who :
        Map.of("ops", "read, put, delete, admin", "feed", "put", "eraser", "read, delete")
            .entrySet()) {
      Path file = Files.writeString(folder.resolve(who.getKey()), secret(who.getKey()));
      tokens.add(
          "{principal: %s, tokenFile: %s, rights: [%s]}"
              .formatted(who.getKey(), file, who.getValue()));
    }
    return RecoveryRig.start(
        RecoveryRig.configure(folder.resolve(name), "security: {tokens: " + tokens + "}"));
  }

  private static RecoveryRig.Ran run(NodeFixture node, String principal, String command) {
    return RecoveryRig.run(node, (command + " --token " + secret(principal)).split(" ", -1));
  }

  private static String ops(NodeFixture node, String command) {
    return run(node, "ops", command).succeeded().out();
  }

  /** Rows are written as station, hour and temperature. */
  private Path file(String name, String... rows) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        Stream.of(rows)
            .map(row -> row.replaceAll("(.+) (.+) (.+)", "1,$1,2018-03-16T$2:00:00Z,$3\n"))
            .collect(Collectors.joining("", "network,station,time,TMPF\n", "")));
  }

  private static List<String> reads(NodeFixture node) {
    return Stream.of("get", "latest", "stations", "get --where TMPF<60")
        // A station's row count is an upper bound that includes corrections.
        .map(read -> ops(node, read).replaceAll("Z,\\d+,,", "Z,,,"))
        .toList();
  }

  @Test
  void a_wrong_file_and_a_deletion_are_undone_across_restart_and_restore() throws IOException {
    List<String> wrong;
    String commits;
    try (var node = start("data")) {
      run(node, "feed", "put " + file("good.csv", "A 10 50.0", "A 12 52.0")).succeeded();
      List<String> good = reads(node);
      run(node, "feed", "put " + file("bad.csv", "A 11 99", "A 12 99", "B 13 99")).succeeded();
      wrong = reads(node);
      run(node, "eraser", "delete --station A --yes").succeeded();
      ops(node, "compact");
      node.restart();

      assertThat(run(node, "feed", "commits").code()).isEqualTo(4);
      assertThat(run(node, "feed", "revert --commit 2 -y").err()).contains("right to delete");
      assertThat(run(node, "eraser", "revert --commit 2 -y").err()).contains("right to put");
      assertThat(run(node, "ops", "revert --commit 2").code()).isEqualTo(2);
      assertThat(run(node, "ops", "revert --commit 9 -y").code()).isEqualTo(4);
      assertThat(ops(node, "get --history").lines()).hasSize(2);
      assertThat(ops(node, "get --history --principal --deletions"))
          .contains("licence,principal,deleted_by,deleted_commit,TMPF")
          .contains("good.csv,,feed,eraser,3,52.0", "bad.csv,,feed,,,99");

      assertThat(ops(node, "revert --commit 3 -y")).contains("3 restored", "commit 4");
      assertThat(ops(node, "revert --source bad.csv --dry-run"))
          .contains("remove 2 rows, restore 0 and correct 1");
      assertThat(reads(node)).isEqualTo(wrong);
      ops(node, "revert --source bad.csv -y");
      assertThat(reads(node)).isEqualTo(good);
      assertThat(ops(node, "revert --commit 2 -y")).contains("already reverted");

      commits = ops(node, "commits");
      assertThat(commits)
          .contains(",revert,ops,,0,1,0,0,2,,source bad.csv,", ",delete,eraser,,0,0,0,0,3,,,4");
      assertThat(ops(node, "commits --principal feed --from now-1h --network 1 --limit 1 --json"))
          .contains("\"source\":\"bad.csv\"", "\"stored\":2", "\"revertedBy\":5")
          .doesNotContain("good.csv");
      assertThat(ops(node, "commits --to now-1h -f ndjson")).isEmpty();
      ops(node, "backup " + folder.resolve("backup"));
    }
    try (var node = start("restored")) {
      ops(node, "restore " + folder.resolve("backup"));
      assertThat(ops(node, "commits").replaceFirst(".*,restore,.*\\R", "")).isEqualTo(commits);
      ops(node, "revert --commit 5 -y");
      assertThat(reads(node)).isEqualTo(wrong);

      ops(node, "put --replace-all " + file("bad.csv", "C 09 1"));
      String last = ops(node, "commits --limit 1").lines().toList().get(1);
      assertThat(last).contains(",replace,ops,bad.csv,");
      ops(node, "revert -y --commit " + last.split(",", 2)[0]);
      assertThat(reads(node)).isEqualTo(wrong);
    }
  }
}
