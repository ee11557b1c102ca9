package org.mesohub.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitPacingTest {
  @Test
  void onlyManyWritersBesideWaitingQueriesAreDelayed() {
    assertThat(CommitPacing.pauseNanos(30, 30, 20_000_000)).isEqualTo(80_000_000);
    assertThat(CommitPacing.pauseNanos(30, 30, 60_000_000_000L)).isEqualTo(250_000_000);
    assertThat(CommitPacing.pauseNanos(30, 30, 0)).isZero();
    assertThat(CommitPacing.pauseNanos(1, 0, 20_000_000)).isZero();
    assertThat(CommitPacing.pauseNanos(30, IngestLimits.GROUP_PUTS_MAX, 20_000_000)).isZero();
  }
}
