package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.ScanHint;

/** Makes rows of a table out of the batches of an answer, which is asked for as it is stored. */
public final class RowReader {
  private final List<TableColumn> columns;
  private final Channels values;

  /**
   * @param answer columns of the answer's header
   */
  public RowReader(List<TableColumn> columns, List<Column> answer) {
    this(
        columns,
        Channels.withPlainNames(
            answer,
            columns.stream()
                .filter(column -> column.source() == TableColumn.Source.VALUE)
                .map(column -> Objects.requireNonNull(column.quantity()))
                .toList()));
  }

  private RowReader(List<TableColumn> columns, Channels values) {
    this.columns = List.copyOf(columns);
    this.values = values;
  }

  /** Reads only values, and each into one column: a plain name takes no substitutes. */
  public static RowReader ofSensors(List<Column> sensors, List<Column> answer) {
    return new RowReader(
        sensors.stream().map(sensor -> TableColumns.of(sensor, false)).toList(),
        new Channels(answer, sensors));
  }

  /** The rows of a batch, all of them. */
  public Rows read(ObservationBatch batch) {
    return read(columns, batch, values.apply(batch).columns());
  }

  /**
   * The rows of a batch with the columns of a {@link ScanHint.Sums}: the table's columns with sums
   * as their values, followed by the counts.
   */
  public static Rows partialSums(List<TableColumn> columns, ObservationBatch batch) {
    var sums = new ArrayList<ColumnVector>();
    var counts = new ArrayList<Cells>();
    for (int i = 0; i < batch.columns().size(); i += 2) {
      sums.add(batch.columns().get(i));
      counts.add(cells(batch.columns().get(i + 1), batch.rows()));
    }
    return read(columns, batch, sums).with(counts);
  }

  private static Rows read(
      List<TableColumn> columns, ObservationBatch batch, List<ColumnVector> vectors) {
    var cells = new ArrayList<Cells>(columns.size());
    int value = 0;
    for (TableColumn column : columns) {
      cells.add(
          switch (column.source()) {
            case TIME -> new Cells.Times(batch.timeMicros());
            case STATION -> new Cells.Texts(batch.station(), texts(batch, StationKey::station));
            case NETWORK -> new Cells.Texts(batch.station(), texts(batch, StationKey::network));
            case VALUE -> cells(vectors.get(value++), batch.rows());
          });
    }
    return new Rows(batch.rows(), cells);
  }

  private static String[] texts(
      ObservationBatch batch, java.util.function.Function<StationKey, String> part) {
    var texts = new String[batch.stations().size()];
    int at = 0;
    for (StationKey station : batch.stations()) {
      texts[at++] = part.apply(station);
    }
    return texts;
  }

  private static Cells cells(ColumnVector vector, int rows) {
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Cells.Numbers(decimals.states(), decimals.unscaled());
    }
    var texts = (ColumnVector.Texts) vector;
    var codes = new int[rows];
    for (int row = 0; row < rows; row++) {
      codes[row] = texts.isPresent(row) ? texts.codes()[row] : -1;
    }
    return new Cells.Texts(codes, texts.dictionary());
  }
}
