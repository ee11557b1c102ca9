package org.mesohub.statistics.series;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.query.aggregate.Percentiles;
import org.mesohub.query.aggregate.Sums;
import org.mesohub.statistics.Measure;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsRequest;

/** The extremes, moments and percentiles of one period. */
final class Scalars {
  private final Units.Conversion conversion;
  private final @Nullable Trace storedTrace;
  private final @Nullable Trace shownTrace;
  private final Sums exact;
  private final @Nullable Percentiles percentiles;
  private final boolean needsSum;
  private final boolean needsMoments;
  private final boolean needsTimes;
  private long count;
  private double min = Double.NaN;
  private double max = Double.NaN;
  private long minTime;
  private long maxTime;

  /** Moments are taken about the first value, which avoids cancellation. */
  private double origin;

  private double deviations;
  private double squares;

  Scalars(StatisticsRequest request, String variable, String storedUnit, String unit) {
    this.conversion = Units.conversion(storedUnit, unit);
    this.storedTrace = Trace.of(variable, storedUnit);
    this.shownTrace = Trace.of(variable, unit);
    this.exact = Sums.of(Column.decimal(variable, 0, storedUnit), 0);
    this.percentiles = request.has(one -> one == Measure.PERCENTILE) ? new Percentiles() : null;
    this.needsSum = request.computes(one -> one == Measure.MEAN || one == Measure.SUM);
    this.needsMoments = request.has(one -> one == Measure.STD);
    this.needsTimes = request.computes(one -> one == Measure.MIN_TIME || one == Measure.MAX_TIME);
  }

  /** Makes sum and mean exact; to be called for all values or for none. */
  void addToSum(ColumnVector.Decimals cells, int from, int to) {
    if (needsSum) {
      exact.add(0, cells.states(), cells.unscaled(), from, to);
    }
  }

  /** Whether {@link #add(Samples)} needs {@link Samples#values}. */
  boolean needsValues() {
    return needsMoments || percentiles != null;
  }

  /** Adds at least one value to all statistics but the extremes. */
  void add(Samples samples) {
    if (needsSum) {
      exact.add(0, samples.states, samples.digits, samples.from, samples.to);
    }
    if (needsMoments) {
      addMoments(samples.values, samples.from, samples.to);
    }
    for (int i = samples.from; percentiles != null && i < samples.to; i++) {
      percentiles.add(samples.values[i]);
    }
    count += samples.to - samples.from;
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
      minTime = needsTimes ? samples.minTime(first) : 0;
    }
    if (samples.max > max || Double.isNaN(max)) {
      max = samples.max;
      maxTime = needsTimes ? samples.maxTime(first) : 0;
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
    return storedTrace != null;
  }

  /** A stored value, with a trace as zero. */
  double measured(double value) {
    return isTrace(value) ? 0 : value;
  }

  private boolean isTrace(double value) {
    return storedTrace != null && storedTrace.matches(value);
  }

  private double shown(double value) {
    return shownTrace != null && isTrace(value)
        ? shownTrace.code().toDouble()
        : conversion.apply(value);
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
      case MEAN -> isTrace(sum()) ? shown(sum()) : conversion.apply(sum() / count);
      case STD -> conversion.apply(Math.sqrt(variance())) - conversion.apply(0);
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
