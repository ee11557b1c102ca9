package org.mesohub.cli.bench;

import java.util.Locale;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;
import org.mesohub.cli.terminal.TextTable;

/** Two runs side by side. */
final class LatencyTable {
  private static final double[] PERCENTILES = {50, 90, 99, 99.9};
  private static final double NANOS_PER_MILLI = 1e6;

  private LatencyTable() {}

  /** Milliseconds before and after, and their ratio, of each series that both have. */
  static String compare(SortedMap<String, Histogram> before, SortedMap<String, Histogram> after) {
    var table = new TextTable(true);
    table.row("ms before → after", "count", "p50", "p90", "p99", "p99.9");
    before.forEach((series, earlier) -> {
      Histogram later = after.get(series);
      if (later == null) {
        return;
      }
      var cells = new String[2 + PERCENTILES.length];
      cells[0] = series;
      cells[1] = earlier.getTotalCount() + " → " + later.getTotalCount();
      for (int i = 0; i < PERCENTILES.length; i++) {
        double one = earlier.getValueAtPercentile(PERCENTILES[i]) / NANOS_PER_MILLI;
        double other = later.getValueAtPercentile(PERCENTILES[i]) / NANOS_PER_MILLI;
        cells[2 + i] =
            String.format(
                Locale.ROOT, "%.2f → %.2f (× %.2f)", one, other, other / Math.max(1e-6, one));
      }
      table.row(cells);
    });
    return table.render();
  }
}
