package org.mesohub.input.ingest.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.KnownKeys;
import org.mesohub.storage.scan.PutKeys;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.Withdrawals;

/** Small puts are compared by what is known of their days, and count as if everything was read. */
@Tag("long")
class KnownKeysTest {
  private static final Origin ORIGIN = Origin.local("s", "");
  private static final int SEEDS = Seeds.count(20, 60);
  private static final int DAY_MINUTES = 1_440;

  @Test
  void puts_one_after_the_other_count_as_a_map_of_values_does() throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Map<String, Integer> values = new HashMap<>();
      try (var world = new IngestWorld()) {
        for (int put = 0; put < 40; put++) {
          Row[] rows = rows(random, 1 + random.nextInt(6));
          long[] expected = counts(values, rows);
          ObservationBatch batch = IngestWorld.batch(rows);
          // What is known of a day is out of date when other than small puts have changed it.
          boolean small = random.nextInt(4) > 0;
          PutOutcome outcome =
              world
                  .committer
                  .put(
                      IngestWorld.info(null, "s", "?"),
                      small
                          ? new PutRows.Few(batch, Withdrawals.NONE)
                          : new PutRows.Sorted(
                              Sorter.sort(batch, ORIGIN).batch(), Withdrawals.NONE),
                      null)
                  .get(30, TimeUnit.SECONDS);
          assertThat(new long[] {outcome.stored(), outcome.unchanged(), outcome.corrected()})
              .as("seed %d, put %d", seed, put)
              .isEqualTo(expected);
        }
        assertThat(world.state().rows()).as("seed %d", seed).isEqualTo(values.size());
      }
    }
  }

  @Test
  void new_keys_of_a_known_day_are_asked_nobody_for_and_stored_ones_are() throws Exception {
    try (var world = new IngestWorld()) {
      put(world, new Row("A", 0, 1), new Row("B", DAY_MINUTES, 1));
      var known = new KnownKeys(world.engine, 1_000, 1_000, day -> {});
      ObservationBatch mixed =
          sorted(new Row("A", 0, 2), new Row("A", 1, 1), new Row("B", DAY_MINUTES, 1));
      assertThat(known.maybeStored(world.state(), mixed).rows()).isEqualTo(2);
      var basis = world.state();
      put(world, new Row("A", 1, 1));
      known.committed(basis, world.state(), world.state().commit(), keys(new Row("A", 1, 1)));
      assertThat(known.maybeStored(world.state(), sorted(new Row("A", 1, 5))).rows()).isOne();
      assertThat(known.maybeStored(world.state(), sorted(new Row("A", 2, 5))).rows()).isZero();
    }
  }

  @Test
  void what_does_not_fit_is_asked_for() throws Exception {
    try (var world = new IngestWorld()) {
      put(world, new Row("A", 0, 1), new Row("A", 1, 1), new Row("A", 2, 1));
      var known = new KnownKeys(world.engine, 2, 1_000, day -> {});
      assertThat(known.maybeStored(world.state(), sorted(new Row("Z", 0, 1))).rows()).isOne();
    }
  }

  @Test
  void one_call_reads_no_more_rows_than_may_be_known() throws Exception {
    try (var world = new IngestWorld()) {
      var stored = new Row[10];
      Arrays.setAll(stored, day -> new Row("A", day * DAY_MINUTES, 1));
      put(world, stored);
      var known = new KnownKeys(world.engine, 4, 1_000, day -> {});
      var asked = new Row[10];
      Arrays.setAll(asked, day -> new Row("Z", day * DAY_MINUTES, 1));
      // Of the days it has not read every key may be stored.
      assertThat(known.maybeStored(world.state(), sorted(asked)).rows()).isEqualTo(6);
    }
  }

  @Test
  void a_large_day_is_known_once_another_thread_has_read_it() throws Exception {
    try (var world = new IngestWorld()) {
      put(world, new Row("A", 0, 1), new Row("A", 1, 1), new Row("A", 2, 1), new Row("A", 3, 1));
      var large = new ArrayList<Day>();
      var known = new KnownKeys(world.engine, 1_000, 3, large::add);
      assertThat(known.maybeStored(world.state(), sorted(new Row("Z", 0, 1))).rows()).isOne();
      assertThat(large).containsExactly(Day.of(IngestWorld.NOON));
      known.learn(world.state(), large.get(0));
      put(world, new Row("B", 0, 1));
      ObservationBatch asked = sorted(new Row("A", 3, 1), new Row("B", 0, 1), new Row("Z", 0, 1));
      assertThat(known.maybeStored(world.state(), asked).rows()).isEqualTo(2);
      // More than may be read at once: the day is unknown again.
      put(world, new Row("C", 0, 1), new Row("C", 1, 1), new Row("C", 2, 1), new Row("C", 3, 1));
      assertThat(known.maybeStored(world.state(), asked).rows()).isEqualTo(3);
      assertThat(large).hasSize(2);
    }
  }

  @Test
  void a_day_is_learned_once_or_not_at_all_whatever_its_size() throws Exception {
    int keysMax = 100;
    try (var world = new IngestWorld()) {
      for (int rows = 1; rows <= keysMax + 1; rows++) {
        put(world, new Row("A", rows, 1));
        var wanted = new ArrayList<Day>();
        var known = new KnownKeys(world.engine, keysMax, 0, wanted::add);
        for (int put = 0; put < 4; put++) {
          int before = wanted.size();
          known.maybeStored(world.state(), sorted(new Row("Z", 0, 1)));
          wanted.stream().skip(before).forEach(day -> known.learn(world.state(), day));
        }
        assertThat(wanted).as("%d rows", rows).hasSize(rows <= 64 ? 1 : 0);
      }
    }
  }

  @Test
  void rows_after_all_that_a_large_day_has_are_new_without_a_key_being_read() throws Exception {
    try (var world = new IngestWorld()) {
      put(world, new Row("A", 0, 1), new Row("A", 1, 1), new Row("B", 7, 1));
      var large = new ArrayList<Day>();
      var known = new KnownKeys(world.engine, 1_000, 0, large::add);

      assertThat(known.maybeStored(world.state(), sorted(new Row("A", 8, 1))).rows()).isZero();
      assertThat(large).isEmpty();
      assertThat(known.maybeStored(world.state(), sorted(new Row("B", 7, 1))).rows()).isOne();
    }
  }

  @Test
  void more_keys_than_fit_go_on_being_new_while_they_go_forward() throws Exception {
    try (var world = new IngestWorld()) {
      var known = new KnownKeys(world.engine, 64, 0, day -> {});
      for (int minute = 0; minute < 100; minute++) {
        Row[] rows = {new Row("A", minute, 1), new Row("B", DAY_MINUTES + minute, 1)};
        var basis = world.state();
        assertThat(known.maybeStored(basis, sorted(rows)).rows()).as("at %d", minute).isZero();
        put(world, rows);
        known.committed(basis, world.state(), world.state().commit(), keys(rows));
      }
    }
  }

  @Test
  void no_stored_key_is_ever_taken_for_new_however_little_fits() throws Exception {
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      Map<String, Integer> values = new HashMap<>();
      try (var world = new IngestWorld()) {
        var wanted = new ArrayList<Day>();
        var known =
            new KnownKeys(world.engine, 16 << random.nextInt(4), random.nextInt(40), wanted::add);
        for (int put = 0; put < 80; put++) {
          int minute = random.nextInt(2) * DAY_MINUTES + put / 2 - random.nextInt(4);
          var rows = new Row[1 + random.nextInt(4)];
          int value = put;
          Arrays.setAll(rows, i -> new Row("S" + random.nextInt(3), minute, value));
          var basis = world.state();
          for (Row row : rows) {
            if (values.containsKey(row.station() + "@" + row.minute())) {
              assertThat(known.maybeStored(basis, sorted(row)).rows()).as("seed %d", seed).isOne();
            }
          }
          known.maybeStored(basis, sorted(rows));
          if (!wanted.isEmpty() && random.nextInt(4) == 0) {
            known.learn(basis, wanted.remove(wanted.size() - 1));
          }
          counts(values, rows);
          put(world, rows);
          if (random.nextInt(5) > 0) { // else another kind of commit
            known.committed(basis, world.state(), world.state().commit(), keys(rows));
          }
        }
      }
    }
  }

  private static void put(IngestWorld world, Row... rows) throws Exception {
    world
        .committer
        .put(
            IngestWorld.info(null, "s", "?"),
            new PutRows.Few(IngestWorld.batch(rows), Withdrawals.NONE),
            null)
        .get(30, TimeUnit.SECONDS);
  }

  private static PutKeys keys(Row... rows) {
    var keys = new PutKeys();
    keys.add(IngestWorld.batch(rows));
    return keys;
  }

  private static ObservationBatch sorted(Row... rows) {
    return Sorter.sort(IngestWorld.batch(rows), ORIGIN).batch().rows();
  }

  private static Row[] rows(Random random, int count) {
    var rows = new Row[count];
    Arrays.setAll(
        rows,
        i ->
            new Row(
                "S" + random.nextInt(3),
                random.nextInt(3) * DAY_MINUTES + random.nextInt(3),
                random.nextInt(3)));
    return rows;
  }

  private static long[] counts(Map<String, Integer> values, Row... rows) {
    long[] counts = new long[3];
    for (Row row : rows) {
      Integer old = values.put(row.station() + "@" + row.minute(), row.value());
      counts[old == null ? 0 : old == row.value() ? 1 : 2]++;
    }
    return counts;
  }
}
