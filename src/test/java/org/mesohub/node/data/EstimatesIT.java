package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/** Estimates and drifts, from the command to the products. Stations without a zone are in UTC. */
class EstimatesIT {
  private static final Instant START = Instant.parse("2024-06-01T00:00:00Z");
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String HOURLY = RAIN + "/3600s";
  private static final String DAILY = RAIN + "/86400s";
  private static final String AIR = "air_temperature[Cel]";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client cli;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    cli = new Client(node.port(), "");
  }

  @AfterAll
  static void close() {
    node.close();
  }

  /** Puts the rows of three days, by the hour since their start. Null is no row. */
  private static void put(String station, String columns, IntFunction<Object> cells) {
    cli.ok(
        "put - --network=lab --source=logger --station=" + station,
        IntStream.rangeClosed(0, 72)
            .filter(hour -> cells.apply(hour) != null)
            .mapToObj(hour -> START.plus(Duration.ofHours(hour)) + "," + cells.apply(hour) + "\n")
            .collect(Collectors.joining("", "time," + columns + "\n", "")));
  }

  private static void estimate(String station, String variable, String at, String value) {
    cli.ok(
        "estimate -s %s -v %s --at=%s --value=%s --reason=radar"
            .formatted(station, variable, at, value));
  }

  private static void flagSecondDay(String station, String variable) {
    cli.ok(
        "flag -s %s -v %s --from=2024-06-02 --to=2024-06-03 --as=bad --reason=ice"
            .formatted(station, variable));
  }

  /** The value of each of the three days, with E if it is estimated. */
  private static List<String> days(String station, String variable, String statistic) {
    return cli.ok(
            "stats -f csv --from=2024-06-01 --to=2024-06-04 --empty -s %s -v %s --stat=%s"
                .formatted(station, variable, statistic))
        .lines()
        .skip(1)
        .map(line ->
            line.split(",", -1)[5]
                + (line.contains(" estimated") || line.contains(",estimated") ? "E" : ""))
        .toList();
  }

  private static List<String> rain(String station) {
    return days(station, "precipitation", "sum");
  }

  @Test
  void an_estimate_outlasts_files_flags_and_adjustments_and_leaves_the_raw_value() {
    put("ROW", AIR, hour -> 10);
    estimate("ROW", "temp", "2024-06-02T12:00Z", "68degF");
    flagSecondDay("ROW", "temp");
    cli.ok("adjust -s ROW -v temp --offset=1Cel --reason=test");
    put("ROW", AIR, hour -> 12);

    String noon = "get -f csv -s ROW --from=2024-06-02T12:00Z --limit=1";
    assertThat(cli.ok(noon)).containsPattern("Z,20(\\.0+)?,air_temperature\\[Cel]:estimated\n");
    assertThat(cli.ok(noon + " --raw")).endsWith("Z,12\n");
    assertThat(days("ROW", "temp", "mean")).containsExactly("13.0", "20.0E", "13.0");
    assertThat(cli.refused("put -", cli.ok(noon))).contains("adjusted");

    String id = cli.ok("estimate --list -s ROW -f csv").lines().toList().get(1).split(",", -1)[7];
    cli.ok("estimate --withdraw=" + id);
    assertThat(days("ROW", "temp", "mean")).containsExactly("13.0", "NaN", "13.0");
  }

  @Test
  void an_estimate_fills_a_row_that_was_never_sent() {
    put("GAP", AIR + ",relative_humidity[%]", hour -> hour >= 24 ? null : "10,50");
    estimate("GAP", "temp", "2024-06-03T12:00Z", "30Cel");

    assertThat(cli.ok("get -f csv -s GAP -v temp --where=temp>25"))
        .contains("2024-06-03T12:00:00Z,30,");
    assertThat(cli.ok("latest -f csv -s GAP -v temp")).contains("2024-06-03T12:00:00Z,30,");
    assertThat(cli.ok("get -f csv -s GAP -v temp --raw --from=2024-06-03")).endsWith("Z,\n");
    assertThat(
            node.page(
                "/erddap/tabledap/network_lab.csv?time,air_temperature,adjusted&station=%22GAP%22&air_temperature%3E25"))
        .contains("30.0,air_temperature:estimated");

    put("GAP", AIR + ",relative_humidity[%]", hour -> "11,50");
    assertThat(cli.ok("get -f csv -s GAP -v temp --raw --from=2024-06-03T12:00Z --limit=1"))
        .endsWith("Z,11\n");
    assertThat(cli.ok("get -f csv -s GAP -v dew_point --derive --from=2024-06-03T12:00Z --limit=1"))
        .contains("dew_point_temperature[Cel]:estimated");
  }

  @Test
  void an_estimate_outlasts_the_revert_of_its_value_and_the_value_comes_back_with_its_put() {
    String table = "put - --network=undone --station=A --source=%s";
    cli.ok(table.formatted("first"), "time," + AIR + "\n2024-06-01T11:00Z,9\n");
    cli.ok(
        table.formatted("wrong"),
        "time,"
            + AIR
            + ",relative_humidity[%]\n2024-06-02T12:00Z,10,50\n2024-06-02T13:00Z,11,51\n");
    estimate("undone/A", "temp", "2024-06-02T12:00Z", "20Cel");
    String second = "get -f csv -s undone/A --from=2024-06-02";
    String before = cli.ok(second + " --raw");

    String reverted = cli.ok("revert --source=wrong --yes");
    assertThat(cli.ok(second).lines().skip(1))
        .containsExactly("undone,A,2024-06-02T12:00:00Z,20,air_temperature[Cel]:estimated");
    assertThat(cli.ok(second + " --raw").lines().skip(1))
        .containsExactly("undone,A,2024-06-02T12:00:00Z,");

    cli.ok("revert --yes --commit=" + reverted.replaceFirst("(?s).*commit (\\d+).*", "$1"));
    assertThat(cli.ok(second + " --raw")).isEqualTo(before);
    assertThat(cli.ok("get --count -s undone/A").strip()).isEqualTo("3");
  }

  @Test
  void the_estimate_of_a_date_outlasts_the_revert_of_its_table() {
    cli.ok(
        "put - --network=dated --station=A --source=dates --zone=America/Denver",
        "date,air_temperature_maximum[Cel]\n2024-06-01,21\n2024-06-02,22\n2024-06-03,23\n");
    estimate("dated/A", "tmax", "2024-06-02", "25Cel");
    cli.ok("revert --source=dates --yes");
    assertThat(days("dated/A", "air_temperature.max", "max"))
        .containsExactly("NaN", "25.0E", "NaN");
  }

  @Test
  void an_estimate_outlasts_a_replacement_without_its_row() {
    String put = "put - --network=replaced --station=A --source=dates --zone=America/Denver";
    String kept = "date,air_temperature_maximum[Cel]\n2024-06-01,21\n";
    cli.ok(put, kept + "2024-06-02,22\n2024-06-03,23\n");
    estimate("replaced/A", "tmax", "2024-06-02", "25Cel");
    for (int times = 0; times < 2; times++) {
      cli.ok(put + " --replace-all", kept);
      assertThat(days("replaced/A", "air_temperature.max", "max"))
          .containsExactly("21.0", "25.0E", "NaN");
      assertThat(cli.ok("get -f csv --raw -s replaced/A")).doesNotContain(",22", "2024-06-03\n");
    }
  }

  @Test
  void an_estimate_outlasts_the_revert_of_a_row_that_two_merged_stations_have() {
    String put = "put - --network=merged --station=%s --source=%<s";
    cli.ok(put.formatted("OLD"), "time," + AIR + "\n2024-06-02T12:00Z,10\n");
    cli.ok(put.formatted("NEW"), "time,relative_humidity[%]\n2024-06-02T12:00Z,50\n");
    cli.ok("station rename merged/OLD NEW");
    estimate("merged/NEW", "temp", "2024-06-02T12:00Z", "20Cel");

    cli.ok("revert --source=OLD --yes");
    assertThat(cli.ok("get -f csv -s merged/NEW")).contains("Z,50,20,");
  }

  @Test
  void the_cell_of_an_estimate_never_replaces_a_value() {
    put("RACE", AIR, hour -> 10);
    cli.ok(
        "put - --network=lab --station=RACE --source=(estimates)",
        "time," + AIR + "\n2024-06-01T00:00Z,-9999\n");
    assertThat(cli.ok("get -f csv -s RACE --raw --limit=1")).endsWith("Z,10\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HOURS", "TABLES", "COUNTER", "OBSERVER"})
  void the_estimate_of_a_day_replaces_its_rain_whether_or_not_that_is_flagged(String station) {
    switch (station) {
      case "HOURS" -> put(station, HOURLY, hour -> 1);
      case "TABLES" -> put(station, HOURLY + "," + DAILY, hour -> hour % 24 == 0 ? "1,24" : "1,");
      case "COUNTER" -> put(station, "precipitation_gauge_total[mm]", hour -> hour);
      default -> put(station, DAILY, hour -> hour % 24 == 0 && hour != 48 ? 24 : null);
    }
    for (String value : List.of("12", "30", "24")) {
      estimate(station, "precipitation", "2024-06-02", value + "mm");
      assertThat(rain(station)).containsExactly("24.0", value + ".0E", "24.0");
    }
    flagSecondDay(station, "precipitation");
    cli.ok("adjust -s %s -v precipitation --gain=2 --reason=test".formatted(station));
    assertThat(rain(station)).containsExactly("48.0", "24.0E", "48.0");
    String months =
        "stats -f csv -v precipitation --stat=sum --every=month --from=2024-06 -s " + station;
    assertThat(cli.ok(months + " --zone=Asia/Dubai").lines().skip(1))
        .singleElement()
        .asString()
        .containsPattern(",mm,12[02]\\.0,");
    String totals =
        "/v2/stations/precip?start=202406020000&end=202406030000&pmode=intervals&interval=day&stid=";
    assertThat(node.page(totals + station)).containsPattern("\"total\":24(\\.0)?,");
  }

  @Test
  void a_missing_day_of_an_observer_ends_at_the_hour_of_the_others() {
    put("MORNING", DAILY, hour -> hour == 7 || hour == 55 ? 5 : null);
    estimate("MORNING", "precipitation", "2024-06-01", "3mm");
    assertThat(cli.ok("get -f csv -s MORNING")).contains("2024-06-02T07:00:00Z,3,");
  }

  @ParameterizedTest
  @CsvSource({"SPIKE, 50, 72, 3, 25.0E", "LOST, 0, 22, 8, 30.0E", "KNOWN, -9999, 28, 2, 28.0E"})
  void a_daily_total_yields_if_it_has_the_fault_of_an_estimated_hour(
      String station, int noon, int total, int estimate, String expected) {
    put(
        station,
        HOURLY + "," + DAILY,
        hour ->
            (hour == 36 ? noon : 2 - hour % 2 * 2)
                + ","
                + (hour == 48 ? total : hour % 24 == 0 ? 24 : ""));
    estimate(station, "precipitation", "2024-06-02T12:00Z", estimate + "mm");
    assertThat(rain(station)).containsExactly("24.0", expected, "24.0");
  }

  @Test
  void the_estimate_of_an_hour_counts_on_a_flagged_day() {
    put("ICED", HOURLY, hour -> 1);
    estimate("ICED", "precipitation", "2024-06-02T12:00Z", "7mm");
    flagSecondDay("ICED", "precipitation");
    assertThat(rain("ICED")).containsExactly("24.0", "7.0E", "24.0");
  }

  @Test
  void extremes_follow_estimates() {
    put(
        "HIGH",
        AIR + ",air_temperature_maximum[Cel]/86400s",
        hour -> (hour == 12 ? 45 : 10) + "," + (hour == 24 ? 45 : hour % 24 == 0 ? 11 : ""));
    estimate("HIGH", "temp", "2024-06-01T12:00Z", "15Cel");
    flagSecondDay("HIGH", "temp");
    estimate("HIGH", "tmax", "2024-06-02", "25Cel");
    assertThat(days("HIGH", "air_temperature.max", "max"))
        .containsExactly("15.0E", "25.0E", "11.0");
  }

  @Test
  void a_reported_extreme_yields_to_an_estimate_beyond_it() {
    String high = ",air_temperature_maximum[Cel]/";
    put(
        "WARM",
        AIR + "/3600s" + high + "3600s" + high + "86400s",
        hour -> "10,11," + (hour % 24 == 0 ? 11 : ""));
    estimate("WARM", "temp", "2024-06-02T15:00Z", "30Cel");
    assertThat(days("WARM", "air_temperature.max", "max")).containsExactly("11.0", "30.0E", "11.0");
  }

  @Test
  void an_estimate_is_no_report_of_its_station() {
    Instant hour = Instant.now().truncatedTo(ChronoUnit.HOURS);
    cli.ok(
        "put - --network=live --station=DEAD",
        IntStream.range(30, 60)
            .mapToObj(ago -> hour.minus(Duration.ofHours(ago)) + ",10\n")
            .collect(Collectors.joining("", "time," + AIR + "\n", "")));
    String overview = "overview -f csv --network=live";
    String latest = "latest -f csv -s DEAD";
    String before = cli.ok(latest);
    assertThat(cli.ok(overview)).contains(",silent,");

    estimate("DEAD", "temp", hour.toString(), "5Cel");
    assertThat(cli.ok(overview)).contains(",silent,");
    String id = cli.ok("estimate --list -s DEAD -f csv").lines().toList().get(1).split(",", -1)[7];
    cli.ok("estimate --withdraw=" + id);
    assertThat(cli.ok(overview)).contains(",silent,");
    assertThat(cli.ok(latest)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RULE", "SOURCE"})
  void every_product_marks_an_estimate(String station) throws IOException {
    put(station, AIR + "," + HOURLY, hour -> "10,0");
    if (station.equals("RULE")) {
      estimate(station, "precipitation", "2024-06-02", "12mm");
    } else {
      cli.ok(
          "put - --network=lab --zone=UTC",
          "station,date,precip_mm,precip_mm_flag\nSOURCE,2024-06-02,12.0,E\n");
    }
    String days = " -s " + station + " --from=2024-06-01 --to=2024-06-04";
    assertThat(rain(station)).containsExactly("0.0", "12.0E", "0.0");
    assertThat(cli.ok("get -f csv --qc=mark" + days)).contains(DAILY + ":estimated");
    assertThat(
            cli.ok("indices -f csv -i RR --every=day" + days)
                .lines()
                .filter(line -> line.contains("estimated")))
        .singleElement()
        .asString()
        .contains("2024-06-02,12.0");
    assertThat(cli.ok("report --month=2024-06 -f table -s " + station))
        .contains("12.0E", "E: estimated", "Some values are estimated.")
        .doesNotContain("10.0E", "(estimates)");
    assertThat(
            node.page(
                "/v2/stations/precip?start=202406010000&end=202406040000&pmode=totals&stid="
                    + station))
        .contains("\"estimated\":true");

    Path book = folder.resolve(station + ".xlsx");
    cli.ok("workbook" + days + " -o " + book);
    try (var zip = FileSystems.newFileSystem(book)) {
      assertThat(Files.readString(zip.getPath("xl/worksheets/sheet1.xml")))
          .containsOnlyOnce("estimated")
          .contains("Rain estimated");
    }
  }

  @Test
  void a_package_lists_drifts_and_estimates() {
    put("CITED", AIR, hour -> 10);
    estimate("CITED", "temp", "2024-06-02T12:00Z", "20Cel");
    cli.ok(
        "adjust -s CITED -v temp --from=2024-06-01 --to=2024-06-03 --offset=0Cel --offset-end=-2Cel --reason=test");
    cli.ok("export -s CITED --package " + folder.resolve("package"));
    assertThat(folder.resolve("package/adjustments.csv"))
        .content()
        .contains(
            "2024-06-02T12:00:00Z,estimate,20,Cel,",
            "2024-06-03T00:00:00Z,offset_at_from,0,Cel,",
            "2024-06-03T00:00:00Z,offset_at_to,-2,Cel,");
  }

  @Test
  void a_table_is_one_batch_and_its_faults_name_their_line() throws IOException {
    put("TABLE", AIR + "," + HOURLY, hour -> hour > 24 ? null : "10,0");
    String text =
        "\uFEFFDate,Variable,Value,Unit,Reason\r\n2024-06-02,rain,3,mm,\r\n2024-06-02,tmax,21,°C,\"warm, dry\"\r\n,,,,\r\n";
    Path file =
        Files.writeString(
            folder.resolve("estimates.csv"),
            text + "2024-06-03,rain,1,5,mm,\r\n2024-06,rain,1,mm,\r\n");
    String command = "estimate -s TABLE --reason=radar --table=" + file;
    assertThat(cli.refused(command, "")).contains("line 5");

    Files.writeString(file, text);
    cli.ok(command + " --dry-run");
    assertThat(cli.ok("get -f csv -s TABLE --raw --from=2024-06-02T01:00Z")).doesNotContain("2024");
    cli.ok(command);
    assertThat(rain("TABLE")).containsExactly("0.0", "3.0E", "NaN");
    assertThat(days("TABLE", "air_temperature.max", "max").get(1)).isEqualTo("21.0E");
    assertThat(cli.ok("estimate --list -s TABLE -f csv").lines()).hasSize(3);
    Files.writeString(file, "time;variable;value\n2024-06-02;rain;3,5 mm\n");
    cli.ok(command);
    assertThat(rain("TABLE").get(1)).isEqualTo("3.5E");
    cli.ok(command);
    assertThat(cli.ok("estimate --list -s TABLE -f csv").lines()).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          estimate -v rain#0 --at=2024-06-09 --value=12                  | needs a unit that converts to mm
          estimate -v rain --at=2024-06-02 --value=12mm                  | several series
          estimate -v rain#0 --at=2024-06-02T12:30Z --value=1mm          | give the end of one of its intervals
          estimate -v rain#0 --at=2024-06 --value=12mm                   | expected a date or a time
          estimate -v rain#0 --at=2150-06-02 --value=12mm                | has not ended
          estimate -v temp --at=2024-06-09T12:00Z --value=300Cel         | no possible value
          estimate -v precipitation_gauge_total --at=2024-06-02 --value=1mm | is a counter
          estimate -v tempp --at=2024-06-02 --value=1Cel                 | tempp
          adjust -v temp --from=2024-06 --offset=0Cel --offset-end=1Cel  | give --from and --to
          adjust -v temp --from=2024-06 --to=2024-07 --offset=1Cel --offset-end=1degF | different units
          adjust -v temp --from=2024-06 --to=2024-07 --gain=1 --gain-end=0 | a gain must be above 0
          """)
  void a_rule_that_cannot_apply_is_refused_and_stores_nothing(String command, String cause) {
    put("WRONG", AIR + "," + HOURLY + "," + RAIN + "#1/3600s", hour -> "10,0,0");
    String before = cli.ok("commits -f csv");
    assertThat(cli.refused(command + " -s WRONG --reason=test", "")).contains(cause);
    assertThat(cli.ok("commits -f csv")).isEqualTo(before);
  }

  @Test
  void a_drift_is_linear_and_keeps_its_slope_when_it_is_ended() {
    put("DRIFT", "air_temperature[degF]", hour -> 50);
    cli.ok(
        "adjust -s DRIFT -v temp --from=2024-06-01T01:00Z --to=2024-06-03T03:00Z --offset=1Cel --offset-end=-4Cel --reason=test");
    String get = "get -f csv -s DRIFT";
    List<String> lines = cli.ok(get).lines().skip(1).toList();
    for (int hour = 0; hour <= 72; hour++) {
      double offset = hour >= 1 && hour < 51 ? 1 - (hour - 1) / 10.0 : 0;
      assertThat(Double.parseDouble(lines.get(hour).split(",", -1)[3]))
          .isCloseTo(50 + 1.8 * offset, within(1e-9));
    }
    assertThat(cli.ok(get + " --where=temp<43degF").lines().skip(1)).containsExactly(lines.get(50));

    String id = cli.ok("adjust --list -s DRIFT -f csv").lines().toList().get(1).split(",", -1)[7];
    cli.ok("adjust -s DRIFT --to=2024-06-01T21:00Z --end=" + id);
    assertThat(cli.ok(get).lines().skip(1).limit(21))
        .containsExactlyElementsOf(lines.subList(0, 21));
    assertThat(cli.ok("adjust --list -s DRIFT -f csv")).contains("offset 1 to -1 Cel");
  }

  /** Each hour has 1 mm, and the gain grows by a hundredth each hour. */
  @ParameterizedTest
  @ValueSource(strings = {HOURLY, "precipitation_gauge_total[mm]"})
  void a_drifting_gain_scales_the_increments_of_a_gauge(String column) {
    String station = column.equals(HOURLY) ? "TIPS" : "TOTAL";
    put(station, column, hour -> column.equals(HOURLY) ? 1 : 500 + hour);
    cli.ok(
        "adjust -s %s -v precipitation --from=2024-06-02 --to=2024-06-03 --gain=1 --gain-end=1.24 --reason=test"
            .formatted(station));
    assertThat(rain(station)).containsExactly("24.0", "27.0", "24.0");
  }
}
