package org.mesohub.storage.scan.tile;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Decodes what {@link SequenceWriter} wrote. The caller has verified the checksum of the input. */
final class SequenceReader {
  static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private int position;

  SequenceReader(byte[] bytes, int position) {
    this.bytes = bytes;
    this.position = position;
  }

  int position() {
    return position;
  }

  long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return (value >>> 1) ^ -(value & 1);
      }
    }
  }

  int integer() {
    return (int) number();
  }

  String text() {
    int length = integer();
    position += length;
    return new String(bytes, position - length, length, StandardCharsets.UTF_8);
  }

  /** Skips a section, and returns a reader of it. */
  SequenceReader section(int length) {
    position += length;
    return at(-length);
  }

  /** A second reader, some bytes ahead. */
  SequenceReader at(int offset) {
    return new SequenceReader(bytes, position + offset);
  }

  long[] sequence(int count) {
    var values = new long[count];
    sequence(values, 0, count);
    return values;
  }

  private void sequence(long[] values, int at, int end) {
    if (at == end) {
      return;
    }
    values[at] = number();
    long divisor = number();
    if (divisor == 0) {
      Arrays.fill(values, at, end, values[at]);
      return;
    }
    for (int from = at + 1; from < end; from += SequenceWriter.FRAME) {
      frame(values, from, Math.min(end, from + SequenceWriter.FRAME), divisor);
    }
  }

  /** Whether the next {@link #values} are all equal; reads only their start. */
  boolean areEqual() {
    sequence(integer());
    number();
    return number() == 0;
  }

  /** Fills a part of an array. After fewer values than were written, nothing more can be read. */
  void values(long[] into, int at, int count) {
    long[] dictionary = sequence(integer());
    sequence(into, at, at + count);
    if (dictionary.length > 0) {
      for (int i = at; i < at + count; i++) {
        into[i] = dictionary[(int) into[i]];
      }
    }
  }

  private void frame(long[] values, int from, int to, long divisor) {
    long step = number() * divisor;
    int width = integer();
    long value = values[from - 1];
    if (width == 0) {
      for (int i = from; i < to; i++) {
        value += step;
        values[i] = value;
      }
    } else if (width > SequenceWriter.PACKED_BITS_MAX) {
      for (int i = from; i < to; i++) {
        value += step + number() * divisor;
        values[i] = value;
      }
    } else {
      long mask = (1L << width) - 1;
      int start = position;
      int bit = 0;
      int i = from;
      for (; width <= SequenceWriter.QUAD_BITS_MAX && i + 3 < to; i += 4, bit += 4 * width) {
        long word = (long) LONGS.get(bytes, start + (bit >>> 3)) >>> (bit & 7);
        values[i] = value += step + (word & mask) * divisor;
        values[i + 1] = value += step + ((word >>>= width) & mask) * divisor;
        values[i + 2] = value += step + ((word >>>= width) & mask) * divisor;
        values[i + 3] = value += step + ((word >>> width) & mask) * divisor;
      }
      for (; i < to; i++, bit += width) {
        long word = (long) LONGS.get(bytes, start + (bit >>> 3));
        value += step + ((word >>> (bit & 7)) & mask) * divisor;
        values[i] = value;
      }
      position += (bit + 7) >>> 3;
    }
  }
}
