package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.observation.Column;

/**
 * The records of a table, placed on the columns of one file by their {@link ColumnIdentity}. A
 * record names a column as an earlier file had it, perhaps at another position or with another
 * serial number or unit.
 */
public final class PlacedRecords implements Recall {
  private final List<String> recorded;
  private final List<String> headings;
  private final List<SensorRecord> sensors = new ArrayList<>();
  private final Map<Integer, List<SensorRecord>> rivals = new TreeMap<>();

  /** By the index of a column, the records that have its identity under another reference. */
  private final Map<Integer, List<SensorRecord>> moved = new TreeMap<>();

  private final FieldChanges changes;

  /**
   * @param recorded the headings to which the positions of the records refer
   * @param headings those of the file
   * @param isStored whether the file's stations have values in a column
   */
  public PlacedRecords(
      Recall records, List<String> recorded, List<String> headings, Predicate<Column> isStored) {
    this.recorded = recorded;
    this.headings = headings;
    records.sensors().forEach(this::place);
    // A record with the very heading of a column goes before those that may have moved to it.
    Set<String> kept = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    sensors.forEach(one -> kept.add(one.heading()));
    moved.keySet().removeIf(index -> kept.contains(reference(index)));
    rivals.keySet().removeIf(index -> kept.contains(reference(index)) || moved.containsKey(index));
    moved.forEach((index, all) -> choose(index, all, isStored));
    this.changes =
        new FieldChanges(
            records.changes().changes().stream().flatMap(this::placed).toList(),
            records.changes().current());
  }

  @Override
  public List<SensorRecord> sensors() {
    return sensors;
  }

  @Override
  public Map<Integer, List<SensorRecord>> rivals() {
    return rivals;
  }

  @Override
  public FieldChanges changes() {
    return changes;
  }

  /** By the index of a column, the records that are or may be its own. */
  public Map<Integer, List<SensorRecord>> byIndex() {
    Map<Integer, List<SensorRecord>> all = new TreeMap<>(rivals);
    for (SensorRecord sensor : sensors) {
      String heading = sensor.heading();
      int index =
          ColumnIdentity.POSITION.matcher(heading).matches()
              ? Integer.parseInt(heading.substring(1)) - 1
              : IntStream.range(0, headings.size())
                  .filter(i -> headings.get(i).equalsIgnoreCase(heading))
                  .findFirst()
                  .orElse(-1);
      if (index >= 0 && !sensor.isName()) {
        all.put(index, List.of(sensor));
      }
    }
    return all;
  }

  /** Takes the record of a column back, because others may be its own too. */
  public void dispute(int index, SensorRecord own, List<SensorRecord> others) {
    sensors.remove(own);
    rivals.put(index, Stream.concat(Stream.of(own), others.stream()).toList());
  }

  private void place(SensorRecord sensor) {
    String heading = sensor.heading();
    boolean isPosition = ColumnIdentity.POSITION.matcher(heading).matches();
    if (isPosition ? recorded.equals(headings) : sensor.isName() || staysPut(sensor)) {
      sensors.add(sensor);
      return;
    }
    ColumnIdentity identity = ColumnIdentity.of(heading, recorded).orElse(null);
    if (identity == null && isPosition) {
      return;
    }
    if (identity == null) {
      identity = new ColumnIdentity(ColumnIdentity.name(heading), 0, 1);
    }
    String former = isPosition ? recorded.get(Integer.parseInt(heading.substring(1)) - 1) : heading;
    Optional<Integer> certain = identity.indexIn(headings);
    for (int index :
        certain.map(List::of).orElse(ColumnIdentity.indexes(identity.name(), headings))) {
      // A column that stood beside it in the earlier file is another one.
      if (headings.get(index).equals(former) || !recorded.contains(headings.get(index))) {
        Optional<SensorRecord> fitting = at(index, sensor, former);
        if (fitting.isPresent() || mayStillHold(sensor, index)) {
          (certain.isPresent() && fitting.isPresent() ? moved : rivals)
              .computeIfAbsent(index, any -> new ArrayList<>())
              .add(fitting.orElse(onColumn(sensor, index)));
        }
      }
    }
  }

  /**
   * Whether to ask about an answer that cannot follow its column. A plain one ends with a unit of
   * another quantity.
   */
  private boolean mayStillHold(SensorRecord sensor, int index) {
    return sensor.basis().compareTo(SensorRecord.Basis.ANSWERED) >= 0
        && (sensor.isScaled()
            || sensor.isMarked()
            || unit(onColumn(sensor, index), headings.get(index)).isEmpty());
  }

  /** Whether a heading still names its column, or no column has taken its place. */
  private boolean staysPut(SensorRecord sensor) {
    String heading = sensor.heading();
    String now = headings.stream().filter(heading::equalsIgnoreCase).findFirst().orElse(null);
    return now == null
        ? ColumnIdentity.indexes(ColumnIdentity.name(heading), headings).isEmpty()
        : ColumnIdentity.unitCell(now, headings).equalsIgnoreCase(sensor.unitCell())
            && Collections.frequency(headings, heading)
                <= Math.max(1, Collections.frequency(recorded, heading));
  }

  /** A record for a column, in its unit; empty if that fits neither its quantity nor its factor. */
  private Optional<SensorRecord> at(int index, SensorRecord sensor, String former) {
    SensorRecord placed = onColumn(sensor, index);
    Column column = sensor.untimed();
    String unit = unit(placed, headings.get(index));
    return column == null
            || unit.equals(unit(sensor, former))
            || (column.unit().isEmpty() && sensor.isMarked())
        ? Optional.of(placed)
        : ColumnIdentity.code(unit, column.unit())
            .filter(code -> !sensor.isScaled())
            .map(code -> placed.inUnit(code).withBasis(sensor.basis(), sensor.isProvisional()));
  }

  /** The headings do not show which unit belongs to which of several equal ones. */
  private SensorRecord onColumn(SensorRecord sensor, int index) {
    String reference = reference(index);
    return sensor
        .withHeading(reference)
        .withUnitCell(
            reference.equals(headings.get(index))
                ? ColumnIdentity.unitCell(reference, headings)
                : sensor.unitCell());
  }

  private static String unit(SensorRecord sensor, String heading) {
    return ColumnIdentity.unit(heading, sensor.unitCell());
  }

  /** Of the records of several loggers, the station follows those that it has values of. */
  private void choose(int index, List<SensorRecord> all, Predicate<Column> isStored) {
    List<SensorRecord> running =
        all.stream()
            .filter(one -> Optional.ofNullable(one.column()).map(isStored::test).orElse(true))
            .toList();
    List<SensorRecord> likely = running.isEmpty() ? all : running;
    if (likely.stream().allMatch(likely.getLast()::agreesWith)) {
      sensors.add(likely.getLast());
    } else {
      rivals.put(index, likely);
    }
  }

  /** A change of a position follows its column. One of a replaced logger ends with that. */
  private Stream<FieldChanges.Change> placed(FieldChanges.Change change) {
    SensorRecord sensor = change.sensor();
    if (recorded.equals(headings) || !ColumnIdentity.POSITION.matcher(sensor.heading()).matches()) {
      return Stream.of(change);
    }
    return ColumnIdentity.of(sensor.heading(), recorded)
        .flatMap(identity -> identity.indexIn(headings))
        .filter(index -> recorded.contains(headings.get(index)))
        .map(index ->
            new FieldChanges.Change(
                change.station(), change.period(), sensor.withHeading(reference(index))))
        .stream();
  }

  private String reference(int index) {
    String heading = headings.get(index);
    return Collections.frequency(headings, heading) == 1 ? heading : "$" + (index + 1);
  }
}
