package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.Organisations;

/** A sender reports only changes. It is 2 °C all day, except for 45 minutes from noon. */
class HeldInterfacesIT {
  private static final long MIDNIGHT = Instant.parse("2024-07-01T00:00:00Z").getEpochSecond();
  private static final String DAY = " --from 2024-07-01T00:00Z --to 2024-07-02T00:00Z";
  private static final String AT_TEN = "time,air_temperature&time=2024-07-01T10:00Z";
  private static final String DAILY_MEAN = "time,air_temperature&orderByMean(\"time/1day\")";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() throws IOException {
    node = new NodeFixture(folder.resolve("data"));
    client = new NodeClient(node.port());
    day("home");
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String line(String entity, Object value, long minutes) {
    String unit =
        Map.of("outdoor_temperature", "°C", "outdoor_humidity", "%").getOrDefault(entity, "m");
    return "%s,entity_id=%s,station=HOUSE value=%s %d000000000\n"
        .formatted(unit, entity, value, MIDNIGHT + 60 * minutes);
  }

  private static void put(String network, String lines) throws IOException {
    client.mesohub(
        "put",
        Files.writeString(Files.createTempFile(folder, "", ".lp"), lines).toString(),
        "--network",
        network);
  }

  private static void answer(String network) {
    client.mesohub(
        "sensors",
        "set",
        "--network",
        network,
        "outdoor_temperature=air_temperature[Cel]",
        "outdoor_humidity=relative_humidity[%]");
  }

  private static void day(String network) throws IOException {
    answer(network);
    var lines = new StringBuilder();
    for (int hour = 0; hour < 24; hour++) {
      lines.append(line("outdoor_humidity", 60 + hour % 2, 60L * hour));
    }
    Map.of(0, 2, 720, 8, 735, 14, 750, 20, 765, 2)
        .forEach((minute, value) -> lines.append(line("outdoor_temperature", value, minute)));
    put(network, lines.toString());
  }

  /** The last cell of each row of a command's result. */
  private static List<String> values(String command) {
    return client
        .mesohub(command.split(" "))
        .lines()
        .skip(1)
        .map(row -> row.replaceFirst(".*,", ""))
        .toList();
  }

  private static List<Double> statistic(String name, String options) {
    List<String> lines =
        client.get("/stats.csv?zone=UTC&stat=" + name + "&" + options).lines().toList();
    int column = List.of(lines.get(0).split(",", -1)).indexOf(name);
    assertThat(column).as(lines.get(0)).isNotNegative();
    return lines.stream().skip(1).map(row -> Double.valueOf(row.split(",", -1)[column])).toList();
  }

  private static List<Double> means(String network, String query) {
    return client.table(network, query).stream()
        .map(row -> Double.valueOf(row.replaceFirst(".*,", "")))
        .toList();
  }

  @Test
  void the_mean_weighs_each_value_by_the_time_that_it_held() {
    String options = "network=home&var=temp&every=day";
    assertThat(statistic("mean", options)).containsExactly(2.375);
    assertThat(statistic("mean", options + "&qc=keep")).containsExactly(2.375);
    assertThat(statistic("time_weighted_mean", options)).containsExactly(2.375);
    assertThat(client.table("home", DAILY_MEAN)).containsExactly("2024-07-01T00:00:00Z,2.375");
    assertThat(means("home", DAILY_MEAN + "&.units=english")).containsExactly(36.275);
    assertThat(means("home", DAILY_MEAN + "&.qc=keep")).containsExactly(9.2);
    assertThat(client.get("/erddap/tabledap/network_home.csv?&orderByMean(\"time/1day\")"))
        .contains(",2.375,")
        .doesNotContain("held");
  }

  @Test
  void a_value_counts_up_to_the_bounds_of_a_period_whatever_the_range() throws IOException {
    answer("ends");
    var lines = new StringBuilder();
    // 10:00, 10:05, 11:15 after an outage of ten minutes, 23:50, and 00:30 of the next day
    Map.of(600, 2, 605, 14, 675, 3, 1_430, 9, 1_470, 6)
        .forEach((minute, value) -> lines.append(line("outdoor_temperature", value, minute)));
    put("ends", lines.toString());
    String stats = "network=ends&var=temp&every=";
    String hourly = "time,air_temperature&orderByMean(\"time/1hour\")";
    double[] hours = {13, (5 * 14 + 45 * 3) / 50.0, 9, 7.5};
    assertMeans(statistic("mean", stats + "hour"), hours);
    assertMeans(means("ends", hourly), hours);
    assertMeans(statistic("mean", stats + "hour-of-day"), hours[3], hours[0], hours[1], hours[2]);

    Map.of(
            "10:00Z 11:00Z",
            hours[0],
            "11:00Z 12:00Z",
            hours[1],
            "10:00Z 10:10Z",
            8.0,
            "11:03Z 11:18Z",
            7.4)
        .forEach((range, mean) -> {
          String from = "2024-07-01T" + range.substring(0, 6);
          String to = "2024-07-01T" + range.substring(7);
          assertMeans(statistic("mean", stats + "hour&from=" + from + "&to=" + to), mean);
          assertMeans(means("ends", hourly + "&time>=" + from + "&time<" + to), mean);
        });

    double[] days = {(5 * 2 + 60 * 14 + 60 * 3 + 10 * 9) / 135.0, (30 * 9 + 60 * 6) / 90.0};
    assertMeans(means("ends", DAILY_MEAN), days);
    assertMeans(means("ends", DAILY_MEAN + "&time>=2024-07-02"), days[1]);
    for (String variable : List.of("temp", "air_temperature.mean")) {
      String daily = "network=ends&every=day&min-coverage=0&var=" + variable;
      assertMeans(statistic("mean", daily), days);
      assertMeans(statistic("mean", daily + "&from=2024-07-02&to=2024-07-03"), days[1]);
    }
  }

  private static void assertMeans(List<Double> actual, double... expected) {
    assertThat(actual.stream().mapToDouble(Double::doubleValue).toArray())
        .containsExactly(expected, within(1e-6));
  }

  @Test
  void the_last_value_counts_until_the_present() throws IOException {
    answer("present");
    long now = (Instant.now().getEpochSecond() - MIDNIGHT) / 60;
    put(
        "present",
        line("outdoor_temperature", 0, now - 20) + line("outdoor_temperature", 10, now - 10));
    // The mean is 5 °C at first, and would be 8.6 °C after an hour.
    assertThat(statistic("mean", "network=present&var=temp&every=all").get(0)).isBetween(5.0, 6.5);
    assertThat(means("present", "station,air_temperature&orderByMean(\"station\")").get(0))
        .isBetween(5.0, 6.5);
  }

  @Test
  void a_table_has_the_means_of_statistics() {
    assertThat(means("home", "time,air_temperature&orderByMean(\"time/6hours\")"))
        .containsExactly(2.0, 2.0, 3.5, 2.0)
        .isEqualTo(statistic("mean", "network=home&var=temp&every=6h"));
    assertThat(
            Double.valueOf(
                client
                    .table(
                        "home",
                        "time,dew_point_temperature&orderByMean(\"time/1day\")&.derive=true")
                    .get(0)
                    .split(",", -1)[1]))
        .isCloseTo(
            statistic("time_weighted_mean", "network=home&var=dew_point&derive=true&every=day")
                .get(0),
            within(1e-6));
    assertThat(statistic("mean", "network=home&var=dew_point&derive=true&every=day"))
        .isEqualTo(
            statistic("time_weighted_mean", "network=home&var=dew_point&derive=true&every=day"));
  }

  @Test
  void a_value_holds_no_longer_because_a_condition_drops_the_next() {
    // 23.25 hours of 2 °C and 15 minutes of 8 °C
    double mean = (23.25 * 2 + 0.25 * 8) / 23.5;
    assertThat(statistic("mean", "network=home&var=temp&every=day&where=temp<10").get(0))
        .isCloseTo(mean, within(1e-6));
    assertThat(means("home", DAILY_MEAN + "&air_temperature<10").get(0))
        .isCloseTo(mean, within(1e-6));
  }

  @Test
  void a_group_of_stations_counts_each_by_its_reports() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("plain.csv"),
            "station,time,air_temperature[Cel]\nPOND,2024-07-01T01:00Z,9\nPOND,2024-07-01T02:00Z,10\nPOND,2024-07-01T09:00Z,14\n");
    client.mesohub("put", file.toString(), "--network", "plain");
    // 27 reports with the mean 2.375, and three with the mean 11
    assertThat(
            client
                .get(
                    "/erddap/tabledap/observations.csv0?"
                        + DAILY_MEAN
                        + "&network=~\"home%7Cplain\"")
                .lines())
        .containsExactly("2024-07-01T00:00:00Z,3.2375");
  }

  @Test
  void groups_of_values_weigh_their_own_times() {
    // The humidity is 60 % in the 12 even hours, one of which has the mean 11 °C.
    assertThat(
            client.table(
                "home", "relative_humidity,air_temperature&orderByMean(\"relative_humidity\")"))
        .containsExactly("60.0,2.75", "61.0,2.0");
  }

  @Test
  void rows_have_the_values_that_hold_unless_they_are_asked_for_as_stored() {
    String get = "get -n home -v temp --from 2024-07-01T10:00Z --to 2024-07-01T11:00Z";
    assertThat(values(get + " --qc remove")).containsExactly("2");
    for (String stored : List.of(" --qc keep", " --raw")) {
      assertThat(values(get + stored)).containsExactly("2024-07-01T10:00:00Z");
    }
    assertThat(
            client
                .mesohub(("get -n home --qc remove --where temp<5 --count" + DAY).split(" "))
                .strip())
        .endsWith("24");
    assertThat(client.table("home", AT_TEN)).containsExactly("2024-07-01T10:00:00Z,2.0");
    assertThat(client.table("home", AT_TEN + "&.raw=true"))
        .containsExactly("2024-07-01T10:00:00Z,NaN");
    assertThat(client.table("home", "station,time,air_temperature&orderByMax(\"station,time\")"))
        .containsExactly("HOUSE,2024-07-01T23:00:00Z,2.0");
    String edr =
        "/edr/collections/insitu-observations/locations/home:HOUSE?f=GeoJSON&datetime=2024-07-01T10:00:00Z";
    assertThat(client.get(edr)).contains("\"air_temperature\":2");
    assertThat(client.get(edr + "&raw=true"))
        .contains("\"relative_humidity\":60")
        .doesNotContain("\"air_temperature\":2");
  }

  @Test
  void a_failed_value_neither_holds_nor_lets_the_one_before_it_hold() throws IOException {
    day("flagged");
    client.mesohub(
        "flag -s flagged/HOUSE -v temp --from 2024-07-01T12:45Z --to 2024-07-01T12:46Z --as bad --reason test"
            .split(" "));
    // 12 hours of 2 °C, and 15 minutes each of 8, 14 and 20 °C
    double mean = (12 * 2 + 0.25 * 42) / 12.75;
    assertThat(statistic("mean", "network=flagged&var=temp&every=day").get(0))
        .isCloseTo(mean, within(1e-6));
    assertThat(means("flagged", DAILY_MEAN).get(0)).isCloseTo(mean, within(1e-6));
    String rows = "time,air_temperature&time>=2024-07-01T12:45Z&time<=2024-07-01T13:00Z";
    assertThat(client.table("flagged", rows))
        .containsExactly("2024-07-01T12:45:00Z,NaN", "2024-07-01T13:00:00Z,NaN");
    assertThat(client.table("flagged", rows + "&.qc=mark"))
        .containsExactly(
            "2024-07-01T12:45:00Z,2.0,air_temperature:bad", "2024-07-01T13:00:00Z,NaN,");
    assertThat(client.table("flagged", "air_temperature&time=2024-07-01T20:00Z&.qc=mark"))
        .containsExactly("NaN,");
  }

  /** The temperature is sent once, and the humidity in every hour of three days. */
  private static String deadSensor() {
    var lines = new StringBuilder(line("outdoor_temperature", 31, 0));
    for (int hour = 0; hour < 72; hour++) {
      lines.append(line("outdoor_humidity", 60 + hour % 2, 60L * hour));
    }
    return lines.toString();
  }

  @Test
  void the_flags_of_every_cluster_apply_to_held_values(@TempDir Path own) throws Exception {
    try (var all = new Organisations(own)) {
      var owner = new NodeClient(all.start("owner").port());
      var peer = new NodeClient(all.start("peer").port());
      all.run("owner", "sensors set --network dead outdoor_temperature=air_temperature[Cel]");
      Path lines = Files.writeString(own.resolve("dead.lp"), deadSensor());
      owner.mesohub("put", lines.toString(), "--network", "dead");
      String flag = "flag -s dead/HOUSE -v temp --zone UTC --reason test --as bad --from ";
      var flagged = all.attempt("owner", (flag + "2024-07-02 --to 2024-07-03").split(" "));
      assertThat(flagged.code()).isZero();
      assertThat(flagged.out() + flagged.err()).doesNotContain("no values");

      all.add("peer", "owner");
      all.awaitCurrent("peer", "owner");
      String count = "/stats.csv?station=dead/HOUSE&var=temp&every=all&stat=count";
      String noon = "air_temperature&time=2024-07-02T12:00Z";
      NodeFixture.eventually(
          "the held values",
          () ->
              assertThat(peer.table("dead", AT_TEN)).containsExactly("2024-07-01T10:00:00Z,31.0"));
      assertThat(peer.table("dead", noon)).containsExactly("NaN");
      assertThat(peer.get(count)).contains(",48");

      all.run("peer", flag + "2024-07-03T06:00");
      assertThat(peer.table("dead", noon.replace("07-02", "07-03"))).containsExactly("NaN");
      assertThat(peer.get(count)).contains(",30");
      assertThat(all.run("peer", "latest -s dead/HOUSE -v temp")).contains("2024-07-03T05:00");
    }
  }

  @Test
  void a_report_in_a_period_that_is_flagged_as_bad_has_no_held_value() throws IOException {
    answer("dead");
    put("dead", deadSensor());
    String noon = "air_temperature,relative_humidity&time=2024-07-02T12:00Z";
    assertThat(client.table("dead", noon)).containsExactly("31.0,60.0");

    String flag = "flag -s dead/HOUSE -v temp --zone UTC --reason test --as ";
    client.mesohub((flag + "bad --from 2024-07-02 --to 2024-07-03").split(" "));
    assertThat(client.table("dead", noon)).containsExactly("NaN,60.0");
    assertThat(client.table("dead", noon + "&.units=english")).containsExactly("NaN,60.0");
    assertThat(client.table("dead", noon.replace("07-02", "07-03"))).containsExactly("31.0,60.0");
    for (String quality : List.of("remove", "keep")) {
      assertThat(statistic("count", "network=dead&var=temp&every=all&qc=" + quality))
          .containsExactly(48.0);
    }
    assertThat(statistic("mean", "network=dead&var=temp&every=day")).containsExactly(31.0, 31.0);

    client.mesohub((flag + "bad --from 2024-07-03T06:00").split(" "));
    String latest = "station,time,air_temperature&orderByMax(\"station,time\")";
    assertThat(client.table("dead", latest)).containsExactly("HOUSE,2024-07-03T05:00:00Z,31.0");
    assertThat(values("latest -s dead/HOUSE -v temp")).containsExactly("31");

    client.mesohub((flag + "good --from 2024-07-02T12:00 --to 2024-07-02T13:00").split(" "));
    assertThat(client.table("dead", noon)).containsExactly("31.0,60.0");
  }

  @Test
  void latest_is_the_last_report_before_a_failed_value() throws IOException {
    day("last");

    client.mesohub(
        "flag -s last/HOUSE -v temp --from 2024-07-01T12:45Z --to 2024-07-01T12:46Z --as bad --reason test"
            .split(" "));
    String latest = "station,time,air_temperature&orderByMax(\"station,time\")";
    assertThat(values("latest -s last/HOUSE -v temp")).containsExactly("20");
    assertThat(values("latest -s last/HOUSE -v temp --where rh>0")).containsExactly("20");
    assertThat(values("latest -s last/HOUSE -v temp --where rh>60")).containsExactly("2");
    assertThat(client.table("last", latest)).containsExactly("HOUSE,2024-07-01T12:30:00Z,20.0");
    assertThat(client.table("last", latest + "&time>=2024-07-01T13:00Z"))
        .containsExactly("HOUSE,2024-07-01T23:00:00Z,NaN");
    assertThat(client.table("last", latest.replace("&", ",relative_humidity&")))
        .containsExactly("HOUSE,2024-07-01T23:00:00Z,NaN,61.0");

    put(
        "last",
        line("outdoor_temperature", 5, 1_440)
            + line("outdoor_humidity", 70, 1_500)
            + line("outdoor_temperature", 85, 30 * 1_440));
    assertThat(client.table("last", latest)).containsExactly("HOUSE,2024-07-02T01:00:00Z,5.0");
  }

  @Test
  void a_failed_value_ends_the_one_before_it_in_the_daily_summary_too() throws IOException {
    day("brief");
    put("brief", line("outdoor_temperature", 85, 725));
    // Until 12:05 it is 8 °C, and the next ten minutes are unknown.
    double mean = (1_395 * 2 + 5 * 8 + 15 * 14 + 15 * 20) / 1_430.0;
    for (String variable : List.of("temp", "air_temperature.mean")) {
      assertThat(statistic("mean", "network=brief&every=day&var=" + variable).get(0))
          .as(variable)
          .isCloseTo(mean, within(1e-6));
    }
  }

  @Test
  void an_adjusted_value_keeps_its_mark_while_it_holds() throws IOException {
    day("adjusted");
    client.mesohub(
        "adjust -s adjusted/HOUSE -v temp --from 2024-07-01T00:00Z --to 2024-07-01T01:00Z --offset 1Cel --reason test"
            .split(" "));
    assertThat(client.table("adjusted", "air_temperature,adjusted&time=2024-07-01T10:00Z"))
        .containsExactly("3.0,air_temperature");
  }

  @Test
  void a_value_holds_however_old_it_is_beside_a_column_that_begins_later() throws Exception {
    answer("old");
    put(
        "old",
        line("outdoor_temperature", 7, -400 * 1_440)
            + line("pond", 1.5, -300 * 1_440)
            + line("wind", 1, 600)
            + line("outdoor_humidity", 50, 5 * 1_440));
    assertThat(client.table("old", "air_temperature,relative_humidity,pond&time=2024-07-01T10:00Z"))
        .containsExactly("7.0,NaN,1.5");
    assertThat(values("get -n old --qc remove -v pond" + DAY)).containsExactly("1.5");

    URI uri =
        URI.create(
            "http://127.0.0.1:" + node.port() + "/erddap/tabledap/network_old.csv0?" + AT_TEN);
    var http = HttpClient.newHttpClient();
    String tag =
        http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
            .headers()
            .firstValue("etag")
            .orElseThrow();
    HttpRequest again = HttpRequest.newBuilder(uri).header("if-none-match", tag).build();
    assertThat(http.send(again, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(304);
    put("old", line("outdoor_temperature", 9, -100 * 1_440));
    assertThat(http.send(again, HttpResponse.BodyHandlers.ofString()).body()).contains(",9.0");
  }

  @Test
  void values_hold_in_the_column_to_which_a_correction_moves_them() throws IOException {
    put("moved", deadSensor());
    client.mesohub(
        "sensors", "set", "moved/HOUSE", "outdoor_temperature=air_temperature[Cel]", "--apply");
    assertThat(client.table("moved", AT_TEN)).containsExactly("2024-07-01T10:00:00Z,31.0");
    assertThat(values("latest -s moved/HOUSE -v temp")).containsExactly("31");

    client.mesohub(
        "sensors", "set", "moved/HOUSE", "air_temperature=dew_point_temperature[Cel]", "--apply");
    assertThat(values("latest -s moved/HOUSE -v dew_point")).containsExactly("31");
  }

  @Test
  void a_correction_for_the_network_moves_an_entity_also_after_its_meaning_was_set()
      throws IOException {
    String meaning = "outdoor_temperature=air_temperature[Cel]";
    for (String network : List.of("once", "twice")) {
      put(network, deadSensor());
      if (network.equals("twice")) {
        client.mesohub("sensors", "set", "--network", network, meaning);
      }
      client.mesohub("sensors", "set", "--network", network, meaning, "--apply");
      assertThat(client.table(network, AT_TEN)).containsExactly("2024-07-01T10:00:00Z,31.0");
    }
  }

  @Test
  void an_alert_tests_the_values_that_hold() throws IOException {
    answer("cold");
    long now = (Instant.now().getEpochSecond() - MIDNIGHT) / 60;
    var lines = new StringBuilder(line("outdoor_temperature", -3, now - 300));
    for (int step = 0; step < 30; step++) {
      lines.append(line("outdoor_humidity", 60 + step % 2, now - 300 + 10 * step));
    }
    put("cold", lines.toString());
    assertThat(
            client.mesohub(
                "alerts", "--set", "temp < 0 Cel", "--for", "2h", "--network", "cold", "--dry-run"))
        .contains("HOUSE");
  }
}
