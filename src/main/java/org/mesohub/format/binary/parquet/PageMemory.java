package org.mesohub.format.binary.parquet;

import org.mesohub.format.binary.container.Layer;

/** Accounts for the pages that the columns of a row group hold together. */
final class PageMemory {
  /** Copies of one page that exist while it is decompressed. */
  private static final int COPIES = 4;

  private final Layer layer;
  private long held;

  /**
   * @param held bytes that are held besides the pages
   */
  PageMemory(Layer layer, long held) {
    this.layer = layer;
    this.held = held;
  }

  /** Called before a column replaces {@code released} bytes by a page that needs {@code taken}. */
  void exchange(long released, long taken, long pageBytes) {
    held += taken - released;
    layer.reserve(
        held + COPIES * pageBytes,
        "a row group of the Parquet file",
        "write it with smaller pages or fewer columns");
    count(pageBytes);
  }

  /** Counts bytes that are read or decoded against the limit on unpacked bytes. */
  void count(long bytes) {
    layer.countUnpacked("Parquet", bytes);
  }
}
