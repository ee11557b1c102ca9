package org.mesohub.weather.statistics;

import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The statistics of one variable at one station in one period.
 *
 * @param period local name, such as {@code 2018-03-16}; of normals {@code 03-16}
 * @param range of normals: from the first to the last of its periods
 * @param variable named as in tables
 * @param unit UCUM code
 * @param values in the order of {@link StatisticsRequest#columns}; NaN where there is none
 * @param coverage the share of the period that has data, from 0 to 1
 * @param basis the variable that a total is made of, {@code derived}, or empty; then {@code
 *     adjusted} if some of its values are
 */
@SuppressWarnings("ArrayRecordComponent")
public record StatisticsRow(
    StationKey station,
    String period,
    String zone,
    TimeRange range,
    String variable,
    String unit,
    double[] values,
    double coverage,
    String basis) {}
