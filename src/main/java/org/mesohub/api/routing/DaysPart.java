package org.mesohub.api.routing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A set of networks over a range of consecutive days.
 *
 * @param firstDay first epoch day
 * @param lastDay last epoch day, included
 * @param networks the networks; empty for all
 */
public record DaysPart(int firstDay, int lastDay, SortedSet<String> networks) {
  /** Maximum number of parts in one query. */
  public static final int PARTS_MAX = 64;

  public DaysPart {
    if (lastDay < firstDay) {
      throw new IllegalArgumentException("day " + lastDay + " is before day " + firstDay);
    }
  }

  /**
   * Covers the (day, network) pairs of a map with ascending, disjoint parts. The cover is exact if
   * {@link #PARTS_MAX} parts suffice, and a superset otherwise.
   *
   * @param byDay networks of each epoch day, none of them empty
   */
  public static List<DaysPart> of(SortedMap<Integer, SortedSet<String>> byDay) {
    return limited(runs(byDay));
  }

  /** Covers the input's days with at most {@link #PARTS_MAX} ascending parts of all networks. */
  public static List<DaysPart> covering(Collection<DaysPart> input) {
    List<DaysPart> parts = new ArrayList<>();
    for (DaysPart next :
        input.stream().sorted(Comparator.comparingInt(DaysPart::firstDay)).toList()) {
      boolean overlaps = !parts.isEmpty() && next.firstDay <= parts.getLast().lastDay;
      DaysPart start = overlaps ? parts.removeLast() : next;
      parts.add(days(start.firstDay, Math.max(start.lastDay, next.lastDay)));
    }
    return limited(parts);
  }

  private static List<DaysPart> limited(List<DaysPart> parts) {
    return parts.size() > PARTS_MAX ? limited(mergePairs(parts)) : List.copyOf(parts);
  }

  /** A part with all networks on an inclusive range of days. */
  public static DaysPart days(int firstDay, int lastDay) {
    return new DaysPart(firstDay, lastDay, Collections.emptySortedSet());
  }

  /** Run-length encodes the (day, network) pairs of a map exactly. */
  static List<DaysPart> runs(SortedMap<Integer, SortedSet<String>> byDay) {
    List<DaysPart> parts = new ArrayList<>();
    DaysPart run = null;
    for (Map.Entry<Integer, SortedSet<String>> day : byDay.entrySet()) {
      var next = new DaysPart(day.getKey(), day.getKey(), day.getValue());
      if (run != null && run.lastDay == next.firstDay - 1 && run.networks.equals(next.networks)) {
        run = new DaysPart(run.firstDay, next.lastDay, run.networks);
      } else {
        if (run != null) {
          parts.add(run);
        }
        run = next;
      }
    }
    if (run != null) {
      parts.add(run);
    }
    return parts;
  }

  private static List<DaysPart> mergePairs(List<DaysPart> parts) {
    var merged = new ArrayList<DaysPart>(parts.size() / 2 + 1);
    for (int i = 0; i < parts.size(); i += 2) {
      merged.add(i + 1 < parts.size() ? parts.get(i).with(parts.get(i + 1)) : parts.get(i));
    }
    return merged;
  }

  private DaysPart with(DaysPart later) {
    var union = new TreeSet<>(networks);
    union.addAll(later.networks);
    return new DaysPart(firstDay, later.lastDay, union);
  }
}
