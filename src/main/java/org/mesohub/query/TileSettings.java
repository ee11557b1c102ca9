package org.mesohub.query;

/**
 * The sizes of station-major tiles.
 *
 * @param release files of other releases are not read, since these may resolve versions differently
 * @param periodRowsMin a period with fewer rows is read from its chunks
 * @param periodRowsMax a period with more rows is halved; a build holds one column of it on the
 *     heap
 * @param queryDaysMin a query of fewer days is answered from chunks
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
  /** A build takes 12 to 20 bytes per row, so at most a tenth of the heap. */
  private static final int HEAP_BYTES_PER_ROW = 192;

  public static TileSettings of(String release, long heapBytes, long cacheBytes) {
    int rowsMax = (int) Math.min(16 << 20, heapBytes / HEAP_BYTES_PER_ROW);
    return new TileSettings(release, 32_768, rowsMax, 7, 32_768, 1_024, 1 << 18, cacheBytes);
  }
}
