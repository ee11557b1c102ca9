package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.host.SystemClock;

/** The map and its stations as visitors use them: with a mouse, and with a keyboard alone. */
@Tag("long")
class MapIT {
  /** Hourly rows of KSLC, whose temperature rises by a degree and whose wind by two knots. */
  private static final int HOURS = 11;

  private static final Pattern ADDRESS = Pattern.compile("http[^'\\s]+");

  /**
   * Temperatures whose colour depends on the data or the unit, or is too like that of 5 K more with
   * normal vision, protanopia or deuteranopia (matrices of Machado and others, 2009).
   */
  private static final String TEMPERATURE_FAULTS =
      """
      ({ scale }) => {
        const colour = (unit, value, data) => (s => s.colours[s.index(value)])(scale('air_temperature', unit, data));
        const visions = [
          [[1, 0, 0], [0, 1, 0], [0, 0, 1]],
          [[0.152, 1.053, -0.205], [0.115, 0.786, 0.099], [-0.004, -0.048, 1.052]],
          [[0.367, 0.861, -0.228], [0.280, 0.673, 0.047], [-0.012, 0.043, 0.969]],
        ];
        const seen = (celsius, vision) => {
          const linear = colour('Cel', celsius, [0]).match(/\\d+/g).map((c) => (c / 255) ** 2.2);
          return vision.map((row) => 255 * Math.max(0, row.reduce((sum, k, i) => sum + k * linear[i], 0)) ** (1 / 2.2));
        };
        const distance = (a, b) => Math.min(...visions.map((v) => Math.hypot(...seen(a, v).map((c, i) => c - seen(b, v)[i]))));
        const faults = distance(-0.01, 0) < 200 ? ['no step at freezing'] : [];
        for (let t = -15; t <= 30; t++) {
          if (colour('Cel', t, [t]) !== colour('[degF]', 32 + 1.8 * t, [-20, 110])) faults.push(`${t} varies`);
          if (distance(t, t + 5) < 40) faults.push(`${t}: ${distance(t, t + 5)}`);
        }
        return faults;
      }
      """;

  private static final String LEGEND_OF_FOUR =
      """
      ({ legend }) => legend({
        variable: 'today_max', unit: 'Cel', time: '2021-02-03T12:00Z', station: ['A', 'B', 'C', 'D'], value: [21.6, 4, 9, -30],
        columns: [{ variable: 'today_max', level: '', interval: 0 }],
        reports: [{ state: 'suspect', zone: 'UTC', findings: ['spike'] }, { state: 'ok', zone: 'Europe/Madrid' }, { state: 'ok' }, { state: 'maintenance' }],
      }, [1, 1, 1, 1], { fixed: true, ticks: [0, 30], colours: ['red'], index: () => 0, freezing: 0 }).map((part) => part.textContent).join('|')
      """;

  private static final String RANKS_OF_RAIN =
      """
      ({ isRanked }) => [
        ['spike', '02-01', 'relative_humidity'], ['wet_gauge', '01-20', 'lwe_thickness_of_precipitation_amount'],
        ['wet_gauge', '02-01', 'lwe_thickness_of_precipitation_amount'], ['persistence', '02-01', 'air_temperature', 'wind_speed'],
      ].map(([check, day, ...variables]) => isRanked({
        variable: 'rain_last_7_days', time: '2021-02-03T12:00Z', within: 7 * 1440,
        reports: [{ state: 'suspect', findings: [check], events: [{ check, variables, to: `2021-${day}T00:00Z` }] }],
      }, 0)).join(' ')
      """;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    var rows =
        new StringBuilder(
            """
            network,station,time,SLAT,SLON,SELV,TMPF,SKNT,DRCT,ALTI
            153,WBB,2018-03-16T22:10:00Z,40.77,-111.85,1465.00,68.00,4.00,90.00,29.80
            153,ALTA,2018-03-16T22:10:00Z,40.59,-111.63,2660.00,32.00,8.00,90.00,29.80
            """);
    for (int i = 0; i < HOURS; i++) {
      rows.append(
          String.format(
              Locale.ROOT,
              "1,KSLC,2018-03-16T%d:10:00Z,40.77,-111.97,1288.00,%.2f,%d.00,180.00,29.80%n",
              12 + i,
              41 + 1.8 * i,
              10 + 2 * i));
    }
    node = new NodeFixture(folder.resolve("data"));
    node.put(rows.toString().getBytes(StandardCharsets.UTF_8));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static Browser open(String page) throws Exception {
    Browser browser = CHROMIUM.newBrowser();
    browser.open("http://127.0.0.1:" + node.port() + "/" + page);
    return browser;
  }

  private static void focus(Browser browser, String selector) throws Exception {
    browser.value("document.querySelector('%s').focus()".formatted(selector));
  }

  @Test
  void aClickOnAStationDrawsItsCurves() throws Exception {
    try (Browser browser = open("#/map?network=1")) {
      browser.awaitText("#legend", "1 of 1 stations");
      browser.click("#map"); // whose middle is where its only station is
      browser.until("location.hash.includes('station=1%2FKSLC')");
      browser.until("document.querySelector('#station .body')?.ariaBusy === null");
      assertThat(
              browser.value(
                  "[...document.querySelectorAll('#station .plot h2')].map(h => h.innerText)"))
          .isEqualTo("Temperature °C,Wind m/s,Pressure hPa");
      // A plot is drawn once it has been laid out.
      browser.eventually(() ->
          assertThat(Integer.parseInt(browser.value(columnsWithCurve())))
              .as("pixels from left to right of ten hours' curve in a plot of a day")
              .isBetween(180, 250));
      browser.hover("#station .plot .u-over");
      browser.awaitText("#station .u-legend", "2018-03-16 05:10", "5 °C"); // solar time
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** In how many columns of the first plot there is something in the colour of temperatures. */
  private static String columnsWithCurve() {
    return """
    (() => {
      const canvas = document.querySelector('#station .plot canvas');
      const colour = getComputedStyle(canvas).getPropertyValue('--warm');
      const wanted = [1, 3, 5].map((i) => parseInt(colour.slice(i, i + 2), 16));
      const { width, height } = canvas;
      const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
      const columns = new Set();
      for (let i = 0; i < data.length; i += 4) {
        if (data[i + 3] > 99 && wanted.every((part, j) => Math.abs(part - data[i + j]) < 9)) {
          columns.add((i / 4) % width);
        }
      }
      return columns.size;
    })()
    """;
  }

  @Test
  void manyDotsHaveTheirColoursAndLaterOnesAreOnTop() throws Exception {
    try (Browser browser = open("")) {
      browser.until("document.querySelector('link[href$=\"/dots.js\"]') !== null");
      String pixels =
          browser.value(
              """
              import(document.querySelector('link[href$="/dots.js"]').href).then(({ drawDots }) => {
                const c = new OffscreenCanvas(20, 10).getContext('2d');
                const places = [0, 0, 5, 0, 9, 5, 0, 15, 5, 1, 15, 5];
                drawDots(c, { width: 20, height: 10, ratio: 1 }, 2.7, places, ['rgb(200 10 20)', 'rgb(1 2 255)']);
                return [0, 5, 9, 15].map((x) => c.getImageData(x, 5, 1, 1).data.join(' ')).join();
              })
              """);
      assertThat(pixels).isEqualTo("200 10 20 255,0 0 0 0,200 10 20 255,1 2 255 255");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** Evaluates a function of a module's exports. */
  private static String inModule(Browser browser, String module, String function) throws Exception {
    return browser.value(
        "import(document.querySelector('link[href$=\"/%s\"]').href).then(%s)"
            .formatted(module, function));
  }

  @Test
  void numbersAndColoursDoNotMislead() throws Exception {
    try (Browser browser = open("")) {
      browser.awaitText("#notice", "the newest data are", "2018-03-16 22:10 UTC");
      browser.awaitText("#legend", "Freezing, 0°", "Highest 20 WBB", "Lowest 0 ALTA");
      assertThat(
              inModule(
                  browser,
                  "words.js",
                  """
                  ({ reading, number }) => [
                    ...[-0.4, -0.04, 0, -0, 9.96, -2.25, 1013.25, 0.0001].map((value) => reading(value, 'Cel')),
                    reading(0.2, 'mm', 0), reading(0.0001, 'mm'), reading(0.0039, '[in_i]'), number(0.0123), number(100),
                  ].join(' ')
                  """))
          .isEqualTo("−0.4 −0.04 0 0 10 −2.3 1013.3 0.0001 0.2 T 0.004 0.012 100");
      assertThat(inModule(browser, "scale.js", TEMPERATURE_FAULTS)).isEmpty();
      assertThat(inModule(browser, "field.js", RANKS_OF_RAIN)).isEqualTo("true true false false");
      assertThat(inModule(browser, "legend.js", LEGEND_OF_FOUR))
          .contains(
              "Highest 9 C",
              "Lowest 4 B",
              "Unranked high 21.6 A",
              "Unranked low −30 D",
              "are not ranked",
              "1 Suspect",
              "midnight; 1 since 00:00 UTC");
    }
  }

  @Test
  void aPhoneShowsTheExtremesSilentStationsAndNewData() throws Exception {
    // The browser's clock is years ahead of the node's.
    Instant now = Instant.parse("2021-02-03T12:00:00Z");
    var offset = new AtomicLong(now.toEpochMilli() * 1_000 - SystemClock.micros());
    double east = 12.5;
    String header =
        "network,station,time,latitude,longitude,air_temperature[Cel],relative_humidity[%],"
            + "lwe_thickness_of_precipitation_amount[mm]/600s,Radon[Bq/m3]\n";
    String row = "uni,%s,%s,%s,%s,%s,80,%s,0.003\n";
    var rows = new StringBuilder(header);
    for (int hours = 960; hours < 970; hours++) {
      rows.append(row.formatted("DEAD", now.minus(hours, ChronoUnit.HOURS), 45, east, 30, 0));
    }
    rows.append(row.formatted("FAR", now, 44, east - 1, 2, "0.0001"));
    for (int i = 0; i < 30; i++) { // a crowd with room for few numbers
      double celsius = i == 14 ? -0.4 : i == 15 ? 4.6 : 2;
      rows.append(
          row.formatted("S" + i, now, 46 - i / 6 / 64.0, east + 1 - i % 6 / 64.0, celsius, 0));
    }
    try (var live =
            new NodeFixture(
                NodeFixture.config(folder.resolve("live")),
                () -> SystemClock.micros() + offset.get());
        Browser browser = CHROMIUM.newBrowser()) {
      live.put(rows.toString().getBytes(StandardCharsets.UTF_8));
      live.put(
          "network,station,name,latitude,longitude\nuni,FAR,Großglöckner,44,%s\n"
              .formatted(east - 1)
              .getBytes(StandardCharsets.UTF_8));
      browser.emulatePhone();
      browser.open("http://127.0.0.1:" + live.port() + "/");
      browser.awaitText("#legend", "31 of 32 stations", "1 Silent");
      assertThat(browser.value("document.querySelector('#notice').hidden")).isEqualTo("true");
      assertThat(labels(browser)).contains("−0.4", "4.6").hasSizeLessThan(25);
      assertThat(
              browser.value(
                  "(nav => nav.scrollWidth <= nav.clientWidth)(document.querySelector('nav'))"))
          .isEqualTo("true");
      browser.screenshot("map-phone");
      browser.assertAccessible();

      browser.click("#map"); // the silent station is in the middle
      browser.until("location.hash.includes('station=uni%2FDEAD')");
      browser.awaitText("#station h1", "DEAD");
      // Both actions precede the hashchange event, and the second must not undo the first.
      browser.value(
          """
          (select => {
            dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }));
            select.value = 'relative_humidity';
            select.dispatchEvent(new Event('change', { bubbles: true }));
          })(document.querySelector('#variable'))
          """);
      assertThat(browser.value("location.hash"))
          .contains("relative_humidity")
          .doesNotContain("DEAD");
      browser.select("#variable", "lwe_thickness_of_precipitation_amount");
      browser.awaitText("#legend", "Precipitation, 10 min mm", "Highest T Großglöckner");
      browser.select("#variable", "dew_point_temperature");
      browser.awaitText("#legend", "Lowest −3.4 S14", "All derived");
      browser.select("#variable", "Radon");
      browser.awaitText("#legend", "Radon Bq/m3", "No fixed scale");
      browser.select("#variable", "today_max");
      browser.awaitText("#legend", "Today's maximum °C", "Highest 4.6 S15", "Since local midnight");

      live.put(
          (header + row.formatted("DEAD", now, 45, east, 7, 0)).getBytes(StandardCharsets.UTF_8));
      browser.eventually(() -> {
        browser.value("document.dispatchEvent(new Event('visibilitychange'))");
        browser.value("new Promise(done => setTimeout(done, 500))");
        return assertThat(browser.text("#legend")).contains("Highest 7 DEAD", "32 of 32");
      });

      browser.fill("#find", "grossglock");
      browser.until(
          "document.querySelector('#found option')?.text === 'Großglöckner (grossglock)'");

      offset.addAndGet(TimeUnit.HOURS.toMicros(5));
      browser.select("#variable", "air_temperature");
      browser.awaitText("#notice", "These stations are all silent: the newest data are 5 h");
      browser.awaitText("#legend", "Highest 7 DEAD", "2021-02-03 12:00 UTC");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** The texts of the map's next frame. */
  private static List<String> labels(Browser browser) throws Exception {
    String texts =
        browser.value(
            """
            new Promise((done) => {
              const map = document.querySelector('#map');
              const texts = [];
              const context = map.getContext('2d');
              context.fillText = (text) => context.font.includes('italic') || texts.push(text);
              map.dispatchEvent(new Event('blur'));
              requestAnimationFrame(() => {
                delete context.fillText;
                map.dispatchEvent(new Event('blur'));
                done(texts.join('|'));
              });
            })
            """);
    return List.of(texts.split("\\|", -1));
  }

  @Test
  void theKeyboardReachesEveryStation() throws Exception {
    try (Browser browser = open("")) {
      browser.awaitText("#legend", "3 of 3 stations");
      for (int i = 0; i < 20 && !browser.value("document.activeElement.id").equals("map"); i++) {
        browser.press("Tab");
      }
      browser.press("Enter");
      browser.awaitText("#station h1", "WBB");
      browser.press("Escape");
      browser.until("document.querySelector('#station').hidden");
      browser.press("0");
      for (int i = 0; i < 3; i++) {
        browser.press("ArrowRight");
      }
      browser.press("Enter");
      browser.awaitText("#station h1", "ALTA");
      assertThat(browser.value("location.hash")).startsWith("#/map?station=153%2FALTA&view=");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void whatIsChosenIsOnTheMapAndInTheAddress() throws Exception {
    try (Browser browser = open("")) {
      browser.awaitText("#legend", "3 of 3 stations");
      focus(browser, "#network");
      browser.press("ArrowDown"); // 153, which has the most stations
      browser.press("ArrowDown");
      browser.until("location.hash === '#/map?network=1'");
      browser.awaitText("#legend", "1 of 1 stations");
      focus(browser, "#map");
      browser.press("0");
      awaitHint(browser, "KSLC 15 °C 0 min before");

      focus(browser, "#variable");
      browser.press("w");
      browser.until("location.hash === '#/map?variable=wind_speed&network=1'");
      browser.awaitText("#legend", "Wind speed m/s");
      awaitHint(browser, "KSLC 15.43 m/s 0 min before");

      browser.click("[data-minutes=\"-60\"]");
      browser.until("location.hash.endsWith('&time=2018-03-16T21%3A10Z')");
      browser.awaitText("#legend", "2018-03-16 21:10 UTC");
      awaitHint(browser, "KSLC 14.4 m/s 0 min before");

      browser.value("document.querySelector('#time').select()");
      browser.type("2018-03-16 13:30");
      browser.press("Enter");
      browser.until("location.hash.endsWith('&time=2018-03-16T13%3A30Z')");
      browser.awaitText("#legend", "2018-03-16 13:30 UTC");
      awaitHint(browser, "KSLC 6.17 m/s 20 min before");

      browser.value("history.back()");
      browser.awaitText("#legend", "2018-03-16 21:10 UTC");
      browser.click("#latest");
      browser.until("location.hash === '#/map?variable=wind_speed&network=1'");
      focus(browser, "#units");
      browser.press("ArrowDown");
      browser.awaitText("#legend", "Wind speed km/h");
      awaitHint(browser, "KSLC 55.56 km/h 0 min before");
      browser.press("ArrowDown");
      browser.awaitText("#legend", "Wind speed mph");
      awaitHint(browser, "KSLC 34.52 mph 0 min before");
      browser.press("ArrowDown");
      browser.awaitText("#legend", "Wind speed kt");
      awaitHint(browser, "KSLC 30 kt 0 min before");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static void awaitHint(Browser browser, String text) throws Exception {
    // The hint changes only when the mouse moves.
    browser.eventually(() -> {
      browser.hover("#map");
      return assertThat(browser.text("#hint")).isEqualTo(text);
    });
  }

  @Test
  void theAddressesBelowTheCurvesGiveTheirRows() throws Exception {
    try (Browser browser = open("#/map?station=1%2FKSLC")) {
      browser.until("document.querySelectorAll('#station .elsewhere details button').length === 5");
      browser.click("#station .elsewhere summary");
      for (int i = 1; i <= 3; i++) {
        browser.click("#station .elsewhere details button:nth-of-type(" + i + ")");
        assertIsTheDay(new String(shown(browser).body(), StandardCharsets.UTF_8));
      }
      browser.click("#station .elsewhere details button:nth-of-type(4)");
      assertThat(shown(browser).headers().firstValue("content-type")).contains("image/png");

      Path saved = Files.createDirectory(folder.resolve("saved"));
      browser.saveTo(saved);
      browser.click("#station .elsewhere .download button");
      Path file = saved.resolve("KSLC-2018-03-15-to-2018-03-16.csv");
      NodeFixture.eventually("the file", () -> assertThat(file).isNotEmptyFile());
      List<String> lines = Files.readAllLines(file);
      assertThat(lines).hasSize(1 + HOURS);
      assertThat(lines.get(0)).contains("Time (UTC−7 (solar))", "Temperature (°C)");
      assertThat(lines.get(HOURS)).startsWith("2018-03-16 15:10,2018-03-16 22:10,15,");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** What the address in the text on the page leads to. */
  private static HttpResponse<byte[]> shown(Browser browser) throws Exception {
    Matcher address = ADDRESS.matcher(browser.text("#station .elsewhere pre"));
    assertThat(address.find()).isTrue();
    return get(address.group());
  }

  private static HttpResponse<byte[]> get(String url) throws Exception {
    HttpResponse<byte[]> answer =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(url)).build(),
                HttpResponse.BodyHandlers.ofByteArray());
    assertThat(answer.statusCode()).as(url).isEqualTo(200);
    return answer;
  }

  private static void assertIsTheDay(String csv) {
    List<String> lines = csv.lines().toList();
    assertThat(lines).hasSize(1 + HOURS);
    assertThat(lines.get(0)).contains("air_temperature (");
    assertThat(lines.get(HOURS)).contains("KSLC", "2018-03-16T22:10:00Z");
  }
}
