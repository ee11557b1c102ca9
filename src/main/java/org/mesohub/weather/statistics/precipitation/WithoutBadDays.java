package org.mesohub.weather.statistics.precipitation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.storage.scan.GaugeRules;

/**
 * Leaves out the merged amounts of days that are flagged as bad. Supplies the others in time order,
 * then null.
 */
final class WithoutBadDays implements Supplier<@Nullable Amount> {
  private final Supplier<@Nullable Amount> amounts;
  private final List<Column> kinds;
  private final Map<Integer, GaugeRules> byKind;

  /** What is left of an estimated share after the bound of a flagged day. */
  private @Nullable Amount rest;

  private WithoutBadDays(
      Supplier<@Nullable Amount> amounts, List<Column> kinds, Map<Integer, GaugeRules> byKind) {
    this.amounts = amounts;
    this.kinds = kinds;
    this.byKind = byKind;
  }

  static Supplier<@Nullable Amount> of(
      Supplier<@Nullable Amount> merged, List<Column> kinds, List<Reconciliation.Layer> layers) {
    var byKind = new HashMap<Integer, GaugeRules>();
    layers.stream()
        .filter(layer -> !layer.rules().isEmpty())
        .forEach(layer -> byKind.put(layer.kind(), layer.rules()));
    return byKind.isEmpty() ? merged : new WithoutBadDays(merged, kinds, byKind);
  }

  @Override
  public @Nullable Amount get() {
    while (true) {
      Amount next = rest == null ? amounts.get() : rest;
      rest = null;
      GaugeRules rules = next == null ? null : byKind.get(next.kind());
      // The rows of bad days have no reports of a whole day, but others may reach into them.
      if (next == null
          || rules == null
          || (next.spread() == null && IntervalExtremes.coversDay(kinds.get(next.kind())))) {
        return next;
      }
      long bound =
          next.spread() == null ? Long.MAX_VALUE : rules.dayBoundAfter(next.start() + Amount.EDGE);
      if (bound < next.end() - Amount.EDGE) {
        rest = next.part(bound, next.end());
        next = next.part(next.start(), bound);
      }
      long instant = next.instant(kinds);
      if (!rules.hasBadDay(instant, instant)) {
        return next;
      }
    }
  }
}
