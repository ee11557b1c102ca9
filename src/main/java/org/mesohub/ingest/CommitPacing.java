package org.mesohub.ingest;

/**
 * Delays group commits while queries lack CPU. Many writers then share fewer commits, and since
 * each commit leaves a run that every query opens, queries also get cheaper.
 */
final class CommitPacing {
  /** Fewer concurrent writers cannot starve queries, and are never delayed. */
  private static final int WRITERS_MIN = 4;

  /** A query waits for a worker about this often. */
  private static final int WAITS_PER_QUERY = 4;

  private static final long PAUSE_NANOS_MAX = 250_000_000;

  private CommitPacing() {}

  /**
   * The pause after a commit.
   *
   * @param puts those that shared it
   * @param waiting those in the queue; a long queue makes large groups without a pause
   */
  static long pauseNanos(int puts, int waiting, long queryDelayNanos) {
    return puts < WRITERS_MIN || waiting >= IngestLimits.GROUP_PUTS_MAX / 2
        ? 0
        : Math.min(PAUSE_NANOS_MAX, WAITS_PER_QUERY * queryDelayNanos);
  }
}
