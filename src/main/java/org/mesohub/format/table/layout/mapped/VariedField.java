package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.mesohub.Internal;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FieldChanges.UnitSource;
import org.mesohub.format.ReadField;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** A column whose reading depends on the row: on its station, its time or the unit beside it. */
@Internal
public final class VariedField implements FieldReader {
  private static final FieldReader IGNORED = (row, out) -> {};

  private final SensorRecord planned;
  private final FieldReader usual;
  private final BiFunction<TableRow, CellWriter, SensorRecord> reading;
  private final BiFunction<Column, BigDecimal, FieldReader> factory;
  private final Map<List<Object>, FieldReader> others = new LinkedHashMap<>();

  /**
   * @param usual reads the rows whose reading is the planned one
   */
  VariedField(
      SensorRecord planned,
      FieldReader usual,
      BiFunction<TableRow, CellWriter, SensorRecord> reading,
      BiFunction<Column, BigDecimal, FieldReader> factory) {
    this.planned = planned;
    this.usual = usual;
    this.reading = reading;
    this.factory = factory;
  }

  /** A field whose format states its unit, under what curators have said about it. */
  public static FieldReader of(Table table, int index, Column column, FieldReader usual) {
    FieldChanges changes = table.context().recall().changes().of(table.name(index), column);
    var planned =
        SensorRecord.of(table.name(index), column, BigDecimal.ONE, SensorRecord.Basis.DEFINED);
    table
        .context()
        .sink()
        .reads(described(planned, changes, at -> at.resolve(planned, UnitSource.TABLE)));
    return changes.isEmpty()
        ? usual
        : new VariedField(
            planned,
            usual,
            (row, out) ->
                changes.at(out.station(), out.micros()).resolve(planned, UnitSource.TABLE),
            (other, factor) ->
                other.kind() == ValueKind.TEXT || factor.compareTo(BigDecimal.ONE) == 0
                    ? Fields.of(table, index, other)
                    : NumberField.of(table, index, other).scale(factor));
  }

  /**
   * Describes a field for the meanings that are stored with its values.
   *
   * @param planned has a column
   * @param reading under the changes that apply to a row
   */
  static ReadField described(
      SensorRecord planned, FieldChanges changes, Function<FieldChanges, SensorRecord> reading) {
    return changes.field(
        "", planned.meaning().get(0), at -> at.meanings(planned, reading.apply(at)));
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    field(reading.apply(row, out)).read(row, out);
  }

  private FieldReader field(SensorRecord sensor) {
    Column column = sensor.column();
    if (column == null) {
      return IGNORED;
    }
    return column.equals(planned.column()) && sensor.scale().compareTo(planned.scale()) == 0
        ? usual
        : others.computeIfAbsent(
            List.of(column, sensor.scale()), absent -> factory.apply(column, sensor.scale()));
  }

  @Override
  public void finish() {
    usual.finish();
    others.values().forEach(FieldReader::finish);
  }
}
