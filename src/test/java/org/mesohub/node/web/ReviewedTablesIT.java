package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

/**
 * ERDDAP, EDR and alerts give the reviewed record, and no sum or group that is plausible but wrong.
 */
class ReviewedTablesIT {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount";
  private static final String SUM = "station," + RAIN + "&orderBySum(\"station\")";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    client = new NodeClient(node.port());
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static void put(String network, String name, String text, String... options)
      throws IOException {
    Path file = Files.writeString(folder.resolve(network + name), text);
    client.mesohub(
        Stream.concat(Stream.of("put", file.toString(), "--network", network), Stream.of(options))
            .toArray(String[]::new));
  }

  private static String refusal(String network, String query) {
    String body = client.get("/erddap/tabledap/" + network + "?" + query);
    assertThat(body).contains("code=400");
    return body;
  }

  @Test
  void failed_values_are_left_out_unless_they_are_asked_for() throws IOException {
    put(
        "hill",
        ".csv",
        """
        station,time,air_temperature[Cel],air_temperature_qc
        QC,2024-07-01T00:00Z,10,ok
        QC,2024-07-01T01:00Z,75,ok
        QC,2024-07-01T02:00Z,34,bad
        QC,2024-07-01T03:00Z,40,ok
        QC,2024-07-01T04:00Z,10,ok
        """);
    client.mesohub(
        "flag -s hill/QC -v temp --from 2024-07-01T03:00Z --to 2024-07-01T04:00Z --as bad --reason test"
            .split(" "));
    assertThat(client.table("hill", "air_temperature"))
        .containsExactly("10.0", "NaN", "NaN", "NaN", "10.0");
    for (String stored : List.of("&.qc=keep", "&.raw=true")) {
      assertThat(client.table("hill", "air_temperature" + stored))
          .containsExactly("10.0", "75.0", "34.0", "40.0", "10.0");
    }
    assertThat(client.table("hill", "station,air_temperature&orderByMean(\"station\")"))
        .containsExactly("QC,10.0");
    assertThat(client.table("hill", "air_temperature&orderByMax(\"air_temperature\")"))
        .containsExactly("10.0");
    assertThat(client.table("hill", "air_temperature&orderByMax(\"air_temperature\")&.qc=keep"))
        .containsExactly("75.0");
    String edr =
        "/edr/collections/insitu-observations/locations/hill:QC?parameter-name=air_temperature";
    assertThat(client.get(edr)).containsPattern("\"values\":\\[10(\\.0)?,(null,)*10(\\.0)?]");
    assertThat(client.get(edr + "&qc=mark")).contains(":range", ":source", ":bad");
    for (String stored : List.of("&qc=keep", "&raw=true")) {
      assertThat(client.get(edr + stored).replace(".0", "")).contains("[10,75,34,40,10]");
    }
  }

  @Test
  void a_sum_of_special_reports_is_refused() throws IOException {
    put(
        "air",
        ".txt",
        """
        METAR KAAA 010953Z 16008KT 10SM OVC020 21/18 A3002 RMK AO2
        SPECI KAAA 011020Z 16008KT 3SM RA OVC020 21/18 A3002 RMK AO2 P0010
        SPECI KAAA 011040Z 16008KT 3SM RA OVC020 21/18 A3002 RMK AO2 P0025
        METAR KAAA 011053Z 16008KT 3SM RA OVC020 21/18 A3002 RMK AO2 P0030
        METAR KBBB 010953Z 16008KT 3SM RA OVC020 21/18 A3002 RMK AO2 P0010
        SPECI KBBB 011010Z 16008KT 10SM OVC020 21/18 A3002 RMK AO2
        METAR KBBB 011053Z 16008KT 3SM RA OVC020 21/18 A3002 RMK AO2 P0030
        """,
        "--date",
        "2024-07-01");
    assertThat(refusal("network_air.csv", SUM))
        .contains("air/KAAA", "count rain twice", "/stats.csv");
    assertThat(client.get("/stats.csv?var=precipitation&station=air/KAAA&units=metric"))
        .contains("7.62");
    assertThat(client.table("air", SUM + "&station=\"KBBB\"")).containsExactly("KBBB,10.16");
    assertThat(client.table("air", SUM + "&station=\"KAAA\"&time>2024-07-01T10:45Z"))
        .containsExactly("KAAA,7.62");
  }

  @Test
  void amounts_of_several_intervals_add_up_unless_they_overlap() throws IOException {
    put(
        "mixed",
        ".csv",
        """
        station,time,%1$s[mm]/3600s,%1$s[mm]/21600s
        APART,2024-07-01T06:00Z,,5
        APART,2024-07-01T07:00Z,1,
        APART,2024-07-01T08:00Z,2,
        WITHIN,2024-07-01T03:00Z,1,
        WITHIN,2024-07-01T06:00Z,,5
        """
            .formatted(RAIN));
    assertThat(client.table("mixed", SUM + "&station=\"APART\"")).containsExactly("APART,8.0");
    assertThat(refusal("network_mixed.csv", SUM)).contains("mixed/WITHIN");
  }

  @Test
  void a_sum_of_running_totals_is_refused() throws IOException {
    put(
        "console",
        ".csv",
        """
        station,time,precipitation_since_local_midnight[mm]
        YARD,2024-07-01T10:00Z,1
        YARD,2024-07-01T11:00Z,3
        YARD,2024-07-02T11:00Z,2
        """);
    String counter = "precipitation_since_local_midnight";
    assertThat(refusal("network_console.csv", counter + "&orderBySum(\"\")"))
        .contains("running totals");
    assertThat(
            client.table(
                "console",
                "time,%1$s&orderByMax(\"time/1day,%1$s\")&orderBySum(\"time/1month\")"
                    .formatted(counter)))
        .containsExactly("2024-07-01T00:00:00Z,5.0");
  }

  @Test
  void namesakes_of_two_networks_are_never_one_station() throws IOException {
    put("north", ".csv", "station,time,air_temperature[Cel]\nTWIN,2023-07-01T10:00Z,10\n");
    put("south", ".csv", "station,time,air_temperature[Cel]\nTWIN,2023-07-01T11:00Z,30\n");
    String twins = "&station=\"TWIN\"";
    for (String function :
        List.of(
            "&orderByMean(\"station\")",
            "&orderByMax(\"station,time\")",
            "&orderByMax(\"station,air_temperature\")",
            "&orderByLimit(\"station,1\")")) {
      assertThat(refusal("observations.csv", "station,time,air_temperature" + twins + function))
          .contains("north and south", "add network");
      assertThat(
              client
                  .get(
                      "/erddap/tabledap/observations.csv0?network,station,time,air_temperature"
                          + twins
                          + function)
                  .lines())
          .containsExactly(
              "north,TWIN,2023-07-01T10:00:00Z,10.0", "south,TWIN,2023-07-01T11:00:00Z,30.0");
    }
    assertThat(refusal("observations.ncCF", "station,time,air_temperature" + twins))
        .contains("add network");
    assertThat(
            client
                .get(
                    "/erddap/tabledap/observations.csv0?station,air_temperature&network=\"north\"&orderByMean(\"station\")")
                .lines())
        .containsExactly("TWIN,10.0");
  }

  @Test
  void a_bare_threshold_of_an_alert_is_in_the_unit_of_the_dictionary() throws IOException {
    Instant time = Instant.now().truncatedTo(ChronoUnit.HOURS).minusSeconds(3_600);
    put(
        "us",
        ".csv",
        "station,time,air_temperature[degF]\nCOOL,%1$s,40\nWARM,%1$s,60\n".formatted(time));
    assertThat(client.mesohub("alerts", "--set", "temp < 10", "--network", "us", "--dry-run"))
        .contains("COOL")
        .doesNotContain("WARM");
  }
}
