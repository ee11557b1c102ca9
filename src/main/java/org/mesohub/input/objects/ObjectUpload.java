package org.mesohub.input.objects;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi.Stored;
import org.mesohub.api.ObjectApi.Upload;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.input.objects.UploadRecord.Block;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.TreeHash;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.support.concurrent.AsyncSemaphore;

/**
 * One upload on its way. Bytes are cut into blocks; several of them are hashed and stored at once,
 * and now and then the catalogue notes those that are durable without a gap, which is what a client
 * need not send again. On one context; the record's work is on workers, one piece at a time.
 *
 * <pre>
 *   bytes ─► block ─► hash, hold, store ─► durable ─► saved (catalogue) ─► the client is told
 *                      at most 8 at once                 │
 *                                                commit ─► object
 * </pre>
 */
final class ObjectUpload implements Upload {
  /** Blocks of one upload on their way to the store. */
  private static final int ON_THE_WAY_MAX = 8;

  /** Durable blocks from which the catalogue notes them. */
  private static final int SAVE_BLOCKS = 16;

  /** Time after which it notes fewer, milliseconds. */
  private static final long SAVE_MS = 2_000;

  /** Pause between two looks at a chunk that is being removed, milliseconds. */
  private static final long REMOVAL_MS = 10;

  /** Longest wait for that, milliseconds. */
  private static final long REMOVAL_MS_MAX = 30_000;

  /** A block after those saved. */
  private static final class Slot {
    private final long epoch;
    private @Nullable ChunkId id;
    private boolean durable;

    Slot(long epoch) {
      this.epoch = epoch;
    }
  }

  private final ObjectParts parts;
  private final UploadRecord record;
  private final AsyncSemaphore room;
  private final StoredObject like;
  private final boolean lasting;
  private final boolean resumed;
  private final Runnable onEnd;

  /** From the first block on that is not durable. */
  private final Deque<Slot> pending = new ArrayDeque<>();

  /** Those before, after what is saved. */
  private final List<Block> unsaved = new ArrayList<>();

  private byte[] block = new byte[0];
  private int filled;
  private long size;
  private int onTheWay;

  /** Whether the last block sent has its place among those of all uploads. */
  private boolean placed = true;

  private boolean working;
  private long timer = -1;
  private volatile boolean over;
  private boolean closed;
  private long savedNanos = System.nanoTime();
  private volatile long heardNanos = System.nanoTime();
  private @Nullable Throwable failure;
  private LongConsumer listener = durable -> {};
  private volatile @Nullable Promise<Void> welcome;
  private volatile @Nullable Context context;
  private final List<Promise<Void>> whenStill = new ArrayList<>();

  /**
   * @param like the object, but for its content
   * @param lasting whether somebody may go on with the upload when it ends before its time
   * @param onEnd run once when nothing of it is under way any more
   */
  ObjectUpload(
      ObjectParts parts,
      UploadRecord record,
      AsyncSemaphore room,
      StoredObject like,
      boolean lasting,
      Runnable onEnd) {
    this.parts = parts;
    this.record = record;
    this.room = room;
    this.like = like;
    this.lasting = lasting;
    this.resumed = record.saved() > 0;
    this.size = record.saved();
    this.onEnd = onEnd;
  }

  @Override
  public @Nullable Stored there() {
    return null;
  }

  @Override
  public long durable() {
    return record.saved();
  }

  @Override
  public void onDurable(LongConsumer told) {
    listener = told;
  }

  /** Whether its client could send and has not for a while. */
  boolean isSilent(long nanos) {
    return welcome == null && !over && System.nanoTime() - heardNanos > nanos;
  }

  /** Ends the upload from any thread. */
  void closeLater() {
    Context own = context;
    if (own != null) {
      own.runOnContext(turn -> close());
    }
  }

  /** Says where it is used. */
  void on(@Nullable Context user) {
    context = user;
  }

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    heardNanos = System.nanoTime();
    if (over || closed || failure != null) {
      return Future.failedFuture(failure != null ? failure : ended());
    }
    int part = Math.min(length, TreeHash.BLOCK_BYTES - filled);
    if (filled == 0) {
      block = new byte[TreeHash.BLOCK_BYTES];
    }
    System.arraycopy(data, from, block, filled, part);
    filled += part;
    size += part;
    if (filled < TreeHash.BLOCK_BYTES) {
      return Future.succeededFuture();
    }
    Future<Void> sent = send();
    return part == length ? sent : sent.compose(done -> bytes(data, from + part, length - part));
  }

  private ApiException ended() {
    return closed
        ? ApiException.unavailable("another connection has resumed the upload: put again")
        : ApiException.invalid("the upload has ended already");
  }

  /**
   * Sends the block that is being filled; completes when another one may come. An upload that waits
   * for a place holds no more than that block: there are many of them.
   */
  private Future<Void> send() {
    byte[] whole = filled == block.length ? block : Arrays.copyOf(block, filled);
    block = new byte[0];
    filled = 0;
    onTheWay++;
    var slot = new Slot(parts.catalogue().state().condemnEpoch());
    pending.add(slot);
    Promise<Void> next = Promise.promise();
    welcome = next;
    placed = false;
    room.acquire(1)
        .compose(permit -> {
          placed = true;
          greet();
          return parts
              .vertx()
              .executeBlocking(() -> ChunkId.of(whole), false)
              .compose(id -> store(slot, id, whole))
              .onComplete(done -> permit.release());
        })
        .onComplete(
            stored -> {
              onTheWay--;
              slot.durable = true;
              go();
            },
            this::fail);
    return next.future();
  }

  private Future<Void> store(Slot slot, ChunkId id, byte[] bytes) {
    parts.leases().hold(id);
    slot.id = id;
    return removed(id, System.nanoTime() + REMOVAL_MS_MAX * 1_000_000)
        .compose(gone -> parts.store().put(List.of(new Blob(id, bytes))));
  }

  /** Completes when a chunk is not being removed. */
  private Future<Void> removed(ChunkId id, long deadlineNanos) {
    if (!parts.catalogue().state().condemned().contains(id)) {
      return Future.succeededFuture();
    }
    if (System.nanoTime() > deadlineNanos) {
      return Future.failedFuture(
          ApiException.unavailable(
              "chunk "
                  + id
                  + " is needed again but is being garbage-collected; try again in a minute"));
    }
    return parts.vertx().timer(REMOVAL_MS).compose(later -> removed(id, deadlineNanos));
  }

  private void fail(Throwable why) {
    onTheWay--;
    stop(why);
  }

  /** Ends the upload with a failure; what is saved stays. */
  void stop(Throwable why) {
    if (failure == null) {
      failure = why;
    }
    go();
  }

  /** Lets the client send on, saves what is due, and tells who waits for the end of it all. */
  private void go() {
    greet();
    while (!pending.isEmpty() && pending.element().durable) {
      Slot slot = pending.remove();
      unsaved.add(new Block(Objects.requireNonNull(slot.id), slot.epoch));
    }
    int ready = unsaved.size();
    boolean due =
        ready >= SAVE_BLOCKS
            || (ready > 0 && (closed || System.nanoTime() - savedNanos >= SAVE_MS * 1_000_000));
    if (!working && !over && failure == null && lasting) {
      if (due) {
        save(take());
      } else if (ready > 0 && timer < 0) {
        timer = parts.vertx().setTimer(SAVE_MS, late -> saveLate());
      }
    }
    if (onTheWay == 0 && !working) {
      List<Promise<Void>> waiting = List.copyOf(whenStill);
      whenStill.clear();
      waiting.forEach(Promise::complete);
    }
  }

  /** Saves what is durable though nothing more comes. */
  private void saveLate() {
    timer = -1;
    go();
  }

  private void greet() {
    Promise<Void> waiting = welcome;
    if (waiting != null && (failure != null || (placed && onTheWay < ON_THE_WAY_MAX))) {
      welcome = null;
      heardNanos = System.nanoTime();
      if (failure != null) {
        waiting.fail(failure);
      } else {
        waiting.complete();
      }
    }
  }

  private List<Block> take() {
    List<Block> blocks = List.copyOf(unsaved);
    unsaved.clear();
    return blocks;
  }

  private void save(List<Block> blocks) {
    working = true;
    parts
        .vertx()
        .executeBlocking(
            () -> {
              record.save(blocks);
              return record.saved();
            },
            false)
        .onComplete(
            saved -> {
              working = false;
              savedNanos = System.nanoTime();
              release(blocks, null);
              listener.accept(saved);
              go();
            },
            why -> {
              working = false;
              release(blocks, why);
              stop(why);
            });
  }

  /** Lets go of blocks, unless an entry that names them may still be applied. */
  private void release(List<Block> blocks, @Nullable Throwable why) {
    if (why instanceof LogException log && log.reason() == LogException.Reason.INDETERMINATE) {
      return;
    }
    parts.leases().release(blocks.stream().map(Block::id).toList());
  }

  /** Completes when no block is on its way and nothing is being saved. */
  private Future<Void> still() {
    if (onTheWay == 0 && !working) {
      return Future.succeededFuture();
    }
    Promise<Void> waiting = Promise.promise();
    whenStill.add(waiting);
    return waiting.future();
  }

  @Override
  public Future<Stored> commit(@Nullable ChunkId hash) {
    if (over || closed || failure != null) {
      return Future.failedFuture(failure != null ? failure : ended());
    }
    if (resumed && hash == null) {
      return Future.failedFuture(
          ApiException.invalid(
              "hash: a resumed upload must send the tree hash of the whole object"));
    }
    if (filled > 0 || size == 0) {
      send();
    }
    over = true;
    return still()
        .compose(quiet -> {
          if (failure != null) {
            return Future.failedFuture(failure);
          }
          List<Block> last = take();
          working = true;
          return parts
              .vertx()
              .executeBlocking(() -> record.commit(like, last, size, hash), false)
              .onComplete(done -> {
                working = false;
                release(last, done.cause());
                go();
              });
        });
  }

  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    go();
    still().onComplete(quiet -> end());
  }

  private void end() {
    parts.vertx().cancelTimer(timer);
    release(take(), null);
    for (Slot slot : pending) {
      if (slot.id != null) {
        parts.leases().release(List.of(slot.id));
      }
    }
    pending.clear();
    onEnd.run();
  }
}
