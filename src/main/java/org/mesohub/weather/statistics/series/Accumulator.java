package org.mesohub.weather.statistics.series;

import org.mesohub.observation.Units;

/** The state and the steps of one statistic of one series. Its state has a fixed size. */
public interface Accumulator {
  /** Creates the accumulator of a series; {@code conversion} leads to the unit of the result. */
  interface Factory {
    Accumulator create(String variable, String storedUnit, Units.Conversion conversion);
  }

  /** Adds the samples {@code from} to {@code to - 1}, in time order and in their stored unit. */
  void add(long[] times, double[] values, int from, int to);

  /** Adds the mean of a daily or monthly summary. By default, summaries give no result. */
  default void addSummary(long time, double mean) {}

  /** Returns the result of the period, or NaN if nothing was added, and starts the next period. */
  double finish();
}
