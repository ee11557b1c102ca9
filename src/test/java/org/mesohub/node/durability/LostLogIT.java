package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.RecoveryRig.LARGE;
import static org.mesohub.node.RecoveryRig.all;
import static org.mesohub.node.RecoveryRig.awaitCheckpoint;
import static org.mesohub.node.RecoveryRig.file;
import static org.mesohub.node.RecoveryRig.recover;
import static org.mesohub.node.RecoveryRig.refusal;
import static org.mesohub.node.RecoveryRig.start;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.node.recovery.SetAside;
import org.mesohub.storage.store.Mongod;

/** A lone node whose log is lost, short, damaged or another one, and its recovery. */
class LostLogIT {
  @TempDir Path folder;
  private Path data;
  private Path config;

  @BeforeEach
  void configure() throws Exception {
    data = folder.resolve("data");
    config = RecoveryRig.configure(data, "");
  }

  /** One put as chunks and one inside the log. */
  private List<String> fill() {
    try (var node = start(config)) {
      node.put(file("A", 0, LARGE));
      node.put(file("B", 1, 3), 7);
      return all(node);
    }
  }

  private List<String> served() {
    try (var node = start(config)) {
      return all(node);
    }
  }

  /** The folder as kill -9 leaves it after more commits than the last checkpoint has. */
  private List<String> crashAfterCheckpoint() throws Exception {
    Path crashed = folder.resolve("crashed");
    List<String> rows;
    try (var node = start(config)) {
      node.put(file("A", 0, 5));
      awaitCheckpoint(node);
      node.put(file("C", 2, LARGE));
      rows = all(node);
      RecoveryRig.awaitMark(data, 2);
      RecoveryRig.copy(data, crashed);
    }
    RecoveryRig.remove(data);
    Files.move(crashed, data);
    return rows;
  }

  @Test
  void without_its_log_a_node_refuses_to_start_and_the_log_can_be_put_back() throws Exception {
    List<String> rows = fill();
    Files.move(data.resolve("raft"), folder.resolve("moved"));
    Files.delete(data.resolve(CommitMark.FILE));

    assertThat(refusal(config))
        .contains("missing or empty", "checkpoint (commit 2)", "mesohub recover");

    RecoveryRig.remove(data.resolve("raft"));
    Files.move(folder.resolve("moved"), data.resolve("raft"));
    assertThat(served()).isEqualTo(rows);
  }

  @Test
  void the_store_alone_gives_back_rows_inline_puts_and_tokens() {
    List<String> rows = fill();
    RecoveryRig.remove(data.resolve("raft"));

    assertThat(recover(config).code()).as("without --yes").isEqualTo(2);
    assertThat(recover(config, "--yes").succeeded().out())
        .contains("from the store's checkpoint: commit 2", "25,003 rows", "lost:\n  - no commit");

    try (var node = start(config)) {
      assertThat(all(node)).isEqualTo(rows);
      assertThat(node.put(file("B", 1, 3), 7).getReplayed()).isTrue();
    }
    assertThat(recover(config, "--yes").succeeded().out()).contains("nothing to recover");
  }

  @Test
  @Tag("long")
  void a_mongodb_server_alone_does_so_with_an_empty_data_folder() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"))) {
      for (String id : List.of("cluster: {id: lab}\n", "")) {
        config =
            RecoveryRig.configure(data, id + "mongo: " + server.uri("db" + id.length()) + "\n");
        List<String> rows = fill();
        RecoveryRig.remove(data);

        assertThat(refusal(config)).contains("mesohub recover");
        recover(config, "--yes").succeeded();

        assertThat(served()).isEqualTo(rows);
        RecoveryRig.remove(data);
      }
    }
  }

  @Test
  void a_backup_can_be_restored_after_a_recovery_that_has_saved_no_commit() throws Exception {
    start(config).close();
    Path empty = RecoveryRig.copy(data.resolve("raft"), folder.resolve("empty"));
    List<String> rows = fill();
    String backup = folder.resolve("backup").toString();
    try (var node = start(config)) {
      RecoveryRig.run(node, "backup", backup).succeeded();
    }

    recover(config, "--yes", "--log", empty.toString()).succeeded();

    try (var node = start(config)) {
      assertThat(node.status().getCommit()).isZero();
      RecoveryRig.run(node, "restore", backup).succeeded();
      assertThat(all(node)).isEqualTo(rows);
    }
  }

  @Test
  void a_longer_log_of_another_history_is_refused() throws Exception {
    config = RecoveryRig.configure(data, "cluster: {id: lab}\n");
    List<String> rows = fill();
    Path other = folder.resolve("other");
    try (var node = start(RecoveryRig.configure(other, "cluster: {id: lab}\n"))) {
      for (int day = 0; day < 8; day++) {
        node.put(file("X", day, 2));
      }
    }
    RecoveryRig.remove(data.resolve("raft"));
    Files.move(other.resolve("raft"), data.resolve("raft"));

    assertThat(refusal(config)).contains("does not match the history of", "mesohub recover");
    assertThat(recover(config, "--yes").succeeded().out())
        .contains("has a different history", "--log");
    assertThat(served()).isEqualTo(rows);
  }

  @Test
  void a_short_log_is_refused_its_loss_is_named_and_the_recovery_can_be_undone() throws Exception {
    List<String> rows = crashAfterCheckpoint();
    Path found = RecoveryRig.copy(data.resolve("raft"), folder.resolve("found"));
    Files.delete(RecoveryRig.only(data, "log_inprogress"));

    assertThat(refusal(config)).contains("commit mark (commit 2, 25,005 rows)", "mesohub recover");
    assertThat(recover(config, "--yes").succeeded().out())
        .contains("commit 2, acknowledged between", "had 25,005 rows, and will have 5");

    try (var node = start(config)) {
      assertThat(all(node)).hasSize(5);
      node.put(file("D", 3, 2));
      assertThat(RecoveryRig.run(node, "get", "--count", "--as-of", "1").succeeded().out().strip())
          .isEqualTo("5");
      assertThat(RecoveryRig.run(node, "get", "--count", "--as-of", "2").err())
          .contains("it was lost when the cluster was restored to commit 1");
      node.compact(); // collects garbage, which the chunks of commit 2 would be
      assertThat(RecoveryRig.metric(node, "mesohub_set_aside_logs")).isEqualTo(1);
      assertThat(RecoveryRig.run(node, "status").succeeded().out())
          .contains("set aside", "commit 2");
    }
    recover(config, "--yes", "--log", found.toString()).succeeded();
    assertThat(served()).isEqualTo(rows);
  }

  @Test
  void chunks_that_were_set_aside_are_collected_when_their_folder_is_removed() throws Exception {
    crashAfterCheckpoint();
    RecoveryRig.remove(data.resolve("raft"));
    recover(config, "--yes").succeeded();
    try (var node = start(config)) {
      node.compact();
      assertThat(RecoveryRig.metric(node, "mesohub_maintenance_collected_chunks_total")).isZero();
      RecoveryRig.remove(SetAside.in(data).get(0).folder());
      node.compact();
      assertThat(RecoveryRig.metric(node, "mesohub_maintenance_collected_chunks_total"))
          .isPositive();
      assertThat(all(node)).hasSize(5);
    }
  }

  @Test
  void a_torn_write_after_the_last_commit_needs_no_operator() throws Exception {
    List<String> rows = crashAfterCheckpoint();
    Path segment = RecoveryRig.only(data, "log_inprogress");
    byte[] bytes = Files.readAllBytes(segment);
    int used = bytes.length;
    while (bytes[used - 1] == 0) {
      used--;
    }
    Files.write(segment, Arrays.copyOf(bytes, used));
    // An entry of 2,000 bytes of which five reached the disk.
    Files.write(segment, new byte[] {(byte) 0xD0, 0x0F, 8, 1, 16}, StandardOpenOption.APPEND);

    assertThat(served()).isEqualTo(rows);
  }

  @Test
  void a_damaged_entry_that_a_snapshot_covers_costs_nothing() throws Exception {
    List<String> rows = fill();
    Path segment = RecoveryRig.only(data, "log_inprogress");
    byte[] bytes = Files.readAllBytes(segment);
    bytes[60] ^= 4;
    Files.write(segment, bytes);

    assertThat(refusal(config)).contains("is damaged at byte", "mesohub recover");
    assertThat(recover(config, "--yes").succeeded().out()).contains("lost:\n  - no commit");

    assertThat(served()).isEqualTo(rows);
    assertThat(RecoveryRig.only(SetAside.in(data).get(0).folder(), "log_inprogress"))
        .hasBinaryContent(bytes);
  }

  @Test
  void the_checkpoint_stays_restorable_when_garbage_is_collected() throws Exception {
    Path copy = folder.resolve("copy");
    List<String> rows;
    try (var node = start(config)) {
      node.put(file("A", 0, LARGE));
      awaitCheckpoint(node);
      node.put(file("B", 0, LARGE));
      node.compact();
      rows = all(node);
      assertThat(RecoveryRig.metric(node, "mesohub_maintenance_collected_chunks_total"))
          .isPositive();
      RecoveryRig.copy(data.resolve("mongo"), copy.resolve("mongo"));
    }
    config = RecoveryRig.configure(copy, "");

    recover(config, "--yes").succeeded();

    assertThat(served()).isEqualTo(rows);
  }

  @Test
  void chunks_are_salvaged_from_a_store_file_that_does_not_open() throws Exception {
    List<String> rows = fill();
    Path file = data.resolve("mongo/store.mv");
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, 0, 8_192, (byte) 0x55);
    Files.write(file, bytes);

    assertThat(refusal(config)).contains("store.mv", "mesohub recover");
    assertThat(recover(config, "--yes").succeeded().out()).contains("into a new store file");

    assertThat(served()).isEqualTo(rows);
    assertThat(SetAside.in(data).get(0).folder().resolve("mongo/store.mv")).hasBinaryContent(bytes);
  }

  @Test
  void a_running_node_and_the_data_of_another_node_are_left_alone() throws Exception {
    try (var node = start(config)) {
      node.put(file("A", 0, 5));
      var ran = recover(config, "--yes");
      assertThat(ran.code()).isEqualTo(3);
      assertThat(ran.err()).contains("in use");
    }
    var before = RecoveryRig.hashes(data);
    // A name in cluster.id would only name this cluster, whose id was generated.
    String otherCluster = "cluster: {id: 979f8389-0000-4000-8000-000000000000}\n";
    for (String wrong : List.of("node: {id: other, number: 2}\n", otherCluster)) {
      var ran = recover(RecoveryRig.configure(data, wrong), "--yes");
      assertThat(ran.code()).isEqualTo(3);
      assertThat(ran.err()).contains("belongs to node node1");
    }
    assertThat(RecoveryRig.hashes(data)).isEqualTo(before);
  }
}
