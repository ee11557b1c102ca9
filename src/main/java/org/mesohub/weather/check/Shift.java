package org.mesohub.weather.check;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.observation.StationKey;

/**
 * Whole days in which a series seems too high or too low.
 *
 * @param from the first hour; {@code to} is exclusive
 */
record Shift(Check check, int from, int to, double amount, List<StationKey> neighbours) {
  private static final int BASELINE_HOURS = 28 * 24;

  boolean isWithin(int hours, Shift other) {
    return from < other.to + hours && other.from < to + hours;
  }

  private HourlyModel baseline(CheckedSeries series) {
    return new HourlyModel(
        series,
        Math.max(series.firstHour(), from - BASELINE_HOURS),
        Math.min(series.endHour(), to + BASELINE_HOURS),
        CheckedSeries.during(from - 24, to + 24));
  }

  /**
   * How much it differs between the quarters of the day, as a share of its amount. Weather, such as
   * a sea breeze or clear nights, favours some hours; an offset of a sensor does not. Infinite if
   * the hourly values do not show it.
   */
  double diurnalRange(CheckedSeries series) {
    HourlyModel model = baseline(series);
    var medians = new DoubleSummaryStatistics();
    for (int quarter = 0; quarter < 4; quarter++) {
      int wanted = quarter;
      double median =
          Sample.median(
              IntStream.range(from, to)
                  .filter(hour -> Math.floorMod(hour, 24) / 6 == wanted)
                  .mapToDouble(hour -> series.at(hour) - model.estimate(hour))
                  .toArray());
      if (!Double.isNaN(median)) {
        medians.accept(median);
      }
    }
    return medians.getCount() > 0 && medians.getAverage() / amount < 0.4
        ? Double.POSITIVE_INFINITY
        : Math.max(0, medians.getMax() - medians.getMin()) / Math.abs(amount);
  }

  /** The fault, with each end moved by up to a day to the hour at which the residual changes. */
  Fault toFault(CheckedSeries series) {
    HourlyModel model = baseline(series);
    int inset = Math.min(24, (to - from) / 2);
    int first = lastFaulty(series, model, from + inset - 1, from - 25, -1);
    int last = lastFaulty(series, model, to - inset, to + 24, 1);
    var errors = new Sample();
    for (int hour = first; hour <= last && check == Check.OFFSET; hour++) {
      errors.add(series.at(hour) - model.estimate(hour));
    }
    return new Fault(
        check,
        CheckedSeries.during(first, last + 1),
        errors.count() == 0 ? amount : errors.mean(),
        neighbours);
  }

  /** Maximizes the evidence from {@code start} towards {@code end}, which is excluded. */
  private int lastFaulty(
      CheckedSeries series, HourlyModel model, int start, int end, int direction) {
    int best = start - direction;
    double sum = 0;
    double highest = 0;
    for (int hour = start; hour != end; hour += direction) {
      double share = (series.at(hour) - model.estimate(hour)) / amount;
      if (Double.isNaN(share)) {
        // Without a baseline, the fault includes the partial day at an end of the record.
        boolean atEnd = direction > 0 ? series.endHour() <= end : series.firstHour() > end;
        share = (hour >= from && hour < to) || atEnd ? 0.51 : 0.49;
      }
      sum += Math.clamp(share, -1, 2) - 0.5;
      if (sum > highest) {
        highest = sum;
        best = hour;
      }
    }
    return best;
  }
}
