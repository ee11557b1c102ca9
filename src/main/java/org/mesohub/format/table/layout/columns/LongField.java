package org.mesohub.format.table.layout.columns;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.notice.PutCode;

/** The value of a long table, whose rows each name their variable and perhaps its unit. */
public final class LongField implements FieldReader {
  private final Table table;
  private final int variableIndex;
  private final int valueIndex;
  private final int unitIndex;
  private final Function<Heading, ColumnGuess> meaning;
  private final BiFunction<String, Column, FieldReader> field;
  private final Map<List<String>, FieldReader> fields = new HashMap<>();
  private final Map<String, FieldReader> byName = new HashMap<>();
  private final Map<String, Integer> sensors = new HashMap<>();
  private final SensorNumbers numbers = new SensorNumbers();

  /**
   * @param unitIndex -1 for none
   * @param meaning the column of a variable's name and unit; throws if it is unclear
   * @param field makes the field that reads the values of a name into a column
   */
  public LongField(
      Table table,
      int variableIndex,
      int valueIndex,
      int unitIndex,
      Function<Heading, ColumnGuess> meaning,
      BiFunction<String, Column, FieldReader> field) {
    this.table = table;
    this.variableIndex = variableIndex;
    this.valueIndex = valueIndex;
    this.unitIndex = unitIndex;
    this.meaning = meaning;
    this.field = field;
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    String name = row.cell(variableIndex);
    if (name.isEmpty()) {
      out.reject(table.name(variableIndex) + " is empty");
      return;
    }
    FieldReader known = byName.get(name);
    if (known == null) {
      known = field(name, row);
      if (unitIndex < 0) {
        byName.put(name, known);
      }
    }
    known.read(row, out);
  }

  private FieldReader field(String name, TableRow row) {
    List<String> key = List.of(name, row.cell(unitIndex));
    FieldReader known = fields.get(key);
    if (known == null) {
      BatchFiller.checkColumns(fields.size() + 1);
      ColumnGuess guess = meaning.apply(Heading.of(name, key.get(1)));
      Column column = guess.column();
      if (guess.basis() == ColumnGuess.Basis.NONE) {
        CellKinds.Content content = CellKinds.content(List.of(row.cell(valueIndex)));
        boolean isText = content == CellKinds.Content.TEXT && column.unit().isEmpty();
        column = ColumnGuess.ofKind(column, isText ? ValueKind.TEXT : ValueKind.DECIMAL);
      }
      // One name in two units is one sensor; two names of one quantity are two.
      Column wanted = column;
      column =
          column.withSensor(
              sensors.computeIfAbsent(name, any -> numbers.distinct(wanted).sensor()));
      table.note(PutCode.COLUMN_READ_AS.of("'" + name + "'", ColumnNames.argument(column)));
      known = field.apply(name, column);
      fields.put(key, known);
    }
    return known;
  }

  @Override
  public void finish() {
    fields.values().forEach(FieldReader::finish);
  }
}
