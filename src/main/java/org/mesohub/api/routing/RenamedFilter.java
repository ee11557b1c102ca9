package org.mesohub.api.routing;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.observation.TimeRange;

/**
 * The input for rebuilding a peer's Bloom filter in other network names. Equal inputs give equal
 * filters.
 *
 * @param names the new name of each network
 */
public record RenamedFilter(
    DayFilter filter, int firstDay, int lastDay, boolean objects, Map<String, String> names) {
  /** Whether {@link #build} is fast enough for an event loop. */
  public boolean isQuick() {
    return !objects && probes() <= Forwarding.QUICK_MAX;
  }

  private long probes() {
    return ((long) lastDay - firstDay + 1) * names.size();
  }

  /**
   * A filter of the same size, so that a hub can send deltas; a saturated one if there are too many
   * pairs.
   */
  public DayFilter build() {
    return union(List.of(this));
  }

  /** As {@link #build}, for the pairs of several filters, whose sizes add up. */
  public static DayFilter union(List<RenamedFilter> parts) {
    if (parts.stream()
        .anyMatch(part -> part.filter.isSaturated() || part.probes() > Forwarding.PAIRS_MAX)) {
      return DayFilter.of(1, 1, new byte[] {1});
    }
    long bits = parts.stream().mapToLong(part -> part.filter.bits()).sum();
    DayFilter all =
        DayFilter.of(
            (int) Math.min(bits, DayFilter.BITS_MAX), parts.get(0).filter.hashes(), new byte[0]);
    parts.forEach(part -> part.addTo(all));
    return all;
  }

  private void addTo(DayFilter renamed) {
    for (int day : IntStream.rangeClosed(firstDay, lastDay).filter(filter::mayHold).toArray()) {
      renamed.add(day);
      for (Map.Entry<String, String> name : names.entrySet()) {
        if (filter.mayHold(day, name.getKey())) {
          renamed.add(day, name.getValue());
        }
      }
    }
    if (objects) {
      IntStream.rangeClosed(TimeRange.ALL.firstDay().epochDay(), TimeRange.ALL.lastDay().epochDay())
          .filter(filter::mayHoldObjects)
          .forEach(renamed::addObjects);
    }
  }
}
