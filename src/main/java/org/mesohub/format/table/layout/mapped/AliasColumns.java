package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Mesohub's HTTP tables repeat a value with an interval under its plain name. Reading such a copy
 * would invent a value without an interval, so a cell that equals its source is skipped.
 */
final class AliasColumns {
  /** By plain column without its unit and kind, the positions of the columns that it may repeat. */
  private final Map<Column, List<Integer>> sources = new HashMap<>();

  AliasColumns(Table table, List<Target> targets) {
    targets.forEach(target -> {
      Column plain = plain(target.column());
      if (plain != null) {
        sources
            .computeIfAbsent(key(plain), any -> new ArrayList<>())
            .add(References.find(table, target.reference()));
      }
    });
  }

  private static @Nullable Column plain(Column column) {
    String flagged = PlainNames.flagged(column.variable());
    if (flagged == null) {
      return PlainNames.listed(column);
    }
    Column plain =
        PlainNames.listed(column.withVariable(flagged).withUnit("").withKind(ValueKind.DECIMAL));
    return plain == null ? null : VariableDictionary.flags(plain);
  }

  private static Column key(Column column) {
    return ColumnGuess.ofKind(column, ValueKind.TEXT);
  }

  /** The field of a column, without the cells that repeat another column's. */
  FieldReader withoutCopies(int index, Column column, FieldReader field) {
    List<Integer> others = sources.get(key(column));
    if (others == null) {
      return field;
    }
    return new FieldReader() {
      @Override
      public void read(TableRow row, CellWriter out) {
        String cell = row.cell(index);
        if (others.stream().noneMatch(other -> row.cell(other).equals(cell))) {
          field.read(row, out);
        }
      }

      @Override
      public void finish() {
        field.finish();
      }
    };
  }
}
