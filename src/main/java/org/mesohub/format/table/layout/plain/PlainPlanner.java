package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.SummaryDate;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.columns.LongField;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.SensorNumbers;
import org.mesohub.format.table.layout.columns.StatedZones;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.layout.mapped.MappedPlanner;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;

/**
 * Plans a table by its headings alone: Mesohub's own CSV, its HTTP tables, and anybody's CSV with
 * clear headings. It guesses no unit, zone or station; if one is missing, it refuses the table with
 * a mapping in which only that is left to fill in.
 */
public final class PlainPlanner {
  /** Between the station and the variable in a table with one column per station. */
  private static final String STATION_SEPARATOR = " - ";

  private static final Pattern NOT_A_STATION =
      Pattern.compile(
          "(?i)avg|average|mean|max|maximum|min|minimum|high|low|sum|std|(in|out)(door|side)?");

  private static final int REPEATS_MIN = 4;

  private final Table table;
  private final TableContext context;
  private final MappingDraft draft;
  private final ColumnReport report;
  private final Set<Integer> used = new HashSet<>();
  private final ColumnMapping mapping;
  private final MappingOverrides corrections;
  private final int networkIndex;
  private final KeyField network;
  private final FlagFields flags;
  private final PlainColumns columns;

  private int stationIndex = -1;
  private @Nullable FieldReader summaryDate;

  public PlainPlanner(Table table, ColumnMapping mapping) {
    BatchFiller.checkColumns(table.width() - 3);
    this.table = table;
    this.context = table.context();
    this.draft = new MappingDraft(table);
    this.report = new ColumnReport(table);
    this.mapping = mapping;
    this.corrections = new MappingOverrides(table, mapping);
    this.networkIndex = corrections.column(Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK));
    this.network =
        networkIndex < 0 ? KeyField.network(context) : KeyField.network(context, networkIndex);
    this.flags =
        new FlagFields(table, mapping.flags(), network, name -> MappedPlanner.find(table, name));
    this.columns = new PlainColumns(table, draft, report, flags, corrections);
  }

  /** The table in a sample; null if it has neither a heading nor rows of values. */
  public static @Nullable Table find(TableSample sample) {
    Table headed = sample.likeliest();
    if (headed != null) {
      Table table = GroupHeadings.joined(headed).withUnitRowIfAny();
      if (table.rows().stream().anyMatch(TableRow::hasValues)
          || table.headings().stream().anyMatch(KeyHeadings::isOnlyTime)) {
        return table;
      }
    }
    for (int i = 0; i < sample.rows().size(); i++) {
      TableRow row = sample.rows().get(i);
      if (row.count() > 1
          && 2 * row.cells().stream().filter(CellKinds::isValue).count() > row.count()) {
        return aboveRows(sample, i);
      }
    }
    return null;
  }

  /**
   * Between blanks, a sentence in the title can look more like a heading than the line that is
   * directly above the rows, or above their units.
   */
  private static Table aboveRows(TableSample sample, int firstRow) {
    int width = sample.rows().get(firstRow).count();
    for (int i = firstRow - 1; i >= Math.max(0, firstRow - 2); i--) {
      TableRow row = sample.rows().get(i);
      if (row.count() != width || row.hasValues()) {
        break;
      }
      Table table = sample.under(i).withUnitRowIfAny();
      if (table.firstRow() == firstRow
          && table.headings().stream().anyMatch(one -> HeadingVocabulary.column(one).isPresent())) {
        return table;
      }
    }
    return sample.withoutHeading(firstRow);
  }

  public TableSection open() {
    if (!table.hasHeading()) {
      throw HeadlessDraft.refusal(table);
    }
    draft.known("# Columns without a line are detected. To omit one, add: ignore : COLUMN");
    draft.setting(ColumnUses.DETECTED);
    if (!mapping.source().ignored().isEmpty()) {
      draft.known("ignore : " + String.join(" | ", mapping.source().ignored()));
    }
    TimeColumns times = times();
    used.addAll(times.indexes());
    if (networkIndex >= 0) {
      claim("network", networkIndex);
    }
    Map<String, List<Integer>> stationColumns = stationColumns();
    KeyField station = stationColumns.isEmpty() ? station() : null;
    TimeField time = time(times);
    var plan =
        time == null
            ? null
            : new TablePlan(columns.isOwn ? "csv" : "table", table, time).network(network);
    int variable =
        corrections.column(
            Role.VARIABLE,
            table.indexOfKey(
                List.of("variable", "parameter", "element", "metric", "variablename")));
    int value = corrections.column(Role.VALUE, table.indexOfKey(List.of("value")));
    if (plan != null && !mapping.filters().isEmpty()) {
      plan.only(MappedPlanner.filter(mapping, table, false))
          .require(MappedPlanner.filter(mapping, table, true));
    }
    if (time != null && !columns.isOwn) {
      cover(times, time, value < 0 ? -1 : variable);
    }
    List<Runnable> steps = new ArrayList<>();
    if (station == null) {
      corrections.requireNumbers(any -> false);
      draft.known("station = *");
      context.note("the headings name the stations: " + String.join(", ", stationColumns.keySet()));
      Set<String> drafted = new HashSet<>();
      stationColumns.forEach((id, indexes) -> steps.add(stationStep(plan, id, indexes, drafted)));
    } else if (variable >= 0 && value >= 0) {
      corrections.requireNumbers(any -> false);
      steps.add(longStep(plan, station, variable, value));
      if (time != null) {
        checkRepeats(time, station, variable);
      }
    } else {
      corrections.requireColumns();
      Map<Integer, ColumnGuess> guesses = columns.guesses(used);
      corrections.requireNumbers(
          index -> guesses.containsKey(index) && columns.holdsNumbers(index, guesses));
      if (time != null) {
        checkRepeats(time, station, -1);
      }
      steps.add(() -> require(plan).rows(station, completed(columns.fields(guesses))));
    }
    if (draft.hasQuestions()) {
      throw draft.refusal();
    }
    steps.forEach(Runnable::run);
    flags.checkUsed();
    report.sendNotes();
    context.sink().table(draft.uses::build);
    return require(plan).open();
  }

  /**
   * @param variable the column of a long table that names the variable; else -1
   */
  private void cover(TimeColumns times, TimeField time, int variable) {
    List<Heading> values =
        variable < 0
            ? table.headings()
            : table.values(variable).stream().distinct().map(Heading::of).toList();
    RowPeriod period = RowPeriod.of(table, times, time, values);
    columns.cover(period, time.questions().isEmpty());
    boolean isDated = period != RowPeriod.INSTANT || RowPeriod.endsAtDates(table, times, values);
    summaryDate = isDated ? new SummaryDate(time) : null;
    if (period == RowPeriod.DAY || (period == RowPeriod.MONTH && !times.isMonthly(table))) {
      draft.known("# Summaries are detected. Without the line 'columns', add: interval : day");
    }
  }

  /** The fields of the columns, with the date of a summary and the mapping's constants. */
  private List<FieldReader> completed(List<FieldReader> fields) {
    List<FieldReader> all = new ArrayList<>(fields);
    if (summaryDate != null) {
      all.add(summaryDate);
    }
    mapping
        .constants()
        .forEach(
            (column, text) -> all.add(Fields.constant(context, column.variable(), column, text)));
    return all;
  }

  private static TablePlan require(@Nullable TablePlan plan) {
    return Objects.requireNonNull(plan, "a table without a time has an open question");
  }

  private void claim(String role, int... indexes) {
    IntStream.of(indexes).forEach(used::add);
    draft.role(role, indexes);
    if (!columns.hasOwnKeys) {
      report.role("the " + role, indexes);
    }
  }

  private KeyField station() {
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
      return columns.hasOwnKeys ? ids : ids.fromDataFrame();
    }
    if (isGiven) {
      draft.known("station : " + context.settings().station());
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

  private @Nullable TimeField time(TimeColumns times) {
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
    if (columns.isOwn) {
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
      draft.known("zone : " + context.settings().zone());
    } else if (columns.isOwn) {
      draft.known("zone : UTC");
    }
    return time;
  }

  /**
   * Refuses a table whose rows would mostly replace each other.
   *
   * @param variable the column of a long table that names the variable; else -1
   */
  private void checkRepeats(TimeField time, KeyField station, int variable) {
    Set<List<String>> keys = new HashSet<>();
    Set<List<String>> distinctRows = new HashSet<>();
    if (columns.hasOwnKeys) {
      return;
    }
    for (TableRow row :
        table.rows().stream().filter(MappedPlanner.filter(mapping, table, false)).toList()) {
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

  /** The columns of each station, if all headings have the form "station - variable". */
  private Map<String, List<Integer>> stationColumns() {
    Map<String, List<Integer>> byStation = new LinkedHashMap<>();
    for (int i = 0; i < table.width(); i++) {
      if (used.contains(i) || columns.isSkipped(i)) {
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
    return areStations && byStation.size() > 1 && context.settings().station().isEmpty()
        ? byStation
        : Map.of();
  }

  private Heading variablePart(int index) {
    String name = table.name(index);
    return Heading.of(
        name.substring(name.lastIndexOf(STATION_SEPARATOR) + STATION_SEPARATOR.length()),
        table.unit(index));
  }

  private Runnable stationStep(
      @Nullable TablePlan plan, String id, List<Integer> indexes, Set<String> drafted) {
    Map<Integer, ColumnGuess> guesses = new TreeMap<>();
    var sensors = new SensorNumbers();
    for (int index : indexes) {
      Heading heading = variablePart(index);
      String reference = "*" + STATION_SEPARATOR + heading.text();
      ColumnGuess guess = columns.corrected(reference, columns.guess(index, heading));
      guess = guess.with(sensors.distinct(guess.column()));
      guesses.put(index, guess);
      if (drafted.add(heading.text())) {
        draft.uses.ofName(reference).target = columns.shown(guess.column());
        columns.draftColumn(guess, reference, heading.text());
      }
    }
    return () ->
        require(plan)
            .stationColumns(
                KeyField.station(context, id), completed(columns.fields(guesses)), indexes);
  }

  private Runnable longStep(@Nullable TablePlan plan, KeyField station, int variable, int value) {
    int unit = corrections.column(Role.UNIT, table.indexOfKey(List.of("unit", "units")));
    draft.role("variable", variable);
    draft.role("value", value);
    if (unit >= 0) {
      draft.role("unit", unit);
    }
    Set<String> drafted = new HashSet<>();
    Set<List<String>> seen = new HashSet<>();
    for (TableRow row : table.rows()) {
      String name = row.cell(variable);
      if (!name.isEmpty() && seen.add(List.of(name, row.cell(unit)))) {
        ColumnGuess guess = columns.guess(Heading.of(name, row.cell(unit)));
        if (row.cell(unit).isEmpty() || guess.lacksUnit()) {
          draft.uses.ofName(name).target = columns.shown(guess.column());
        }
        if (guess.lacksUnit() && drafted.add(name)) {
          columns.draftColumn(guess, name, name);
        }
      }
    }
    used.addAll(List.of(variable, value, unit));
    IntStream.range(0, table.width()).filter(i -> !used.contains(i)).forEach(report::skipped);
    context.numbers().observe(table.values(value));
    return () ->
        require(plan)
            .variableColumn(variable)
            .rows(
                station,
                completed(
                    List.of(
                        new LongField(
                            table,
                            variable,
                            value,
                            unit,
                            this::clearLongGuess,
                            (name, column) ->
                                FlagFields.holdsFlags(column)
                                    ? flags.field(
                                        value, new TextField(context, name, value, column), false)
                                    : Fields.named(context, name, value, column)))));
  }

  private ColumnGuess clearLongGuess(Heading name) {
    ColumnGuess guess = columns.guess(name);
    if (guess.lacksUnit()) {
      draft.uses.ofName(name.text()).target = guess.column();
      columns.draftColumn(guess, name.text(), name.text());
      throw draft.refusal();
    }
    return guess;
  }
}
