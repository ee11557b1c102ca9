package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleFirstEntryIT {
  @TempDir Path folder;

  @Test
  @Tag("long")
  void heartbeatsDoNotCommitTheUnreplicatedEntryOfTheFirstLeader() throws Exception {
    try (Trio trio = Trio.localDown(folder, UnaryOperator.identity())) {
      trio.faults.starve("n1", "n2", "n3");
      trio.startAll();
      var elected = new CompletableFuture<Trio.Node>();
      trio.await("a first leader", () -> trio.leader().map(elected::complete).isPresent());
      Trio.Node first = elected.join();
      trio.faults.isolate(first.id, trio.ids.stream().filter(id -> !id.equals(first.id)).toList());
      trio.faults.starve(first.id);
      trio.awaitLeaderOtherThan(first.id);

      trio.faults.reconnect();
      trio.await(
          "a heartbeat", () -> !Set.of("", first.id).contains(first.log.status().leaderId()));
      int before = trio.faults.heartbeats();
      trio.await("further heartbeats", () -> trio.faults.heartbeats() > before + 4);

      assertThat(first.log.status().commitIndex()).isEqualTo(-1);
      trio.faults.heal();
      trio.submit("a");
      trio.awaitEqualStates();
    }
  }
}
