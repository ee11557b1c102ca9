package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/** The pages work in a second engine, without an uncaught error. */
@Tag("long")
class FirefoxIT {
  private static final String TOKEN = "admin-secret";
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:0
      security:
        tokens: [{principal: ops, token: %s, rights: [read, put, delete, curate, admin]}]
      """;
  private static final Instant START = Instant.parse("2024-06-01T00:00:00Z");
  private static final int HOURS = 72;
  private static final String STATION = "station=uni/ROOF&from=2024-06-01&to=2024-06-02&zone=UTC";
  private static final String SHOWN = "main:not([hidden])";

  /** A text of each page of the header, which shows that the page has loaded. */
  private static final Map<String, String> PAGES =
      Map.ofEntries(
          Map.entry("Map", "of 1 station"),
          Map.entry("Attention", "1 OK"),
          Map.entry("Stations", "Physics roof"),
          Map.entry("Charts", "by name or id"),
          Map.entry("Data", "Download workbook"),
          Map.entry("Upload", "Drop a file"),
          Map.entry("History", "roof.csv"),
          Map.entry("Alerts", "no alerts yet"),
          Map.entry("People", "ops (you)"),
          Map.entry("Site", "Default units"),
          Map.entry("Cluster", "73 rows"));

  /** Likewise for the tabs of a station. */
  private static final Map<String, String> TABS =
      Map.of(
          "Meteogram", "total 48 mm",
          "Table", "2024-06-02 22:00",
          "Climate", "daily extremes",
          "Precipitation", "Wettest day",
          "Wind rose", "Prevailing",
          "Availability", "Days with data");

  @TempDir static Path folder;
  private static Firefox firefox;
  private static NodeFixture node;
  private static HttpProbe http;

  /** Three days up to the node's present, with 10.5 °C at midnight and 0.5 °C more each hour. */
  @BeforeAll
  static void signIn() throws Exception {
    firefox = new Firefox(folder.resolve("firefox"));
    node =
        new NodeFixture(
            ConfigFile.parse("test", CONFIG.formatted(folder.resolve("data"), TOKEN), folder),
            () -> START.plusSeconds(3_600L * HOURS).toEpochMilli() * 1_000);
    http = new HttpProbe(node.port());
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],wind_speed[m/s],wind_from_direction[deg],"
                + "lwe_thickness_of_precipitation_amount[mm]/3600s\n");
    for (int hour = 0; hour <= HOURS; hour++) {
      rows.append(
          "uni,ROOF,%s,%s,%d,%d,1\n"
              .formatted(
                  START.plusSeconds(3_600L * hour),
                  10.5 + hour % 24 / 2.0,
                  1 + hour % 5,
                  hour * 5));
    }
    var cli = new Client(node.port(), TOKEN, List.of());
    cli.ok("put - --source roof.csv", rows.toString());
    cli.ok("put -", "network,station,name,latitude,longitude\nuni,ROOF,Physics roof,50,10\n");

    firefox.open(http.url("/"));
    firefox.until("document.activeElement.type === 'password'");
    firefox.type(TOKEN);
    firefox.press("dialog", "Continue");
    firefox.awaitText("#user", "Sign out");
    cli.ok("access publish uni");
  }

  @AfterEach
  void nothingWasUncaught() {
    assertThat(firefox.takeErrors()).isEmpty();
  }

  @AfterAll
  static void stop() {
    if (firefox != null) {
      firefox.close();
    }
    if (node != null) {
      node.close();
    }
  }

  /** Loads a new document, which a change of the fragment alone would not. */
  private static void open(String path) {
    firefox.open("about:blank");
    firefox.open(http.url(path));
  }

  /** Waits until the page shows a text and loads nothing more, and asserts that nothing failed. */
  private static void sees(String text) {
    firefox.awaitText(SHOWN, text);
    firefox.until(
        "!document.querySelector('%s :is([data-late], [aria-busy=true])')".formatted(SHOWN));
    assertThat(
            firefox.value(
                "[...document.querySelectorAll('%s .bad[role=alert]')].map((e) => e.innerText).join('')"
                    .formatted(SHOWN)))
        .as("failures that the page shows")
        .isEmpty();
    assertThat(firefox.takeErrors()).as(firefox.value("location.href")).isEmpty();
  }

  private static List<String> labels(String selector) {
    String all = "[...document.querySelectorAll('%s')].map((e) => e.textContent)";
    return List.of(firefox.value(all.formatted(selector)).split(",", -1));
  }

  @Test
  void everyPageOfTheHeaderOpens() {
    open("/#/stations");
    firefox.awaitText("#user", "Sign out");
    List<String> pages = labels("nav a[href^=\"#/\"]");
    assertThat(pages).containsExactlyInAnyOrderElementsOf(PAGES.keySet());
    for (String page : pages) {
      firefox.press("nav", page);
      firefox.until(
          "document.querySelector('%s').id === '%s-page'"
              .formatted(SHOWN, page.toLowerCase(Locale.ROOT)));
      sees(PAGES.get(page));
    }
  }

  @Test
  void everyTabOfAStationOpens() {
    open("/#/station?" + STATION);
    sees(TABS.get("Meteogram"));
    List<String> tabs = labels("#station-page .tabs button");
    assertThat(tabs).containsExactlyInAnyOrderElementsOf(TABS.keySet());
    for (String tab : tabs.reversed()) {
      firefox.press(".tabs", tab);
      firefox.awaitText(".tabs [aria-pressed=true]", tab);
      sees(TABS.get(tab));
    }
  }

  @Test
  void theLinkedPagesOpen() {
    open("/#/charts?stations=uni/ROOF&from=2024-06-01&to=2024-06-02&zone=UTC");
    sees("10.5 °C");
    open("/#/report?station=uni/ROOF&month=2024-06");
    sees("Daily values");
    open("/help/guides/browser");
    sees("Charts");
    open("/pages/embed.html?station=uni/ROOF");
    firefox.awaitText("body", "10.5 °C");
  }

  @Test
  void aStationsFileIsSaved() {
    open("/#/station?" + STATION);
    sees(TABS.get("Meteogram"));
    firefox.press("#station-page", "CSV file");
    firefox.eventually(() -> {
      File[] files = firefox.downloads.toFile().listFiles();
      assertThat(files).singleElement().asString().endsWith(".csv");
      return assertThat(files[0])
          .content(UTF_8)
          .hasLineCount(1 + 48 + 1) // the last hour of rain ends at midnight
          .contains("Temperature (°C)")
          .containsPattern("2024-06-02.23:00.*,22(\\.0)?,");
    });
  }

  @Test
  void uncaughtErrorsAreNoticed() {
    open("/help/guides/browser");
    firefox.value(
        "setTimeout(() => { Promise.reject(new Error('rejected')); throw new Error('thrown'); })");
    var errors = new ArrayList<String>();
    firefox.eventually(() -> {
      errors.addAll(firefox.takeErrors());
      return assertThat(errors.toString()).contains("rejected", "thrown");
    });
  }
}
