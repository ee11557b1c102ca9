package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

/** What a node's log leaves out. */
class LoggingTest {
  private static final String CONTEXT = "io.vertx.core.impl.ContextImpl";

  @Test
  void onlyTheFailureThatIsToldTwiceIsLeftOut() {
    assertThat(decide(CONTEXT, new IllegalStateException("Promise already completed")))
        .isEqualTo(FilterReply.DENY);
    assertThat(decide(CONTEXT, new IllegalStateException("anything else")))
        .isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide(CONTEXT, null)).isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide("org.mesohub", new IllegalStateException("Promise already completed")))
        .isEqualTo(FilterReply.NEUTRAL);
  }

  private static FilterReply decide(String logger, Throwable failure) {
    var context = new LoggerContext();
    return new Logging.LateFailures()
        .decide(
            new LoggingEvent("", context.getLogger(logger), Level.ERROR, "text", failure, null));
  }
}
