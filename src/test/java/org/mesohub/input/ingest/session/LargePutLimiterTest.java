package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions.Token;

class LargePutLimiterTest {
  @Test
  void a_lone_caller_gets_exactly_the_limit_and_its_retries_leave_a_slot_to_another() {
    for (int limit = 1; limit <= 40; limit++) {
      var limiter = new LargePutLimiter(limit);
      assertThat(admitted(limiter, "greedy", 0, 100)).isEqualTo(limit);
      assertThat(admitted(limiter, "greedy", limit, 100)).isZero();
      assertThat(admitted(limiter, "feed", 0, 1)).as("limit %d", limit).isOne();
    }
  }

  @Test
  void all_callers_together_get_a_quarter_more() {
    var limiter = new LargePutLimiter(16);
    assertThat(IntStream.range(0, 4).mapToLong(i -> admitted(limiter, "c" + i, 0, 30)))
        .containsExactly(16L, 3L, 1L, 0L);
  }

  private static long admitted(LargePutLimiter limiter, String caller, int from, int to) {
    long admitted = 0;
    for (int sequence = from; sequence < to; sequence++) {
      try {
        limiter.newSlot(caller, new Token(caller, sequence)).acquire();
        admitted++;
      } catch (ApiException e) {
        assertThat(e.reason()).isEqualTo(ApiException.Reason.OVERLOADED);
      }
    }
    return admitted;
  }
}
