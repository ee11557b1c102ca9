package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.buffer.SpillRun;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutSource;
import org.mesohub.input.ingest.commit.PutTally;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RaiseFloor;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Entries;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.Withdrawals;

/** Puts that are compared beside the committing thread count as if each had been alone. */
@Tag("long")
class PutQueueTest {
  private static final Origin ORIGIN = Origin.local("s", "");
  private static final int SEEDS = Seeds.count(8, 20);
  private static final int PUTS = 40;

  private record Sent(Row[] rows, CompletableFuture<PutOutcome> outcome) {}

  @Test
  void puts_of_all_sizes_at_once_count_and_show_as_in_the_order_of_their_commits()
      throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      ExecutorService others = Executors.newFixedThreadPool(3);
      try (var world = new IngestWorld();
          var puts =
              new PutQueue(world.committer, (info, rows) -> draft(world, rows), others, PUTS)) {
        var sent = new ArrayList<Sent>();
        for (int put = 0; put < PUTS; put++) {
          Row[] rows = rows(random, put);
          ObservationBatch batch = IngestWorld.batch(rows);
          boolean small = random.nextBoolean();
          // Small puts of one source share commits, and then commits tell no order.
          sent.add(
              new Sent(
                  rows,
                  puts.put(
                      IngestWorld.info(null, "s" + put, "?"),
                      small
                          ? new PutRows.Few(batch, Withdrawals.NONE)
                          : new PutRows.Sorted(
                              Sorter.sort(batch, ORIGIN).batch(), Withdrawals.NONE))));
        }
        for (Sent one : sent) {
          one.outcome.get(60, TimeUnit.SECONDS);
        }
        check(seed, world, sent);
      } finally {
        others.shutdown();
      }
    }
  }

  private static void check(int seed, IngestWorld world, List<Sent> sent) {
    sent.sort(Comparator.comparingLong(one -> one.outcome.join().commit()));
    Map<String, Integer> values = new HashMap<>();
    for (Sent one : sent) {
      int stored = 0;
      for (Row row : one.rows) {
        stored += values.put(row.station() + "@" + row.minute(), row.value()) == null ? 1 : 0;
      }
      PutOutcome outcome = one.outcome.join();
      assertThat(new long[] {outcome.stored(), outcome.unchanged(), outcome.corrected()})
          .as("seed %d, commit %d", seed, outcome.commit())
          .isEqualTo(new long[] {stored, 0, one.rows.length - stored});
    }
    assertThat(world.state().rows()).as("seed %d", seed).isEqualTo(values.size());
    assertThat(shown(world)).as("seed %d", seed).isEqualTo(values);
  }

  @Test
  void a_draft_stays_true_until_somebody_else_stores_one_of_its_values() {
    try (var world = new IngestWorld()) {
      commit(world, new Row("A", 0, 1));
      PreparedCommit draft = draft(world, sorted(new Row("A", 0, 2), new Row("B", 5, 1)));

      commit(world, new Row("A", 1, 1), new Row("C", 5, 1));
      CatalogueState later = world.state();
      PreparedCommit current = world.drafter.rebased(draft, later, Long.MAX_VALUE);
      assertThat(current).isNotNull();
      assertThat(current.basis()).isSameAs(later);
      assertThat(current.days().get(0).getBasis()).isEqualTo(later.commit());
      assertThat(world.drafter.rebased(draft, later, 1)).isNull();

      commit(world, new Row("B", 5, 1));
      assertThat(world.drafter.rebased(draft, world.state(), Long.MAX_VALUE)).isNull();
      assertThat(world.drafter.rebased(current, world.state(), Long.MAX_VALUE)).isNull();
    }
  }

  @Test
  void a_draft_is_not_trusted_once_deletions_may_be_forgotten() throws Exception {
    try (var world = new IngestWorld()) {
      commit(world, new Row("A", 0, 1));
      PreparedCommit draft = draft(world, sorted(new Row("A", 0, 1)));
      commit(world, new Row("B", 0, 1));
      assertThat(world.drafter.rebased(draft, world.state(), Long.MAX_VALUE)).isNotNull();
      long newest = world.state().commit();
      world.catalogue.propose(
          Entry.newBuilder().setRaiseFloor(RaiseFloor.newBuilder().setCommit(newest)));
      assertThat(world.state().floor()).isEqualTo(newest);
      assertThat(world.drafter.rebased(draft, world.state(), Long.MAX_VALUE)).isNull();
    }
  }

  @Test
  void the_drafts_of_one_caller_do_not_delay_those_of_another() {
    var go = new CountDownLatch(1);
    int backlog = 2 * PutQueue.SPILLED_THREADS;
    try (var world = new IngestWorld();
        var puts =
            new PutQueue(
                world.committer,
                (info, rows) -> {
                  if (info.options().principal().equals("feed")) {
                    return draft(world, rows);
                  }
                  held(go);
                  return failed();
                },
                Runnable::run,
                backlog + 1)) {
      var blocked =
          IntStream.range(0, backlog)
              .mapToObj(i -> puts.put(of("greedy"), sorted(new Row("A", i, 1))))
              .toList();
      assertThat(puts.put(of("feed"), sorted(new Row("B", 0, 1))))
          .succeedsWithin(30, TimeUnit.SECONDS);
      assertThat(blocked).noneMatch(CompletableFuture::isDone);
      go.countDown();
      blocked.forEach(put -> assertThat(put).failsWithin(60, TimeUnit.SECONDS));
    }
  }

  private static PutInfo of(String principal) {
    return new PutInfo(
        "put",
        PutOptions.plain(principal),
        null,
        "csv",
        0,
        List.of(),
        0,
        1,
        1,
        null,
        PutFindings.NONE,
        TableReading.getDefaultInstance());
  }

  @Test
  void a_put_that_is_repeated_while_it_waits_is_drafted_again_only_if_that_failed()
      throws Exception {
    var go = new CountDownLatch(1);
    var drafted = new AtomicInteger();
    PutInfo info = IngestWorld.info(new PutOptions.Token("client", 1), "s", "?");
    try (var world = new IngestWorld();
        var puts =
            new PutQueue(
                world.committer,
                (same, rows) -> {
                  held(go);
                  return drafted.incrementAndGet() == 1 ? failed() : draft(world, rows);
                },
                Runnable::run,
                PUTS)) {
      var tries =
          IntStream.range(0, 5).mapToObj(i -> puts.put(info, sorted(new Row("A", 0, 1)))).toList();
      go.countDown();

      assertThat(tries.get(0)).failsWithin(60, TimeUnit.SECONDS);
      for (var later : tries.subList(1, tries.size())) {
        assertThat(later.get(60, TimeUnit.SECONDS).stored()).isOne();
      }
      assertThat(puts.put(info, sorted(new Row("A", 0, 1))).get(60, TimeUnit.SECONDS).stored())
          .isOne();
      assertThat(drafted).hasValue(2);
    }
  }

  @Test
  void a_put_that_is_repeated_after_its_commit_is_answered_while_the_committer_is_busy()
      throws Exception {
    var go = new CountDownLatch(1);
    PutInfo info = IngestWorld.info(new PutOptions.Token("client", 1), "s", "?");
    try (var world = new IngestWorld();
        var puts =
            new PutQueue(world.committer, (same, rows) -> draft(world, rows), Runnable::run, 1)) {
      PutOutcome first = puts.put(info, sorted(new Row("A", 0, 1))).get(60, TimeUnit.SECONDS);
      world.committer.exclusively(() -> go.await(60, TimeUnit.SECONDS));

      var again = puts.put(info, sorted(new Row("A", 0, 1)));
      assertThat(again).isCompleted();
      assertThat(again.join().commit()).isEqualTo(first.commit());
      var other =
          puts.put(IngestWorld.info(info.options().token(), "s", "!"), sorted(new Row("A", 0, 2)));
      go.countDown();
      assertThat(other).failsWithin(60, TimeUnit.SECONDS);
    }
  }

  @Test
  void a_put_that_is_drafted_again_gets_what_a_first_draft_would() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Row[] rows =
          IntStream.range(0, 8)
              .boxed()
              .flatMap(i -> Stream.of(rows(random, random.nextInt(3))))
              .toArray(Row[]::new);
      PutRows again = sorted(rows);
      try (var world = new IngestWorld()) {
        for (int round = 0; round < PUTS; round++) {
          for (int others = random.nextInt(3); others > 0; others--) {
            commit(world, rows(random, random.nextInt(3)));
          }
          PreparedCommit repeated = draft(world, again);
          PreparedCommit first = draft(world, sorted(rows));
          String where = "seed " + seed + ", round " + round;
          assertThat(body(repeated)).as(where).isEqualTo(body(first));
          assertThat(repeated.tallies()).as(where).isEqualTo(first.tallies());
        }
      }
    }
  }

  @Test
  void a_put_that_is_drafted_again_reads_no_chunk_for_keys_that_nobody_has_touched() {
    try (var world = new IngestWorld()) {
      var random = new Random(7);
      Row[] many =
          IntStream.range(0, 30_000)
              .mapToObj(i -> new Row("S" + i % 100, i / 100, random.nextInt()))
              .toArray(Row[]::new);
      commit(world, many);
      PutRows put = sorted(many[0], many[29_999], new Row("S0", 1_440, 1));
      draft(world, put);
      commit(world, new Row("S0", 1_440, 2));
      assertThat(world.stored).isNotEmpty();
      world.stored.clear();

      assertThat(draft(world, put).tallies()).containsExactly(new PutTally(0, 2, 1, 2));
    }
  }

  @Test
  void a_put_that_is_drafted_again_stores_what_was_deleted_meanwhile() {
    try (var world = new IngestWorld()) {
      commit(world, new Row("A", 0, 1));
      PutRows put = sorted(new Row("A", 0, 1));
      assertThat(draft(world, put).tallies().get(0).unchanged()).isOne();
      Day day = Day.of(IngestWorld.NOON);
      var deletion =
          DeleteRows.newBuilder()
              .setTombstone(Tombstones.toProto(new Tombstone(0, day.range(), Set.of(), List.of())))
              .addDays(
                  DayDelta.newBuilder()
                      .setEpochDay(day.epochDay())
                      .setBasis(world.state().dayVersion(day))
                      .setRows(-1)
                      .setChanged(true))
              .setDeleted(1);
      assertThat(world.catalogue.propose(Entry.newBuilder().setDeleteRows(deletion)).hasDone())
          .isTrue();

      assertThat(draft(world, put).tallies().get(0).stored()).isOne();
    }
  }

  @Test
  void a_put_whose_cells_always_change_holds_up_the_others_only_after_ten_drafts()
      throws Exception {
    var drafted = new AtomicInteger();
    try (var world = new IngestWorld();
        var puts =
            new PutQueue(
                world.committer,
                (info, rows) -> {
                  PreparedCommit draft = draft(world, rows);
                  commit(world, new Row("A", 0, drafted.incrementAndGet() % 2));
                  return draft;
                },
                Runnable::run,
                1)) {
      var put = puts.put(IngestWorld.info(null, "s", "?"), sorted(new Row("A", 0, 1)));

      assertThat(put.get(60, TimeUnit.SECONDS).corrected()).isOne();
      assertThat(drafted).hasValue(10);
      assertThat(shown(world)).isEqualTo(Map.of("A@0", 1));
    }
  }

  @Test
  void a_put_that_shares_a_busy_key_with_others_is_drafted_once() throws Exception {
    var drafted = new AtomicInteger();
    try (var world = new IngestWorld();
        var puts =
            new PutQueue(
                world.committer,
                (info, rows) -> {
                  PreparedCommit draft = draft(world, rows);
                  commit(world, new Row("A", 0, 100 + drafted.incrementAndGet()));
                  return draft;
                },
                Runnable::run,
                1)) {
      PutOutcome outcome =
          puts.put(IngestWorld.info(null, "s", "?"), sorted(new Row("A", 0, 1), new Row("B", 0, 1)))
              .get(60, TimeUnit.SECONDS);

      assertThat(drafted).hasValue(1);
      assertThat(new long[] {outcome.stored(), outcome.corrected()}).containsExactly(1, 1);
      assertThat(world.state().rows()).isEqualTo(2);
      assertThat(shown(world)).isEqualTo(Map.of("A@0", 1, "B@0", 1));
    }
  }

  @Test
  void a_draft_is_kept_exactly_while_a_new_one_would_write_the_same_and_counts_as_that() {
    int recounted = 0;
    int outdated = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Row[] rows =
          IntStream.range(0, 8)
              .boxed()
              .flatMap(i -> Stream.of(rows(random, random.nextInt(3))))
              .toArray(Row[]::new);
      try (var world = new IngestWorld()) {
        PreparedCommit kept = draft(world, sorted(rows));
        for (int round = 0; round < PUTS; round++) {
          commit(world, rows(random, random.nextInt(9)));
          PreparedCommit fresh = draft(world, sorted(rows));
          PreparedCommit current = world.drafter.rebased(kept, world.state(), Long.MAX_VALUE);
          if (current == null) {
            assertThat(body(fresh)).isNotEqualTo(body(kept));
            outdated++;
          } else {
            String where = "seed " + seed + ", round " + round;
            assertThat(body(current)).as(where).isEqualTo(body(fresh));
            assertThat(current.tallies()).as(where).isEqualTo(fresh.tallies());
            assertThat(current.days()).as(where).isEqualTo(fresh.days());
            recounted += current.tallies().equals(kept.tallies()) ? 0 : 1;
          }
          kept = current == null ? fresh : current;
        }
      }
    }
    assertThat(recounted).isGreaterThan(SEEDS);
    assertThat(outdated).isGreaterThan(SEEDS);
  }

  @Test
  void no_more_puts_wait_than_may() throws Exception {
    var go = new CountDownLatch(1);
    try (var world = new IngestWorld();
        var puts = new PutQueue(world.committer, (info, rows) -> held(go), Runnable::run, 1)) {
      var first = puts.put(IngestWorld.info(null, "s", "?"), sorted(new Row("A", 0, 1)));
      assertThat(puts.put(IngestWorld.info(null, "s", "?"), sorted(new Row("A", 0, 1))))
          .failsWithin(60, TimeUnit.SECONDS)
          .withThrowableThat()
          .withMessageContaining("too many puts are waiting");
      go.countDown();
      assertThat(first.get(60, TimeUnit.SECONDS).stored()).isOne();
      assertThat(puts.put(IngestWorld.info(null, "s", "?"), sorted(new Row("B", 0, 1))))
          .succeedsWithin(60, TimeUnit.SECONDS);
    }
  }

  @Test
  void a_put_is_answered_though_its_files_cannot_be_deleted(@TempDir Path folder)
      throws IOException {
    Files.createFile(folder.resolve("file"));
    var run = new SpillRun(folder, List.of(), null);
    try (var world = new IngestWorld();
        var puts = new PutQueue(world.committer, (info, rows) -> failed(), Runnable::run, 1)) {
      var rows =
          new PutRows.Spilled(
              run, Origin.local("s", ""), 1, Set.of(), Set.of(), Withdrawals.NONE, false);
      assertThat(puts.put(IngestWorld.info(null, "s", "?"), rows))
          .failsWithin(60, TimeUnit.SECONDS)
          .withThrowableThat()
          .withMessageContaining("no store");
    }
  }

  private static PreparedCommit failed() {
    throw new IllegalStateException("no store");
  }

  private static @Nullable PreparedCommit held(CountDownLatch go) {
    try {
      assertThat(go.await(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return null;
  }

  @Test
  void a_draft_outlives_condemnations_that_spared_its_chunks_and_no_others() {
    var leases = new Leases();
    ChunkId free = ChunkId.of(new byte[] {1});
    ChunkId taken = ChunkId.of(new byte[] {2});
    leases.condemned(Set.of(free), 5);
    leases.condemned(Set.of(free), 6);
    assertThat(leases.keptBetween(4, 6)).isTrue();
    assertThat(leases.keptBetween(3, 6)).isFalse();
    leases.hold(taken);
    leases.condemned(Set.of(free, taken), 7);
    assertThat(leases.keptBetween(6, 7)).isFalse();
    leases.condemned(Set.of(free), 8);
    assertThat(leases.keptBetween(7, 8)).isTrue();
    assertThat(leases.keptBetween(6, 8)).isFalse();
  }

  @Test
  void a_draft_that_cannot_be_compared_again_leaves_no_leases() {
    try (var world = new IngestWorld()) {
      var random = new Random(7);
      PutRows rows =
          sorted(
              IntStream.range(0, 30_000)
                  .mapToObj(i -> new Row("S" + i % 100, i / 100, random.nextInt()))
                  .toArray(Row[]::new));
      PreparedCommit draft = draft(world, rows);
      assertThat(world.leases.held()).as("too much for a log entry").isNotEmpty();
      var lost = new RunRef.Body.Stored(ChunkId.of(new byte[] {1}));
      int day = Day.epochDayOf(IngestWorld.NOON);
      Entry others = Entries.commit(world.state(), RunBodies.toProto(lost), List.of(day));
      world.catalogue.propose(others.toBuilder());

      assertThat(world.committer.put(IngestWorld.info(null, "s", "?"), rows, draft))
          .failsWithin(60, TimeUnit.SECONDS);
      assertThat(world.leases.held()).isEmpty();
    }
  }

  /** As in a log entry, so that equality covers the bytes of an inline chunk. */
  private static Optional<?> body(PreparedCommit draft) {
    return Optional.ofNullable(draft.body()).map(RunBodies::toProto);
  }

  private static PutRows sorted(Row... rows) {
    return new PutRows.Sorted(
        Sorter.sort(IngestWorld.batch(rows), ORIGIN).batch(), Withdrawals.NONE);
  }

  private static PreparedCommit draft(IngestWorld world, PutRows rows) {
    return world.drafter.prepare(world.state(), rows, PutSource.of(ORIGIN), false);
  }

  private static void commit(IngestWorld world, Row... rows) {
    world
        .committer
        .put(
            IngestWorld.info(null, "s", "?"),
            new PutRows.Few(IngestWorld.batch(rows), Withdrawals.NONE),
            null)
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
  }

  /** Different keys; the value is the put's own, so that every row changes something. */
  private static Row[] rows(Random random, int put) {
    return random
        .ints(1 + random.nextInt(6), 0, 60)
        .distinct()
        .mapToObj(key -> new Row("S" + key % 6, key / 6 * 400, put))
        .toArray(Row[]::new);
  }

  private static Map<String, Integer> shown(IngestWorld world) {
    var shown = new HashMap<String, Integer>();
    try (Answer answer = world.engine.open(world.state(), Query.of(Selection.ALL))) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        ObservationBatch rows = batch.rows();
        var values = (ColumnVector.Decimals) rows.columns().get(0);
        for (int row = 0; row < rows.rows(); row++) {
          long minute = (rows.timeMicros()[row] - IngestWorld.NOON) / IngestWorld.MINUTE;
          shown.put(rows.stationAt(row).station() + "@" + minute, (int) values.unscaled()[row]);
        }
      }
    }
    return shown;
  }
}
