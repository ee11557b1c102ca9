package org.mesohub.storage.scan.tile;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes integer sequences: the first number, the common divisor of the deltas, and the quotients
 * bit-packed in frames with their own minimum and width. Numbers are below 2^61 in magnitude.
 */
final class SequenceWriter {
  static final int FRAME = 64;

  /** Frames with wider quotients are stored as varints. */
  static final int PACKED_BITS_MAX = Integer.SIZE;

  /** The widest values of which one unaligned 8-byte word holds four. */
  static final int QUAD_BITS_MAX = 14;

  /** Bits per value up to which a dictionary is not tried. */
  private static final int SHORT_BITS = 5;

  private final int[] frame = new int[FRAME];
  private byte[] bytes = new byte[1_024];
  private int size;

  int size() {
    return size;
  }

  void clear() {
    size = 0;
  }

  /** A zig-zag varint. */
  void number(long value) {
    long rest = (value << 1) ^ (value >> 63);
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      put(rest | 0x80);
    }
    put(rest);
  }

  void text(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    number(utf8.length);
    append(utf8, 0, utf8.length);
  }

  /** The reader must know the count. */
  void sequence(long[] values, int count) {
    if (count == 0) {
      return;
    }
    long divisor = divisor(values, count);
    number(values[0]);
    number(divisor);
    for (int from = 1; divisor != 0 && from < count; from += FRAME) {
      frame(values, from, Math.min(FRAME, count - from), divisor);
    }
  }

  private void frame(long[] values, int from, int length, long divisor) {
    int shift = Long.numberOfTrailingZeros(divisor);
    long inverse = inverse(divisor >> shift);
    int min = Integer.MAX_VALUE;
    int max = Integer.MIN_VALUE;
    long lost = 0;
    for (int i = 0; i < length; i++) {
      long quotient = ((values[from + i] - values[from + i - 1]) >> shift) * inverse;
      frame[i] = (int) quotient;
      lost |= quotient ^ (int) quotient;
      min = Math.min(min, (int) quotient);
      max = Math.max(max, (int) quotient);
    }
    if (lost == 0) {
      pack(length, min, Integer.SIZE - Integer.numberOfLeadingZeros(max - min));
      return;
    }
    number(0);
    number(Long.SIZE);
    for (int i = from; i < from + length; i++) {
      number((values[i] - values[i - 1]) / divisor);
    }
  }

  /** Of an odd number modulo 2^64, which turns exact division into multiplication. */
  private static long inverse(long odd) {
    long inverse = odd;
    for (int bits = 3; odd != 1 && bits < Long.SIZE; bits *= 2) {
      inverse *= 2 - odd * inverse;
    }
    return inverse;
  }

  /**
   * As {@link #sequence}, or as a dictionary and ranks if that is shorter. Values that were
   * converted from another unit, such as knots, have few distinct numbers but no common divisor.
   *
   * @param min of the values
   * @param max of the values; {@code min} to try no dictionary
   * @return whether it wrote a dictionary
   */
  boolean values(long[] values, int count, long min, long max) {
    int start = size;
    number(0);
    sequence(values, count);
    if (min >= max || (size - start) * Byte.SIZE <= SHORT_BITS * count) {
      return false;
    }
    SequenceWriter ranked = ranked(values, count, min, max);
    if (ranked == null || ranked.size >= size - start) {
      return false;
    }
    size = start;
    append(ranked);
    return true;
  }

  /** Null if the values are spread too widely for a bitmap, or too densely for ranks to gain. */
  private static @Nullable SequenceWriter ranked(long[] values, int count, long min, long max) {
    if (max - min >= (long) Long.SIZE * count) {
      return null;
    }
    var bitmap = new long[(int) ((max - min) / Long.SIZE) + 1];
    for (int i = 0; i < count; i++) {
      int bit = (int) (values[i] - min);
      bitmap[bit / Long.SIZE] |= 1L << bit;
    }
    var before = new int[bitmap.length];
    int distinct = 0;
    for (int word = 0; word < bitmap.length; word++) {
      before[word] = distinct;
      distinct += Long.bitCount(bitmap[word]);
    }
    if (2L * distinct > Math.min(count, (max - min) / divisor(values, count))) {
      return null;
    }
    var dictionary = new long[distinct];
    var ranks = new long[count];
    for (int i = 0; i < count; i++) {
      int bit = (int) (values[i] - min);
      int rank =
          before[bit / Long.SIZE] + Long.bitCount(bitmap[bit / Long.SIZE] & ((1L << bit) - 1));
      ranks[i] = rank;
      dictionary[rank] = values[i];
    }
    var out = new SequenceWriter();
    out.number(distinct);
    out.sequence(dictionary, distinct);
    out.sequence(ranks, count);
    return out;
  }

  /** Tests each delta without dividing, as in Hacker's Delight, section 10-17. */
  private static long divisor(long[] values, int count) {
    long divisor = 0;
    long inverse = 1;
    long quotientMax = 0;
    int shift = 0;
    for (int i = 1; i < count && divisor != 1; i++) {
      long delta = Math.abs(values[i] - values[i - 1]);
      if (Long.compareUnsigned(Long.rotateRight(delta * inverse, shift), quotientMax) > 0) {
        while (delta != 0) {
          long rest = divisor % delta;
          divisor = delta;
          delta = rest;
        }
        shift = Long.numberOfTrailingZeros(divisor);
        inverse = inverse(divisor >> shift);
        quotientMax = Long.divideUnsigned(-1, divisor);
      }
    }
    return divisor;
  }

  private void pack(int length, int min, int width) {
    number(min);
    number(width);
    if (width == 0) {
      return;
    }
    reserve(FRAME * Integer.BYTES + Long.BYTES);
    long pending = 0;
    int bits = 0;
    int at = size;
    for (int i = 0; i < length; ) {
      long word = Integer.toUnsignedLong(frame[i++] - min);
      int wordBits = width;
      if (width <= QUAD_BITS_MAX && i + 2 < length) {
        word |= (long) (frame[i++] - min) << width;
        word |= (long) (frame[i++] - min) << (2 * width);
        word |= (long) (frame[i++] - min) << (3 * width);
        wordBits = 4 * width;
      }
      pending |= word << bits;
      bits += wordBits;
      SequenceReader.LONGS.set(bytes, at, pending);
      at += bits >>> 3;
      pending >>>= bits & ~7;
      bits &= 7;
    }
    size = bits > 0 ? at + 1 : at;
  }

  void append(SequenceWriter other) {
    append(other.bytes, 0, other.size);
  }

  void append(byte[] other, int from, int length) {
    reserve(length);
    System.arraycopy(other, from, bytes, size, length);
    size += length;
  }

  private void put(long lowByte) {
    reserve(1);
    bytes[size++] = (byte) lowByte;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * size));
    }
  }

  /** Padded, so that the reader's 8-byte loads stay in bounds. */
  byte[] toBytes() {
    return Arrays.copyOf(bytes, size + Long.BYTES);
  }
}
