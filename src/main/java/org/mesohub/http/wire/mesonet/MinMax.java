package org.mesohub.http.wire.mesonet;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Compass;
import org.mesohub.observation.TimeRange;

/**
 * {@code minmax} of the latest service: the extremes of today and the days before.
 *
 * @param nowMicros rounded down to a quarter of an hour, which changes no zone's date
 * @param dayZone {@code utc} or {@code local}, as is {@code timeZone}
 */
record MinMax(int days, long nowMicros, String dayZone, String timeZone) {
  private static final int DAYS_MAX = 7;
  private static final List<String> STATISTICS = List.of("min", "max", "min_time", "max_time");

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

  /** Contains the days of every zone, across a clock change too. */
  TimeRange range() {
    return Times.widen(
        new TimeRange(nowMicros - days * Times.DAY, nowMicros + Times.DAY), 2 * Times.HOUR);
  }

  /** The JSON of each sensor that has extremes. */
  Map<Sensor, String> of(
      MesonetRequest request, Site site, StationColumns series, SeriesStatistics engine) {
    ZoneId zone = dayZone.equals("local") ? Times.zone(site, any -> range()) : Times.UTC;
    LocalDate end = Times.at(nowMicros, zone).toLocalDate().plusDays(1);
    var range = new TimeRange(Times.start(end.minusDays(days), zone), Times.start(end, zone));
    var times = new TimeText(request.times().pattern(), timeZone.equals("local"));
    var extremes = new LinkedHashMap<Sensor, String>();
    for (int i = 0; i < series.sensors.size(); i++) {
      Sensor sensor = series.sensors.get(i);
      var options = SeriesStatistics.options(range, "day", zone, STATISTICS);
      var periods = engine.of(site, series, i, request.checks(), options, nowMicros);
      if (periods.isEmpty() || Compass.isDirection(sensor.column())) {
        continue;
      }
      var json = new JsonMembers();
      json.json(
          "dates",
          JsonMembers.array(periods.stream().map(day -> JsonText.quote(day.row().period()))));
      json.text("datetime_timezone", timeZone);
      for (String name : List.of("min", "max")) {
        json.json(
            "value_" + name + "_" + dayZone,
            JsonMembers.array(periods.stream().map(day -> JsonMembers.number(day.get(name)))));
        json.json(
            "datetime_" + name + "_" + dayZone,
            JsonMembers.array(
                periods.stream()
                    .map(day -> JsonMembers.time(times, site, day.get(name + "_time")))));
      }
      extremes.put(sensor, json.toString());
    }
    return extremes;
  }

  /** The station's member. Sensors keep the numbers that they have among the latest values. */
  static String member(Map<Sensor, String> extremes, List<Sensor> latest) {
    var taken = new HashSet<String>();
    latest.forEach(sensor -> taken.add(sensor.value()));
    var json = new JsonMembers();
    extremes.forEach(
        (sensor, text) -> {
          Sensor named =
              latest.stream()
                  .filter(one -> one.derived() == sensor.derived() && one.isOf(sensor.column()))
                  .findFirst()
                  .orElseGet(() -> unused(sensor, taken));
          json.json(named.value(), text);
        });
    return "\"MINMAX\":" + json;
  }

  private static Sensor unused(Sensor sensor, Set<String> taken) {
    int number = 1;
    while (!taken.add(sensor.numbered(number).value())) {
      number++;
    }
    return sensor.numbered(number);
  }
}
