package org.mesohub.cluster.raft.folder;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.mesohub.cluster.raft.folder.BatchFrame.FramedList;

/**
 * The state machine's replies to one {@code BatchFrame}, one per entry, in order. Sent between
 * nodes, never stored.
 *
 * <p>Layout, big endian: format version (1 byte), number of results (4), then per result its length
 * (4) and bytes.
 */
public record ReplyFrame(List<byte[]> results) {
  static final int FORMAT = 1;

  public ByteBuffer encode() {
    ByteBuffer out = ByteBuffer.allocate(1 + Integer.BYTES + FramedList.encodedBytes(results));
    out.put((byte) FORMAT).putInt(results.size());
    FramedList.put(results, out);
    return out.flip();
  }

  /** Fails with IllegalStateException for an unknown format version or a damaged frame. */
  public static ReplyFrame decode(ByteBuffer in) {
    try {
      int format = in.get();
      if (format != FORMAT) {
        throw new IllegalStateException(
            "a Raft log response has format %d, this release reads format %d: run the same version on all nodes"
                .formatted(format, FORMAT));
      }
      return new ReplyFrame(FramedList.get(in.getInt(), in));
    } catch (BufferUnderflowException e) {
      throw new IllegalStateException("a Raft log response is truncated", e);
    }
  }
}
