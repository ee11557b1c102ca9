package org.mesohub.weather.check;

import java.util.List;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * A period in which a series is wrong.
 *
 * @param amount in the dictionary's unit: the expected value of a spike, the error of an offset or
 *     a level, or the hours of persistence
 */
record Fault(Check check, TimeRange period, double amount, List<StationKey> neighbours) {}
