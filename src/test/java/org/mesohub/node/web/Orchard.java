package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * An invented network in America/Chicago, whose clock repeats an hour on 2022-11-06. PEAR has four
 * years, two thermometers, soil, an own column and rules. PLUM reports at other minutes, and its
 * thermometer is stuck at the end. GAUGE has only rain, and POND no position and no recent report.
 */
final class Orchard {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final String STATIONS =
      """
      network,station,name,latitude,longitude,elevation_m,time_zone
      farm,PEAR,The pear trees behind the barn,42.0,-93.6,290,America/Chicago
      farm,PLUM,=Plum trees,42.1,-93.5,300,America/Chicago
      farm,GAUGE,Gauge,42.2,-93.4,310,America/Chicago
      farm,POND,Pond,,,,America/Chicago
      """;

  private Orchard() {}

  static ManagedNode plant(ManagedNode node) {
    var pear =
        new StringBuilder(
            "station,time,air_temperature[degF],relative_humidity[%],wind_speed[m/s],wind_from_direction[deg],"
                + RAIN
                + "[[in_i]]/3600s,integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[MJ/m2]/3600s,"
                + "air_temperature[Cel]@9#1,soil_temperature[Cel]@-0.1,leaf_wetness[%]\n");
    var plum = new StringBuilder("station,time,air_temperature[Cel]," + RAIN + "[mm]/3600s\n");
    var gauge = new StringBuilder("station,time," + RAIN + "[mm]/3600s\n");
    var pond = new StringBuilder("station,time,air_temperature[Cel]\n");
    Instant last = Instant.parse("2022-12-31T19:00:00Z");
    for (int age = 4 * 366 * 24; age >= 0; age--) {
      Instant time = last.minus(Duration.ofHours(age));
      double warmth = 9 - 12 * Math.cos(age * Math.TAU / 8766) + 5 * Math.cos(age * Math.TAU / 24);
      double rain = age % 37 < 2 ? 0.01 * (1 + age % 11) : 0;
      double sun = Math.max(0, 1.5 * Math.cos(age * Math.TAU / 24));
      pear.append(
          row(
              "PEAR,%s,%.1f,%d,%d,%d,",
              time, warmth * 1.8 + 32, 55 + age % 31, age % 9, 1 + age * 47 % 360));
      pear.append(row("%.2f,%.2f,%.1f,%.1f,%d\n", rain, sun, warmth + 1, warmth / 2 + 5, age % 83));
      if (age < 70 * 24) {
        plum.append(
            row(
                "PLUM,%s,%.1f,%.1f\n",
                time.plusSeconds(1200), age < 40 ? -3.3 : warmth + 2, rain * 20));
        gauge.append(row("GAUGE,%s,%.1f\n", time, rain * 30));
        pond.append(age > 48 ? row("POND,%s,%.1f\n", time, warmth) : "");
      }
    }
    node.put("", STATIONS.getBytes(UTF_8));
    for (StringBuilder file : List.of(pear, plum, gauge, pond)) {
      node.put("network=farm", file.toString().getBytes(UTF_8));
    }
    flag(node, "air_temperature", "2022-11-06T15:00:00Z");
    flag(node, "air_temperature", "2022-12-31T10:00:00Z");
    flag(node, RAIN, "2022-12-31T12:00:00Z");
    return node;
  }

  private static String row(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }

  /** Flags one value of PEAR as bad. */
  private static void flag(ManagedNode node, String variable, String time) {
    long micros = Instant.parse(time).toEpochMilli() * 1_000;
    var edit =
        JsonObject.of("network", "farm", "station", "PEAR", "reason", "A bird")
            .put("fromUs", micros)
            .put("toUs", micros + 1_000_000)
            .put("flag", JsonObject.of("variable", variable, "grade", "BAD"));
    node.call("StationService/Edit", JsonObject.of("edits", List.of(edit)));
  }
}
