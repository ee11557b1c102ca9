package org.mesohub.format.binary.container;

import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.Collected;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.FileType;
import org.mesohub.http.wire.table.RowReader;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;

/** Some observations as Mesohub's HTTP tables write them. */
public final class Exports {
  /** Two networks share a station id, one station moves, and one time has a fraction. */
  public static final String SOURCE =
      """
      network,station,time,SLAT,SLON,air_temperature[Cel],air_temperature[Cel]@9/3600s
      farm,0012,2024-05-01T12:00:00Z,40.5,-111.5,18.5,17.25
      farm,0012,2024-05-01T12:00:00.250000Z,40.6,-111.5,-0.1,
      town,0012,2024-05-02T00:00:00Z,41,-112,,3
      """;

  /** What a reader converts them to. */
  public static final String CSV =
      """
      network,station,time (UTC),latitude (degrees_north),longitude (degrees_east),air_temperature (degree_C),air_temperature_9m (degree_C),air_temperature_1h_9m (degree_C)
      farm,0012,2024-05-01T12:00:00Z,40.5,-111.5,18.5,17.25,17.25
      farm,0012,2024-05-01T12:00:00.250000Z,40.6,-111.5,-0.1,,
      town,0012,2024-05-02T00:00:00Z,41,-112,,3,3
      """;

  private static final String NAMES = "network|station|time|l.*itude|air_temperature.*";

  private Exports() {}

  public static byte[] of(FileType type) {
    ObservationBatch batch = Collected.of(SOURCE).batches.get(0);
    List<Column> stored = batch.columns().stream().map(ColumnVector::column).toList();
    List<TableColumn> columns =
        TableColumns.of(stored).stream().filter(column -> column.name().matches(NAMES)).toList();
    TableWriter writer = type.writer(Dataset.ANY, columns, FormulaGuard.ON);
    var out = new ByteBuilder(1_024);
    writer.head(out);
    writer.rows(new RowReader(columns, stored).read(batch), out);
    writer.tail(out, Map.of());
    return out.toBytes();
  }
}
