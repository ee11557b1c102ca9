package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.observation.PlainNames.DIRECT_RADIATION;
import static org.mesohub.observation.PlainNames.PRECIPITATION;
import static org.mesohub.observation.PlainNames.RADIATION;
import static org.mesohub.observation.PlainNames.SINCE_LOCAL_MIDNIGHT;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;

/** Values with an interval or of a related variable are found under the plain name. */
class PlainNamesIT {
  /** Hourly and daily tables, which meet at midnight; the last hourly mean is impossible. */
  private static final String LOGGER =
      """
      network,station,time,SLAT,SLON,air_temperature[Cel]/3600s,air_temperature[Cel]/86400s,RAIN[mm]/3600s,RAIN[mm]/86400s,AirTC_Max[Cel]/3600s,wind_speed[m/s]/3600s,wind_from_direction[deg]/3600s
      log,L1,2024-05-01T23:00:00Z,40,-111,8.4,,0.2,,9.0,3,250
      log,L1,2024-05-02T00:00:00Z,40,-111,7.9,15.3,0.4,21.6,8.5,4,260
      log,L1,2024-05-03T00:00:00Z,40,-111,99,16.0,,,,,
      """;

  private static final String MADIS =
      """
      network,station,time,SLAT,SLON,RAIN[mm],RAIN[mm]/86400s,MIDNIGHT[mm],MIDNIGHT_qc[]!text,DIRECT[W/m2]/300s
      mad,M1,2024-06-01T12:00:00Z,41,-111,1.5,,,,
      mad,M2,2024-06-01T12:00:00Z,42,-111,,2.5,,,
      mad,M3,2024-06-01T12:00:00Z,43,-111,,,3.5,V,700
      """;

  private static final String AIRPORT =
      """
      network,station,time,P24I,RAIN[[in_i]]/3600s
      air,A1,2024-07-01T12:00:00Z,1.00,0.01
      """;

  private static final String QC =
      """
      network,station,time,air_temperature[Cel],relative_humidity[%]
      qc,Q1,2024-08-02T12:00:00Z,35,40
      qc,Q1,2024-08-02T13:00:00Z,99,41
      qc,Q1,2024-08-02T14:00:00Z,10,42
      """;

  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder);
    client = new NodeClient(node.port());
    for (String rows : List.of(LOGGER, MADIS, AIRPORT, QC)) {
      String file =
          rows.replace("RAIN", PRECIPITATION)
              .replace("MIDNIGHT", SINCE_LOCAL_MIDNIGHT)
              .replace("DIRECT", DIRECT_RADIATION);
      assertThat(node.put(file.getBytes(StandardCharsets.UTF_8)).getRejected()).isZero();
    }
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String count(String network, String condition) {
    return client.mesohub("get", "-n", network, "-w", condition, "--count").strip();
  }

  private static JsonObject observations(String query) {
    return new JsonObject(client.get("/v2/stations/" + query))
        .getJsonArray("STATION")
        .getJsonObject(0)
        .getJsonObject("OBSERVATIONS");
  }

  @Test
  void get_returns_each_period_and_kind_as_its_own_column() {
    assertThat(client.mesohub("get", "-n", "mad", "--var", PRECIPITATION))
        .contains(SINCE_LOCAL_MIDNIGHT + "[mm]", ",1.5", ",2.5", ",3.5");
    assertThat(client.mesohub("get", "-n", "mad", "--var", "solar_radiation")).contains(",700");
    assertThat(client.mesohub("get", "-n", "log", "--var", "AirTC_Max")).contains(",8.5");
  }

  @Test
  void conditions_test_the_value_of_the_shortest_interval() {
    assertThat(count("log", "air_temperature<8")).isEqualTo("1");
    assertThat(count("log", "air_temperature=15.3")).isEqualTo("0");
    assertThat(count("log", "air_temperature_1d=15.3")).isEqualTo("1");
    assertThat(count("log", PRECIPITATION + ">10")).isEqualTo("0");
    assertThat(count("log", "precip_accum_24_hour>10")).isEqualTo("1");
    assertThat(count("mad", PRECIPITATION + ">1")).isEqualTo("2");
    assertThat(count("mad", "P24I>0")).isEqualTo("1");
    assertThat(count("mad", "solar_radiation>600")).isEqualTo("1");
  }

  @Test
  void tables_have_plain_and_specific_columns() {
    assertThat(client.table("log", "air_temperature,air_temperature_1d,AirTC_Max," + PRECIPITATION))
        .containsExactly("8.4,NaN,9.0,0.2", "7.9,15.3,8.5,0.4", "NaN,16.0,NaN,NaN");
    assertThat(client.table("log", "air_temperature_maximum,air_temperature_maximum_1h"))
        .startsWith("9.0,9.0", "8.5,8.5");
    assertThat(client.table("log", "air_temperature&air_temperature>8&air_temperature<20"))
        .containsExactly("8.4");
    assertThat(client.table("log", "air_temperature&air_temperature_1d=15.3"))
        .containsExactly("7.9");
    assertThat(client.table("log", "air_temperature&" + PRECIPITATION + "_1d>10"))
        .containsExactly("7.9");
    assertThat(
            client.table("log", "station,air_temperature&orderByMin(\"station,air_temperature\")"))
        .containsExactly("L1,7.9");
    assertThat(
            client.table("mad", "%s,%s_qc,%s".formatted(PRECIPITATION, PRECIPITATION, RADIATION)))
        .containsExactly("1.5,,NaN", "2.5,,NaN", "NaN,,700.0");
    assertThat(client.table("mad", SINCE_LOCAL_MIDNIGHT + "_qc&" + RADIATION + ">0"))
        .containsExactly("V");
    assertThat(client.get("/erddap/info/network_log/index.csv"))
        .contains("air_temperature,comment,String,\"Mixes periods");
  }

  @Test
  void a_daily_mean_does_not_replace_an_hourly_one_that_failed_a_check() {
    assertThat(client.table("log", "air_temperature&.qc=remove"))
        .containsExactly("8.4", "7.9", "NaN");
    assertThat(
            client.mesohub(
                "get", "-n", "log", "--qc", "remove", "-w", "air_temperature>9", "--count"))
        .isEqualTo("0\n");
    JsonObject series = observations("timeseries?stid=L1&start=202405010000&end=202405040000");
    assertThat(series.getJsonArray("air_temp_set_1").encode()).isEqualTo("[8.4,7.9,null]");
    assertThat(series.getJsonArray("air_temperature_86400s_set_1").encode())
        .isEqualTo("[null,15.3,16.0]");
  }

  @Test
  void the_mesonet_api_finds_them() {
    assertThat(observations("latest?stid=L1&vars=air_temp").encode())
        .isEqualTo("{\"air_temp_value_1\":{\"value\":7.9,\"date_time\":\"2024-05-02T00:00:00Z\"}}");
    assertThat(observations("latest?stid=M3&vars=solar_radiation," + PRECIPITATION).encode())
        .contains("solar_radiation_value_1\":{\"value\":700")
        .doesNotContain("amount_value_1");
    assertThat(observations("latest?stid=M3&vars=" + SINCE_LOCAL_MIDNIGHT).encode())
        .contains("midnight_value_1\":{\"value\":3.5");
    assertThat(observations("latest?stid=M2&vars=precip_accum_24_hour").encode()).contains("2.5");
  }

  @Test
  void the_map_shows_them_and_says_what_it_mixes() {
    var wind =
        new JsonObject(client.get("/pages/field?variable=wind_speed&time=2024-05-02T00:00Z"));
    assertThat(wind.getJsonArray("value").encode()).isEqualTo("[4,null,null,null]");
    assertThat(wind.getJsonArray("from").getInteger(0)).isEqualTo(260);
    assertThat(wind.getInteger("interval")).isEqualTo(3_600);
    assertThat(wind.containsKey("mixed")).isFalse();

    var rain =
        new JsonObject(
            client.get("/pages/field?variable=" + PRECIPITATION + "&time=2024-06-01T12:00Z"));
    assertThat(rain.getJsonArray("value").encode()).isEqualTo("[null,1.5,2.5,null]");
    assertThat(rain.getJsonArray("mixed")).containsExactly(PRECIPITATION, PRECIPITATION + "_1d");
  }

  @Test
  void periods_of_one_row_from_two_clusters_are_ranked_together(@TempDir Path data)
      throws Exception {
    String heading = "network,station,time,air_temperature[Cel]/%ds,%s[mm]\n";
    String row = "log,L1,2024-05-02T00:00:00Z,";
    var clusters = new Federation(data, List.of("a", "b"));
    try {
      clusters.start("b", "", clusters.peer("a"));
      String hourly = heading.formatted(3_600, SINCE_LOCAL_MIDNIGHT) + row + "7.9,3.5\n";
      clusters.at("b").put(hourly.getBytes(StandardCharsets.UTF_8));
      clusters.start("a", "", clusters.peer("b"));
      String daily = heading.formatted(86_400, SINCE_LOCAL_MIDNIGHT) + row + "15.3,\n";
      clusters.at("a").put(daily.getBytes(StandardCharsets.UTF_8));
      clusters.settle();
      var asker = new NodeClient(clusters.at("a").port());

      assertThat(
              asker.table(
                  "log",
                  "air_temperature,air_temperature_1d,"
                      + PRECIPITATION
                      + ","
                      + SINCE_LOCAL_MIDNIGHT))
          .containsExactly("7.9,15.3,NaN,3.5");
      assertThat(asker.mesohub("get", "-w", "air_temperature>10", "--count")).isEqualTo("0\n");
      assertThat(asker.mesohub("get", "-w", "air_temperature_1d>10", "--var", PRECIPITATION))
          .contains(",3.5");
    } finally {
      clusters.close();
    }
  }

  @Test
  void amounts_in_inches_have_a_plain_column_of_the_shortest_period() {
    assertThat(client.table("air", "%s,%1$s_1h,%1$s_1d".formatted(PRECIPITATION)))
        .containsExactly("0.254,0.254,25.4");
    assertThat(count("air", PRECIPITATION + ">20mm")).isEqualTo("1");
  }

  @Test
  void a_removed_value_satisfies_no_condition_by_command_line_or_http() {
    assertThat(
            client
                .mesohub("get", "-n", "qc", "--qc", "remove", "-w", "air_temperature>30 Cel")
                .lines()
                .skip(1))
        .singleElement()
        .asString()
        .contains("T12:00:00Z", ",35");
    assertThat(client.table("qc", "time,air_temperature&air_temperature>30&.qc=remove"))
        .containsExactly("2024-08-02T12:00:00Z,35.0");
  }

  @Test
  void a_counter_is_never_summed_as_an_amount() {
    assertThat(client.table("mad", "network," + PRECIPITATION + "&orderBySum(\"network\")"))
        .containsExactly("mad,4.0");
    assertThat(client.table("mad", "station&" + PRECIPITATION + ">2")).containsExactly("M2");
  }

  @Test
  void a_counter_resets_in_the_recorded_zone_whatever_zone_is_requested() {
    var csv = new StringBuilder("network,station,time," + SINCE_LOCAL_MIDNIGHT + "[mm]\n");
    for (int hour = -48; hour <= 48; hour++) {
      int reading = hour < 0 || hour > 24 ? 0 : hour == 0 ? 30 : hour == 1 ? 25 : 40;
      csv.append(
          "jp,T1,%s,%d\n"
              .formatted(
                  Instant.parse("2023-06-10T15:00:00Z").plusSeconds(3_600L * hour), reading));
    }
    node.put(csv.toString().getBytes(StandardCharsets.UTF_8));
    client.mesohub("station", "set", "jp/T1", "--time-zone", "Asia/Tokyo");
    for (String zone : List.of("", "&zone=UTC", "&zone=station")) {
      assertThat(client.get("/stats.csv?network=jp&var=precipitation&stat=sum&every=all" + zone))
          .containsPattern(",mm,70(\\.0)?,");
    }
  }
}
