package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.observation.TimeRange;

/** One fact as a step function of time, in which neighbouring steps differ. Mutable. */
final class Steps<V> {
  private final V unknown;
  private final TreeMap<Long, V> byStart = new TreeMap<>();
  private final TreeSet<Long> gapStarts = new TreeSet<>();

  Steps(V unknown) {
    this.unknown = unknown;
    start(TimeRange.ALL.fromMicros(), unknown);
  }

  V at(long timeMicros) {
    return byStart.floorEntry(timeMicros).getValue();
  }

  boolean varies() {
    return byStart.size() > 1;
  }

  Collection<Long> starts() {
    return byStart.keySet();
  }

  /** The steps that overlap a range, cut to it. */
  List<TimeRange> within(TimeRange range) {
    return cut(
        byStart.subMap(byStart.floorKey(range.fromMicros()), range.toMicros()).keySet(), range);
  }

  /** The parts of a range in which the fact is unknown. */
  List<TimeRange> gaps(TimeRange range) {
    return cut(gapStarts.subSet(byStart.floorKey(range.fromMicros()), range.toMicros()), range);
  }

  private List<TimeRange> cut(Collection<Long> starts, TimeRange range) {
    var parts = new ArrayList<TimeRange>();
    for (long start : starts) {
      long end = Objects.requireNonNullElse(byStart.higherKey(start), range.toMicros());
      parts.add(new TimeRange(start, end).intersect(range));
    }
    return parts;
  }

  /** Sets the value in a part of one step, and returns whether it had another. */
  boolean set(TimeRange part, V value) {
    if (at(part.fromMicros()).equals(value)) {
      return false;
    }
    V after = at(part.toMicros());
    start(part.fromMicros(), value);
    if (part.toMicros() < TimeRange.ALL.toMicros()) {
      start(part.toMicros(), after);
    }
    return true;
  }

  private void start(long timeMicros, V value) {
    byStart.remove(timeMicros);
    gapStarts.remove(timeMicros);
    var before = byStart.lowerEntry(timeMicros);
    if (before == null || !before.getValue().equals(value)) {
      byStart.put(timeMicros, value);
      if (value.equals(unknown)) {
        gapStarts.add(timeMicros);
      }
    }
  }
}
