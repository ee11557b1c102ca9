package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** The pages on a store of old and current data. Screenshots go to {@code target/screenshots}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ArchivePagesIT {
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);
  private static final Set<String> TILES_REQUESTED = ConcurrentHashMap.newKeySet();
  private static final String CONTENT = "#station .content";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static HttpServer tiles;
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    tiles = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    tiles.createContext(
        "/",
        exchange -> {
          TILES_REQUESTED.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    tiles.start();
    String yaml =
        """
        data: '%s'
        listen: 127.0.0.1:0
        http:
          mapTiles: "http://127.0.0.1:%d/{z}/{x}/{y}.png"
          mapAttribution: 'A "tile" server'
        """
            .formatted(folder.resolve("data"), tiles.getAddress().getPort());
    node = new NodeFixture(ConfigFile.parse("test", yaml, folder));
    http = new HttpProbe(node.port(), HttpClient.newHttpClient());
    node.put(decade());
    node.put(
        """
        network,station,time,SLAT,SLON,TMPF,SKNT,DRCT,GUST
        live,NOW,%s,47.0,8.0,50,0,0,8
        lab,NOWHERE,2019-01-05T03:00:00Z,,,59,,,
        lab,NOWHERE,2019-06-01T03:00:00Z,,,59,,,
        lab,NIGHT,2019-06-02T03:00:00Z,40.0,-100.0,59,,,
        """
            .formatted(NOW)
            .getBytes(UTF_8));
  }

  /**
   * Hourly reports of 1 to 10 January, 2010 to 2019, at UTC−7. Nights are calm at 0 °C; afternoons
   * have a south wind and 10 °C, in 2019 20 °C. It rains 0.1 in each noon.
   */
  private static byte[] decade() {
    var csv = new StringBuilder("network,station,time,SLAT,SLON,SELV,TMPF,SKNT,DRCT,P01I\n");
    for (int year = 2010; year <= 2019; year++) {
      for (int hour = 0; hour < 240; hour++) {
        String weather = hour % 24 < 12 ? "32,0,0" : (year == 2019 ? "68" : "50") + ",10,180";
        csv.append(
            "old,DECADE,%s:00-07:00,40.0,-105.0,1600,%s,%s\n"
                .formatted(
                    LocalDate.of(year, 1, 1).atStartOfDay().plusHours(hour),
                    weather,
                    hour % 24 == 12 ? "0.1" : "0"));
      }
    }
    return csv.toString().getBytes(UTF_8);
  }

  @AfterAll
  static void stop() {
    node.close();
    tiles.stop(0);
  }

  private static void search(Browser browser, String input, String text) throws Exception {
    browser.click(input);
    browser.type(text);
    browser.press("Enter");
  }

  private static String view(Browser browser, String tab, String part) throws Exception {
    browser.click(".tabs [value=\"" + tab + "\"]");
    String text = browser.awaitText(CONTENT, part);
    browser.eventually(() ->
        assertThat(
                browser.value(
                    "(e => e.scrollWidth - e.clientWidth)(document.querySelector('#station .body'))"))
            .as("overflow of %s", tab)
            .isEqualTo("0"));
    browser.screenshot(
        Path.of("target/screenshots", browser.value("innerWidth") + "-" + tab + ".png"));
    return text;
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void theStationPanelShowsStatisticsOnADesktopAndOnAPhone() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(http.url("/#/map?station=old/DECADE&hours=all"));
      browser.awaitText(
          "#station",
          "each week",
          "40.000° N, 105.000° W",
          "1,600 m",
          "2010-01-01 to 2019-01-10",
          "UTC−7 (solar)",
          "Temperature 20 °C",
          "S 5.1 m/s",
          "coverage 3%");
      assertViews(browser);

      browser.becomeATelephoneAtNight();
      browser.open(http.url("/?phone#/map"));
      browser.awaitText("#legend", "stations");
      search(browser, "#find", "nowhere");
      browser.awaitText("#station", "No position", "15 °C", "Time zone unknown");
      assertViews(browser);
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static void assertViews(Browser browser) throws Exception {
    browser.value("location.hash = '#/map?station=old/DECADE&from=2019-01-01&to=2019-01-20'");
    browser.awaitText(CONTENT, "2019-01-10 23:00");
    assertThat(view(browser, "table", "140 of 240 rows"))
        .as("a calm has no direction")
        .contains("2019-01-10 12:00 20 180 5.14", "2019-01-10 11:00 0 – 0");
    assertThat(view(browser, "climate", "Normal high"))
        .contains("Highest 20 °C", "Departure +5 °C", "Coverage 50%", "means of 2010–2018");
    assertThat(view(browser, "precipitation", "Accumulated"))
        .contains("Total 25.4 mm incomplete", "10 of 10");
    assertThat(view(browser, "wind", "Prevailing"))
        .contains("Prevailing S 50%", "120 of them calm");
    assertThat(view(browser, "availability", "Longest gap"))
        .contains("Days with data 100 of 3,297", "356 d from 2012-01-11");
    browser.click("[data-date=\"2019-01-04\"]");
    browser.awaitText(CONTENT, "2019-01-04 23:00");
    search(browser, "#compare", "nowhere");
    browser.awaitText(CONTENT, "NOWHERE Temperature", "DECADE Temperature");
  }

  @Test
  @Tag("long")
  @Tag("thorough")
  void theMapFindsDataAndKeepsItsView() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(http.url("/"));
      browser.awaitText("#legend", NOW.toString().substring(0, 16).replace('T', ' '));
      assertThat(
              browser.value(
                  """
                  [...document.querySelectorAll('.ticks span span')].map(e => e.getBoundingClientRect())
                    .map((box, i, all) => !i || all[i - 1].right < box.left)
                  """))
          .as("the legend's labels are apart")
          .contains("true,true")
          .doesNotContain("false");
      browser.click("#zoom-out");
      browser.until("location.hash.startsWith('#/map?view=47.0000,8.0000,')");

      browser.open(http.url("/?shared#/map?network=old&view=60,10,8"));
      browser.awaitText("#legend", "1 of 1 stations, 2019-01-11 06:00 UTC");
      browser.awaitText("#map-tools", "20 km", "A \"tile\" server");
      NodeFixture.eventually(
          "the tile", () -> assertThat(TILES_REQUESTED).contains("/8/135/74.png"));

      openDay(browser, "2019-06-02");
      browser.awaitText("#legend", "2019-06-02 03:59", "1 of ");
      assertThat(browser.complaints()).isEmpty();
      openDay(browser, "2019-06-01");
      browser.awaitText("#station h1", "NOWHERE");
    }
  }

  private static void openDay(Browser browser, String date) throws Exception {
    browser.showPage("cluster");
    browser.until("!document.querySelector('#cluster-page').hidden");
    browser.until(
        "document.querySelector('#cluster-page [data-date=\"%s\"]')?.dispatchEvent(new Event('click', { bubbles: true }))"
            .formatted(date));
  }

  @Test
  @Tag("long")
  void theDownloadFormDeliversWhatItOffers() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(
          http.url("/#/data?station=old/DECADE&from=2019-01-05&to=2019-01-05&units=english"));
      browser.click("#download summary");
      browser.awaitText("#download pre", "DECADE");
      search(browser, "#add-station", "nowhere");
      browser.awaitText("#download", "lab/NOWHERE ×");
      browser.click("#download summary");
      assertThat(download(browser, "NOWHERE").text().lines())
          .hasSize(1 + 24 + 1)
          .contains(
              "network,station,time (UTC),air_temperature (degree_F)",
              "lab,NOWHERE,2019-01-05T03:00:00Z,59.0");

      choose(browser, "format", "xlsx");
      assertThat(sheet(download(browser, "observations.xlsx"))).hasSize(1 + 24 + 1);

      choose(browser, "every", "day");
      browser.click(".variables [value$=amount]");
      List<Row> rows = sheet(download(browser, "precipitation"));
      int sum = rows.get(0).stream().map(cell -> cell.getText()).toList().indexOf("sum");
      assertThat(rows)
          .filteredOn(row ->
              row.getCellText(1).equals("DECADE") && row.getCellText(3).equals("precipitation"))
          .extracting(row -> row.getCellText(sum))
          .containsExactly("0.1");
      browser.awaitText("#download", "pd.read_excel", "readxl::read_excel");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void theDownloadFormKeepsTheHoursOfALinkUntilADayIsChanged() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      String hours = "from=2019-01-05T18:00:00Z&to=2019-01-06T02:00:00Z";
      browser.open(http.url("/#/data?station=old/DECADE&units=english&" + hours));
      browser.awaitText("#download-result", "2019-01-05 11:00 to 2019-01-05 19:00");
      browser.until("document.querySelector('#workbook [name=last]')?.value === '2019-01-05'");
      browser.click(".variables [value$=amount]");
      assertThat(linkedFile(browser))
          .hasSize(1 + 9)
          .startsWith(
              "Network,Station,Time (UTC-07:00),Time (UTC),Temperature (°F),\"Precipitation, 1 h (in)\"",
              "old,DECADE,2019-01-05 11:00,2019-01-05 18:00,32.0,");
      browser.click("#download summary");
      assertThat(download(browser, "DECADE").text().lines()).hasSize(1 + 9);

      choose(browser, "zone", "UTC");
      assertThat(linkedFile(browser)).hasSize(1 + 9).first().asString().doesNotContain("07:00");
      choose(browser, "to", "2019-01-05");
      assertThat(linkedFile(browser)).hasSize(1 + 24 + 1);
      choose(browser, "every", "day");
      assertThat(linkedFile(browser).get(1)).contains("2019-01-05,Temperature (°F),32.0,68.0");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static List<String> linkedFile(Browser browser) throws Exception {
    String link = browser.value("document.querySelector('#download-result a[download]').href");
    String csv = http.get(link.substring(http.url("").length())).expect(200).text();
    return csv.replace("\uFEFF", "").lines().toList();
  }

  @Test
  @Tag("long")
  void aReportIsReadOnAPhoneAndLeftWithoutAReload() throws Exception {
    String smallestText =
        """
        Math.min(...[...document.querySelectorAll('.report :is(p, th, td, dd, text)')]
          .filter(e => e.getBoundingClientRect().width)
          .map(e => parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1)))
        """;
    String overflow = "(e => e.scrollWidth - e.clientWidth)(document.querySelector('%s'))";
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.emulatePhone();
      for (String page : List.of("/report.html?year=2019", "/#/report?month=2019-01")) {
        browser.open(http.url(page + "&station=old/DECADE"));
        browser.awaitText(".report", "Climate summary", "Degree days");
        assertThat(browser.value("innerWidth")).as(page).isEqualTo("390");
        assertThat(browser.value(overflow.formatted("html"))).as(page).isEqualTo("0");
        assertThat(Double.parseDouble(browser.value(smallestText))).isGreaterThanOrEqualTo(13);
      }
      assertThat(browser.value(overflow.formatted("#report-page"))).isEqualTo("0");
      browser.value("window.stayed = true");
      browser.click("#menu");
      browser.until("document.querySelector('#help').checkVisibility()");
      browser.click("nav a[href=\"#/data\"]");
      browser.awaitText("#data-page", "Download data");
      assertThat(browser.value("window.stayed && !document.adoptedStyleSheets.length"))
          .isEqualTo("true");
      browser.value("history.back()");
      browser.awaitText(".report", "January 2019");
      browser.assertAccessible();
    }
  }

  private static void choose(Browser browser, String name, String value) throws Exception {
    browser.value(
        "Object.assign(document.querySelector('[name=%s]'), {value: '%s'}).dispatchEvent(new Event('change', {bubbles: true}))"
            .formatted(name, value));
  }

  private static HttpProbe.Reply download(Browser browser, String part) throws Exception {
    return http.get(browser.awaitText("#download pre", part).substring(http.url("").length()))
        .expect(200);
  }

  private static List<Row> sheet(HttpProbe.Reply reply) throws Exception {
    try (var book = new ReadableWorkbook(new ByteArrayInputStream(reply.bytes()))) {
      return book.getFirstSheet().read();
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // it adds thousands of stations to the shared node
  void aRealSnapshotDoesNotHideCurrentData() throws Exception {
    node.put(Files.readAllBytes(SharedData.file("1.mesowest.out.gz")));

    NodeFixture.eventually(
        "the snapshot",
        () -> assertThat(field("network=1").getString("time")).startsWith("2018-03-16T22"));
    assertThat(field("").getString("time")).isEqualTo(NOW.toString());
  }

  private static JsonObject field(String query) {
    return new JsonObject(http.get("/pages/field?" + query).expect(200).text());
  }

  @Test
  void aCalmHasNoDirectionOnTheMapsOfWindAndGusts() {
    for (String variable : List.of("wind_speed", "wind_speed_of_gust")) {
      JsonObject field = field("variable=" + variable);
      int station = field.getJsonArray("station").getList().indexOf("NOW");
      assertThat(field.getJsonArray("value").getValue(station)).isNotNull();
      assertThat(field.getJsonArray("from").getValue(station)).isNull();
    }
  }

  @Test
  void constraintsAreInTheRequestedUnitsAndPositionsKeepTheirs() {
    String table =
        "/erddap/tabledap/network_old.csv?altitude,air_temperature&air_temperature%3E60&distinct()&.units=";
    assertThat(http.get(table + "english").expect(200).text().lines())
        .containsExactly("altitude,air_temperature", "m,degree_F", "1600.0,68.0");
    http.get(table + "metric").expect(404);
    http.get(table + "source").expect(400);
    http.get(table + "furlongs").expect(400);
  }

  @Test
  void aTileUrlNeedsALiteralHostAndEveryCoordinate() {
    for (String url :
        List.of("https://{s}.example.org/{z}/{x}/{y}", "https://example.org/{z}/{x}")) {
      assertThatThrownBy(() -> ConfigFile.parse("test", "http: {mapTiles: '" + url + "'}", folder))
          .hasMessageContaining("http.mapTiles");
    }
  }
}
