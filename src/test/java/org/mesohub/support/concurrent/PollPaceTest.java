package org.mesohub.support.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PollPaceTest {
  @Test
  void itSlowsDownAfterTenQuietSecondsUntilSomethingHappens() {
    var pace = new PollPace(100);

    assertThat(LongStream.generate(() -> pace.after(false)).limit(99)).containsOnly(100L);
    assertThat(LongStream.generate(() -> pace.after(false)).limit(99)).containsOnly(1_000L);
    assertThat(pace.after(true)).isEqualTo(100);
    assertThat(pace.after(false)).isEqualTo(100);
  }
}
