package org.mesohub.storage.segment.object;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;

/**
 * Checks blocks of an object as they come from elsewhere, any part of it, against its tree hash
 * alone. Hashes come before what they prove, in groups, so that little is held of a large object:
 *
 * <pre>
 *   tree hash ◄── of all groups ◄── of the blocks of a group ◄── a block
 * </pre>
 *
 * Each may come again, as after an interruption. What does not fit is a {@link
 * CorruptChunkException}. Not thread-safe.
 */
public final class BlockProof {
  /** Blocks of a group: a power of two, so that a group is a part of the tree. */
  public static final int GROUP_BLOCKS = ObjectPages.PAGE_IDS_MAX;

  private final ObjectContent object;
  private final ChunkId hash;
  private long next;
  private byte[] groups = {};
  private byte[] blocks = {};

  /** Group that {@link #blocks} is of; -1: none came yet. */
  private long group = -1;

  /**
   * @param size bytes of the object
   * @param hash its tree hash
   * @param firstBlock the first that comes
   */
  public BlockProof(long size, ChunkId hash, long firstBlock) {
    this.object = new ObjectContent(size, hash, 0);
    this.hash = hash;
    this.next = firstBlock;
  }

  /** The hash of blocks, or of groups. */
  public static ChunkId join(List<ChunkId> hashes) {
    var tree = new TreeHash();
    hashes.forEach(tree::add);
    return tree.hash();
  }

  /** Hashes one after the other, as they travel. */
  public static byte[] packed(List<ChunkId> hashes) {
    var packed = new byte[hashes.size() * ChunkId.BYTES];
    for (int i = 0; i < hashes.size(); i++) {
      System.arraycopy(hashes.get(i).hash(), 0, packed, i * ChunkId.BYTES, ChunkId.BYTES);
    }
    return packed;
  }

  /** Takes the hashes of all groups. */
  public void groups(byte[] packed) {
    require(packed, (object.blocks() + GROUP_BLOCKS - 1) / GROUP_BLOCKS, hash);
    groups = packed;
  }

  /** Takes the hashes of the blocks of the group that the next block is of. */
  public void blocks(byte[] packed) {
    long of = next / GROUP_BLOCKS;
    if (groups.length == 0) {
      throw new CorruptChunkException("block hashes arrived before their group hashes");
    }
    long count = Math.min(GROUP_BLOCKS, object.blocks() - of * GROUP_BLOCKS);
    require(packed, count, at(groups, of));
    blocks = packed;
    group = of;
  }

  /** Takes the next block. */
  public void block(byte[] bytes) {
    if (group != next / GROUP_BLOCKS
        || bytes.length != object.blockBytes(next)
        || !ChunkId.of(bytes).equals(at(blocks, next % GROUP_BLOCKS))) {
      throw new CorruptChunkException("block " + next + " does not match its hash");
    }
    next++;
  }

  /** The block that comes next. */
  public long next() {
    return next;
  }

  private static void require(byte[] packed, long count, ChunkId joined) {
    if (packed.length != count * ChunkId.BYTES) {
      throw new CorruptChunkException(
          "received %d bytes of hashes, expected %d hashes".formatted(packed.length, count));
    }
    if (!join(LongStream.range(0, count).mapToObj(i -> at(packed, i)).toList()).equals(joined)) {
      throw new CorruptChunkException("the received hashes do not combine to " + joined);
    }
  }

  private static ChunkId at(byte[] packed, long index) {
    int from = (int) (index * ChunkId.BYTES);
    return ChunkId.ofHash(Arrays.copyOfRange(packed, from, from + ChunkId.BYTES));
  }
}
