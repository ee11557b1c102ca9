package org.mesohub.grpc.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * Checks whether the encoded cells of a column can be forwarded unchanged, without decoding their
 * numbers. The check is conservative: cells that fail it may still be valid, and must be decoded.
 */
final class PassThroughCheck {
  private static final int STATE = WireReader.bytes(1);
  private static final int UNSCALED = WireReader.bytes(2);
  private static final int LENGTH_BYTES_MAX = 4;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /**
   * The high bit of each of eight bytes, which marks a state without a value or a varint
   * continuation.
   */
  private static final long HIGH = 0x8080_8080_8080_8080L;

  private static final long EACH = 0x0101_0101_0101_0101L;

  /**
   * Added to the low bits of a state without a value, carries into the high bit only for a valid
   * state.
   */
  private static final long BELOW_MISSING = EACH * -CellState.MISSING;

  /**
   * Added to a state with a value, carries into the high bit if the state exceeds the largest
   * scale.
   */
  private static final long ABOVE_SCALES = EACH * (Byte.MAX_VALUE - CellState.SCALE_MAX);

  private static final long FIRST_HALF = 0x8080_8080L;
  private static final long SECOND_HALF = FIRST_HALF << 32;

  private final byte[] bytes;
  private final int end;
  private int at;

  private PassThroughCheck(MessageBytes cells) {
    this.bytes = cells.array();
    this.at = cells.from();
    this.end = at + cells.length();
  }

  static boolean canForward(MessageBytes cells, Column column, int rows) {
    return rows > 0
        && column.kind() == ValueKind.DECIMAL
        && new PassThroughCheck(cells).areDecimals(rows);
  }

  /** Whether the message is exactly a state field followed by the matching unscaled values. */
  private boolean areDecimals(int rows) {
    int states = field(STATE);
    if (states != 1 && states != rows) {
      return false;
    }
    int present = countPresent(states);
    at += states;
    if (present < 0) {
      return false;
    }
    int expected = states == 1 ? present * rows : present;
    if (at == end) {
      return expected == 0;
    }
    int length = field(UNSCALED);
    return length >= 0 && at + length == end && countVarints() == expected;
  }

  /**
   * Consumes a field's tag and length, and returns the length; -1 for another tag or an invalid
   * length.
   */
  private int field(int tag) {
    if (at >= end || bytes[at] != tag) {
      return -1;
    }
    at++;
    int length = 0;
    for (int i = 0; i < LENGTH_BYTES_MAX && at < end; i++) {
      byte next = bytes[at++];
      length |= (next & 0x7f) << (7 * i);
      if (next >= 0) {
        return length <= end - at ? length : -1;
      }
    }
    return -1;
  }

  /** Counts the states with a value; -1 if any state is not a plain scale, missing or absent. */
  private int countPresent(int states) {
    int present = states;
    long invalid = 0;
    int next = at;
    int after = at + states;
    for (; next <= after - Long.BYTES; next += Long.BYTES) {
      long word = (long) LONGS.get(bytes, next);
      long withoutValue = word & HIGH;
      long lowBits = word & ~HIGH;
      invalid |=
          (withoutValue & ~(lowBits + BELOW_MISSING)) | (~withoutValue & (lowBits + ABOVE_SCALES));
      present -= Long.bitCount(withoutValue);
    }
    for (; next < after; next++) {
      int state = bytes[next];
      present -= state >>> (Integer.SIZE - 1);
      invalid |= CellState.SCALE_MAX - state | state - CellState.MISSING;
    }
    return (invalid & HIGH) == 0 ? present : -1;
  }

  /** Counts the remaining varints; -1 if one is truncated or may be too large. */
  private int countVarints() {
    if (at < end && bytes[end - 1] < 0) {
      return -1;
    }
    int count = 0;
    int next = at;
    for (; next <= end - Long.BYTES; next += Long.BYTES) {
      long continuation = (long) LONGS.get(bytes, next) & HIGH;
      // A varint of eight or more bytes fills one half of a word with continuation bits.
      if ((continuation & FIRST_HALF) == FIRST_HALF
          || (continuation & SECOND_HALF) == SECOND_HALF) {
        return -1;
      }
      count += Long.BYTES - Long.bitCount(continuation);
    }
    int run = 0;
    for (; next < end; next++) {
      run = bytes[next] < 0 ? run + 1 : 0;
      if (run == 4) {
        return -1;
      }
      count += run == 0 ? 1 : 0;
    }
    return count;
  }
}
