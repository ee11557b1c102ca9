package org.mesohub.storage.scan.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.mesohub.storage.scan.TileStore;

/**
 * The end of every file: its own name, so that a renamed file is rejected, and some content,
 * followed by the length and the CRC-32C of both, four bytes each.
 */
final class Footer {
  private static final int TRAILER_BYTES = 2 * Integer.BYTES;
  private static final int BYTES_MAX = 32 << 20;

  /** One read of this size gets most footers. */
  private static final int USUAL_BYTES = 4_096;

  private Footer() {}

  static int checksum(byte[] bytes, int from, int length) {
    var crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  static void write(String file, Consumer<SequenceWriter> content, OutputStream to)
      throws IOException {
    var out = new SequenceWriter();
    out.text(file);
    content.accept(out);
    byte[] bytes = out.toBytes();
    to.write(bytes);
    int checksum = checksum(bytes, 0, bytes.length);
    to.write(ByteBuffer.allocate(TRAILER_BYTES).putInt(bytes.length).putInt(checksum).array());
  }

  /** The verified content. */
  static SequenceReader read(TileStore store, String file) throws IOException {
    long size = store.size(file);
    if (size < TRAILER_BYTES) {
      throw new IOException("it is missing or truncated");
    }
    int end = (int) Math.min(size, USUAL_BYTES) - TRAILER_BYTES;
    byte[] bytes = store.read(file, size - TRAILER_BYTES - end, end + TRAILER_BYTES);
    var trailer = ByteBuffer.wrap(bytes, end, TRAILER_BYTES);
    int length = trailer.getInt();
    if (length <= 0 || length > Math.min(size - TRAILER_BYTES, BYTES_MAX)) {
      throw new IOException("its footer has an invalid length");
    }
    if (length > end) {
      end = length;
      bytes = store.read(file, size - TRAILER_BYTES - length, length);
    }
    if (checksum(bytes, end - length, length) != trailer.getInt()) {
      throw new IOException("checksum mismatch in its footer");
    }
    var in = new SequenceReader(bytes, end - length);
    String name = in.text();
    if (!name.equals(file)) {
      throw new IOException("it has the content of " + name);
    }
    return in;
  }
}
