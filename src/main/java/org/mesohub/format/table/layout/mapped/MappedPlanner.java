package org.mesohub.format.table.layout.mapped;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.SummaryDate;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.TimeConvention;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.PutCode;

/**
 * Plans a table by a complete {@link ColumnMapping}: the sender's, a profile's or a detected one.
 */
public final class MappedPlanner {
  /** By the placeholder of a title. */
  private static final Map<String, Column> PLACES =
      Map.of(
          "latitude", Column.decimal("latitude", 0, "deg"),
          "longitude", Column.decimal("longitude", 0, "deg"),
          "elevation", Column.decimal("surface_altitude", 0, "m"));

  private final String profile;
  private final ColumnMapping mapping;
  private final FoundTable found;
  private final TableContext context;
  private final Table table;
  private final ColumnReport report;
  private final Map<String, String> titles;
  private final UsedColumns columns;
  private final MappedFields fields;
  private final boolean hasLayout;

  /** Without a layout, the constants are the first columns of a batch. */
  private List<FieldReader> leading = List.of();

  /** The interval of the rows; 0 for none. */
  private int seconds;

  private MappedPlanner(
      String profile, ColumnMapping mapping, FoundTable found, @Nullable TableLayout layout) {
    this.profile = profile;
    this.mapping = mapping;
    this.found = found;
    this.table = found.table;
    this.context = table.context();
    this.report = found.report;
    this.titles = new MappedHeader(mapping, !profile.isEmpty()).titles(table);
    this.columns = new UsedColumns(table, mapping);
    this.fields = new MappedFields(found, mapping, columns, layout);
    this.hasLayout = mapping.layout() != ColumnMapping.Layout.UNSTATED;
  }

  /** By a mapping that states its layout. */
  public static TableSection open(ColumnMapping mapping, FoundTable found) {
    MappingOverrides.applySettings(mapping, found.table.context());
    return new MappedPlanner("", mapping, found, null).open();
  }

  /** By any other mapping of the sender. */
  public static TableSection open(
      ColumnMapping mapping, TableSample sample, List<TableLayout> known) {
    var found = new FoundTable(new MappedHeader(mapping, false).table(sample), ExportKind.NONE);
    TableLayout layout =
        known.stream().filter(one -> one.find(sample) != null).findFirst().orElse(null);
    return new MappedPlanner("", mapping, found, layout).open();
  }

  /** By a profile. */
  public static TableSection open(
      String profile, ColumnMapping mapping, TableSample sample, ColumnMapping given) {
    var found = new FoundTable(new MappedHeader(mapping, true).table(sample), ExportKind.NONE);
    String titled =
        sample.context().settings().station().isEmpty()
            ? new MappedHeader(mapping, true).titles(found.table).getOrDefault("station", "")
            : "";
    found.corrections = new MappingOverrides(found.table, given, profile, titled);
    var planner = new MappedPlanner(profile, mapping, found, null);
    TableSection section = planner.open();
    if (!mapping.isStationList()) {
      requireDistinct(found, found.corrections, mapping);
      ReadSensors.report(
          found, found.corrections, found.report.uses, mapping, planner::tableSeconds);
    }
    return section;
  }

  /** The interval that a profile's column takes from its table, and so from each file anew. */
  private int tableSeconds(int index) {
    Column stated = found.corrections == null ? null : found.corrections.target(index);
    boolean isPeriodic =
        (stated == null || stated.intervalSeconds() == 0)
            && mapping.timing().periodic().stream()
                .anyMatch(reference -> References.findAll(table, reference).contains(index));
    return isPeriodic ? seconds : 0;
  }

  /** Refuses a profile's table if columns that the profile does not define cannot be told apart. */
  private static void requireDistinct(
      FoundTable found, MappingOverrides corrections, ColumnMapping profile) {
    List<Question> questions =
        new EqualHeadings(found.table, found.report.uses, corrections)
            .questions(index ->
                profile.targets().stream()
                    .noneMatch(
                        one -> References.findAll(found.table, one.reference()).contains(index)));
    if (!questions.isEmpty()) {
      throw FormatException.asking(
          questions.stream()
              .map(Question::reason)
              .collect(
                  Collectors.joining(
                      "; ", "", "; nothing was stored: say what each is with --column")),
          questions,
          null);
    }
  }

  private TableSection open() {
    boolean isWide =
        mapping.isWide()
            || (!mapping.targets().isEmpty() && !mapping.targets().get(0).station().isEmpty());
    if (isWide
        || columns.indexes(Role.STATION).length > 0
        || titles.containsKey("station")
        || !(context.settings().station() + found.station).isEmpty()) {
      return plan(isWide);
    }
    List<Question> questions =
        new ArrayList<>(
            List.of(Question.of(ReadOption.STATION, "the file does not name its station")));
    try {
      plan(false); // so that all questions come in one round
    } catch (FormatException e) {
      questions.addAll(e.questions());
    }
    String further =
        questions.stream()
            .skip(1)
            .map(one -> ", and --" + one.option())
            .collect(Collectors.joining());
    throw FormatException.asking(
        (profile.isEmpty()
                ? "the mapping names no station: 'station = COLUMN', or 'station : ID' or --station for all rows"
                : "this %s file does not name its station; nothing was stored: pass --station ID"
                    .formatted(profile))
            + further,
        questions,
        null);
  }

  /** The headings whose meaning neither the put nor a record gives. */
  private List<String> unanswered() {
    MappingOverrides given = found.corrections;
    return IntStream.range(0, table.width())
        .filter(index ->
            given == null
                || given.mapping.values().keySet().stream()
                    .noneMatch(reference -> References.findAll(table, reference).contains(index)))
        .mapToObj(table::name)
        .toList();
  }

  private TableSection plan(boolean isWide) {
    mapping.warnings().forEach(context::warn);
    if (!mapping.source().note().isEmpty()) {
      context.note(mapping.source().note());
    }
    if (mapping.source().warnsOf(table.names()) && mapping.source().warnsOf(unanswered())) {
      context.warn(mapping.source().warning());
    }
    KeyField station = isWide ? KeyField.station(context) : station();
    if (mapping.isStationList()) {
      fields.flags.checkUsed();
      return MappedStationList.open(table, mapping, columns, station);
    }
    MappedTimes clock = clock();
    TablePlan plan = checked(rows(clock.field));
    TimeConvention timing = mapping.timing();
    seconds =
        timing.periodic().isEmpty() || !timing.hoursColumn().isEmpty()
            ? timing.seconds()
            : clock.seconds();
    leading = hasLayout ? List.of() : constants();
    var values = new MappedValues(found, mapping, columns, fields, seconds);
    if (mapping.isLong() && !isWide) {
      FieldReader value =
          new MappedLongTable(found, mapping, values::timed)
              .field(columns, fields, !profile.isEmpty());
      plan.variableColumn(columns.indexes(Role.VARIABLE)[0])
          .rows(station, completed(List.of(value), clock));
    } else {
      addSeries(plan, values.plan(), station, clock);
    }
    if ((hasLayout || !mapping.isLong()) && mapping.codes().flag().isEmpty()) {
      fields.flags.checkUsed();
    }
    if (hasLayout || !(mapping.isLong() || isWide)) {
      sendReport();
    }
    // Between blanks an empty cell is invisible, so a short row may be shifted.
    return (hasLayout || table.sample().separator() == ' '
            ? plan
            : plan.lastUsedIndex(columns.last()))
        .open();
  }

  private TablePlan checked(TablePlan plan) {
    MappingOverrides given = found.corrections;
    if (profile.isEmpty()) {
      fields.evidence.watchTime(
          mapping.roles().getOrDefault(Role.TIME, List.of()),
          given == null || given.has(Role.TIME),
          (given == null ? mapping : given.mapping).states("interval"));
    }
    return found.export.isCertain() ? plan : plan.checked(fields.evidence);
  }

  private MappedTimes clock() {
    int[] times = columns.indexes(Role.TIME);
    report.uses.role("time", times);
    String zone = titles.get("zone");
    ZoneId defined = profile.isEmpty() ? null : mapping.settings().zone();
    var clock =
        hasLayout && zone == null
            ? new MappedTimes(
                table,
                mapping.timing(),
                new TimeColumns(IntStream.of(times).boxed().toList(), "").field(table))
            : new MappedTimes(
                table, mapping.timing(), zone == null ? defined : MappedTimes.zone(zone), times);
    if (mapping.timing().isDaily() && mapping.timing().isDated()) {
      clock.field.ignoreTimeOfDay();
    }
    if (found.export.isCsv()) {
      clock.field.orUtc();
    }
    if (!profile.isEmpty()
        && mapping.timing().isDaily()
        && mapping.filters().isEmpty()
        && !mapping.isLong()
        && !mapping.isWide()
        && columns.indexes(Role.STATION).length == 0) {
      clock.checkDates();
    }
    return clock;
  }

  /** A plan that selects the rows, and has no fields yet. */
  private TablePlan rows(TimeField time) {
    String format =
        switch (mapping.layout()) {
          case PLAIN -> found.export.isCsv() ? "csv" : "table";
          case TOA5 -> "toa5";
          case UNSTATED -> profile.isEmpty() ? "mapped" : profile;
        };
    var plan =
        new TablePlan(format, table, time)
            .network(KeyField.network(context, columns.indexes(Role.NETWORK)));
    if (!mapping.filters().isEmpty()) {
      plan.only(References.filter(mapping, table, false))
          .require(References.filter(mapping, table, true));
    }
    for (String name : mapping.filters().keySet()) {
      int index = References.find(table, name);
      if (index < 0) {
        throw References.absent(name);
      }
      if (!mapping.isWide()) {
        columns.mention(index);
      }
    }
    if (!mapping.source().emptyAfter().isEmpty()) {
      plan.emptyAfter(References.find(table, mapping.source().emptyAfter()));
    }
    return mapping.titles().templates().isEmpty() ? plan : plan.titled();
  }

  private void addSeries(
      TablePlan plan,
      Map<String, MappedValues.Series> byStation,
      KeyField station,
      MappedTimes clock) {
    if (byStation.isEmpty() && !hasLayout) {
      throw new FormatException(
          PutCode.COLUMNS_NOT_FOUND.of(profile.isEmpty() ? "the mapping" : profile));
    }
    if (byStation.isEmpty()) {
      plan.rows(station, completed(List.of(), clock));
    }
    byStation.forEach((id, series) -> {
      List<FieldReader> all = completed(series.fields(), clock);
      if (id.isEmpty()) {
        plan.rows(station, all);
      } else {
        plan.stationColumns(KeyField.station(context, id), all, series.indexes());
      }
    });
  }

  /** The fields of the values, with the constants and the date of a summary. */
  private List<FieldReader> completed(List<FieldReader> values, MappedTimes clock) {
    List<FieldReader> all = new ArrayList<>(values);
    all.addAll(hasLayout ? constants() : leading);
    if (!found.export.hasKeys() && columns.indexes(Role.NETWORK).length == 0) {
      all.addAll(StationNames.of(table, columns.indexes(Role.STATION)));
    }
    if (mapping.timing().isDaily() || mapping.timing().isDated()) {
      all.add(new SummaryDate(clock.field));
    }
    return all;
  }

  private void sendReport() {
    if (hasLayout || !profile.isEmpty()) {
      columns.unused().stream()
          .filter(i -> mapping.layout() == ColumnMapping.Layout.PLAIN || !columns.isIgnored(i))
          .forEach(report::skipped);
      report.sendNotes();
    }
    // Detection sends the table itself, with its mapping.
    if (!hasLayout || found.corrections == null) {
      columns.unused().forEach(report.uses::of);
      report.sendTable();
    }
  }

  private KeyField station() {
    int[] indexes = columns.indexes(Role.STATION);
    String titled = titles.get("station");
    if (indexes.length == 0 && context.settings().station().isEmpty()) {
      if (titled == null) {
        return KeyField.station(context, found.station);
      }
      context.note("the station is " + titled);
      sendName(titled);
      return KeyField.station(context, titled);
    }
    if (!found.export.hasKeys()) {
      report.role("the station", indexes);
    }
    String prefix = mapping.source().stationPrefix();
    KeyField ids =
        indexes.length == 1
                && !prefix.isEmpty()
                && table.values(indexes[0]).stream().anyMatch(id -> id.startsWith(prefix))
            ? KeyField.station(context, row -> withoutPrefix(row.cell(indexes[0]), prefix))
            : KeyField.station(context, indexes).withDigits(mapping.source().stationDigits());
    if (hasLayout && !found.export.hasKeys()) {
      ids.fromDataFrame();
    }
    return profile.isEmpty() || mapping.isStationList() ? ids : ids.replaceable();
  }

  private void sendName(String id) {
    String name = titles.get("name");
    if (name != null && columns.indexes(Role.NETWORK).length == 0) {
      StationNames.send(context, id, name);
    }
  }

  private static String withoutPrefix(String id, String prefix) {
    return id.startsWith(prefix) ? id.substring(prefix.length()) : id;
  }

  private List<FieldReader> constants() {
    List<FieldReader> fields = new ArrayList<>();
    mapping
        .constants()
        .forEach((column, text) ->
            fields.add(Fields.constant(context, column.variable(), column, text)));
    for (String name : List.of("latitude", "longitude", "elevation")) {
      String text = titles.getOrDefault(name, "");
      if (!text.isEmpty() && text.matches("[-+]?[0-9]{1,4}(?:[.,][0-9]{0,14})?")) {
        fields.add(Fields.constant(context, name, Objects.requireNonNull(PLACES.get(name)), text));
      }
    }
    return fields;
  }
}
