package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What is drawn can be read by keyboard, and saved with the same stations, period, zone and units.
 */
@Tag("long")
class ViewFilesIT {
  private static final String PEAR = "station?station=farm/PEAR";
  private static final String ALL = "charts?stations=farm/PEAR,farm/PLUM,farm/GAUGE";
  private static final String RAIN = "&variable=lwe_thickness_of_precipitation_amount";
  private static final String CLOCK_CHANGE = "&from=2022-11-05&to=2022-11-06";
  private static final String ZOOMED = "&from=2022-12-30T21:00:00Z&to=2022-12-31T13:30:00Z";
  private static final String AUTUMN = "&from=2022-10-25&to=2022-12-15";
  private static final Pattern NUMBER = Pattern.compile("^(−?[\\d,.]+) ?(.*)");
  private static final Pattern CELL = Pattern.compile("(?:^|,)(?:\"((?:[^\"]|\"\")*)\"|([^,]*))");

  /**
   * Steps through each chart with the arrow key, and yields what its legend shows of each trace.
   */
  private static final String DRAWN =
      """
      (async () => {
        const traces = [];
        for (const chart of document.querySelectorAll('main:not([hidden]) .plot')) {
          const press = (key) => chart.querySelector('.u-over').dispatchEvent(new KeyboardEvent('keydown', { key }));
          const legend = () => [...chart.querySelectorAll('.u-value')].map((cell) => cell.textContent);
          const own = [...chart.querySelectorAll('.u-label')].slice(1).map((label) => ({
            name: `${chart.querySelector('h2').textContent}: ${label.textContent}`, values: {} }));
          press('Home');
          for (let before, [time, ...values] = legend(); time !== before; [time, ...values] = legend()) {
            values.forEach((text, i) => /^–$| at /.test(text) || (own[i].values[time] = text));
            before = time;
            press('ArrowRight');
          }
          traces.push(...own);
        }
        return JSON.stringify(traces);
      })()
      """;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static ManagedNode node;
  private static User user;
  private static Requests requests;

  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = Orchard.plant(new ManagedNode(CHROMIUM, data));
    node.call("SettingsService/Publish", JsonObject.of("network", "farm"));
    user = new User(CHROMIUM.newBrowser(), "desktop", List.of());
    requests = Requests.of(user.browser());
    user.browser().open(node.http.url("/#token=" + ManagedNode.ADMIN));
    user.sees("Sign out").choose("Units", "°F, mph");
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      user.close();
    } finally {
      node.close();
    }
  }

  @BeforeEach
  void allowDownloads() throws Exception {
    user.browser().saveTo(folder);
  }

  private static void open(String address) throws Exception {
    user.browser().value("location.hash = '#/upload'");
    user.sees("You see a preview");
    user.browser().value("location.hash = '#/" + address + "'");
    user.seesNo("You see a preview");
    requests.settle();
  }

  private Path save(String button, String extension) throws Exception {
    user.press(button);
    return user.browser()
        .eventually(() -> {
          try (Stream<Path> files = Files.list(folder)) {
            List<Path> saved = files.filter(file -> file.toString().endsWith(extension)).toList();
            return assertThat(saved).hasSize(1).actual().getFirst();
          }
        });
  }

  /** The rows of the view's CSV file, with its headings. */
  private List<List<String>> savedCsv() throws Exception {
    return rowsOf(save("CSV file", ".csv"));
  }

  private static List<List<String>> rowsOf(Path file) throws IOException {
    String text = Files.readString(file).substring(1);
    Files.delete(file);
    return text.lines()
        .map(line ->
            CELL.matcher(line)
                .results()
                .map(cell -> cell.group(cell.group(1) == null ? 2 : 1))
                .toList())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PEAR + CLOCK_CHANGE,
        PEAR + "&compare=farm/PLUM&zone=Asia/Kolkata" + ZOOMED,
        PEAR + "&compare=farm/PLUM" + AUTUMN,
        PEAR + "&hours=all",
        PEAR + "&tab=climate&compare=farm/PLUM",
        PEAR + "&tab=precipitation&compare=farm/GAUGE" + AUTUMN,
        ALL + ZOOMED + "&sensor=all",
        ALL + AUTUMN + "&zone=UTC",
        ALL + CLOCK_CHANGE + "&variable=dew_point_temperature",
        ALL + AUTUMN + "&variable=wind_from_direction",
        ALL + RAIN + CLOCK_CHANGE,
        ALL + RAIN + AUTUMN,
        ALL + AUTUMN + "&variable=total:hdd",
        ALL + AUTUMN + "&variable=total:rain"
      })
  void theFileHasEveryValueThatIsDrawn(String address) throws Exception {
    open(address);
    var traces = new JsonArray(user.browser().value(DRAWN));
    List<List<String>> file = savedCsv();
    assertThat(file.getFirst())
        .doesNotHaveDuplicates()
        .noneMatch(heading -> heading.matches(".*[_\\[].*"));
    assertThat(traces).isNotEmpty();
    for (int i = 0; i < traces.size(); i++) {
      JsonObject trace = traces.getJsonObject(i);
      Map<String, Object> values = trace.getJsonObject("values").getMap();
      assertThat(values).as(trace.getString("name")).hasSizeGreaterThan(5);
      assertThat(IntStream.range(1, file.getFirst().size()))
          .as("columns with just the values of %s among %s", trace, file.getFirst())
          .anyMatch(column -> agrees(file, column, values));
    }
  }

  /** Whether a column has the unit of a trace, its values in the same order, and no others. */
  private static boolean agrees(List<List<String>> file, int column, Map<String, Object> drawn) {
    List<List<String>> rows =
        file.stream().skip(1).filter(row -> !row.get(column).isEmpty()).toList();
    if (rows.size() != drawn.size()) {
      return false;
    }
    int at = 0;
    for (Map.Entry<String, Object> point : drawn.entrySet()) {
      List<String> row = rows.get(at++);
      // The legend names an hour as 2022-11-06 00:00–01:00, and the file by its end.
      String time = point.getKey().replaceAll(" \\(UTC.*", "");
      boolean isThen =
          time.contains("–")
              ? row.getFirst().endsWith(time.split("–", -1)[1])
              : row.getFirst().equals(time);
      Matcher shown = NUMBER.matcher(point.getValue().toString());
      if (!isThen
          || !shown.matches()
          || !file.getFirst().get(column).endsWith("(" + shown.group(2) + ")")) {
        return false;
      }
      double value = Double.parseDouble(shown.group(1).replace('−', '-').replace(",", ""));
      double rounding = Map.of("in", 0.005, "°", 0.5).getOrDefault(shown.group(2), 0.05);
      if (Math.abs(Double.parseDouble(row.get(column)) - value) > rounding + 1e-4) {
        return false;
      }
    }
    return true;
  }

  @Test
  void theFilesOfTheWindRoseAndOfTheCalendarHaveWhatTheirShapesSay() throws Exception {
    open(PEAR + "&tab=wind&hours=168");
    List<List<String>> rose = savedCsv();
    var shares = new ArrayList<String>();
    for (List<String> row : rose.subList(1, 17)) {
      for (int i = 1; i <= 5; i++) {
        double share = Math.round(100 * Double.parseDouble(row.get(i))) / 100.0;
        if (share > 0) {
          String speeds = rose.getFirst().get(i).replace(" (%)", "");
          shares.add("%s, %s: %s%%".formatted(row.getFirst(), speeds, share).replace(".0%", "%"));
        }
      }
    }
    assertThat(titles(".rose path")).hasSizeGreaterThan(16).isEqualTo(shares);

    open("station?station=farm/PLUM&tab=availability");
    assertThat(titles(".calendar [data-date]"))
        .hasSizeGreaterThan(60)
        .isEqualTo(
            savedCsv().stream()
                .skip(1)
                .map(row -> "%s: %s%%, %s values".formatted(row.toArray()))
                .toList());
  }

  private static List<String> titles(String shapes) throws Exception {
    String script =
        "[...document.querySelectorAll('main:not([hidden]) %s')].map((e) => e.textContent).join('\\n')";
    return user.browser().value(script.formatted(shapes)).lines().toList();
  }

  @Test
  void theRepeatedHourIsToldApartAndAFlaggedValueIsNamed() throws Exception {
    open(ALL + CLOCK_CHANGE);
    user.press("Show as a table")
        .sees("2022-11-06 01:00 (UTC−05:00)", "2022-11-06 01:00 (UTC−06:00)");
    List<List<String>> file = savedCsv();
    String pear = "The pear trees behind the barn: Temperature";
    assertThat(file.getFirst())
        .containsExactly(
            "Time (America/Chicago)",
            "Time (UTC)",
            pear + " (°F)",
            "'=Plum trees: Temperature (°F)",
            "Gauge: No values",
            "Marks");
    assertThat(
            file.stream()
                .filter(row -> row.getFirst().equals("2022-11-06 01:00"))
                .map(row -> row.get(1)))
        .containsExactly("2022-11-06 06:00", "2022-11-06 07:00");
    assertThat(file)
        .contains(List.of("2022-11-06 09:00", "2022-11-06 15:00", "", "", "", pear + ": bad"));

    try (var workbook = new ReadableWorkbook(save("Excel file", ".xlsx").toFile())) {
      List<Row> rows = workbook.getFirstSheet().read();
      assertThat(rows).hasSameSizeAs(file);
      assertThat(rows.getFirst().getCellText(3)).isEqualTo("=Plum trees: Temperature (°F)");
      assertThat(rows.get(1).getCellAsDate(1).orElseThrow()).hasToString("2022-11-05T05:00");
      assertThat(rows.get(1).getCellText(2)).isEqualTo(file.get(1).get(2));
    }
  }

  @Test
  void aLinkShowsAnotherReaderTheSameView() throws Exception {
    open(ALL + "&hours=72&zone=UTC");
    String drawn = user.browser().value(DRAWN);
    String link = user.valueOf("Link to this view");
    assertThat(link).contains("from=2022-12-28T19:20:00Z");
    try (User visitor = node.visit("/" + link.substring(link.indexOf('#')), "phone")) {
      visitor.sees("CSV file");
      assertThat(visitor.browser().value(DRAWN)).isEqualTo(drawn);
    }
  }

  @Test
  void aFileHasTheReportsThatAChartThins() throws Exception {
    var rows = new StringBuilder("station,time,air_temperature[degF],relative_humidity[%]\n");
    int count = 70_000;
    for (int i = 0; i < count; i++) {
      Instant time = Instant.parse("2022-12-01T00:00:00Z").plusSeconds(10L * i);
      rows.append("FAST,%s,%d,%s\n".formatted(time, i % 50, i < count - 9 ? "" : "77"));
    }
    node.put("network=lab", rows.toString().getBytes(StandardCharsets.UTF_8));
    open("station?station=lab/FAST&from=2022-12-01&to=2022-12-09");
    user.sees("The reports are thinned");
    List<List<String>> file = savedCsv();
    assertThat(file).hasSize(1 + count);
    assertThat(file.get(2)).containsExactly("2022-12-01 00:00:10", "1", "");
    assertThat(file.getLast()).containsExactly("2022-12-09 02:26:30", "49", "77");
  }

  @Test
  void theListOfStationsIsSavedWithItsLabels() throws Exception {
    open("stations?network=farm&sort=station");
    List<List<String>> file = rowsOf(save("Download CSV", ".csv"));
    assertThat(file.getFirst())
        .startsWith("Network", "Station", "Name", "State", "Last report (UTC)", "Temperature (°F)");
    assertThat(file)
        .hasSize(5)
        .anyMatch(
            row -> String.join(",", row).startsWith("farm,POND,Pond,Silent,2022-12-29 18:00,"));
  }

  @Test
  void todaysRainIsIncompleteIfSomeIsFlagged() throws Exception {
    open(PEAR);
    user.browser().awaitText(".today-rain", "incomplete");
    open("station?station=farm/GAUGE");
    assertThat(user.browser().text(".today-rain")).doesNotContain("incomplete");
  }

  @Test
  void aRainGaugeOpensOnItsRain() throws Exception {
    open("charts?stations=farm/GAUGE");
    assertThat(user.valueOf("Variable")).isEqualTo("Precipitation");
  }

  @Test
  void legendsAndCalendarsWorkByKeyboard() throws Exception {
    Browser browser = user.browser();
    open(ALL + CLOCK_CHANGE);
    browser.value("document.querySelector('#charts-page .u-over').focus()");
    browser.press("Tab");
    browser.press("Enter");
    browser.until("document.activeElement.matches('.u-off [aria-pressed=false]')");

    open("cluster");
    browser.until("document.querySelector('#cluster-page .calendar') !== null");
    browser.value("document.querySelector('#cluster-page .calendar').focus()");
    for (String key : List.of("ArrowLeft", "ArrowUp")) {
      browser.press(key);
    }
    browser.awaitText("#cluster-page .calendar + p", "2022-12-23: ");
    browser.press("Enter");
    browser.until("/^#.map.*time=2022-12-23/.test(location.hash)");
  }

  @Test
  void theFocusAndDialogsStayWhereTheyBelong() throws Exception {
    Browser browser = user.browser();
    for (String name : List.of("ann", "bob")) {
      node.call(
          "SettingsService/CreateToken",
          JsonObject.of("principal", name, "rights", List.of("read")));
    }
    open("people");
    user.in("ann", "Viewer").press("Revoke");
    user.sees("Revoke the token of ann").press("Revoke").sees("bob").seesNo("ann Viewer");
    assertThat(browser.value("document.activeElement.matches('#people-page > div')"))
        .isEqualTo("true");

    open(PEAR);
    user.manage("Flag").sees("Save flag");
    browser.value("history.back()");
    browser.until("!document.querySelector('dialog[open]')");
  }

  @Test
  void aVisitorLearnsWhyAStationIsSuspectAndTheEmbeddedPageFitsItsFrame() throws Exception {
    node.get("/overview.json?wait=100");
    try (User visitor = node.visit("/#/station?station=farm/PLUM", "desktop")) {
      visitor.sees("Suspect Recent values may be wrong: temperature.");
      visitor.press("Map").sees("1 Silent (1 not on the map)");
      Browser browser = visitor.browser();
      for (int width : List.of(360, 480)) {
        browser.resize(width, 500);
        browser.open(node.http.url("/pages/embed.html?station=farm/PEAR&units=english-mph"));
        visitor.sees("More at");
        browser.screenshot("embedded-" + width);
        browser.until("document.querySelector('main').offsetHeight <= 500");
        assertThat(Legibility.problems(browser)).isEmpty();
      }
    }
  }
}
