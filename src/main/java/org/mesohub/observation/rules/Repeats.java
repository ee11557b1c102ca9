package org.mesohub.observation.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

/**
 * Finds where the adjustments of one column repeat each other. Those with an equal effect add up
 * only if one cluster made them for different variables or periods, as the steps of a drift.
 * Otherwise they are one correction that was entered twice, and count once. Not thread-safe.
 */
public final class Repeats {
  /** What distinguishes adjustments with an equal effect. */
  public record Entry(String cluster, Target target, TimeRange period) {
    public static Entry of(Edit edit) {
      return new Entry(
          edit.stamp().cluster(), Target.of((Change.Rule) edit.change()), edit.period());
    }

    /** Whether the two count once where both cover a value. */
    public boolean repeats(Entry other) {
      return equals(other) || !cluster.equals(other.cluster);
    }
  }

  /** Receives the positions {@code from} to {@code to - 1}. */
  public interface Part {
    void accept(long from, long to);
  }

  /**
   * By effect, and by the position from which they hold: the number of adjustments of each cluster.
   */
  private final Map<Object, NavigableMap<Long, Map<String, Integer>>> counts = new HashMap<>();

  /** By effect and entry, the end of each range that it has covered, by its start. */
  private final Map<List<Object>, NavigableMap<Long, Long>> seen = new HashMap<>();

  /**
   * Takes the next adjustment, and passes on the parts of its rows or times in which it counts.
   *
   * @param effect equal for adjustments that change a value alike
   */
  public void add(Object effect, Entry entry, long from, long to, Part counted) {
    var covered = seen.computeIfAbsent(List.of(effect, entry), absent -> new TreeMap<>());
    var parts =
        counts.computeIfAbsent(effect, absent -> new TreeMap<>(Map.of(Long.MIN_VALUE, Map.of())));
    for (long cut : new long[] {from, to}) {
      parts.put(cut, new HashMap<>(Objects.requireNonNull(parts.floorEntry(cut)).getValue()));
    }
    for (var part : parts.subMap(from, to).entrySet()) {
      long start = part.getKey();
      long end = Objects.requireNonNull(parts.higherKey(start));
      Map.Entry<Long, Long> before = covered.floorEntry(start);
      if (before != null && before.getValue() > start) {
        continue;
      }
      covered.put(before != null && before.getValue() == start ? before.getKey() : start, end);
      int applied = part.getValue().values().stream().reduce(0, Math::max);
      if (part.getValue().merge(entry.cluster, 1, Integer::sum) > applied) {
        counted.accept(start, end);
      }
    }
  }
}
