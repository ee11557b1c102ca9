package org.mesohub.format.table.layout.plain;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.StatedZones;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.mapped.References;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;

/** Detects the network, station and time of a plain table's rows, and what a row covers. */
final class TableKeys {
  private static final int REPEATS_MIN = 4;

  /** The columns that hold no values. */
  final Set<Integer> used = new HashSet<>();

  private final Table table;
  private final ExportKind export;
  private final MappingDraft draft;
  private final MappingOverrides corrections;
  private final TableContext context;
  private final KeyField network;
  private final TimeColumns times;
  private int stationIndex = -1;

  TableKeys(MappingDraft draft) {
    this.table = draft.found.table;
    this.export = draft.found.export;
    this.draft = draft;
    this.corrections = draft.corrections;
    this.context = table.context();
    this.times = times();
    used.addAll(times.indexes());
    int networkIndex = corrections.column(Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK));
    this.network =
        networkIndex < 0 ? KeyField.network(context) : KeyField.network(context, networkIndex);
    if (networkIndex >= 0) {
      claim("network", networkIndex);
    }
  }

  private void claim(String role, int... indexes) {
    IntStream.of(indexes).forEach(used::add);
    draft.role(role, indexes);
    if (!export.hasKeys() && !role.equals("station")) {
      draft.found.report.role("the " + role, indexes);
    }
  }

  KeyField station() {
    int[] joined = corrections.role(Role.STATION);
    if (joined.length > 1) {
      claim("station", joined);
      return KeyField.station(context, joined);
    }
    boolean isGiven = !context.settings().station().isEmpty();
    stationIndex = table.indexOfKey(KeyHeadings.STATION);
    boolean isNamedById = stationIndex >= 0;
    if (stationIndex < 0 && !isGiven) {
      stationIndex =
          KeyHeadings.STATION_FALLBACK.stream()
              .mapToInt(key -> table.indexOfKey(List.of(key)))
              .filter(index -> index >= 0 && !isRowNumber(index))
              .findFirst()
              .orElse(-1);
      int climateId = table.indexOfKey(List.of("climateid", "climateidentifier"));
      stationIndex = climateId >= 0 ? climateId : stationIndex < 0 ? otherId() : stationIndex;
    }
    int detected = stationIndex;
    stationIndex = corrections.column(Role.STATION, detected);
    isNamedById = corrections.has(Role.STATION) || (isNamedById && stationIndex == detected);
    if (!isNamedById && otherId() >= 0 && mergesStations(otherId())) {
      draft.open(
          "'%s' has several stations, which %s would merge"
              .formatted(
                  table.name(otherId()),
                  stationIndex < 0 ? "--station" : "'" + table.name(stationIndex) + "'"),
          "The column of the station id, such as "
              + draft.reference(otherId())
              + ". Leave out --station.",
          "station = ?");
      used.add(otherId());
      return KeyField.station(context, otherId());
    }
    if (stationIndex >= 0) {
      claim("station", stationIndex);
      KeyField ids = KeyField.station(context, stationIndex);
      return export.hasKeys() ? ids : ids.fromDataFrame();
    }
    if (isGiven) {
      draft.option("station : " + context.settings().station());
    } else {
      draft.ask(Question.of(ReadOption.STATION, "no column names the station"));
      draft.openToOption(
          "no column names the station: pass --station ID",
          "The id of the station, or: station = COLUMN",
          "station : ?");
    }
    return KeyField.station(context);
  }

  private int otherId() {
    return IntStream.range(0, table.width())
        .filter(index -> KeyHeadings.OTHER_ID.matcher(table.heading(index).key()).matches())
        .findFirst()
        .orElse(-1);
  }

  /** Whether the sample has two ids in a column for one of the chosen stations. */
  private boolean mergesStations(int ids) {
    Map<String, String> byStation = new HashMap<>();
    return table.rows().stream()
        .filter(row -> !row.cell(ids).isEmpty())
        .anyMatch(
            row ->
                !byStation
                    .computeIfAbsent(row.cell(stationIndex), any -> row.cell(ids))
                    .equals(row.cell(ids)));
  }

  private boolean isRowNumber(int index) {
    List<String> values = table.values(index);
    return values.stream().allMatch(CellKinds::isNumber)
        && new HashSet<>(values).size() == values.size();
  }

  private TimeColumns times() {
    TimeColumns detected = TimeColumns.find(table);
    List<Integer> chosen =
        IntStream.of(corrections.role(Role.TIME, detected.positions())).boxed().toList();
    if (chosen.equals(detected.indexes())) {
      return detected;
    }
    return new TimeColumns(corrections.has(Role.TIME) ? chosen : List.of(), "");
  }

  @Nullable TimeField time() {
    if (times.indexes().isEmpty()) {
      draft.open(
          "it is unclear which column is the time",
          "The column of the time, or: DATE + TIME. Add 'zone : UTC' if it has no offset.",
          "time = ?");
      return null;
    }
    claim("time", times.positions());
    TimeField time = times.field(table);
    StatedZones.check(table, times.positions());
    if (export.isCsv()) {
      time.orUtc();
    }
    String format =
        context.settings().timeFormat().isEmpty()
            ? times.format()
            : context.settings().timeFormat();
    time.questions().forEach(draft::ask);
    if (!time.formatQuestion().isEmpty()) {
      draft.openToOption(time.formatQuestion(), "The pattern of the times.", "timeFormat : ?");
    } else if (!format.isEmpty()) {
      draft.known("timeFormat : " + format);
    }
    if (time.needsZone()) {
      draft.openToOption(
          "the table's timestamps have no time zone: pass --zone UTC, -07:00 or America/Denver",
          "The time zone: UTC, -07:00, America/Denver.",
          "zone : ?");
    } else if (context.settings().zone() != null) {
      draft.option("zone : " + context.settings().zone());
    } else if (export.isCsv()) {
      draft.offer("zone : UTC");
    }
    return time;
  }

  /**
   * Refuses a table whose rows would mostly replace each other.
   *
   * @param variable the column of a long table that names the variable; else -1
   */
  void checkRepeats(TimeField time, KeyField station, int variable) {
    Set<List<String>> keys = new HashSet<>();
    Set<List<String>> distinctRows = new HashSet<>();
    if (export.hasKeys()) {
      return;
    }
    for (TableRow row :
        table.rows().stream()
            .filter(References.filter(corrections.mapping, table, false))
            .toList()) {
      keys.add(List.of(network.id(row), station.id(row), time.text(row), row.cell(variable)));
      distinctRows.add(row.cells());
    }
    int repeats = distinctRows.size() - keys.size();
    if (repeats >= REPEATS_MIN && repeats >= keys.size()) {
      draft.open(
          "%d of the first %d rows repeat a station and time, and would replace each other"
              .formatted(repeats, table.rows().size()),
          "Complete the station or time above, or select rows with: where COLUMN : VALUE",
          "# where ? : ?");
    }
  }

  /**
   * @param variable the column of a long table that names the variable; else -1
   */
  RowPeriod period(@Nullable TimeField time, int variable) {
    if (time == null || export.isCsv() || corrections.mapping.states("interval")) {
      return statedPeriod(corrections.mapping);
    }
    List<Heading> values =
        variable < 0
            ? table.headings()
            : table.values(variable).stream().distinct().map(Heading::of).toList();
    RowPeriod period = RowPeriod.of(table, times, time, values);
    if (period != RowPeriod.INSTANT) {
      draft.resolved("interval : " + period.name().toLowerCase(Locale.ROOT));
    } else if (RowPeriod.endsAtDates(table, times, values)) {
      draft.resolved("stamp : date");
    }
    return period;
  }

  static RowPeriod statedPeriod(ColumnMapping mapping) {
    return mapping.timing().isDaily()
        ? mapping.timing().seconds() == ColumnNames.MONTH_SECONDS ? RowPeriod.MONTH : RowPeriod.DAY
        : RowPeriod.INSTANT;
  }
}
