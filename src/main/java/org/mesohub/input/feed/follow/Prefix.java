package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.mesohub.input.feed.BlockInputStream;

/**
 * The start of a file that has been stored, identified by checksums.
 *
 * @param length in bytes; the offset at which reading goes on
 * @param tailStart start of its last lines
 * @param headSum checksum of its first bytes
 * @param tailSum checksum of its last lines
 * @param sum checksum of all of it
 */
record Prefix(long length, long tailStart, long headSum, long tailSum, long sum) {
  static final Prefix EMPTY =
      new Prefix(0, 0, FileBytes.EMPTY_SUM, FileBytes.EMPTY_SUM, FileBytes.EMPTY_SUM);

  private static final int HEAD_BYTES = 64 << 10;

  /** The first bytes of a file that has no lines. */
  static Prefix of(FileChannel file, long length) throws IOException {
    return new Prefix(
        length,
        length,
        FileBytes.sum(file, 0, Math.min(length, HEAD_BYTES)),
        FileBytes.EMPTY_SUM,
        FileBytes.sum(file, 0, length));
  }

  /**
   * This prefix and more lines.
   *
   * @param tail the last lines of the result
   */
  Prefix plus(byte[] lines, byte[] tail) {
    int inHead = (int) Math.max(0, Math.min(lines.length, HEAD_BYTES - length));
    return new Prefix(
        length + lines.length,
        length + lines.length - tail.length,
        FileBytes.sum(headSum, lines, 0, inHead),
        FileBytes.sum(FileBytes.EMPTY_SUM, tail, 0, tail.length),
        FileBytes.sum(sum, lines, 0, lines.length));
  }

  /** Streams this prefix of a file, without leading zero bytes. The file stays open. */
  InputStream read(FileChannel file) throws IOException {
    long start = Math.min(length, FileBytes.leadingZeros(file));
    return new BlockInputStream() {
      private long at = start;

      @Override
      public int read(byte[] into, int from, int count) throws IOException {
        int wanted = (int) Math.min(count, length - at);
        int n = at == length ? -1 : file.read(ByteBuffer.wrap(into, from, wanted), at);
        at += Math.max(0, n);
        return n;
      }
    };
  }

  /** Whether a file has this prefix, judging by both its ends. */
  boolean seemsToStart(FileChannel file) throws IOException {
    return file.size() >= length
        && FileBytes.sum(file, 0, Math.min(length, HEAD_BYTES)) == headSum
        && FileBytes.sum(file, tailStart, length) == tailSum;
  }

  /** Whether a file has this prefix; reads all of it. */
  boolean starts(FileChannel file) throws IOException {
    return seemsToStart(file) && (tailStart <= HEAD_BYTES || FileBytes.sum(file, 0, length) == sum);
  }
}
