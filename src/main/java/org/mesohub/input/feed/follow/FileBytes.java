package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/** Reads and checksums ranges of a file. The checksum is FNV-1a, which its value can resume. */
final class FileBytes {
  static final long EMPTY_SUM = 0xCBF29CE484222325L;

  private static final long PRIME = 0x100000001B3L;
  private static final int BLOCK_BYTES = 256 << 10;

  private FileBytes() {}

  /** At most a number of bytes from an offset on. */
  static byte[] read(FileChannel file, long from, long lengthMax) throws IOException {
    var bytes = ByteBuffer.allocate((int) Math.max(0, Math.min(lengthMax, file.size() - from)));
    while (bytes.hasRemaining()) {
      if (file.read(bytes, from + bytes.position()) < 0) {
        return Arrays.copyOf(bytes.array(), bytes.position());
      }
    }
    return bytes.array();
  }

  /**
   * The number of zero bytes at the start of a file. A writer that keeps its offset leaves such a
   * hole when its file is truncated.
   */
  static long leadingZeros(FileChannel file) throws IOException {
    long zeros = 0;
    for (byte[] block = read(file, 0, 1);
        block.length > 0;
        block = read(file, zeros, BLOCK_BYTES)) {
      for (byte b : block) {
        if (b != 0) {
          return zeros;
        }
        zeros++;
      }
    }
    return zeros;
  }

  static long sum(FileChannel file, long from, long to) throws IOException {
    long sum = EMPTY_SUM;
    for (long at = from; at < to; at += BLOCK_BYTES) {
      byte[] block = read(file, at, Math.min(BLOCK_BYTES, to - at));
      sum = sum(sum, block, 0, block.length);
    }
    return sum;
  }

  static long sum(long before, byte[] bytes, int from, int to) {
    long sum = before;
    for (int i = from; i < to; i++) {
      sum = (sum ^ (bytes[i] & 0xFF)) * PRIME;
    }
    return sum;
  }

  static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
