package org.mesohub.weather.statistics.index;

import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One number for each day of a station, or for each hour; NaN where it is unknown.
 *
 * <p>Each has marks: bits for the words of the result's basis, which {@link StationDays} assigns.
 */
final class Daily {
  /** The known days lie within it. */
  final Span span;

  private final double[] values;

  /** Empty until a day has some. */
  private long[] marks = {};

  /** 1 if the value of an incomplete day is a lower bound, -1 if an upper one, else 0. */
  int bound;

  /** The incomplete days of which less than half was observed, by position in the span. */
  final BitSet thinDays = new BitSet();

  /** By the day that decides to which period each belongs. They are in no day's value. */
  final NavigableMap<Integer, LongAmount> longAmounts = new TreeMap<>();

  private @Nullable Daily measured;

  /** An amount that fell at an unknown time within several days. */
  record LongAmount(double value, Span days, long micros, long marks) {}

  Daily(Span span) {
    this.span = span;
    this.values = new double[span.length()];
    Arrays.fill(values, Double.NaN);
  }

  /** These values and those of incomplete days. */
  Daily measured() {
    return measured == null ? this : measured;
  }

  /** Starts {@link #measured} with the known days. */
  Daily withBounds(int sign) {
    bound = sign;
    measured = new Daily(span);
    System.arraycopy(values, 0, measured.values, 0, values.length);
    measured.marks = marks.clone();
    return measured;
  }

  double get(int day) {
    int at = day - span.from();
    return at >= 0 && at < values.length ? values[at] : Double.NaN;
  }

  boolean has(int day) {
    return !Double.isNaN(get(day));
  }

  boolean isThin(int day) {
    return day >= span.from() && thinDays.get(day - span.from());
  }

  boolean hasThinDay(Span days) {
    int first = thinDays.nextSetBit(Math.max(0, days.from() - span.from()));
    return first >= 0 && span.from() + first < days.to();
  }

  /** As {@link Criterion#against}. */
  Daily compared(int side, boolean orEqual, double limit) {
    var hits = new Daily(span);
    for (int at = 0; at < values.length && !Double.isNaN(limit); at++) {
      if (!Double.isNaN(values[at])) {
        hits.values[at] = Criterion.holds(side, orEqual, values[at], limit) ? 1 : 0;
      }
    }
    return hits;
  }

  long marks(int day) {
    int at = day - span.from();
    return at >= 0 && at < marks.length ? marks[at] : 0;
  }

  long marks(Span days) {
    long all = 0;
    int end = Math.min(marks.length, days.to() - span.from());
    for (int at = Math.max(0, days.from() - span.from()); at < end; at++) {
      all |= marks[at];
    }
    return all;
  }

  /** Sets a day that has no value yet; does nothing for NaN. */
  void offer(int day, double value, long ofValue) {
    int at = day - span.from();
    if (Double.isNaN(values[at]) && !Double.isNaN(value)) {
      values[at] = value;
      if (ofValue != marks(day)) {
        setMarks(at, ofValue);
      }
    }
  }

  /** Says why a day has no value. */
  void mark(int day, long reason) {
    setMarks(day - span.from(), marks(day) | reason);
  }

  private void setMarks(int at, long bits) {
    if (marks.length == 0) {
      marks = new long[values.length];
    }
    marks[at] = bits;
  }

  int missing(Span days) {
    int missing = Math.max(0, days.length());
    int end = Math.min(values.length, days.to() - span.from());
    for (int at = Math.max(0, days.from() - span.from()); at < end; at++) {
      missing -= Double.isNaN(values[at]) ? 0 : 1;
    }
    return missing;
  }

  int longestGap(Span days) {
    int longest = 0;
    for (int day = days.from(), gap = 0; day < days.to(); day++) {
      gap = has(day) ? 0 : gap + 1;
      longest = Math.max(longest, gap);
    }
    return longest;
  }
}
