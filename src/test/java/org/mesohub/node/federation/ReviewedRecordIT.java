package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/**
 * Reads give the reviewed record, say how many values they left out, and compare in the unit that
 * they show. The cluster {@code owner} has the rows, and {@code reader} is its partner.
 */
class ReviewedRecordIT {
  private static final String TEMPERATURE = "TMPF|air_temperature\\[.*";

  private static Organisations all;
  private static HttpProbe http;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    http = new HttpProbe(all.start("owner").port());
    all.start("reader");
    all.put(
        "owner",
        "network,station,time,air_temperature[Cel],air_temperature_qc",
        "hill,QC,2024-07-01T00:00Z,10,ok",
        "hill,QC,2024-07-01T06:00Z,75,ok",
        "hill,QC,2024-07-01T12:00Z,34,bad",
        "hill,QC,2024-07-01T18:00Z,40,ok",
        "hill,QC,2024-07-01T23:00Z,10,ok",
        "hill,LAST,2024-06-20T10:00Z,11,ok",
        "hill,LAST,2024-07-01T10:00Z,99,ok",
        "hill,LAST,2024-07-01T11:00Z,41,ok",
        "hill,NEVER,2024-07-01T11:00Z,99,ok");
    all.put(
        "owner",
        "network,station,time,air_temperature[degF],relative_humidity[%]",
        "hill,FAHR,2024-01-01T00:00Z,28,50",
        "hill,FAHR,2024-01-01T01:00Z,31,50",
        "hill,FAHR,2024-01-01T02:00Z,40,50",
        "hill,FAHR,2024-01-01T03:00Z,45,50");
    all.put(
        "owner",
        "network,station,time,air_temperature[Cel],indoor_temperature[Cel]",
        "home,HUT,2024-07-01T00:00Z,99,20",
        "home,HUT,2024-07-01T01:00Z,12,21");
    all.put(
        "owner",
        "network,station,time,precipitation_gauge_total[mm]",
        "gauges,POT,2024-07-01T00:00Z,412");
    var rain =
        new ArrayList<>(
            List.of("network,station,time,lwe_thickness_of_precipitation_amount[mm]/3600s"));
    for (int hour = 1; hour <= 72; hour++) {
      rain.add(
          "wet,RAIN,%s,1"
              .formatted(Instant.parse("2024-07-01T00:00:00Z").plusSeconds(3_600L * hour)));
    }
    all.put("owner", rain.toArray(String[]::new));
    all.run("owner", "station set wet/RAIN --time-zone UTC --lat 50 --lon 0");
    flag("wet/RAIN -v precipitation --from 2024-07-02 --to 2024-07-03");
    flag("wet/RAIN -v precipitation --from 2024-07-03T05:30Z --to 2024-07-03T07:30Z");
    flag("hill/QC -v temp --from 2024-07-01T18:00Z --to 2024-07-01T19:00Z");
    flag("hill/LAST -v temp --from 2024-07-01T11:00Z");
    flag("home/HUT -v indoor_temperature --from 2024-07-01T00:00Z");
    all.run("owner", "station set hill/LAST --wigos 0-826-0-LAST");
    all.partners("owner", "--share hill,home,wet", "reader", "");
  }

  private static void flag(String what) {
    all.run("owner", "flag -s " + what + " --as bad --reason test");
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  /** The cells of the first column whose heading matches a pattern, separated by spaces. */
  private static String column(String csv, String name) {
    List<String> lines = csv.lines().toList();
    List<String> headings = List.of(lines.get(0).split(",", -1));
    int at = headings.indexOf(headings.stream().filter(h -> h.matches(name)).findFirst().get());
    var cells = new ArrayList<String>();
    for (String line : lines.subList(1, lines.size())) {
      String cell = line.split(",", -1)[at];
      cells.add(cell.isEmpty() ? "-" : cell.replaceAll("\\.0+$", ""));
    }
    return String.join(" ", cells);
  }

  private static String temperatures(String at, String command) {
    return column(all.run(at, command + " -f csv"), TEMPERATURE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          owner  | get -s hill/QC -v temp                 | 10 - - - 10    | 3 values
          owner  | get -s hill/QC                         | 10 - - - 10    | 3 values
          owner  | get -s hill/QC --units english         | 50 - - - 50    | 3 values
          owner  | get -s hill/QC --limit 2               | 10 -           | 1 value
          owner  | get -s hill/QC --where temp>5          | 10 10          |
          owner  | get -s hill/QC --raw                   | 10 75 34 40 10 |
          owner  | get -s hill/QC --raw --qc remove       | 10 - - 40 10   | 2 values
          owner  | get -s hill/QC --qc keep               | 10 75 34 40 10 |
          owner  | get -s hill/QC --qc mark               | 10 75 34 40 10 |
          owner  | get -s hill/QC --history               | 10 75 34 40 10 |
          owner  | latest -s hill/LAST                    | 11             |
          owner  | latest -s hill/LAST --raw              | 41             |
          owner  | latest -s hill/NEVER -v temp           | -              | 1 value
          owner  | latest --network hill --from 2024-06 -v temp  | 11 - 10        | 1 value
          reader | get -s hill@owner/QC -v air_temperature | 10 - - - 10   | 3 values
          reader | get -s hill@owner/QC -v temp           | 10 - - - 10    | 3 values
          reader | get -s hill@owner/QC --raw             | 10 75 34 40 10 |
          reader | latest -s hill@owner/LAST              | 11             |
          reader | latest -s hill@owner/LAST --where temp>0 | 11           |
          """)
  void rowsAreReviewedUnlessTheyAreRaw(String at, String command, String values, String removed) {
    // The second response comes from the result cache.
    for (int repeat = 0; repeat < 2; repeat++) {
      Organisations.Output output = all.attempt(at, (command + " -f csv").split(" "));

      assertThat(output.code()).as("%s", output).isZero();
      assertThat(column(output.out(), TEMPERATURE)).isEqualTo(values);
      assertThat(output.err().lines().filter(line -> line.contains("removed")))
          .hasSize(removed == null ? 0 : 1)
          .allMatch(line -> line.contains("removed " + removed + ";"));
    }
  }

  @Test
  void aCountTestsReviewedValues() {
    assertThat(all.run("owner", "get -s hill/QC --count")).isEqualTo("5\n");
    assertThat(all.run("owner", "get -s hill/QC --count --where temp>30")).isEqualTo("0\n");
    assertThat(all.run("owner", "get -s hill/QC --count --where temp>30 --raw")).isEqualTo("3\n");
  }

  @Test
  void aFlaggedValueIsNotPublished() {
    assertThat(all.run("owner", "latest -s hill/LAST -f wis2box"))
        .contains("284.15")
        .doesNotContain("314.15");
  }

  @Test
  void aRequestWithoutAQualityIsReviewed() {
    String rows = "{\"selection\":{\"stations\":[\"hill/QC\"]}%s}";

    assertThat(call("Query", rows.formatted("")))
        .contains("\"removedValues\":\"3\"")
        .doesNotContain(":75");
    assertThat(call("Query", rows.formatted(",\"raw\":true"))).contains(":75");
    assertThat(call("Query", rows.formatted(",\"history\":true"))).contains(":75");
    assertThat(call("Latest", rows.formatted("").replace("QC", "LAST"))).contains("2024-06-20");
  }

  private static String call(String method, String request) {
    return http.send(http.json(method, request)).expect(200).text();
  }

  @Test
  void rawStatisticsKeepEverything() {
    String stats = "stats -s hill/QC -v temp --stat max --zone UTC -f csv";
    String url = "/stats.csv?station=hill/QC&var=temp&stat=max&zone=UTC";

    assertThat(column(all.run("owner", stats), "max")).isEqualTo("10");
    assertThat(column(all.run("owner", stats + " --raw"), "max")).isEqualTo("75");
    assertThat(column(all.run("owner", stats + " --raw --qc remove"), "max")).isEqualTo("40");
    assertThat(column(http.get(url + "&raw").expect(200).text(), "max")).isEqualTo("75");
  }

  @ParameterizedTest
  @CsvSource({
    "owner, wet, 2024-07-01, 2024-07-02, 0",
    "owner, wet, 2024-07-01, 2024-07-03, 24",
    "owner, wet, 2024-07-02, 2024-07-03, 24",
    "owner, wet, 2024-07-03, 2024-07-04, 2",
    "reader, wet@owner, 2024-07-01, 2024-07-04, 26"
  })
  void aTotalCountsTheReportsThatFlagsLeaveOut(
      String at, String network, String from, String to, int count) {
    String stats =
        "stats -s %s/RAIN -v precipitation --from %s --to %s".formatted(network, from, to);

    assertThat(
            all.attempt(at, stats.split(" "))
                .err()
                .lines()
                .filter(line -> line.contains("removed")))
        .hasSize(count == 0 ? 0 : 1)
        .allMatch(line -> line.contains("removed " + count + " values;"));
  }

  @Test
  void otherInterfacesCountFlaggedRain() {
    assertThat(
            http.get(
                    "/v2/stations/precip?stid=RAIN&start=202407010000&end=202407030000&pmode=totals")
                .expect(200)
                .text())
        .contains("\"TOTAL_OBSERVATIONS_FLAGGED\":24,");
    assertThat(
            http.get(
                    "/edr/collections/insitu-observations-wet/locations/RAIN?datetime=2024-07-01T01:00:00Z/2024-07-03T00:00:00Z")
                .expect(200)
                .text())
        .contains("mesohub_removed_values\":\"24\"");
  }

  @Test
  void theAdviceForAFlaggedDayRestoresItsValues() {
    String stats = "stats -s wet/RAIN -v precipitation --from 2024-07-02 --to 2024-07-03 -f csv";

    assertThat(all.attempt("owner", stats.split(" ")).err())
        .containsPattern("no period has enough values.*--raw")
        .doesNotContain("--qc keep");
    assertThat(column(all.run("owner", stats + " --raw"), "sum")).isEqualTo("24");
  }

  @Test
  void aChartLeavesOutWhatTheSourceRejects() {
    String url = "/pages/series?station=hill/QC&from=2024-07-01&to=2024-07-02&var=temperature";

    assertThat(http.get(url).expect(200).text())
        .contains("\"values\":[10,null,null,null,10]", "\"impossible\":{\"air_temperature\":2}");
    assertThat(http.get(url + "&qc=mark").expect(200).text())
        .contains("\"values\":[10,null,34,null,10]");
  }

  @Test
  void onlyAPackageIsReviewed(@TempDir Path folder) throws Exception {
    String export = "export %s -s hill/QC".formatted(folder.resolve("plain"));
    Path cited = folder.resolve("cited");

    assertThat(all.attempt("owner", export.split(" ")).err()).doesNotContain("checks removed");
    assertThat(all.attempt("owner", "export", "" + cited, "-s", "hill/QC", "--package").err())
        .contains("removed 3 values");
    JsonObject descriptor = new JsonObject(Files.readString(cited.resolve("datapackage.json")));
    assertThat(descriptor.getJsonObject("mesohub").getString("qc")).isEqualTo("remove");
  }

  @Test
  void withheldValuesAreNotCounted() {
    String rows = "{\"selection\":{\"networks\":[\"home\"]},\"outside\":%b}";

    assertThat(call("Query", rows.formatted(false))).contains("\"removedValues\":\"3\"");
    assertThat(call("Query", rows.formatted(true))).contains("\"removedValues\":\"1\"");
    assertThat(all.attempt("reader", "get", "-s", "home@owner/HUT").err())
        .contains("removed 1 value;");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          temp<32                       | 28 31
          air_temperature<32            | 28 31
          temp<5Cel                     | 28 31 40
          temp<5 --units metric         | -2.22 -0.56 4.44
          TMPF<32 --units metric        | -2.22 -0.56
          dew_point<20 --derive -v temp | 28 31
          """)
  void aBareThresholdIsInTheUnitThatIsShown(String condition, String values) {
    assertThat(temperatures("owner", "get -s hill/FAHR --where " + condition)).isEqualTo(values);
    assertThat(temperatures("reader", "get -s hill@owner/FAHR --where " + condition))
        .isEqualTo(values);
  }

  @Test
  void everyReadComparesAlike() {
    String cold = " --where temp<32";
    String count = " -v temp --stat count --every all -f csv" + cold;

    assertThat(temperatures("owner", "latest -s hill/FAHR" + cold)).isEqualTo("31");
    assertThat(all.run("owner", "get -s hill/FAHR --count" + cold)).isEqualTo("2\n");
    assertThat(column(all.run("owner", "stats -s hill/FAHR" + count), "count")).isEqualTo("2");
    assertThat(column(all.run("reader", "stats -s hill@owner/FAHR" + count), "count"))
        .isEqualTo("2");
  }

  @Test
  void anAmbiguousThresholdIsRefused() {
    assertThat(all.refused("owner", "get --network hill --where temp<32"))
        .contains("stored in Cel and degF; add the unit");
    assertThat(all.refused("owner", "get --network gauges --where rain>0"))
        .contains("gauges/POT has a rain counter", "write precipitation_gauge_total");
  }

  @ParameterizedTest
  @CsvSource({
    "hill/QC,source,18",
    "hill/FAHR,source,65",
    "hill/FAHR,metric,18",
    "hill/QC,english,65"
  })
  void theBaseOfDegreeDaysFollowsTheUnitOfTheResult(String station, String units, String base) {
    String stats = "stats -v temp --stat hdd --zone UTC -f csv -s %s --units %s";

    assertThat(column(all.run("owner", stats.formatted(station, units)), "hdd_base"))
        .isEqualTo(base);
  }

  /** Where clusters have rows of one network, the reading one reviews their merged versions. */
  @Test
  void mergedVersionsAreReviewedAlike(@TempDir Path folder) throws Exception {
    try (var joint = new Organisations(folder)) {
      joint.start("a");
      joint.start("b");
      String heading = "network,station,time,air_temperature[Cel]";
      joint.put("a", heading, "n,S,2024-06-01T00:00Z,11", "n,S,2024-07-01T00:00Z,98");
      joint.put("b", heading, "n,S,2024-07-01T01:00Z,99", "n,T,2024-07-01T01:00Z,99");
      joint.add("a", "b");
      joint.add("b", "a");
      joint.awaitCurrent("b", "a");

      NodeFixture.eventually(
          "b reads the rows of a",
          () ->
              assertThat(joint.attempt("b", "get", "--network", "n").err())
                  .contains("removed 3 values"));
      assertThat(column(joint.run("b", "latest --network n -f csv"), TEMPERATURE))
          .isEqualTo("11 -");
    }
  }
}
