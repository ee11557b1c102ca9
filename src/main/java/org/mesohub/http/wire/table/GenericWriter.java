package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/** Writes rows in any registered format, with the columns of their CSV. */
public final class GenericWriter implements BatchWriter {
  /** The columns with which every row begins. */
  public static final List<TableColumn> KEYS =
      List.of(
          new TableColumn("network", Source.NETWORK, null, ""),
          new TableColumn("station", Source.STATION, null, ""),
          new TableColumn("time", Source.TIME, null, ""));

  private final List<TableColumn> columns;
  private final TypedTable table;
  private final TableWriter writer;

  public GenericWriter(
      OutputFormat format, List<Column> columns, FormulaGuard guard, RowStyle style) {
    this(format, guard, style, withKeys(columns, style));
  }

  /** With exactly these columns, under their names. The rows must have their quantities. */
  public GenericWriter(
      OutputFormat format, FormulaGuard guard, RowStyle style, List<TableColumn> columns) {
    this.columns = columns;
    this.table = new TypedTable(format, style);
    TableWriter usual =
        format.writer(columns.stream().map(one -> typed(format, one)).toList(), guard);
    this.writer = usual instanceof SeparatedWriter text ? text.withoutNaN() : usual;
  }

  private static List<TableColumn> withKeys(List<Column> values, RowStyle style) {
    return Stream.concat(
            KEYS.stream(),
            values.stream()
                .distinct()
                .map(one -> new TableColumn(style.heading(one), Source.VALUE, one, one.unit())))
        .toList();
  }

  private TableColumn typed(OutputFormat format, TableColumn column) {
    Column quantity = column.quantity();
    if (quantity == null) {
      return column.source() == Source.TIME
          ? table.timeColumn(column.name())
          : TypedTable.column(column.name(), ValueKind.TEXT);
    }
    // A workbook would append the unit to a heading that has it already.
    return TypedTable.column(column.name(), quantity.kind())
        .withUnits(format.has(Trait.SCHEMA) ? quantity.unit() : "");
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
    for (TableColumn column : columns) {
      cells.add(
          switch (column.source()) {
            case NETWORK -> keys(batch, StationKey::network);
            case STATION -> keys(batch, StationKey::station);
            case TIME -> table.times(batch.rows(), batch.timeMicros());
            case VALUE -> cells(batch, Objects.requireNonNull(column.quantity()));
          });
    }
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
