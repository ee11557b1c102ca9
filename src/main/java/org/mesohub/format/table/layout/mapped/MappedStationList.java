package org.mesohub.format.table.layout.mapped;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.layout.stationlist.StationListSection;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.observation.station.Description;

/** Plans a station list by a mapping without a time. */
final class MappedStationList {
  private MappedStationList() {}

  static TableSection open(
      Table table, ColumnMapping mapping, UsedColumns columns, KeyField station) {
    if (mapping.isWide()
        || !mapping.filters().isEmpty()
        || !mapping.scales().isEmpty()
        || !mapping.columnMissing().isEmpty()
        || !mapping.constants().isEmpty()) {
      throw new FormatException(
          "the mapping has no time, so it describes a station list, which takes no *, 'where', 'require', 'scale', 'missing COLUMN' or constant position; remove that");
    }
    var list =
        new StationListSection(
            table, station, KeyField.network(table.context(), columns.indexes(Role.NETWORK)));
    Map<Role, Description.Field> texts = new EnumMap<>(Role.class);
    texts.put(Role.NAME, Description.Field.NAME);
    texts.put(Role.STATE, Description.Field.STATE);
    texts.put(Role.COUNTRY, Description.Field.COUNTRY);
    texts.put(Role.STATUS, Description.Field.STATUS);
    texts.put(Role.TIMEZONE, Description.Field.TIME_ZONE);
    texts.forEach((role, text) -> {
      int[] indexes = columns.indexes(role);
      list.text(
          text,
          indexes.length == 0 ? -1 : indexes[0],
          mapping.roleConstants().getOrDefault(role, ""));
    });
    mapping
        .values()
        .forEach((reference, column) -> {
          if (References.find(table, reference) >= 0) {
            list.position(columns.index(reference), column);
          }
        });
    Map<Integer, String> renamed = new HashMap<>();
    mapping
        .listed()
        .forEach((reference, name) -> renamed.put(References.find(table, reference), name));
    list.others(
        Stream.of(Role.STATION, Role.NETWORK)
            .flatMap(role -> IntStream.of(columns.indexes(role)).boxed())
            .toList(),
        renamed,
        IntStream.range(0, table.width())
            .filter(i -> columns.isIgnored(i) && !renamed.containsKey(i))
            .boxed()
            .collect(Collectors.toSet()));
    return list;
  }
}
