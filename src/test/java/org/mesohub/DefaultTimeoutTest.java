package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DefaultTimeoutTest {
  /** JUnit only logs a setting that it cannot parse, and then runs without a timeout. */
  @Test
  void aTestWithoutAnnotationRunsOnAThreadThatCanBeAbandoned() {
    assertThat(Thread.currentThread().getName()).startsWith("junit-timeout-thread");
  }
}
