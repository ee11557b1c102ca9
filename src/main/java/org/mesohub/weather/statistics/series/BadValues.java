package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The recent values of a sensor that a review has removed. A reported extreme may be one of them.
 */
final class BadValues {
  private static final int VALUE_BYTES = 48;

  /** By how much, and by which share, reports of one value may differ in their rounding. */
  private static final double ROUNDING = 0.06;

  private static final double ROUNDING_SHARE = 1e-4;

  private record Bad(DailySummary.Source source, long time, double number) {}

  private final List<Bad> values = new ArrayList<>(0);

  /** The estimates among the extremes, which have no fault of another value. */
  private final List<Bad> estimates = new ArrayList<>(0);

  void addEstimate(DailySummary.Source source, long time) {
    if (source.sign() != 0) {
      estimates.add(new Bad(source, time, Double.NaN));
    }
  }

  void add(DailySummary.Source source, long time, double number) {
    values.add(new Bad(source, time, number));
  }

  void forgetBefore(long time) {
    values.removeIf(one -> one.time < time);
    estimates.removeIf(one -> one.time < time);
  }

  boolean isEmpty() {
    return values.isEmpty() && estimates.isEmpty();
  }

  /**
   * As {@link Evidence#explains}, for the extreme of a source.
   *
   * @param end of its interval
   * @param occurred its reported time, or {@link ExtremeTimes#NONE}
   * @param good the same extreme of the good finer values; NaN if it is not known
   */
  boolean explain(DailySummary.Source source, long end, double number, long occurred, double good) {
    // The day of a table's report may have been moved to the zone of the request.
    if (estimates.stream()
        .anyMatch(
            one -> one.source.equals(source) && Math.abs(one.time - end) < source.interval() / 2)) {
      return false;
    }
    int sign = source.sign();
    double rounding = ROUNDING + ROUNDING_SHARE * Math.abs(number);
    double least = Double.isNaN(good) ? Double.NEGATIVE_INFINITY : sign * good;
    for (Bad bad : values) {
      DailySummary.Source finer = bad.source;
      if (finer.interval() >= source.interval()
          || finer.sign() == -sign
          || finer.distance() != source.distance()
          || bad.time <= end - source.interval() + Micros.MINUTE / 2
          || bad.time > end + Micros.MINUTE) {
        continue;
      }
      // A mean hides the size of a short spike, but its time gives it away.
      boolean hidesSpike =
          finer.sign() == 0 && occurred >= bad.time - finer.interval() && occurred <= bad.time;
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
