package org.mesohub.http.wire.edr;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;
import org.mesohub.http.wire.edr.PositionSeries.Batch;
import org.mesohub.http.wire.edr.PositionSeries.Run;
import org.mesohub.http.wire.table.CellText;
import org.mesohub.http.wire.table.Cells;

/**
 * Writes series as a CoverageJSON collection with one coverage each, or as GeoJSON with one feature
 * for each row. Not thread-safe.
 */
final class SeriesWriter {
  private static final Members SPACE =
      reference(List.of("x", "y"), "GeographicCRS", "id", EdrRequest.CRS);
  private static final Members TIME =
      reference(List.of("t"), "TemporalRS", "calendar", "Gregorian");

  /** Most nulls in one piece of a range that has no value. */
  private static final int NULLS_MAX = 4_096;

  private final boolean isGeoJson;
  private final List<Parameter> parameters;

  /**
   * The columns that every coverage has, with or without values. QGIS's plugin assigns the ranges
   * of all coverages to the fields of the first by their position.
   */
  private final BitSet shared = new BitSet();

  private final BitSet used = new BitSet();

  SeriesWriter(EdrPlan plan) {
    isGeoJson = plan.request.isGeoJson;
    parameters = plan.parameters;
    shared.set(0, parameters.size(), !isGeoJson && plan.request.namesParameters());
  }

  private static Members reference(List<String> axes, String type, String name, String value) {
    return json -> {
      json.writeObjectField("coordinates", axes);
      json.writeObjectFieldStart("system");
      json.writeStringField("type", type);
      json.writeStringField(name, value);
      json.writeEndObject();
    };
  }

  /** The text of the next series; that of the first begins the document. */
  List<ResponsePart> pieces(PositionSeries series) {
    var pieces = new ArrayList<ResponsePart>();
    pieces.add(ResponsePart.of(used.isEmpty() ? document(Map.of()).getFirst() + "[\n" : ",\n"));
    used.or(columnsOf(series));
    if (isGeoJson) {
      features(series, pieces);
    } else {
      coverage(series, pieces);
    }
    return pieces;
  }

  /** Ends the document with the parameters that its series have, and with further members. */
  String tail(Map<String, String> members) {
    return "]" + document(members).getLast() + "\n";
  }

  /** The texts around the array of series. */
  private List<String> document(Map<String, String> members) {
    return JsonText.template(json -> {
      json.writeStringField("type", isGeoJson ? "FeatureCollection" : "CoverageCollection");
      if (!isGeoJson) {
        // QGIS's plugin reads it here, and not in the domains.
        json.writeObjectField("referencing", List.of(SPACE, TIME));
      }
      JsonText.gap(json, isGeoJson ? "features" : "coverages");
      var described = new LinkedHashMap<String, Members>();
      for (int column : parametersIn(used)) {
        Parameter one = parameters.get(column);
        described.put(one.name(), isGeoJson ? one.inFeatures() : one.inCoverage());
      }
      json.writeObjectField("parameters", isGeoJson ? described.values() : described);
      for (Map.Entry<String, String> member : members.entrySet()) {
        JsonText.optional(json, member.getKey(), member.getValue());
      }
    });
  }

  private String key(int column) {
    return column < parameters.size()
        ? parameters.get(column).name()
        : "mesohub:" + SeriesGroup.NOTES.get(column - parameters.size()).variable();
  }

  private BitSet columnsOf(PositionSeries series) {
    var columns = (BitSet) shared.clone();
    columns.or(series.present);
    return columns;
  }

  private int[] parametersIn(BitSet columns) {
    return columns.stream().filter(column -> column < parameters.size()).toArray();
  }

  private void coverage(PositionSeries series, List<ResponsePart> pieces) {
    Iterator<String> texts = JsonText.template(json -> writeCoverage(json, series)).iterator();
    array(texts.next(), series, Batch::times, pieces);
    for (int column : columnsOf(series).stream().toArray()) {
      if (series.present.get(column)) {
        array(texts.next(), series, batch -> batch.cells().get(column), pieces);
      } else {
        nulls(texts.next(), series.rows(), pieces);
      }
    }
    pieces.add(ResponsePart.of(texts.next()));
  }

  /** Leaves a gap for the times, and one for each of its columns. */
  private void writeCoverage(JsonGenerator json, PositionSeries series) throws IOException {
    json.writeStringField("type", "Coverage");
    writeLocation(json, series.location);
    json.writeObjectField("domain", domain(series.position));
    json.writeObjectFieldStart("ranges");
    for (int column : parametersIn(columnsOf(series))) {
      json.writeObjectFieldStart(key(column));
      json.writeStringField("type", "NdArray");
      json.writeStringField("dataType", parameters.get(column).isText() ? "string" : "float");
      json.writeObjectField("axisNames", List.of("t"));
      json.writeObjectField("shape", List.of(series.rows()));
      JsonText.gap(json, "values");
      json.writeEndObject();
    }
    json.writeEndObject();
    for (int note : series.present.stream().filter(at -> at >= parameters.size()).toArray()) {
      JsonText.gap(json, key(note));
    }
  }

  /** Without a position, the domain has only the time axis and no type. */
  private static Members domain(@Nullable Point at) {
    return json -> {
      json.writeStringField("type", "Domain");
      JsonText.optional(json, "domainType", at == null ? null : "PointSeries");
      json.writeObjectField("referencing", at == null ? List.of(TIME) : List.of(SPACE, TIME));
      json.writeObjectFieldStart("axes");
      if (at != null) {
        json.writeObjectField("x", Map.of("values", List.of(at.longitude())));
        json.writeObjectField("y", Map.of("values", List.of(at.latitude())));
      }
      json.writeObjectFieldStart("t");
      JsonText.gap(json, "values");
      json.writeEndObject();
      json.writeEndObject();
    };
  }

  private static void writeLocation(JsonGenerator json, Location location) throws IOException {
    json.writeStringField("mesohub:location", location.id());
    json.writeStringField("mesohub:name", location.name());
  }

  private static void array(
      String before,
      PositionSeries series,
      Function<Batch, @Nullable Cells> column,
      List<ResponsePart> pieces) {
    pieces.add(ResponsePart.of(before + "["));
    for (int i = 0; i < series.runs.size(); i++) {
      Run run = series.runs.get(i);
      boolean continues = i > 0;
      pieces.add(out -> {
        Cells cells = column.apply(run.batch());
        for (int row = run.from(); row < run.to(); row++) {
          if (continues || row > run.from()) {
            out.append(',');
          }
          value(cells, row, out);
        }
      });
    }
    pieces.add(ResponsePart.of("]"));
  }

  private static void nulls(String before, int count, List<ResponsePart> pieces) {
    pieces.add(ResponsePart.of(before + "[null"));
    for (int left = count - 1; left > 0; left -= NULLS_MAX) {
      int length = Math.min(left, NULLS_MAX);
      pieces.add(out -> out.append(",null".repeat(length)));
    }
    pieces.add(ResponsePart.of("]"));
  }

  private void features(PositionSeries series, List<ResponsePart> pieces) {
    int[] columns = series.present.stream().toArray();
    List<String> texts =
        JsonText.template(json -> {
          json.writeStringField("type", "Feature");
          json.writeObjectField("geometry", Point.geometry(series.position));
          json.writeObjectFieldStart("properties");
          writeLocation(json, series.location);
          JsonText.gap(json, "datetime");
          for (int column : columns) {
            JsonText.gap(json, key(column));
          }
          json.writeEndObject();
        });
    for (int i = 0; i < series.runs.size(); i++) {
      Run run = series.runs.get(i);
      boolean continues = i > 0;
      pieces.add(out -> {
        for (int row = run.from(); row < run.to(); row++) {
          out.append(continues || row > run.from() ? ",\n" + texts.getFirst() : texts.getFirst());
          value(run.batch().times(), row, out);
          for (int at = 0; at < columns.length; at++) {
            out.append(texts.get(at + 1));
            value(run.batch().cells().get(columns[at]), row, out);
          }
          out.append(texts.getLast());
        }
      });
    }
  }

  private static void value(@Nullable Cells cells, int row, ByteBuilder out) {
    if (cells == null) {
      out.append("null");
    } else {
      CellText.json(cells, row, out);
    }
  }
}
