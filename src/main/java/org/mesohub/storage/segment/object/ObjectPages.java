package org.mesohub.storage.segment.object;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.CorruptChunkException;

/**
 * The manifest of an object in the making: takes the ids of its blocks in order and makes pages of
 * them, each stored under the hash of its bytes. Equal blocks give equal pages, however the object
 * came. Not thread-safe.
 *
 * <pre>
 *   height 2        [ page page … ]
 *                     │       └──────────┐
 *   height 1        [ block … 1,024 ]  [ block … ]
 * </pre>
 *
 * <p>Blocks have a fixed size: content-defined chunking would take an extra pass, and files of
 * observations are not edited.
 */
public final class ObjectPages {
  /** Ids of a page; three levels of pages name an exbibyte. */
  static final int PAGE_IDS_MAX = 1_024;

  /** First bytes of a page: what it is and its format. */
  private static final byte[] HEAD = {'O', 'P', 1};

  private final Consumer<byte[]> store;

  /** Ids that no page holds yet, by the level that they are of. */
  private final List<List<ChunkId>> open = new ArrayList<>();

  /**
   * @param store takes every page before anything names it
   */
  public ObjectPages(Consumer<byte[]> store) {
    this.store = store;
  }

  /**
   * Goes on after the blocks of some content, all of which are whole.
   *
   * @param read gives a stored page
   */
  public static ObjectPages after(
      ObjectContent content, Function<ChunkId, byte[]> read, Consumer<byte[]> store) {
    var pages = new ObjectPages(store);
    for (int level = 0; level <= content.height(); level++) {
      pages.open.add(new ArrayList<>());
    }
    ChunkId last = content.root();
    for (int level = content.height(); level > 0; level--) {
      List<ChunkId> ids = ids(read.apply(last));
      last = ids.getLast();
      pages.open.get(level - 1).addAll(ids.subList(0, ids.size() - 1));
    }
    pages.open.get(0).add(last);
    return pages;
  }

  /** Number of blocks below a full page of some height; 1 for height 0, a block. */
  public static long blocksBelow(int height) {
    long blocks = 1;
    for (int level = 0; level < height; level++) {
      blocks *= PAGE_IDS_MAX;
    }
    return blocks;
  }

  /** Adds the next block. */
  public void add(ChunkId block) {
    add(0, block);
  }

  private void add(int level, ChunkId id) {
    while (open.size() <= level) {
      open.add(new ArrayList<>());
    }
    if (open.get(level).size() == PAGE_IDS_MAX) {
      ChunkId full = page(open.get(level));
      open.set(level, new ArrayList<>());
      add(level + 1, full);
    }
    open.get(level).add(id);
  }

  private ChunkId page(List<ChunkId> ids) {
    byte[] hashes = BlockProof.packed(ids);
    byte[] page = ByteBuffer.allocate(HEAD.length + hashes.length).put(HEAD).put(hashes).array();
    store.accept(page);
    return ChunkId.of(page);
  }

  /**
   * The blocks added until now, at least one, as content; more may be added afterwards.
   *
   * @param size bytes of them
   */
  public ObjectContent content(long size) {
    var all = new ObjectPages(store);
    open.forEach(ids -> all.open.add(new ArrayList<>(ids)));
    for (int level = 0; ; level++) {
      List<ChunkId> ids = all.open.get(level);
      boolean top = all.open.stream().skip(level + 1L).allMatch(List::isEmpty);
      if (top && ids.size() == 1) {
        return new ObjectContent(size, ids.get(0), level);
      }
      all.open.set(level, new ArrayList<>());
      all.add(level + 1, all.page(ids));
    }
  }

  /** The ids of a stored page. Throws {@link CorruptChunkException}. */
  public static List<ChunkId> ids(byte[] page) {
    int bytes = page.length - HEAD.length;
    if (bytes < ChunkId.BYTES
        || bytes % ChunkId.BYTES != 0
        || !Arrays.equals(page, 0, HEAD.length, HEAD, 0, HEAD.length)) {
      throw new CorruptChunkException("a page of an object's manifest cannot be read");
    }
    List<ChunkId> ids = new ArrayList<>(bytes / ChunkId.BYTES);
    for (int at = HEAD.length; at < page.length; at += ChunkId.BYTES) {
      ids.add(ChunkId.ofHash(Arrays.copyOfRange(page, at, at + ChunkId.BYTES)));
    }
    return ids;
  }
}
