package org.mesohub.weather.check;

import java.util.Arrays;

/** The count, mean and standard deviation of the numbers that are not NaN. */
final class Sample {
  private int count;
  private double sum;
  private double squares;

  /** Of the elements {@code from} to {@code to - 1}, as far as they exist. */
  static Sample of(double[] values, int from, int to) {
    var sample = new Sample();
    for (int i = Math.max(0, from); i < Math.min(values.length, to); i++) {
      sample.add(values[i]);
    }
    return sample;
  }

  /** Sorts the array, and ignores NaN; NaN if nothing remains. */
  static double median(double[] values) {
    Arrays.sort(values);
    int count = values.length;
    while (count > 0 && Double.isNaN(values[count - 1])) {
      count--;
    }
    return count == 0 ? Double.NaN : (values[(count - 1) / 2] + values[count / 2]) / 2;
  }

  void add(double value) {
    if (!Double.isNaN(value)) {
      count++;
      sum += value;
      squares += value * value;
    }
  }

  Sample with(Sample other) {
    var both = new Sample();
    both.count = count + other.count;
    both.sum = sum + other.sum;
    both.squares = squares + other.squares;
    return both;
  }

  int count() {
    return count;
  }

  double mean() {
    return sum / count;
  }

  double deviation() {
    return Math.sqrt(Math.max(0, squares - sum * mean()) / Math.max(1, count - 1));
  }
}
