package org.mesohub.support.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BreakerTest {
  private static final long MIN = 1_000;
  private static final long MAX = 30_000;

  private static Breaker open(int failures, long nowNanos) {
    var breaker = new Breaker(failures, MIN, MAX);
    for (int i = 0; i < failures; i++) {
      assertThat(breaker.isOpen()).isFalse();
      assertThat(breaker.tryProbe(nowNanos)).isFalse();
      assertThat(breaker.tryCall(nowNanos)).isTrue();
      breaker.failed(nowNanos);
    }
    assertThat(breaker.isOpen()).isTrue();
    return breaker;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void one_is_tried_after_each_pause_which_doubles_up_to_a_bound(int failures) {
    long now = 5;
    Breaker breaker = open(failures, now);
    long pause = MIN;
    for (int i = 0; i < 10; i++) {
      assertThat(breaker.tryProbe(now + pause - 1)).isFalse();
      now += pause;
      assertThat(breaker.tryProbe(now)).isTrue();
      assertThat(breaker.tryProbe(now)).isFalse();
      assertThat(breaker.isOpen()).isTrue();
      breaker.failed(now);
      pause = Math.min(2 * pause, MAX);
    }
    assertThat(pause).isEqualTo(MAX);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void a_success_closes_it_and_the_next_pause_is_the_first_again(int failures) {
    Breaker breaker = open(failures, 0);
    assertThat(breaker.tryProbe(MIN)).isTrue();
    breaker.failed(MIN);
    breaker.succeeded();
    assertThat(breaker.isOpen()).isFalse();
    for (int i = 0; i < failures; i++) {
      breaker.failed(MIN);
    }
    assertThat(breaker.tryProbe(2 * MIN - 1)).isFalse();
    assertThat(breaker.tryProbe(2 * MIN)).isTrue();
  }

  @Test
  void only_failures_in_a_row_open_it() {
    var breaker = new Breaker(3, MIN, MAX);
    for (int i = 0; i < 5; i++) {
      breaker.failed(0);
      breaker.failed(0);
      breaker.succeeded();
    }
    assertThat(breaker.isOpen()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void calls_from_before_do_not_make_the_pause_longer(int failures) {
    Breaker breaker = open(failures, 0);
    for (int i = 0; i < 100; i++) {
      breaker.failed(i);
    }
    assertThat(breaker.tryProbe(MIN)).isTrue();
  }

  @Test
  void a_call_that_tells_nothing_lets_the_next_one_try() {
    Breaker breaker = open(1, 0);
    assertThat(breaker.tryCall(MIN)).isTrue();
    assertThat(breaker.tryProbe(MIN)).isFalse();
    breaker.released();
    assertThat(breaker.isOpen()).isTrue();
    assertThat(breaker.tryCall(MIN)).isTrue();
  }

  @Test
  void other_signs_open_it_at_once_and_change_nothing_when_it_is_open() {
    var breaker = new Breaker(3, MIN, MAX);
    breaker.trip(0);
    assertThat(breaker.isOpen()).isTrue();
    assertThat(breaker.tryProbe(0)).isTrue();
    breaker.failed(0);
    breaker.trip(MIN - 1);
    assertThat(breaker.tryProbe(MIN - 1)).isFalse();
    assertThat(breaker.tryProbe(MIN)).isTrue();
    breaker.succeeded();
    assertThat(breaker.isOpen()).isFalse();
  }
}
