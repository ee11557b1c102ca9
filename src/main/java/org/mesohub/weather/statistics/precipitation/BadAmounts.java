package org.mesohub.weather.statistics.precipitation;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.weather.statistics.days.Evidence;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The amounts of a station that a review has removed or replaced. A longer total may include them.
 */
public final class BadAmounts {
  private static final int ENTRY_BYTES = 100;

  /** The share of a total by which the rounding of its parts may change it. */
  private static final double ROUNDING_SHARE = 0.02;

  private final List<Column> kinds;

  /** By kind and end. Consecutive dry amounts are one entry. */
  private final Map<Integer, NavigableMap<Long, Amount>> byKind = new HashMap<>(0);

  /** By kind and end of each estimate, by how much the amount that it replaces exceeds it. */
  private final Map<Integer, NavigableMap<Long, Double>> estimates = new HashMap<>(0);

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

  /**
   * Takes the estimate of a report.
   *
   * @param excess of the replaced amount over it; a missing one counts as 0
   */
  public void addEstimate(int kind, long time, double excess) {
    estimates.computeIfAbsent(kind, absent -> new TreeMap<>()).put(time, excess);
  }

  private static boolean isDry(Amount amount) {
    return amount.millimetres() <= Amounts.TRACE;
  }

  boolean isEmpty() {
    return byKind.isEmpty() && estimates.isEmpty();
  }

  /** Whether an amount is an estimate. That of a table's day may lie in another zone. */
  boolean isEstimate(Amount amount) {
    long reach = amount.length() / 2;
    return !estimates
        .getOrDefault(amount.kind(), Collections.emptyNavigableMap())
        .subMap(amount.end() - reach, amount.end() + reach)
        .isEmpty();
  }

  /**
   * As {@link Evidence#explains}, for a total and the shorter amounts inside it. A total also has a
   * fault if it lacks rain that was estimated.
   */
  boolean explain(Amount total, List<Amount> inside) {
    return !isEstimate(total)
        && Stream.concat(byKind.keySet().stream(), estimates.keySet().stream())
            .distinct()
            .anyMatch(kind ->
                isOfGauge(kind, total)
                    && kind != total.kind()
                    && 3 * kinds.get(kind).intervalSeconds() * Micros.SECOND <= 2 * total.length()
                    && explain(kind, total, inside));
  }

  private boolean explain(int kind, Amount total, List<Amount> inside) {
    NavigableMap<Long, Amount> removed = byKind.getOrDefault(kind, Collections.emptyNavigableMap());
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
    Collection<Double> excesses =
        estimates
            .getOrDefault(kind, Collections.emptyNavigableMap())
            .subMap(total.start() + Micros.MINUTE, false, total.end() + Micros.MINUTE, true)
            .values();
    bad += excesses.stream().mapToDouble(excess -> excess).sum();
    if (!excesses.isEmpty() && total.measured() < good + Math.min(0, bad) / 2) {
      return true;
    }
    double rounding =
        Math.min(bad / 2, Math.max(Counter.JITTER, ROUNDING_SHARE * total.measured()));
    return bad > 0
        && Evidence.explains(
            good, good + bad, total.measured(), rounding, known + Evidence.EDGE >= total.length());
  }

  private boolean isOfGauge(int kind, Amount total) {
    return kinds.get(kind).sensor() == kinds.get(total.kind()).sensor();
  }

  /** Heap in use, an estimate. */
  public long bytes() {
    return isEmpty()
        ? 0
        : (long) ENTRY_BYTES
            * Stream.concat(byKind.values().stream(), estimates.values().stream())
                .mapToInt(Map::size)
                .sum();
  }
}
