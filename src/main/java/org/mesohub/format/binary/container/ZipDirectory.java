package org.mesohub.format.binary.container;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * What the end record of a zip archive says about its central directory (APPNOTE 4.3.14 to 4.3.16).
 * The library loads a directory of any size and stops silently at a damaged entry; these figures
 * bound the first and reveal the second.
 *
 * @param entries number of entries; modulo 65,536 from writers without zip64
 * @param bytes length of the directory
 */
record ZipDirectory(long entries, long bytes) {
  private static final int END_SIGNATURE = 0x06054B50;
  private static final int END_BYTES = 22;
  private static final int COMMENT_BYTES_MAX = 0xFFFF;
  private static final int LOCATOR_SIGNATURE = 0x07064B50;
  private static final int LOCATOR_BYTES = 20;
  private static final int END64_BYTES = 56;

  static ZipDirectory read(InputSpool input) throws IOException {
    int length = (int) Math.min(input.length(), LOCATOR_BYTES + END_BYTES + COMMENT_BYTES_MAX);
    long tailOffset = input.length() - length;
    ByteBuffer tail = input.read(tailOffset, length).order(ByteOrder.LITTLE_ENDIAN);
    int end = length - END_BYTES;
    while (end >= 0 && tail.getInt(end) != END_SIGNATURE) {
      end--;
    }
    if (end < 0) {
      throw new IOException("its directory is missing");
    }
    if (end >= LOCATOR_BYTES && tail.getInt(end - LOCATOR_BYTES) == LOCATOR_SIGNATURE) {
      long offset = tail.getLong(end - LOCATOR_BYTES + 8);
      ByteBuffer end64 = input.read(offset, END64_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      if (offset + 12 + end64.getLong(4) != tailOffset + end - LOCATOR_BYTES) {
        throw misplaced();
      }
      return checked(end64.getLong(32), end64.getLong(40), end64.getLong(48), offset);
    }
    return checked(
        Short.toUnsignedInt(tail.getShort(end + 10)),
        Integer.toUnsignedLong(tail.getInt(end + 12)),
        Integer.toUnsignedLong(tail.getInt(end + 16)),
        tailOffset + end);
  }

  private static ZipDirectory checked(long entries, long bytes, long offset, long endOffset)
      throws IOException {
    if (bytes < 0 || offset < 0 || offset + bytes != endOffset) {
      throw misplaced();
    }
    return new ZipDirectory(entries, bytes);
  }

  private static IOException misplaced() {
    return new IOException("its directory is misplaced, as in split or concatenated archives");
  }
}
