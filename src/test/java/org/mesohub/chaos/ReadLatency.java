package org.mesohub.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks that reads under load are answered in time, and no slower at the end than before. */
final class ReadLatency {
  static final Duration DEADLINE = Duration.ofSeconds(2);

  /** At most one read in so many may be late. */
  private static final int LATE_ONE_IN = 1_000;

  private static final int QUARTERS = 4;
  private static final List<Integer> PERCENTILES = List.of(50, 99);

  /** A percentile may grow by this factor, plus the noise of a shared machine. */
  private static final int GROWTH_MAX = 2;

  private static final long NOISE_MILLIS = 50;

  private final int reads;
  private final long late;

  /** By the quarter of the run in which reads began: their milliseconds, ascending. */
  private final List<long[]> quarters;

  /** The final reads of all keys are left out, as they run without load. */
  ReadLatency(List<Op> history) {
    List<Op> all =
        history.stream()
            .filter(op -> op instanceof Op.Read && !op.client().equals(Load.FINAL_READER))
            .toList();
    long first = all.stream().mapToLong(Op::beginNanos).min().orElse(0);
    long span = all.stream().mapToLong(Op::beginNanos).max().orElse(0) - first + 1;
    this.reads = all.size();
    this.late = all.stream().filter(ReadLatency::isLate).count();
    this.quarters =
        IntStream.range(0, QUARTERS)
            .mapToObj(quarter ->
                all.stream()
                    .filter(read -> (read.beginNanos() - first) * QUARTERS / span == quarter)
                    .mapToLong(ReadLatency::millis)
                    .sorted()
                    .toArray())
            .toList();
  }

  private static boolean isLate(Op read) {
    return read.outcome() != Op.Outcome.OK
        || read.endNanos() - read.beginNanos() > DEADLINE.toNanos();
  }

  /** A read that failed counts as at least the deadline, however soon it failed. */
  private static long millis(Op read) {
    long millis = (read.endNanos() - read.beginNanos()) / 1_000_000;
    return isLate(read) ? Math.max(millis, DEADLINE.toMillis()) : millis;
  }

  /** The missed bounds; they apply to a run without faults. */
  List<String> violations() {
    var found = new ArrayList<String>();
    if (late * LATE_ONE_IN > reads) {
      found.add(
          "%d of %d reads failed or took over %d s; at most 1 in %d may"
              .formatted(late, reads, DEADLINE.toSeconds(), LATE_ONE_IN));
    }
    for (int percentile : PERCENTILES) {
      // The first quarter alone would hide a trend behind the warm-up of the JVMs.
      long before = Math.min(at(0, percentile), at(1, percentile));
      long after = at(QUARTERS - 1, percentile);
      if (after > GROWTH_MAX * before + NOISE_MILLIS) {
        found.add(
            "reads became slower: p%d rose from %d ms to %d ms in the last quarter"
                .formatted(percentile, before, after));
      }
    }
    return found;
  }

  /** The deadline for a quarter in which no read began. */
  private long at(int quarter, int percentile) {
    long[] millis = quarters.get(quarter);
    return millis.length == 0
        ? DEADLINE.toMillis()
        : millis[(int) Math.ceil(millis.length * (percentile / 100.0)) - 1];
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d reads under load, %d failed or late; p50/p99 by quarter: %s ms",
        reads,
        late,
        IntStream.range(0, QUARTERS)
            .mapToObj(q -> quarters.get(q).length == 0 ? "-" : at(q, 50) + "/" + at(q, 99))
            .collect(Collectors.joining(", ")));
  }
}
