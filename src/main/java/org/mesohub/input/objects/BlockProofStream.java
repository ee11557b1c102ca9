package org.mesohub.input.objects;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi.Blocks;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Part;
import org.mesohub.api.admission.Shares;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.BlockProof;
import org.mesohub.storage.segment.object.ObjectBlocks;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * Streams the blocks of an object with the hashes that prove them (see {@code BlockProof}), taken
 * from the pages that list the blocks.
 */
final class BlockProofStream implements Blocks {
  private final ObjectParts parts;
  private final StoredObject object;
  private final ObjectReadStream reading;

  /** The next block, and that after the last one that is wanted. */
  private long next;

  private final long end;
  private boolean groupsTold;

  /** Group whose hashes were told last. */
  private long group = -1;

  /**
   * @param ahead room for what is read ahead of readers
   * @param first not negative
   * @param end beyond the last block: all that there are
   */
  BlockProofStream(
      ObjectParts parts, Shares ahead, StoredObject object, Pins.Pin pin, long first, long end) {
    this.parts = parts;
    this.object = object;
    this.next = first;
    this.end = Math.min(end, object.content().blocks());
    long size = object.content().size();
    long to = Math.min(size, this.end * TreeHash.BLOCK_BYTES);
    this.reading =
        new ObjectReadStream(
            parts, ahead, object, pin, Math.min(first * TreeHash.BLOCK_BYTES, to), Math.max(0, to));
  }

  @Override
  public Item object() {
    return Item.of(object);
  }

  @Override
  public Future<@Nullable Part> next() {
    if (next >= end) {
      return Future.succeededFuture(null);
    }
    if (!groupsTold) {
      groupsTold = true;
      return hashes(Part.Kind.GROUPS, this::groups);
    }
    long of = next / BlockProof.GROUP_BLOCKS;
    if (group != of) {
      group = of;
      return hashes(Part.Kind.HASHES, () -> group(of));
    }
    next++;
    // An object without bytes has one block without any.
    return reading
        .next()
        .map(bytes -> new Part(Part.Kind.BLOCK, bytes == null ? new byte[0] : bytes));
  }

  private Future<@Nullable Part> hashes(Part.Kind kind, Supplier<List<ChunkId>> hashes) {
    return parts
        .vertx()
        .executeBlocking(() -> new Part(kind, BlockProof.packed(hashes.get())), false);
  }

  private List<ChunkId> groups() {
    var groups = new ArrayList<ChunkId>();
    for (long of = 0; of * BlockProof.GROUP_BLOCKS < object.content().blocks(); of++) {
      groups.add(BlockProof.join(group(of)));
    }
    return groups;
  }

  private List<ChunkId> group(long of) {
    return ObjectBlocks.from(object.content(), of * BlockProof.GROUP_BLOCKS, parts.pages()::page);
  }

  @Override
  public void close() {
    reading.close();
  }
}
