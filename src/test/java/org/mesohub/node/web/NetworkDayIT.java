package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.format.binary.container.Archives;
import org.mesohub.format.binary.workbook.WorkbookTest;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.alerts.Hook;

/**
 * A day of a small network, in one browser tab that is never reloaded. The node's clock is
 * injected. Screenshots go to {@code target/screenshots}.
 */
@Tag("long")
@Timeout(600)
@Tag("thorough")
class NetworkDayIT {
  private static final String CONFIG =
      """
      data: %s
      listen: 127.0.0.1:0
      senders: {listen: "127.0.0.1:0", stations: [{network: home, station: SHED, key: shed-secret-key}]}
      alerts:
        - {name: outage, when: silent, for: 2h, networks: [home], webhook: "%s"}
      """;

  private static final String STATIONS =
      """
      network,station,name,latitude,longitude,elevation_m,time_zone
      home,SHED,Garden shed,47.99,7.85,280,Europe/Berlin
      home,ROOF,School roof,48.05,7.78,230,Europe/Berlin
      home,POND,Mühlenteich,47.95,7.95,410,Europe/Berlin
      """;

  private static final LocalDate DAY = LocalDate.of(2025, 7, 15);
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
  private static final int STEP_MINUTES = 10;
  private static final String RAIN = "#station-page .plot:has([aria-label$=Precipitation])";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;

  private volatile LocalTime time = LocalTime.of(5, 50);
  private int rainHundredths;
  private String size;
  private NodeFixture node;
  private Browser browser;

  @ParameterizedTest
  @ValueSource(strings = {"desktop", "phone"})
  void aDay(String size) throws Exception {
    this.size = size;
    try (var hook = new Hook();
        var started =
            new NodeFixture(
                ConfigFile.parse(
                    "day", CONFIG.formatted(folder.resolve("data"), hook.url()), folder),
                () -> now().toEpochMilli() * 1_000);
        Browser tab = CHROMIUM.newBrowser()) {
      node = started;
      browser = tab;
      if (size.equals("phone")) {
        browser.emulatePhone();
      }
      node.put(STATIONS.getBytes(UTF_8));
      browser.open("http://127.0.0.1:" + node.port() + "/#/stations");

      aConsoleStartsSending();
      aStationFallsSilent(hook);
      aSprinklerIsFlagged();
      aWorkbookIsUploadedAndUndone();

      liveUntil(LocalTime.of(12, 10), "ROOF", "POND");
      assertMessage(hook, "resolved");
      assertThat(browser.complaints()).allMatch(text -> text.contains("status of 422"));
    }
  }

  private void aConsoleStartsSending() throws Exception {
    awaitState("SHED", "silent");
    liveUntil(LocalTime.of(9, 0), "ROOF", "POND");
    awaitState("SHED", "ok");
    awaitState("POND", "ok");
    browser.awaitText(row("SHED"), "Garden shed", "18.0", "3.0");
    look("1-sending");
  }

  private void aStationFallsSilent(Hook hook) throws Exception {
    liveUntil(LocalTime.NOON, "ROOF");
    assertMessage(hook, "firing");
    awaitState("POND", "silent");
    awaitState("ROOF", "ok");
    look("2-silent");

    browser.click("nav a[href='#/map']");
    browser.awaitText("#legend", "1 Silent");
    look("3-map");
  }

  private void aSprinklerIsFlagged() throws Exception {
    browser.click("nav a[href='#/stations']");
    browser.awaitText(row("SHED"), "18.3");
    browser.click(row("SHED") + " th a");
    browser.awaitText("#station-page h1", "Garden shed");
    browser.value("location.hash += '&from=%sT06:00&to=%sT12:00'".formatted(DAY, DAY));
    // The export's range is replaced together with the charts.
    browser.until("document.body.textContent.includes('time%3E=2025-07-15T04:00:00Z')");
    browser.awaitText(RAIN, "total 18.3 mm");

    browser.drag(RAIN + " .u-over", 0.58, 0.92);
    browser.awaitText(".extent", "Europe/Berlin:", " values");
    browser.click(".period [value=flag]");
    browser.fill(".period [name=reason]", "lawn sprinkler");
    look("4-selection");
    browser.click(".period .save");
    browser.awaitText(RAIN, "total 3 mm", "Flagged bad");
    browser.awaitText("#history", "lawn sprinkler");
    look("5-flagged");

    browser.click("nav a[href='#/stations']");
    browser.eventually(() -> assertThat(browser.text(row("SHED"))).doesNotContain("18.3"));
    assertThat(node.page("/overview.json?station=home/SHED&units=metric"))
        .contains("\"today_rain\":3.048");
  }

  private void aWorkbookIsUploadedAndUndone() throws Exception {
    browser.showPage("upload");
    browser.chooseFile("#upload-file", workbook());
    browser.awaitText("#upload-page", "No column names the station");
    look("6-questions");
    browser.fill("#upload-station", "SCREEN");
    browser.fill("#upload-network", "manual");
    browser.fill("#upload-zone", ZONE.getId());
    browser.press("Enter");
    browser.awaitText("#upload-proposals", "is probably temperature (°C)");
    browser.awaitText("#upload-preview", "New 2", "manual/SCREEN 2025-07-15 05:00");
    look("7-preview");

    browser.click("#upload-store");
    browser.awaitText(".receipt", "Stored screen.xlsx", "New 2");
    assertThat(node.page("/overview.csv?network=manual")).contains("SCREEN", "20.5");
    browser.click(".receipt .undo");
    browser.click(".form-dialog .primary");
    browser.awaitText(".receipt", "Undone: 2 rows removed");
    assertThat(node.page("/overview.csv")).contains("SHED").doesNotContain("SCREEN");
    look("8-undone");
  }

  private Instant now() {
    return DAY.atTime(time).atZone(ZONE).toInstant();
  }

  /** Every ten minutes the console reports, and a logger puts rows of some stations. */
  private void liveUntil(LocalTime end, String... logged) throws Exception {
    while (time.isBefore(end)) {
      time = time.plusMinutes(STEP_MINUTES);
      double celsius = 15 + (time.toSecondOfDay() / 3_600.0 - 6);
      // A shower from 07:00 to 08:00, and a sprinkler from 10:00 to 11:00.
      int hour = time.minusMinutes(1).getHour();
      rainHundredths += hour == 7 ? 2 : hour == 10 ? 10 : 0;
      console(celsius * 1.8 + 32);
      var rows = new StringBuilder("network,station,time,air_temperature[Cel]\n");
      for (String station : logged) {
        rows.append(String.format(Locale.ROOT, "home,%s,%s,%.1f\n", station, now(), celsius - 1));
      }
      node.put(rows.toString().getBytes(UTF_8));
    }
  }

  private void console(double fahrenheit) throws Exception {
    Matcher port =
        Pattern.compile("weather consoles on [0-9.]+:([0-9]+)").matcher(node.status().toString());
    assertThat(port.find()).isTrue();
    String request =
        String.format(
            Locale.ROOT,
            "GET /weatherstation/updateweatherstation.php?ID=X&PASSWORD=shed-secret-key"
                + "&dateutc=now&tempf=%.1f&indoortempf=72&dailyrainin=%.2f HTTP/1.0\r\n\r\n",
            fahrenheit,
            rainHundredths / 100.0);
    try (var socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1)))) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8)).contains("success");
    }
  }

  private Path workbook() throws Exception {
    String sheet =
        WorkbookTest.row("Time", "Temperature")
            + WorkbookTest.row("2025-07-15 07:00", "<c><v>16.5</v></c>")
            + WorkbookTest.row("2025-07-15 11:30", "<c><v>20.5</v></c>");
    return Files.write(folder.resolve("screen.xlsx"), Archives.zip(WorkbookTest.parts("", sheet)));
  }

  /** A destination gets its messages in order, so a repeated one would fail the next check. */
  private static void assertMessage(Hook hook, String state) throws InterruptedException {
    JsonObject message = hook.next(() -> {});
    assertThat(message.getString("state")).isEqualTo(state);
    assertThat(message.getJsonArray("stations").stream())
        .map(station -> ((JsonObject) station).getString("station"))
        .isEqualTo(List.of("POND"));
  }

  private static String row(String station) {
    return "tr[data-station='home/" + station + "']";
  }

  private void awaitState(String station, String state) throws Exception {
    browser.until(
        "document.querySelector(\"%s\")?.dataset.state === '%s'".formatted(row(station), state));
  }

  private void look(String name) throws Exception {
    browser.screenshot("day-" + size + "-" + name);
    browser.assertAccessible();
  }
}
