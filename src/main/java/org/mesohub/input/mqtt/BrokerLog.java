package org.mesohub.input.mqtt;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs the events of one session at a bounded rate. Not thread-safe. */
final class BrokerLog {
  private static final Logger LOG = LoggerFactory.getLogger(BrokerLog.class);

  /** Of each level in a period, so that unlisted stations cannot hide a failure. */
  static final int LINES_MAX = 30;

  private static final long PERIOD_MICROS = TimeUnit.MINUTES.toMicros(10);
  private static final int LINE_CHARS_MAX = 700;

  private final String broker;
  private final LongSupplier clockMicros;
  private final Set<String> logged = new HashSet<>();
  private final int[] lines = new int[Level.values().length];
  private long periodEndMicros;

  BrokerLog(String broker, LongSupplier clockMicros) {
    this.broker = broker;
    this.clockMicros = clockMicros;
  }

  /** Logs a line, unless one that differs only in its numbers was logged in this period. */
  void similar(Level level, String text) {
    String line = printable(text);
    log(level, line.replaceAll("[0-9]+", "0"), line);
  }

  /** Logs a line, unless it was logged in this period. */
  void distinct(Level level, String text) {
    String line = printable(text);
    log(level, line, line);
  }

  /** Logs a change of the connection, which its back-off limits. */
  void always(Level level, String text) {
    LOG.atLevel(level).log("{}: {}", broker, text);
  }

  private void log(Level level, String key, String line) {
    long now = clockMicros.getAsLong();
    if (now >= periodEndMicros) {
      periodEndMicros = now + PERIOD_MICROS;
      logged.clear();
      Arrays.fill(lines, 0);
    }
    if (lines[level.ordinal()] < LINES_MAX && logged.add(key)) {
      boolean isLast = ++lines[level.ordinal()] == LINES_MAX;
      always(level, isLast ? line + " (further lines are suppressed for up to 10 minutes)" : line);
    }
  }

  /** One line of bounded length. */
  static String printable(String text) {
    return text.substring(0, Math.min(text.length(), LINE_CHARS_MAX))
        .replaceAll("[\\s\\p{Cc}]+", " ");
  }
}
