package org.mesohub.http.wire.table;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.mesohub.format.DecimalText;

/**
 * Spells decimals as tables have them, and remembers short ones in a small direct-mapped table:
 * observations repeat, and copying eight bytes is quicker than making them. Not thread-safe.
 */
final class NumberTexts {
  /** From so many rows on it pays to remember numbers. */
  static final int ROWS_MIN = 500;

  private static final int ENTRIES_LOG2 = 12;
  private static final long DIGITS_END = 1L << 56;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  /** Digits and state of the number, plus 1; 0 for an empty entry. */
  private final long[] keys = new long[1 << ENTRIES_LOG2];

  private final long[] texts = new long[1 << ENTRIES_LOG2];
  private final byte[] lengths = new byte[1 << ENTRIES_LOG2];

  /**
   * Writes a present decimal into room for {@link CellText#BYTES_MAX}; returns the position after
   * it.
   */
  int write(long unscaled, int state, byte[] to, int pos) {
    if (unscaled >= DIGITS_END || unscaled <= -DIGITS_END) {
      return DecimalText.writeTrimmed(to, pos, unscaled, state, 1);
    }
    long key = (unscaled << 6 | state) + 1;
    int entry = (int) ((key * 0x9E37_79B9_7F4A_7C15L) >>> (Long.SIZE - ENTRIES_LOG2));
    if (keys[entry] == key) {
      LONGS.set(to, pos, texts[entry]);
      return pos + lengths[entry];
    }
    int end = DecimalText.writeTrimmed(to, pos, unscaled, state, 1);
    if (end - pos <= Long.BYTES) {
      keys[entry] = key;
      texts[entry] = (long) LONGS.get(to, pos);
      lengths[entry] = (byte) (end - pos);
    }
    return end;
  }
}
