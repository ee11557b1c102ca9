package org.mesohub.query.cache;

import io.netty.buffer.Unpooled;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One cache entry of a response: consecutive complete pages, serialized.
 *
 * <p>Layout, with sizes in bytes: recording (8), last (1), nanoseconds (8); then for each page its
 * row count (4) and message count (4), and for each message its length (4) and its bytes.
 *
 * @param recording differs each time that an answer is kept: its pages may be cut differently
 * @param last whether the answer ends here
 * @param nanos what it took to make the answer; 0 in all parts but the first
 */
record CachePart(long recording, boolean last, long nanos, List<Page> pages) {
  /** What a part takes beside its pages, bytes. */
  static final int HEAD_BYTES = 1 + 2 * Long.BYTES;

  /** What a page takes of a part, bytes. */
  static long bytes(Page page) {
    return 2L * Integer.BYTES + page.bytes() + (long) Integer.BYTES * page.messages().size();
  }

  byte[] encode() {
    var bytes =
        ByteBuffer.allocate(
            Math.toIntExact(HEAD_BYTES + pages.stream().mapToLong(CachePart::bytes).sum()));
    bytes.putLong(recording).put((byte) (last ? 1 : 0)).putLong(nanos);
    for (Page page : pages) {
      bytes.putInt(page.rows()).putInt(page.messages().size());
      for (Buffer message : page.messages()) {
        bytes.putInt(message.length());
        message.getBytes(bytes.array(), bytes.position());
        bytes.position(bytes.position() + message.length());
      }
    }
    return bytes.array();
  }

  /** The part that some bytes are; its messages stay views of them. */
  static CachePart decode(byte[] part) {
    var bytes = ByteBuffer.wrap(part);
    long recording = bytes.getLong();
    boolean last = bytes.get() == 1;
    long nanos = bytes.getLong();
    var pages = new ArrayList<Page>();
    while (bytes.hasRemaining()) {
      int rows = bytes.getInt();
      int count = bytes.getInt();
      var messages = new ArrayList<Buffer>();
      for (int i = 0; i < count; i++) {
        int length = bytes.getInt();
        messages.add(BufferInternal.buffer(Unpooled.wrappedBuffer(part, bytes.position(), length)));
        bytes.position(bytes.position() + length);
      }
      pages.add(new Page(messages, rows));
    }
    return new CachePart(recording, last, nanos, pages);
  }
}
