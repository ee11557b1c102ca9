package org.mesohub.format.layout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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
import org.mesohub.format.FormatException;
import org.mesohub.format.heading.ColumnNames;
import org.mesohub.format.heading.FlagHeadings;
import org.mesohub.format.heading.Heading;
import org.mesohub.format.heading.HeadingVocabulary;
import org.mesohub.format.heading.OwnNames;
import org.mesohub.format.heading.UnitNames;
import org.mesohub.format.layout.ColumnGuess.Basis;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Field;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TextField;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** Decides what the value columns of a table mean, from their headings and first cells. */
final class PlainColumns {
  private static final Pattern HUMIDITY = Pattern.compile("(?i)%|humid|humed|feucht|vocht|percent");

  private final Table table;
  private final MappingDraft draft;
  private final ColumnReport report;
  private final FlagFields flags;
  private final boolean hasCodes;

  /** Whether the table has Mesohub's key columns. */
  final boolean hasOwnKeys;

  /** Whether it also has Mesohub's labels. */
  final boolean isOwn;

  /** Whether it is an HTTP table of Mesohub with all its columns. */
  private final boolean isOwnTable;

  private final boolean hasNaN;

  PlainColumns(Table table, MappingDraft draft, ColumnReport report, FlagFields flags) {
    this.table = table;
    this.draft = draft;
    this.report = report;
    this.flags = flags;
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

  /** The meaning of each remaining column, by position. */
  Map<Integer, ColumnGuess> guesses(Set<Integer> used) {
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
    assignFlags(guesses, inexact);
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

  /** Makes a column such as {@code temp_qc} the flags of the one that its heading names. */
  private void assignFlags(Map<Integer, ColumnGuess> guesses, List<Integer> inexact) {
    Map<Integer, List<String>> stems = new LinkedHashMap<>();
    inexact.stream()
        .sorted(Comparator.comparing(index -> !table.heading(index).key().endsWith("qc")))
        .forEach(index -> stems.put(index, FlagHeadings.flagged(table.heading(index))));
    stems.values().removeIf(List::isEmpty);
    Set<Column> taken = new HashSet<>();
    guesses.values().forEach(guess -> taken.add(guess.column()));
    for (int index : stems.keySet()) {
      guesses.computeIfPresent(
          index, (any, guess) -> guess.with(FlagFields.aligned(guess.column(), taken)));
      taken.add(Objects.requireNonNull(guesses.get(index)).column());
    }
    stems.forEach(
        (index, stem) -> {
          List<Integer> flagged = startingWith(stem, guesses, stems.keySet());
          if (flagged.size() == 1) {
            ColumnGuess values = Objects.requireNonNull(guesses.get(flagged.get(0)));
            Column column = VariableDictionary.flags(values.column());
            // Beside an own column such as signal, signal_quality is a measurement.
            boolean isMeasured =
                values.basis() == Basis.NONE && table.heading(index).key().endsWith("quality");
            if (!isMeasured && taken.add(column)) {
              guesses.put(index, new ColumnGuess(column, Basis.NAME));
              flags.markForeign(index);
            }
          }
        });
  }

  /** The columns of numbers whose headings are some words, or else are those and a unit. */
  private List<Integer> startingWith(
      List<String> stem, Map<Integer, ColumnGuess> guesses, Set<Integer> except) {
    var exact = new ArrayList<Integer>();
    var longer = new ArrayList<Integer>();
    guesses.forEach(
        (index, guess) -> {
          List<String> words = table.heading(index).words();
          if (except.contains(index)
              || Collections.indexOfSubList(words, stem) != 0
              || guess.column().kind() == ValueKind.TEXT
              || (guess.basis() == Basis.NONE
                  && CellKinds.content(table.values(index)) == CellKinds.Content.TEXT)) {
            return;
          }
          String rest = String.join("", words.subList(stem.size(), words.size()));
          if (rest.isEmpty()) {
            exact.add(index);
          } else if (UnitNames.code(rest, guess.column().unit()).isPresent()) {
            longer.add(index);
          }
        });
    return exact.isEmpty() ? longer : exact;
  }

  boolean isSkipped(int index) {
    String name = table.name(index);
    return name.isEmpty()
        || name.equals("#")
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

  ColumnGuess guess(int index, Heading heading) {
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
    if (heading.unit().isEmpty() && isDefinedOtherwise(guess.column(), heading)) {
      return ColumnGuess.unknown(heading);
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

  /** Whether a legend above the table gives RH another meaning, as that of KNMI does: rain. */
  private boolean isDefinedOtherwise(Column column, Heading heading) {
    if (!column.variable().equals("relative_humidity")) {
      return false;
    }
    Pattern entry = Pattern.compile("[#\\s]*+" + Pattern.quote(heading.name()) + "\\s*+[:=]");
    return table.preamble().stream()
        .map(TableRow::text)
        .anyMatch(line -> entry.matcher(line).lookingAt() && !HUMIDITY.matcher(line).find());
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

  void draftColumn(ColumnGuess guess, String reference, String name) {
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

  List<Field> fields(Map<Integer, ColumnGuess> guesses) {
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
      boolean mayBeExported = verbatim || (hasOwnKeys && !isOwn);
      if (mayBeExported) {
        texts.verbatim();
      }
      return FlagFields.holdsFlags(column) ? flags.field(index, texts, mayBeExported) : texts;
    }
    NumberField numbers = NumberField.of(table, index, column);
    if (hasOwnKeys && !isOwn) {
      numbers.missingAsAbsent();
    }
    return verbatim ? numbers.verbatim() : numbers;
  }
}
