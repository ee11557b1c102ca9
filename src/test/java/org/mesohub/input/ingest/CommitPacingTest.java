package org.mesohub.input.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitPacingTest {
  @Test
  void onlyManyWritersBesideWaitingQueriesAreDelayed() {
    assertThat(CommitPacing.pauseNanos(30, 30, false, 20_000_000)).isEqualTo(160_000_000);
    assertThat(CommitPacing.pauseNanos(30, 30, false, 60_000_000_000L)).isEqualTo(750_000_000);
    assertThat(CommitPacing.pauseNanos(30, 30, false, 0)).isZero();
    assertThat(CommitPacing.pauseNanos(1, 0, false, 20_000_000)).isZero();
    assertThat(CommitPacing.pauseNanos(30, IngestLimits.GROUP_PUTS_MAX, false, 20_000_000))
        .isZero();
  }

  @Test
  void aPutThatWasLeftOverDoesNotWaitThroughASecondLongPause() {
    assertThat(CommitPacing.pauseNanos(30, 30, true, 60_000_000_000L)).isEqualTo(100_000_000);
  }
}
