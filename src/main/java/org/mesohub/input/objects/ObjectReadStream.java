package org.mesohub.input.objects;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Reading;
import org.mesohub.api.admission.Shares;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.ObjectBlocks;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * Streams the bytes of an object with read-ahead: the next blocks are prefetched within a budget
 * that all readers share, and a stalled reader holds few.
 */
final class ObjectReadStream implements Reading {
  /** Blocks fetched before they are asked for. */
  private static final int AHEAD = 4;

  private final ObjectParts parts;
  private final Shares ahead;
  private final StoredObject object;
  private final Pins.Pin pin;
  private final long from;
  private final long to;

  /** All but the first have room in {@link #ahead}. */
  private final Deque<Future<byte[]>> coming = new ArrayDeque<>();

  private boolean closed;

  /** Blocks known by their page, and the position of the first of them. */
  private List<ChunkId> ids = List.of();

  private long idsFrom;

  /** The next block to fetch, and the next to give. */
  private long fetched;

  private long given;

  /**
   * @param ahead room for what is read ahead of readers, in blocks
   * @param from first byte, at most {@code to}
   * @param to end, at most that of the object
   */
  ObjectReadStream(
      ObjectParts parts, Shares ahead, StoredObject object, Pins.Pin pin, long from, long to) {
    this.parts = parts;
    this.ahead = ahead;
    this.object = object;
    this.pin = pin;
    this.from = from;
    this.to = to;
    this.given = from / TreeHash.BLOCK_BYTES;
    this.fetched = given;
  }

  @Override
  public Item object() {
    return Item.of(object);
  }

  @Override
  public Future<byte @Nullable []> next() {
    long start = given * TreeHash.BLOCK_BYTES;
    if (start >= to || from >= to) {
      return Future.succeededFuture(null);
    }
    return fetch()
        .compose(more -> {
          given++;
          Future<byte[]> next = coming.remove();
          if (!coming.isEmpty()) {
            ahead.give(this, 1);
          }
          return next.map(block -> cut(block, start));
        });
  }

  /** The part of a block that is asked for. */
  private byte[] cut(byte[] block, long start) {
    int first = (int) Math.max(0, from - start);
    int end = (int) Math.min(block.length, to - start);
    return first == 0 && end == block.length ? block : Arrays.copyOfRange(block, first, end);
  }

  /** Fetches what is due; completes when the next block is at least on its way. */
  private Future<Void> fetch() {
    while (!closed && coming.size() < AHEAD && fetched * TreeHash.BLOCK_BYTES < to) {
      int at = (int) (fetched - idsFrom);
      if (at >= ids.size()) {
        if (!coming.isEmpty()) {
          return Future.succeededFuture();
        }
        return parts
            .vertx()
            .executeBlocking(
                () -> ObjectBlocks.from(object.content(), fetched, parts.pages()::page), false)
            .compose(found -> {
              ids = found;
              idsFrom = fetched;
              return fetch();
            });
      }
      if (!coming.isEmpty() && !ahead.tryTake(this, 1)) {
        return Future.succeededFuture();
      }
      coming.add(parts.store().get(ids.get(at)));
      fetched++;
    }
    return Future.succeededFuture();
  }

  @Override
  public void close() {
    closed = true;
    if (coming.size() > 1) {
      ahead.give(this, coming.size() - 1L);
    }
    coming.clear();
    pin.close();
  }
}
