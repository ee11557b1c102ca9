package org.mesohub.node.model;

import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import org.mesohub.node.model.oracle.Description;
import org.mesohub.node.model.oracle.Formulas;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;

/** The Mesonet API, {@code /v2}. */
final class SynopticQuestions {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyyMMddHHmm").withZone(ZoneOffset.UTC);

  private static final List<String> METADATA =
      List.of("NAME", "STATUS", "LATITUDE", "LONGITUDE", "ELEVATION");

  private SynopticQuestions() {}

  static void series(Inquiry inquiry) {
    for (Station station : inquiry.stations()) {
      for (Row row : inquiry.filter().rows(station, one -> station.site(one.slot()))) {
        inquiry.expected().put(row.name() + " air_temp_set_1", row.good().get(TEMPERATURE));
        inquiry.expected().put(row.name() + " wind_speed_set_1", row.good().get(SPEED));
        inquiry
            .expected()
            .put(
                row.name() + " sea_level_pressure_set_1d",
                Formulas.seaLevelPressure(station, row),
                1);
      }
    }
    for (JsonObject station :
        stations(
            inquiry, "timeseries?vars=air_temp,wind_speed,sea_level_pressure" + period(inquiry))) {
      JsonObject series = station.getJsonObject("OBSERVATIONS");
      JsonArray times = series.getJsonArray("date_time");
      series.remove("date_time");
      for (String sensor : series.fieldNames()) {
        for (int row = 0; row < times.size(); row++) {
          inquiry
              .actual()
              .put(
                  id(station) + " " + times.getString(row) + " " + sensor,
                  series.getJsonArray(sensor).getValue(row));
        }
      }
    }
  }

  static void metadata(Inquiry inquiry) {
    for (Station station : inquiry.stations()) {
      Description listed = station.listed();
      inquiry
          .expected()
          .put(
              station.id() + " NAME",
              Objects.requireNonNullElse(listed.name(), Ids.bare(station.id())));
      inquiry.expected().put(station.id() + " STATUS", listed.retired() ? "INACTIVE" : "ACTIVE");
      if (listed.place() != null) {
        inquiry.expected().put(station.id() + " LATITUDE", listed.place().latitude());
        inquiry.expected().put(station.id() + " LONGITUDE", listed.place().longitude());
        inquiry
            .expected()
            .put(station.id() + " ELEVATION", listed.place().elevation() / 0.3048, 0.1);
      }
    }
    for (JsonObject station : stations(inquiry, "metadata?output=json")) {
      inquiry.actual().putColumns(id(station), station.getMap(), METADATA);
    }
  }

  static void rain(Inquiry inquiry) {
    inquiry
        .stations()
        .forEach(station ->
            StatisticsQuestions.expectRain(inquiry.expected(), station.id(), station, Span.ALWAYS));
    for (JsonObject station : stations(inquiry, "precip?pmode=totals" + period(inquiry))) {
      Client.objects(station.getJsonObject("OBSERVATIONS"), "precipitation")
          .forEach(total -> inquiry.actual().put(id(station), total.getValue("total")));
    }
  }

  private static String period(Inquiry inquiry) {
    return "&start="
        + MINUTE.format(inquiry.filter().from())
        + "&end="
        + MINUTE.format(inquiry.filter().last());
  }

  private static List<JsonObject> stations(Inquiry inquiry, String request) {
    Filter filter = inquiry.filter();
    String networks =
        Objects.requireNonNullElse(filter.network(), String.join(",", inquiry.view().networks()));
    String url =
        "/v2/stations/"
            + request
            + (filter.id() == null ? "&network=" + networks : "&stid=" + filter.id())
            + (filter.north() ? "&bbox=" + Filter.BOX : "");
    return inquiry.client().objects(url, "STATION");
  }

  private static String id(JsonObject station) {
    String name = Objects.toString(station.getString("MNET_SHORTNAME"));
    return (name.contains("@") ? name : station.getString("MNET_ID"))
        + "/"
        + Ids.bare(station.getString("STID"));
  }
}
