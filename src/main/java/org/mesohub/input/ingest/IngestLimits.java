package org.mesohub.input.ingest;

import org.mesohub.Internal;
import org.mesohub.support.heap.HeapPlan;

/**
 * Limits of the write path. Rows in memory count by their {@link #weight}.
 *
 * @param rowsInMemoryMax rows that all puts together may hold in memory; beyond it puts spill to
 *     disk
 * @param rowsPerPutMax rows of one put held in memory before it spills
 * @param waitingPutsMax finished puts that may wait for their commit
 * @param putBytesMax largest put, both as received and decompressed
 * @param largePutsMax puts in progress at once that are longer than a piece of input; shorter ones
 *     are bounded by {@code waitingPutsMax}
 */
public record IngestLimits(
    long rowsInMemoryMax,
    int rowsPerPutMax,
    int waitingPutsMax,
    long putBytesMax,
    int largePutsMax) {
  /**
   * Heap that a buffered row of a MesoWest file takes while it is sorted: cells, keys and the
   * sorted copy, bytes.
   */
  static final int ROW_BYTES = 320;

  /** Most cells in a group commit of small puts, unless their rows are narrow. */
  @Internal public static final int GROUP_CELLS_MAX = 1 << 19;

  /** Most rejects stored per put; further ones are only counted. */
  @Internal public static final int REJECTS_KEPT_MAX = 1_000;

  /** Most stations that station lists may describe; the heap may impose a lower limit. */
  @Internal public static final int STATIONS_MAX = 250_000;

  /** Largest encoded commit that is inlined in its log entry. */
  @Internal public static final int INLINE_BYTES_MAX = 64 << 10;

  /** Inline bytes in the catalogue beyond which small commits go to the store instead. */
  @Internal public static final int INLINE_TOTAL_BYTES_MAX = 8 << 20;

  static final int GROUP_ROWS_MAX = 16_384;

  static final int GROUP_PUTS_MAX = 2_048;

  /** Rows of a put that may always stay in memory, so that a tiny limit does not make tiny runs. */
  private static final long ROWS_PER_PUT_MIN = 16_384;

  /**
   * Returns the weight of buffered rows towards the row limits: their number, or more if they are
   * wide or have long texts. Sorting makes a copy, so their bytes count twice.
   */
  @Internal
  public static long weight(long rows, long bytes) {
    return Math.max(rows, 2 * bytes / ROW_BYTES);
  }

  /** Bytes of large buffers that all readers together may hold, in proportion to the rows. */
  @Internal
  public long readerBytesMax() {
    return rowsInMemoryMax * ROW_BYTES / (HeapPlan.PUT_ROWS.bytes() / HeapPlan.READERS.bytes());
  }

  /**
   * Derives the limits from the heap size.
   *
   * @param putMemoryBytes heap that one put may fill with rows before it spills
   */
  public static IngestLimits of(
      long heapBytesMax, long putMemoryBytes, long putBytesMax, int largePutsMax) {
    long rows = Math.max(65_536, HeapPlan.PUT_ROWS.of(heapBytesMax) / ROW_BYTES);
    long rowsPerPut = Math.max(ROWS_PER_PUT_MIN, putMemoryBytes / ROW_BYTES);
    return new IngestLimits(
        rows,
        (int) Math.min(Math.min(rowsPerPut, rows), 1 << 24),
        4_096,
        putBytesMax,
        largePutsMax);
  }
}
