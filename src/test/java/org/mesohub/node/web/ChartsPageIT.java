package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the real networks of {@link ChartTasks} lack: mixed equipment, and a long record. */
@Tag("long")
class ChartsPageIT {
  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static final String DAY = "&from=2022-12-30&to=2022-12-30";
  private static ManagedNode node;
  private static User user;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = new ManagedNode(CHROMIUM, folder);
    put(
        "HOME",
        50.0,
        10,
        "air_temperature[Cel],air_temperature[Cel]@9#1,leaf_2[%],crew",
        "10,12,40,Ann");
    put("BLIND", 50.1, 60, "relative_humidity[%]", "80");
    put("MILL", 50.2, 60, "air_temperature[degF]/3600s", "59");
    put("FAR", 50.3, 60, "air_temperature[Cel]", "5");
    user = node.signIn(ManagedNode.MANAGER, "desktop").sees("manager");
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      user.close();
    } finally {
      node.close();
    }
  }

  /** Constant values on 30 December; hourly stations lack 12:00 to 17:00. */
  private static void put(String id, double latitude, int minutes, String columns, String values) {
    var file = new StringBuilder("station,time,latitude,longitude," + columns + "\n");
    for (int minute = 0; minute < 24 * 60; minute += minutes) {
      if (minutes < 60 || minute / 360 != 2) {
        Instant time = Instant.parse("2022-12-30T00:00:00Z").plusSeconds(60L * minute);
        file.append("%s,%s,%s,1,%s\n".formatted(id, time, latitude, values));
      }
    }
    node.put("network=farm", file.toString().getBytes(UTF_8));
  }

  private static void open(String address) throws Exception {
    user.browser().value("location.hash = '#/" + address + "'");
  }

  @Test
  void aLinkAddsNeighboursAndMarksAPeriodToFlag() throws Exception {
    open(
        "charts?stations=farm/HOME,farm/GONE&neighbours=1&mark=2022-12-30T03:00:00Z/2022-12-30T05:00:00Z"
            + DAY);
    user.sees(
        "Added near HOME: MILL (22.2 km).",
        "Marked period: 2022-12-30 03:00 to 2022-12-30 05:00",
        "farm/GONE is unknown");
    user.in("farm/MILL").sees("15 °C 15 °C 15 °C");
    user.choose("Sensor", "All sensors").in("farm/HOME, 9 m, sensor 2").sees("12 °C 100%");

    user.press("Select").fill("To, included", "2022-12-30T01:00").press("Flag…").sees("7 values");
    user.fill("Reason", "Open screen").press("Save flag").sees("Flagged bad, not used: HOME");
    user.look("charts-marked");
  }

  @Test
  void theStationPageChartsOwnColumnsAndLeadsToMoreStations() throws Exception {
    open("station?station=farm/HOME&compare=farm/MILL" + DAY);
    user.sees("Leaf 2 %").seesNo("Crew");
    user.press("1 y").sees("Leaf 2 % · mean of each day");
    user.browser().screenshot("station-compared");
    user.fill("Compare with…", "FAR").browser().press("Enter");
    user.sees("Add neighbours").in("farm/FAR").sees("5 °C 5 °C 5 °C");
  }

  @Test
  void theNormalNamesItsYearsAndAMissingDayIsShown() throws Exception {
    var file = new StringBuilder("station,time,lwe_thickness_of_precipitation_amount[mm]/86400s\n");
    file.append("OLD,2019-01-02T00:00:00Z,0\n");
    for (int year = 2019; year <= 2022; year++) {
      for (int day = 1; day <= 10; day++) {
        if (year < 2022 || day != 4) {
          file.append(
              "OLD,%sT00:00:00Z,%d\n".formatted(LocalDate.of(year, 6, day + 1), year - 2018));
        }
      }
    }
    node.put("network=farm", file.toString().getBytes(UTF_8));

    open("charts?stations=farm/OLD&variable=total:rain&from=2022-06-01&to=2022-06-10");
    user.in("farm/OLD").sees("36 mm incomplete 1 of 10 20 mm 2019–2021 +16 mm incomplete");
    user.sees("lacks all or part of 2022-06-04,").look("charts-normal");
    user.choose("Variable", "Precipitation").sees("Precipitation per day", "36 mm incomplete");
    user.press("Add neighbours").sees("OLD has no position");
  }

  /** One degree day on each day of 2016, two in 2017, and so on. */
  private static void putYears(String id, String first, String end) {
    var file = new StringBuilder("station,time,air_temperature[Cel]/86400s\n");
    for (LocalDate day : LocalDate.parse(first).datesUntil(LocalDate.parse(end)).toList()) {
      file.append("%s,%sT00:00:00Z,%d\n".formatted(id, day.plusDays(1), day.getYear() - 2005));
    }
    node.put("network=farm", file.toString().getBytes(UTF_8));
  }

  @Test
  void aWinterWithALeapDayIsShownBesideStationsWithoutATotal() throws Exception {
    putYears("LONG", "2016-01-01", "2020-04-01");
    putYears("CLOSED", "2016-01-01", "2016-02-01");
    String page = "charts?stations=farm/BLIND,farm/CLOSED,farm/LONG&variable=total:gdd";

    // 31 * 4 + 60 * 5, against 62 * 2.5 + (29 * 1 + 28 * 2 + 28 * 3 + 28 * 4) / 4.
    open(page + "&from=2019-12-01&to=2020-02-29");
    user.in("farm/LONG").sees("424 °C·d 0 of 91 225.3 °C·d 2016–2019");
    user.in("farm/CLOSED").sees("No day has enough data");
    user.in("farm/BLIND").sees("needs", "temperature");
    user.look("charts-winter");

    open(page + "&from=2016-02-29&to=2017-02-28");
    user.sees("Totals run for at most a year");
  }
}
