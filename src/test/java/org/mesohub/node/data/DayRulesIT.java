package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.access.Client;

/** A rule of whole days changes exactly those days of the daily summary. */
class DayRulesIT {
  private static final List<String> ZONES =
      List.of("UTC", "America/Denver", "Pacific/Auckland", "Asia/Kolkata");

  /** The clocks change on the third day in Denver. */
  private static final LocalDate FIRST = LocalDate.of(2024, 3, 8);

  private static final int DAYS = 6;

  /** The columns of a station after its temperature, and the minutes between its rows. */
  private enum Shape {
    HOURS(
        "air_temperature_maximum[Cel]/3600s,air_temperature_minimum[Cel]/3600s,lwe_thickness_of_precipitation_amount[mm]/3600s",
        60),
    INCREMENTS(
        "wind_speed[m/s],wind_speed_of_gust[m/s],lwe_thickness_of_precipitation_amount[mm]", 30),
    SYNOPTIC(
        "relative_humidity[%],wind_speed[m/s],lwe_thickness_of_precipitation_amount[mm]/10800s",
        180),
    TOTAL("relative_humidity[%],wind_speed[m/s],precipitation_gauge_total[mm]", 53),
    COUNTER("relative_humidity[%],wind_speed[m/s],precipitation_since_local_midnight[mm]", 30);

    final String columns;
    final int minutes;

    Shape(String columns, int minutes) {
      this.columns = columns;
      this.minutes = minutes;
    }
  }

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client cli;

  @BeforeAll
  static void fill() {
    node = new NodeFixture(folder.resolve("data"));
    cli = new Client(node.port(), "", List.of());
    var random = new Random(91);
    for (int i = 0; i < ZONES.size(); i++) {
      for (Shape shape : Shape.values()) {
        cli.ok("put - --network=z" + i, rows(shape, ZoneId.of(ZONES.get(i)), random));
      }
      cli.ok("put - --network=z%d --station=TABLE --zone=UTC".formatted(i), table(random));
      cli.ok(
          "put - --network=z%d --station=LOCAL --zone=%s".formatted(i, ZONES.get(i)),
          table(random));
      cli.ok("put - --zone=UTC --network=z" + i, bareDates("BARE", random));
      cli.ok(
          "put - --network=z%d --zone=%s".formatted(i, ZONES.get(i)),
          bareDates("BARELOCAL", random));
      for (String station : stations()) {
        cli.ok("station set z%d/%s --time-zone=%s".formatted(i, station, ZONES.get(i)));
      }
    }
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static List<String> stations() {
    return Stream.concat(
            Stream.of(Shape.values()).map(Shape::name),
            Stream.of("TABLE", "LOCAL", "BARE", "BARELOCAL"))
        .toList();
  }

  private static String rows(Shape shape, ZoneId zone, Random random) {
    var text = new StringBuilder("station,time,air_temperature[Cel]," + shape.columns + "\n");
    ZonedDateTime end = FIRST.plusDays(DAYS).atStartOfDay(zone);
    int counter = 0;
    for (ZonedDateTime time = FIRST.atStartOfDay(zone);
        !time.isAfter(end);
        time = time.plusMinutes(shape.minutes)) {
      int rain = 1 + random.nextInt(3);
      boolean restarts =
          shape == Shape.COUNTER
              && time.minusMinutes(shape.minutes).toLocalTime().equals(LocalTime.MIDNIGHT);
      counter = (restarts ? 0 : counter) + rain;
      text.append(
          "%s,%s,%d,%d,%d,%d\n"
              .formatted(
                  shape,
                  time.toInstant(),
                  10 + random.nextInt(9),
                  20 + random.nextInt(9),
                  random.nextInt(9) + (shape == Shape.INCREMENTS ? 30 : 0),
                  shape == Shape.TOTAL || shape == Shape.COUNTER ? counter : rain));
    }
    return text.toString();
  }

  /** A daily table in the node's own format, which states no intervals. */
  private static String bareDates(String station, Random random) {
    return table(random)
        .lines()
        .skip(1)
        .map(line -> station + "," + line + "\n")
        .reduce(
            "station,time,air_temperature_maximum[Cel],air_temperature_minimum[Cel],lwe_thickness_of_precipitation_amount[mm]\n",
            String::concat);
  }

  private static String table(Random random) {
    var text = new StringBuilder("date,tmax_c,tmin_c,rain_mm\n");
    for (int day = 0; day < DAYS; day++) {
      text.append(
          "%s,%d,%d,%d\n"
              .formatted(
                  FIRST.plusDays(day),
                  20 + random.nextInt(9),
                  random.nextInt(9),
                  1 + random.nextInt(20)));
    }
    return text.toString();
  }

  /** The high, low, mean, gust and rain by station and date; without days that have none. */
  private static Map<String, List<String>> summary(String network) {
    var days = new TreeMap<String, List<String>>();
    cli.ok(
            "indices --network=%s --index=TX,TN,air_temperature.mean,wind_speed_of_gust.max,RR --every=day -f csv"
                .formatted(network))
        .lines()
        .skip(1)
        .map(line -> List.of(line.split(",", -1)))
        .filter(cells -> cells.subList(3, 8).stream().anyMatch(cell -> !cell.equals("NaN")))
        .forEach(cells -> days.put(cells.get(1) + " " + cells.get(2), cells.subList(3, 8)));
    return days;
  }

  private static String rule(String command, String network, LocalDate date) {
    String out =
        cli.ok(
            "%s --network=%s --station=%s --from=%s --to=%s --reason=test"
                .formatted(command, network, String.join(",", stations()), date, date.plusDays(1)));
    assertThat(out.lines().filter(line -> line.contains("changes")))
        .hasSize(stations().size())
        .allMatch(line -> line.contains("the day " + date));
    return out.substring(out.lastIndexOf("--withdraw")).strip();
  }

  static Stream<Arguments> days() {
    return IntStream.range(0, ZONES.size())
        .boxed()
        .flatMap(zone ->
            IntStream.of(1, 2).mapToObj(day -> Arguments.of("z" + zone, FIRST.plusDays(day))));
  }

  @ParameterizedTest
  @MethodSource("days")
  void a_flag_empties_its_day_and_changes_no_other(String network, LocalDate date) {
    Map<String, List<String>> expected = summary(network);
    assertThat(expected)
        .containsKeys(stations().stream().map(id -> id + " " + date).toArray(String[]::new));
    expected.keySet().removeIf(day -> day.endsWith(date.toString()));

    String withdraw = rule("flag --var=all --as=bad", network, date);
    Map<String, List<String>> flagged = summary(network);
    cli.ok("flag " + withdraw);

    assertThat(flagged).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("days")
  void a_gain_scales_its_day_and_no_other(String network, LocalDate date) {
    Map<String, List<String>> before = summary(network);

    String withdraw = rule("adjust --var=precipitation --gain=2", network, date);
    Map<String, List<String>> adjusted = summary(network);
    cli.ok("adjust " + withdraw);

    before.forEach((day, values) ->
        assertThat(Double.valueOf(adjusted.get(day).get(4)))
            .as(day)
            .isEqualTo(
                Double.valueOf(
                    Double.parseDouble(values.get(4)) * (day.endsWith(date.toString()) ? 2 : 1))));
  }

  @Test
  void a_flag_covers_the_extreme_of_its_day_that_is_reported_after_midnight() {
    cli.ok(
        "put - --network=night",
        """
        station,time,air_temperature[Cel],air_temperature_maximum[Cel]/21600s
        A,2024-07-02T23:30Z,44,
        A,2024-07-03T00:30Z,13,
        A,2024-07-03T03:30Z,14,45
        A,2024-07-03T05:30Z,15,16
        """);
    assertThat(
            cli.ok(
                "flag -s night/A -v temp --from=2024-07-02 --to=2024-07-03 --zone=station,UTC --as=bad --reason=test"))
        .contains("covers 2 stored values");
    assertThat(cli.ok("get -s night/A -v air_temperature_maximum -f csv"))
        .contains(",16")
        .doesNotContain(",45");
  }

  /** The days of a station in Denver that have a mean after its second day is flagged. */
  private static List<String> daysAfterFlag(String station, String variable, String rows) {
    cli.ok("put - --network=mixed --station=" + station, rows);
    String which = " -s mixed/%s -v %s --zone=America/Denver".formatted(station, variable);
    cli.ok("flag --from=2024-06-02 --to=2024-06-03 --as=bad --reason=test" + which);
    return cli.ok("stats -f csv --stat=mean --every=day --from=2024-06-01 --to=2024-06-04" + which)
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1)[2])
        .toList();
  }

  @Test
  void a_flag_of_days_goes_by_the_kind_of_rows_of_its_own_variable() {
    var rows =
        new StringBuilder(
            "time,relative_humidity[%],air_temperature_maximum[Cel],surface_snow_thickness[cm]\n");
    for (int hour = 0; hour < 96; hour++) {
      rows.append(Instant.parse("2024-06-01T00:00:00Z").plusSeconds(3_600L * hour))
          .append(hour % 24 == 0 ? ",50,20,3\n" : ",50,,\n");
    }
    for (String variable :
        List.of("relative_humidity", "air_temperature_maximum", "surface_snow_thickness")) {
      assertThat(daysAfterFlag(variable, variable, rows.toString()))
          .as(variable)
          .containsExactly("2024-06-01", "2024-06-03");
    }
  }

  @Test
  void an_offset_of_days_causes_no_finding_at_its_midnights() {
    var rows =
        new StringBuilder(
            "station,time,air_temperature[Cel],air_temperature_maximum[Cel]/3600s,air_temperature_minimum[Cel]/3600s\n");
    ZonedDateTime first = FIRST.atStartOfDay(ZoneOffset.UTC);
    for (int hour = 0; hour < 96; hour++) {
      int tenths = 140 + 2 * Math.abs(hour % 24 - 12);
      int minimum = hour == 36 ? tenths + 15 : tenths - 3;
      rows.append(
          "A,%s,%s,%s,%s\n"
              .formatted(
                  first.plusHours(hour).toInstant(),
                  tenths / 10.0,
                  (tenths + 20) / 10.0,
                  minimum / 10.0));
    }
    cli.ok("put - --network=shift", rows.toString());
    String adjust = "adjust -s shift/A -v temp --zone=station,UTC --reason=test ";
    cli.ok(adjust + "--from=2024-03-09 --to=2024-03-10 --offset=-1.8Cel");
    cli.ok(adjust + "--from=2024-03-10 --to=2024-03-11 --offset=-3.6Cel");
    assertThat(
            RecoveryRig.run(
                    node, "check -s shift/A --from=2024-03-08 --to=2024-03-12 -f csv".split(" "))
                .out()
                .lines()
                .skip(1))
        .singleElement()
        .asString()
        .contains("consistency", "2024-03-09T12:00");
  }

  @Test
  void a_deletion_names_what_it_leaves_of_a_day_and_can_go_by_days() {
    cli.ok("put - --network=gone", rows(Shape.HOURS, ZoneOffset.UTC, new Random(1)));
    cli.ok("station set gone/HOURS --time-zone=UTC");
    String delete = "delete -s gone/HOURS --from 2024-03-09 --to 2024-03-10";
    String rain = "stats -s gone/HOURS -v precipitation -f csv";
    List<String> others =
        cli.ok(rain).lines().filter(line -> !line.contains(",2024-03-09,")).toList();

    assertThat(RecoveryRig.run(node, (delete + " --dry-run").split(" ")).err())
        .contains(
            "leaves 3 values of the day 2024-03-09",
            "also deletes 3 values of the day 2024-03-08",
            "--zone station");
    assertThat(RecoveryRig.run(node, (delete + " --zone station --yes").split(" ")).err())
        .contains(
            "leaves 1 value of the day 2024-03-09", "also deletes 1 value of the day 2024-03-10");
    assertThat(cli.ok(rain).lines()).containsExactlyElementsOf(others);
  }

  @Test
  void a_morning_reading_is_deleted_with_the_day_before() {
    cli.ok(
        "put - --network=gone",
        "station,time,rain_mm\n"
            + IntStream.range(8, 14)
                .mapToObj(day -> "OBSERVER,2024-06-%02dT07:00Z,%d\n".formatted(day, day))
                .collect(Collectors.joining()));
    cli.ok("delete -s gone/OBSERVER --from=2024-06-10 --to=2024-06-11 --zone=station,UTC --yes");
    assertThat(cli.ok("stats -s gone/OBSERVER -v precipitation -f csv"))
        .contains("2024-06-09,precipitation,mm,10.0", "2024-06-11,precipitation,mm,12.0")
        .doesNotContain(",2024-06-10,");
  }
}
