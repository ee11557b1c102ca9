package org.mesohub.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.TimeRange;

/**
 * The meanings that curators have given to fields, for some stations and times. Every reader passes
 * its own reading of a field through {@link #resolve}, unless the put's mapping names the field.
 *
 * @param changes oldest first
 * @param current the present id of a station
 */
public record FieldChanges(List<Change> changes, UnaryOperator<String> current) {
  /** The sources under which the messages of consoles and InfluxDB clients are stored. */
  public static final Set<String> SENDER_SOURCES = Set.of("console", "influx");

  public static final FieldChanges NONE = new FieldChanges(List.of(), id -> id);

  /**
   * @param station its present id; empty for the network
   * @param period the times of the rows
   * @param sensor its heading is the name of a field or, for any field of a column, a label
   */
  public record Change(String station, TimeRange period, SensorRecord sensor) {
    /** Whether it concerns a field that has been read as a column. */
    public boolean concerns(String name, @Nullable Column read) {
      return names(name) || (isOfColumn() && Objects.equals(sensor.former(), read));
    }

    /** Whether it concerns stored values. A name may have a sender's tag before it. */
    public boolean concerns(FieldMeaning stored) {
      return concerns(stored.heading(), stored.column()) || qualifies(stored);
    }

    /** Whether stored values have its meaning. */
    public boolean hasRead(FieldMeaning stored) {
      return stored.isCurated()
          && (names(stored.heading()) || qualifies(stored))
          && sensor.scale().compareTo(stored.factor()) == 0
          && stored
              .column()
              .equals(sensor.withTableSeconds(stored.column().intervalSeconds()).column());
    }

    /**
     * Whether it names a field for one sensor of a sender, whose values are in its former column.
     */
    public boolean qualifies(FieldMeaning stored) {
      return stored.column().equals(sensor.former())
          && sensor.heading().endsWith("." + stored.heading());
    }

    public boolean names(String name) {
      String heading = sensor.heading();
      return heading.equalsIgnoreCase(name)
          || (sensor.isName() && heading.contains("*") && Glob.matches(heading, name));
    }

    /** Whether a mapping that names a column by this pattern has read its heading. */
    public boolean fits(String pattern) {
      return Glob.alternatives(pattern).stream()
          .anyMatch(one -> Glob.matches(one, sensor.heading()));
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

  /** Who says in which unit a field is. */
  public enum UnitSource {
    /** Nobody, so the unit of a change applies. */
    NONE,
    /** A sender's protocol, which yields to a change of that unit by the field or by its column. */
    PROTOCOL,
    /** A table, which yields only to a change of that unit by the heading. */
    TABLE
  }

  /**
   * The reading of a field under the last change that concerns it. It is no longer a curator's if a
   * stated unit goes before that of the change.
   *
   * @param read by the sender's format, an answer or detection
   */
  public SensorRecord resolve(SensorRecord read, UnitSource unit) {
    Change change = last(read);
    if (change == null) {
      return read;
    }
    Column column = read.column();
    SensorRecord set = change.sensor;
    Column former = set.former();
    if (change.isOfColumn()) {
      set = set.withMeaning(set.untimed(), set.scale().multiply(read.scale()));
    } else if (column != null) {
      set = set.withTableSeconds(column.intervalSeconds());
    }
    boolean correctsUnit =
        change.isOfColumn()
            ? unit == UnitSource.PROTOCOL
            : former == null || (column != null && former.unit().equals(column.unit()));
    return unit != UnitSource.NONE && column != null && !correctsUnit
        ? set.inUnit(column.unit())
        : set;
  }

  private @Nullable Change last(SensorRecord read) {
    for (int i = changes.size() - 1; i >= 0; i--) {
      if (changes.get(i).concerns(read.heading(), read.column())) {
        return changes.get(i);
      }
    }
    return null;
  }

  /**
   * What the values of a field keep of their reading. Under a change of their column, they keep its
   * factor beside that of the field.
   *
   * @param resolved what {@link #resolve} has made of the reading
   */
  public List<FieldMeaning> meanings(SensorRecord read, SensorRecord resolved) {
    Change change = last(read);
    Column column = resolved.column();
    if (change == null || column == null || !change.isOfColumn()) {
      return resolved.meaning();
    }
    boolean isCurated = resolved.basis() == SensorRecord.Basis.SET;
    return List.of(
        new FieldMeaning(column, read.heading(), read.unitCell(), resolved.scale(), isCurated),
        new FieldMeaning(
            column,
            resolved.heading(),
            "",
            isCurated ? change.sensor.scale() : resolved.scale(),
            isCurated));
  }

  /**
   * A field that is read under these changes.
   *
   * @param meanings under those that apply to a row
   */
  public ReadField field(
      String station, FieldMeaning planned, Function<FieldChanges, List<FieldMeaning>> meanings) {
    return new ReadField(
        station,
        planned,
        changes.stream().map(one -> new ReadField.Rows(one.station, one.period)).toList(),
        (id, micros) -> meanings.apply(at(id, micros)));
  }
}
