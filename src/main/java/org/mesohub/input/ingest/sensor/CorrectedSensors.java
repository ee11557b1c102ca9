package org.mesohub.input.ingest.sensor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.api.Commits;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;

/** Reads from the sensor records what a correction has changed. */
final class CorrectedSensors {
  private static final int SENSORS_MAX = 10;

  private CorrectedSensors() {}

  /** Empty if the records of the put are gone. */
  static Optional<Commits.Subject> of(SensorStore store, String putId) {
    List<Commits.CorrectedSensor> sensors = new ArrayList<>();
    FieldChanges.Change any = null;
    for (RecordedTable table : store.tables()) {
      List<RecordedTable.Made> made = table.made(change -> true);
      for (int i = 0; i < made.size(); i++) {
        if (made.get(i).stored().getPutId().equals(putId)) {
          any = made.get(i).change();
          sensors.add(
              new Commits.CorrectedSensor(
                  ColumnText.title(any.sensor().heading()),
                  former(table, any, made.subList(0, i)).map(ColumnText::everyday).orElse(""),
                  ColumnText.everyday(any.sensor())));
        }
      }
    }
    return Optional.ofNullable(any)
        .map(change ->
            new Commits.Subject(
                change.station().isEmpty() ? List.of() : List.of(change.station()),
                false,
                change.period(),
                false,
                sensors.stream().distinct().limit(SENSORS_MAX).toList()));
  }

  /** The meaning that a heading had at the end of the period of a change. */
  private static Optional<SensorRecord> former(
      RecordedTable table, FieldChanges.Change change, List<RecordedTable.Made> earlier) {
    SensorRecord sensor = change.sensor();
    List<FieldChanges.Change> changes =
        earlier.stream()
            .filter(one -> !one.stored().getUndone())
            .map(RecordedTable.Made::change)
            .filter(one -> one.sensor().hasHeadingOf(sensor))
            .toList();
    List<FieldChanges.Change> applied =
        new FieldChanges(changes, table.current())
            .at(change.station(), change.period().toMicros() - 1)
            .changes();
    if (!applied.isEmpty()) {
      return Optional.of(applied.getLast().sensor());
    }
    Stream<SensorRecord> read =
        table.isField() && sensor.former() != null
            ? Stream.of(StationCorrection.ofField(table, sensor))
            : table.sensors(List.of(change.station())).stream();
    return read.filter(sensor::hasHeadingOf).findFirst();
  }
}
