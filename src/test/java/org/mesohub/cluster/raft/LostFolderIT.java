package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.raft.RaftConfig.Voter;

/** Nodes that come back without their log, and those that have none yet. */
class LostFolderIT {
  @TempDir Path folder;

  @Test
  @Tag("long")
  void a_follower_that_lost_its_folder_is_taken_in_anew_and_votes() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      for (int round = 0; round < 2; round++) {
        trio.submit("before-" + round);
        Trio.Node leader = trio.awaitLeader();
        Trio.Node lost = other(trio, leader);
        String before = incarnation(lost);
        comesBackEmpty(trio, lost);
        trio.submit("after-" + round);
        trio.awaitEqualStates();
        assertThat(incarnation(lost)).isNotEqualTo(before);

        Trio.Node third = third(trio, leader, lost);
        third.crash();
        trio.submit("by the vote of the new one-" + round);
        third.start();
        trio.awaitEqualStates();
      }
    }
  }

  @Test
  @Tag("long")
  void a_leader_that_lost_its_folder_is_taken_in_anew() throws Exception {
    try (Trio trio = Trio.local(folder, 1, UnaryOperator.identity())) {
      trio.submit("before");
      Trio.Node lost = trio.awaitLeader();
      comesBackEmpty(trio, lost);
      trio.submit("after");
      trio.awaitEqualStates();
      assertThat(lost.machine.entries()).contains("before", "after");
    }
  }

  @Test
  @Tag("long")
  void a_node_without_its_log_helps_nobody_who_missed_what_it_acknowledged() throws Exception {
    try (Trio trio = Trio.local(folder, 1, UnaryOperator.identity())) {
      trio.submit("early");
      trio.awaitEqualStates();
      Trio.Node leader = trio.awaitLeader();
      Trio.Node lost = other(trio, leader);
      Trio.Node stale = third(trio, leader, lost);
      stale.crash();
      trio.submit("kept"); // on the leader and on the one that is going to lose it
      lost.crash();
      lost.loseFolder();
      leader.crash();

      stale.start();
      lost.begin();
      int requests = trio.faults.voteRequests(stale.id);
      trio.await(
          "two elections that the stale node has begun",
          () -> lost.isOpen() || trio.faults.voteRequests(stale.id) > requests + 2);
      trio.assertStayClosed(List.of(lost));
      assertThat(stale.log.status().leaderId()).as("leader of a stale and an empty node").isEmpty();

      leader.start();
      lost.finish();
      trio.awaitEqualStates();
      assertThat(lost.machine.entries()).contains("early", "kept");
      trio.submit("late");
      trio.awaitEqualStates();
    }
  }

  @Test
  @Tag("slow")
  void an_old_copy_of_the_folder_takes_no_part() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      trio.submit("before");
      Trio.Node node = other(trio, trio.awaitLeader());
      node.crash();
      Path copy = folder.resolve("copy");
      copy(folder.resolve(node.id), copy);
      node.loseFolder();
      node.start();
      awaitMember(trio, node);
      trio.submit("after");
      trio.awaitEqualStates();
      node.crash();
      node.loseFolder();
      copy(copy, folder.resolve(node.id));
      assertThatThrownBy(node::start).hasMessageContaining("old copy");
      trio.submit("the others go on");
    }
  }

  @Test
  @Tag("slow")
  void a_node_that_ends_while_it_joins_begins_anew_with_or_without_its_folder() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      trio.submit("before");
      Trio.Node leader = trio.awaitLeader();
      Trio.Node lost = other(trio, leader);
      for (int round = 0; round < 4; round++) {
        lost.crash();
        if (round % 2 == 0) {
          lost.loseFolder();
        }
        lost.start(); // open, and perhaps not yet taken in
      }
      awaitMember(trio, lost);
      trio.submit("after");
      trio.awaitEqualStates();

      Trio.Node third = third(trio, leader, lost);
      third.crash();
      trio.submit("by the vote of the new one");
      third.start();
      trio.awaitEqualStates();
    }
  }

  @Test
  void logs_open_for_the_first_time_when_all_three_are_there() throws Exception {
    try (Trio trio = Trio.localDown(folder, UnaryOperator.identity())) {
      List<Trio.Node> nodes = List.copyOf(trio.nodes.values());
      nodes.get(0).begin();
      nodes.get(1).begin();
      trio.assertStayClosed(nodes.subList(0, 2));
      nodes.get(2).begin();
      for (Trio.Node node : nodes) {
        node.finish();
      }
      trio.submit("first");
      trio.awaitEqualStates();
    }
  }

  @Test
  @Tag("slow")
  void five_open_their_logs_when_all_are_there_and_one_that_is_lost_votes_again() throws Exception {
    List<Voter> voters =
        Stream.of("n1", "n2", "n3", "n4", "n5").map(id -> new Voter(id, true)).toList();
    try (Trio trio = Trio.localDown(folder, voters)) {
      List<Trio.Node> nodes = List.copyOf(trio.nodes.values());
      for (Trio.Node node : nodes.subList(0, 4)) {
        node.begin();
      }
      trio.assertStayClosed(nodes.subList(0, 4));
      nodes.get(4).begin();
      for (Trio.Node node : nodes) {
        node.finish();
      }
      trio.submit("of five");
      trio.awaitEqualStates();

      comesBackEmpty(trio, nodes.get(0));
      nodes.get(1).crash();
      nodes.get(2).crash();
      trio.submit("of the three others, one of them new");
      nodes.get(1).start();
      nodes.get(2).start();
      trio.awaitEqualStates();
    }
  }

  @Test
  @Tag("slow")
  void a_node_that_lost_its_vote_to_a_full_disk_is_taken_in_anew() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      trio.submit("before");
      Trio.Node lost = other(trio, trio.awaitLeader());
      String before = incarnation(lost);
      lost.crash();
      Path log = folder.resolve(lost.id + "/raft/" + trio.config(lost.id).groupId());
      Files.write(log.resolve("current/raft-meta"), new byte[0]);
      lost.start();
      awaitMember(trio, lost);
      assertThat(incarnation(lost)).isNotEqualTo(before);
      trio.submit("after");
      trio.awaitEqualStates();
    }
  }

  /** Both wait for a leader, which the third one cannot be without them. */
  @Test
  @Tag("long")
  void two_that_lost_their_votes_to_full_disks_go_on_with_their_logs() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      trio.submit("before");
      trio.awaitEqualStates();
      Map<String, String> incarnations = new HashMap<>();
      for (Trio.Node node : trio.running()) {
        incarnations.put(node.id, incarnation(node));
        node.crash();
      }
      for (String lost : List.of("n1", "n3")) {
        Path log = folder.resolve(lost + "/raft/" + trio.config(lost).groupId());
        Files.write(log.resolve("current/raft-meta"), new byte[0]);
      }
      trio.startAll();
      trio.submit("after");
      trio.awaitEqualStates();
      for (Trio.Node node : trio.running()) {
        assertThat(node.machine.entries()).contains("before", "after");
        assertThat(incarnation(node)).isEqualTo(incarnations.get(node.id));
      }
    }
  }

  @Test
  @Tag("long")
  void a_node_whose_log_is_damaged_is_taken_in_anew() throws Exception {
    try (Trio trio = Trio.steady(folder, LostFolderIT::keepsItsLog)) {
      trio.submit("before");
      trio.awaitEqualStates();
      Trio.Node lost = other(trio, trio.awaitLeader());
      String before = incarnation(lost);
      lost.crash();
      flipABit(lost);
      lost.start();
      awaitMember(trio, lost);
      assertThat(incarnation(lost)).isNotEqualTo(before);
      trio.submit("after");
      trio.awaitEqualStates();
      assertThat(lost.machine.entries()).contains("before", "after");
    }
  }

  @Test
  void nodes_whose_logs_are_all_damaged_begin_nothing_and_keep_them() throws Exception {
    try (Trio trio = Trio.steady(folder, LostFolderIT::keepsItsLog)) {
      trio.submit("kept");
      trio.awaitEqualStates();
      for (Trio.Node node : trio.running()) {
        node.crash();
        flipABit(node);
      }
      byte[] damaged = Files.readAllBytes(logFile(trio.nodes.get("n1")));
      for (Trio.Node node : trio.nodes.values()) {
        node.begin();
      }
      trio.assertStayClosed(trio.nodes.values());
      assertThat(logFile(trio.nodes.get("n1"))).hasBinaryContent(damaged);
    }
  }

  @Test
  void a_power_cut_that_tears_the_last_entry_of_all_logs_loses_nothing() throws Exception {
    try (Trio trio = Trio.steady(folder, LostFolderIT::keepsItsLog)) {
      trio.submit("kept");
      trio.awaitEqualStates();
      for (Trio.Node node : trio.running()) {
        node.crash();
        byte[] torn = new byte[4_096];
        Arrays.fill(torn, 0, 600, (byte) 1);
        torn[0] = (byte) 0xD0; // 2,000 bytes, says the length
        torn[1] = 0x0F;
        Files.write(logFile(node), torn, StandardOpenOption.APPEND);
      }
      trio.startAll();
      trio.submit("after");
      trio.awaitEqualStates();
      assertThat(trio.nodes.get("n1").machine.entries()).contains("kept", "after");
    }
  }

  private static RaftConfig keepsItsLog(RaftConfig config) {
    return config.withSnapshots(new RaftConfig.Snapshots(Long.MAX_VALUE, Long.MAX_VALUE, false));
  }

  private Path logFile(Trio.Node node) throws Exception {
    try (var files = Files.walk(folder.resolve(node.id))) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
          .findFirst()
          .orElseThrow();
    }
  }

  /** In the last entry, which somebody was told of. */
  private void flipABit(Trio.Node node) throws Exception {
    byte[] log = Files.readAllBytes(logFile(node));
    log[log.length - 10] ^= 4;
    Files.write(logFile(node), log);
  }

  @Test
  void nodes_that_name_other_voters_begin_nothing() throws Exception {
    UnaryOperator<RaftConfig> wrong =
        config ->
            config.nodeId().equals("n3")
                ? new RaftConfig(
                    config.nodeId(),
                    config.clusterId(),
                    Stream.concat(config.voters().stream(), Stream.of(new Voter("n4", true)))
                        .toList(),
                    config.folder(),
                    config.submitTimeout(),
                    config.election(),
                    config.snapshots(),
                    config.queue(),
                    config.rpc())
                : config;
    try (Trio trio = Trio.localDown(folder, wrong)) {
      List<Trio.Node> nodes = List.copyOf(trio.nodes.values());
      for (Trio.Node node : nodes) {
        node.begin();
      }
      trio.assertStayClosed(nodes);
    }
  }

  @Test
  void two_nodes_that_lost_their_folders_and_know_of_no_others_begin_nothing() throws Exception {
    List<Voter> voters = List.of(new Voter("n1", true), new Voter("n2", true));
    try (Trio trio = Trio.localDown(folder, voters)) {
      List<Trio.Node> nodes = List.copyOf(trio.nodes.values());
      for (Trio.Node node : nodes) {
        node.begin();
      }
      trio.assertStayClosed(nodes);
    }
  }

  private void comesBackEmpty(Trio trio, Trio.Node lost) throws Exception {
    lost.crash();
    lost.loseFolder();
    lost.start();
    awaitMember(trio, lost);
  }

  private void awaitMember(Trio trio, Trio.Node node) throws Exception {
    Path file = folder.resolve(node.id + "/raft/incarnation");
    trio.await(
        "taken in anew",
        () -> {
          try {
            return Files.readString(file).contains("MEMBER");
          } catch (IOException e) {
            return false;
          }
        });
    // The change is committed by a majority, which need not include the node itself.
    trio.await("a voter in its own log", () -> node.log.admin().hasVoter(node.id));
  }

  private String incarnation(Trio.Node node) throws Exception {
    String id = Files.readString(folder.resolve(node.id + "/raft/incarnation")).split(" ", -1)[0];
    return UUID.fromString(id).toString();
  }

  private static Trio.Node other(Trio trio, Trio.Node node) {
    return trio.running().stream().filter(other -> other != node).findFirst().orElseThrow();
  }

  private static Trio.Node third(Trio trio, Trio.Node one, Trio.Node two) {
    return trio.nodes.values().stream()
        .filter(node -> node != one && node != two)
        .findFirst()
        .orElseThrow();
  }

  private static void copy(Path from, Path to) throws Exception {
    try (var files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
