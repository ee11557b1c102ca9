package org.mesohub.format.table.layout.columns;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.KeyHeadings.StationHint;

/** Finds the column that names the stations of a table, by its headings and first rows. */
@Internal
public final class StationColumn {
  public static final Set<StationHint> CLEAR_HINTS =
      Collections.unmodifiableSet(EnumSet.range(StationHint.ID, StationHint.NAME));

  private StationColumn() {}

  /**
   * Its position; -1 for none. Beside a given station, only a certain heading counts.
   *
   * @param isOpen whether the column at a position has no other use
   */
  public static int of(Table table, IntPredicate isOpen) {
    int index = table.indexOfKey(KeyHeadings.STATION);
    if (index >= 0 || !table.context().settings().station().isEmpty()) {
      return index;
    }
    IntStream fallbacks =
        KeyHeadings.STATION_FALLBACK.stream()
            .mapToInt(key -> table.indexOfKey(List.of(key)))
            .filter(one -> one >= 0 && !isRowNumber(table, one));
    IntStream hinted =
        CLEAR_HINTS.stream()
            .mapToInt(hint ->
                table.indexWhere(one ->
                    hint.matches(table.heading(one))
                        && isOpen.test(one)
                        && holdsLabels(table, one)));
    return Stream.of(
            IntStream.of(table.indexOfKey(List.of("climateid", "climateidentifier"))),
            fallbacks,
            IntStream.of(otherId(table)),
            hinted)
        .reduce(IntStream.empty(), IntStream::concat)
        .filter(one -> one >= 0)
        .findFirst()
        .orElse(-1);
  }

  /** The position of a further station id; -1 for none. */
  public static int otherId(Table table) {
    return table.indexWhere(i -> KeyHeadings.OTHER_ID.matcher(table.heading(i).key()).matches());
  }

  public static boolean isRowNumber(Table table, int index) {
    List<String> values = table.values(index);
    return values.stream().allMatch(CellKinds::isNumber)
        && new HashSet<>(values).size() == values.size();
  }

  /** Whether a column has a name or a whole number in every row. */
  public static boolean holdsLabels(Table table, int index) {
    return table.isMostly(
            index,
            cell ->
                cell.chars().allMatch(Character::isDigit)
                    || !(CellKinds.isValue(cell) || CellKinds.isMissingWord(cell)))
        && 2 * Collections.frequency(table.values(index), "") < table.values(index).size();
  }
}
