package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.HistoryExpiredException;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.AsOfText;

/** Times are resolved to commits, against a plain map of all commits. */
class AsOfTest {
  private static final long HOUR = 3_600_000_000L;
  private static final long NOW = 100_000 * HOUR;

  private final TreeMap<Long, Long> commitsByTime = new TreeMap<>();
  private final List<ByteString> journal = new ArrayList<>();
  private CatalogueState state = CatalogueState.empty("here");

  private void commit(long micros) {
    state = state.at(micros).committed();
    commitsByTime.put(micros, state.commit());
    journal.add(
        CommitRecord.newBuilder()
            .setCommit(state.commit())
            .setTimeUs(micros)
            .build()
            .toByteString());
  }

  private void commitAtHours(int... hours) {
    for (int hour : hours) {
      commit(hour * HOUR);
    }
  }

  private void edit(int hour, String cluster, long stampMicros) {
    commit(hour * HOUR);
    var stamp = new Stamp("b" + hour, cluster, 0, stampMicros, "ops", "");
    var batch = new EditBatch(stamp, List.of(), List.of(), 0);
    state = state.withEdits(EditsDelta.newBuilder().addBatches(batch.toProto()).build());
  }

  private AsOf.Found at(long micros) {
    return new AsOf(0, micros, NOW).find(state);
  }

  @Test
  void a_time_gives_its_commit_or_an_earlier_one_with_the_number_of_those_in_doubt() {
    var random = new Random(109);
    long time = HOUR;
    for (int i = 0; i < 400; i++) {
      commit(time);
      time += random.nextLong(random.nextInt(10) == 0 ? 50 * HOUR : 2 * HOUR);
    }
    for (int kept : List.of(400, 150, 1, 0)) {
      state = state.withJournal(journal.subList(400 - kept, 400));
      for (long asked = HOUR; asked < time + HOUR; asked += HOUR / 2) {
        long right = commitsByTime.floorEntry(asked).getValue();
        AsOf.Found found = at(asked);
        assertThat(right).isBetween(found.commit(), found.commit() + found.undated());
        assertThat(commitsByTime.headMap(asked - 6 * HOUR, true).values())
            .allMatch(commit -> commit <= found.commit());
        if (right > 400 - kept) {
          assertThat(found).isEqualTo(new AsOf.Found(right, asked, 0));
        }
      }
    }
  }

  @Test
  void an_own_edit_before_the_time_counts_although_the_journal_has_dropped_it() {
    commitAtHours(10, 11);
    edit(12, "", Stamp.NONE.timeMicros());
    edit(14, "partner", 11 * HOUR);
    commitAtHours(17, 30);
    assertThat(at(12 * HOUR - 1).commit()).isEqualTo(1);
    assertThat(at(13 * HOUR)).isEqualTo(new AsOf.Found(3, 13 * HOUR, 1));
    assertThat(at(16 * HOUR)).isEqualTo(new AsOf.Found(4, 16 * HOUR, 0));
  }

  @Test
  void a_time_outside_the_history_is_refused() {
    assertThatThrownBy(() -> at(HOUR)).hasMessageContaining("this cluster has no commits");
    commitAtHours(10, 20, 30);
    assertThatThrownBy(() -> at(10 * HOUR - 1)).isInstanceOf(HistoryExpiredException.class);
    assertThatThrownBy(() -> at(NOW + 1)).hasMessageContaining("in the future");
    state = state.withRetention(state.retention().raised(2)).withJournal(journal);
    assertThat(at(20 * HOUR).commit()).isEqualTo(2);
    assertThatThrownBy(() -> at(19 * HOUR))
        .isInstanceOf(HistoryExpiredException.class)
        .hasMessage(
            "as of 1970-01-01T19:00:00Z: the history of this cluster begins later, with commit 2;"
                + " use that commit, or a time from 1970-01-01T20:00:00Z");
  }

  @Test
  void a_time_that_a_restore_has_lost_is_refused() {
    commitAtHours(10, 11, 12);
    state =
        RestoreOverlay.of(
            CatalogueState.empty("next").at(40 * HOUR),
            state.at(20 * HOUR),
            CommitRows.getDefaultInstance(),
            List.of());
    assertThat(at(20 * HOUR)).isEqualTo(new AsOf.Found(3, 20 * HOUR, 0));
    assertThatThrownBy(() -> at(21 * HOUR))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("it was lost when the cluster was restored to commit 3");
    assertThat(at(40 * HOUR).commit()).isEqualTo(state.commit());
  }

  @Test
  void the_clock_of_a_commit_stops_at_the_next_one() {
    commitAtHours(10, 50);
    assertThat(new AsOf(1, 0, NOW).find(state).clockMicros()).isEqualTo(50 * HOUR);
    assertThat(new AsOf(2, 0, NOW).find(state).clockMicros()).isEqualTo(NOW);
  }

  @Test
  void digits_are_a_commit_and_a_date_is_its_start_in_a_named_zone() {
    assertThat(AsOfText.parse("1799131590504", "", NOW).commit()).isEqualTo(1799131590504L);
    assertThat(AsOfText.parse("1970-01-02", "-06:00", NOW).micros()).isEqualTo(30 * HOUR);
    assertThat(AsOfText.parse("1970-01-02", "station", NOW).micros()).isEqualTo(24 * HOUR);
    assertThatThrownBy(() -> AsOfText.parse("June", "", NOW)).hasMessageContaining("neither");
  }
}
