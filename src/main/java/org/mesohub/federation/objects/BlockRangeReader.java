package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi.Blocks;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Part;
import org.mesohub.api.ObjectApi.Reading;
import org.mesohub.storage.segment.object.TreeHash;

/** Reads a byte range of an object from the blocks that cover it. */
final class BlockRangeReader implements Reading {
  private final Blocks blocks;
  private final long from;
  private final long to;

  /** Offset of the next block within the object. */
  private long start;

  /**
   * @param blocks the object's blocks, starting with the one that contains {@code from}
   * @param to the exclusive end offset, at most the object's size
   */
  BlockRangeReader(Blocks blocks, long from, long to) {
    this.blocks = blocks;
    this.from = from;
    this.to = to;
    this.start = from / TreeHash.BLOCK_BYTES * TreeHash.BLOCK_BYTES;
  }

  /** The exclusive end index of the blocks that cover a byte range; 0 if it is empty. */
  static long endBlock(long from, long to) {
    return to <= from ? 0 : (to - 1) / TreeHash.BLOCK_BYTES + 1;
  }

  @Override
  public Item object() {
    return blocks.object();
  }

  @Override
  public Future<byte @Nullable []> next() {
    return blocks
        .next()
        .compose(part ->
            part == null
                ? Future.succeededFuture(null)
                : part.kind() == Part.Kind.BLOCK
                    ? Future.succeededFuture(trim(part.bytes()))
                    : next());
  }

  private byte[] trim(byte[] block) {
    int first = (int) Math.max(0, from - start);
    int end = (int) Math.min(block.length, to - start);
    start += TreeHash.BLOCK_BYTES;
    return first == 0 && end == block.length ? block : Arrays.copyOfRange(block, first, end);
  }

  @Override
  public void close() {
    blocks.close();
  }
}
