package org.mesohub.api.admission;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.support.heap.HeapPool;

/**
 * Bounds the heap that requests use outside of a query slot, such as a list of all stations. A
 * request reserves an estimate before it allocates, and waits in a fair queue while there is no
 * room. The last one admitted may exceed the limit, as far as the {@link HeapPool} has room.
 * Thread-safe.
 */
public final class WorkingMemory {
  /** The unit of reservations. Smaller ones are free: the limit on calls bounds those. */
  private static final int BLOCK_BYTES = 16 << 10;

  private final Turns blocks;
  private final AtomicLong reservedBytes = new AtomicLong();

  public WorkingMemory(long limitBytes) {
    this.blocks =
        new Turns(
            Math.max(1, blocks(limitBytes)),
            "blocks of working memory are held by requests for many stations");
  }

  private static int blocks(long bytes) {
    return (int) Math.min(1 << 24, bytes / BLOCK_BYTES);
  }

  /** Memory that is granted or waited for. A request must not wait for one while it holds one. */
  public final class Reservation {
    private final Caller caller;
    private final int weight;
    private final Future<Void> granted;
    private volatile boolean released;

    private Reservation(Caller caller, int weight) {
      this.caller = caller;
      this.weight = weight;
      this.granted = weight == 0 ? Future.succeededFuture() : enter((long) weight * BLOCK_BYTES);
    }

    private Future<Void> enter(long bytes) {
      if (bytes > HeapPool.PROCESS.requestBytesMax()) {
        return Future.failedFuture(
            new ApiException(
                ApiException.Reason.TOO_LARGE,
                HeapPool.PROCESS.exceededBy("the selected stations", "select fewer")));
      }
      return blocks
          .enter(caller, weight, () -> !released)
          .map(entered -> {
            if (bytes > HeapPool.SMALL_BYTES && !HeapPool.PROCESS.makeRoom(bytes)) {
              blocks.leave(caller, weight);
              throw ApiException.overloaded(
                  "other requests hold the memory that the selected stations need; try again later");
            }
            reservedBytes.addAndGet(bytes);
            return entered;
          });
    }

    /** Fails as OVERLOADED when there was no room in time, as TOO_LARGE if there never is. */
    public Future<Void> granted() {
      return granted;
    }

    /** Runs a task on a context once the memory is granted, and releases it when that has ended. */
    public <T> Future<T> during(Context context, Supplier<Future<T>> task) {
      // Not inline: tasks that fail at once would start each other recursively.
      Promise<Void> start = Promise.promise();
      granted.onComplete(result -> context.runOnContext(turn -> start.handle(result)));
      return start.future().compose(now -> task.get()).andThen(ended -> release());
    }

    /** Returns the memory, or leaves the queue; idempotent. */
    public void release() {
      synchronized (this) {
        if (released || weight == 0) {
          return;
        }
        released = true;
      }
      granted.onSuccess(held -> {
        reservedBytes.addAndGet(-(long) weight * BLOCK_BYTES);
        blocks.leave(caller, weight);
      });
    }
  }

  public Reservation reserve(Caller caller, long bytes) {
    return new Reservation(caller, blocks(bytes));
  }

  public long reservedBytes() {
    return reservedBytes.get();
  }

  /** Whether a request waits for memory. */
  public boolean isCrowded() {
    return blocks.waiting() > 0;
  }
}
