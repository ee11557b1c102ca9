package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;

/** Final periods and shifts, from the commands to the products. Times are in UTC. */
class ApprovalIT {
  private static final Instant START = Instant.parse("2024-06-01T00:00:00Z");
  private static final String COLUMNS =
      "time,air_temperature[Cel],lwe_thickness_of_precipitation_amount[mm]/3600s\n";
  private static final String SECOND_DAY = " --from=2024-06-02 --to=2024-06-03";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client cli;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    cli = new Client(node.port(), "");
  }

  @AfterAll
  static void close() {
    node.close();
  }

  /** The rows of three days, by the hour since their start. Null is no row. */
  private static String table(IntFunction<Object> cells) {
    return IntStream.rangeClosed(0, 72)
        .filter(hour -> cells.apply(hour) != null)
        .mapToObj(hour -> START.plus(Duration.ofHours(hour)) + "," + cells.apply(hour) + "\n")
        .collect(Collectors.joining("", COLUMNS, ""));
  }

  /** Returns all that the put has printed. */
  private static String put(String station, String source, IntFunction<Object> cells) {
    return cli.said(
        "put - --network=lab --station=%s --source=%s".formatted(station, source), table(cells));
  }

  /** The temperature of each row is half its hour. */
  private static String ramp(int hour) {
    return hour / 2.0 + ",1";
  }

  private static String found(String pattern, String text) {
    Matcher match = Pattern.compile(pattern).matcher(text);
    assertThat(match.find()).as(text).isTrue();
    return match.group(1);
  }

  private static String id(String report) {
    return found("--withdraw (\\S+)", report);
  }

  private static String commit(String report) {
    return found("commit (\\d+)", report);
  }

  private static String approve(String station) {
    return id(cli.ok("approve -s " + station + SECOND_DAY));
  }

  private static String rows(String station) {
    return cli.ok("get -f csv --raw -s " + station);
  }

  private static List<String> days(String station, String variable, String statistic) {
    return cli.ok(
            "stats -f csv --from=2024-06-01 --to=2024-06-04 -s %s -v %s --stat=%s"
                .formatted(station, variable, statistic))
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1)[5])
        .toList();
  }

  private static String temperature(String station, String time) {
    return cli.ok("get -f csv -v temp -s %s --from=%s --to=%2$s:01".formatted(station, time))
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1)[3])
        .findFirst()
        .orElse("no row");
  }

  @Test
  void a_put_sets_aside_what_would_change_a_final_day_until_it_is_reopened() {
    put("PUT", "logger", hour -> hour == 30 ? null : "10,1");
    String approval = approve("PUT");

    for (int repeat = 0; repeat < 2; repeat++) {
      assertThat(put("PUT", "logger", hour -> "10,2")).contains("set aside: 24 rows", approval);
      assertThat(days("PUT", "precipitation", "sum")).containsExactly("48.0", "23.0", "48.0");
    }
    assertThat(cli.ok("aside -f csv -s PUT"))
        .hasLineCount(2)
        .contains("lab,PUT,logger,24,2024-06-02T01:00:00Z,2024-06-03T00:00:00Z,", approval);
    assertThat(cli.ok("aside -f csv -s PUT --values --from=2024-06-03"))
        .hasLineCount(2)
        .contains("/3600s,2,logger");
    assertThat(cli.refused("aside -s PUT --apply", "")).contains("still set aside: 24 rows");

    cli.ok("approve --withdraw=" + approval);
    put("PUT", "by-hand", hour -> hour == 40 ? "10,7" : null);
    assertThat(cli.ok("aside -s PUT --apply --to=2024-06-02T12:30")).contains("applied 12 rows");
    String applied = cli.ok("aside -s PUT --apply");
    assertThat(applied).contains("applied 12 rows");
    assertThat(days("PUT", "precipitation", "sum")).containsExactly("48.0", "53.0", "48.0");
    assertThat(cli.ok("aside -f csv -s PUT")).hasLineCount(1);

    cli.ok("revert --yes --commit=" + commit(applied));
    assertThat(days("PUT", "precipitation", "sum")).containsExactly("48.0", "42.0", "48.0");
  }

  @Test
  void more_rows_are_kept_than_would_be_as_rejected_ones() {
    cli.ok("station set lab/MANY --name=Many");
    String approval = id(cli.ok("approve -s MANY --to=2021"));
    long rows = 150_000;
    String minutes =
        LongStream.range(0, rows)
            .mapToObj(minute ->
                Instant.parse("2020-01-01T00:00:00Z").plusSeconds(60 * minute)
                    + ","
                    + minute % 30
                    + "\n")
            .collect(Collectors.joining("", "time,air_temperature[Cel]\n", ""));
    assertThat(cli.said("put - --network=lab --station=MANY", minutes))
        .contains("set aside: 150000 rows");
    assertThat(rows("MANY").lines().skip(1)).isEmpty();

    cli.ok("compact");
    cli.ok("approve --withdraw=" + approval);
    assertThat(cli.refused("aside --discard", "")).contains("name a station");
    assertThat(cli.ok("aside -s MANY --discard --from=2020-01-01 --to=2020-01-02"))
        .contains("discarded 1440 rows");
    cli.ok("aside -s MANY --apply");
    assertThat(rows("MANY").lines().skip(1).count()).isEqualTo(rows - 1_440);
  }

  @Test
  void nothing_else_changes_a_final_day() {
    String first = put("LOCK", "lock", hour -> "10,1");
    put("OTHER", "other", hour -> "20,0");
    String flagged =
        cli.ok(
            "flag -s LOCK -v temp --from=2024-06-02T05:00 --to=2024-06-02T06:00 --as=bad --reason=ice");
    String offset =
        id(cli.ok("adjust -s LOCK -v temp --from=2024-06-01 --offset=1Cel --reason=test"));
    String approval = approve("LOCK");
    String before = cli.ok("get -f csv -s LOCK" + SECOND_DAY);

    for (String command :
        List.of(
            "flag -s LOCK -v temp --as=bad --reason=x --from=2024-06-02T23:00",
            "flag -s LOCK -v rain --as=bad --reason=x --from=2024-06-03T00:00 --to=2024-06-03T00:30",
            "flag -s LOCK -v all --as=bad --reason=x --dry-run",
            "flag --withdraw=" + id(flagged),
            "revert --yes --commit=" + commit(flagged),
            "adjust -s LOCK --end=" + offset + " --to=2024-06-02T12:00",
            "estimate -s LOCK -v rain --at=2024-06-02 --value=3mm --reason=x",
            "shift -s LOCK --from=2024-06-03T01:00 --by=-90min",
            "delete --yes -s LOCK --from=2024-06-03T00:00Z",
            "delete --yes --purge -n lab --from=2024-06-02T10:00Z --to=2024-06-02T11:00Z",
            "revert --yes --source=lock",
            "station set LOCK --time-zone=Asia/Tokyo",
            "station set LOCK --attribute=interval=10min",
            "station remove LOCK",
            "station rename OTHER LOCK --join")) {
      assertThat(cli.refused(command, "")).as(command).contains("is final", approval);
    }
    assertThat(first).contains("73 stored");
    assertThat(
            cli.said(
                "put - --network=lab --station=LOCK --source=lock --replace --replace-all",
                table(hour -> hour < 30 ? "10,1" : null)))
        .contains("not removed: 19 rows");
    assertThat(cli.ok("get -f csv -s LOCK" + SECOND_DAY)).isEqualTo(before);
    assertThat(days("LOCK", "precipitation", "sum")).containsExactly("24.0", "24.0");
  }

  @Test
  void the_days_beside_a_final_one_stay_open() {
    put("NEAR", "near", hour -> hour > 60 ? null : "10,1");
    String offset =
        id(cli.ok("adjust -s NEAR -v temp --from=2024-06-01 --offset=1Cel --reason=test"));
    approve("NEAR");

    cli.ok("flag -s NEAR -v all --as=suspect --reason=x --from=2024-06-01 --to=2024-06-02");
    cli.ok("flag -s NEAR -v all --as=suspect --reason=x --from=2024-06-03");
    cli.ok("estimate -s NEAR -v temp --at=2024-06-03T00:00 --value=11Cel --reason=x");
    cli.ok("estimate -s NEAR -v rain --at=2024-06-01 --value=3mm --reason=x");
    cli.ok("adjust -s NEAR --end=" + offset + " --to=2024-06-03T06:00");
    cli.ok("station set NEAR --name=Near");
    cli.ok("station rename NEAR CLOSE");
    assertThat(put("CLOSE", "late", hour -> hour == 30 ? "12,1" : null))
        .contains("set aside: 1 row");
    put("NEAR", "grown", hour -> "10,1");
    cli.ok("revert --yes --source=grown");
    cli.ok("delete --yes -s CLOSE --from=2024-06-03T01:00Z");
    assertThat(days("CLOSE", "precipitation", "sum")).containsExactly("3.0", "24.0");
    assertThat(cli.refused("approve -s CLOSE --to=2100", "")).contains("has not ended");
  }

  @Test
  void products_say_what_is_final() throws IOException {
    put("SIGN", "sign", hour -> "10,1");
    String report = "report -f table -s SIGN --month=2024-06";
    assertThat(cli.ok(report)).contains("Provisional: not approved");
    approve("SIGN");
    assertThat(cli.ok(report))
        .contains("Provisional, but final from 2024-06-02 00:00 until 2024-06-03 00:00");

    Path files = folder.resolve("package");
    cli.ok("export " + files + " --package -s SIGN");
    assertThat(Files.readAllLines(files.resolve("status.csv")))
        .containsExactly(
            "network,station,status,from,to",
            "lab,SIGN,provisional,,2024-06-02T00:00:00Z",
            "lab,SIGN,final,2024-06-02T00:00:00Z,2024-06-03T00:00:00Z",
            "lab,SIGN,provisional,2024-06-03T00:00:00Z,");
    assertThat(statuses(cli, "SIGN")).containsExactly("provisional", "final", "provisional");

    String signed = cli.ok("approve -s SIGN --from=2024-06 --to=2024-07");
    assertThat(node.page("/report.html?station=SIGN&month=2024-06")).contains("Final: approved on");
    cli.ok("approve --withdraw=" + id(signed));
    assertThat(node.page("/report.html?station=SIGN&month=2024-06")).contains("Provisional, but");
    assertThat(cli.ok(report + " --as-of=" + commit(signed))).contains("Final: approved on");
  }

  @Test
  void a_shift_lasts_beside_the_file_and_is_undone_whole() {
    IntFunction<Object> file = hour -> hour == 23 ? null : ramp(hour);
    put("CLOCK", "logger", file);
    put("CLOCK", "by-hand", hour -> hour == 30 ? "-5,1" : null);
    cli.ok(
        "flag -s CLOCK -v temp --from=2024-06-02T10:00 --to=2024-06-02T11:00 --as=bad --reason=x");
    cli.ok("estimate -s CLOCK -v temp --at=2024-06-02T20:00 --value=3Cel --reason=x");
    String before = cli.ok("get -f csv -s CLOCK");

    assertThat(cli.refused("shift -s CLOCK --by=1h" + SECOND_DAY, ""))
        .contains("would overwrite the row of 2024-06-03T00:00:00Z");
    String shifted = cli.ok("shift -s CLOCK --by -1h" + SECOND_DAY);
    assertThat(shifted).contains("moves 24 rows", "2 rules");
    assertThat(cli.ok("shift -s CLOCK --by -1h" + SECOND_DAY)).contains("recorded already");
    String after = cli.ok("get -f csv -s CLOCK");
    assertThat(
            Stream.of("01T23", "02T05", "02T09", "02T10", "02T19", "02T22", "02T23")
                .map(hour -> temperature("CLOCK", "2024-06-" + hour + ":00")))
        .containsExactly("12.0", "-5", "", "17.5", "3", "23.5", "no row");

    assertThat(put("CLOCK", "logger", file)).contains("0 stored, 72 unchanged, 0 corrected");
    assertThat(put("CLOCK", "renamed", file)).contains("0 stored, 72 unchanged, 0 corrected");
    cli.ok("put - --network=lab --station=CLOCK --source=logger --replace", table(file));
    assertThat(cli.ok("get -f csv -s CLOCK")).isEqualTo(after);
    assertThat(cli.ok("get -f csv -s CLOCK --as-of=" + (Long.parseLong(commit(shifted)) - 1)))
        .isEqualTo(before);

    String undone = cli.ok("shift --withdraw=" + id(shifted));
    assertThat(cli.ok("get -f csv -s CLOCK")).isEqualTo(before);
    assertThat(cli.ok("shift --list -f csv -s CLOCK")).hasLineCount(1);
    cli.ok("revert --yes --commit=" + commit(undone));
    assertThat(cli.ok("get -f csv -s CLOCK")).isEqualTo(after);
    assertThat(cli.ok("shift --list -f csv -s CLOCK")).contains("shift,,by -1 h,");
    cli.ok("revert --yes --commit=" + commit(shifted));
    assertThat(cli.ok("get -f csv -s CLOCK")).isEqualTo(before);
  }

  @Test
  void after_a_shift_corrections_keep_their_times_and_the_loggers_news_get_the_right_ones() {
    put("MIXED", "logger", hour -> hour == 23 || hour == 40 ? null : ramp(hour));
    cli.ok("shift -s MIXED --by=-1h" + SECOND_DAY);

    // It equals the row that was moved away from its time.
    put("MIXED", "by-hand", hour -> hour == 30 ? ramp(30) : null);
    assertThat(temperature("MIXED", "2024-06-02T06:00")).isEqualTo("15.0");
    String corrected = rows("MIXED");

    assertThat(put("MIXED", "logger", hour -> hour == 23 ? null : ramp(hour)))
        .contains("set aside: 1 row");
    assertThat(rows("MIXED")).isEqualTo(corrected);
    cli.ok("aside -s MIXED --apply");
    assertThat(temperature("MIXED", "2024-06-02T15:00")).isEqualTo("20.0");
    assertThat(temperature("MIXED", "2024-06-02T16:00")).isEqualTo("20.5");
  }

  @Test
  void a_logger_whose_clock_is_still_behind_does_not_overwrite_its_moved_rows() {
    put("BEHIND", "logger", hour -> hour < 10 ? ramp(hour) : null);
    String shifted = cli.ok("shift -s BEHIND --to=2024-06-02 --by=2h");
    String moved = rows("BEHIND");

    assertThat(put("BEHIND", "logger", hour -> hour == 10 || hour == 11 ? ramp(hour) : null))
        .contains("set aside: 2 rows that would overwrite");
    assertThat(rows("BEHIND")).isEqualTo(moved);
    cli.ok(
        "put - --network=lab --station=BEHIND --source=logger --replace",
        table(hour -> hour < 10 ? ramp(hour) : null));
    assertThat(rows("BEHIND")).isEqualTo(moved);

    cli.ok("shift --withdraw=" + id(shifted));
    cli.ok("aside -s BEHIND --apply");
    cli.ok("shift -s BEHIND --to=2024-06-02 --by=2h");
    assertThat(rows("BEHIND")).startsWith(moved).endsWith("T13:00:00Z,5.5,1\n");
  }

  @Test
  void the_sensors_of_a_final_period_can_change_only_for_later_input() {
    cli.ok(
        "put - --network=tips --station=TIPS --column=tips=lwe_thickness_of_precipitation_amount[mm]*0.2",
        "time,tips\n2024-06-02T12:00Z,3\n");
    approve("TIPS");
    String set = "sensors set tips/TIPS tips=lwe_thickness_of_precipitation_amount[mm]*0.3";
    assertThat(cli.refused(set + " --apply", "")).contains("is final");
    cli.ok(set);
    assertThat(rows("TIPS")).endsWith("Z,0.6\n");
  }

  @Test
  void a_partner_gets_the_status_unless_its_own_rules_change_the_values(@TempDir Path data)
      throws Exception {
    try (var clusters = new Federation(data, List.of("owner", "other"))) {
      var owner = new Client(clusters.start("owner", "").port(), "");
      var partner = new Client(clusters.start("other", "").port(), "");
      owner.ok("put - --network=lab --station=SHARED", table(hour -> "10,1"));
      owner.ok("approve -s SHARED --from=2024-06 --to=2024-07 --reason=secret");
      String invitation = owner.ok("peer invite other --share=lab --allow=copy").strip();
      partner.ok("peer join " + invitation + " --proxy=none");
      String report = "report -f table -s SHARED --month=2024-06";
      String flag = "flag -s SHARED -v temp --from=2024-06-02 --to=2024-06-03 --as=bad --reason=x";
      for (String scope : List.of("", " --scope=local")) {
        NodeFixture.eventually(
            "the report", () -> assertThat(partner.ok(report + scope)).contains("Final: approved"));
        assertThat(statuses(partner, "SHARED" + scope)).containsOnly("final");
        String flagged = partner.ok(flag);
        assertThat(partner.ok(report + scope)).contains("Provisional: rules that the owner");
        assertThat(statuses(partner, "SHARED" + scope)).containsOnly("provisional");
        partner.ok("flag --withdraw=" + id(flagged));
        partner.ok("peer copy owner lab");
      }
      assertThat(partner.ok("approve --list -f csv")).contains("SHARED").doesNotContain("secret");
      assertThat(partner.refused("approve -s SHARED --to=2024-08", "")).contains("only its owner");
    }
  }

  /** Those of the three days in a workbook. */
  private static List<String> statuses(Client client, String station) throws IOException {
    Path book = Files.createTempDirectory(folder, "book").resolve("days.xlsx");
    client.ok("workbook --from=2024-06-01 --to=2024-06-04 -o " + book + " -s " + station);
    try (var zip = FileSystems.newFileSystem(book)) {
      return Pattern.compile("final|provisional")
          .matcher(Files.readString(zip.getPath("xl/worksheets/sheet1.xml")))
          .results()
          .map(MatchResult::group)
          .toList();
    }
  }

  @Test
  void a_clock_that_was_reset_to_another_year_is_shifted() {
    cli.ok(
        "put - --network=lab --station=RESET --source=reset",
        table(ApprovalIT::ramp).replace("2024-06-0", "1990-01-0"));
    String put = cli.ok("commits -f csv --source=reset").lines().toList().get(1).split(",", -1)[0];
    long days = ChronoUnit.DAYS.between(LocalDate.of(1990, 1, 1), LocalDate.of(2024, 6, 1));
    cli.ok("shift -s RESET --to=2000 --by=" + days + "d");
    put("SAME", "same", ApprovalIT::ramp);

    assertThat(rows("RESET")).isEqualTo(rows("SAME").replace("SAME", "RESET"));
    assertThat(cli.ok("stations -f csv -s RESET")).doesNotContain("1990");
    assertThat(cli.refused("revert --yes --commit=" + put, "")).contains("has moved its rows");
    assertThat(cli.refused("shift -s RESET --from=2024 --by=36500d", "")).contains("would move to");
    cli.ok("revert --yes --source=reset");
    assertThat(cli.ok("get -f csv -n lab --from=1989 --to=2025")).doesNotContain("RESET");
  }
}
