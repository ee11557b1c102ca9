package org.mesohub.http.body;

import org.mesohub.admission.Shares;
import org.mesohub.admission.WorkingMemory;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.table.RowFunction;

/**
 * The heap budget of responses that must buffer their rows, such as sorted ones, or are built in
 * full: a quarter of the heap, with a fair share per caller. Thread-safe.
 */
public final class RowMemory {
  private static final int HEAP_PARTS = 4;
  private static final int WORKING_PARTS = 8;

  private final Shares held;
  private final WorkingMemory working;

  /**
   * @param heapBytes all heap that there is
   */
  public RowMemory(long heapBytes) {
    this.held = new Shares(heapBytes / HEAP_PARTS / RowFunction.CELL_BYTES);
    this.working = new WorkingMemory(heapBytes / WORKING_PARTS);
  }

  /** A further eighth of the heap, for what requests hold per station. */
  WorkingMemory working() {
    return working;
  }

  /** What one answer holds; nothing at first. */
  public final class Share {
    private final String caller;
    private long own;
    private boolean closed;

    private Share(String caller) {
      this.caller = caller;
    }

    /**
     * Tells how much it is now. Fails when it is too much: as OVERLOADED when that is because of
     * other answers.
     */
    public synchronized void hold(long cells) {
      if (closed) {
        return;
      }
      if (cells > held.mostOfOne()) {
        throw InvalidQueryException.tooLarge(
            "this response must buffer all its rows, and this node has memory for %,d cells; request fewer days, stations or variables"
                .formatted(held.mostOfOne()));
      }
      if (!tryHold(cells)) {
        throw new ApiException(
            Reason.OVERLOADED,
            "the memory for buffered rows is held by responses that this or other clients have"
                + " not read yet; try again later");
      }
    }

    /** As {@link #hold(long)}, but returns false when it is too much. */
    public synchronized boolean tryHold(long cells) {
      if (closed) {
        return true;
      }
      if (cells < own) {
        held.give(caller, own - cells);
      } else if (cells > own && (cells > cellsMax() || !held.tryTake(caller, cells - own))) {
        return false;
      }
      own = cells;
      return true;
    }

    /** The most that it can hold. */
    public long cellsMax() {
      return held.mostOfOne();
    }

    /** The same with an estimate of further cells, which never makes a response too large. */
    public void hold(long cells, long expected) {
      hold(Math.max(cells, Math.min(cells + expected, held.mostOfOne())));
    }

    /** The same for what is ready to be sent. */
    public void holdBytes(long bytes) {
      hold((bytes + RowFunction.CELL_BYTES - 1) / RowFunction.CELL_BYTES);
    }

    /** Gives everything back; idempotent. */
    public synchronized void close() {
      held.give(caller, own);
      own = 0;
      closed = true;
    }
  }

  /**
   * @param caller whose answer it is
   */
  public Share share(String caller) {
    return new Share(caller);
  }

  /** Whether somebody was turned away lately because of others. */
  public boolean isCrowded() {
    return held.isCrowded() || working.isCrowded();
  }

  /** What all answers hold. */
  public long heldBytes() {
    return held.taken() * RowFunction.CELL_BYTES + working.reservedBytes();
  }
}
