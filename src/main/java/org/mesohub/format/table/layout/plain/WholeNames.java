package org.mesohub.format.table.layout.plain;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.columns.PlainHeadings;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** Reads the headings of a plain table whose words are all known. */
final class WholeNames {
  private static final Pattern FRACTION = Pattern.compile("0?[.,][0-9]*[1-9][0-9]*");
  private static final Pattern PERCENTAGE = Pattern.compile("([2-9]|[1-9][0-9]{1,2})([.,][0-9]*)?");
  private static final Pattern HUMIDITY = Pattern.compile("(?i)%|humid|humed|feucht|vocht|percent");

  /** The columns that only a synonym identifies. */
  final Set<Integer> synonyms = new HashSet<>();

  final PlainHeadings headings;
  private final Table table;
  private final ExportKind export;
  private final RowPeriod period;
  private final boolean hasNaN;

  WholeNames(FoundTable found, RowPeriod period) {
    this.table = found.table;
    this.export = found.export;
    this.period = period;
    this.headings = new PlainHeadings(table, period);
    this.hasNaN =
        export.isWholeTable() && table.rows().stream().anyMatch(row -> row.cells().contains("NaN"));
  }

  ColumnGuess guess(int index, Heading heading) {
    return inPeriod(byHeadingAndCells(index, heading));
  }

  /** The meaning of a name in a long table. */
  ColumnGuess guess(Heading name) {
    ColumnGuess alone = ColumnGuess.of(name, false, ColumnNames.isDistinctCode(name.text()));
    ColumnGuess guess = headings.inContext(name, alone);
    return inPeriod(guess.lacksUnit() && alone.basis() == Basis.NONE ? alone : guess);
  }

  ColumnGuess inPeriod(ColumnGuess guess) {
    return guess.with(period.applied(guess.column()));
  }

  /** The column of a name in Mesohub's HTTP table, or of declared text; null for another. */
  private @Nullable Column statedColumn(int index, Heading heading) {
    boolean isDeclaredText = export.hasKeys() && heading.unit().equals(OwnNames.TEXT);
    if (export.isCsv()
        || !(export.isWholeTable() || isDeclaredText)
        || heading.name().contains(" ")) {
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

  private ColumnGuess byHeadingAndCells(int index, Heading heading) {
    Column stated = statedColumn(index, heading);
    if (stated != null) {
      return new ColumnGuess(stated, Basis.EXACT);
    }
    ColumnGuess guess = ColumnGuess.of(heading, export.isCsv(), export.hasCodes());
    if (guess.basis() == Basis.NONE && export.mayBeHttpTable()) {
      return guess.with(ColumnNames.withIntervalOfName(guess.column()));
    }
    boolean isUnknown = guess.basis() == Basis.NONE;
    guess = export.isCsv() ? guess : headings.inContext(heading, guess);
    if (isUnknown && guess.basis() == Basis.NAME) {
      synonyms.add(index);
    }
    if (guess.basis() != Basis.NAME) {
      return guess;
    }
    List<String> values = table.values(index);
    if (guess.lacksUnit()) {
      String unit = unitInCells(guess.column(), values);
      if (unit != null) {
        return guess.with(guess.column().withUnit(unit));
      }
      // "Wind" with N and SW, or "Rain" with yes and no, is not the number that its name suggests.
      boolean isText =
          CellKinds.content(values) == CellKinds.Content.TEXT
              && values.stream().noneMatch(cell -> cell.matches(".*[0-9].*"));
      return isText ? ColumnGuess.unknown(heading) : guess;
    }
    if (heading.unit().isEmpty()
        && (isDefinedOtherwise(guess.column(), heading)
            || isFurtherHumidity(guess.column(), values))) {
      return ColumnGuess.unknown(heading);
    }
    boolean mayBeFraction =
        guess.column().variable().startsWith("relative_humidity")
            && heading.unit().isEmpty()
            && values.stream().anyMatch(FRACTION.asMatchPredicate())
            && !heading.key().matches(".*(%|pct|percent)")
            && values.stream().noneMatch(PERCENTAGE.asMatchPredicate());
    return mayBeFraction
        ? guess.with(guess.column().withUnit(HeadingVocabulary.UNKNOWN_UNIT))
        : guess;
  }

  /** Whether the 1 of RH_1 is no unit, but numbers a sensor beside the table's main one. */
  private boolean isFurtherHumidity(Column column, List<String> values) {
    return column.variable().equals("relative_humidity")
        && column.unit().equals("1")
        && values.stream().anyMatch(PERCENTAGE.asMatchPredicate())
        && IntStream.range(0, table.width())
            .mapToObj(index -> HeadingVocabulary.column(table.heading(index)))
            .anyMatch(Optional.of(column.withUnit("%"))::equals);
  }

  /** Whether a legend above the table gives RH another meaning, as that of KNMI does: rain. */
  private boolean isDefinedOtherwise(Column column, Heading heading) {
    if (!column.variable().equals("relative_humidity") || table.preamble().isEmpty()) {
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
            .map(cell ->
                UnitNames.code(cell.replaceFirst("^[-+−]?[0-9.,]+\\h*", ""), like).orElse(""))
            .distinct()
            .toList();
    return units.size() == 1 && !units.get(0).isEmpty() ? units.get(0) : null;
  }
}
