package org.mesohub.format.table.layout.columns;

import java.util.Optional;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * What a heading alone says about its column.
 *
 * @param column the column; of a {@link Basis#NONE} heading, one of its own name
 */
public record ColumnGuess(Column column, Basis basis) {
  public enum Basis {
    /** A label or MesoWest code, as Mesohub's CSV has. */
    EXACT,
    /** A name in the dictionary or the vocabulary. */
    NAME,
    NONE
  }

  /**
   * @param own whether any label is to be taken as it stands
   * @param hasCodes whether the table uses the codes of MesoWest or IEM, so that "gust" is one too
   */
  public static ColumnGuess of(Heading heading, boolean own, boolean hasCodes) {
    Optional<Column> exact =
        ColumnNames.label(heading.text())
            .filter(label -> own || isCertain(label, heading))
            .or(() -> labelWithUnit(heading))
            .or(() ->
                heading.unit().isEmpty() && (hasCodes || (own && heading.text().equals("GUST")))
                    ? ColumnNames.code(heading.text())
                    : Optional.empty());
    if (exact.isPresent()) {
      return new ColumnGuess(exact.get(), Basis.EXACT);
    }
    return ColumnNames.dictionary(heading)
        .or(() -> HeadingVocabulary.column(heading))
        .or(() -> codeWithUnit(heading))
        .map(column -> new ColumnGuess(column, Basis.NAME))
        .orElseGet(() -> unknown(heading));
  }

  /** The same for a name outside a table, such as a sender's field. Synonyms count too. */
  public static ColumnGuess ofName(String name) {
    Heading heading = valueHeading(name);
    ColumnGuess guess = of(heading, false, ColumnNames.isDistinctCode(name));
    if (guess.isKnown()) {
      ValueKind kind = guess.column.kind() == ValueKind.TEXT ? ValueKind.TEXT : ValueKind.DECIMAL;
      return guess.with(ofKind(guess.column, kind));
    }
    return Synonyms.column(heading, false)
        .map(column -> new ColumnGuess(column, Basis.NAME))
        .orElse(guess);
  }

  /** The column under such a name itself. */
  public static Column own(String name) {
    return unknown(valueHeading(name)).column;
  }

  private static Heading valueHeading(String name) {
    return Heading.of(OwnNames.KEYS.contains(name) ? name + "_column" : name);
  }

  /** Whether a label is more than a name with a unit in square brackets. */
  private static boolean isCertain(Column label, Heading heading) {
    return !heading.text().endsWith("]") || label.unit().isEmpty();
  }

  /** A label that is followed by its own unit once more. */
  private static Optional<Column> labelWithUnit(Heading heading) {
    return ColumnNames.label(heading.name())
        .filter(label -> !label.unit().isEmpty() && UnitNames.spells(heading.unit(), label.unit()));
  }

  private static Optional<Column> codeWithUnit(Heading heading) {
    return ColumnNames.code(heading.name())
        .filter(column -> ColumnNames.isDistinctCode(heading.name()))
        .flatMap(column -> UnitNames.code(heading.unit(), column.unit()).map(column::withUnit));
  }

  /** Keeps the heading's own name, unless that is a variable in a unit that it cannot have. */
  public static ColumnGuess unknown(Heading heading) {
    Column custom = ColumnNames.custom(heading.name(), heading.unit(), ValueKind.DECIMAL);
    if (OwnNames.NOT_STORED.contains(custom.variable())
        || VariableDictionary.variable(custom.variable()).isPresent()) {
      custom = ColumnNames.custom(custom.variable() + "_column", heading.unit(), ValueKind.DECIMAL);
    }
    return new ColumnGuess(custom, Basis.NONE);
  }

  /** Whether the heading names a variable. */
  public boolean isKnown() {
    return basis != Basis.NONE;
  }

  public boolean lacksUnit() {
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT) && basis == Basis.NAME;
  }

  public ColumnGuess with(Column other) {
    return new ColumnGuess(other, basis);
  }

  /** The same column for values of a kind; text has no unit. */
  public static Column ofKind(Column column, ValueKind kind) {
    return column.withUnit(kind == ValueKind.TEXT ? "" : column.unit()).withKind(kind);
  }
}
