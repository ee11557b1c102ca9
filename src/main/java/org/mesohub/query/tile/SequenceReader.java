package org.mesohub.query.tile;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Decodes what {@link SequenceWriter} wrote. The caller has verified the checksum of the input. */
final class SequenceReader {
  /** Centres ASCII on zero, where a zig-zag varint takes one byte. */
  static final int TEXT_BIAS = 64;

  private static final VarHandle LONGS =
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
    var units = new char[integer()];
    for (int i = 0; i < units.length; i++) {
      units[i] = (char) (integer() + TEXT_BIAS);
    }
    return new String(units);
  }

  long[] sequence(int count) {
    var values = new long[count];
    values[0] = number();
    long divisor = number();
    if (divisor == 0) {
      Arrays.fill(values, values[0]);
      return values;
    }
    for (int from = 1; from < count; from += SequenceWriter.FRAME) {
      frame(values, from, Math.min(count, from + SequenceWriter.FRAME), divisor);
    }
    return values;
  }

  long[] values(int count) {
    int distinct = integer();
    if (distinct == 0) {
      return sequence(count);
    }
    long[] dictionary = sequence(distinct);
    long[] values = sequence(count);
    for (int i = 0; i < count; i++) {
      values[i] = dictionary[(int) values[i]];
    }
    return values;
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
      for (int i = from; i < to; i++, bit += width) {
        long word = (long) LONGS.get(bytes, start + (bit >>> 3));
        value += step + ((word >>> (bit & 7)) & mask) * divisor;
        values[i] = value;
      }
      position += (bit + 7) >>> 3;
    }
  }
}
