package org.mesohub.weather.statistics.series;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** All columns of one sensor, from which its {@link DailySummary} is made. */
final class DayInput implements StorableInput {
  final StatisticsRequest request;

  /** The element of the summary. */
  final Subject daily;

  /** That of the summary. */
  final String unit;

  final List<QuantityCells> cells;
  final List<DailySummary.Source> sources;

  /** The maxima of 24 hours, also where the element is the low. */
  final List<QuantityCells> maxima;

  final TableDates dates;
  ColumnVector.@Nullable Texts marks;

  /** By source, its series' name. */
  final List<String> sourceNames;

  /** A bit for each source that reports extremes. */
  final long reporting;

  /** A bit for each source that has values of the element, and is no mere companion. */
  final long matching;

  final ExtremeTimes extremeTimes;
  final BadCells removed;

  /** The days that one of its series has just finished. */
  final DayTable finished = new DayTable();

  private final String name;
  private final LoneExtremes lone;

  /** The current batch, if it may have held values. */
  private @Nullable ObservationBatch held;

  private final Map<Long, String> bases = new HashMap<>();
  private long lastBits;
  private String lastNames = "";

  /**
   * @param sensor has its level and number; without a level it includes the heights of a screen
   */
  DayInput(StatisticsRequest request, Subject daily, Column sensor, LoneExtremes lone) {
    this.request = request;
    this.daily = daily;

    this.lone = lone;
    this.name = daily.name() + suffix(sensor);
    this.unit = VariableDictionary.variable(daily.variable()).orElseThrow().unit();
    this.dates = new TableDates(lone.columns);
    this.maxima =
        QuantityCells.of(
            lone.columns,
            one ->
                one.variable().equals(daily.variable() + "_maximum")
                    && IntervalExtremes.coversDay(one));
    this.cells =
        QuantityCells.of(lone.columns, column -> isSource(column, sensor)).stream()
            .sorted(
                Comparator.comparingDouble((QuantityCells one) -> source(one.column()).distance())
                    .thenComparingInt(one -> -one.column().intervalSeconds()))
            .limit(SummaryDays.SOURCES_MAX)
            .toList();
    this.sourceNames = cells.stream().map(one -> VariableNames.of(one.column())).toList();
    this.sources = cells.stream().map(one -> source(one.column())).toList();
    this.reporting = bits(source -> sources.get(source).sign() != 0);
    this.matching = bits(source -> daily.matches(cells.get(source).column()));
    this.extremeTimes =
        new ExtremeTimes(lone.header, cells.stream().map(QuantityCells::column).toList());
    this.removed = new BadCells(lone.header);
  }

  private long bits(IntPredicate test) {
    return IntStream.range(0, sources.size()).filter(test).mapToLong(source -> 1L << source).sum();
  }

  /** One for the usual sensor, then one for each stated level and further sensor. */
  static List<SeriesInput> of(StatisticsRequest request, Subject daily, LoneExtremes lone) {
    var sensors = new TreeMap<>(Map.of("", Column.decimal(daily.variable(), 0, "")));
    lone.columns.stream().filter(daily::matches).forEach(one -> sensors.put(suffix(one), one));
    return sensors.values().stream()
        .<SeriesInput>map(one -> new DayInput(request, daily, one, lone))
        .toList();
  }

  private static String suffix(Column sensor) {
    return VariableNames.of(sensor.withInterval(0)).substring(sensor.variable().length());
  }

  private boolean isSource(Column column, Column sensor) {
    boolean takesScreen =
        sensor.level().isEmpty() && VariableDictionary.usualLevel(daily.variable()).equals("2");
    return (daily.matches(column) || column.variable().equals(daily.companion()))
        && column.intervalSeconds() <= 25 * 3_600
        && Units.convertible(column.unit(), unit)
        && column.sensor() == sensor.sensor()
        && (takesScreen ? source(column).distance() <= 1 : column.level().equals(sensor.level()));
  }

  private DailySummary.Source source(Column column) {
    boolean isOwn = column.variable().equals(daily.variable());
    int sign = column.variable().endsWith("_minimum") ? -1 : 1;
    return new DailySummary.Source(
        (daily.isGust() ? daily.matches(column) : !isOwn) ? sign : 0,
        column.intervalSeconds() * Micros.SECOND,
        column.level().isEmpty() ? 0 : Math.abs(Double.parseDouble(column.level()) - 2));
  }

  /** The series of some {@link DailySummary.Value#sources}, and whether any value is derived. */
  String basis(long bits) {
    if (bits != lastBits) {
      lastBits = bits;
      lastNames = bases.computeIfAbsent(bits, this::join);
    }
    return lastNames;
  }

  private String join(long bits) {
    return IntStream.range(0, cells.size())
        .filter(source -> (bits >>> source & 1) != 0)
        .mapToObj(sourceNames::get)
        .sorted()
        .collect(Collectors.joining(" ", "", (bits & SummaryDays.DERIVED) == 0 ? "" : " derived"));
  }

  @Override
  public Subject subject() {
    return daily;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<String> identity() {
    return List.of(name);
  }

  @Override
  public void read(ObservationBatch stored) {
    ObservationBatch batch = lone.apply(stored);
    cells.forEach(one -> one.read(batch));
    maxima.forEach(one -> one.read(batch));
    dates.read(batch);
    int position = lone.columns.indexOf(Derivation.MARKS);
    marks = position < 0 ? null : (ColumnVector.Texts) batch.columns().get(position);
    held = lone.columns.contains(HeldValues.COLUMN) ? stored : null;
    extremeTimes.read(stored);
    removed.read(stored);
  }

  /** Whether a source's values hold at the station of a row of the current batch. */
  boolean isHeld(int source, int row) {
    return held != null && HeldValues.holds(held, row, cells.get(source).column());
  }

  /** As {@link HeldValues#endMicros}, for a row that {@link #isHeld}. */
  long heldEndMicros(int row) {
    return HeldValues.endMicros(Objects.requireNonNull(held), row);
  }

  /** The position of the source whose values a stored column has; -1 for none. */
  int sourceOf(Column stored) {
    return Stream.concat(Stream.of(daily.meaning(stored)), lone.target(stored).stream())
        .filter(column -> daily.matches(column) && Units.convertible(column.unit(), unit))
        .mapToInt(column -> sourceNames.indexOf(VariableNames.of(column)))
        .max()
        .orElse(-1);
  }

  @Override
  public boolean readsExtreme(Column column) {
    return sourceOf(column) >= 0;
  }

  private boolean hasValues(int from, int to) {
    return cells.stream().anyMatch(one -> one.unitOfFirst(from, to) != null);
  }

  @Override
  public @Nullable Series open(int from, int to, Supplier<Periods> periods, PeriodStore store) {
    return hasValues(from, to) ? new DaySeries(this, periods.get(), store) : null;
  }

  @Override
  public boolean isStorable() {
    return !lone.lacksMean;
  }

  @Override
  public @Nullable Series record(
      int from, int to, Supplier<Periods> periods, TimeRange period, PeriodStore store) {
    return hasValues(from, to) ? new RecordedSummary(this, periods.get()) : null;
  }

  @Override
  public boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods) {
    return series == null || ((DaySeries) series).hasUnitsOf(block);
  }

  @Override
  public Series skip(
      @Nullable Series series, DayBlock block, TimeRange days, Periods periods, PeriodStore store) {
    DaySeries own = series == null ? new DaySeries(this, periods, store) : (DaySeries) series;
    own.skip(block, days);
    return own;
  }
}
