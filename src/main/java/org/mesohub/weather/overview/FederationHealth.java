package org.mesohub.weather.overview;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How the stations of all clusters are reporting.
 *
 * @param down the clusters that do not respond, whose known stations are {@link Health#unreadable}
 *     unless a hub carries them
 */
public record FederationHealth(List<Health> stations, Set<String> down) {
  /** Those that are down, without the ones of which a hub still carries some stations. */
  public Set<String> unreached() {
    var unreached = new HashSet<>(down);
    stations.stream()
        .filter(one -> !one.unreadable())
        .forEach(one -> unreached.remove(one.cluster()));
    return unreached;
  }
}
