package org.mesohub.input.ingest;

/**
 * Delays group commits while queries lack CPU. Many writers then share fewer commits, and since
 * each commit leaves a run that every query opens, queries also get cheaper.
 */
final class CommitPacing {
  /** Fewer concurrent writers cannot starve queries, and are never delayed. */
  private static final int WRITERS_MIN = 4;

  /** A query waits about four times, so the pause is twice its whole wait. */
  private static final int PAUSE_FACTOR = 8;

  /** Leaves most of a client timeout of 2 s for the commits before and after it. */
  private static final long PAUSE_NANOS_MAX = 750_000_000;

  /** The shorter limit of a pause before a put that may have waited through the previous pause. */
  private static final long REPEATED_PAUSE_NANOS_MAX = 100_000_000;

  private CommitPacing() {}

  /**
   * The pause after a commit.
   *
   * @param puts number of puts that shared the commit
   * @param waiting number of queued jobs; a long queue makes large groups without a pause
   * @param hasDeferred whether a job that was queued before the commit could not join it
   */
  static long pauseNanos(int puts, int waiting, boolean hasDeferred, long queryDelayNanos) {
    long max = hasDeferred ? REPEATED_PAUSE_NANOS_MAX : PAUSE_NANOS_MAX;
    return puts < WRITERS_MIN || waiting >= IngestLimits.GROUP_PUTS_MAX / 2
        ? 0
        : Math.min(max, PAUSE_FACTOR * queryDelayNanos);
  }
}
