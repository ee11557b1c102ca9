package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.v1.StationFields;
import org.mesohub.proto.v1.ValueFlag;

/** {@code /v2} gives the reviewed record, in the days that were asked for. */
class SynopticRecordIT {
  private static final Instant JULY = Instant.parse("2024-07-01T00:00:00Z");
  private static final String DAY = "&start=202407010000&end=202407012359";

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void start() {
    node = new NodeFixture(NodeFixture.config(folder.resolve("node")));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  /** Hourly rows from 1 July. */
  private static void put(String station, String columns, int hours, IntFunction<Object> cells) {
    var csv = new StringBuilder("network,station,time," + columns + "\n");
    for (int hour = 0; hour < hours; hour++) {
      csv.append("hill,%s,%s,%s\n".formatted(station, hour(hour), cells.apply(hour)));
    }
    node.put(csv.toString().getBytes(UTF_8));
  }

  private static void run(String... command) {
    RecoveryRig.run(node, command).succeeded();
  }

  private static Instant hour(int hour) {
    return JULY.plusSeconds(3_600L * hour);
  }

  private static SynopticResponse get(String path) {
    return SynopticResponse.get(node, path);
  }

  private static JsonObject statistics(String query) {
    return get("statistics?" + query).station().getJsonObject("STATISTICS");
  }

  private static List<Object> column(JsonArray objects, String name) {
    return objects.stream().map(one -> ((JsonObject) one).getValue(name)).toList();
  }

  @Test
  void onlyATimeSeriesKeepsValuesThatTheirSourceRejects() {
    Map<Integer, String> failed = Map.of(6, "75,", 12, "34,bad", 18, "40,");
    put(
        "QC",
        "air_temperature[Cel],air_temperature_qc",
        24,
        hour -> failed.getOrDefault(hour, "10,"));
    new Curator(node, "QC").flag("air_temperature", hour(18), hour(19), ValueFlag.Grade.BAD);

    assertThat(get("statistics?stid=QC&type=all" + DAY).body())
        .contains("\"maximum\":10.0", "\"average\":10.0", "\"count\":21")
        .contains(
            "\"TOTAL_OBSERVATIONS_FLAGGED\":3,\"PERCENT_OF_TOTAL_OBSERVATIONS_FLAGGED\":12.5");
    assertThat(get("statistics?stid=QC&vars=air_temp&start=20240701&end=20240701").body())
        .contains("\"max\":10.0,\"mean\":10.0");
    assertThat(get("statistics?stid=QC&type=all&raw=1" + DAY).body())
        .contains("\"maximum\":75.0", "\"count\":24");
    assertThat(get("timeseries?stid=QC" + DAY).observed("air_temp_set_1"))
        .contains("34.0")
        .doesNotContain("75.0", "40.0");
    String noon = "nearesttime?stid=QC&attime=202407011200";
    assertThat(get(noon).observed("air_temp_value_1")).contains("10.0");
    assertThat(get(noon + "&qc_checks=sl_range_check").observed("air_temp_value_1"))
        .contains("34.0");
  }

  @Test
  void theLatestValueMayBeOneThatIsFlaggedGood() {
    put("GOOD", "air_temperature[Cel]", 2, hour -> hour == 0 ? 55 : 62);
    String latest = "latest?stid=GOOD&vars=air_temp";
    assertThat(get(latest).observed("air_temp_value_1")).contains("55.0");

    new Curator(node, "GOOD").flag("air_temperature", hour(1), hour(2), ValueFlag.Grade.GOOD);

    assertThat(get(latest).observed("air_temp_value_1")).contains("62.0");
    assertThat(get("latest?stid=GOOD").observed("air_temp_value_1")).contains("62.0");
  }

  @Test
  void aFlaggedValueOfAMergedStationGivesWayToThatOfTheOther() {
    put("KEPT", "air_temperature[Cel]", 2, hour -> 10);
    put("FAULTY", "air_temperature[Cel]", 2, hour -> 30);
    new Curator(node, "FAULTY").flag("air_temperature", hour(0), hour(2), ValueFlag.Grade.BAD);
    run("station", "rename", "hill/FAULTY", "KEPT");

    assertThat(get("timeseries?stid=KEPT" + DAY).observed("air_temp_set_1"))
        .isEqualTo("[10.0,10.0]");
  }

  @Test
  void daysAreThoseOfUtcUnlessLocalOnesAreRequested() {
    put("EVE", "air_temperature[Cel]", 60, hour -> hour == 25 ? 35 : 21);
    run("station", "set", "hill/EVE", "--time-zone", "America/Denver");
    put(
        "SUN",
        "latitude,longitude,air_temperature[Cel]",
        60,
        hour -> "40,-105," + (hour == 25 ? 35 : 21));

    Map.of("EVE", "America/Denver", "SUN", "Etc/GMT+7")
        .forEach((station, zone) -> {
          String days = "vars=air_temp&start=20240701&end=20240702&stid=" + station;
          for (String utc : List.of("", "&obtimezone=utc")) {
            assertThat(column(statistics(days + utc).getJsonArray("air_temp_set_1"), "max"))
                .containsExactly(21.0, 35.0);
          }
          JsonArray local = statistics(days + "&obtimezone=local").getJsonArray("air_temp_set_1");
          assertThat(column(local, "max")).containsExactly(35.0, 21.0);
          assertThat(local.getJsonObject(0).getJsonObject("time_period").getString("timezone"))
              .isEqualTo(zone)
              .isEqualTo(get("metadata?stid=" + station).station().getString("TIMEZONE"));
        });
  }

  @Test
  void heldValuesAreHeld() {
    run(
        "sensors",
        "set",
        "--network",
        "home",
        "outdoor_temperature=air_temperature[Cel]",
        "outdoor_humidity=relative_humidity[%]");
    var lines = new StringBuilder();
    String tags = ",domain=sensor,station=HOUSE,entity_id=outdoor_";
    for (int hour = 0; hour < 24; hour++) {
      long time = hour(hour).getEpochSecond();
      lines.append("%" + tags + "humidity value=" + (60 + hour % 2) + " " + time + "\n");
      if (hour == 0 || hour == 12 || hour == 13) {
        lines.append(
            "°C" + tags + "temperature value=" + (hour == 12 ? 14 : 2) + " " + time + "\n");
      }
    }
    var write =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.port() + "/write?db=home&precision=s"))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.ofString(lines.toString()))
            .build();
    assertThat(
            HttpClient.newHttpClient()
                .sendAsync(write, HttpResponse.BodyHandlers.ofString())
                .join()
                .statusCode())
        .isEqualTo(204);

    assertThat(get("statistics?stid=HOUSE&vars=air_temp&start=20240701&end=20240701").body())
        .contains("\"mean\":2.5,\"count\":24");

    for (String query :
        List.of("latest?", "latest?vars=air_temp&", "nearesttime?attime=202407012000&")) {
      assertThat(get(query + "stid=HOUSE").observed("air_temp_value_1"))
          .as(query)
          .contains("\"value\":2.0");
    }
  }

  @Test
  void aWordOfChecksMeansTheSameInEveryService() {
    put("SPIKE", "air_temperature[Cel]", 12, hour -> hour == 6 ? 45 : 10 + hour % 2);
    for (String word :
        List.of("basic", "synopticlabs", "all", "sl_rate_check", "synopticlabs,mesowest")) {
      String query = "?stid=SPIKE&qc_checks=" + word + DAY;
      assertThat(column(get("qcsegments" + query).station().getJsonArray("QC"), "qc_flag"))
          .contains(81);
      assertThat(get("timeseries" + query).summary().getJsonArray("NOTICES").encode())
          .containsPattern("does not apply .*sl_rate_check");
    }
    assertThat(get("timeseries?stid=SPIKE" + DAY).summary().fieldNames()).doesNotContain("NOTICES");
  }

  @Test
  void theAmountsOfASeriesAddUpToTheTotal() {
    String amount = "lwe_thickness_of_precipitation_amount[mm]";
    put(
        "RAIN",
        amount + "/3600s," + amount + "/86400s",
        73,
        hour -> "1," + (hour % 24 == 0 ? 36 : ""));
    for (String range :
        List.of("&start=202407020000&end=202407030000", "&start=202407020540&end=202407021740")) {
      JsonArray sums =
          get("timeseries?stid=RAIN&precip=1" + range)
              .station()
              .getJsonObject("OBSERVATIONS")
              .getJsonArray("precip_accumulated_set_1d");
      assertThat("" + sums.getDouble(sums.size() - 1))
          .isEqualTo(get("precip?stid=RAIN" + range).observed("total_precip_value_1"));
    }
  }

  @Test
  void statisticsHaveOwnAndDerivedVariablesOfAWholeNetwork() {
    node.put(
        """
        network,station,time,air_temperature[Cel],relative_humidity[%],bucket_level[cm],door
        own,A,2024-07-01T00:00Z,20,100,3,open
        own,A,2024-07-01T01:00Z,10,100,5,shut
        own,B,2024-07-01T01:00Z,15,,,
        own,B,2023-07-01T01:00Z,15,,,
        """
            .getBytes(UTF_8));
    assertThat(get("statistics?network=own&type=all" + DAY).ids()).containsExactly("A", "B");
    assertThat(get("statistics?network=own&type=all&start=202307010000&end=202307020000").ids())
        .containsExactly("B");
    assertThat(statistics("stid=own/A&type=avg" + DAY).fieldNames())
        .containsExactlyInAnyOrder(
            "air_temp_set_1", "relative_humidity_set_1", "bucket_level_set_1");
    assertThat(get("statistics?network=own&type=avg&vars=dew_point_temperature" + DAY).body())
        .contains("\"dew_point_temperature_set_1d\":{\"average\":15.0", "derived_from");
  }

  @Test
  void aClimatologyJoinsItsYears() {
    node.put(
        """
        network,station,time,air_temperature[Cel]
        hill,YEARS,2020-02-29T12:00Z,2
        hill,YEARS,2020-03-01T12:00Z,4
        hill,YEARS,2021-02-28T12:00Z,50
        hill,YEARS,2021-03-01T12:00Z,9
        hill,YEARS,2021-03-01T12:01Z,50
        """
            .getBytes(UTF_8));
    assertThat(get("climatology?stid=YEARS&startclim=02290000&endclim=03011200&type=all").body())
        .contains(
            "\"minimum\":2.0,\"mintime\":\"2020-02-29T12:00:00Z\",\"maximum\":9.0",
            "\"average\":5.0,\"median\":null,\"standard_deviation\":2.94392,\"count\":3");
  }

  @Test
  void intervalsKeepTheirBoundsAtAStationThatEntersTheBox() {
    put("MOVED", "precipitation_gauge_total[mm]", 13, hour -> 100 + hour);
    run("station", "set", "hill/MOVED", "--lat", "30.5", "--lon", "30.5");
    var curator = new Curator(node, "MOVED");
    curator.commit(
        curator
            .always()
            .setFromUs(hour(5).getEpochSecond() * 1_000_000)
            .setDescribe(StationFields.newBuilder().setLatitude("32.5").setLongitude("30.5")));

    JsonArray totals =
        get("precip?bbox=30,32,31,33&pmode=intervals&interval=4&start=202407010000&end=202407011200")
            .station()
            .getJsonObject("OBSERVATIONS")
            .getJsonArray("precipitation");
    assertThat(column(totals, "interval")).containsExactly(2, 3);
    assertThat(column(totals, "total")).containsExactly(3.0, 4.0);
    assertThat(column(totals, "coverage")).containsExactly(0.75, 1.0);
  }
}
