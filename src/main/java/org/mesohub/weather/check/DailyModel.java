package org.mesohub.weather.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;

/**
 * The combination of a series' {@link DailyDifferences} that varies least: a ridge regression on
 * the neighbours, whose weights add up to 1, and on the shape of the day. It is fitted to changes
 * over a few days, so an offset in any station affects the weights only at its ends.
 */
final class DailyModel {
  private static final int NEIGHBOURS_MAX = 10;
  private static final int LAG_MAX = 5;
  private static final double RIDGE = 0.1;

  private final DailyDifferences differences;
  private final double scale;
  private final int[] used;

  /** By predictor and day: the used neighbours, then the shapes. */
  private final float[][] predictors;

  private final double[] usual;
  private final double[][] covariance;

  /** By the bit set of the predictors that a day has. */
  private final Map<Integer, double[]> weights = new HashMap<>();

  private final int firstDay;

  /**
   * The {@link #residual} and {@link #medianResidual} of each fitted day, which searches ask for
   * often.
   */
  private final double[] residuals;

  private final double[] medians;

  /** Fits the days {@code from} to {@code to - 1}. */
  DailyModel(DailyDifferences differences, int from, int to) {
    this.differences = differences;
    scale = differences.series.spatial().scale();
    float[][] values = differences.values;
    var counts = new int[values.length];
    for (int i = 0; i < values.length; i++) {
      for (int day = from; day < to; day++) {
        counts[i] += Float.isNaN(values[i][day]) ? 0 : 1;
      }
    }
    int most = Arrays.stream(counts).max().orElse(0);
    used =
        IntStream.range(0, values.length)
            .filter(i -> counts[i] > 0.6 * most)
            .limit(NEIGHBOURS_MAX)
            .toArray();
    predictors =
        Stream.concat(IntStream.of(used).mapToObj(i -> values[i]), Stream.of(differences.shapes))
            .toArray(float[][]::new);
    usual = new double[predictors.length];
    var own = new double[to - from];
    for (int i = 0; i < usual.length; i++) {
      for (int day = from; day < to; day++) {
        own[day - from] = predictors[i][day];
      }
      usual[i] = Sample.median(own);
    }
    firstDay = from;
    var fitted = new double[to - from][];
    Arrays.setAll(fitted, day -> anomalies(from + day));
    covariance = covariance(fitted);
    residuals = new double[fitted.length];
    medians = new double[fitted.length];
    for (int day = 0; day < fitted.length; day++) {
      residuals[day] = weighted(fitted[day]);
      medians[day] = median(fitted[day]);
    }
  }

  boolean isFittedTo(int from, int to) {
    return firstDay == from && medians.length == to - from;
  }

  private double[][] covariance(double[][] fitted) {
    int size = predictors.length;
    var anomalies = new double[fitted.length][];
    Arrays.setAll(anomalies, day -> filled(fitted[day].clone()));
    var sums = new double[size][size];
    var change = new double[size];
    int count = 1;
    for (int day = 0; day < anomalies.length; day++) {
      for (int lag = 1; lag <= Math.min(LAG_MAX, day) && anomalies[day].length > 0; lag++) {
        if (anomalies[day - lag].length > 0) {
          count++;
          double largest = 3 * scale;
          for (int i = 0; i < size; i++) {
            change[i] = anomalies[day][i] - anomalies[day - lag][i];
            largest = Math.max(largest, Math.abs(change[i]));
          }
          double weight = 9 * scale * scale / (largest * largest);
          for (int i = 0; i < size; i++) {
            double[] row = sums[i];
            double weighted = weight * change[i];
            for (int j = 0; j <= i; j++) {
              row[j] += weighted * change[j];
            }
          }
        }
      }
    }
    for (int i = 0; i < size; i++) {
      sums[i][i] = sums[i][i] * (1 + RIDGE + 10.0 / count) + 0.01 * scale * scale * count;
      for (int j = 0; j < i; j++) {
        sums[j][i] = sums[i][j];
      }
    }
    return sums;
  }

  /** A missing neighbour gets the mean of the others, and a missing shape is the usual one. */
  private double[] filled(double[] anomalies) {
    double mean = Sample.of(anomalies, 0, used.length).mean();
    for (int i = 0; i < anomalies.length; i++) {
      anomalies[i] = !Double.isNaN(anomalies[i]) ? anomalies[i] : i < used.length ? mean : 0;
    }
    return anomalies;
  }

  /** The weights of some predictors, by Gauss-Jordan elimination; the others get 0. */
  private double[] solve(int present) {
    int size = predictors.length;
    var matrix = new double[size][];
    var solution = new double[size];
    for (int i = 0; i < size; i++) {
      boolean has = (present >> i & 1) != 0;
      matrix[i] = has ? covariance[i].clone() : new double[size];
      matrix[i][i] = covariance[i][i];
      solution[i] = has && i < used.length ? 1 : 0;
    }
    for (int pivot = 0; pivot < size; pivot++) {
      double[] top = matrix[pivot];
      for (int row = 0; row < size; row++) {
        double[] own = matrix[row];
        if (row != pivot && own[pivot] != 0) {
          double factor = own[pivot] / top[pivot];
          for (int column = pivot; column < size; column++) {
            own[column] -= factor * top[column];
          }
          solution[row] -= factor * solution[pivot];
        }
      }
    }
    Arrays.setAll(solution, i -> solution[i] / matrix[i][i]);
    double sum = Arrays.stream(solution, 0, used.length).sum();
    Arrays.setAll(solution, i -> solution[i] / sum);
    return solution;
  }

  /** Empty if too few neighbours have that day. */
  private double[] anomalies(int day) {
    var anomalies = new double[predictors.length];
    for (int i = 0; i < anomalies.length; i++) {
      anomalies[i] = predictors[i][day] - usual[i];
    }
    return Sample.of(anomalies, 0, used.length).count() < Background.NEIGHBOURS_MIN
        ? new double[0]
        : anomalies;
  }

  /** How much higher than usual the series is on a day; NaN if unknown. */
  double residual(int day) {
    int index = day - firstDay;
    return index >= 0 && index < residuals.length ? residuals[index] : weighted(anomalies(day));
  }

  private double weighted(double[] anomalies) {
    if (anomalies.length == 0) {
      return Double.NaN;
    }
    int present = 0;
    for (int i = 0; i < anomalies.length; i++) {
      present |= Double.isNaN(anomalies[i]) ? 0 : 1 << i;
    }
    double[] own = weights.computeIfAbsent(present, this::solve);
    double sum = 0;
    for (int i = 0; i < anomalies.length; i++) {
      sum += Double.isNaN(anomalies[i]) ? 0 : own[i] * anomalies[i];
    }
    return sum;
  }

  /** As {@link #residual}, by the median of the neighbours: a few faulty ones cannot move it. */
  double medianResidual(int day) {
    int index = day - firstDay;
    return index >= 0 && index < medians.length ? medians[index] : median(anomalies(day));
  }

  private double median(double[] anomalies) {
    return Sample.median(Arrays.copyOf(anomalies, Math.min(anomalies.length, used.length)));
  }

  List<StationKey> neighbours() {
    return CheckedSeries.stations(
        IntStream.of(used).mapToObj(differences.series.neighbours::get).toList());
  }
}
