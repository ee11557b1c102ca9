package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/**
 * Home Assistant's changes give the results of a sender that repeats every value in each report.
 */
class HeldValuesIT {
  private static final List<String> ENTITIES =
      List.of(
          "°C,entity_id=outdoor_temperature",
          "%,entity_id=humidity",
          "m/s,entity_id=wind_speed",
          "mm,entity_id=daily_rain");
  private static final List<String> COLUMNS =
      List.of(
          "air_temperature[Cel]",
          "relative_humidity[%]",
          "wind_speed[m/s]",
          "precipitation_since_local_midnight[mm]");
  private static final Instant START = Instant.parse("2024-05-01T00:00:00Z");
  private static final int DAYS = 45;
  private static final int REPORTS_A_DAY = 288;

  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void fill() throws IOException {
    node = new NodeFixture(folder.resolve("data"));
    client = new NodeClient(node.port());
    var random = new Random(90);
    var changes = new StringBuilder();
    var reports = new StringBuilder("network,station,time," + String.join(",", COLUMNS) + "\n");
    int[] last = {-1, -1, -1, -1};
    for (int report = 0; report < DAYS * REPORTS_A_DAY; report++) {
      int day = report / REPORTS_A_DAY;
      int rain =
          report % REPORTS_A_DAY == 0 ? 0 : last[3] + (day < 3 && random.nextInt(40) == 0 ? 1 : 0);
      int wind = day % 3 == 1 || random.nextInt(9) > 0 ? Math.max(0, last[2]) : random.nextInt(7);
      int[] now = {
        10 + report % 7, report % 11 == 0 ? 60 + random.nextInt(9) : last[1], wind, rain
      };
      Instant time = START.plusSeconds(300L * report);
      for (int i = 0; i < now.length; i++) {
        if (now[i] != last[i]) {
          changes.append(
              "%s,station=YARD value=%d %d\n"
                  .formatted(
                      ENTITIES.get(i), now[i], time.toEpochMilli() * 1_000_000 + i * 200_000));
        }
      }
      reports.append("whole,YARD,%s,%d,%d,%d,%d\n".formatted(time, now[0], now[1], now[2], now[3]));
      last = now;
    }
    for (int i = 0; i < COLUMNS.size(); i++) {
      client.mesohub(
          "sensors",
          "set",
          "--network",
          "home",
          ENTITIES.get(i).replaceFirst(".*=", "") + "=" + COLUMNS.get(i));
    }
    client.mesohub(
        "put",
        Files.writeString(folder.resolve("changes.lp"), changes).toString(),
        "--network",
        "home");
    client.mesohub("put", Files.writeString(folder.resolve("reports.csv"), reports).toString());
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static List<String> result(String command, String network) {
    return client
        .mesohub((command + " -n " + network).split(" "))
        .replace(network + ",", "")
        .lines()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stats -v wind_speed --stat time_weighted_mean,mean,count --every day --from 2024-05-01 --to 2024-06-15",
        "stats -v wind_speed --stat time_weighted_mean --every day --from 2024-05-05 --to 2024-05-06",
        "stats -v wind_speed --stat mean --every day --where temp>14 --from 2024-05-01 --to 2024-05-09",
        "stats -v precipitation --every day --from 2024-05-01 --to 2024-05-09",
        "stats -v precipitation --every day --from 2024-06-12 --to 2024-06-13",
        "stats -v dew_point --derive --stat min,mean --every week --from 2024-05-06 --to 2024-06-10",
        "indices --index RR,TX --every day --from 2024-05-01 --to 2024-05-20",
        "get --qc remove -v temp,rh,wind_speed --from 2024-05-02T00:05Z --to 2024-05-09",
        "get --qc remove -v rh --where wind_speed>3 --from 2024-05-05 --to 2024-05-09 --limit 40",
        "stats -v wind_speed --stat mean --every hour-of-day --from 2024-05-01 --to 2024-05-09",
        "get -v dew_point --derive --from 2024-05-01 --to 2024-06-15",
        "get -v dew_point --derive --from 2024-05-03T00:05Z --to 2024-06-15 --limit 3",
        "get -v wind_speed --derive --where dew_point>8 --from 2024-05-05 --to 2024-05-06",
        "latest -v temp,rh,wind_speed,precipitation_since_local_midnight --from 2024-05-01",
        "latest -v wind_speed --where temp<11 --from 2024-05-01"
      })
  void changes_equal_whole_reports(String command) {
    assertThat(result(command, "home")).hasSizeGreaterThan(1).isEqualTo(result(command, "whole"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-f csv", "-f csv --units english", "-f json -v temp,rh"})
  void a_download_with_held_values_is_not_stored_as_if_they_were_sent(String options) {
    var cli = new Client(node.port(), "");
    String get = "get -n home --from 2024-05-02T06:00Z --to 2024-05-04 ";
    assertThat(cli.refused("put -", cli.ok(get + options))).contains("held values", "--raw");
    assertThat(cli.ok("put -", cli.ok(get + "--raw -f csv"))).startsWith("0 stored");
  }

  @Test
  void a_download_is_refused_although_its_held_value_was_sent_days_before() {
    var cli = new Client(node.port(), "");
    for (int i = 0; i < 2; i++) {
      cli.ok(
          "sensors set --network old %s=%s"
              .formatted(ENTITIES.get(i).replaceFirst(".*=", ""), COLUMNS.get(i)));
    }
    long nanos = START.toEpochMilli() * 1_000_000;
    cli.ok(
        "put - --network old",
        "%s,station=YARD value=60 %d\n%s,station=YARD value=9 %d\n"
            .formatted(ENTITIES.get(1), nanos, ENTITIES.get(0), nanos + 5 * 86_400_000_000_000L));

    String download = cli.ok("get -n old --from 2024-05-05 -f csv");
    assertThat(download).contains(",9,60");
    assertThat(cli.refused("put -", download)).contains("held values");
  }

  @Test
  void raw_rows_keep_their_stored_times() {
    assertThat(result("get --raw --from 2024-05-01 --to 2024-05-01T00:01Z", "home"))
        .hasSize(5)
        .last()
        .asString()
        .contains("00:00:00.000600Z");
    assertThat(client.mesohub("sensors", "list", "home/YARD")).contains("sent when it changes");
  }
}
