package org.mesohub.format.records;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.table.TableSections;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;

/**
 * Reads a GeoJSON collection of points (RFC 7946): each feature is a row of its properties and its
 * position. ERDDAP's {@code propertyUnits} give the units.
 */
final class GeoJsonReader extends JsonPartsReader {
  static final String FEATURES = "features";

  private static final List<String> AXES = List.of("longitude", "latitude", "surface_altitude");
  private static final List<String> HEADINGS = List.of("longitude", "latitude", "altitude (m)");

  private final RecordTable table;

  /** The axes that some property holds, in place of the geometry. */
  private final Set<String> propertyAxes = new HashSet<>();

  private final Set<String> properties = new HashSet<>();
  private List<String> names = List.of();
  private List<String> units = List.of();
  private boolean sawCollection;
  private boolean sawFeatures;

  GeoJsonReader(ReaderOptions options, RowSink sink) {
    super(sink);
    this.table = new RecordTable(options, sink);
  }

  @Override
  public String format() {
    return table.isStationList() ? TableSections.STATION_LIST : "geojson";
  }

  @Override
  public void finish() {
    if (!parts.ended()) {
      throw JsonReaders.truncated();
    }
    table.finish();
  }

  @Override
  public boolean splits(int depth, String name, char bracket) {
    if (depth == 1) {
      if (sawCollection) {
        throw JsonReaders.severalDocuments();
      }
      sawCollection = true;
      return true;
    }
    if (depth > 2 || bracket != '[' || !name.equals(FEATURES)) {
      return false;
    }
    if (!units.isEmpty() && units.size() != names.size()) {
      throw new FormatException(
          "the GeoJSON has %d propertyNames but %d propertyUnits; correct the file"
              .formatted(names.size(), units.size()));
    }
    Map<String, String> byName = new HashMap<>();
    for (int i = 0; i < units.size(); i++) {
      byName.put(names.get(i), units.get(i));
    }
    table.units(byName);
    sawFeatures = true;
    return true;
  }

  @Override
  public void part(String name, JsonCursor json) {
    if (parts.depth() == 0) {
      throw JsonReaders.severalDocuments();
    } else if (parts.depth() == 2) {
      feature(json);
    } else if (name.equals("propertyNames")) {
      names = cells(json);
    } else if (name.equals("propertyUnits")) {
      if (sawFeatures) {
        throw new FormatException(
            "the GeoJSON has its propertyUnits after its features; move them before");
      }
      units = cells(json);
    } else if (name.equals("crs") && !json.text().matches("(?s)null|.*(CRS84|4326|4979).*")) {
      throw new FormatException(
          "the GeoJSON has other coordinates than longitude and latitude; convert it to WGS 84");
    }
  }

  private void feature(JsonCursor json) {
    var row = new JsonRecord(parts.line());
    List<JsonRecord.Value> position = List.of();
    if (json.enter('{')) {
      for (String name = json.name(); name != null; name = json.name()) {
        switch (name) {
          case "properties" -> row.addMembers(json);
          case "geometry" -> position = position(json);
          default -> json.skip();
        }
      }
    }
    if (row.values.isEmpty()) {
      reject(json, "the feature has no properties");
      return;
    }
    for (String name : row.values.keySet()) {
      if (properties.add(name)) {
        HeadingVocabulary.column(Heading.of(name))
            .ifPresent(column -> propertyAxes.add(column.variable()));
      }
    }
    for (int i = 0; i < Math.min(position.size(), AXES.size()); i++) {
      if (!propertyAxes.contains(AXES.get(i))) {
        row.put(HEADINGS.get(i), position.get(i));
      }
    }
    table.add(row);
  }

  /** The coordinates of a point; none of another geometry. */
  private List<JsonRecord.Value> position(JsonCursor json) {
    List<JsonRecord.Value> position = List.of();
    if (json.enter('{')) {
      for (String name = json.name(); name != null; name = json.name()) {
        if (name.equals("coordinates") && json.peek() == '[' && !isNested(json)) {
          position = JsonRecord.elements(json);
        } else {
          json.skip();
        }
      }
    }
    return position;
  }

  private static boolean isNested(JsonCursor array) {
    return array.at(array.start() + 1).peek() == '[';
  }
}
