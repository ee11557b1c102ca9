package org.mesohub.http;

import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.streams.WriteStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.admission.SendBudget.Charge;

/**
 * The send buffer of one response. It counts unsent bytes, because an HTTP/2 stream counts only
 * writes, whatever their size.
 *
 * <p>With an account it queues buffers without copying them, so that responses share cached and
 * coalesced pages, and passes them to the stream in slices: the transport copies what it is given
 * into direct memory. Both the queued buffers and the slices are charged. Belongs to the stream's
 * context.
 */
public final class Outflow {
  /** The high-water mark of unsent bytes: one block of an object is sent while another waits. */
  private static final long UNSENT_BYTES_MAX = 2 << 20;

  /** A writer that ignores {@link #isFull} is rejected when this much is unsent. */
  private static final long UNSENT_BYTES_LIMIT = 4 * UNSENT_BYTES_MAX;

  /** Slices are multiples of three bytes, so that base64 needs no padding between them. */
  private static final int SLICE_BYTES = 3 * (64 << 10);

  /** The single slice in flight while the budget is tight: one HTTP/2 frame. */
  private static final int TIGHT_SLICE_BYTES = (16 << 10) - 1;

  /** Most slices in flight otherwise. */
  private static final int SLICES_MAX = 3;

  /** A buffer is copied rather than keep an array alive that is longer by more than this. */
  private static final int PINNED_BYTES_MAX = 4 << 20;

  /** Heap of a queued buffer beside its bytes. */
  private static final int QUEUED_BYTES = 256;

  private final WriteStream<Buffer> stream;
  private final SendBudget.@Nullable Account account;
  private final long unsentBytesMax;
  private final Queue<Queued> queue = new ArrayDeque<>();

  /** Queued or in flight. */
  private long unsentBytes;

  /** In flight: passed to the transport and not yet written. */
  private long writingBytes;

  private long sentBytes;
  private boolean flushing;
  private boolean closed;
  private @Nullable Runnable drainAction;
  private @Nullable Ending ending;

  private static final class Queued {
    private final Buffer bytes;
    private final Charge charge;
    private int offset;

    Queued(Buffer bytes) {
      boolean small = bytes.length() <= SendBudget.EXEMPT_BYTES;
      ByteBuf memory = ((BufferInternal) bytes).getByteBuf();
      int pinned = memory.hasArray() ? memory.array().length : 0;
      boolean copied =
          pinned - bytes.length() > (small ? SendBudget.EXEMPT_BYTES : PINNED_BYTES_MAX);
      this.bytes = copied ? Buffer.buffer(bytes.getBytes()) : bytes;
      this.charge =
          small || copied || pinned == 0
              ? Charge.of((long) QUEUED_BYTES + bytes.length())
              : Charge.shared(memory.array(), pinned);
    }
  }

  private static final class Ending {
    private final boolean afterSent;
    private final StallWatch stalls;
    private @Nullable Runnable finish;

    Ending(Runnable finish, boolean afterSent, StallWatch stalls) {
      this.finish = finish;
      this.afterSent = afterSent;
      this.stalls = stalls;
    }
  }

  /** Creates a buffer that writes through without slicing or accounting. */
  public Outflow(WriteStream<Buffer> stream) {
    this(stream, null, UNSENT_BYTES_MAX);
  }

  /** As {@link #Outflow(WriteStream)}, for a caller that has reserved so many unsent bytes. */
  public Outflow(WriteStream<Buffer> stream, long unsentBytesMax) {
    this(stream, null, unsentBytesMax);
  }

  /**
   * @param account closed with this buffer
   */
  public Outflow(WriteStream<Buffer> stream, SendBudget.Account account) {
    this(stream, account, UNSENT_BYTES_MAX);
  }

  private Outflow(
      WriteStream<Buffer> stream, SendBudget.@Nullable Account account, long unsentBytesMax) {
    this.stream = stream;
    this.account = account;
    this.unsentBytesMax = unsentBytesMax;
  }

  /** Enqueues bytes, even if the buffer is full. They must not change afterwards. */
  public void write(Buffer bytes) {
    enqueue(List.of(new Queued(bytes)));
  }

  /**
   * Enqueues all buffers, or none if they exceed the budget.
   *
   * @param begun see {@link SendBudget.Account#tryAdd}
   * @param accepted run before any of them is written, to send headers
   */
  public boolean offer(List<Buffer> buffers, boolean begun, Runnable accepted) {
    var offered = new ArrayList<Queued>(buffers.size());
    var charges = new ArrayList<Charge>(buffers.size());
    long bytes = unsentBytes;
    for (Buffer buffer : buffers) {
      var queued = new Queued(buffer);
      offered.add(queued);
      charges.add(queued.charge);
      bytes += buffer.length();
    }
    boolean fits =
        account == null
            || bytes <= SendBudget.EXEMPT_BYTES
            || (unsentBytes < UNSENT_BYTES_LIMIT && account.tryAdd(charges, begun));
    if (fits) {
      accepted.run();
      enqueue(offered);
    }
    return fits;
  }

  private void enqueue(List<Queued> buffers) {
    if (closed) {
      return;
    }
    for (Queued queued : buffers) {
      if (account != null) {
        account.add(queued.charge);
      }
      unsentBytes += queued.bytes.length();
      queue.add(queued);
    }
    flush();
  }

  /** Writes slices while the transport has capacity; writes may complete at once. */
  private void flush() {
    if (flushing) {
      return;
    }
    flushing = true;
    try {
      for (Queued next = queue.peek(); next != null && sliceBytesMax() > 0; next = queue.peek()) {
        writeSlice(next);
      }
    } finally {
      flushing = false;
    }
    advanceEnding();
    notifyDrained();
  }

  /** The longest slice that may be written now. */
  private int sliceBytesMax() {
    if (account == null) {
      return Integer.MAX_VALUE;
    }
    if (account.isTight()) {
      return writingBytes < SendBudget.EXEMPT_BYTES ? TIGHT_SLICE_BYTES : 0;
    }
    return writingBytes < (long) SLICES_MAX * SLICE_BYTES ? SLICE_BYTES : 0;
  }

  private void writeSlice(Queued next) {
    int from = next.offset;
    int length = Math.min(Math.max(sliceBytesMax(), TIGHT_SLICE_BYTES), next.bytes.length() - from);
    next.offset += length;
    boolean last = next.offset == next.bytes.length();
    if (last) {
      queue.remove();
    }
    Charge copy = Charge.of(length);
    if (account != null) {
      account.add(copy);
    }
    writingBytes += length;
    stream
        .write(from == 0 && last ? next.bytes : next.bytes.slice(from, from + length))
        .onComplete(
            sent -> {
              if (account != null) {
                account.remove(copy);
                if (last) {
                  account.remove(next.charge);
                }
              }
              writingBytes -= length;
              unsentBytes -= length;
              sentBytes += length;
              flush();
            },
            failure -> close());
  }

  /** Whether more is unsent than an end of the stream should wait behind. */
  public boolean hasBacklog() {
    return unsentBytes > SendBudget.EXEMPT_BYTES || stream.writeQueueFull();
  }

  /** Bytes that have reached the socket. */
  public long sentBytes() {
    return sentBytes;
  }

  /** Whether the client reads more slowly than is written; always once it is closed. */
  public boolean isFull() {
    long max = account != null && account.isTight() ? SendBudget.EXEMPT_BYTES / 2 : unsentBytesMax;
    return closed || unsentBytes >= max || stream.writeQueueFull();
  }

  /** Runs an action once, when the buffer is no longer full. Replaces an earlier action. */
  public void onDrain(Runnable action) {
    drainAction = action;
    stream.drainHandler(drained -> notifyDrained());
  }

  private void notifyDrained() {
    Runnable action = drainAction;
    if (action != null && !isFull()) {
      drainAction = null;
      action.run();
    }
  }

  /**
   * Ends the response after everything that was written, and closes when that has been sent.
   *
   * @param finish ends the stream; never run if bytes are dropped, so that a truncated response
   *     cannot look complete
   * @param afterSent whether it waits until all is sent, not only until the stream has it
   * @param stalls watches the client until then, and must {@link #close} this buffer when it times
   *     out
   */
  public void end(Runnable finish, boolean afterSent, StallWatch stalls) {
    if (closed) {
      return;
    }
    drainAction = null;
    ending = new Ending(finish, afterSent, stalls);
    advanceEnding();
    if (!closed) {
      stalls.begin();
    }
  }

  private void advanceEnding() {
    Ending end = ending;
    if (end == null || closed || !queue.isEmpty() || (end.afterSent && unsentBytes > 0)) {
      return;
    }
    Runnable finish = end.finish;
    end.finish = null;
    if (unsentBytes <= SendBudget.EXEMPT_BYTES) {
      close();
    }
    if (finish != null) {
      finish.run();
    }
  }

  /** Drops what is queued and releases the account; idempotent. */
  public void close() {
    closed = true;
    drainAction = null;
    queue.clear();
    if (account != null) {
      account.close();
    }
    if (ending != null) {
      ending.stalls.end();
    }
  }
}
