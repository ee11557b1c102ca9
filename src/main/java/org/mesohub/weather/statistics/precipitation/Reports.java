package org.mesohub.weather.statistics.precipitation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.DryReports;
import org.mesohub.observation.MadisAmounts;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.time.Micros;

/** The precipitation reports of a batch, by kind and in millimetres. Not thread-safe. */
public final class Reports {
  static final String GAUGE = PlainNames.GAUGE_TOTAL;

  /** In order of preference. */
  public static final List<String> VARIABLES =
      List.of(
          PlainNames.PRECIPITATION,
          PlainNames.SINCE_0000_UTC,
          PlainNames.SINCE_LOCAL_MIDNIGHT,
          GAUGE);

  public static final List<String> COUNTERS = VARIABLES.subList(1, VARIABLES.size());

  /** The variable that shows which hours without a {@link #METAR_HOUR} were dry. */
  public static final String METAR = "raw_report";

  public static final Column METAR_HOUR = Column.decimal(PlainNames.PRECIPITATION, 3_600, "[in_i]");

  /**
   * The kinds of the zeros that SYNOP texts imply: see {@link DryPeriods}. No gauge has their
   * number.
   */
  private static final Column DRY_SYNOP =
      Column.decimal(PlainNames.PRECIPITATION, 21_600, "mm").withSensor(1_000_000);

  static final Column DRY_SINCE_0300 = DRY_SYNOP.withInterval(86_400);

  /** The variable that shows which amounts without an interval are from MADIS. */
  public static final String FLAGS = MadisAmounts.FLAGS;

  /**
   * How far before or after it a report can affect another, in microseconds; but see {@link
   * Counter#MEMORY}.
   */
  static final long WINDOW = 2 * Micros.DAY;

  /**
   * Microseconds before a range whose reports every read of totals has: the memory of the reports
   * that reach into it.
   */
  public static final long MARGIN = Counter.MEMORY + Micros.DAY;

  /** The same after a range: the window of the reports that reach out of it. */
  public static final long MARGIN_AFTER = WINDOW + Micros.DAY;

  /** A counter's step is long if it exceeds this: no day can have it. */
  static final long STEP_MAX = Micros.DAY * 3 / 2;

  /** The better source first: the first gauge, and amounts before counters. */
  static final Comparator<Column> AUTHORITY =
      Comparator.comparingInt(Column::sensor)
          .thenComparingInt(column -> VARIABLES.indexOf(column.variable()))
          .thenComparing(Column::level);

  private static final Comparator<Column> PREFERENCE =
      Comparator.comparingInt(Column::sensor)
          .thenComparingInt(column -> VARIABLES.indexOf(column.variable()))
          .thenComparing(column -> column.intervalSeconds() == 0)
          .thenComparingInt(Column::intervalSeconds)
          .thenComparing(Column::level);

  private final List<Column> kinds;
  private final List<Stored> stored = new ArrayList<>();
  private final int metarPosition;
  private final int metarKind;
  private final double[][] millimetres;
  private List<ColumnVector> vectors = List.of();
  private long[] times = {};

  /**
   * @param flags position of the quality flags of an amount without an interval; else -1
   */
  private record Stored(int position, int flags, int kind, Units.Conversion conversion) {}

  /**
   * @param header columns in their stored units
   */
  public Reports(List<Column> header, Predicate<Column> wanted) {
    this(header, wanted, "mm");
  }

  /**
   * @param unit the unit of all values that are otherwise millimetres
   */
  public Reports(List<Column> header, Predicate<Column> wanted, String unit) {
    Predicate<Column> usable =
        wanted.and(
            column -> column.kind() != ValueKind.TEXT && Units.convertible(column.unit(), unit));
    metarPosition = wanted.test(METAR_HOUR) ? header.indexOf(Column.text(METAR)) : -1;
    var distinct = new TreeSet<>(PREFERENCE);
    header.stream().filter(usable).forEach(distinct::add);
    if (metarPosition >= 0) {
      Stream.of(METAR_HOUR, DRY_SYNOP, DRY_SINCE_0300).filter(wanted).forEach(distinct::add);
    }
    kinds = List.copyOf(distinct);
    metarKind = distinct.headSet(METAR_HOUR).size();
    for (int position = 0; position < header.size(); position++) {
      Column column = header.get(position);
      if (usable.test(column)) {
        Column flags = VariableDictionary.flags(column);
        stored.add(
            new Stored(
                position,
                MadisAmounts.mayMark(flags) ? header.indexOf(flags) : -1,
                distinct.headSet(column).size(),
                Units.conversion(column.unit(), unit)));
      }
    }
    millimetres = new double[kinds.size()][0];
  }

  /** The instant that decides the period of an amount. */
  public static long instant(Column kind, long start, long end) {
    return end - start > STEP_MAX && isCounter(kind)
        ? instantOfStep(start, end)
        : Micros.anchor(start, end);
  }

  /**
   * A long step of a counter belongs to its end, since no fixed margin would show it to an earlier
   * period.
   */
  static long instantOfStep(long start, long end) {
    return end - start > STEP_MAX ? end - 1 : Micros.anchor(start, end);
  }

  /** Whether one of some variables accumulates. */
  public static boolean hasCounter(List<String> variables) {
    return COUNTERS.stream().anyMatch(variables::contains);
  }

  /** Whether a kind of report accumulates. */
  public static boolean isCounter(Column kind) {
    return COUNTERS.contains(kind.variable());
  }

  /** Whether a kind stands for SYNOP reports that state that nothing fell. */
  static boolean isDrySynop(Column kind) {
    return kind.sensor() == DRY_SYNOP.sensor();
  }

  /** The name of a kind in results. */
  public static String name(Column kind) {
    return VariableNames.of(isDrySynop(kind) ? kind.withSensor(0) : kind);
  }

  /** A column of each variable, interval, sensor and level, in order of preference. */
  public List<Column> kinds() {
    return kinds;
  }

  public void read(ObservationBatch batch) {
    begin(batch);
    convert(0, batch.rows());
  }

  /** As {@link #read}, but a row has its {@link #millimetres} only after {@link #convert}. */
  @Internal
  public void begin(ObservationBatch batch) {
    vectors = batch.columns();
    times = batch.timeMicros();
    for (int kind = 0; kind < millimetres.length; kind++) {
      if (millimetres[kind].length < batch.rows()) {
        millimetres[kind] = new double[batch.rows()];
      }
    }
  }

  /** Reads the rows {@code from} to {@code to - 1} of the batch. */
  @Internal
  public void convert(int from, int to) {
    for (double[] ofKind : millimetres) {
      Arrays.fill(ofKind, from, to, Double.NaN);
    }
    for (Stored column : stored) {
      convert(column, from, to);
    }
    if (metarPosition >= 0) {
      judgeDryHours((ColumnVector.Texts) vectors.get(metarPosition), from, to);
    }
  }

  private void convert(Stored column, int from, int to) {
    ColumnVector cells = vectors.get(column.position);
    byte[] states = cells.states();
    double[] out = millimetres[column.kind];
    long[] digits = cells instanceof ColumnVector.Decimals decimals ? decimals.unscaled() : null;
    double dry = column.conversion.apply(0);
    for (int row = from; row < to; row++) {
      if (states[row] >= 0 && Double.isNaN(out[row]) && !hasUnknownPeriod(column, row)) {
        if (digits != null && digits[row] == 0) {
          out[row] = dry;
          continue;
        }
        double value =
            digits != null
                ? Decimal.toDouble(digits[row], states[row])
                : Double.parseDouble(Float.toString(((ColumnVector.Floats) cells).values()[row]));
        out[row] = Trace.is(cells.column(), value) ? Amounts.TRACE : column.conversion.apply(value);
      }
    }
  }

  /** The text decides whether an hour without an amount, or with zero, was dry. */
  private void judgeDryHours(ColumnVector.Texts metars, int from, int to) {
    double[] hourly = millimetres[metarKind];
    for (int row = from; row < to; row++) {
      if (metars.isPresent(row) && (Double.isNaN(hourly[row]) || hourly[row] == 0)) {
        String report = metars.dictionary()[metars.codes()[row]];
        int station = DryReports.drySynopStation(report);
        int kind =
            station < 0
                ? -1
                : kinds.indexOf(DryReports.isIndian(station) ? DRY_SINCE_0300 : DRY_SYNOP);
        if (kind >= 0) {
          millimetres[kind][row] = 0;
        }
        boolean dry = hourly[row] == 0 ? DryReports.allowsZero(report) : DryReports.isDry(report);
        hourly[row] = dry ? 0 : Double.NaN;
      }
    }
  }

  /** MADIS, whose flags are single letters, has providers that accumulate over unstated periods. */
  private boolean hasUnknownPeriod(Stored column, int row) {
    return column.flags >= 0
        && vectors.get(column.flags) instanceof ColumnVector.Texts flags
        && flags.isPresent(row)
        && MadisAmounts.isMark(flags.dictionary()[flags.codes()[row]]);
  }

  /**
   * Whether the rows {@code from} to {@code to - 1} have an amount of unknown period in a range.
   */
  public boolean skips(int from, int to, Supplier<TimeRange> range) {
    for (Stored column : stored) {
      for (int row = from; column.flags >= 0 && row < to; row++) {
        if (hasUnknownPeriod(column, row)
            && vectors.get(column.position).isPresent(row)
            && range.get().contains(times[row])) {
          return true;
        }
      }
    }
    return false;
  }

  public long[] times() {
    return times;
  }

  /** By row, NaN where there is no report; valid until the next {@link #read}. */
  public double[] millimetres(int kind) {
    return millimetres[kind];
  }

  /** The stored unit of the first report in some rows; null if they have none. */
  public @Nullable String unitOfFirst(int from, int to) {
    String unit = storedUnitOfFirst(from, to);
    for (int row = from; unit == null && metarPosition >= 0 && row < to; row++) {
      unit = millimetres[metarKind][row] == 0 ? METAR_HOUR.unit() : null;
    }
    return unit;
  }

  /** As {@link #unitOfFirst}, without the dry hours that METAR texts imply. */
  public @Nullable String storedUnitOfFirst(int from, int to) {
    String unit = null;
    int first = to;
    for (Stored column : stored) {
      ColumnVector cells = vectors.get(column.position);
      byte[] states = cells.states();
      int row = from;
      while (row < first && states[row] < 0) {
        row = RunBounds.end(states, row, first);
      }
      if (row < first) {
        first = row;
        unit = cells.column().unit();
      }
    }
    if (unit != null) {
      return unit;
    }
    for (int kind = kinds.size() - 1; kind >= 0 && isDrySynop(kinds.get(kind)); kind--) {
      if (Arrays.stream(millimetres[kind], from, to).anyMatch(amount -> amount == 0)) {
        return DRY_SYNOP.unit();
      }
    }
    return null;
  }
}
