package org.mesohub.http.wire.erddap;

import java.util.List;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.derived.Derived;

/** The option {@code &.units=}. Positions keep their units, which station lists share. */
final class UnitOption {
  private UnitOption() {}

  /** The columns in the requested units. Throws {@link InvalidQueryException}. */
  static List<TableColumn> apply(List<String> parts, List<TableColumn> columns) {
    String value = DapText.option(parts, ".units");
    if (value.isEmpty()) {
      return columns;
    }
    if (value.strip().startsWith("source")) {
      throw new InvalidQueryException(
          ".units: a column has one unit for all sources; use metric, english or VARIABLE=UNIT");
    }
    UnitChoice choice = UnitChoice.parse(value);
    return columns.stream().map(column -> convert(column, choice)).toList();
  }

  private static TableColumn convert(TableColumn column, UnitChoice choice) {
    Column from = column.quantity();
    if (from == null || column.type() != TableColumn.Type.NUMBER || Places.has(column)) {
      return column;
    }
    String unit = choice.unit(Derived.unitVariable(from.variable()), from.unit());
    var to = from.withUnit(unit);
    return to.equals(from) ? column : TableColumns.of(to, column.mixed()).withName(column.name());
  }
}
