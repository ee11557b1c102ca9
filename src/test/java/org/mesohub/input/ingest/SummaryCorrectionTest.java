package org.mesohub.input.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.input.ingest.IngestWorld.MINUTE;
import static org.mesohub.input.ingest.IngestWorld.NOON;
import static org.mesohub.input.ingest.IngestWorld.info;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PreparedCommit;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.input.ingest.commit.PutSource;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.KeyFilter;
import org.mesohub.storage.segment.FoldedCursor;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Withdrawals;

/** The commit of a correction at 00:00 UTC, whose summary lies in the day before. */
class SummaryCorrectionTest {
  private static final Column RAIN =
      Column.decimal("lwe_thickness_of_precipitation_amount", 86_400, "mm");
  private static final long MIDNIGHT = NOON + 720 * MINUTE;
  private static final long SUMMARY = MIDNIGHT - MINUTE;

  private final IngestWorld world = new IngestWorld();

  @AfterEach
  void close() {
    world.close();
  }

  private static ObservationBatch rain(long time, int value) {
    var rows = new BatchBuilder(1);
    rows.addRow(rows.station(new StationKey("1", "A")), time);
    rows.decimal(rows.column(RAIN), value, 0);
    return rows.build();
  }

  private static PutJob job(String source, long time, int value) {
    return new PutJob(
        info(null, source, "content"),
        new PutRows.Few(rain(time, value), Withdrawals.NONE),
        null,
        new CompletableFuture<>());
  }

  private void commit(PutJob... jobs) {
    new PutGroupCommit(
            world.catalogue, world.drafter, world.pins, world, () -> world.shortage, () -> 0)
        .commit(List.of(jobs));
    List.of(jobs).forEach(job -> job.done().join());
  }

  private double stored(long time) {
    try (FoldedCursor rows =
        world.engine.stored(world.state(), new KeyFilter(rain(time, 0)), List.of(RAIN))) {
      return rows.next().rows().columns().get(0).doubleAt(0);
    }
  }

  @Test
  void a_concurrent_write_to_the_summary_invalidates_the_commit() {
    commit(job("logger", MIDNIGHT, 34));
    commit(job("dated", SUMMARY, 41));
    Origin exact = Origin.local("exact", "");
    PreparedCommit draft =
        world.drafter.prepare(
            world.state(),
            new PutRows.Sorted(Sorter.sort(rain(MIDNIGHT, 38), exact).batch(), Withdrawals.NONE),
            PutSource.of(exact),
            false);

    commit(job("other", SUMMARY - 60 * MINUTE, 1));
    assertThat(world.drafter.rebased(draft, world.state(), Long.MAX_VALUE)).isNotNull();
    commit(job("dated", SUMMARY, 42));
    assertThat(world.drafter.rebased(draft, world.state(), Long.MAX_VALUE)).isNull();
  }

  @Test
  void puts_of_one_group_keep_their_order() {
    commit(job("logger", MIDNIGHT, 34));

    commit(job("dated", SUMMARY, 41), job("exact", MIDNIGHT, 38));
    assertThat(stored(SUMMARY)).isEqualTo(38);
    commit(job("exact", MIDNIGHT, 39), job("dated", SUMMARY, 42));
    assertThat(stored(SUMMARY)).isEqualTo(42);
  }

  @Test
  void a_running_total_of_each_minute_has_no_summary() {
    commit(job("console", SUMMARY - MINUTE, 32));
    commit(job("console", SUMMARY, 33));
    commit(job("console", MIDNIGHT, 34));

    commit(job("exact", MIDNIGHT, 38));

    assertThat(stored(SUMMARY)).isEqualTo(33);
  }
}
