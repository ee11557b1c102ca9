package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The overlap of a query: the parts that more than one cluster may hold, where rows with the same
 * key may differ.
 *
 * @param shares the overlapping part of each peer's sub-query; peers without overlap are omitted
 * @param own local days and networks that peers may also hold; empty for all, null for none
 */
public record Copies(List<Share> shares, @Nullable List<DaysPart> own) {
  /** No two clusters overlap. */
  public static final Copies NONE = new Copies(List.of(), null);

  public boolean isEmpty() {
    return shares.isEmpty();
  }

  /** The days and networks that several clusters may hold; null if any may overlap. */
  public @Nullable List<DaysPart> parts() {
    var all = new ArrayList<DaysPart>();
    for (Share share : shares) {
      if (share.networksByDay() == null) {
        return null;
      }
      all.addAll(share.parts());
    }
    return all.stream().distinct().toList();
  }

  /** Whether several clusters may have rows of one network, on whatever days. */
  public static boolean shareNetwork(
      List<Share> shares, SortedMap<Integer, SortedSet<String>> own) {
    Set<String> seen = networks(own);
    for (Share share : shares) {
      SortedMap<Integer, SortedSet<String>> pairs = share.networksByDay();
      if (pairs == null) {
        return shares.size() > 1 || !own.isEmpty();
      }
      if (!networks(pairs).stream().allMatch(seen::add)) {
        return true;
      }
    }
    return false;
  }

  private static Set<String> networks(SortedMap<Integer, SortedSet<String>> pairs) {
    var networks = new HashSet<String>();
    pairs.values().forEach(networks::addAll);
    return networks;
  }

  /**
   * Computes the overlap of a query.
   *
   * @param shares the sub-queries to peers
   * @param own by epoch day, the networks that are read locally
   */
  public static Copies of(List<Share> shares, SortedMap<Integer, SortedSet<String>> own) {
    if (shares.size() + (own.isEmpty() ? 0 : 1) < 2) {
      return NONE;
    }
    if (shares.stream().anyMatch(share -> share.networksByDay() == null)) {
      return new Copies(shares, own.isEmpty() ? null : List.of());
    }
    SortedMap<Integer, SortedSet<String>> seen = new TreeMap<>();
    SortedMap<Integer, SortedSet<String>> overlap = new TreeMap<>();
    collectOverlap(own, seen, overlap);
    for (Share share : shares) {
      collectOverlap(share.networksByDay(), seen, overlap);
    }
    var parts = new ArrayList<Share>();
    for (Share share : shares) {
      SortedMap<Integer, SortedSet<String>> common = intersect(share.networksByDay(), overlap);
      if (!common.isEmpty()) {
        parts.add(new Share(share.peer(), common, share.notOf()));
      }
    }
    SortedMap<Integer, SortedSet<String>> localOverlap = intersect(own, overlap);
    return new Copies(
        List.copyOf(parts), localOverlap.isEmpty() ? null : DaysPart.of(localOverlap));
  }

  private static void collectOverlap(
      @Nullable SortedMap<Integer, SortedSet<String>> pairs,
      SortedMap<Integer, SortedSet<String>> seen,
      SortedMap<Integer, SortedSet<String>> overlap) {
    if (pairs == null) {
      return;
    }
    pairs.forEach((day, networks) -> {
      SortedSet<String> before = seen.computeIfAbsent(day, added -> new TreeSet<>());
      for (String network : networks) {
        if (!before.add(network)) {
          overlap.computeIfAbsent(day, added -> new TreeSet<>()).add(network);
        }
      }
    });
  }

  private static SortedMap<Integer, SortedSet<String>> intersect(
      @Nullable SortedMap<Integer, SortedSet<String>> pairs,
      SortedMap<Integer, SortedSet<String>> overlap) {
    return pairs == null
        ? NotedDays.NONE.days()
        : new NotedDays(overlap).filter(new NotedDays(pairs)::has).days();
  }
}
