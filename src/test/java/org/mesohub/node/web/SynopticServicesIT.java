package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.web.SynopticReplay.mesopy;
import static org.mesohub.node.web.SynopticReplay.synopticpy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.web.Recording.Replay;

/** The services of {@code /v2} that compute their values. */
class SynopticServicesIT {
  private static final String DAY = "?start=201803160000&end=201803170000&";
  private static final Instant MIDNIGHT = Instant.parse("2018-03-16T00:00:00Z");
  private static final AtomicLong CLOCK = new AtomicLong();
  private static final Recording SYNOPTICPY = new Recording("SynopticPy", "services_synopticpy.py");
  private static final Recording MESOPY = new Recording("MesoPy", "services_mesopy.py");

  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    CLOCK.set(MIDNIGHT.plusSeconds(20 * 3_600 + 30).toEpochMilli() * 1_000);
    node = new NodeFixture(NodeFixture.config(folder.resolve("node")), CLOCK::get);
    put(
        "SLAT,SLON,SELV,TMPF,RELH,SKNT,DRCT,ALTI",
        """
        7,AIR,2017-03-16T12:00:00Z,40,-111,1000,14,,,,
        7,AIR,2017-12-31T12:00:00Z,40,-111,1000,23,,,,
        7,AIR,2018-03-16T03:00:00Z,40,-111,1000,32,100,0,0,
        7,AIR,2018-03-16T12:00:00Z,40,-111,1000,50,,0,0,
        7,AIR,2018-03-16T15:00:00Z,40,-111,1000,68,50,10,180,29.92
        7,AIR,2018-03-16T16:00:00Z,40,-111,1000,500,50,,,
        """);
    put(
        "TMPF,RELH,DWPF",
        "7,DEW,2018-03-16T12:00:00Z,68,50,41\n7,DEW,2018-03-16T13:00:00Z,68,50,\n");
    // 0.30 in fell; the special reports repeat it.
    put(
        "p01i",
        """
        1,ASOS,2018-03-16T00:53:00Z,0.0001
        1,ASOS,2018-03-16T01:20:00Z,0.10
        1,ASOS,2018-03-16T01:53:00Z,0.10
        1,ASOS,2018-03-16T02:31:00Z,0.20
        1,ASOS,2018-03-16T02:53:00Z,0.20
        1,ASOS,2018-03-16T03:53:00Z,0
        """);
    // A millimetre each hour, and daily reports of an inch.
    put(
        "precipitation_gauge_total[mm],P24I",
        hourly("GAUGE", -400, 18, hour -> (500 + hour) + (hour % 24 == 0 ? ",1" : ",")));
    put("TMPF", hourly("STUCK", -100, 5, hour -> hour < 3 ? "32" : "86"));
    put("TMPF", "8,LATE,2018-03-16T19:54:00Z,50\n8,LATE,2018-03-16T19:55:00Z,50\n");
    CLOCK.addAndGet(600_000_000);
    put("TMPF", "8,LATE,2018-03-16T19:54:00Z,51\n8,LATE,2018-03-16T20:05:00Z,50\n");
    node.put(
        """
        {"STATION": [{"STID": "AIR", "MNET_ID": "7", "TIMEZONE": "America/Denver"},
          {"STID": "GAUGE", "MNET_ID": "8", "TIMEZONE": "America/Denver"}],
         "SUMMARY": {"RESPONSE_CODE": 1, "RESPONSE_MESSAGE": "OK"}}
        """
            .getBytes(UTF_8));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String hourly(String station, int first, int last, IntFunction<String> cells) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(hour ->
            "8,"
                + station
                + ","
                + MIDNIGHT.plusSeconds(hour * 3_600L)
                + ","
                + cells.apply(hour)
                + "\n")
        .collect(Collectors.joining());
  }

  private static void put(String columns, String rows) {
    assertThat(
            node.put(("network,station,time," + columns + "\n" + rows).getBytes(UTF_8)).getStored())
        .isPositive();
  }

  private static SynopticResponse get(String path) {
    return SynopticResponse.get(node, path);
  }

  private static JsonObject member(String path, String name) {
    return get(path).station().getJsonObject(name);
  }

  /** The values of some members, separated by spaces as their names are. */
  private static String values(JsonObject object, String names) {
    return Stream.of(names.split(" ", -1))
        .map(name -> "" + object.getValue(name))
        .collect(Collectors.joining(" "));
  }

  private static List<String> values(JsonArray objects, String names) {
    return objects.stream().map(one -> values((JsonObject) one, names)).toList();
  }

  private static List<String> totals(String query, String names) {
    return values(member("precip" + query, "OBSERVATIONS").getJsonArray("precipitation"), names);
  }

  @Test
  void totalsCountNeitherSpecialReportsNorTraces() {
    assertThat(totals(DAY + "stid=asos&pmode=totals", "total count last_report report_type"))
        .containsExactly("7.62 4 2018-03-16T03:53:00Z precip_accum_one_hour");
    SynopticResponse old = get("precipitation" + DAY + "stid=asos&units=english");
    assertThat(old.observed("total_precip_value_1")).isEqualTo("0.3");
    assertThat(old.body()).contains("\"precipitation\":\"Inches\"");
  }

  @Test
  void intervalsCountFromTheStartAcrossAClockChange() {
    String query = "?stid=gauge&pmode=intervals&start=201803100500&end=201803121100";
    assertThat(
            totals(
                query + "&obtimezone=local&timeformat=%25d.%25H",
                "interval total first_report coverage"))
        .as(
            "the daily inch crosses the bounds of the intervals, and only casts doubt on the gauge's 24 mm")
        .containsExactly("1 24.0 09.22 0.9449", "2 24.0 10.22 0.9449", "3 6.0 11.23 0.2362");
    assertThat(totals(query + "&interval=25", "total")).containsExactly("25.0", "25.0", "4.0");
    assertThat(
            totals(
                "?stid=gauge&pmode=intervals&interval=month&start=201801010000&end=201803030000",
                "interval total"))
        .containsExactly("2 50.8", "3 50.8");
  }

  @Test
  void windowsEndNowOrAtTheEndAndUnknownIsNotZero() {
    assertThat(totals("?stid=gauge&pmode=last&accum_hours=1,6", "accum_hours total"))
        .containsExactly("1 null", "6 4.0");
    assertThat(
            totals(
                "?stid=gauge&pmode=last&accum_hours=48&end=201803160000&all_reports=1",
                "report_type total"))
        .containsExactly("precip_accum_24_hour 50.8", "precip_accum 48.0");
  }

  @Test
  void limitsCountStationsWithResults() {
    assertThat(get("precip" + DAY + "sort=stid").ids()).containsExactly("ASOS", "GAUGE");
    assertThat(get("precip" + DAY + "sort=-stid&limit=1").ids()).containsExactly("GAUGE");
    for (String service : List.of("precip", "statistics", "latency", "qcsegments")) {
      String nothing = service + "?start=201803170000&end=201803180000&stid=air";
      assertThat(get(nothing).code()).as(service).isEqualTo(2);
      assertThat(get(nothing + "&showemptystations=1").ids()).containsExactly("AIR");
    }
  }

  @Test
  void amountsReplaceReportsInATimeSeries() {
    String names = "precip_intervals_set_1d precip_accumulated_set_1d";
    JsonObject asos =
        member("timeseries" + DAY + "stid=asos&precip=1&units=english", "OBSERVATIONS");
    assertThat(values(asos, names))
        .isEqualTo("[1.0E-4,null,0.1,null,0.2,0.0] [0.0,null,0.1,null,0.3,0.3]");
    assertThat(asos.fieldNames()).hasSize(3);
    assertThat(
            get("timeseries?start=201803160000&end=201803160200&stid=gauge&precip=1&vars=air_temp&hfmetars=0&output=csv")
                .body())
        .endsWith(
            "00:00:00Z,,\nGAUGE,2018-03-16T01:00:00Z,1.0,1.0\nGAUGE,2018-03-16T02:00:00Z,1.0,2.0\n");
  }

  @Test
  void statisticsOfARangeLeaveOutFailedValuesAndCalms() {
    String query = "statistics" + DAY + "stid=air&type=all&vars=air_temp,wind_direction";
    JsonObject all = member(query, "STATISTICS");
    assertThat(
            values(
                all.getJsonObject("air_temp_set_1"),
                "minimum maximum average median standard_deviation count maxtime"))
        .isEqualTo("0.0 20.0 10.0 10.0 8.164966 3 2018-03-16T15:00:00Z");
    assertThat(values(all.getJsonObject("wind_direction_set_1"), "average maximum"))
        .isEqualTo("180.0 null");
    assertThat(get(query + "&qc=off&units=english").body()).contains("\"maximum\":500.0");
  }

  @Test
  void aDailyTableKeepsItsDatesAndACalmOfAnotherIntervalHasNoDirection() {
    put(
        "air_temperature[Cel],lwe_thickness_of_precipitation_amount[mm],table_date",
        "9,TOKYO,2016-06-30T15:00:00Z,35,9,2016-07-01\n9,TOKYO,2016-07-01T15:00:00Z,20,2,2016-07-02\n");
    assertThat(get("statistics?stid=tokyo&vars=air_temp&start=20160701&end=20160701").body())
        .contains("\"max\":35.0");
    assertThat(get("precipitation?stid=tokyo&start=201607010000&end=201607020000").body())
        .contains("\"total_precip_value_1\":9.0");

    put(
        "wind_from_direction[deg],wind_speed[m/s]/600s",
        "9,LOGGER,2016-07-01T10:00:00Z,0,0\n9,LOGGER,2016-07-01T10:10:00Z,90,3\n");
    String mean = "wind_from_direction,station&station=%22LOGGER%22&orderByMean(%22station%22)";
    assertThat(node.page("/erddap/tabledap/observations.csv0?" + mean)).startsWith("90");
  }

  @Test
  void theExtremesOfADailyMeanAreThoseOfItsTable() {
    put(
        "air_temperature[Cel]/86400s,air_temperature_minimum[Cel]/86400s,air_temperature_maximum[Cel]/86400s",
        "9,MEANS,2016-07-01T23:59:00Z,15,10,25\n");
    String query = "statistics?stid=means&vars=air_temp&";
    JsonArray days =
        member(query + "start=20160701&end=20160701&units=english", "STATISTICS")
            .getJsonArray("air_temp_set_1");
    assertThat(values(days, "min max mean")).containsExactly("50.0 77.0 59.0");
    assertThat(get(query + "start=201607010000&end=201607020000&type=all").body())
        .contains("\"minimum\":10.0", "\"maximum\":25.0");
  }

  @Test
  void calendarStatisticsUseLocalDaysOnRequest() {
    String query = "statistics?stid=air&vars=air_temp&obtimezone=local&";
    for (String times : List.of("start=20180315&end=20180316", "recent=2")) {
      JsonArray days = member(query + times, "STATISTICS").getJsonArray("air_temp_set_1");
      assertThat(values(days, "min max mean count"))
          .containsExactly("0.0 0.0 0.0 1", "10.0 20.0 15.0 2");
      assertThat(values(days.getJsonObject(0).getJsonObject("time_period"), "type value timezone"))
          .isEqualTo("day 2018-03-15 America/Denver");
    }
    JsonObject months =
        member(query + "period=month&start=201712&end=201803&statistic=max", "STATISTICS");
    assertThat(values(months.getJsonArray("air_temp_set_1"), "max min"))
        .containsExactly("-5.0 null", "20.0 null");
  }

  @Test
  void climatologyRepeatsEachYearAndCrossesNewYear() {
    String query = "climatology?stid=air&vars=air_temp&";
    assertThat(get(query + "startclim=03161200&endclim=03161455").observed("air_temp_set_1"))
        .isEqualTo("[-10.0,10.0]");
    assertThat(get(query + "startclim=12010000&endclim=03160300&type=avg").body())
        .contains("\"average\":-2.5,\"count\":2");
  }

  @Test
  void latencyIsThatOfTheFirstVersionEvenAfterCompaction() {
    node.compact();
    JsonObject station = get("latency" + DAY + "stid=late&stats=all").station();
    assertThat(values(station.getJsonObject("LATENCY"), "values")).isEqualTo("[6,5,5]");
    assertThat(values(station.getJsonObject("STATISTICS"), "standard_deviation"))
        .startsWith("0.47140");
  }

  @Test
  void amountsOfAnUnknownPeriodAreNamed() {
    put(
        "lwe_thickness_of_precipitation_amount[mm],lwe_thickness_of_precipitation_amount_qc",
        "9,MADIS,2010-06-01T01:00:00Z,3,V\n9,MADIS,2010-06-01T02:00:00Z,4,V\n");
    for (String service : List.of("precip?", "timeseries?precip=1&")) {
      assertThat(get(service + "stid=madis&start=201006010000&end=201006020000").summary().encode())
          .contains("totals leave out precipitation of station 9/MADIS");
    }
    assertThat(get("precip" + DAY + "stid=asos").summary().encode()).doesNotContain("NOTICES");
  }

  @Test
  void segmentsReachBeforeTheRange() {
    String names = "sensor qc_flag start end is_open is_truncated";
    String query = "qcsegments" + DAY + "timeformat=%25d.%25H&stid=";
    assertThat(values(get(query + "air").station().getJsonArray("QC"), names))
        .containsExactly("air_temp_qc_1 1 16.16 16.16 true false");
    assertThat(values(get(query + "stuck").station().getJsonArray("QC"), names))
        .containsExactly(
            "air_temp_qc_1 3 13.00 16.02 false true", "air_temp_qc_1 81 16.02 16.03 false false");
    assertThat(get(query + "stuck&inside=1&qc_checks=sl_pers_check").code()).isEqualTo(2);
  }

  @Test
  void minmaxAddsDailyExtremesToUnchangedLatestValues() {
    for (String more : List.of("", "&within=330", ",relative_humidity&limit=1&hfmetars=0")) {
      String query = "latest?stid=air&vars=air_temp" + more;
      JsonObject station = get(query + "&minmax=2&minmaxtype=local").station();
      assertThat(
              values(
                  station.getJsonObject("MINMAX").getJsonObject("air_temp_value_1"),
                  "dates value_min_local value_max_local"))
          .isEqualTo("[\"2018-03-15\",\"2018-03-16\"] [0.0,10.0] [0.0,20.0]");
      station.remove("MINMAX");
      assertThat(station.encode()).isEqualTo(get(query).station().encode());
    }
  }

  @Test
  void variablesAreDerivedOnRequestUnlessObserved() {
    String series =
        "timeseries"
            + DAY
            + "vars=dew_point_temperature,wind_cardinal_direction,northward_wind&stid=";
    SynopticResponse air = get(series + "air");
    assertThat(air.observed("dew_point_temperature_set_1d")).isEqualTo("[0.0,null,9.27,null]");
    assertThat(air.observed("wind_cardinal_direction_set_1d")).isEqualTo("[null,null,\"S\",null]");
    assertThat(air.body())
        .contains("\"derived_from\":[\"air_temp_set_1\",\"relative_humidity_set_1\"]");
    assertThat(air.observed("northward_wind_set_1d")).isEqualTo("[0.0,0.0,5.14,null]");
    assertThat(get(series + "dew").observed("dew_point_temperature_set_1d"))
        .isEqualTo("[5.0,null]");
    assertThat(get("timeseries" + DAY + "stid=air").body()).doesNotContain("_set_1d");
    assertThat(
            member(
                    "timeseries"
                        + DAY
                        + "stid=air&vars=pressure,wet_bulb_temperature&showemptyvars=1",
                    "OBSERVATIONS")
                .fieldNames())
        .contains("pressure_set_1", "pressure_set_1d", "wet_bulb_temperature_set_1d");
  }

  @Test
  void theLatestDerivedValueIsThatOfTheLastRowWithGoodInputs() {
    for (String query :
        List.of(
            "latest?stid=air",
            "latest?network=7&sort=stid&limit=1",
            "nearesttime?stid=air&attime=201803161600")) {
      assertThat(
              get(query + "&vars=dew_point_temperature").observed("dew_point_temperature_value_1d"))
          .contains("9.27", "T15:00");
      SynopticResponse two =
          get(query + "&vars=pressure,wind_cardinal_direction&units=english&varsoperator=and");
      assertThat(two.observed("pressure_value_1d")).containsPattern(":89[89]\\.");
      assertThat(two.observed("wind_cardinal_direction_value_1d")).contains("\"S\"");
    }
  }

  @Test
  void whatCannotBeHonouredIsRefusedByName() {
    assertRefused(
        "precip" + DAY,
        "pmode=x",
        "interval=day",
        "interval=0&pmode=intervals",
        "accum_hours=3",
        "interval_window=1",
        "vars=air_temp",
        "output=geojson",
        "qc_flags=on",
        "qc_remove_data=mark");
    assertRefused("statistics" + DAY, "type=sum", "period=day", "precip=1", "showemptyvars=1");
    assertRefused(
        "statistics?vars=air_temp&", "start=20180230&end=20180301", "statistic=median&recent=1");
    assertRefused(
        "climatology?",
        "startclim=02300000&endclim=03010000",
        "type=median&startclim=02010000&endclim=03010000");
    assertRefused("latency" + DAY, "stats=x", "vars=air_temp");
    assertRefused("qcsegments" + DAY, "qc_checks=sl_windspd_maxgust_check");
    assertRefused("latest?", "minmax=8", "minmaxtype=local", "minmax=1&output=geojson");
  }

  private static void assertRefused(String path, String... parameters) {
    for (String bad : parameters) {
      SynopticResponse response = get(path + "stid=air&" + bad);
      assertThat(response.status()).as(bad).isEqualTo(400);
      assertThat(response.summary().getString("RESPONSE_MESSAGE"))
          .startsWith(bad.substring(0, bad.indexOf('=')) + ":");
    }
  }

  @Test
  void theRecordedRequestsOfMesopyGetTheComputedValues() throws Exception {
    Replay replay = MESOPY.replay(node.port());
    mesopy(replay, "precipitation?stid=asos").has("OBSERVATIONS/total_precip_value_1", "0.3");
    mesopy(replay, "pmode=last").has("OBSERVATIONS/precipitation/0/total", "6.0");
    mesopy(replay, "timeseries").has("OBSERVATIONS/precip_accumulated_set_1d/5", "7.62");
    mesopy(replay, "statistics").has("STATISTICS/air_temp_set_1/maximum", "68.0");
    mesopy(replay, "climatology").has("OBSERVATIONS/air_temp_set_1", "[-10.0,10.0]");
    mesopy(replay, "type=min").has("STATISTICS/air_temp_set_1/minimum", "-10.0");
    mesopy(replay, "latency").has("LATENCY/values", "[6,5,5]");
    mesopy(replay, "minmax=1").has("MINMAX/air_temp_value_1/value_max_utc", "[20.0]");
    mesopy(replay, "dew_point").has("OBSERVATIONS/dew_point_temperature_value_1d/value", "9.27");
    replay.assertFinished();
  }

  @Test
  void theRecordedRequestsOfSynopticpyGetTheComputedValues() throws Exception {
    Replay replay = SYNOPTICPY.replay(node.port());
    mesopy(replay, "metadata?stid=WBB", 2); // validates the token, and only warns
    SynopticReplay totals =
        synopticpy(replay, "pmode=totals").has("/UNITS/precipitation", "Millimeters");
    totals.station("ASOS").has("OBSERVATIONS/precipitation/0/total", "7.62");
    totals.station("GAUGE").has("OBSERVATIONS/precipitation/0/total", "18.0");
    assertThat(replayedTotals(synopticpy(replay, "pmode=intervals"), "interval total"))
        .containsExactly("1 12.0", "2 6.0");
    assertThat(replayedTotals(synopticpy(replay, "pmode=last"), "accum_hours total"))
        .containsExactly("1 null", "6 4.0");
    synopticpy(replay, "precip=1")
        .has("OBSERVATIONS/precip_accumulated_set_1d", "[0.0,null,0.1,null,0.3,0.3]")
        .has("/UNITS/precip_accumulated", "Inches");
    synopticpy(replay, "dew_point")
        .has("OBSERVATIONS/dew_point_temperature_set_1d", "[0.0,null,9.27,null]")
        .has("/UNITS/dew_point_temperature", "Celsius");
    synopticpy(replay, "wind_cardinal")
        .has("OBSERVATIONS/wind_cardinal_direction_value_1d/value", "S");
    synopticpy(replay, "minmax=1").has("MINMAX/air_temp_value_1/value_max_utc", "[20.0]");
    synopticpy(replay, "latency")
        .has("LATENCY/values", "[6,5,5]")
        .has(
            "LATENCY/date_time",
            "[\"2018-03-16T19:54:00Z\",\"2018-03-16T19:55:00Z\",\"2018-03-16T20:05:00Z\"]");
    replay.assertFinished();
  }

  private static List<String> replayedTotals(SynopticReplay response, String names) {
    return values((JsonArray) response.at("/STATION/0/OBSERVATIONS/precipitation"), names);
  }

  @Test
  @Tag("long")
  void mesopyReadsTheServices() throws Exception {
    assertThat(
            MESOPY.live(
                node.port(),
                base -> ClientPrograms.python(folder, "MesoPy", MESOPY.script(), base)))
        .contains("MesoPy: ok");
  }

  @Test
  @Tag("long")
  void synopticpyReadsTheServices() throws Exception {
    assertThat(
            SYNOPTICPY.live(
                node.port(),
                base -> ClientPrograms.python(folder, "synoptic", SYNOPTICPY.script(), base)))
        .contains("SynopticPy: ok");
  }
}
