package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** Requests as MesoPy sends them, and what it and others look for in the answers. */
class MesonetApiIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,SELV,TMPF,DWPF,SKNT
      1,KSLC,2018-03-16T23:50:00Z,40.77,-111.97,1288.00,50.00,32.00,10.00
      153,WBB,2018-03-16T23:55:00Z,40.77,-111.85,1465.00,48.20,,
      1,KSLC,2018-03-17T00:10:00Z,40.77,-111.97,1288.00,,31.10,0.00
      """;

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder);
    assertThat(node.put(ROWS.getBytes(StandardCharsets.UTF_8)).getStored()).isEqualTo(3);
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static JsonObject get(String path) throws Exception {
    return new JsonObject(text(path));
  }

  private static String text(String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path));
    return HttpClient.newHttpClient()
        .send(request.build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static int code(JsonObject answer) {
    return answer.getJsonObject("SUMMARY").getInteger("RESPONSE_CODE");
  }

  @Test
  void timeSeriesHaveAStationsRowsTogetherAlsoOverMidnight() throws Exception {
    JsonObject answer =
        get(
            "/v2/stations/timeseries?stid=kslc%2Cwbb&start=201803162300&end=201803170010"
                + "&token=YOUR+TOKEN");
    assertThat(code(answer)).isEqualTo(1);
    assertThat(answer.getJsonObject("SUMMARY").getInteger("NUMBER_OF_OBJECTS")).isEqualTo(2);
    JsonObject station = answer.getJsonArray("STATION").getJsonObject(0);
    assertThat(station.getString("STID")).isEqualTo("KSLC");
    assertThat(station.getString("MNET_ID")).isEqualTo("1");
    assertThat(station.getString("LATITUDE")).isEqualTo("40.77");
    assertThat(station.getString("ELEVATION")).isEqualTo("4225.7");
    assertThat(station.getString("ID")).matches("[0-9]+");
    assertThat(station.getJsonObject("PERIOD_OF_RECORD").getString("start"))
        .isEqualTo("2018-03-16T23:50:00Z");
    JsonObject values = station.getJsonObject("OBSERVATIONS");
    assertThat(values.getJsonArray("date_time"))
        .isEqualTo(new JsonArray(List.of("2018-03-16T23:50:00Z", "2018-03-17T00:10:00Z")));
    assertThat(values.getJsonArray("air_temp_set_1").encode()).isEqualTo("[10.0,null]");
    assertThat(values.getJsonArray("dew_point_temperature_set_1d").encode())
        .isEqualTo("[0.0,-0.5]");
    assertThat(values.getJsonArray("wind_speed_set_1").encode()).isEqualTo("[5.1444,0.0]");
    assertThat(answer.getJsonObject("UNITS").getString("air_temp")).isEqualTo("Celsius");
    assertThat(answer.getJsonObject("SUMMARY").getJsonArray("LICENCES").encode())
        .isEqualTo("[{\"cluster\":\"\",\"licence\":\"\",\"networks\":[\"1\",\"153\"]}]");
  }

  @Test
  void aLimitCountsTheNearestStationsThatHaveRowsThen() throws Exception {
    String near = "/v2/stations/nearesttime?radius=40.77,-111.97,20&limit=1&attime=";
    assertThat(stations(get(near + "201803162355&within=3"))).containsExactly("WBB");
    assertThat(stations(get(near + "201803162355&within=30"))).containsExactly("KSLC");
    assertThat(stations(get("/v2/stations/latest?radius=WBB,20&limit=2")))
        .containsExactlyInAnyOrder("WBB", "KSLC");
  }

  @Test
  void aLimitCountsTheNearestStationsThatHaveValuesOfTheVariableThen() throws Exception {
    node.put(
        """
        network,station,time,SLAT,SLON,SELV,TMPF,SKNT
        5,CALM,2018-03-17T10:00:00Z,45.00,-100.00,300.00,50.00,4.00
        5,CALM,2018-03-17T20:00:00Z,45.00,-100.00,300.00,50.00,
        5,WINDY,2018-03-17T20:00:00Z,45.10,-100.00,300.00,50.00,6.00
        """
            .getBytes(StandardCharsets.UTF_8));
    String near = "/v2/stations/nearesttime?radius=45,-100,20&limit=1&attime=201803172000&within=";
    assertThat(stations(get(near + "30"))).containsExactly("CALM");
    assertThat(stations(get(near + "30&vars=wind_speed"))).containsExactly("WINDY");
    assertThat(stations(get(near + "660&vars=wind_speed"))).containsExactly("CALM");
  }

  private static List<String> stations(JsonObject answer) {
    return answer.getJsonArray("STATION").stream()
        .map(station -> ((JsonObject) station).getString("STID"))
        .toList();
  }

  @Test
  void valuesThatFailAreMissingOrFalseOrToldWithWhatTheyFailed() throws Exception {
    node.put(
        """
        network,station,time,TMPF,RELH,relative_humidity_qc[]!text
        7,HOT,2018-03-17T01:00:00Z,50.00,55.00,X
        7,HOT,2018-03-17T02:00:00Z,500.00,56.00,V
        """
            .getBytes(StandardCharsets.UTF_8));
    String url = "/v2/stations/timeseries?stid=hot&start=201803170000&end=201803170300";
    assertThat(observed(get(url)).getJsonArray("air_temp_set_1").encode()).isEqualTo("[10.0,null]");
    assertThat(observed(get(url + "&qc=off")).getJsonArray("air_temp_set_1").encode())
        .isEqualTo("[10.0,260.0]");
    JsonObject marked = get(url + "&qc_remove_data=mark&qc_checks=all&qc_flags=on");
    assertThat(observed(marked).getJsonArray("air_temp_set_1").encode()).isEqualTo("[10.0,false]");
    assertThat(observed(marked).getJsonArray("relative_humidity_set_1").encode())
        .isEqualTo("[false,56.0]");
    JsonObject station = marked.getJsonArray("STATION").getJsonObject(0);
    assertThat(station.getBoolean("QC_FLAGGED")).isTrue();
    assertThat(station.getJsonObject("QC").encode())
        .isEqualTo("{\"air_temp_set_1\":[null,[1]],\"relative_humidity_set_1\":[[1001],null]}");
    JsonObject summary = marked.getJsonObject("QC_SUMMARY");
    assertThat(summary.getInteger("TOTAL_OBSERVATIONS_FLAGGED")).isEqualTo(2);
    assertThat(summary.getDouble("PERCENT_OF_TOTAL_OBSERVATIONS_FLAGGED")).isEqualTo(50.0);
    assertThat(summary.getJsonObject("QC_SHORTNAMES").getString("1")).isEqualTo("sl_range_check");
    JsonObject latest = get("/v2/stations/latest?stid=hot&qc_remove_data=off&qc_flags=on");
    assertThat(observed(latest).getJsonObject("air_temp_value_1").encode())
        .isEqualTo(
            "{\"value\":260.0,\"date_time\":\"2018-03-17T02:00:00Z\","
                + "\"qc\":{\"status\":\"failed\",\"qc_flags\":[1]}}");
    assertThat(get("/v2/qctypes?shortname=sl_range_check").getJsonArray("QCTYPES")).hasSize(1);
    assertThat(get("/v2/networktypes?id=9&token=x").getJsonArray("MNETCAT").encode())
        .contains("\"DESCRIPTION\":\"Fire weather\",\"ID\":\"9\",\"NAME\":\"RAWS\"");
  }

  private static JsonObject observed(JsonObject answer) {
    return answer.getJsonArray("STATION").getJsonObject(0).getJsonObject("OBSERVATIONS");
  }

  @Test
  void aStationComesAsCsvThatCanBePutAgain() throws Exception {
    String url = "/v2/stations/timeseries?output=csv&start=201803160000&end=201803180000&stid=";
    assertThat(text(url + "kslc"))
        .isEqualTo(
            """
            # STATION: KSLC
            # STATION NAME: KSLC
            # LATITUDE: 40.77
            # LONGITUDE: -111.97
            # ELEVATION [ft]: 4225.7
            # STATE:\s
            Station_ID,Date_Time,air_temp_set_1,wind_speed_set_1,dew_point_temperature_set_1d
            ,,Celsius,m/s,Celsius
            KSLC,2018-03-16T23:50:00Z,10.0,5.1444,0.0
            KSLC,2018-03-17T00:10:00Z,,0.0,-0.5
            """);
    assertThat(text(url + "kslc,wbb")).contains("output: csv is for one station");
    assertThat(text(url + "nope")).contains("no observations of this station");
    byte[] again = text(url + "wbb").getBytes(StandardCharsets.UTF_8);
    assertThat(NodeFixture.await(node.putting(again, 0, true)).getRejected()).isZero();
  }

  /** With the names that WindNinja asks GDAL for. */
  @Test
  void stationsAreFeaturesWithAListForEachVariable() throws Exception {
    JsonObject answer =
        get(
            "/v2/stations/timeseries?output=geojson&start=201803160000&end=201803180000&stid=kslc"
                + "&vars=air_temp,wind_speed");
    assertThat(answer.getString("type")).isEqualTo("FeatureCollection");
    assertThat(answer.getJsonObject("SUMMARY").getInteger("NUMBER_OF_OBJECTS")).isOne();
    JsonObject feature = answer.getJsonArray("features").getJsonObject(0);
    assertThat(feature.getJsonObject("geometry").encode())
        .isEqualTo("{\"type\":\"Point\",\"coordinates\":[-111.97,40.77]}");
    JsonObject properties = feature.getJsonObject("properties");
    assertThat(properties.getString("stid")).isEqualTo("KSLC");
    assertThat(properties.getString("mnet_id")).isEqualTo("1");
    assertThat(properties.getJsonArray("date_times").encode())
        .isEqualTo("[\"2018-03-16T23:50:00Z\",\"2018-03-17T00:10:00Z\"]");
    assertThat(properties.getJsonArray("air_temp").encode()).isEqualTo("[10.0,null]");
    assertThat(properties.getJsonArray("wind_speed").encode()).isEqualTo("[5.1444,0.0]");

    JsonObject latest =
        get("/v2/stations/latest?output=geojson&stid=kslc")
            .getJsonArray("features")
            .getJsonObject(0)
            .getJsonObject("properties");
    assertThat(latest.getDouble("wind_speed")).isZero();
    assertThat(latest.getString("wind_speed_date_time")).isEqualTo("2018-03-17T00:10:00Z");
    assertThat(get("/v2/stations/metadata?output=geojson&stid=kslc").getJsonArray("features"))
        .hasSize(1);
  }

  @Test
  void valuesNearestToATimeAreTakenOneByOne() throws Exception {
    JsonObject answer =
        get(
            "/v2/stations/nearesttime?stid=kslc&attime=201803170000&within=30%2C30&units=temp%7CF"
                + "&token=x");
    JsonObject values =
        answer.getJsonArray("STATION").getJsonObject(0).getJsonObject("OBSERVATIONS");
    assertThat(values.getJsonObject("air_temp_value_1").encode())
        .isEqualTo("{\"value\":50.0,\"date_time\":\"2018-03-16T23:50:00Z\"}");
    assertThat(values.getJsonObject("dew_point_temperature_value_1d").encode())
        .isEqualTo("{\"value\":31.1,\"date_time\":\"2018-03-17T00:10:00Z\"}");
  }

  @Test
  void theLatestValueOfEachVariableIsToldHoweverOldItIs() throws Exception {
    JsonObject one = observed(get("/v2/stations/latest?stid=kslc&vars=air_temp"));
    assertThat(one.encode())
        .isEqualTo(
            "{\"air_temp_value_1\":{\"value\":10.0,\"date_time\":\"2018-03-16T23:50:00Z\"}}");
    JsonObject both = get("/v2/stations/latest?stid=kslc,wbb&vars=wind_speed,air_temp");
    assertThat(stations(both)).containsExactlyInAnyOrder("KSLC", "WBB");
    String all = both.getJsonArray("STATION").encode();
    assertThat(all)
        .contains("\"air_temp_value_1\":{\"value\":10.0,\"date_time\":\"2018-03-16T23:50:00Z\"}")
        .contains("\"air_temp_value_1\":{\"value\":9.0,\"date_time\":\"2018-03-16T23:55:00Z\"}")
        .containsOnlyOnce("\"wind_speed_value_1\":{\"value\"")
        .contains("\"wind_speed_value_1\":{\"value\":0.0,\"date_time\":\"2018-03-17T00:10:00Z\"}");
    assertThat(
            stations(
                get("/v2/stations/latest?stid=kslc,wbb&vars=wind_speed,air_temp&varsoperator=and")))
        .containsExactly("KSLC");
    assertThat(code(get("/v2/stations/latest?stid=wbb&vars=wind_speed"))).isEqualTo(2);
  }

  @Test
  void listsOfStationsVariablesAndNetworksHaveASummary() throws Exception {
    JsonObject stations = get("/v2/stations/metadata?network=1%2C2&token=x");
    assertThat(stations.getJsonArray("STATION")).hasSize(1);
    assertThat(code(stations)).isEqualTo(1);
    assertThat(get("/v2/stations/metadata?stid=kslc&stid=wbb").getJsonArray("STATION")).hasSize(2);
    assertThat(stations.encode()).doesNotContain("SENSOR_VARIABLES");
    JsonObject wbb =
        get("/v2/stations/metadata?stid=wbb&sensorvars=1").getJsonArray("STATION").getJsonObject(0);
    assertThat(wbb.getJsonObject("SENSOR_VARIABLES").encode())
        .isEqualTo("{\"air_temp\":{\"air_temp_1\":{}}}");
    assertThat(get("/v2/variables?token=x").getJsonArray("VARIABLES").encode())
        .contains("\"air_temp\":{\"long_name\":");
    assertThat(
            get("/v2/networks?id=153&timeformat=%25Y")
                .getJsonArray("MNET")
                .getJsonObject(0)
                .getString("ID"))
        .isEqualTo("153");
  }

  @Test
  void nothingFoundAndABadRequestHaveTheNumbersThatClientsLookFor() throws Exception {
    assertThat(code(get("/v2/stations/latest?stid=nope&token=x"))).isEqualTo(2);
    assertThat(code(get("/v2/stations/timeseries?stid=kslc&token=x"))).isEqualTo(400);
    assertThat(code(get("/v2/stations/percentiles?stid=kslc&token=x"))).isEqualTo(400);
  }

  @Test
  void timesAreThoseOfTheStationsClockWhereAListNamesItsZone() throws Exception {
    node.put(
        """
        network,station,time,TMPF,SKNT
        9,ROOF,2018-03-17T06:30:00Z,50.00,
        9,YARD,2018-03-17T06:30:00Z,50.00,4.0
        """
            .getBytes(StandardCharsets.UTF_8));
    assertThat(
            node.put(
                    """
                    {"STATION": [{"STID": "ROOF", "MNET_ID": "9", "TIMEZONE": "America/Denver"}],
                     "SUMMARY": {"RESPONSE_MESSAGE": "OK"}}
                    """
                        .getBytes(StandardCharsets.UTF_8))
                .getStored())
        .isOne();
    String url =
        "/v2/stations/timeseries?network=9&start=201803170000&end=201803180000&obtimezone=local";
    JsonObject roof =
        NodeFixture.eventually(
            "the list counts",
            () -> {
              JsonArray stations = json(url).getJsonArray("STATION");
              assertThat(stations).hasSize(2);
              JsonObject station = stations.getJsonObject(0);
              assertThat(station.getString("TIMEZONE")).isEqualTo("America/Denver");
              return station;
            });
    assertThat(roof.getJsonObject("OBSERVATIONS").getJsonArray("date_time").encode())
        .isEqualTo("[\"2018-03-17T00:30:00-0600\"]");
    assertThat(observed(get(url + "&stid=yard")).getJsonArray("date_time").encode())
        .isEqualTo("[\"2018-03-17T06:30:00+0000\"]");
    assertThat(observed(get(url + "&timeformat=%25d.%25m.+%25H:%25M")).getJsonArray("date_time"))
        .containsExactly("17.03. 00:30");
    JsonArray both =
        get(url + "&vars=air_temp,wind_speed&varsoperator=and").getJsonArray("STATION");
    assertThat(both).hasSize(1);
    assertThat(both.getJsonObject(0).getString("STID")).isEqualTo("YARD");
  }

  @Test
  void sensorsAreCountedWithinAStationAndSnowIsToldLikeRain() throws Exception {
    node.put(
        """
        network,station,time,soil_temperature[Cel]@-0.05,soil_temperature[Cel]@-0.2,surface_snow_thickness[mm]
        8,DEEP,2018-03-17T06:30:00Z,,4.5,5
        8,BOTH,2018-03-17T06:30:00Z,1.5,2.5,
        8,LOST,2018-03-17T06:30:00Z,-9999.00,2.6,
        """
            .getBytes(StandardCharsets.UTF_8));
    String url = "/v2/stations/timeseries?network=8&start=201803170000&end=201803180000&stid=";
    for (Object station : get(url + "deep,both").getJsonArray("STATION")) {
      JsonObject observed = ((JsonObject) station).getJsonObject("OBSERVATIONS");
      if (((JsonObject) station).getString("STID").equals("DEEP")) {
        assertThat(observed.getJsonArray("soil_temp_set_1")).containsExactly(4.5);
        assertThat(observed.getJsonArray("snow_depth_set_1")).containsExactly(5.0);
        assertThat(observed.containsKey("soil_temp_set_2")).isFalse();
      } else {
        assertThat(observed.getJsonArray("soil_temp_set_1")).containsExactly(1.5);
        assertThat(observed.getJsonArray("soil_temp_set_2")).containsExactly(2.5);
      }
    }
    assertThat(get("/v2/stations/latest?stid=lost").encode())
        .as("a sensor without a value keeps its number")
        .contains("soil_temp_value_2")
        .doesNotContain("soil_temp_value_1");
  }

  @Test
  void whatSharesANameHasTheUnitThatIsTold() throws Exception {
    node.put(
        """
        network,station,time,GUST,wind_gust[km/h],wind_gust[Cel]#1
        6,USUAL,2018-03-17T06:30:00Z,10.00,,
        6,OWN,2018-03-17T06:30:00Z,,36.0,7.5
        """
            .getBytes(StandardCharsets.UTF_8));
    JsonObject answer = get("/v2/stations/latest?network=6");
    assertThat(answer.getJsonObject("UNITS").getString("wind_gust")).isEqualTo("m/s");
    assertThat(answer.getJsonObject("UNITS").getString("wind_gust_in_Celsius"))
        .isEqualTo("Celsius");
    assertThat(answer.getJsonArray("STATION").encode())
        .contains(
            "\"wind_gust_value_1\":{\"value\":5.1444,", "\"wind_gust_value_1\":{\"value\":10.0,")
        .contains("\"wind_gust_in_Celsius_value_1\":{\"value\":7.5,");
    JsonObject english = get("/v2/stations/latest?network=6&units=english");
    assertThat(english.getJsonObject("UNITS").getString("wind_gust")).isEqualTo("knots");
    assertThat(english.getJsonArray("STATION").encode()).contains("\"value\":19.4");
  }

  private static JsonObject json(String path) {
    try {
      return get(path);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void emptyStationsAndPeriodsOfRecordAreToldWhenAskedFor() throws Exception {
    String url = "/v2/stations/timeseries?stid=kslc,wbb&start=201803170000&end=201803180000";
    assertThat(get(url).getJsonArray("STATION")).hasSize(1);
    JsonArray all = get(url + "&showemptystations=1").getJsonArray("STATION");
    assertThat(all).hasSize(2);
    assertThat(all.getJsonObject(1).getJsonObject("OBSERVATIONS")).isEmpty();
    String list = "/v2/stations/metadata?stid=kslc,wbb&obrange=";
    assertThat(get(list + "201803170000").getJsonArray("STATION")).hasSize(1);
    assertThat(get(list + "201803160000,201803162355").getJsonArray("STATION")).hasSize(2);
    assertThat(get(list + "201901010000").getJsonArray("STATION")).isEmpty();
  }
}
