package org.mesohub.node.upkeep;

import java.util.concurrent.TimeUnit;

/**
 * Decides when to collect garbage. A pass lists every chunk of every member, so a node that takes
 * puts waits until it pays off: the bytes that compaction has written approximate the garbage that
 * it has left. For one thread.
 */
final class GarbageCollectionSchedule {
  /** Puts that were given up leave chunks behind, and so do leaders before this one. */
  private static final long PAUSE_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  /** Between two looks while commits go on, and while there is no room. */
  private static final long PAUSE_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

  /**
   * A store below {@link #SMALL_BYTES} is cheap to list. Deletions and reverts leave garbage that
   * compaction does not count, and which is soon a large part of it.
   */
  private static final long SMALL_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final long SMALL_BYTES = 256 << 20;

  /** While commits go on, garbage may grow to one part in so many of what is kept. */
  private static final int GARBAGE_SHARE = 8;

  /** Less is never worth a look while commits go on. */
  private static final long GARBAGE_BYTES_MIN = 1 << 20;

  /** Bytes that compaction writes while there is no room until it collects what they replace. */
  private static final long FULL_BYTES_MAX = 8 << 20;

  /** What a node is doing. */
  enum Load {
    /** Commits go on. */
    BUSY,
    /** There was none for a while. */
    IDLE,
    /** There is no room for any. */
    FULL
  }

  private long lookedNanos;
  private boolean looked;
  private long writtenThen;
  private long keptBytes;

  /**
   * @param nowNanos of a clock that only runs forward, as in all calls
   */
  GarbageCollectionSchedule(long nowNanos) {
    this.lookedNanos = nowNanos;
  }

  /**
   * @param writtenBytes by compaction since the node started, as in all calls
   * @param compacted whether days were compacted just now
   */
  boolean isDue(Load load, long nowNanos, long writtenBytes, boolean compacted) {
    long pause = nowNanos - lookedNanos;
    return switch (load) {
      case FULL -> compacted || pause >= PAUSE_NANOS_MIN;
      case IDLE -> compacted || writtenBytes > writtenThen || pause >= PAUSE_NANOS_MAX;
      case BUSY ->
          pause >= (keptBytes < SMALL_BYTES ? SMALL_PAUSE_NANOS : PAUSE_NANOS_MAX)
              || (isWorthIt(writtenBytes) && (!looked || pause >= PAUSE_NANOS_MIN));
    };
  }

  private boolean isWorthIt(long writtenBytes) {
    return writtenBytes - writtenThen >= Math.max(GARBAGE_BYTES_MIN, keptBytes / GARBAGE_SHARE);
  }

  /** Whether a node without room has to collect before it compacts on. */
  boolean hasUsedReserve(long writtenBytes) {
    return writtenBytes - writtenThen >= FULL_BYTES_MAX;
  }

  /**
   * Notes a look.
   *
   * @param kept bytes of the chunks that the catalogue referred to
   */
  void looked(long nowNanos, long writtenBytes, long kept) {
    looked = true;
    lookedNanos = nowNanos;
    writtenThen = writtenBytes;
    keptBytes = kept;
  }
}
