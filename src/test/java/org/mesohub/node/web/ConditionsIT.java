package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/** The meaning of conditions, variable names and options on a node. */
class ConditionsIT {
  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder);
    client = new NodeClient(node.port());
    put(
        """
        network,station,time,air_temperature[degF],P24I,Battery[V],CO2[ppm],Door state,Count
        own,A,2020-01-01T00:00Z,30,0.5,12.1,400,open,1
        own,A,2020-01-02T00:00Z,32,0,11.7,420,shut,2
        own,A,2020-01-03T00:00Z,70,0.1,11.8,440,half open,3
        """);
    put("network,station,time,rain[1],precip[1]\ntips,D,2021-01-01T00:00Z,7,3\n");
    put("network,station,time,temp[1]\nword,B,2021-01-01T00:00Z,0.7\n");
    put(
        """
        network,station,time,solar[V],surface_downwelling_shortwave_flux_in_air[W/m2],SKNT,DRCT
        panel,C,2021-01-01T00:00Z,13,0,15,270
        panel,C,2021-01-01T12:00Z,11,800,5,270
        """);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void put(String text) {
    node.put(text.getBytes(UTF_8));
  }

  private static List<String> rows(String command, String... more) {
    return client
        .mesohub((command + "|" + String.join("|", more)).split("\\|"))
        .lines()
        .skip(1)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          air_temperature<=32       | english | 2
          air_temperature<=32       | source  | 2
          air_temperature<=32       | metric  | 3
          TMPF>31                   | metric  | 2
          rain>0.2                  | english | 1
          Battery<11.8              | english | 1
          Battery=11.8              | source  | 1
          CO2>=420 ppm              | source  | 2
          Count in (1,3)            | source  | 2
          Door state=half open      | source  | 1
          Door state in (open,shut) | source  | 2
          """)
  void rows_and_counts_agree(String where, String units, int rows) {
    assertThat(rows("get|-n|own|-v|TMPF", "--where", where, "--units", units)).hasSize(rows);
    assertThat(client.mesohub("get", "-n", "own", "--count", "--where", where, "--units", units))
        .isEqualTo(rows + "\n");
  }

  @Test
  void the_node_applies_the_units_of_a_request() {
    var http = new HttpProbe(node.port(), HttpClient.newHttpClient());
    String request =
        """
        {"units":"english","selection":{"networks":["own"],
         "where":[{"variable":"air_temperature","op":"LE","values":["31"]}]}}\
        """;

    assertThat(http.send(http.json("Latest", request)).expect(200).text())
        .contains("2020-01-01")
        .doesNotContain("2020-01-03");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Batery<12       | the nearest known names are Battery
          Battery<12 hPa  | cannot be converted to its unit 'V'
          Battery=low     | is not a number
          Count>1 m       | has no unit
          Door state>1    | texts can be compared with
          eastward_wind>1 | derive
          """)
  void a_condition_that_cannot_match_is_refused(String where, String message) {
    assertThatThrownBy(() -> rows("get|-n|own", "--where", where)).hasMessageContaining(message);
    assertThatThrownBy(() -> rows("get|-n|own|--count", "--where", where))
        .hasMessageContaining(message);
  }

  @Test
  void a_common_name_yields_to_an_own_column() {
    assertThat(rows("get|-n|own|-v|temp,rain")).startsWith("own,A,2020-01-01T00:00:00Z,30,0.5");
    assertThat(rows("get|-n|word|-v|temp|--where|temp>0.5"))
        .containsExactly("word,B,2021-01-01T00:00:00Z,0.7");
    assertThat(rows("get|-n|own|-v|Door state")).startsWith("own,A,2020-01-01T00:00:00Z,open");
    assertThat(client.mesohub("stations", "-n", "own", "--var", "precipitation")).contains("own,A");
  }

  @Test
  void a_condition_on_an_own_column_ignores_the_variable_of_that_common_name() {
    assertThat(rows("get|-n|panel|-v|solar|--where|solar<12"))
        .containsExactly("panel,C,2021-01-01T12:00:00Z,11");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          own&var=temp                          | air_temperature,degF,70.0
          own&var=temp&where=temp%3C40          | air_temperature,degF,32.0
          own&var=Rainfall                      | precipitation,[in_i],0.5
          tips&var=rain                         | rain,1,7.0
          tips&var=precip                       | precip,1,3.0
          panel&var=solar                       | solar,V,13.0
          panel&var=eastward_wind&units=english | eastward_wind,[kn_i],15.0
          panel&var=solar&units=english&where=eastward_wind%3C10 | solar,V,11.0
          """)
  void statistics_resolve_names_as_rows_do(String query, String greatest) {
    assertThat(client.get("/stats.csv?stat=max&every=all&network=" + query))
        .hasLineCount(2)
        .contains(",all," + greatest + ",");
  }

  @Test
  void statistics_say_that_a_tested_variable_must_be_derived() {
    String[] command = "stats -n own -v temp -w dewpt>1".split(" ", -1);

    assertThat(RecoveryRig.run(node, command).succeeded().err()).contains("--derive computes it");
  }

  @Test
  void conditions_on_derived_values_come_before_limits_counts_and_latest_rows() {
    var random = new Random(51);
    var text =
        new StringBuilder(
            "network,station,time,air_temperature[Cel],RELH,dew_point_temperature[Cel]\n");
    for (int i = 0; i < 3_000; i++) {
      text.append(
          "moist,S%d,%s,%d,%d,%s\n"
              .formatted(
                  i % 3,
                  Instant.ofEpochSecond(1_000_000_000 + 600L * i),
                  random.nextInt(30),
                  20 + random.nextInt(80),
                  i % 7 == 0 ? random.nextInt(25) : ""));
    }
    put(text.toString());
    String read = "|-n|moist|-v|dew_point_temperature|--derive|--units|english";
    String where = "--where=dew_point_temperature>70";
    List<String> expected =
        rows("get" + read).stream()
            .filter(row -> Double.parseDouble(row.split(",", -1)[3]) > 70)
            .toList();
    List<String> latest =
        List.of(",S0,", ",S1,", ",S2,").stream()
            .map(id ->
                expected.stream().filter(row -> row.contains(id)).reduce((a, b) -> b).orElseThrow())
            .toList();

    assertThat(expected).hasSizeBetween(50, 500);
    assertThat(rows("get" + read, where)).isEqualTo(expected);
    assertThat(rows("get" + read, where, "--limit=40")).isEqualTo(expected.subList(0, 40));
    assertThat(rows("latest" + read, where)).isEqualTo(latest);
    assertThat(rows("get|-n|moist|-v|RELH|--derive|--units|english", where))
        .hasSameSizeAs(expected);
    assertThat(client.mesohub(("get" + read + "|--count|" + where).split("\\|", -1)))
        .isEqualTo(expected.size() + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .unit=english     | write &.units
          .QC=remove        | write &.qc
          .quality=remove   | write &.qc
          .qc               | write &.qc=VALUE
          .derived=true     | write &.derive
          .scpoe=local      | write &.scope
          .formulaguard=off | write &.formulaGuard
          .since=3          | only to /events
          """)
  void a_misspelled_option_of_a_table_is_refused(String option, String message) {
    assertThat(client.get("/erddap/tabledap/network_own.csv?time&" + option)).contains(message);
  }

  @Test
  void other_options_of_erddap_are_ignored() {
    assertThat(client.table("own", "time&.draw=lines&.size=small&.vars=a&.trim=2&.land=over"))
        .hasSize(3);
    assertThat(client.get("/erddap/search/index.csv?searchFor=own&page=1&_=1"))
        .contains("network_own");
    assertThat(client.get("/erddap/search/index.csv?search=own")).contains("write &searchFor");
  }
}
