package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.node.NodeFixture;

/** What the node tells the pages about changes and mistakes, as people read it. */
@Tag("long")
class NodeWordsIT {
  /** An id of a variable or an edit, a UCUM code, a command, a flag or a library's error. */
  private static final String INTERNAL =
      "[a-z0-9]_[a-z]|\\[|[@#]\\d|\\bCel\\b|\\b[2-9b-df-hj-np-tv-xz]{11}\\b|mesohub |--[a-z]|[A-Z]{5}|Connection refused";

  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final String MORNING = "fromUs: us('03:00'), toUs: us('09:00')";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture node;

  @BeforeAll
  static void start() throws Exception {
    node = new NodeFixture(folder.resolve("node"));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String root(NodeFixture at) {
    return "http://127.0.0.1:" + at.port() + "/";
  }

  private static User open(String page, String device) throws Exception {
    var user = new User(CHROMIUM.newBrowser(), device, List.of());
    if (device.equals("phone")) {
      user.browser().emulatePhone();
    }
    user.browser().open(root(node) + "#/" + page);
    return user;
  }

  private static JsonObject send(String path, String body) throws Exception {
    return send(node, path, body);
  }

  private static JsonObject send(NodeFixture at, String path, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(root(at) + path))
            .headers("authorization", "Bearer ops-secret", "content-type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (var client = HttpClient.newHttpClient()) {
      var response = client.send(request, BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      return new JsonObject(response.body());
    }
  }

  private static String hours(String station, String values) {
    var rows = new StringBuilder();
    for (int hour = 0; hour < 12; hour++) {
      rows.append("%s,2025-06-01T%02d:00Z,%s\n".formatted(station, hour, values));
    }
    return rows.toString();
  }

  /** Makes a call as a page does, and returns its error or its notices as the page words them. */
  private static String said(Browser browser, String method, String request) throws Exception {
    String text =
        browser.value(
            """
            Promise.all([import('/pages/common/write.js'), import('/pages/common/notices.js')]).then(([{ call }, { noticeText }]) => {
              const us = (clock) => String(Date.parse(`2025-06-01T${clock}Z`) * 1000);
              const notices = (done) => [...(done.typedNotices ?? []), ...(done.results ?? []).map(({ notice }) => notice)];
              return call('%s', %s).then(notices, (failure) => [failure]).then((all) => all.map((one) => noticeText(one)).join('; '));
            })\
            """
                .formatted(method, request));
    assertThat(text).doesNotContainPattern(INTERNAL);
    return text;
  }

  private static String edit(Browser browser, String fields) throws Exception {
    return said(
        browser,
        "StationService/Edit",
        "{edits: [{network: 'valley', station: 'A', reason: 'r', %s}]}".formatted(fields));
  }

  @Test
  void mistakesAreNamedInEverydayWords() throws Exception {
    String columns =
        "station,time,air_temperature[Cel],air_temperature[Cel]#1,wind_from_direction[deg],indoor_humidity[%]\n";
    send("observations/a.csv?network=valley", columns + hours("A", "10,11,100,40"));
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(root(node) + "#/history");
      browser.awaitText("#history-page", "Uploaded a.csv");
      String offset = MORNING + ", adjust: {variable: '%s', offset: '%d', unit: '%s'}";
      assertThat(edit(browser, offset.formatted("air_temperature", 1, "Cel")))
          .contains("one of temperature (sensor 1), temperature (sensor 2)");
      assertThat(edit(browser, offset.formatted("air_temperature#1", 1, "mm")))
          .contains("converts to °C");
      assertThat(edit(browser, offset.formatted("air_temperature#1", 1, "Cel"))).isEmpty();
      assertThat(edit(browser, offset.formatted("air_temperature#1", 2, "Cel")))
          .startsWith(
              "the adjustment of temperature (sensor 2) at valley/A from 2025-06-01 03:00 UTC to 2025-06-01 09:00 UTC overlaps");
      assertThat(edit(browser, MORNING + ", adjust: {variable: 'wind_from_direction', gain: '2'}"))
          .contains("wind direction is a direction");
      String estimate =
          "fromUs: us('03:00'), toUs: us('03:00:01'), estimate: {variable: '%s', value: '900', unit: '[degF]'}";
      assertThat(edit(browser, estimate.formatted("air_temperature#0")))
          .contains("900 °F is no possible value of temperature");
      assertThat(edit(browser, estimate.formatted("air_temperature"))).contains("several series");
      assertThat(edit(browser, "fromUs: us('03:00'), approval: {}")).contains("give its last day");
      assertThat(edit(browser, MORNING + ", shiftSeconds: 3600"))
          .contains("would overwrite the row of 2025-06-01 09:00 UTC");
      assertThat(edit(browser, MORNING + ", shiftSeconds: 60")).contains("moves 6 rows");
      assertThat(edit(browser, "fromUs: us('04:00'), toUs: us('05:00'), shiftSeconds: 60"))
          .contains("the shift of valley/A from 2025-06-01 03:00 UTC");
      assertThat(edit(browser, "network: 'Valley', station: 'B', describe: {name: 'Barn'}"))
          .contains("network 'Valley' is new, and differs from 'valley' only by case");

      assertThat(said(browser, "SensorService/List", "{network: 'valley', station: 'Z'}"))
          .contains("once it has reported");
      assertThat(
              said(
                  browser,
                  "SensorService/Set",
                  "{network: 'valley', station: 'A', changes: [{name: 'air_temperature[Cel]#1', meaning: 'air_temperature[Cel]'}]}"))
          .contains(
              "'Temperature, sensor 2 (°C)' and 'Temperature (°C)' would both be",
              "“Sensor number”");

      String draft = "{name: 'frost', when: 'air_temperature < 0 Cel', %s}";
      String closed = "127.0.0.1:" + FreePorts.one();
      assertThat(
              said(
                  browser,
                  "AlertService/TestDraft",
                  draft.formatted("webhook: 'http://" + closed + "/'")))
          .contains("nothing answers at this address");
      assertThat(
              said(browser, "AlertService/TestDraft", draft.formatted("mail: ['bob@example.org']")))
          .contains("mail is not set up");

      said(browser, "SettingsService/NameCluster", "{name: 'alpha'}");
      String invite = "{cluster: 'beta', addresses: ['%s'], shares: [{network: 'valley', %s}]}";
      String share = "{cluster: '%s', shares: [{network: 'valley', %s}]}";
      assertThat(
              said(
                  browser,
                  "SettingsService/InvitePeer",
                  invite.formatted(closed, "privateParts: true")))
          .contains("keep a copy");
      assertThat(
              said(browser, "SettingsService/InvitePeer", invite.formatted(closed, "copy: true")))
          .contains("withheld of valley: indoor humidity");
      assertThat(said(browser, "SettingsService/Share", share.formatted("beta", "")))
          .contains("have ended");
      assertThat(said(browser, "SettingsService/Share", share.formatted("gamma", "")))
          .contains("gamma is not a partner");
      String invitation =
          send(
                  "mesohub.v1.SettingsService/InvitePeer",
                  Json.encode(JsonObject.of("cluster", "gamma", "addresses", List.of(closed))))
              .getString("token");
      String foreign =
          InvitationText.PEER.write(
              InvitationText.PEER.read(invitation).toBuilder()
                  .setCluster("delta")
                  .setInvited("alpha")
                  .setFingerprint(ByteString.copyFrom(new byte[32]))
                  .build());
      assertThat(said(browser, "SettingsService/JoinPeer", "{token: '" + foreign + "'}"))
          .contains("delta cannot be reached");
      said(browser, "FederationService/RemovePeer", "{cluster: 'beta'}");
      said(browser, "FederationService/RemovePeer", "{cluster: 'gamma'}");
    }
  }

  @Test
  void historySaysWhatEachChangeDid() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("hill-11.csv"),
            "station,time,Wind (m/s)\nHILL,2024-11-01 10:00,36\nHILL,2024-11-02 10:00,18\n",
            UTF_8);
    try (User user = open("upload", "desktop")) {
      user.chooseFile(UploadTasks.PICKER, file)
          .fill("Network", "hills")
          .fill("Time zone", "America/Denver")
          .browser()
          .press("Enter");
      user.sees("then store the file").press("Store").sees("Stored hill-11.csv");
      send(
          "mesohub.v1.SensorService/Set",
          """
          {"network": "hills", "station": "HILL", "apply": true, "changes": [{"name": "Wind (m/s)", "meaning": "km/h"}]}\
          """);
      send(
          "mesohub.v1.ObservationService/Delete",
          """
          {"selection": {"stations": ["hills/HILL"], "fromUs": "1730520000000000", "toUs": "1730600000000000"}}\
          """);

      user.press("History").sees("Times are in the site's time zone, UTC");
      user.in("Uploaded hill-11.csv")
          .sees("HILL · 2024-11-01 16:00 to 2024-11-02 16:00", "2 rows added");
      user.in("Deleted observations").sees("HILL · 2024-11-02 04:00 to", "1 row removed");
      user.in("Corrected a sensor")
          .sees("HILL", "Wind (m/s): was “Wind speed, m/s”, is now “Wind speed, km/h”");
      user.seesNo("named in").look("history-subjects");
      user.in("Corrected a sensor").press("Undo…");
      user.sees("Undo this change?").press("Undo").sees("Undid “Corrected a sensor”");
      user.in("Uploaded hill-11.csv").press("Undo…");
      user.sees("Undo this change?").press("Undo").sees("Undid “Uploaded hill-11.csv”");
      user.seesNo("an earlier change").seesNo("after commit");
    }
  }

  @Test
  void sensorsHaveTheirNamesAndWholeWordsOnAPhone() throws Exception {
    String key =
        send("mesohub.v1.ConsoleService/Create", "{\"network\": \"yard\", \"station\": \"W\"}")
            .getString("token");
    new NodeClient(node.port())
        .get(
            "/weatherstation/updateweatherstation.php?ID=W&dateutc=now&tempf=50&temp1f=40&solarradiation=3&dailyrainin=0.1&PASSWORD="
                + key);
    try (User user = open("station?station=yard/W", "phone")) {
      user.sees("Manage").manage("Sensors").in("Channel 1 temperature").press("Change");
      user.choose("Meaning", "Soil temperature")
          .press("Preview")
          .sees("become Soil temperature")
          .press("Change");
      user.sees("Channel 1 temperature (°F) is now Soil temperature, °F");
      user.manage("Sensors").sees("Channel 1 temperature", "W/m²").look("sensors-phone");
      assertThat(user.browser().text("dialog[open] table")).doesNotContainPattern(INTERNAL);
    }
  }

  @Test
  void aViewerOfOneNetworkOpensAPublicOne() throws Exception {
    String config =
        """
        data: %s
        listen: 127.0.0.1:0
        security:
          tokens:
            - {principal: ops, token: ops-secret, rights: [read, put, admin]}
            - {principal: eve, token: eve-secret, rights: [read], networks: [farm]}
        """
            .formatted(folder.resolve("guarded"));
    try (var guarded = new NodeFixture(ConfigFile.parse("node", config, folder));
        var user = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
      for (String network : List.of("farm", "town", "secret")) {
        send(
            guarded,
            "observations/a.csv?network=" + network,
            "station,time,air_temperature[Cel]\n" + hours(network + "1", "10"));
      }
      send(guarded, "mesohub.v1.SettingsService/Publish", "{\"network\": \"town\"}");
      user.browser().open(root(guarded) + "#/stations");
      user.press("Sign in").fill("Token", "eve-secret").browser().press("Enter");
      user.sees("Sign out", "farm1", "town1").seesNo("secret1").press("town1").sees("10 °C");
    }
  }

  @Test
  void anAlertKeepsItsName() throws Exception {
    try (User user = open("alerts", "desktop")) {
      user.press("Add alert").fill("Name", "Bob's frost").press("Save");
      user.in("Bob's frost").press("Edit");
      user.sees("Edit Bob's frost").press("Save");
      user.seesNo("Edit Bob's frost").sees("Bob's frost");
    }
  }

  @Test
  void rainOnTheMapEndsAtTheNewestGaugeAndADailyGaugeHasItsOwnDays() throws Exception {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    var hourly = new StringBuilder("station,time," + RAIN + "[mm]/3600s\n");
    var daily = new StringBuilder("station,time," + RAIN + "[mm]/86400s\n");
    var silent = new StringBuilder("station,time,air_temperature[Cel]\n");
    for (int age = 0; age < 200; age++) {
      hourly.append(
          "LIVE,%s,%d\n".formatted(now.minus(age, ChronoUnit.HOURS), age % 6 == 0 ? 10 : 0));
      silent.append("MUTE,%s,9\n".formatted(now.minus(120 + age, ChronoUnit.HOURS)));
    }
    Instant morning =
        now.minus(2, ChronoUnit.HOURS).truncatedTo(ChronoUnit.DAYS).minus(17, ChronoUnit.HOURS);
    for (Instant at = morning.minus(10, ChronoUnit.DAYS);
        !at.isAfter(now);
        at = at.plus(1, ChronoUnit.DAYS)) {
      // Ten equal amounts in a row would be a stuck gauge, which is not ranked.
      daily.append("DAILY,%s,%d\n".formatted(at, at.until(now, ChronoUnit.DAYS) < 8 ? 3 : 1));
    }
    send("observations/hourly.csv?network=gauges", hourly.toString());
    send("observations/daily.csv?network=gauges", daily.toString());
    send("observations/silent.csv?network=gauges", silent.toString());
    send(
        "observations/list.csv?network=gauges",
        "station,latitude,longitude\nLIVE,50,4\nDAILY,50.1,4\nMUTE,50,4.1\n");
    try (User user = open("map?network=gauges&variable=rain_last_24_hours", "desktop")) {
      user.sees("Highest 40", "Lowest 3").seesNo("newest data").seesNo("with gaps");
      user.choose("Variable", "Rain in 7 days")
          .sees("Highest 280", "Lowest 21")
          .seesNo("with gaps");
    }
  }
}
