package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SilenceTest {
  private final Silence silence = new Silence();

  @Test
  void it_lasts_since_the_first_who_waits_or_the_last_answer() {
    silence.waits(100);
    silence.waits(150);
    assertThat(silence.nanos(160)).isEqualTo(60);
    silence.broken(170);
    silence.waited();
    assertThat(silence.nanos(200)).isEqualTo(30);
  }

  @Test
  void a_reader_who_takes_its_time_makes_nobody_silent() {
    silence.waits(100);
    silence.broken(110);
    silence.waited();
    assertThat(silence.nanos(9_000)).isZero();
    silence.waits(9_000);
    assertThat(silence.nanos(9_010)).isEqualTo(10);
  }
}
