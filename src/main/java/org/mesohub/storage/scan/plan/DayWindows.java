package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;

/**
 * The catalogue days of a scope from the newest backwards, in windows that double in length. A
 * search that ends early plans few days, and one that does not makes few plans.
 */
public final class DayWindows {
  /** Consecutive catalogue days, and the scope's keys within them. */
  public record Window(KeyScope scope, List<DayEntry> days) {}

  private final KeyScope scope;
  private final Iterator<Map.Entry<Day, DayEntry>> days;
  private int length = 1;

  public DayWindows(CatalogueState at, KeyScope scope) {
    TimeRange range = scope.range();
    this.scope = scope;
    this.days =
        range.isEmpty()
            ? List.<Map.Entry<Day, DayEntry>>of().iterator()
            : at.days()
                .subMap(range.firstDay(), true, range.lastDay(), true)
                .descendingMap()
                .entrySet()
                .iterator();
  }

  /** Null after the oldest day. */
  public @Nullable Window next() {
    var entries = new ArrayList<DayEntry>();
    long from = 0;
    long to = 0;
    while (entries.size() < length && days.hasNext()) {
      Map.Entry<Day, DayEntry> day = days.next();
      to = entries.isEmpty() ? day.getKey().endMicros() : to;
      from = day.getKey().startMicros();
      entries.add(day.getValue());
    }
    length *= 2;
    return entries.isEmpty() ? null : new Window(scope.within(new TimeRange(from, to)), entries);
  }
}
