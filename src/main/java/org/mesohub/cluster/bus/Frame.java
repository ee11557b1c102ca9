package org.mesohub.cluster.bus;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A message on the bus, or a fragment of one.
 *
 * <pre>
 * format u8 | kind u8 | fragments u16 | fragment u16 | ttl ms u32 | boot i64 | request i64 | sent µs i64 |
 * term i64 | length of sender u8 | sender, UTF-8 | length of payload u32 | payload
 * </pre>
 *
 * @param bootId random id of the sender's process
 * @param requestId ascending within a boot
 * @param sentMicros the sender's monotonic clock, microseconds since an arbitrary origin
 * @param ttlMillis the sender's timeout, after which the frame is stale
 * @param term Raft term of the sender, which never decreases; 0 if the message has none
 * @param fragment index of this fragment, from 0
 */
record Frame(
    FrameKind kind,
    String sender,
    long bootId,
    long requestId,
    long sentMicros,
    int ttlMillis,
    long term,
    int fragment,
    int fragments,
    Buffer payload) {
  static final byte FORMAT = 1;

  /** Maximum frame size on the wire; larger messages are fragmented. */
  static final int BYTES_MAX = 256 << 10;

  private static final int FIXED_BYTES = 1 + 1 + 2 + 2 + 4 + 4 * Long.BYTES + 1 + 4;
  private static final int SENDER_BYTES_MAX = 255;

  static final int PAYLOAD_BYTES_MAX = BYTES_MAX - FIXED_BYTES - SENDER_BYTES_MAX;

  /** Maximum message size: a batch of log entries with Ratis's envelope, plus headroom. */
  static final int MESSAGE_BYTES_MAX = 4 << 20;

  static final int FRAGMENTS_MAX = MESSAGE_BYTES_MAX / PAYLOAD_BYTES_MAX + 1;

  Frame {
    if (fragments < 1 || fragments > FRAGMENTS_MAX || fragment < 0 || fragment >= fragments) {
      throw new IllegalArgumentException("fragment %d of %d".formatted(fragment, fragments));
    }
    if (payload.length() > PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a frame of %d bytes, at most %d".formatted(payload.length(), PAYLOAD_BYTES_MAX));
    }
  }

  boolean isLastFragment() {
    return fragment == fragments - 1;
  }

  static List<Frame> split(
      FrameKind kind,
      String sender,
      long bootId,
      long requestId,
      long sentMicros,
      long term,
      byte[] message) {
    if (message.length > MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a message of %d bytes, at most %d".formatted(message.length, MESSAGE_BYTES_MAX));
    }
    Buffer buffer = Buffer.buffer(message);
    int fragments = Math.max(1, (message.length + PAYLOAD_BYTES_MAX - 1) / PAYLOAD_BYTES_MAX);
    int ttl = (int) kind.timeout().toMillis();
    List<Frame> frames = new ArrayList<>(fragments);
    for (int i = 0; i < fragments; i++) {
      int from = i * PAYLOAD_BYTES_MAX;
      int to = Math.min(message.length, from + PAYLOAD_BYTES_MAX);
      frames.add(
          new Frame(
              kind,
              sender,
              bootId,
              requestId,
              sentMicros,
              ttl,
              term,
              i,
              fragments,
              buffer.slice(from, to)));
    }
    return frames;
  }

  void appendTo(Buffer wire) {
    byte[] name = sender.getBytes(StandardCharsets.UTF_8);
    wire.appendByte(FORMAT)
        .appendByte(kind.code())
        .appendUnsignedShort(fragments)
        .appendUnsignedShort(fragment)
        .appendInt(ttlMillis)
        .appendLong(bootId)
        .appendLong(requestId)
        .appendLong(sentMicros)
        .appendLong(term)
        .appendUnsignedByte((short) name.length)
        .appendBytes(name)
        .appendInt(payload.length())
        .appendBuffer(payload);
  }

  /** Reads a frame; fails with IllegalArgumentException or IndexOutOfBoundsException. */
  static Frame read(int from, Buffer wire) {
    if (wire.getByte(from) != FORMAT) {
      throw new IllegalArgumentException(
          "a frame has format %d; this release supports format %d"
              .formatted(wire.getByte(from), FORMAT));
    }
    FrameKind kind = FrameKind.of(wire.getByte(from + 1));
    int fragments = wire.getUnsignedShort(from + 2);
    int fragment = wire.getUnsignedShort(from + 4);
    int ttl = wire.getInt(from + 6);
    int offset = from + 10;
    long bootId = wire.getLong(offset);
    long requestId = wire.getLong(offset + 8);
    long sent = wire.getLong(offset + 16);
    long term = wire.getLong(offset + 24);
    int nameEnd = offset + 33 + wire.getUnsignedByte(offset + 32);
    String sender = wire.getString(offset + 33, nameEnd);
    int length = wire.getInt(nameEnd);
    if (length < 0 || length > PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException("a frame with %d bytes".formatted(length));
    }
    Buffer payload = wire.getBuffer(nameEnd + 4, nameEnd + 4 + length);
    return new Frame(
        kind, sender, bootId, requestId, sent, ttl, term, fragment, fragments, payload);
  }
}
