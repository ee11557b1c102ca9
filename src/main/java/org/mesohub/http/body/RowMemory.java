package org.mesohub.http.body;

import org.mesohub.api.ApiException;
import org.mesohub.api.admission.Shares;
import org.mesohub.api.admission.WorkingMemory;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * The heap budget of responses that must buffer their rows, such as sorted ones, or are built in
 * full, with a fair share per caller. Thread-safe.
 */
public final class RowMemory {

  private final Shares held;
  private final WorkingMemory working;

  /**
   * @param heapBytes the maximum heap size
   */
  public RowMemory(long heapBytes) {
    this.held = new Shares(HeapPlan.RESPONSE_ROWS.of(heapBytes) / RowFunction.CELL_BYTES);
    this.working = new WorkingMemory(HeapPlan.WORKING.of(heapBytes));
  }

  /** The budget for what requests hold per station. */
  WorkingMemory working() {
    return working;
  }

  /** The memory that one response holds; initially none. */
  public final class Share {
    private final String caller;
    private long own;
    private boolean closed;

    private Share(String caller) {
      this.caller = caller;
    }

    /**
     * Sets the amount held. Throws if it exceeds the limit of one response, or as OVERLOADED if
     * other responses hold the memory.
     */
    public synchronized void hold(long cells) {
      if (closed) {
        return;
      }
      if (cells > cellsMax()) {
        throw InvalidQueryException.tooLarge(
            "this response must buffer all its rows, and this node has memory for %,d cells; request fewer days, stations or variables"
                .formatted(cellsMax()));
      }
      if (!tryHold(cells)) {
        throw ApiException.overloaded(
            "the memory for buffered rows is held by responses that this or other clients have"
                + " not read yet; try again later");
      }
    }

    /** As {@link #hold(long)}, but returns false instead of throwing. */
    public synchronized boolean tryHold(long cells) {
      if (closed) {
        return true;
      }
      if (cells < own) {
        held.give(caller, own - cells);
      } else if (cells > own
          && (cells > cellsMax() || !fitsPool(cells) || !held.tryTake(caller, cells - own))) {
        return false;
      }
      own = cells;
      return true;
    }

    private boolean fitsPool(long cells) {
      return cells * RowFunction.CELL_BYTES <= HeapPool.SMALL_BYTES
          || HeapPool.PROCESS.makeRoom((cells - own) * RowFunction.CELL_BYTES);
    }

    /** The limit of one response. */
    public long cellsMax() {
      return Math.min(
          held.mostOfOne(), HeapPool.PROCESS.requestBytesMax() / RowFunction.CELL_BYTES);
    }

    /**
     * As {@link #hold(long)}, with an estimate of further cells, which never makes a response too
     * large.
     */
    public void hold(long cells, long expected) {
      hold(Math.max(cells, Math.min(cells + expected, cellsMax())));
    }

    /** As {@link #hold(long)}, for encoded bytes. */
    public void holdBytes(long bytes) {
      hold((bytes + RowFunction.CELL_BYTES - 1) / RowFunction.CELL_BYTES);
    }

    /** Releases the memory; idempotent. */
    public synchronized void close() {
      held.give(caller, own);
      own = 0;
      closed = true;
    }
  }

  /** Returns an empty share for one of a caller's responses. */
  public Share share(String caller) {
    return new Share(caller);
  }

  /** Whether a request was recently rejected, or waits, because others hold the memory. */
  public boolean isCrowded() {
    return held.isCrowded() || working.isCrowded();
  }

  /** The heap that all responses hold. */
  public long heldBytes() {
    return held.taken() * RowFunction.CELL_BYTES + working.reservedBytes();
  }
}
