package org.mesohub.storage.store.engine;

/** Decides, once per period, whether to compact the store file. For one thread. */
final class IdleCompactionSchedule {
  /** Below the 95 % that compaction aims for, so that not every write causes another pass. */
  private static final int LIVE_PERCENT_MIN = 85;

  /** Less is not worth a pass, and does not count as a gain. */
  private static final long GAIN_BYTES_MIN = 1 << 20;

  /** A pass is followed by a pause this many times as long. */
  private static final int PAUSE_FACTOR = 4;

  private static final int PAUSE_PERIODS_MIN = 2;
  private static final int PAUSE_PERIODS_MAX = 720;

  /** Longer than the time between the checkpoints of a feed. */
  private static final int SETTLED_PERIODS = 18;

  private long writesSeen = -1;
  private long quietPeriods;
  private long pausePeriods;

  /** Doubles with each pass that gains nothing. */
  private int backOffPeriods = PAUSE_PERIODS_MIN;

  /**
   * @param writes a count that every write of a client raises
   */
  boolean isDue(long writes, long fileBytes, long liveBytes) {
    quietPeriods = writes == writesSeen ? quietPeriods + 1 : 0;
    writesSeen = writes;
    boolean sparse =
        fileBytes - liveBytes >= GAIN_BYTES_MIN && liveBytes * 100 < fileBytes * LIVE_PERCENT_MIN;
    if (!sparse) {
      backOffPeriods = PAUSE_PERIODS_MIN;
    }
    if (pausePeriods > 0) {
      pausePeriods--;
      return false;
    }
    return sparse
        && quietPeriods >= (fileBytes - liveBytes < EngineFile.SLACK_BYTES ? SETTLED_PERIODS : 1);
  }

  /** Records a pass that took some whole periods. */
  void compacted(long periods, long gainedBytes) {
    backOffPeriods =
        gainedBytes >= GAIN_BYTES_MIN
            ? PAUSE_PERIODS_MIN
            : Math.min(PAUSE_PERIODS_MAX, 2 * backOffPeriods);
    pausePeriods = Math.max(backOffPeriods, PAUSE_FACTOR * periods);
  }
}
