package org.mesohub.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;

/**
 * The meanings that curators have given to fields, for some stations and times. Every reader passes
 * its own reading of a field through {@link #resolve}, unless the put's mapping names the field.
 *
 * @param changes oldest first
 * @param current the present id of a station
 */
@Internal(shared = true)
public record FieldChanges(List<Change> changes, UnaryOperator<String> current) {
  /** The sources under which the messages of consoles and InfluxDB clients are stored. */
  public static final Set<String> SENDER_SOURCES = Set.of("console", "influx");

  public static final FieldChanges NONE = new FieldChanges(List.of(), id -> id);

  /**
   * @param station its present id; empty for the network
   * @param period the times of the rows
   * @param sensor its heading is the name of a field or, for any field of a column, a label
   */
  @Internal(shared = true)
  public record Change(String station, TimeRange period, SensorRecord sensor) {
    /** Whether it concerns a field that has been read as a column. */
    public boolean concerns(String name, @Nullable Column read) {
      return names(name) || (isOfColumn() && Objects.equals(sensor.former(), read));
    }

    boolean names(String name) {
      String heading = sensor.heading();
      return heading.equalsIgnoreCase(name)
          || (sensor.isName() && heading.contains("*") && Glob.matches(heading, name));
    }

    public boolean isOfColumn() {
      Column former = sensor.former();
      return former != null && ColumnText.label(former).equals(sensor.heading());
    }
  }

  public FieldChanges plus(List<Change> later) {
    return new FieldChanges(Stream.concat(changes.stream(), later.stream()).toList(), current);
  }

  /** Whether a curator has said what a field is, so that nobody needs to be asked. */
  public boolean settles(String name, Column read) {
    return !of(name, read).isEmpty();
  }

  public boolean isEmpty() {
    return changes.isEmpty();
  }

  /** Those that concern one field. */
  public FieldChanges of(String name, @Nullable Column read) {
    return new FieldChanges(
        changes.stream().filter(one -> one.concerns(name, read)).toList(), current);
  }

  /** Those that apply to a row: the network's, then the station's own. */
  public FieldChanges at(String station, long micros) {
    if (changes.isEmpty()) {
      return this;
    }
    String id = current.apply(station);
    List<Change> found = new ArrayList<>();
    for (String owner : id.isEmpty() ? List.of("") : List.of("", id)) {
      for (Change change : changes) {
        if (change.station.equals(owner) && change.period.contains(micros)) {
          found.add(change);
        }
      }
    }
    return new FieldChanges(found, current);
  }

  /**
   * The reading of a field under the last change that concerns it. A unit that the input states
   * stays, unless a curator has corrected just that unit of this field.
   *
   * @param read by the sender's format, an answer or detection
   * @param statesUnit whether the input gives the unit of that reading
   */
  public SensorRecord resolve(SensorRecord read, boolean statesUnit) {
    Column column = read.column();
    for (int i = changes.size() - 1; i >= 0; i--) {
      Change change = changes.get(i);
      if (change.concerns(read.heading(), column)) {
        SensorRecord set = change.sensor;
        Column former = set.former();
        if (change.isOfColumn()) {
          set = set.withMeaning(set.untimed(), set.scale().multiply(read.scale()));
        } else if (column != null) {
          set = set.withTableSeconds(column.intervalSeconds());
        }
        boolean correctsUnit =
            !change.isOfColumn()
                && (former == null || (column != null && former.unit().equals(column.unit())));
        return statesUnit && column != null && !correctsUnit ? set.inUnit(column.unit()) : set;
      }
    }
    return read;
  }
}
