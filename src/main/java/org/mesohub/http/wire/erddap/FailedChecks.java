package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Quality;

/**
 * The column that tells which values of a row failed a check, and which: {@code
 * air_temperature:range relative_humidity:source}.
 */
final class FailedChecks {
  private FailedChecks() {}

  static boolean is(TableColumn column) {
    return Quality.FAILED_CHECKS.equals(column.quantity());
  }

  /** Whether a column lists values by their labels: this one, or that of the adjusted values. */
  static boolean hasLabels(TableColumn column) {
    return is(column) || Quality.ADJUSTED.equals(column.quantity());
  }

  /** The columns with {@link Quality#ADJUSTED} last, if they have it or a query names it. */
  static List<TableColumn> withAdjusted(List<TableColumn> columns, boolean named) {
    var adjusted = TableColumns.of(Quality.ADJUSTED, false);
    var all = new ArrayList<>(columns);
    if (all.remove(adjusted)
        || (named && all.stream().noneMatch(one -> one.name().equals(adjusted.name())))) {
      all.add(adjusted);
    }
    return all;
  }

  /** Columns with this one behind them. */
  static List<TableColumn> with(List<TableColumn> columns) {
    var all = new ArrayList<>(columns);
    all.add(
        new TableColumn(
            Quality.FAILED_CHECKS.variable(), TableColumn.Source.VALUE, Quality.FAILED_CHECKS, ""));
    return all;
  }

  /** Replaces the labels in marks, as in {@code TMPF:range}, by the table's column names. */
  static String named(String marks, List<TableColumn> table) {
    var named = new ArrayList<String>();
    for (String mark : marks.split(" ", -1)) {
      int colon = mark.indexOf(':') < 0 ? mark.length() : mark.lastIndexOf(':');
      named.add(
          VariableDictionary.byLabel(mark.substring(0, colon))
              .map(column -> name(column, table) + mark.substring(colon))
              .orElse(mark));
    }
    return String.join(" ", named);
  }

  /** A variable in a further unit has a name of its own. */
  private static String name(Column stored, List<TableColumn> table) {
    String plain = TableColumns.name(stored);
    return table.stream()
        .filter(one ->
            one.name().startsWith(plain + "_in_")
                && one.quantity() != null
                && stored.supersedes(one.quantity()))
        .map(TableColumn::name)
        .findFirst()
        .orElse(plain);
  }
}
