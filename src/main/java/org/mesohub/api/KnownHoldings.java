package org.mesohub.api;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What another cluster last announced by one route, in the names of this cluster.
 *
 * @param peer the direct peer of the route: the cluster itself, or a hub
 * @param hops its distance from that peer
 * @param networks null if it has never been heard from
 * @param stations station ids by network, including former ones; lacks a network that has not been
 *     listed yet
 * @param formerIds those of the ids that are no longer current
 * @param silentMillis how long it has been down, at most since this node started; -1 if it is up
 */
public record KnownHoldings(
    String cluster,
    String peer,
    int hops,
    @Nullable Set<String> networks,
    Map<String, Set<String>> stations,
    Map<String, Set<String>> formerIds,
    long silentMillis) {
  public boolean isDown() {
    return silentMillis >= 0;
  }

  /** Returns a copy that lacks some networks. */
  public KnownHoldings without(Set<String> others) {
    if (networks == null || Collections.disjoint(others, networks)) {
      return this;
    }
    var rest = new TreeSet<>(networks);
    rest.removeAll(others);
    var ids = new HashMap<>(stations);
    ids.keySet().retainAll(rest);
    return new KnownHoldings(cluster, peer, hops, rest, ids, formerIds, silentMillis);
  }
}
