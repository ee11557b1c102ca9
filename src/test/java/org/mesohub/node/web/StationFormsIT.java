package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.StationCalls;

/** The forms that add and change stations. Each test has a network of its own. */
@Tag("long")
class StationFormsIT {
  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static ManagedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = new ManagedNode(CHROMIUM, folder);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void addsRenamesRetiresAndReopens() throws Exception {
    put("farm", "station,latitude,longitude\nBARN,51,4\n");
    try (User user = node.signIn(ManagedNode.MANAGER, "phone")) {
      user.press("Stations").press("Add station").fill("Network", "Farm");
      user.fill("Station id", "BARN").fill("Name", "Pond <east>");
      user.fill("Time zone", "Europe/Brussels").press("Add station").sees("has or had the id");
      user.look("add-station").fill("Station id", "POND").press("Add station");
      user.sees("Pond <east>", "farm/POND", "No report is known", "Manage").look("new-station");

      user.manage("Rename").fill("New id", "BARN").press("Rename").sees("This joins two stations");
      user.fill("New id", "LAKE").press("Rename").sees("farm/LAKE", "Formerly POND");
      user.manage("Note").fill("Note", "Mown").fill("Date", "2022-07-01");
      user.press("Show outside the organisation").press("Save");
      user.sees("Note by manager (public) 2022-07-01 00:00 Mown");

      user.manage("Retire").fill("Retired from", "2022-12-01").press("Retire");
      user.sees("Retired since 2022-12-01").press("Stations").fill("Name or id", "lake");
      user.sees("No station matches").press("Pond <east>").manage("Reopen");
      user.fill("Active from", "2022-12-20").press("Reopen").sees("Reopened 2022-12-20 00:00");
      assertThat(node.get("/overview.csv")).contains("farm,LAKE");
    }
  }

  @Test
  void leavesOtherSitesAlone() throws Exception {
    put(
        "hills",
        """
        station,from,latitude,longitude,elevation_m,time_zone
        TOP,2020-01-01T03:00Z,-20,-45,100,UTC-3
        TOP,2022-06-01T03:00Z,-22,-45,300,UTC-3
        """);
    try (User user = node.signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Stations").press("TOP").manage("Move").sees("From 00:00, UTC−03:00");
      user.fill("First day at the new site", "2021-01-01").fill("Latitude", "-21");
      user.fill("Longitude", "-45").fill("Elevation (m)", "200").press("Move");
      user.sees("until the next recorded move, on 2022-06-01").press("Move anyway");
      user.sees("The move is recorded").choose("Units", "°F").sees("Elevation 984 ft");
      user.manage("Edit").press("Save").sees("Nothing would change");
      user.fill("Elevation (ft)", "1000").press("Save");
      user.sees(
          "Moved 2022-06-01 00:00 Latitude: -22 (was -21) Elevation (ft): 1000 (was 656)",
          "Moved 2021-01-01 00:00 Latitude: -21 (was -20) Elevation (ft): 656 (was 328)");
    }
  }

  @Test
  @Tag("thorough")
  void setsMissingZonesAndEndsRules() throws Exception {
    put(
        "coast",
        """
        station,time,latitude,longitude,air_temperature[Cel]
        PIER,2022-12-31T17:00Z,51,3,4.1
        PIER,2022-12-31T18:00Z,51,3,4.2
        PIER,2022-12-31T19:00Z,51,3,4.3
        """);
    put("coast", "station,latitude,longitude,time_zone\nCLIFF,51,1,Europe/London\n");
    try (User user = node.signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Stations").sees("Set time zone").look("stations-without-zone");
      user.press("Set time zone").fill("Time zone", "Asia/Tokyo").choose("Network", "coast (1 ");
      user.press("Set time zone").sees("is unusual").fill("Time zone", "Europe/Brussels");
      user.press("Set time zone").sees("1 station of coast").press("Done");
      assertThat(overview("PIER").getString("zone")).isEqualTo("Europe/Brussels");
      assertThat(overview("CLIFF").getString("zone")).isEqualTo("Europe/London");

      user.press("PIER").manage("Edit").fill("Latitude", "52").press("Save");
      user.sees("own coordinates, which take precedence").press("Cancel");

      user.manage("Flag").press("Until further notice").fill("Reason", "Loose shield");
      user.sees("3 values").press("Save flag").press("End").fill("End", "2022-12-31T19:00");
      user.press("End flag").sees("to 2022-12-31 18:59", "4.2 °C / 4.3 °C");

      user.manage("Calibrate").fill("From", "2022-12-31T18:00").fill("Amount", "-1");
      user.fill("Reason", "Old sensor").sees("3 values").press("Save adjustment");
      user.sees("3.2 °C / 3.3 °C").press("End").fill("End", "2022-12-31T20:00");
      user.press("End adjustment").sees("to 2022-12-31 19:59", "3.2 °C / 4.3 °C");
    }
  }

  @Test
  @Tag("thorough")
  void setsTheZonesOfALargeArchive(@TempDir Path folder) throws Exception {
    var table = new StringBuilder("station,time,air_temperature[Cel]\n");
    for (int i = 0; i < 2_001; i++) {
      table.append("S").append(i).append(",2020-01-01T00:00Z,4\n");
    }
    try (var archive = new ManagedNode(CHROMIUM, folder)) {
      archive.put("network=old", table.toString().getBytes(UTF_8));
      try (User user = archive.signIn(ManagedNode.MANAGER, "desktop")) {
        user.press("Stations").press("Set time zone").fill("Time zone", "Asia/Tokyo");
        user.press("Set time zone").sees("2,001 stations of old");
      }
      assertThat(new StationCalls(archive.node, ManagedNode.ADMIN).stations(""))
          .hasSize(2_001)
          .allMatch(station -> station.getTimeZone().equals("Asia/Tokyo"));
    }
  }

  private static void put(String network, String table) {
    node.put("network=" + network, table.getBytes(UTF_8));
  }

  private static JsonObject overview(String id) {
    return new JsonObject(node.get("/overview.json?station=" + id))
        .getJsonArray("stations")
        .getJsonObject(0);
  }
}
