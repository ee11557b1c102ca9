package org.mesohub.weather.statistics.series;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.storage.scan.aggregate.Percentiles;
import org.mesohub.storage.scan.aggregate.Sums;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;

/** The extremes, moments and percentiles of one period. */
final class Scalars {
  /** The most finished days whose sums are added at once. */
  private static final int ROWS_MAX = 1_024;

  private final ValuePlan plan;
  private final Sums exact;
  private final @Nullable Percentiles percentiles;
  private long count;
  private double min = Double.NaN;
  private double max = Double.NaN;
  private long minTime;
  private long maxTime;

  /** Moments are taken about the first value, which avoids cancellation. */
  private double origin;

  private double deviations;
  private double squares;

  Scalars(ValuePlan plan) {
    this.plan = plan;
    this.exact = Sums.of(plan.storedTrace == null ? null : plan.column, 1);
    this.percentiles = plan.needsPercentiles ? new Percentiles() : null;
  }

  /** Makes sum and mean exact; to be called for all values or for none. */
  void addToSum(ColumnVector.Decimals cells, int from, int to) {
    if (plan.needsSum) {
      exact.add(0, cells.states(), cells.unscaled(), from, to);
    }
  }

  /** Whether {@link #add(Samples)} needs {@link Samples#values}. */
  boolean needsValues() {
    return plan.needsMoments || percentiles != null;
  }

  /** Adds at least one value to all statistics but the extremes. */
  void add(Samples samples) {
    if (plan.needsSum) {
      exact.add(0, samples.states, samples.digits, samples.from, samples.to);
    }
    if (plan.needsMoments) {
      addMoments(samples.values, samples.from, samples.to);
    }
    for (int i = samples.from; percentiles != null && i < samples.to; i++) {
      percentiles.add(samples.values[i]);
    }
    count += samples.to - samples.from;
  }

  /** Adds the rows {@code from} to {@code to - 1} of finished days. */
  void add(DayTable days, int from, int to) {
    long[] scales = days.get(DayColumn.SCALE);
    for (int row = from, end; row < to; row = end) {
      end = row + 1;
      while (end < to && scales[end] == scales[row] && isSmall(days, row, end)) {
        end++;
      }
      long values = total(days.get(DayColumn.COUNT), row, end);
      count += values;
      if (plan.needsSum) {
        exact.merge(0, values, total(days.get(DayColumn.SUM), row, end), (int) scales[row], null);
      }
      if (plan.needsExtremes) {
        addExtremes(days, row, end, (byte) scales[row]);
      }
    }
  }

  /** Whether the sums of the rows up to one can be added as longs. */
  private boolean isSmall(DayTable days, int first, int row) {
    if (!plan.needsSum) {
      return true;
    }
    long[] sums = days.get(DayColumn.SUM);
    return row - first < ROWS_MAX
        && Math.abs(sums[first]) + Math.abs(sums[row]) < Long.MAX_VALUE / ROWS_MAX;
  }

  private static long total(long[] cells, int from, int to) {
    long total = 0;
    for (int row = from; row < to; row++) {
      total += cells[row];
    }
    return total;
  }

  private void addExtremes(DayTable days, int from, int to, byte scale) {
    long[] lows = days.get(DayColumn.LOW);
    long[] highs = days.get(DayColumn.HIGH);
    int lowest = from;
    int highest = from;
    for (int row = from + 1; row < to; row++) {
      lowest = lows[row] < lows[lowest] ? row : lowest;
      highest = highs[row] > highs[highest] ? row : highest;
    }
    addExtremes(
        time(days, DayColumn.LOW_TIME, lowest), Samples.toDouble(lows[lowest], scale), Double.NaN);
    addExtremes(
        time(days, DayColumn.HIGH_TIME, highest),
        Double.NaN,
        Samples.toDouble(highs[highest], scale));
  }

  private long time(DayTable days, DayColumn column, int row) {
    return plan.needsExtremeTimes ? days.get(DayColumn.INSTANT)[row] + days.get(column)[row] : 0;
  }

  private void addMoments(double[] values, int from, int to) {
    double first = count == 0 ? measured(values[from]) : origin;
    double sum = deviations;
    double sumOfSquares = squares;
    for (int i = from; i < to; i++) {
      double deviation = measured(values[i]) - first;
      sum += deviation;
      sumOfSquares += deviation * deviation;
    }
    origin = first;
    deviations = sum;
    squares = sumOfSquares;
  }

  /** Adds the extremes that were found from a position on. */
  void addExtremes(Samples samples, int first) {
    if (samples.min < min || Double.isNaN(min)) {
      min = samples.min;
      minTime = plan.needsExtremeTimes ? samples.minTime(first) : 0;
    }
    if (samples.max > max || Double.isNaN(max)) {
      max = samples.max;
      maxTime = plan.needsExtremeTimes ? samples.maxTime(first) : 0;
    }
  }

  void add(long time, double value) {
    double amount = measured(value);
    if (count++ == 0) {
      origin = amount;
    }
    addExtremes(time, value, value);
    deviations += amount - origin;
    squares += (amount - origin) * (amount - origin);
    if (percentiles != null) {
      percentiles.add(value);
    }
  }

  boolean hasTraces() {
    return plan.storedTrace != null;
  }

  /** A stored value, with a trace as zero. */
  double measured(double value) {
    return isTrace(value) ? 0 : value;
  }

  private boolean isTrace(double value) {
    return plan.storedTrace != null && plan.storedTrace.matches(value);
  }

  private double shown(double value) {
    return plan.shownTrace != null && isTrace(value)
        ? plan.shownTrace.code().toDouble()
        : plan.conversion.apply(value);
  }

  /** Candidates for the extremes alone; either may be NaN. */
  void addExtremes(long time, double low, double high) {
    if (low < min || Double.isNaN(min)) {
      min = low;
      minTime = time;
    }
    if (high > max || Double.isNaN(max)) {
      max = high;
      maxTime = time;
    }
  }

  /** Replaces the extremes of the values that were added. */
  void setExtremes(long lowTime, double low, long highTime, double high) {
    min = low;
    minTime = lowTime;
    max = high;
    maxTime = highTime;
  }

  double value(Statistic statistic) {
    return switch (statistic.measure()) {
      case MIN -> shown(min);
      case MAX -> shown(max);
      case MIN_TIME -> Double.isNaN(min) ? Double.NaN : (double) minTime;
      case MAX_TIME -> Double.isNaN(max) ? Double.NaN : (double) maxTime;
      case SUM -> shown(sum());
      case MEAN -> isTrace(sum()) ? shown(sum()) : plan.conversion.apply(sum() / count);
      case STD -> plan.conversion.apply(Math.sqrt(variance())) - plan.conversion.apply(0);
      case PERCENTILE -> shown(Objects.requireNonNull(percentiles).at(statistic.argument()));
      default -> throw new IllegalArgumentException(statistic.name());
    };
  }

  private double sum() {
    if (exact.count(0) == 0) {
      return origin * count + deviations;
    }
    return exact.carried(0) == null
        ? Decimal.toDouble(exact.unscaled(0), exact.scale(0))
        : exact.sum(0).doubleValue();
  }

  /** Of a sample; NaN for one value. */
  private double variance() {
    return Math.max(0, squares - deviations * deviations / count) / (count - 1);
  }

  void clear() {
    count = 0;
    min = Double.NaN;
    max = Double.NaN;
    deviations = 0;
    squares = 0;
    exact.clear();
    if (percentiles != null) {
      percentiles.clear();
    }
  }

  long bytes() {
    return percentiles == null ? 0 : percentiles.bytes();
  }
}
