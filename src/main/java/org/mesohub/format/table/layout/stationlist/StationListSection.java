package org.mesohub.format.table.layout.stationlist;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.StationRecord;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberSyntax;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TableSections;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;

/** Reads the rows of a station list. */
public final class StationListSection implements TableSection {
  private static final int STATIONS_PER_CALL = 4096;
  private static final String ELEVATION = "surface_altitude";
  private static final Pattern NORTH_OR_SOUTH = Pattern.compile("([0-9.,]+) ?°? ?([NS])");
  private static final Pattern EAST_OR_WEST = Pattern.compile("([0-9.,]+) ?°? ?([EW])");
  private static final BigDecimal FULL_CIRCLE = BigDecimal.valueOf(360);

  private final Table table;
  private final TableContext context;
  private final KeyField station;
  private final KeyField network;
  private final Map<Field, Integer> textIndexes = new EnumMap<>(Field.class);
  private final Map<Field, String> textConstants = new EnumMap<>(Field.class);
  private final Map<Integer, Column> positions = new LinkedHashMap<>();
  private List<StationRecord> stations = new ArrayList<>();
  private boolean namesAreUnquoted;
  private Function<TableRow, @Nullable String> idFault = row -> null;
  private Predicate<TableRow> isUnplaced = row -> false;
  private @Nullable ListColumns others;
  private boolean warnedOfElevation;

  /** The positions of recent undated rows; null once a move has been reported. */
  private @Nullable Map<StationKey, String> sites = new HashMap<>();

  public StationListSection(Table table, KeyField station, KeyField network) {
    this.table = table;
    this.context = table.context();
    this.station = station;
    this.network = network;
    context.sink().applied(ReadOption.DECIMAL);
  }

  /**
   * @param index -1 for none
   * @param otherwise the text of rows that have none
   */
  public void text(Field field, int index, String otherwise) {
    textIndexes.put(field, index);
    textConstants.put(field, otherwise);
  }

  /** Reads a column as latitude, longitude or surface altitude. */
  public void position(int index, Column column) {
    context.numbers().observe(table.values(index));
    positions.put(index, column);
  }

  /**
   * Plans the remaining columns; after the fields. See {@link ListColumns#ListColumns}.
   *
   * @param keys the columns of the station and the network
   */
  public void others(Collection<Integer> keys, Map<Integer, String> renamed, Set<Integer> ignored) {
    var taken = new HashSet<>(keys);
    taken.addAll(textIndexes.values());
    // Of two columns of a coordinate the last one counts, and the other is an attribute too.
    Map<String, Integer> last = new HashMap<>();
    positions.forEach((index, column) -> last.put(column.variable(), index));
    taken.addAll(last.values());
    taken.removeAll(renamed.keySet());
    others = new ListColumns(table, keys, taken, renamed, ignored);
  }

  /** For lists whose ids have a fixed form: gives the reason to reject a row, or null. */
  public void checkIds(Function<TableRow, @Nullable String> fault) {
    idFault = fault;
  }

  /** For lists that have a code for an unknown position. */
  public void omitPositionIf(Predicate<TableRow> isUnknown) {
    isUnplaced = isUnknown;
  }

  /** For lists that do not quote separators in names: a row's surplus fields belong to its name. */
  void allowUnquotedNames() {
    namesAreUnquoted = true;
  }

  @Override
  public String format() {
    return TableSections.STATION_LIST;
  }

  @Override
  public Table table() {
    return table;
  }

  @Override
  public @Nullable String read(TableRow row) {
    String wrongId = idFault.apply(row);
    if (wrongId != null) {
      return wrongId;
    }
    int name = textIndexes.getOrDefault(Field.NAME, -1);
    while (namesAreUnquoted && name >= 0 && row.count() > table.paddedWidth()) {
      row.fields().joinWithNext(name);
    }
    // A time zone in the last column may be left out.
    boolean endsInZone = textIndexes.getOrDefault(Field.TIME_ZONE, -1) == table.width() - 1;
    int widthMin = table.width() - (endsInZone ? 1 : 0);
    if (row.count() < widthMin || !row.isEmptyFrom(table.paddedWidth())) {
      return "station row has " + row.count() + " fields, expected " + table.width();
    }
    if (row.isComment() || row.cells().equals(table.names())) {
      return "the row is a heading or a comment";
    }
    Map<String, Decimal> position = new LinkedHashMap<>();
    Map<Integer, Column> known = isUnplaced.test(row) ? Map.of() : positions;
    for (Map.Entry<Integer, Column> column : known.entrySet()) {
      String fault = readPosition(row, column.getKey(), column.getValue(), position);
      if (fault != null && !column.getValue().variable().equals(ELEVATION)) {
        return fault;
      } else if (fault != null) {
        context.rejectCell(row, fault);
      }
    }
    String networkId = network.id(row);
    var key =
        new StationKey(
            networkId.isEmpty() ? context.options().defaultNetwork() : networkId, station.id(row));
    var described =
        new StationRecord(
            key,
            Description.from(field ->
                switch (field) {
                  case LATITUDE -> Objects.toString(position.get("latitude"), "");
                  case LONGITUDE -> Objects.toString(position.get("longitude"), "");
                  case ELEVATION -> Objects.toString(position.get(ELEVATION), "");
                  case STATUS -> status(text(field, row));
                  case NAME, STATE, COUNTRY, NETWORK_NAME, TIME_ZONE -> text(field, row);
                }));
    String fault = described.fault();
    return fault == null ? add(row, described) : fault;
  }

  private @Nullable String add(TableRow row, StationRecord described) {
    ListColumns columns = Objects.requireNonNull(others, "the remaining columns are not planned");
    Description description = described.description();
    boolean hasSite = !description.get(Field.LATITUDE).isEmpty();
    boolean hasElevations =
        positions.values().stream().anyMatch(column -> column.variable().equals(ELEVATION));
    boolean lacksElevation = hasSite && hasElevations && description.get(Field.ELEVATION).isEmpty();
    TimeRange period = TimeRange.ALL;
    if (columns.periods != null) {
      period = columns.periods.read(row);
      if (period == null) {
        return columns.periods.fault;
      }
    }
    StationRecord.Details details = columns.read(row, period, lacksElevation);
    if (details.isDated() && hasSite == description.get(Field.LONGITUDE).isEmpty()) {
      return "a dated line has only one of latitude and longitude; give both, or neither";
    }
    if (hasSite && !details.isDated()) {
      checkSite(described);
    } else if (hasSite && !hasElevations && !warnedOfElevation) {
      warnedOfElevation = true;
      context.warn(
          "the list has dated positions without elevations, so recorded elevations stay; add a column elevation_m if they changed");
    }
    stations.add(new StationRecord(described.key(), description, details));
    if (stations.size() == STATIONS_PER_CALL) {
      finish();
    }
    return null;
  }

  /** Reports a history of sites whose dates are not recognized. */
  private void checkSite(StationRecord record) {
    if (sites == null) {
      return;
    }
    Description description = record.description();
    String site = description.get(Field.LATITUDE) + " " + description.get(Field.LONGITUDE);
    String before = sites.put(record.key(), site);
    if (before != null && !before.equals(site)) {
      sites = null;
      context.warn(
          "station %s has undated lines with different positions, and the last one applies to all times; if it moved, give their dates in a column 'from'"
              .formatted(record.key().station()));
    } else if (sites.size() == STATIONS_PER_CALL) {
      sites.clear();
    }
  }

  private @Nullable String readPosition(
      TableRow row, int index, Column column, Map<String, Decimal> position) {
    String cell = row.cell(index);
    if (cell.isEmpty()
        || CellKinds.isMissingWord(cell)
        || context.settings().missing().contains(cell)) {
      return null;
    }
    boolean isElevation = column.variable().equals(ELEVATION);
    String name = (isElevation ? "elevation" : column.variable()) + " " + FieldText.quote(cell);
    ValueRange possible = VariableDictionary.range(column).orElse(null);
    NumberSyntax numbers = context.numbers();
    boolean isLongitude = column.variable().equals("longitude");
    Matcher hemisphere = (isLongitude ? EAST_OR_WEST : NORTH_OR_SOUTH).matcher(cell);
    String signed =
        isElevation || !hemisphere.matches()
            ? cell
            : ("SW".contains(hemisphere.group(2)) ? "-" : "") + hemisphere.group(1);
    int state = numbers.parse(signed, possible, column.unit());
    if (state < 0) {
      return name + " " + numbers.fault;
    }
    var value = new Decimal(numbers.unscaled, state);
    if (isLongitude && value.toDouble() > 180 && value.toDouble() <= 360) {
      BigDecimal west = BigDecimal.valueOf(numbers.unscaled, state).subtract(FULL_CIRCLE);
      value = new Decimal(west.unscaledValue().longValueExact(), state);
    }
    if (Sentinels.isMesoWestMissing(numbers.unscaled, state)
        || value.toDouble() == -999
        || value.toDouble() == -999.9) {
      return null;
    }
    if (possible != null && !possible.contains(value.toDouble())) {
      return name + " is not within %.0f to %.0f".formatted(possible.min(), possible.max());
    }
    if (isElevation && !Units.convertible(column.unit(), "m")) {
      return name + " has the unknown unit " + column.unit();
    }
    position.put(column.variable(), isElevation ? Units.convert(value, column.unit(), "m") : value);
    return null;
  }

  private String text(Field field, TableRow row) {
    String cell = row.cell(textIndexes.getOrDefault(field, -1));
    boolean isAbsent = cell.isEmpty() || cell.equalsIgnoreCase("null") || cell.equals("#N/A");
    return isAbsent ? textConstants.getOrDefault(field, "") : cell;
  }

  private static String status(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> "ACTIVE";
      case "false" -> "INACTIVE";
      default -> text;
    };
  }

  @Override
  public void finish() {
    if (!stations.isEmpty()) {
      List<StationRecord> full = stations;
      stations = new ArrayList<>();
      context.sink().stations(full);
    }
  }
}
