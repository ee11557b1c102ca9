package org.mesohub.api.routing;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Maintains the Bloom filter of the local holdings incrementally. Bits cannot be cleared, so after
 * a removal, or once half of them are set, the filter is rebuilt as the next generation, sized for
 * twice the keys. Not thread-safe.
 */
public final class FilterKeeper {
  /** Fraction of set bits at which the filter is rebuilt. */
  static final double FULL = 0.5;

  /** Minimum capacity of a filter, in keys: a year of ten networks. */
  static final int KEYS_MIN = 4096;

  private final TreeMap<Integer, SortedSet<String>> days = new TreeMap<>();
  private final SortedMap<String, Integer> daysOfNetwork = new TreeMap<>();
  private SortedSet<Integer> objectDays = Collections.emptySortedSet();
  private DayFilter filter = DayFilter.empty(KEYS_MIN);
  private int keys;
  private long generation;
  private boolean hasRemovals;

  /**
   * @param firstGeneration must exceed every generation that this cluster has published
   */
  public FilterKeeper(long firstGeneration) {
    this.generation = firstGeneration;
  }

  /**
   * Replaces the set of networks that have rows on a day.
   *
   * @param networks empty to remove the day
   */
  public void set(int epochDay, SortedSet<String> networks) {
    SortedSet<String> before =
        networks.isEmpty() ? days.remove(epochDay) : days.put(epochDay, networks);
    if (networks.equals(before)) {
      return;
    }
    if (before == null) {
      before = Collections.emptySortedSet();
    }
    keys += keyCount(networks) - keyCount(before);
    if (!networks.isEmpty()) {
      filter.add(epochDay);
    }
    for (String network : networks) {
      if (!before.contains(network)) {
        daysOfNetwork.merge(network, 1, Integer::sum);
        filter.add(epochDay, network);
      }
    }
    for (String network : before) {
      if (!networks.contains(network)) {
        daysOfNetwork.computeIfPresent(network, (name, count) -> count == 1 ? null : count - 1);
        hasRemovals = true;
      }
    }
  }

  /** Replaces the set of days that have objects; returns whether it changed. */
  public boolean setObjects(SortedSet<Integer> epochDays) {
    if (epochDays.equals(objectDays)) {
      return false;
    }
    hasRemovals |= !epochDays.containsAll(objectDays);
    keys += epochDays.size() - objectDays.size();
    epochDays.forEach(filter::addObjects);
    objectDays = epochDays;
    return true;
  }

  private static int keyCount(SortedSet<String> networks) {
    return networks.isEmpty() ? 0 : networks.size() + 1;
  }

  /** Returns a digest of the current holdings, rebuilding the filter first if necessary. */
  public Digest digest(String cluster, long version, long completeToMicros) {
    if (hasRemovals || filter.fill() >= FULL) {
      rebuild();
    }
    return new Digest(
        cluster,
        generation,
        version,
        completeToMicros,
        days.isEmpty() ? 0 : days.firstKey(),
        days.isEmpty() ? -1 : days.lastKey(),
        Collections.unmodifiableSortedSet(new TreeSet<>(daysOfNetwork.keySet())),
        filter.copy(),
        !objectDays.isEmpty());
  }

  private void rebuild() {
    filter = DayFilter.empty(Math.max(KEYS_MIN, 2 * keys));
    days.forEach((day, networks) -> {
      filter.add(day);
      networks.forEach(network -> filter.add(day, network));
    });
    objectDays.forEach(filter::addObjects);
    generation++;
    hasRemovals = false;
  }

  /** The number of keys: days, (day, network) pairs and days with objects. */
  public int keys() {
    return keys;
  }
}
