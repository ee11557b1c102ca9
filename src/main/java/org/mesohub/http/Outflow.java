package org.mesohub.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes an answer, and tells when enough of it waits for its client. A stream of HTTP/2 is full by
 * the number of writes that wait, whatever their size: 16 blocks of an object for each reader that
 * has stopped. This counts their bytes as well. Belongs to the stream's context.
 */
public final class Outflow {
  /** Bytes that are not yet with the socket: one block of an object leaves while another waits. */
  private static final long UNSENT_BYTES_MAX = 2 << 20;

  private final WriteStream<Buffer> stream;
  private long unsentBytes;
  private @Nullable Runnable waiting;

  public Outflow(WriteStream<Buffer> stream) {
    this.stream = stream;
  }

  /** Takes the bytes, be it full or not. */
  public void write(Buffer bytes) {
    int length = bytes.length();
    unsentBytes += length;
    stream
        .write(bytes)
        .onComplete(
            sent -> {
              unsentBytes -= length;
              if (sent.succeeded()) {
                look();
              }
            });
  }

  /** Whether the client reads more slowly than is written. */
  public boolean isFull() {
    return unsentBytes >= UNSENT_BYTES_MAX || stream.writeQueueFull();
  }

  /** Does something once, when it is full no more; in place of what was to be done then. */
  public void onDrain(Runnable action) {
    waiting = action;
    stream.drainHandler(drained -> look());
  }

  private void look() {
    Runnable action = waiting;
    if (action != null && !isFull()) {
      waiting = null;
      action.run();
    }
  }
}
