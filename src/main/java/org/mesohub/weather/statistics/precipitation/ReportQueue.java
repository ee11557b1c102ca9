package org.mesohub.weather.statistics.precipitation;

import java.util.Arrays;

/** Reports that wait for later ones, oldest first. */
final class ReportQueue {
  private long[] times = new long[4];
  private double[] values = new double[4];
  private int head;
  private int size;

  void add(long time, double value) {
    if (head + size == times.length) {
      int end = head + size + size / 2 + 4;
      times = Arrays.copyOfRange(times, head, end);
      values = Arrays.copyOfRange(values, head, end);
      head = 0;
    }
    times[head + size] = time;
    values[head + size++] = value;
  }

  void remove(int count) {
    size -= count;
    head = size == 0 ? 0 : head + count;
  }

  int size() {
    return size;
  }

  long time(int index) {
    return times[head + index];
  }

  double value(int index) {
    return values[head + index];
  }

  long bytes() {
    return 2L * Long.BYTES * times.length;
  }
}
