package org.mesohub.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.cluster.replication.ChunkCluster.blobs;
import static org.mesohub.cluster.replication.ChunkCluster.eventually;
import static org.mesohub.cluster.replication.ChunkCluster.ids;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.replication.ChunkCluster.Node;
import org.mesohub.cluster.replication.Repair.Progress;
import org.mesohub.storage.placement.Placement;
import org.mesohub.storage.placement.Roster;
import org.mesohub.storage.placement.Throttle;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/** What background work brings back. */
class RepairIT {
  private static final ReplicationLimits TWO_COPIES =
      new ReplicationLimits(2, 50_000, 55_000, 30_000, 300, 200, 8 << 20);
  private static final ReplicationLimits THREE_COPIES =
      new ReplicationLimits(3, 50_000, 55_000, 30_000, 300, 200, 8 << 20);
  private static final Repair.Settings SETTINGS =
      new Repair.Settings(Duration.ofMinutes(10), 1L << 40);

  @TempDir Path folder;

  @Test
  void aMemberThatIsBackGetsWhatItMissed() throws Exception {
    try (var cluster = new ChunkCluster(3, folder, THREE_COPIES)) {
      Node leader = cluster.nodes.get(0);
      Node away = cluster.nodes.get(1);
      List<Blob> before = blobs(1, 20, 3_000);
      await(leader.store.put(before));
      leader.awaitCopies();
      away.down();
      List<Blob> missed = blobs(2, 30, 3_000);
      await(leader.store.put(missed));
      var named = new HashSet<>(ids(before));
      named.addAll(ids(missed));
      named.remove(missed.get(0).id()); // garbage: nobody brings it
      var repair = new Repair(leader.store, SETTINGS);
      Progress without = repair.run(Set::of, () -> named);
      assertThat(without.copied()).isZero();
      assertThat(without.lacking()).as("two copies of each instead of three").isEqualTo(49);
      assertThat(repair.incomplete()).hasSize(1);

      away.up();
      eventually("an answer of it", () -> repair.run(Set::of, () -> named).missing() > 0);
      for (Blob blob : missed.subList(1, 30)) {
        assertThat(away.isWhole(blob)).isTrue();
      }
      assertThat(away.has(missed.get(0).id())).isFalse();
      assertThat(repair.run(Set::of, () -> named)).isEqualTo(new Progress(49, 0, 0, 0, 0, 0));
      assertThat(repair.lacking()).isZero();
      assertThat(repair.incomplete()).isEmpty();
    }
  }

  @Test
  void copyingKeepsToItsRateAndSlowsDownForClients() throws Exception {
    try (var cluster = new ChunkCluster(2, folder, TWO_COPIES)) {
      Node leader = cluster.nodes.get(0);
      assertThat(millisToCopyOneMib(leader, 1, 128, false)).isEqualTo(1_000 / 128);
      assertThat(millisToCopyOneMib(leader, 2, 128, true)).isEqualTo(1_000 / 16);
      assertThat(millisToCopyOneMib(leader, 3, 2, true)).isEqualTo(1_000 / 2);
    }
  }

  /** By a clock that only the throttles advance. */
  private static long millisToCopyOneMib(Node from, int seed, long mibPerSecond, boolean clients)
      throws Exception {
    List<Blob> blobs = blobs(seed, 128, 8 << 10);
    await(from.database.put(blobs));
    var clock = new AtomicLong();
    var repair =
        new Repair(
            from.store,
            new Repair.Settings(SETTINGS.patience(), mibPerSecond << 20),
            clock::get,
            rate -> new Throttle(rate, clock::get, clock::addAndGet));
    repair.yieldTo(() -> clients);
    assertThat(repair.run(Set::of, () -> Set.copyOf(ids(blobs))).copied()).isEqualTo(128);
    return clock.get() / 1_000_000;
  }

  @Test
  void whatBelongsToAMemberThatIsGoneForLongGoesToTheNext() throws Exception {
    try (var cluster = new ChunkCluster(3, folder, TWO_COPIES)) {
      Node leader = cluster.nodes.get(0);
      Node gone = cluster.nodes.get(2);
      List<Blob> blobs = blobs(1, 40, 3_000);
      await(leader.store.put(blobs));
      var clock = new AtomicLong(7);
      var repair = new Repair(leader.store, SETTINGS, clock::get);
      var named = new HashSet<>(ids(blobs));
      assertThat(repair.run(Set::of, () -> named)).isEqualTo(new Progress(40, 0, 0, 0, 0, 0));
      gone.down();
      assertThat(repair.run(Set::of, () -> named).missing()).isZero();
      clock.addAndGet(TimeUnit.MINUTES.toNanos(9));
      assertThat(repair.run(Set::of, () -> named).missing()).isZero();

      clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
      Progress moved = repair.run(Set::of, () -> named);
      assertThat(moved.copied()).isEqualTo(moved.missing()).isPositive();
      assertThat(moved.lacking()).isZero();
      for (Blob blob : blobs) {
        assertThat(leader.isWhole(blob)).isTrue();
        assertThat(cluster.nodes.get(1).isWhole(blob)).isTrue();
      }
    }
  }

  @Test
  void withTwoOfFiveDownPutsGoToTheOthersAndMoveWhenTheyAreBack() throws Exception {
    try (var cluster = new ChunkCluster(5, folder, THREE_COPIES)) {
      Node leader = cluster.nodes.get(0);
      List<Node> away = cluster.nodes.subList(3, 5);
      for (Node node : away) {
        node.down();
      }
      List<Blob> blobs = blobs(1, 60, 3_000);
      assertThat(failure(leader.store.put(blobs)))
          .as("before it is known who is away")
          .hasMessageContaining("n4")
          .hasMessageContaining("n5");
      leader.lookAround();
      eventually("a put", () -> await(leader.store.put(blobs).map(true).otherwise(false)));
      assertThat(await(leader.store.present(ids(blobs)))).hasSize(60);
      await(leader.store.inReserve().put(blobs(2, 60, 3_000)));

      for (Node node : away) {
        node.up();
      }
      var named = new HashSet<>(ids(blobs));
      var repair = new Repair(leader.store, SETTINGS);
      eventually("a copy on every member", () -> repair.run(Set::of, () -> named).isWhole());
      eventually(
          "each copy to be where it belongs",
          () -> {
            boolean there = true;
            for (Node node : cluster.nodes) {
              new Surplus(node.store, node.local, Future::succeededFuture).remove();
              List<ChunkId> own =
                  ids(blobs.stream().filter(blob -> belongsTo(node, blob, 3)).toList());
              there &= await(node.database.present(ids(blobs))).equals(Set.copyOf(own));
            }
            return there;
          });
    }
  }

  @Test
  void whatAPutInProgressHasOnMembersThatLeaveIsBroughtToOthers() throws Exception {
    try (var cluster = new ChunkCluster(4, folder, TWO_COPIES)) {
      Node leader = cluster.nodes.get(0);
      List<Blob> stored = blobs(1, 5, 3_000);
      for (Node leaving : cluster.nodes.subList(2, 4)) {
        await(leaving.database.put(stored));
      }
      var leased = new HashSet<>(ids(stored));
      leased.add(blobs(2, 1, 100).get(0).id()); // on its way: no member has it yet
      var roster = Roster.first(leader.membership.now().all()).leaving("n3").leaving("n4");
      leader.membership.agreed(roster);

      Progress round = new Repair(leader.store, SETTINGS).run(() -> leased, Set::of);

      assertThat(round).isEqualTo(new Progress(6, 10, 10, 0, 0, 0));
      assertThat(round.isWhole()).isTrue();
      for (Blob blob : stored) {
        assertThat(leader.isWhole(blob)).isTrue();
        assertThat(cluster.nodes.get(1).isWhole(blob)).isTrue();
      }
    }
  }

  @Test
  void aRoundWaitsForPutsThatChoseTheirMembersBefore() {
    var puts = new InFlightOperations();
    Promise<String> before = Promise.promise();
    assertThat(puts.track(before::future).isComplete()).isFalse();
    Future<Void> settled = puts.settled();
    Promise<String> after = Promise.promise();
    Future<String> later = puts.track(after::future);
    assertThat(settled.isComplete()).isFalse();
    before.fail("no room");
    assertThat(settled.succeeded()).isTrue();
    assertThat(later.isComplete()).isFalse();
  }

  @Test
  void copiesThatOthersKeepGoWhenThoseHaveThemAll() throws Exception {
    try (var cluster = new ChunkCluster(4, folder, TWO_COPIES)) {
      Node node = cluster.nodes.get(0);
      List<Blob> blobs = onEveryNode(cluster);
      Blob onlyHere =
          blobs(2, 100, 700).stream().filter(blob -> !belongsTo(node, blob)).findFirst().get();
      await(node.database.put(List.of(onlyHere)));
      var surplus =
          new Surplus(node.store, node.local, () -> io.vertx.core.Future.succeededFuture());
      Node silent = cluster.nodes.get(3);
      silent.down();
      surplus.remove();
      for (Blob blob : blobs) {
        boolean kept = belongsTo(node, blob) || belongsTo(silent, blob);
        assertThat(node.has(blob.id())).isEqualTo(kept);
      }

      silent.up();
      eventually(
          "all of its surplus to go",
          () -> {
            surplus.remove();
            return surplus.removed() == blobs.stream().filter(b -> !belongsTo(node, b)).count();
          });
      for (Blob blob : blobs) {
        assertThat(node.has(blob.id())).isEqualTo(belongsTo(node, blob));
      }
      assertThat(node.isWhole(onlyHere)).isTrue();
    }
  }

  @Test
  void aNodeCountsOnNobodyWhoLeavesWhileItRemovesCopies() throws Exception {
    try (var cluster = new ChunkCluster(4, folder, TWO_COPIES)) {
      Node node = cluster.nodes.get(0);
      List<Blob> blobs = onEveryNode(cluster);
      List<ChunkId> before = ids(blobs.stream().filter(blob -> !belongsTo(node, blob)).toList());
      var roster = Roster.first(node.membership.now().all()).leaving("n4");
      new Surplus(
              node.store,
              node.local,
              () -> {
                // Repair, which the leaving one waits for, must not count what is going to go.
                Future<Set<ChunkId>> told = node.local.present(before);
                node.membership.agreed(roster);
                return told.map(present -> {
                  assertThat(present).isEmpty();
                  return present;
                });
              })
          .remove();

      for (Blob blob : blobs) {
        assertThat(node.has(blob.id())).isEqualTo(belongsTo(node, blob));
      }
      assertThat(blobs).anyMatch(blob -> before.contains(blob.id()) && belongsTo(node, blob));
    }
  }

  private static List<Blob> onEveryNode(ChunkCluster cluster) throws Exception {
    List<Blob> blobs = blobs(1, 60, 3_000);
    for (Node each : cluster.nodes) {
      await(each.database.put(blobs));
    }
    return blobs;
  }

  private static boolean belongsTo(Node node, Blob blob) {
    return belongsTo(node, blob, 2);
  }

  private static boolean belongsTo(Node node, Blob blob, int copies) {
    return Placement.replicas(blob.id(), node.membership.now().staying(), copies)
        .contains(node.member);
  }

  @Test
  void aChunkThatNobodyHasIsReportedLost() throws Exception {
    try (var cluster = new ChunkCluster(3, folder, THREE_COPIES)) {
      List<Blob> blobs = blobs(1, 3, 100);
      Node leader = cluster.nodes.get(0);
      await(leader.database.put(blobs.subList(0, 1)));
      Progress progress =
          new Repair(leader.store, SETTINGS).run(Set::of, () -> Set.copyOf(ids(blobs)));
      assertThat(progress).isEqualTo(new Progress(3, 8, 2, 2, 0, 2));

      var repair = new Repair(leader.store, SETTINGS);
      repair.run(Set::of, () -> Set.copyOf(ids(blobs)));
      assertThat(repair.replicaSets()).as("lost").anyMatch(Set::isEmpty);
      var referenced = List.of(Set.copyOf(ids(blobs)), Set.<ChunkId>of()).iterator();
      repair.run(Set::of, referenced::next);
      assertThat(repair.replicaSets())
          .as("collected meanwhile")
          .isNotEmpty()
          .noneMatch(Set::isEmpty);
    }
  }

  @Test
  void scrubFindsWhatIsCorruptAndFetchesItAgain() throws Exception {
    try (var cluster = new ChunkCluster(3, folder, THREE_COPIES)) {
      Node node = cluster.nodes.get(1);
      List<Blob> blobs = new ArrayList<>(blobs(1, 300, 500));
      blobs.addAll(blobs(2, 3, 200_000));
      await(cluster.nodes.get(0).store.put(blobs));
      cluster.nodes.get(0).awaitCopies();
      Blob onlyHere = blobs(3, 1, 700).get(0);
      await(node.database.put(List.of(onlyHere)));
      node.flipByte(blobs.get(17));
      node.flipByte(blobs.get(301));
      node.flipByte(onlyHere);

      try (var scrub = new Scrub(node.database, node.store::heal, () -> {}, 1L << 40)) {
        assertThat(round(scrub)).isEqualTo(new Scrub.Outcome(304, 299 * 500 + 2 * 200_000, 3, 2));
        assertThat(node.isWhole(blobs.get(17))).isTrue();
        assertThat(node.isWhole(blobs.get(301))).isTrue();
        assertThat(node.has(onlyHere.id())).isTrue();
        assertThat(round(scrub).corrupt()).isEqualTo(1);
        assertThat(scrub.rounds()).isEqualTo(new Scrub.Rounds(2, false, ""));
        assertThat(scrub.total()).extracting(Scrub.Outcome::corrupt).isEqualTo(4L);
      }
    }
  }

  private static Scrub.Outcome round(Scrub scrub) throws Exception {
    assertThat(scrub.begin().running()).isTrue();
    eventually("the end of the round", () -> !scrub.rounds().running());
    return scrub.outcome();
  }
}
