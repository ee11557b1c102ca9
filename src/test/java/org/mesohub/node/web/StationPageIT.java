package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/** The page of a station in a browser: selections, marks, history and sharing. */
@Tag("long")
class StationPageIT {
  private static final String PAGE = "#station-page";
  private static final String RAIN = PAGE + " .plot:has([aria-label$=Precipitation])";

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir static Path folder;
  private static NodeFixture node;

  /** From 1 June 2021 in Denver, 40 days of 10 °C and of 1 mm in each hour. */
  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("data"));
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],"
                + "lwe_thickness_of_precipitation_amount[mm]/3600s\n");
    for (int hour = 1; hour <= 40 * 24; hour++) {
      Instant time = Instant.parse("2021-06-01T06:00:00Z").plusSeconds(3_600L * hour);
      rows.append("uni,ROOF,").append(time).append(",10,1\n");
    }
    node.put(rows.toString().getBytes(UTF_8));
    node.put(
        """
        network,station,name,from,latitude,longitude,time_zone
        uni,ROOF,Physics roof,2020-01-01,40.75,-111.85,America/Denver
        uni,ROOF,Physics roof,2021-01-01,40.76,-111.85,America/Denver
        """
            .getBytes(UTF_8));
  }

  /** A daily table of midnights in Berlin, with N mm on the Nth day, and no recorded zone. */
  private static void putDailyTable() throws Exception {
    var rows =
        new StringBuilder(
            "network,station,time,latitude,longitude,lwe_thickness_of_precipitation_amount[mm]\n");
    for (int day = 1; day <= 40; day++) {
      rows.append(
          "uni,DAYS,%s,52.5,13.4,%s\n".formatted(LocalDate.of(2020, 5, 31).plusDays(day), day));
    }
    var request =
        HttpRequest.newBuilder(URI.create(url("/observations?zone=Europe/Berlin")))
            .POST(BodyPublishers.ofString(rows.toString()));
    assertThat(HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString()).body())
        .contains("\"stored\":40");
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String url(String path) {
    return "http://127.0.0.1:" + node.port() + path;
  }

  private static void save(Browser browser, String reason) throws Exception {
    browser.fill(".period [name=reason]", reason);
    browser.click(".period .save");
    browser.awaitText("#history", reason);
  }

  @Test
  void flaggingDaysOfRainTakesExactlyTheirTotalUntilItIsWithdrawn() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.emulatePhone();
      browser.open(url("/#/station?station=ROOF&from=2021-06-01&to=2021-07-10"));
      browser.awaitText(RAIN, "total 960 mm");
      assertThat(browser.value("document.title")).isEqualTo("Physics roof");
      browser.awaitText("#history", "Moved", "Latitude: 40.76 (was 40.75)");
      browser.awaitText(PAGE + " .old", "10 °C", "old:");
      String top = "document.querySelector('#station-page %s').getBoundingClientRect().top";
      browser.until(top.formatted(".plot") + " < " + top.formatted(".tabs"));

      browser.drag(RAIN + " .u-over", 0.25, 0.5);
      browser.awaitText(
          ".extent", "2021-06-11 00:00 to 2021-06-20 23:59, America/Denver: whole days");
      browser.click(".period [value=flag]");
      browser.assertAccessible();
      save(browser, "spider");
      browser.awaitText(RAIN, "total 720 mm", "Flagged bad");

      browser.click("#history .withdraw");
      browser.type("it was rain");
      browser.press("Enter");
      browser.awaitText(RAIN, "total 960 mm");
      browser.awaitText("#history .withdrawn", "Withdrawn", "it was rain");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void itLinksToTheReportOfAChosenMonth() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station?station=ROOF"));
      browser.awaitText("#reports", "Report of 2021-07", "2021 as xlsx");
      browser.value(
          "(e => { e.value = '2021-06'; return e.dispatchEvent(new Event('input')); })(document.querySelector('#reports input'))");
      browser.awaitText("#reports", "Report of 2021-06");
      browser.open(String.valueOf(browser.value("document.querySelector('#reports a').href")));
      browser.awaitText("main", "Daily values", "Days with data");
      browser.awaitText("header", "Physics roof", "June 2021");
      browser.assertAccessible();
    }
  }

  @Test
  void aSelectionHoldsWhatTheChartTotals() throws Exception {
    putDailyTable();
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station?station=uni/DAYS&from=2020-06-01&to=2020-07-10"));
      browser.awaitText(RAIN, "total 820 mm");
      browser.drag(RAIN + " .u-over", 0.25, 0.5);
      browser.awaitText(".extent", "2020-06-11 00:00 to 2020-06-20 23:59", "whole days");
      browser.click(".period [value=flag]");
      save(browser, "days 11 to 20");
      browser.awaitText(RAIN, "total 665 mm");

      node.put(
          """
          network,station,time,table_date,lwe_thickness_of_precipitation_amount[mm]/86400s
          uni,NZ,2021-05-29T11:59Z,2021-05-29,1
          uni,NZ,2021-05-30T11:59Z,2021-05-30,4
          uni,NZ,2021-05-31T11:59Z,2021-05-31,50
          """
              .getBytes(UTF_8));
      for (String zone : new String[] {"UTC", "Pacific/Auckland", "Pacific/Kiritimati"}) {
        browser.open(url("/#/station?station=uni/NZ&zone=" + zone));
        browser.awaitText(RAIN, "total 50 mm");
        browser.open(url("/#/station?station=uni/NZ&hours=all&zone=" + zone));
        browser.awaitText(RAIN, "total 55 mm");
      }
      browser.open(
          url("/#/charts?stations=uni/NZ&hours=72&variable=lwe_thickness_of_precipitation_amount"));
      browser.awaitText("#charts-page", "55 mm");
      browser.open(url("/#/station?station=uni/DAYS&hours=72"));
      browser.awaitText(RAIN, "total 117 mm");
      node.put(
          """
          network,station,time,lwe_thickness_of_precipitation_amount[mm]/3600s
          uni,WET,2021-05-29T11:00Z,7
          uni,WET,2021-05-29T12:00Z,1
          uni,WET,2021-05-29T13:00Z,1
          """
              .getBytes(UTF_8));
      browser.open(url("/#/station?station=uni/WET&hours=all"));
      browser.awaitText(RAIN, "total 9 mm");

      browser.open(url("/#/station?station=uni/ROOF&from=2021-06-02&to=2021-06-02"));
      browser.awaitText(RAIN, "total 24 mm");
      browser.click(RAIN + " .select");
      browser.awaitText(".extent", "2021-06-02 01:00 to 2021-06-03 00:00", "24 values");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void eachSensorHasItsOwnRulesAndTodayNamesItsZone() throws Exception {
    Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());
    String rain = "lwe_thickness_of_precipitation_amount[mm]";
    // The last row keeps today's figures if midnight passes.
    node.put(
        """
        network,station,time,air_temperature[Cel],air_temperature[Cel]#1,%s/3600s,%s#1/900s
        uni,TWO,2021-06-01T01:00Z,10,20,1,
        uni,TWO,2021-06-01T02:00Z,10,,1,
        uni,TWO,2021-06-01T03:00Z,10,,1,
        uni,TWO,2021-06-01T08:00Z,10,,1,5
        uni,TWO,2021-06-01T08:15Z,,,,5
        uni,TWO,2021-06-01T08:30Z,,,,5
        uni,TWO,2021-06-01T09:00Z,10,,1,
        uni,TWO,%s,10,,,
        uni,TWO,%s,10,,,
        """
            .formatted(rain, rain, now, now.plusSeconds(600))
            .getBytes(UTF_8));
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(
          url(
              "/#/station?station=uni/TWO&from=2021-06-01T00:00Z&to=2021-06-01T10:00Z&zone=Asia/Kolkata"));
      browser.awaitText(
          PAGE + " .summary", "since 05:30", "(00:00 UTC)", "No time zone is recorded");
      browser.awaitText(RAIN, "total");
      browser.drag(RAIN + " .u-over", 0.75, 0.95);
      browser.awaitText(".extent", "5 values");
      browser.click(".period [value=adjust]");
      browser.awaitText(".extent", "2 values.");
      browser.type("2");
      save(browser, "funnel");
      browser.awaitText(RAIN, "Adjusted: Precipitation, 1 h");

      browser.click(PAGE + " .plot .select");
      browser.select(".period [name=variable]", "1");
      browser.awaitText(".extent", "1 value.");
      browser.click(".period [value=flag]");
      save(browser, "in the sun");
      browser.awaitText("#history", "Temperature, sensor 2 flagged bad");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void theTableTheClimateAndTheDownloadHaveTheReportedHighAndAFlagMayStayOpen() throws Exception {
    var rows =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],air_temperature_maximum[Cel]/3600s\n");
    for (int hour = 0; hour <= 96; hour++) {
      rows.append(
          "uni,PEAK,%s,16.8,%s\n"
              .formatted(
                  Instant.parse("2021-06-01T00:00:00Z").plusSeconds(3_600L * hour),
                  hour == 38 ? 17.9 : 16.8));
    }
    node.put(rows.toString().getBytes(UTF_8));
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station?station=uni/PEAK&from=2021-06-01&to=2021-07-10&tab=table"));
      browser.awaitText(PAGE + " .values", "2021-06-02 16.8 16.8 17.9");
      browser.click(PAGE + " .tabs [value=climate]");
      browser.awaitText(PAGE, "Highest 17.9 °C");

      browser.open(url("/#/data?station=uni/PEAK&from=2021-06-02&to=2021-06-02&every=day"));
      browser.click("#download-result summary");
      browser.awaitText(
          "#download-result", "var=daily_temperature&", "unreviewed finding", "frozen");

      assertThat(node.page("/report.html?station=PEAK&month=2021-06"))
          .contains("nobody has reviewed", "<dt>Unreviewed", "frozen");
      assertThat(node.page("/report.html?station=PEAK&month=2021-06&units=us"))
          .containsPattern("frozen[^<]*°F")
          .doesNotContain("°C");

      browser.open(url("/#/station?station=uni/PEAK&from=2021-06-04&to=2021-06-04"));
      browser.awaitText(PAGE, "Reported extremes");
      browser.click(PAGE + " .plot .select");
      browser.click(".period .open-end");
      browser.awaitText(".extent", "From 2021-06-04 00:00 on", "Later reports are included");
      browser.click(".period [value=flag]");
      save(browser, "logger hangs");
      browser.awaitText("#history", "From 2021-06-04 00:00 on");

      browser.open(url("/#/data?station=uni/PEAK&from=2021-06-04T01:00Z&every=day&qc=keep"));
      browser.awaitText("#download-result", "leave out values that are flagged bad");
      browser.until("document.querySelector('#download-findings').textContent === ''");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void maintenanceShowsWithItsEnd() throws Exception {
    node.put("network,station,time,TMPF\nuni,MAST,2021-06-01T01:00Z,50\n".getBytes(UTF_8));
    LocalDate end = LocalDate.now(ZoneOffset.UTC).plusDays(3);
    RecoveryRig.run(node, "station", "maintain", "uni/MAST", "--to", end + "T12:00Z").succeeded();
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/stations?state=maintenance"));
      browser.awaitText("#stations-table", "MAST", "Maintenance", "until " + end + " 12:00 UTC");
      browser.click("#stations-table th a");
      browser.awaitText(PAGE + " .status", "In maintenance until " + end + " 12:00");
      browser.awaitText("#history", "Maintenance", "to " + end);
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void anOffsetIsADifferenceInTheDisplayedUnit() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station?station=uni/ROOF&from=2021-07-01T06:00&to=2021-07-01T08:00"));
      browser.select("#units", "english");
      browser.awaitText(PAGE + " .plot h2", "°F");
      browser.click(PAGE + " .plot .select");
      browser.awaitText(".extent", "2021-07-01 06:00 to 2021-07-01 08:00", "3 values");
      browser.click(".period [value=adjust]");
      browser.type("1.8");
      save(browser, "calibration");
      browser.awaitText(PAGE + " .marks", "Adjusted: Temperature");
      browser.select("#units", "metric");
      browser.awaitText(PAGE + " .plot h2", "°C");
      browser.click(PAGE + " .tabs [value=table]");
      browser.awaitText(PAGE + " .values", "2021-07-01 08:00 11 adjusted");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void anUnknownStationOffersOthersAndSharedLinksAreLive() throws Exception {
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station?station=uni/ROOV"));
      browser.awaitText(PAGE, "Station uni/ROOV is unknown");
      browser.click(".not-found li a");
      browser.awaitText("#share", "plot.png?station=uni%2FROOF&hours=24&zone=America%2FDenver");
      browser.click("#share [value=fixed]");
      browser.awaitText("#share", "from=2021-07-10T06%3A00%3A00Z");

      browser.open(url("/pages/embed.html?station=uni/ROOF"));
      browser.awaitText(
          "main", "Physics roof", "2021-07-11 00:00 America/Denver", "old:", "No reports to plot");
      browser.assertAccessible();
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void aMonthlyTableHasItsValuesInTheTableAndTheDefaultDownload() throws Exception {
    node.put(
        "network,station,time,air_temperature[Cel]/2592000s\nold,MONTHS,2021-06-30T23:59Z,17.3\n"
            .getBytes(UTF_8));
    String selection = "?station=old/MONTHS&from=2021-05-01&to=2021-07-31";
    try (Browser browser = CHROMIUM.newBrowser()) {
      browser.open(url("/#/station" + selection + "&tab=table"));
      browser.awaitText(PAGE + " .values", "17.3");
      browser.click(PAGE + " .tabs [value=climate]");
      browser.awaitText(PAGE, "No daily highs or lows");

      browser.open(url("/#/data" + selection + "&every=month"));
      browser.click("#download summary");
      String address = browser.awaitText("#download pre", "MONTHS");
      assertThat(node.page(address.substring(address.indexOf("/stats")))).contains("17.3");
    }
  }
}
