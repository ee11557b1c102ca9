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
  }

  /** Makes sum and mean exact; to be called for all values or for none. */
  void addToSum(ColumnVector.Decimals cells, int from, int to) {
    if (needsSum) {
      exact.add(0, cells.states(), cells.unscaled(), from, to);
    }
  }

  /** Whether {@link #add(Samples)} reads the values, and not only their number. */
  boolean needsValues() {
    return needsMoments || percentiles != null;
  }

  /** Adds values that are also {@link #addToSum added to the sum}, but not to the extremes. */
  void add(Samples samples) {
    if (needsMoments) {
      addMoments(samples.amounts, samples.size);
    }
    for (int i = 0; percentiles != null && i < samples.size; i++) {
      percentiles.add(samples.values[i]);
    }
    count += samples.size;
  }

  private void addMoments(double[] amounts, int size) {
    double first = count == 0 ? amounts[0] : origin;
    double sum = deviations;
    double sumOfSquares = squares;
    for (int i = 0; i < size; i++) {
      double deviation = amounts[i] - first;
      sum += deviation;
      sumOfSquares += deviation * deviation;
    }
    origin = first;
    deviations = sum;
    squares = sumOfSquares;
  }

  void add(long time, double value) {
    double amount = measured(value);
    if (count++ == 0) {
      origin = amount;
    }
    addExtremes(time, value, time, value);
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
  void addExtremes(long lowTime, double low, long highTime, double high) {
    if (low < min || Double.isNaN(min)) {
      min = low;
      minTime = lowTime;
    }
    if (high > max || Double.isNaN(max)) {
      max = high;
      maxTime = highTime;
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
