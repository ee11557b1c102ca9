package org.mesohub.input.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Withdrawals;

/** A node that is about to lead reads beforehand what its first puts need. */
class FollowerCacheWarmerTest {
  private static final Origin ORIGIN = Origin.local("s", "");
  private static final int DAY_MINUTES = 1_440;
  private static final int DAYS = 3;
  private static final long PLAY_MS = 60_000;

  @Test
  void first_puts_of_a_prepared_node_need_no_chunk() throws Exception {
    try (var world = new IngestWorld()) {
      fill(world);
      assertThat(world.stored).hasSizeGreaterThanOrEqualTo(2 * DAYS);
      int entries = world.entries.size();
      var chunks = Map.copyOf(world.stored);
      understudy(world).warmUp(DAYS, PLAY_MS);
      assertThat(world.entries).as("entries in the log").hasSize(entries);
      assertThat(world.stored).as("chunks").isEqualTo(chunks);

      world.stored.clear();
      for (int day = 0; day < DAYS; day++) {
        ObservationBatch fresh = IngestWorld.batch(new Row("NEW", -day * DAY_MINUTES, 1));
        assertThat(
                put(world, new PutRows.Few(fresh, Withdrawals.NONE))
                    .get(60, TimeUnit.SECONDS)
                    .stored())
            .isOne();
      }
    }
  }

  @Test
  void keeping_up_reads_the_days_of_small_puts_and_no_others() throws Exception {
    try (var world = new IngestWorld()) {
      fill(world);
      // Within the log, but past the keys that are kept for small puts: as another leader's.
      ObservationBatch late = IngestWorld.batch(new Row("LATE", 500, 1));
      put(world, new PutRows.Sorted(Sorter.sort(late, ORIGIN).batch(), Withdrawals.NONE))
          .get(60, TimeUnit.SECONDS);
      understudy(world).refresh();

      world.stored.clear();
      assertThat(put(world, few("NEW", 0)).get(60, TimeUnit.SECONDS).stored()).isOne();
      assertThatThrownBy(() -> put(world, few("NEW", -DAY_MINUTES)).get(60, TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class);
    }
  }

  @Test
  void nothing_stored_is_no_trouble() {
    try (var world = new IngestWorld()) {
      understudy(world).warmUp(DAYS, PLAY_MS);
      assertThat(world.entries).isEmpty();
    }
  }

  /** A put for each day, of more than travels within the log. */
  private static void fill(IngestWorld world) throws Exception {
    var random = new Random(5);
    for (int day = 0; day < DAYS; day++) {
      int first = -day * DAY_MINUTES;
      var rows = new Row[40_000];
      Arrays.setAll(rows, i -> new Row("S" + i % 100, first + i / 100, random.nextInt(1_000_000)));
      var sorted =
          new PutRows.Sorted(
              Sorter.sort(IngestWorld.batch(rows), ORIGIN).batch(), Withdrawals.NONE);
      put(world, sorted).get(60, TimeUnit.SECONDS);
    }
  }

  private static PutRows few(String station, int minute) {
    return new PutRows.Few(IngestWorld.batch(new Row(station, minute, 1)), Withdrawals.NONE);
  }

  private static CompletableFuture<PutOutcome> put(IngestWorld world, PutRows rows) {
    return world.committer.put(IngestWorld.info(null, "s", "?"), rows, null);
  }

  private static FollowerCacheWarmer understudy(IngestWorld world) {
    return new FollowerCacheWarmer(
        world.committer, world.drafter, world.engine, world.pins, world.machine::state);
  }
}
