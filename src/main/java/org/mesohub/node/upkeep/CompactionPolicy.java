package org.mesohub.node.upkeep;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.mesohub.node.upkeep.CompactionPlan.Needs;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.support.heap.Deferral;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/** How much compaction is worth it, by the heap of a node and by what else it has to do. */
final class CompactionPolicy {
  /**
   * References from which a day is compacted while commits go on: late, because compaction takes a
   * core from them, but before a reader has to merge in two steps.
   */
  private static final int RUNS_BUSY_MAX = 48;

  /** The same in a small heap, where as many open chunks leave no room. */
  private static final int RUNS_BUSY_MIN = 8;

  /** The same while queries lack CPU. */
  private static final int RUNS_CONTENDED = 16;

  /** Heap that a run takes while it is read, with a chunk of 65,536 rows. */
  private static final long RUN_HEAP_BYTES = 3 << 20;

  /** References from which a day is compacted when nothing has been committed for a while. */
  private static final int RUNS_IDLE = 2;

  /**
   * Rows of a day that an idle node rewrites whole after every few puts: some seconds' work, and as
   * many rows as a day of the networks of a continent has.
   */
  private static final long WHOLE_ROWS_MAX = 4_000_000;

  /** A larger day is rewritten whole when nothing was committed to it for this long. */
  private static final long SETTLED_MICROS = TimeUnit.HOURS.toMicros(1);

  /** Inline bytes in the catalogue from which they are moved to the store while commits go on. */
  private static final long INLINE_BYTES_BUSY = 4 << 20;

  /** Share of that while commits go on, whose puts, tokens and snapshots want heap as well. */
  private static final int BUSY_SHARE = 2;

  /** Share of the heap for runs that a minor compaction takes on top of it. */
  private static final int MINOR_SHARE = 4;

  /** An idle node coalesces a run only into one this many times its size. */
  private static final double COALESCED_GROWTH_MIN = 1.5;

  /** Corrections cause at most one rewrite of a multi-day chunk in this time. */
  private static final long STALE_MICROS = TimeUnit.DAYS.toMicros(1);

  private final long heapBytes;
  private final int runsBusy;
  private final Deferral deferral = new Deferral(HeapPool.PROCESS);
  private final BooleanSupplier queriesWait;

  /**
   * @param heapBytesMax heap of the node
   * @param queriesWait whether queries lack CPU, so that fewer runs are worth more rewriting
   */
  CompactionPolicy(long heapBytesMax, BooleanSupplier queriesWait) {
    this.queriesWait = queriesWait;
    this.heapBytes = HeapPlan.COMPACTION.of(heapBytesMax);
    this.runsBusy = Math.clamp(heapBytes / RUN_HEAP_BYTES, RUNS_BUSY_MIN, RUNS_BUSY_MAX);
  }

  /** References from which a day is compacted while commits go on. */
  int runsBusy() {
    return queriesWait.getAsBoolean() ? Math.min(runsBusy, RUNS_CONTENDED) : runsBusy;
  }

  /** Whether unrequested compaction may start, or should wait for room in the pool. */
  boolean admits(long nowNanos) {
    return deferral.admits(heapBytes / MINOR_SHARE, nowNanos);
  }

  /** With a full pool, compaction reads fewer runs at once. */
  private long available(long bytes) {
    return Math.min(bytes, Math.max(heapBytes / MINOR_SHARE, HeapPool.PROCESS.freeBytes()));
  }

  /** When somebody has asked for it. */
  Needs onDemand(CatalogueState state) {
    return Needs.all(state.floor(), available(heapBytes));
  }

  /** When nothing has been committed for so long. */
  Needs idle(CatalogueState state, long quietNanos) {
    // By the time that the leader stamps.
    long settledMicros = state.timeMicros() + quietNanos / 1_000 - SETTLED_MICROS;
    return new Needs(
        RUNS_IDLE, true, state.floor(), WHOLE_ROWS_MAX, settledMicros, available(heapBytes));
  }

  /** Which days are coalesced when nothing has been committed for so long. */
  static CoalescingPlan.Thresholds idleCoalescing(CatalogueState state, long quietNanos) {
    long staleMicros = state.timeMicros() + quietNanos / 1_000 - STALE_MICROS;
    return new CoalescingPlan.Thresholds(COALESCED_GROWTH_MIN, staleMicros);
  }

  /** While commits go on; values superseded by {@code trimBelow} are overdue. */
  Needs busy(CatalogueState state, long trimBelow) {
    boolean flush = state.inline().bytes() >= INLINE_BYTES_BUSY;
    return new Needs(
        runsBusy(), flush, trimBelow, 0, Long.MIN_VALUE, available(heapBytes / BUSY_SHARE));
  }

  /** Amid another compaction, whose runs are still there as well. */
  Needs minor() {
    return new Needs(runsBusy() / 2, false, 0, 0, Long.MIN_VALUE, heapBytes / MINOR_SHARE);
  }
}
