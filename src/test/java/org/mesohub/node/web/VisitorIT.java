package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/**
 * What people ask of a weather site, at a US site with JFK and a European one with VLINDER. They
 * are partners, and each publishes the other's network too. Visitors use a phone without a token.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VisitorIT {
  @RegisterExtension static final Chromium CHROMIUM = new Chromium();

  private static final String DAILY = "USW00094789";

  private static ManagedNode us;
  private static ManagedNode europe;
  private static SiteOracle jfk;
  private static String console;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    jfk =
        new SiteOracle(
            SharedData.file("official/jfk_iem_asos_2020.csv.xz"),
            SharedData.file("official/jfk_ghcn_daily_1990.csv.xz"),
            ManagedNode.START);
    us =
        new ManagedNode(
            CHROMIUM, Files.createDirectory(folder.resolve("us")), "cluster: {id: us}\n");
    europe =
        new ManagedNode(
                CHROMIUM, Files.createDirectory(folder.resolve("eu")), "cluster: {id: eu}\n")
            .withVlinder();
    us.put("network=nyc&zone=UTC", jfk.reportFile());
    us.put("network=nyc&format=ghcnd-cdo-standard", jfk.dailyFile());
    us.put(
        "",
        "network,station,name,latitude,longitude,elevation_m\nnyc,JFK,Kennedy <Airport>,40.64,-73.76,3.4\nnyc,GARDEN,Garden,40.7,-73.9,30\n"
            .getBytes(UTF_8));
    run(us, "station", "set", "nyc/GARDEN", "--time-zone", "America/New_York");
    console = run(us, "console", "create", "nyc/GARDEN");
    for (int hour = 12; hour >= 0; hour--) {
      // The gauge's counter jumps by 2.04 in, three hours ago.
      double rain = hour > 6 ? 0 : hour > 3 ? 0.79 : hour > 1 ? 2.83 : 2.91;
      report(
          hour,
          "tempf=41&humidity=70&tempinf=71.3&temp1f=50&soiltempf=%d&dailyrainin=%s"
              .formatted(38 + hour, rain));
    }

    String invitation =
        run(
            us,
            "peer",
            "invite",
            "eu",
            "--share",
            "nyc",
            "--allow",
            "anonymous",
            "--address",
            "127.0.0.1:" + us.node.port());
    run(
        europe,
        "peer",
        "join",
        invitation,
        "--proxy",
        "none",
        "--share",
        "Vlinder",
        "--allow",
        "anonymous");
    run(us, "access", "publish", "nyc");
    run(europe, "access", "publish", "Vlinder");
    NodeFixture.eventually("the share", () -> run(us, "access", "publish", "Vlinder@eu"));
    NodeFixture.eventually("the share", () -> run(europe, "access", "publish", "nyc@us"));
    europe.call(
        "SettingsService/SetSite",
        JsonObject.of("name", "Weer in Gent", "units", "metric-kmh", "zone", "Europe/Brussels"));
    us.call(
        "SettingsService/SetSite",
        JsonObject.of("name", "Harbor", "units", "us", "zone", "America/New_York"));
  }

  @AfterAll
  static void stop() {
    // Without the real files, neither has started.
    Stream.of(us, europe).filter(Objects::nonNull).forEach(ManagedNode::close);
  }

  private static String run(ManagedNode at, String... command) {
    String[] all = Arrays.copyOf(command, command.length + 1);
    all[command.length] = "--token=" + ManagedNode.ADMIN;
    return RecoveryRig.run(at.node, all).succeeded().out().strip();
  }

  private static void report(int hoursAgo, String fields) {
    Instant time = us.now().minus(Duration.ofHours(hoursAgo));
    us.http.get("/data/report/" + console + "?dateutc=" + time + "&" + fields).expect(200);
  }

  private static User atStation(ManagedNode site, String key) throws Exception {
    return site.visit("/#/station?station=" + key, "phone");
  }

  /** The number that follows a label, once it is shown with its unit. */
  private static double figure(User user, String label, String unit) throws Exception {
    Pattern pattern = Pattern.compile(label + " (?:[A-Z]+ )?([−\\d.]+) " + unit);
    return user.browser()
        .eventually(() -> {
          String text = user.text();
          Matcher found = pattern.matcher(text);
          assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
          return Double.parseDouble(found.group(1).replace('−', '-'));
        });
  }

  private static double celsius(double fahrenheit) {
    return (fahrenheit - 32) / 1.8;
  }

  @Test
  @Order(1)
  void theAdministratorChoosesWhatThePublicSees() throws Exception {
    try (User admin = us.signIn(ManagedNode.ADMIN, "desktop")) {
      admin
          .press("Site")
          .fill("Time zone", "New York")
          .press("Save")
          .sees("expected the name of a time zone");
      admin
          .fill("Name", "Harbor \"<b>\" Weather")
          .fill("Time zone", "America/New_York")
          .choose("Default units", "°F, mph, inHg");
      admin.press("Save").sees("settings are saved").look("site");
    }
    try (User visitor = us.visit("/", "phone")) {
      visitor.sees("Harbor \"<b>\" Weather", "Time, America/New_York", "°F").look("visitor-map");
      visitor
          .press("Stations")
          .sees("as of 2022-12-31 14:34", "Kennedy <Airport>")
          .look("visitor-stations");
      assertThat(visitor.press("Menu").isOffered("Cluster")).isFalse();
      visitor.choose("Units", "°C, m/s").sees("every 1 h 5.0 70");
    }
    try (User visitor = us.visit("/#/station?station=nyc/JFK&units=metric", "phone")) {
      assertThat(figure(visitor, "Temperature", "°C"))
          .isCloseTo(celsius(jfk.last("tmpf")), within(0.06));
    }
  }

  @Test
  @Order(1)
  void indoorSensorsAreWithheldUntilTheAdministratorShowsThem() throws Exception {
    try (User visitor = atStation(us, "nyc/GARDEN&tab=table")) {
      visitor.sees("Soil temperature").seesNo("71.3");
    }
    try (User admin = us.signIn(ManagedNode.ADMIN, "desktop")) {
      admin.press("People").in("nyc", "Indoor sensors are withheld").press("What others see");
      admin.sees("Indoor sensors to show", "Indoor temperature");
      admin.press("Show all indoor sensors, including future ones");
      admin.press("Save").sees("Indoor sensors are public too");
    }
    try (User visitor = atStation(us, "nyc/GARDEN&tab=table")) {
      visitor.sees("71.3");
    }
    try (User admin = europe.signIn(ManagedNode.ADMIN, "desktop")) {
      admin.press("People").in("nyc@us", "Everyone").press("Make private");
      admin.sees("needs a token again").press("Make private").seesNo("needs a token again");
      admin.in("nyc@us", "Make public").press("Make public");
      admin.sees("with an exact position").press("Make public").press("Done");
    }
    try (User visitor = atStation(europe, "nyc@us/GARDEN&tab=table&units=us")) {
      visitor.sees("Soil temperature").seesNo("71.3");
    }
  }

  @Test
  @Order(2)
  void humidityAndWindForSpraying() throws Exception {
    try (User visitor = atStation(us, "nyc/JFK")) {
      assertThat(figure(visitor, "Temperature", "°F")).isCloseTo(jfk.last("tmpf"), within(0.06));
      assertThat(figure(visitor, "Relative humidity", "%"))
          .isCloseTo(jfk.last("relh"), within(0.06));
      assertThat(figure(visitor, "Dew point", "°F")).isCloseTo(jfk.last("dwpf"), within(0.06));
      assertThat(figure(visitor, "Wind speed", "mph"))
          .isCloseTo(jfk.last("sknt") * 1.150779, within(0.06));
      assertThat(figure(visitor, "Sea-level pressure", "inHg"))
          .isCloseTo(jfk.last("mslp") / 33.8639, within(0.006));
      assertThat(figure(visitor, "Wind chill", "°F")).isCloseTo(jfk.last("feel"), within(0.3));
      visitor
          .sees("Elevation 11 ft", "America/New_York", "CSV file")
          .seesNo("…")
          .look("visitor-station");
      assertThat(visitor.isOffered("Manage")).isFalse();
    }
    try (User visitor = atStation(europe, "nyc@us/JFK")) {
      assertThat(figure(visitor, "Temperature", "°C"))
          .isCloseTo(celsius(jfk.last("tmpf")), within(0.06));
      assertThat(figure(visitor, "Wind speed", "km/h"))
          .isCloseTo(jfk.last("sknt") * 1.852, within(0.06));
    }
    String[] gent = lastOfVlinder01();
    try (User visitor = atStation(europe, "Vlinder/vlinder01")) {
      assertThat(figure(visitor, "Relative humidity", "%")).isEqualTo(Double.parseDouble(gent[4]));
      assertThat(figure(visitor, "Wind gust", "km/h")).isEqualTo(Double.parseDouble(gent[10]));
      assertThat(figure(visitor, "Dew point", "°C")).isLessThan(Double.parseDouble(gent[3]));
      visitor
          .sees("Weer in Gent", "Europe/Brussels", "CSV file")
          .seesNo("Wind chill")
          .look("visitor-gent");
    }
    try (User visitor = atStation(us, "Vlinder@eu/vlinder01")) {
      assertThat(celsius(figure(visitor, "Temperature", "°F")))
          .isCloseTo(Double.parseDouble(gent[3]), within(0.06));
    }
  }

  private static String[] lastOfVlinder01() throws Exception {
    List<String> lines =
        Files.readAllLines(europe.vlinderFile()).stream()
            .filter(line -> line.endsWith("vlinder01"))
            .toList();
    return lines.get(lines.size() - 1).split(",", -1);
  }

  @Test
  @Order(3)
  @Tag("thorough")
  void theSeasonAgainstItsNormalAndTheRecords() throws Exception {
    double rain = Arrays.stream(jfk.daily("PRCP", date -> date.startsWith("2022"))).sum();
    double normal =
        Arrays.stream(
                    jfk.daily(
                        "PRCP",
                        date ->
                            date.compareTo("1991") > 0
                                && date.compareTo("2021") < 0
                                && !date.endsWith("12-31")))
                .sum()
            / 30;
    double high = Arrays.stream(jfk.daily("TMAX", date -> true)).max().orElseThrow();
    try (User visitor = atStation(us, "nyc/" + DAILY)) {
      assertThat(figure(visitor, "Rain in 2022", "in")).isCloseTo(rain, within(0.006));
      assertThat(figure(visitor, "normal", "in \\(1991–2020")).isCloseTo(normal, within(0.1));
      visitor.press("Climate").sees("unsmoothed means of 1991–2020", "Record high").press("All");
      visitor.sees("Highest %.0f °F".formatted(high));
      assertThat(visitor.browser().value("document.querySelector('#reports a').href"))
          .contains("units=us", "base-period=1991-2020")
          .doesNotContain("zone=");
    }
    try (User visitor = atStation(europe, "nyc@us/" + DAILY)) {
      assertThat(figure(visitor, "Rain in 2022", "mm")).isCloseTo(25.4 * rain, within(0.06));
      assertThat(figure(visitor, "normal", "mm")).isCloseTo(25.4 * normal, within(2.6));
      visitor.press("Climate").press("All").sees("Highest %.1f °C".formatted(celsius(high)));
    }
  }

  @Test
  @Order(4)
  @Tag("thorough")
  void windRoseWindChillAndChillHours() throws Exception {
    Instant from = Instant.parse("2022-12-01T05:00:00Z");
    long chill =
        jfk.hours(from, from.plus(Duration.ofDays(30)), value -> value >= 32 && value <= 45);
    for (ManagedNode site : List.of(us, europe)) {
      try (User visitor =
          atStation(site, (site == us ? "nyc" : "nyc@us") + "/JFK&zone=America/New_York")) {
        visitor.press("Wind rose").press("30 d").sees("of them calm", site == us ? "mph" : "km/h");
        visitor
            .press("Meteogram")
            .press("24 h")
            .press("Open in Charts")
            .choose("Variable", "Wind chill")
            .sees("computed from its other values");
        visitor.choose("Variable", "Heat index").sees("No values in this period");
        visitor
            .choose("Variable", "Chill hours")
            .fill("First day", "2022-12-01")
            .fill("Last day", "2022-12-30");
        visitor.sees("2022-12-01 to 2022-12-30", "0 of 30");
        assertThat(figure(visitor, "JFK", "h")).isCloseTo(chill, within(4.0));
        visitor.look("visitor-chill");
      }
    }
  }

  @Test
  @Order(5)
  @Tag("thorough")
  void soilAndCappedDegreeDays() throws Exception {
    try (User visitor = atStation(europe, "nyc@us/GARDEN")) {
      visitor
          .press("Open in Charts")
          .choose("Variable", "Soil temperature")
          .sees("3.3 °C", "10 °C");
    }
    double[] lows = jfk.daily("TMIN", date -> date.startsWith("2022-07"));
    double[] highs = jfk.daily("TMAX", date -> date.startsWith("2022-07"));
    double degreeDays = 0;
    for (int day = 0; day < 31; day++) {
      degreeDays += (Math.min(86, lows[day]) + Math.min(86, highs[day])) / 2 - 50;
    }
    try (User visitor =
        us.visit("/#/charts?stations=nyc/" + DAILY + "&from=2022-07-01&to=2022-07-31", "phone")) {
      visitor.choose("Variable", "Growing degree days").sees("base 50 °F").fill("Cap, °F", "86");
      visitor.browser().press("Tab");
      assertThat(figure(visitor.sees("cap 86 °F"), DAILY, "°F·d")).isEqualTo(degreeDays);
    }
  }

  @Test
  @Order(6)
  void theFileHasWhatTheTableShows(@TempDir Path downloads) throws Exception {
    try (User visitor = atStation(us, "nyc/GARDEN&tab=table&from=2022-12-31&to=2022-12-31")) {
      visitor.browser().saveTo(downloads);
      visitor.sees("2022-12-31 14:34").press("CSV file").seesNo("Downloading…");
      Path file = downloads.resolve("GARDEN-2022-12-31.csv");
      NodeFixture.eventually("the file", () -> assertThat(file).isNotEmptyFile());
      List<String> lines = Files.readAllLines(file);
      assertThat(lines).hasSize(14);
      assertThat(lines.get(0))
          .contains("Time (America/New_York)", "Temperature (°F)", "Soil temperature (°F)")
          .doesNotContain("soil_temperature", "[");
      assertThat(lines.get(13)).startsWith("2022-12-31 14:34,").contains(",41,", ",2.91");
    }
  }

  @Test
  @Order(7)
  void aPageRecoversFromALostConnection() throws Exception {
    User visitor = us.visit("/#/stations", "phone");
    try (Browser browser = visitor.browser()) {
      visitor.sees("Garden");
      browser.setOffline(true);
      visitor.press("Charts").sees("There is no connection");
      browser.setOffline(false);
      visitor.sees("Add up to 8 stations");
    }
  }

  @Test
  @Order(8)
  @Tag("thorough")
  void aFalseJumpOfRainIsRemoved() throws Exception {
    try (User user = us.signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Stations").press("Garden").sees("Today's rain 2.91 in").manage("Flag");
      user.choose("Variable", "Precipitation")
          .fill("From", "2022-12-31T11:34")
          .fill("To, included", "2022-12-31T11:34");
      user.fill("Reason", "gauge was cleaned")
          .press("Save flag")
          .sees("Today's rain 0.87 in")
          .look("us-station");
    }
  }

  @Test
  @Order(9)
  @Tag("thorough")
  void aFurtherThermometerHasAnAlert() throws Exception {
    try (User user = us.signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Alerts")
          .press("Add alert")
          .choose("Kind", "Other variable")
          .choose("Variable", "A column of your own");
      user.fill("Column name", "Channel 1 temperature")
          .choose("Is", "Below")
          .fill("Threshold (°F)", "40")
          .press("Save");
      user.sees("below 40 °F");
      us.advance(Duration.ofMinutes(5));
      report(0, "tempf=41&temp1f=36.5");
      NodeFixture.eventually("the alert", () -> assertThat(run(us, "alerts")).contains("GARDEN"));
      user.press("Attention").sees("Garden", "below 40 °F");
    }
  }
}
