package org.mesohub.format.table.layout.stationlist;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.KeyHeadings.StationHint;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Description.Field;

/**
 * Station lists, read by their headings: a table that names stations and has neither a time nor an
 * observed variable. That covers {@code mesohub stations}, MesoWest's {@code mesowest_csv.tbl},
 * {@code catalog.csv} and wis2box.
 */
public final class StationListLayout implements TableLayout {
  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  private static final List<String> IDS =
      Stream.concat(
              KeyHeadings.STATION.stream(),
              Stream.of("id", "code", "site", "stationname", "sitename", "name"))
          .toList();

  private static final Map<Field, List<String>> TEXTS =
      Map.of(
          Field.NAME, List.of("name", "stationname", "sitename", "description", "location"),
          Field.STATE, List.of("state", "province", "region"),
          Field.COUNTRY, List.of("country", "countrycode", "ctry", "territoryname"),
          Field.NETWORK_NAME, List.of("networkname", "mesonet"),
          Field.STATUS, List.of("status", "active"),
          Field.TIME_ZONE, List.of("timezone", "tz", "tzname"));

  /** Headings of the lists that do not quote their names. */
  private static final List<String> UNQUOTED_LISTS = List.of("mesowestnetworkid", "agl");

  /** Headings of the lists whose format defines elevations as metres. */
  private static final List<String> METRIC_LISTS =
      List.of("mesowestnetworkid", "agl", "wigosstationidentifier", "iemnetwork");

  /** Dates that belong to a station rather than to an observation. */
  private static final Pattern LIFETIME =
      Pattern.compile(
          ".*(zone|start|begin|end|first|last|from|since|until|install|open|close|creat|updat).*");

  /** Equipment and its dates: {@code wind_sensor_height}, {@code calibration_date}. */
  private static final Pattern EQUIPMENT =
      Pattern.compile(
          ".*(sensor(height(m|cm|ft)?|model|type|serial(number)?)|model|serial(no|number)?)"
              + "|.*(calibrat|inspect|commission|establish|maintenance).*");

  @Override
  public @Nullable Table find(TableSample sample) {
    Table table = sample.likeliest();
    if (table == null) {
      return null;
    }
    int positions = 0;
    int inEnglish = 0;
    // A long table of observations may have the columns of a period too.
    boolean hasValues = table.indexOfKey(List.of("value")) >= 0;
    for (Heading heading : table.headings()) {
      ColumnGuess guess = ColumnGuess.of(heading, false, false);
      boolean isKnown = POSITION.contains(guess.column().variable());
      if (isKnown || position(heading).isPresent()) {
        positions++;
        inEnglish += isKnown ? 1 : 0;
      } else if (!hasValues && isOfStation(heading)) {
        continue;
      } else if (guess.basis() != ColumnGuess.Basis.NONE
          || KeyHeadings.list("year").contains(heading.key())
          || (KeyHeadings.isTime(heading) && !isLifetime(heading))) {
        return null;
      }
    }
    boolean isEnglish = table.indexOfKey(IDS) >= 0 && inEnglish >= Math.min(2, positions);
    if (idColumn(table) < 0 || (!isEnglish && (positions < 2 || mayHoldObservations(table)))) {
      return null;
    }
    boolean namesStations =
        table.indexOfKey(List.of("network")) >= 0
            && table.indexOfKey(List.of("name", "timezone")) >= 0;
    return positions >= 2 || namesStations || hasOnlyRecords(table) ? withUnits(table) : null;
  }

  private static int idColumn(Table table) {
    int id = table.indexOfKey(IDS);
    for (StationHint hint : StationHint.values()) {
      id = id < 0 ? table.indexWhere(i -> hint.matches(table.heading(i))) : id;
    }
    return id;
  }

  private static boolean isLifetime(Heading heading) {
    return LIFETIME.matcher(heading.key()).matches() || KeyHeadings.hasWord(heading, "lifetime");
  }

  /** Whether ids repeat, or a column whose heading may be in any language has times. */
  private static boolean mayHoldObservations(Table table) {
    List<String> ids = table.values(idColumn(table));
    return 10 * Set.copyOf(ids).size() < 9 * ids.size()
        || TimeColumns.find(table).indexes().stream()
            .map(table::heading)
            .anyMatch(one -> !isLifetime(one) && !isOfStation(one));
  }

  /** Whether a heading is about a station, although it may name a time or a variable. */
  private static boolean isOfStation(Heading heading) {
    return ListColumns.Role.of(heading) != null || EQUIPMENT.matcher(heading.key()).matches();
  }

  /**
   * Whether a table without positions has a field or record of a station, and no unknown column. A
   * mere "id", "code" or "name" may be that of anything, as in a legend of flags.
   */
  private static boolean hasOnlyRecords(Table table) {
    int id = idColumn(table);
    if (Set.of("id", "code", "name").contains(table.heading(id).key())) {
      return false;
    }
    List<Heading> rest =
        table.headings().stream().filter(heading -> !heading.equals(table.heading(id))).toList();
    return rest.stream().anyMatch(StationListLayout::isRecord)
        && rest.stream()
            .allMatch(heading ->
                isRecord(heading)
                    || position(heading).isPresent()
                    || KeyHeadings.NETWORK.contains(heading.key()));
  }

  private static boolean isRecord(Heading heading) {
    return ListColumns.Role.of(heading) != null
        || TEXTS.values().stream().anyMatch(keys -> keys.contains(heading.key()));
  }

  private static Optional<Column> position(Heading heading) {
    Heading english =
        POSITION.stream()
            .filter(name -> KeyHeadings.list(name).contains(heading.key()))
            .findAny()
            .map(name -> Heading.of(name.replace("surface_", ""), heading.unit()))
            .orElse(heading);
    return HeadingVocabulary.column(english).filter(column -> POSITION.contains(column.variable()));
  }

  /** A station without a position has no values either, but it has an id. */
  private static Table withUnits(Table table) {
    TableRow next = table.next();
    boolean hasId = next != null && next.cell(idColumn(table)).matches(".*[\\p{L}0-9].*");
    return hasId ? table : table.withUnitRowIfAny();
  }

  @Override
  public TableSection open(Table table) {
    // Here "name" is that of a property, and would replace the station's.
    if (Stream.of("kind", "name", "value").allMatch(key -> table.indexOfKey(List.of(key)) >= 0)) {
      throw new FormatException(
          "this table has a line for each property of a station, as 'mesohub station show' writes;"
              + " a station list needs a column for each, as 'mesohub stations -f csv' writes",
          PutCode.LIST_IS_TRANSPOSED.of());
    }
    int id = idColumn(table);
    int network = table.indexOfKey(KeyHeadings.NETWORK);
    var list =
        new StationListSection(
            table,
            KeyField.station(table.context(), id),
            network < 0
                ? KeyField.network(table.context())
                : KeyField.network(table.context(), network));
    var report = new ColumnReport(table);
    report.role("the station", id);
    TEXTS.forEach((field, keys) -> {
      int index = table.indexOfKey(keys);
      list.text(
          field,
          index < 0 && field == Field.NAME
              ? table.indexWhere(i ->
                  StationHint.NAME.matches(table.heading(i))
                      || StationHint.ANY_NAME.matches(table.heading(i)))
              : index,
          "");
    });
    for (int i = 0; i < table.width(); i++) {
      Optional<Column> column = position(table.heading(i));
      if (column.isPresent()) {
        position(table, i, column.get(), list, report);
      }
    }
    if (table.indexOfKey(UNQUOTED_LISTS) >= 0) {
      list.allowUnquotedNames();
    } else if (!table.hasAll("network", "station")) {
      report.send();
    }
    list.others(List.of(id, network), Map.of(), computed(table));
    return list;
  }

  /** The columns of {@code mesohub stations} that summarize a station's rows. */
  private static Set<Integer> computed(Table table) {
    return table.hasAll("network", "station", "first", "last", "rows")
        ? Stream.of("first", "last", "rows", "source", "variables")
            .map(table::indexOf)
            .collect(Collectors.toSet())
        : Set.of();
  }

  private static void position(
      Table table, int index, Column given, StationListSection list, ColumnReport report) {
    Column column = given;
    if (column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)) {
      if (table.indexOfKey(METRIC_LISTS) < 0) {
        table.warn(
            "column '%s' has no unit and is stored only as an attribute: rename it to elevation_m or elevation_ft"
                .formatted(table.name(index)));
        return;
      }
      column = column.withUnit("m");
    }
    list.position(index, column);
    report.column(index, column);
  }
}
