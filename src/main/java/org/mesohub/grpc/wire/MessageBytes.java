package org.mesohub.grpc.wire;

import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A serialized message, as a slice of an array that must not be modified.
 *
 * @param from offset of the first byte
 */
@SuppressWarnings("ArrayRecordComponent")
public record MessageBytes(byte[] array, int from, int length) {
  public static MessageBytes of(byte[] all) {
    return new MessageBytes(all, 0, all.length);
  }

  /** Wraps a buffer's bytes; copies them only if they are not on the heap. */
  public static MessageBytes of(Buffer buffer) {
    ByteBuf held = ((BufferInternal) buffer).getByteBuf();
    return held.hasArray()
        ? new MessageBytes(held.array(), held.arrayOffset(), buffer.length())
        : of(buffer.getBytes());
  }

  /**
   * Copies the slice if its array is more than twice as long, so that retaining it wastes little
   * memory.
   */
  public MessageBytes compact() {
    return array.length <= 2 * length ? this : of(copy());
  }

  /**
   * Whether the message starts with the given length-delimited field, whose number is at most 15.
   */
  public boolean beginsWith(int field) {
    return length > 0 && array[from] == WireReader.bytes(field);
  }

  /**
   * Returns a length-delimited field without copying, if it is the message's only content;
   * otherwise null. This fast path covers most bytes of puts and results.
   *
   * @param field number of the field, at most 15
   */
  public @Nullable MessageBytes onlyField(int field) {
    int end = from + length;
    if (!beginsWith(field)) {
      return null;
    }
    long size = 0;
    int shift = 0;
    for (int at = from + 1; at < end && shift < Integer.SIZE; shift += 7) {
      byte next = array[at++];
      size |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return size == end - at ? new MessageBytes(array, at, end - at) : null;
      }
    }
    return null;
  }

  public byte[] copy() {
    return Arrays.copyOfRange(array, from, from + length);
  }
}
