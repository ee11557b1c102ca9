package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.mapping.ColumnMapping.Role;

/**
 * Detects whether a plain table has a column for each variable, for each station, or one for all
 * values.
 */
final class TableShape {
  /** Between the station and the variable in a table with one column per station. */
  private static final String STATION_SEPARATOR = " - ";

  private static final Pattern NOT_A_STATION =
      Pattern.compile(
          "(?i)avg|average|mean|max|maximum|min|minimum|high|low|sum|std|(in|out)(door|side)?");

  private static final List<String> VARIABLE =
      List.of("variable", "parameter", "element", "metric", "variablename");

  private final Table table;
  private final MappingDraft draft;
  private final MappingOverrides corrections;
  private final TableKeys keys;

  TableShape(MappingDraft draft) {
    this.table = draft.found.table;
    this.draft = draft;
    this.corrections = draft.corrections;
    this.keys = new TableKeys(draft);
  }

  /** Writes the keys and the variables to the draft. */
  void detect() {
    Map<String, List<Integer>> stationColumns = stationColumns();
    KeyField station = stationColumns.isEmpty() ? keys.station() : null;
    TimeField time = keys.time();
    int value = corrections.column(Role.VALUE, table.indexOfKey(List.of("value")));
    int variable = value < 0 ? -1 : corrections.column(Role.VARIABLE, table.indexOfKey(VARIABLE));
    var columns =
        new PlainColumns(
            draft, keys.period(time, variable), time == null || time.questions().isEmpty());
    if (station == null) {
      draft.offer("station = *");
      table.note("the headings name the stations: " + String.join(", ", stationColumns.keySet()));
      stationColumns.forEach(
          (id, indexes) ->
              columns.detectStation(id, indexes, this::variablePart, "*" + STATION_SEPARATOR));
    } else if (variable >= 0) {
      int unit = corrections.column(Role.UNIT, table.indexOfKey(List.of("unit", "units")));
      draft.role("variable", variable);
      draft.role("value", value);
      if (unit >= 0) {
        draft.role("unit", unit);
      }
      new LongNames(draft, columns).detect(variable, value, unit);
    } else {
      columns.detect(keys.used);
      draft.checkSample(station, time);
    }
    if (station != null && time != null) {
      keys.checkRepeats(time, station, variable);
    }
  }

  /** The columns of each station, if all headings have the form "station - variable". */
  private Map<String, List<Integer>> stationColumns() {
    Map<String, List<Integer>> byStation = new LinkedHashMap<>();
    for (int i = 0; i < table.width(); i++) {
      if (keys.used.contains(i) || PlainColumns.isSkipped(draft, i)) {
        continue;
      }
      int cut = table.name(i).lastIndexOf(STATION_SEPARATOR);
      if (cut <= 0 || ColumnGuess.of(variablePart(i), false, false).basis() == Basis.NONE) {
        return Map.of();
      }
      byStation
          .computeIfAbsent(table.name(i).substring(0, cut).strip(), id -> new ArrayList<>())
          .add(i);
    }
    boolean areStations = byStation.keySet().stream().noneMatch(NOT_A_STATION.asMatchPredicate());
    return areStations && byStation.size() > 1 && table.context().settings().station().isEmpty()
        ? byStation
        : Map.of();
  }

  private Heading variablePart(int index) {
    String name = table.name(index);
    return Heading.of(
        name.substring(name.lastIndexOf(STATION_SEPARATOR) + STATION_SEPARATOR.length()),
        table.unit(index));
  }
}
