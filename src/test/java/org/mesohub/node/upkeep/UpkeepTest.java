package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.Space;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Manifest;

class UpkeepTest {
  private static final int MINUTES = 24 * 60;

  /** Chunks that are removed in three steps. */
  private static final int GARBAGE = 300;

  /** Nearly as many as go in one step. */
  private static final int WANTED = 100;

  private static Upkeep upkeep(IngestWorld world, BooleanSupplier objects) {
    return upkeep(world, objects, new Rests(() -> false));
  }

  private static Upkeep upkeep(IngestWorld world, BooleanSupplier objects, Rests rests) {
    return upkeep(world, objects, rests, Duration.ZERO);
  }

  private static Upkeep upkeep(
      IngestWorld world, BooleanSupplier objects, Rests rests, Duration idle) {
    return new Upkeep(
        world.catalogue,
        world.engine,
        world.chunks,
        world,
        world.leases,
        world.pins,
        ClusterView.alone(world.pins, Space.UNLIMITED),
        world.committer,
        rests,
        1 << 28,
        new Upkeep.Settings(true, idle, null, null),
        objects,
        () -> 0);
  }

  private static List<RunRef> runs(IngestWorld world, Day day) {
    return world.catalogue.state().days().get(day).runs();
  }

  @Test
  void what_fails_for_objects_holds_up_no_compaction() throws Exception {
    try (var world = new IngestWorld();
        var upkeep =
            upkeep(
                world,
                () -> {
                  throw new IllegalStateException("no room for an index");
                })) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));
      Day day = world.catalogue.state().days().firstKey();
      assertThat(runs(world, day)).hasSize(2);

      upkeep.look();

      assertThat(runs(world, day)).hasSize(1);
      assertThat(upkeep.counters().failures().sum()).isOne();
    }
  }

  @Test
  void a_node_is_not_idle_during_a_large_put() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false)) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));
      Day day = world.catalogue.state().days().firstKey();

      upkeep.deferTo(() -> true);
      upkeep.look();
      assertThat(runs(world, day)).hasSize(2);

      upkeep.deferTo(() -> false);
      upkeep.look();
      assertThat(runs(world, day)).hasSize(1);
    }
  }

  @Test
  void compaction_rests_and_is_done_all_the_same_while_clients_wait_all_the_time()
      throws Exception {
    var rested = new AtomicInteger();
    var rests = new Rests(() -> true, millis -> rested.incrementAndGet());
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false, rests)) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));
      Day day = world.catalogue.state().days().firstKey();

      upkeep.look();

      assertThat(runs(world, day)).hasSize(1);
      assertThat(rested).hasPositiveValue();
    }
  }

  @Test
  void compaction_does_not_rest_on_a_day_that_has_got_far_ahead_of_it() throws Exception {
    var rested = new AtomicInteger();
    var rests = new Rests(() -> true, millis -> rested.incrementAndGet());
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false, rests)) {
      for (int minute = 0; minute < 200; minute++) {
        world.commitElsewhere(new Row("A", minute, 1));
      }
      Day day = world.catalogue.state().days().firstKey();

      upkeep.look();

      assertThat(runs(world, day)).hasSize(1);
      assertThat(rested).hasValue(0);
    }
  }

  @Test
  void compaction_does_not_rest_while_puts_to_another_day_get_far_ahead_of_it() throws Exception {
    var rested = new AtomicInteger();
    var world = new IngestWorld();
    var rests =
        new Rests(
            () -> true,
            millis -> {
              // Too few for a minor compaction, and just too many with those that were there.
              for (int more = rested.incrementAndGet() == 1 ? 0 : 5; more < 5; more++) {
                world.commitElsewhere(new Row("B", 1_440, more));
              }
            });
    try (world;
        var upkeep = upkeep(world, () -> false, rests)) {
      var many = new Row[70_000];
      for (int value = 0; value < 2; value++) {
        int own = value;
        Arrays.setAll(many, i -> new Row("S" + i / 100, i % 100, own));
        world.commitElsewhere(many);
      }
      for (int value = 0; value < ChunkLimits.FAN_IN_MAX; value++) {
        world.commitElsewhere(new Row("A", 1_440, value));
      }

      upkeep.look();

      assertThat(runs(world, world.catalogue.state().days().firstKey())).hasSize(1);
      assertThat(rested).hasValue(1);
    }
  }

  @Test
  void compaction_ends_after_the_batch_in_which_the_node_is_told_to() throws Exception {
    var batches = new AtomicInteger();
    var rests =
        new Rests(() -> {
          if (batches.incrementAndGet() == 1) {
            Thread.currentThread().interrupt();
          }
          return false;
        });
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false, rests)) {
      var many = new Row[20_000];
      for (int value = 0; value < 2; value++) {
        int own = value;
        Arrays.setAll(many, i -> new Row("S" + i / 100, i % 100, own));
        world.commitElsewhere(many);
      }
      Day day = world.catalogue.state().days().firstKey();

      upkeep.look();

      assertThat(Thread.interrupted()).isTrue();
      assertThat(batches).hasValue(1);
      assertThat(runs(world, day)).hasSize(2);
      upkeep.look();
      assertThat(runs(world, day)).hasSize(1);
    }
  }

  @Test
  void what_compaction_has_replaced_is_not_kept_for_readers() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false)) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));
      List<ChunkId> replaced =
          runs(world, world.catalogue.state().days().firstKey()).stream()
              .map(run -> ((RunRef.Body.Inline) run.body()).id())
              .toList();

      upkeep.look();

      assertThat(world.forgotten).containsExactlyInAnyOrderElementsOf(replaced);
    }
  }

  @Test
  void corrections_that_come_amid_a_compaction_are_joined_amid_it_and_still_win() throws Exception {
    int puts = 100;
    var world = new IngestWorld();
    var first = new AtomicBoolean(true);
    var rests =
        new Rests(
            () -> first.getAndSet(false),
            millis -> {
              for (int value = 1; value <= puts; value++) {
                world.commitElsewhere(new Row("A", 0, value), new Row("B", value, value));
              }
            });
    try (world;
        var upkeep = upkeep(world, () -> false, rests)) {
      world.put(new Row("A", 0, -1));
      world.put(new Row("A", 1, -1));
      Day day = world.catalogue.state().days().firstKey();

      upkeep.look();

      assertThat(runs(world, day)).as("the old rows, and the new ones").hasSize(2);
      var expected = new ArrayList<>(List.of(new Row("A", 0, puts), new Row("A", 1, -1)));
      for (int value = 1; value <= puts; value++) {
        expected.add(new Row("B", value, value));
      }
      assertThat(world.put(expected.toArray(Row[]::new)).unchanged()).isEqualTo(expected.size());
    }
  }

  @Test
  void a_minor_compaction_does_not_rest() throws Exception {
    // Enough for a minor compaction, too few to count as a backlog.
    assertThat(restsOfACompactionBeside(40)).isEqualTo(restsOfACompactionBeside(0));
  }

  private static int restsOfACompactionBeside(int puts) throws Exception {
    var rested = new AtomicInteger();
    var world = new IngestWorld();
    var rests =
        new Rests(
            () -> true,
            millis -> {
              for (int value = rested.incrementAndGet() == 1 ? 0 : puts; value < puts; value++) {
                world.commitElsewhere(new Row("B", value, value));
              }
            });
    try (world;
        var upkeep = upkeep(world, () -> false, rests)) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));

      upkeep.look();

      assertThat(runs(world, world.catalogue.state().days().firstKey())).hasSize(puts == 0 ? 1 : 2);
      return rested.get();
    }
  }

  @Test
  @Tag("long")
  void a_node_that_is_never_idle_removes_what_compaction_has_replaced() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false, new Rests(() -> false), Duration.ofDays(1))) {
      var random = new Random(1);
      for (int minute = 0; minute < 50; minute++) {
        var rows = new Row[18_000]; // more bytes than go into the log
        for (int station = 0; station < rows.length; station++) {
          rows[station] = new Row("S" + station, minute, random.nextInt());
        }
        world.put(rows);
      }
      Set<ChunkId> before = Set.copyOf(world.stored.keySet());

      upkeep.look();

      Inventory named = Inventory.of(world.catalogue.state(), world.chunks);
      assertThat(before).as("replaced").anyMatch(id -> !named.refersTo(id));
      assertThat(world.stored.keySet()).allMatch(named::refersTo);
    }
  }

  @Test
  void removals_rest_and_those_come_first_that_a_put_waits_for() throws Exception {
    var world = new IngestWorld();
    List<Integer> left = new ArrayList<>();
    List<ChunkId> wanted = new ArrayList<>();
    var rests =
        new Rests(
            () -> true,
            millis -> {
              Set<ChunkId> condemned = world.catalogue.state().condemned();
              left.add(condemned.size());
              assertThat(wanted).noneMatch(condemned::contains);
              condemned.stream().limit(WANTED).forEach(wanted::add);
              wanted.forEach(world.leases::hold);
            });
    try (world;
        var upkeep = upkeep(world, () -> false, rests)) {
      storeGarbage(world);

      upkeep.compactNow().get(1, TimeUnit.MINUTES);

      assertThat(left).containsExactly(GARBAGE - 128, GARBAGE - 256);
      assertThat(world.stored).isEmpty();
    }
  }

  private static void storeGarbage(IngestWorld world) {
    for (int i = 0; i < GARBAGE; i++) {
      byte[] bytes = {(byte) i, (byte) (i >> 8)};
      world.stored.put(ChunkId.of(bytes), bytes);
    }
  }

  @Test
  void a_slow_sweep_does_not_delay_compaction_of_new_puts() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false)) {
      world.put(new Row("A", 0, 1));
      world.put(new Row("A", 1, 1));
      Day day = world.catalogue.state().days().firstKey();
      storeGarbage(world);
      Promise<Void> slowDelete = Promise.promise();
      world.deleting =
          () -> {
            world.deleting = Future::succeededFuture;
            world.commitElsewhere(new Row("A", 2, 1));
            return slowDelete.future();
          };

      upkeep.look();
      assertThat(runs(world, day)).hasSize(2);
      upkeep.look();

      assertThat(runs(world, day)).hasSize(1);
      assertThat(world.catalogue.state().condemned()).hasSize(GARBAGE);

      slowDelete.complete();
      upkeep.look();

      Inventory named = Inventory.of(world.catalogue.state(), world.chunks);
      assertThat(world.stored.keySet()).isNotEmpty().allMatch(named::refersTo);
      assertThat(world.catalogue.state().condemned()).isEmpty();
      assertThat(upkeep.counters().collected().sum()).isGreaterThan(GARBAGE);
      assertThat(upkeep.counters().failures().sum()).isZero();
    }
  }

  @Test
  void a_sweep_that_failed_in_the_background_does_not_fail_the_next_compact() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false)) {
      world.put(new Row("A", 0, 1));
      storeGarbage(world);
      Promise<Void> slowDelete = Promise.promise();
      world.deleting =
          () -> {
            world.deleting = Future::succeededFuture;
            world.commitElsewhere(new Row("A", 1, 1));
            return slowDelete.future();
          };
      upkeep.look();
      slowDelete.fail(new IllegalStateException("the store is down"));

      upkeep.compactNow().get(1, TimeUnit.MINUTES);

      Inventory named = Inventory.of(world.catalogue.state(), world.chunks);
      assertThat(world.stored.keySet()).allMatch(named::refersTo);
      assertThat(upkeep.counters().failures().sum()).isOne();
    }
  }

  @Test
  void a_failed_sweep_is_counted_and_retried() throws Exception {
    try (var world = new IngestWorld();
        var upkeep = upkeep(world, () -> false)) {
      world.put(new Row("A", 0, 1));
      storeGarbage(world);
      world.deleting = () -> Future.failedFuture(new IllegalStateException("the store is down"));

      upkeep.look();

      assertThat(upkeep.counters().failures().sum()).isOne();
      assertThat(world.catalogue.state().condemned()).hasSize(GARBAGE);

      world.deleting = Future::succeededFuture;
      upkeep.look();

      assertThat(world.catalogue.state().condemned()).isEmpty();
      assertThat(upkeep.counters().collected().sum()).isEqualTo(GARBAGE);
    }
  }

  @Test
  void a_chunk_or_manifest_that_is_lost_holds_up_the_compaction_of_its_own_day_alone()
      throws Exception {
    for (boolean manifest : new boolean[] {false, true}) {
      try (var world = new IngestWorld();
          var upkeep = upkeep(world, () -> false)) {
        world.put(new Row("A", 0, 1));
        world.put(new Row("A", 1, 1));
        upkeep.look();
        Day first = world.catalogue.state().days().firstKey();
        world.put(new Row("A", 2, 1));
        world.put(new Row("A", MINUTES, 1));
        world.put(new Row("A", MINUTES + 1, 1));
        ChunkId named = ((RunRef.Body.Stored) runs(world, first).get(0).body()).manifest();
        ChunkId chunk = Manifest.decode(world.stored.get(named)).runs().get(0).get(0).id();
        world.stored.put(manifest ? named : chunk, new byte[] {1});

        upkeep.look();

        assertThat(runs(world, first)).as("manifest %s", manifest).hasSize(2);
        assertThat(runs(world, new Day(first.epochDay() + 1)))
            .as("manifest %s", manifest)
            .hasSize(1);
      }
    }
  }
}
