package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.report.DailyWorkbook;
import org.mesohub.weather.report.SuspectTimes;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexRequest;

class WorkbookIT {
  private static final String CONFIG =
      """
      listen: 127.0.0.1:0
      networks:
        descriptions:
          - {network: uni, institution: Physics, licence: CC-BY-4.0}
      security:
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, curate]}
          - {principal: guest, token: guest-token, rights: [read], networks: [other]}
      """;
  private static final String[] OPS = {"authorization", "Bearer ops-token"};
  private static final String[] GUEST = {"authorization", "Bearer guest-token"};
  private static final String MAY = "/workbook.xlsx?from=2024-05-01&to=2024-05-04";
  private static final String GAUGE =
      """
      network,station,time,lwe_thickness_of_precipitation_amount[mm]
      uni,G,2024-05-01,T
      uni,G,2024-05-03,25.4
      uni,OLD,2020-05-03,1
      """;

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;
  private static Client cli;

  @BeforeAll
  static void start() throws Exception {
    node =
        new NodeFixture(
            ConfigFile.parse("test", CONFIG + "data: " + folder.resolve("data"), folder));
    http = new HttpProbe(node.port());
    cli = new Client(node.port(), "ops-token", List.of());
    cli.ok("put - --source days.csv", GAUGE);
    var hours = new StringBuilder("network,station,time,air_temperature[Cel]\n");
    for (int hour = 0; hour < 30; hour++) {
      hours.append(
          "other,H,2024-05-0%dT%02d:00+09:00,%d\n".formatted(1 + hour / 24, hour % 24, hour));
    }
    cli.ok("put -", hours.toString());
    cli.ok(
        "put -",
        "network,station,name,latitude,longitude,timezone\nother,H,=1+<2>,35,139,Asia/Tokyo\n");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** The rows of both sheets, with the format of each number. */
  private static List<String> lines(byte[] bytes) throws IOException {
    var lines = new ArrayList<String>();
    try (var book =
        new ReadableWorkbook(new ByteArrayInputStream(bytes), new ReadingOptions(true, false))) {
      for (var sheet : book.getSheets().toList()) {
        sheet
            .read()
            .forEach(
                row -> lines.add(String.join("|", row.stream().map(WorkbookIT::text).toList())));
      }
    }
    return lines;
  }

  private static String text(Cell cell) {
    if (cell == null) {
      return "";
    }
    assertThat(cell.getFormula()).isNull();
    if (cell.getType() != CellType.NUMBER) {
      return cell.getText();
    }
    String format = cell.getDataFormatString();
    if (format == null) {
      return cell.getText();
    }
    if (format.contains("hh")) {
      return cell.asDate() + " as " + format;
    }
    return format.equals("yyyy-mm-dd")
        ? cell.asDate().toLocalDate().toString()
        : cell.getText() + " as " + format;
  }

  private static HttpProbe.Reply convert(String table, String... headers) {
    return http.send(http.request("/pages/workbook", headers).POST(BodyPublishers.ofString(table)));
  }

  @Test
  void convertsTheTableOfAPage() throws Exception {
    String table =
        """
        {"rows": [["2026-11-01 01:00", 0.25, "2026-11-01"], ["2026-11-01 01:00:30", "T", "=1"],
                  ["2026-11-01", null, "007"], ["1890-01-01", -3], ["Total"]],
         "headings": ["Time (UTC)", "Rain (in)", "Note"], "times": [0], "about": {"Station": "G"}}
        """;

    assertThat(lines(convert(table, GUEST).expect(200).bytes()))
        .containsExactly(
            "Time (UTC)|Rain (in)|Note",
            "2026-11-01T01:00 as yyyy-mm-dd hh:mm|0.25|2026-11-01",
            "2026-11-01T01:00:30 as yyyy-mm-dd hh:mm:ss|T|=1",
            "2026-11-01||007",
            "1890-01-01|-3.0",
            "Total",
            "Station|G");
    assertThat(lines(convert("{\"headings\": [\"a\"], \"rows\": []}", GUEST).bytes()))
        .containsExactly("a");
    convert(table).expect(401);
  }

  @Test
  void refusesATableThatIsMalformedOrTooLarge() {
    String head = "{\"headings\": [\"a\"], ";
    Map.of(
            "",
            "not a JSON object",
            "{\"rows\": []}",
            "no headings",
            head + "\"rows\": [[1]",
            "not valid JSON",
            head + "\"rows\": [[1, 2]]}",
            "more cells than headings",
            head + "\"rows\": [[true]]}",
            "a cell",
            head + "\"rows\": [[1e999]]}",
            "a cell",
            head + "\"times\": [1], \"rows\": []}",
            "times",
            "{\"rows\": [], \"headings\": [" + "\"a\",".repeat(2_000) + "\"a\"]}",
            "more than 2000 columns",
            head + "\"row\": []}",
            "'row'")
        .forEach(
            (table, cause) -> assertThat(convert(table, GUEST).expect(400).text()).contains(cause));
    assertThat(convert(" ".repeat((16 << 20) + 1), GUEST).expect(413).text()).contains("16 MiB");
  }

  private static List<String> csv(HttpProbe files, String path) {
    String text = files.get(path).expect(200).text();
    assertThat(text).startsWith("\uFEFF");
    return text.substring(1).lines().toList();
  }

  @Test
  void theFilesOfTheDataPageAreForPeople(@TempDir Path data) throws Exception {
    try (var own = new NodeFixture(data)) {
      String rain = "lwe_thickness_of_precipitation_amount";
      own.put(
          """
          network,station,time,air_temperature[Cel],wind_speed[m/s],RAIN[mm]/3600s,RAIN[mm]/600s
          farm,A,2020-11-01T04:00Z,1,,,
          farm,A,2020-11-01T06:00Z,10,0,25.4,
          farm,A,2020-11-01T07:00Z,5,,T,
          farm,C,2020-11-01T00:00Z,1,,5,
          farm,C,2020-11-02T00:00Z,2,,7,
          farm,B,2020-11-01T06:30:15Z,0,,,1
          farm,B,2020-11-01T07:30Z,15,,,
          other,A,2020-11-01T06:00Z,20,,,
          other,B,2020-11-01T06:00Z,25,,,
          """
              .replace("RAIN", rain)
              .getBytes(StandardCharsets.UTF_8));
      own.put(
          "network,station,latitude,longitude,timezone\nfarm,A,41,-90,America/Chicago\nfarm,B,41,-120,America/Los_Angeles\n"
              .getBytes(StandardCharsets.UTF_8));
      var files = new HttpProbe(own.port());
      String day = "&from=2020-11-01&to=2020-11-02&units=us";
      String reports = "/pages/reports?var=air_temperature,wind_speed," + rain + day;

      assertThat(csv(files, reports + "&station=farm/A"))
          .containsExactly(
              "Network,Station,Time (America/Chicago),Time (UTC),Temperature (°F),Wind speed (mph),\"Precipitation, 1 h (in)\"",
              "farm,A,2020-11-01 01:00,2020-11-01 06:00,50.0,0.0,1.0",
              "farm,A,2020-11-01 01:00,2020-11-01 07:00,41.0,,T");
      assertThat(lines(files.get(reports + "&station=farm/A&format=xlsx").expect(200).bytes()))
          .contains(
              "farm|A|2020-11-01T01:00 as yyyy-mm-dd hh:mm|2020-11-01T07:00 as yyyy-mm-dd hh:mm|41.0||T");
      assertThat(csv(files, reports + "&station=farm/B,other/A"))
          .as("each station has its own day, and the gauge of B has no value on it")
          .containsExactly(
              "Network,Station,Time (local),Time zone,Time (UTC),Temperature (°F)",
              "farm,B,2020-11-01 00:30,America/Los_Angeles,2020-11-01 07:30,59.0",
              "other,A,2020-11-01 06:00,UTC,2020-11-01 06:00,68.0");
      assertThat(csv(files, reports + "&station=farm/B&zone=UTC"))
          .startsWith(
              "Network,Station,Time (UTC),Temperature (°F),\"Precipitation, 10 min (in)\"",
              "farm,B,2020-11-01 06:30:15,32.0,0.04");
      assertThat(csv(files, reports.replace("=us", "=metric") + "&station=farm/C"))
          .as("rain counts on the day on which it fell")
          .endsWith("farm,C,2020-11-01 00:00,1.0,", "farm,C,2020-11-02 00:00,,7.0");
      assertThat(files.get("/pages/reports?var=air_temperature&to=2000").expect(404).text())
          .contains("choose other dates");

      String statistics = "/pages/statistics?station=farm/A&every=day" + day;
      String period = "2020-11-01 00:00,2020-11-02 00:00,2020-11-01 05:00,2020-11-02 06:00";
      assertThat(csv(files, statistics + "&var=daily_temperature,precipitation,wind_speed.max"))
          .satisfiesExactly(
              line ->
                  assertThat(line)
                      .startsWith("Network,Station,Period,Variable,Minimum,Maximum,Mean,Total,")
                      .endsWith("End (America/Chicago),Start (UTC),End (UTC)"),
              line ->
                  assertThat(line)
                      .startsWith("farm,A,2020-11-01,Temperature (°F),41.0,50.0,")
                      .endsWith("incomplete," + period),
              line -> assertThat(line).startsWith("farm,A,2020-11-01,Precipitation (in),"),
              line -> assertThat(line).contains("\"Wind speed, daily high (mph)\""));
      assertThat(lines(files.get(statistics + "&var=temp&format=xlsx").expect(200).bytes()).get(1))
          .startsWith("farm|A|2020-11-01|Temperature (°F)|41.0|50.0|45.5|");
    }
  }

  @Test
  void keepsToTheRecordOfEachStation() throws Exception {
    String century = "/workbook.xlsx?network=uni&from=1990&to=2025";
    assertThat(lines(http.get(century, OPS).expect(200).bytes()))
        .filteredOn(line -> line.endsWith("|provisional"))
        .map(line -> line.substring(0, line.indexOf("|||")))
        .containsExactly("G|2024-05-01", "G|2024-05-02", "G|2024-05-03", "OLD|2020-05-03");
  }

  @Test
  void marksWhatIsNoPlainValue() throws Exception {
    assertThat(lines(http.get(MAY, OPS).expect(200).bytes()))
        .startsWith(
            "Station|Date|High (°C)|Low (°C)|Rain (mm)|Note|Station id|Status",
            "=1+<2>|2024-05-01|23.0 as 0.0|0.0 as 0.0|||other/H|provisional",
            "=1+<2>|2024-05-02|29.0 as 0.0\\*|24.0 as 0.0\\*||High incomplete; Low incomplete|other/H|provisional",
            "G|2024-05-01|||0.0 as \\T|Rain trace|uni/G|provisional",
            "G|2024-05-02|||||uni/G|provisional",
            "G|2024-05-03|||25.4 as 0.0||uni/G|provisional")
        .contains(
            "=1+<2>|other/H, time zone Asia/Tokyo",
            "OLD|uni/OLD, no values",
            "Licence of uni|CC-BY-4.0",
            "Licence of other|not stated",
            "Source|days.csv");
  }

  @Test
  void theCommandWritesTheSame() throws Exception {
    Path file = folder.resolve("may.xlsx");
    cli.ok("workbook -n uni --from 2024-05-01 --to 2024-05-04 --units english -o " + file);
    assertThat(lines(Files.readAllBytes(file)))
        .contains("G|2024-05-03|||1.0 as 0.00||uni/G|provisional")
        .isEqualTo(lines(http.get(MAY + "&network=uni&units=english", OPS).expect(200).bytes()));
  }

  @Test
  void aTokenGetsOnlyItsNetworks() throws Exception {
    assertThat(lines(http.get(MAY, GUEST).expect(200).bytes()).toString())
        .contains("other/H")
        .doesNotContain("uni/", "Physics", "days.csv");
    http.get(MAY + "&network=uni", GUEST).expect(403);
  }

  @Test
  void theCommandGetsOnlyTheNetworksOfItsToken() throws Exception {
    Path file = folder.resolve("guest.xlsx");
    new Client(node.port(), "guest-token", List.of()).ok("workbook -o " + file);
    assertThat(lines(Files.readAllBytes(file)).toString())
        .contains("other/H")
        .doesNotContain("uni/", "Physics", "days.csv");
  }

  @Test
  void marksSuspectValuesAndSeparatesStationsOfOneName() throws Exception {
    cli.ok(
        "put -",
        """
        network,station,time,air_temperature_maximum[Cel],lwe_thickness_of_precipitation_amount[mm]
        x,S,2023-05-01,11,1
        x,S,2023-05-02,12,2
        x,S,2023-05-03,13,3
        y,S,2023-05-01,14,4
        """);
    String flag = "flag -v lwe_thickness_of_precipitation_amount --reason test -s x/S --from ";
    cli.ok(flag + "2023-05-01 --as suspect");
    cli.ok(flag + "2023-05-02 --to 2023-05-03 --as good");
    cli.ok("flag -v air_temperature --reason test -s y/S --from 2023 --as suspect");
    assertThat(lines(http.get("/workbook.xlsx?network=x,y", OPS).expect(200).bytes()))
        .contains(
            "S (x/S)|2023-05-01|11.0 as 0.0||1.0 as 0.0\\?|Rain suspect|x/S|provisional",
            "S (x/S)|2023-05-02|12.0 as 0.0||2.0 as 0.0||x/S|provisional",
            "S (x/S)|2023-05-03|13.0 as 0.0||3.0 as 0.0\\?|Rain suspect|x/S|provisional",
            "S (y/S)|2023-05-01|14.0 as 0.0\\?||4.0 as 0.0|High suspect|y/S|provisional");
  }

  @Test
  void marksEveryValueIfTheChecksFailed() throws Exception {
    var options = new StatisticsOptions();
    options.indices = DailyWorkbook.INDICES;
    var book =
        new DailyWorkbook(
            new IndexRequest(options, 0), Map.of(), Map.of(), null, new SuspectTimes(), Map.of());
    var key = new StationKey("x", "S");
    double[] values = {9, Double.NaN, 0};
    var day = new StatisticsRow(key, "2024-05-01", "Z", TimeRange.ALL, "", "", values, 1, "");
    var file = new ByteArrayOutputStream();
    file.write(book.add(List.of(day)));
    file.write(book.finish(new AnswerSources(), id -> null, List.of(), 0));
    assertThat(lines(file.toByteArray()))
        .contains(
            "S|2024-05-01|9.0 as 0.0\\?||0.0 as 0.0\\?|High not checked; Rain not checked|x/S|provisional");
  }

  @Test
  void refusesInsteadOfLeavingOut() {
    assertThat(http.get(MAY + "&station=G,TYPO", OPS).expect(404).text()).contains("TYPO");
    http.get("/workbook.xlsx?from=2010&to=2011", OPS).expect(404);
    http.get("/workbook.xlsx?from=2011&to=2010", OPS).expect(400);
    http.get(MAY + "&every=month", OPS).expect(400);
  }

  @Test
  void refusesMoreRowsThanExcelHas() {
    var options = new StatisticsOptions();
    options.indices = DailyWorkbook.INDICES;
    var book =
        new DailyWorkbook(
            new IndexRequest(options, 0),
            Map.of(),
            Map.of(),
            Map.of(),
            new SuspectTimes(),
            Map.of());
    var key = new StationKey("x", "S");
    var day =
        new StatisticsRow(key, "2024-05-01", "Z", TimeRange.ALL, "", "", new double[3], 1, "");
    assertThatThrownBy(() -> book.add(Collections.nCopies(1_048_576, day)))
        .hasMessageContaining("at most 1,048,575 rows");
  }

  @Test
  void creditsAPeerAndFailsWithoutIt(@TempDir Path own) throws Exception {
    try (var clusters = new Federation(own, List.of("a", "b"))) {
      var a = new HttpProbe(clusters.start("a", "", clusters.peer("b")).port());
      assertThat(a.get(MAY).expect(503).text()).contains("cluster b");
      String described = "networks: {descriptions: [{network: uni, licence: ODbL-1.0}]}";
      clusters
          .start("b", described, clusters.peer("a"))
          .put(GAUGE.getBytes(StandardCharsets.UTF_8));
      clusters.settle();
      assertThat(lines(a.get(MAY + "&network=uni").expect(200).bytes()))
          .contains("G|2024-05-03|||25.4 as 0.0||uni/G|provisional", "Licence of uni|ODbL-1.0");
    }
  }
}
