package org.mesohub.storage.segment.object;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.storage.segment.ChunkId;

/** Finds the blocks of stored content by its pages. */
public final class ObjectBlocks {
  private ObjectBlocks() {}

  /**
   * Ids of some blocks in order: from one on up to the end of its page, at most 1,024.
   *
   * @param block less than {@link ObjectContent#blocks}
   * @param read gives a stored page
   */
  public static List<ChunkId> from(
      ObjectContent content, long block, Function<ChunkId, byte[]> read) {
    if (block < 0 || block >= content.blocks()) {
      throw new IllegalArgumentException("no block " + block + " of " + content.blocks());
    }
    ChunkId at = content.root();
    for (int level = content.height(); level > 1; level--) {
      long below = ObjectPages.blocksBelow(level - 1);
      at = page(at, read).get((int) (block / below % ObjectPages.PAGE_IDS_MAX));
    }
    if (content.height() == 0) {
      return List.of(at);
    }
    List<ChunkId> ids = page(at, read);
    return ids.subList((int) (block % ObjectPages.PAGE_IDS_MAX), ids.size());
  }

  /**
   * Visits everything that is stored of some content.
   *
   * @param page told each page before it is read
   * @param block told each block and its bytes
   */
  public static void visit(
      ObjectContent content,
      Function<ChunkId, byte[]> read,
      Consumer<ChunkId> page,
      BiConsumer<ChunkId, Integer> block) {
    visit(content, content.root(), content.height(), 0, read, page, block);
  }

  /** Gives the position of the block after the last one visited. */
  private static long visit(
      ObjectContent content,
      ChunkId id,
      int height,
      long first,
      Function<ChunkId, byte[]> read,
      Consumer<ChunkId> page,
      BiConsumer<ChunkId, Integer> block) {
    if (height == 0) {
      block.accept(id, content.blockBytes(first));
      return first + 1;
    }
    page.accept(id);
    long next = first;
    for (ChunkId below : page(id, read)) {
      next = visit(content, below, height - 1, next, read, page, block);
    }
    return next;
  }

  private static List<ChunkId> page(ChunkId id, Function<ChunkId, byte[]> read) {
    return ObjectPages.ids(read.apply(id));
  }
}
