package org.mesohub.support.heap;

/** Postpones background work while the pool is full, for a limited time. Not thread-safe. */
public final class Deferral {
  /** Short, because the runs that wait for compaction make scans larger. */
  static final long NANOS_MAX = 10_000_000_000L;

  private final HeapPool pool;
  private boolean waiting;
  private long sinceNanos;

  public Deferral(HeapPool pool) {
    this.pool = pool;
  }

  /** Whether work of so many bytes may start now. */
  public boolean admits(long bytes, long nowNanos) {
    if (!waiting) {
      sinceNanos = nowNanos;
    }
    waiting = bytes > pool.freeBytes() && nowNanos - sinceNanos < NANOS_MAX;
    return !waiting;
  }
}
