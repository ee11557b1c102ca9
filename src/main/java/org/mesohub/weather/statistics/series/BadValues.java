package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The recent values of a sensor that a review has removed or replaced. A reported extreme may be
 * one of them.
 */
final class BadValues {
  private static final int VALUE_BYTES = 48;

  /** By how much, and by which share, reports of one value may differ in their rounding. */
  private static final double ROUNDING = 0.06;

  private static final double ROUNDING_SHARE = 1e-4;

  /**
   * @param isReplaced whether an estimate stands in for it
   */
  private record Bad(DailySummary.Source source, long time, double number, boolean isReplaced) {
    /** Whether an extreme that ends at a time may include it. */
    boolean liesIn(DailySummary.Source extreme, long end) {
      return source.sign() != -extreme.sign()
          && source.distance() == extreme.distance()
          && time > end - extreme.interval() + Micros.MINUTE / 2
          && time <= end + Micros.MINUTE;
    }
  }

  private final List<Bad> values = new ArrayList<>(0);

  private final List<Bad> estimates = new ArrayList<>(0);

  /**
   * @param replaced NaN if it is missing, or if no report can include it
   */
  void addEstimate(DailySummary.Source source, long time, double estimate, double replaced) {
    estimates.add(new Bad(source, time, estimate, false));
    if (!Double.isNaN(replaced)) {
      values.add(new Bad(source, time, replaced, true));
    }
  }

  /** The day of a table's report may have been moved to the zone of the request. */
  boolean isEstimate(DailySummary.Source source, long end) {
    return !estimates.isEmpty()
        && estimates.stream()
            .anyMatch(one ->
                one.source.equals(source) && Math.abs(one.time - end) <= source.interval() / 2);
  }

  void add(DailySummary.Source source, long time, double number) {
    values.add(new Bad(source, time, number, false));
  }

  void forgetBefore(long time) {
    values.removeIf(one -> one.time < time);
    estimates.removeIf(one -> one.time < time);
  }

  boolean isEmpty() {
    return values.isEmpty() && estimates.isEmpty();
  }

  /**
   * As {@link Evidence#explains}, for the extreme of a source. It also has a fault if an estimate
   * exceeds it, and none if it is an estimate.
   *
   * @param end of its interval
   * @param occurred its reported time, or {@link ExtremeTimes#NONE}
   * @param good the same extreme of the good finer values; NaN if it is not known
   */
  boolean explain(DailySummary.Source source, long end, double number, long occurred, double good) {
    if (isEstimate(source, end)) {
      return false;
    }
    int sign = source.sign();
    double rounding = ROUNDING + ROUNDING_SHARE * Math.abs(number);
    double least = Double.isNaN(good) ? Double.NEGATIVE_INFINITY : sign * good;
    for (Bad one : estimates) {
      if (one.source.interval() <= source.interval()
          && one.liesIn(source, end)
          && sign * one.number > sign * number + rounding) {
        return true;
      }
    }
    for (Bad bad : values) {
      DailySummary.Source finer = bad.source;
      if (finer.interval() >= source.interval() || !bad.liesIn(source, end)) {
        continue;
      }
      // A mean hides the size of a short spike, but its time gives it away. An estimate says
      // nothing of a spike.
      boolean hidesSpike =
          !bad.isReplaced
              && finer.sign() == 0
              && occurred >= bad.time - finer.interval()
              && occurred <= bad.time;
      if (Evidence.explains(
          least,
          sign * (hidesSpike ? number : bad.number),
          sign * number,
          rounding,
          finer.sign() != 0)) {
        return true;
      }
    }
    return false;
  }

  long bytes() {
    return (long) VALUE_BYTES * (values.size() + estimates.size());
  }
}
