package org.mesohub.federation.peer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Suppresses repeated warnings about a peer. An error is reported once while it lasts, and once a
 * minute if it flaps; errors with ever-changing text a few times a minute. Not thread-safe.
 */
final class WarningThrottle {
  /** Maximum distinct errors logged per minute or outage; more are presumed to be variants. */
  static final int LOGGED_MAX = 8;

  static final long WINDOW_NANOS = 60_000_000_000L;

  /** The errors logged since the last recovery. */
  private final Set<String> active = new HashSet<>();

  /** When each error was last logged, within the last minute. */
  private final Map<String, Long> loggedNanos = new HashMap<>();

  private boolean everHealthy;

  /** Returns whether to log an error. A suppressed one may be logged when it recurs. */
  boolean onError(String text, long nowNanos) {
    loggedNanos.values().removeIf(before -> nowNanos - before >= WINDOW_NANOS);
    if (active.contains(text)
        || loggedNanos.containsKey(text)
        || Math.max(active.size(), loggedNanos.size()) >= LOGGED_MAX) {
      return false;
    }
    active.add(text);
    loggedNanos.put(text, nowNanos);
    return true;
  }

  /** Returns whether to log a success: the first one, and the first after a logged error. */
  boolean onRecovery() {
    boolean shouldLog = !everHealthy || !active.isEmpty();
    everHealthy = true;
    active.clear();
    return shouldLog;
  }
}
