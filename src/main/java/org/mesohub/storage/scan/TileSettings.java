package org.mesohub.storage.scan;

import org.mesohub.support.heap.HeapPlan;

/**
 * The sizes of station-major tiles.
 *
 * @param release files that were built with another one are not read
 * @param periodRowsMin a store with fewer rows has no tiles
 * @param periodRowsMax a period with more rows is halved; a build takes 24 bytes of heap for each
 *     of these rows
 * @param queryDaysMin fewer days of many stations in key order are read from chunks
 * @param tileRows rows after which a tile ends with the current station id
 * @param blockRows most rows of a block
 * @param windowCells most cells that a scan holds to restore key order
 * @param cacheBytes heap for tiles that were read
 */
public record TileSettings(
    String release,
    long periodRowsMin,
    int periodRowsMax,
    int queryDaysMin,
    int tileRows,
    int blockRows,
    int windowCells,
    long cacheBytes) {
  /** The heap that a build takes. */
  public static final int HEAP_BYTES_PER_ROW = 24;

  public static TileSettings of(String release, long heapBytes, long cacheBytes) {
    int rowsMax = (int) Math.min(16 << 20, HeapPlan.TILE_BUILD.of(heapBytes) / HEAP_BYTES_PER_ROW);
    return new TileSettings(release, 32_768, rowsMax, 7, 32_768, 1_024, 1 << 18, cacheBytes);
  }
}
