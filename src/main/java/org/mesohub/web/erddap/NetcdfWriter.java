package org.mesohub.web.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.web.table.NetcdfFile;
import org.mesohub.web.table.NetcdfFile.Variable;
import org.mesohub.web.table.RowFunction;
import org.mesohub.web.table.RowFunctions;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;

/**
 * NetCDF with a variable for each column, all along the dimension {@code row}. Its size comes first
 * in such a file, so it holds all rows.
 */
final class NetcdfWriter implements TableWriter {
  private static final String ROW = "row";

  private final Dataset dataset;
  private final List<TableColumn> columns;
  private final RowFunction kept;

  NetcdfWriter(Dataset dataset, List<TableColumn> columns) {
    this.dataset = dataset;
    this.columns = columns;
    this.kept = RowFunctions.kept(".nc", columns);
  }

  @Override
  public String mediaType() {
    return "application/x-netcdf";
  }

  @Override
  public void head(ByteBuilder out) {}

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    kept.add(rows);
  }

  @Override
  public long cells() {
    return kept.cells();
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    Rows rows = kept.finish();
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
