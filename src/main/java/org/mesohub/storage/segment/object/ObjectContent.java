package org.mesohub.storage.segment.object;

import org.mesohub.storage.segment.ChunkId;

/**
 * Where the bytes of an object are: in blocks of 1 MiB, each a chunk, the last of them shorter. One
 * block is named by itself; more are named by pages, and these by pages again.
 *
 * @param size bytes
 * @param root the only block, or the topmost page
 * @param height levels of pages above the blocks
 */
public record ObjectContent(long size, ChunkId root, int height) {
  /** Number of blocks; no bytes are one block without any. */
  public long blocks() {
    return blocks(size);
  }

  static long blocks(long size) {
    return Math.max(1, (size + TreeHash.BLOCK_BYTES - 1) / TreeHash.BLOCK_BYTES);
  }

  public int blockBytes(long block) {
    return Math.clamp(size - block * TreeHash.BLOCK_BYTES, 0, TreeHash.BLOCK_BYTES);
  }
}
