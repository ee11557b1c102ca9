package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.Commits;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.RowKey;

/** A revert keeps the cells that later puts repeated, or names those puts. */
class RepeatedCellsTest {
  private final UndoWorld at = new UndoWorld();

  @AfterEach
  void close() {
    at.close();
  }

  private static Map<RowKey, Map<Column, String>> file(int from, int to, IntToLongFunction time) {
    Map<RowKey, Map<Column, String>> rows = new TreeMap<>();
    for (int i = from; i < to; i++) {
      rows.put(
          new RowKey(new StationKey("n", "S"), IngestWorld.NOON + time.applyAsLong(i)),
          new TreeMap<>(Map.of(UndoWorld.CELSIUS, "" + i, UndoWorld.HUMIDITY, "50")));
    }
    return rows;
  }

  private static Map<RowKey, Map<Column, String>> file(int from, int to) {
    return file(from, to, i -> i * Day.MICROS / 4);
  }

  private static Commits.Revert revert(long commit, String source) {
    return new Commits.Revert(commit, "", source, 0, false, "ops");
  }

  @Test
  void overlapping_files_read_as_if_the_reverted_ones_had_not_been_put() {
    long kept = 0;
    for (int seed = 0; seed < Seeds.count(8, 40); seed++) {
      var random = new Random(seed);
      var oracle = UndoWorld.newOracle();
      try (var world = new UndoWorld()) {
        for (int step = 0; step < 24; step++) {
          if (step < 3 || random.nextInt(5) < 3) {
            int from = random.nextInt(8);
            var rows = file(from, from + 1 + random.nextInt(6));
            for (Map<Column, String> cells : rows.values()) {
              switch (random.nextInt(8)) {
                case 0 -> cells.put(UndoWorld.HUMIDITY, "99");
                case 1 -> cells.remove(UndoWorld.CELSIUS);
                default -> {}
              }
            }
            PutOutcome put = world.put("f" + step, List.of(rows)).get(0);
            oracle.put(put.commit(), put.putId(), "f" + step, rows);
          } else {
            var event = oracle.events.get(random.nextInt(oracle.events.size()));
            long commit = random.nextBoolean() || event.source().isEmpty() ? event.commit() : 0;
            Commits.Reverted done = world.revert(revert(commit, commit > 0 ? "" : event.source()));
            if (!done.alreadyReverted()) {
              oracle.revert(done.commit(), event::equals);
            }
            assertThat(done.repeated().putAgain()).isEmpty();
            kept += done.repeated().keptRows();
            world.compact();
          }
          assertThat(world.rows(0)).as("seed %d, step %d", seed, step).isEqualTo(oracle.rows());
          assertThat(world.state().rows()).isEqualTo(oracle.rows().size());
        }
      }
    }
    assertThat(kept).isGreaterThan(20);
  }

  @Test
  void a_file_that_changed_nothing_keeps_its_rows_until_its_source_is_reverted() {
    at.put("wrong", List.of(file(0, 6)));
    at.put("right", List.of(file(2, 6)));
    assertThat(at.state().commit()).isEqualTo(1);
    Commits.Reverted done = at.revert(revert(1, ""));
    assertThat(done.repeated())
        .isEqualTo(new Commits.Repeated(4, List.of("right"), List.of(), true));
    assertThat(List.of(done.counts().removed(), done.counts().corrected())).containsExactly(2L, 0L);
    assertThat(at.rows(0)).isEqualTo(file(2, 6));
    at.revert(revert(0, "right"));
    assertThat(at.rows(0)).isEmpty();
  }

  @Test
  void a_revert_that_changed_no_rows_can_be_reverted_repeatedly() {
    at.put("first", List.of(file(0, 6)));
    at.put("second", List.of(file(2, 6)));
    long commit = at.revert(revert(0, "second")).commit();

    assertThat(at.revert(revert(commit, "")).alreadyReverted()).isFalse();
    assertThat(at.revert(revert(commit, "")).alreadyReverted()).isTrue();
    assertThat(at.rows(0)).isEqualTo(file(0, 6));
  }

  @Test
  void a_file_that_is_put_twice_is_not_recorded_again_and_does_not_keep_itself() {
    at.put("wrong", List.of(file(0, 6)));
    var once = at.state().retention();
    at.put("wrong", List.of(file(0, 6)));
    assertThat(at.state().retention()).isEqualTo(once);
    at.put("wrong", List.of(file(0, 3)));
    at.revert(revert(1, ""));
    assertThat(at.rows(0)).isEmpty();
  }

  @Test
  void a_file_too_irregular_to_record_is_named() {
    at.put("wrong", List.of(file(0, 3_000, i -> 1_000L * i * i)));
    at.put("right", List.of(file(0, 3_000, i -> 1_000L * i * i)));
    assertThat(at.revert(revert(1, "")).repeated().putAgain()).containsExactly("right");
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void a_revert_takes_work_in_proportion_to_the_versions_of_a_row() {
    var key = new RowKey(new StationKey("n", "S"), IngestWorld.NOON);
    var allocated = new long[2];
    int versions = 0;
    for (int size = 0; size < allocated.length; size++) {
      for (; versions < 500 << 2 * size; versions++) {
        at.put(
            "f",
            List.of(
                Map.of(key, Map.of(UndoWorld.CELSIUS, "" + versions, UndoWorld.HUMIDITY, "50"))));
        if (versions % 100 == 0) {
          at.compact();
        }
      }
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      long before = threads.getCurrentThreadAllocatedBytes();
      Commits.Reverted done =
          at.revert(new Commits.Revert(at.state().commit(), "", "", 0, true, "ops"));
      allocated[size] = threads.getCurrentThreadAllocatedBytes() - before;
      assertThat(done.counts().corrected()).isEqualTo(1);
    }
    // Allocation measures the work whatever the machine's load. A square would give 16 times as
    // much.
    assertThat(allocated[1]).isLessThan(6 * allocated[0]);
  }
}
