package org.mesohub.cli.station;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** The commands that edit stations, against one node. Each test has its own station. */
class StationCommandsIT {
  @TempDir static Path folder;
  private static NodeFixture node;

  private record Run(int exit, String out, String err) {
    String find(String regex) {
      return Pattern.compile(regex).matcher(out).results().findFirst().orElseThrow().group(1);
    }

    /** Runs the command that it names as its undo. */
    Run undo(String more) {
      return ok(find("undo with: mesohub (.*)") + more);
    }
  }

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    var rows = new StringBuilder("network,station,time,TMPF,latitude[deg],longitude[deg]\n");
    for (String id : List.of("MOVE", "SET", "OLD", "ADJ", "FLAG", "OWN")) {
      for (int month = 1; month <= 3; month++) {
        rows.append(
            "7,%s,2024-0%d-01T00:00:00Z,50.0,%s\n"
                .formatted(id, month, id.equals("OWN") ? "40,-111" : ","));
      }
    }
    node.put(rows.toString().getBytes(UTF_8));
    node.put(
        "network,station,latitude,longitude,elevation_m,owner\n7,MOVE,40,-111,1400,\n7,SET,40,-111,1400,Farm\n"
            .getBytes(UTF_8));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Run run(String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    String[] words =
        Pattern.compile("'[^']*'|\\S+")
            .matcher(line)
            .results()
            .map(word -> word.group().replace("'", "").replace("DIR", folder.toString()))
            .toArray(String[]::new);
    return new Run(Cli.run(words, console), out.toString(UTF_8), err.toString(UTF_8));
  }

  private static Run ok(String line) {
    Run run = run(line);
    assertThat(run.exit).as(run.err).isZero();
    return run;
  }

  /** The kind, name, value and period of each row. */
  private static List<String> show(String arguments) {
    return ok("station show " + arguments)
        .out
        .lines()
        .skip(1)
        .map(row -> row.replaceFirst("^7,\\w+,(.*?)(,[^,]*){7}$", "$1").replace("T00:00:00Z", ""))
        .toList();
  }

  @Test
  void a_move_keeps_the_past_and_later_moves_but_not_the_elevation() {
    Run later = ok("station move MOVE --on 2024-03 --lat 42 --lon -113 --elevation '1000 ft'");
    Run earlier = ok("station move -s MOVE -n 7 --at 2024-02 --lat 41 --lon 112W");

    assertThat(earlier.out).contains("from 2024-02-01 00:00 to 2024-03-01 00:00 UTC");
    assertThat(earlier.err).contains("elevation of the new site is recorded as unknown");
    assertThat(show("MOVE"))
        .contains("field,longitude,-112,2024-02-01,2024-03-01", "field,longitude,-113,2024-03-01,")
        .filteredOn(row -> row.contains("elevation"))
        .containsExactly(
            "field,elevation_m,1400,,2024-02-01", "field,elevation_m,304.8,2024-03-01,");
    assertThat(show("MOVE --as-of " + later.find("commit (\\d+)")))
        .contains("field,latitude,40,,2024-03-01");
    assertThat(ok("station set MOVE --lat 43 --dry-run").err).contains("replaces 3 periods");
    assertThat(ok("stations -s MOVE").err).contains("moved");

    earlier.undo("");

    assertThat(ok("stations -s MOVE --moves").out)
        .endsWith("7,MOVE,,40,-111\n7,MOVE,2024-03-01T00:00:00Z,42,-113\n");
  }

  @Test
  void set_changes_and_clears_only_what_it_names() {
    ok("station set SET --wigos 0-20000-0-72572 --id COOP=42 --sensor TMPF --serial A");
    Run swap = ok("station set SET --sensor temperature --serial B --from 2024-02");
    ok("station set 7/SET --clear elevation,owner,coop --attribute mast=steel");

    assertThat(swap.out).contains("sensor of air_temperature was serial A");
    assertThat(show("SET"))
        .containsExactly(
            "field,latitude,40,,",
            "field,longitude,-111,,",
            "identifier,wigos,0-20000-0-72572,,",
            "sensor,air_temperature,serial A,,2024-02-01",
            "sensor,air_temperature,serial B,2024-02-01,",
            "attribute,mast,steel,,",
            "rows,,first and last,2024-01-01,2024-03-01");
  }

  @Test
  void both_ids_show_the_records_of_a_renamed_station() {
    ok("station note -s OLD 'new shield' --on 2024-02-01 --zone +01:00");
    ok("station rename OLD NEW");
    ok("station retire OLD --from 2025");

    assertThat(show("OLD"))
        .contains(
            "former_id,,OLD,,",
            "field,status,INACTIVE,2025-01-01,",
            "note,,new shield,2024-01-31T23:00:00Z,")
        .isEqualTo(show("NEW"));
    assertThat(ok("station remove NEW").err).contains("mesohub delete --station 7/NEW");
  }

  @Test
  void only_a_move_replaces_coordinates_in_rows_and_its_date_is_local() {
    assertThat(ok("station set OWN --lat 5 --lon 6 --time-zone America/Sao_Paulo").err)
        .contains("own coordinates, which take precedence");
    Run move = ok("station move OWN --on 2024-02-01 --lat 1 --lon 2 --elevation 3");
    assertThat(move.err).contains("replaces the coordinates");
    assertThat(move.out).contains("2024-02-01 00:00 America/Sao_Paulo");
    assertThat(ok("stations -s OWN --moves").out).endsWith("7,OWN,2024-02-01T03:00:00Z,1,2\n");
  }

  @Test
  void adjusted_values_are_marked_and_cannot_be_put_again() {
    String adjust = "adjust -s ADJ -v TMPF --from 2024-02 --offset '-1.5 Cel' --reason drift";
    String get = "get -s ADJ -v TMPF --to 2024-03";
    assertThat(ok(adjust + " --dry-run").out)
        .contains("covers 2 stored values; at 2024-02-01 00:00 UTC, 50.0 becomes 47.3 [degF]");
    String original = ok(get).out;

    Run done = ok(adjust);

    assertThat(ok(adjust).out).startsWith("nothing changed");
    assertThat(ok(get).out).endsWith("50.0,\n7,ADJ,2024-02-01T00:00:00Z,47.3,TMPF\n");
    assertThat(ok(get + " -f table").out).endsWith("47.3  temperature (°F)\n");
    assertThat(ok(get + " --raw").out).isEqualTo(original);
    assertThat(ok("latest -s ADJ -v TMPF --raw").out).endsWith(",50.0\n");
    assertThat(ok(get + " -f mesowest").err).contains("some values are adjusted");
    for (String file : List.of("DIR/a.csv --headings readable", "DIR/a.json", "DIR/a.xlsx")) {
      ok(get + " -o " + file);
      assertThat(run("put " + file.split(" ", -1)[0]).err).contains("be adjusted again");
    }
    assertThat(ok("commits -f table").out).contains("7/ADJ: temperature adjusted: offset -1.5");
    assertThat(ok("revert --yes --commit " + done.find("commit (\\d+)")).out).contains("1 edit");
    assertThat(ok(get).out).isEqualTo(original);
  }

  @Test
  void a_revert_counts_both_the_rows_and_the_list_of_a_source() throws IOException {
    for (String content :
        List.of(
            "network,station,latitude,longitude\n7,BOTH,40,-111\n",
            "network,station,time,TMPF\n7,BOTH,2024-01-01T00:00:00Z,50.0\n")) {
      Files.writeString(folder.resolve("both.csv"), content);
      ok("put DIR/both.csv");
    }

    assertThat(ok("revert --source both.csv --dry-run").out)
        .contains("remove 1 rows", "undo 1 edit");
    assertThat(ok("revert --source both.csv --yes").out).contains("1 rows removed", "1 edit");
  }

  @Test
  void a_stored_column_named_adjusted_is_shown_as_it_is() {
    node.put(
        "network,station,time,TMPF,adjusted\n8,TEXT,2024-01-01T00:00:00Z,50.0,by hand\n"
            .getBytes(UTF_8));

    assertThat(ok("get -s TEXT -f table").out).contains("by hand");
  }

  @Test
  void flags_are_listed_withdrawn_and_restored() {
    Run done = ok("flag FLAG -v TMPF,RELH --to 2024-03-01 --as bad --reason spider");
    String list = "flag --list -s FLAG -v temperature -f ndjson";

    assertThat(done.out).contains("covers 2 stored values", "covers 0 stored values");
    assertThat(ok(list).out.lines()).singleElement().asString().contains("\"reason\":\"spider\"");

    Run withdrawn = done.undo("");

    assertThat(ok(list).out).isEmpty();
    assertThat(ok(list + " --withdrawn").out).contains("spider");

    withdrawn.undo(" --yes");

    assertThat(show("FLAG")).contains("flag,air_temperature,bad,,2024-03-01");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "station move SET --lat 1 --lon 2|2|needs its time",
        "station move SET --lat 1 --from 2024|2|needs --lat and --lon",
        "station move 7/TYPO --lat 1 --lon 2 --from 2024|4|is not known",
        "station set SET --zone America/Denver|2|--time-zone",
        "station set SET --wigos 0-70000-0-X|2|not a WIGOS identifier",
        "station set SET --sensor TMPF|2|--clear sensor",
        "station set SET --clear colour|2|no such field",
        "station rename SET 8/OTHER|2|stays in its network",
        "station show TYPO|4|is not known",
        "flag -s FLAG -v TMPF --as bad|2|--reason",
        "flag --withdraw x --to 2024|2|undoes a whole edit",
        "adjust -s ADJ -v TMPF --offset -1.2 Cel --reason x|2|quote a value",
        "adjust -s ADJ -v TMPF --offset '-1,2 Cel' --reason x|2|a number and its unit",
        "adjust -s ADJ -v TMPF --gain 2 --rotate 3 --reason x|2|give one of"
      })
  void a_mistake_is_refused_with_the_next_step(String line, int exit, String message) {
    Run run = run(line);

    assertThat(run.err).contains(message);
    assertThat(run.exit).isEqualTo(exit);
  }

  @Test
  void findings_are_dismissed_and_maintenance_and_flags_are_ended() {
    var rows = new StringBuilder("network,station,time,air_temperature[Cel],battery_ok[]\n");
    Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    for (int i = 0; i < 50; i++) {
      rows.append("7,LIVE,%s,%d,0\n".formatted(now.minusSeconds(600L * i), i == 20 ? 30 : i % 2));
    }
    node.put(rows.toString().getBytes(UTF_8));
    String overview = "overview -s LIVE --format json";

    ok("station dismiss LIVE --check battery");
    assertThat(ok(overview).out).contains("\"check\":\"spike\"").doesNotContain("Battery low");
    Run dismissed = ok("station dismiss LIVE --var temperature");
    assertThat(ok(overview).out).contains("\"state\":\"ok\"");
    assertThat(run("station dismiss LIVE").err).contains("has no such finding");
    dismissed.undo("");

    ok("station maintain LIVE --to 2150-01-01");
    assertThat(ok("overview -s LIVE --format table").out).contains("maintenance", "2150-01-01");
    ok("station maintain LIVE --end");
    assertThat(ok(overview).out).contains("\"state\":\"suspect\"");

    ok("flag LIVE -v temperature --from 2024-01 --as bad --reason frozen");
    ok("flag LIVE -v temperature --from now-9h --to now-5h --as good --reason sound");
    String usable = "get -s LIVE --qc remove --to now-6h --where 'air_temperature > -9'";
    assertThat(ok(overview).out).contains("Flagged bad: temperature");
    Run ended = ok("flag LIVE --end --to now-1h");
    assertThat(ok(overview).out).contains("\"state\":\"ok\"");
    assertThat(ok(usable).out).contains("7,LIVE");
    ended.undo(" --yes");
    assertThat(ok(overview).out).contains("Flagged bad: temperature");
  }

  @Test
  void an_ended_adjustment_leaves_later_values_alone() {
    node.put(
        "network,station,time,air_temperature[Cel]\n7,DRIFT,2024-01-05T00:00Z,11\n7,DRIFT,2024-03-05T00:00Z,13\n"
            .getBytes(UTF_8));
    ok("adjust DRIFT -v temperature --from 2024-01 --offset '0.5 Cel' --reason drift");
    String id = ok("adjust DRIFT --list -f csv").out.lines().toList().get(1).split(",", -1)[7];
    ok("adjust DRIFT --to 2024-02 --end " + id);
    assertThat(ok("get -s DRIFT").out).contains(",11.5", ",13").doesNotContain("13.5");
  }

  @Test
  void ending_a_flag_does_not_extend_it_to_a_joined_station() {
    node.put(
        "network,station,time,TMPF\n7,WORN,2024-01-05T00:00Z,1\n7,SPARE,2024-02-05T00:00Z,2\n"
            .getBytes(UTF_8));
    ok("flag SPARE -v temperature --from 2024-01 --as bad --reason worn");
    ok("station rename WORN SPARE --join");
    assertThat(run("flag SPARE --end").err).contains("older than a join");
  }

  /** The value, the reason and the mark of each note, flag and adjustment. */
  private static List<String> marks(String station) {
    return ok("station show " + station)
        .out
        .lines()
        .map(row -> row.split(",", -1))
        .filter(cells -> cells[2].matches("note|flag|adjust"))
        .map(cells -> String.join("|", cells[4], cells[8], cells[13]))
        .toList();
  }

  @Test
  void repeating_a_note_changes_its_public_mark() {
    assertThat(ok("station set 7/NOTED --name Mill --attribute mast=steel --public").err)
        .contains("mesohub access show 7 attribute:mast");
    ok("station note NOTED Mown --on 2024-02");
    assertThat(marks("NOTED")).containsExactly("Mown||");

    Run published = ok("station note NOTED Mown --public");
    assertThat(published.out).contains("public note 'Mown', dated 2024-02-01", "was private");
    assertThat(ok("station note NOTED Mown --on 2024-02 --public").out).contains("nothing changed");
    ok("station rename NOTED MILL");
    assertThat(marks("MILL")).containsExactly("Mown||yes");

    Run hidden = ok("station note MILL Mown --on 2024-02");
    assertThat(marks("MILL")).containsExactly("Mown||");
    assertThat(marks("NOTED --as-of " + published.find("commit (\\d+)"))).containsExactly("Mown||");
    hidden.undo("");
    assertThat(marks("MILL")).containsExactly("Mown||yes");
  }

  @Test
  void repeating_a_rule_changes_its_public_mark_but_no_value() {
    node.put("network,station,time,TMPF\n7,MARKED,2024-02-02T00:00:00Z,50\n".getBytes(UTF_8));
    String adjust = "adjust -s MARKED -v TMPF --from 2024-02 --offset '1 degF' --reason ";
    ok(adjust + "secret");
    ok(adjust + "drift --public");
    ok("flag -s MARKED -v TMPF --from 2024-01 --as suspect --reason ice --public");
    ok("flag -s MARKED --end --to 2024-02");
    assertThat(marks("MARKED")).containsExactly("offset 1 [degF]|drift|yes", "suspect|ice|yes");
    assertThat(ok("get -s MARKED -v TMPF").out).contains("Z,51");

    ok("adjust -s MARKED -v TMPF --from 2024-02 --gain 2 --reason later");
    assertThat(run(adjust + "drift").err).contains("would then apply after");
  }
}
