package org.mesohub.cli.bench;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.mesohub.cli.terminal.TextTable;

/** What a load test measured. Not thread-safe. */
final class BenchStats {
  /** Two digits more than anybody reads. */
  private static final int DIGITS = 3;

  private static final double BYTES_PER_MB = 1e6;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double[] PERCENTILES = {50, 90, 95, 99, 99.9, 100};

  private final SortedMap<String, Histogram> latencies = new TreeMap<>();
  private final Map<String, Long> failures = new TreeMap<>();
  private long succeeded;
  private long failed;
  private long reads;
  private long emptyReads;
  private long rowsRead;
  private long rowsPut;
  private long bytesRead;
  private long bytesPut;

  /**
   * A request that succeeded.
   *
   * @param latencyNanos from when it was due
   * @param moved rows, or bytes of an object
   */
  void success(BenchMix.Op op, long latencyNanos, long moved) {
    succeeded++;
    if (BenchMix.ROW_READS.contains(op)) {
      reads++;
      emptyReads += moved == 0 ? 1 : 0;
    }
    switch (op) {
      case put -> rowsPut += moved;
      case upload -> bytesPut += moved;
      case download -> bytesRead += moved;
      default -> rowsRead += moved;
    }
    for (String series : new String[] {op.name(), "all"}) {
      latencies
          .computeIfAbsent(series, s -> new Histogram(DIGITS))
          .recordValue(Math.max(0, latencyNanos));
    }
  }

  /** A request that failed; its latency is not mixed with those of the others. */
  void failure(BenchMix.Op op, String status) {
    failed++;
    failures.merge(op + " " + status, 1L, Long::sum);
  }

  /** An empty result is faster than a real one, so the share of them is reported. */
  Optional<String> emptyReadsWarning() {
    return emptyReads == 0
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "warning: %,d of %,d reads (%.1f %%) returned no rows, and their latencies are included",
                emptyReads,
                reads,
                100.0 * emptyReads / reads));
  }

  long succeeded() {
    return succeeded;
  }

  long failed() {
    return failed;
  }

  /**
   * The result for people.
   *
   * @param seconds time from the first request that counted to the end of the last
   */
  String report(double seconds, long late) {
    var out = new StringBuilder();
    line(
        out,
        "%,d done in %.1f s: %.1f/s, %,.0f rows/s put, %,.0f rows/s read",
        succeeded,
        seconds,
        succeeded / seconds,
        rowsPut / seconds,
        rowsRead / seconds);
    if (bytesPut + bytesRead > 0) {
      line(
          out,
          "objects: %,.1f MB/s put, %,.1f MB/s read",
          bytesPut / seconds / BYTES_PER_MB,
          bytesRead / seconds / BYTES_PER_MB);
    }
    line(
        out,
        "%,d failed, %,d waited for a slot (raise --max-in-flight, or the node is too slow)",
        failed,
        late);
    failures.forEach((what, times) -> line(out, "  %,d x %s", times, what));
    var table = new TextTable(true);
    table.row("ms from due to done", "count", "p50", "p90", "p95", "p99", "p99.9", "max");
    latencies.forEach((series, histogram) -> {
      var cells = new String[2 + PERCENTILES.length];
      cells[0] = series;
      cells[1] = Long.toString(histogram.getTotalCount());
      for (int i = 0; i < PERCENTILES.length; i++) {
        double millis = histogram.getValueAtPercentile(PERCENTILES[i]) / NANOS_PER_MILLI;
        cells[2 + i] = String.format(Locale.ROOT, "%.2f", millis);
      }
      table.row(cells);
    });
    return out.append(table.render()).toString();
  }

  static void line(StringBuilder out, String format, Object... values) {
    out.append(String.format(Locale.ROOT, format, values)).append('\n');
  }

  /** Latencies by kind of request, and of all, in nanoseconds. */
  SortedMap<String, Histogram> latencies() {
    return latencies;
  }
}
