package org.mesohub.input.ingest.buffer;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.support.heap.HeapPool;

/**
 * Bounds the memory that puts need apart from their buffered rows: the large buffers of readers,
 * which a small compressed file can fill, the tables of distinct stations, and the merging and
 * encoding of wide rows. Thread-safe.
 */
public final class PutMemory {
  /** Buffers up to this size are bounded by the number of puts, bytes. */
  private static final int UNCOUNTED_BYTES = 2 << 20;

  /** Share of the limit that stands for one put whose wide rows are merged, bytes. */
  private static final int WIDE_PUT_BYTES = 30 << 20;

  /** Divides the limit into the part that the caller with the most memory cannot deny others. */
  private static final int GUARANTEED_PART = 4;

  private final Semaphore wideSlots;
  private final Pool buffers;
  private final Pool stations;

  /** Memory of one kind, guarded by its own monitor. */
  private static final class Pool {
    final long bytesMax;
    final Map<String, Long> byCaller = new HashMap<>();
    volatile long reserved;

    Pool(long bytesMax) {
      this.bytesMax = bytesMax;
    }
  }

  /**
   * @param bytesMax of the readers' buffers; station tables may take twice as much
   */
  public PutMemory(long bytesMax) {
    this.buffers = new Pool(bytesMax);
    this.stations = new Pool(2 * bytesMax);
    this.wideSlots = new Semaphore(Math.clamp(bytesMax / WIDE_PUT_BYTES, 1, 1_024), true);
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
  static final class Reservation {
    private final Pool pool;
    private final String caller;
    private long heldBytes;

    private Reservation(Pool pool, String caller) {
      this.pool = pool;
      this.caller = caller;
    }

    /**
     * Raises the reservation. The only put that has one may exceed the limit, as far as the {@link
     * HeapPool} has capacity. However much one caller holds, the other callers together may reserve
     * a quarter of the limit.
     *
     * @throws ApiException OVERLOADED when other work holds the memory, TOO_LARGE if it never fits
     */
    void growTo(long bytes) {
      synchronized (pool) {
        if (bytes <= Math.max(heldBytes, UNCOUNTED_BYTES)) {
          return;
        }
        if (bytes > HeapPool.PROCESS.requestBytesMax()) {
          release();
          throw new ApiException(
              ApiException.Reason.TOO_LARGE,
              HeapPool.PROCESS.exceededBy(
                  "reading this input", "nothing was stored: put it in parts"));
        }
        long others = pool.reserved - heldBytes;
        if ((others > 0 && others + bytes > pool.bytesMax && !isGuaranteed(others + bytes))
            || !HeapPool.PROCESS.makeRoom(bytes - heldBytes)) {
          // Released at once, so that of several growing puts the last one can finish.
          release();
          throw ApiException.overloaded(
              "other puts hold the memory that reading this file needs, or other requests do; nothing was stored, try again later or put it in parts");
        }
        resize(bytes);
      }
    }

    private boolean isGuaranteed(long total) {
      return pool.byCaller.entrySet().stream()
          .anyMatch(other ->
              !other.getKey().equals(caller)
                  && total - other.getValue() <= pool.bytesMax / GUARANTEED_PART);
    }

    private void resize(long bytes) {
      if (bytes != heldBytes) {
        pool.byCaller.merge(
            caller, bytes - heldBytes, (held, more) -> held + more == 0 ? null : held + more);
        pool.reserved += bytes - heldBytes;
        heldBytes = bytes;
      }
    }

    /** Releases the reservation; idempotent. */
    void release() {
      synchronized (pool) {
        resize(0);
      }
    }
  }

  /** Returns the bytes reserved by all puts, without locking. */
  public long reservedBytes() {
    return buffers.reserved + stations.reserved;
  }

  Reservation reservation(String caller) {
    return new Reservation(buffers, caller);
  }

  Reservation stationReservation(String caller) {
    return new Reservation(stations, caller);
  }
}
