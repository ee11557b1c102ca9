package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.input.ingest.IngestWorld.batch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutFindings;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Conflicts;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Withdrawals;

class CommitPreparerTest {
  private static final Origin ORIGIN = Origin.local("s", "");
  private static final int SEEDS = 150;

  @Test
  void puts_without_a_licence_get_that_of_their_network_and_keep_their_source() {
    try (var world = new IngestWorld()) {
      var preparer =
          new CommitPreparer(
              world.engine,
              world,
              world.leases,
              world.pins,
              world::state,
              Runnable::run,
              () -> DecimalCoding.COMPACT,
              () -> Map.of("1", "CC-BY-4.0"),
              () -> 0);
      PreparedCommit draft =
          preparer.prepareGroup(
              world.state(),
              List.of(
                  batch(new Row("A", 2, 1)), batch(new Row("A", 1, 1)), batch(new Row("A", 0, 1))),
              Stream.of(Origin.local("a", ""), Origin.local("b", "MIT"), Origin.local("c", ""))
                  .map(PutSource::of)
                  .toList(),
              Withdrawals.NONE,
              true);
      Chunk chunk = Chunk.open(((RunRef.Body.Inline) Objects.requireNonNull(draft.body())).chunk());
      assertThat(Arrays.stream(chunk.block(0).origin()).mapToObj(chunk.origins()::get))
          .containsExactly(
              Origin.local("c", "CC-BY-4.0"),
              Origin.local("b", "MIT"),
              Origin.local("a", "CC-BY-4.0"));
    }
  }

  @Test
  void each_put_of_a_group_has_the_counts_it_would_have_alone() {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      try (var world = new IngestWorld()) {
        Map<String, Integer> values = new HashMap<>();
        List<ObservationBatch> puts = new ArrayList<>();
        List<PutTally> expected = new ArrayList<>();
        for (int put = random.nextInt(6); put >= 0; put--) {
          var rows = new Row[random.nextInt(5)];
          Arrays.setAll(
              rows,
              i -> new Row("S" + random.nextInt(3), random.nextInt(4) - 1, random.nextInt(2)));
          puts.add(batch(rows));
          expected.add(tally(values, rows));
        }
        PreparedCommit draft = world.drafter.prepareGroup(world.state(), puts, ORIGIN);
        assertThat(draft.tallies()).as("seed " + seed).isEqualTo(expected);
        draft.release();
      }
    }
  }

  /** What a put does to a map of values. */
  private static PutTally tally(Map<String, Integer> values, Row... rows) {
    long[] counts = new long[4];
    for (Row row : rows) {
      Integer old = values.put(row.station() + "@" + row.minute(), row.value());
      counts[old == null ? 0 : old == row.value() ? 1 : 2]++;
      counts[3] += row.minute() > 0 ? 1 : 0;
    }
    return new PutTally(counts[0], counts[1], counts[2], counts[3]);
  }

  @Test
  void a_dry_run_stores_and_holds_nothing() {
    try (var world = new IngestWorld()) {
      PreparedCommit draft =
          world.drafter.prepare(
              world.state(),
              new PutRows.Few(batch(new Row("A", 0, 1)), Withdrawals.NONE),
              PutSource.of(ORIGIN),
              true);
      assertThat(draft.body()).isNull();
      assertThat(draft.tallies()).containsExactly(new PutTally(1, 0, 0, 0));
      assertThat(world.stored).isEmpty();
    }
  }

  @Test
  void conflicts_are_counted_within_each_put_of_a_group() {
    try (var world = new IngestWorld()) {
      PreparedCommit draft =
          world.drafter.prepareGroup(
              world.state(),
              List.of(
                  batch(new Row("A", 0, 1), new Row("A", 0, 1)),
                  batch(new Row("A", 0, 2), new Row("B", 0, 5)),
                  batch(new Row("A", 0, 3), new Row("A", 0, 4), new Row("A", 0, 3))),
              ORIGIN);
      assertThat(draft.conflicts()).extracting(Conflicts::rows).containsExactly(0L, 0L, 2L);
      assertThat(draft.conflicts().get(2).example())
          .contains("A at 2018-03-16T12:00:00Z")
          .endsWith(" 3, then 4");
      draft.release();
    }
  }

  @Test
  void a_conflict_is_a_warning_unless_the_format_defines_precedence() throws Exception {
    try (var world = new IngestWorld()) {
      assertThat(world.put(new Row("A", 0, 1), new Row("A", 0, 2)).findings().warnings())
          .singleElement()
          .asString()
          .contains("1 row contradicts");
    }
    var one = new Conflicts(1, "example", List.of("lost"));
    assertThat(ConflictReport.addTo(PutFindings.NONE, "metar+table", one).warnings()).hasSize(1);
    assertThat(ConflictReport.addTo(PutFindings.NONE, "metar", one).warnings()).isEmpty();
    assertThat(ConflictReport.addTo(PutFindings.NONE, "metar", one).notes())
        .singleElement()
        .asString()
        .contains("1 row contradicts", "precedence");
  }
}
