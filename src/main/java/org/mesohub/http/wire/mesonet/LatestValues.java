package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.observation.CellState;
import org.mesohub.storage.scan.AnswerSources.Source;

/**
 * The latest value of each sensor of a station, out of several answers. More than one may tell of a
 * sensor: that of rain in a day has the rain in an hour of its rows, too.
 */
final class LatestValues {
  /**
   * A value and what is known of it.
   *
   * @param time microseconds
   * @param state as in {@link CellState}
   * @param failures bits of {@link Checks.Check}
   */
  record Value(
      Sensor sensor,
      long time,
      byte state,
      long unscaled,
      @Nullable String text,
      byte failures,
      List<Source> sources) {
    /** Cells that take as much memory. */
    int cells() {
      return 2 + (text == null ? 0 : text.length() / RowFunction.CELL_BYTES);
    }

    boolean isOfSameSensor(Value other) {
      return sensor.name().equals(other.sensor.name()) && sensor.isOf(other.sensor.column());
    }

    /** One that is missing tells less than any other. */
    boolean isBetter(Value other) {
      return state >= 0 == other.state >= 0 ? time > other.time : state >= 0;
    }
  }

  private final List<Value> values = new ArrayList<>();

  /**
   * Takes the values of an answer.
   *
   * @return how many cells more are held
   */
  int add(StationColumns part) {
    int more = 0;
    for (int sensor = 0; sensor < part.sensors.size(); sensor++) {
      for (int row = 0; row < part.rows; row++) {
        if (part.states[sensor][row] != CellState.ABSENT) {
          more += add(part.value(sensor, row));
        }
      }
    }
    return more;
  }

  private int add(Value value) {
    for (int i = 0; i < values.size(); i++) {
      Value known = values.get(i);
      if (known.isOfSameSensor(value)) {
        if (!value.isBetter(known)) {
          return 0;
        }
        values.set(i, value);
        return value.cells() - known.cells();
      }
    }
    values.add(value);
    return value.cells();
  }

  /** All of them, in as many rows as they have times. */
  StationColumns series() {
    values.sort(
        Comparator.comparing((Value value) -> value.sensor.name())
            .thenComparing(value -> value.sensor.column(), Sensor.ORDER));
    var sensors = new ArrayList<Sensor>();
    String name = "";
    int number = 0;
    for (Value value : values) {
      number = value.sensor.name().equals(name) ? number + 1 : 1;
      name = value.sensor.name();
      sensors.add(value.sensor.numbered(number));
    }
    long[] times = values.stream().mapToLong(Value::time).distinct().sorted().toArray();
    StationColumns series = StationColumns.at(times, sensors);
    for (int i = 0; i < values.size(); i++) {
      series.set(i, Arrays.binarySearch(times, values.get(i).time), values.get(i));
    }
    return series;
  }
}
