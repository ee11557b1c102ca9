package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.storage.scan.InvalidQueryException;

/** GeoJSON: a feature for each row with a position, or, without further columns, one MultiPoint. */
public final class GeoJsonWriter implements TableWriter {
  private final List<TableColumn> columns;
  private final int longitude;
  private final int latitude;
  private final int altitude;
  private final List<Integer> properties = new ArrayList<>();
  private final double[] least = {Double.MAX_VALUE, Double.MAX_VALUE, Double.MAX_VALUE};
  private final double[] greatest = {-Double.MAX_VALUE, -Double.MAX_VALUE, -Double.MAX_VALUE};
  private boolean first = true;

  public GeoJsonWriter(List<TableColumn> columns) {
    this.columns = columns;
    List<String> names = columns.stream().map(TableColumn::name).toList();
    this.longitude = names.indexOf("longitude");
    this.latitude = names.indexOf("latitude");
    this.altitude = names.indexOf("altitude");
    if (longitude < 0 || latitude < 0) {
      throw new InvalidQueryException(
          "Requests for GeoJSON data must include the longitude and latitude variables.");
    }
    for (int i = 0; i < columns.size(); i++) {
      if (i != longitude && i != latitude && i != altitude) {
        properties.add(i);
      }
    }
  }

  @Override
  public String mediaType() {
    return "application/json;charset=UTF-8";
  }

  @Override
  public boolean repeatsNames() {
    return true;
  }

  @Override
  public void head(ByteBuilder out) {
    if (properties.isEmpty()) {
      out.append("{\n  \"type\": \"MultiPoint\",\n  \"coordinates\": [\n");
      return;
    }
    out.append("{\n  \"type\": \"FeatureCollection\",\n  \"propertyNames\": ");
    List<TableColumn> shown = properties.stream().map(columns::get).toList();
    out.append(JsonTableWriter.names(shown));
    out.append(",\n  \"propertyUnits\": ");
    out.append(JsonTableWriter.units(shown));
    out.append(",\n  \"features\": [\n");
  }

  /** Those with a position. */
  @Override
  public boolean dropsRows() {
    return true;
  }

  @Override
  public Rows fitting(Rows rows) {
    Cells longitudes = rows.cells().get(longitude);
    Cells latitudes = rows.cells().get(latitude);
    var placed = new int[rows.count()];
    int count = 0;
    for (int row = 0; row < rows.count(); row++) {
      if (longitudes.has(row) && latitudes.has(row)) {
        placed[count++] = row;
      }
    }
    return count == rows.count() ? rows : rows.gather(placed, count);
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    Cells longitudes = rows.cells().get(longitude);
    Cells latitudes = rows.cells().get(latitude);
    for (int row = 0; row < rows.count(); row++) {
      if (!first) {
        out.append(",\n");
      }
      first = false;
      if (!properties.isEmpty()) {
        out.append("{\"type\": \"Feature\", \"geometry\": {\"type\": \"Point\", \"coordinates\": ");
      }
      out.append('[');
      coordinate(longitudes, row, 0, out);
      out.append(',');
      coordinate(latitudes, row, 1, out);
      if (altitude >= 0 && rows.cells().get(altitude).has(row)) {
        out.append(',');
        coordinate(rows.cells().get(altitude), row, 2, out);
      }
      out.append(']');
      if (!properties.isEmpty()) {
        properties(rows, row, out);
      }
    }
  }

  private void coordinate(Cells cells, int row, int axis, ByteBuilder out) {
    CellText.json(cells, row, out);
    least[axis] = Math.min(least[axis], cells.number(row));
    greatest[axis] = Math.max(greatest[axis], cells.number(row));
  }

  private void properties(Rows rows, int row, ByteBuilder out) {
    out.append("}, \"properties\": {");
    for (int i = 0; i < properties.size(); i++) {
      int column = properties.get(i);
      out.append((i > 0 ? ", " : "") + JsonText.quote(columns.get(column).name()) + ": ");
      CellText.json(rows.cells().get(column), row, out);
    }
    out.append("}}");
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    out.append("\n  ]");
    if (!first) {
      int axes = greatest[2] >= least[2] ? 3 : 2;
      var box = new ArrayList<String>();
      for (int axis = 0; axis < axes; axis++) {
        box.add(Double.toString(least[axis]));
      }
      for (int axis = 0; axis < axes; axis++) {
        box.add(Double.toString(greatest[axis]));
      }
      out.append(",\n  \"bbox\": [" + String.join(", ", box) + "]");
    }
    notes.forEach(
        (name, text) -> out.append(",\n  " + JsonText.quote(name) + ": " + JsonText.quote(text)));
    out.append("\n}\n");
  }
}
