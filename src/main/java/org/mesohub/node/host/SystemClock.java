package org.mesohub.node.host;

import java.time.Instant;

/** The system clock: the one place where wall-clock time enters. */
public final class SystemClock {
  private SystemClock() {}

  /** Microseconds since 1970-01-01T00:00Z. */
  public static long micros() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
  }
}
