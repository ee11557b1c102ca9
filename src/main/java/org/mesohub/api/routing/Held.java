package org.mesohub.api.routing;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The local holdings by day and network. A lookup consults the Bloom filter first, and verifies a
 * match against the exact map.
 *
 * @param filter null if no current filter exists
 * @param days networks of each epoch day that has rows
 */
public record Held(
    @org.jspecify.annotations.Nullable DayFilter filter,
    SortedMap<Integer, SortedSet<String>> days) {
  /** Whether this cluster has rows of the network on the day. */
  public boolean has(int epochDay, String network) {
    return (filter == null || filter.mayHold(epochDay, network))
        && days.getOrDefault(epochDay, Collections.emptySortedSet()).contains(network);
  }

  /** Returns a copy without the given pairs, of which another cluster may hold further rows. */
  Held without(NotedDays excluded) {
    if (excluded.isEmpty()) {
      return this;
    }
    var complete = new TreeMap<>(days);
    excluded
        .days()
        .forEach((day, networks) ->
            complete.computeIfPresent(
                day,
                (key, local) -> {
                  var remaining = new TreeSet<>(local);
                  remaining.removeAll(networks);
                  return remaining.isEmpty() ? null : remaining;
                }));
    return new Held(filter, complete);
  }
}
