package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.web.SynopticReplay.mesopy;
import static org.mesohub.node.web.SynopticReplay.synopticpy;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.web.Recording.Replay;

/**
 * Public clients in Python on the Mesonet API and on what {@code openapi.json} describes. The
 * recorded requests of SynopticPy and MesoPy are replayed also where they are not installed.
 */
class HttpClientsIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,SELV,TMPF,DWPF,SKNT
      1,KSLC,2018-03-16T22:20:00Z,40.77,-111.97,1288.00,50.00,32.00,10.00
      1,KSLC,2018-03-16T22:40:00Z,40.77,-111.97,1288.00,,31.10,0.00
      153,WBB,2018-03-16T22:25:00Z,40.77,-111.85,1465.00,48.20,,
      DDMET,LEWES,2018-03-16T22:30:00Z,38.78,-75.12,2.00,41.00,,5.00
      """;

  private static final String STATIONS =
      """
      {"STATION": [
        {"STID": "KSLC", "MNET_ID": "1", "NAME": "Salt Lake City", "STATE": "UT", "COUNTRY": "US"},
        {"STID": "WBB", "MNET_ID": "153", "NAME": "U of U", "STATE": "UT", "COUNTRY": "US"},
        {"STID": "LEWES", "MNET_ID": "1234567890", "MNET_SHORTNAME": "DDMET", "STATE": "DE"}],
       "SUMMARY": {"RESPONSE_CODE": 1, "RESPONSE_MESSAGE": "OK"}}
      """;

  private static final String HOUR = "&start=201803162200&end=201803162300";
  private static final String KSLC_AIR_TEMP =
      "{\"value\":10.0,\"date_time\":\"2018-03-16T22:20:00Z\"}";

  private static final Recording SYNOPTICPY = new Recording("SynopticPy", "read_synopticpy.py");
  private static final Recording MESOPY = new Recording("MesoPy", "read_mesopy.py");

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("data"));
    http = new HttpProbe(node.port(), HttpClient.newHttpClient());
    assertThat(node.put(ROWS.getBytes(StandardCharsets.UTF_8)).getStored()).isEqualTo(4);
    assertThat(node.put(STATIONS.getBytes(StandardCharsets.UTF_8)).getStored()).isEqualTo(3);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String text(String path) {
    return http.get(path).text();
  }

  /** Ids of the stations, or else of the networks, that an answer tells. */
  private static List<String> told(String path) throws Exception {
    JsonObject answer = new JsonObject(text(path));
    assertThat(answer.getJsonObject("SUMMARY").getInteger("RESPONSE_CODE"))
        .as(answer.encode())
        .isOne();
    String list =
        answer.containsKey("features")
            ? "features"
            : answer.containsKey("MNET") ? "MNET" : "STATION";
    return answer.getJsonArray(list).stream()
        .map(JsonObject.class::cast)
        .map(one -> one.getJsonObject("properties", one))
        .map(one -> one.getString("stid", one.getString("STID", one.getString("ID"))))
        .toList();
  }

  /** As SynopticPy, MesoPy and WindNinja send them, letter for letter but for times and places. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      textBlock =
          """
          stations/timeseries?stid=kslc%2Clewes&start=201803162200&end=201803162300&vars=air_temp%2Cwind_speed&units=english&token=x > KSLC,LEWES
          stations/latest?radius=WBB%2C10&showemptyvars=1&complete=1&qc=on&qc_checks=all&token=x > WBB,KSLC
          stations/nearesttime?bbox=-112%2C40%2C-111%2C41&attime=201803162230&within=30&qc_flags=1&token=x > KSLC,WBB
          stations/metadata?state=ut&sensorvars=1&token=x > KSLC,WBB
          stations/metadata?token=x > KSLC,LEWES,WBB
          networks?id=1%2C153&token=x > 1,153
          networks?shortname=153%2Craws&token=x > 153
          stations/metadata?radius=wbb&radius=10&token=x > WBB,KSLC
          stations/latest?stid=kslc&stid=wbb&token=x > KSLC,WBB
          stations/timeseries?stid=KSLC,WBB&network=1,2&vars=wind_speed,wind_direction,air_temp,solar_radiation,cloud_layer_1_code,cloud_layer_2_code,cloud_layer_3_code&start=201803162200&end=201803162300&output=geojson&token=x > KSLC
          stations/timeseries?&bbox=-112.000000,40.000000,-111.000000,41.000000&network=1,2&vars=wind_speed,wind_direction,air_temp,solar_radiation,cloud_layer_1_code,cloud_layer_2_code,cloud_layer_3_code&start=201803162200&end=201803162300&output=geojson&token=x > KSLC
          stations/metadata?&bbox=-112.000000,40.000000,-111.000000,41.000000&network=1,2&output=geojson&token=x > KSLC
          """)
  void requestsOfPublicClientsAreAnswered(String request, String ids) throws Exception {
    assertThat(told("/v2/" + request)).containsExactlyInAnyOrder(ids.split(","));
  }

  @Test
  void aNetworkWithANameHasANumberAndKeepsItsNameWhenItIsPutAgain() throws Exception {
    JsonObject lewes =
        new JsonObject(text("/v2/stations/latest?stid=lewes"))
            .getJsonArray("STATION")
            .getJsonObject(0);
    String number = lewes.getString("MNET_ID");
    assertThat(Integer.parseInt(number)).isGreaterThanOrEqualTo(1_000_000_000);
    assertThat(lewes.getString("MNET_SHORTNAME")).isEqualTo("DDMET");
    assertThat(told("/v2/networks?id=" + number)).containsExactly(number);
    for (String network : List.of(number, "ddmet")) {
      assertThat(told("/v2/stations/metadata?network=" + network)).containsExactly("LEWES");
    }
    String rows = text("/v2/stations/timeseries?stid=lewes" + HOUR).replace("T22:", "T01:");
    assertThat(node.put(rows.getBytes(StandardCharsets.UTF_8)).getRejected()).isZero();
    assertThat(told("/v2/stations/metadata?stid=lewes")).containsExactly("LEWES");
  }

  @Test
  void theLatestValueIsFoundWhereANewerRowLacksIt() throws Exception {
    JsonObject answer = new JsonObject(text("/v2/stations/latest?state=ut&vars=air_temp"));
    assertThat(answer.getJsonArray("STATION"))
        .extracting(one ->
            ((JsonObject) one)
                .getJsonObject("OBSERVATIONS")
                .getJsonObject("air_temp_value_1")
                .encode())
        .containsExactly(
            "{\"value\":10.0,\"date_time\":\"2018-03-16T22:20:00Z\"}",
            "{\"value\":9.0,\"date_time\":\"2018-03-16T22:25:00Z\"}");
  }

  @Test
  void theRecordedRequestsOfSynopticpyGetWhatWasPut() throws Exception {
    Replay replay = SYNOPTICPY.replay(node.port());
    synopticpy(replay, "metadata?stid=WBB"); // validates the token
    SynopticReplay series = synopticpy(replay, "timeseries");
    series
        .station("KSLC")
        .has("MNET_ID", "1")
        .has("OBSERVATIONS/date_time", "[\"2018-03-16T22:20:00Z\",\"2018-03-16T22:40:00Z\"]")
        .has("OBSERVATIONS/air_temp_set_1", "[50.0,null]")
        .has("OBSERVATIONS/wind_speed_set_1", "[10.0,0.0]");
    series
        .station("LEWES")
        .has("OBSERVATIONS/date_time", "[\"2018-03-16T22:30:00Z\"]")
        .has("OBSERVATIONS/air_temp_set_1", "[41.0]")
        .has("OBSERVATIONS/wind_speed_set_1", "[5.0]")
        .has("/UNITS/air_temp", "Fahrenheit")
        .has("/UNITS/wind_speed", "knots");
    SynopticReplay latest = synopticpy(replay, "latest?radius");
    latest
        .station("WBB")
        .has("OBSERVATIONS/air_temp_value_1/value", "48.2")
        .has("OBSERVATIONS/air_temp_value_1/qc/status", "passed");
    latest
        .station("KSLC")
        .has("OBSERVATIONS/wind_speed_value_1/qc/status", "passed")
        .has("OBSERVATIONS/wind_speed_value_1/value", "0.0")
        .has("OBSERVATIONS/wind_speed_value_1/date_time", "2018-03-16T22:40:00Z");
    synopticpy(replay, "latest?stid=kslc").has("OBSERVATIONS/air_temp_value_1", KSLC_AIR_TEMP);
    synopticpy(replay, "nearesttime")
        .lists("STATION", "STID", "KSLC", "WBB")
        .station("KSLC")
        .has("OBSERVATIONS/air_temp_value_1", KSLC_AIR_TEMP);
    SynopticReplay lewes = synopticpy(replay, "latest?network=").lists("STATION", "STID", "LEWES");
    synopticpy(replay, "metadata?state=ut")
        .lists("STATION", "STID", "KSLC", "WBB")
        .lists("STATION", "MNET_ID", "1", "153")
        .station("KSLC")
        .has("LATITUDE", "40.77");
    assertThat(synopticpy(replay, "variables").json().getJsonArray("VARIABLES"))
        .anyMatch(variable -> ((JsonObject) variable).containsKey("air_temp"));
    synopticpy(replay, "networks")
        .lists("MNET", "ID", "1", "153", lewes.each("STATION", "MNET_ID").get(0));
    assertThat(synopticpy(replay, "networktypes").each("MNETCAT", "NAME")).contains("RAWS");
    assertThat(synopticpy(replay, "qctypes").each("QCTYPES", "SHORTNAME"))
        .contains("sl_range_check");
    replay.assertFinished();
  }

  @Test
  void theRecordedRequestsOfMesopyGetWhatWasPut() throws Exception {
    Replay replay = MESOPY.replay(node.port());
    mesopy(replay, "timeseries")
        .has("OBSERVATIONS/date_time", "[\"2018-03-16T22:20:00Z\",\"2018-03-16T22:40:00Z\"]")
        .has("OBSERVATIONS/air_temp_set_1", "[50.0,null]")
        .has("OBSERVATIONS/wind_speed_set_1", "[10.0,0.0]")
        .has("/UNITS/air_temp", "Fahrenheit");
    mesopy(replay, "latest").lists("STATION", "STID", "KSLC", "WBB");
    mesopy(replay, "nearesttime")
        .station("KSLC")
        .has("OBSERVATIONS/air_temp_value_1", KSLC_AIR_TEMP);
    mesopy(replay, "metadata").lists("STATION", "STID", "KSLC", "WBB");
    assertThat(mesopy(replay, "variables").json().getJsonArray("VARIABLES")).isNotEmpty();
    assertThat(mesopy(replay, "networks").each("MNET", "ID")).contains("1", "153");
    assertThat(mesopy(replay, "networktypes").each("MNETCAT", "ID")).hasSize(14);
    mesopy(replay, "stid=nope", 2).has("/SUMMARY/NUMBER_OF_OBJECTS", "0"); // MesoPy returns None
    assertThat(mesopy(replay, "climatology", -1).at("/SUMMARY/RESPONSE_MESSAGE"))
        .asString()
        .startsWith("startclim:");
    replay.assertFinished();
  }

  @Test
  @Tag("long")
  void synopticpySeesWhatWasPut() throws Exception {
    assertThat(
            SYNOPTICPY.live(
                node.port(),
                base -> ClientPrograms.python(folder, "synoptic", SYNOPTICPY.script(), base)))
        .contains("SynopticPy: ");
  }

  @Test
  @Tag("long")
  void mesopySeesWhatWasPut() throws Exception {
    assertThat(
            MESOPY.live(
                node.port(),
                base -> ClientPrograms.python(folder, "MesoPy", MESOPY.script(), base)))
        .contains("MesoPy: ");
  }

  @Test
  @Tag("long")
  void everyCallThatIsDescribedCanBeMadeByItsExamples() throws Exception {
    try (var own = new NodeFixture(folder.resolve("described"))) {
      own.put(ROWS.getBytes(StandardCharsets.UTF_8));
      own.put(STATIONS.getBytes(StandardCharsets.UTF_8));
      String url = "http://127.0.0.1:" + own.port();
      assertThat(ClientPrograms.python(folder, "openapi_core", "call_described.py", url))
          .contains("openapi-core: 61 calls");
    }
  }
}
