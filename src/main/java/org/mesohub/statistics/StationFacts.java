package org.mesohub.statistics;

import java.util.List;
import org.mesohub.observation.StationKey;

/**
 * What the station list says of a station with rows.
 *
 * @param zone empty if unknown
 * @param longitude NaN if unknown
 * @param variables those that it has values of at any time
 */
public record StationFacts(
    StationKey key,
    String zone,
    double longitude,
    long firstMicros,
    long lastMicros,
    List<String> variables) {}
