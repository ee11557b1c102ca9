package org.mesohub.weather.statistics.series;

import org.mesohub.observation.TimeRange;

/**
 * The statistics of one period, as in {@link org.mesohub.weather.statistics.StatisticsRow}.
 *
 * @param label empty for that of the period
 * @param bounds those of the period, unless the series has days of its own
 */
@SuppressWarnings("ArrayRecordComponent")
public record PeriodResult(
    TimeRange period,
    double[] values,
    double coverage,
    String basis,
    String label,
    TimeRange bounds) {
  PeriodResult(TimeRange period, double[] values, double coverage, String basis) {
    this(period, values, coverage, basis, "", period);
  }

  public PeriodResult withBasis(String other) {
    return new PeriodResult(period, values, coverage, other, label, bounds);
  }
}
