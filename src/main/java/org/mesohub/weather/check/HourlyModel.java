package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.observation.TimeRange;

/**
 * Estimates a series from its usual difference to each neighbour at that hour of the day. Steady
 * differences weigh more. The highest and the lowest estimate are dropped, so that one faulty
 * neighbour cannot move the result.
 */
final class HourlyModel {
  private static final int NEIGHBOURS_MAX = 8;
  static final int COMMON_HOURS_MIN = 12;

  /** The hours of the day are shrunk towards their mean as if by this many days of it. */
  static final double PRIOR_DAYS = 2;

  final List<CheckedSeries> neighbours = new ArrayList<>();
  private final CheckedSeries series;
  private final double[][] usual = new double[NEIGHBOURS_MAX][];
  private final double[] weights = new double[NEIGHBOURS_MAX];

  /** Fits the hours {@code from} to {@code to - 1}, without those in {@code excluded}. */
  HourlyModel(CheckedSeries series, int from, int to, TimeRange excluded) {
    this.series = series;
    var own = new float[Math.max(0, to - from)];
    int present = 0;
    for (int i = 0; i < own.length; i++) {
      own[i] = excluded.contains((from + i) * CheckedSeries.HOUR) ? Float.NaN : series.at(from + i);
      present += Float.isNaN(own[i]) ? 0 : 1;
    }
    var theirs = new float[own.length];
    // Neighbours that report less often are used only if there are few others.
    for (int needed : new int[] {present / 2, 0}) {
      for (CheckedSeries other : series.neighbours) {
        if (neighbours.size() < (needed > 0 ? NEIGHBOURS_MAX : 5) && !neighbours.contains(other)) {
          series.copy(from, other, theirs);
          fit(own, theirs, from, other, Math.max(COMMON_HOURS_MIN, needed));
        }
      }
    }
  }

  private void fit(float[] own, float[] theirs, int from, CheckedSeries other, int needed) {
    double scale = series.spatial().scale();
    double sum = 0;
    int count = 0;
    for (int i = 0; i < own.length; i++) {
      float difference = own[i] - theirs[i];
      if (!Float.isNaN(difference)) {
        sum += difference;
        count++;
      }
    }
    if (count < needed) {
      return;
    }
    double mean = sum / count;
    double clip = 6 * scale;
    double squares = 0;
    var byHour = new double[24];
    var counts = new int[24];
    for (int i = 0, hour = Math.floorMod(from, 24); i < own.length; i++) {
      double anomaly = own[i] - theirs[i] - mean;
      if (!Double.isNaN(anomaly)) {
        anomaly = anomaly > clip ? clip : anomaly < -clip ? -clip : anomaly;
        byHour[hour] += anomaly;
        counts[hour]++;
        squares += anomaly * anomaly;
      }
      hour = hour == 23 ? 0 : hour + 1;
    }
    for (int hour = 0; hour < 24; hour++) {
      double cycle = byHour[hour] / (counts[hour] + PRIOR_DAYS);
      squares -= cycle * byHour[hour];
      byHour[hour] = mean + cycle;
    }
    double variance = squares / count / (scale * scale) + 0.05;
    usual[neighbours.size()] = byHour;
    weights[neighbours.size()] = 1 / (variance * variance);
    neighbours.add(other);
  }

  /** NaN with too few neighbours at that hour. */
  double estimate(int hour) {
    int ofDay = Math.floorMod(hour, 24);
    double sum = 0;
    double total = 0;
    double low = Double.POSITIVE_INFINITY;
    double high = Double.NEGATIVE_INFINITY;
    double lowWeight = 0;
    double highWeight = 0;
    int count = 0;
    for (int i = 0; i < neighbours.size(); i++) {
      double estimate = series.at(hour, neighbours.get(i)) + usual[i][ofDay];
      if (!Double.isNaN(estimate)) {
        sum += weights[i] * estimate;
        total += weights[i];
        count++;
        if (estimate < low) {
          low = estimate;
          lowWeight = weights[i];
        }
        if (estimate >= high) {
          high = estimate;
          highWeight = weights[i];
        }
      }
    }
    return count < Background.NEIGHBOURS_MIN
        ? Double.NaN
        : (sum - low * lowWeight - high * highWeight) / (total - lowWeight - highWeight);
  }
}
