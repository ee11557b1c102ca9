package org.mesohub.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;

class ChangedRowsTest {
  private static final StationKey STATION = new StationKey("farm", "A");

  @Test
  void few_rows_are_named_exactly_and_many_by_the_range_around_them() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      var changes = new ChangedRows(new Day(0), List.of(), List.of());
      var put = new TreeSet<Long>();
      int count = 0;
      for (int batch = random.nextInt(1, 5); batch > 0; batch--) {
        long[] times = random.longs(random.nextInt(1, 50), 0, 500).sorted().toArray();
        changes.add(
            new ObservationBatch(
                times.length, List.of(STATION), new int[times.length], times, List.of()));
        LongStream.of(times).forEach(put::add);
        count += times.length;
      }
      List<TimeRange> ranges = changes.of(List.of(STATION), false, TimeRange.ALL);
      List<Long> named =
          LongStream.range(0, 500)
              .filter(time -> ranges.stream().anyMatch(one -> one.contains(time)))
              .boxed()
              .toList();

      assertThat(named)
          .as("seed %d", seed)
          .containsAll(put)
          .startsWith(put.first())
          .endsWith(put.last());
      assertThat(ranges).as("seed %d", seed).hasSizeLessThanOrEqualTo(64);
      if (count <= 64) {
        assertThat(named).as("seed %d", seed).hasSameSizeAs(put);
      }
    }
  }

  @Test
  void a_flag_counts_whenever_a_later_commit_has_made_or_reached_it() {
    var period = new TimeRange(10, 20);
    Edit flag =
        at(1, new Edit(STATION, period, new Change.Flag("air_temperature", Change.Grade.BAD), ""));
    Edit withdrawal = at(2, Edit.withdrawal("farm", flag.id(), ""));
    Edit undone = at(3, Edit.withdrawal("farm", withdrawal.id(), ""));
    var ledger =
        new Ledger(
            List.of(
                flag,
                withdrawal,
                undone,
                at(4, new Edit(STATION, period, new Change.Note("mown"), ""))));

    for (int commit = 0; commit < 3; commit++) {
      assertThat(ChangedRows.editedAfter(ledger, commit))
          .containsExactly(new ChangedRows.Edited(STATION, period));
    }
    assertThat(ChangedRows.editedAfter(ledger, 3)).isEmpty();
  }

  private static Edit at(int commit, Edit edit) {
    return edit.stamped(new Stamp("batch" + commit, "", commit, commit, "", ""), 0);
  }
}
