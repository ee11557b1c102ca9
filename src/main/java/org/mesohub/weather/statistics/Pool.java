package org.mesohub.weather.statistics;

import java.util.Arrays;
import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.Compass;
import org.mesohub.weather.statistics.series.Digits;

/** Combines the statistics of several stations or periods, each of which has the same weight. */
@Internal
public final class Pool {
  private final List<Statistic> columns;
  private final boolean addsSums;
  private final boolean ofDirections;
  private final double[] values;

  /** For directions, whose eastward components are in {@link #values}. */
  private final double[] northward;

  private final int[] counts;

  /** By column, {@link #extremeOf}. */
  private final int[] extremes;

  /**
   * @param addsSums whether sums are added, and not averaged
   * @param ofDirections whether the mean is a direction
   */
  public Pool(List<Statistic> columns, boolean addsSums, boolean ofDirections) {
    this.columns = columns;
    this.addsSums = addsSums;
    this.ofDirections = ofDirections;
    this.values = new double[columns.size()];
    this.northward = new double[columns.size()];
    this.counts = new int[columns.size()];
    this.extremes = new int[columns.size()];
    Arrays.setAll(extremes, i -> extremeOf(columns, i));
  }

  /** The position of the extreme that a column describes, such as max for max_time; else -1. */
  static int extremeOf(List<Statistic> columns, int position) {
    Statistic own = columns.get(position);

    for (int i = 0; describesExtreme(own.measure()) && i < columns.size(); i++) {
      if (columns.get(i).name().equals(own.name().substring(0, own.name().lastIndexOf('_')))) {
        return i;
      }
    }
    return -1;
  }

  static boolean describesExtreme(Measure measure) {
    return measure.pooling == Measure.Pooling.WITH_EXTREME;
  }

  /** A NaN is left out. */
  public void add(double[] more) {
    for (int i = 0; i < values.length; i++) {
      int extreme = extremes[i];
      if (extreme >= 0 && prevails(extreme, more[extreme])) {
        values[i] = more[i];
        counts[i] = 1;
      }
    }
    for (int i = 0; i < values.length; i++) {
      if (!Double.isNaN(more[i]) && !describesExtreme(columns.get(i).measure())) {
        add(i, more[i]);
      }
    }
  }

  private void add(int i, double value) {
    switch (columns.get(i).measure().pooling) {
      case LEAST, GREATEST -> values[i] = prevails(i, value) ? value : values[i];
      default -> {
        values[i] += isDirection(i) ? Compass.east(value) : value;
        northward[i] += isDirection(i) ? Compass.north(value) : 0;
      }
    }
    counts[i]++;
  }

  private boolean prevails(int i, double value) {
    boolean least = columns.get(i).measure().pooling == Measure.Pooling.LEAST;
    return !Double.isNaN(value)
        && (counts[i] == 0 || (least ? value < values[i] : value > values[i]));
  }

  private boolean isDirection(int i) {
    Measure measure = columns.get(i).measure();
    return measure.pooling == Measure.Pooling.DIRECTION
        || (ofDirections && measure == Measure.MEAN);
  }

  public double[] result() {
    var result = new double[values.length];
    Arrays.setAll(result, i -> counts[i] == 0 ? Double.NaN : Digits.round(value(i)));
    return result;
  }

  private double value(int i) {
    if (isDirection(i)) {
      return Compass.mean(values[i], northward[i], counts[i]);
    }
    Measure measure = columns.get(i).measure();
    if (measure == Measure.TRACE) {
      int sum = columns.indexOf(Statistic.of(Measure.SUM));
      return sum >= 0 && values[sum] > 0 ? 0 : values[i];
    }
    boolean averages =
        measure.pooling == Measure.Pooling.MEAN && !(addsSums && measure == Measure.SUM);
    return averages ? values[i] / counts[i] : values[i];
  }
}
