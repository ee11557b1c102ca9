package org.mesohub.federation.digest;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.Edits;

/**
 * Finds the days for which this cluster has flags or adjustments of a network, but no rows. Its
 * digest rules those days out, so peers have to learn otherwise that they need its rules.
 * Thread-safe.
 */
final class RuledTimes {

  private static final int FIRST_DAY = TimeRange.ALL.firstDay().epochDay();

  private @Nullable Edits edits;

  /** By network, the days from {@link #FIRST_DAY} on that the rules among those edits cover. */
  private Map<String, BitSet> covered = Map.of();

  private long commit = -1;
  private Map<String, TimeRange> unheld = Map.of();

  /** By network, a range that contains all such days. */
  @SuppressWarnings("ReferenceEquality") // comparing the edits would cost more than indexing them
  synchronized Map<String, TimeRange> of(CatalogueState state) {
    if (state.edits() != edits) {
      edits = state.edits();
      covered = covered(state.edits().ledger());
    }
    if (state.commit() != commit) {
      commit = state.commit();
      unheld = unheld(state);
    }
    return unheld;
  }

  private static Map<String, BitSet> covered(Ledger ledger) {
    var days = new HashMap<String, BitSet>();
    for (Edit edit : ledger.inForce()) {
      TimeRange times = RulePeriod.reach(edit).intersect(TimeRange.ALL);
      if (edit.change() instanceof Change.Rule && !times.isEmpty()) {
        days.computeIfAbsent(edit.station().network(), absent -> new BitSet())
            .set(
                times.firstDay().epochDay() - FIRST_DAY,
                times.lastDay().epochDay() + 1 - FIRST_DAY);
      }
    }
    return days;
  }

  private Map<String, TimeRange> unheld(CatalogueState state) {
    var found = new HashMap<String, TimeRange>();
    covered.forEach((network, days) -> {
      int first = days.nextSetBit(0);
      while (first >= 0 && holds(state, network, FIRST_DAY + first)) {
        first = days.nextSetBit(first + 1);
      }
      if (first >= 0) {
        int last = days.length() - 1;
        while (holds(state, network, FIRST_DAY + last)) {
          last = days.previousSetBit(last - 1);
        }
        found.put(
            network,
            new TimeRange(
                new Day(FIRST_DAY + first).startMicros(), new Day(FIRST_DAY + last).endMicros()));
      }
    });
    return found;
  }

  private static boolean holds(CatalogueState state, String network, int epochDay) {
    DayEntry day = state.days().get(new Day(epochDay));
    return day != null && day.rows() > 0 && day.present().contains(network);
  }

  static TimeRange hull(TimeRange one, TimeRange other) {
    return new TimeRange(
        Math.min(one.fromMicros(), other.fromMicros()), Math.max(one.toMicros(), other.toMicros()));
  }
}
