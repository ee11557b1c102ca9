package org.mesohub.weather.overview;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.PeriodAnchor;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * The extremes and the rain of a station's local day. They are those of the daily summary. Later
 * rows update them only where the outcome is certain; otherwise they become stale. Not thread-safe.
 */
public final class Today {
  static final String TEMPERATURE = "air_temperature";
  static final String DOUBTFUL_RAIN = "Today's rain has a step that may be a fault";
  private static final String SUMMARY = "daily_temperature";
  private static final int HOUR_SECONDS = 3_600;
  private static final List<String> EXTREMES = Subject.extremes(TEMPERATURE);

  /** What one request for statistics computes. */
  public enum Part {
    EXTREMES(SUMMARY, List.of("min", "max")),
    RAIN(Subject.PRECIPITATION, List.of("sum", "trace"));

    private final String variable;
    private final List<String> statistics;

    Part(String variable, List<String> statistics) {
      this.variable = variable;
      this.statistics = statistics;
    }

    /** The options for the days of the selected range, each in its station's zone. */
    public StatisticsOptions options(Selection selection) {
      var options = new StatisticsOptions();
      options.selection = selection;
      options.variables = List.of(variable);
      options.statistics = statistics;
      options.zone = StationZones.OWN;
      return options;
    }
  }

  /**
   * Numbers are NaN, and their units empty, where unknown.
   *
   * @param trace whether all of the rain was traces, which add nothing to it
   */
  public record Figures(
      ZoneId zone,
      double min,
      double max,
      String temperatureUnit,
      double rain,
      boolean trace,
      String rainUnit) {
    /** Without the figures to which one of some variables may have contributed. */
    Figures without(List<String> variables) {
      boolean hasExtremes = variables.stream().noneMatch(Today::isTemperature);
      boolean hasRain = variables.stream().noneMatch(Today::isRain);
      return new Figures(
          zone,
          hasExtremes ? min : Double.NaN,
          hasExtremes ? max : Double.NaN,
          hasExtremes ? temperatureUnit : "",
          hasRain ? rain : Double.NaN,
          hasRain && trace,
          hasRain ? rainUnit : "");
    }
  }

  private final ZoneId zone;
  private final TimeRange range;
  private final Set<Part> stale = EnumSet.allOf(Part.class);
  private final Map<Column, RainColumn> gauges = new HashMap<>(2);

  /** A source of the extremes, in their unit. */
  private @Nullable Column thermometer;

  private boolean isUsualSensor;

  /** Whether an extreme may be reported for the whole date, and so prevail over later samples. */
  private boolean isOfDate;

  /** The time of the last temperature that may have been removed, and so may explain an extreme. */
  private long removedMicros = Long.MIN_VALUE;

  /** Columns with a value today. Values at 00 UTC do not count: they may be of a daily table. */
  private final Set<Column> sampled = new HashSet<>(2);

  private double min = Double.NaN;
  private double max = Double.NaN;
  private double rain = Double.NaN;
  private boolean trace;
  private boolean doubtful;
  private String rainUnit = "";

  public Today(ZoneId zone, long nowMicros) {
    this.zone = zone;
    LocalDate date = Instant.ofEpochSecond(nowMicros / 1_000_000).atZone(zone).toLocalDate();
    this.range = new TimeRange(start(date), start(date.plusDays(1)));
  }

  private long start(LocalDate date) {
    return TimeUnit.SECONDS.toMicros(date.atStartOfDay(zone).toEpochSecond());
  }

  public ZoneId zone() {
    return zone;
  }

  public TimeRange range() {
    return range;
  }

  /** The time before which only the last readings of a running total matter. */
  public long neededFromMicros() {
    return range.fromMicros() - Reports.MARGIN;
  }

  public Figures figures() {
    return new Figures(
        zone,
        min,
        max,
        thermometer == null ? "" : thermometer.unit(),
        rain,
        trace && rain == 0,
        rainUnit);
  }

  /** A phrase for each reason to distrust its figures. */
  public Stream<String> faults() {
    return doubtful ? Stream.of(DOUBTFUL_RAIN) : Stream.empty();
  }

  public boolean isStale(Part part) {
    return stale.contains(part);
  }

  public void invalidate(Part part) {
    stale.add(part);
  }

  /** Makes a part unknown; {@link #observe} and {@link #take} follow. */
  public void reset(Part part) {
    stale.remove(part);
    if (part == Part.RAIN) {
      gauges.clear();
      doubtful = false;
      rain = Double.NaN;
      rainUnit = "";
    } else {
      thermometer = null;
      sampled.clear();
      min = Double.NaN;
      max = Double.NaN;
    }
  }

  /** Takes rows of the station that the statistics of a part have read. */
  public void observe(Part part, ObservationBatch batch, int from, int to) {
    noteRemoved(batch, from, to);
    for (ColumnVector cells : batch.columns()) {
      if (part == Part.RAIN && isRain(cells.column().variable())) {
        observeRain(cells, batch.timeMicros(), from, to);
      } else if (part == Part.EXTREMES) {
        for (int row = to - 1; row >= from && batch.timeMicros()[row] > range.fromMicros(); row--) {
          if (cells.isPresent(row) && batch.timeMicros()[row] % Day.MICROS != 0) {
            sampled.add(cells.column());
            break;
          }
        }
      }
    }
  }

  private void noteRemoved(ObservationBatch batch, int from, int to) {
    for (ColumnVector cells : batch.columns()) {
      int row = to - 1;
      while (row >= from && cells.states()[row] != CellState.MISSING) {
        row--;
      }
      if (row >= from && isTemperature(cells.column().variable())) {
        removedMicros = Math.max(removedMicros, batch.timeMicros()[row]);
      }
    }
  }

  private void observeRain(ColumnVector cells, long[] times, int from, int to) {
    RainColumn gauge = null;
    for (int row = from; row < to; row++) {
      if (cells.isPresent(row)) {
        gauge = gauge == null ? gauges.computeIfAbsent(cells.column(), RainColumn::new) : gauge;
        gauge.add(times[row], amount(cells, row));
      }
    }
  }

  /**
   * Takes a result of the statistics of a part.
   *
   * @param columns those that were read
   */
  public void take(Part part, StatisticsRow row, List<Column> columns) {
    boolean isKnown =
        !Double.isNaN(row.values()[0]) || (part == Part.EXTREMES && !Double.isNaN(row.values()[1]));
    // The day of a gauge that is read once a day begins at that hour.
    long middle = PeriodAnchor.of(row.range().toMicros(), (int) TimeUnit.DAYS.toSeconds(1));
    if (!isKnown || !range.contains(middle)) {
      return;
    }
    if (part == Part.RAIN) {
      rain = row.values()[0];
      trace = row.values()[1] == 1;
      doubtful = BasisWords.isDoubtful(row.basis());
      rainUnit = row.unit();
      return;
    }
    List<String> basis = List.of(row.basis().split(" ", -1));
    List<Column> sources =
        columns.stream()
            .map(LoggedStatistic::asExtreme)
            .filter(column -> basis.contains(VariableNames.of(column)))
            .toList();
    // The summary may have moved a logger's extremes to a series that is not stored.
    Column series = sources.isEmpty() ? Column.decimal(TEMPERATURE, 0, "") : sources.get(0);
    if (thermometer == null
        || (!isUsualSensor && Value.PREFERENCE.compare(series, thermometer) < 0)) {
      thermometer = series.withUnit(row.unit());
      isUsualSensor = row.variable().equals(SUMMARY);
      isOfDate = sources.isEmpty() || sources.stream().anyMatch(Today::mayBeOfDate);
      min = row.values()[0];
      max = row.values()[1];
    }
  }

  private static boolean mayBeOfDate(Column source) {
    return source.intervalSeconds() == 0
        ? EXTREMES.contains(source.variable())
        : IntervalExtremes.coversDay(source);
  }

  /** Takes rows of the station that are later than all before. */
  public void append(ObservationBatch batch, int from, int to) {
    noteRemoved(batch, from, to);
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      String variable = null;
      for (int row = from; row < to; row++) {
        if (!cells.isPresent(row)) {
          continue;
        }
        long time = batch.timeMicros()[row];
        variable = variable == null ? LoggedStatistic.asExtreme(column).variable() : variable;
        if ((variable.equals(TEMPERATURE) || EXTREMES.contains(variable))
            && column.kind() != ValueKind.TEXT) {
          appendTemperature(column, variable, batch, row, Value.number(cells, row));
        } else if (isRain(column.variable())) {
          appendRain(column, time, amount(cells, row));
        } else if (column.equals(Day.TABLE_DATE)) {
          stale.addAll(List.of(Part.values()));
        }
      }
    }
  }

  /**
   * @param variable the temperature, or the extreme that the column holds
   */
  private void appendTemperature(
      Column column, String variable, ObservationBatch batch, int row, double value) {
    Column main = thermometer;
    if (main != null && column.sensor() > main.sensor()) {
      return;
    }
    // Reported extremes replace the samples once they cover the day, which is in its last hour.
    long margin = sampled.size() > 1 ? TimeUnit.SECONDS.toMicros(HOUR_SECONDS) : 0;
    if (main == null
        || !sampled.contains(column)
        || column.intervalSeconds() > HOUR_SECONDS
        || !column.unit().equals(main.unit())
        || batch.timeMicros()[row] + margin >= range.toMicros()) {
      stale.add(Part.EXTREMES);
      return;
    }
    double low = variable.endsWith("_maximum") ? min : Math.min(min, value);
    double high = variable.endsWith("_minimum") ? max : Math.max(max, value);
    Column atMainLevel = column.withLevel(main.level());
    if ((low == min && high == max)
        || (!atMainLevel.equals(column)
            && batch.indexOf(atMainLevel).stream()
                .anyMatch(at -> batch.columns().get(at).isPresent(row)))) {
      return;
    }
    Column meant = LoggedStatistic.asExtreme(column);
    boolean mayBeExplained =
        !variable.equals(TEMPERATURE)
            && removedMicros
                > batch.timeMicros()[row] - TimeUnit.SECONDS.toMicros(column.intervalSeconds());
    if (isOfDate
        || mayBeExplained
        || mayBeOfDate(column)
        || Double.isNaN(low + high)
        || meant.sensor() != main.sensor()
        || !meant.level().equals(main.level())) {
      stale.add(Part.EXTREMES);
    } else {
      min = low;
      max = high;
    }
  }

  private void appendRain(Column column, long time, double amount) {
    RainColumn gauge = gauges.get(column);
    if (gauge == null || Double.isNaN(rain) || time >= range.toMicros()) {
      stale.add(Part.RAIN);
      return;
    }
    if (gauges.size() == 1 && column.unit().equals(rainUnit) && gauge.adds(time, amount, range)) {
      rain += amount;
    } else if (rain != 0
        || !gauges.values().stream().allMatch(one -> one.isDry(range))
        || !gauge.repeats(amount)) {
      stale.add(Part.RAIN);
    }
    gauge.add(time, amount);
  }

  private static boolean isTemperature(String variable) {
    return variable.equals(TEMPERATURE)
        || EXTREMES.contains(LoggedStatistic.extremeNamed(variable).orElse(variable));
  }

  /** Whether totals read a variable, including the texts that say how to read others. */
  static boolean isRain(String variable) {
    return Reports.VARIABLES.contains(variable)
        || variable.equals(Reports.METAR)
        || variable.equals(Reports.FLAGS);
  }

  private static double amount(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Texts ? Double.NaN : Value.number(cells, row);
  }
}
