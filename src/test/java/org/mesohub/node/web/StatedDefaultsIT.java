package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.federation.Organisations;

/** A default that is likely to surprise is stated, in a URL's headers as on the command line. */
class StatedDefaultsIT {
  private static final Pattern CODE = Pattern.compile("\"code\":\"(\\w+)\"");

  private static Organisations all;
  private static HttpProbe http;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    http = new HttpProbe(all.start("one").port());
    all.put(
        "one",
        "network,station,time,air_temperature[Cel],wind_speed_of_gust[m/s],surface_air_pressure[hPa]",
        "n,MAST,2020-01-01T00:00Z,1,9,1005",
        "n,MAST,2020-01-01T01:00Z,2,12,1005",
        "n,MAST,2020-01-01T02:00Z,3,16,1005");
    all.put(
        "one",
        "network,station,time,air_temperature[Cel],air_temperature_maximum[Cel]",
        "n,PORT,2020-01-01T00:00Z,1,4");
    all.run("one", "station set n/PORT --time-zone America/New_York");
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          station=MAST&var=temp                                               |
          station=PORT&var=temp&stat=mean&every=hour                          |
          station=PORT&var=temp&stat=mean&zone=UTC                            |
          station=PORT&var=temp&stat=max&zone=station                         |
          station=MAST&var=temp&every=year&from=2020-01-01&to=2020-12-31      | cut_at_end
          station=MAST&var=temp&every=year&from=2020-01-01&to=2021-01-01      |
          station=MAST&var=temp&every=month&from=2019-12-15                   | cut_at_start
          station=MAST&var=temp&every=year&from=2019-10-01&to=2020-10-01&from-start |
          station=MAST&var=temp&every=all&from=2020-01-01&to=2020-12-31       | last_day_excluded
          station=MAST&var=temp&from=2020-01-30&to=2020-01-31                 |
          station=PORT&var=temp&stat=days&where=temp%3E0C&zone=station        |
          station=MAST&var=temp&stat=hdd&units=metric                         |
          station=MAST&var=gust&stat=count&where=gust%3E15                    |
          station=MAST&var=temp&stat=count&where=surface_air_pressure%3E1020  |
          """)
  void statisticsStateWhatTheyAssume(String query, String expected) {
    // The second response comes from the result cache.
    for (int repeat = 0; repeat < 2; repeat++) {
      String header = http.get("/stats.csv?" + query).expect(200).header("mesohub-notices");
      assertThat(CODE.matcher(header).results().map(one -> one.group(1)))
          .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /indices.csv?index=TXx&from=2020-06-15&to=2021                    | whole_period
          /indices.csv?index=TXx&from=2020-01-01&to=2020-12-31&every=all    | last_day_excluded
          /indices.csv?index=hot=count(TX%3E=90)                            |
          /workbook.xlsx?from=2020-01-01&to=2020-01-31                      | last_day_excluded
          """)
  void indicesStateWhatTheyAssume(String url, String expected) {
    String header = http.get(url + "&station=MAST").expect(200).header("mesohub-notices");
    assertThat(CODE.matcher(header).results().map(one -> one.group(1)))
        .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
  }

  @Test
  void aBareThresholdIsInTheStoredUnitOnEveryInterface() {
    // All three gusts exceed 15 knots, the dictionary's unit, but only one exceeds 15 m/s.
    assertThat(
            http.get("/stats.json?station=MAST&var=gust&stat=min&where=gust%3E15")
                .expect(200)
                .text())
        .contains("\"m/s\", 16.0,");
    assertThat(all.attempt("one", "get -s MAST --count --where gust>15".split(" ")).out())
        .isEqualToIgnoringWhitespace("1");
    String request =
        "{\"selection\":{\"where\":[{\"variable\":\"gust\",\"op\":\"GT\",\"values\":[\"15\"]}]}}";
    assertThat(http.send(http.json("Query", request)).expect(200).text())
        .contains("\"time\":\"2020-01-01T02:00:00Z\"")
        .doesNotContain("T00:00:00Z", "T01:00:00Z");
  }

  @Test
  void aLimitHidesNoVariableThatTheStationLacks() {
    assertThat(
            all.attempt("one", "get -s MAST -v dew_point_temperature --limit 2".split(" ")).err())
        .contains("no values of dew_point_temperature");
    assertThat(all.attempt("one", "get -s MAST,PORT -v temp --limit 1".split(" ")).err())
        .doesNotContain("no rows", "no values");
  }
}
