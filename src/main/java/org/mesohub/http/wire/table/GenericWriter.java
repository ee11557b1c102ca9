package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/** Writes rows in any registered format, with the columns of their CSV. */
public final class GenericWriter implements BatchWriter {
  private final List<Column> columns;
  private final TypedTable table;
  private final TableWriter writer;

  public GenericWriter(
      OutputFormat format, List<Column> columns, FormulaGuard guard, RowStyle style) {
    this.columns = columns.stream().distinct().toList();
    this.table = new TypedTable(format, style);

    var all = new ArrayList<TableColumn>();
    all.add(TypedTable.column("network", ValueKind.TEXT));
    all.add(TypedTable.column("station", ValueKind.TEXT));
    all.add(table.timeColumn("time"));
    for (Column column : this.columns) {
      // A workbook would append the unit to a heading that has it already.
      all.add(
          TypedTable.column(style.heading(column), column.kind())
              .withUnits(format.has(Trait.SCHEMA) ? column.unit() : ""));
    }
    this.writer = format.writer(all, guard);
  }

  @Override
  public void head(ByteBuilder out) {
    writer.head(out);
  }

  @Override
  public void rows(ObservationBatch batch, int from, int to, ByteBuilder out) {
    if (from == to) {
      return;
    }
    var cells = new ArrayList<Cells>();
    cells.add(keys(batch, StationKey::network));
    cells.add(keys(batch, StationKey::station));
    cells.add(table.times(batch.rows(), batch.timeMicros()));
    columns.forEach(column -> cells.add(cells(batch, column)));
    var rows = new Rows(batch.rows(), cells);
    writer.rows(rows.gather(IntStream.range(from, to).toArray(), to - from), out);
  }

  private static Cells keys(ObservationBatch batch, Function<StationKey, String> part) {
    return new Cells.Texts(
        batch.station(), batch.stations().stream().map(part).toArray(String[]::new));
  }

  private static Cells cells(ObservationBatch batch, Column column) {
    int index = batch.indexOf(column).orElse(-1);
    ColumnVector vector = index < 0 ? null : batch.columns().get(index);
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Cells.Numbers(decimals.states(), decimals.unscaled());
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return TypedTable.numbers(
          batch.rows(), row -> floats.isPresent(row) ? Float.toString(floats.values()[row]) : null);
    }
    if (column.kind() != ValueKind.TEXT) {
      return TypedTable.numbers(batch.rows(), row -> null);
    }
    var codes = new int[batch.rows()];
    if (vector instanceof ColumnVector.Texts texts) {
      Arrays.setAll(codes, row -> texts.isPresent(row) ? texts.codes()[row] : -1);
      return new Cells.Texts(codes, texts.dictionary());
    }
    Arrays.fill(codes, -1);
    return new Cells.Texts(codes, new String[0]);
  }

  @Override
  public void tail(ByteBuilder out) {
    writer.tail(out, Map.of());
  }
}
