package org.mesohub.cluster.raft.ratis;

/** Decides, once per period, whether an idle log is worth a snapshot. Not thread-safe. */
public final class IdleSnapshotSchedule {
  /** One segment: Ratis purges nothing smaller. */
  private static final long LOG_BYTES_MIN = 4 << 20;

  /** Growth in a period that still counts as idle, since readiness probes are entries too. */
  private static final long IDLE_BYTES_MAX = 1 << 10;

  private long bytesSeen;

  /** The length from which the next snapshot is due; a failed one waits for another segment. */
  private long bytesDue = LOG_BYTES_MIN;

  /**
   * @param logBytes size of the entries since the latest snapshot
   * @param postponed whether the state is about to shrink
   */
  public boolean isDue(long logBytes, boolean postponed) {
    long growth = logBytes - bytesSeen;
    bytesSeen = logBytes;
    if (growth < 0) {
      bytesDue = LOG_BYTES_MIN;
      return false;
    }
    if (postponed || growth > IDLE_BYTES_MAX || logBytes < bytesDue) {
      return false;
    }
    bytesDue = logBytes + LOG_BYTES_MIN;
    return true;
  }
}
