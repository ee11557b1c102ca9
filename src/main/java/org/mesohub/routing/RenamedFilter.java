package org.mesohub.routing;

import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;

/**
 * The input for rebuilding a peer's Bloom filter in other network names. Equal inputs give equal
 * filters.
 *
 * @param names the new name of each network
 */
@Internal(shared = true)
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
    if (filter.isSaturated() || probes() > Forwarding.PAIRS_MAX) {
      return DayFilter.of(1, 1, new byte[] {1});
    }
    DayFilter renamed = DayFilter.of(filter.bits(), filter.hashes(), new byte[0]);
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
    return renamed;
  }
}
