package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.DamageableNode;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.StationCalls;
import org.mesohub.proto.v1.StationEdit;

/** Station records and rules outlast what rows outlast. */
class StationRecordsIT {
  @TempDir Path folder;

  /** Stores a row, a paged list and inline edits, of which one is withdrawn. */
  private static List<StationEdit> fill(StationCalls calls) {
    calls.node().put(RecoveryRig.file("S", 0, 2));
    calls.list("long.csv", StationCalls.longList("1", "Old"));
    calls.edit(
        "station: 'S7' from_us: 5 describe {name: 'New'}",
        "station: 'S7' rename: 'T7'",
        StationCalls.flag("S0", "BAD"));
    calls.revert("commit: " + calls.edit(StationCalls.flag("S0", "GOOD")).getCommit());
    List<StationEdit> all = all(calls);
    assertThat(all).hasSize(1_005);
    return all;
  }

  private static List<StationEdit> all(StationCalls calls) {
    return calls.edits("withdrawn: true");
  }

  @Test
  void they_outlast_a_purge_a_restart_and_the_loss_of_the_log() throws Exception {
    Path data = folder.resolve("data");
    Path config = RecoveryRig.configure(data, "history: none\n");
    List<StationEdit> edits;
    try (var node = RecoveryRig.start(config)) {
      var calls = new StationCalls(node);
      edits = fill(calls);
      RecoveryRig.run(node, "delete", "--purge", "--station", "1/S0", "--yes").succeeded();
      node.compact();
      node.restart();
      node.compact();
      RecoveryRig.run(node, "scrub", "--now").succeeded();
      assertThat(all(calls)).isEqualTo(edits);
      assertThat(RecoveryRig.metric(node, "mesohub_station_edits")).isEqualTo(edits.size());
      RecoveryRig.awaitCheckpoint(node);
    }
    RecoveryRig.remove(data.resolve("raft"));

    RecoveryRig.recover(config, "--yes").succeeded();

    try (var node = RecoveryRig.start(config)) {
      var calls = new StationCalls(node);
      assertThat(all(calls)).isEqualTo(edits);
      calls.revert("commit: " + edits.get(0).getStamp().getCommit());
      assertThat(calls.names("S7")).containsExactly("", "New");
    }
  }

  @Test
  void a_restore_has_those_of_its_generation_and_keeps_those_of_the_cluster() {
    String backup = folder.resolve("backup").toString();
    try (var from = new NodeFixture(folder.resolve("from"));
        var to = new NodeFixture(folder.resolve("to"))) {
      var source = new StationCalls(from);
      var target = new StationCalls(to);
      List<StationEdit> first = fill(source);
      RecoveryRig.run(from, "backup", backup, "--keep", "2").succeeded();
      source.list("second.csv", StationCalls.longList("1", "Second"));
      RecoveryRig.run(from, "backup", backup, "--keep", "2").succeeded();

      RecoveryRig.run(to, "restore", backup, "--generation", "1").succeeded();
      assertThat(all(target)).isEqualTo(first);

      target.list("own.csv", StationCalls.longList("2", "Own"));
      target.edit("network: '1' station: 'S1' describe {name: 'Latest'}");
      RecoveryRig.run(to, "restore", backup, "--merge").succeeded();
      to.compact();
      to.restart();

      assertThat(all(target)).containsAll(all(source)).hasSize(3_006);
      assertThat(RecoveryRig.metric(to, "mesohub_station_edits")).isEqualTo(3_006);
      assertThat(target.names("S1")).containsExactly("Latest", "Own");
      assertThat(target.names("1/S2")).containsExactly("Second");
      target.revert("source: 'own.csv'");
      assertThat(target.names("S1")).containsExactly("Latest");
    }
  }

  @Test
  void a_lost_page_is_reported_and_its_drop_keeps_the_other_edits() {
    try (var at = new DamageableNode(NodeFixture.config(folder))) {
      var calls = new StationCalls(at.node);
      fill(calls);
      String lines = StationCalls.longList("2", "Lost");
      at.addedBy(() -> calls.list("lost.csv", lines)).forEach(at::remove);
      at.node.restart();

      assertThat(at.cli("scrub", "--now").expect(1).out()).contains("pages of station");
      assertThatThrownBy(() -> all(calls)).isInstanceOf(NodeFixture.Refused.class);
      long flag = calls.edits("kinds: 'flag'").get(0).getStamp().getCommit();
      assertThat(calls.revert("dry_run: true commit: " + flag).getEdits()).isEqualTo(3);

      assertThat(at.cli("repair", "--drop-damaged", "--yes").expect(0).out())
          .contains("put the station lists again");
      assertThat(all(calls)).hasSize(1_005);
      assertThat(calls.list("lost.csv", lines).getStored()).isEqualTo(1_000);
      at.node.compact();
      at.node.restart();
      assertThat(calls.names("S1")).containsExactly("Old", "Lost");
    }
  }
}
