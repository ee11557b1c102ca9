package org.mesohub.chaos;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A fault that happened.
 *
 * @param overNanos when its cause was gone
 * @param wellNanos when all nodes worked again; -1 when they did not
 */
record Fault(
    Scenario scenario,
    List<String> told,
    long beginNanos,
    long overNanos,
    long wellNanos,
    long termBefore,
    long termAfter) {

  /** From a kill of the leader to the next put: at the median, and 99 times of 100. */
  private static final long FAILOVER_P50_MILLIS_MAX = 700;

  private static final long FAILOVER_P99_MILLIS_MAX = 1_500;

  /** Fewer kills tell nothing of those. */
  private static final int FAILOVERS_MIN = 5;

  String text() {
    return String.format(
        Locale.ROOT,
        "%s %s: took %.1f s, well %s, terms +%d",
        scenario,
        told,
        (overNanos - beginNanos) / 1e9,
        wellNanos < 0
            ? "NEVER"
            : String.format(Locale.ROOT, "%.1f s later", (wellNanos - overNanos) / 1e9),
        termAfter - termBefore);
  }

  static String table(List<Fault> faults) {
    return faults.stream()
        .map(f -> f.scenario + "\t" + f.beginNanos + "\t" + f.overNanos + "\t" + f.wellNanos)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /**
   * Per scenario: how long after its begin the next put succeeded that was sent after it, the
   * longest time without any acknowledgement until its cause was gone, and how long after that all
   * was well.
   */
  static String report(List<Fault> faults, List<Op> history) {
    List<Op.Put> acknowledged = acknowledged(history);
    Map<Scenario, List<Double>> gaps = new EnumMap<>(Scenario.class);
    Map<Scenario, List<Double>> pauses = new EnumMap<>(Scenario.class);
    Map<Scenario, List<Double>> recoveries = new EnumMap<>(Scenario.class);
    long[] ends = ends(acknowledged);
    for (Fault fault : faults) {
      long next = fault.nextNanos(acknowledged);
      gaps.computeIfAbsent(fault.scenario, s -> new ArrayList<>())
          .add((next - fault.beginNanos) / 1e9);
      pauses
          .computeIfAbsent(fault.scenario, s -> new ArrayList<>())
          .add(fault.pauseNanos(ends, next) / 1e9);
      recoveries
          .computeIfAbsent(fault.scenario, s -> new ArrayList<>())
          .add(fault.wellNanos < 0 ? Double.NaN : (fault.wellNanos - fault.overNanos) / 1e9);
    }
    var text = new StringBuilder();
    text.append(
        "seconds from the begin of the fault to the next put that was sent later and acknowledged;"
            + " the longest time without an acknowledgement; from its end until all was well\n");
    text.append(row("fault", "times", "p50", "p99", "max", "pause p50", "max", "well p50", "max"));
    gaps.forEach((scenario, seconds) ->
        text.append(
            row(
                scenario.name(),
                seconds.size(),
                at(seconds, 0.5),
                at(seconds, 0.99),
                at(seconds, 1),
                at(pauses.get(scenario), 0.5),
                at(pauses.get(scenario), 1),
                at(recoveries.get(scenario), 0.5),
                at(recoveries.get(scenario), 1))));
    return text.toString();
  }

  /** What lasted longer than it may, a line each. */
  static List<String> tooLong(List<Fault> faults, List<Op> history, Processors processors) {
    List<Op.Put> acknowledged = acknowledged(history);
    long[] ends = ends(acknowledged);
    var text = new ArrayList<String>();
    for (Fault fault : faults) {
      long next = fault.nextNanos(acknowledged);
      long pause = fault.pauseNanos(ends, next) / 1_000_000;
      if (pause > fault.scenario.pauseMillisMax()) {
        int after = afterLongestPause(ends, fault.beginNanos, Math.max(fault.overNanos, next));
        text.add(
            "%s %s: no put was acknowledged for %d ms, at most %d are allowed"
                    .formatted(fault.scenario, fault.told, pause, fault.scenario.pauseMillisMax())
                + (after == 0 ? "" : processors.between(ends[after - 1], ends[after])));
      }
      long well = (fault.wellNanos - fault.overNanos) / 1_000_000;
      if (well > fault.scenario.wellMillisMax()) {
        text.add(
            "%s %s: well only %d ms after its end, at most %d are allowed"
                .formatted(fault.scenario, fault.told, well, fault.scenario.wellMillisMax()));
      }
    }
    return text;
  }

  /** A line when others took too long to take over from leaders that were killed; else none. */
  static List<String> slowFailovers(List<Fault> faults, List<Op> history) {
    List<Op.Put> acknowledged = acknowledged(history);
    List<Double> millis =
        faults.stream()
            .filter(fault -> fault.scenario == Scenario.KILL_LEADER)
            .map(fault -> (fault.nextNanos(acknowledged) - fault.beginNanos) / 1e6)
            .toList();
    if (millis.size() < FAILOVERS_MIN) {
      return List.of();
    }
    long p50 = (long) quantile(millis, 0.5);
    long p99 = (long) quantile(millis, 0.99);
    return p50 <= FAILOVER_P50_MILLIS_MAX && p99 <= FAILOVER_P99_MILLIS_MAX
        ? List.of()
        : List.of(
            "after %d kills of the leader the next put took %d ms at p50 and %d at p99, at most %d and %d are allowed"
                .formatted(
                    millis.size(), p50, p99, FAILOVER_P50_MILLIS_MAX, FAILOVER_P99_MILLIS_MAX));
  }

  private static List<Op.Put> acknowledged(List<Op> history) {
    return history.stream()
        .filter(op -> op instanceof Op.Put && op.outcome() == Op.Outcome.OK)
        .map(op -> (Op.Put) op)
        .toList();
  }

  /** When puts were acknowledged, ascending. */
  private static long[] ends(List<Op.Put> acknowledged) {
    return acknowledged.stream().mapToLong(Op.Put::endNanos).sorted().toArray();
  }

  /** When the first put was acknowledged that was sent after the fault struck. */
  private long nextNanos(List<Op.Put> acknowledged) {
    return acknowledged.stream()
        .filter(put -> put.lastBeginNanos() > beginNanos)
        .mapToLong(Op.Put::endNanos)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private long pauseNanos(long[] ends, long next) {
    return next == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : longestPause(ends, beginNanos, Math.max(overNanos, next));
  }

  /**
   * Longest time between two acknowledgements, of which one at least lies in a span of time.
   *
   * @param ends when puts were acknowledged, ascending
   */
  static long longestPause(long[] ends, long from, long to) {
    int after = afterLongestPause(ends, from, to);
    return after == 0 ? 0 : ends[after] - ends[after - 1];
  }

  /** Index of the acknowledgement that ended it; 0 when there is none. */
  private static int afterLongestPause(long[] ends, long from, long to) {
    long longest = 0;
    int after = 0;
    for (int i = 1; i < ends.length; i++) {
      if (ends[i] >= from && ends[i - 1] <= to && ends[i] - ends[i - 1] > longest) {
        longest = ends[i] - ends[i - 1];
        after = i;
      }
    }
    return after;
  }

  private static String row(Object... cells) {
    return String.format(Locale.ROOT, "%-20s %6s %8s %8s %8s %10s %8s %10s %8s%n", cells);
  }

  private static String at(List<Double> values, double quantile) {
    return String.format(Locale.ROOT, "%.2f", quantile(values, quantile));
  }

  private static double quantile(List<Double> values, double quantile) {
    List<Double> sorted = values.stream().sorted().toList();
    int index = (int) Math.ceil(quantile * sorted.size()) - 1;
    return sorted.get(Math.max(0, index));
  }
}
