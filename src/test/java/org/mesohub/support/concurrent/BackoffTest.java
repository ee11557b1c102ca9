package org.mesohub.support.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void doubles_up_to_the_maximum_until_it_is_reset() {
    var backoff = new Backoff(100, 500);
    assertThat(LongStream.generate(backoff::next).limit(5))
        .containsExactly(100L, 200L, 400L, 500L, 500L);
    assertThat(backoff.nextWithJitter()).isBetween(250L, 500L);
    backoff.reset();
    assertThat(backoff.next()).isEqualTo(100);
  }
}
