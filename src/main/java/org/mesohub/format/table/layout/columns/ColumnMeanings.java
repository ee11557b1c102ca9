package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Supplier;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;

/** Decides what the value columns of a table or message mean. */
public final class ColumnMeanings {
  /**
   * A column of values.
   *
   * @param cells its sample, row by row; requested only if needed
   * @param former what the reader knows by the whole name; {@link Basis#EXACT} is never changed
   */
  public record Field(Heading heading, Supplier<List<String>> cells, ColumnGuess former) {
    /** A field of a message. */
    public static Field of(String name, List<String> cells) {
      LoneHeading alone = LoneHeading.of(name);
      return new Field(
          Heading.of(name),
          () -> cells,
          new ColumnGuess(alone.column(), alone.isKnown() ? Basis.NAME : Basis.NONE));
    }
  }

  private ColumnMeanings() {}

  /** The meaning of each field, in the same order. */
  public static List<Meaning> of(List<Field> fields, RowPeriod period) {
    return fields.stream()
        .map(Field::former)
        .map(
            guess ->
                new Meaning(
                    guess.basis() == Basis.NONE
                        ? Certainty.OWN
                        : guess.lacksUnit() ? Certainty.LIKELY : Certainty.CERTAIN,
                    period.applied(guess.column()),
                    BigDecimal.ONE,
                    guess.lacksUnit() ? "its heading names the variable but no unit" : "",
                    List.of(),
                    guess.column()))
        .toList();
  }
}
