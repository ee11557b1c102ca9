package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The expected value of a series at each hour, and its tolerance. A value fails if it is far from
 * the {@link HourlyModel}, or if its residual is far from those of the adjacent hours, which share
 * most of the local weather. Both limits follow the spread at that hour of the day.
 */
final class HourlyCheck {
  private static final int BLOCK_HOURS = 28 * 24;
  private static final int MARGIN_HOURS = 14 * 24;

  /** The share of the adjacent hours' residual that is expected to persist. */
  private static final double PERSISTENCE = 0.9;

  /**
   * Limits in standard deviations, and the least value of the first in {@link
   * Limits.Spatial#scale}.
   */
  private static final double FAR_DEVIATIONS = 5.5;

  private static final double FAR_MIN = 6;
  private static final double ISOLATED_DEVIATIONS = 4.5;

  /** The growth of the spread when only one adjacent hour is known. */
  private static final double ONE_SIDED = 1.4;

  private final CheckedSeries series;
  private final int firstHour;
  private final float[] expected;
  private final float[] tolerance;

  /** From the neighbours alone, without what the adjacent hours suggest. */
  private final float[] residual;

  private final List<List<StationKey>> neighbours = new ArrayList<>(1);

  /** Covers the hours of a range. */
  HourlyCheck(CheckedSeries series, TimeRange range) {
    this.series = series;
    firstHour = Math.max(series.firstHour(), CheckedSeries.hourOf(range.fromMicros()) - 1);
    int end = Math.min(series.endHour(), CheckedSeries.hourOf(range.toMicros()) + 2);
    expected = series.arrays.allocate(Math.max(0, end - firstHour));
    tolerance = series.arrays.allocate(expected.length);
    residual = series.arrays.allocate(expected.length);
    for (int from = firstHour; from < end; from += BLOCK_HOURS) {
      fit(from, Math.min(end, from + BLOCK_HOURS));
    }
  }

  private void fit(int from, int to) {
    int start = Math.max(series.firstHour(), from - MARGIN_HOURS) - 1;
    int end = Math.min(series.endHour(), to + MARGIN_HOURS) + 1;
    var model = new HourlyModel(series, start, end, new TimeRange(0, 0));
    neighbours.add(CheckedSeries.stations(model.neighbours));
    var estimates = new double[end - start];
    var residuals = new double[end - start];
    for (int i = 0; i < residuals.length; i++) {
      estimates[i] = model.estimate(start + i);
      residuals[i] = series.at(start + i) - estimates[i];
    }
    double[] far = limits(residuals, start, FAR_DEVIATIONS, FAR_MIN);
    for (int i = 0; i < residuals.length; i++) {
      if (Math.abs(residuals[i]) > far[Math.floorMod(start + i, 24)]) {
        residuals[i] = Double.NaN;
      }
    }
    var isolated = new double[residuals.length];
    Arrays.setAll(isolated, i -> residuals[i] - carried(residuals, i));
    double[] near = limits(isolated, start, ISOLATED_DEVIATIONS, series.spatial().isolated());
    for (int hour = from; hour < to; hour++) {
      int i = hour - start;
      int ofDay = Math.floorMod(hour, 24);
      residual[hour - firstHour] = (float) (series.at(hour) - estimates[i]);

      boolean oneSided = Double.isNaN(residuals[i - 1] + residuals[i + 1]);
      double limit = near[ofDay] * (oneSided ? ONE_SIDED : 1);
      boolean dominates =
          Math.abs(isolated[i]) <= limit
              || !(Double.isNaN(isolated[i])
                  || isOnRamp(hour, isolated[i])
                  || explains(residuals, isolated, i - 1, i)
                  || explains(residuals, isolated, i + 1, i));
      expected[hour - firstHour] = (float) (estimates[i] + (dominates ? carried(residuals, i) : 0));
      tolerance[hour - firstHour] = (float) (dominates ? limit : far[ofDay]);
    }
  }

  /** Whether an adjacent hour is at least as far out, as when a front comes early or late. */
  private boolean isOnRamp(int hour, double departure) {
    return (series.at(hour - 1) - series.at(hour)) * departure >= 0
        || (series.at(hour + 1) - series.at(hour)) * departure >= 0;
  }

  /** Whether an error in an adjacent hour is what makes an hour stand out. */
  private static boolean explains(double[] residuals, double[] isolated, int adjacent, int i) {
    return Math.abs(residuals[adjacent]) > Math.abs(residuals[i])
        && isolated[adjacent] / isolated[i] < -0.7;
  }

  /** The residual that the adjacent hours suggest; NaN if neither has one. */
  private static double carried(double[] residuals, int i) {
    double before = i > 0 ? residuals[i - 1] : Double.NaN;
    double after = i + 1 < residuals.length ? residuals[i + 1] : Double.NaN;
    return PERSISTENCE
        * (Double.isNaN(before) ? after : Double.isNaN(after) ? before : (before + after) / 2);
  }

  /** By hour of the day, from the mean absolute value of that hour and the two beside it. */
  private double[] limits(double[] residuals, int start, double deviations, double least) {
    double scale = series.spatial().scale();
    var sizes = new Sample();
    for (double residual : residuals) {
      sizes.add(Math.abs(residual));
    }
    // In a short record, an error would otherwise raise its own limit.
    double clip = Math.min(least * scale, 3 * sizes.mean());
    var sums = new double[24];
    var counts = new int[24];
    double sum = 0;
    int count = 0;
    for (int i = 0; i < residuals.length; i++) {
      if (!Double.isNaN(residuals[i])) {
        double size = Math.min(Math.abs(residuals[i]), clip);
        sums[Math.floorMod(start + i, 24)] += size;
        counts[Math.floorMod(start + i, 24)]++;
        sum += size;
        count++;
      }
    }
    double prior = 3 * HourlyModel.PRIOR_DAYS;
    var limits = new double[24];
    for (int hour = 0; hour < 24; hour++) {
      int before = (hour + 23) % 24;
      int after = (hour + 1) % 24;
      double mean =
          (sums[before] + sums[hour] + sums[after] + prior * sum / Math.max(1, count))
              / (counts[before] + counts[hour] + counts[after] + prior);
      limits[hour] = Math.max(least * scale, deviations * Math.sqrt(Math.PI / 2) * mean);
    }
    return limits;
  }

  private double at(float[] byHour, int hour) {
    int index = hour - firstHour;
    return index >= 0 && index < byHour.length ? byHour[index] : Double.NaN;
  }

  double residual(int hour) {
    return at(residual, hour);
  }

  /** The report of an hour if it passed, else the expected value. */
  private double accepted(int hour) {
    double estimate = at(expected, hour);
    return !Double.isNaN(estimate)
            && Math.abs(series.at(hour) - estimate) <= tolerance[hour - firstHour]
        ? series.at(hour)
        : estimate;
  }

  /**
   * The expected value of a report; NaN if there is none. One between two full hours is expected to
   * lie between their values.
   */
  double expected(long time, double value) {
    int hour = CheckedSeries.hourOf(time);
    double estimate = at(expected, hour);
    if (Double.isNaN(estimate) || (float) value == series.at(hour)) {
      return estimate;
    }
    double own = accepted(hour);
    double other = accepted(time < hour * CheckedSeries.HOUR ? hour - 1 : hour + 1);
    return Double.isNaN(other)
        ? own
        : Math.max(Math.min(own, other), Math.min(Math.max(own, other), value));
  }

  /** Only for a time with an expected value. */
  double tolerance(long time) {
    return tolerance[CheckedSeries.hourOf(time) - firstHour];
  }

  /** Only for a time with an expected value. */
  List<StationKey> neighbours(long time) {
    return neighbours.get((CheckedSeries.hourOf(time) - firstHour) / BLOCK_HOURS);
  }
}
