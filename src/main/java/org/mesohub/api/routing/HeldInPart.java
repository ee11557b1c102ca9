package org.mesohub.api.routing;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the local holdings overlap with those of peers: the days and networks that overflowed, were
 * replicated, or are mirrored or owned.
 *
 * @param overflowed by peer, what it stored while this cluster was full; it is queried for these
 *     pairs regardless of its filter
 * @param copied ignored in planning: peers are queried whether or not they replicated rows here
 * @param whole by peer, the rows that are fully mirrored here, up to its current version
 * @param gaps by peer, the days on which the mirror differs nevertheless, as after a deletion
 * @param ownNetworks networks of which this cluster is the configured owner
 */
public record HeldInPart(
    Map<String, NotedDays> overflowed,
    NotedDays copied,
    Map<String, Choice> whole,
    Map<String, List<DaysPart>> gaps,
    Set<String> ownNetworks) {
  /** Creates an overlap without gaps or owned networks. */
  public HeldInPart(
      Map<String, NotedDays> overflowed, NotedDays copied, Map<String, Choice> whole) {
    this(overflowed, copied, whole, Map.of(), Set.of());
  }

  /** Nothing is owned, mirrored or overflowed. */
  public static final HeldInPart NOTHING = new HeldInPart(Map.of(), NotedDays.NONE, Map.of());

  /**
   * Extends network ownership for a query: a peer that stores overflow rows of a network that this
   * cluster owns also counts as its owner.
   *
   * @param owned (network, cluster) pairs written {@code network + "\t" + cluster}
   * @param cluster the name of this cluster
   */
  public Set<String> owned(Set<String> owned, String cluster, Wanted wanted) {
    if (overflowed.isEmpty() || owned.isEmpty()) {
      return owned;
    }
    var all = new HashSet<>(owned);
    overflowed.forEach((peer, days) ->
        days.within(wanted).days().values().stream()
            .flatMap(Set::stream)
            .filter(network -> owned.contains(network + "\t" + cluster))
            .forEach(network -> all.add(network + "\t" + peer)));
    return all;
  }

  /** Whether this cluster provably holds all that a peer has of a network's day. */
  public boolean mirrors(String peer, int epochDay, String network) {
    Choice choice = whole.get(peer);
    return choice != null
        && choice.has(epochDay, network)
        && gaps.getOrDefault(peer, List.of()).stream()
            .noneMatch(gap -> gap.firstDay() <= epochDay && epochDay <= gap.lastDay());
  }
}
