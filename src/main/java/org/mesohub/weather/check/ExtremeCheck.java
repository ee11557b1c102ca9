package org.mesohub.weather.check;

import java.util.List;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;

/** Tests the reported extremes of one sensor against its samples. Both come in time order. */
final class ExtremeCheck {
  /** The growth of the limit for each hour without a sample, in {@link Limits.Spatial#scale}. */
  private static final double PER_MISSING_HOUR = 1.5;

  private static final int MISSING_HOURS_MAX = 2;
  private static final double ROUNDING = 0.3;

  /** The most samples of each kind that are remembered. */
  private static final int SAMPLES_MAX = 10_000;

  private record Wrong(double value, double expected) {}

  private final CheckedSeries samples;
  private final TreeMap<Long, Wrong> wrong = new TreeMap<>();

  /** The sound samples that are far from that of their full hour. */
  private final TreeMap<Long, Double> peaks = new TreeMap<>();

  ExtremeCheck(CheckedSeries samples) {
    this.samples = samples;
  }

  /** Records a sample that has passed its checks, or is flagged good. */
  void accept(long time, double value) {
    if (samples.isHourly()
        && Math.abs(value - samples.at(CheckedSeries.hourOf(time)))
            > samples.spatial().isolated() * samples.spatial().scale()) {
      peaks.put(time, value);
      if (peaks.size() > SAMPLES_MAX) {
        peaks.pollFirstEntry();
      }
    }
  }

  /** Records a sample that is wrong by itself, and not as part of a lasting fault. */
  void reject(long time, double value, double expected) {
    wrong.put(time, new Wrong(value, expected));
    if (wrong.size() > SAMPLES_MAX) {
      wrong.pollFirstEntry();
    }
  }

  /**
   * The value that the samples suggest in place of an extreme; NaN if they do not contradict it.
   *
   * @param columns those of the extreme's batch
   */
  double replacement(CheckedCells cells, List<CheckedCells> columns, int row, long time) {
    if (wrong.isEmpty() && !samples.isHourly()) {
      return Double.NaN;
    }
    int side = cells.side;
    double value = cells.value(row);
    long from = time - cells.column.intervalSeconds() * 1_000_000L;
    double bound = Double.NaN;
    for (CheckedCells other : columns) {
      if (isSample(other.quantity) && other.isPresent(row) && !other.isBad(row)) {
        double own = side * other.value(row);
        bound = own > bound || Double.isNaN(bound) ? own : bound;
      }
    }
    // The hours of a daily table's row, or of an extreme without an interval, are not known.
    long slack = from == time || IntervalExtremes.coversDay(cells.column) ? Day.MICROS : 0;
    int missing = 0;
    int longest = 0;
    for (int hour : CheckedSeries.hoursAround(from - slack, time + slack).toArray()) {
      double next = side * samples.at(hour);
      missing = Double.isNaN(next) ? missing + 1 : 0;
      longest = Math.max(longest, missing);
      bound = next > bound || Double.isNaN(bound) ? next : bound;
    }
    for (double peak : peaks.subMap(from - slack, true, time + slack, true).values()) {
      bound = Math.max(bound, side * peak);
    }
    for (Wrong one : wrong.subMap(from, true, time, true).values()) {
      double beyond = side * (value - one.value);
      // The extreme of a longer interval may come from a sound sample that is further out.
      if (side * (one.value - one.expected) > 0
          && beyond > -ROUNDING
          && (beyond < ROUNDING || !(bound > side * one.value + ROUNDING))) {
        return one.expected;
      }
    }
    if (!samples.isHourly() || longest > MISSING_HOURS_MAX) {
      return Double.NaN;
    }
    double limit =
        (2 * samples.spatial().isolated() + PER_MISSING_HOUR * longest) * samples.spatial().scale();
    return side * value - bound > limit ? side * bound : Double.NaN;
  }

  /**
   * Whether a quantity is that of the samples, at any interval: a short one comes nearest to an
   * extreme.
   */
  private boolean isSample(Column quantity) {
    return quantity.withInterval(0).equals(samples.quantity.withInterval(0));
  }
}
