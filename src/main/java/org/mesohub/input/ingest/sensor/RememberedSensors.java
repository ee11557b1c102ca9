package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FormatException;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.SensorInfo;

/** Lists and forgets the lines and zones of remembered answers, by the names of sensors. */
record RememberedSensors(RememberedAnswers answers, SensorList list) {
  /** The meaning of a field that has only a factor. */
  static final String BY_NAME = "read by its name";

  private static final String ZONE = "zone";

  /** What is remembered, and is no row of the list. */
  List<SensorInfo> unlisted() {
    List<SensorList.Row> rows = list.rows();
    List<SensorInfo> infos = new ArrayList<>();
    for (RecordedTable table : list.store().tables(list.network())) {
      List<String> zones = zones(table);
      if (!list.station().isEmpty() && !table.mayHave(list.station()) && zones.isEmpty()) {
        continue;
      }
      List<SensorRecord> listed =
          rows.stream()
              .filter(row -> row.table() != null && row.table().id().equals(table.id()))
              .filter(row -> row.owner().isEmpty() || row.owner().equals(list.station()))
              .map(SensorList.Row::sensor)
              .toList();
      List<SensorInfo.Builder> own = new ArrayList<>(ofLines(table, listed));
      for (String id : zones) {
        own.add(
            info(ZONE, ZONE + " : " + table.answer().getZonesOrThrow(id))
                .setStation(table.current().apply(id)));
      }
      if (!own.isEmpty() && !table.isField()) {
        own.addFirst(
            info("*", "the table " + String.join(" | ", table.answer().getHeadingsList())));
      }
      own.forEach(one -> infos.add(one.setTable(table.isField() ? "" : table.id()).build()));
    }
    return infos;
  }

  private List<SensorInfo.Builder> ofLines(RecordedTable table, List<SensorRecord> listed) {
    ColumnTable remembered = table.remembered();
    ColumnMapping mapping = remembered.mapping();
    var sensors = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    List<SensorInfo.Builder> infos = new ArrayList<>();
    for (ColumnTable.Entry entry : remembered.entries().toList()) {
      MappingLine line = entry.line();
      if (entry.isOfSensor()) {
        sensors.addAll(line.columns());
      } else {
        infos.add(info(line.text().split("[:=]", 2)[0].strip(), line.text()));
      }
    }
    var columns = new TreeMap<String, Column>(String.CASE_INSENSITIVE_ORDER);
    columns.putAll(mapping.values());
    var scales = new TreeMap<String, BigDecimal>(String.CASE_INSENSITIVE_ORDER);
    scales.putAll(mapping.scales());
    for (String reference : sensors) {
      List<String> names = names(reference, table);
      Column column = columns.get(reference);
      boolean isOnlyFactor = column == null && scales.containsKey(reference);
      var sensor =
          SensorRecord.of(
              names.getLast(),
              column,
              scales.getOrDefault(reference, BigDecimal.ONE),
              SensorRecord.Basis.ANSWERED);
      boolean isListed =
          listed.stream()
              .filter(one -> names.stream().anyMatch(one.heading()::equalsIgnoreCase))
              .anyMatch(one -> one.agreesWith(sensor) || one.basis() == SensorRecord.Basis.SET);
      // A station shows a field's variable only if it has values of it.
      if (!isListed && (list.station().isEmpty() || !table.isField())) {
        infos.add(
            info(sensor.heading(), isOnlyFactor ? BY_NAME : ColumnText.everyday(column))
                .setScale(sensor.isScaled() ? sensor.scale().toPlainString() : ""));
      }
    }
    return infos;
  }

  private SensorInfo.Builder info(String name, String meaning) {
    return SensorInfo.newBuilder()
        .setNetwork(list.network())
        .setName(name)
        .setMeaning(meaning)
        .setBasis(SensorRecord.Basis.ANSWERED.toString());
  }

  /** The ids, as they were given, of the list's stations that have a zone. */
  private List<String> zones(RecordedTable table) {
    return table.answer().getZonesMap().keySet().stream()
        .filter(id -> list.station().isEmpty() || table.current().apply(id).equals(list.station()))
        .sorted()
        .toList();
  }

  /** A reference, and after a position the heading that only this column has, without its unit. */
  private static List<String> names(String reference, RecordedTable table) {
    List<String> headings =
        table.answer().getHeadingsList().stream()
            .map(one -> one.replaceFirst(" \\[.*]$", ""))
            .toList();
    int position =
        ColumnIdentity.POSITION.matcher(reference).matches()
            ? Integer.parseInt(reference.substring(1))
            : 0;
    String heading = position > 0 && position <= headings.size() ? headings.get(position - 1) : "";
    return !heading.isEmpty() && headings.indexOf(heading) == headings.lastIndexOf(heading)
        ? List.of(reference, heading)
        : List.of(reference);
  }

  /**
   * Removes the lines about some headings and settings, and returns the number of those. A station
   * has only its zone.
   */
  int forget(RecordedTable table, Predicate<String> named) {
    List<String> kept = new ArrayList<>();
    Set<String> subjects = new HashSet<>();
    Set<List<String>> removed = new HashSet<>();
    for (MappingLine line : table.remembered().entries().map(ColumnTable.Entry::line).toList()) {
      List<String> names =
          line.columns().stream().flatMap(one -> names(one, table).stream()).toList();
      if (list.station().isEmpty() && (named.test(line.key()) || names.stream().anyMatch(named))) {
        removed.add(names.isEmpty() ? List.of(line.key()) : names);
        Stream.concat(Stream.of(line.key()), names.stream())
            .forEach(one -> subjects.add(one.toLowerCase(Locale.ROOT)));
      } else {
        kept.add(line.text());
      }
    }
    List<String> zones = named.test(ZONE) ? zones(table) : List.of();
    if (removed.isEmpty() && zones.isEmpty()) {
      return 0;
    }
    try {
      ColumnTable.parse(String.join("\n", kept));
    } catch (FormatException e) {
      throw ApiException.invalid(
          "the other lines of table %s need that one: %s; forget them too"
              .formatted(table.id(), e.getMessage()));
    }
    Set<String> keptZones = new HashSet<>(table.answer().getZonesMap().keySet());
    zones.forEach(keptZones::remove);
    answers.retain(
        table.id(),
        kept,
        keptZones,
        name ->
            list.station().isEmpty()
                && (named.test(name) || subjects.contains(name.toLowerCase(Locale.ROOT))));
    return removed.size() + zones.size();
  }
}
