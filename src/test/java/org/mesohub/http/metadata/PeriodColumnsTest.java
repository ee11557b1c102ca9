package org.mesohub.http.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.DayEntry;
import org.pcollections.TreePVector;

class PeriodColumnsTest {
  @Test
  void aChangeIsSeenWithOneRead() {
    for (long seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      var days = new TreeMap<Day, DayEntry>();
      var stored = new TreeMap<Day, Column>();
      var reads = new ArrayList<TimeRange>();
      Function<TimeRange, Future<List<Column>>> read =
          range -> {
            reads.add(range);
            return Future.succeededFuture(
                List.copyOf(
                    new TreeSet<>(
                        stored.subMap(range.firstDay(), true, range.lastDay(), true).values())));
          };
      var columns = new PeriodColumns();
      for (int commit = 1; commit < 200; commit++) {
        var day = new Day(64 * (random.nextInt(20) - 10) - random.nextInt(2));
        if (random.nextInt(4) == 0) {
          days.remove(day);
          stored.remove(day);
        } else {
          days.put(day, new DayEntry(commit, TreePVector.empty(), 1, new TreeSet<>()));
          stored.put(day, Column.decimal("v" + commit, 0, ""));
        }
        reads.clear();

        assertThat(columns.of(List.copyOf(days.entrySet()), read).result())
            .as("seed %d", seed)
            .containsExactlyElementsOf(new TreeSet<>(stored.values()));
        if (commit > 30) {
          assertThat(reads).as("seed %d", seed).hasSizeLessThan(2).doesNotContain(TimeRange.ALL);
        }
      }
    }
  }
}
