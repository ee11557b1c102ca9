package org.mesohub.weather.statistics.series;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.mesohub.observation.TimeRange;

/**
 * The latest of the finished periods that are written to a buffer, or read from one. It has a list
 * of 64-bit words, whose meanings are its series'. The buffer has only the words that differ from
 * those of the period before, and times are relative, so a regular series stores little more than
 * its values.
 */
final class PeriodEntry implements LongConsumer {
  /** The size, then the four times. */
  private static final int HEADER = 5;

  /** The words that have a bit in {@link #changed}. Further ones are always stored. */
  private static final int MARKED = Integer.SIZE;

  private long[] words = {};
  private int size;
  private int changed;
  private long start;
  private long end;

  /**
   * Begins the next period.
   *
   * @param first the time at which its data begins
   * @param last the time at which its data ends
   */
  void begin(TimeRange period, long first, long last) {
    changed = 0;
    size = 1;
    start = period.fromMicros();
    accept(start - end);
    end = period.toMicros();
    accept(end - start);
    accept(first - start);
    accept(last - end);
  }

  /** Appends a word. */
  @Override
  public void accept(long word) {
    if (size >= words.length) {
      words = Arrays.copyOf(words, size + HEADER);
    }
    set(size++, word);
  }

  /** Appends a number as a word. */
  void add(double number) {
    accept(Double.doubleToRawLongBits(number));
  }

  private void set(int at, long word) {
    if (words[at] != word) {
      words[at] = word;
      changed |= at < MARKED ? 1 << at : 0;
    }
  }

  /** The most bytes that {@link #write} needs. */
  int bytesMax() {
    return Integer.BYTES
        + Long.BYTES * (1 + Integer.bitCount(changed) + Math.max(0, size - MARKED));
  }

  void write(ByteBuffer out) {
    set(0, size);
    out.putInt(changed);
    for (int left = changed; left != 0; left &= left - 1) {
      out.putLong(words[Integer.numberOfTrailingZeros(left)]);
    }
    for (int at = MARKED; at < size; at++) {
      out.putLong(words[at]);
    }
  }

  /** Becomes the next period of a buffer. */
  PeriodEntry read(ByteBuffer in) {
    changed = in.getInt();
    if ((changed & 1) != 0) {
      size = (int) in.getLong();
      words = size > words.length ? Arrays.copyOf(words, size) : words;
    }
    for (int left = changed & ~1; left != 0; left &= left - 1) {
      words[Integer.numberOfTrailingZeros(left)] = in.getLong();
    }
    for (int at = MARKED; at < size; at++) {
      words[at] = in.getLong();
    }
    start = end + words[1];
    end = start + words[2];
    return this;
  }

  TimeRange period() {
    return new TimeRange(start, end);
  }

  long first() {
    return start + words[3];
  }

  long last() {
    return end + words[4];
  }

  /** One of the appended words, by its position. */
  long word(int position) {
    return words[HEADER + position];
  }

  /** A word that was appended as a number. */
  double number(int position) {
    return Double.longBitsToDouble(word(position));
  }

  /** The appended words from a position on. */
  long[] wordsFrom(int position) {
    return Arrays.copyOfRange(words, HEADER + position, size);
  }

  /** Whether those are known to equal the words of the period that was read before. */
  boolean repeatsFrom(int position) {
    return size <= MARKED && (changed & 1) == 0 && (long) changed >>> (HEADER + position) == 0;
  }

  /** Heap in use. */
  int bytes() {
    return Long.BYTES * words.length;
  }
}
