package org.mesohub.format.table.layout.stationlist;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.StationRecord;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Identifiers;

/**
 * The columns of a station list beyond its key and fields: the period, identifiers, a sensor and a
 * note. Every other column is an attribute, and so is a cell that cannot be what its heading says.
 */
final class ListColumns {
  /** What a heading can stand for, with the pattern of its {@link Heading#key}. */
  enum Role {
    FROM("(valid|effective|date)?from(date|time)?(utc)?"),
    TO("((valid|effective|date)?to|validuntil)(date|time)?(utc)?"),
    WIGOS("wigos(station)?(id|identifier)?|wsi"),
    WMO("wmo(station)?(id|identifier|no|nr|number|index|code)?"),
    ICAO("icao(id|identifier|code)?"),
    NOTE("notes?|comments?|remarks?"),
    VARIABLE("(sensor)?variable"),
    SENSOR("sensor|instrument"),
    MODEL("(sensor|instrument)?model"),
    SERIAL("(sensor|instrument)?serial(no|nr|number)?"),
    HEIGHT("(sensor|instrument)?height(m|cm|ft)?");

    private final Pattern key;

    Role(String key) {
      this.key = Pattern.compile(key);
    }

    static @Nullable Role of(Heading heading) {
      return Stream.of(values())
          .filter(role -> role.key.matcher(heading.key()).matches())
          .findFirst()
          .orElse(null);
    }
  }

  private static final List<Role> SCHEMES = List.of(Role.WIGOS, Role.WMO, Role.ICAO);
  private static final List<Role> DEVICE = List.of(Role.MODEL, Role.SERIAL, Role.HEIGHT);
  private static final Pattern NO_VALUE = Pattern.compile("(?i)|null|#N/A|NaN|NA|-9999(\\.0+)?");
  private static final Pattern NO_IDENTIFIER = Pattern.compile("9{5,}(\\.0)?|-+");
  private static final Pattern HEIGHT_UNIT = Pattern.compile("height(.+)$");

  private final Table table;
  private final TableContext context;
  private final Map<Integer, String> names = new LinkedHashMap<>();
  private final Map<Role, Integer> roles = new EnumMap<>(Role.class);
  private final Map<Integer, String> attributes = new LinkedHashMap<>();
  private final String heightUnit;
  private boolean warnedOfWigos;

  /** Null if the lines have no dates. */
  final @Nullable ListPeriods periods;

  /**
   * @param keys the columns of the station and the network
   * @param taken those and the columns of the fields, unless they are renamed
   * @param renamed headings that a mapping gives to columns
   * @param ignored columns that are reported as not stored
   */
  ListColumns(
      Table table,
      Collection<Integer> keys,
      Set<Integer> taken,
      Map<Integer, String> renamed,
      Set<Integer> ignored) {
    this.table = table;
    this.context = table.context();
    var report = new ColumnReport(table);
    for (int i = 0; i < table.width(); i++) {
      String name = renamed.getOrDefault(i, unterminated(i, table.heading(i).text()));
      Role role = Role.of(Heading.of(name));
      boolean isFree = !taken.contains(i);
      if (isFree && (ignored.contains(i) || name.isEmpty() || name.startsWith("Unnamed: "))) {
        report.skipped(i);
      } else if (isFree || (role != null && SCHEMES.contains(role))) {
        names.put(i, name);
        boolean isTime = role == Role.FROM || role == Role.TO;
        if (role != null && (!isTime || ListPeriods.mayHoldTimes(table, i))) {
          roles.putIfAbsent(role, i);
        }
      }
    }
    pair(Role.FROM, Role.TO, "(until|end)(date|time)?");
    pair(Role.TO, Role.FROM, "(since|start|begin)(date|time)?");
    settleSensor();
    this.heightUnit = heightUnit();
    roles.forEach((role, index) -> report.role(meaning(role), index));
    names.forEach((index, name) -> {
      if (!roles.containsValue(index) && !taken.contains(index)) {
        addAttribute(index, name, report);
      }
    });
    report.send();
    this.periods =
        roles.containsKey(Role.FROM) || roles.containsKey(Role.TO)
            ? new ListPeriods(table, index(Role.FROM), index(Role.TO), keys)
            : null;
  }

  /** Beside one end of a period, a heading that would be an attribute gives the other. */
  private void pair(Role present, Role missing, String keys) {
    names.forEach((index, name) -> {
      if (roles.containsKey(present)
          && Heading.of(name).key().matches(keys)
          && ListPeriods.mayHoldTimes(table, index)) {
        roles.putIfAbsent(missing, index);
      }
    });
  }

  /** A column "sensor" has the model if another has the variable; otherwise it may have that. */
  private void settleSensor() {
    Integer sensor = roles.remove(Role.SENSOR);
    if (sensor != null && roles.containsKey(Role.VARIABLE)) {
      roles.putIfAbsent(Role.MODEL, sensor);
    } else if (sensor != null
        && table.values(sensor).stream().anyMatch(one -> known(one) != null)) {
      roles.put(Role.VARIABLE, sensor);
    }
    if (!roles.containsKey(Role.VARIABLE) || DEVICE.stream().noneMatch(roles::containsKey)) {
      roles.remove(Role.VARIABLE);
      DEVICE.forEach(roles::remove);
    }
  }

  /** Metres unless the heading has a unit; a height in no known unit becomes an attribute. */
  private String heightUnit() {
    Integer index = roles.get(Role.HEIGHT);
    if (index == null) {
      return "m";
    }
    Heading heading = Heading.of(name(index), table.unit(index));
    Matcher suffix = HEIGHT_UNIT.matcher(heading.key());
    String written = suffix.find() ? suffix.group(1) : heading.unit();
    String unit = written.isEmpty() ? "m" : UnitNames.code(written, "m").orElse("");
    if (!Units.convertible(unit, "m")) {
      roles.remove(Role.HEIGHT);
    }
    context.numbers().observe(table.values(index));
    return unit;
  }

  private String meaning(Role role) {
    return switch (role) {
      case FROM -> "the start of the line's period";
      case TO -> "the end of the line's period";
      case WIGOS, WMO, ICAO -> "the " + role + " identifier";
      case NOTE -> "a note";
      case HEIGHT -> "the sensor's height in " + heightUnit;
      case VARIABLE, SENSOR, MODEL, SERIAL ->
          "the sensor's " + role.name().toLowerCase(Locale.ROOT);
    };
  }

  private void addAttribute(int index, String name, ColumnReport report) {
    // Cells of the other roles may become attributes too.
    if (attributes.size() + roles.size() >= EditCheck.ATTRIBUTES_MAX
        || isTooLong(name + " ($9999)")) {
      context.warn(
          "some columns are not stored: a station has at most %d attributes, with names of %d bytes; remove columns, or shorten their headings"
              .formatted(EditCheck.ATTRIBUTES_MAX, EditCheck.TEXT_BYTES_MAX));
      report.skipped(index);
      return;
    }
    String distinct = attributes.containsValue(name) ? name + " ($" + (index + 1) + ")" : name;
    attributes.put(index, distinct);
    report.attribute(distinct);
    if (Heading.of(name).key().matches("(former|old|previous)(station)?ids?")) {
      context.warn(PutCode.FORMER_ID_IS_ATTRIBUTE.of(name));
    }
  }

  private static boolean isTooLong(String text) {
    return text.length() > EditCheck.TEXT_BYTES_MAX / 3
        && text.getBytes(StandardCharsets.UTF_8).length > EditCheck.TEXT_BYTES_MAX;
  }

  private int index(Role role) {
    return roles.getOrDefault(role, -1);
  }

  private String name(int index) {
    return names.getOrDefault(index, "");
  }

  /** MesoWest ends each line with a semicolon. */
  private String unterminated(int index, String text) {
    return index == table.width() - 1 && table.name(index).endsWith(";") && text.endsWith(";")
        ? text.substring(0, text.length() - 1)
        : text;
  }

  private String cell(TableRow row, int index) {
    String cell = unterminated(index, row.cell(index));
    return NO_VALUE.matcher(cell).matches() || context.settings().missing().contains(cell)
        ? ""
        : cell;
  }

  /**
   * Reports the cells that cannot be stored.
   *
   * @param lacksElevation whether the row has a position and leaves its elevation empty
   */
  StationRecord.Details read(TableRow row, TimeRange period, boolean lacksElevation) {
    Map<String, String> others = new HashMap<>();
    attributes.forEach((index, name) -> put(others, name, row, index));
    Map<String, String> identifiers = identifiers(row, others);
    List<Change.Entry> entries = new ArrayList<>();
    Change.Sensor sensor = sensor(row, others);
    if (sensor != null) {
      entries.add(sensor);
    }
    String note = cell(row, index(Role.NOTE));
    if (!note.isBlank()) {
      entries.add(new Change.Note(note));
    }
    entries.removeIf(entry -> !isValid(row, entry));
    return new StationRecord.Details(
        period, lacksElevation && !period.equals(TimeRange.ALL), identifiers, others, entries);
  }

  private void put(Map<String, String> values, String name, TableRow row, int index) {
    String cell = cell(row, index);
    if (isTooLong(cell)) {
      context.rejectCell(
          row, "%.80s is longer than %d bytes".formatted(name, EditCheck.TEXT_BYTES_MAX));
    } else if (!cell.isEmpty()) {
      values.put(name, cell);
    }
  }

  private Map<String, String> identifiers(TableRow row, Map<String, String> others) {
    Map<String, String> identifiers = new HashMap<>();
    for (Role role : SCHEMES) {
      int index = index(role);
      String id = cell(row, index);
      if (id.isEmpty() || CellKinds.isMissingWord(id) || NO_IDENTIFIER.matcher(id).matches()) {
        continue;
      }
      String scheme = role.name().toLowerCase(Locale.ROOT);
      String wrong = Identifiers.fault(scheme, id);
      put(wrong == null ? identifiers : others, wrong == null ? scheme : name(index), row, index);
      // A data frame writes the integers of a column with gaps as 72572.0.
      identifiers.computeIfPresent(scheme, (any, text) -> text.replaceFirst("\\.0$", ""));
      if (wrong != null && !warnedOfWigos) {
        warnedOfWigos = true;
        context.warn(wrong + "; such cells are stored as the attribute " + name(index));
      }
    }
    return identifiers;
  }

  private Change.@Nullable Sensor sensor(TableRow row, Map<String, String> others) {
    int variable = index(Role.VARIABLE);
    if (variable < 0) {
      return null;
    }
    String name = cell(row, variable);
    String height = height(row);
    String model = cell(row, index(Role.MODEL));
    String serial = cell(row, index(Role.SERIAL));
    if (name.isEmpty() || (height + model + serial).isEmpty()) {
      Stream.concat(Stream.of(Role.VARIABLE), DEVICE.stream())
          .map(this::index)
          .forEach(index -> put(others, name(index), row, index));
      return null;
    }
    Column column = known(name);
    return new Change.Sensor(column == null ? name : column.variable(), height, model, serial);
  }

  private static @Nullable Column known(String variable) {
    ColumnGuess guess = ColumnGuess.of(Heading.of(variable), false, true);
    return guess.basis() == ColumnGuess.Basis.NONE ? null : guess.column();
  }

  private String height(TableRow row) {
    String cell = cell(row, index(Role.HEIGHT));
    if (cell.isEmpty() || CellKinds.isMissingWord(cell)) {
      return "";
    }
    int state = context.numbers().parse(cell, null, heightUnit);
    if (state < 0) {
      context.rejectCell(row, "sensor height '%.40s' %s".formatted(cell, context.numbers().fault));
      return "";
    }
    var height = new Decimal(context.numbers().unscaled, state);
    return heightUnit.equals("m") || Math.abs(height.toDouble()) > Integer.MAX_VALUE
        ? height.toString()
        : Units.convert(height, heightUnit, "m").toString();
  }

  private boolean isValid(TableRow row, Change.Entry entry) {
    try {
      EditCheck.check(new Edit(new StationKey("any", "any"), TimeRange.ALL, entry, ""));
      return true;
    } catch (IllegalArgumentException e) {
      context.rejectCell(row, String.valueOf(e.getMessage()));
      return false;
    }
  }
}
