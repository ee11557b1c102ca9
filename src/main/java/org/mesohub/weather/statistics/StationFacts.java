package org.mesohub.weather.statistics;

import java.util.List;
import java.util.NavigableMap;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.GaugeRecord;

/**
 * What the station list says of a station with rows.
 *
 * @param zone empty if unknown
 * @param longitude NaN if unknown
 * @param variables those that it has values of at any time
 * @param zoneChanged whether it also had another zone in the range of the request
 * @param intervals its recorded reporting intervals in microseconds, each from a time on
 */
public record StationFacts(
    StationKey key,
    String zone,
    double longitude,
    long firstMicros,
    long lastMicros,
    List<String> variables,
    boolean zoneChanged,
    NavigableMap<Long, Long> intervals,
    GaugeRecord gauges) {
  public StationFacts {}
}
