package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An event loop by a clock of its own: it takes calls, then answers them. */
class LoadShedderTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long DEADLINE = SECOND / 2;

  /** To take a call, and to answer it; a refusal takes a seventh of both. */
  private static final long STEP = 100_000;

  private static final long REFUSAL = 2 * STEP / 7;
  private static final long PEAK = SECOND / (2 * STEP);

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private long now;
  private final LoadShedder delay = new LoadShedder(() -> now, tasks::add);
  private long refused;
  private long waitNanos;
  private long pauseAt = Long.MAX_VALUE;

  private boolean shouldShed() {
    return delay.shouldShed(DEADLINE, waitNanos);
  }

  /** Calls come at a rate for ten seconds; gives how many a second are answered in time. */
  private long goodput(long perSecond, boolean refuses) {
    long[] inTime = new long[1];
    long all = 10 * perSecond;
    for (long next = 0; next < all; ) {
      now = Math.max(now, next * SECOND / perSecond);
      for (long arrived = now; next < all && next * SECOND / perSecond <= arrived; next++) {
        long came = next * SECOND / perSecond;
        if (now >= pauseAt) {
          now += SECOND / 3;
          pauseAt = Long.MAX_VALUE;
        }
        if (refuses && shouldShed()) {
          refused++;
          now += REFUSAL;
          continue;
        }
        now += STEP;
        tasks.add(() -> {
          now += STEP;
          inTime[0] += now - came <= DEADLINE ? 1 : 0;
        });
      }
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }
    return inTime[0] / 10;
  }

  @Test
  void withoutRefusalsThreeTimesTheLoadIsAnsweredTooLate() {
    assertThat(goodput(3 * PEAK, false)).isLessThan(PEAK / 10);
  }

  @Test
  void mostOfWhatCanBeAnsweredIsAnsweredInTimeUnderThreeTimesTheLoad() {
    assertThat(goodput(3 * PEAK, true)).isBetween(PEAK * 6 / 10, PEAK);
    assertThat(refused).isPositive();
  }

  @Test
  void burstsWithRestBetweenAreNoOverload() {
    for (int burst = 0; burst < 20; burst++) {
      now = burst * SECOND;
      for (int call = 0; call < PEAK / 5; call++) {
        assertThat(shouldShed()).as("call %d of burst %d", call, burst).isFalse();
        now += STEP;
        tasks.add(() -> now += STEP);
      }
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }
  }

  @Test
  void nobodyIsRefusedByALoopThatKeepsUpEvenAfterAPause() {
    pauseAt = 5 * SECOND;
    assertThat(goodput(PEAK * 6 / 10, true)).isEqualTo(PEAK * 6 / 10);
    assertThat(refused).isZero();
  }

  @Test
  void whoWouldWaitForAPlaceTooLongIsRefused() {
    waitNanos = DEADLINE / 10;
    assertThat(shouldShed()).isFalse();
    waitNanos = DEADLINE / 5;
    assertThat(shouldShed()).isTrue();
    assertThat(delay.shouldShed(10 * SECOND, 4 * SECOND)).isFalse(); // a crowd that has time
    assertThat(delay.shouldShed(10 * SECOND, 5 * SECOND)).isTrue();
    assertThat(delay.shouldShed(Long.MAX_VALUE, 60 * SECOND)).isFalse();
  }
}
