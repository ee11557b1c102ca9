package org.mesohub.weather.statistics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Periods;

/** Averages each statistic of a recurring period over the years, and finds its records. */
final class Normals {
  private static final List<Statistic> EXTREMES =
      Stream.of(Measure.MIN, Measure.MIN_TIME, Measure.MAX, Measure.MAX_TIME, Measure.SUM)
          .map(Statistic::of)
          .toList();
  private static final List<Statistic> RECORDS =
      List.of(
          new Statistic("record_min", Measure.MIN, 0),
          new Statistic("record_min_time", Measure.MIN_TIME, 0),
          new Statistic("record_max", Measure.MAX, 0),
          new Statistic("record_max_time", Measure.MAX_TIME, 0),
          new Statistic("years", Measure.COUNT, 0));

  static final Comparator<String> LABEL_ORDER =
      Comparator.<String>comparingInt(Periods.SEASONS::indexOf)
          .thenComparing(Comparator.naturalOrder());

  private final StatisticsRow first;
  private final int width;
  private final double[] sums;
  private final int[] counts;
  private final Set<String> bases = new TreeSet<>();
  private String lastBasis = "";
  private double min = Double.NaN;
  private double minTime = Double.NaN;
  private double max = Double.NaN;
  private double maxTime = Double.NaN;
  private double coverage;
  private int years;
  private int periods;
  private long end;

  private Normals(StatisticsRow first) {
    this.first = first;
    this.width = first.values().length - EXTREMES.size();
    this.sums = new double[width];
    this.counts = new int[width];
  }

  static List<Statistic> inputs(List<Statistic> requested) {
    return Stream.concat(requested.stream(), EXTREMES.stream()).toList();
  }

  static List<Statistic> columns(List<Statistic> requested) {
    return Stream.concat(requested.stream(), RECORDS.stream()).toList();
  }

  /**
   * @param rows all periods of one series, empty ones too, with the values of {@link #inputs}
   */
  static List<StatisticsRow> of(Supplier<@Nullable SeriesResults> rows, double minCoverage) {
    var byLabel = new HashMap<String, Normals>();
    for (SeriesResults part; (part = rows.get()) != null; ) {
      PeriodResults periods = part.periods();
      var values = new double[periods.width()];
      for (int row = part.from(); row < part.to(); row++) {
        String label = Periods.withoutYear(periods.label(row));
        Normals own = byLabel.get(label);
        if (own == null) {
          own = new Normals(part.row(row));
          byLabel.put(label, own);
        }
        own.add(periods, row, periods.values(row, values), minCoverage);
      }
    }
    return byLabel.entrySet().stream()
        .filter(entry -> hasExtreme(entry.getValue().min, entry.getValue().max))
        .sorted(Map.Entry.comparingByKey(LABEL_ORDER))
        .map(entry -> entry.getValue().row(entry.getKey()))
        .toList();
  }

  private void add(PeriodResults part, int row, double[] values, double minCoverage) {
    periods++;
    end = part.to(row);
    double total = values[width + 4];
    boolean complete = part.coverage(row) >= minCoverage;
    if (Double.isNaN(total)
        ? hasExtreme(values[width], values[width + 2])
        : !Double.isNaN(values[width])) {
      records(values[width], values[width + 1], values[width + 2], values[width + 3]);
    } else if (!Double.isNaN(total)) {
      // An incomplete total can be the greatest, but not the least.
      double start = (double) part.from(row);
      records(complete ? total : Double.NaN, start, total, start);
    } else {
      return;
    }
    if (!part.basis(row).equals(lastBasis)) {
      lastBasis = part.basis(row);
      bases.addAll(List.of(lastBasis.split(" ", -1)));
    }
    if (complete) {
      years++;
      coverage += part.coverage(row);
      for (int i = 0; i < width; i++) {
        if (!Double.isNaN(values[i])) {
          sums[i] += values[i];
          counts[i]++;
        }
      }
    }
  }

  private static boolean hasExtreme(double low, double high) {
    return !Double.isNaN(low) || !Double.isNaN(high);
  }

  private void records(double low, double lowTime, double high, double highTime) {
    if (low < min || (Double.isNaN(min) && !Double.isNaN(low))) {
      min = low;
      minTime = lowTime;
    }
    if (high > max || Double.isNaN(max)) {
      max = high;
      maxTime = highTime;
    }
  }

  private StatisticsRow row(String label) {
    var values = new double[width + RECORDS.size()];
    for (int i = 0; i < width; i++) {
      values[i] = Digits.round(sums[i] / counts[i]);
    }
    System.arraycopy(
        new double[] {min, minTime, max, maxTime, years}, 0, values, width, RECORDS.size());
    String basis =
        bases.stream()
            .filter(word -> !BasisWords.OF_CHANGES.contains(word))
            .collect(Collectors.joining(" "))
            .strip();
    return new StatisticsRow(
        first.station(),
        label,
        first.zone(),
        new TimeRange(first.range().fromMicros(), end),
        first.variable(),
        first.unit(),
        values,
        Digits.share(coverage / periods),
        BasisWords.withChanges(basis, bases::contains));
  }
}
