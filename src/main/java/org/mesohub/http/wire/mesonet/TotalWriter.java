package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.BasisWords;

/** Writes the precipitation totals of one station, as members of an object. */
final class TotalWriter {
  private final TimeText times;
  private final Site site;

  /** The {@code report_type} of each basis. */
  private final Map<String, String> types = new HashMap<>();

  TotalWriter(TimeText times, Site site) {
    this.times = times;
    this.site = site;
  }

  /** The kind of report that contributes most to a total. */
  static String kind(Figures total) {
    return total.row().basis().split(" ", 2)[0];
  }

  void write(JsonGenerator json, PrecipitationWindow window, Figures total) throws IOException {
    write(json, window, total, "");
  }

  /** The older shape, in which one object has all totals under other names. */
  void writeNumbered(JsonGenerator json, PrecipitationWindow window, List<Figures> totals)
      throws IOException {
    for (int i = 0; i < totals.size(); i++) {
      write(json, window, totals.get(i), "_" + (i + 1));
    }
  }

  private void write(JsonGenerator json, PrecipitationWindow window, Figures total, String suffix)
      throws IOException {
    boolean old = !suffix.isEmpty();
    JsonValues.number(json, old ? "total_precip_value" + suffix : "total", total.get("sum"));
    json.writeStringField(
        old ? "ob_start_time" + suffix : "first_report",
        JsonValues.time(times, site, total.get("first_time")));
    json.writeStringField(
        old ? "ob_end_time" + suffix : "last_report",
        JsonValues.time(times, site, total.get("last_time")));
    json.writeStringField(
        "report_type" + suffix, types.computeIfAbsent(total.row().basis(), any -> type(total)));
    json.writeNumberField("count" + suffix, (long) total.get("count"));
    TimeRange interval = window.interval(window.number(total.row().range().fromMicros()));
    JsonValues.number(json, "coverage" + suffix, total.coverageOf(interval));
    if (!Double.isNaN(total.get("doubt"))) {
      JsonValues.number(json, "doubt" + suffix, total.get("doubt"));
    }
    for (String word : BasisWords.OF_CHANGES) {
      if (total.is(word)) {
        json.writeBooleanField(word + suffix, true);
      }
    }
  }

  static void writeUnknown(JsonGenerator json) throws IOException {
    for (String name : List.of("total", "first_report", "last_report", "report_type")) {
      json.writeNullField(name);
    }
    json.writeNumberField("count", 0);
    JsonValues.number(json, "coverage", 0);
  }

  private String type(Figures total) {
    return StationFigures.column(kind(total), site).map(TotalWriter::type).orElse(kind(total));
  }

  private static String type(Column kind) {
    return switch (kind.variable()) {
      case PlainNames.SINCE_0000_UTC -> "precip_accum_since_00utc";
      case PlainNames.SINCE_LOCAL_MIDNIGHT -> "precip_accum_since_local_midnight";
      default -> Sensor.name(kind);
    };
  }
}
