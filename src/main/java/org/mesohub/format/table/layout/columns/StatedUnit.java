package org.mesohub.format.table.layout.columns;

import java.util.List;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingReading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;

/** The unit that an input gives a column, in its heading or its cells. No default changes it. */
@Internal
public record StatedUnit(Heading heading, List<String> cells) {
  public static StatedUnit of(Table table, int index) {
    return new StatedUnit(
        new PlainHeadings(table, RowPeriod.INSTANT).heading(index), table.values(index));
  }

  /** What follows every number, as in {@code 65.3 °F}; may be empty. */
  public static String inCells(List<String> cells) {
    // Most columns end in a digit, and need no closer look.
    String first = cells.stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("0");
    return Character.isDigit(first.charAt(first.length() - 1))
        ? ""
        : new ColumnSample(cells).suffix;
  }

  /** Whether the input gives the unit of a column. */
  public boolean confirms(Column column) {
    return like(column).filter(unit -> isSame(unit, column)).isPresent();
  }

  /** Whether the input gives another unit of a column's quantity. */
  public boolean contradicts(Column column) {
    return like(column).filter(unit -> !isSame(unit, column)).isPresent();
  }

  private Optional<String> like(Column column) {
    return HeadingReading.statedUnit(heading, column.unit())
        .or(() -> UnitNames.code(new ColumnSample(cells).suffix, column.unit()));
  }

  private static boolean isSame(String unit, Column column) {
    return Units.conversion(unit, column.unit()).isIdentity();
  }
}
