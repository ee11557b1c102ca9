package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.access.Client;

/** The dates of flags and adjustments are a station's own, and a deletion asks for their zone. */
class LocalDatesIT {
  private static final String FIRST = " --from 2024-07-01 --to 2024-07-02";
  private static final String SECOND = " --from 2024-07-02 --to 2024-07-03";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client cli;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    cli = new Client(node.port(), "", List.of());
  }

  @AfterAll
  static void close() {
    node.close();
  }

  /** Three local days of hourly rows, with 20 mm in the hour before 21:00 on 1 July. */
  private static void put(String station, String zone) {
    String[] key = station.split("/", -1);
    var rows = new StringBuilder("network,station,time,air_temperature[Cel]," + RAIN + "/3600s\n");
    ZonedDateTime start = LocalDate.of(2024, 7, 1).atStartOfDay(ZoneId.of(zone));
    for (int hour = 0; hour <= 72; hour++) {
      rows.append(
          "%s,%s,%s,%d,%d\n"
              .formatted(
                  key[0],
                  key[1],
                  start.plusHours(hour).toInstant(),
                  10 + hour % 7,
                  hour == 21 ? 20 : 0));
    }
    cli.ok("put -", rows.toString());
    cli.ok("station set %s --time-zone %s".formatted(station, zone));
  }

  /** The totals of 1 and 2 July. */
  private static List<String> rain(String station) {
    return cli.ok(
            "indices -i RR --every day --from 2024-07-01 --to 2024-07-03 -f csv -s " + station)
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1)[3])
        .toList();
  }

  private static RecoveryRig.Ran run(String command) {
    return RecoveryRig.run(node, command.split(" "));
  }

  @Test
  void a_flag_covers_the_own_day_of_each_station() {
    put("flag/WEST", "America/Denver");
    put("flag/EAST", "Asia/Tokyo");

    RecoveryRig.Ran flag =
        run("flag -s flag/WEST,flag/EAST -v precipitation --as bad --reason test" + FIRST);

    assertThat(flag.succeeded().err()).isEmpty();
    assertThat(rain("flag/WEST")).containsExactly("NaN", "0.0");
    assertThat(rain("flag/EAST")).containsExactly("NaN", "0.0");
  }

  @Test
  void the_zone_utc_gives_utc_days() {
    put("utc/A", "America/Denver");

    RecoveryRig.Ran adjust =
        run("adjust -s utc/A -v precipitation --gain 2 --reason test --zone UTC" + SECOND);

    assertThat(adjust.succeeded().err()).isEmpty();
    assertThat(rain("utc/A")).containsExactly("40.0", "0.0");
  }

  @Test
  void clock_times_and_ends_are_local_and_offsets_hold() {
    put("clock/A", "America/Denver");
    String flag = "flag -s clock/A -v temp --as bad --reason test --from ";

    cli.ok(flag + "2024-07-01T20:00");
    cli.ok("flag -s clock/A --end --to 2024-07-01T22:00");
    cli.ok(flag + "2024-07-03T01:00Z --to 2024-07-03T02:00Z");

    assertThat(cli.ok("flag --list -s clock/A -f csv"))
        .contains(
            "2024-07-02T02:00:00Z,2024-07-02T04:00:00Z",
            "2024-07-03T01:00:00Z,2024-07-03T02:00:00Z");
  }

  @Test
  void a_local_start_may_seem_later_than_an_end_in_utc() {
    put("mixed/A", "Asia/Tokyo");

    assertThat(
            cli.ok(
                "flag -s mixed/A -v temp --as bad --reason test --from 2024-07-01T12:00 --to 2024-07-01T05:00Z"))
        .contains("covers 2 stored values");
  }

  @Test
  void a_date_covers_its_row_of_a_table_of_utc_midnights() {
    cli.ok(
        "put -",
        "network,station,time,%s\n".formatted(RAIN)
            + "bare,A,2024-06-30T00:00Z,5\nbare,A,2024-07-01T00:00Z,1\nbare,A,2024-07-02T00:00Z,2\n");
    cli.ok("station set bare/A --time-zone America/Denver");

    assertThat(
            run("adjust -s bare/A -v precipitation --gain 3 --reason test" + FIRST)
                .succeeded()
                .err())
        .isEmpty();
    assertThat(cli.ok("get -s bare/A -f csv"))
        .contains("06-30T00:00:00Z,5", "07-01T00:00:00Z,3", "07-02T00:00:00Z,2");
  }

  @Test
  void a_deletion_refuses_a_date_that_is_not_the_utc_day() {
    put("cut/A", "America/Denver");
    put("cut/B", "UTC");

    for (String options :
        List.of(
            "-s cut/A" + SECOND,
            "-s cut/A --purge" + SECOND,
            "-n cut --from 2024-07",
            "--to 2025",
            "-s cut/A,cut/B --to yesterday")) {
      RecoveryRig.Ran refused = run("delete --yes " + options);
      assertThat(refused.code()).as(options).isEqualTo(2);
      assertThat(refused.err()).contains("nothing was deleted", "--zone UTC");
    }
    assertThat(cli.ok("get --count -n cut").strip()).isEqualTo("146");

    for (String options :
        List.of(
            "-s cut/B" + SECOND,
            "-s cut/A --zone UTC" + SECOND,
            "-n cut -s A --from 2024-07-02T00:00Z --to 2024-07-03T00:00Z")) {
      assertThat(cli.ok("delete --dry-run " + options)).as(options).startsWith("24 rows");
    }
    assertThat(cli.ok("delete --dry-run -n cut --from 1800-01-01")).startsWith("146 rows");

    cli.ok("delete --yes -s cut/A --zone station" + SECOND);
    assertThat(rain("cut/A").get(0)).isEqualTo("20.0");
    assertThat(cli.ok("get --count -s cut/A --zone station" + SECOND).strip()).isEqualTo("0");
  }

  /** Puts 48 hours with 6 mm of rain in every third, omitting four hours from {@code gap} on. */
  private static void putGauge(
      String network, String station, String column, int step, int offset, int gap) {
    var rows = new StringBuilder("station,time," + column + "\n");
    for (int minute = offset; minute < 2 * 1_440; minute += step) {
      int hour = (minute + 59) / 60;
      if (hour < gap || hour >= gap + 4) {
        rows.append(
            "%s,%s,%d\n"
                .formatted(
                    station,
                    Instant.parse("2024-07-01T00:00:00Z").plusSeconds(60L * minute),
                    hour % 3 == 1 ? step / 10 : 0));
      }
    }
    cli.ok("put - --network " + network, rows.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "offset, '', 60, 30, false",
    "finer, '', 10, 0, false",
    "gaps, '', 60, 0, true",
    "stated, /3600s, 60, 30, true"
  })
  void a_join_is_refused_only_if_it_would_count_rain_twice(
      String network, String interval, int step, int offset, boolean joins) {
    putGauge(network, "OLD", RAIN + interval, 60, 0, 6);
    putGauge(network, "NEW", RAIN + interval, step, offset, 15);

    RecoveryRig.Ran join = run("station rename %s/OLD NEW".formatted(network));

    assertThat(join.code()).as(join.text()).isEqualTo(joins ? 0 : 4);
    assertThat(join.err().contains("count twice")).isEqualTo(!joins);
    assertThat(cli.ok("stations -f csv -n " + network)).hasLineCount(joins ? 2 : 3);
  }
}
