package org.mesohub.weather.statistics.series;

import org.mesohub.observation.TimeRange;

/**
 * A finished period whose coverage is not known yet.
 *
 * @param first time at which its data begins
 * @param last time at which its data ends
 * @param derived whether some value was derived
 * @param timing what the series needs for the coverage
 */
@SuppressWarnings("ArrayRecordComponent")
record Summary(
    TimeRange period, long first, long last, boolean derived, long[] timing, double[] values) {}
