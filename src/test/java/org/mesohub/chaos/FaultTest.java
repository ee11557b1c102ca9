package org.mesohub.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FaultTest {
  private static final long SECOND = 1_000_000_000;
  private static final long[] ACKNOWLEDGED = {10, 20, 90, 100, 400};

  @Test
  void a_pause_counts_when_it_touches_the_span() {
    assertThat(Fault.longestPause(ACKNOWLEDGED, 15, 95)).isEqualTo(70);
    assertThat(Fault.longestPause(ACKNOWLEDGED, 15, 100)).isEqualTo(300);
    assertThat(Fault.longestPause(ACKNOWLEDGED, 91, 99)).isEqualTo(10);
  }

  @Test
  void without_two_acknowledgements_there_is_none() {
    assertThat(Fault.longestPause(new long[] {5}, 0, 10)).isZero();
  }

  @Test
  void a_majority_that_stops_is_told() {
    Fault cut = fault(Scenario.LEADER_ALONE, 10, 30, 31);
    assertThat(tooLong(List.of(cut), history(5, 12, 20, 29, 31))).isEmpty();
    assertThat(tooLong(List.of(cut), history(5, 12, 29, 31)))
        .singleElement()
        .asString()
        .contains("no put was acknowledged for 17000 ms");
    assertThat(tooLong(List.of(cut), history(5))).hasSize(1);
  }

  @Test
  void a_long_pause_is_told_with_what_the_processors_did_in_it() {
    var processors = new Processors();
    processors.note(5 * SECOND, "cpu  0 0 0 0 0 0 0 0 0 0");
    processors.note(12 * SECOND, "cpu  900 0 0 0 0 0 0 100 0 0");
    processors.note(29 * SECOND, "cpu  1100 10 50 80 20 15 25 700 99 0");
    processors.note(31 * SECOND, "cpu  5000 10 50 80 20 15 25 700 99 0");
    List<Fault> cut = List.of(fault(Scenario.LEADER_ALONE, 10, 30, 31));

    assertThat(Fault.tooLong(cut, history(5, 12, 29, 31), processors))
        .singleElement()
        .asString()
        .endsWith("allowed (processors meanwhile: 10 % idle, 60 % stolen by the host)");
    assertThat(tooLong(cut, history(5, 12, 29, 31))).singleElement().asString().endsWith("allowed");
  }

  @Test
  void a_late_recovery_is_told() {
    assertThat(tooLong(List.of(fault(Scenario.BRIDGE, 10, 15, 26)), history(9, 14, 16, 20)))
        .singleElement()
        .asString()
        .contains("well only 11000 ms after its end");
  }

  @Test
  void slow_failovers_are_told_by_their_median_and_by_their_tail() {
    assertThat(slowFailovers(200, 300, 700, 900, 1_500)).isEmpty();
    assertThat(slowFailovers(200, 300, 701, 900, 1_500))
        .singleElement()
        .asString()
        .contains("701 ms at p50");
    assertThat(slowFailovers(200, 300, 400, 500, 1_501))
        .singleElement()
        .asString()
        .contains("1501 at p99");
    assertThat(slowFailovers(900, 900)).isEmpty();
  }

  private static List<String> tooLong(List<Fault> faults, List<Op> history) {
    return Fault.tooLong(faults, history, new Processors());
  }

  /** Of kills that come so many milliseconds before the next put is acknowledged. */
  private static List<String> slowFailovers(long... millis) {
    long[] seconds = LongStream.rangeClosed(1, millis.length).map(i -> 10 * i).toArray();
    var kills = new ArrayList<Fault>();
    for (int i = 0; i < millis.length; i++) {
      long end = seconds[i] * SECOND;
      long begin = end - millis[i] * 1_000_000;
      kills.add(new Fault(Scenario.KILL_LEADER, List.of(), begin, end, end, 1, 2));
    }
    return Fault.slowFailovers(kills, history(seconds));
  }

  private static Fault fault(Scenario scenario, long begin, long over, long well) {
    return new Fault(scenario, List.of(), begin * SECOND, over * SECOND, well * SECOND, 1, 2);
  }

  /** Puts that took a tenth of a second each. */
  private static List<Op> history(long... acknowledgedSeconds) {
    return LongStream.of(acknowledgedSeconds)
        .<Op>mapToObj(end ->
            new Op.Put(
                "w",
                "t" + end,
                end * SECOND - SECOND / 10,
                end * SECOND - SECOND / 10,
                end * SECOND,
                Op.Outcome.OK,
                end,
                end,
                List.of("K1"),
                ""))
        .toList();
  }
}
