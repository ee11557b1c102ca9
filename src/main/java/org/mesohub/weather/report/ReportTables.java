package org.mesohub.weather.report;

import static org.mesohub.weather.report.Figure.COLDEST;
import static org.mesohub.weather.report.Figure.COOLING;
import static org.mesohub.weather.report.Figure.GUST;
import static org.mesohub.weather.report.Figure.HEATING;
import static org.mesohub.weather.report.Figure.HOTTEST;
import static org.mesohub.weather.report.Figure.MAXIMUM;
import static org.mesohub.weather.report.Figure.MEAN;
import static org.mesohub.weather.report.Figure.MINIMUM;
import static org.mesohub.weather.report.Figure.PEAK;
import static org.mesohub.weather.report.Figure.PRECIPITATION;
import static org.mesohub.weather.report.Figure.SNOW;
import static org.mesohub.weather.report.Figure.WETTEST;
import static org.mesohub.weather.report.Figure.WIND;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.report.ClimateFigures.Period;
import org.mesohub.weather.report.Figure.Kind;
import org.mesohub.weather.report.Report.Cell;
import org.mesohub.weather.report.Report.Heading;
import org.mesohub.weather.report.Report.Row;
import org.mesohub.weather.report.Report.Table;

/** Arranges the figures of a report in tables. */
final class ReportTables {
  /** In fewer years, too many values are records to highlight them. */
  static final int RECORD_YEARS_MIN = 10;

  private static final Cell MISSING = Cell.of("M");
  private static final String INCOMPLETE = "*";
  private static final String ESTIMATED = "E";

  private final ClimateFigures climate;
  private final Period whole;
  private final boolean isYear;
  private final boolean hasNormals;
  private final boolean hasRecords;

  /**
   * @param summed the figure that the footer shows; null for none
   */
  private record Column<R>(Heading heading, Function<R, Cell> cell, @Nullable Figure summed) {
    Column(String group, String name, Function<R, Cell> cell) {
      this(new Heading(group, name), cell, null);
    }
  }

  ReportTables(ClimateFigures climate) {
    this.climate = climate;
    this.whole = climate.whole;
    this.isYear = climate.request.isYear();
    this.hasNormals = climate.hasNormals(whole);
    this.hasRecords = climate.hasRecords();
  }

  List<Table> summaries() {
    return Stream.of(summary(), counts()).filter(table -> !table.body().isEmpty()).toList();
  }

  private Table summary() {
    var columns = new ArrayList<Column<Figure>>();
    columns.add(new Column<>("", "", one -> Cell.of(withUnit(one.name(), one))));
    columns.add(new Column<>("", "Value", one -> value(whole, one)));
    columns.add(new Column<>("", "Date", one -> date(whole, one)));
    if (hasNormals) {
      columns.add(new Column<>("", "Normal", one -> normal(whole, one)));
      columns.add(new Column<>("", "Departure", one -> departure(whole, one)));
    }
    if (hasRecords) {
      columns.add(new Column<>("", "Rank", this::rank));
      for (boolean high : new boolean[] {true, false}) {
        columns.add(
            new Column<>("", high ? "Highest" : "Lowest", one -> record(ofYears(one, high), one)));
        columns.add(new Column<>("", "Year", one -> year(ofYears(one, high), one)));
      }
    }
    Stream<Figure> rows =
        Stream.of(MEAN, MAXIMUM, MINIMUM, HOTTEST, COLDEST, PRECIPITATION, WETTEST);
    return table("Summary", columns, rows.filter(climate::has).toList(), List.of());
  }

  private Table counts() {
    var columns = new ArrayList<Column<Figure>>();
    columns.add(new Column<>("", "", one -> Cell.of(one.name())));
    columns.add(new Column<>("", "Days", one -> value(whole, one)));
    if (hasNormals) {
      columns.add(new Column<>("", "Normal", one -> normal(whole, one)));
    }
    Stream<Figure> rows =
        climate.request.figures().stream().filter(one -> one.kind() == Kind.COUNT);
    return table("Number of days", columns, rows.filter(climate::has).toList(), List.of());
  }

  List<Table> details() {
    List<Column<Period>> values = values();
    if (values.size() == 1) {
      return List.of();
    }
    List<Column<Period>> extremes = new ArrayList<>();
    addExtreme(extremes, HOTTEST, "Record high");
    addExtreme(extremes, COLDEST, "Record low");
    addExtreme(extremes, WETTEST, "Wettest");
    if (!isYear) {
      values.addAll(extremes);
      return List.of(table("Daily values", values, climate.parts, footer(values)));
    }
    Table months = table("Monthly values", values, climate.parts, footer(values));
    if (extremes.isEmpty()) {
      return List.of(months);
    }
    extremes.add(0, values.get(0));
    for (Figure figure : Stream.of(MEAN, PRECIPITATION).filter(climate::has).toList()) {
      String name = figure.equals(MEAN) ? "Temp." : "Precip.";
      extremes.add(
          new Column<>("Days with data", name, part -> Cell.of(part.completeDays(figure))));
    }
    return List.of(months, table("Extremes and coverage", extremes, climate.parts, List.of()));
  }

  private List<Column<Period>> values() {
    var columns = new ArrayList<Column<Period>>();
    columns.add(new Column<>("", isYear ? "Month" : "Day", this::name));
    String temperature = withUnit("Temperature", MEAN);
    addValue(columns, temperature, isYear ? "Mean max" : "Max", MAXIMUM);
    addValue(columns, temperature, isYear ? "Mean min" : "Min", MINIMUM);
    addValue(columns, temperature, "Mean", MEAN);
    addDeparture(columns, temperature, MEAN);
    String degreeDays = "Degree days, " + climate.degreeDayBase();
    addValue(columns, degreeDays, "Heating", HEATING);
    addValue(columns, degreeDays, "Cooling", COOLING);
    String precipitation = withUnit("Precipitation", PRECIPITATION);
    addValue(columns, precipitation, "Total", PRECIPITATION);
    if (isYear) {
      addDeparture(columns, precipitation, PRECIPITATION);
    }
    if (whole.days(SNOW).stream().anyMatch(day -> day.value(SNOW) > 0 || day.hasTrace(SNOW))) {
      addValue(columns, precipitation, "Snow", SNOW);
    }
    addWind(columns, "Mean", WIND);
    addWind(columns, "Gust", GUST);
    addWind(columns, "Peak", PEAK);
    return columns;
  }

  private void addValue(List<Column<Period>> to, String group, String name, Figure figure) {
    if (climate.has(figure)) {
      to.add(new Column<>(new Heading(group, name), part -> marked(part, figure), figure));
    }
  }

  private void addWind(List<Column<Period>> to, String name, Figure figure) {
    if (!whole.days(figure).isEmpty()) {
      addValue(to, withUnit("Wind", figure), name, figure);
    }
  }

  private void addDeparture(List<Column<Period>> to, String group, Figure figure) {
    if (climate.parts.stream().anyMatch(part -> !Double.isNaN(part.normal(figure)))) {
      to.add(new Column<>(group, "Departure", part -> departure(part, figure)));
    }
  }

  /** The record of each day; or the extreme day of each month, and its record. */
  private void addExtreme(List<Column<Period>> to, Figure figure, String recordName) {
    if (!climate.has(figure)) {
      return;
    }
    String group = withUnit(isYear ? figure.name() : recordName, figure);
    if (isYear) {
      to.add(new Column<>(group, "Value", part -> marked(part, figure)));
      to.add(new Column<>(group, "Day", part -> date(part, figure)));
    }
    if (hasRecords) {
      to.add(
          new Column<>(
              group, isYear ? "Record" : "Value", part -> record(ofDays(part, figure), figure)));
      to.add(new Column<>(group, "Year", part -> year(ofDays(part, figure), figure)));
    }
  }

  private List<Row> footer(List<Column<Period>> columns) {
    var rows = new ArrayList<Row>();
    rows.add(footerRow(columns, isYear ? "Year" : "Month", one -> value(whole, one)));
    if (hasNormals) {
      rows.add(footerRow(columns, "Normal", one -> normal(whole, one)));
      rows.add(footerRow(columns, "Departure", one -> departure(whole, one)));
    }
    rows.add(footerRow(columns, "Days with data", one -> Cell.of(whole.completeDays(one))));
    return rows;
  }

  private static Row footerRow(
      List<Column<Period>> columns, String name, Function<Figure, Cell> cell) {
    return new Row(
        Stream.concat(
                Stream.of(Cell.of(name)),
                columns.stream()
                    .skip(1)
                    .map(column -> column.summed == null ? Cell.EMPTY : cell.apply(column.summed)))
            .toList());
  }

  private static <R> Table table(
      String title, List<Column<R>> columns, List<R> rows, List<Row> footer) {
    return new Table(
        title,
        columns.stream().map(Column::heading).toList(),
        rows.stream()
            .map(row -> columns.stream().map(column -> column.cell.apply(row)).toList())
            .map(Row::new)
            .toList(),
        footer);
  }

  private String withUnit(String name, Figure figure) {
    return name + " (" + climate.unit(figure) + ")";
  }

  private Cell name(Period part) {
    return isYear ? Cell.of(ReportText.month(part.label)) : Cell.of(dayOfMonth(part));
  }

  private static int dayOfMonth(Period day) {
    return Integer.parseInt(day.label.substring("YYYY-MM-".length()));
  }

  private Cell value(Period period, Figure figure) {
    double value = period.value(figure);
    if (Double.isNaN(value)) {
      return MISSING;
    }
    String mark =
        (period.isEstimated(figure) ? ESTIMATED : "")
            + (period.isIncomplete(figure) ? INCOMPLETE : "");
    BigDecimal rounded = rounded(value, figure.kind() == Kind.COUNT ? 0 : decimals(figure));
    boolean isTrace =
        rounded.signum() == 0
            && !figure.traceVariable().isEmpty()
            && (value > 0 || period.hasTrace(figure));
    return isTrace ? Cell.of("T" + mark) : cell(rounded.toPlainString() + mark, value, figure);
  }

  /** A value, highlighted if it holds or equals the record of its dates. */
  private Cell marked(Period part, Figure figure) {
    Cell cell = value(part, figure);
    double shown = Objects.requireNonNullElse(cell.number(), Double.NaN);
    Figure extreme = isYear ? figure : figure.extreme();
    boolean isRecord =
        List.of(HOTTEST, COLDEST, WETTEST).contains(extreme)
            && !isDry(part, extreme)
            && ofDays(part, extreme).filter(day -> day.value(extreme) == shown).isPresent()
            && part.daysInAllYears(extreme).stream().map(Period::year).distinct().count()
                >= RECORD_YEARS_MIN;
    return new Cell(cell.text(), cell.number(), cell.unit(), isRecord);
  }

  private static boolean isDry(Period period, Figure figure) {
    return figure.equals(WETTEST) && period.value(figure) == 0;
  }

  private Cell normal(Period period, Figure figure) {
    double normal = period.normal(figure);
    return Double.isNaN(normal)
        ? MISSING
        : cell(rounded(normal, decimals(figure)).toPlainString(), normal, figure);
  }

  private Cell departure(Period period, Figure figure) {
    double departure = period.departure(figure);
    if (Double.isNaN(departure)) {
      return MISSING;
    }
    BigDecimal rounded = rounded(departure, decimals(figure));
    return cell(
        (rounded.signum() > 0 ? "+" : "")
            + rounded.toPlainString()
            + (period.isIncomplete(figure) ? INCOMPLETE : ""),
        departure,
        figure);
  }

  private Cell cell(String text, double number, Figure figure) {
    return new Cell(text, number, climate.unitCode(figure), false);
  }

  private int decimals(Figure figure) {
    return climate.unit(figure).equals("in") ? 2 : 1;
  }

  private static BigDecimal rounded(double value, int decimals) {
    return BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP);
  }

  /** The last day on which the extreme of a period occurred, with + if an earlier one equals it. */
  private Cell date(Period period, Figure figure) {
    List<Period> days =
        period.days(figure).stream()
            .filter(day -> day.value(figure) == period.value(figure))
            .toList();
    if (!figure.isExtreme() || days.isEmpty() || isDry(period, figure)) {
      return Cell.EMPTY;
    }
    Period last = days.getLast();
    String month = period.equals(whole) ? " " + ReportText.month(last.label).substring(0, 3) : "";
    return Cell.of(dayOfMonth(last) + month + (days.size() > 1 ? "+" : ""));
  }

  /** The day that holds the record of an extreme on the dates of a period. */
  private static Optional<Period> ofDays(Period period, Figure figure) {
    return ClimateFigures.extreme(
        period.daysInAllYears(figure), figure, figure.kind() == Kind.HIGHEST);
  }

  /** The record of the report's period. A record day counts even if its month has no value. */
  private Optional<Period> ofYears(Figure figure, boolean highest) {
    Stream<Period> years = climate.years.stream().filter(one -> !one.mayBe(!highest, figure));
    return figure.kind() == (highest ? Kind.HIGHEST : Kind.LOWEST)
        ? ofDays(whole, figure)
        : ClimateFigures.extreme(ClimateFigures.known(years, figure), figure, highest);
  }

  private Cell record(Optional<Period> holder, Figure figure) {
    return holder.map(period -> value(period, figure)).orElse(MISSING);
  }

  private static Cell year(Optional<Period> holder, Figure figure) {
    return holder
        .filter(period -> !isDry(period, figure))
        .map(period -> Cell.of(Integer.parseInt(period.year())))
        .orElse(Cell.EMPTY);
  }

  /**
   * Counted from the nearer end. A period in progress has none, nor has one that gaps may have
   * moved towards that end.
   */
  private Cell rank(Figure figure) {
    double value = whole.value(figure);
    List<Period> years =
        ClimateFigures.known(climate.years.stream(), figure).stream()
            .filter(one ->
                one.label.equals(whole.label) || !one.mayBe(one.value(figure) < value, figure))
            .toList();
    long above = years.stream().filter(one -> one.value(figure) > value).count();
    long below = years.stream().filter(one -> one.value(figure) < value).count();
    if (years.size() < 2
        || years.stream().noneMatch(one -> one.label.equals(whole.label))
        || whole.mayBe(above > below, figure)) {
      return Cell.EMPTY;
    }
    return Cell.of(
        (above + below + 1 < years.size() ? "tied " : "")
            + ordinal(Math.min(above, below) + 1)
            + (above <= below ? "highest of " : "lowest of ")
            + years.size()
            + (whole.isIncomplete(figure) ? INCOMPLETE : ""));
  }

  /** With a space after it; empty for the first. */
  private static String ordinal(long rank) {
    int last = rank % 100 / 10 == 1 || rank % 10 > 3 ? 0 : (int) (rank % 10);
    return rank == 1 ? "" : rank + List.of("th ", "st ", "nd ", "rd ").get(last);
  }
}
