package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.precipitation.Amounts;

/** The rows of one station, column by column. */
final class StationColumns {
  /** Beside the bits of the checks: the value was adjusted. */
  static final int ADJUSTED = 64;

  /** Beside the bits of the checks: the value is missing, because it cannot be adjusted. */
  static final int UNADJUSTABLE = 32;

  /** Beside the bits of the checks: the value is an estimate. */
  static final int ESTIMATED = 16;

  private static final int ROWS_FIRST = 2;

  /** The arrays of a sensor take as much as so many cells, even for one row. */
  private static final int CHARGED_ROWS_MIN = 3;

  /** Decimal places of computed values, as in statistics. */
  private static final int SCALE = 6;

  List<Sensor> sensors;
  int rows;
  long[] time;
  final byte[][] states;
  final long[][] unscaled;
  final @Nullable String[] @Nullable [] texts;

  /** Bits of {@link Checks.Check} by sensor and row; null while none of its values failed. */
  private final byte[] @Nullable [] failures;

  /** By row; filled only for {@code hfmetars=0}. */
  final List<HighFrequencyReports.Evidence> evidence = new ArrayList<>();

  /** By row, a position in {@link #sourceSets}. Shared between selections, like the times. */
  private int[] sourceCodes;

  private final List<List<Source>> sourceSets;

  /** Of {@link #inputs()}: the cells of {@link GaugeRules#COLUMN}, each from a time on. */
  NavigableMap<Long, String> gaugeRules = Collections.emptyNavigableMap();

  private @Nullable StationColumns inputs;

  StationColumns(List<Sensor> sensors) {
    this(sensors, new long[ROWS_FIRST]);
  }

  private StationColumns(List<Sensor> sensors, long[] time) {
    this(sensors, time, new int[time.length], new ArrayList<>(2));
    sourceSets.add(List.of());
    clearFrom(0);
  }

  private StationColumns(
      List<Sensor> sensors, long[] time, int[] sourceCodes, List<List<Source>> sourceSets) {
    this.sensors = sensors;
    this.time = time;
    this.sourceCodes = sourceCodes;
    this.sourceSets = sourceSets;
    this.states = new byte[sensors.size()][];
    this.unscaled = new long[sensors.size()][];
    this.texts = new String[sensors.size()][];
    this.failures = new byte[sensors.size()][];
  }

  /** Rows of these times, which have no values yet. */
  static StationColumns at(long[] time, List<Sensor> sensors) {
    var series = new StationColumns(sensors, time);
    series.rows = time.length;
    return series;
  }

  private void clearFrom(int sensor) {
    for (int i = sensor; i < states.length; i++) {
      states[i] = new byte[time.length];
      unscaled[i] = new long[time.length];
      Arrays.fill(states[i], CellState.ABSENT);
    }
  }

  /** Some of the sensors, whose cells are shared with this series, followed by empty ones. */
  StationColumns select(List<Integer> positions, List<Sensor> empty) {
    var all = new ArrayList<Sensor>();
    positions.forEach(i -> all.add(sensors.get(i)));
    all.addAll(empty);
    var selected = new StationColumns(all, time, sourceCodes, sourceSets);
    selected.rows = rows;
    selected.clearFrom(positions.size());
    for (int i = 0; i < positions.size(); i++) {
      int from = positions.get(i);
      selected.states[i] = states[from];
      selected.unscaled[i] = unscaled[from];
      selected.texts[i] = texts[from];
      selected.failures[i] = failures[from];
    }
    return selected;
  }

  /** The sensors from one position up to another. */
  StationColumns slice(int from, int to) {
    return select(IntStream.range(from, to).boxed().toList(), List.of());
  }

  /** With a computed sensor in place of those of its name. */
  StationColumns with(Sensor sensor, ColumnVector cells) {
    List<Integer> others =
        IntStream.range(0, sensors.size())
            .filter(i -> !sensors.get(i).name().equals(sensor.name()))
            .boxed()
            .toList();
    StationColumns series = select(others, List.of(sensor));
    int last = others.size();
    series.states[last] = Arrays.copyOf(cells.states(), rows);
    if (cells instanceof ColumnVector.Texts words) {
      var own = new String[rows];
      Arrays.setAll(own, row -> words.isPresent(row) ? words.dictionary()[words.codes()[row]] : "");
      series.texts[last] = own;
    } else {
      series.unscaled[last] = Arrays.copyOf(((ColumnVector.Decimals) cells).unscaled(), rows);
    }
    return series;
  }

  /** The {@link Product#inputs} of the same rows. */
  StationColumns inputs() {
    return inputs == null ? slice(0, 0) : inputs;
  }

  /** Attaches them to this series. */
  StationColumns withInputs(StationColumns attached) {
    inputs = attached;
    return this;
  }

  /**
   * A sensor's numbers, without those that failed any of some checks, given as bits. Valid until
   * rows are removed.
   */
  ColumnVector.Decimals vector(int sensor, int checks) {
    boolean shared = failures[sensor] == null;
    byte[] passed = shared ? states[sensor] : Arrays.copyOf(states[sensor], rows);
    long[] digits = shared ? unscaled[sensor] : Arrays.copyOf(unscaled[sensor], rows);
    for (int row = 0; failures[sensor] != null && row < rows; row++) {
      if ((failures(sensor, row) & checks) != 0) {
        passed[row] = CellState.MISSING;
        digits[row] = 0;
      }
    }
    return new ColumnVector.Decimals(sensors.get(sensor).column(), rows, passed, digits);
  }

  /** The numbers of all sensors, after quality control. */
  List<ColumnVector> vectors(Checks checks) {
    return IntStream.range(0, sensors.size())
        .<ColumnVector>mapToObj(i -> vector(i, checks.removedBits()))
        .toList();
  }

  ObservationBatch batch(Site site, List<ColumnVector> columns) {
    return new ObservationBatch(rows, List.of(site.key()), new int[rows], time, columns);
  }

  /** Empty for none. */
  String gaugeRulesAt(long micros) {
    Map.Entry<Long, String> found = gaugeRules.floorEntry(micros);
    return found == null ? "" : found.getValue();
  }

  /** Sets those of a row that is later than all that have some. */
  void setGaugeRules(long micros, String cell) {
    if (!cell.equals(gaugeRulesAt(micros))) {
      gaugeRules = gaugeRules.isEmpty() ? new TreeMap<>() : gaugeRules;
      gaugeRules.put(micros, cell);
    }
  }

  /** Computed values as cells; NaN is absent, and {@link Amounts#TRACE} the code of a trace. */
  static ColumnVector decimals(Column column, double[] values, int rows) {
    var scales = new byte[rows];
    var digits = new long[rows];
    Arrays.fill(scales, (byte) SCALE);
    for (int row = 0; row < rows; row++) {
      if (values[row] != 0) {
        double value = values[row] == Amounts.TRACE ? Trace.CODE.toDouble() : values[row];
        double scaled = value * Decimal.pow10(SCALE);
        boolean fits = Math.abs(scaled) < 1e18;
        scales[row] = fits ? (byte) SCALE : CellState.ABSENT;
        digits[row] = fits ? Math.round(scaled) : 0;
      }
    }
    return new ColumnVector.Decimals(column, rows, scales, digits);
  }

  /** Removes the rows of other times from this series and its inputs. */
  StationColumns retainTimes(LongPredicate wanted) {
    var keep = new BitSet(rows);
    for (int row = 0; row < rows; row++) {
      keep.set(row, wanted.test(time[row]));
    }
    return retain(keep);
  }

  StationColumns retainTimes(TimeRange range) {
    int from = RunBounds.after(time, 0, rows, range.fromMicros() - 1);
    var keep = new BitSet(rows);
    keep.set(from, RunBounds.after(time, from, rows, range.toMicros() - 1));
    return retain(keep);
  }

  /** Removes the other rows, also from its inputs; none may be added afterwards. */
  StationColumns retain(BitSet keep) {
    evidence.clear();
    int kept = keep.cardinality();
    if (kept == rows) {
      return this;
    }
    time = compact(time, keep, new long[kept]);
    sourceCodes = compact(sourceCodes, keep, new int[kept]);
    for (int i = 0; i < states.length; i++) {
      compact(states[i], keep, states[i]);
      compact(unscaled[i], keep, unscaled[i]);
      if (texts[i] != null) {
        compact(texts[i], keep, texts[i]);
      }
      if (failures[i] != null) {
        compact(failures[i], keep, failures[i]);
      }
    }
    rows = kept;
    if (inputs != null) {
      inputs.retain(keep);
    }
    return this;
  }

  /** Copies some elements of an array to the start of another, or of itself. */
  private static <T> T compact(T array, BitSet keep, T out) {
    for (int from = keep.nextSetBit(0), to, at = 0; from >= 0; from = keep.nextSetBit(to)) {
      to = keep.nextClearBit(from);
      System.arraycopy(array, from, out, at, to - from);
      at += to - from;
    }
    return out;
  }

  List<Source> sources(int row) {
    return sourceSets.get(sourceCodes[row]);
  }

  /** Of all rows. */
  List<Source> sources() {
    var all = new LinkedHashSet<Source>();
    for (int row = 0; row < rows; row = RunBounds.end(sourceCodes, row, rows)) {
      all.addAll(sources(row));
    }
    return List.copyOf(all);
  }

  /** Sets a cell of a row that has none of this sensor. */
  void set(int sensor, int row, LatestValues.Value value) {
    states[sensor][row] = value.state();
    unscaled[sensor][row] = value.unscaled();
    if (value.state() >= 0 && !sources(row).containsAll(value.sources())) {
      sourceSets.add(Stream.concat(sources(row).stream(), value.sources().stream()).toList());
      sourceCodes[row] = sourceSets.size() - 1;
    }
    if (value.text() != null) {
      texts[sensor] = new String[time.length];
      texts[sensor][row] = value.text();
    }
    if (value.failures() != 0) {
      failures[sensor] = new byte[time.length];
      failures[sensor][row] = value.failures();
    }
  }

  private static int chargedRows(int rows) {
    return rows == 0 ? 0 : Math.max(CHARGED_ROWS_MIN, rows);
  }

  /**
   * Adds rows of a batch that has the columns of the sensors.
   *
   * @return cells that they take the memory of: long texts count for several
   */
  long add(ObservationBatch batch, int from, int to, IntFunction<List<Source>> rowSources) {
    int count = to - from;
    long held = (1L + states.length) * (chargedRows(rows + count) - chargedRows(rows));
    if (rows + count > time.length) {
      grow(Math.max(rows + count, 2 * rows));
    }
    for (int row = from, end = from; row < to; row = end) {
      List<Source> own = rowSources.apply(end++);
      while (end < to && rowSources.apply(end) == own) {
        end++;
      }
      Arrays.fill(sourceCodes, rows + row - from, rows + end - from, sourceSets.size());
      sourceSets.add(own);
    }
    System.arraycopy(batch.timeMicros(), from, time, rows, count);
    for (int i = 0; i < states.length; i++) {
      ColumnVector cells = batch.columns().get(i);
      if (cells instanceof ColumnVector.Decimals decimals) {
        System.arraycopy(decimals.states(), from, states[i], rows, count);
        System.arraycopy(decimals.unscaled(), from, unscaled[i], rows, count);
      } else {
        Arrays.fill(states[i], rows, rows + count, CellState.ABSENT);
        held += cells instanceof ColumnVector.Texts some ? addTexts(i, some, from, to) : 0;
      }
    }
    rows += count;
    return held;
  }

  private long addTexts(int sensor, ColumnVector.Texts cells, int from, int to) {
    long held = 0;
    for (int row = from; row < to; row++) {
      if (cells.isPresent(row)) {
        @Nullable String[] own = texts[sensor];
        if (own == null) {
          own = new String[time.length];
          texts[sensor] = own;
        }
        String text = cells.dictionary()[cells.codes()[row]];
        states[sensor][rows + row - from] = cells.states()[row];
        own[rows + row - from] = text;
        held += text.length() / RowFunction.CELL_BYTES;
      }
    }
    return held;
  }

  /** A value failed checks or was adjusted; it may be missing from now on. */
  void fail(int sensor, int row, int checks, boolean isMissing) {
    byte[] own = failures[sensor];
    if (own == null) {
      own = new byte[time.length];
      failures[sensor] = own;
    }
    own[row] |= (byte) checks;
    if (isMissing) {
      states[sensor][row] = CellState.MISSING;
    }
  }

  LatestValues.Value value(int sensor, int row) {
    @Nullable String[] own = texts[sensor];
    return new LatestValues.Value(
        sensors.get(sensor),
        time[row],
        states[sensor][row],
        unscaled[sensor][row],
        own == null ? null : own[row],
        (byte) marks(sensor, row),
        sources(row));
  }

  /** Which checks a value failed, as bits; 0 for none. */
  int failures(int sensor, int row) {
    return marks(sensor, row) & ~(ADJUSTED | UNADJUSTABLE | ESTIMATED);
  }

  /** Whether some value of a sensor in a range of times was adjusted. */
  boolean isAdjusted(int sensor, TimeRange range) {
    return hasMark(sensor, range, ADJUSTED);
  }

  boolean hasEstimates(int sensor) {
    return hasMark(sensor, TimeRange.ALL, ESTIMATED);
  }

  /** Whether a sensor lacks a value that cannot be adjusted. */
  boolean hasUnadjustable(int sensor) {
    return hasMark(sensor, TimeRange.ALL, UNADJUSTABLE);
  }

  boolean hasUnadjustable() {
    for (int sensor = 0; sensor < failures.length; sensor++) {
      if (hasUnadjustable(sensor)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasMark(int sensor, TimeRange range, int bit) {
    int found =
        failures[sensor] == null ? rows : Arrays.binarySearch(time, 0, rows, range.fromMicros());
    for (int row = found < 0 ? -found - 1 : found; row < rows && range.contains(time[row]); row++) {
      if ((marks(sensor, row) & bit) != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Marks the values of the last sensor that are derived from adjusted or estimated inputs of their
   * rows.
   */
  void inheritAdjusted(StationColumns from) {
    int last = sensors.size() - 1;
    byte[] own = null;
    for (Sensor used : sensors.get(last).derivedFrom()) {
      int input = from.sensors.indexOf(used);
      for (int row = 0; from.failures[input] != null && row < rows; row++) {
        int marks = from.marks(input, row) & (ADJUSTED | ESTIMATED);
        if (states[last][row] >= 0 && marks != 0) {
          own = own == null ? new byte[rows] : own;
          own[row] |= (byte) marks;
        }
      }
    }
    failures[last] = own;
  }

  private int marks(int sensor, int row) {
    byte[] own = failures[sensor];
    return own == null ? 0 : own[row];
  }

  /** Whether any value of a sensor failed a check. */
  boolean isFlagged(int sensor) {
    for (int row = 0; failures[sensor] != null && row < rows; row++) {
      if (failures(sensor, row) != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Counts the sensors of each variable anew, without those that only other stations have. One
   * whose value is missing counts.
   */
  void number() {
    var own = new ArrayList<>(sensors);
    int number = 0;
    for (int i = 0; i < own.size(); i++) {
      Sensor sensor = own.get(i);
      number = sensor.number() == 1 ? 0 : number;
      boolean alone = sensor.number() == 1 && (i + 1 == own.size() || own.get(i + 1).number() == 1);
      if (!alone && hasCells(i)) {
        own.set(i, sensor.numbered(++number));
      }
    }
    sensors = own;
  }

  /** Whether the station has the sensor, even if all its values are missing. */
  boolean hasCells(int sensor) {
    for (int row = 0; row < rows; row++) {
      if (states[sensor][row] != CellState.ABSENT) {
        return true;
      }
    }
    return false;
  }

  private void grow(int length) {
    time = Arrays.copyOf(time, length);
    sourceCodes = Arrays.copyOf(sourceCodes, length);
    for (int i = 0; i < states.length; i++) {
      states[i] = Arrays.copyOf(states[i], length);
      unscaled[i] = Arrays.copyOf(unscaled[i], length);
      failures[i] = failures[i] == null ? null : Arrays.copyOf(failures[i], length);

      @Nullable String[] own = texts[i];
      if (own != null) {
        texts[i] = Arrays.copyOf(own, length);
      }
    }
  }

  /** Whether a sensor has any value. */
  boolean has(int sensor) {
    for (int row = 0; row < rows; row++) {
      if (states[sensor][row] >= 0) {
        return true;
      }
    }
    return false;
  }

  /** Row of a sensor's value nearest to an instant, -1 without any; of two the later. */
  int nearest(int sensor, long micros) {
    int best = -1;
    for (int row = 0; row < rows; row++) {
      if (states[sensor][row] >= 0
          && (best < 0 || Math.abs(time[row] - micros) <= Math.abs(time[best] - micros))) {
        best = row;
      }
    }
    return best;
  }
}
