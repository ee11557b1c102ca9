package org.mesohub.format.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.heading.ColumnNames;
import org.mesohub.format.heading.Heading;
import org.mesohub.format.heading.HeadingVocabulary;
import org.mesohub.format.heading.KeyHeadings;
import org.mesohub.format.heading.OwnNames;
import org.mesohub.format.heading.UnitNames;
import org.mesohub.format.layout.ColumnGuess.Basis;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Field;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.TimeField;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/**
 * Plans a table by its headings alone: Mesohub's own CSV, its HTTP tables, and anybody's CSV with
 * clear headings. It guesses no unit, zone or station; if one is missing, it refuses the table with
 * a mapping in which only that is left to fill in.
 */
final class PlainPlanner {
  /** Between the station and the variable in a table with one column per station. */
  private static final String STATION_SEPARATOR = " - ";

  private static final int REPEATS_MIN = 4;

  private final Table table;
  private final TableContext context;
  private final MappingDraft draft;
  private final ColumnReport report;
  private final Set<Integer> used = new HashSet<>();
  private final boolean hasCodes;

  /** Whether the table has Mesohub's key columns. */
  private final boolean hasOwnKeys;

  /** Whether it also has Mesohub's labels. */
  private final boolean isOwn;

  /** Whether it is an HTTP table of Mesohub with all its columns. */
  private final boolean isOwnTable;

  private final boolean hasNaN;

  private int stationIndex = -1;

  PlainPlanner(Table table) {
    BatchFiller.checkColumns(table.width() - 3);
    this.table = table;
    this.context = table.context();
    this.draft = new MappingDraft(table);
    this.report = new ColumnReport(table);
    this.hasCodes = table.names().stream().anyMatch(ColumnNames::isDistinctCode);
    this.hasOwnKeys =
        (table.indexOfKey(List.of("network")) >= 0
                && table.indexOfKey(List.of("station")) >= 0
                && table.indexOfKey(List.of("time")) >= 0)
            || table.hasAll("STN", "MNET");
    this.isOwnTable = OwnNames.isWholeTable(table.headings().stream().map(Heading::name).toList());
    this.hasNaN = isOwnTable && table.rows().stream().anyMatch(row -> row.cells().contains("NaN"));
    this.isOwn =
        hasOwnKeys
            && (hasCodes
                || table.width() == 3
                || table.names().contains("GUST")
                || table.names().stream().anyMatch(name -> ColumnNames.label(name).isPresent()));
  }

  /** The table in a sample; null if it has neither a heading nor rows of values. */
  static @Nullable Table find(TableSample sample) {
    Table headed = sample.likeliest();
    if (headed != null) {
      Table table = headed.withUnitRowIfAny();
      if (table.rows().stream().anyMatch(PlainPlanner::hasValues)
          || table.headings().stream().anyMatch(KeyHeadings::isOnlyTime)) {
        return table;
      }
    }
    for (int i = 0; i < sample.rows().size(); i++) {
      TableRow row = sample.rows().get(i);
      if (row.count() > 1
          && 2 * row.cells().stream().filter(CellKinds::isValue).count() > row.count()) {
        return sample.withoutHeading(i);
      }
    }
    return null;
  }

  private static boolean hasValues(TableRow row) {
    return row.cells().stream().anyMatch(CellKinds::isValue);
  }

  TableSection open() {
    if (!table.hasHeading()) {
      throw HeadlessDraft.refusal(table);
    }
    TimeColumns times = TimeColumns.find(table);
    used.addAll(times.indexes());
    KeyField network = network();
    Map<String, List<Integer>> stationColumns = stationColumns();
    KeyField station = stationColumns.isEmpty() ? station() : null;
    TimeField time = time(times);
    var plan =
        time == null ? null : new TablePlan(isOwn ? "csv" : "table", table, time).network(network);
    int variable =
        table.indexOfKey(List.of("variable", "parameter", "element", "metric", "variablename"));
    int value = table.indexOfKey(List.of("value"));
    List<Runnable> steps = new ArrayList<>();
    if (station == null) {
      draft.known("station = *");
      Set<String> drafted = new HashSet<>();
      stationColumns.forEach((id, indexes) -> steps.add(stationStep(plan, id, indexes, drafted)));
    } else if (variable >= 0 && value >= 0) {
      steps.add(longStep(plan, station, variable, value));
    } else {
      Map<Integer, ColumnGuess> guesses = guesses();
      if (time != null) {
        checkRepeats(time, station, network);
      }
      steps.add(() -> require(plan).rows(station, fields(guesses)));
    }
    if (draft.hasQuestions()) {
      throw draft.refusal();
    }
    steps.forEach(Runnable::run);
    report.send();
    return require(plan).open();
  }

  private static TablePlan require(@Nullable TablePlan plan) {
    return Objects.requireNonNull(plan, "a table without a time has an open question");
  }

  private void role(String role, int... indexes) {
    if (!hasOwnKeys) {
      report.role(role, indexes);
    }
  }

  private KeyField network() {
    int index = table.indexOfKey(KeyHeadings.NETWORK);
    if (index < 0) {
      return KeyField.network(context);
    }
    used.add(index);
    draft.known("network = " + draft.reference(index));
    role("the network", index);
    return KeyField.network(context, index);
  }

  private KeyField station() {
    boolean isGiven = !context.settings().station().isEmpty();
    stationIndex = table.indexOfKey(KeyHeadings.STATION);
    if (stationIndex < 0 && !isGiven) {
      stationIndex =
          KeyHeadings.STATION_FALLBACK.stream()
              .mapToInt(key -> table.indexOfKey(List.of(key)))
              .filter(index -> index >= 0 && !isRowNumber(index))
              .findFirst()
              .orElse(-1);
    }
    if (stationIndex >= 0) {
      used.add(stationIndex);
      draft.known("station = " + draft.reference(stationIndex));
      role("the station", stationIndex);
      return KeyField.station(context, stationIndex);
    }
    if (isGiven) {
      draft.known("station : " + context.settings().station());
    } else {
      draft.openToOption(
          "no column names the station: pass --station ID",
          "The id of the station, or: station = COLUMN",
          "station : ?");
    }
    return KeyField.station(context);
  }

  private boolean isRowNumber(int index) {
    List<String> values = table.values(index);
    return values.stream().allMatch(CellKinds::isNumber)
        && new HashSet<>(values).size() == values.size();
  }

  private @Nullable TimeField time(TimeColumns times) {
    if (times.indexes().isEmpty()) {
      draft.open(
          "it is unclear which column is the time",
          "The column of the time, or: DATE + TIME. Add 'zone : UTC' if it has no offset.",
          "time = ?");
      return null;
    }
    draft.known("time = " + draft.references(times.indexes()));
    role("the time", times.positions());
    TimeField time = times.field(table);
    if (isOwn) {
      time.orUtc();
    }
    String format =
        context.settings().timeFormat().isEmpty()
            ? times.format()
            : context.settings().timeFormat();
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
    } else if (isOwn) {
      draft.known("zone : UTC");
    }
    return time;
  }

  /** Refuses a table whose rows would mostly replace each other. */
  private void checkRepeats(TimeField time, KeyField station, KeyField network) {
    Set<List<String>> keys = new HashSet<>();
    Set<List<String>> distinctRows = new HashSet<>();
    if (hasOwnKeys) {
      return;
    }
    for (TableRow row : table.rows()) {
      keys.add(List.of(network.id(row), station.id(row), time.text(row)));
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

  /** The meaning of each remaining column, by position. */
  private Map<Integer, ColumnGuess> guesses() {
    Map<Integer, ColumnGuess> guesses = new TreeMap<>();
    Set<String> names = new HashSet<>();
    List<Integer> inexact = new ArrayList<>();
    var sensors = new SensorNumbers();
    // By name, so that the sensor numbers do not depend on the order of the columns.
    for (int index :
        IntStream.range(0, table.width())
            .boxed()
            .sorted(Comparator.comparing(table::name))
            .toList()) {
      if (used.contains(index)) {
        continue;
      }
      if (isSkipped(index)) {
        report.skipped(index);
        continue;
      }
      ColumnGuess guess = guess(index, table.heading(index));
      if (!names.add(table.name(index)) && guess.basis() == Basis.EXACT) {
        throw new FormatException("CSV heading names a column twice; name each once", 0);
      }
      guesses.put(index, guess);
      if (guess.basis() == Basis.EXACT) {
        sensors.distinct(guess.column());
      } else {
        inexact.add(index);
      }
    }
    for (int index : inexact) {
      guesses.computeIfPresent(index, (any, guess) -> guess.with(sensors.distinct(guess.column())));
    }
    guesses.forEach(
        (index, guess) -> draftColumn(guess, draft.reference(index), table.name(index)));
    boolean anyMeaning =
        guesses.values().stream()
            .anyMatch(guess -> guess.basis() != Basis.NONE || !guess.column().unit().isEmpty());
    if (!anyMeaning && !hasOwnKeys) {
      draft.open(
          "no heading names a known variable",
          "Name the variable and unit of each column above, as in:",
          "# air_temperature[Cel] = COLUMN");
    }
    return guesses;
  }

  private boolean isSkipped(int index) {
    String name = table.name(index);
    return name.isEmpty()
        || name.startsWith("Unnamed: ")
        || (hasOwnKeys && OwnNames.NOT_STORED.contains(name.replace("[]!text", "")))
        || (name.startsWith(VariableDictionary.CLOUD_BASE_ALIAS)
            && table
                .names()
                .contains(
                    name.replace(
                        VariableDictionary.CLOUD_BASE_ALIAS, VariableDictionary.CLOUD_BASE)));
  }

  /** The column of a name in Mesohub's HTTP table, or of declared text; null for another. */
  private @Nullable Column statedColumn(int index, Heading heading) {
    boolean isDeclaredText = hasOwnKeys && heading.unit().equals(OwnNames.TEXT);
    if (isOwn || !(isOwnTable || isDeclaredText) || heading.name().contains(" ")) {
      return null;
    }
    List<String> cells = table.values(index);
    CellKinds.Content content = CellKinds.content(cells);
    // As CSV, such a table writes every number with a point, or as NaN.
    boolean isText =
        heading.unit().isEmpty()
            && (content == CellKinds.Content.TEXT
                || (hasNaN
                    && cells.stream().noneMatch(cell -> cell.matches("NaN|-?[0-9]+[.,][0-9]+"))));
    if (!isText
        && content == CellKinds.Content.UNKNOWN
        && heading.unit().isEmpty()
        && OwnNames.variable(heading.name()).isEmpty()) {
      return null;
    }
    Column column =
        isText || isDeclaredText
            ? OwnNames.column(heading.name(), "", ValueKind.TEXT)
            : OwnNames.column(heading.name(), heading.unit(), ValueKind.DECIMAL);
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT) ? null : column;
  }

  private ColumnGuess guess(int index, Heading heading) {
    Column stated = statedColumn(index, heading);
    if (stated != null) {
      return new ColumnGuess(stated, Basis.EXACT);
    }
    ColumnGuess guess = ColumnGuess.of(heading, isOwn, hasCodes);
    if (guess.basis() == Basis.NONE && hasOwnKeys && !isOwn) {
      return guess.with(ColumnNames.withIntervalOfName(guess.column()));
    }
    if (guess.basis() != Basis.NAME) {
      return guess;
    }
    List<String> values = table.values(index);
    if (guess.lacksUnit()) {
      String unit = unitInCells(guess.column(), values);
      if (unit != null) {
        return guess.with(TableCellParser.withUnit(guess.column(), unit));
      }
      // "Wind" with N and SW, or "Rain" with yes and no, is not the number that its name suggests.
      boolean isText =
          CellKinds.content(values) == CellKinds.Content.TEXT
              && values.stream().noneMatch(cell -> cell.matches(".*[0-9].*"));
      return isText ? ColumnGuess.unknown(heading) : guess;
    }
    boolean mayBeFraction =
        guess.column().variable().equals("relative_humidity")
            && heading.unit().isEmpty()
            && !heading.key().matches(".*(%|pct|percent)")
            && values.stream().anyMatch(cell -> cell.matches("0?[.,][0-9]*[1-9][0-9]*"))
            && values.stream()
                .noneMatch(cell -> cell.matches("([2-9]|[1-9][0-9]{1,2})([.,][0-9]*)?"));
    return mayBeFraction
        ? guess.with(TableCellParser.withUnit(guess.column(), HeadingVocabulary.UNKNOWN_UNIT))
        : guess;
  }

  /** The unit that follows the numbers themselves, as in {@code 65.3 °F}; null for none. */
  private static @Nullable String unitInCells(Column column, List<String> values) {
    String like = VariableDictionary.variable(column.variable()).map(Variable::unit).orElse("");
    List<String> units =
        values.stream()
            .filter(cell -> !cell.isEmpty() && !CellKinds.isMissingWord(cell))
            .map(
                cell ->
                    UnitNames.code(cell.replaceFirst("^[-+−]?[0-9.,]+\\h*", ""), like).orElse(""))
            .distinct()
            .toList();
    return units.size() == 1 && !units.get(0).isEmpty() ? units.get(0) : null;
  }

  private void draftColumn(ColumnGuess guess, String reference, String name) {
    String line = ColumnNames.describe(guess.column()) + " = " + reference;
    if (guess.lacksUnit()) {
      String unit =
          VariableDictionary.variable(guess.column().variable()).map(Variable::unit).orElse("");
      draft.open(
          "'" + name + "' has no unit",
          "The unit: "
              + (unit.equals("%")
                  ? "%, or 1 for a fraction"
                  : String.join(", ", UnitNames.usual(unit)))
              + ".",
          line);
    } else {
      draft.known(line);
    }
  }

  private List<Field> fields(Map<Integer, ColumnGuess> guesses) {
    List<Field> fields = new ArrayList<>();
    var derived = new DerivedColumns(hasOwnKeys && !isOwn ? guesses : Map.of());
    guesses.forEach(
        (index, guess) ->
            fields.add(derived.withoutCopies(index, guess.column(), field(index, guess))));
    return fields;
  }

  private Field field(int index, ColumnGuess guess) {
    Column column = guess.column();
    if (guess.basis() == Basis.NONE) {
      return Fields.inferred(
          table,
          index,
          kind -> {
            report.column(index, ColumnGuess.ofKind(column, kind));
            return knownField(index, ColumnGuess.ofKind(column, kind), false);
          });
    }
    boolean verbatim = (isOwn || isOwnTable) && guess.basis() == Basis.EXACT;
    if (!verbatim) {
      report.column(index, column);
    }
    return knownField(index, column, verbatim);
  }

  private Field knownField(int index, Column column, boolean verbatim) {
    if (column.kind() == ValueKind.TEXT) {
      TextField texts = TextField.of(table, index, column);
      return verbatim || (hasOwnKeys && !isOwn) ? texts.verbatim() : texts;
    }
    NumberField numbers = NumberField.of(table, index, column);
    if (hasOwnKeys && !isOwn) {
      numbers.missingAsAbsent();
    }
    return verbatim ? numbers.verbatim() : numbers;
  }

  /** The columns of each station, if all headings have the form "station - variable". */
  private Map<String, List<Integer>> stationColumns() {
    Map<String, List<Integer>> columns = new LinkedHashMap<>();
    for (int i = 0; i < table.width(); i++) {
      if (used.contains(i) || isSkipped(i)) {
        continue;
      }
      int cut = table.name(i).lastIndexOf(STATION_SEPARATOR);
      if (cut <= 0 || ColumnGuess.of(variablePart(i), false, false).basis() == Basis.NONE) {
        return Map.of();
      }
      columns
          .computeIfAbsent(table.name(i).substring(0, cut).strip(), id -> new ArrayList<>())
          .add(i);
    }
    return columns.size() > 1 && context.settings().station().isEmpty() ? columns : Map.of();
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
      ColumnGuess guess = guess(index, heading);
      guess = guess.with(sensors.distinct(guess.column()));
      guesses.put(index, guess);
      if (drafted.add(heading.text())) {
        draftColumn(guess, "*" + STATION_SEPARATOR + heading.text(), heading.text());
      }
    }
    return () ->
        require(plan).stationColumns(KeyField.station(context, id), fields(guesses), indexes);
  }

  private Runnable longStep(@Nullable TablePlan plan, KeyField station, int variable, int value) {
    int unit = table.indexOfKey(List.of("unit", "units"));
    draft.known("variable = " + draft.reference(variable));
    draft.known("value = " + draft.reference(value));
    if (unit >= 0) {
      draft.known("unit = " + draft.reference(unit));
    }
    Set<String> drafted = new HashSet<>();
    for (TableRow row : table.rows()) {
      String name = row.cell(variable);
      if (!name.isEmpty() && drafted.add(name)) {
        ColumnGuess guess = longGuess(Heading.of(name, row.cell(unit)));
        if (guess.basis() != Basis.NONE) {
          draftColumn(guess, name, name);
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
                List.of(
                    new LongField(
                        table,
                        variable,
                        value,
                        unit,
                        this::clearLongGuess,
                        (name, column) -> Fields.named(context, name, value, column))));
  }

  private static ColumnGuess longGuess(Heading name) {
    return ColumnGuess.of(name, false, ColumnNames.isDistinctCode(name.text()));
  }

  private ColumnGuess clearLongGuess(Heading name) {
    ColumnGuess guess = longGuess(name);
    if (guess.lacksUnit()) {
      draftColumn(guess, name.text(), name.text());
      throw draft.refusal();
    }
    return guess;
  }
}
