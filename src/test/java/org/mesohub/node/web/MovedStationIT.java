package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.BoundingBox;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationFields;
import org.mesohub.proto.v1.StationSensor;
import org.mesohub.proto.v1.StationServiceGrpcClient;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag;

/**
 * ROOF moves from Utah to California between its two rows. SHED stays at the old site and TWIN has
 * always been at the new one, with the same values, so they are the oracles. BARN becomes FARM.
 */
@Timeout(120)
class MovedStationIT {
  private static final String STATIONS =
      """
      network,station,name,latitude,longitude,elevation_m,timezone
      lab,ROOF,Roof,40.5,-111.5,1300,America/Denver
      lab,SHED,Shed,40.5,-111.5,1300,America/Denver
      lab,TWIN,Twin,38.5,-121.5,200,America/Los_Angeles
      lab,BARN,Barn,50.5,8.5,100,Europe/Berlin
      """;

  private static final String HEADER =
      "network,station,time,air_temperature[Cel],surface_air_pressure[hPa]\n";
  private static final String FIRST = "2024-06-01T12:00:00Z";
  private static final String MOVE = "2024-06-03T00:00:00Z";
  private static final String SECOND = "2024-06-05T12:00:00Z";

  private static final String TABLE = "/erddap/tabledap/network_lab.";
  private static final String POSITIONS =
      TABLE + "csv0?time,latitude,longitude,altitude&station=%22ROOF%22";
  private static final String SERIES = "/v2/stations/timeseries?obtimezone=local&";
  private static final String EARLY = "&start=202406010000&end=202406020000";
  private static final String LATE = "&start=202406050000&end=202406060000";
  private static final String BOTH = "&start=202406010000&end=202406060000";
  private static final String OLD_BOX = "bbox=-112,40,-111,41";
  private static final String NEW_BOX = "bbox=-122,38,-121,39";
  private static final String MAP = "/pages/field?time=";
  private static final String DAYS = "/stats.csv?var=air_temperature&stat=mean&every=day";
  private static final String PRESSURES = TABLE + "csv0?altimeter_setting&.derive=true&station=%22";

  /** Responses that the move changes. */
  private static final List<String> CHANGED =
      List.of(
          POSITIONS,
          PRESSURES + "ROOF%22",
          SERIES + "stid=ROOF" + LATE,
          SERIES + NEW_BOX + BOTH,
          "/v2/stations/metadata?stid=ROOF",
          MAP + SECOND,
          "/pages/stations?q=ROOF",
          DAYS + "&station=ROOF&zone=station&from=2024-06-04");

  private static final Map<String, HttpProbe.Reply> before = new HashMap<>();

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;
  private static long commitBefore;

  @BeforeAll
  static void move() {
    node = new NodeFixture(folder);
    http = new HttpProbe(node.port());
    put(STATIONS);
    var rows = new StringBuilder(HEADER);
    for (String station : List.of("BARN", "ROOF", "SHED", "TWIN")) {
      rows.append(
          "lab,%s,%s,20.0,870.0\nlab,%1$s,%s,22.0,990.0\n".formatted(station, FIRST, SECOND));
    }
    commitBefore = put(rows.toString());
    CHANGED.forEach(path -> before.put(path, http.get(path).expect(200)));
    edit(
        of("ROOF").setFromUs(Timestamps.parse(MOVE)).setDescribe(california()),
        of("ROOF")
            .setSensor(StationSensor.newBuilder().setVariable("air_temperature").setHeightM("1.5")),
        of("ROOF").setDescribe(StationFields.newBuilder().putIdentifiers("wmo", "72572")),
        of("SHED")
            .setFromUs(Timestamps.parse("2024-07-01"))
            .setDescribe(StationFields.newBuilder().setStatus("INACTIVE")));
    edit(of("BARN").setRename("FARM"));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static StationFields.Builder california() {
    return StationFields.newBuilder()
        .setLatitude("38.5")
        .setLongitude("-121.5")
        .setElevationM("200")
        .setTimeZone("America/Los_Angeles");
  }

  private static long put(String file) {
    return node.put(file.getBytes(UTF_8)).getCommit();
  }

  private static StationEdit.Builder of(String station) {
    return StationEdit.newBuilder().setNetwork("lab").setStation(station);
  }

  private static EditResponse edit(StationEdit.Builder... edits) {
    var request = EditRequest.newBuilder();
    List.of(edits).forEach(request::addEdits);
    return NodeFixture.await(node.call(StationServiceGrpcClient.Edit, List.of(request.build())))
        .get(0);
  }

  private static String text(String path) {
    return http.get(path).expect(200).text();
  }

  private static List<JsonObject> stations(String path) {
    JsonArray all = new JsonObject(text(path)).getJsonArray("STATION", new JsonArray());
    return all.stream().map(JsonObject.class::cast).toList();
  }

  private static JsonObject station(String path, String id) {
    return stations(path).stream()
        .filter(one -> one.getString("STID").equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> ids(String path) {
    return stations(path).stream().map(one -> one.getString("STID")).toList();
  }

  private static List<String> site(JsonObject station) {
    return List.of("LATITUDE", "LONGITUDE", "ELEVATION", "TIMEZONE").stream()
        .map(station::getString)
        .toList();
  }

  private static JsonArray times(JsonObject station) {
    return station.getJsonObject("OBSERVATIONS").getJsonArray("date_time");
  }

  private static Selection.Builder roofIn(double west, double south) {
    return Selection.newBuilder()
        .addStations("ROOF")
        .setBbox(
            BoundingBox.newBuilder()
                .setWest(west)
                .setSouth(south)
                .setEast(west + 1)
                .setNorth(south + 1));
  }

  private static String row(String time) {
    return "lab/ROOF@" + Timestamps.parse(time);
  }

  @Test
  void noResponseIsStale() {
    before.forEach((path, old) -> {
      String tag = old.header("etag");
      var now = tag.isEmpty() ? http.get(path) : http.get(path, "if-none-match", tag);
      assertThat(now.status()).as(path).isEqualTo(200);
      assertThat(now.text()).as(path).isNotEqualTo(old.text());
    });
  }

  @Test
  void aRowIsInsideABoxOnlyWhileItsStationWas() {
    var utah = QueryRequest.newBuilder().setSelection(roofIn(-112, 40));
    var california = QueryRequest.newBuilder().setSelection(roofIn(-122, 38));
    assertThat(node.rows(utah.build())).singleElement().asString().startsWith(row(FIRST));
    assertThat(node.rows(california.build())).singleElement().asString().startsWith(row(SECOND));
    assertThat(node.count(utah.clone())).isEqualTo(1);
    assertThat(node.latest(LatestRequest.newBuilder().setSelection(roofIn(-112, 40)).build()))
        .singleElement()
        .asString()
        .startsWith(row(FIRST));
    assertThat(node.rows(utah.setAsOfCommit(commitBefore).build())).hasSize(2);
    assertThat(node.rows(california.setAsOfCommit(commitBefore).build())).isEmpty();
  }

  @Test
  void aBoxFollowsAMoveBetweenRules() {
    put(STATIONS.lines().findFirst().orElseThrow() + "\nbox,ROOF2,Roof,20.5,20.5,5,UTC\n");
    put(HEADER + "box,ROOF2,2023-01-01T00:00Z,20.0,880.0\n");
    var inside = QueryRequest.newBuilder().setSelection(roofIn(20, 20).setStations(0, "ROOF2"));
    assertThat(node.count(inside.clone())).isEqualTo(1);

    var curator = new Curator(node, "ROOF2");
    curator.flag("temp", Instant.EPOCH, Instant.parse(MOVE), ValueFlag.Grade.SUSPECT);
    assertThat(node.count(inside.clone())).isEqualTo(1);
    String move = curator.commit(curator.always().setDescribe(california().setLatitude("0")));
    assertThat(node.count(inside.clone())).isZero();
    curator.withdraw(move);
    assertThat(node.count(inside.clone())).isEqualTo(1);
  }

  @Test
  void tablesHaveThePositionOfEachRow() {
    String first = FIRST + ",40.5,-111.5,1300.0\n";
    String second = SECOND + ",38.5,-121.5,200.0\n";
    assertThat(text(POSITIONS)).isEqualTo(first + second);
    assertThat(text(POSITIONS + "&latitude%3E40")).isEqualTo(first);
    assertThat(text(POSITIONS + "&altitude%3C1000")).isEqualTo(second);
    assertThat(text(TABLE + "csv0?latitude&station=%22ROOF%22&distinct()"))
        .isEqualTo("38.5\n40.5\n");
    assertThat(text(POSITIONS.replace("csv0", "geoJson"))).contains("[-111.5,40.5", "[-121.5,38.5");
    assertThat(text(POSITIONS.replace("csv0", "nccsv"))).contains(first, second);
    byte[] file =
        http.get(POSITIONS.replace("csv0?", "ncCF?station,air_temperature,")).expect(200).bytes();
    assertThat(new String(file, ISO_8859_1))
        .contains(
            "time latitude longitude altitude precise_latitude precise_longitude precise_altitude");
  }

  @Test
  void derivedPressuresUseTheElevationOfTheRow() {
    List<String> old = text(PRESSURES + "SHED%22").lines().toList();
    List<String> moved = text(PRESSURES + "TWIN%22").lines().toList();
    assertThat(old).doesNotContainAnyElementsOf(moved);
    assertThat(text(PRESSURES + "ROOF%22").lines()).containsExactly(old.get(0), moved.get(1));

    String derived = SERIES + "vars=altimeter&stid=ROOF,SHED,TWIN" + BOTH;
    assertThat(altimeter(station(derived, "ROOF")))
        .containsExactly(
            altimeter(station(derived, "SHED")).get(0), altimeter(station(derived, "TWIN")).get(1));

    String means =
        "/stats.csv?var=altimeter_setting&derive=true&stat=mean&from=2024-06-04&station=";
    assertThat(text(means + "ROOF")).isEqualTo(text(means + "TWIN").replace("TWIN", "ROOF"));
    assertThat(text(means + "ROOF&as-of=" + commitBefore))
        .isEqualTo(text(means + "SHED").replace("SHED", "ROOF"));
  }

  private static List<Object> altimeter(JsonObject station) {
    return station.getJsonObject("OBSERVATIONS").getJsonArray("altimeter_set_1d").stream().toList();
  }

  @Test
  void derivedValuesFollowAdjustmentsUnlessTheyAreRaw() {
    put(STATIONS.lines().findFirst().orElseThrow() + "\nfix,HIGH,High,10,10,1300,UTC\n");
    put(HEADER + "fix,HIGH,2023-01-01T00:00Z,20.0,880.0\n");
    edit(
        of("HIGH")
            .setNetwork("fix")
            .setReason("drift")
            .setAdjust(
                ValueAdjustment.newBuilder()
                    .setVariable("surface_air_pressure")
                    .setOffset("-10")
                    .setUnit("hPa")));
    var query =
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().addStations("HIGH"))
            .addVariables("altimeter_setting")
            .setDerive(true);
    assertThat(header(query)).contains("\"adjusted\"");
    assertThat(header(query.setRaw(true)))
        .contains("altimeter_setting")
        .doesNotContain("\"adjusted\"");

    var high =
        QueryRequest.newBuilder()
            .setSelection(
                Selection.newBuilder()
                    .addStations("HIGH")
                    .addWhere(
                        Condition.newBuilder()
                            .setVariable("surface_air_pressure")
                            .setOp(Condition.Op.GT)
                            .addValues("875")
                            .setUnit("hPa")));
    assertThat(node.count(high.clone())).isZero();
    assertThat(node.count(high.setRaw(true))).isEqualTo(1);
  }

  private static String header(QueryRequest.Builder query) {
    return NodeFixture.await(node.call(ObservationServiceGrpcClient.Query, List.of(query.build())))
        .get(0)
        .getHeader()
        .toString();
  }

  @Test
  void theMesonetApiDescribesTheRequestedPeriod() {
    List<String> old = site(station(SERIES + "stid=SHED" + BOTH, "SHED"));
    List<String> moved = site(station(SERIES + "stid=TWIN" + BOTH, "TWIN"));
    JsonObject early = station(SERIES + "stid=ROOF" + EARLY, "ROOF");
    assertThat(site(early)).isEqualTo(old);
    assertThat(early.containsKey("SITING")).isFalse();
    assertThat(early.getJsonObject("SENSOR_VARIABLES").encode())
        .contains("\"air_temp_set_1\":{\"position\":\"1.5\"}");
    assertThat(site(station(SERIES + "stid=ROOF" + LATE, "ROOF"))).isEqualTo(moved);
    assertThat(site(station("/v2/stations/nearesttime?stid=ROOF&attime=202406011200", "ROOF")))
        .isEqualTo(old);
    assertThat(site(station("/v2/stations/latest?stid=ROOF", "ROOF"))).isEqualTo(moved);

    JsonObject both = station(SERIES + "stid=ROOF" + BOTH, "ROOF");
    assertThat(site(both)).isEqualTo(moved);
    assertThat(both.getJsonArray("SITING").stream().map(one -> site((JsonObject) one)))
        .containsExactly(old, moved);
    assertThat(times(both)).containsExactly("2024-06-01T06:00:00-0600", "2024-06-05T05:00:00-0700");
    assertThat(text(SERIES + "output=csv&stid=ROOF" + BOTH))
        .contains("# SITING: START= END=2024-06-02T17:00:00-0700 LATITUDE=40.5");
  }

  @Test
  void theMesonetApiSelectsByWhereAStationWas() {
    assertThat(ids(SERIES + OLD_BOX + EARLY)).containsExactly("ROOF", "SHED");
    assertThat(ids(SERIES + OLD_BOX + LATE)).containsExactly("SHED");
    assertThat(ids(SERIES + "radius=ROOF,1" + EARLY)).containsExactly("ROOF", "SHED");
    assertThat(ids(SERIES + "radius=ROOF,1" + LATE)).containsExactly("ROOF", "TWIN");
    assertThat(times(station(SERIES + OLD_BOX + BOTH, "ROOF")))
        .containsExactly("2024-06-01T06:00:00-0600");
    assertThat(ids("/v2/stations/latest?" + OLD_BOX)).containsExactly("SHED");
    assertThat(ids("/v2/stations/metadata?" + OLD_BOX)).containsExactly("SHED");
    assertThat(ids("/v2/stations/metadata?obrange=20240601,20240602&" + OLD_BOX))
        .containsExactly("ROOF", "SHED");
  }

  @Test
  void aTotalInABoxHasNoRainOfTheFormerSite() {
    put(STATIONS.lines().findFirst().orElseThrow() + "\nwet,GAUGE,Gauge,30.5,30.5,5,UTC\n");
    var rows = new StringBuilder("network,station,time,precipitation_gauge_total[mm]\n");
    for (int hour = 0; hour < 8; hour++) {
      rows.append("wet,GAUGE,2023-01-01T0%d:00Z,%d\n".formatted(hour, 100 + hour));
    }
    put(rows.toString());
    edit(
        of("GAUGE")
            .setNetwork("wet")
            .setFromUs(Timestamps.parse("2023-01-01T05:00:00Z"))
            .setDescribe(StationFields.newBuilder().setLatitude("32.5").setLongitude("30.5")));
    assertThat(text("/v2/stations/precip?bbox=30,32,31,33&start=202301010130&end=202301010700"))
        .contains("\"total_precip_value_1\":2.0");
  }

  @Test
  void aRetiredStationWasActiveBefore() {
    assertThat(ids("/v2/stations/metadata?status=inactive")).containsExactly("SHED");
    assertThat(station(SERIES + "stid=SHED" + BOTH, "SHED").getString("STATUS"))
        .isEqualTo("ACTIVE");
  }

  @Test
  void theMapShowsWhereAStationWas() {
    Map.of(FIRST, 40.5, SECOND, 38.5)
        .forEach((time, latitude) -> {
          var field = new JsonObject(text(MAP + time));
          int roof = field.getJsonArray("station").getList().indexOf("ROOF");
          assertThat(field.getJsonArray("latitude").getDouble(roof)).isEqualTo(latitude);
        });
  }

  @Test
  void localDaysAreInTheZoneThatHeldLongest() {
    for (String zone : List.of("station", "solar")) {
      String days = DAYS + "&zone=" + zone;
      Map.of("SHED", "&to=2024-06-02", "TWIN", "&from=2024-06-03")
          .forEach((like, range) ->
              assertThat(text(days + range + "&station=ROOF"))
                  .isEqualTo(text(days + range + "&station=" + like).replace(like, "ROOF")));
      assertThat(text(days + "&station=ROOF"))
          .isEqualTo(
              text(days + "&station=TWIN").replace("TWIN", "ROOF").replace(",,", ",zone_assumed,"));
      assertThat(text(days + "&" + OLD_BOX)).contains("ROOF");
      assertThat(text(days + "&station=ROOF&as-of=" + commitBefore))
          .isEqualTo(text(days + "&station=SHED").replace("SHED", "ROOF"));
    }
    String days =
        "/v2/stations/statistics?stid=ROOF&vars=air_temp&obtimezone=local&start=20240601&end=";
    assertThat(ids(days + "20240601")).containsExactly("ROOF");
    assertThat(text(days + "20240605")).contains("\"timezone\":\"America/Los_Angeles\"", "SITING");
  }

  @Test
  void aFormerIdFindsTheWholeRecord() {
    assertThat(text(TABLE + "csv0?station,time,latitude&station=%22BARN%22&latitude%3E50"))
        .isEqualTo("FARM," + FIRST + ",50.5\nFARM," + SECOND + ",50.5\n");
    for (String id : List.of("barn", "lab/BARN", "FARM")) {
      assertThat(stations(SERIES + "stid=" + id + BOTH))
          .singleElement()
          .satisfies(farm -> assertThat(farm.getString("STID")).endsWith("FARM"))
          .satisfies(farm -> assertThat(times(farm)).hasSize(2));
    }
    assertThat(ids("/v2/stations/metadata?stid=BARN")).containsExactly("FARM");
    assertThat(text(DAYS + "&zone=station&station=BARN"))
        .contains("FARM")
        .isEqualTo(text(DAYS + "&zone=station&station=FARM"));
    assertThat(text("/pages/stations?q=lab/BARN")).contains("\"key\":\"lab/FARM\"");
    assertThat(text("/pages/series?station=lab/BARN&to=" + SECOND))
        .isEqualTo(text("/pages/series?station=lab/FARM&to=" + SECOND));
    http.get("/plot.png?width=300&station=BARN&to=" + SECOND).expect(200);
  }

  @Test
  void searchesFindOtherIdentifiers() {
    assertThat(text("/pages/stations?q=72572")).contains("\"key\":\"lab/ROOF\"");
    var request = StationsRequest.newBuilder().setName("72572").build();
    assertThat(
            NodeFixture.await(node.call(ObservationServiceGrpcClient.Stations, List.of(request)))
                .get(0)
                .getStationsList())
        .extracting(one -> one.getStation().getId())
        .containsExactly("ROOF");
  }

  @Test
  void anOpenEventStreamFollowsAMoveAndItsWithdrawal() throws Exception {
    put(STATIONS.lines().findFirst().orElseThrow() + "\ncar,VAN,Van,10.5,10,5,UTC\n");
    try (var events =
        new BufferedReader(
            new InputStreamReader(
                http.open("/events?latitude&station=%22VAN%22&.since=0"), UTF_8))) {
      put(HEADER + "car,VAN,2023-01-01T00:00Z,20.0,880.0\n");
      assertThat(nextRow(events)).contains("10.5");
      EditResponse move =
          edit(
              of("VAN")
                  .setNetwork("car")
                  .setFromUs(Timestamps.parse("2023-01-02"))
                  .setDescribe(california()));
      put(HEADER + "car,VAN,2023-01-02T00:00Z,20.0,880.0\n");
      assertThat(nextRow(events)).contains("38.5");
      assertThat(text("/erddap/tabledap/network_car.das"))
          .contains("geospatial_lat_min 10.5", "geospatial_lat_max 38.5");
      edit(StationEdit.newBuilder().setNetwork("car").setWithdraw(move.getEdits(0).getId()));
      put(HEADER + "car,VAN,2023-01-03T00:00Z,20.0,880.0\n");
      assertThat(nextRow(events)).contains("10.5");
    }
  }

  private static String nextRow(BufferedReader events) {
    return events.lines().filter(line -> line.startsWith("data: {")).findFirst().orElseThrow();
  }
}
