package org.mesohub.api;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.mesohub.weather.statistics.StatisticsOptions;

/**
 * A request for statistics that other clusters compute for the networks of a {@link SplitRead}.
 *
 * @param options with resolved variables; the stations and networks of its selection do not count
 * @param nowMicros the clock of the cluster that the client called
 * @param untilNow whether periods in progress are measured up to that clock
 * @param requestHash of the request as that cluster understands it
 * @param stationHashes by network, of the station records that the result depends on, as that
 *     cluster has merged them
 */
public record StatisticsTask(
    StatisticsOptions options,
    long nowMicros,
    boolean untilNow,
    String requestHash,
    Map<String, String> stationHashes) {
  /** Returns a copy with the station hashes of some networks. */
  public StatisticsTask of(Predicate<String> networks) {
    var hashes = new HashMap<>(stationHashes);
    hashes.keySet().removeIf(networks.negate());
    return new StatisticsTask(options, nowMicros, untilNow, requestHash, hashes);
  }
}
