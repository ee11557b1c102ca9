package org.mesohub.statistics.index;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.mesohub.statistics.series.Digits;

/** The values and the normals of one index at one station, in the unit of the result. */
final class IndexSeries {
  /** A leap year, which has all calendar days. */
  static final int ANY_YEAR = 2000;

  private final Index index;
  private final IndexRequest request;
  private final Operation operation;
  private final Operation.Input input;

  /** By their dates in {@link #ANY_YEAR}. */
  private final Map<Span, Double> normals = new HashMap<>();

  IndexSeries(Index index, StationDays days, boolean isSouthern) {
    this.index = index;
    this.request = days.request;
    this.operation = index.operation();
    Element element = index.element();
    Daily hits = Criterion.hits(index.criterion(), element, days, operation == Operation.PERCENT);
    this.input = new Operation.Input(index, element.of(days), hits, request.isYearly, isSouthern);
  }

  Daily element() {
    return input.values();
  }

  /** The days that its value of a period is made of. */
  Span days(Span period) {
    return operation.days(input, period);
  }

  /** NaN if too many days are missing. */
  double value(Span period) {
    return shown(metric(period));
  }

  private double metric(Span period) {
    Span days = days(period);
    return request.missingDays.allow(input.hits(), days)
        ? operation.apply(input, days)
        : Double.NaN;
  }

  private double shown(double value) {
    boolean converts = request.isEnglish && operation.result == Operation.Result.VALUE;
    return converts ? Element.converted(index.element().toEnglish(value)) : Digits.round(value);
  }

  /**
   * By WMO-No. 1203, totals, counts and means come from the normals of their months. Any other
   * index is averaged over the years, and so has no normal for more than one.
   */
  double normal(Span period) {
    boolean isMean = operation == Operation.MEAN && index.criterion() == null;
    if (!isMean && operation != Operation.SUM && operation != Operation.COUNT) {
      return period.length() > 366 ? Double.NaN : shown(ofYears(period));
    }
    double sum = 0;
    double weights = 0;
    for (Span month : period.byMonth()) {
      double weight = isMean ? (double) month.length() / month.first().lengthOfMonth() : 1;
      sum += weight * normals.computeIfAbsent(month.endingIn(ANY_YEAR), this::ofMonth);
      weights += weight;
    }
    return shown(isMean ? sum / weights : sum);
  }

  private double ofMonth(Span month) {
    return average(inBaseYears(month, this::forNormal));
  }

  /** A total needs all days; a count is scaled to them. */
  private double forNormal(Span month) {
    int missing = input.hits().missing(month);
    if (operation == Operation.SUM
        ? missing > 0
        : !MissingDays.allowForNormals(input.hits(), month)) {
      return Double.NaN;
    }
    double value = operation.apply(input, month);
    return operation == Operation.COUNT
        ? value * month.length() / (month.length() - missing)
        : value;
  }

  private double ofYears(Span period) {
    Span same = period.endingIn(ANY_YEAR);
    return operation.result == Operation.Result.DATE
        ? moved(normals.computeIfAbsent(same, this::meanDate), same, period)
        : normals.computeIfAbsent(same, span -> average(inBaseYears(span, this::metric)));
  }

  private double meanDate(Span period) {
    double[] dates = inBaseYears(period, other -> moved(metric(other), other, period));
    if (Double.isNaN(average(dates))) {
      return Double.NaN;
    }
    // The mean date is that of the years that have one, if these are the majority.
    double[] events = Arrays.stream(dates).filter(Double::isFinite).toArray();
    long none = Arrays.stream(dates).filter(Double::isInfinite).count();
    return events.length > none
        ? Math.rint(Arrays.stream(events).average().orElseThrow())
        : IndexColumn.NEVER;
  }

  /** A date of one period in the year of another. */
  private static double moved(double date, Span from, Span to) {
    return Double.isFinite(date)
        ? (double)
            LocalDate.ofEpochDay((long) date)
                .plusYears(to.last().getYear() - from.last().getYear())
                .toEpochDay()
        : date;
  }

  private double[] inBaseYears(Span period, ToDoubleFunction<Span> value) {
    return IntStream.rangeClosed(request.base.first(), request.base.last())
        .mapToDouble(year -> value.applyAsDouble(period.endingIn(year)))
        .toArray();
  }

  /** NaN unless enough years have a value. */
  private static double average(double[] ofYears) {
    var known = Arrays.stream(ofYears).filter(value -> !Double.isNaN(value)).summaryStatistics();
    return BasePeriod.suffices(known.getCount(), ofYears.length) ? known.getAverage() : Double.NaN;
  }
}
