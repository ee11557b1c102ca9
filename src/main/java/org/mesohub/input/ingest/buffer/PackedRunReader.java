package org.mesohub.input.ingest.buffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** Reads the items of one of the {@link PackedRuns}, and verifies its checksum at the end. */
final class PackedRunReader {
  private final FileChannel file;
  private final PackedRuns.Run run;
  private final CRC32C checksum = new CRC32C();

  /** Padded, so that an eight-byte load past its content stays in bounds. */
  private final byte[] buffer;

  private int at;
  private int end;
  private long filePosition;

  /** The numeric payload of the last item read. */
  long number;

  /**
   * @param bufferBytes at least {@link PackedRuns#ITEM_BYTES_MAX}
   */
  PackedRunReader(FileChannel file, PackedRuns.Run run, int bufferBytes) {
    this.file = file;
    this.run = run;
    this.buffer = new byte[(int) Math.min(bufferBytes, run.to() - run.from()) + Long.BYTES];
    this.filePosition = run.from();
  }

  /** The code of the next item, or {@link PackedRuns#END}. */
  int next() throws IOException {
    if (end - at < PackedRuns.ITEM_BYTES_MAX && !refill()) {
      return PackedRuns.END;
    }
    int tag = buffer[at] & 0xFF;
    number = numberAt(at, tag);
    at += itemBytes(tag);
    return tag >> 2;
  }

  /**
   * Copies the decimal cells that come next, as far as they are buffered and their columns have
   * arrays. This is the hot loop; {@link #next} reads anything.
   *
   * @param unscaled by column, with a null entry after the last
   * @return the column after the last one copied
   */
  int copyDecimals(int firstColumn, int row, byte[][] states, long[][] unscaled) {
    int column = firstColumn;
    int item = at;
    for (int last = end - PackedRuns.ITEM_BYTES_MAX; item <= last; column++) {
      int tag = buffer[item] & 0xFF;
      if (tag >> 2 >= PackedRuns.TEXT || unscaled[column] == null) {
        break;
      }
      unscaled[column][row] = numberAt(item, tag);
      states[column][row] = (byte) ((tag >> 2) - PackedRuns.STATE_BIAS);
      item += itemBytes(tag);
    }
    at = item;
    return column;
  }

  private long numberAt(int item, int tag) {
    int unused = Long.SIZE - (Byte.SIZE << (tag & 3));
    return (long) PackedRuns.LONG.get(buffer, item + 1) << unused >> unused;
  }

  private static int itemBytes(int tag) {
    return 1 + (1 << (tag & 3));
  }

  /** The text of the last item, which was {@link PackedRuns#TEXT}. */
  String text() throws IOException {
    if (number < 0 || number > end - at + run.to() - filePosition) {
      throw new IOException("a text is longer than its run");
    }
    var bytes = new byte[(int) number];
    for (int done = 0; done < bytes.length && (at < end || refill()); ) {
      int length = Math.min(bytes.length - done, end - at);
      System.arraycopy(buffer, at, bytes, done, length);
      at += length;
      done += length;
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Returns whether any byte is left. */
  private boolean refill() throws IOException {
    if (filePosition == run.to()) {
      return at < end;
    }
    int unread = end - at;
    System.arraycopy(buffer, at, buffer, 0, unread);
    int length = (int) Math.min(buffer.length - Long.BYTES - unread, run.to() - filePosition);
    for (var into = ByteBuffer.wrap(buffer, unread, length); into.hasRemaining(); ) {
      int read = file.read(into, filePosition);
      if (read < 0) {
        throw new IOException("it ends too early");
      }
      filePosition += read;
    }
    checksum.update(buffer, unread, length);
    if (filePosition == run.to() && (int) checksum.getValue() != run.checksum()) {
      throw new IOException("checksum mismatch");
    }
    at = 0;
    end = unread + length;
    return true;
  }
}
