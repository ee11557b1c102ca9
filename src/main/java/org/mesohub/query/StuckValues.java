package org.mesohub.query;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Persistence and rate checks with fixed limits, for rows in time order for each station. Reports
 * spans. Holds the last value of every station and column. Not thread-safe.
 *
 * <p>A released type that the node does not use: its checks are in {@code quality.check}.
 */
public final class StuckValues {
  /**
   * Limits of a variable.
   *
   * @param unchangedMicros longest time without a change
   * @param step most that a value changes within {@link #STEP_MICROS}, in the dictionary's unit
   */
  private record Limits(long unchangedMicros, double step) {}

  /** What was found. */
  public enum Check {
    /** The value did not change. */
    PERSISTENCE,
    /** The value changed by more than is possible. */
    STEP
  }

  /**
   * A span of time in which a check failed, both ends included.
   *
   * @param rows values in it
   */
  public record Span(
      StationKey station,
      Column column,
      Check check,
      long fromMicros,
      long toMicros,
      long rows,
      double from,
      double to) {}

  private static final long HOUR = 3_600_000_000L;
  private static final long STEP_MICROS = HOUR;

  private static final Map<String, Limits> LIMITS =
      Map.of(
          "air_temperature", new Limits(24 * HOUR, 25),
          "dew_point_temperature", new Limits(24 * HOUR, 25),
          "wind_speed", new Limits(48 * HOUR, 40),
          "wind_from_direction", new Limits(48 * HOUR, Double.POSITIVE_INFINITY),
          "air_pressure_at_mean_sea_level", new Limits(24 * HOUR, 2_000),
          "altimeter_setting", new Limits(24 * HOUR, 2_000),
          "surface_air_pressure", new Limits(24 * HOUR, 2_000));

  private record Series(StationKey station, Column column) {}

  private static final class Last {
    long since;
    long time;
    double value;
    long rows;
  }

  private final Consumer<Span> found;
  private final Map<Series, Last> series = new HashMap<>();

  public StuckValues(Consumer<Span> found) {
    this.found = found;
  }

  public void take(ObservationBatch batch) {
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      Limits limits = LIMITS.get(column.variable());
      if (limits == null || column.kind() == ValueKind.TEXT) {
        continue;
      }
      String unit = VariableDictionary.variable(column.variable()).orElseThrow().unit();
      Units.Conversion conversion = Units.conversion(column.unit(), unit);
      @Nullable Last[] known = new @Nullable Last[batch.stations().size()];
      for (int row = 0; row < batch.rows(); row++) {
        if (cells.isPresent(row)) {
          int station = batch.station()[row];
          Last last = known[station];
          if (last == null) {
            last =
                series.computeIfAbsent(
                    new Series(batch.stations().get(station), column), s -> new Last());
            known[station] = last;
          }
          StationKey key = batch.stations().get(station);
          next(
              key,
              column,
              limits,
              last,
              batch.timeMicros()[row],
              conversion.apply(cells.doubleAt(row)));
        }
      }
    }
  }

  private void next(
      StationKey station, Column column, Limits limits, Last last, long time, double value) {
    if (last.rows > 0 && value == last.value) {
      last.time = time;
      last.rows++;
      return;
    }
    if (last.rows > 0) {
      ended(station, column, limits, last);
      double change = Math.abs(value - last.value);
      if (time - last.time <= STEP_MICROS && change > limits.step) {
        found.accept(new Span(station, column, Check.STEP, last.time, time, 2, last.value, value));
      }
    }
    last.since = time;
    last.time = time;
    last.value = value;
    last.rows = 1;
  }

  private void ended(StationKey station, Column column, Limits limits, Last last) {
    if (last.time - last.since > limits.unchangedMicros) {
      found.accept(
          new Span(
              station,
              column,
              Check.PERSISTENCE,
              last.since,
              last.time,
              last.rows,
              last.value,
              last.value));
    }
  }

  /** Tells spans that had not ended with the last row. */
  public void finish() {
    series.forEach(
        (of, last) -> {
          Limits limits = LIMITS.get(of.column.variable());
          if (limits != null && last.rows > 0) {
            ended(of.station, of.column, limits, last);
          }
        });
    series.clear();
  }
}
