package org.mesohub.cli.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** What commands print on a terminal of 80 columns, and that a pipe gets none of it. */
class TerminalTextIT {
  private static final int WIDTH = 80;

  @TempDir static Path folder;
  private static NodeFixture node;

  private record Run(String out, String err) {}

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    node.put(
        """
        network,station,time,TMPF,wind_speed[[mi_i]/h],lwe_thickness_of_precipitation_amount[[in_i]]/3600s,RELH,DWPF,DRCT
        a,US,2020-07-01T01:00:00Z,68,5,0.10,50,48,180
        a,US,2020-07-01T02:00:00Z,70,7,0.25,55,52,190
        """
            .getBytes(UTF_8));
    node.put(
        """
        network,station,time,air_temperature[Cel],surface_air_pressure[Pa]
        a,EU,2020-07-01T01:00:00Z,20.5,100430
        """
            .getBytes(UTF_8));
    run(false, "adjust -s US -v dewpt --offset=-1degF --from 2021 --to 2022 --reason test");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Run run(boolean terminal, String line) {
    return run(terminal, WIDTH, line);
  }

  private static Run run(boolean terminal, int width, String line) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var environment = Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port(), "COLUMNS", "" + width);
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            terminal,
            terminal,
            environment);
    String[] args =
        Stream.of(line.split(" "))
            .map(word -> word.replace('~', ' ').replace("DIR", folder.toString()))
            .toArray(String[]::new);
    assertThat(Cli.run(args, console)).as("%s", err).isZero();
    return new Run(out.toString(UTF_8), err.toString(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          get -s US | STATION: US
          latest -s US | precipitation, 1 h (in): 0.25
          stats -s US -v rain --every all | UNIT: in
          stats -s US -v rain --every all | BASIS: precipitation, 1 h
          stats -s US -v temp --every all | VARIABLE: temperature
          indices -s US -i TXx --units english | TXx (°F)
          overview -s US | wind speed (mph): 7
          overview -s EU | station pressure (hPa): 1004.3
          overview -s EU --units metric,surface_air_pressure=Pa | station pressure (Pa): 100430
          stations -s EU | VARIABLES: temperature, station pressure
          sensors list US | precipitation, 1 h (in)
          adjust --list | VALUE: offset -1 °F
          adjust --list | NAME: dew point
          """)
  void a_table_fits_and_has_labels_and_symbols(String line, String expected) {
    String table = run(true, line).out;

    assertThat(table).contains(expected).doesNotContain("[", "lwe_", "air_");
    assertThat(table.lines()).allMatch(one -> one.length() <= WIDTH);
  }

  @Test
  void a_table_in_a_pipe_or_a_file_has_every_column() {
    String piped = run(false, "get -s US -f table").out;
    run(true, "get -s US -f table -o DIR/rows.txt");

    assertThat(piped).hasLineCount(3).startsWith("NETWORK").contains("precipitation, 1 h (in)");
    assertThat(folder.resolve("rows.txt")).content(UTF_8).isEqualTo(piped);
  }

  @Test
  void a_wide_table_of_a_report_continues_below_with_all_its_columns() {
    String report = "report -s US --month 2020-07 -f table";
    String daily = "(?s).*Daily values\n(.*)\nSymbols.*";
    String fitted = run(true, 50, report).out.replaceFirst(daily, "$1");
    String piped = run(false, report).out.replaceFirst(daily, "$1");

    assertThat(piped.lines()).anyMatch(line -> line.length() > 50);
    assertThat(fitted.lines()).allMatch(line -> line.length() <= 50);
    assertThat(fitted.split("\\s+")).contains(piped.split("\\s+"));
  }

  @Test
  void a_split_variable_gets_a_hint_that_removes_the_split() {
    assertThat(run(true, "get -v temp").err)
        .containsPattern("a column for each unit: temperature \\(°., °.\\); --units metric");
    assertThat(run(true, "get -v temp --units metric").out).containsOnlyOnce("temperature");
    for (String options : new String[] {"--units metric", "-s US", "-q"}) {
      assertThat(run(true, "get -v temp " + options).err).doesNotContain("--units");
    }
    assertThat(run(false, "get -v temp").err).isEmpty();
  }

  @Test
  void sentences_have_labels_only_on_a_terminal() throws IOException {
    Files.writeString(
        folder.resolve("mast.csv"), "time,station,Wind (mph)\n2020-07-01T00:00Z,MAST,9\n");
    String put = "put DIR/mast.csv --dry-run";
    String flag =
        "flag -s US -v precipitation --from 2020 --to 2021 --as bad --reason test --dry-run";

    assertThat(run(true, put).err).contains("'Wind (mph)' is wind speed (mph)");
    assertThat(run(false, put).err).contains("'Wind (mph)' is wind_speed[[mi_i]/h]");
    assertThat(run(true, flag).out).contains("a/US: precipitation flagged bad");
    assertThat(run(false, flag).out)
        .contains("a/US: lwe_thickness_of_precipitation_amount flagged");
  }

  @Test
  void a_sensor_is_corrected_by_the_name_that_its_table_shows() {
    assertThat(run(true, "sensors set US precipitation,~1~h~(in)=mm --dry-run").out)
        .contains("2 stored values of Precipitation, in");
  }

  @Test
  void other_formats_keep_their_spelling_on_a_terminal() {
    assertThat(run(true, "get -s EU -f csv --headings readable").out)
        .contains(",air temperature (°C),");
    assertThat(run(true, "stats -s US -v rain -f csv").out)
        .contains(",[in_i],", ",lwe_thickness_of_precipitation_amount_1h,");
    assertThat(run(true, "stations -s EU -f csv").out)
        .contains("air_temperature surface_air_pressure");
  }
}
