package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.edr.PositionSeries.Batch;
import org.mesohub.http.wire.edr.PositionSeries.Run;
import org.mesohub.http.wire.table.CellText;
import org.mesohub.http.wire.table.Cells;

/**
 * Writes series as a CoverageJSON collection with one coverage each, or as GeoJSON with one feature
 * for each row. Not thread-safe.
 */
final class SeriesWriter {
  private static final Json SPACE =
      Json.of("coordinates", List.of("x", "y"))
          .and("system", Json.of("type", "GeographicCRS").and("id", EdrRequest.CRS));
  private static final Json TIME =
      Json.of("coordinates", List.of("t"))
          .and("system", Json.of("type", "TemporalRS").and("calendar", "Gregorian"));

  private final boolean isGeoJson;
  private final List<Parameter> parameters;

  /** By column, its quoted name and a colon. */
  private final List<String> keys = new ArrayList<>();

  private final BitSet used = new BitSet();

  SeriesWriter(EdrPlan plan) {
    isGeoJson = plan.request.isGeoJson;
    parameters = plan.parameters;
    parameters.forEach(one -> keys.add(JsonText.quote(one.name()) + ":"));
    SeriesGroup.NOTES.forEach(note -> keys.add("\"mesohub:" + note.variable() + "\":"));
  }

  /** The text of the next series; that of the first begins the document. */
  List<ResponsePart> pieces(PositionSeries series) {
    String head =
        isGeoJson
            ? Json.of("type", "FeatureCollection").opening("features")
            : Json.of("type", "CoverageCollection").opening("coverages");
    var pieces = new ArrayList<>(List.of(ResponsePart.of(used.isEmpty() ? head + "[\n" : ",\n")));
    used.or(series.present);
    if (isGeoJson) {
      features(series, pieces);
    } else {
      coverage(series, pieces);
    }
    return pieces;
  }

  /** Ends the document with the parameters that it has values of, and with further members. */
  String tail(Map<String, String> members) {
    var described = new Json();
    var listed = new ArrayList<Json>();
    for (int column : parametersIn(used)) {
      Parameter one = parameters.get(column);
      described.and(one.name(), one.inCoverage());
      listed.add(one.inCoverage().and("id", one.name()));
    }
    Json rest = Json.of("parameters", isGeoJson ? listed : described);
    members.forEach(rest::and);
    return "],\n" + rest.toString().substring(1) + "\n";
  }

  private int[] parametersIn(BitSet columns) {
    return columns.stream().filter(column -> column < parameters.size()).toArray();
  }

  /** Without a position, the domain has only the time axis and no type. */
  private void coverage(PositionSeries series, List<ResponsePart> pieces) {
    Point at = series.position;
    Json domain =
        Json.of("type", "Domain")
            .and("domainType", at == null ? null : "PointSeries")
            .and("referencing", at == null ? List.of(TIME) : List.of(SPACE, TIME));
    Json coverage =
        Json.of("type", "Coverage")
            .and("mesohub:location", series.location.id())
            .and("mesohub:name", series.location.name());
    String point =
        at == null
            ? ""
            : "\"x\":{\"values\":["
                + at.longitude()
                + "]},\"y\":{\"values\":["
                + at.latitude()
                + "]},";
    String axes = coverage.opening("domain") + domain.opening("axes") + "{" + point;
    array(axes + "\"t\":{\"values\":", series, Batch::times, pieces);
    String before = "}}},\"ranges\":{";
    for (int column : parametersIn(series.present)) {
      Json range =
          Json.of("type", "NdArray")
              .and("dataType", parameters.get(column).isText() ? "string" : "float")
              .and("axisNames", List.of("t"))
              .and("shape", List.of(series.rows()));
      String opening = before + keys.get(column) + range.opening("values");
      array(opening, series, batch -> batch.cells().get(column), pieces);
      before = "},";
    }
    pieces.add(ResponsePart.of("}}"));
    series.present.stream()
        .filter(column -> column >= parameters.size())
        .forEach(
            note -> array("," + keys.get(note), series, batch -> batch.cells().get(note), pieces));
    pieces.add(ResponsePart.of("}"));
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

  private void features(PositionSeries series, List<ResponsePart> pieces) {
    Json station =
        Json.of("mesohub:location", series.location.id())
            .and("mesohub:name", series.location.name());
    String opening =
        "{\"type\":\"Feature\",\"geometry\":%s,\"properties\":%s"
            .formatted(Point.geometry(series.position), station.opening("datetime"));
    int[] columns = series.present.stream().toArray();
    for (int i = 0; i < series.runs.size(); i++) {
      Run run = series.runs.get(i);
      boolean continues = i > 0;
      pieces.add(out -> {
        for (int row = run.from(); row < run.to(); row++) {
          out.append(continues || row > run.from() ? ",\n" + opening : opening);
          value(run.batch().times(), row, out);
          for (int column : columns) {
            out.append(',');
            out.append(keys.get(column));
            value(run.batch().cells().get(column), row, out);
          }
          out.append("}}");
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
