package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.FreePorts;
import org.mesohub.SharedData;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.node.federation.Workbooks;
import org.tukaani.xz.XZInputStream;

/** Reports of a node whose clock shows 11 June 2024, against a plain oracle and NOAA's figures. */
class ReportIT {
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:%d
      networks:
        descriptions:
          - {network: uni, institution: 'Physics & <Co>', licence: CC-BY-4.0, doi: 10.1234/uni}
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}
          - {principal: guest, token: guest-token, rights: [read], networks: [other]}
      """;
  private static final String[] OPS = {"authorization", "Bearer ops-token"};
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String MAY = "station=uni/A&month=2024-05&base-period=2021-2023";
  private static final Pattern CELL = Pattern.compile("<t[hd][^>]*>([^<]*)");

  /** In tenths. */
  private record Weather(int high, int low, int rain) {}

  /** Of uni/A: each May from 2015, and June 2024 so far. */
  private static final NavigableMap<LocalDate, Weather> DAYS = new TreeMap<>();

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;
  private static Client cli;

  @BeforeAll
  static void start() throws Exception {
    String yaml = CONFIG.formatted(folder.resolve("data"), FreePorts.some(1).get(0));
    long now = Instant.parse("2024-06-11T12:00:00Z").getEpochSecond() * 1_000_000;
    node = new NodeFixture(ConfigFile.parse("test", yaml, folder), () -> now);
    http = new HttpProbe(node.port());
    cli = new Client(node.port(), "ops-token", List.of());

    var random = new Random(57);
    var csv =
        new StringBuilder(
            "network,station,time,air_temperature_maximum[Cel],air_temperature_minimum[Cel],"
                + RAIN);
    for (int year = 2015; year <= 2024; year++) {
      for (int day = 0; day < (year == 2024 ? 41 : 31); day++) {
        LocalDate date = LocalDate.of(year, 5, 1).plusDays(day);
        var one =
            new Weather(
                150 + 2 * random.nextInt(90), 2 * random.nextInt(70) - 20, 1 + random.nextInt(150));
        DAYS.put(date, one);
        csv.append(
            "\nuni,A,%s,%s,%s,%s".formatted(date, one.high / 1e1, one.low / 1e1, one.rain / 1e1));
      }
    }
    // A gauge that misses 2 May, and all but one day of April.
    csv.append("\nuni,G,2024-02-01,,,1\nuni,G,2024-04-01,,,7\nother,G,2024-04-01,,,7");
    csv.append("\nuni,G,2024-05-01,,,T\nuni,G,2024-05-03,,,4.5");
    IntStream.rangeClosed(4, 31)
        .forEach(day -> csv.append("\nuni,G,2024-05-%02d,,,0".formatted(day)));
    cli.ok("put - --source days.csv", csv + "\n");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String html(String query) {
    return http.get("/report.html?" + query, OPS).expect(200).text();
  }

  /** The other cells of each row, by its first. Of equal names the first counts. */
  private static Map<String, List<String>> rows(String html) {
    var rows = new HashMap<String, List<String>>();
    for (String line : html.lines().filter(one -> one.startsWith("<tr><th scope")).toList()) {
      List<String> cells = CELL.matcher(line).results().map(cell -> cell.group(1)).toList();
      rows.putIfAbsent(cells.get(0), cells.subList(1, cells.size()));
    }
    return rows;
  }

  private static String tenths(double tenths) {
    return BigDecimal.valueOf(tenths / 10).setScale(1, RoundingMode.HALF_UP).toPlainString();
  }

  private static int sumOfMay(int year, ToIntFunction<Weather> element) {
    return DAYS.subMap(LocalDate.of(year, 5, 1), LocalDate.of(year, 6, 1)).values().stream()
        .mapToInt(element)
        .sum();
  }

  /** The value and the year of the greatest of a day in May; of equal ones the latest. */
  private static List<String> record(int day, ToIntFunction<Weather> element, int sign) {
    LocalDate date =
        IntStream.rangeClosed(2015, 2024)
            .mapToObj(year -> LocalDate.of(year, 5, day))
            .max(
                Comparator.<LocalDate>comparingInt(one -> sign * element.applyAsInt(DAYS.get(one)))
                    .thenComparing(Comparator.naturalOrder()))
            .orElseThrow();
    return List.of(tenths(element.applyAsInt(DAYS.get(date))), Integer.toString(date.getYear()));
  }

  @Test
  void aReportAndAWorkbookNameTheirCommitAndAreTheSameAtItLater() {
    String heading = "network,station,time,air_temperature[Cel]," + RAIN;
    var csv = new StringBuilder(heading);
    for (int hour = 0; hour < 33 * 24; hour++) {
      Instant time = Instant.parse("2023-02-28T00:00:00Z").plusSeconds(3600L * hour);
      csv.append(
          "\npast,P,%s,%d,%d".formatted(time, hour == 300 ? 44 : hour % 24 / 2, hour % 24 / 23));
    }
    cli.ok("put -", csv + "\n");
    cli.ok("station set past/P --name Before --time-zone UTC");
    String days = " --from 2023-03-0%dT00:00Z --to 2023-03-0%dT00:00Z --reason test";
    cli.ok("adjust -s past/P -v air_temperature --offset 1Cel" + days.formatted(2, 3));
    long adjusted = node.status().getCommit();
    String report = "/report.json?station=past/P&month=2023-03";
    String workbook = "/workbook.xlsx?station=past/P&from=2023-03&to=2023-04";
    var signed = new JsonObject(http.get(report, OPS).expect(200).text());
    String sheets = Workbooks.sheets(http.get(workbook, OPS).expect(200).bytes(), folder);
    assertThat(signed.getLong("commit")).isEqualTo(adjusted);
    assertThat(signed.encode()).contains("from commit " + adjusted + ".", "Unreviewed");
    assertThat(sheets).containsPattern(">Commit<.*>" + adjusted + "<");

    cli.ok("revert --yes --commit " + adjusted);
    cli.ok(
        "flag -s past/P -v air_temperature --as bad --from 2023-03-12T00:00Z --to 2023-03-14T00:00Z --reason later");
    cli.ok(
        "put -",
        heading
            + ",wind_speed[m/s]\npast,P,2023-03-20T12:00Z,20,9,3\npast,P,2022-03-20T12:00Z,20,9,3\n");
    cli.ok("delete -s past/P --from 2023-03-25T00:00Z --to 2023-03-27T00:00Z --yes");
    cli.ok("station set past/P --name After --time-zone Asia/Tokyo");
    cli.ok("station rename past/P Q");
    cli.ok("compact");

    assertThat(http.get(report, OPS).text()).contains("After").doesNotContain("Before");
    String asOf = "&as-of=" + adjusted;
    String then = http.get(report + asOf, OPS).expect(200).text();
    String compiled = "\"Compiled\"[^}]*";
    assertThat(new JsonObject(then).encode().replaceAll(compiled, ""))
        .isEqualTo(signed.encode().replaceAll(compiled, ""));
    assertThat(
            cli.ok("report -s past/P --month 2023-03 -f json --as-of " + adjusted)
                .replaceAll(compiled, ""))
        .isEqualTo(then.replaceAll(compiled, ""));
    assertThat(Workbooks.sheets(http.get(workbook + asOf, OPS).expect(200).bytes(), folder))
        .isEqualTo(sheets);
  }

  @Test
  void eachDayHasItsValuesAndTheRecordsOfItsDate() {
    String html = html(MAY);
    Map<String, List<String>> rows = rows(html);
    int records = 0;
    for (int day = 1; day <= 31; day++) {
      Weather one = DAYS.get(LocalDate.of(2024, 5, day));
      List<String> row = rows.get(Integer.toString(day));
      double mean = (one.high + one.low) / 2.0;
      assertThat(row.subList(0, 3))
          .containsExactly(tenths(one.high), tenths(one.low), tenths(mean));
      assertThat(row.subList(4, 7))
          .containsExactly(
              tenths(Math.max(0, 180 - mean)), tenths(Math.max(0, mean - 180)), tenths(one.rain));
      assertThat(row.subList(7, 9)).isEqualTo(record(day, Weather::high, 1));
      assertThat(row.subList(9, 11)).isEqualTo(record(day, Weather::low, -1));
      assertThat(row.subList(11, 13)).isEqualTo(record(day, Weather::rain, 1));
      records += (int) row.stream().filter("2024"::equals).count();
    }
    assertThat(html.split("<td class=\"record\">", -1)).hasSize(records + 1);
  }

  @Test
  void theTotalHasItsNormalItsDepartureAndItsRank() {
    List<Integer> totals =
        IntStream.rangeClosed(2015, 2024).mapToObj(year -> sumOfMay(year, Weather::rain)).toList();
    int total = totals.get(9);
    double normal = (totals.get(6) + totals.get(7) + totals.get(8)) / 3.0;
    int above = (int) totals.stream().filter(other -> other > total).count();
    String place = List.of("", "2nd ", "3rd ", "4th ", "5th ").get(Math.min(above, 9 - above));
    assertThat(rows(html(MAY)).get("Precipitation (mm)").subList(0, 6))
        .containsExactly(
            tenths(total),
            "",
            tenths(normal),
            (total > normal ? "+" : "") + tenths(total - normal),
            place + (above < 5 ? "highest" : "lowest") + " of 10",
            tenths(totals.stream().mapToInt(one -> one).max().orElseThrow()));
  }

  @Test
  void withoutNormalsItNamesTheBasePeriodThatGivesSome() {
    assertThat(html("station=A"))
        .contains(
            "Climate summary, May 2024", "80 % of the years 1991-2020", "base period 2015-2024")
        .doesNotContain("Departure");
  }

  @Test
  void aPeriodInProgressEndsWithYesterday() {
    String month = html("station=A&month=2024-06");
    int june =
        DAYS.tailMap(LocalDate.of(2024, 6, 1)).values().stream().mapToInt(Weather::rain).sum();
    assertThat(month).contains("The month is in progress", "10 June 2024");
    assertThat(rows(month)).containsKey("10").doesNotContainKey("11");
    assertThat(rows(month).get("Precipitation (mm)")).startsWith(tenths(june));

    Map<String, List<String>> year = rows(html("station=A&year=2024"));
    assertThat(year.get("April")).containsOnly("M");
    assertThat(year.get("May")).endsWith(tenths(sumOfMay(2024, Weather::rain)));
    assertThat(year.get("June")).endsWith(tenths(june));
    assertThat(year.get("Year")).containsOnly("M");
    assertThat(year).doesNotContainKey("July");
  }

  @Test
  void zeroATraceAndAGapDifferAndAnIncompleteTotalIsMarkedOrWithheld() {
    String may = html("station=uni/G");
    assertThat(may)
        .contains("Days are in UTC, except those of daily tables")
        .doesNotContain("Temperature");
    assertThat(List.of("1", "2", "3", "4", "Month", "Days with data"))
        .map(name -> rows(may).get(name).get(0))
        .containsExactly("T", "M", "4.5", "0.0", "4.5*", "30");
    String april = "station=uni/G&month=2024-04";
    assertThat(rows(html(april)).get("Month")).containsExactly("M");
    assertThat(rows(html(april + "&max-missing=31,366")).get("Month")).containsExactly("7.0*");
    assertThat(html("station=uni/G&month=2024-03")).contains("No day of this month has enough");
  }

  @Test
  void flagsApplyForEveryoneAndTheirReasonsAreEscapedAndNeedAToken() {
    cli.ok("put -", "network,station,time," + RAIN + "\nuni,F,2024-05-01,30\nuni,F,2024-05-03,2\n");
    String url = "/report.html?station=F";
    HttpProbe.Reply before = http.get(url).expect(200);
    http.get(url, "if-none-match", before.header("etag")).expect(304);
    cli.ok(
        "flag uni/F --var precipitation --as bad --from 2024-04-30 --to 2024-05-02 --reason <b>sprinkler");

    String anonymous = http.get(url, "if-none-match", before.header("etag")).expect(200).text();
    assertThat(rows(before.text()).get("1")).containsExactly("30.0");
    assertThat(rows(anonymous).get("1")).containsExactly("M");
    assertThat(anonymous).contains("bad, from 2024-04-30").doesNotContain("sprinkler");
    assertThat(new Client(node.port(), "", List.of()).ok("report -s F --month 2024-05"))
        .contains("bad, from 2024-04-30")
        .doesNotContain("sprinkler");
    assertThat(html("station=F"))
        .contains("bad, from 2024-04-30 00:00 until 2024-05-02 00:00: &lt;b&gt;sprinkler");
    assertThat(cli.ok("report -s F --month 2024-05 -f table")).contains(": <b>sprinkler");
  }

  @Test
  void theCommandAndTheWorkbookHaveTheSameContent() throws IOException {
    String page = html(MAY);
    String command = "report -s A --month 2024-05 --base-period 2021-2023";
    String compiled = "<dt>Compiled.*";
    assertThat(cli.ok(command).replaceAll(compiled, "")).isEqualTo(page.replaceAll(compiled, ""));
    assertThat(page)
        .contains(
            "Physics &amp; &lt;Co&gt;", "days.csv", "CC-BY-4.0", "https://doi.org/10.1234/uni");

    Path file = folder.resolve("may.xlsx");
    cli.ok(command + " -o " + file);
    byte[] served = http.get("/report.xlsx?" + MAY, OPS).expect(200).bytes();
    for (byte[] bytes : List.of(Files.readAllBytes(file), served)) {
      try (var book = new ReadableWorkbook(new ByteArrayInputStream(bytes))) {
        Row month =
            book.getFirstSheet().read().stream()
                .filter(row -> row.getCellText(0).equals("Month"))
                .findFirst()
                .orElseThrow();
        assertThat(month.getCellAsNumber(1).orElseThrow().doubleValue())
            .isCloseTo(sumOfMay(2024, Weather::high) / 310.0, within(1e-6));
      }
    }
  }

  @Test
  void jsonHasNumbersWithUnitsAndNullForAGap() {
    var served = new JsonObject(http.get("/report.json?" + MAY, OPS).expect(200).text());
    var printed =
        new JsonObject(cli.ok("report -s A --month 2024-05 --base-period 2021-2023 -f json"));
    for (String field : List.of("station", "period", "parts", "summaries", "details")) {
      assertThat(printed.getValue(field)).isNotNull().isEqualTo(served.getValue(field));
    }
    JsonObject total = rain(served.getJsonObject("period"));
    assertThat(total.getDouble("value"))
        .isCloseTo(sumOfMay(2024, Weather::rain) / 1e1, within(1e-6));
    assertThat(total.getString("unit")).isEqualTo("mm");

    var gauge = new JsonObject(cli.ok("report -s uni/G --month 2024-05 --units english -f json"));
    assertThat(rain(gauge.getJsonObject("period")).getMap())
        .containsEntry("unit", "[in_i]")
        .containsEntry("days_with_data", 30);
    JsonArray days = gauge.getJsonArray("parts");
    assertThat(rain(days.getJsonObject(0)).getMap())
        .containsEntry("value", 0.0)
        .containsEntry("has_trace", true);
    assertThat(rain(days.getJsonObject(1)).getMap()).containsEntry("value", null);
    assertThat(rain(days.getJsonObject(3)).getMap())
        .containsEntry("value", 0.0)
        .containsEntry("has_trace", false);
  }

  /**
   * Hourly reports of four Junes. In 2023 the 14th lacks two hours and has the only gust; in 2021
   * it lacks as many.
   */
  private static void putStorm() {
    var csv =
        new StringBuilder(
            "network,station,time,wind_speed[m/s],wind_speed_of_gust[m/s]," + RAIN + "/3600s\n");
    int noon = 13 * 24 + 12;
    Map.of(2020, 40, 2021, 0, 2022, 20, 2023, 60)
        .forEach((year, amount) -> {
          for (int hour = 1; hour <= 30 * 24; hour++) {
            if (year % 2 == 0 || hour < noon + 2 || hour > noon + 3) {
              csv.append(
                  "uni,STORM,%s,%d,%s,%d\n"
                      .formatted(
                          Instant.parse(year + "-06-01T00:00:00Z").plusSeconds(3_600L * hour),
                          2 + hour % 3,
                          year == 2023 && hour == noon ? "21" : "",
                          hour == noon || hour == noon + 1 ? amount : hour == 5 ? 10 : 0));
            }
          }
        });
    cli.ok("put -", csv.toString());
  }

  @Test
  void whatADayWithAGapMeasuredCountsAndIsMarkedButMakesNoDryRecord() throws IOException {
    putStorm();
    String june = "station=STORM&month=2023-06";

    Map<String, List<String>> rows = rows(html(june));
    assertThat(rows.get("14")).startsWith("120.0*").contains("21.0");
    assertThat(rows.get("Month")).startsWith("130.0*").contains("21.0*");
    assertThat(rows.get("Precipitation ≥ 20 mm")).containsExactly("1*");
    assertThat(rows.get("Precipitation (mm)"))
        .containsExactly("130.0*", "", "highest of 3*", "130.0*", "2023", "50.0", "2022");
    assertThat(rows(html("station=STORM&month=2021-06")).get("Precipitation (mm)"))
        .as("no rank")
        .startsWith("10.0*", "", "");

    String command = "report -s STORM --month 2023-06 -f ";
    assertThat(cli.ok(command + "table")).contains("130.0*", "120.0*");
    var json = new JsonObject(cli.ok(command + "json"));
    assertThat(rain(json.getJsonObject("period")).getMap())
        .containsEntry("value", 130.0)
        .containsEntry("days_with_data", 29)
        .containsEntry("is_incomplete", true);
    assertThat(List.of(12, 13))
        .map(day -> rain(json.getJsonArray("parts").getJsonObject(day)).getBoolean("is_incomplete"))
        .containsExactly(false, true);

    var bytes = new ByteArrayInputStream(http.get("/report.xlsx?" + june, OPS).expect(200).bytes());
    try (var book = new ReadableWorkbook(bytes, new ReadingOptions(true, false))) {
      assertThat(book.getFirstSheet().read())
          .filteredOn(row -> row.getCellText(0).equals("Month"))
          .singleElement()
          .satisfies(row -> {
            assertThat(row.getCell(1).asNumber()).isEqualByComparingTo("130");
            assertThat(row.getCell(1).getDataFormatString()).endsWith("*");
          });
    }
  }

  @Test
  void twoFlaggedHoursTakeOnlyTheirMonthOutOfANormalAndTheReportNamesIt() {
    // It rains at noon: 1 mm a day in 2020, 2 mm in 2021, and so on.
    var csv = new StringBuilder("network,station,time," + RAIN + "/3600s\n");
    for (int hour = 1; hour <= 1_461 * 24; hour++) {
      int amount =
          hour % 24 == 12 ? LocalDate.of(2020, 1, 1).plusDays(hour / 24).getYear() - 2019 : 0;
      csv.append(
          "uni,FOUR,%s,%d\n"
              .formatted(Instant.parse("2020-01-01T00:00:00Z").plusSeconds(3_600L * hour), amount));
    }
    cli.ok("put -", csv.toString());
    cli.ok(
        "flag uni/FOUR --var precipitation --as bad --from 2021-06-14T02:30Z --to 2021-06-14T04:30Z --reason test");

    String june = html("station=FOUR&month=2023-06&base-period=2020-2023");
    String year = html("station=FOUR&year=2023&base-period=2020-2023");

    // 30 days of 1, 3 and 4 mm have the mean 80.
    assertThat(rows(june).get("Precipitation (mm)")).startsWith("120.0", "", "80.0", "+40.0");
    assertThat(june).contains("means of 2020-2023", "Left out for gaps: 2021 (Precipitation");
    assertThat(rows(year).get("Precipitation (mm)").get(2))
        .isEqualTo(tenths((366 + 365 * 9) * 2.5 - 750 + 800));
    assertThat(year).contains("Left out for gaps: June 2021 (Precipitation");
  }

  @Test
  void theWindOfOtherYearsIsReadOnlyForItsNormal() {
    var csv = new StringBuilder("network,station,time,wind_speed[m/s]," + RAIN + "\n");
    for (int year = 2020; year <= 2023; year++) {
      for (int day = 1; day <= 31; day++) {
        csv.append("uni,WINDY,%d-05-%02d,%d,1\n".formatted(year, day, year - 2019));
      }
    }
    cli.ok("put -", csv.toString());
    cli.ok("flag uni/WINDY --var wind_speed --as bad --from 2020-05 --to 2020-06 --reason test");
    String may = "station=WINDY&month=2023-05";

    assertThat(wind(may).getMap()).containsEntry("value", 4.0).containsEntry("normal", null);
    assertThat(html(may)).doesNotContain("left out by checks and flags");
    assertThat(wind(may + "&base-period=2020-2023").getMap()).containsEntry("normal", 3.0);
    assertThat(html(may + "&base-period=2020-2023")).contains("left out by checks and flags");
    assertThat(wind("station=WINDY&month=2022-10").getMap()).containsEntry("value", null);
  }

  private static JsonObject wind(String query) {
    var report = new JsonObject(http.get("/report.json?" + query, OPS).expect(200).text());
    return report.getJsonObject("period").getJsonObject("figures").getJsonObject("wind_speed");
  }

  @Test
  void aLimitedTokenGetsItsNetworksAndWhatVisitorsGet() {
    var guest = new Client(node.port(), "guest-token", List.of());
    assertThat(guest.ok("report -s G --month 2024-04 --network other")).contains("Station other/G");
    assertThat(
            http.get("/report.json?" + MAY, "authorization", "Bearer guest-token")
                .expect(200)
                .text())
        .isEqualTo(http.get("/report.json?" + MAY).expect(200).text());
  }

  private static JsonObject rain(JsonObject period) {
    return period.getJsonObject("figures").getJsonObject("RR");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          month=2024-05                       | 400 | name one station
          station=G                           | 400 | other/G, uni/G
          station=uni/X                       | 404 | is unknown
          station=A&month=2014-05             | 404 | from 2015-05-01 to 2024-06-10
          station=A&month=2024-13             | 400 | such as 2024-05
          station=A&month=last&year=2024      | 400 | name one
          station=A&base-period=1991          | 400 | such as 1961-1990
          """)
  void aWrongRequestSaysWhatWouldWork(String query, int status, String advice) {
    assertThat(http.get("/report.html?" + query, OPS).expect(status).text()).contains(advice);
    String command = "report --" + query.replace("&", " --");
    assertThat(cli.refused(command, "")).contains(advice);
  }

  /** The expected values are those of the file's monthly summary. */
  @Test
  void atlantaHasNoaasMonthlySummary() throws IOException {
    Path file = SharedData.file("official/atlanta_lcd_2020.csv.xz");
    try (var in = new XZInputStream(Files.newInputStream(file))) {
      cli.ok("put - --network lcd --zone -05:00", new String(in.readAllBytes(), UTF_8));
    }
    Map<String, List<String>> rows =
        rows(html("station=72219013874&month=2020-01&units=english&zone=-05:00"));
    assertThat(
            List.of(
                "Mean maximum (°F)",
                "Mean minimum (°F)",
                "Mean temperature (°F)",
                "Precipitation (in)",
                "Minimum ≤ 32 °F",
                "Precipitation ≥ 0.01 in",
                "Precipitation ≥ 0.1 in"))
        .map(name -> rows.get(name).get(0))
        .containsExactly("57.1", "41.3", "49.2", "8.01", "5", "13", "10");
  }

  @Test
  void sixHourlySamplesGiveMarkedExtremesAndANotedMean() {
    var csv = new StringBuilder("network,station,time,air_temperature[Cel]\n");
    for (int hour = 0; hour < 30 * 24; hour += 6) {
      Instant time = Instant.parse("2023-06-01T00:00:00Z").plusSeconds(3_600L * hour);
      csv.append("uni,SPARSE,%s,%d\n".formatted(time, hour % 24 == 12 ? 20 : 10));
    }
    cli.ok("put -", csv.toString());

    String page = html("station=SPARSE&month=2023-06");
    assertThat(rows(page).get("14")).startsWith("20.0*", "10.0*", "15.0", "3.0");
    assertThat(page).contains("only sparse samples");
  }
}
