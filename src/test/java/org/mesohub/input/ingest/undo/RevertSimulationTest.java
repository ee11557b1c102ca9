package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.api.ApiException;
import org.mesohub.api.Commits;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.undo.UndoOracle.Event;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.segment.RowKey;

/** Random puts, deletions, reverts, expiry, compaction and replication against a replayed list. */
class RevertSimulationTest {
  private static final long HOUR = 3_600_000_000L;

  private int reverts;

  @Test
  @Tag("long")
  void a_cluster_and_its_copy_read_as_if_reverted_commits_never_happened() {
    simulate(0, Seeds.count(9, 25));
  }

  @Test
  @Tag("slow")
  void many_more_seeds() {
    simulate(25, 500);
  }

  private void simulate(int from, int to) {
    for (int seed = from; seed < to; seed++) {
      try (var origin = new UndoWorld();
          var copy = new UndoWorld()) {
        new Run(new Random(seed), origin, copy).play(seed % 3 == 0);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e, e);
      }
    }
    assertThat(reverts).isGreaterThan(5 * (to - from));
  }

  private final class Run {
    private final Random random;
    private final UndoWorld origin;
    private final UndoWorld copy;
    private final UndoOracle<RowKey, Column> oracle = UndoWorld.newOracle();
    private final Set<List<Object>> said = new HashSet<>();
    private int value = 1_000;

    Run(Random random, UndoWorld origin, UndoWorld copy) {
      this.random = random;
      this.origin = origin;
      this.copy = copy;
    }

    void play(boolean expires) {
      for (int step = 0; step < 50; step++) {
        switch (oracle.events.isEmpty() ? 0 : random.nextInt(10)) {
          case 0, 1, 2 -> put();
          case 3 -> delete();
          case 4 -> {
            origin.raiseFloor(expires ? origin.state().commit() - random.nextInt(6) : 0);
            origin.compact();
          }
          case 5 -> replicate();
          default -> revert();
        }
        check(origin);
      }
      replicate();
    }

    private void check(UndoWorld cluster) {
      Map<RowKey, Map<Column, String>> expected = oracle.rows();
      assertThat(cluster.rows(0)).isEqualTo(expected);
      assertThat(cluster.state().rows()).isEqualTo(expected.size());
      for (RowKey key : expected.keySet()) {
        assertThat(
                Objects.requireNonNull(cluster.state().days().get(Day.of(key.timeMicros())))
                    .present())
            .contains(key.station().network());
      }
    }

    private void replicate() {
      if (random.nextBoolean()) {
        copy.copyDeletions(origin);
      }
      copy.copyRows(origin);
      copy.copyDeletions(origin);
      check(copy);
      if (random.nextBoolean()) {
        copy.raiseFloor(copy.state().commit());
        copy.compact();
      }
    }

    private long time() {
      return IngestWorld.NOON + random.nextInt(3) * Day.MICROS + random.nextInt(3) * HOUR;
    }

    private void put() {
      String source = "s" + random.nextInt(4);
      Set<RowKey> used = new HashSet<>();
      List<Map<RowKey, Map<Column, String>>> group = new ArrayList<>();
      for (int puts = 1 + random.nextInt(3); puts > 0; puts--) {
        Map<RowKey, Map<Column, String>> rows = new TreeMap<>();
        for (int count = 1 + random.nextInt(9); count > 0 || rows.isEmpty(); count--) {
          var key =
              new RowKey(new StationKey("n" + random.nextInt(2), "S" + random.nextInt(2)), time());
          if (used.add(key)) {
            rows.put(key, news(source, key, cells()));
          }
        }
        if (!oracle.isStored(rows)) {
          group.add(rows);
        }
      }
      // RepeatedCellsTest has the puts that change nothing.
      List<PutOutcome> outcomes = origin.put(source, group);
      for (int i = 0; i < group.size(); i++) {
        oracle.put(outcomes.get(i).commit(), outcomes.get(i).putId(), source, group.get(i));
      }
    }

    /** Leaves out what a source repeats against the store; the model test has that rule. */
    private Map<Column, String> news(String source, RowKey key, Map<Column, String> cells) {
      Map<Column, String> stored = oracle.rows().getOrDefault(key, Map.of());
      cells
          .entrySet()
          .removeIf(cell ->
              !said.add(List.of(source, key, cell.getKey(), cell.getValue()))
                  && !cell.getValue().equals(stored.get(cell.getKey())));
      return cells;
    }

    private Map<Column, String> cells() {
      Map<Column, String> cells = new TreeMap<>();
      switch (random.nextInt(3)) {
        case 0 -> cells.put(UndoWorld.FAHRENHEIT, "" + value++);
        case 1 -> cells.put(UndoWorld.CELSIUS, "-" + value++);
        default -> {}
      }
      if (random.nextBoolean()) {
        cells.put(UndoWorld.FLAGS, "f" + value++);
      }
      if (random.nextBoolean()) {
        cells.put(UndoWorld.HUMIDITY, List.of("1", "2", UndoWorld.MISSING).get(random.nextInt(3)));
      }
      return cells;
    }

    private void delete() {
      long from = time();
      var range = new TimeRange(from, from + (1 + random.nextInt(3)) * HOUR);
      String network = "n" + random.nextInt(2);
      long commit = origin.delete(range, network);
      if (commit > 0) {
        oracle.delete(
            commit,
            key -> range.contains(key.timeMicros()) && key.station().network().equals(network));
      }
    }

    private void revert() {
      int count = oracle.events.size();
      var chosen = oracle.events.get(count - 1 - random.nextInt(Math.min(count, 15)));
      switch (chosen.putId().isEmpty() ? 0 : random.nextInt(3)) {
        case 0 -> revert(chosen.commit(), "", "", event -> event.commit() == chosen.commit());
        case 1 -> revert(0, chosen.putId(), "", event -> event.putId().equals(chosen.putId()));
        default -> revert(0, "", chosen.source(), event -> event.source().equals(chosen.source()));
      }
    }

    private void revert(
        long commit, String put, String source, Predicate<Event<RowKey, Column>> which) {
      long basis = origin.state().commit();
      long floor = origin.state().floor();
      Commits.Reverted planned;
      try {
        planned = origin.revert(new Commits.Revert(commit, put, source, 0, true, "ops"));
      } catch (ApiException e) {
        assertThat(oracle.events)
            .as(e.toString())
            .anyMatch(which.and(old -> old.commit() <= floor));
        return;
      }
      assertThat(origin.state().commit()).isEqualTo(basis);
      Commits.Reverted done =
          origin.revert(new Commits.Revert(commit, put, source, 0, false, "ops"));
      assertThat(done.counts()).isEqualTo(planned.counts());
      assertThat(done.alreadyReverted())
          .isEqualTo(oracle.inEffect().stream().noneMatch(which.and(e -> e.commit() > floor)));
      if (done.alreadyReverted()) {
        assertThat(origin.state().commit()).isEqualTo(basis);
        return;
      }
      reverts++;
      assertThat(origin.state().commit()).isEqualTo(done.commit()).isEqualTo(basis + 1);
      Map<RowKey, Map<Column, String>> before = oracle.rows();
      oracle.revert(done.commit(), which.and(event -> event.commit() > floor));
      Set<RowKey> after = oracle.rows().keySet();
      assertThat(origin.rows(basis)).isEqualTo(before);
      assertThat(done.counts().removed())
          .isEqualTo(before.keySet().stream().filter(key -> !after.contains(key)).count());
      assertThat(done.counts().restored())
          .isEqualTo(after.stream().filter(key -> !before.containsKey(key)).count());
    }
  }
}
