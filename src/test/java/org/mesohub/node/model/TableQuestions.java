package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.model.oracle.Variable.ELEVATION;
import static org.mesohub.node.model.oracle.Variable.HUMIDITY;
import static org.mesohub.node.model.oracle.Variable.LATITUDE;
import static org.mesohub.node.model.oracle.Variable.LONGITUDE;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.mesohub.node.InterfaceReads;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.TextReads;
import org.mesohub.node.model.oracle.Place;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.Variable;

/** Rows through ERDDAP, EDR, the 2018 contract and the pages. */
final class TableQuestions {
  /** Not asked for, because a table has their columns only while some row has a value. */
  private static final List<Variable> EXTREMES = List.of(Variable.HIGH, Variable.LOW);

  private static final List<String> MEASURED =
      Variable.MEASURED.stream().filter(one -> !EXTREMES.contains(one)).map(one -> one.id).toList();

  private TableQuestions() {}

  static void erddap(Inquiry inquiry) {
    for (Row row : inquiry.rows()) {
      var cells = new HashMap<>(row.good());
      EXTREMES.forEach(cells::remove);
      cells.putAll(row.place() == null ? Map.of() : row.place().cells());
      inquiry.expected().putAll(row.name(), cells);
    }
    String url =
        "/erddap/tabledap/observations.csvp?network,station,time,latitude,longitude,altitude,"
            + String.join(",", MEASURED)
            + inquiry.filter().constraints();
    for (Map<String, String> line : inquiry.client().table(url)) {
      String name = Ids.of(line) + " " + line.get("time");
      inquiry.actual().putColumns(name, line, MEASURED);
      inquiry.actual().putColumns(name, line, List.of(LATITUDE.id, LONGITUDE.id));
      inquiry.actual().put(name + " " + ELEVATION.id, line.get("altitude"));
    }
  }

  /** Asks for the box as an area, and otherwise for each location. */
  static void edr(Inquiry inquiry) {
    Filter filter = inquiry.filter();
    for (Station station : inquiry.stations()) {
      for (Row row : filter.rows(station, station::placeOrSite)) {
        Place place = station.placeOrSite(row);
        var cells = new HashMap<>(row.good());
        EXTREMES.forEach(cells::remove);
        cells.putAll(place == null ? Map.of() : place.cells());
        cells.remove(ELEVATION);
        inquiry.expected().putAll(row.name(), cells);
        // EDR omits a position whose rows have no value at all.
        if (!row.hasGoodMeasurement()) {
          cells.keySet().forEach(one -> inquiry.expected().allowAbsence(row.name() + " " + one.id));
        }
      }
    }
    String collection =
        "/edr/collections/insitu-observations"
            + (filter.id() == null && filter.network() != null ? "-" + filter.network() : "")
            + "/";
    String options = "?f=GeoJSON&datetime=" + filter.from() + "/" + filter.last();
    if (filter.north()) {
      readFeatures(
          inquiry, collection + "area" + options + "&coords=POLYGON((0+47,40+47,40+60,0+60,0+47))");
    } else if (filter.id() != null) {
      readFeatures(inquiry, collection + "locations/" + filter.id().replace('/', ':') + options);
    } else {
      for (JsonObject location :
          inquiry.client().objects(collection + "locations" + options, "features")) {
        readFeatures(inquiry, collection + "locations/" + location.getString("id") + options);
      }
    }
  }

  private static void readFeatures(Inquiry inquiry, String url) {
    for (JsonObject feature : inquiry.client().objects(url, "features")) {
      JsonObject cells = feature.getJsonObject("properties");
      String name =
          cells.getString("mesohub:location").replace(':', '/') + " " + cells.getString("datetime");
      inquiry.actual().putColumns(name, cells.getMap(), MEASURED);
      if (feature.getValue("geometry") instanceof JsonObject geometry) {
        JsonArray point = geometry.getJsonArray("coordinates");
        inquiry
            .actual()
            .putAll(name, Map.of(LONGITUDE, point.getDouble(0), LATITUDE, point.getDouble(1)));
      }
    }
  }

  /** The reads of the federation simulation. */
  static void humidities(Inquiry inquiry) throws Exception {

    var reads =
        new TextReads(
            inquiry.client().node(),
            inquiry.filter().selection(),
            humidities(inquiry, Row::values),
            humidities(inquiry, Row::good));
    for (InterfaceReads.Read read : reads.all()) {
      if (!read.incomplete().isEmpty()) {
        assertThat(
                inquiry.view().mayBeIncomplete(inquiry.filter().network())
                    || inquiry.isUnshared(read.incomplete()))
            .as(read.incomplete())
            .isTrue();
        continue;
      }
      String name = inquiry.filter().network() + "/* " + read.name();
      inquiry.expected().put(name, String.join(", ", read.expected()));
      inquiry.actual().put(name, String.join(", ", read.actual()));
    }
  }

  private static List<OracleWorld.Row> humidities(
      Inquiry inquiry, Function<Row, Map<Variable, Double>> cells) {
    return inquiry.rows().stream()
        .filter(row -> cells.apply(row).containsKey(HUMIDITY))
        .map(row ->
            new OracleWorld.Row(
                new OracleWorld.Key(
                    Ids.network(row.station()), Ids.bare(row.station()), Span.micros(row.slot())),
                Map.of(HUMIDITY.label, cells.apply(row).get(HUMIDITY).toString())))
        .toList();
  }
}
