package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.bus.BusWatchdog.PeerState;

/** The log of three voters, each with a clustered Vert.x of its own, with certificates. */
@Tag("long")
class ClusteredBusIT {
  @TempDir Path folder;

  @Test
  void theLogGoesOnWhenANodeDiesAndEvenWithoutHazelcast() throws Exception {
    try (Trio trio = Trio.clustered(folder)) {
      Trio.Node first = trio.awaitLeader();
      trio.submit("a");
      trio.submit("b".repeat(1 << 20)); // travels in pieces
      trio.awaitEqualStates();
      trio.await("peers up", () -> first.watchdog.peers().stream().allMatch(PeerState::up));

      first.crash();
      Trio.Node second = trio.awaitLeaderOtherThan(first.id);
      trio.submit("c");
      trio.await("silence seen", () -> !peer(second, first.id).up());
      first.start();
      trio.awaitEqualStates();
      trio.await("peer up again", () -> peer(second, first.id).up());

      for (HazelcastInstance instance : Hazelcast.getAllHazelcastInstances()) {
        instance.getLifecycleService().terminate();
      }
      trio.submit("d");
      Trio.Node leader = trio.awaitLeader();
      leader.log.admin().handOver(List.of(Set.of())).get();
      trio.submit("e");
      trio.awaitEqualStates();
      assertThat(trio.awaitLeader().machine.entries()).contains("a", "c", "d", "e");
    }
  }

  /** Silence alone would not end this test in time. */
  @Test
  void aLeaderWhoseProcessEndsHasASuccessorWithoutSilenceBeingWaitedFor() throws Exception {
    var patient = new RaftConfig.Election(Duration.ofMinutes(20), Duration.ofMinutes(40));
    try (Trio trio = Trio.clustered(folder, patient)) {
      Trio.Node leader = trio.awaitLeader();
      long term = leader.log.status().term();
      trio.submit("a");
      for (Trio.Node follower : trio.running()) {
        if (follower != leader) {
          trio.await(
              "a lifeline to the known leader",
              () ->
                  follower.log.status().leaderId().equals(leader.id)
                      && hasLifeline(follower, leader.id));
        }
      }
      leader.crash();
      Trio.Node next = trio.awaitLeaderOtherThan(leader.id);
      assertThat(next.log.status().term()).isEqualTo(term + 1);
      assertThat(next.machine.entries()).containsExactly("a");
    }
  }

  private static boolean hasLifeline(Trio.Node node, String id) {
    synchronized (node.lifelines) {
      return assertThat(node.lifelines)
          .extracting("open", InstanceOfAssertFactories.MAP)
          .actual()
          .containsKey(id);
    }
  }

  private static PeerState peer(Trio.Node node, String id) {
    return node.watchdog.peers().stream().filter(p -> p.id().equals(id)).findFirst().orElseThrow();
  }
}
