package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.web.ManagedNode.MANAGER;

import de.siegmar.fastcsv.reader.CsvReader;
import java.time.LocalDate;
import java.util.List;

/** The daily tasks on the Attention page. */
record AttentionTasks(ManagedNode node) {
  void seeWhichAreDown() throws Exception {
    for (String device : List.of("desktop", "phone")) {
      try (User user = open(node.withInmet(), device)) {
        user.in("inmet/A659", "Silent")
            .sees("No report for 10 h", "since 2022-12-31 06:00 UTC−03:00");
        user.in("inmet/A602", "umidity").sees("Suspect");
        user.look("attention");
        user.press("1 Silent").sees("1 station.", "inmet/A659");
      }
    }
  }

  /** vlinder05 has read 16.8 °C since 29 December. */
  void reviewFindings() throws Exception {
    try (User user = open(node.withVlinder(), "desktop")) {
      user.in("vlinder05", "frozen").press("Show");
      user.sees("Watersportbaan", "Sterre", "Ottogracht").seesNo("What needs attention");
      user.press("Attention").in("vlinder05", "frozen").press("Flag");
      user.press("Until further notice").press("Flag").sees("Reason: this is required");
      user.fill("Reason", "logger <b>hangs</b>").look("flag-finding").press("Flag");
      user.sees("Watersportbaan: flagged");
      node.put(
          "",
          "network,station,time,air_temperature[Cel]\nVlinder,vlinder05,2022-12-31T19:33Z,16.8\n"
              .getBytes(UTF_8));
      assertThat(soundTemperatures("vlinder05", "2022-12-31")).isZero();
      assertThat(soundTemperatures("vlinder05", "2022-12-28")).isPositive();
      user.in("vlinder05", "Flagged bad").sees("Suspect", "temperature");
    }
    try (User user = open(node, "phone")) {
      user.in("vlinder28", "frozen").press("Dismiss");
      user.fill("Reason", "known outage").look("dismiss").press("Dismiss");
      user.sees("Gentbrugse Meersen: dismissed");
      assertThat(node.get("/overview.csv?station=vlinder28")).doesNotContain("frozen");
      assertThat(soundTemperatures("vlinder28", "2022-12-29")).isEqualTo(288);
    }
  }

  void flagAPastPeriod() throws Exception {
    try (User user = open(node.withVlinder(), "desktop")) {
      user.in("vlinder27", "frozen").press("Flag");
      user.choose("Values", "Temperature, in a period").fill("From", "2022-12-29T07:00");
      user.fill("To, included", "2022-12-29T06:00").fill("Reason", "logger hung").press("Flag");
      user.sees("To, included: it must not be earlier").fill("To, included", "2022-12-29T12:55");
      user.press("Flag").sees("Ottogracht: flagged");
      assertThat(soundTemperatures("vlinder27", "2022-12-29")).isEqualTo(288 - 6 * 12);
      user.press("Ottogracht").in("History", "logger hung").sees("manager");
    }
  }

  private double soundTemperatures(String station, String day) {
    String path =
        "/stats.csv?station=%s&var=air_temperature&stat=count&every=all&zone=UTC&from=%s&to=%s";
    String csv = node.get(path.formatted(station, day, LocalDate.parse(day).plusDays(1)));
    return CsvReader.builder().ofNamedCsvRecord(csv).stream()
        .mapToDouble(row -> Double.parseDouble(row.getField("count")))
        .sum();
  }

  private static User open(ManagedNode node, String device) throws Exception {
    node.get("/overview.json?wait=100");
    return node.signIn(MANAGER, device).press("Attention");
  }
}
