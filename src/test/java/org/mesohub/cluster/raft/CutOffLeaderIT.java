package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.node.coordination.LeaderTracker;

/** Puts that change nothing, as far as a leader can tell that the others may have replaced. */
class CutOffLeaderIT {
  private static final Row FIFTY = new Row("A", 0, 50);

  @TempDir Path folder;

  private static void confirm(Trio.Node leader) {
    try {
      Trio.await(leader.log.barrier());
    } catch (LogException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Long timeouts keep the leader in office, as Ratis does while it takes in a member. */
  @Test
  @Tag("long")
  void heartbeatsOfALeaderWithoutAMajorityProveNoFreshness() throws Exception {
    Duration bound = Duration.ofSeconds(5);
    try (Trio trio = Trio.steady(folder, 5)) {
      Trio.Node leader = trio.awaitLeader();
      trio.submit("a");
      Trio.Node follower =
          trio.running().stream().filter(node -> node != leader).findFirst().orElseThrow();
      try (var tracker = new LeaderTracker(follower.vertx, follower.membership, follower.log)) {
        trio.await("a fresh follower", () -> tracker.within(bound));
        List<String> majority =
            trio.ids.stream()
                .filter(id -> !id.equals(leader.id) && !id.equals(follower.id))
                .toList();
        trio.faults.isolate(leader.id, majority);
        trio.faults.isolate(follower.id, majority);
        Thread.sleep(bound.toMillis() + 1_000);
        assertThat(tracker.within(bound)).isFalse();
      }
    }
  }

  @Test
  @Tag("long")
  void acknowledgesPutsThatEqualWhatItHasOnlyWhileOthersConfirmIt() throws Exception {
    try (Trio trio = Trio.steady(folder);
        var world = new IngestWorld()) {
      Trio.Node leader = trio.awaitLeader();
      world.put(FIFTY);
      world.meanwhile(() -> confirm(leader));
      assertThat(world.put(FIFTY).unchanged()).isOne();

      trio.faults.isolate(
          leader.id, trio.ids.stream().filter(id -> !id.equals(leader.id)).toList());
      world.meanwhile(() -> confirm(leader));
      assertThatThrownBy(() -> world.put(FIFTY)).hasCauseInstanceOf(LogException.class);
    }
  }
}
