package org.mesohub.federation.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.Batches;

class RetryBacklogTest {
  private static final int ROWS = 5_000;

  private static ObservationBatch rows(int from, int to) {
    return new ObservationBatch(
        to - from,
        List.of(new StationKey("1", "a"), new StationKey("1", "b")),
        IntStream.range(from, to).map(row -> row % 2).toArray(),
        LongStream.range(from, to).toArray(),
        List.of());
  }

  /** Tries some; those that do not stay are owed still. */
  private static int next(RetryBacklog owed, LongPredicate stays) {
    ObservationBatch tried = owed.next();
    int[] missing =
        IntStream.range(0, tried.rows())
            .filter(row -> !stays.test(tried.timeMicros()[row]))
            .toArray();
    owed.recordResult(tried, Batches.gather(tried, missing, missing.length));
    return tried.rows();
  }

  @Test
  void rows_are_owed_once() {
    var owed = new RetryBacklog();
    owed.add(rows(0, 10));
    owed.add(rows(5, 15));
    assertThat(owed.size()).isEqualTo(15);
    ObservationBatch all = owed.next();
    assertThat(all.timeMicros()).containsExactly(LongStream.range(0, 15).toArray());
    assertThat(all.stationAt(3)).hasToString("1/b");
    assertThat(owed.size()).as("until they are there").isEqualTo(15);
  }

  @Test
  void what_never_stays_costs_little_and_is_sent_when_it_does() {
    var owed = new RetryBacklog();
    owed.add(rows(0, ROWS));
    var sizes = new ArrayList<Integer>();
    for (int i = 0; i < 7; i++) {
      sizes.add(next(owed, time -> false));
    }
    assertThat(sizes).containsExactly(ROWS, 625, 78, 9, 1, 1, 1);
    int tries = 0;
    for (; owed.size() > 0; tries++) {
      next(owed, time -> true);
    }
    assertThat(tries).isLessThan(10);
  }

  /** All of a put is lost with the row that spoils it. */
  @Test
  void others_come_in_spite_of_one_that_spoils_puts() {
    var owed = new RetryBacklog();
    owed.add(rows(0, ROWS));
    int tries = 0;
    for (; owed.size() > 1; tries++) {
      ObservationBatch tried = owed.next();
      boolean spoilt = LongStream.of(tried.timeMicros()).anyMatch(time -> time == 1_234);
      owed.recordResult(tried, spoilt ? tried : rows(0, 0));
    }
    assertThat(tries).isLessThan(100);
    assertThat(owed.next().timeMicros()).containsExactly(1_234);
  }
}
