package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.MappedVariables;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.SummaryDate;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.columns.LongField;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.stationlist.StationListSection;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.Column;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.station.Description;

/**
 * Plans a table by a {@link ColumnMapping}. The heading is the first record with all columns that
 * the mapping names. In a table of a known layout, cells are decoded as that layout writes them.
 */
public final class MappedPlanner {
  private static final Pattern POSITION = Pattern.compile("\\$([1-9][0-9]{0,3})");
  private static final int HEADING_CHARS_SHOWN = 300;

  /** Rows of units and processing that may follow a heading. */
  private static final int HEADER_ROWS_MAX = 3;

  private static final int TITLE_ROWS_MAX = 2_000;
  private static final int SKIPPED_NAMES_MAX = 100;

  /** By the placeholder of a title. */
  private static final Map<String, Column> PLACES =
      Map.of(
          "latitude", Column.decimal("latitude", 0, "deg"),
          "longitude", Column.decimal("longitude", 0, "deg"),
          "elevation", Column.decimal("surface_altitude", 0, "m"));

  private final String profile;
  private final ColumnMapping mapping;
  private final TableContext context;
  private final Table table;
  private final @Nullable TableLayout layout;
  private final FlagFields flags;
  private final Map<String, String> titles;
  private final Set<Integer> used = new HashSet<>();
  private final ColumnReport report;
  private int lastUsed;
  private int interval;

  /**
   * @param profile its name; empty for the sender's mapping
   */
  public MappedPlanner(
      String profile, ColumnMapping mapping, TableSample sample, List<TableLayout> known) {
    this.profile = profile;
    this.mapping = mapping;
    this.context = sample.context();
    this.table = table(sample);
    this.report = new ColumnReport(table);
    this.titles = titles(sample);
    this.layout = known.stream().filter(one -> one.find(sample) != null).findFirst().orElse(null);
    this.flags =
        new FlagFields(
            table,
            mapping.flags(),
            KeyField.network(context, indexes(Role.NETWORK)),
            name -> find(table, name));
  }

  private Map<String, String> titles(TableSample sample) {
    int lines = mapping.titles().templates().isEmpty() ? 0 : table.firstRow();
    Map<String, String> found =
        mapping
            .titles()
            .read(
                sample.rows().stream()
                    .limit(Math.min(lines, TITLE_ROWS_MAX))
                    .map(TableRow::cells)
                    .toList(),
                context.options().hints().name());
    found
        .entrySet()
        .removeIf(
            one ->
                mapping
                    .columnMissing()
                    .getOrDefault("{" + one.getKey() + "}", List.of())
                    .contains(one.getValue()));
    return found;
  }

  /** The columns that the heading must have. */
  private List<String> references() {
    return Stream.of(
            mapping.isLong() || mapping.isWide() || isOptional()
                ? List.<String>of()
                : mapping.values().keySet(),
            mapping.roles().entrySet().stream()
                .filter(role -> !isOptional(role.getKey()))
                .flatMap(role -> role.getValue().stream())
                .toList(),
            mapping.timing().hoursColumn().isEmpty()
                ? List.<String>of()
                : List.of(mapping.timing().hoursColumn()),
            isOptional() ? List.<String>of() : mapping.listed().keySet(),
            mapping.filters().keySet())
        .flatMap(names -> names.stream())
        .filter(name -> !name.equals(ColumnMapping.WILDCARD))
        .distinct()
        .toList();
  }

  private boolean isOptional() {
    return mapping.source().hasOptionalColumns();
  }

  private boolean isOptional(Role role) {
    return isOptional()
        && (role == Role.STATION ? !mapping.isStationList() : role.compareTo(Role.NAME) >= 0);
  }

  /** The table whose headings are joined with the line above them, if the mapping says so. */
  private Table joined(Table lower) {
    return mapping.source().headingLines() == 1 ? lower : MappedHeadings.joined(lower);
  }

  private Table table(TableSample sample) {
    List<String> references = references();
    Table found;
    if (mapping.settings().hasHeading()) {
      boolean byPosition = references.stream().allMatch(name -> POSITION.matcher(name).matches());
      found =
          sample.find(
              TITLE_ROWS_MAX,
              candidate ->
                  references.stream().allMatch(name -> find(joined(candidate), name) >= 0)
                      && (!byPosition
                          || mapping.isWide()
                          || candidate.names().stream().noneMatch(CellKinds::isValue)));
      if (found != null) {
        found =
            mapping.source().isHeadingContinued() ? MappedHeadings.continued(found) : joined(found);
      } else if (byPosition) {
        found = headless(sample, references);
      }
    } else {
      found = headless(sample, references);
    }
    if (found == null) {
      throw noHeading(sample, references);
    }
    return found.hasHeading() && !mapping.isStationList()
        ? withAddedColumns(withoutHeaderRows(found))
        : found;
  }

  /** A column that was added to a producer's table without a heading is no fault of each row. */
  private Table withAddedColumns(Table headed) {
    if (profile.isEmpty()
        || headed.paddedWidth() == headed.width()
        || headed.rows().isEmpty()
        || headed.rows().stream().anyMatch(row -> row.isEmptyFrom(headed.width()))) {
      return headed;
    }
    context.warn(
        "the cells after column %d have no heading, and are not stored; if the rows are shifted, correct the file and put it again"
            .formatted(headed.width()));
    List<String> names = new ArrayList<>(headed.names());
    names.addAll(Collections.nCopies(headed.paddedWidth() - headed.width(), ""));
    return headed.withNames(names);
  }

  private @Nullable Table headless(TableSample sample, List<String> references) {
    for (int i = 0; i < sample.rows().size(); i++) {
      Table candidate = sample.withoutHeading(i);
      TableRow row = sample.rows().get(i);
      if (references.stream().allMatch(name -> find(candidate, name) >= 0)
          && !row.isComment()
          && row.hasValues()
          && mapping.roles().getOrDefault(Role.TIME, List.of()).stream()
              .limit(1)
              .allMatch(
                  time -> row.cell(find(candidate, time)).chars().anyMatch(Character::isDigit))
          && filter(mapping, candidate, false).test(row)) {
        return candidate;
      }
    }
    return null;
  }

  private Table withoutHeaderRows(Table headed) {
    Table rest = headed.withUnitRowIfAny();
    int time = find(headed, mapping.roles().getOrDefault(Role.TIME, List.of()).get(0));
    for (int i = 0; i < HEADER_ROWS_MAX; i++) {
      TableRow next = rest.next();
      if (next == null || next.cell(time).matches("(?s).*[0-9].*") || next.hasValues()) {
        break;
      }
      rest = rest.skipRow();
    }
    return rest;
  }

  /** The first column that a reference names; -1 for none. */
  public static int find(Table table, String reference) {
    int exact = findExact(table, reference);
    return exact >= 0 ? exact : findAll(table, reference).stream().findFirst().orElse(-1);
  }

  /** The columns with this heading or position, or else those that match its patterns. */
  static List<Integer> findAll(Table table, String reference) {
    int exact = findExact(table, reference);
    if (exact >= 0 && POSITION.matcher(reference).matches()) {
      return List.of(exact);
    }
    Set<Integer> found = new LinkedHashSet<>();
    for (String pattern : exact >= 0 ? List.of(table.name(exact)) : Glob.alternatives(reference)) {
      for (int i = 0; i < table.width(); i++) {
        if (exact >= 0 ? table.name(i).equals(pattern) : Glob.matches(pattern, table.name(i))) {
          found.add(i);
        }
      }
    }
    return List.copyOf(found);
  }

  static int findExact(Table table, String reference) {
    int named = table.indexOf(reference);
    Matcher position = POSITION.matcher(reference);
    if (named < 0 && position.matches()) {
      int index = Integer.parseInt(position.group(1)) - 1;
      return index < table.width() ? index : -1;
    }
    return named;
  }

  private FormatException noHeading(TableSample sample, List<String> references) {
    Table likeliest = sample.likeliest();
    List<String> names = likeliest == null ? sample.rows().get(0).cells() : likeliest.names();
    String heading =
        String.join(String.valueOf(sample.separator()), names).replaceAll("\\p{Cntrl}", " ");
    List<String> absent =
        references.stream().filter(name -> likeliest == null || find(likeliest, name) < 0).toList();
    return new FormatException(
        "no line has all columns that the mapping names; %s; the likeliest heading is: %s; correct the mapping%s"
            .formatted(
                absent.isEmpty()
                    ? "no row matches its 'where'"
                    : "missing are: " + String.join(", ", absent),
                heading.substring(0, Math.min(heading.length(), HEADING_CHARS_SHOWN)),
                likeliest == null ? ", or name the columns $1, $2 and so on" : ""));
  }

  private int index(String reference) {
    int index = find(table, reference);
    if (!POSITION.matcher(reference).matches()
        && Collections.frequency(table.names(), table.name(index)) > 1) {
      throw new FormatException(
          "the table has two columns '%s'; rename one of them, or map it by its position, $%d"
              .formatted(reference, index + 1));
    }
    return use(index);
  }

  private int use(int index) {
    lastUsed = Math.max(lastUsed, index);
    used.add(index);
    return index;
  }

  private int[] indexes(Role role) {
    return mapping.roles().getOrDefault(role, List.of()).stream()
        .filter(name -> !isOptional(role) || find(table, name) >= 0)
        .mapToInt(this::index)
        .toArray();
  }

  /** The conditions of the {@code require} lines, or else of the {@code where} lines. */
  public static Predicate<TableRow> filter(ColumnMapping mapping, Table of, boolean required) {
    Predicate<TableRow> all = row -> true;
    for (Map.Entry<String, List<String>> filter : mapping.filters().entrySet()) {
      if (mapping.required().contains(filter.getKey()) == required) {
        int index = find(of, filter.getKey());
        all = all.and(row -> filter.getValue().contains(row.cell(index)));
      }
    }
    return all;
  }

  public TableSection open() {
    mapping.warnings().forEach(context.sink()::warn);
    if (!mapping.source().note().isEmpty()) {
      context.note(mapping.source().note());
    }
    if (mapping.source().warnsOf(table.names())) {
      context.warn(mapping.source().warning());
    }
    if (!mapping.isWide()
        && indexes(Role.STATION).length == 0
        && context.settings().station().isEmpty()
        && !titles.containsKey("station")) {
      throw FormatException.asking(
          profile.isEmpty()
              ? "the mapping names no station: 'station = COLUMN', or 'station : ID' or --station for all rows"
              : "this "
                  + profile
                  + " file does not name its station; nothing was stored: pass --station ID",
          Question.of(ReadOption.STATION, "the file does not name its station"));
    }
    if (mapping.isStationList()) {
      flags.checkUsed();
      return stationList();
    }
    int[] times = indexes(Role.TIME);
    String zone = titles.get("zone");
    ZoneId defined = profile.isEmpty() ? null : mapping.settings().zone();
    var clock =
        new MappedTimes(
            table, mapping.timing(), zone == null ? defined : MappedTimes.zone(zone), times);
    interval =
        mapping.timing().periodic().isEmpty() || !mapping.timing().hoursColumn().isEmpty()
            ? mapping.timing().seconds()
            : clock.seconds();
    if (!profile.isEmpty()
        && mapping.timing().isDaily()
        && mapping.filters().isEmpty()
        && indexes(Role.STATION).length == 0
        && !mapping.isLong()
        && !mapping.isWide()) {
      clock.checkDates();
    }
    var plan =
        new TablePlan(profile.isEmpty() ? "mapped" : profile, table, clock.field)
            .network(KeyField.network(context, indexes(Role.NETWORK)));
    if (!mapping.filters().isEmpty()) {
      plan.only(filter(mapping, table, false)).require(filter(mapping, table, true));
      mapping.filters().keySet().forEach(name -> used.add(find(table, name)));
    }
    if (!mapping.source().emptyAfter().isEmpty()) {
      plan.emptyAfter(find(table, mapping.source().emptyAfter()));
    }
    if (!mapping.titles().templates().isEmpty()) {
      plan.titled();
    }
    if (mapping.isWide()) {
      planStationColumns(plan);
    } else {
      List<FieldReader> fields = constants();
      if (mapping.isLong()) {
        fields.add(longField());
        plan.variableColumn(indexes(Role.VARIABLE)[0]);
      } else {
        addValues(fields);
      }
      if (mapping.timing().isDaily()) {
        fields.add(new SummaryDate(clock.field));
      }
      plan.rows(station(), fields);
    }
    if (!mapping.isLong() && mapping.codes().flag().isEmpty()) {
      flags.checkUsed();
    }
    if (!profile.isEmpty() && !mapping.isLong() && !mapping.isWide()) {
      IntStream.range(0, table.width())
          .filter(i -> !used.contains(i) && !isIgnored(i))
          .forEach(report::skipped);
      report.sendNotes();
    }
    report.uses.role("time", times);
    if (!mapping.isLong() && !mapping.isWide()) {
      IntStream.range(0, table.width()).filter(i -> !used.contains(i)).forEach(report.uses::of);
      report.sendTable();
    }
    // Between blanks an empty cell is invisible, so a short row may be shifted.
    return (table.sample().separator() == ' ' ? plan : plan.lastUsedIndex(lastUsed)).open();
  }

  private KeyField station() {
    int[] indexes = indexes(Role.STATION);
    String titled = titles.get("station");
    if (indexes.length == 0 && titled != null && context.settings().station().isEmpty()) {
      context.note("the station is " + titled);
      return KeyField.station(context, titled);
    }
    report.role("the station", indexes);
    String prefix = mapping.source().stationPrefix();
    KeyField ids =
        indexes.length == 1
                && !prefix.isEmpty()
                && table.values(indexes[0]).stream().anyMatch(id -> id.startsWith(prefix))
            ? KeyField.station(context, row -> withoutPrefix(row.cell(indexes[0]), prefix))
            : KeyField.station(context, indexes).withDigits(mapping.source().stationDigits());
    return profile.isEmpty() || mapping.isStationList() ? ids : ids.replaceable();
  }

  private static String withoutPrefix(String id, String prefix) {
    return id.startsWith(prefix) ? id.substring(prefix.length()) : id;
  }

  private boolean isIgnored(int index) {
    return table.name(index).isEmpty()
        || Glob.matchesAny(mapping.source().ignored(), table.name(index));
  }

  /** A pattern takes the columns that no earlier line has taken, as successive sensors. */
  private void addValues(List<FieldReader> fields) {
    indexes(Role.STATION);
    var sensors = new SensorNumbers();
    List<Integer> mapped = new ArrayList<>();
    mapping
        .values()
        .forEach(
            (reference, target) -> {
              boolean isPattern = isOptional() || findExact(table, reference) < 0;
              for (int index : isPattern ? findAll(table, reference) : List.of(index(reference))) {
                if (!isPattern || !used.contains(index)) {
                  Column timed = withInterval(reference, target);
                  Column distinct = sensors.distinct(timed);
                  mapped.add(use(index));
                  fields.add(value(index, reference, isPattern ? distinct : timed));
                }
              }
            });
    checkColumnSettings(mapped);
    for (int i = 0; i < table.width(); i++) {
      int index = i;
      if (!used.contains(i)
          && !isIgnored(i)
          && Glob.matchesAny(mapping.source().kept(), table.name(i))) {
        Column own =
            sensors.distinct(
                ColumnGuess.unknown(table.heading(i))
                    .column()
                    .withInterval(mapping.timing().seconds()));
        mapped.add(use(i));
        report.column(i, own);
        context.numbers().observe(table.values(i));
        fields.add(
            Fields.inferred(
                table,
                i,
                kind ->
                    configured(
                        table.name(index),
                        index,
                        table.name(index),
                        ColumnGuess.ofKind(own, kind))));
      }
    }
    if (mapped.isEmpty()) {
      throw new FormatException(
          "the table has none of the columns that %s stores; nothing was stored: put it with a --mapping that names its columns"
              .formatted(profile.isEmpty() ? "the mapping" : profile));
    }
  }

  private Column withInterval(String reference, Column column) {
    boolean isPeriodic =
        mapping.timing().periodic().contains(reference)
            || (mapping.timing().isDaily()
                && column.intervalSeconds() == 0
                && PLACES.values().stream()
                    .noneMatch(one -> one.variable().equals(column.variable())));
    return isPeriodic ? column.withInterval(interval) : column;
  }

  private FieldReader value(int index, String reference, Column column) {
    report.column(index, column);
    String hours = mapping.timing().hoursColumn();
    return hours.isEmpty() || !mapping.timing().periodic().contains(reference)
        ? field(index, reference, column)
        : MappedTimes.byInterval(
            hours,
            mapping.timing().isDaily(),
            index(hours),
            index,
            seconds -> field(index, reference, column.withInterval(seconds)));
  }

  private void checkColumnSettings(List<Integer> mapped) {
    Stream.of(
            mapping.columnMissing(),
            mapping.scales(),
            mapping.codes().traces(),
            mapping.codes().zeros())
        .flatMap(byColumn -> byColumn.keySet().stream())
        .filter(name -> !isOptional() && !name.startsWith("{"))
        .filter(name -> Glob.alternatives(name).stream().noneMatch(mapping.values()::containsKey))
        .filter(name -> !mapped.contains(find(table, name)) && !mapping.values().containsKey(name))
        .findFirst()
        .ifPresent(
            name -> {
              throw new FormatException(
                  "the mapping has 'missing', 'scale', 'trace' or 'zero' for '%s', but maps no such column to a variable; correct the name"
                      .formatted(name));
            });
  }

  private List<FieldReader> constants() {
    List<FieldReader> fields = new ArrayList<>();
    mapping
        .constants()
        .forEach(
            (column, text) ->
                fields.add(Fields.constant(context, column.variable(), column, text)));
    for (String name : List.of("latitude", "longitude", "elevation")) {
      String text = titles.getOrDefault(name, "");
      if (text.matches("[-+]?[0-9]{1,4}(?:[.,][0-9]{0,14})?")) {
        fields.add(Fields.constant(context, name, Objects.requireNonNull(PLACES.get(name)), text));
      }
    }
    return fields;
  }

  /** A column's entry in {@code missing} or {@code scale}, however the mapping refers to it. */
  private <T> @Nullable T setting(Map<String, T> byColumn, int index, String reference) {
    T direct = byColumn.get(reference);
    return direct != null
        ? direct
        : byColumn.entrySet().stream()
            .filter(
                entry ->
                    Glob.alternatives(entry.getKey()).contains(reference)
                        || findAll(table, entry.getKey()).contains(index))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(null);
  }

  private FieldReader field(int index, String reference, Column column) {
    UnitNames.code(table.heading(index).unit(), column.unit())
        .filter(unit -> !Units.conversion(unit, column.unit()).isIdentity())
        .filter(unit -> profile.isEmpty() && setting(mapping.scales(), index, reference) == null)
        .ifPresent(
            unit ->
                context.warn(
                    "the header of '%s' says %s, but the mapping says %s, which is used"
                        .formatted(table.name(index), unit, column.unit())));
    boolean isCustomized =
        setting(mapping.scales(), index, reference) != null
            || setting(mapping.columnMissing(), index, reference) != null
            || setting(mapping.codes().traces(), index, reference) != null
            || setting(mapping.codes().zeros(), index, reference) != null;
    FieldReader ofLayout =
        layout == null || isCustomized ? null : layout.mappedField(table, index, column);
    if (ofLayout != null) {
      return ofLayout;
    }
    context.numbers().observe(column.kind() == ValueKind.TEXT ? List.of() : table.values(index));
    boolean mayBeText =
        column.unit().isEmpty()
            && column.kind() == ValueKind.DECIMAL
            && VariableDictionary.variable(column.variable()).isEmpty();
    return mayBeText && !isCustomized && table.values(index).stream().noneMatch(CellKinds::isNumber)
        ? Fields.inferred(
            table,
            index,
            kind ->
                configured(table.name(index), index, reference, ColumnGuess.ofKind(column, kind)))
        : configured(table.name(index), index, reference, column);
  }

  private FieldReader configured(String name, int index, String reference, Column column) {
    if (FlagFields.holdsFlags(column)) {
      Column aligned = FlagFields.aligned(column, mapping.values().values());
      return flags.field(index, new TextField(context, name, index, aligned), false);
    }
    FieldReader field = Fields.named(context, name, index, column);
    if (field instanceof NumberField numbers) {
      List<String> missing = setting(mapping.columnMissing(), index, reference);
      BigDecimal scale = setting(mapping.scales(), index, reference);
      if (missing != null) {
        numbers.missing(missing);
      }
      if (scale != null) {
        numbers.scale(scale);
      }
      List<String> traces = setting(mapping.codes().traces(), index, reference);
      if (traces != null && !Trace.occursIn(column.variable())) {
        throw new FormatException(
            "the mapping has 'trace' for '%s', which is not precipitation, snow or ice; use 'zero' or 'missing'"
                .formatted(name));
      }
      numbers.codes(
          Objects.requireNonNullElse(traces, List.of()),
          Objects.requireNonNullElse(
              setting(mapping.codes().zeros(), index, reference), List.of()));
      var flagged = new FlaggedField(mapping, table, index, column, numbers);
      used.addAll(flagged.indexes());
      if (!flagged.indexes().isEmpty()) {
        return flagged;
      }
    }
    return field;
  }

  private void planStationColumns(TablePlan plan) {
    int[] times = indexes(Role.TIME);
    Map<String, Map<Integer, FieldReader>> byStation = new LinkedHashMap<>();
    List<Integer> taken = new ArrayList<>();
    Stream.of(times, indexes(Role.NETWORK))
        .forEach(indexes -> Arrays.stream(indexes).forEach(taken::add));
    mapping
        .values()
        .forEach(
            (reference, column) -> {
              Pattern pattern = headingPattern(reference);
              int before = taken.size();
              for (int i = 0; i < table.width(); i++) {
                Matcher heading = pattern.matcher(table.name(i));
                if (heading.matches() && !taken.contains(i)) {
                  taken.add(i);
                  lastUsed = Math.max(lastUsed, i);
                  byStation
                      .computeIfAbsent(heading.group(1), id -> new LinkedHashMap<>())
                      .put(i, field(i, reference, withInterval(reference, column)));
                }
              }
              if (taken.size() == before) {
                throw new FormatException(
                    "no heading matches the mapping's '" + reference + "'; correct it");
              }
            });
    checkColumnSettings(taken);
    byStation.forEach(
        (id, columns) -> {
          List<FieldReader> fields = constants();
          fields.addAll(columns.values());
          plan.stationColumns(KeyField.station(context, id), fields, List.copyOf(columns.keySet()));
        });
  }

  private static Pattern headingPattern(String reference) {
    int star = reference.indexOf(ColumnMapping.WILDCARD);
    if (star < 0) {
      throw new FormatException(
          "the mapping has 'station = *', so '%s' needs a * where the headings name the station"
              .formatted(reference));
    }
    return Pattern.compile(
        Pattern.quote(reference.substring(0, star))
            + "(.+)"
            + Pattern.quote(reference.substring(star + 1)),
        Pattern.CASE_INSENSITIVE);
  }

  private FieldReader longField() {
    int value = indexes(Role.VALUE)[0];
    int[] unit = indexes(Role.UNIT);
    checkColumnSettings(List.of(value));
    context.numbers().observe(table.values(value));
    int variable = indexes(Role.VARIABLE)[0];
    var all =
        new LongField(
            table,
            variable,
            value,
            unit.length == 0 ? -1 : unit[0],
            this::longMeaning,
            (name, column) -> configured(name, value, name, column));
    return profile.isEmpty() ? all : onlyMapped(all, variable);
  }

  /** A profile stores only the variables that it names, because the units of others are unknown. */
  private FieldReader onlyMapped(FieldReader all, int variable) {
    Set<String> skipped = new TreeSet<>();
    return new FieldReader() {
      @Override
      public void read(TableRow row, CellWriter out) {
        String name = row.cell(variable);
        if (mapping.values().containsKey(name)) {
          all.read(row, out);
        } else if (skipped.size() < SKIPPED_NAMES_MAX) {
          skipped.add(name);
        }
      }

      @Override
      public void finish() {
        all.finish();
        if (!skipped.isEmpty()) {
          context.note("not stored: " + String.join(", ", skipped));
        }
      }
    };
  }

  /** By the mapping's line for the name; else by the name and unit; else as a mapping's target. */
  private ColumnGuess longMeaning(Heading name) {
    Column mapped = mapping.values().get(name.text());
    if (mapped != null) {
      return new ColumnGuess(
          withInterval(name.text(), inRowUnit(mapped, name)), ColumnGuess.Basis.EXACT);
    }
    ColumnGuess guess = ColumnGuess.of(name, false, ColumnNames.isDistinctCode(name.text()));
    if (!guess.lacksUnit()) {
      return guess;
    }
    Optional<Column> named =
        name.unit().isEmpty() ? MappedVariables.column(name.text()) : Optional.empty();
    if (named.isEmpty()) {
      throw new FormatException(
          "the variable '%s' has no unit; nothing was stored: add '%s = %s' to the mapping, with the unit for the ?"
              .formatted(name.text(), ColumnNames.describe(guess.column()), name.text()));
    }
    context.warn(
        "the table gives no unit for %s, which stands for %s; for another unit, add '%s = %s' to the mapping"
            .formatted(
                name.text(),
                ColumnNames.describe(named.get()),
                ColumnNames.describe(guess.column()),
                name.text()));
    return guess.with(named.get());
  }

  /** A row's own unit goes before the mapping's. */
  private Column inRowUnit(Column mapped, Heading name) {
    if (name.unit().isEmpty()
        || mapped.kind() == ValueKind.TEXT
        || mapping.scales().containsKey(name.text())) {
      return mapped;
    }
    Optional<String> unit = UnitNames.code(name.unit(), mapped.unit());
    if (unit.isEmpty() && !name.unit().equals(mapped.unit())) {
      context.warn(
          "the unit '%s' of %s is unknown, so the mapping's %s is used"
              .formatted(name.unit(), name.text(), mapped.unit()));
    }
    return unit.map(mapped::withUnit).orElse(mapped);
  }

  private TableSection stationList() {
    if (mapping.isWide()
        || !mapping.filters().isEmpty()
        || !mapping.scales().isEmpty()
        || !mapping.columnMissing().isEmpty()
        || !mapping.constants().isEmpty()) {
      throw new FormatException(
          "the mapping has no time, so it describes a station list, which takes no *, 'where', 'require', 'scale', 'missing COLUMN' or constant position; remove that");
    }
    var list =
        new StationListSection(table, station(), KeyField.network(context, indexes(Role.NETWORK)));
    Map<Role, Description.Field> texts = new EnumMap<>(Role.class);
    texts.put(Role.NAME, Description.Field.NAME);
    texts.put(Role.STATE, Description.Field.STATE);
    texts.put(Role.COUNTRY, Description.Field.COUNTRY);
    texts.put(Role.STATUS, Description.Field.STATUS);
    texts.put(Role.TIMEZONE, Description.Field.TIME_ZONE);
    texts.forEach(
        (role, text) -> {
          int[] indexes = indexes(role);
          list.text(
              text,
              indexes.length == 0 ? -1 : indexes[0],
              mapping.roleConstants().getOrDefault(role, ""));
        });
    mapping
        .values()
        .forEach(
            (reference, column) -> {
              if (find(table, reference) >= 0) {
                list.position(index(reference), column);
              }
            });
    Map<Integer, String> renamed = new HashMap<>();
    mapping.listed().forEach((reference, name) -> renamed.put(find(table, reference), name));
    list.others(
        Stream.of(Role.STATION, Role.NETWORK)
            .flatMap(role -> IntStream.of(indexes(role)).boxed())
            .toList(),
        renamed,
        IntStream.range(0, table.width())
            .filter(i -> isIgnored(i) && !renamed.containsKey(i))
            .boxed()
            .collect(Collectors.toSet()));
    return list;
  }
}
