package org.mesohub.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Unadjustable;
import org.mesohub.query.VariableNames;

/** The times of a station's last rows, and the last number in each column. Not thread-safe. */
@Internal(shared = true)
public final class Recent {
  /** The number of rows from which the interval is estimated. */
  public static final int ROWS = 33;

  /** An hourly value stays current until the next one is overdue. */
  private static final long CURRENT_MICROS_MIN = TimeUnit.MINUTES.toMicros(65);

  private static final Comparator<Value> ORDER =
      Comparator.comparing(Value::column, Value.PREFERENCE)
          .thenComparing(Comparator.comparingLong(Value::timeMicros).reversed())
          .thenComparing(Value::column);

  private final Map<Column, Value> values = new HashMap<>();

  /** By label, the time of the last value that could not be adjusted. */
  private final Map<String, Long> unadjustable = new TreeMap<>();

  private long[] times = {};
  private long intervalMicros = -1;

  /** Takes rows of the station that are later than all before. */
  public void add(ObservationBatch batch, int from, int to) {
    int added = Math.min(ROWS, to - from);
    int kept = Math.min(ROWS - added, times.length);
    var next = new long[kept + added];
    System.arraycopy(times, times.length - kept, next, 0, kept);
    System.arraycopy(batch.timeMicros(), to - added, next, kept, added);
    times = next;
    intervalMicros = -1;
    Unadjustable.find(batch, from, to, (station, time, label) -> unadjustable.put(label, time));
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
    for (ColumnVector cells : unadjustable.isEmpty() ? List.<ColumnVector>of() : batch.columns()) {
      Long time = unadjustable.get(VariableDictionary.label(cells.column()));
      if (time != null) {
        // An older value in another unit must not stand in for the unknown one.
        String name = VariableNames.of(cells.column());
        values
            .values()
            .removeIf(
                one -> one.timeMicros() < time && VariableNames.of(one.column()).equals(name));
      }
    }
  }

  public boolean isEmpty() {
    return times.length == 0;
  }

  /** Long.MIN_VALUE without rows. */
  public long lastMicros() {
    return isEmpty() ? Long.MIN_VALUE : times[times.length - 1];
  }

  /** 0 if unknown. */
  public long intervalMicros() {
    if (intervalMicros < 0) {
      intervalMicros = Interval.of(times);
    }
    return intervalMicros;
  }

  /** The time before which no row matters; Long.MIN_VALUE while there are too few. */
  public long neededFromMicros() {
    return times.length < ROWS ? Long.MIN_VALUE : Math.min(times[0], currentFromMicros());
  }

  /** Allows for stations whose rows alternate between sensors. */
  private long currentFromMicros() {
    return lastMicros() - Math.max(CURRENT_MICROS_MIN, 2 * intervalMicros());
  }

  /** A phrase for each value that would be current if it could be adjusted. */
  public Stream<String> faults() {
    return unadjustable.entrySet().stream()
        .filter(last -> last.getValue() >= currentFromMicros())
        .map(last -> last.getKey() + ": unknown (" + Unadjustable.CAUSE + ")");
  }

  /** The values that are about as new as the last row, the preferred columns first. */
  public List<Value> current() {
    long from = currentFromMicros();
    var current = new ArrayList<>(values.values());
    current.removeIf(value -> value.timeMicros() < from);
    current.sort(ORDER);
    return current;
  }
}
