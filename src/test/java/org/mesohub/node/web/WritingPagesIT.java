package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;

/** Pages that write: their tokens, and that no other origin can drive them. */
@Tag("long")
class WritingPagesIT {
  private static final String TOKENS =
      """
      security:
        tokens:
          - {principal: reader, token: reader-secret, rights: [read]}
          - {principal: farm, token: farm-secret, rights: [read, put], networks: [farm]}
          - {principal: ranch, token: ranch-secret, rights: [read, put], networks: [ranch]}
          - {principal: admin, token: admin-secret, rights: [read, put, delete, curate]}
      """;

  /**
   * Makes each writing call in each way that a page can, with the administrator's token, and counts
   * the accepted calls. A response may be opaque, so the node's commit must be checked too.
   */
  private static final String WRITES =
      """
      (async (node, network) => {
        const rows = `network,station,time,air_temperature[Cel]\\n${network},B,2024-01-01T00:00Z,1\\n`;
        const calls = [
          ['observations', rows],
          ['mesohub.v1.ObservationService/Put', '{"header": {}}\\n' + JSON.stringify({data: btoa(rows.replace(',B,', ',C,'))})],
          ['mesohub.v1.StationService/Edit', JSON.stringify({edits: [{network, station: 'A', note: 'cleaned'}]})],
          ['mesohub.v1.ObservationService/Revert', '{"source": "own"}'],
          ['mesohub.v1.ObservationService/Delete', JSON.stringify({selection: {networks: [network]}})],
        ];
        const accepted = new Set();
        for (const [path, body] of calls) {
          for (const type of ['application/json', 'application/grpc-web', 'text/plain', 'application/x-www-form-urlencoded']) {
            for (const mode of ['cors', 'no-cors']) {
              const headers = {'content-type': type, authorization: 'Bearer admin-secret'};
              const request = {method: 'POST', mode, headers, credentials: 'omit', body: new Blob([body])};
              if (!accepted.has(path) && (await fetch(node + path, request).catch(() => ({}))).ok) accepted.add(path);
            }
          }
        }
        return accepted.size;
      })('%s', 'own')\
      """;

  private static final String AS_BEFORE = "Read as the earlier files of this station were";
  private static final String OPEN_QUESTIONS = "document.querySelectorAll('.option.open').length";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture open;
  private static NodeFixture guarded;

  @BeforeAll
  static void start() throws Exception {
    open = new NodeFixture(folder.resolve("open"));
    String base = "data: %s\nlisten: 127.0.0.1:0\n".formatted(folder.resolve("guarded"));
    guarded = new NodeFixture(ConfigFile.parse("node", base + TOKENS, folder));
  }

  @AfterAll
  static void stop() {
    open.close();
    guarded.close();
  }

  private static String root(NodeFixture node) {
    return "http://127.0.0.1:" + node.port() + "/";
  }

  private static String send(NodeFixture node, String path, String body) throws Exception {
    return send(node, "admin-secret", path, body);
  }

  private static String send(NodeFixture node, String token, String path, String body)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(root(node) + path))
            .headers("authorization", "Bearer " + token, "content-type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
  }

  private static long commit(NodeFixture node) throws Exception {
    return Long.parseLong(
        new JsonObject(send(node, "mesohub.v1.ObservationService/Status", "{}"))
            .getString("commit"));
  }

  private static void enterToken(Browser browser, String token) throws Exception {
    browser.fill("#token-text", token);
    browser.press("Enter");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherOriginCanNeitherWriteNorFrameThePages(boolean hasTokens) throws Exception {
    NodeFixture node = hasTokens ? guarded : open;
    send(
        node,
        "observations/own",
        "network,station,time,air_temperature[Cel]\nown,A,2024-01-01T00:00Z,1\n");
    long before = commit(node);
    HttpServer other = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    other.createContext(
        "/",
        exchange -> {
          byte[] page =
              "<!doctype html><iframe src='%s#/upload'></iframe>"
                  .formatted(root(node))
                  .getBytes(UTF_8);
          exchange.getResponseHeaders().add("content-type", "text/html");
          exchange.sendResponseHeaders(200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    other.start();
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open("http://127.0.0.1:" + other.getAddress().getPort() + "/");
      browser.eventually(() ->
          assertThat(browser.complaints()).anyMatch(text -> text.contains("frame-ancestors")));
      assertThat(browser.value(WRITES.formatted(root(node)))).isEqualTo("0");
      assertThat(commit(node)).isEqualTo(before);

      browser.open(root(node) + "#/upload");
      assertThat(browser.value(WRITES.formatted(root(node))))
          .as("from its own origin")
          .isEqualTo("5");
      assertThat(commit(node)).isEqualTo(before + 5);
    } finally {
      other.stop(0);
    }
  }

  @Test
  void anUploaderStoresOnlyInItsNetworkAndIsOfferedNoUndo() throws Exception {
    Path file = Files.writeString(folder.resolve("roof.csv"), "Time,Temp\n2024-02-01 10:00,41.5\n");
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(root(guarded) + "#/stations?network=farm");
      browser.awaitText("#token[open]", "Sign in");
      enterToken(browser, "farm-secret");
      browser.awaitText("#stations-page", "No station matches");

      browser.click("nav a[href='#/upload']");
      browser.chooseFile("#upload-file", file);
      browser.awaitText("#upload-page", "No column names the station", "Unit of Temp");
      browser.assertAccessible();
      browser.fill("#upload-network", "other");
      browser.fill("#upload-station", "ROOF");
      browser.fill("#upload-zone", "+01:00");
      browser.press("Enter");
      browser.select("#question-1", "[degF]");
      browser.awaitText("#upload-problems", "limited to the networks [farm]");
      assertThat(browser.value("document.getElementById('token').open")).isEqualTo("false");

      browser.fill("#upload-network", "farm");
      browser.press("Enter");
      browser.awaitText("#upload-preview", "New 1", "farm/ROOF 2024-02-01 09:00");
      // An answer whose field has not been left yet counts too.
      browser.value("document.getElementById('upload-zone').value = '+02:00'");
      browser.click("#upload-store");
      browser.awaitText(".receipt", "Stored roof.csv", "New 1");
      assertThat(
              send(
                  guarded,
                  "observations?dry-run",
                  "network,station,time,air_temperature[[degF]]\nfarm,ROOF,2024-02-01T08:00Z,41.5\n"))
          .contains("\"unchanged\":1");

      browser.click("nav a[href='#/stations']");
      browser.awaitText("tr[data-station='farm/ROOF']", "Silent", "5.3");
      browser.assertAccessible();

      browser.click("nav a[href='#/upload']");
      browser.awaitText(".receipt", "Stored roof.csv");
      assertThat(browser.text(".receipt")).doesNotContain("Undo");
    }
  }

  @Test
  void replacingAWrongStationLeavesNoneBehind() throws Exception {
    Path file =
        Files.writeString(folder.resolve("shed.csv"), "Time,Temp (degC)\n2024-02-01 10:00,4\n");
    try (var node = new NodeFixture(folder.resolve("shed"));
        var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(node) + "#/upload");
      answer(user, file, "SHDE").press("Store").sees("Stored shed.csv", "America/Denver");

      answer(user, file, "SHED").press("Replace…").sees("1 row will be removed");
      user.press("Replace").sees("Stored shed.csv", "America/Denver");

      assertThat(send(node, "mesohub.v1.ObservationService/Stations", "{}"))
          .contains("SHED", "America/Denver")
          .doesNotContain("SHDE");
    }
  }

  private static User answer(User user, Path file, String station) throws Exception {
    user.chooseFile(UploadTasks.PICKER, file).fill("Network", "hill").fill("Station", station);
    user.fill("Time zone", "America/Denver").browser().press("Enter");
    return user.sees("hill/" + station + " 2024-02-01 17:00");
  }

  @Test
  void replacingSaysWhatMayBeAnotherFile() throws Exception {
    String table = "station,time,Temp (degC)\nYEAR,2023-02-01T10:00Z,4\n";
    Path file = Files.writeString(folder.resolve("year.csv"), table.replace("2023", "2024"));
    try (var node = new NodeFixture(folder.resolve("year"));
        var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      send(node, "observations/year.csv?network=hill", table);
      user.browser().open(root(node) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, file).sees("hill/YEAR", "New 1").press("Replace…");
      user.sees("It is unclear whether", "2023-02-01", "1 row will be removed").press("Replace");
      user.sees("Stored year.csv");

      assertThat(node.count(QueryRequest.newBuilder())).isEqualTo(1);
    }
  }

  @Test
  @Tag("thorough")
  void aTwinNeedsASecondLookAndReplaceSaysWhatItRemoves() throws Exception {
    String table = "station,time,Temp (degC)\nTWIN,2024-02-01T10:00Z,4\n";
    send(open, "observations/twin.csv?network=east", table + "TWIN,2024-02-01T11:00Z,5\n");
    Path file = Files.writeString(folder.resolve("twin.csv"), table);
    try (var user = new User(CHROMIUM.newBrowser(), "phone", List.of())) {
      user.browser().emulatePhone();
      user.browser().open(root(open) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, file).sees("east/TWIN", "Unchanged 1");
      user.fill("Network", "west").press("Store").sees("Not stored yet", "existing “east/TWIN”");
      user.look("upload-twin").press("Store").sees("Stored twin.csv");

      user.chooseFile(UploadTasks.PICKER, file)
          .sees("which network")
          .press("east")
          .sees("Unchanged 1");
      user.press("Replace…")
          .sees("1 row will be removed", "keep their values of west/TWIN")
          .look("upload-replace");
      user.press("Replace").sees("Stored twin.csv");

      send(open, "observations/console?network=east", table.replace(",4", ",6"));
      send(
          open,
          "mesohub.v1.StationService/Edit",
          "{\"edits\": [{\"network\": \"east\", \"station\": \"TWIN\", \"note\": \"mown\"}]}");
      user.press("History").sees("TWIN: Note: mown").seesNo("Uploaded console").look("history");
      for (int i = 10; i < 40; i++) {
        send(open, "observations/console?network=east", table.replace(",4", "," + i));
      }
      user.press("Include consoles and feeds").sees("Uploaded console").seesNo("twin.csv");
      user.press("Show older changes");
      user.in("twin.csv", "2 rows added").press("Undo…");
      user.sees("Later changes remain in");
    }
  }

  @Test
  @Tag("thorough")
  void titleLinesNameOnlyAStationWithoutAName() throws Exception {
    String table =
        "ESTACAO:;%s\nCODIGO (WMO):;A999\nData;Hora UTC;PRECIPITACAO TOTAL, HORARIO (mm)\n2024/02/01;%s UTC;0,2\n";
    Path first =
        Files.writeString(folder.resolve("first.csv"), table.formatted("SÃO JOÃO, SUL", "1000"));
    Path second = Files.writeString(folder.resolve("second.csv"), table.formatted("OTHER", "1100"));
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, second).sees("Names were found for 1").press("Store");
      user.sees("Named 1 station").press("Undo…").press("Undo").sees("Undone");
      user.chooseFile(UploadTasks.PICKER, first)
          .sees("New 1")
          .press("Store")
          .sees("Named 1 station");
      user.chooseFile(UploadTasks.PICKER, second).sees("Names were found for 1").press("Store");
      user.press("Undo…").sees("1 row will be removed");
      assertThat(send(open, "mesohub.v1.ObservationService/Stations", "{}"))
          .contains("SÃO JOÃO, SUL");
    }
  }

  @Test
  void aPartialSearchForTwinsIsStated() throws Exception {
    var table = new StringBuilder("station,time,Temp (degC)\n");
    for (int i = 0; i < 51; i++) {
      table.append("MANY" + i + ",2024-02-01T10:00Z,4\n");
    }
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, Files.writeString(folder.resolve("many.csv"), table));
      user.sees("only the first 50 of 51 stations");
    }
  }

  @Test
  void theQuestionOfAProfileCanBeAnswered() throws Exception {
    String table = "# STN,YYYYMMDD,TG,Humidity (%)\n260,20240502,31,62\n";
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, Files.writeString(folder.resolve("knmi.txt"), table));
      user.in("First rows").sees("62 3.1");
      user.choose("Humidity (%)", "Leave it out").in("First rows").seesNo("62").sees("3.1");
    }
  }

  @Test
  void aProposalIsPreselectedAndCanBeChangedAndRemembered() throws Exception {
    String table = "station,time,Temp (degC),rh_xyz\nP,2024-02-01T10:00Z,4,81\n";
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(root(open) + "#/upload");
      browser.chooseFile("#upload-file", Files.writeString(folder.resolve("likely.csv"), table));
      browser.awaitText("#upload-proposals", "rh_xyz", "Relative humidity");
      browser.awaitText("#upload-preview", "New 1", "umidity");
      new User(browser, "desktop", List.of()).choose("rh_xyz", "Keep it");
      browser.awaitText("#upload-preview", "xyz");
      browser.awaitText("#upload-status", "then store");
      browser.click("#upload-store");
      browser.awaitText(".receipt", "Stored likely.csv");
    }
    assertThat(send(open, "observations", table)).contains("\"unchanged\":1", "\"questions\":[]");
  }

  @Test
  void aSensorIsCorrectedOnItsStationsPage() throws Exception {
    send(
        open,
        "observations/mast.csv?network=mast",
        "station,time,Wind (m/s),Temp (degC)\nMAST,2024-02-01T10:00Z,36,4\n");
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/station?station=mast/MAST");
      user.sees("Manage");
      user.manage("Sensors").sees("Wind speed, m/s").look("sensors");
      user.in("Wind speed, m/s").press("Change");
      user.choose("Unit in the input", "km/h")
          .press("Preview")
          .sees("become Wind speed, km/h")
          .look("sensor-change")
          .press("Change");
      user.sees("is now Wind speed, km/h", "The stored values are corrected");
      user.manage("Sensors").in("Temp (degC)").press("Change");
      user.choose("Meaning", "Private: never shown outside the organisation");
      user.press("Preview").sees("It will be Temperature, °C, private").press("Change");
      user.sees("is now Temperature, °C, private");
    }
    assertThat(new NodeClient(open.port()).table("mast", "wind_speed")).containsExactly("10.0");
  }

  @Test
  void aSensorThatIsUploadedAsPrivateStaysSoInLaterFiles() throws Exception {
    String table = "network,station,time,Wind (m/s),Temp (degC)\nyard,HUT,2024-02-01T10:00Z,3,4\n";
    Path file = Files.writeString(folder.resolve("hut.csv"), table);
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/upload");
      user.chooseFile(UploadTasks.PICKER, file).sees("yard/HUT");
      user.browser().select("#meaning-4", "private:");
      user.sees("then store the file").press("Store").sees("Stored hut.csv");
    }
    send(open, "observations/later.csv", table.replace("T10", "T11"));
    assertThat(new NodeClient(open.port()).table("yard", "private_air_temperature")).hasSize(2);
  }

  private static String toa5(String station, int month) {
    return """
    "TOA5","%s","CR1000","1234","CR1000.Std.32","CPU:met.CR1","5678","Hourly"
    "TIMESTAMP","RECORD","AirTC_Avg","RH"
    "TS","RN","Deg C","%%"
    "","","Avg","Smp"
    "2024-0%2$d-14 10:00:00",1,20.5,41
    "2024-0%2$d-14 11:00:00",2,21.5,40
    """
        .formatted(station, month);
  }

  private static String weatherLink(int month) {
    return """
    \t\tTemp\tHi\tLow\tOut\tHi\t
    Date\tTime\tOut\tTemp\tTemp\tHum\tSpeed\tRain
    %1$d/14/2024\t10:00\t36.9\t37.0\t36.1\t80\t9.0\t0.02
    %1$d/14/2024\t11:00\t37.4\t37.5\t36.8\t78\t7.0\t0.01
    """
        .formatted(month);
  }

  private static User choose(User user, String name, String text) throws Exception {
    return user.chooseFile(UploadTasks.PICKER, Files.writeString(folder.resolve(name), text));
  }

  @Test
  @Tag("thorough")
  void aLoggersNextFileAsksNothingAndAnotherZoneIsAChange() throws Exception {
    send(open, "observations/june.dat?network=ranch&zone=-06:00&remember", toa5("Tower", 6));
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/upload");
      choose(user, "july.dat", toa5("Tower", 7))
          .sees(AS_BEFORE, "earlier files: -06:00", "ranch/Tower 2024-07-14 16:00", "then store")
          .sees("As in earlier files")
          .look("upload-remembered");
      assertThat(user.browser().value(OPEN_QUESTIONS)).isEqualTo("0");

      // The click ends the editing, so the change has not been shown yet.
      user.fill("Time zone", "America/Chicago").press("Store").sees("Not stored yet");
      user.sees("Time zone -06:00 America/Chicago", "in the new way too")
          .seesNo(AS_BEFORE)
          .look("upload-changed");
      user.fill("Time zone", "").sees(AS_BEFORE).seesNo("This file").press("Store");
      user.sees("Stored july.dat");
    }
    assertThat(send(open, "observations?dry-run", toa5("Tower", 8)))
        .as("a script's put keeps the default network")
        .contains("does not state the time zone");
  }

  @Test
  void onlyStationsThatATokenMayWriteAreProposed() throws Exception {
    send(guarded, "observations?network=rival&zone=UTC", toa5("Pole", 6));
    String davis = "&zone=UTC&format=weatherlink-us";
    send(guarded, "observations?network=rival&station=SECRET" + davis, weatherLink(1));
    for (String file : List.of(toa5("Pole", 7), weatherLink(2))) {
      assertThat(send(guarded, "observations?preview", file)).contains("rival/");
      assertThat(send(guarded, "ranch-secret", "observations?preview&network=ranch", file))
          .contains("\"continued\":[]", "\"remembered\":[]")
          .doesNotContain("rival", "SECRET");
    }
    assertThat(
            send(
                guarded,
                "ranch-secret",
                "observations?preview&network=rival&station=SECRET",
                weatherLink(2)))
        .doesNotContain("rival/", "earlier");

    send(guarded, "observations?network=ranch&zone=-06:00", toa5("Pole", 6));
    assertThat(send(guarded, "ranch-secret", "observations?preview", toa5("Pole", 7)))
        .contains("\"continued\":[\"ranch/Pole\"]");
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(guarded) + "#/upload");
      enterToken(user.browser(), "admin-secret");
      choose(user, "pole.dat", toa5("Pole", 7)).sees("Several stations have").press("ranch");
      user.sees(AS_BEFORE, "ranch/Pole 2024-07-14 16:00");
    }
  }

  @Test
  @Tag("thorough")
  void aWeatherLinkStationRemembersItsUnitsAndKeepsItsSensors() throws Exception {
    try (var node = new NodeFixture(folder.resolve("davis"));
        var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(node) + "#/upload");
      // An undone upload leaves neither its units nor its zone.
      firstWeatherLinkFile(user, "°C, km/h, hPa, mm", "Europe/London");
      user.press("Undo…").press("Undo").sees("Undone");
      firstWeatherLinkFile(user, "°F, mph, inHg, in", "-06:00");

      choose(user, "february.txt", weatherLink(2))
          .sees(AS_BEFORE, "Only farm/BARN has", "files: °F, mph, inHg, in", "files: -06:00")
          .look("upload-weatherlink");
      assertThat(user.browser().value(OPEN_QUESTIONS)).isEqualTo("0");
      user.press("°C, km/h, hPa, mm").sees("Temp Out Temperature, °F Temperature, °C");
      user.seesNo("Read as").seesNo("Read with").look("upload-weatherlink-changed");
      user.press("Store").sees("Stored february.txt").press("Undo…").press("Undo").sees("Undone");
      choose(user, "february.txt", weatherLink(2)).sees(AS_BEFORE, "files: °F, mph", "then store");
      user.press("Store").sees("Stored february.txt");

      user.browser().open(root(node) + "#/station?station=farm/BARN");
      user.manage("Sensors").sees("Temp Out", "Hi Speed").seesNo("$");
      user.in("Precipitation, in").sees("Rain").press("Change");
      user.choose("Unit in the input", "mm").press("Preview").sees("4 stored values");
      user.press("Change").sees("Rain is now Precipitation, mm, over 1 h");
      choose(user.press("Upload"), "march.txt", weatherLink(3))
          .sees(AS_BEFORE, "corrected under Sensors", "then store");
      user.press("Store").sees("Stored march.txt");
      user.browser().open(root(node) + "#/station?station=farm/BARN");
      user.manage("Sensors").in("Precipitation, mm").sees("Rain", "6 values");
      assertThat(user.text()).containsOnlyOnce("Precipitation");
      user.press("Done");

      String other = "observations?network=hill&station=TOP&zone=UTC&format=weatherlink-ms";
      send(node, other, weatherLink(1));
      choose(user.press("Upload"), "april.txt", weatherLink(4)).sees("Several stations have");
      assertThat(user.valueOf("Station")).isEmpty();
      user.press("BARN").sees(AS_BEFORE, "farm/BARN 2024-04-14 16:00");
      assertThat(user.browser().value(OPEN_QUESTIONS)).isEqualTo("0");
    }
  }

  private static void firstWeatherLinkFile(User user, String units, String zone) throws Exception {
    choose(user, "january.txt", weatherLink(1)).fill("Network", "farm").press(units);
    user.sees("does not name its station").fill("Station", "BARN").browser().press("Enter");
    user.fill("Time zone", zone).browser().press("Enter");
    user.sees("farm/BARN 2024-01-14", "then store").seesNo("earlier files").press("Store");
    user.sees("Stored january.txt");
  }

  @Test
  void aRainGaugeIsDeclaredOnItsStationsPage() throws Exception {
    send(
        open,
        "observations?network=bucket",
        """
        station,time,precipitation_gauge_total[mm]
        BUCKET,2024-06-01T10:00Z,90
        BUCKET,2024-06-01T11:00Z,96
        BUCKET,2024-06-01T12:00Z,3
        """);
    try (var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      user.browser().open(root(open) + "#/station?station=bucket/BUCKET");
      user.manage("Sensors").press("Rain gauge…");
      user.choose("Kind", "Running total of a tipping bucket")
          .fill("Starts again from zero at (mm)", "100")
          .look("gauge")
          .press("Save");
      user.sees("The rain gauge is declared.");
    }
    assertThat(open.page("/stats.csv?station=BUCKET&var=precipitation&stat=sum&every=all"))
        .contains(",precipitation,mm,13.0,");
  }
}
