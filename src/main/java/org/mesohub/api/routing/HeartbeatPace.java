package org.mesohub.api.routing;

import java.time.Duration;

/**
 * Decides when a digest stream sends an update. A stream is quiet while its subscriber sends no
 * requests. Times are those of {@link System#nanoTime}. Not thread-safe.
 */
public final class HeartbeatPace {
  /** The time without a request after which a stream becomes quiet. */
  public static final Duration QUIET_AFTER = Duration.ofSeconds(40);

  /** The interval of a quiet stream: below the minute for which proxies keep a silent call. */
  public static final Duration QUIET_INTERVAL = Duration.ofSeconds(40);

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Duration quietAfter;
  private long requestNanos;
  private long sentNanos;
  private long commitSentNanos;
  private boolean quiet;

  public HeartbeatPace(Duration quietAfter, long nowNanos) {
    this.quietAfter = quietAfter;
    this.requestNanos = nowNanos;
    this.sentNanos = nowNanos - INTERVAL.toNanos();
    this.commitSentNanos = nowNanos - QUIET_INTERVAL.toNanos();
  }

  /** Whether the last update has announced that the stream is quiet. */
  public boolean isQuiet() {
    return quiet;
  }

  /** Records a request of the subscriber. On a quiet stream, a heartbeat is then due. */
  public void onRequest(long nowNanos) {
    requestNanos = nowNanos;
  }

  public boolean isHeartbeatDue(long nowNanos) {
    return quiet
        ? !isIdle(nowNanos) || nowNanos - sentNanos >= QUIET_INTERVAL.toNanos()
        : nowNanos - sentNanos >= INTERVAL.toNanos();
  }

  /** Whether a new commit alone causes an update. A quiet stream reports one in each interval. */
  public boolean reportsCommit(long nowNanos) {
    return !quiet || nowNanos - commitSentNanos >= QUIET_INTERVAL.toNanos();
  }

  /** Records an update, which must announce {@link #isQuiet} as it is afterwards. */
  public void onSent(boolean hasNewCommit, long nowNanos) {
    if (quiet && hasNewCommit) {
      commitSentNanos = nowNanos;
    }
    sentNanos = nowNanos;
    quiet = isIdle(nowNanos);
  }

  private boolean isIdle(long nowNanos) {
    return nowNanos - requestNanos >= quietAfter.toNanos();
  }
}
