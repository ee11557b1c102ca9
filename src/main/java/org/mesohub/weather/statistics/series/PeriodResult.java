package org.mesohub.weather.statistics.series;

import org.mesohub.observation.TimeRange;

/**
 * The statistics of one period, as in {@link org.mesohub.weather.statistics.StatisticsRow}.
 *
 * @param label empty for that of the period
 */
@SuppressWarnings("ArrayRecordComponent")
public record PeriodResult(
    TimeRange period, double[] values, double coverage, String basis, String label) {
  PeriodResult(TimeRange period, double[] values, double coverage, String basis) {
    this(period, values, coverage, basis, "");
  }
}
