package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.NetcdfFile;
import org.mesohub.http.wire.table.NetcdfFile.Variable;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.RowFunctions;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;

/** Writes NetCDF. Sizes come first in such a file, so it holds all rows. */
record NetcdfWriter(RowFunction held, Layout layout) implements TableWriter {
  private static final String ROW = "row";

  /** Writes the whole file. */
  interface Layout {
    void write(Rows rows, Map<String, String> notes, ByteBuilder out);
  }

  /** A variable for each column, all along the dimension {@code row}. */
  static NetcdfWriter flat(Dataset dataset, List<TableColumn> columns) {
    return new NetcdfWriter(
        RowFunctions.kept(".nc", columns),
        (rows, notes, out) -> writeFlat(dataset, columns, rows, notes, out));
  }

  @Override
  public String mediaType() {
    return "application/x-netcdf";
  }

  @Override
  public void head(ByteBuilder out) {}

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    held.add(rows);
  }

  @Override
  public long cells() {
    return held.cells();
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    layout.write(held.finish(), notes, out);
  }

  private static void writeFlat(
      Dataset dataset,
      List<TableColumn> columns,
      Rows rows,
      Map<String, String> notes,
      ByteBuilder out) {
    Dataset subset = new FileExtent(columns).add(rows).of(dataset.licensedAs(notes));
    List<String> coordinates = FileExtent.coordinates(columns);
    var variables = new ArrayList<Variable>();
    for (int i = 0; i < columns.size(); i++) {
      TableColumn column = columns.get(i);
      Map<String, Object> own = Attributes.of(column, subset);
      own.remove("cf_role");
      if (!coordinates.isEmpty() && !FileExtent.isCoordinate(column)) {
        own.put("coordinates", String.join(" ", coordinates));
      }
      variables.add(Variable.of(column, own, ROW, rows.cells().get(i), rows.count()));
    }
    Map<String, Object> attributes = Attributes.ofFile(subset, columns);
    // Of CF's sampling geometries (9.1), a flat table can only be points.
    boolean points = coordinates.containsAll(List.of("time", "latitude", "longitude"));
    attributes.put("cdm_data_type", points ? "Point" : "Other");
    attributes.remove("cdm_timeseries_variables");
    attributes.remove("featureType");
    if (points) {
      attributes.put("featureType", "point");
    }
    attributes.putAll(notes);
    NetcdfFile.write(out, attributes, Map.of(ROW, rows.count()), variables);
  }
}
