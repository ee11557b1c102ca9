package org.mesohub.ingest.buffer;

import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * Bounds the memory that puts need apart from their buffered rows: the large buffers of readers,
 * which a small compressed file can fill, and the merging and encoding of wide rows. Thread-safe.
 */
public final class PutMemory {
  /** Buffers up to this size are bounded by the number of puts, bytes. */
  private static final int UNCOUNTED_BYTES = 2 << 20;

  /** Share of the limit that stands for one put whose wide rows are merged, bytes. */
  private static final int WIDE_PUT_BYTES = 30 << 20;

  private final Semaphore wideSlots;
  private final long bytesMax;
  private long reserved;

  public PutMemory(long bytesMax) {
    this.bytesMax = bytesMax;
    this.wideSlots =
        new Semaphore((int) Math.max(1, Math.min(1_024, bytesMax / WIDE_PUT_BYTES)), true);
  }

  /**
   * Merges or encodes the rows of a put. If they are wide or have texts, it first blocks until few
   * enough others do so: how many threads there are depends on the cores, not on the heap.
   */
  public <T> T process(Set<Column> columns, Supplier<T> work) {
    if (columns.size() <= CellLimits.NARROW_COLUMNS_MAX
        && columns.stream().noneMatch(column -> column.kind() == ValueKind.TEXT)) {
      return work.get();
    }
    wideSlots.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      wideSlots.release();
    }
  }

  /** The reservation of one put, empty at first. */
  final class Reservation {
    private long own;

    /**
     * Raises the reservation. The only put that has one may exceed the limit, so that every file
     * can be read.
     *
     * @throws ApiException OVERLOADED when other puts hold the memory
     */
    void growTo(long bytes) {
      synchronized (PutMemory.this) {
        if (bytes <= Math.max(own, UNCOUNTED_BYTES)) {
          return;
        }
        long others = reserved - own;
        if (others > 0 && others + bytes > bytesMax) {
          // Released at once, so that of several growing puts the last one goes on.
          release();
          throw new ApiException(
              ApiException.Reason.OVERLOADED,
              "other puts hold the memory that reading this file needs; nothing was stored, try again later");
        }
        reserved = others + bytes;
        own = bytes;
      }
    }

    /** Idempotent. */
    void release() {
      synchronized (PutMemory.this) {
        reserved -= own;
        own = 0;
      }
    }
  }

  Reservation reservation() {
    return new Reservation();
  }
}
