package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;

/** Minutes from each observation to the commit of its first version. */
record Latency(TimeRange range, @Nullable StatisticFields statistics) implements Product.OfRows {
  private static final Sensor MINUTES =
      new Sensor("latency", 1, false, Column.decimal("latency", 0, "min"));

  static Latency parse(Params params, long nowMicros) {
    Products.refuseGiven(
        params,
        "latency is that of all rows, whatever their values; remove the parameter",
        "vars",
        "hfmetars",
        "qc",
        "qc_checks",
        "qc_remove_data");
    return new Latency(
        MesonetRequest.series(params, nowMicros),
        params.has("stats") ? StatisticFields.parse(params, "stats") : null);
  }

  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.ARRIVAL;
  }

  @Override
  public boolean shows(Sensor sensor) {
    return false;
  }

  @Override
  public Map<String, String> units(MesonetUnits units) {
    return Map.of("latency", "minutes");
  }

  @Override
  public @Nullable String members(MesonetRequest request, Site site, StationColumns series) {
    if (series.rows == 0) {
      return null;
    }
    StationColumns minutes = minutes(series.inputs());
    return JsonText.members(json -> {
      json.writeObjectFieldStart("LATENCY");
      write(json, request.times(), site, minutes);
      json.writeEndObject();
      if (statistics != null) {
        json.writeObjectFieldStart("STATISTICS");
        writeSummary(json, statistics, request.times(), site, minutes);
        json.writeEndObject();
      }
    });
  }

  private static void write(JsonGenerator json, TimeText times, Site site, StationColumns minutes)
      throws IOException {
    json.writeArrayFieldStart("date_time");
    for (long time : minutes.time) {
      json.writeString(times.text(time, site));
    }
    json.writeEndArray();
    json.writeArrayFieldStart("values");
    for (int row = 0; row < minutes.rows; row++) {
      if (minutes.states[0][row] < 0) {
        json.writeNull();
      } else {
        json.writeNumber(minutes.unscaled[0][row]);
      }
    }
    json.writeEndArray();
  }

  /** Latencies are no stored variable, so no question for statistics has them. */
  private static void writeSummary(
      JsonGenerator json, StatisticFields fields, TimeText times, Site site, StationColumns minutes)
      throws IOException {
    long[] delays = minutes.unscaled[0];
    List<Integer> rows =
        IntStream.range(0, minutes.rows)
            .filter(row -> minutes.states[0][row] >= 0)
            .boxed()
            .toList();
    if (rows.isEmpty()) {
      return;
    }
    Comparator<Integer> byDelay = Comparator.comparingLong(row -> delays[row]);
    double[] sorted = rows.stream().mapToDouble(row -> (double) delays[row]).sorted().toArray();
    int count = sorted.length;
    double mean = Arrays.stream(sorted).sum() / count;
    double variance = Arrays.stream(sorted).map(one -> (one - mean) * (one - mean)).sum() / count;
    fields.write(
        json,
        times,
        site,
        name ->
            switch (name) {
              case "min" -> sorted[0];
              case "max" -> sorted[count - 1];
              case "mean" -> Figures.rounded(mean);
              case "median" -> (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
              case "std" -> Figures.rounded(Math.sqrt(variance));
              case "min_time" -> (double) minutes.time[Collections.min(rows, byDelay)];
              case "max_time" -> (double) minutes.time[Collections.max(rows, byDelay)];
              case "first_time" -> (double) minutes.time[rows.get(0)];
              case "last_time" -> (double) minutes.time[rows.get(count - 1)];
              default -> count;
            });
  }

  private static StationColumns minutes(StationColumns versions) {
    long[] times =
        IntStream.range(0, versions.rows)
            .filter(i -> i == 0 || versions.time[i] != versions.time[i - 1])
            .mapToLong(i -> versions.time[i])
            .toArray();
    StationColumns minutes = StationColumns.at(times, List.of(MINUTES));
    int row = 0;
    for (int version = 0; version < versions.rows; version++) {
      row += versions.time[version] == times[row] ? 0 : 1;
      long delay = Math.floorDiv(versions.unscaled[0][version] - times[row], Times.MINUTE);
      if (versions.states[0][version] >= 0
          && (minutes.states[0][row] < 0 || delay < minutes.unscaled[0][row])) {
        minutes.states[0][row] = 0;
        minutes.unscaled[0][row] = delay;
      }
    }
    return minutes;
  }

  @Override
  public String emptyMembers() {
    return "\"LATENCY\":{\"date_time\":[],\"values\":[]}";
  }
}
