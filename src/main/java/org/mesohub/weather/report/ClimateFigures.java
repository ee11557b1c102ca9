package org.mesohub.weather.report;

import java.time.Month;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.weather.report.ReportRequest.NoDataException;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;
import org.mesohub.weather.statistics.index.StationIndices;

/**
 * The figures of one report. The code of {@code mesohub indices} computes all of them; this class
 * only selects and compares their results.
 */
final class ClimateFigures {
  private static final double DAY_MICROS = 86_400e6;

  final ReportRequest request;
  final ZoneId zone;

  /** The month or year, up to its last finished day. */
  final Period whole;

  /** Its days, or the months of a year. */
  final List<Period> parts;

  /** The same period in each year of the record. */
  final List<Period> years;

  private final List<Figure> figures;
  private final IdentityHashMap<Figure, Integer> positions = new IdentityHashMap<>();
  private final List<Figure> recorded;
  private final IndexRequest daily;
  private final List<IndexColumn> columns;
  private final StationIndices indices;
  private final List<StatisticsRow> traces;
  private final List<StatisticsRow> estimates;
  private final List<StatisticsRow> statistics;
  private final Map<String, BitSet> incompleteByBasis = new HashMap<>();

  /**
   * By date, the days with a value that fall on the report's dates in any year, and the first and
   * the last of each figure.
   */
  private final NavigableMap<String, Period> record = new TreeMap<>();

  /** A day, month or year. An unknown figure is NaN. */
  final class Period {
    /** {@code 2024-05-17}, {@code 2024-05} or {@code 2024}. */
    final String label;

    private final StatisticsRow row;

    /** By figure; counted on demand. */
    private int @Nullable [] completeDays;

    private Period(String label, StatisticsRow row) {
      this.label = label;
      this.row = row;
    }

    private boolean hasValue() {
      for (double value : row.values()) {
        if (!Double.isNaN(value)) {
          return true;
        }
      }
      return false;
    }

    double value(Figure figure) {
      return row.values()[position(figure) * (row.values().length / figures.size())];
    }

    /** Only of {@link #whole} and {@link #parts}, as is the departure. */
    double normal(Figure figure) {
      return row.values()[3 * position(figure) + 1];
    }

    double departure(Figure figure) {
      return row.values()[3 * position(figure) + 2];
    }

    /** The years and months of the base period that its normal leaves out. */
    List<String> leftOut(Figure figure) {
      return daily.leftOut(position(figure), row.basis());
    }

    /** The published figures; only for {@link #whole} and {@link #parts}. */
    Report.Period result() {
      var values = new LinkedHashMap<String, Report.Value>();
      for (Figure one : recorded) {
        values.put(
            one.index(),
            new Report.Value(
                unitCode(one),
                orNull(value(one)),
                orNull(normal(one)),
                orNull(departure(one)),
                completeDays(one),
                hasTrace(one),
                isIncomplete(one),
                isEstimated(one)));
      }
      return new Report.Period(label, length(), values);
    }

    TimeRange range() {
      return row.range();
    }

    List<String> basis() {
      return List.of(row.basis().split(" ", -1));
    }

    String year() {
      return label.substring(0, 4);
    }

    /** In days. */
    int length() {
      return (int) Math.round((range().toMicros() - range().fromMicros()) / DAY_MICROS);
    }

    /** Its days that have a value. */
    List<Period> days(Figure figure) {
      return known(record.subMap(label, label + "~").values().stream(), figure);
    }

    int completeDays(Figure figure) {
      if (completeDays == null) {
        completeDays = countCompleteDays();
      }
      return completeDays[position(figure)];
    }

    private int[] countCompleteDays() {
      var counts = new int[figures.size()];
      for (Period day : record.subMap(label, label + "~").values()) {
        BitSet incomplete = incompleteByBasis.computeIfAbsent(day.row.basis(), daily::incomplete);
        for (int i = 0; i < counts.length; i++) {
          counts[i] += Double.isNaN(day.row.values()[i]) || incomplete.get(i) ? 0 : 1;
        }
      }
      return counts;
    }

    boolean isIncomplete(Figure figure) {
      return completeDays(figure) < length();
    }

    /** Whether the true value of a total or an extreme may be higher, or lower, because of gaps. */
    boolean mayBe(boolean higher, Figure figure) {
      return figure.kind() != Figure.Kind.MEAN
          && higher != (figure.kind() == Figure.Kind.LOWEST)
          && isIncomplete(figure);
    }

    /** Whether a figure rests on an estimate. */
    boolean isEstimated(Figure figure) {
      return estimates.stream()
          .anyMatch(day ->
              day.period().startsWith(label) && daily.reads(position(figure), day.variable()));
    }

    boolean hasTrace(Figure figure) {
      String variable = figure.traceVariable();
      return !variable.isEmpty()
          && traces.stream()
              .anyMatch(one -> one.period().startsWith(label) && one.variable().equals(variable));
    }

    /** The days with a value that fall on its dates in any year. */
    List<Period> daysInAllYears(Figure figure) {
      String date = label.substring(4);
      var days = new ArrayList<Period>();
      for (String next = record.ceilingKey(""); next != null; ) {
        String year = next.substring(0, 4);
        days.addAll(record.subMap(year + date, year + date + "~").values());
        next = record.ceilingKey(year + "~");
      }
      return known(days.stream(), figure);
    }
  }

  /**
   * Throws {@link NoDataException}.
   *
   * @param statistics the result of {@link ReportRequest#reads}
   */
  ClimateFigures(ReportRequest request, ReportStation site, List<StatisticsRow> statistics) {
    this.request = request;
    StationKey station = site.key();
    if (statistics.isEmpty()) {
      throw new NoDataException(
          "station",
          "%s has no temperature, precipitation or wind; use 'mesohub stats' for other variables"
              .formatted(station));
    }
    this.figures = request.figures();
    this.zone = ZoneId.of(statistics.get(0).zone());
    this.statistics = statistics;
    int trace = request.tracePosition();
    this.traces = statistics.stream().filter(row -> row.values()[trace] == 1).toList();
    this.estimates =
        statistics.stream().filter(row -> BasisWords.isEstimated(row.basis())).toList();
    this.daily = request.ofRecord("day");
    this.columns = daily.columns();
    String period = request.period(zone);
    requireOverlap(station, period, statistics);

    this.indices = new StationIndices(daily, statistics);
    Month first = request.firstDay(zone).getMonth();
    Predicate<Month> months = month -> request.isYear() || month == first;
    periods(indices.daysAndEnds(months)).stream()
        .filter(Period::hasValue)
        .forEach(day -> record.put(day.label, day));
    this.whole = toDate(period, request.basePeriod());
    this.recorded = figures.stream().filter(one -> isRecorded(one, site)).toList();
    this.parts = parts(period);
    this.years = periods(indices.rows(request.ofRecord(request.unitOfTime()), months));
  }

  /** The days of an unranked figure may have been read only for the period. */
  private boolean isRecorded(Figure figure, ReportStation site) {
    return site.variables().contains(Figure.UNRANKED.getOrDefault(figure, ""))
        || Stream.concat(Stream.of(whole), record.values().stream())
            .anyMatch(some -> !Double.isNaN(some.value(figure)));
  }

  /** A gap within the record has a report; a period outside it is more likely a mistake. */
  private void requireOverlap(StationKey station, String period, List<StatisticsRow> statistics) {
    Comparator<StatisticsRow> byTime = Comparator.comparingLong(row -> row.range().fromMicros());
    String first = Collections.min(statistics, byTime).period();
    String last = Collections.max(statistics, byTime).period();
    if (last.compareTo(period) < 0 || first.compareTo(period + "~") > 0) {
      throw new NoDataException(
          request.unitOfTime(),
          "station %s has no values in %s; its record is from %s to %s"
              .formatted(station, period, first, last));
    }
  }

  private int position(Figure figure) {
    return positions.computeIfAbsent(figure, figures::indexOf);
  }

  private List<Period> periods(List<StatisticsRow> rows) {
    return rows.stream().map(row -> new Period(row.period(), row)).toList();
  }

  /** A month or year up to its last finished day. Throws {@link NoDataException} without one. */
  Period toDate(String period, String base) {
    List<Period> all = periods(indices.rows(request.withNormals("all", period, base)));
    if (all.isEmpty()) {
      throw new NoDataException(
          request.unitOfTime(),
          "no day of %s has ended yet; choose an earlier one, or last".formatted(period));
    }
    return new Period(period, all.get(0).row);
  }

  private List<Period> parts(String period) {
    long end = whole.range().toMicros();
    String every = request.isYear() ? "month" : "day";
    return periods(indices.rows(request.withNormals(every, period, request.basePeriod()))).stream()
        .filter(part -> part.range().fromMicros() < end)
        .map(
            part -> part.range().toMicros() > end ? toDate(part.label, request.basePeriod()) : part)
        .toList();
  }

  static List<Period> known(Stream<Period> periods, Figure figure) {
    return periods.filter(one -> !Double.isNaN(one.value(figure))).toList();
  }

  /**
   * The period with the highest or lowest value; of equal ones the latest.
   *
   * @param periods in time order, all with a value
   */
  static Optional<Period> extreme(Collection<Period> periods, Figure figure, boolean highest) {
    Comparator<Period> order = Comparator.comparingDouble(one -> one.value(figure));
    return periods.stream()
        .max((highest ? order : order.reversed()).thenComparing(one -> one.label));
  }

  /** From the first day with a value to the last; empty if there is none. */
  String span() {
    return record.isEmpty() ? "" : record.firstKey() + " to " + record.lastKey();
  }

  /**
   * The rain that is in the total of the period but in none of its days, by the date up to which it
   * fell.
   */
  SortedMap<String, LeftOver> leftOver() {
    var byDate = new TreeMap<String, LeftOver>();
    statistics.stream()
        .filter(day -> day.period().startsWith(whole.label))
        .forEach(day -> LeftOver.of(day, daily).ifPresent(rain -> byDate.put(day.period(), rain)));
    return byDate;
  }

  /** The dates of the period with a doubtful step of a gauge. */
  List<String> doubtfulDates() {
    return statistics.stream()
        .filter(day -> day.period().startsWith(whole.label) && BasisWords.isDoubtful(day.basis()))
        .map(StatisticsRow::period)
        .toList();
  }

  boolean hasCompleteDay() {
    return figures.stream().anyMatch(one -> whole.completeDays(one) > 0);
  }

  /** Whether the station has values of a figure at any time. */
  boolean has(Figure figure) {
    return recorded.contains(figure);
  }

  boolean hasNormals(Period period) {
    return figures.stream().anyMatch(one -> !Double.isNaN(period.normal(one)));
  }

  /** Whether another year has values on the dates of the report. */
  boolean hasRecords() {
    return Stream.of(Figure.MAXIMUM, Figure.MINIMUM, Figure.PRECIPITATION)
        .flatMap(figure -> whole.daysInAllYears(figure).stream())
        .anyMatch(day -> !day.year().equals(whole.year()));
  }

  String unit(Figure figure) {
    return UnitSymbols.of(unitCode(figure));
  }

  String unitCode(Figure figure) {
    return columns.get(position(figure)).unit();
  }

  private static @Nullable Double orNull(double number) {
    return Double.isNaN(number) ? null : number;
  }

  /** As {@code 18 °C}. The column of degree days is named after their base. */
  String degreeDayBase() {
    String name = columns.get(figures.indexOf(Figure.HEATING)).name();
    return name.replaceAll("[A-Z]", "") + " " + unit(Figure.HEATING);
  }
}
