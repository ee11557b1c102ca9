package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.grpc.OverviewCodec;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.OverviewRequest;
import org.mesohub.proto.v1.OverviewResponse;
import org.mesohub.proto.v1.OverviewServiceGrpcClient;

/** The overview of one node whose clock stands still. Each test has its own network. */
class OverviewIT {
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:%d
      networks: {aliases: {public: open, hidden: secret}}
      federation: {policies: {secret: private}}
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, curate]}
          - {principal: guest, token: guest-token, rights: [read], networks: [open]}
      """;
  private static final String OPS = "Bearer ops-token";
  private static final Instant NOW = Instant.parse("2024-03-10T12:00:00Z");
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    String yaml = CONFIG.formatted(folder.resolve("data"), FreePorts.some(1).get(0));
    node =
        new NodeFixture(
            ConfigFile.parse("test", yaml, folder), () -> NOW.getEpochSecond() * 1_000_000);
    http = new HttpProbe(node.port());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void put(String csv) {
    http.send(
            http.request("/observations", "authorization", OPS, "content-type", "text/csv")
                .POST(HttpRequest.BodyPublishers.ofString(csv)))
        .expect(200);
  }

  /** Rows whose cells are a function of the number of later ones. */
  private static String rows(
      String station, long age, long interval, int count, IntFunction<Object> cells) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            "%s,%s,%s\n"
                .formatted(
                    station.replace('/', ','),
                    NOW.minusSeconds(age + i * interval),
                    cells.apply(i)))
        .collect(Collectors.joining());
  }

  private static void temperatures(String station, long age, long interval, int count) {
    put(
        "network,station,time,air_temperature[Cel]\n"
            + rows(station, age, interval, count, i -> 5 + i % 3));
  }

  private static void edit(String station, String change) {
    String[] key = station.split("/", -1);
    String body =
        "{\"edits\":[{\"network\":\"%s\",\"station\":\"%s\",\"reason\":\"visit\",%s}]}"
            .formatted(key[0], key[1], change.replace('\'', '"'));
    call("StationService/Edit", body);
  }

  private static void call(String method, String body) {
    http.send(
            http.request(
                    "/mesohub.v1." + method,
                    "authorization",
                    OPS,
                    "content-type",
                    "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)))
        .expect(200);
  }

  private static JsonObject overview(String query) {
    return new JsonObject(
        http.get("/overview.json?wait=600&" + query, "authorization", OPS).expect(200).text());
  }

  private static List<JsonObject> stations(String query) {
    return overview(query).getJsonArray("stations").stream().map(JsonObject.class::cast).toList();
  }

  private static List<String> column(String query, String name) {
    return stations(query).stream().map(row -> String.valueOf(row.getValue(name))).toList();
  }

  @Test
  void judgesEachStationByTheClockAndItsOwnInterval() {
    temperatures("age/OK", 60, 300, 50);
    temperatures("age/LATE", 1_200, 300, 50);
    temperatures("age/DAILY", 36 * HOUR, DAY, 50);
    temperatures("age/WEEKS", 40 * DAY, 600, 50);
    temperatures("age/YEARS", 1_826 * DAY, HOUR, 50);
    temperatures("age/AHEAD", 2 * DAY, HOUR, 50);
    temperatures("age/AHEAD", -400 * DAY, HOUR, 1);
    temperatures("age/GONE", 9 * DAY, HOUR, 5);
    edit("age/GONE", "'describe':{'status':'INACTIVE'}");
    edit("age/NEW", "'describe':{'name':'Peñón'}");

    assertThat(stations("network=age"))
        .map(row ->
            tuple(
                row.getString("station"),
                row.getString("state"),
                row.getLong("age"),
                row.getLong("interval")))
        .containsExactly(
            tuple("AHEAD", "silent", 2 * DAY, HOUR),
            tuple("WEEKS", "silent", 40 * DAY, 600L),
            tuple("YEARS", "silent", 1_826 * DAY, HOUR),
            tuple("LATE", "late", 1_200L, 300L),
            tuple("DAILY", "ok", 36 * HOUR, DAY),
            tuple("OK", "ok", 60L, 300L),
            tuple("NEW", "silent", null, null));
    assertThat(column("network=age&search=penon", "station")).containsExactly("NEW");
    assertThat(column("network=age&sort=-age&offset=1&limit=2", "station"))
        .containsExactly("WEEKS", "AHEAD");
    JsonObject counted = overview("network=age&state=late,ok&limit=0");
    assertThat(counted.getInteger("total")).isEqualTo(3);
    assertThat(counted.getJsonObject("counts").encode())
        .isEqualTo("{\"ok\":2,\"late\":1,\"silent\":4,\"suspect\":0,\"maintenance\":0}");
    assertThat(
            new JsonObject(http.get("/pages/holdings", "authorization", OPS).text())
                .getJsonArray("silent")
                .encode())
        .contains("age/WEEKS", "age/YEARS")
        .doesNotContain("age/DAILY", "age/GONE");

    edit("age/LATE", "'describe':{'attributes':{'interval':'1h'}}");
    assertThat(column("station=age/LATE", "state")).containsExactly("ok");
  }

  @Test
  void showsTheValuesOfAlternatingRowsButNoOldOnes() {
    put(
        "network,station,time,air_temperature[[degF]],wind_speed[m/s],relative_humidity[%],BattV[V]\n"
            + rows(
                "mix/A",
                0,
                300,
                40,
                i -> i == 39 ? ",,80," : i % 2 == 0 ? (50 + i) + ",,," : ",3.5,,12.4"));
    assertThat(
            http.get(
                    "/overview.csv?network=mix&wait=600&var=temp,wind_speed,RELH",
                    "authorization",
                    OPS)
                .text())
        .isEqualTo(
            """
            network,station,name,state,time,age[s],interval[s],air_temperature[[degF]],wind_speed[m/s],relative_humidity[%],\
            today_min[[degF]],today_max[[degF]],today_rain[mm],zone,battery,battery_unit,findings,latitude[deg],longitude[deg],elevation[m],maintenance_until
            mix,A,,ok,2024-03-10T12:00:00Z,0,300,50,3.5,,50,88,,UTC,12.4,V,,,,,
            """);
    assertThat(column("network=mix&units=metric", "air_temperature")).containsExactly("10");
  }

  @Test
  void aStuckSensorIsSuspectUntilItIsFlaggedAndRecovers() {
    put(
        "network,station,time,air_temperature[Cel]\n"
            + rows("stuck/NOW", 0, HOUR, 120, i -> i < 30 ? 4.3 : 3 + i % 7 / 10.0)
            + rows("stuck/PAST", 0, HOUR, 120, i -> i > 20 && i < 50 ? 4.3 : 3 + i % 7 / 10.0));
    assertThat(column("network=stuck", "state")).containsExactly("suspect", "suspect");
    assertThat(column("station=stuck/NOW", "findings").get(0))
        .contains("Temperature frozen since Sat 9 Mar 2024 07:00 UTC");

    String period = "'fromUs':" + NOW.minusSeconds(30 * HOUR).getEpochSecond() * 1_000_000;
    edit("stuck/NOW", period + ",'flag':{'variable':'air_temperature','grade':'SUSPECT'}");
    edit(
        "stuck/PAST",
        "'toUs':%d,'flag':{'variable':'all','grade':'SUSPECT'}".formatted(micros(-HOUR)));
    assertThat(column("network=stuck", "findings"))
        .containsExactly("[\"Flagged suspect: temperature\"]", "[]");
    edit("stuck/NOW", period + ",'flag':{'variable':'air_temperature','grade':'BAD'}");
    assertThat(stations("station=stuck/NOW"))
        .map(row ->
            tuple(
                row.getString("state"), row.getValue("air_temperature"), row.getValue("today_max")))
        .containsExactly(tuple("suspect", null, null));
  }

  @Test
  void aSpikeIsOneEventUntilItIsDismissed() {
    put(
        "network,station,time,air_temperature[Cel]\n"
            + rows("spike/TODAY", 0, 600, 400, i -> i == 6 * 11 ? 21.5 : 3 + i % 7 / 10.0)
            + rows(
                "spike/PAST",
                0,
                HOUR,
                800,
                i -> i == 24 * 29 || i == 24 * 31 ? 21.5 : 3 + i % 7 / 10.0));
    assertThat(stations("network=spike"))
        .map(row -> tuple(row.getString("state"), row.getDouble("today_max")))
        .containsExactly(tuple("suspect", 3.6), tuple("suspect", 21.5));
    JsonArray events = stations("station=spike/PAST").get(0).getJsonArray("events");
    assertThat(events).hasSize(1);
    assertThat(events.getJsonObject(0).getMap())
        .containsEntry("check", "spike")
        .containsEntry("from", "2024-02-10T12:00:00Z");

    edit(
        "spike/PAST",
        "'toUs':%d,'note':'%s'"
            .formatted(micros(-28 * DAY), events.getJsonObject(0).getString("dismissal")));
    edit("spike/PAST", "'rename':'NEXT'");
    edit("spike/TODAY", "'note':'[dismissed] persistence air_temperature'");
    assertThat(column("network=spike&state=ok", "station")).containsExactly("NEXT");

    put("network,station,time,air_temperature[Cel]\n" + rows("spike/NEXT", DAY, HOUR, 1, i -> 25));
    assertThat(column("network=spike&state=ok", "station")).isEmpty();
  }

  private static long micros(long secondsFromNow) {
    return (NOW.getEpochSecond() + secondsFromNow) * 1_000_000;
  }

  @Test
  void aFlaggedSensorThatStaysFrozenIsSuspect() {
    put(
        "network,station,time,air_temperature[Cel]\n"
            + rows("still/A", 0, HOUR, 120, i -> i < 30 ? 4.3 : 3 + i % 7 / 10.0));
    edit(
        "still/A",
        "'fromUs':%d,'toUs':%d,'flag':{'variable':'all','grade':'BAD'}"
            .formatted(micros(-29 * HOUR), micros(0)));
    assertThat(column("network=still", "findings").get(0)).contains("frozen");
  }

  @Test
  void onlyUsableMeasurementsMakeAStationOk() {
    String head =
        "network,station,time,air_temperature[Cel],relative_humidity[%],BattV[V],latitude[deg]\n";
    IntFunction<String> sound = i -> "%d,%d,12.6,40".formatted(5 + i % 3, 60 + i % 5);
    put(
        head
            + rows("use/EMPTY", HOUR, HOUR, 200, i -> i < 99 ? ",,12.6,40" : sound.apply(i))
            + rows("use/FAILS", HOUR, HOUR, 50, i -> sound.apply(i))
            + rows(
                "use/STOPPED",
                0,
                HOUR,
                1_200,
                i -> i < 40 * 24 ? (5 + i % 3) + ",,12.6,40" : sound.apply(i)));
    assertThat(column("network=use", "state")).containsExactly("silent", "suspect", "ok");

    put(
        head
            + rows("use/EMPTY", 0, HOUR, 1, i -> ",,12.5,40")
            + rows("use/FAILS", -2 * HOUR, HOUR, 3, i -> "99,60,12.6,40"));
    List<JsonObject> all = stations("network=use");
    assertThat(all.get(0).getMap())
        .containsEntry("state", "silent")
        .containsEntry("age", 360_000)
        .containsEntry("battery", 12.5);
    assertThat(all.get(1).getJsonArray("findings"))
        .contains("Failing quality control: temperature");
    assertThat(all.get(1).getMap())
        .containsEntry("air_temperature", null)
        .containsEntry("today_max", 7);
    assertThat(all.get(2).getJsonArray("findings").encode())
        .contains("Relative humidity not reported since Tue 30 Jan 2024 13:00");
  }

  @Test
  void maintenanceLastsUntilItsEnd() {
    temperatures("work/A", DAY, HOUR, 5);
    String note = "'fromUs':%d,'toUs':%d,'note':'[maintenance]'";
    edit("work/A", note.formatted(micros(-DAY), micros(0)));
    edit("work/A", note.formatted(micros(HOUR), micros(DAY)));
    assertThat(column("network=work", "state")).containsExactly("silent");

    edit("work/A", note.formatted(micros(0), micros(HOUR)));
    assertThat(column("network=work&state=maintenance", "maintenance_until"))
        .containsExactly("2024-03-11T12:00:00Z");
  }

  @Test
  void usesOneSystemOfUnits() {
    put(
        "network,station,time,air_temperature[[degF]],wind_speed[[kn_i]]\n"
            + rows("units/LIVE", 0, 600, 5, i -> "50,10"));
    temperatures("units/DEAD", 9 * DAY, 600, 5);
    assertThat(overview("station=units/LIVE").getJsonObject("units").getMap())
        .containsEntry("air_temperature", "[degF]")
        .containsEntry("dew_point_temperature", "[degF]")
        .containsEntry("today_min", "[degF]")
        .containsEntry("wind_speed", "[kn_i]");
    assertThat(overview("network=units").getJsonObject("units").getMap())
        .containsEntry("air_temperature", "Cel")
        .containsEntry("today_min", "Cel")
        .containsEntry("wind_speed", "m/s");
    assertThat(column("network=units", "today_min")).containsExactly("null", "10");
  }

  @Test
  void everyShortReadFindsTheLevelOfAGaugeBeforeItsOutage() {
    String head = "network,station,time,precipitation_gauge_total[mm]\n";
    put(head + rows("outage/A", 0, HOUR, 120, i -> i < 3 ? 122 : 0));
    assertThat(column("network=outage", "today_rain")).containsExactly("122");

    put(head + rows("outage/A", 120 * HOUR, HOUR, 24, i -> 120));

    assertThat(column("network=outage", "today_rain")).containsExactly("0");
    String stats =
        "/stats.csv?network=outage&var=precipitation&stat=sum&from=2024-03-10&to=2024-03-11";
    assertThat(http.get(stats, "authorization", OPS).expect(200).text())
        .contains(",mm,0.0,0.1667,");
    String totals = "/v2/stations/precip?network=outage&start=202403100000&end=202403101200";
    assertThat(http.get(totals, "authorization", OPS).expect(200).text())
        .contains("\"total_precip_value_1\":0.0", "the gauge rose by 2.0 mm");
  }

  @Test
  void aSteepJumpFromZeroCountsUntilTheLevelBeforeTheOutageIsStored() {
    String head = "network,station,time,precipitation_gauge_total[mm]\n";
    put(head + rows("longoutage/A", 0, HOUR, 1_200, i -> i < 27 ? 122 : 0));
    put(head + rows("longoutage/B", 0, HOUR, 1_200, i -> i < 27 ? 57 : 50));
    String stats = "/stats.csv?network=longoutage&var=precipitation&stat=sum&to=2024-03-11&from=";
    String indices = "/indices.csv?network=longoutage&index=RR&every=day&to=2024-03-11&from=";
    String totals = "/v2/stations/precip?network=longoutage&end=202403101200&start=";
    String notice = "a very steep rise, 122.0 mm";
    UnaryOperator<String> get = url -> http.get(url, "authorization", OPS).expect(200).text();

    for (String url : List.of(stats, indices)) {
      assertThat(get.apply(url + "2024-03-08").lines())
          .as(url)
          .filteredOn(line -> line.contains("doubtful"))
          .singleElement()
          .asString()
          .startsWith("longoutage,A,2024-03-09,");
    }
    String series = totals.replace("precip?", "timeseries?precip=1&");
    assertThat(get.apply(series + "202403090000")).contains(notice);
    var before = http.get(totals + "202403090000", "authorization", OPS).expect(200);
    assertThat(before.text()).contains(notice);

    put(head + rows("longoutage/A", 1_200 * HOUR, HOUR, 40, i -> 120));

    http.get(totals + "202403090000", "authorization", OPS, "if-none-match", before.header("etag"))
        .expect(200);
    for (String from : List.of("2024-03-09", "2024-03-01", "2024-02-10", "2024-01-01")) {
      for (String url : List.of(stats, indices)) {
        assertThat(get.apply(url + from))
            .as(url + from)
            .contains("possible_outage doubtful")
            .containsPattern("A,2024-03-09,(precipitation,mm,)?0\\.0,")
            .containsPattern("B,2024-03-09.*,7\\.0,");
      }
      for (String options : List.of("", "&hfmetars=0", "&limit=2")) {
        String start = from.replace("-", "") + "0000" + options;
        assertThat(get.apply(totals + start))
            .doesNotContain(notice)
            // Only the longest range is long enough for the step across the outage.
            .containsSubsequence(
                "\"total_precip_value_1\":" + (from.equals("2024-01-01") ? 2.0 : 0.0),
                "\"total_precip_value_1\":7.0");
        assertThat(get.apply(series + start))
            .doesNotContain(notice, "122.0")
            .containsSubsequence("2.0,2.0]", "7.0,7.0]");
      }
    }
  }

  @Test
  void todaysRainFollowsTheLevelBeforeALongOutage() {
    String head = "network,station,time,precipitation_gauge_total[mm]\n";
    put(head + rows("winter/A", 0, HOUR, 3_000, i -> i < 3 ? 122 : 0));
    put(head + rows("winter/B", 0, HOUR, 300, i -> i < 3 ? 57 : 50));
    assertThat(column("network=winter", "today_rain")).containsExactly("122", "7");

    put(head + rows("winter/A", 3_000 * HOUR, HOUR, 40, i -> 120));

    assertThat(column("network=winter", "today_rain")).containsExactly("0", "7");
  }

  @Test
  void aTraceShowsUntilRainIsMeasured() {
    String head = "network,station,time,lwe_thickness_of_precipitation_amount[mm]/600s\n";
    put(head + rows("trace/A", 1_800, 600, 90, i -> 0));
    assertThat(column("network=trace", "today_rain")).containsExactly("0");
    put(head + rows("trace/A", 600, 600, 2, i -> i == 1 ? "T" : 0));
    assertThat(stations("network=trace&units=english").get(0).getDouble("today_rain"))
        .isEqualTo(0.0001);
    put(head + rows("trace/A", 0, 600, 1, i -> 0.2));
    assertThat(column("network=trace", "today_rain")).containsExactly("0.2");
  }

  @Test
  void saysWhereItAssumesTheUtcDay() {
    temperatures("zone/A", 0, 600, 5);
    assertThat(overview("network=zone").getJsonArray("notices").encode())
        .contains("the UTC day at 1 of 1 stations");
    edit("zone/A", "'describe':{'timeZone':'Asia/Tokyo'}");
    assertThat(overview("network=zone").getJsonArray("notices")).isEmpty();
    assertThat(column("network=zone", "zone")).containsExactly("Asia/Tokyo");
  }

  @Test
  void followsDeletionsUnderAFormerId() {
    temperatures("cut/OLD", 0, 600, 40);
    temperatures("cut/OTHER", 0, 600, 40);
    edit("cut/OLD", "'rename':'NEW'");
    assertThat(column("network=cut", "age")).containsExactly("0", "0");
    String delete = "{\"selection\":{\"networks\":[\"cut\"],\"stations\":[\"NEW\"]%s}}";
    long from = NOW.minusSeconds(300).getEpochSecond() * 1_000_000;
    call("ObservationService/Delete", delete.formatted(",\"fromUs\":" + from));
    assertThat(column("network=cut", "age")).containsExactly("600", "0");
    call("ObservationService/Delete", delete.formatted("").replace("NEW", "OTHER"));
    assertThat(column("network=cut", "station")).containsExactly("NEW");
  }

  @Test
  void aRenamedStationContinuesUnderEitherId() {
    temperatures("moved/OLD", 2 * HOUR, 600, 40);
    assertThat(column("network=moved", "state")).containsExactly("silent");
    edit("moved/OLD", "'rename':'NEW'");
    assertThat(column("station=moved/OLD", "station")).containsExactly("NEW");
    temperatures("moved/OLD", 0, 600, 1);
    assertThat(column("station=moved/NEW", "age")).containsExactly("0");
  }

  @Test
  void limitedAndAnonymousCallersSeeOnlyTheirNetworks() {
    temperatures("open/A", 0, 600, 5);
    put("network,station,time,hidden_depth[m]\n" + rows("secret/B", 0, 600, 5, i -> i));
    var guest = Map.of("authorization", "Bearer guest-token");
    List<OverviewResponse> pages =
        NodeFixture.await(
            node.call(
                OverviewServiceGrpcClient.List,
                List.of(OverviewRequest.getDefaultInstance()),
                guest));
    assertThat(
            pages.get(0).getHeader().getCountsMap().values().stream()
                .mapToInt(Number::intValue)
                .sum())
        .isEqualTo(pages.get(0).getRowsCount());
    assertThat(pages.get(0).getRowsList())
        .map(row -> OverviewCodec.cells(row).subList(0, 4))
        .contains(List.of("open", "A", "", "ok"))
        .noneMatch(cells -> cells.contains("secret"));
    http.get("/overview.csv?network=secret", "authorization", "Bearer guest-token").expect(403);
    http.get("/overview.csv?var=hidden_depth", "authorization", "Bearer guest-token").expect(400);
    assertThat(column("network=secret&var=hidden_depth", "hidden_depth")).containsExactly("0");

    assertThat(http.get("/overview.csv?wait=0").expect(200).text())
        .contains("\nopen,A,")
        .doesNotContain("secret");
    assertThat(http.get("/overview.csv?station=public/A").expect(200).text()).contains("\nopen,A,");
    assertThat(column("network=hidden", "network")).containsExactly("secret");
    http.get("/overview.csv?network=hidden", "authorization", "Bearer guest-token").expect(403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"state=dead", "sort=colour", "limit=-1", "wait=601", "units=furlong", "from=2024"})
  void namesAnInvalidParameter(String parameter) {
    assertThat(http.get("/overview.csv?" + parameter, "authorization", OPS).expect(400).text())
        .contains(parameter.startsWith("units") ? "furlong" : parameter.split("=", -1)[0]);
  }

  @Test
  void extremeRainOfTodayIsSuspectWithoutNeighbours() {
    put(
        "network,station,time,lwe_thickness_of_precipitation_amount[mm]/3600s\n"
            + rows("deluge/A", 0, HOUR, 48, i -> i < 10 ? 69 + i % 2 * 2 : 0));
    assertThat(column("network=deluge&state=suspect", "findings").toString())
        .contains("may read too much", "700");
  }
}
