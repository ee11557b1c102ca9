package org.mesohub.node.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberClockSkewTest {
  private static final long HOUR = 3_600_000_000L;

  @Test
  void theDistanceIsTakenInTheMiddleOfTheWay() {
    var clocks = new MemberClockSkew();
    assertThat(clocks.seconds("n2")).isNaN();
    clocks.answered("n2", 1_000_000, 3_000_000, 2_000_000 + HOUR);
    assertThat(clocks.seconds("n2")).isEqualTo(3_600.0);
    clocks.answered("n2", 1_000_000, 1_000_000, 500_000);
    assertThat(clocks.seconds("n2")).isEqualTo(-0.5);
  }

  @Test
  void theEarliestClockOfThoseThatAnswerGoesOnWhateverThisNodesOwnDoes() {
    long[] nanos = {5};
    var clocks = new MemberClockSkew(() -> nanos[0]);
    assertThat(clocks.earliestMicros()).isEmpty();
    clocks.answered("n2", 9 * HOUR, 9 * HOUR, 3 * HOUR);
    nanos[0] += 30_000_000_000L;
    clocks.answered("n3", 9 * HOUR, 9 * HOUR, 4 * HOUR);
    assertThat(clocks.earliestMicros()).hasValue(3 * HOUR + 30_000_000);
    nanos[0] += 31_000_000_000L;
    assertThat(clocks.earliestMicros()).as("n2 is gone").hasValue(4 * HOUR + 31_000_000);
  }
}
