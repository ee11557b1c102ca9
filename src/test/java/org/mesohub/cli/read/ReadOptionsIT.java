package org.mesohub.cli.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.node.NodeFixture;

/** The options and notices that the commands that read rows share, against one node. */
class ReadOptionsIT {
  private static final String HEADING = "network,station,time,TMPF,RELH\n";
  private static final String MARCH = " -s UM01 --from 2018-03 --to 2018-04 --zone America/Denver";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static long firstCommit;
  private static Instant afterFirst;

  private record Run(int exit, String out, String err) {}

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    firstCommit =
        put(
            """
            um,UM01,2018-03-01T06:00:00Z,30,50
            um,UM01,2018-03-11T08:30:00Z,32.0,51
            um,UM01,2018-03-11T09:00:00Z,95,52
            um,UM02,2017-01-01T00:00:00Z,10,
            """);
    afterFirst = Instant.now().truncatedTo(ChronoUnit.MICROS);
    put(
        "um,UM01,2018-03-11T09:00:00Z,104,52\num,UM01,2018-05-01T00:00:00Z,60,53\num,UM03,2018-05-01T00:00:00Z,1,\n");
  }

  private static long put(String rows) {
    return node.put((HEADING + rows).getBytes(UTF_8)).getCommit();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Run run(boolean terminal, String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            terminal,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port(), "COLUMNS", "200"));
    String full = line.replace("DIR", folder.toString()).replace("FIRST", "" + firstCommit);
    int exit = Cli.run(full.split(" ", -1), console);
    return new Run(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static Run ok(String line) {
    Run run = run(false, line);
    assertThat(run.exit).as(run.err).isZero();
    return run;
  }

  @Test
  void a_zone_applies_to_the_range_and_to_the_times_shown() {
    assertThat(ok("get" + MARCH).out)
        .isEqualTo(
            HEADING
                + """
                um,UM01,2018-03-11T01:30:00-07:00,32.0,51
                um,UM01,2018-03-11T03:00:00-06:00,104,52
                """);
    assertThat(ok("latest -f ndjson" + MARCH).out).contains("\"2018-03-11T03:00:00-06:00\"");
    assertThat(ok("check --units english" + MARCH).out)
        .contains("TMPF,step,2018-03-11T01:30:00-07:00,2018-03-11T03:00:00-06:00,2,32.0,104.0,");
    assertThat(ok("export -o DIR/march" + MARCH).out).contains(": 2 rows");
    assertThat(ok("stats -v TMPF --stat count --every all" + MARCH).out).contains("[degF],2.0,");
    assertThat(ok("get --history" + MARCH).out).doesNotContain("Z,");
  }

  @Test
  void a_range_that_ends_at_time_0_is_bounded() {
    assertThat(ok("days --from 1970 --to 1970").out).hasLineCount(1);
  }

  @Test
  void an_earlier_time_is_read_as_its_commit() {
    for (String command :
        List.of("get", "latest", "stats -v TMPF", "indices -i TXx", "check", "flag --list")) {
      Run byTime = ok(command + " --as-of " + afterFirst);
      assertThat(byTime.out).isEqualTo(ok(command + " --as-of FIRST").out);
      assertThat(byTime.err).containsOnlyOnce("Z: commit " + firstCommit + "\n");
    }
    assertThat(ok("get --as-of now").out).isEqualTo(ok("get").out);
    assertThat(ok("export DIR/then --package --as-of " + afterFirst).out)
        .contains("4 rows at commit " + firstCommit);
    assertThat(ok("report -s UM01 --month 2018-03 -f table --as-of " + afterFirst).out)
        .contains("from commit " + firstCommit + ", as of");
    assertThat(node.page("/stats?var=TMPF&stat=max&every=all&as-of=" + afterFirst))
        .contains(",95.0,");
    for (String command : List.of("get", "report -s UM01", "workbook -o DIR/none.xlsx")) {
      Run early = run(false, command + " --as-of 2020-01-01");
      assertThat(early.exit).isEqualTo(4);
      assertThat(early.err).contains("the history of this cluster begins later");
    }
    assertThat(run(false, "get --as-of June").exit).isEqualTo(2);
  }

  @Test
  void an_earlier_commit_is_read() {
    assertThat(ok("get --as-of FIRST" + MARCH).out).endsWith(",95,52\n");
    for (String options : new String[] {"", " -s UM01", " -w TMPF>0", " -v TMPF,RELH"}) {
      assertThat(ok("latest" + options).out).contains("05-01T00:00:00Z,60,53\n");
      assertThat(ok("latest --as-of FIRST" + options).out)
          .contains(",95,52\n")
          .doesNotContain("UM03");
    }
    String highest = "stats -v TMPF --stat max --every all -s UM01";
    assertThat(ok(highest).out).contains(",104.0,");
    assertThat(ok(highest + " --as-of FIRST").out).contains(",95.0,");
    assertThat(node.page("/stats?var=TMPF&stat=max&every=all&as-of=" + firstCommit))
        .contains(",95.0,");
    assertThat(ok("check --as-of FIRST" + MARCH).out).contains(",2,0.0,35.0,");
    assertThat(ok("export DIR/past --as-of FIRST").out).contains("4 rows at commit " + firstCommit);
    assertThat(ok("export DIR/past").out).contains("6 rows");
    assertThat(ok("export DIR/past --as-of FIRST").out).contains("4 rows", "1 removed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "latest", "check", "stats -v TMPF"})
  void the_extension_chooses_the_format(String command) throws IOException {
    for (String extension : "csv tsv json xlsx parquet txt".split(" ", -1)) {
      assertThat(ok(command + " -o DIR/out." + extension + MARCH).out).isEmpty();
    }
    assertThat(folder.resolve("out.txt")).hasSameTextualContentAs(folder.resolve("out.csv"));
    assertThat(folder.resolve("out.tsv")).content().startsWith("network\tstation\t");
    assertThat(folder.resolve("out.json")).content().contains("\"UM01\"");
    assertThat(Files.readString(folder.resolve("out.parquet"), ISO_8859_1))
        .startsWith("PAR1")
        .contains("UM01");
    try (var book = new ZipFile(folder.resolve("out.xlsx").toFile())) {
      assertThat(book.getInputStream(book.getEntry("xl/worksheets/sheet1.xml")))
          .asString(UTF_8)
          .contains("UM01", "air_temperature");
    }
    Run terminal = run(true, command + " -f xlsx");
    assertThat(terminal.exit).isEqualTo(2);
    assertThat(terminal.err).contains("not written to a terminal");
  }

  @Test
  void every_registered_format_is_served_by_commands_and_routes() {
    for (String format : OutputFormat.names()) {
      for (String command : List.of("get", "stats -v TMPF", "stations")) {
        assertThat(ok(command + " -f " + format).out).containsPattern("^PK|^PAR1|UM01");
      }
      for (String path : List.of("/stats.%s?var=TMPF", "/erddap/tabledap/observations.%s")) {
        // ERDDAP's .html is a form.
        String url = path.formatted(format).replace("observations.html", "observations.htmlTable");
        assertThat(node.page(url)).as(url).containsPattern("^PK|^PAR1|UM01");
      }
    }
  }

  @Test
  void every_missing_name_is_explained() {
    assertThat(ok("get -n um,un -s UM02,UM99 -v TMPF,RELH").err)
        .contains("network un is unknown", "station UM99 is unknown", "no values of RELH")
        .hasLineCount(3);
  }

  @Test
  void lists_have_typed_json() {
    assertThat(ok("days --to 2018 -f ndjson").out)
        .matches("\\{\"day\":\"2017-01-01\",\"rows\":1,\"version\":\\d+,\"networks\":\"um\"}\n");
    assertThat(ok("stations -s UM02 -f json").out)
        .startsWith("[{\"network\":\"um\",\"station\":\"UM02\",\"latitude\":null,")
        .contains("\"last\":\"2017-01-01T00:00:00Z\",\"rows\":1,");
    assertThat(ok("objects -f json").out).isEqualTo("[]\n");
    assertThat(ok("get --rejects -f json").out).isEqualTo("[]\n");
  }

  @Test
  void people_get_readable_headings_and_programs_the_released_ones() {
    assertThat(run(true, "latest").out).contains("  temperature (°F)  relative humidity (%)");
    assertThat(ok("latest").out).startsWith(HEADING);
    assertThat(ok("latest --headings dictionary").out)
        .startsWith("network,station,time,air_temperature[[degF]],relative_humidity[%]\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "get -s UM99 | station UM99 is unknown; the nearest names are UM01",
        "get --count -s um01 | station um01 is unknown; the nearest names are UM01",
        "latest -n un | network un is unknown; the nearest names are um",
        "stations -s um/UM9 | station um/UM9 is unknown; the nearest names are um/UM01",
        "check -s UM02 --from 2018 | UM02: the record runs from 2017-01-01T00:00:00Z to 2017-01",
        "export DIR/none --from 2019 | no rows: the record runs from 2017",
        "days --from 2019 | no rows: the record runs from 2017",
        "get -s UM01 --from 2018-04 --to 2018-05 | a gap",
        "get -s UM01,UM02 --from 2018 | no rows of station UM02",
        "get -w TMPF>200 | none matches the conditions",
        "get -w SKNT>2 | a condition tests SKNT, and the stored variables are air_temperature",
        "get --bbox 1,2,3,4 | no position is inside the box",
        "get -s UM03 --as-of FIRST | there were none at commit",
        "get -s UM02 -v TMPF,RELH | no values of RELH: the selected stations have air_temperature",
        "get -s UM01 -v DWPF | try --derive",
        "get -s UM01 -v dewpt | try --derive",
        "stats -s UM01 -v TMPF -w heat_index>0F --min-coverage 1 --cadence 1h | no period has",
        "stats -s UM99 -v TMPF | station UM99 is unknown",
        "stats -s UM01 -v TMPF,rain | no values of rain",
        "stats -s UM01 -v wind | no values of wind",
        "stats -s UM01,UM02 -v RELH | station UM02 has rows but no result",
        "stats -s UM01 -v TMPF -w TMPF>200 | none matches the conditions",
        "stats -s UM01 -v TMPF --min-coverage 1 --cadence 1h | no period has enough values",
      })
  void what_is_missing_is_explained(String line, String hint) {
    assertThat(ok(line).err).contains(hint).hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get -s um/UM01,UM02 -n um -v TMPF,relative_humidity",
        "get -s UM01,UM02 --limit 1",
        "get -s UM01 -v DWPF,heat_index --derive",
        "stats -s UM01 -v TMPF,RELH",
        "stats -s UM01 -v temp,humidity",
        "get -s UM01 --from 2100 -q"
      })
  void nothing_is_said_if_nothing_is_missing(String line) {
    assertThat(ok(line).err).isEmpty();
  }

  @Test
  void a_check_that_misses_no_rows_prints_only_its_summary() {
    assertThat(ok("check -s UM01 -v temp").err.lines())
        .allMatch(line -> line.contains("1 finding") || line.contains("not checked"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "days --zone UTC | --zone does not apply",
        "latest --zone Denver | America/Denver",
        "get -f mesowest --zone -07:00 | UTC times",
        "get --object a --as-of 1 | --as-of does not apply",
        "get --count -f xlsx | write text",
        "check -w TMPF>1 | --where does not apply",
        "check -v present_weather | has no checks",
        "check -f mesowest | only observations",
        "stats -v TMPF --qc mark | --qc mark does not apply",
        "stats | --var is required",
        "export DIR/no --bbox 1,2,3,4 | --bbox does not apply",
        "export -o DIR/no.csv | mesohub get -o",
        "export | name the folder",
      })
  void an_option_that_cannot_apply_is_refused(String line, String reason) {
    Run run = run(false, line);
    assertThat(run.exit).isEqualTo(2);
    assertThat(run.err).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"get -V", "stats --version"})
  void commands_print_the_version(String line) {
    assertThat(ok(line).out).startsWith("mesohub ");
  }
}
