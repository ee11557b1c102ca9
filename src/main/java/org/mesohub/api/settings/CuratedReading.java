package org.mesohub.api.settings;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.observation.TimeRange;

/**
 * Puts what curators have said over the recorded readings of a table. The table is planned by the
 * meaning that its stations have now; rows of other times and stations differ by {@link #changes}.
 */
public final class CuratedReading implements Recall {
  private final List<SensorRecord> sensors;
  private final FieldChanges changes;

  /**
   * @param table the recorded one that the input continues; null for none
   * @param recorded the readings of puts that apply
   */
  public CuratedReading(
      SensorRecords.TableKey key,
      @Nullable RecordedTable table,
      List<SensorRecord> recorded,
      FieldChanges fields) {
    List<String> stations = key.stations().stream().map(fields.current()).toList();
    Map<List<String>, SensorRecord> planned = new LinkedHashMap<>();
    recorded.forEach(one -> planned.put(RecordedTable.identity(one), one));
    // A profile may give a field another unit in each input, so its fields are changed by row.
    Stream<FieldChanges.Change> ofFields =
        fields.changes().stream()
            .filter(one ->
                key.profile().isEmpty()
                    && !one.isOfColumn()
                    && key.headings().stream().anyMatch(one.sensor().heading()::equalsIgnoreCase));
    List<FieldChanges.Change> ofTable = table == null ? List.of() : table.changes().changes();
    Map<List<String>, List<FieldChanges.Change>> byHeading =
        Stream.concat(ofFields, ofTable.stream())
            .collect(
                Collectors.groupingBy(
                    one -> RecordedTable.identity(one.sensor()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<SensorRecord> described =
        table == null || byHeading.isEmpty()
            ? List.of()
            : table.sensors(table.lists(stations) ? stations : List.of());
    List<FieldChanges.Change> byRow = new ArrayList<>();
    byHeading.forEach((identity, all) -> {
      SensorRecord first = all.get(0).sensor();
      var own = new FieldChanges(all, fields.current());
      List<FieldChanges.Change> latest =
          own.at(stations.get(0), TimeRange.TIME_END_MICROS - 1).changes();
      if (!latest.isEmpty()) {
        SensorRecord now = latest.getLast().sensor();
        planned.put(identity, now);
        SensorRecord base =
            described.stream()
                .filter(first::hasHeadingOf)
                .findFirst()
                .orElse(first.withMeaning(first.former(), BigDecimal.ONE));
        byRow.add(new FieldChanges.Change("", TimeRange.ALL, base.withFormer(null)));
      }
      all.forEach(one ->
          byRow.add(
              new FieldChanges.Change(one.station(), one.period(), one.sensor().withFormer(null))));
    });
    this.sensors = List.copyOf(planned.values());
    this.changes = fields.plus(byRow);
  }

  @Override
  public List<SensorRecord> sensors() {
    return sensors;
  }

  @Override
  public FieldChanges changes() {
    return changes;
  }
}
