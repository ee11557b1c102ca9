package org.mesohub.grpc.wire;

import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Splits request bytes into length-prefixed gRPC messages, prefix included, and buffers a partial
 * message until it is complete. Used by one thread at a time.
 */
public final class GrpcDeframer {
  /** Size of the compression flag and length that precede each message. */
  public static final int PREFIX_BYTES = 5;

  /**
   * A partial message's buffer grows to this multiple of the bytes received, up to its declared
   * length. A message is thus copied once or twice, and a false length costs little memory.
   */
  private static final int GROWTH_FACTOR = 4;

  private static final int CAPACITY_MIN = 64;
  private static final byte[] NONE = {};
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final long messageBytesMax;

  /** The buffer of the partial message; empty if there is none. */
  private byte[] partial = NONE;

  private int partialLength;
  private boolean closed;

  /**
   * @param messageBytesMax the size limit; for a longer message only the prefix is emitted, and the
   *     deframer closes
   */
  public GrpcDeframer(long messageBytesMax) {
    this.messageBytesMax = messageBytesMax;
  }

  /** Returns the number of bytes received of the partial message. */
  public int bufferedBytes() {
    return partialLength;
  }

  /** Returns the bytes allocated for the partial message. */
  public int capacity() {
    return partial.length;
  }

  /** Discards the partial message and ignores further input. */
  public void close() {
    closed = true;
    clear();
  }

  /** Consumes input, split at any byte, and emits each complete message. */
  public void feed(Buffer bytes, Consumer<Buffer> sink) {
    int at = 0;
    while (at < bytes.length() && !closed) {
      at = partialLength == 0 ? startMessage(bytes, at, sink) : continueMessage(bytes, at, sink);
    }
  }

  /**
   * Starts a message at an offset and returns the offset reached. A complete message is not copied.
   */
  private int startMessage(Buffer bytes, int at, Consumer<Buffer> sink) {
    int end = bytes.length();
    if (end - at >= PREFIX_BYTES) {
      long length = length(bytes, at);
      if (length > messageBytesMax) {
        closed = true;
        sink.accept(bytes.slice(at, at + PREFIX_BYTES));
        return end;
      }
      int after = at + PREFIX_BYTES + (int) length;
      if (after <= end) {
        sink.accept(at == 0 && after == end ? bytes : bytes.slice(at, after));
        return after;
      }
    }
    return append(bytes, at, end);
  }

  private int continueMessage(Buffer bytes, int at, Consumer<Buffer> sink) {
    int after =
        append(bytes, at, (int) Math.min(bytes.length(), at + expectedLength() - partialLength));
    if (partialLength == PREFIX_BYTES && length(partial) > messageBytesMax) {
      closed = true;
      sink.accept(takeMessage());
    } else if (partialLength >= PREFIX_BYTES && partialLength == expectedLength()) {
      sink.accept(takeMessage());
    }
    return after;
  }

  /**
   * Returns the partial message's total length, or the prefix length while the prefix is
   * incomplete.
   */
  private long expectedLength() {
    return partialLength < PREFIX_BYTES ? PREFIX_BYTES : PREFIX_BYTES + length(partial);
  }

  /** Appends bytes to the partial message; returns {@code to}. */
  private int append(Buffer bytes, int from, int to) {
    int needed = partialLength + to - from;
    if (needed > partial.length) {
      long capacity = Math.max(CAPACITY_MIN, (long) needed * GROWTH_FACTOR);
      partial =
          Arrays.copyOf(
              partial, (int) Math.max(needed, Math.min(capacity, expectedLength(bytes, from))));
    }
    bytes.getBytes(from, to, partial, partialLength);
    partialLength = needed;
    return to;
  }

  /**
   * Returns the total length of the partial message, or of the one at {@code from}; an estimate
   * while its prefix is incomplete.
   */
  private long expectedLength(Buffer bytes, int from) {
    if (partialLength > 0) {
      return partialLength < PREFIX_BYTES ? CAPACITY_MIN : expectedLength();
    }
    return bytes.length() - from < PREFIX_BYTES ? CAPACITY_MIN : PREFIX_BYTES + length(bytes, from);
  }

  /** Returns the buffered message and clears the buffer. */
  private Buffer takeMessage() {
    Buffer message = BufferInternal.buffer(Unpooled.wrappedBuffer(partial, 0, partialLength));
    clear();
    return message;
  }

  private void clear() {
    partial = NONE;
    partialLength = 0;
  }

  private static long length(byte[] message) {
    return Integer.toUnsignedLong((int) INT.get(message, 1));
  }

  private static long length(Buffer bytes, int at) {
    return bytes.getUnsignedInt(at + 1);
  }
}
