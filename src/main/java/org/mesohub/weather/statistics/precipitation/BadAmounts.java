package org.mesohub.weather.statistics.precipitation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;

/** The amounts of a station that a review has removed. A longer total may include them. */
public final class BadAmounts {
  private static final int ENTRY_BYTES = 100;

  /** The share of a total by which the rounding of its parts may change it. */
  private static final double ROUNDING_SHARE = 0.02;

  private final List<Column> kinds;

  /** By kind and end. Consecutive dry amounts are one entry. */
  private final Map<Integer, NavigableMap<Long, Amount>> byKind = new HashMap<>(0);

  /**
   * @param kinds {@link Reports#kinds}
   */
  public BadAmounts(List<Column> kinds) {
    this.kinds = kinds;
  }

  /**
   * Takes a report that is no counter's. Those of a kind must come in time order.
   *
   * @param millimetres NaN if it is not known, so that it explains any excess
   */
  public void add(int kind, long time, double millimetres) {
    NavigableMap<Long, Amount> own = byKind.computeIfAbsent(kind, absent -> new TreeMap<>());
    var amount =
        new Amount(
            time - kinds.get(kind).intervalSeconds() * Micros.SECOND,
            time,
            millimetres,
            kind,
            null);
    Amount last = own.isEmpty() ? null : own.lastEntry().getValue();
    if (last != null && last.end() >= amount.start() && isDry(last) && isDry(amount)) {
      own.remove(last.end());
      amount = new Amount(last.start(), time, 0, kind, null);
    } else if (last != null && last.end() > amount.start() + amount.length() / 4) {
      own.remove(last.end()); // the report repeats it
    }
    own.put(time, amount);
  }

  private static boolean isDry(Amount amount) {
    return amount.millimetres() <= Amounts.TRACE;
  }

  boolean isEmpty() {
    return byKind.isEmpty();
  }

  /** As {@link Evidence#explains}, for a total and the shorter amounts inside it. */
  boolean explain(Amount total, List<Amount> inside) {
    for (Map.Entry<Integer, NavigableMap<Long, Amount>> entry : byKind.entrySet()) {
      Column kind = kinds.get(entry.getKey());
      if (isOfGauge(entry.getKey(), total)
          && entry.getKey() != total.kind()
          && 3 * kind.intervalSeconds() * Micros.SECOND <= 2 * total.length()
          && explain(entry.getValue(), total, inside)) {
        return true;
      }
    }
    return false;
  }

  private boolean explain(NavigableMap<Long, Amount> removed, Amount total, List<Amount> inside) {
    double good = 0;
    long known = 0;
    for (Amount one : inside) {
      good += isOfGauge(one.kind(), total) ? one.measured() : 0;
      known += isOfGauge(one.kind(), total) ? one.length() : 0;
    }
    double bad = 0;
    for (Amount one : removed.tailMap(total.start() + Micros.MINUTE, false).values()) {
      if (one.start() >= total.end()) {
        break;
      }
      bad += one.end() <= total.end() + Evidence.EDGE && !isDry(one) ? one.millimetres() : 0;
      known += Math.min(one.end(), total.end()) - Math.max(one.start(), total.start());
    }
    bad = Double.isNaN(bad) ? Math.max(0, total.measured() - good) : bad;
    double rounding =
        Math.min(bad / 2, Math.max(Counter.JITTER, ROUNDING_SHARE * total.measured()));
    return Evidence.explains(
        good, good + bad, total.measured(), rounding, known + Evidence.EDGE >= total.length());
  }

  private boolean isOfGauge(int kind, Amount total) {
    return kinds.get(kind).sensor() == kinds.get(total.kind()).sensor();
  }

  /** Heap in use, an estimate. */
  public long bytes() {
    return byKind.isEmpty()
        ? 0
        : (long) ENTRY_BYTES * byKind.values().stream().mapToInt(Map::size).sum();
  }
}
