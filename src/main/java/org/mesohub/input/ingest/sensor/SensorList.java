package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RunningTables;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;
import org.mesohub.proto.v1.SensorInfo;
import org.mesohub.storage.scan.VariableNames;

/**
 * The sensors of a station, or the records of a network.
 *
 * @param station its present id; empty for the network
 * @param stored the values of the station; none for the network
 */
record SensorList(
    SensorStore store, String network, String station, Map<Column, StationValues.Tally> stored) {
  /**
   * One meaning of a heading or field, for a period.
   *
   * @param table null for values without a record
   * @param owner the station whose record it is; empty for the network's
   */
  record Row(@Nullable RecordedTable table, String owner, SensorRecord sensor, TimeRange period) {
    boolean isOfField() {
      return table == null || table.isField();
    }

    /** Whether a name is its heading, or the position of that in the table of a profile. */
    boolean hasHeading(String name) {
      return sensor.heading().equalsIgnoreCase(name)
          || (table != null
              && !table.stored().getProfile().isEmpty()
              && sensor.heading().equalsIgnoreCase(table.heading(name)));
    }

    /** Whether a name is that of its column, in any form that a list or a page shows. */
    boolean hasColumn(String name) {
      Column column = sensor.column();
      return column != null
          && Stream.of(
                  ColumnText.label(column),
                  Wording.caption(column),
                  VariableNames.of(column),
                  column.variable())
              .anyMatch(name::equalsIgnoreCase);
    }
  }

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    var tables = new RunningTables(store, (key, column) -> stored.containsKey(column), any -> true);
    for (RecordedTable table : store.tables(network)) {
      if (station.isEmpty() || (table.mayHave(station) && !tables.isShadow(table, station))) {
        rows.addAll(table.isField() ? ofField(table) : ofTable(table));
      }
    }
    Set<Column> explained = new HashSet<>();
    rows.forEach(row -> explained.add(row.sensor.column()));
    for (Column column : stored.keySet()) {
      if (!explained.contains(column) && isMeasured(column)) {
        rows.add(
            new Row(
                null,
                station,
                SensorRecord.of(ColumnText.label(column), column, BigDecimal.ONE, Basis.DEFINED)
                    .withFormer(column),
                TimeRange.ALL));
      }
    }
    return rows;
  }

  private static boolean isMeasured(Column column) {
    return PlainNames.flagged(column.variable()) == null && !column.equals(Day.TABLE_DATE);
  }

  private List<Row> ofTable(RecordedTable table) {
    List<String> stations = station.isEmpty() ? List.of() : List.of(station);
    List<Row> rows = new ArrayList<>();
    for (SensorRecord sensor : table.sensors(stations)) {
      List<Row> periods = periods(table, sensor);
      for (int seconds :
          table.history(sensor, stations).stream()
              .map(SensorRecord::tableSeconds)
              .distinct()
              .toList()) {
        List<Row> timed =
            periods.stream()
                .map(row ->
                    new Row(table, row.owner, row.sensor.withTableSeconds(seconds), row.period))
                .toList();
        Predicate<Row> hasValues =
            row -> row.sensor.column() != null && stored.containsKey(row.sensor.column());
        boolean isEmptyHere =
            table.lists(stations)
                && sensor.basis().decides()
                && seconds == sensor.tableSeconds()
                && !stored.isEmpty();
        if (station.isEmpty()
            || isEmptyHere
            || timed.stream().anyMatch(hasValues.or(row -> row.sensor.basis() == Basis.SET))) {
          rows.addAll(timed);
        }
      }
    }
    if (station.isEmpty()) {
      table
          .differences()
          .forEach(one -> rows.add(new Row(table, one.station(), one.sensor(), one.period())));
      rows.addAll(ofStations(table));
    }
    return rows;
  }

  private List<Row> ofField(RecordedTable field) {
    List<Row> rows = new ArrayList<>();
    List<FieldChanges.Change> changes = field.changes().changes();
    SensorRecord answered = field.answered().stream().findFirst().orElse(null);
    if (changes.stream()
        .anyMatch(one -> one.station().isEmpty() || one.station().equals(station))) {
      SensorRecord first = changes.get(0).sensor();
      rows.addAll(
          periods(
              field,
              answered == null
                  ? first
                      .withMeaning(first.former(), BigDecimal.ONE)
                      .withBasis(Basis.DEFINED, false)
                  : answered.withFormer(first.former())));
    } else if (answered != null && (station.isEmpty() || stored.containsKey(answered.column()))) {
      rows.add(new Row(field, "", answered.withFormer(answered.column()), TimeRange.ALL));
    }
    if (station.isEmpty()) {
      rows.addAll(ofStations(field));
    }
    return rows;
  }

  private static List<Row> ofStations(RecordedTable table) {
    return table.made().stream()
        .map(RecordedTable.Made::change)
        .filter(one -> !one.station().isEmpty())
        .map(one -> new Row(table, one.station(), one.sensor(), one.period()))
        .toList();
  }

  /** The meanings of a heading through time. */
  List<Row> periods(RecordedTable table, SensorRecord base) {
    var changes =
        new FieldChanges(
            table.changes().changes().stream()
                .filter(one -> one.sensor().hasHeadingOf(base))
                .toList(),
            table.current());
    var bounds = new TreeSet<>(List.of(TimeRange.TIME_MIN_MICROS, TimeRange.TIME_END_MICROS));
    changes
        .changes()
        .forEach(one -> bounds.addAll(List.of(one.period().fromMicros(), one.period().toMicros())));
    List<Row> rows = new ArrayList<>();
    for (long from : bounds.headSet(TimeRange.TIME_END_MICROS)) {
      List<FieldChanges.Change> applied = changes.at(station, from).changes();
      SensorRecord sensor = applied.isEmpty() ? base : applied.getLast().sensor();
      var period = new TimeRange(from, Objects.requireNonNull(bounds.higher(from)));
      if (!rows.isEmpty() && rows.getLast().sensor.agreesWith(sensor)) {
        period = period.span(rows.remove(rows.size() - 1).period);
      }
      rows.add(new Row(table, station, sensor, period));
    }
    return rows;
  }

  /** The values of a column are counted once, at the last period of its heading. */
  Stream<SensorInfo> infos() {
    List<Row> rows = rows();
    return rows.stream()
        .map(row ->
            row.period.toMicros() < TimeRange.TIME_END_MICROS
                    && rows.stream()
                        .anyMatch(later ->
                            later.period.fromMicros() >= row.period.toMicros()
                                && later.sensor.hasHeadingOf(row.sensor)
                                && Objects.equals(later.sensor.column(), row.sensor.column()))
                ? info(row).toBuilder().clearValues().clearLatest().build()
                : info(row));
  }

  SensorInfo info(Row row) {
    SensorRecord sensor = row.sensor;
    Column column = sensor.column();
    var info =
        SensorInfo.newBuilder()
            .setNetwork(network)
            .setStation(row.owner)
            .setName(sensor.heading())
            .setTitle(ColumnText.title(sensor.heading()))
            .setTable(row.table == null || row.table.isField() ? "" : row.table.id())
            .setMeaning(
                ColumnText.everyday(column) + (holds(column) ? ", sent when it changes" : ""))
            .setScale(sensor.isScaled() ? sensor.scale().toPlainString() : "")
            .setBasis(row.table == null ? "stored" : sensor.basis().toString());
    if (column != null) {
      info.getColumnBuilder()
          .setVariable(column.variable())
          .setLevel(column.level())
          .setSensor(column.sensor())
          .setIntervalS(column.intervalSeconds())
          .setUnit(column.unit())
          .setKindValue(column.kind().ordinal());
      StationValues.Tally values = stored.getOrDefault(column, new StationValues.Tally());
      info.setValues(values.count).setLatest(values.latest);
    }
    if (row.period.fromMicros() > TimeRange.TIME_MIN_MICROS) {
      info.setFromUs(row.period.fromMicros());
    }
    if (row.period.toMicros() < TimeRange.TIME_END_MICROS) {
      info.setToUs(row.period.toMicros());
    }
    return info.build();
  }

  private boolean holds(@Nullable Column column) {
    return column != null
        && !station.isEmpty()
        && store
            .held(network::equals)
            .getOrDefault(new StationKey(network, station), Set.of())
            .contains(column);
  }
}
