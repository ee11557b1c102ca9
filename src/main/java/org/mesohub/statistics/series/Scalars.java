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
  private @Nullable Percentiles percentiles;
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
  }

  /** Makes sum and mean exact; to be called for all values or for none. */
  void addToSum(ColumnVector.Decimals cells, int from, int to) {
    exact.add(0, cells.states(), cells.unscaled(), from, to);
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
    percentiles = percentiles == null ? null : new Percentiles();
  }

  long bytes() {
    return percentiles == null ? 0 : percentiles.bytes();
  }
}
