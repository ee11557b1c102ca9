package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import org.mesohub.Internal;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * A name outside a table, read as a heading.
 *
 * @param column the column that it names, possibly with an unknown unit
 * @param own the column under its own name
 * @param isKnown whether it names a variable
 * @param isSynonym whether only a synonym identifies it, which never fails an input
 */
public record LoneHeading(Column column, Column own, boolean isKnown, boolean isSynonym) {
  public static LoneHeading of(String name) {
    Heading heading = Heading.of(OwnNames.KEYS.contains(name) ? name + "_column" : name);
    Column own = ColumnGuess.unknown(heading).column();
    ColumnGuess guess = ColumnGuess.of(heading, false, ColumnNames.isDistinctCode(name));
    if (guess.basis() != Basis.NONE) {
      ValueKind kind = guess.column().kind() == ValueKind.TEXT ? ValueKind.TEXT : ValueKind.DECIMAL;
      return new LoneHeading(ColumnGuess.ofKind(guess.column(), kind), own, true, false);
    }
    return Synonyms.column(heading, false)
        .map(column -> new LoneHeading(column, own, true, true))
        .orElseGet(() -> new LoneHeading(own, own, false, false));
  }

  /** The column of a sender's field, or with a question the own name of its running series. */
  @Internal
  public static Column orRunning(String reference, String name, Column named, Proposals proposals) {
    LoneHeading alone = of(name);
    Meaning meaning = Meaning.certain(named, BigDecimal.ONE, alone.own);
    boolean takes =
        !alone.isKnown
            || proposals.takesName(reference, Heading.of(name), meaning, RowPeriod.INSTANT);
    proposals.report();
    return takes ? named : alone.own;
  }
}
