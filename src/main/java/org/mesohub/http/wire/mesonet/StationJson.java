package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.DecimalText;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.StationTimeline;

/**
 * Writes stations as objects of {@code STATION}. Jackson writes what describes a station, and its
 * observations are appended as bytes.
 */
final class StationJson {
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

  /** With its comma and an added ".0". */
  private static final int NUMBER_BYTES_MAX = DecimalText.BYTES_MAX + 3;

  /** Numbers for which room is reserved at once. */
  private static final int NUMBERS_STEP = 256;

  private final MesonetRequest request;
  private final Map<Sensor, String> keys = new HashMap<>();
  private final Map<Sensor, byte[]> names = new HashMap<>();

  /** By variables, which many stations have in common. */
  private final Map<List<String>, String> sensors = new HashMap<>();

  private final StationIds ids;
  private final StationAttributes attributes;

  StationJson(MesonetRequest request, List<Found> selected) {
    this.ids = new StationIds(request, selected);
    this.attributes = new StationAttributes(request);
    this.request = request;
  }

  /** Positions of the sensors that have values. */
  static List<Integer> present(StationColumns series) {
    var present = new ArrayList<Integer>();
    for (int i = 0; i < series.sensors.size(); i++) {
      if (series.has(i)) {
        present.add(i);
      }
    }
    return present;
  }

  /** Positions of the sensors to write. */
  List<Integer> shown(StationColumns series) {
    if (!request.options().emptyVariables()) {
      return reported(series).toList();
    }
    // A derived sensor and the empty one of its variable must be adjacent.
    List<String> order = series.sensors.stream().map(Sensor::name).toList();
    return IntStream.range(0, order.size())
        .boxed()
        .sorted(Comparator.comparingInt(i -> order.indexOf(order.get(i))))
        .toList();
  }

  /** What comes before the first station. */
  String head() {
    return isFeature() ? "{\"type\":\"FeatureCollection\",\"features\":[" : "{\"STATION\":[";
  }

  /** Whether a station can be told: features need a place. */
  boolean tells(Site site) {
    return !isFeature() || site.hasPosition();
  }

  private static Stream<Integer> reported(StationColumns series) {
    return IntStream.range(0, series.sensors.size())
        .filter(i -> series.has(i) || series.hasUnadjustable(i))
        .boxed();
  }

  private boolean isFeature() {
    return request.output() == Output.GEOJSON;
  }

  /** The same with further members, which in a summary replace the observations. */
  void station(
      Found found, @Nullable StationColumns series, @Nullable String members, ByteBuilder out) {
    Site site = found.site();
    if (isFeature()) {
      feature(found, series, out);
      return;
    }
    out.append('{' + JsonText.members(json -> describe(json, found, series)));
    if (!(request.product() instanceof Product.Summary) && request.kind() != Kind.METADATA) {
      observations(series, site, out);
      boolean flagged = series != null && request.checks().told() && isFlagged(series);
      if (series != null && flagged && request.kind() == Kind.TIMESERIES) {
        quality(series, out);
      }
      out.append(",\"QC_FLAGGED\":" + flagged);
    }
    if (members != null) {
      out.append(',');
      out.append(members);
    }
    out.append('}');
  }

  private void describe(JsonGenerator json, Found found, @Nullable StationColumns series)
      throws IOException {
    Site site = found.site();
    attributes.write(json, found, ids.assign(site));
    if (request.kind() == Kind.METADATA && request.showSensors()) {
      variables(json, "SENSOR_VARIABLES", site);
    }
    boolean isSummary = request.product() instanceof Product.Summary;
    if (isSummary || request.kind() != Kind.METADATA) {
      json.writeObjectFieldStart("SENSOR_VARIABLES");
      if (series != null) {
        sensors(json, series, isSummary ? summarized(series) : shown(series), site);
      }
      json.writeEndObject();
    }
  }

  /**
   * A feature as WindNinja reads it: flat properties in small letters, of each variable the first
   * sensor that has values, a list for each where a time series is asked for.
   */
  private void feature(Found found, @Nullable StationColumns series, ByteBuilder out) {
    Site site = found.site();
    out.append("{\"type\":\"Feature\",\"geometry\":{\"type\":\"Point\",\"coordinates\":[");
    out.append(Double.parseDouble(site.longitude()) + "," + Double.parseDouble(site.latitude()));
    out.append("]},\"properties\":{");
    out.append(
        JsonText.members(json -> {
          attributes.write(json, found, ids.assign(site));
          if (request.showSensors()) {
            variables(json, "sensor_variables", site);
          }
        }));
    if (series != null) {
      var told = new HashSet<String>();
      List<Integer> first =
          Stream.concat(present(series).stream(), shown(series).stream())
              .filter(i -> told.add(series.sensors.get(i).name()))
              .toList();
      properties(series, first, site, out);
    }
    out.append("}}");
  }

  private void properties(
      StationColumns series, List<Integer> sensors, Site site, ByteBuilder out) {
    boolean list = request.kind() == Kind.TIMESERIES;
    if (list) {
      out.append(",\"date_times\":");
      list(series.rows, row -> time(series, row, site, out), out);
    }
    for (int i : sensors) {
      String name = series.sensors.get(i).name();
      if (series.hasUnadjustable(i)) {
        out.append("," + JsonText.quote(name + "_unadjustable") + ":true");
      }
      out.append("," + JsonText.quote(name) + ":");
      if (list) {
        values(series, i, out);
      } else {
        int row = series.nearest(i, request.attimeMicros());
        value(series, i, row, out);
        out.append("," + JsonText.quote(name + "_date_time") + ":");
        time(series, row, site, out);
      }
    }
  }

  private static void list(int rows, IntConsumer each, ByteBuilder out) {
    out.append('[');
    for (int row = 0; row < rows; row++) {
      if (row > 0) {
        out.append(',');
      }
      each.accept(row);
    }
    out.append(']');
  }

  /**
   * {@code {"air_temp":{"air_temp_1":{}}}}, as lists of stations name sensors. How many there are
   * of a variable is known of observations only.
   */
  private void variables(JsonGenerator json, String member, Site site) throws IOException {
    json.writeFieldName(member);
    json.writeRawValue(sensors.computeIfAbsent(site.variables(), StationJson::variables));
  }

  private static String variables(List<String> ids) {
    var sensors = new LinkedHashMap<String, Object>();
    for (String id : ids) {
      String name = Sensor.name(Column.decimal(id, 0, ""));
      sensors.put(name, Map.of(name + "_1", Map.of()));
    }
    return JsonText.of(sensors);
  }

  private List<Integer> summarized(StationColumns series) {
    return reported(series).filter(i -> request.product().shows(series.sensors.get(i))).toList();
  }

  private void observations(@Nullable StationColumns series, Site site, ByteBuilder out) {
    List<Integer> present = series == null ? List.of() : shown(series);
    out.append(",\"OBSERVATIONS\":{");
    if (series != null && !present.isEmpty()) {
      if (request.kind() == Kind.TIMESERIES) {
        series(series, present, site, out);
      } else {
        values(series, present, site, out);
      }
    }
    out.append('}');
  }

  /** Adjacent sensors of one variable share an object. */
  private void sensors(JsonGenerator json, StationColumns series, List<Integer> shown, Site site)
      throws IOException {
    if (request.kind() == Kind.TIMESERIES && !shown.isEmpty()) {
      json.writeObjectField("date_time", Map.of("date_time", Map.of()));
    }
    for (int at = 0; at < shown.size(); ) {
      String variable = series.sensors.get(shown.get(at)).name();
      json.writeObjectFieldStart(variable);
      while (at < shown.size() && series.sensors.get(shown.get(at)).name().equals(variable)) {
        sensor(json, series, shown.get(at++), site);
      }
      json.writeEndObject();
    }
  }

  private void sensor(JsonGenerator json, StationColumns series, int at, Site site)
      throws IOException {
    Sensor sensor = series.sensors.get(at);
    json.writeObjectFieldStart(key(sensor));
    json.writeStringField("position", position(sensor, series, site));
    if (series.isAdjusted(at, TimeRange.ALL)) {
      json.writeBooleanField("adjusted", true);
    }
    if (series.hasEstimates(at)) {
      json.writeBooleanField("estimated", true);
    }
    if (series.hasUnadjustable(at)) {
      json.writeBooleanField("unadjustable", true);
    }
    if (!sensor.derivedFrom().isEmpty()) {
      json.writeObjectField("derived_from", sensor.derivedFrom().stream().map(this::key).toList());
    }
    json.writeEndObject();
  }

  /** The level of a column, else the recorded height of its variable's only sensor. */
  private static String position(Sensor sensor, StationColumns series, Site site) {
    Column column = sensor.column();
    if (!column.level().isEmpty()
        || sensor.derived()
        || site.timeline().equals(StationTimeline.NONE)) {
      return column.level();
    }
    long sensors =
        present(series).stream()
            .filter(i -> series.sensors.get(i).column().variable().equals(column.variable()))
            .count();
    return sensors > 1 ? "" : site.timeline().sensorHeight(column.variable());
  }

  private void series(StationColumns series, List<Integer> present, Site site, ByteBuilder out) {
    out.append("\"date_time\":");
    list(series.rows, row -> time(series, row, site, out), out);
    for (int i : present) {
      out.append(',');
      out.append(name(series.sensors.get(i)));
      out.append(':');
      values(series, i, out);
    }
  }

  /** All values of a sensor, as an array. */
  private void values(StationColumns series, int sensor, ByteBuilder out) {
    if (series.texts[sensor] != null || request.checks().failed() == Checks.Failed.FALSE) {
      list(series.rows, row -> value(series, sensor, row, out), out);
      return;
    }
    out.append('[');
    for (int from = 0; from < series.rows; from += NUMBERS_STEP) {
      int to = Math.min(series.rows, from + NUMBERS_STEP);
      numbers(series.states[sensor], series.unscaled[sensor], from, to, out);
    }
    out.append(']');
  }

  private static void numbers(byte[] states, long[] unscaled, int from, int to, ByteBuilder out) {
    byte[] bytes = out.reserve((to - from) * NUMBER_BYTES_MAX);
    int at = out.size();
    for (int row = from; row < to; row++) {
      if (row > 0) {
        bytes[at++] = ',';
      }
      if (states[row] < 0) {
        System.arraycopy(NULL, 0, bytes, at, NULL.length);
        at += NULL.length;
      } else {
        at = DecimalText.writeTrimmed(bytes, at, unscaled[row], states[row], 1);
      }
    }
    out.advance(at);
  }

  private static boolean isFlagged(StationColumns series) {
    for (int sensor = 0; sensor < series.sensors.size(); sensor++) {
      if (series.isFlagged(sensor)) {
        return true;
      }
    }
    return false;
  }

  /** {@code "QC":{"air_temp_set_1":[null,[1]]}}: the numbers of what each value failed. */
  private void quality(StationColumns series, ByteBuilder out) {
    out.append(",\"QC\":{");
    String separator = "";
    for (int sensor = 0; sensor < series.sensors.size(); sensor++) {
      if (!series.isFlagged(sensor)) {
        continue;
      }
      out.append(separator);
      separator = ",";
      out.append(name(series.sensors.get(sensor)));
      out.append(':');
      int own = sensor;
      list(series.rows, row -> flags(series.failures(own, row), out), out);
    }
    out.append('}');
  }

  private static void flags(int failures, ByteBuilder out) {
    if (failures == 0) {
      out.append(NULL);
      return;
    }
    out.append(
        Stream.of(Checks.Check.values())
            .filter(check -> (failures & check.bit) != 0)
            .map(check -> check.id)
            .collect(Collectors.joining(",", "[", "]")));
  }

  private void values(StationColumns series, List<Integer> present, Site site, ByteBuilder out) {
    boolean first = true;
    for (int i : present) {
      int row = series.nearest(i, request.attimeMicros());
      if (!first) {
        out.append(',');
      }
      first = false;
      out.append(name(series.sensors.get(i)));
      out.append(":{\"value\":");
      value(series, i, row, out);
      out.append(",\"date_time\":");
      time(series, row, site, out);
      if (request.checks().told()) {
        status(row < 0 ? 0 : series.failures(i, row), out);
      }
      out.append('}');
    }
  }

  /** Also of a value that passed: SynopticPy leaves out those without a status beside others. */
  private static void status(int failures, ByteBuilder out) {
    out.append(",\"qc\":{\"status\":");
    if (failures == 0) {
      out.append("\"passed\"}");
    } else {
      out.append(Checks.Check.fails(failures) ? "\"failed\"" : "\"passed\"");
      out.append(",\"qc_flags\":");
      flags(failures, out);
      out.append('}');
    }
  }

  private void value(StationColumns series, int sensor, int row, ByteBuilder out) {
    if (row < 0 || series.states[sensor][row] < 0) {
      out.append(NULL);
      return;
    }
    if (request.isMarked(series, sensor, row)) {
      out.append("false");
      return;
    }
    @Nullable String[] texts = series.texts[sensor];
    String text = texts == null ? null : texts[row];
    if (text == null) {
      DecimalText.appendTrimmed(out, series.unscaled[sensor][row], series.states[sensor][row], 1);
    } else {
      out.append(JsonText.quote(text));
    }
  }

  /** The name of a series, or of a single value. */
  private String key(Sensor sensor) {
    return keys.computeIfAbsent(
        sensor, one -> request.kind() == Kind.TIMESERIES ? one.series() : one.value());
  }

  private byte[] name(Sensor sensor) {
    return names.computeIfAbsent(
        sensor, one -> JsonText.quote(key(one)).getBytes(StandardCharsets.UTF_8));
  }

  private void time(StationColumns series, int row, Site site, ByteBuilder out) {
    if (row < 0) {
      out.append(NULL);
    } else {
      request.times().append(out, series.time[row], site);
    }
  }
}
