package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StationServiceGrpcClient;

/**
 * Every interface gives a row the same position at its owner, at a peer, at a peer that merges
 * versions because it has records of its own, and at a copy.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OnePositionIT {
  private static final String ROWS =
      """
      network,station,time,latitude,longitude,surface_altitude[m],air_temperature[Cel],surface_air_pressure[hPa]
      n,FIXED,2024-01-10T12:00:00Z,46.0,7.0,500,10.0,910.0
      n,FIXED,2024-01-20T12:00:00Z,46.0,7.0,500,10.0,910.0
      n,FIXED,2024-02-10T12:00:00Z,,,,10.0,910.0
      n,LISTED,2024-01-10T12:00:00Z,,,,10.0,910.0
      n,MIXED,2024-01-10T12:00:00Z,30.0,7.0,500,10.0,910.0
      n,MIXED,2024-02-10T12:00:00Z,,,,10.0,910.0
      n,ROWS,2024-01-10T12:00:00Z,20.0,7.0,500,10.0,910.0
      n,ROWS,2024-02-10T12:00:00Z,22.0,7.0,900,10.0,910.0
      n,SHIP,2024-01-20T12:00:00Z,10.0,7.0,0,10.0,910.0
      n,SHIP,2024-01-20T18:00:00Z,11.0,7.0,0,10.0,910.0
      n,SHIP,2024-01-20T21:00:00Z,12.0,7.0,0,10.0,910.0
      n,REMOTE,2024-01-20T12:00:00Z,5.0,7.0,0,10.0,910.0
      """;
  private static final String TABLE = "/erddap/tabledap/network_n.csv0?";
  private static final String FIXED = TABLE + "latitude,longitude,altitude&station=%22FIXED%22";
  private static final String PRESSURES =
      TABLE + "air_pressure_at_mean_sea_level&.derive=true&station=%22";

  private Federation clusters;
  private long commitBefore;

  static List<String> names() {
    return List.of("owner", "peer", "merging", "copy");
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    clusters = new Federation(folder, names());
    NodeFixture owner = clusters.start("owner", "");
    owner.put(
        "network,station,latitude,longitude,elevation_m\nn,LISTED,50.0,7.0,900\nn,MIXED,32.0,7.0,900\nn,EDGE,40.0,7.49,0\n"
            .getBytes(UTF_8));
    var hours = new StringBuilder("network,station,time,air_temperature[Cel]\n");
    for (String day : List.of("01-10", "11-10")) {
      for (int hour = 0; hour < 24; hour++) {
        hours.append("n,EDGE,2024-%sT%02d:00:00Z,%2$d\n".formatted(day, hour));
      }
    }
    owner.put(hours.toString().getBytes(UTF_8));
    owner.put(
        "network,station,time,BattMin[V]\nn,LOGGER,2020-01-01T00:00:00Z,12\n".getBytes(UTF_8));
    commitBefore = owner.put(ROWS.getBytes(UTF_8)).getCommit();
    owner.compact();
    // These responses are cached before the moves.
    text("owner", FIXED);
    text("owner", "/overview.csv");
    owner.rows(query("FIXED").build());
    move("owner", "FIXED", "2024-01-15", "48.0", "9.0");
    move("owner", "SHIP", "2024-01-15", "48.0", "9.0");
    move("owner", "EDGE", "2024-03-01", "40.0", "7.51");
    clusters.start("peer", "", clusters.peer("owner"));
    clusters.start("merging", "", clusters.peer("owner"));
    NodeFixture copy =
        clusters.start("copy", "", clusters.peer("owner", "pull: {networks: [n], every: 1s}"));
    clusters.settle();
    move("merging", "REMOTE", "2024-01-15", "6.0", "9.0");
    NodeFixture.eventually(
        "the copy",
        () -> assertThat(copy.count(query("FIXED").setScope(Scope.SCOPE_LOCAL))).isEqualTo(3));
  }

  @AfterAll
  void stop() {
    clusters.close();
  }

  private void move(String at, String station, String date, String latitude, String longitude) {
    var request = EditRequest.newBuilder();
    request
        .addEditsBuilder()
        .setNetwork("n")
        .setStation(station)
        .setFromUs(Timestamps.parse(date))
        .getDescribeBuilder()
        .setLatitude(latitude)
        .setLongitude(longitude)
        .setElevationM("900");
    NodeFixture.await(
        clusters.at(at).call(StationServiceGrpcClient.Edit, List.of(request.build())));
  }

  private String text(String at, String path) {
    return new HttpProbe(clusters.at(at).port()).get(path).expect(200).text();
  }

  private static QueryRequest.Builder query(String station) {
    var query = QueryRequest.newBuilder();
    query
        .getSelectionBuilder()
        .addStations(station)
        .setFromUs(0)
        .setToUs(Timestamps.parse("2025-01-01"));
    return query;
  }

  private static QueryRequest.Builder near(String station, double latitude) {
    var query = query(station).addVariables("air_temperature");
    query
        .getSelectionBuilder()
        .getBboxBuilder()
        .setWest(0)
        .setEast(10)
        .setSouth(latitude - 0.1)
        .setNorth(latitude + 0.1);
    return query;
  }

  /** The id, latitude, elevation in feet and number of rows of each station around a point. */
  private List<String> around(String at, String point) {
    return new JsonObject(
            text(
                at,
                "/v2/stations/timeseries?start=202401010000&end=202403010000&radius="
                    + point
                    + ",5"))
        .getJsonArray("STATION", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .map(one ->
                "%s %s %.0f %d"
                    .formatted(
                        one.getString("STID"),
                        one.getString("LATITUDE"),
                        Double.valueOf(one.getString("ELEVATION")),
                        one.getJsonObject("OBSERVATIONS").getJsonArray("date_time").size()))
            .toList();
  }

  private String edr(String at, String point) {
    return text(
        at,
        "/edr/collections/insitu-observations/radius?within=5&within-units=km&datetime=2024-01-01T00:00:00Z/2024-03-01T00:00:00Z&coords=POINT("
            + point.replace(" ", "%20")
            + ")");
  }

  @ParameterizedTest
  @MethodSource("names")
  void rowsWithoutCoordinatesAreAtTheRecordedPosition(String at) {
    assertThat(text(at, TABLE + "station,latitude&latitude%3E49")).isEqualTo("LISTED,50.0\n");
    assertThat(text(at, TABLE + "latitude&station=%22MIXED%22")).isEqualTo("30.0\n32.0\n");
    assertThat(edr(at, "7 32")).contains("2024-02-10T12").doesNotContain("2024-01-10T12");
    assertThat(text(at, PRESSURES + "MIXED%22")).isEqualTo(text(at, PRESSURES + "ROWS%22"));
  }

  @ParameterizedTest
  @MethodSource("names")
  void aMoveReplacesRepeatedCoordinates(String at) {
    NodeFixture node = clusters.at(at);
    var high = query("FIXED").addVariables("air_temperature");
    high.getSelectionBuilder()
        .addWhereBuilder()
        .setVariable("surface_altitude")
        .setOp(Condition.Op.GT)
        .addValues("800");
    List<String> pressures = text(at, PRESSURES + "ROWS%22").lines().toList();

    assertThat(text(at, FIXED)).isEqualTo("46.0,7.0,500.0\n48.0,9.0,900.0\n48.0,9.0,900.0\n");
    assertThat(text(at, FIXED + "&latitude%3E47")).hasLineCount(2);
    assertThat(node.rows(query("FIXED").build()).get(1)).contains("=48.0", "=900");
    assertThat(node.count(near("FIXED", 46))).isEqualTo(1);
    assertThat(node.count(near("FIXED", 48))).isEqualTo(2);
    assertThat(node.count(high)).isEqualTo(1);
    assertThat(text(at, PRESSURES + "FIXED%22").lines())
        .containsExactly(pressures.get(0), pressures.get(1), pressures.get(1));
    assertThat(
            text(
                at,
                "/stats.csv?station=FIXED&var=air_pressure_at_mean_sea_level&derive=true&stat=mean&every=all&from=2024-01-15&to=2024-03-01"))
        .contains(",1014.39,");
    assertThat(around(at, "46,7")).containsExactly("FIXED 46.0 1640 1");
    assertThat(around(at, "48,9")).containsExactly("FIXED 48.0 2953 2");
    assertThat(edr(at, "9 48"))
        .contains("2024-01-20T12", "2024-02-10T12")
        .doesNotContain("2024-01-10T12", "SHIP");
    assertThat(text(at, "/v2/stations/metadata?stid=FIXED&radius=48,9,5")).contains("FIXED");
  }

  @ParameterizedTest
  @MethodSource("names")
  void shipsAndRawRowsKeepTheirCoordinates(String at) {
    assertThat(text(at, TABLE + "latitude&station=%22SHIP%22")).isEqualTo("10.0\n11.0\n12.0\n");
    assertThat(text(at, FIXED + "&.raw=true&latitude%3C47"))
        .isEqualTo("46.0,7.0,500.0\n".repeat(2));
    assertThat(clusters.at(at).count(near("FIXED", 46).setRaw(true))).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("names")
  void aMoveThatOnlyRowsShowMakesTwoSites(String at) {
    assertThat(around(at, "20,7")).containsExactly("ROWS 20.0 1640 1");
    assertThat(around(at, "22,7")).containsExactly("ROWS 22.0 2953 1");
  }

  @ParameterizedTest
  @MethodSource("names")
  void aChangedZoneIsAssumedAndNamed(String at) {
    String report = "/report.html?station=EDGE&month=2024-";
    assertThat(text(at, report + "01")).contains("00:00, UTC;", "7.49° E", "zone has changed");
    assertThat(text(at, report + "11")).contains("00:00, UTC+01:00;", "7.51° E");
    assertThat(text(at, "/indices.csv?network=n&index=TXx&every=year&from=2024&to=2025").lines())
        .filteredOn(line -> line.contains("EDGE"))
        .singleElement()
        .asString()
        .contains("zone_assumed")
        .endsWith("+01:00");
  }

  @Test
  void aPeerAppliesItsOwnMove() {
    assertThat(text("merging", TABLE + "latitude&station=%22REMOTE%22")).isEqualTo("6.0\n");
    assertThat(clusters.at("merging").count(near("REMOTE", 6))).isEqualTo(1);
    assertThat(around("merging", "6,9")).containsExactly("REMOTE 6.0 2953 1");
  }

  @Test
  void anEarlierCommitHasNoMove() {
    assertThat(clusters.at("owner").count(near("FIXED", 46).setAsOfCommit(commitBefore)))
        .isEqualTo(2);
  }

  @Test
  void anEarlierCommitHasThePlacesOfItsRows() throws Exception {
    NodeFixture owner = clusters.at("owner");
    put("CART,2024-01-20T12:00:00Z,-10.0,7.0,500");
    move("owner", "CART", "2024-01-15", "-20.0", "9.0");
    long fixed = put("CART,2024-01-20T13:00:00Z,-10.0,7.0,500").getCommit();
    put("CART,2024-01-20T14:00:00Z,-11.0,7.0,500");
    put("CART,2024-01-20T15:00:00Z,-12.0,7.0,500");
    owner.compact();

    assertThat(owner.count(near("CART", -20))).isZero();
    assertThat(owner.count(near("CART", -20).setAsOfCommit(fixed))).isEqualTo(2);
    assertThat(
            text(
                "owner",
                "/stats.csv?station=CART&var=air_temperature&stat=mean&every=1d&from=2024-01-20&to=2024-01-21&zone=solar&as-of="
                    + fixed))
        .contains("+01:00");
  }

  @ParameterizedTest
  @CsvSource({"BACK,BACK", "FORMER,RENAMED"})
  void aDownloadThatOverwritesCoordinatesIsReported(String stored, String current) {
    NodeFixture owner = clusters.at("owner");
    put(stored + ",2024-01-20T12:00:00Z,-30.0,7.0,500");
    move("owner", stored, "2024-01-15", "-32.0", "9.0");
    if (!stored.equals(current)) {
      var rename = EditRequest.newBuilder();
      rename.addEditsBuilder().setNetwork("n").setStation(stored).setRename(current);
      NodeFixture.await(owner.call(StationServiceGrpcClient.Edit, List.of(rename.build())));
    }
    String download =
        text(
            "owner",
            "/erddap/tabledap/network_n.csv?network,station,time,latitude,longitude,air_temperature&station=%22"
                + current
                + "%22");
    Predicate<String> reported =
        text -> text.contains(current + " now have the coordinates of its move");

    assertThat(owner.put(download.getBytes(UTF_8)).getWarningsList()).anyMatch(reported);
    assertThat(put(current + ",2024-01-21T12:00:00Z,-32.0,9.0,900").getWarningsList())
        .as("a new row")
        .noneMatch(reported);
    assertThat(put(current + ",2024-01-20T12:00:00Z,-30.0,7.0,500").getWarningsList())
        .as("another correction")
        .noneMatch(reported);
  }

  private PutResponse put(String placed) {
    String header = ROWS.lines().findFirst().orElseThrow();
    return clusters
        .at("owner")
        .put("%s\nn,%s,10.0,910.0\n".formatted(header, placed).getBytes(UTF_8));
  }

  @ParameterizedTest
  @MethodSource("names")
  void anOwnColumnOfAnotherStationIsKnown(String at) {
    String stats = "/stats.csv?station=n/FIXED&stat=mean&every=all&from=2024&to=2025&var=temp,";

    assertThat(
            clusters
                .at(at)
                .rows(query("FIXED").addVariables("temp").addVariables("BattMin").build()))
        .hasSize(3);
    assertThat(text(at, stats + "BattMin")).contains("FIXED");
    assertThat(
            new HttpProbe(clusters.at(at).port()).get(stats + "BattMin,BattMax").expect(400).text())
        .contains("unknown variable 'BattMax'");
  }

  @Test
  void theOverviewHasTheNewSite() throws InterruptedException {
    NodeFixture.eventually(
        "the overview",
        () ->
            assertThat(text("owner", "/overview.csv?station=FIXED"))
                .containsPattern(",48(\\.0)?,9(\\.0)?,900"));
  }
}
