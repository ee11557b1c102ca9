package org.mesohub.weather.overview;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.check.Housekeeping;
import org.mesohub.weather.statistics.time.Gaps;

/** The times of a station's last reports, and the last number in each column. Not thread-safe. */
public final class Recent {
  private static final String FLAGGED_BAD = "Flagged bad";
  private static final String FLAGGED_SUSPECT = "Flagged suspect";

  /** The number of rows from which the interval is estimated. */
  public static final int ROWS = 33;

  /** An hourly value stays current until the next one is overdue. */
  private static final long CURRENT_MICROS_MIN = TimeUnit.MINUTES.toMicros(65);

  private static final Comparator<Value> ORDER =
      Comparator.comparing(Value::column, Value.PREFERENCE)
          .thenComparing(Comparator.comparingLong(Value::timeMicros).reversed())
          .thenComparing(Value::column);

  private final Map<Column, Value> values = new HashMap<>();

  private record Marked(long timeMicros, ValueMark mark) {}

  /** The last marked value of each column. */
  private final Map<Column, Marked> marked = new TreeMap<>();

  private long lastRowMicros = Long.MIN_VALUE;

  private long[] times = {};
  private long intervalMicros = -1;

  /** Takes rows of the station that are later than all before. */
  public void add(UsableRows rows, int from, int to) {
    ObservationBatch batch = rows.batch();
    LongStream added =
        rows.reports().get(from, to).stream().mapToLong(row -> batch.timeMicros()[from + row]);
    long[] all = LongStream.concat(Arrays.stream(times), added).toArray();
    times = Arrays.copyOfRange(all, Math.max(0, all.length - ROWS), all.length);
    lastRowMicros = batch.timeMicros()[to - 1];
    intervalMicros = -1;
    for (ColumnVector cells : batch.columns()) {
      byte[] states = cells.states();
      int row = cells.column().kind() == ValueKind.TEXT ? -1 : to - 1;
      while (row >= from && states[row] < 0) {
        row--;
      }
      Decimal number = row < from ? null : Value.decimal(cells, row);
      if (number != null) {
        values.put(cells.column(), new Value(cells.column(), batch.timeMicros()[row], number));
      }
    }
    for (var row : rows.marks().subMap(from, to).entrySet()) {
      row.getValue()
          .forEach((column, mark) -> mark(column, batch.timeMicros()[row.getKey()], mark));
    }
  }

  private void mark(Column column, long time, ValueMark mark) {
    marked.put(column, new Marked(time, mark));
    if (mark.has(ValueMark.UNADJUSTABLE)) {
      // An older value in another unit must not stand in for the unknown one.
      String name = VariableNames.of(column);
      values
          .values()
          .removeIf(one -> one.timeMicros() < time && VariableNames.of(one.column()).equals(name));
    }
  }

  public boolean isEmpty() {
    return lastRowMicros == Long.MIN_VALUE;
  }

  /** Long.MIN_VALUE without rows. */
  public long lastMicros() {
    return lastRowMicros;
  }

  /** The time of the last row with a measurement, or a default if there is none. */
  public long lastReportMicros(long otherwise) {
    return times.length == 0 ? otherwise : times[times.length - 1];
  }

  /** 0 if unknown. */
  public long intervalMicros() {
    if (intervalMicros < 0) {
      intervalMicros = Gaps.intervalOf(times);
    }
    return intervalMicros;
  }

  /** The time before which no row matters; Long.MIN_VALUE while there are too few. */
  public long neededFromMicros() {
    return times.length < ROWS ? Long.MIN_VALUE : Math.min(times[0], currentFromMicros());
  }

  /** Allows for stations whose rows alternate between sensors. */
  private long currentFromMicros() {
    return lastReportMicros(lastRowMicros) - Math.max(CURRENT_MICROS_MIN, 2 * intervalMicros());
  }

  /** A phrase for each reason for which values that would be current are not usable. */
  public Stream<String> faults() {
    if (times.length == 0 && !isEmpty()) {
      return Stream.of("Its rows have no measurements");
    }
    return sensorFaults().stream().map(Faults.OfSensor::phrase).distinct();
  }

  /** The sensors that {@link #faults} names. */
  public List<Faults.OfSensor> sensorFaults() {
    var faults = new ArrayList<Faults.OfSensor>();
    marked.forEach((column, last) -> {
      String cause = last.timeMicros < currentFromMicros() ? "" : fault(column, last);
      boolean isFlagged = cause.equals(FLAGGED_BAD) || cause.equals(FLAGGED_SUSPECT);
      if (!cause.isEmpty()) {
        faults.add(
            new Faults.OfSensor(column.variable(), Wording.label(column), cause, isFlagged, ""));
      }
    });
    return Faults.phrased(faults);
  }

  /** Empty if the sensor has recovered, or has failed only some of its current values. */
  private String fault(Column column, Marked last) {
    Value kept = values.get(column);
    long keptMicros = kept == null ? Long.MIN_VALUE : kept.timeMicros();
    if (last.mark.has(ValueMark.UNADJUSTABLE)) {
      return "Unknown (" + Unadjustable.CAUSE + ")";
    }
    if (keptMicros > last.timeMicros || !Housekeeping.isMeasurement(column)) {
      return "";
    }
    if (last.mark.has(ValueMark.BAD) || last.mark.has(ValueMark.SUSPECT)) {
      return last.mark.has(ValueMark.BAD) ? FLAGGED_BAD : FLAGGED_SUSPECT;
    }
    return keptMicros < currentFromMicros() ? "Failing quality control" : "";
  }

  /** The values that are about as new as the last report, the preferred columns first. */
  public List<Value> current() {
    long from = currentFromMicros();
    var current = new ArrayList<>(values.values());
    current.removeIf(value -> value.timeMicros() < from);
    current.sort(ORDER);
    return current;
  }
}
