package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.storage.scan.derived.HeldValues;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** One quantity, with the companion of its subject and the marks of derived values. */
final class ValueInput implements StorableInput {
  private static final Pattern MAXIMA = Pattern.compile(".*_(maximum|of_gust)|peak_wind_speed");

  final StatisticsRequest request;
  final QuantityCells cells;
  final TableDates dates;
  final ReportedExtremes reported;

  /** Whether each value is the mean of a day or more. */
  final boolean holdsMeans;

  final Samples samples = new Samples();
  final HourOrder byHour = new HourOrder();

  /** The days that one of its series has just finished. */
  final DayTable finished = new DayTable();

  private final Map<String, ValuePlan> plans = new HashMap<>();
  private final Subject subject;
  final LoneExtremes lone;
  private final boolean holdsMaxima;

  /** The companion's cells in the current batch, by unit. */
  private final Map<String, ColumnVector.Decimals> coalesced = new HashMap<>();

  /** Of the same level and sensor; the nearest interval first, as loggers sample directions. */
  private final List<QuantityCells> companions;

  private final int marksPosition;
  private final boolean mayHold;
  private @Nullable ObservationBatch rows;

  private long[] scratchTimes = {};
  private ColumnVector.@Nullable Texts marks;

  ValueInput(StatisticsRequest request, Subject subject, QuantityCells cells, LoneExtremes lone) {
    List<Column> header = lone.columns;
    this.lone = lone;
    this.mayHold = header.contains(HeldValues.COLUMN);
    this.request = request;
    this.subject = subject;
    this.holdsMaxima = MAXIMA.matcher(subject.variable()).matches();
    this.cells = cells;
    this.dates = new TableDates(header);
    Column own = cells.column();
    this.reported = new ReportedExtremes(request, subject, own, header);
    this.holdsMeans = ReportedExtremes.holdsMeans(own);
    this.companions =
        QuantityCells.of(
                header,
                other ->
                    other.variable().equals(subject.companion())
                        && other.level().equals(own.level())
                        && other.sensor() == own.sensor())
            .stream()
            .sorted(
                Comparator.comparingInt(
                    other -> Math.abs(other.column().intervalSeconds() - own.intervalSeconds())))
            .toList();
    this.marksPosition =
        name().equals(own.variable()) && Derived.named(own.variable()).isPresent()
            ? header.indexOf(Derivation.MARKS)
            : -1;
  }

  @Override
  public Subject subject() {
    return subject;
  }

  @Override
  public String name() {
    return VariableNames.of(cells.column());
  }

  @Override
  public List<String> identity() {
    return List.of(name(), VariableDictionary.label(cells.column()));
  }

  @Override
  public void read(ObservationBatch stored) {
    ObservationBatch batch = lone.apply(stored);
    cells.read(batch);
    dates.read(batch);
    reported.read(batch);
    companions.forEach(companion -> companion.read(batch));
    coalesced.clear();
    rows = mayHold ? stored : null;
    marks = marksPosition < 0 ? null : (ColumnVector.Texts) batch.columns().get(marksPosition);
  }

  @Override
  public boolean readsExtreme(Column column) {
    return (holdsMeans && reported.reads(subject.meaning(column)))
        || lone.target(column)
            .filter(moved ->
                (holdsMeans && reported.reads(moved)) || name().equals(VariableNames.of(moved)))
            .isPresent();
  }

  /** The companion's cells in the current batch: each row's first value. */
  ColumnVector.Decimals companion(String unit) {
    return coalesced.computeIfAbsent(unit, this::coalesce);
  }

  private ColumnVector.Decimals coalesce(String unit) {
    List<ColumnVector.Decimals> vectors =
        companions.stream()
            .filter(companion -> Units.convertible(companion.column().unit(), unit))
            .map(companion -> companion.in(unit))
            .toList();
    if (vectors.size() == 1) {
      return vectors.get(0);
    }
    var states = new byte[cells.rows()];
    var digits = new long[states.length];
    Arrays.fill(states, CellState.ABSENT);
    for (ColumnVector.Decimals vector : vectors) {
      for (int row = 0; row < states.length; row++) {
        if (states[row] < 0) {
          states[row] = vector.states()[row];
          digits[row] = vector.unscaled()[row];
        }
      }
    }
    Column column = Column.decimal(subject.variable(), 0, unit);
    return new ColumnVector.Decimals(column, states.length, states, digits);
  }

  /** The unit in which the companion is stored in some rows; null if they have no value of it. */
  @Nullable String companionUnit(int from, int to) {
    for (QuantityCells companion : companions) {
      String unit = companion.unitOfFirst(from, to);
      if (unit != null) {
        return unit;
      }
    }
    return null;
  }

  ValuePlan plan(String storedUnit) {
    return plans.computeIfAbsent(
        storedUnit, unit -> new ValuePlan(request, subject, cells.column(), unit));
  }

  /** Whether its values hold at the station of a row of the current batch. */
  boolean isHeld(int row) {
    return rows != null && HeldValues.holds(rows, row, cells.column());
  }

  /** A mean of no period, which takes the reports before the first. The row {@link #isHeld}. */
  HeldMean heldMean(int row) {
    return new HeldMean(
        new TimeRange(0, 0), HeldValues.endMicros(Objects.requireNonNull(rows), row));
  }

  /** Whether the current batch has any derived value. */
  boolean mayBeDerived() {
    return marks != null && marks.dictionary().length > 0;
  }

  boolean hasDerived(int from, int to) {
    return mayBeDerived() && hasDerived(marks, subject.variable(), from, to);
  }

  static boolean hasDerived(ColumnVector.@Nullable Texts texts, String variable, int from, int to) {
    for (int row = from; texts != null && row < to; row++) {
      if (texts.isPresent(row) && texts.dictionary()[texts.codes()[row]].contains(variable)) {
        return true;
      }
    }
    return false;
  }

  /** The unit of a station's series; null if these rows have no value. */
  private @Nullable String storedUnit(int from, int to) {
    String stored = cells.unitOfFirst(from, to);
    if (stored == null && subject.kind() == Subject.Kind.DIRECTION && hasCalm(from, to)) {
      stored = cells.column().unit();
    }
    if (stored == null && holdsMeans) {
      stored = reported.unit(from, to);
    }
    return stored;
  }

  @Override
  public @Nullable Series open(int from, int to, Supplier<Periods> periods, PeriodStore store) {
    String stored = storedUnit(from, to);
    if (stored == null) {
      return null;
    }
    Periods own = periods.get();
    var byTime = new ValueSeries(this, stored, own, store.new Log(), false);
    if (isByDays()) {
      byTime.preferringDays();
    }

    return cells.column().intervalSeconds() == 0
            && own.usualMicros() >= 23 * Micros.HOUR
            && hasOnlyDates(stored, from, to)
        ? new DatedSeries(
            this, own, byTime, new ValueSeries(this, stored, own, store.new Log(), true))
        : byTime;
  }

  /** Whether the values of some rows, or without any the first row, are all at 00 UTC. */
  private boolean hasOnlyDates(String unit, int from, int to) {
    IntPredicate hasValue = hasValue(unit);
    boolean any = false;
    for (int row = from; row < to; row++) {
      if (hasValue.test(row)) {
        if (dates.times()[row] % Micros.DAY != 0) {
          return false;
        }
        any = true;
      }
    }
    return any || dates.times()[from] % Micros.DAY == 0;
  }

  /** Which rows of the current batch have a value, or one of the daily extremes. */
  IntPredicate hasValue(String unit) {
    IntPredicate own = cells.in(unit)::isPresent;
    if (holdsMeans) {
      IntToDoubleFunction lows = reported.minima(unit);
      IntToDoubleFunction highs = reported.maxima(unit);
      return own.or(row -> !Double.isNaN(lows.applyAsDouble(row)))
          .or(row -> !Double.isNaN(highs.applyAsDouble(row)));
    }
    return own;
  }

  /** An array as long as the current batch, shared by the series. */
  long[] scratchTimes() {
    int rows = cells.times().length;
    scratchTimes = scratchTimes.length < rows ? new long[rows] : scratchTimes;
    return scratchTimes;
  }

  /** Whether each value is the highest of its time. */
  boolean holdsMaxima() {
    return holdsMaxima;
  }

  boolean holdsMinima() {
    return subject.variable().endsWith("_minimum");
  }

  /** A calm may come without a direction. */
  private boolean hasCalm(int from, int to) {
    if (companions.isEmpty()
        || companions.get(0).column().intervalSeconds() != cells.column().intervalSeconds()) {
      return false;
    }
    ColumnVector.Decimals speeds = companions.get(0).in(companions.get(0).column().unit());
    return IntStream.range(from, to).anyMatch(row -> QuantityCells.value(speeds, row) == 0);
  }

  /** Whether finished days can give the statistics of the request. */
  private boolean isByDays() {
    return request.isByDays()
        && marksPosition < 0
        && !request.computes(one ->
            one.appliesTo(subject.kind())
                && !one.isDegreeDays()
                && !one.is(Measure.Trait.LONG)
                && !SampleDays.MEASURES.contains(one));
  }

  @Override
  public boolean isStorable() {
    return !lone.lacksMean && isByDays() && !plan(cells.column().unit()).needsWind;
  }

  @Override
  public @Nullable Series record(
      int from, int to, Supplier<Periods> periods, TimeRange period, PeriodStore store) {
    String stored = storedUnit(from, to);
    return stored == null ? null : new RecordedSamples(this, stored, periods.get());
  }

  /** A daily table's extremes give a station without samples a series, which no block has. */
  @Override
  public boolean needsRows(Set<String> blocks) {
    String variable = subject.variable();
    return holdsMeans
        && !reported.isEmpty()
        && blocks.stream()
            .noneMatch(name -> name.equals(variable) || name.startsWith(variable + "_"));
  }

  /** The days must show that a series which may be a daily table is none. */
  @Override
  public boolean accepts(@Nullable Series series, DayBlock block, TimeRange days, Periods periods) {
    String unit = block.texts().get(0);
    ValueSeries timed = timed(series);
    if (timed == null
        ? !Units.convertible(unit, cells.column().unit())
        : !timed.isByDays() || !unit.equals(timed.storedUnit())) {
      return false;
    }
    if (series instanceof ValueSeries || cells.column().intervalSeconds() > 0) {
      return true;
    }
    var table = new DayTable(block);
    int from = table.rowAt(days.fromMicros());
    int to = table.rowAt(days.toMicros());
    long[] instants = table.get(DayColumn.INSTANT);
    long[] counts = table.get(DayColumn.COUNT);
    return (from == to && series == null)
        || IntStream.range(from, to)
            .anyMatch(row -> counts[row] > 1 || instants[row] % Micros.DAY != 0);
  }

  private static @Nullable ValueSeries timed(@Nullable Series series) {
    return series instanceof DatedSeries dated ? dated.byTime : (ValueSeries) series;
  }

  @Override
  public @Nullable Series skip(
      @Nullable Series series, DayBlock block, TimeRange days, Periods periods, PeriodStore store) {
    var table = new DayTable(block);
    ValueSeries own = timed(series);
    if (own == null) {
      if (table.rowAt(days.fromMicros()) == table.rowAt(days.toMicros())) {
        return null;
      }
      own =
          new ValueSeries(this, block.texts().get(0), periods, store.new Log(), false)
              .preferringDays();
    }
    own.skip(table, days);
    return own;
  }
}
