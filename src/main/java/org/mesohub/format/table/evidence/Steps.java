package org.mesohub.format.table.evidence;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;

/** Evidence from the successive values of each station in a column, in either order of time. */
public abstract class Steps {
  /** Further stations of a table give no such evidence. */
  public static final int STATIONS_MAX = 64;

  static final long HOUR = 3_600_000_000L;

  /** A station's latest value. */
  static final class Last {
    long clock;
    double value;

    /** The length of the spell that ends with it, as the subclass defines that. */
    long spell;
  }

  private final @Nullable Last[] stations = new Last[STATIONS_MAX];

  /** Null if the column's steps show nothing. */
  public static @Nullable Steps of(Column column) {
    if (RainSteps.VARIABLES.contains(column.variable()) && Units.convertible(column.unit(), "mm")) {
      return new RainSteps(column);
    }
    return column.variable().startsWith("air_temperature") ? new TemperatureSteps() : null;
  }

  /** Takes a value with what the table's clock showed, in microseconds. */
  public final void add(int station, long clock, double value) {
    Last last = stations[station];
    if (last == null) {
      last = new Last();
      stations[station] = last;
    } else if (clock != last.clock) {
      step(last, clock, value);
    }
    last.clock = clock;
    last.value = value;
  }

  abstract void step(Last last, long clock, double value);

  /** What the steps of another column of the table say against the reading of this one. */
  public @Nullable Finding beside(ColumnReading reading, @Nullable Steps other) {
    return null;
  }

  /** What the steps say against the unit of their column, if the input does not state it. */
  public @Nullable Finding otherUnit(ColumnReading reading) {
    return null;
  }

  /** What the steps say against the reading of their column. */
  public @Nullable Finding finding(ColumnReading reading) {
    return null;
  }
}
