package org.mesohub.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** Histories of 10,000 reads, one every 10 ms. */
class ReadLatencyTest {
  private static final int READS = 10_000;

  @Test
  void oneReadInAThousandMayBeLate() {
    assertThat(violations(history(i -> i % 1_000 == 0 ? 2_001 : 30))).isEmpty();
    assertThat(violations(history(i -> i % 999 == 0 ? 2_001 : 30)))
        .singleElement()
        .asString()
        .startsWith("11 of 10000 reads failed or took over 2 s");
    assertThat(violations(history(i -> 2_000))).isEmpty();
  }

  @Test
  void aReadThatFailsAtOnceIsLate() {
    List<Op> history = history(i -> 30);
    for (int i = 0; i < 11; i++) {
      history.add(read("r1", i * 900, 1, Op.Outcome.FAIL));
    }
    assertThat(violations(history)).singleElement().asString().startsWith("11 of 10011 reads");
  }

  @Test
  void theFinalReadsDoNotCount() {
    List<Op> history = history(i -> 30);
    for (int i = 0; i < 100; i++) {
      history.add(read(Load.FINAL_READER, READS + i, 5_000, Op.Outcome.FAIL));
    }
    assertThat(violations(history)).isEmpty();
  }

  @Test
  void aTrendWithinTheDeadlineFailsAlsoAfterASlowWarmUp() {
    assertThat(violations(history(i -> i < READS / 4 ? 900 : i / 10)))
        .singleElement()
        .asString()
        .startsWith("reads became slower: p50");
    assertThat(violations(history(i -> i > READS * 0.9 && i % 10 == 0 ? 1_500 : 30)))
        .singleElement()
        .asString()
        .startsWith("reads became slower: p99");
  }

  @Test
  void warmUpAndNoiseAreNoTrend() {
    assertThat(violations(history(i -> i < READS / 4 ? 900 : 30))).isEmpty();
    assertThat(violations(history(i -> i < READS / 2 ? 2 : 40))).isEmpty();
  }

  @Test
  void aRunWithoutReadersPasses() {
    assertThat(violations(List.of())).isEmpty();
    assertThat(new ReadLatency(List.of())).asString().endsWith("-, -, -, - ms");
  }

  private static List<String> violations(List<Op> history) {
    return new ReadLatency(history).violations();
  }

  private static List<Op> history(IntToLongFunction millis) {
    var history = new ArrayList<Op>();
    for (int i = 0; i < READS; i++) {
      history.add(read("r0", i, millis.applyAsLong(i), Op.Outcome.OK));
    }
    return history;
  }

  private static Op read(String client, int number, long millis, Op.Outcome outcome) {
    long begin = number * 10_000_000L;
    return new Op.Read(
        client, begin, begin + millis * 1_000_000, outcome, 1, List.of("K0"), new long[1], "");
  }
}
