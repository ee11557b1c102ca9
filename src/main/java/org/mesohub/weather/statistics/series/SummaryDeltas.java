package org.mesohub.weather.statistics.series;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.mesohub.observation.TimeRange;

/**
 * Writes, or reads, consecutive summaries as 64-bit words, omitting those that equal the same word
 * of the previous summary. A byte before each eight words marks the ones that follow. Times are
 * relative, so a regular series stores little more than its values.
 */
final class SummaryDeltas {
  private static final int HEADER_WORDS = 7;

  private long[] words = {};
  private long end;
  private int next;

  /** The marks of the current eight words, and their position in the buffer. */
  private int marks;

  private int marksAt;

  static int bytesMax(Summary summary) {
    return (Long.BYTES + 1) * (HEADER_WORDS + summary.timing().length + summary.values().length);
  }

  /** Heap in use. */
  int bytes() {
    return Long.BYTES * words.length;
  }

  void write(Summary summary, ByteBuffer out) {
    long start = summary.period().fromMicros();
    next = 0;
    reserve(summary.values().length + summary.timing().length);
    put(start - end, out);
    end = summary.period().toMicros();
    put(end - start, out);
    put(summary.first() - start, out);
    put(summary.last() - end, out);
    put(summary.derived() ? 1 : 0, out);
    put(summary.timing().length, out);
    put(summary.values().length, out);
    for (double value : summary.values()) {
      put(Double.doubleToRawLongBits(value), out);
    }
    for (long one : summary.timing()) {
      put(one, out);
    }
  }

  Summary read(ByteBuffer in) {
    next = 0;
    reserve(0);
    long start = end + get(in);
    end = start + get(in);
    long first = start + get(in);
    long last = end + get(in);
    boolean derived = get(in) != 0;
    var timing = new long[(int) get(in)];
    var values = new double[(int) get(in)];
    reserve(values.length + timing.length);
    for (int i = 0; i < values.length; i++) {
      values[i] = Double.longBitsToDouble(get(in));
    }
    for (int i = 0; i < timing.length; i++) {
      timing[i] = get(in);
    }
    return new Summary(new TimeRange(start, end), first, last, derived, timing, values);
  }

  private void reserve(int bodyWords) {
    if (words.length < HEADER_WORDS + bodyWords) {
      words = Arrays.copyOf(words, HEADER_WORDS + bodyWords);
    }
  }

  private void put(long word, ByteBuffer out) {
    int bit = 1 << (next & 7);
    if (bit == 1) {
      marks = 0;
      marksAt = out.position();
      out.put((byte) 0);
    }
    if (word != words[next]) {
      words[next] = word;
      marks |= bit;
      out.put(marksAt, (byte) marks).putLong(word);
    }
    next++;
  }

  private long get(ByteBuffer in) {
    int bit = 1 << (next & 7);
    if (bit == 1) {
      marks = in.get();
    }
    if ((marks & bit) != 0) {
      words[next] = in.getLong();
    }
    return words[next++];
  }
}
