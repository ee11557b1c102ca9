package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/** The pages, by what they ask for, and in a browser. */
class PagesIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,SELV,TMPF,DWPF,SKNT,DRCT,ALTI
      1,KSLC,2018-03-16T21:50:00Z,40.77,-111.97,1288.00,50.00,32.00,10.00,180.00,29.80
      1,KSLC,2018-03-16T22:10:00Z,40.77,-111.97,1288.00,51.80,32.00,12.00,190.00,29.82
      153,WBB,2018-03-16T22:05:00Z,40.77,-111.85,1465.00,48.20,,,,
      153,HOT,2018-03-16T22:05:00Z,40.76,-111.80,1500.00,999.00,,,,
      153,MTMET,2018-03-16T22:05:00Z,40.77,-111.83,1996.00,,,,,
      """;

  private static final String CORRECTION =
      """
      network,station,time,TMPF
      1,KSLC,2018-03-16T21:50:00Z,53.60
      """;

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("data"));
    node.put(ROWS.getBytes(StandardCharsets.UTF_8));
    node.putFrom("desk", CORRECTION.getBytes(StandardCharsets.UTF_8));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static JsonObject json(String path) throws Exception {
    HttpResponse<String> answer = get(path);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new JsonObject(answer.body());
  }

  @Test
  void aFieldHasTheLatestPossibleValueOfEachStation() throws Exception {
    JsonObject field = json("/pages/field?time=2018-03-16T22:30Z");
    assertThat(field.getString("unit")).isEqualTo("Cel");
    assertThat(field.getJsonArray("station"))
        .isEqualTo(JsonArray.of("KSLC", "HOT", "MTMET", "WBB"));
    assertThat(field.getJsonArray("value").encode()).isEqualTo("[11,null,null,9]");
    assertThat(field.getJsonArray("minutes").encode()).isEqualTo("[20,null,null,25]");
    assertThat(json("/pages/field").getString("time")).isEqualTo("2018-03-16T22:10:00Z");
    assertThat(json("/pages/field?variable=wind_speed&units=english").getJsonArray("from").encode())
        .isEqualTo("[190,null,null,null]");
  }

  @Test
  void anEmptyFieldHasItsColumns() throws Exception {
    JsonObject field = json("/pages/field?time=1990-01-01&variable=visibility_in_air");
    assertThat(field.getJsonArray("value").encode()).isEqualTo("[null,null,null,null]");
    try (var empty = new NodeFixture(folder.resolve("empty"))) {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + empty.port() + "/pages/field"));
      String body = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
      assertThat(new JsonObject(body).getJsonArray("station")).isEmpty();
    }
  }

  @Test
  void aSeriesTellsWhatWasCorrected() throws Exception {
    JsonObject series = json("/pages/series?station=1/KSLC&to=2018-03-16T22:30Z&units=english");
    assertThat(series.getJsonArray("time")).hasSize(2);
    JsonObject correction = series.getJsonArray("corrections").getJsonObject(0);
    assertThat(series.getJsonArray("corrections")).hasSize(1);
    assertThat(correction.getInteger("was")).isEqualTo(50);
    assertThat(correction.getDouble("now")).isEqualTo(53.6);
    assertThat(correction.getString("source")).isEqualTo("desk");
    assertThat(correction.getString("level")).isEmpty();
    assertThat(correction.getInteger("sensor")).isZero();
    assertThat(series.getJsonObject("impossible")).isEmpty();
  }

  @Test
  void aSeriesTellsHowManyValuesCannotBeRight() throws Exception {
    JsonObject series = json("/pages/series?station=153/HOT&to=2018-03-16T22:30Z");
    assertThat(series.getJsonArray("columns").encode()).doesNotContain("air_temperature");
    assertThat(series.getJsonObject("impossible").encode()).isEqualTo("{\"air_temperature\":1}");
  }

  @Test
  void aMeteogramIsAPictureThatIsSentAgainOnlyWhenChanged() throws Exception {
    String path = "/plot.png?station=1/KSLC&to=2018-03-16T22:30Z";
    HttpResponse<String> picture = get(path);
    assertThat(picture.statusCode()).isEqualTo(200);
    assertThat(picture.headers().firstValue("content-type")).contains("image/png");
    assertThat(picture.body()).contains("PNG");
    String tag = picture.headers().firstValue("etag").orElseThrow();
    assertThat(get(path, "if-none-match", tag).statusCode()).isEqualTo(304);
  }

  @Test
  void aMeteogramCanBeInTheZoneOfItsStation() throws Exception {
    String path = "/plot.png?station=1/KSLC&from=2018-03-16T14:00&hours=3&width=300&zone=";
    assertThat(get(path + "station,solar").body())
        .isEqualTo(get(path + "-07:00").body())
        .isNotEqualTo(get(path + "UTC").body());
    assertThat(get(path.replace("&zone=", "")).body()).isEqualTo(get(path + "-07:00").body());
  }

  @Test
  void aLiveMeteogramIsRevalidatedOnEachUse() throws Exception {
    HttpResponse<String> live = get("/plot.png?station=1/KSLC&hours=24&width=300");
    assertThat(live.statusCode()).isEqualTo(200);
    assertThat(live.headers().firstValue("cache-control")).contains("private, no-cache");
  }

  @Test
  void otherSitesMayFrameOnlyTheEmbeddedPage() throws Exception {
    String header = "content-security-policy";
    assertThat(get("/pages/embed.html").headers().firstValue(header).orElseThrow())
        .startsWith("default-src 'none'")
        .doesNotContain("frame-ancestors");
    for (String path : List.of("/", "/pages/index.html", "/pages/icon.svg")) {
      assertThat(get(path, "accept", "text/html").headers().firstValue(header).orElseThrow())
          .as(path)
          .endsWith("frame-ancestors 'self'");
    }
  }

  @Test
  void aStationThatNobodyKnowsHasNoPicture() throws Exception {
    HttpResponse<String> answer = get("/plot.png?station=1/NOPE");
    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(new JsonObject(answer.body()).getString("error")).contains("1/NOPE is unknown");
    assertThat(get("/plot.png?station=1/KSLC&to=1990-01-01").statusCode()).isEqualTo(200);
  }

  @Test
  void whatIsWrongIsNamed() throws Exception {
    for (String path :
        List.of(
            "/pages/field?variable=temprature",
            "/pages/field?time=yesterday",
            "/pages/field?within=0",
            "/pages/series?station=KSLC",
            "/plot.png?station=1/KSLC&width=9",
            "/pages/series?station=1/KSLC&hours=NaN")) {
      HttpResponse<String> answer = get(path);
      assertThat(answer.statusCode()).as(path).isEqualTo(400);
      String name = path.substring(path.lastIndexOf(path.contains("&") ? '&' : '?') + 1);
      assertThat(new JsonObject(answer.body()).getString("error"))
          .startsWith(name.substring(0, name.indexOf('=')));
    }
  }

  @Test
  void onlyBrowsersGetThePageAtTheRoot() throws Exception {
    HttpResponse<String> page = get("/", "accept", "text/html,*/*;q=0.8");
    assertThat(page.body()).startsWith("<!doctype html>");
    assertThat(page.headers().firstValue("content-security-policy").orElse(""))
        .startsWith("default-src 'none'")
        .doesNotContain("unsafe");
    assertThat(get("/").body()).startsWith("This is a Mesohub node");
    assertThat(get("/pages/nothing.js").statusCode()).isEqualTo(404);
  }

  @Test
  void browsersKeepFilesOfThisReleaseAndAskAgainForThoseOfOthers() throws Exception {
    Matcher link =
        Pattern.compile("pages/[0-9a-f]+/all.css").matcher(get("/", "accept", "text/html").body());
    assertThat(link.find()).isTrue();
    HttpResponse<String> own = get("/" + link.group());
    assertThat(own.headers().firstValue("cache-control").orElse("")).contains("immutable");
    HttpResponse<String> other = get("/pages/0/all.css");
    assertThat(other.headers().firstValue("cache-control")).contains("no-cache");
    assertThat(other.body()).isEqualTo(own.body()).contains("#map");
  }

  @Test
  @Tag("long")
  void aVisitorFindsAStationItsMeteogramAndTheCluster() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open("http://127.0.0.1:" + node.port() + "/");
      browser.awaitText("#legend", "2 of 4 stations");
      browser.click("#find");
      browser.type("kslc");
      browser.press("Enter");
      browser.until("document.querySelectorAll('#station .plot canvas').length >= 3");
      browser.awaitText("#station", "KSLC", "1 corrected value", "CSV file");
      browser.press("Escape");
      browser.until("document.querySelector('#station').hidden");
      browser.value("location.hash = '#/map?station=153/HOT'");
      browser.awaitText("#station", "1 value that failed a quality check is omitted: temperature.");
      browser.showPage("cluster");
      browser.until("document.querySelectorAll('.calendar [fill*=l5]').length === 1");
      browser.awaitText("#part-networks", "Network 153");
      browser.click("nav a[href=\"#/data\"]");
      browser.until("document.querySelectorAll('#data-page td a').length > 10");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void thePagesFitATelephoneAreDarkAtNightAndGoByKeyboard() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.becomeATelephoneAtNight();
      browser.open("http://127.0.0.1:" + node.port() + "/");
      browser.awaitText("#legend", "2 of 4 stations");
      String brightness =
          "getComputedStyle(document.body).backgroundColor.match(/[0-9]+/g).slice(0, 3)"
              + ".reduce((sum, part) => sum + Number(part), 0)";
      assertThat(Integer.parseInt(browser.value(brightness))).isLessThan(3 * 80);
      var content =
          Map.of(
              "map",
              "#legend canvas",
              "cluster",
              ".calendar [fill*=l5]",
              "data",
              "#data-page .reference");
      for (String page : List.of("map", "cluster", "data")) {
        browser.value("document.getElementById('menu').focus()");
        browser.press("Enter");
        browser.value("document.querySelector('nav a[href=\"#/" + page + "\"]').focus()");
        browser.press("Enter");
        browser.until("location.hash === '#/" + page + "'");
        browser.until(
            "document.querySelector('%s').checkVisibility()".formatted(content.get(page)));
        assertThat(browser.value("document.documentElement.scrollWidth")).as(page).isEqualTo("360");
      }
      browser.value(
          """
          (() => {
            const fetched = window.fetch;
            window.fetch = async (url, options) => {
              const answer = await fetched(url, options);
              const peer = { cluster: 'lab', endpoints: ['lab:8080'], current: true, paused: true };
              const other = String(url).includes('holdings') ? { days: [[17880, 5, 1]] } : { peers: [peer] };
              return new Response(JSON.stringify({ ...await answer.json(), ...other }));
            };
          })()
          """);
      browser.showPage("cluster");
      browser.until(
          "document.querySelector('.calendar [fill*=l5]')?.textContent.startsWith('2018-12-15')");
      browser.until("document.querySelector('#part-peers .bad')?.innerText.startsWith('paused')");
      browser.until(
          "(b => b.left > 0 && b.right <"
              + " 360)(document.querySelector('[fill*=l5]').getBoundingClientRect())");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void aPageThatIsLeftBeforeItsScriptHasComeIsNotMadeUnseen() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open("http://127.0.0.1:" + node.port() + "/");
      browser.awaitText("#legend", "2 of 4 stations");
      browser.value(
          """
          (() => {
            for (const page of ['cluster', 'data']) {
              history.pushState(null, '', '#/' + page);
              dispatchEvent(new Event('hashchange'));
            }
            const script = new URL('cluster/page.js', document.querySelector('script[src$="app.js"]').src);
            import(script).then(() => setTimeout(() => { window.come = true; }));
          })()
          """);
      browser.until("window.come");
      assertThat(browser.value("document.querySelector('#cluster-page').childElementCount"))
          .isEqualTo("0");
      browser.showPage("cluster");
      browser.until("document.querySelectorAll('.calendar [fill*=l5]').length === 1");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void theFileOfAStationIsAskedForByItsWholeIdAndWithTheUsersToken() throws Exception {
    try (var own = new NodeFixture(folder.resolve("odd"));
        Browser browser = CHROMIUM.newBrowser()) {
      String row = "network,station,time,TMPF\n9,O'NEIL#2&3+,2018-03-16T21:50:00Z,50\n";
      own.put(row.getBytes(StandardCharsets.UTF_8));
      browser.open("http://127.0.0.1:" + own.port() + "/help");
      browser.value("localStorage.setItem('mesohub-token:/', 'x')");
      browser.open("http://127.0.0.1:" + own.port() + "/#/map?station=" + encode("9/O'NEIL#2&3+"));
      String button = "document.querySelector('#station .elsewhere .download button')";
      browser.until(button + " !== null");
      browser.value(
          """
          (() => {
            window.fetch = (url, options) => {
              if (url.toString().includes("pages/series")) window.sent = `${options.headers.authorization} ${url}`;
              return Promise.reject(new Error('gone'));
            };
            %s.click();
          })()
          """
              .formatted(button));
      browser.until("window.sent?.startsWith('Bearer x ')");
      assertThat(browser.value("window.sent")).contains("O%27NEIL%232%263%2B&");
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
