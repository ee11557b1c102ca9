package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipFile;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.access.Client;
import org.mesohub.weather.statistics.TrueRain;

/** Every interface has the same amounts and doubts. */
class GaugesIT {
  private static final String TOTAL = "station,time,precipitation_gauge_total[mm]\n";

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

  /** Hourly readings from 1 June 2024, as {@code VALUE*HOURS}; a dash stands for no reading. */
  private static void put(String station, String runs) {
    var text = new StringBuilder(TOTAL);
    Instant time = Instant.parse("2024-06-01T00:00:00Z");
    for (String run : runs.split(" ", -1)) {
      String[] parts = run.split("\\*", -1);
      for (int i = 0; i < Integer.parseInt(parts[1]); i++, time = time.plusSeconds(3_600)) {
        text.append(parts[0].equals("-") ? "" : station + "," + time + "," + parts[0] + "\n");
      }
    }
    cli.ok("put - --network=n", text.toString());
  }

  /** The sum and the doubt of a range. */
  private static String total(String station, String from, String to) {
    String[] cells =
        cli.ok(
                "stats -s %s -v precipitation --stat=sum,doubt --every=all --from=%s --to=%s -f csv"
                    .formatted(station, from, to))
            .lines()
            .toList()
            .get(1)
            .split(",", -1);
    return cells[5] + " " + cells[6];
  }

  private static JsonObject synoptic(String station, String start, String end) {
    return new JsonObject(
            node.page(
                "/v2/stations/precip?pmode=totals&stid=%s&start=%s0000&end=%s0000"
                    .formatted(station, start, end)))
        .getJsonArray("STATION")
        .getJsonObject(0)
        .getJsonObject("OBSERVATIONS")
        .getJsonArray("precipitation")
        .getJsonObject(0);
  }

  private static String workbook(String station) throws IOException {
    Path file = folder.resolve(station + ".xlsx");
    cli.ok("workbook -s %s --from=2024-06-01 --to=2024-07-01 -o %s".formatted(station, file));
    try (var zip = new ZipFile(file.toFile())) {
      return new String(
          zip.getInputStream(zip.getEntry("xl/worksheets/sheet1.xml")).readAllBytes(),
          StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NEW, 0*39 32*1 35*33, 35.0 NaN",
    "RESET, 14*24 0*87 18*1 22*33, 22.0 18.0",
    "LOWERED, 1800*26 1765*8 1775*1 1785*1 1795*1 1805*60, 40.0 NaN",
    "DRAINED, 200*32 130*2 150*1 170*1 190*1 210*60, 80.0 NaN",
    "REFILLED, 10*24 0*12 10*30, 0.0 10.0",
    "NEAR_ZERO, 65*24 0.1*72 65*30, 0.0 64.9",
    "WRAPPED, 90*24 8*30, 0.0 8.0",
    "ALONE, 400*24 476.8*30, 76.8 76.8"
  })
  void a_step_counts_or_is_named(String station, String runs, String expected) {
    put(station, runs);
    assertThat(total(station, "2024-06", "2024-07")).isEqualTo(expected);
  }

  @Test
  void a_doubt_marks_its_day_everywhere_until_it_is_dismissed() throws IOException {
    put("BACK", "10*24 0*490 14*1 18*100");
    assertThat(total("BACK", "2024-06-22", "2024-06-23")).isEqualTo("18.0 14.0");
    assertThat(synoptic("BACK", "20240622", "20240623").getDouble("doubt")).isEqualTo(14);
    assertThat(
            cli.ok(
                "indices -s BACK --index=RR --every=day --from=2024-06-22 --to=2024-06-23 -f csv"))
        .contains("18.0", "doubtful", "incomplete_RR");
    assertThat(cli.ok("report -s BACK --month=2024-06"))
        .contains("The rain of 2024-06-22 may be", "18.0*");
    assertThat(workbook("BACK")).contains("Rain incomplete, doubtful");
    assertThat(cli.ok("check -s BACK --from=2024-06-22 --to=2024-06-23 -f csv"))
        .contains("14.0 mm may be rain or a fault");

    cli.ok("station dismiss BACK --check=step --from=2024-06-22 --to=2024-06-23 --reason=shower");

    assertThat(total("BACK", "2024-06-22", "2024-06-23")).isEqualTo("18.0 NaN");
    assertThat(synoptic("BACK", "20240622", "20240623").getMap())
        .containsEntry("total", 18.0)
        .doesNotContainKey("doubt");
    assertThat(cli.ok("report -s BACK --month=2024-06")).doesNotContain("may be too high", "18.0*");
    assertThat(workbook("BACK")).doesNotContain("doubtful");
  }

  @Test
  void a_flag_settles_a_doubt_either_way() {
    put("SAME", "20*24 0*100 20*50");
    String flag =
        "flag -s SAME -v precipitation --from=2024-06-06T04:00Z --to=2024-06-06T04:01Z --reason=seen --as=";
    assertThat(total("SAME", "2024-06", "2024-07")).isEqualTo("0.0 20.0");
    cli.ok(flag + "good");
    assertThat(total("SAME", "2024-06", "2024-07")).isEqualTo("20.0 NaN");
    cli.ok(flag + "bad");
    assertThat(total("SAME", "2024-06", "2024-07")).isEqualTo("0.0 NaN");
  }

  /** The day and the sum of each day with a total. */
  private static List<String> days(String station, String from, String to) {
    return cli.ok(
            "stats -s %s -v precipitation --stat=sum --every=day --from=%s --to=%s -f csv"
                .formatted(station, from, to))
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(cells -> cells[2].substring(5) + " " + cells[5])
        .toList();
  }

  @Test
  void a_false_reading_is_no_rain_unless_it_is_confirmed() {
    put("FALSE", "412*36 655.3*36 412*48");
    assertThat(total("FALSE", "2024-06", "2024-07")).isEqualTo("0.0 243.3");
    put("WEEKS", "412*36 655.3*720 415*48");
    assertThat(days("WEEKS", "2024-06-02", "2024-06-03")).containsExactly("06-02 0.0");
    assertThat(days("WEEKS", "2024-06-15", "2024-06-16")).isEmpty();
    assertThat(synoptic("WEEKS", "20240601", "20240604").getDouble("total")).isEqualTo(0);
    assertThat(total("WEEKS", "2024-07", "2024-08")).isEqualTo("3.0 NaN");

    cli.ok(
        "flag -s WEEKS -v precipitation --from=2024-06-02T12:00Z --to=2024-06-02T12:01Z --reason=seen --as=good");

    assertThat(days("WEEKS", "2024-06-02", "2024-06-03")).containsExactly("06-02 243.3");
    assertThat(days("WEEKS", "2024-06-15", "2024-06-16")).containsExactly("06-15 0.0");
  }

  @Test
  void an_outage_has_no_dry_days() {
    put("OUTAGE", "412*48 0*72 430*49");
    assertThat(days("OUTAGE", "2024-06", "2024-07"))
        .containsExactly("06-01 0.0", "06-02 0.0", "06-06 0.0", "06-07 0.0");
    assertThat(total("OUTAGE", "2024-06", "2024-07")).isEqualTo("18.0 412.0");
    put("MONTH", "412*48 0*720 430*49");
    assertThat(days("MONTH", "2024-06-15", "2024-06-16")).isEmpty();
  }

  @Test
  void a_confirmed_fall_sets_a_new_level() {
    put("REFILL", "200*30 165*1 175*1 190*1 200*40");
    assertThat(total("REFILL", "2024-06", "2024-07")).isEqualTo("0.0 35.0");
    cli.ok(
        "flag -s REFILL -v precipitation --from=2024-06-02 --to=2024-06-03 --reason=drained --as=good");
    assertThat(total("REFILL", "2024-06", "2024-07")).isEqualTo("35.0 NaN");
  }

  @Test
  void a_daily_counter_that_is_stuck_counts_once() {
    var text = new StringBuilder("station,time,precipitation_since_local_midnight[mm]\n");
    for (int hour = 0; hour <= 96; hour++) {
      text.append(
          "STUCK,%s,%d\n"
              .formatted(
                  Instant.parse("2024-06-01T00:00:00Z").plusSeconds(3_600L * hour),
                  hour < 12 || hour > 72 ? 0 : 15));
    }
    cli.ok("put - --network=n", text.toString());
    cli.ok("station set STUCK --time-zone=UTC");
    assertThat(total("STUCK", "2024-06", "2024-07")).isEqualTo("15.0 30.0");
  }

  @Test
  void a_declared_wrap_counts_from_its_date() {
    put("WRAP", "90*5 96*1 3*1 8*400 90*1 96*1 3*1 8*30");
    assertThat(total("WRAP", "2024-06-01", "2024-06-02")).isEqualTo("11.0 3.0");

    cli.ok("sensors gauge WRAP tipping --wrap=100mm --to=2024-06-10");

    assertThat(total("WRAP", "2024-06-01", "2024-06-02")).isEqualTo("18.0 NaN");
    assertThat(synoptic("WRAP", "20240601", "20240602").getDouble("total")).isEqualTo(18);
    assertThat(total("WRAP", "2024-06-10", "2024-07")).isEqualTo("93.0 3.0");
    assertThat(cli.refused("sensors gauge WRAP tipping --wrap=100", "")).contains("100 mm");
  }

  @Test
  void a_step_across_a_gap_is_the_same_in_every_range() {
    put("SILENT", "300*48 -*1100 360*48");
    assertThat(total("SILENT", "2024", "2025")).isEqualTo("60.0 NaN");
    assertThat(total("SILENT", "2024-06-20", "2024-09")).isEqualTo("60.0 NaN");
    assertThat(synoptic("SILENT", "20240620", "20240901").getDouble("total")).isEqualTo(60);

    cli.ok(
        "flag -s SILENT -v precipitation --from=2024-06-05T01:00Z --to=2024-06-06 --as=bad --reason=serviced");
    assertThat(total("SILENT", "2024-06-20", "2024-09")).isEqualTo("0.0 NaN");
  }

  @Test
  void days_say_what_is_left_over() throws IOException {
    put("GAP", "100*235 -*53 130*48");
    assertThat(RecoveryRig.run(node, "stats", "-s", "GAP", "-v", "precipitation").err())
        .contains("rose by 30.0 mm");
    assertThat(workbook("GAP")).contains("Rain of 30.0 mm since 2024-06-10");
    assertThat(cli.ok("report -s GAP --month=2024-06")).contains("30.0 mm since 2024-06-10");
  }

  @ParameterizedTest
  @EnumSource(TrueRain.Kind.class)
  void the_interfaces_agree_with_true_rain(TrueRain.Kind kind) {
    var rain = new TrueRain(kind, 1, false);
    var text = new StringBuilder("station,time," + kind.label + "\n");
    rain.reports.forEach((minute, tenths) ->
        text.append(kind + "," + TrueRain.time(minute) + "," + tenths / 10.0 + "\n"));
    cli.ok("put - --network=true", text.toString());
    cli.ok("station set %s --time-zone=UTC".formatted(kind));
    if (!kind.declaration.isEmpty()) {
      RecoveryRig.run(
              node,
              "station",
              "set",
              kind.name(),
              "--attribute",
              kind.attribute() + "=" + kind.declaration)
          .succeeded();
    }
    Offset<Double> tolerance = within(2 * rain.tolerance() + 1e-3);
    String[] figures = total(kind.name(), "2020-03-10", "2020-03-20").split(" ", -1);
    assertThat(Double.valueOf(figures[0])).isCloseTo(rain.millimetres(9, 19), tolerance);
    assertThat(figures[1]).isEqualTo("NaN");
    assertThat(synoptic(kind.name(), "20200310", "20200320").getDouble("total"))
        .isCloseTo(Double.valueOf(figures[0]), within(1e-3));
  }

  @Test
  void a_days_mean_is_weighted_by_time() {
    var text = new StringBuilder("station,time,air_temperature[Cel]\n");
    for (int minute = 0; minute < 1_440; minute += minute >= 720 && minute < 1_080 ? 5 : 60) {
      text.append(
          "MEAN,%s,%d\n"
              .formatted(
                  Instant.parse("2024-06-01T00:00:00Z").plusSeconds(60L * minute),
                  minute >= 720 && minute < 1_080 ? 30 : 10));
    }
    cli.ok("put - --network=n", text.toString());
    assertThat(cli.ok("stats -s MEAN -v air_temperature.mean,air_temperature --stat=mean -f csv"))
        .contains("air_temperature.mean,Cel,15.0,", "air_temperature,Cel,26.0,");
  }
}
