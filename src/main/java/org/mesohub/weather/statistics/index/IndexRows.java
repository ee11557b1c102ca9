package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Period;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Periods;

/**
 * The result rows of one station: every period of the range, also those without values. An open end
 * of the range is that of the station's values.
 */
final class IndexRows implements Iterator<StatisticsRow> {
  private final StationDays days;
  private final IndexRequest request;
  private final Periods periods;
  private final List<IndexSeries> series;

  /** The first series of each element. */
  private final List<IndexSeries> elements;

  private final Map<Long, String> bases = new HashMap<>();
  private final long constantMarks;
  private final int today;

  /** The periods that overlap these days are listed. */
  private final Span listed;

  private int next;

  IndexRows(StationDays days) {
    this.days = days;
    this.request = days.request;
    this.periods = days.periods;
    Period site = days.timeline.at(request.nowMicros);
    boolean isSouthern = site.hasPosition() && Double.parseDouble(site.latitude()) < 0;
    this.series =
        request.indices.stream().map(one -> new IndexSeries(one, days, isSouthern)).toList();
    List<Daily> all = series.stream().map(IndexSeries::element).toList();
    this.elements = all.stream().distinct().map(one -> series.get(all.indexOf(one))).toList();
    boolean assumes =
        !site.hasPosition()
            && request.indices.stream().anyMatch(one -> one.operation().dependsOnHemisphere());
    this.constantMarks =
        (assumes ? days.mark("northern_hemisphere_assumed") : 0)
            | (request.needsBase() ? days.mark("base_" + request.base) : 0);
    this.today = days.step(request.nowMicros);
    this.listed = listed();
    this.next = listed.from();
  }

  private Span listed() {
    if (request.isNormals) {
      // A year of seasons begins in December.
      Span year = Span.ofYears(IndexSeries.ANY_YEAR, IndexSeries.ANY_YEAR);
      int from = days.step(periods.at(days.range(year.from()).fromMicros()).fromMicros());
      return new Span(from, from + year.length());
    }
    Span stored = days.span();
    TimeRange range = periods.range();
    int first =
        periods.hasStart() ? Math.max(stored.from(), days.step(range.fromMicros())) : stored.from();
    int end = periods.hasEnd() ? Math.min(stored.to(), days.step(range.toMicros())) : stored.to();
    while (first < end && !isKnown(first)) {
      first++;
    }
    while (first < end && !isKnown(end - 1)) {
      end--;
    }
    // Without any value in the range, the rows say so for the days that have statistics.
    Span known = first < end ? new Span(first, end) : stored;
    int from = periods.hasStart() ? days.step(range.fromMicros()) : known.from();
    int to = periods.hasEnd() ? Math.max(from + 1, days.step(range.toMicros())) : known.to();
    if (!periods.hasStart()
        && periods.hasEnd()
        && (stored.length() == 0 || days.step(range.toMicros()) <= from)) {
      return new Span(from, from);
    }
    if (!request.isWhole) {
      return new Span(from, Math.min(to, today + 1));
    }
    // A season so far must not end unnoticed where its station fell silent.
    return new Span(from, periods.hasStart() && !periods.hasEnd() ? today : Math.min(to, today));
  }

  private boolean isKnown(int day) {
    return series.stream().anyMatch(one -> one.uses(day));
  }

  @Override
  public boolean hasNext() {
    return next < listed.to();
  }

  @Override
  public StatisticsRow next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    TimeRange range = periods.at(days.range(next).fromMicros());
    Span period =
        request.isWhole
            ? listed
            : new Span(days.step(range.fromMicros()), days.step(range.toMicros()));
    next = Math.max(next + 1, period.to());
    String label = periods.label(range);
    if (request.isNormals) {
      return normals(Periods.withoutYear(label), period);
    }
    return values(label, request.accumulates ? new Span(startOfYear(period), period.to()) : period);
  }

  /** The remaining rows whose first listed day passes a test. The others are not computed. */
  List<StatisticsRow> startingOn(IntPredicate isWanted) {
    var rows = new ArrayList<StatisticsRow>();
    while (hasNext()) {
      if (isWanted.test(next)) {
        rows.add(next());
      } else {
        next++;
      }
    }
    return rows;
  }

  /** Of each index, the first and the last listed day that has a value. */
  Set<Integer> firstAndLastDays() {
    var found = new HashSet<Integer>();
    for (IndexSeries one : series) {
      IntPredicate hasValue = day -> !Double.isNaN(value(one, new Span(day, day + 1)));
      int first = listed.from();
      while (first < listed.to() && !hasValue.test(first)) {
        first++;
      }
      if (first < listed.to()) {
        found.add(first);
        found.add(
            IntStream.iterate(listed.to() - 1, day -> day - 1)
                .filter(hasValue)
                .findFirst()
                .orElseThrow());
      }
    }
    return found;
  }

  private double value(IndexSeries one, Span period) {
    return one.days(period).to() > today ? Double.NaN : one.value(period);
  }

  /** The last anniversary of the range's start, or else the new year, up to the end of a period. */
  private int startOfYear(Span period) {
    LocalDate origin =
        periods.hasStart() ? listed.first() : LocalDate.of(period.last().getYear(), 1, 1);
    long years = period.last().getYear() - origin.getYear();
    LocalDate start = origin.plusYears(years);
    return (int) (start.isAfter(period.last()) ? origin.plusYears(years - 1) : start).toEpochDay();
  }

  private StatisticsRow values(String label, Span period) {
    int width = request.hasDepartures ? 3 : 1;
    var values = new double[width * series.size()];
    long marks = 0;
    var leftOut = new StringBuilder();
    for (int i = 0; i < series.size(); i++) {
      IndexSeries one = series.get(i);
      double value = value(one, period);
      values[width * i] = value;
      marks |= Double.isNaN(value) ? 0 : one.incompleteMarks(period);
      if (request.hasDepartures) {
        double normal = normal(i, period, leftOut);
        values[width * i + 1] = normal;
        values[width * i + 2] =
            Double.isFinite(value - normal) ? Digits.round(value - normal) : Double.NaN;
      }
    }
    return row(label, marks, leftOut, period, values, List.of(period));
  }

  /**
   * The normal of the index at a position.
   *
   * @param basis gets the word that names the years that it leaves out, if there are any
   */
  private double normal(int position, Span period, StringBuilder basis) {
    IndexSeries one = series.get(position);
    double normal = one.normal(period);
    List<String> leftOut = Double.isNaN(normal) ? List.of() : one.leftOut(period);
    if (!leftOut.isEmpty()) {
      basis.append(' ').append(request.leftOutWord(position, leftOut));
    }
    return normal;
  }

  private StatisticsRow normals(String label, Span period) {
    var leftOut = new StringBuilder();
    var values = new double[series.size()];
    Arrays.setAll(values, i -> normal(i, period, leftOut));
    return row(
        label,
        0,
        leftOut,
        request.base.days(),
        values,
        IntStream.rangeClosed(request.base.first(), request.base.last())
            .mapToObj(period::endingIn)
            .toList());
  }

  /**
   * @param read the days that give the coverage, which is that of the element with the fewest, and
   *     the basis
   */
  private StatisticsRow row(
      String label,
      long incomplete,
      CharSequence leftOut,
      Span bounds,
      double[] values,
      List<Span> read) {
    long marks = constantMarks | incomplete;
    double coverage = 1;
    for (IndexSeries one : elements) {
      double missing = 0;
      double all = 0;
      for (Span span : read) {
        marks |= one.element().marks(span);
        missing += one.element().missing(span);
        all += span.length();
      }
      coverage = Math.min(coverage, 1 - missing / all);
    }
    String basis = bases.computeIfAbsent(marks, days::basis);
    return new StatisticsRow(
        days.key,
        label,
        periods.zone().getId(),
        new TimeRange(
            days.range(bounds.from()).fromMicros(), days.range(bounds.to() - 1).toMicros()),
        "",
        "",
        values,
        Digits.share(coverage),
        leftOut.isEmpty() ? basis : basis + leftOut);
  }
}
