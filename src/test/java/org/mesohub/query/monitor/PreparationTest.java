package org.mesohub.query.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.query.monitor.Preparation.REPEAT_NANOS;
import static org.mesohub.query.monitor.Preparation.ROWS_MIN;

import org.junit.jupiter.api.Test;

class PreparationTest {
  @Test
  void isDueAfterALargeLoadOnceCommitsPause() {
    var preparation = new Preparation();
    assertThat(preparation.isDue(1, ROWS_MIN - 1, REPEAT_NANOS)).isFalse();
    assertThat(preparation.isDue(1, ROWS_MIN - 1, REPEAT_NANOS)).as("few rows").isFalse();
    assertThat(preparation.isDue(2, ROWS_MIN, 0)).as("a new commit").isFalse();
    assertThat(preparation.isDue(2, ROWS_MIN, 0)).isTrue();

    preparation.done(ROWS_MIN, 0);
    assertThat(preparation.isDue(2, 2 * ROWS_MIN - 1, REPEAT_NANOS - 1)).isFalse();
    assertThat(preparation.isDue(2, 2 * ROWS_MIN, 1)).isTrue();
    assertThat(preparation.isDue(2, ROWS_MIN, REPEAT_NANOS)).isTrue();
  }
}
