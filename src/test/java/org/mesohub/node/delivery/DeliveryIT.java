package org.mesohub.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.delivery.ReceivedOracle.files;
import static org.mesohub.node.delivery.ReceivedOracle.rows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.node.alerts.Hook;

/** Deliveries of one node, from the commands to the recipients' files. Times are in UTC. */
class DeliveryIT {
  private static final Instant START = Instant.parse("2024-06-01T00:00:00Z");
  private static final String COLUMNS = "station,time,air_temperature[Cel],relative_humidity[%]\n";

  @TempDir static Path data;
  private static NodeFixture node;
  private static Client cli;

  @TempDir Path out;

  @BeforeAll
  static void start() {
    node = new NodeFixture(data);
    cli = new Client(node.port(), "");
    put("fixed", row("AAA", 0, 10), row("B", 0, 20));
  }

  @AfterAll
  static void close() {
    node.close();
  }

  private static String row(String station, int hour, int celsius) {
    return "%s,%s,%d,50\n".formatted(station, START.plus(Duration.ofHours(hour)), celsius);
  }

  private static String put(String network, String... rows) {
    return cli.said(
        "put - --source=%s --network=%s".formatted(UUID.randomUUID(), network),
        COLUMNS + String.join("", rows));
  }

  private String set(String name, String options) {
    return cli.said("deliver set %s --every=1s --to=file:%s %s".formatted(name, out, options), "");
  }

  private static String listed(String name) {
    return cli.ok("deliver list -f csv")
        .lines()
        .filter(line -> line.startsWith(name + ","))
        .findFirst()
        .orElseThrow();
  }

  private static String found(String pattern, String text) {
    Matcher match = Pattern.compile(pattern).matcher(text);
    assertThat(match.find()).as(text).isTrue();
    return match.group(1);
  }

  private static void awaitSent(String name) throws InterruptedException {
    eventually("an empty backlog", () -> assertThat(listed(name)).matches(name + ",ok,[^,]*,0,.*"));
  }

  /** The lines of the files since the last call, without their headings. */
  private List<String> take(String name) throws Exception {
    awaitSent(name);
    var lines = new ArrayList<String>();
    for (var file : files(out).entrySet()) {
      file.getValue().lines().skip(1).forEach(lines::add);
      Files.delete(out.resolve(file.getKey()));
    }
    return lines;
  }

  @Test
  void only_new_and_corrected_rows_of_the_selection_are_sent() throws Exception {
    put("only", row("A", 0, 1), row("A", 5, 1), row("A", 9, 1), row("B", 0, 1));
    set("only", "-s only/A -v temp");
    assertThat(take("only")).isEmpty();

    put("only", row("A", 0, 1), row("A", 2, 2), row("A", 9, 3), row("B", 1, 2));
    assertThat(take("only"))
        .containsExactly("only,A,2024-06-01T02:00:00Z,2", "only,A,2024-06-01T09:00:00Z,3");

    String flag =
        cli.ok(
            "flag -s only/A -v temp --from=2024-06-01T05:00 --to=2024-06-01T06:00 --as=bad --reason=ice");
    assertThat(take("only")).containsExactly("only,A,2024-06-01T05:00:00Z,");
    cli.ok("flag --withdraw=" + found("--withdraw (\\S+)", flag));
    assertThat(take("only")).containsExactly("only,A,2024-06-01T05:00:00Z,1");

    cli.ok("station rename only/A C");
    cli.ok("network rename only named");
    put("named", row("C", 30, 4));
    assertThat(take("only")).containsExactly("named,C,2024-06-02T06:00:00Z,4");

    assertThat(cli.ok("deliver only --test"))
        .contains("with 1 row to file:", "nothing was waiting");
    assertThat(take("only")).containsExactly("named,C,2024-06-02T06:00:00Z,4");
    cli.ok("deliver remove only");
    assertThat(cli.refused("deliver only --test", "")).contains("no delivery 'only'");
  }

  @Test
  void a_group_of_a_private_attribute_gets_the_stations_that_join_it() throws Exception {
    put("grouped", row("A", 0, 1), row("B", 0, 2));
    cli.ok("station set grouped/A --attribute=grower=olsen");
    set("olsen", "--group=grower=olsen --from=2024 -v temp");
    assertThat(take("olsen")).containsExactly("grouped,A,2024-06-01T00:00:00Z,1");

    cli.ok("station set grouped/A --attribute=grower=berg");
    put("grouped", row("A", 1, 3), row("B", 1, 4));
    put("later", row("C", 1, 5));
    cli.ok("station set later/C --attribute=grower=olsen");
    assertThat(cli.ok("deliver olsen --test")).contains("with 0 rows");
    assertThat(take("olsen")).isEmpty();

    cli.ok("put - --network=grouped", "station,latitude,longitude,grower\nB,50,8,Olsen\n");
    assertThat(take("olsen"))
        .containsExactly("grouped,B,2024-06-01T00:00:00Z,2", "grouped,B,2024-06-01T01:00:00Z,4");
    assertThat(listed("olsen")).contains("rows of grouped grower=olsen");
    cli.ok("deliver remove olsen");
  }

  @Test
  void a_line_of_home_assistant_completes_its_report_and_the_later_ones() throws Exception {
    BiConsumer<String, Integer> send =
        (value, millis) ->
            cli.ok(
                "put - --network=home",
                "%s %d000000\n"
                    .formatted(
                        value.replace(" ", ",station=HOUSE value="),
                        START.toEpochMilli() + millis));
    cli.ok(
        "sensors set --network=home outdoor_temperature=air_temperature[Cel] outdoor_humidity=relative_humidity[%]");
    send.accept("°C,entity_id=outdoor_temperature 10", 5_000);
    send.accept("%,entity_id=outdoor_humidity 50", 5_100);
    set("home", "-n home --from=2024");
    for (int millis : new int[] {60_000, 60_400, 61_100, 120_000, 90_000, 60_900}) {
      String entity =
          millis % 1_000 == 0
              ? "°C,entity_id=outdoor_temperature "
              : "%,entity_id=outdoor_humidity ";
      send.accept(entity + millis % 37, millis);
      awaitSent("home");
      assertThat(rows(files(out).values()))
          .as("after %d ms", millis)
          .isEqualTo(rows(List.of(cli.ok("get -f csv -n home"))));
    }
    assertThat(cli.ok("get -f csv -n home")).hasLineCount(7);
    cli.ok("deliver remove home");
  }

  @Test
  void a_revert_and_a_shift_withdraw_what_they_take_away_and_a_deletion_does_not()
      throws Exception {
    put("undo", row("AAA", 0, 10), row("AAA", 1, 20));
    set("undo", "-n undo -f shef");
    String dew =
        "station,time,dew_point_temperature[Cel]\nAAA,2024-06-01T00:00Z,0\nAAA,2024-06-01T05:00Z,0\n";
    cli.ok("put - --network=undo --source=dew", dew);
    take("undo");
    cli.ok("revert --yes --source=dew");
    assertThat(messages())
        .startsWith("DH0000/TDIRZ M", "DH0500/TDIRZ M", "DH0000/TAIRZ 50.0/XRIRZ 50.0");

    String shift =
        cli.ok("shift -s undo/AAA --from=2024-06-01T01:00 --to=2024-06-01T02:00 --by=30min");
    assertThat(messages()).contains("DH0100/TAIRZ M/XRIRZ M", "DH0130/TAIRZ 68.0/XRIRZ 50.0");
    cli.ok("shift --withdraw=" + found("--withdraw (\\S+)", shift));
    assertThat(messages()).contains("DH0130/TAIRZ M/XRIRZ M", "DH0100/TAIRZ 68.0/XRIRZ 50.0");

    cli.ok("delete --yes -s undo/AAA --from=2024-06-01T00:00Z --to=2024-06-01T00:30Z");
    assertThat(messages()).isEmpty();
    cli.ok("deliver remove undo");
  }

  /** The SHEF messages of 1 June since the last call, from their times on. */
  private List<String> messages() throws Exception {
    awaitSent("undo");
    String text = String.join("", files(out).values());
    take("undo");
    return text.lines().map(line -> line.replace(".AR AAA 20240601 Z ", "")).toList();
  }

  @Test
  void a_large_revert_and_a_flag_withdraw_the_rows_that_met_a_condition() throws Exception {
    set("warm", "-n warm --where=temp>15Cel");
    putSeconds(30_000, 20);
    String commit = found("(?m)^(\\d+),", cli.ok("commits --limit=1 -f csv"));
    awaitSent("warm");
    putSeconds(12_000, 25);
    cli.ok(
        "flag -s warm/S1 -v temp --as=bad --reason=sun --from=2024-06-01T00:00 --to=2024-06-01T00:10");
    awaitSent("warm");
    cli.ok("revert --yes --commit=" + commit);
    awaitSent("warm");

    var received = rows(files(out).values());
    received.values().removeIf(Map::isEmpty);
    var expected = rows(List.of(cli.ok("get -f csv -n warm --where=temp>15Cel")));
    assertThat(expected).hasSize(12_000 - 600);
    assertThat(received.equals(expected)).as("%d rows were received", received.size()).isTrue();
    assertThat(files(out).values()).allMatch(file -> file.lines().count() <= 20_001);
    cli.ok("deliver remove warm");
  }

  private static void putSeconds(int count, int celsius) {
    put(
        "warm",
        IntStream.range(0, count)
            .mapToObj(
                n -> "S%d,%s,%d,%d\n".formatted(n % 3, START.plusSeconds(n / 3), celsius, celsius))
            .toArray(String[]::new));
  }

  @Test
  void a_column_may_be_named_by_its_heading_and_is_refused_if_it_cannot_be_filled()
      throws Exception {
    cli.ok(
        "put - --network=soil --station=A",
        "time,soil_temperature[Cel]@-0.1\n2024-06-01T00:00Z,7\n");
    cli.ok(
        "put - --network=soil --zone=UTC",
        """
        "TOA5","B","CR1000","1","OS","CPU:a.CR1","1","Hourly"
        "TIMESTAMP","RECORD","AirTC_Avg"
        "TS","RN","Deg C"
        "","","Avg"
        "2024-06-01 01:00:00",0,21.5
        "2024-06-01 02:00:00",1,22.5
        """);

    assertThat(
            cli.refused(
                "deliver set soil -n soil --every=1h --column=TS=soil_temperature --to=file:" + out,
                ""))
        .contains("TS would be empty", "soil_temperature[Cel]@-0.1");
    set("soil", "-s soil/B --from=2024 --column=T=AirTC_Avg");
    assertThat(take("soil"))
        .containsExactly("B,2024-06-01T01:00:00Z,21.5", "B,2024-06-01T02:00:00Z,22.5");
    cli.ok("deliver remove soil");
  }

  @Test
  void a_backlog_of_many_days_is_counted_in_part_and_sent_whole() throws Exception {
    put(
        "years",
        IntStream.range(0, 1_100)
            .mapToObj(day -> row("A", 12 - 24 * day, day % 30))
            .toArray(String[]::new));
    Path folder = out.resolve("later");
    cli.ok("deliver set years -n years --every=1s --from=2000 --to=file:" + folder);
    assertThat(listed("years")).contains(",50+,");

    Files.createDirectory(folder);
    awaitSent("years");
    assertThat(files(folder).values().stream().map(file -> file.lines().count() - 1))
        .containsExactly(1_000L, 100L);
    assertThat(rows(files(folder).values()))
        .isEqualTo(rows(List.of(cli.ok("get -f csv -n years"))));
    cli.ok("deliver remove years");
  }

  /** The schedule is a year, so that a round covers several steps, and a test starts it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void the_files_together_equal_get_after_any_changes(int seed) {
    var random = new Random(seed);
    String name = "any" + seed;
    put(
        name,
        IntStream.range(0, 3)
            .mapToObj(n -> row("S" + n, 0, 0) + row("S" + n, 95, 0))
            .toArray(String[]::new));
    cli.ok(
        "deliver set %s -n %1$s --every=52w --from=2024-06-01T12:00 --to=file:%s"
            .formatted(name, out));
    var undoable = new ArrayList<String>();
    for (int step = 0; step < 40; step++) {
      change(name, random, undoable);
      if (random.nextInt(3) == 0 && !listed(name).matches("[^,]*,ok,[^,]*,0,.*")) {
        cli.ok("deliver " + name + " --test");
      }
      if (listed(name).matches("[^,]*,ok,[^,]*,0,.*")) {
        var expected = rows(List.of(cli.ok("get -f csv --from=2024-06-01T12:00 -n " + name)));
        var received = rows(files(out).values());
        received
            .entrySet()
            .removeIf(row -> row.getValue().isEmpty() && !expected.containsKey(row.getKey()));
        assertThat(received).as("seed %d, step %d", seed, step).isEqualTo(expected);
        assertThat(received.keySet()).allMatch(key -> key.get(2).compareTo("2024-06-01T12") >= 0);
      }
    }
    assertThat(files(out)).hasSizeGreaterThan(4);
    cli.ok("deliver remove " + name);
  }

  private static void change(String network, Random random, List<String> undoable) {
    String station = "S" + random.nextInt(3);
    Instant from = START.plus(Duration.ofHours(random.nextInt(96)));
    String of = "-s %s/%s -v temp --reason=test ".formatted(network, station);
    String period =
        of
            + "--from=%s --to=%s"
                .formatted(from, from.plus(Duration.ofHours(1 + random.nextInt(30))));
    String day = from.toString().substring(0, 10);
    String done =
        switch (random.nextInt(9)) {
          case 0 -> cli.ok("flag --as=bad " + period);
          case 1 ->
              cli.ok(
                  "flag --as=bad "
                      + of
                      + "--zone=-07:00 --from="
                      + day
                      + " --to="
                      + LocalDate.parse(day).plusDays(1));
          case 2 -> cli.ok("adjust --offset=1Cel " + period);
          case 3 -> cli.ok("compact").substring(0, 0);
          case 4, 5 ->
              undoable.isEmpty()
                  ? ""
                  : cli.ok("revert --yes --commit=" + undoable.removeLast()).substring(0, 0);
          default ->
              put(
                  network,
                  random
                      .ints(0, 96)
                      .distinct()
                      .limit(1 + random.nextInt(40))
                      .mapToObj(hour -> row(station, hour, random.nextInt(30)))
                      .toArray(String[]::new));
        };
    Pattern.compile("commit (\\d+)")
        .matcher(done)
        .results()
        .limit(1)
        .forEach(commit -> undoable.add(commit.group(1)));
  }

  @Test
  void a_backlog_outlasts_an_outage_in_pieces_that_fit_and_shows_without_secrets()
      throws Exception {
    try (var receiver = new Receiver();
        var hook = new Hook()) {
      receiver.isDown = true;
      receiver.bytesMax = 500_000;
      cli.ok("alerts feeds --set=undelivered --for=1s --webhook=" + hook.url());
      cli.ok("deliver set big -n big --every=1s --header=X-Key:SECRETKEY --to=" + receiver.url());
      put(
          "big",
          IntStream.range(0, 45_000)
              .mapToObj(
                  n -> "S%d,%s,%d,50\n".formatted(n % 3, START.plusSeconds(n / 3 * 8L), n % 30))
              .toArray(String[]::new));

      assertThat(hook.next(() -> {}).getString("text"))
          .contains("feeds firing: delivery big", "HTTP status 503")
          .doesNotContain("SECRET");
      assertThat(listed("big"))
          .contains("big,failing,,45000,1s,http://127.0.0.1:", "HTTP status 503")
          .doesNotContain("SECRET");
      assertThat(cli.refused("deliver big --test", ""))
          .contains("HTTP status 503")
          .doesNotContain("SECRET");
      eventually(
          "the metrics",
          () ->
              assertThat(node.page("/metrics"))
                  .contains(
                      "mesohub_delivery_failing{delivery=\"big\"} 1.0",
                      "mesohub_delivery_backlog{delivery=\"big\"} 45000.0"));

      receiver.isDown = false;
      awaitSent("big");
      assertThat(rows(receiver.files.values()))
          .isEqualTo(rows(List.of(cli.ok("get -f csv -n big"))));
      assertThat(receiver.files.values().stream().mapToLong(file -> file.lines().count() - 1).sum())
          .isEqualTo(45_000);
      assertThat(hook.next(() -> {}).getString("text")).contains("feeds resolved: delivery big");
      cli.ok("deliver remove big");
      cli.ok("alerts feeds --remove");
    }
  }

  @Test
  void a_recipient_gets_its_own_columns_units_and_ids_and_nothing_private() throws Exception {
    String wide =
        "station,time,air_temperature[Cel],indoor_temperature[Cel],pond[m],gate[m],lwe_thickness_of_precipitation_amount[mm]/3600s\n";
    cli.ok("put - --network=own", wide + "A,2024-06-01T00:00Z,10,21.5,7.25,1234,25.4\n");
    cli.ok("put - --network=own", "station,time,air_temperature[degF]\nB,2024-06-03T00:00Z,41\n");
    cli.ok("put - --network=own", "station,time,air_temperature[Cel]\nC,2024-06-03T00:00Z,3\n");
    cli.ok("station set own/A --id=nws=AAAU1");
    cli.ok("station set own/B --id=nws=BBBU1");
    cli.ok("access show own pond");

    assertThat(
            set(
                "own",
                "-n own --from=2024 --station-ids=nws --units=us --zone=-07:00 --column=ID=station,AT=time,T=temp,RAIN=rain_1h,LEVEL=pond,RH=humidity"))
        .contains("without an identifier nws are not sent: own/C", "the column RH has no value");
    awaitSent("own");
    assertThat(files(out).values())
        .containsExactly(
            """
            ID,AT,T,RAIN,LEVEL,RH
            AAAU1,2024-05-31T17:00:00-07:00,50.0,1.0,7.25,
            BBBU1,2024-06-02T17:00:00-07:00,41.0,,,
            """);
    take("own");
    assertThat(cli.said("deliver list", "")).contains("are not sent: own/C");
    cli.ok("station set own/C --id=nws=CCCU1");
    assertThat(take("own")).containsExactly("CCCU1,2024-06-02T17:00:00-07:00,37.4,,,");
    assertThat(set("own", "-s own/B -f json --column=T=temp --test"))
        .contains("continues where it was");
    assertThat(files(out).values())
        .containsExactly(
            "[\n{\"station\":\"B\", \"time\":\"2024-06-03T00:00:00Z\", \"T\":5.0}\n]\n");
    take("own");
    assertThat(set("own", "-n own --from=2023")).doesNotContain("continues");
    assertThat(String.join("\n", take("own"))).contains("7.25").doesNotContain("21.5", "1234");
    assertThat(
            cli.refused("deliver set own -n own --every=1h --column=G=gate --to=file:" + out, ""))
        .contains("gate");

    cli.ok("station set own/B --id=nws=AAAU1");
    assertThat(
            cli.refused("deliver set own -n own --every=1h --station-ids=nws --to=file:" + out, ""))
        .contains("own/A and own/B would both be sent as AAAU1");
    cli.ok("deliver remove own");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"csv", "tsv", "json", "ndjson", "html", "parquet", "arrow", "wis2box", "shef"})
  void a_format_is_that_of_get(String format, @TempDir Path other) throws Exception {
    cli.ok("station set fixed/AAA --wigos=0-20000-0-10001 --lat=50 --lon=8 --elevation=100");
    set(format, "-s fixed/AAA --from=2024 -f " + format);
    awaitSent(format);
    cli.ok("deliver remove " + format);
    cli.ok("get -s fixed/AAA -f %s -o %s".formatted(format, other.resolve("get")));
    assertThat(files(out).values()).containsExactly(files(other).get("get"));
  }

  @Test
  void each_month_of_a_stations_record_gets_one_report() throws Exception {
    put("months", row("A", 12, 10), row("A", 24 * 70, 20), row("B", 24 * 70, 30));
    cli.ok(
        "deliver set months -n months --report --every=month --from=2024-05 -f json --to=file:"
            + out);
    awaitSent("months");
    assertThat(
            files(out).keySet().stream()
                .map(name -> name.replaceFirst("^months_\\d{8}T\\d{9}Z_", "")))
        .containsExactly("A_2024-06.json", "A_2024-07.json", "A_2024-08.json", "B_2024-08.json");
    assertThat(files(out).lastEntry().getValue()).contains("August 2024");
    cli.ok("deliver remove months");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --every=1h --to=file:/tmp                                   | give --network, --station
          --group=state=IA --every=1h --to=file:/tmp                  | whoever may put
          -s NONE --every=1h --to=file:/tmp                           | selects no station
          -n fixed --every=often --to=file:/tmp                       | is not a duration
          -n fixed --every=1h --to=file:out                           | the whole path
          -n fixed --every=1h --to=ftp://me:SECRET@localhost/         | expected file:/FOLDER
          -n fixed --every=1h --to=sftp://me:SECRET@localhost/        | needs the fingerprint
          -n fixed --every=1h --to=http://me:SECRET@local{host/       | not valid
          -n fixed --every=1h --to=mailto:a@localhost,b@localhost     | one address
          -n fixed --every=1h --to=file:/tmp --header=A:SECRET        | only to HTTP
          -n fixed --every=1h --to=file:/tmp -f mesowest              | the format mesowest
          -n fixed --every=1h --to=file:/tmp -f wis2box --units=us    | fixed columns
          -n fixed --every=1h --to=file:/tmp --column=T=temprature    | temprature
          -n fixed --every=1h --to=file:/tmp --report                 | month or year
          """)
  void a_mistake_is_refused_with_its_cause(String options, String cause) {
    assertThat(cli.refused("deliver set wrong " + options, ""))
        .contains(cause)
        .doesNotContain("SECRET");
    assertThat(cli.ok("deliver list")).doesNotContain("wrong");
  }

  @Test
  void the_data_folder_and_a_missing_one_get_no_file() {
    for (Path folder : List.of(data, out.resolve("unmounted"))) {
      assertThat(
              cli.refused("deliver set where -n fixed --every=1d --test --to=file:" + folder, ""))
          .containsAnyOf("is in the node's data folder", "has no folder");
    }
    assertThat(out).isEmptyDirectory();
    cli.ok("deliver remove where");
  }
}
