package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** A manager's tasks on the page of a station. Rio de Janeiro is three hours behind UTC. */
record StationTasks(ManagedNode node) {
  /** The file has 29.6, 30.1, 31.0 and 30.5 °C from 16:00 UTC on, and a maximum of 31.3 °C. */
  void calibrate() throws Exception {
    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Stations").press("CAMBUCI").sees("30.5 °C", "31.3 °C").manage("Calibrate");
      user.choose("Variable", "Temperature").fill("From", "2022-12-31T14:00");
      user.fill("Amount", "-0.8").fill("Reason", "Reference thermometer");
      user.sees("9 values", "Later reports are included").look("calibrate");
      user.press("Save adjustment").sees("adjusted by −0.8 °C", "29.7 °C", "/ 30.5 °C");
      user.press("Table")
          .in("2022-12-31 13:00")
          .sees("29.6")
          .in("2022-12-31 14:00", "29.3")
          .sees("adjusted");

      user.manage("Estimate").choose("Variable", "Temperature (°C)").fill("Date", "2022-12-31");
      user.fill("Time (optional)", "15:00").fill("Value", "28.4").fill("Reason", "Neighbour");
      user.look("estimate").press("Save").sees("estimated as 28.4 °C");
      user.in("2022-12-31 15:00", "28.4").sees("estimated");

      user.manage("Calibrate").choose("Variable", "Temperature").fill("From", "2022-12-31T12:00");
      user.fill("To, included", "2022-12-31T14:00").fill("Amount", "0");
      user.fill("Drifts to (optional)", "-2").fill("Reason", "Ageing").sees("values");
      user.press("Save adjustment").press("Save anyway").sees("by 0 drifting to −2 °C");
      user.in("2022-12-31 13:00").sees("28.6");

      user.manage("Correct the clock").fill("From", "2022-12-31T13:00");
      user.fill("To, included", "2022-12-31T13:00").fill("Move by (minutes)", "-60");
      user.press("Preview").sees("would overwrite").fill("Move by (minutes)", "-10");
      user.press("Preview").sees("Moves 1 row").look("shift").press("Move the rows");
      user.sees("Rows moved by −10 min", "2022-12-31 12:50");

      user.manage("Approve").fill("First day", "2022-12-30").fill("Last day", "2022-12-30");
      user.look("approve").press("Approve").sees("These days are final", "Approved as final");
      user.manage("Estimate").fill("Date", "2022-12-30").fill("Time (optional)", "16:00");
      user.fill("Value", "20").fill("Reason", "Late").press("Save").sees("is final from");
      node.put(
          "network=inmet&station=A604&source=late",
          "time,air_temperature[Cel]\n2022-12-30T15:30Z,21.5\n".getBytes(StandardCharsets.UTF_8));
      user.press("Cancel").manage("Rows set aside").sees("late: 1 row").look("aside");
      user.press("Continue").sees("Stored 0 rows. Still set aside: 1 row.");
      user.manage("Rows set aside").choose("Action", "Discard").press("Continue");
      user.sees("Discarded 1 row.");
    }
  }

  void silenceForMaintenance(String device) throws Exception {
    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, device)) {
      user.press("Stations").press("SILVA JARDIM").sees("Silent").manage("Maintenance");
      user.fill("From", "2022-12-31T07:00").fill("Until", "2022-12-30T12:00").press("Save");
      user.sees("Until: enter a time after the start").fill("Until", "2023-01-02T12:00");
      user.fill("Reason (optional)", "New logger").press("Save");
      user.sees("In maintenance until 2023-01-02 12:00").look("maintenance");
      assertThat(overview("A659").getString("maintenance_until")).isEqualTo("2023-01-02T15:00:00Z");

      user.manage("End maintenance").sees("raises alerts again", "New logger");
      user.press("End maintenance").sees("The maintenance has ended", "Silent");
      assertThat(overview("A659").getString("state")).isEqualTo("silent");
    }
  }

  /** Every row of A601 has the old site: 22.758° S, 43.685° W, 35 m. */
  void move() throws Exception {
    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Stations").press("SEROPEDICA-ECOLOGIA AGRICOLA").manage("Move");
      user.fill("First day at the new site", "2022-12-01");
      if (user.text().contains("Time zone")) {
        user.fill("Time zone", "America/Sao_Paulo");
      }
      user.fill("Latitude", "-22.9").fill("Longitude", "-43.9").fill("Elevation (m)", "300");
      String[] site = {"22.900° S, 43.900° W", "Elevation 300 m", "Site changed 2022-12-01;"};
      user.look("move").press("Move").sees(site).sees("Moved 2022-12-01 00:00").look("moved");
      user.press("Show on the map").sees("Station page").sees(site);
    }
    JsonObject row = overview("A601");
    assertThat(Stream.of("latitude", "longitude", "elevation").map(row::getDouble))
        .containsExactly(-22.9, -43.9, 300.0);
    var map = new JsonObject(node.get("/pages/field?variable=air_temperature"));
    int marker = map.getJsonArray("station").getList().indexOf("A601");
    assertThat(map.getJsonArray("longitude").getDouble(marker)).isEqualTo(-43.9);
    assertThat(node.get("/report.html?station=inmet/A601&month=2022-11"))
        .contains("22.7578° S, 43.6847° W · 35 m above")
        .doesNotContain("site changed");
    assertThat(node.get("/report.html?station=inmet/A601&month=2022-12"))
        .contains("22.9° S, 43.9° W · 300 m above sea level · site changed 2022-12-01");
  }

  private JsonObject overview(String id) {
    return new JsonObject(node.get("/overview.json?wait=0&station=inmet/" + id))
        .getJsonArray("stations")
        .getJsonObject(0);
  }
}
