package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.api.routing.HeartbeatPace.QUIET_AFTER;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class HeartbeatPaceTest {
  private static final long TICK_NANOS = 50_000_000;
  private static final int TICKS_PER_SECOND = 20;

  /** The ticks at which updates are sent during ten minutes. */
  private static List<Integer> updates(IntPredicate requests, IntPredicate commits) {
    var pace = new HeartbeatPace(QUIET_AFTER, 0);
    var sent = new ArrayList<Integer>();
    boolean isUntold = false;
    for (int tick = 0; tick < 600 * TICKS_PER_SECOND; tick++) {
      long now = tick * TICK_NANOS;
      if (requests.test(tick)) {
        pace.onRequest(now);
      }
      isUntold |= commits.test(tick);
      if (pace.isHeartbeatDue(now) || (commits.test(tick) && pace.reportsCommit(now))) {
        pace.onSent(isUntold, now);
        isUntold = false;
        sent.add(tick);
      }
    }
    return sent;
  }

  private static List<Integer> secondsAfter(int first, List<Integer> ticks) {
    return ticks.stream()
        .filter(tick -> tick > first * TICKS_PER_SECOND)
        .map(tick -> tick / TICKS_PER_SECOND)
        .toList();
  }

  @Test
  void requests_keep_a_stream_in_use() {
    IntPredicate halfMinutes = tick -> tick % (30 * TICKS_PER_SECOND) == 0;
    assertThat(updates(halfMinutes, tick -> false)).hasSize(1_200);
  }

  @Test
  void an_idle_stream_has_a_heartbeat_every_40_seconds() {
    assertThat(secondsAfter(40, updates(tick -> false, tick -> false)))
        .startsWith(80, 120, 160)
        .hasSize(13);
  }

  @Test
  void a_request_ends_the_quiet_at_once() {
    int request = 100 * TICKS_PER_SECOND + 3;
    assertThat(updates(tick -> tick == request, tick -> false))
        .containsSequence(80 * TICKS_PER_SECOND, request, request + 10);
  }

  @Test
  void a_quiet_stream_reports_a_rare_commit_at_once_and_frequent_ones_together() {
    IntPredicate rare = tick -> tick % (100 * TICKS_PER_SECOND) == 0;
    assertThat(secondsAfter(40, updates(tick -> false, rare))).contains(100, 200, 300);
    assertThat(secondsAfter(41, updates(tick -> false, tick -> true))).hasSize(13);
  }
}
