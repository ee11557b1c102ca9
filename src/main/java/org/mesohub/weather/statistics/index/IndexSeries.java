package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Every;

/** The values and the normals of one index at one station, in the unit of the result. */
final class IndexSeries {
  /** A leap year, which has all calendar days. */
  static final int ANY_YEAR = 2000;

  private final Index index;
  private final IndexRequest request;
  private final Operation operation;
  private final boolean converts;
  private final boolean mayHaveNormals;

  /** The complete days, of which normals are made. */
  private final Operation.Input input;

  /** Also the incomplete days that decide the criterion, if the operation takes them. */
  private final Operation.Input counted;

  /** The days that are not missing. */
  private final Daily present;

  private final StationDays station;

  /** By their dates in {@link #ANY_YEAR}. */
  private final Map<Span, Normal> normals = new HashMap<>();

  /**
   * The mean of the same dates in the complete years of the base period.
   *
   * @param value NaN if too few years are complete
   * @param leftOut the other years
   */
  private record Normal(double value, List<Integer> leftOut) {}

  IndexSeries(Index index, StationDays days, boolean isSouthern) {
    this.index = index;
    this.request = days.request;
    this.operation = index.operation();
    Element element = index.element();
    DisplayUnits units = request.unitSystem;
    this.converts =
        operation.result == Operation.Result.VALUE
            && (units.isEnglish() || !element.unitIn(units).equals(element.unit()));
    Criterion criterion = index.criterion();
    Daily complete = element.of(days);
    Daily hits = Criterion.hits(criterion, element, days, operation == Operation.PERCENT, false);
    this.station = days;
    // Up to two years' periods may reach into the record from outside.
    this.mayHaveNormals = complete.span.length() / 365 + 3 >= request.base.yearsOfNormal();
    this.input = new Operation.Input(index, complete, hits, request.isYearly, isSouthern);
    if (!takesBounds(complete)) {
      this.counted = input;
      this.present = hits;
      return;
    }
    Daily tested = Criterion.hits(criterion, element, days, false, true);
    boolean follows = criterion == null || criterion.follows(complete.bound);
    var decided = new Daily(complete.span);
    for (int day = decided.span.from(); day < decided.span.to(); day++) {
      if (complete.has(day) || (tested.get(day) > 0) == follows) {
        decided.offer(day, tested.get(day), 0);
      }
    }
    this.counted =
        new Operation.Input(index, complete.measured(), decided, request.isYearly, isSouthern);
    this.present = follows && operation.result != Operation.Result.DATE ? tested : decided;
  }

  private boolean takesBounds(Daily complete) {
    if (complete.measured().longAmounts.isEmpty()
        && complete.measured().missing(complete.span) == complete.missing(complete.span)) {
      return false;
    }
    if (index.criterion() != null) {
      return operation.takes(complete.bound);
    }
    // The mean of a single day is its value, and a plain count is that of the complete days.
    return operation == Operation.MEAN
        ? request.timing.every().equals(Every.DAY) && !request.accumulates
        : operation != Operation.COUNT && operation.takes(complete.bound);
  }

  /** Whether a day is complete, or adds to the index without being so. */
  boolean uses(int day) {
    return element().has(day)
        || (index.takesLongAmounts() && counted.values().longAmounts.containsKey(day))
        || (counted.meets(day) && counted.values().get(day) != 0);
  }

  /** The basis of the incomplete days that its value of a period is made of. */
  long incompleteMarks(Span period) {
    Span days = operation.reach(counted, period);
    long marks = 0;
    for (Daily.LongAmount one : counted.longAmounts(days)) {
      marks |= one.marks();
    }
    for (int day = days.from(); day < days.to(); day++) {
      marks |= present.has(day) && !element().has(day) ? counted.values().marks(day) : 0;
    }
    return marks == 0 ? 0 : marks | station.mark(index.element().incomplete());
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
    Span days = days(period);
    List<Daily.LongAmount> amounts = counted.longAmounts(operation.reach(counted, days));
    boolean isKnown =
        request.missingDays.allow(observed(days, amounts), days)
            && (counted.hits().missing(days) < days.length() || !amounts.isEmpty());
    return shown(isKnown ? operation.apply(counted, days) : Double.NaN);
  }

  /** The days of a period that are not missing. A single day shows whatever was measured. */
  private Daily observed(Span days, List<Daily.LongAmount> amounts) {
    if (amounts.isEmpty() && (days.length() == 1 || !element().hasThinDay(days))) {
      return present;
    }
    var observed = new Daily(days);
    for (int day = days.from(); day < days.to(); day++) {
      if (!element().isThin(day) || establishes(day)) {
        observed.offer(day, present.get(day), 0);
      }
    }
    for (Daily.LongAmount one : amounts) {
      IntStream.range(
              Math.max(days.from(), one.days().from()), Math.min(days.to(), one.days().to()))
          .forEach(day -> observed.offer(day, 1, 0));
    }
    return observed;
  }

  /** Whether an incomplete day decides the criterion, or else has a positive amount. */
  private boolean establishes(int day) {
    return index.criterion() != null
        ? counted.hits().has(day)
        : index.element().kind() == Element.Kind.AMOUNT && counted.values().get(day) > 0;
  }

  private double metric(Span period) {
    Span days = days(period);
    return request.missingDays.allow(input.hits(), days)
        ? operation.apply(input, days)
        : Double.NaN;
  }

  private double shown(double value) {
    return converts
        ? Element.converted(index.element().convert(value, request.unitSystem))
        : Digits.round(value);
  }

  /**
   * By WMO-No. 1203, totals, counts and means come from the normals of their months. Any other
   * index is averaged over the years, and so has no normal for more than one.
   */
  double normal(Span period) {
    if (!mayHaveNormals) {
      return Double.NaN;
    }
    if (!isFromMonths()) {
      return period.length() > 366 ? Double.NaN : shown(ofYears(period));
    }
    boolean isMean = operation == Operation.MEAN;
    double sum = 0;
    double weights = 0;
    for (Span month : period.byMonth()) {
      double weight = isMean ? (double) month.length() / month.first().lengthOfMonth() : 1;
      sum += weight * normalOf(month).value;
      weights += weight;
    }
    return shown(isMean ? sum / weights : sum);
  }

  private boolean isFromMonths() {
    return operation == Operation.SUM
        || operation == Operation.COUNT
        || (operation == Operation.MEAN && index.criterion() == null);
  }

  /**
   * What the known normal of a period leaves out of the base period, in time order: a year such as
   * {@code 2023}, or a month such as {@code 2023-06} if other months of that year count.
   */
  List<String> leftOut(Span period) {
    List<Span> parts = isFromMonths() ? period.byMonth() : List.of(period);
    var byYear = new TreeMap<Integer, List<Span>>();
    for (Span part : parts) {
      for (int year : normalOf(part).leftOut) {
        byYear.computeIfAbsent(year, absent -> new ArrayList<>()).add(part);
      }
    }
    var labels = new TreeSet<String>();
    byYear.forEach((year, lost) -> {
      if (lost.size() == parts.size()) {
        labels.add(year.toString());
      } else {
        lost.forEach(month -> labels.add(YearMonth.of(year, month.first().getMonth()).toString()));
      }
    });
    return List.copyOf(labels);
  }

  /**
   * @param dates within one month, if the normal {@link #isFromMonths}
   */
  private Normal normalOf(Span dates) {
    return normals.computeIfAbsent(
        dates.endingIn(ANY_YEAR),
        same ->
            operation.result == Operation.Result.DATE
                ? meanDate(same)
                : average(inBaseYears(same, isFromMonths() ? this::forNormal : this::metric)));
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
    double normal = normalOf(period).value;
    return operation.result == Operation.Result.DATE
        ? moved(normal, period.endingIn(ANY_YEAR), period)
        : normal;
  }

  private Normal meanDate(Span period) {
    double[] dates = inBaseYears(period, other -> moved(metric(other), other, period));
    Normal all = average(dates);
    if (Double.isNaN(all.value)) {
      return all;
    }

    // The mean date is that of the years that have one, if these are the majority.
    double[] events = Arrays.stream(dates).filter(Double::isFinite).toArray();
    long none = Arrays.stream(dates).filter(Double::isInfinite).count();
    return new Normal(
        events.length > none
            ? Math.rint(Arrays.stream(events).average().orElseThrow())
            : IndexColumn.NEVER,
        all.leftOut);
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

  private Normal average(double[] ofYears) {
    var known = new DoubleSummaryStatistics();
    var leftOut = new ArrayList<Integer>();
    for (int i = 0; i < ofYears.length; i++) {
      if (Double.isNaN(ofYears[i])) {
        leftOut.add(request.base.first() + i);
      } else {
        known.accept(ofYears[i]);
      }
    }
    return known.getCount() >= request.base.yearsOfNormal()
        ? new Normal(known.getAverage(), leftOut)
        : new Normal(Double.NaN, List.of());
  }
}
