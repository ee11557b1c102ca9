package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.storage.segment.Tombstone;

/** Station lists describe the rows of networks that differ from theirs only by case. */
class NetworkCaseIT {
  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder);
    client = new NodeClient(node.port());
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static byte[] rows(String network) {
    return "network,station,time,air_temperature[Cel]\n%s,AB1,2024-06-01T12:00:00Z,18.5\n"
        .formatted(network)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] list(String network, String station, String name, double latitude) {
    return ("# id,name,mesonet,lat,lon,elevation,agl,cit,state,country,active\n"
            + "%s,%s,%s,%s,-111.5,1500,2,Town,UT,US,true\n"
                .formatted(station, name, network, latitude))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> stations(String network) {
    return client.mesohub("stations", "-n", network, "-f", "csv").lines().skip(1).toList();
  }

  private static String inBox(String network, String box) {
    return client.mesohub("get", "-n", network, "--bbox=" + box, "--count").strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ROWSFIRST", "LISTFIRST", "TOGETHER"})
  void a_list_places_the_rows_in_any_order(String network) {
    String lower = network.toLowerCase(Locale.ROOT);
    byte[] list = list(lower, "AB1", "Test", 40.5);
    switch (network) {
      case "ROWSFIRST" -> {
        node.put(rows(network));
        assertThat(node.put(list).getNotesList().toString()).contains("rows of 'ROWSFIRST'");
      }
      case "LISTFIRST" -> {
        node.put(list);
        node.put(rows(network));
      }
      default ->
          List.of(node.putting(rows(network), 0, false), node.putting(list, 0, false))
              .forEach(NodeFixture::await);
    }

    assertThat(inBox(network, "-112,40,-111,41")).isEqualTo("1");
    assertThat(stations(network)).singleElement().asString().contains(network, "Test", "40.5");
    assertThat(stations(lower)).isEqualTo(stations(network));
    assertThat(client.table(network, "station,latitude")).containsExactly("AB1,40.5");
    assertThat(client.get("/erddap/info/index.csv")).doesNotContain("network_" + lower);
  }

  @Test
  void the_latest_list_wins_in_any_spelling() {
    node.put(rows("MOVED"));
    node.put(list("MOVED", "AB1", "Old", 40.5));
    node.put(list("moved", "AB1", "New", 45.5));
    node.put(list("moved", "ZZ9", "Planned", 45.5));

    assertThat(stations("MOVED"))
        .satisfiesExactly(
            station -> assertThat(station).contains("AB1", "New", "45.5"),
            station -> assertThat(station).contains("MOVED", "ZZ9"));
    assertThat(inBox("MOVED", "-112,40,-111,41")).isEqualTo("0");
    assertThat(inBox("MOVED", "-112,45,-111,46")).isEqualTo("1");

    node.put(list("MOVED", "AB1", "Old", 40.5));
    assertThat(inBox("MOVED", "-112,40,-111,41")).isEqualTo("1");
  }

  @Test
  void rows_in_a_new_spelling_stay_apart_with_a_warning() {
    assertThat(node.put(rows("BOTH")).getWarningsList()).isEmpty();
    PutResponse other = node.put(rows("Both"));
    node.put(list("both", "AB1", "Test", 40.5));

    assertThat(other.getWarningsList())
        .singleElement()
        .asString()
        .contains("'Both' differs from 'BOTH' only by case");
    for (String network : List.of("BOTH", "Both")) {
      assertThat(inBox(network, "-112,40,-111,41")).isEqualTo("1");
      assertThat(stations(network)).singleElement().asString().contains(network, "Test");
    }
  }

  @Test
  void concurrent_puts_in_two_spellings_warn() {
    var puts = List.of(node.putting(rows("RACE"), 0, false), node.putting(rows("race"), 0, false));

    assertThat(puts.stream().map(NodeFixture::await).flatMap(p -> p.getWarningsList().stream()))
        .anyMatch(warning -> warning.contains("only by case"));
  }

  private static byte[] stationRow(String network, String station, int hour) {
    return "network,station,time,air_temperature[Cel]\n%s,%s,2024-06-01T%d:00:00Z,18.5\n"
        .formatted(network, station, hour)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void unicode_forms_of_an_id_are_one_station() {
    node.put(stationRow("forms", "Pen\u0303a", 12));
    node.put(stationRow("forms", "Peña", 13));
    node.put(list("forms", "Pen\u0303a", "Rock", 40.5));

    assertThat(stations("forms")).singleElement().asString().contains("Pen\u0303a", "Rock");
    for (String id : List.of("Peña", "Pen\u0303a")) {
      assertThat(client.mesohub("get", "--station", id, "--count").strip()).isEqualTo("2");
      assertThat(
              client.mesohub(
                  "stats",
                  "--station",
                  id,
                  "--var",
                  "air_temperature",
                  "--stat",
                  "max",
                  "--every",
                  "all"))
          .contains("18.5");
      String encoded = URLEncoder.encode(id, StandardCharsets.UTF_8);
      for (String path :
          List.of(
              "/erddap/tabledap/observations.csv?air_temperature&station=%22ID%22",
              "/edr/collections/insitu-observations/locations/forms:ID?datetime=2024-06-01T12:00:00Z",
              "/v2/stations/timeseries?stid=ID&start=202406010000&end=202406020000")) {
        assertThat(node.page(path.replace("ID", encoded))).as(path).contains("18.5");
      }
      assertThat(node.page("/plot.png?to=2024-06-02&station=" + encoded)).contains("IHDR");
    }
    client.mesohub(
        "flag -s Peña -v air_temperature --from 2024-06-01 --to 2024-06-02 --as bad --reason sun"
            .split(" "));
    assertThat(client.mesohub("flag", "--list", "-s", "Peña")).contains("Pen\u0303a");
    client.mesohub("station", "set", "forms/Peña", "--name", "Cliff");
    assertThat(stations("forms")).singleElement().asString().contains("Cliff");
  }

  @Test
  void an_alert_rule_takes_either_form_of_an_id() throws InterruptedException {
    String row = "network,station,time,air_temperature[Cel]\nrules,Logron\u0303o,%s,18.5\n";
    node.put(row.formatted(Instant.now().minusSeconds(600)).getBytes(StandardCharsets.UTF_8));

    for (String id : List.of("rules/Logroño", "Logroño")) {
      client.mesohub(
          "alerts", "warm", "--set", "temperature > 10 Cel", "--station", id, "--no-messages");
      eventually(
          "the alert",
          () ->
              assertThat(client.mesohub("alerts", "warm", "--json"))
                  .contains("\"state\":\"firing\"", "Logron\u0303o")
                  .doesNotContain("no station with rows matches"));
      client.mesohub("alerts", "warm", "--remove");
    }
  }

  private static String count(String... selection) {
    return client.mesohub(("get --count " + String.join(" ", selection)).split(" ")).strip();
  }

  @ParameterizedTest
  @CsvSource({
    "cut1, PEN\u0303A1, cut1/PEÑA1, --yes",
    "cut2, PEÑA2, cut2/PEN\u0303A2, --yes",
    "cut3, PEN\u0303A3, PEÑA3, --yes",
    "cut4, PEN\u0303A4, cut4/PEÑA4, --yes --purge",
    "cut5, PEN\u0303A5, cut5/PEÑA5, --yes --from 2024-06-01 --to 2024-06-02 --zone station"
  })
  void a_deletion_takes_the_rows_that_get_returns(
      String network, String stored, String typed, String options) {
    List.of(10, 11, 12).forEach(hour -> node.put(stationRow(network, stored, hour)));
    node.put(stationRow(network, "PENA", 12));
    client.mesohub("station", "set", typed, "--time-zone", "Europe/Madrid");
    assertThat(count("-s", typed)).isEqualTo("3");

    client.mesohub("delete -s %s %s".formatted(typed, options).split(" "));

    assertThat(count("-n", network)).isEqualTo("1");
  }

  @Test
  void a_station_is_renamed_and_deleted_by_either_form_of_its_ids() {
    node.put(stationRow("named", "Co\u0301rdoba", 12));
    client.mesohub("station", "rename", "named/Córdoba", "Ma\u0301laga");
    node.put(stationRow("named", "Málaga", 13));
    assertThat(stations("named")).singleElement().asString().contains("Ma\u0301laga");
    assertThat(count("-s named/Córdoba")).isEqualTo("2");

    client.mesohub("delete", "-s", "named/Málaga", "--yes");

    assertThat(count("-n named")).isEqualTo("0");
  }

  @Test
  void a_merge_into_another_form_of_an_id_makes_no_second_station() {
    node.put(stationRow("twins", "Jaén", 12));
    node.put(stationRow("twins", "other", 13));

    client.mesohub("station", "rename", "twins/other", "Jae\u0301n");

    assertThat(stations("twins")).singleElement().asString().contains("Jaén");
    assertThat(count("-s twins/Jae\u0301n")).isEqualTo("2");
  }

  @Test
  void a_stored_tombstone_hides_only_the_form_that_it_names() {
    var stored =
        new Tombstone(2, TimeRange.ALL, Set.of(), List.of(new StationSelector("hill", "PEÑA")));

    assertThat(stored.covers(new StationKey("hill", "PEÑA"))).isTrue();
    assertThat(stored.covers(new StationKey("hill", "PEN\u0303A"))).isFalse();
  }

  @Test
  void a_station_that_is_known_in_decomposed_form_keeps_it() {
    client.mesohub("station", "set", "older/Leo\u0301n", "--name", "Lion");
    node.put(stationRow("older", "Leo\u0301n", 12));
    node.put(stationRow("older", "León", 13));

    assertThat(stations("older")).singleElement().asString().contains("Leo\u0301n", "Lion");
    assertThat(client.mesohub("get", "--station", "León", "--count").strip()).isEqualTo("2");
  }

  @Test
  void a_new_station_that_differs_only_by_case_gets_a_warning() {
    assertThat(node.put(stationRow("ponds", "POND", 12)).getWarningsList()).isEmpty();
    assertThat(node.put(stationRow("lakes", "pond", 12)).getWarningsList()).isEmpty();

    assertThat(node.put(stationRow("ponds", "pond", 13)).getWarningsList().toString())
        .contains("'ponds/pond' differs from 'ponds/POND' only by case");
    assertThat(node.put(list("lakes", "Pond", "Test", 40.5)).getWarningsList().toString())
        .contains("'lakes/Pond' differs from 'lakes/pond'");
  }
}
