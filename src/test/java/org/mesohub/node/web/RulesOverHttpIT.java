package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag.Grade;

/** Flags and adjustments in totals of each kind of gauge, in marks, and in what is cached. */
class RulesOverHttpIT {
  private static final Instant START = Instant.parse("2021-06-01T00:00:00Z");
  private static final int HOURS = 96;
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount[mm]";

  private enum Kind {
    HOURLY(AMOUNT + "/3600s"),
    INCREMENTS(AMOUNT),
    SINCE_00_UTC("precipitation_since_0000_utc[mm]"),
    SINCE_MIDNIGHT("precipitation_since_local_midnight[mm]"),
    RUNNING("precipitation_gauge_total[mm]"),
    /** Hourly amounts with their sums of 6 and 24 hours. */
    SYNOPTIC(AMOUNT + "/3600s," + AMOUNT + "/21600s," + AMOUNT + "/86400s");

    final String heading;

    Kind(String heading) {
      this.heading = heading;
    }

    String cells(IntToDoubleFunction rain, int hour) {
      return switch (this) {
        case HOURLY, INCREMENTS -> text(rain, hour, hour);
        case SINCE_00_UTC, SINCE_MIDNIGHT -> text(rain, (hour - 1) / 24 * 24 + 1, hour);
        case RUNNING -> String.format(Locale.ROOT, "%.1f", 700 + sum(rain, 1, hour));
        case SYNOPTIC ->
            String.join(
                ",",
                text(rain, hour, hour),
                hour % 6 == 0 ? text(rain, hour - 5, hour) : "",
                hour % 24 == 0 ? text(rain, hour - 23, hour) : "");
      };
    }
  }

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    http = new HttpProbe(node.port());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Instant hour(double hour) {
    return START.plusSeconds(Math.round(hour * 3_600));
  }

  /** Millimetres in the hour that ends at an hour. */
  private static double rain(int hour) {
    return hour < 2 ? 0 : hour % 5 * 0.2;
  }

  private static double sum(IntToDoubleFunction rain, int first, int last) {
    return IntStream.rangeClosed(first, last).mapToDouble(rain).sum();
  }

  private static String text(IntToDoubleFunction rain, int first, int last) {
    return String.format(Locale.ROOT, "%.1f", sum(rain, first, last));
  }

  private static Curator put(String station, String heading, List<String> rows) {
    var csv = new StringBuilder("network,station,time," + heading + "\n");
    rows.forEach(row -> csv.append("own," + station + "," + row + "\n"));
    node.put(csv.toString().getBytes(UTF_8));
    return new Curator(node, station);
  }

  private static Curator gauge(String station, Kind kind, IntToDoubleFunction rain) {
    return put(
        station,
        kind.heading,
        IntStream.rangeClosed(1, HOURS)
            .mapToObj(hour -> hour(hour) + "," + kind.cells(rain, hour))
            .toList());
  }

  private static String get(String path) {
    return http.get(path).expect(200).text();
  }

  private static JsonObject synoptic(String station, String request) {
    return new JsonObject(get("/v2/stations/" + request + "&stid=" + station))
        .getJsonArray("STATION")
        .getJsonObject(0);
  }

  private static JsonObject stats(String station, String options) {
    return new JsonObject(get("/stats.ndjson?every=all&station=" + station + options));
  }

  private static void assertTotal(String station, double expected) {
    String range = "start=202106010000&end=202106050000";
    for (String qc : List.of("remove", "keep")) {
      assertThat(stats(station, "&var=precipitation&zone=UTC&qc=" + qc).getDouble("sum"))
          .as("stats, " + qc)
          .isCloseTo(expected, within(1e-6));
    }
    for (String qc : List.of("", "&qc=off")) {
      assertThat(
              synoptic(station, "precip?" + range + qc)
                  .getJsonObject("OBSERVATIONS")
                  .getDouble("total_precip_value_1"))
          .as("precip" + qc)
          .isCloseTo(expected, within(1e-6));
      JsonArray sums =
          synoptic(station, "timeseries?precip=1&" + range + qc)
              .getJsonObject("OBSERVATIONS")
              .getJsonArray("precip_accumulated_set_1d");
      assertThat(sums.getDouble(sums.size() - 1))
          .as("precip=1" + qc)
          .isCloseTo(expected, within(1e-6));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSpiderAddsNoRain(Kind kind) {
    String station = "SPIDER_" + kind;
    IntToDoubleFunction measured = hour -> rain(hour) + (hour >= 32 && hour < 56 ? 12 : 0);
    Curator curator = gauge(station, kind, measured);
    assertTotal(station, sum(measured, 1, HOURS));

    String flag = curator.flag("precipitation", hour(32), hour(56), Grade.BAD);
    // A counter's first good reading is only the level from which it continues.
    int resumed = kind.heading.startsWith("precipitation") ? 57 : 56;
    assertTotal(station, sum(measured, 1, 31) + sum(measured, resumed, HOURS));
    assertThat(stats(station, "&var=precipitation").getDouble("coverage")).isBetween(0.7, 0.76);
    assertThat(stats(station, "&var=precipitation&raw").getDouble("sum"))
        .isCloseTo(sum(measured, 1, HOURS), within(1e-6));

    curator.withdraw(flag);
    assertTotal(station, sum(measured, 1, HOURS));
  }

  @ParameterizedTest
  @EnumSource
  void aBadPeriodWithoutRowsRemovesOnlyTheStepOfACounter(Kind kind) {
    String station = "FLUSHED_" + kind;
    gauge(station, kind, hour -> rain(hour) + (hour == 33 ? 30 : 0))
        .flag("precipitation", hour(32.25), hour(32.5), Grade.BAD);
    boolean isCounter = kind.heading.startsWith("precipitation");
    assertTotal(station, sum(RulesOverHttpIT::rain, 1, HOURS) + (isCounter ? -rain(33) : 30));
  }

  @ParameterizedTest
  @EnumSource
  void aGainScalesTheIncrementsOfItsPeriod(Kind kind) {
    String station = "GAIN_" + kind;
    // A summary has the gain of its own time, so its period must not straddle a bound.
    int from = kind == Kind.SYNOPTIC ? 25 : 38;
    int to = kind == Kind.SYNOPTIC ? 73 : 67;
    gauge(station, kind, RulesOverHttpIT::rain)
        .adjust("precipitation", hour(from), hour(to), ValueAdjustment.newBuilder().setGain("1.3"));
    assertTotal(station, sum(hour -> rain(hour) * (hour >= from && hour < to ? 1.3 : 1), 1, HOURS));
    JsonObject total = stats(station, "&var=precipitation");
    assertThat(total.getString("basis")).endsWith(" adjusted");
    assertThat(total.getDouble("coverage")).isGreaterThan(0.98);
    assertThat(
            synoptic(station, "precip?start=202106010000&end=202106050000")
                .getJsonObject("OBSERVATIONS")
                .getBoolean("adjusted_1"))
        .isTrue();
  }

  @Test
  void aFlagRemovesFromTotalsOnlyTheAmountsOfItsRows() {
    List<String> rows = List.of(hour(7) + ",3", hour(8) + ",22", hour(9) + ",5");
    put("EXACT", AMOUNT + "/3600s", rows).flag("precipitation", hour(8), hour(8.5), Grade.BAD);
    assertThat(stats("EXACT", "&var=precipitation").getDouble("sum")).isEqualTo(8);
  }

  @Test
  void aFlagOfOneDateLeavesTheOtherDatesOfADailyTable() {
    put("DAILY", AMOUNT, List.of("2021-06-01,1", "2021-06-02,200", "2021-06-03,4"))
        .flag("precipitation", hour(24), hour(48), Grade.BAD);
    for (String zone : List.of("UTC", "America/Denver", "Asia/Tokyo")) {
      assertThat(stats("DAILY", "&var=precipitation&zone=" + zone).getDouble("sum")).isEqualTo(5);
    }
  }

  @Test
  void goodRescuesAnIncrementThatIsImpossibleForItsTime() {
    var rows = IntStream.range(1, 6).mapToObj(i -> hour(i / 60.0) + "," + (i == 3 ? 150 : 1));
    Curator curator = put("BURST", AMOUNT, rows.toList());
    assertThat(stats("BURST", "&var=precipitation").getDouble("sum")).isEqualTo(4);
    curator.flag("precipitation", hour(3 / 60.0), hour(4 / 60.0), Grade.GOOD);
    assertThat(stats("BURST", "&var=precipitation").getDouble("sum")).isEqualTo(154);
  }

  /** Four hours, from 1 on: plain, adjusted from 12 to 11, suspect and bad. */
  private static void thermometer(String station) {
    Curator curator =
        put(
            station,
            "air_temperature[Cel]",
            List.of(hour(1) + ",10", hour(2) + ",12", hour(3) + ",15", hour(4) + ",40"));
    curator.adjust(
        "temp", hour(2), hour(3), ValueAdjustment.newBuilder().setOffset("-1").setUnit("Cel"));
    curator.flag("temp", hour(3), hour(4), Grade.SUSPECT);
    curator.flag("temp", hour(4), hour(5), Grade.BAD);
  }

  @Test
  void tablesMarkValuesAndAggregateNoBadOne() throws Exception {
    thermometer("TABLE");
    String table = "/erddap/tabledap/observations.%s&station=%%22TABLE%%22";
    assertThat(get(table.formatted("csv0?air_temperature"))).isEqualTo("10.0\n11.0\n15.0\nNaN\n");
    assertThat(get(table.formatted("csv0?air_temperature&.qc=keep")))
        .isEqualTo("10.0\n11.0\n15.0\n40.0\n");
    assertThat(get(table.formatted("csv0?air_temperature,adjusted&.qc=mark")).lines())
        .containsExactly(
            "10.0,,",
            "11.0,air_temperature,",
            "15.0,,air_temperature:suspect",
            "40.0,,air_temperature:bad");
    assertThat(get(table.formatted("csv0?air_temperature,adjusted&.raw=true")).lines())
        .containsExactly("10.0,", "12.0,", "15.0,", "40.0,");
    assertThat(get(table.formatted("csv?")).lines().findFirst().orElseThrow())
        .endsWith(",adjusted");
    String mean = "station,air_temperature&orderByMean(%22station%22)";
    for (String file :
        List.of("nc?time,air_temperature", "nc?" + mean, "nc?" + mean + "&air_temperature%3E0")) {
      assertThat(new String(http.get(table.formatted(file)).bytes(), ISO_8859_1))
          .as(file)
          .contains("mesohub_adjusted");
    }

    String call = "csv0?station,air_temperature&orderBy%s(%%22station%s%%22)";
    assertThat(get(table.formatted(call.formatted("Sum", "")))).isEqualTo("TABLE,36.0\n");
    assertThat(get(table.formatted(call.formatted("Mean", "")))).startsWith("TABLE,12");
    assertThat(get(table.formatted(call.formatted("Count", "")))).isEqualTo("TABLE,3.0\n");
    assertThat(get(table.formatted(call.formatted("MinMax", ",air_temperature"))))
        .isEqualTo("TABLE,10.0\nTABLE,15.0\n");

    try (var events =
        new BufferedReader(
            new InputStreamReader(
                http.open("/events?air_temperature&station=%22TABLE%22&.since=0&.raw=true"),
                UTF_8))) {
      assertThat(events.lines().filter(line -> line.startsWith("data: ")).skip(1).findFirst())
          .contains("data: {\"air_temperature\":12.0}");
    }
  }

  @Test
  void statisticsCountBadValuesAndNameAdjustedPeriods() {
    thermometer("STATS");
    for (String qc : List.of("keep", "remove")) {
      assertThat(
              RecoveryRig.run(node, "stats", "-s", "STATS", "-v", "temp", "--qc", qc)
                  .succeeded()
                  .err())
          .contains("removed 1 ");
    }
    assertThat(
            get("/stats.ndjson?station=STATS&var=temp&every=hour")
                .lines()
                .map(line -> new JsonObject(line).getString("basis", "")))
        .map(basis -> "adjusted".equals(basis))
        .containsExactly(false, true, false);
    JsonObject normal =
        new JsonObject(get("/stats.ndjson?station=STATS&var=temp&normals&min-coverage=0&qc=keep"));
    assertThat(normal.getDouble("record_max")).isEqualTo(15);
    assertThat(normal.getString("basis")).isEqualTo("adjusted");
  }

  @Test
  void theMesonetApiRemovesBadValuesAndOnlyMarksSuspectOnes() {
    thermometer("V2");
    String range = "start=202106010000&end=202106020000";
    JsonObject station = synoptic("V2", "timeseries?qc_flags=on&" + range);
    assertThat(station.getJsonObject("OBSERVATIONS").fieldNames())
        .containsExactly("date_time", "air_temp_set_1");
    assertThat(station.encode())
        .contains(
            "\"air_temp_set_1\":[10.0,11.0,15.0,null]",
            "[null,null,[1003],[1002]]",
            "\"adjusted\":true");
    assertThat(synoptic("V2", "timeseries?qc_remove_data=mark&" + range).encode())
        .contains("[10.0,11.0,15.0,false]");
    assertThat(synoptic("V2", "timeseries?qc=off&" + range).encode())
        .contains("[10.0,11.0,15.0,40.0]");
    assertThat(synoptic("V2", "timeseries?raw=1&" + range).encode())
        .contains("[10.0,12.0,15.0,40.0]")
        .doesNotContain("adjusted");
    assertThat(synoptic("V2", "latest?vars=air_temp&qc=on").encode())
        .contains("\"value\":15.0", "{\"status\":\"passed\",\"qc_flags\":[1003]}");
    assertThat(synoptic("V2", "statistics?type=max&qc=off&" + range).encode())
        .contains("\"maximum\":15");
    assertThat(synoptic("V2", "qcsegments?qc_checks=flagged_bad&" + range).encode())
        .contains("\"qc_flag\":1002,\"start\":\"2021-06-01T04:00:00Z\"");
  }

  @Test
  void aDerivedValueIsMarkedIfItDependsOnAnAdjustedOne() {
    Curator curator =
        put(
            "DERIVED",
            "air_temperature[Cel],relative_humidity[%],surface_air_pressure[hPa],surface_altitude[m]",
            List.of(hour(1) + ",10,50,900,1000", hour(2) + ",12,50,900,1000"));
    curator.adjust("temp", hour(2), hour(3), ValueAdjustment.newBuilder().setGain("2"));

    // The temperature is an input of the altimeter setting only where the pressure is missing.
    String table =
        "/erddap/tabledap/observations.csv0?dew_point_temperature,altimeter_setting,adjusted"
            + "&.derive&station=%22DERIVED%22";
    assertThat(get(table).lines().map(line -> line.split(",", -1)[2]))
        .containsExactly("", "air_temperature dew_point_temperature");
    String hours = "/stats.ndjson?station=DERIVED&derive&every=hour&var=";
    assertThat(bases(hours + "dew_point_temperature"))
        .containsExactly("derived", "derived adjusted");
    assertThat(bases(hours + "altimeter_setting")).containsExactly("derived", "derived");

    String series = "timeseries?vars=dew_point_temperature&start=202106010000&end=20210601";
    assertThat(synoptic("DERIVED", series + "0200").encode()).contains("\"adjusted\":true");
    assertThat(synoptic("DERIVED", series + "0100").encode())
        .contains("dew_point_temperature_set_1d")
        .doesNotContain("adjusted");
  }

  private static List<String> bases(String path) {
    return get(path).lines().map(line -> new JsonObject(line).getString("basis")).toList();
  }

  @Test
  void goodRescuesTheInputOfADerivedValue() {
    Curator curator =
        put(
            "OVEN",
            "air_temperature[Cel],relative_humidity[%]",
            List.of(hour(1) + ",30,5", hour(2) + ",75,5"));
    String count = "&derive&var=dew_point_temperature&stat=count";
    String series = "timeseries?vars=dew_point_temperature&start=202106010000&end=202106020000";
    Supplier<JsonArray> dewPoints =
        () ->
            synoptic("OVEN", series)
                .getJsonObject("OBSERVATIONS")
                .getJsonArray("dew_point_temperature_set_1d");
    assertThat(stats("OVEN", count).getInteger("count")).isEqualTo(1);
    assertThat(dewPoints.get()).filteredOn(Objects::nonNull).hasSize(1);

    curator.flag("temp", hour(2), hour(3), Grade.GOOD);
    assertThat(stats("OVEN", count).getInteger("count")).isEqualTo(2);
    assertThat(dewPoints.get()).filteredOn(Objects::nonNull).hasSize(2);
  }

  @Test
  void aRenameChangesTheTagOfATable() {
    Curator curator = put("BEFORE", "air_temperature[Cel]", List.of(hour(1) + ",10"));
    String table = "/erddap/tabledap/observations.csv0?station,time&station=%22BEFORE%22";
    String tag = http.get(table).expect(200).header("etag");
    curator.commit(curator.always().setRename("AFTER"));
    assertThat(http.get(table, "if-none-match", tag).expect(200).text()).startsWith("AFTER,");
  }

  @Test
  void theContractOf2018HasAdjustedValuesInItsUsualShape() {
    var time = Instant.parse("2018-03-16T12:00:00Z");
    put("LEGACY", "TMPF", List.of(time + ",50"))
        .adjust("temp", time, START, ValueAdjustment.newBuilder().setOffset("-1").setUnit("Cel"));
    var range =
        QueryParams.newBuilder().setFromUtc("2018-03-16 00:00:00").setToUtc("2018-03-17 00:00:00");
    var request =
        Request.newBuilder()
            .setFromSender("a cluster")
            .setGetRequest(GetRequest.newBuilder().setQueryParams(range))
            .build();
    var responses =
        NodeFixture.await(node.call(CommunicationServiceGrpcClient.getHandler, List.of(request)));
    assertThat(responses.get(0).getDatFragment().getData().toStringUtf8())
        .contains(",48.2")
        .doesNotContain("TMPF");
  }

  @Test
  void aSeriesListsItsMarkedRows() {
    thermometer("PAGE");
    assertThat(get("/pages/series?station=own/PAGE&to=2021-06-02"))
        .contains("\"values\":[10,11,15,null],\"bad\":[3],\"suspect\":[2],\"adjusted\":[1]}")
        .doesNotContain("\"variable\":\"adjusted\"");
  }

  @Test
  void noCacheOutlivesARuleOrItsWithdrawal() {
    Curator curator =
        put(
            "CACHED",
            "latitude[deg],longitude[deg],air_temperature[Cel]",
            List.of(hour(240) + ",40,-111,10", hour(241) + ",40,-111,20"));
    var other = put("ELSEWHEN", "air_temperature[Cel]", List.of(hour(2_400) + ",10"));
    List<String> paths =
        List.of(
            "/erddap/tabledap/observations.csv?air_temperature&station=%22CACHED%22&.qc=remove",
            "/erddap/tabledap/observations.parquet?air_temperature&station=%22CACHED%22&.qc=remove",
            "/stats.csv?station=CACHED&var=temp",
            "/v2/stations/timeseries?stid=CACHED&start=202106110000&end=202106120000",
            "/v2/stations/latest?stid=CACHED&vars=air_temp",
            "/pages/series?station=own/CACHED&to=2021-06-11T02:00Z",
            "/pages/field?time=2021-06-11T01:00Z",
            "/plot.png?station=own/CACHED&to=2021-06-11T02:00Z&width=300");
    List<HttpProbe.Reply> plain = paths.stream().map(path -> http.get(path).expect(200)).toList();
    other.flag("temp", hour(2_400), hour(2_401), Grade.BAD);
    http.get(paths.get(3), "if-none-match", plain.get(3).header("etag")).expect(304);

    for (boolean flags : new boolean[] {true, false}) {
      String rule =
          flags
              ? curator.flag("temp", hour(241), hour(242), Grade.BAD)
              : curator.adjust(
                  "temp", hour(241), hour(242), ValueAdjustment.newBuilder().setGain("2"));
      var tags = new ArrayList<String>();
      for (int i = 0; i < paths.size(); i++) {
        var reply =
            http.get(paths.get(i), "if-none-match", plain.get(i).header("etag")).expect(200);
        assertThat(reply.bytes()).as(paths.get(i)).isNotEqualTo(plain.get(i).bytes());
        tags.add(reply.header("etag"));
      }
      curator.withdraw(rule);
      for (int i = 0; i < paths.size(); i++) {
        assertThat(http.get(paths.get(i), "if-none-match", tags.get(i)).expect(200).bytes())
            .as(paths.get(i))
            .isEqualTo(plain.get(i).bytes());
      }
    }
  }

  @Test
  void anExportRewritesTheMonthsThatARuleChanges() {
    Curator curator =
        put("EXPORTED", "air_temperature[Cel]", List.of(hour(1) + ",10", hour(800) + ",20"));
    List.of("--qc=keep", "--qc=remove", "--raw").forEach(option -> assertWritten(option, 2));

    String flag = curator.flag("temp", hour(0), hour(2), Grade.BAD);
    assertWritten("--qc=keep", 0);
    assertWritten("--qc=remove", 1);
    curator.withdraw(flag);
    assertWritten("--qc=remove", 1);

    // The first adjustment adds a column to every file.
    curator.adjust("temp", hour(0), hour(2), ValueAdjustment.newBuilder().setGain("2"));
    assertWritten("--qc=keep", 2);
    curator.adjust("temp", hour(0), hour(3), ValueAdjustment.newBuilder().setGain("3"));
    assertWritten("--qc=keep", 1);
    assertWritten("--raw", 0);
  }

  private static void assertWritten(String option, int months) {
    String target = folder.resolve("export" + option).toString();
    assertThat(RecoveryRig.run(node, "export", target, "-s", "EXPORTED", option).succeeded().out())
        .contains("months: " + months + " written");
  }
}
