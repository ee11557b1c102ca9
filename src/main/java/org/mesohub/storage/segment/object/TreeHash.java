package org.mesohub.storage.segment.object;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.support.hash.Sha256;

/**
 * SHA-256 tree hash of the bytes of an object, as Amazon S3 Glacier defined it: the hashes of its
 * blocks of 1 MiB, joined in pairs until one is left. For up to 1 MiB it is what {@code sha256sum}
 * prints. Blocks can be hashed in any order and an upload that was cut off needs no hash of what
 * came before. Not thread-safe.
 */
public final class TreeHash {
  /** Bytes of a block; the last one may be shorter. */
  public static final int BLOCK_BYTES = 1 << 20;

  /**
   * A whole tree.
   *
   * @param blocks a power of two
   */
  private record Tree(long blocks, ChunkId hash) {}

  /** Ever smaller towards the end. */
  private final List<Tree> trees = new ArrayList<>();

  /** Adds the hash of the next block. */
  public void add(ChunkId block) {
    var tree = new Tree(1, block);
    while (!trees.isEmpty() && trees.getLast().blocks == tree.blocks) {
      Tree before = trees.removeLast();
      tree = new Tree(2 * tree.blocks, joined(before.hash, tree.hash));
    }
    trees.add(tree);
  }

  /** The hash of all blocks added until now; that of no bytes when there were none. */
  public ChunkId hash() {
    if (trees.isEmpty()) {
      return ChunkId.of(new byte[0]);
    }
    ChunkId hash = trees.getLast().hash;
    for (int i = trees.size() - 2; i >= 0; i--) {
      hash = joined(trees.get(i).hash, hash);
    }
    return hash;
  }

  private static ChunkId joined(ChunkId left, ChunkId right) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(left.hash());
    return ChunkId.ofHash(digest.digest(right.hash()));
  }
}
