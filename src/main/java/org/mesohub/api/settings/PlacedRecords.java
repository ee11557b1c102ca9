package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.observation.Column;

/**
 * The records of a table, placed on the columns of one file by their {@link ColumnIdentity}. A
 * record names a column as an earlier file had it, perhaps at another position or with another
 * serial number.
 */
public record PlacedRecords(
    List<SensorRecord> sensors, Map<Integer, List<SensorRecord>> rivals, FieldChanges changes)
    implements Recall {

  /**
   * @param recorded the headings to which the positions of the records refer
   * @param headings those of the file
   * @param isStored whether the file's stations have values in a column
   */
  public static PlacedRecords of(
      Recall records, List<String> recorded, List<String> headings, Predicate<Column> isStored) {
    List<SensorRecord> sensors = new ArrayList<>();
    Map<Integer, List<SensorRecord>> moved = new TreeMap<>();
    for (SensorRecord sensor : records.sensors()) {
      movedTo(sensor, recorded, headings)
          .ifPresentOrElse(
              indexes ->
                  indexes.forEach(
                      index -> moved.computeIfAbsent(index, any -> new ArrayList<>()).add(sensor)),
              () -> sensors.add(sensor));
    }
    // A record with the very heading of a column goes before those that may have moved to it.
    moved
        .keySet()
        .removeIf(index ->
            sensors.stream()
                .anyMatch(one -> one.heading().equalsIgnoreCase(reference(index, headings))));
    Map<Integer, List<SensorRecord>> rivals = new TreeMap<>();
    moved.forEach((index, all) -> {
      List<SensorRecord> running = all.stream().filter(one -> isRunning(one, isStored)).toList();
      List<SensorRecord> likely = running.isEmpty() ? all : running;
      if (likely.stream().allMatch(likely.getLast()::agreesWith)) {
        sensors.add(likely.getLast().withHeading(reference(index, headings)));
      } else {
        rivals.put(index, likely);
      }
    });
    List<FieldChanges.Change> changes =
        records.changes().changes().stream()
            .flatMap(change -> placed(change, recorded, headings))
            .toList();
    return new PlacedRecords(
        sensors, rivals, new FieldChanges(changes, records.changes().current()));
  }

  /**
   * The indexes of the columns that a record may mean; empty if it names its column as the file
   * does.
   */
  private static Optional<List<Integer>> movedTo(
      SensorRecord sensor, List<String> recorded, List<String> headings) {
    String heading = sensor.heading();
    if (ColumnIdentity.POSITION.matcher(heading).matches()) {
      return recorded.equals(headings)
          ? Optional.empty()
          : Optional.of(
              ColumnIdentity.at(heading, recorded)
                  .map(identity -> identity.indexesIn(headings))
                  .orElse(List.of()));
    }
    String name = ColumnIdentity.name(heading);
    return name.equalsIgnoreCase(heading) || headings.stream().anyMatch(heading::equalsIgnoreCase)
        ? Optional.empty()
        : Optional.of(ColumnIdentity.indexes(name, headings));
  }

  /** A change of a position follows its column. One of a replaced logger ends with that. */
  private static Stream<FieldChanges.Change> placed(
      FieldChanges.Change change, List<String> recorded, List<String> headings) {
    SensorRecord sensor = change.sensor();
    if (recorded.equals(headings) || !ColumnIdentity.POSITION.matcher(sensor.heading()).matches()) {
      return Stream.of(change);
    }
    return ColumnIdentity.at(sensor.heading(), recorded).stream()
        .filter(identity -> identity.isCompleteIn(headings))
        .flatMap(identity -> identity.indexesIn(headings).stream())
        .map(index ->
            new FieldChanges.Change(
                change.station(), change.period(), sensor.withHeading(reference(index, headings))));
  }

  private static boolean isRunning(SensorRecord sensor, Predicate<Column> isStored) {
    Column column = sensor.column();
    return column == null || isStored.test(column);
  }

  private static String reference(int index, List<String> headings) {
    String heading = headings.get(index);
    return headings.indexOf(heading) == headings.lastIndexOf(heading) ? heading : "$" + (index + 1);
  }
}
