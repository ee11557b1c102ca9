package org.mesohub.observation.station;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;

/**
 * What a station's record says about its rain gauges. Equal records have equal texts, for cache
 * keys. Immutable.
 *
 * @param kinds by attribute, the text of a {@link GaugeKind} from each time on; empty for none
 * @param dismissed the periods whose doubtful steps somebody has reviewed
 */
public record GaugeRecord(
    SortedMap<String, NavigableMap<Long, String>> kinds, List<TimeRange> dismissed) {
  public static final GaugeRecord NONE = new GaugeRecord(Collections.emptySortedMap(), List.of());

  /** The check that reports a doubtful step, as a {@link Dismissal} names it. */
  private static final String CHECK = "step";

  public static GaugeRecord of(RecordHistory history) {
    var kinds = new TreeMap<String, NavigableMap<Long, String>>();
    for (Period period : history.periods()) {
      period.attributes().keySet().stream()
          .filter(GaugeKind::isAttribute)
          .forEach(name -> kinds.computeIfAbsent(name, absent -> new TreeMap<>()));
      kinds.forEach((name, changes) -> {
        String text = period.attributes().getOrDefault(name, "");
        if (changes.isEmpty() || !changes.lastEntry().getValue().equals(text)) {
          changes.put(period.range().fromMicros(), text);
        }
      });
    }
    List<TimeRange> dismissed =
        Dismissal.periods(history, CHECK, PlainNames.PRECIPITATION).toList();
    return kinds.isEmpty() && dismissed.isEmpty() ? NONE : new GaugeRecord(kinds, dismissed);
  }

  public boolean isEmpty() {
    return kinds.isEmpty() && dismissed.isEmpty();
  }

  /**
   * The declarations of a column's gauge, each from a time on. A station list may have any text,
   * which then declares nothing.
   */
  public NavigableMap<Long, Optional<GaugeKind>> of(Column column) {
    String name = kinds.isEmpty() ? "" : GaugeKind.attribute(column);
    var declared = new TreeMap<Long, Optional<GaugeKind>>();
    kinds
        .getOrDefault(name, Collections.emptyNavigableMap())
        .forEach((from, text) -> declared.put(from, parse(name, text)));
    return declared;
  }

  private static Optional<GaugeKind> parse(String name, String text) {
    try {
      return Optional.of(GaugeKind.parse(name, text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Whether the step that ends at a time is dismissed. */
  public boolean isDismissed(long endMicros) {
    return dismissed.stream().anyMatch(period -> period.contains(endMicros));
  }
}
