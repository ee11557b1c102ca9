package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;

/**
 * {@code minmax} of the latest service: the extremes of today and the days before.
 *
 * @param nowMicros rounded down to a quarter of an hour, which changes no zone's date
 * @param dayZone {@code utc} or {@code local}, as is {@code timeZone}
 */
record MinMax(int days, long nowMicros, String dayZone, String timeZone) implements Aggregate {
  private static final int DAYS_MAX = 7;

  /** Null if it is not requested. */
  static @Nullable MinMax parse(Params params, Output output, long nowMicros) {
    if (!params.has("minmax") || params.get("minmax").equals("0")) {
      Products.refuseGiven(
          params, "needs minmax, a number of days", "minmaxtype", "minmaxtimezone");
      return null;
    }
    Products.refuse(output != Output.JSON, "minmax: needs output=json");
    String dayZone = params.choice("minmaxtype", "utc", "local");
    return new MinMax(
        Products.count("minmax", params.get("minmax"), DAYS_MAX),
        nowMicros - Math.floorMod(nowMicros, 15 * Times.MINUTE),
        dayZone,
        params.has("minmaxtimezone") ? params.choice("minmaxtimezone", "utc", "local") : dayZone);
  }

  @Override
  public Stream<Span> spans(Site site, TimeRange times) {
    boolean local = dayZone.equals("local");
    LocalDate end =
        Times.at(nowMicros, local ? Times.zone(site, site) : Times.UTC).toLocalDate().plusDays(1);
    return Span.calendar(end.minusDays(days), end, "day", local).within(times);
  }

  @Override
  public List<String> statistics() {
    return List.of("min", "max", "min_time", "max_time", "count", "first_time", "last_time");
  }

  @Override
  public long periods() {
    return days;
  }

  /** The summary is that of the latest values. */
  @Override
  public boolean isCounted(int window) {
    return false;
  }

  private void write(JsonGenerator json, TimeText times, Site site, List<Figures> periods)
      throws IOException {
    json.writeArrayFieldStart("dates");
    for (Figures day : periods) {
      json.writeString(day.row().period());
    }
    json.writeEndArray();
    json.writeStringField("datetime_timezone", timeZone);
    for (String name : List.of("min", "max")) {
      json.writeArrayFieldStart("value_" + name + "_" + dayZone);
      for (Figures day : periods) {
        JsonValues.number(json, day.get(name));
      }
      json.writeEndArray();
      json.writeArrayFieldStart("datetime_" + name + "_" + dayZone);
      for (Figures day : periods) {
        json.writeString(JsonValues.time(times, site, day.get(name + "_time")));
      }
      json.writeEndArray();
    }
  }

  /** The station's member. Sensors keep the numbers that they have among the latest values. */
  String member(
      MesonetRequest request, Site site, Map<Sensor, List<Figures>> extremes, List<Sensor> latest) {
    var times = TimeText.of(request.times().pattern(), timeZone.equals("local"));
    var taken = new HashSet<String>();
    latest.forEach(sensor -> taken.add(sensor.value()));
    return JsonText.member(
        "MINMAX",
        json -> {
          for (Map.Entry<Sensor, List<Figures>> sensor : extremes.entrySet()) {
            if (!sensor.getValue().get(0).isDirection()) {
              json.writeObjectFieldStart(named(sensor.getKey(), latest, taken).value());
              write(json, times, site, sensor.getValue());
              json.writeEndObject();
            }
          }
        });
  }

  private static Sensor named(Sensor sensor, List<Sensor> latest, Set<String> taken) {
    return latest.stream()
        .filter(one -> one.derived() == sensor.derived() && one.isOf(sensor.column()))
        .findFirst()
        .orElseGet(() -> unused(sensor, taken));
  }

  private static Sensor unused(Sensor sensor, Set<String> taken) {
    int number = 1;
    while (!taken.add(sensor.numbered(number).value())) {
      number++;
    }
    return sensor.numbered(number);
  }
}
