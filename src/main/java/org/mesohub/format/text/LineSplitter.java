package org.mesohub.format.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Cuts fed bytes into lines at LF. A line is handed on in place when it lies within one piece;
 * memory is bounded by {@link #LINE_BYTES_MAX} whatever comes.
 */
public final class LineSplitter {
  /** Longest line read, without its LF; a longer one is a single reject and its rest is skipped. */
  public static final int LINE_BYTES_MAX = 64 * 1024;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  static final long ONES = 0x0101010101010101L;
  private static final byte[] MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  /** Takes lines; the bytes are valid during the call only. */
  public interface Lines {
    /** A line without its LF, perhaps with a CR at its end. */
    void line(byte[] b, int off, int len, long line);

    /** The beginning of a line that is too long. */
    void tooLong(byte[] b, int off, int len, long line);
  }

  private final Lines lines;
  private byte[] held = new byte[512];
  private int heldLen;
  private boolean skipping;
  private long line = 1;

  public LineSplitter(Lines lines) {
    this.lines = lines;
  }

  public void feed(byte[] b, int off, int len) {
    int end = off + len;
    int from = off;
    while (from < end) {
      int lf = indexOf(b, from, end, (byte) '\n');
      if (lf < 0) {
        hold(b, from, end);
        return;
      }
      if (skipping) {
        skipping = false;
      } else if (heldLen > 0) {
        hold(b, from, lf);
        endHeld();
      } else if (lf - from > LINE_BYTES_MAX) {
        lines.tooLong(b, from, LINE_BYTES_MAX, line);
      } else {
        lines.line(b, from, lf - from, line);
      }
      line++;
      from = lf + 1;
    }
  }

  /** Hands on a last line that has no LF; the next feed starts a new line. */
  public void finish() {
    if (heldLen > 0) {
      endHeld();
      line++;
    } else if (skipping) {
      line++;
    }
    skipping = false;
  }

  private void endHeld() {
    int len = heldLen;
    heldLen = 0;
    if (skipping) {
      skipping = false;
    } else {
      lines.line(held, 0, len, line);
    }
  }

  private void hold(byte[] b, int from, int end) {
    if (skipping) {
      return;
    }
    int len = Math.min(end - from, LINE_BYTES_MAX - heldLen);
    if (heldLen + len > held.length) {
      held = Arrays.copyOf(held, Math.max(heldLen + len, held.length * 2));
    }
    System.arraycopy(b, from, held, heldLen, len);
    heldLen += len;
    if (len < end - from) {
      lines.tooLong(held, 0, heldLen, line);
      heldLen = 0;
      skipping = true;
    }
  }

  /**
   * Position of an ASCII byte, or -1. Eight bytes at a time: a zero byte in {@code word ^ pattern}
   * borrows into its top bit.
   */
  public static int indexOf(byte[] b, int from, int end, byte wanted) {
    long pattern = ONES * wanted;
    int i = from;
    for (; i + 8 <= end; i += 8) {
      long word = (long) LONG.get(b, i) ^ pattern;
      long hit = (word - ONES) & ~word & (ONES << 7);
      if (hit != 0) {
        return i + (Long.numberOfTrailingZeros(hit) >>> 3);
      }
    }
    for (; i < end; i++) {
      if (b[i] == wanted) {
        return i;
      }
    }
    return -1;
  }

  /** The start of a text after any byte order marks, which joined files also have between lines. */
  public static int afterMark(byte[] b, int from, int to) {
    int at = from;
    while (to - at >= MARK.length
        && b[at] == MARK[0]
        && Arrays.equals(b, at, at + MARK.length, MARK, 0, MARK.length)) {
      at += MARK.length;
    }
    return at;
  }

  /** Eight bytes, the first in the lowest bits. */
  static long word(byte[] b, int at) {
    return (long) LONG.get(b, at);
  }

  public static boolean isAscii(byte[] b, int from, int end) {
    long all = 0;
    int i = from;
    for (; i + 8 <= end; i += 8) {
      all |= (long) LONG.get(b, i);
    }
    for (; i < end; i++) {
      all |= b[i];
    }
    return (all & (ONES << 7)) == 0;
  }
}
