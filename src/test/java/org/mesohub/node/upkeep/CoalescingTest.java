package org.mesohub.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.Space;
import org.mesohub.node.upkeep.CoalescingPlan.Candidate;
import org.mesohub.node.upkeep.CoalescingPlan.Thresholds;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.CommittedRows;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;

class CoalescingTest {
  private static final int MINUTES = 24 * 60;

  private record Version(long commit, Row row) {}

  private final IngestWorld world = new IngestWorld();
  private final Upkeep upkeep =
      new Upkeep(
          world.catalogue,
          world.engine,
          world.chunks,
          world,
          world.leases,
          world.pins,
          ClusterView.alone(world.pins, Space.UNLIMITED),
          world.committer,
          new Rests(() -> false),
          1 << 28,
          new Upkeep.Settings(true, Duration.ZERO, null, null),
          () -> false,
          () -> 0);

  @AfterEach
  void close() {
    upkeep.close();
    world.close();
  }

  /** Puts a day and lets the node idle, which gives the day a stored run. */
  private void putDay(int day, int rows) throws Exception {
    var all = new Row[rows];
    Arrays.setAll(all, i -> new Row("S" + i / 24, day * MINUTES + i % 24, i));
    world.put(all);
    upkeep.look();
  }

  private void compact() throws Exception {
    upkeep.compactNow().get(1, TimeUnit.MINUTES);
  }

  private List<ChunkSummary> chunks() {
    return References.storedRuns(world.state()).keySet().stream()
        .map(run -> world.chunks.manifest(((RunRef.Body.Stored) run.body()).manifest()))
        .flatMap(manifest -> manifest.runs().get(0).stream())
        .toList();
  }

  private void assertSettles() {
    for (int look = 0; look < 4; look++) {
      upkeep.look();
    }
    int entries = world.entries.size();
    upkeep.look();
    assertThat(world.entries).hasSize(entries);
    assertThat(upkeep.counters().failures().sum()).isZero();
  }

  /** What a replication cursor at a commit reads. */
  private List<Version> versionsAfter(long commit) {
    var span = new CommittedRows.Span(commit, Long.MAX_VALUE, network -> true, "here", "there");
    List<Version> versions = new ArrayList<>();
    for (Day day : world.state().days().keySet()) {
      try (var committed =
          new CommittedRows(world.engine, world.state(), day, span, DisclosedVersions.WHOLE)) {
        for (AnswerBatch batch = committed.next(); batch != null; batch = committed.next()) {
          ObservationBatch rows = batch.rows();
          var values = (ColumnVector.Decimals) rows.columns().get(0);
          for (int i = 0; i < rows.rows(); i++) {
            int minute = (int) ((rows.timeMicros()[i] - IngestWorld.NOON) / IngestWorld.MINUTE);
            var row = new Row(rows.stationAt(i).station(), minute, (int) values.unscaled()[i]);
            versions.add(new Version(batch.origins().get(batch.origin()[i]).originCommit(), row));
          }
        }
      }
    }
    return versions;
  }

  @Test
  void an_idle_node_fills_a_chunk_with_small_days() throws Exception {
    for (int day = 0; day < 22; day++) {
      putDay(day, 2_880);
    }
    assertSettles();
    assertThat(chunks()).hasSizeLessThan(8);

    compact();

    assertThat(chunks()).extracting(ChunkSummary::rows).containsExactly(22 * 2_880);
    assertThat(world.stored).as("the chunk and its manifest").hasSize(2);
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Seeds.count(2, 4));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("long")
  void every_version_keeps_its_commit(int seed) throws Exception {
    var random = new Random(seed);
    List<Version> oracle = new ArrayList<>();
    for (int value = 0; value < 120; value++) {
      var row = new Row("S" + random.nextInt(2), random.nextInt(40) * MINUTES, value);
      oracle.add(new Version(world.put(row).commit(), row));
      if (random.nextInt(30) == 0) {
        compact();
      } else if (random.nextInt(4) > 0) {
        assertSettles();
      }
      long cursor = random.nextInt(value + 1);
      assertThat(versionsAfter(cursor).stream().sorted(Comparator.comparingLong(Version::commit)))
          .isEqualTo(oracle.stream().filter(version -> version.commit > cursor).toList());
    }
    compact();
    assertThat(versionsAfter(0)).containsExactlyInAnyOrderElementsOf(oracle);
    assertThat(chunks()).hasSizeLessThan(8);
    assertThat(chunks().stream().mapToInt(ChunkSummary::rows).sum()).isEqualTo(oracle.size());
  }

  @ParameterizedTest(name = "step {0}")
  @ValueSource(ints = {1, -1})
  @Tag("long")
  void a_feed_or_backfill_rewrites_each_day_a_few_times(int step) throws Exception {
    int days = 200;
    int putsPerDay = 3;
    for (int put = 0; put < days * putsPerDay; put++) {
      world.put(new Row("A", step * (put / putsPerDay) * MINUTES + put % putsPerDay, put));
      upkeep.look();
    }

    long coalesced = upkeep.counters().compacted().sum() - days * putsPerDay;
    assertThat(coalesced).isLessThan(6L * days);
    assertThat(chunks()).hasSizeLessThan(16);
  }

  @ParameterizedTest(name = "day {0}")
  @ValueSource(ints = {0, 3, 7})
  void the_rows_of_a_dropped_day_leave_the_chunk(int index) throws Exception {
    for (int day = 0; day < 8; day++) {
      putDay(2 * day, 10);
    }
    assertThat(chunks()).hasSize(1);
    Day day = List.copyOf(world.state().days().keySet()).get(index);
    List<RunRef> runs = world.state().days().get(day).runs();
    var task = new CompactionPlan.Task(new TreeMap<>(Map.of(day, runs)));
    world.catalogue.propose(RunReplacement.removal(world.state(), task));

    compact();

    assertThat(chunks()).extracting(ChunkSummary::rows).containsExactly(70);
    assertThat(versionsAfter(0)).hasSize(70);
  }

  @Test
  void a_corrupt_chunk_is_left_alone() throws Exception {
    putDay(0, 10);
    ChunkId corrupt = chunks().get(0).id();
    world.stored.put(corrupt, new byte[] {1});
    for (int day = 1; day < 20; day++) {
      putDay(day, 10);
    }

    assertSettles();
    assertThat(chunks()).hasSizeLessThan(10).extracting(ChunkSummary::id).contains(corrupt);
  }

  private static Candidate candidate(int day, int column, boolean stale) {
    var run = new RunRef(day, 100, new RunRef.Body.Stored(ChunkId.of(new byte[0])));
    Set<Column> columns = Set.of(VariableDictionary.mesowest().get(column));
    return new Candidate(run, List.of(new Day(day)), 1, columns, stale);
  }

  @Test
  void a_group_ends_at_other_columns_and_after_a_year() {
    List<Candidate> runs =
        IntStream.range(0, 400).mapToObj(day -> candidate(day, day < 9 ? 4 : 5, false)).toList();

    assertThat(CoalescingPlan.plan(runs, Thresholds.ON_DEMAND))
        .extracting(task -> task.inputs().size())
        .containsExactly(9, 366, 25);
  }

  @Test
  void a_stale_run_is_rewritten_alone_only_when_it_is_overdue() {
    List<Candidate> stale = List.of(candidate(0, 4, true));

    assertThat(CoalescingPlan.plan(stale, new Thresholds(1.5, 99))).isEmpty();
    assertThat(CoalescingPlan.plan(stale, new Thresholds(1.5, 100))).hasSize(1);
  }
}
