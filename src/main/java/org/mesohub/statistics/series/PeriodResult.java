package org.mesohub.statistics.series;

import org.mesohub.observation.TimeRange;

/** The statistics of one period, as in {@link org.mesohub.statistics.StatisticsRow}. */
@SuppressWarnings("ArrayRecordComponent")
public record PeriodResult(TimeRange period, double[] values, double coverage, String basis) {}
