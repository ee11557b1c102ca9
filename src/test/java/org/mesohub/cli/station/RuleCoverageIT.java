package org.mesohub.cli.station;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;

/**
 * What rules cover, at cluster {@code a} and its peer {@code b}. {@code $} is the test's own
 * station.
 */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
class RuleCoverageIT {
  @TempDir static Path mappings;

  private static final String TENTH = " --from 2024-06-10 --to 2024-06-11";
  private static final String TABLE = "?network,station,time,air_temperature&station=%22$%22";
  private static final String SERIES =
      "/v2/stations/timeseries?stid=$&start=202406100000&end=202406110000";

  private Federation clusters;
  private int number;

  private record Run(int exit, String out, String err) {
    Run ok() {
      assertThat(exit).as(out + err).isZero();
      return this;
    }
  }

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    clusters = new Federation(folder, List.of("a", "b", "old", "new"));
    clusters.start("a", "");
    clusters.start("b", "", clusters.peer("a"));
    hourly("a", "air_temperature[Cel]", "1");
    daily("UTC");
    clusters.settle();
  }

  @AfterAll
  void stop() {
    clusters.close();
  }

  @BeforeEach
  void nextStation() {
    number++;
  }

  private String named(String text) {
    return text.replace("$", "S" + number);
  }

  private Run run(String at, String line, byte[] input) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(input),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + clusters.at(at).port()));
    return new Run(
        Cli.run(named(line).split(" "), console), out.toString(UTF_8), err.toString(UTF_8));
  }

  private Run ok(String at, String line) {
    return run(at, line, new byte[0]).ok();
  }

  private Run rule(String at, String line) {
    return ok(at, line + " -s $ --reason test");
  }

  private Run put(String at, String options, String text) {
    return run(at, "put - --network 7" + options, named(text).getBytes(UTF_8)).ok();
  }

  private Run hourly(String at, String heading, String... cells) {
    var text = new StringBuilder("network,station,time," + heading + "\n");
    for (int i = 0; i < cells.length; i++) {
      text.append("7,$,2024-06-10T%02d:00:00Z,%s\n".formatted(i + 1, cells[i]));
    }
    return put(at, "", text.toString());
  }

  private void daily(String zone) {
    put(
        "a",
        " --zone " + zone,
        "station,date,tmax_c,tmin_c,precip_mm\n$,2024-06-09,20,9,1\n$,2024-06-10,45,9,2\n$,2024-06-11,22,9,4\n");
  }

  /** The option that keeps extremes under their own names, as series begun by 0.3.0 have them. */
  private static String ownNames(String... names) {
    var lines = new StringBuilder("columns : detected\n");
    for (String name : names) {
      lines.append(name + "[Cel] = " + name + "\n");
    }
    try {
      return " --mapping " + Files.writeString(mappings.resolve("own.map"), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void dailyLogger(String zone) {
    put(
        "a",
        " --zone " + zone + ownNames("AirTC_Max", "AirTC_Min"),
        """
        "TOA5","$","CR1000","1","OS","p","1","Daily"
        "TIMESTAMP","RECORD","AirTC_Avg","AirTC_Max","AirTC_Min","AirTC_Std","PTemp_C_Max","Rain_mm_Tot"
        "TS","RN","Deg C","Deg C","Deg C","Deg C","Deg C","mm"
        "","","Avg","Max","Min","Std","Max","Tot"
        "2024-06-10 00:00:00",1,10,20,5,3,30,1
        "2024-06-11 00:00:00",2,11,45,6,3,30,2
        "2024-06-12 00:00:00",3,12,22,7,3,30,4
        """);
  }

  private HttpProbe.Reply http(String at, String path) {
    return new HttpProbe(clusters.at(at).port()).get(named(path)).expect(200);
  }

  /** The numbers in the first column whose heading has a prefix. */
  private static List<Double> column(String csv, String prefix) {
    List<List<String>> rows = csv.lines().map(line -> List.of(line.split(",", -1))).toList();
    int position = rows.get(0).stream().map(name -> name.startsWith(prefix)).toList().indexOf(true);
    assertThat(position).as(csv).isNotNegative();
    return rows.stream()
        .skip(1)
        .map(row -> row.get(position))
        .filter(cell -> !cell.isEmpty())
        .map(Double::valueOf)
        .toList();
  }

  private List<Double> values(String at, String variable) {
    String csv = ok(at, "get -s $ -f csv --from 2024-06 --to 2024-07 -v " + variable).out;
    return column(csv, csv.split("[,\n]", -1)[3]);
  }

  private List<Double> stats(String at, String variable, String statistic) {
    return column(
        http(at, "/stats.csv?station=$&every=day&var=" + variable + "&stat=" + statistic).text(),
        statistic);
  }

  private List<Double> index(String at, String name, String zone) {
    return column(
        http(at, "/indices.csv?station=$&every=day&index=" + name + "&zone=" + zone).text(), name);
  }

  private void assertRefused(String at, byte[] download) {
    Run put = run(at, "put - --network 7", download);
    assertThat(put.exit).as(put.out + put.err).isNotZero();
    assertThat(put.err).contains("adjusted", "--raw");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "csv",
        "csvp",
        "tsv",
        "json",
        "nccsv",
        "nc",
        "ncCF",
        "parquet",
        "parquetWMeta",
        "xlsx",
        SERIES,
        SERIES + "&output=csv",
        SERIES + "&output=csv&units=english"
      })
  void an_adjusted_download_is_refused(String type) {
    hourly("a", "air_temperature[Cel],latitude[deg],longitude[deg]", "10,40,7", "11.37,40,7");
    rule("a", "adjust -v temperature --offset=2Cel");
    String table = type.equals("ncCF") ? TABLE.replace("time,", "time,latitude,longitude,") : TABLE;
    byte[] download =
        http("a", type.startsWith("/") ? type : "/erddap/tabledap/observations." + type + table)
            .bytes();

    assertRefused("a", download);
    if (List.of("nc", "ncCF", "parquet", "parquetWMeta", SERIES).contains(type)) {
      assertRefused("b", download);
    }
    assertThat(values("a", "air_temperature")).containsExactly(12.0, 13.37);
  }

  @Test
  void a_download_is_recognized_under_a_plain_name_and_a_new_id_after_a_further_adjustment() {
    hourly("a", "air_temperature[[degF]]/3600s", "50.3", "51");
    ok("a", "station rename $ S" + (number + 1));
    nextStation();
    rule("a", "adjust -v temperature --offset=2Cel");
    byte[] download = http("a", "/erddap/tabledap/observations.csv" + TABLE).bytes();
    rule("a", "adjust -v temperature --offset=1Cel");

    assertRefused("a", download);
    assertRefused(
        "a", ok("a", "get -s $ --from 2024-06 --to 2024-07 -f mesowest").out.getBytes(UTF_8));
  }

  @Test
  void corrections_and_feeds_are_stored_and_a_coincidence_is_named() {
    hourly("a", "air_temperature[Cel]", "10", "10", "10");
    rule("a", "adjust -v temperature --offset=2Cel");

    assertThat(hourly("a", "air_temperature[Cel]", "11").err)
        .contains("that were downloaded")
        .doesNotContain("of the values equal");
    assertThat(hourly("a", "air_temperature[Cel]", "11", "12", "10").err)
        .contains("of the values equal", "twice");
    Run feed =
        put(
            "a",
            " --zone UTC",
            "TOA5,$,CR1000,1,OS,p,1,Hourly\nTIMESTAMP,AirTC\nTS,Deg C\n,Smp\n2024-06-10 03:00:00,12\n");
    assertThat(feed.err).contains("twice");
    assertThat(values("a", "air_temperature")).containsExactly(13.0, 14.0, 14.0);
  }

  @ParameterizedTest
  @CsvSource({
    "a, adjust -v wind_speed --offset=-0.3m/s, 1.85, 90",
    "a, adjust -v wind_speed --offset=0.3m/s, 2.15, 90",
    "a, flag -v wind_speed --as bad --to 2024-06-10T03:00, 2, 90",
    "b, flag -v wind_speed --as bad --to 2024-06-10T03:00, 2, 90",
    "a, adjust -v wind_dir --rotate 15, 2, 105",
    "b, adjust -v wind_dir --rotate 15, 2, 105"
  })
  void a_calm_stays_a_calm(String at, String command, double speed, double direction) {
    hourly("a", "wind_speed[m/s],wind_from_direction[deg]", "0,0", "4,90", "0,0", "4,90");
    rule(at, command);

    assertThat(stats("b", "wind_speed", "mean")).containsExactly(speed);
    assertThat(stats("b", "wind_from_direction", "mean")).containsExactly(direction);
    assertThat(values("b", "wind_from_direction --qc keep"))
        .containsExactly(0.0, direction, 0.0, direction);
    assertThat(values(at, "wind_from_direction --where wind_from_direction>1")).hasSize(2);
    String mean =
        "/erddap/tabledap/observations.csvp?station,wind_from_direction&station=%22$%22&.qc=remove&orderByMean(%22station%22)";
    assertThat(column(http(at, mean).text(), "wind")).containsExactly(direction);
  }

  @ParameterizedTest
  @CsvSource({
    "a, America/Denver, UTC",
    "b, America/Denver, UTC",
    "a, Pacific/Auckland, UTC",
    "a, Europe/Berlin, Europe/Berlin",
    "a, Asia/Tokyo, Asia/Tokyo",
    "a, Pacific/Kiritimati, UTC",
    "a, UTC, Europe/Berlin"
  })
  void a_flag_covers_its_date_of_a_daily_table(String at, String table, String zone) {
    daily(table);
    Run flag = rule(at, "flag -v temperature,precipitation --as bad --zone " + zone + TENTH);

    assertThat(flag.out).contains("changes the day 2024-06-10 (");
    assertThat(flag.err).isEmpty();
    assertThat(index(at, "TX", "UTC")).containsExactly(20.0, Double.NaN, 22.0);
    assertThat(index("b", "RR", table)).containsExactly(1.0, Double.NaN, 4.0);
    assertThat(values("b", "tmax --qc remove")).containsExactly(20.0, 22.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "America/Denver"})
  void a_rule_covers_the_day_that_a_midnight_closes(String zone) {
    dailyLogger(zone);
    rule("a", "adjust -v precipitation --gain 3" + TENTH);
    assertThat(index("a", "RR", zone)).containsExactly(1.0, 6.0, 4.0);
    assertThat(column(ok("b", "get -s $ -f csv --from 2024-06-11 --to 2024-06-12").out, "lwe"))
        .containsExactly(6.0);

    rule("a", "flag -v temperature,precipitation --as bad --zone " + zone + TENTH);
    assertThat(index("a", "TX", zone)).containsExactly(20.0, Double.NaN, 22.0);
    assertThat(index("a", "RR", zone)).containsExactly(1.0, Double.NaN, 4.0);
  }

  @Test
  void a_put_without_adjustments_names_none() {
    put(
        "a",
        " --zone Europe/Berlin",
        "network,station,time,air_temperature_maximum[Cel]\n7,$,2024-06-10,45\n7,$,2024-06-11,22\n");
    assertThat(hourly("b", "relative_humidity[%]", "50").err).doesNotContain("adjust");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void a_variable_includes_a_loggers_extremes(String at) {
    dailyLogger("UTC");
    assertThat(rule(at, "adjust -v air_temperature --offset=-2Cel").err)
        .contains("not include PTemp_C_Max;");

    assertThat(values("b", "AirTC_Min")).containsExactly(3.0, 4.0, 5.0);
    assertThat(values("b", "AirTC_Std")).containsOnly(3.0);
    assertThat(values("b", "PTemp_C_Max")).containsOnly(30.0);
    assertThat(index("b", "TX", "UTC")).containsExactly(18.0, 43.0, 20.0);
    assertThat(stats(at, "air_temperature", "max")).containsExactly(18.0, 43.0, 20.0);
    assertThat(stats(at, "AirTC_Max", "max")).containsExactly(18.0, 43.0, 20.0);
    String fahrenheit =
        http(at, "/stats.csv?station=$&every=month&var=tmax&stat=max&units=english").text();
    assertThat(column(fahrenheit, "max")).containsExactly(109.4);
    assertThat(fahrenheit).contains("adjusted");
  }

  @Test
  void an_adjustment_that_a_peer_repeats_counts_once() {
    hourly("a", "air_temperature[Cel],precipitation_gauge_total[mm]", "10,100", "10,101", "10,102");
    rule("a", "adjust -v temperature --offset=-1Cel --from 2024-06-10T02:00");
    assertThat(rule("b", "adjust -v temperature --offset=-1K").err)
        .contains("cluster a", "applies once");
    assertThat(values("b", "air_temperature")).containsExactly(9.0, 9.0, 9.0);
    assertThat(rule("b", "adjust -v temperature --offset=-3K").err)
        .contains("cluster a overlaps this one, and both apply");

    List.of("a", "b")
        .forEach(at -> rule(at, "adjust -v precipitation --gain 2 --from 2024-06-10T03:00"));
    assertThat(stats("b", "precipitation", "sum")).containsExactly(3.0);
  }

  @Test
  void a_merged_restore_counts_an_adjustment_once_and_names_others(@TempDir Path folder)
      throws Exception {
    String made = "";
    for (String at : List.of("old", "new")) {
      clusters.start(at, "");
      hourly(at, "air_temperature[Cel],relative_humidity[%]", "10,50");
      made = rule(at, "adjust -v temperature --offset=-1Cel").out;
      rule(at, "adjust -v humidity --offset=2%" + (at.equals("old") ? TENTH : ""));
    }
    ok("old", "backup " + folder.resolve("backup"));

    assertThat(ok("new", "restore --merge " + folder.resolve("backup")).err)
        .containsOnlyOnce("both apply");
    assertThat(ok("new", "adjust --list").err).containsOnlyOnce("both apply");
    assertThat(values("new", "air_temperature --where air_temperature>8.5Cel"))
        .containsExactly(9.0);
    Path files = folder.resolve("package");
    ok("new", "export --package " + files);
    try (var all = Files.walk(files)) {
      assertThat(all.filter(file -> file.endsWith("adjustments.csv")).findFirst().orElseThrow())
          .content()
          .containsOnlyOnce("applies once");
    }
    assertThat(ok("new", "report -s $ --month 2024-06").out.replaceAll("\\s+", " "))
        .containsOnlyOnce("applies once");
    String undo =
        Pattern.compile("adjust --withdraw \\S+")
            .matcher(made)
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    assertThat(ok("new", undo).err).contains("still applies");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "csv" + TABLE,
        "csvp" + TABLE,
        "json" + TABLE,
        "csv" + TABLE + "&orderByMean(%22network,station,time/1day%22)",
        SERIES + "&output=csv"
      })
  void an_unmarked_download_names_its_adjustment_at_a_peer_and_after_a_deletion(String path) {
    hourly("a", "air_temperature[Cel],latitude[deg],longitude[deg]", "10,40,7", "11,40,7");
    rule("a", "adjust -v temperature --offset=2Cel");
    byte[] download =
        http("a", path.startsWith("/") ? path : "/erddap/tabledap/observations." + path).bytes();

    assertThat(run("b", "put - --network 7", download).ok().err)
        .contains(named("7/$ from cluster a applies"), "--raw");
    ok("a", "delete --station $ --yes");
    assertThat(run("a", "put - --network 7", download).ok().err)
        .contains(named("7/$ applies"), "--raw");
  }

  @Test
  void fresh_rows_and_other_variables_get_no_warning() {
    hourly("a", "air_temperature[Cel]", "10");
    rule("a", "adjust -v temperature --offset=2Cel");
    String grown =
        "network,station,time,air_temperature[Cel]\n7,$,2024-06-10T01:00:00Z,10\n7,$,%s,5\n"
            .formatted(Instant.now().truncatedTo(ChronoUnit.MINUTES));

    assertThat(put("a", "", grown).err).doesNotContain("adjust");
    assertThat(hourly("a", "relative_humidity[%]", "50").err).doesNotContain("adjust");
    assertThat(hourly("b", "relative_humidity[%]", "50").err).doesNotContain("adjust");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTC", "America/Denver"})
  void a_flag_between_times_of_day_covers_both_days(String zone) {
    daily(zone);
    rule(
        "a",
        "flag -v temperature,precipitation --as bad --from 2024-06-10T14:00 --to 2024-06-11T14:00 --zone "
            + zone);

    assertThat(values("b", "tmax --qc remove")).containsExactly(20.0);
    assertThat(index("a", "RR", zone)).filteredOn(Double::isFinite).containsExactly(1.0);
  }

  @Test
  void bounds_at_00_utc_mean_the_dates_between_them() {
    daily("America/Denver");
    assertThat(
            rule(
                    "a",
                    "flag -v temperature --as bad --zone America/Denver --from 2024-06-10T18:00 --to 2024-06-11T18:00")
                .out)
        .contains("changes the day 2024-06-11");
  }

  @ParameterizedTest
  @CsvSource({"a, temperature, rain", "b, T2m, PrcpTot"})
  void a_rule_covers_both_copies_of_a_loggers_column(String at, String temperature, String rain) {
    put(
        "a",
        " --zone UTC" + ownNames("T2m_Max"),
        """
        TOA5,$,CR1000,1,OS,p,1,Hourly
        TIMESTAMP,T2m,T2m_Max,Probe,PrcpTot,WSpeed,WindGust,Dir
        TS,Deg C,Deg C,Deg C,mm,meters/second,m/s,degrees
        ,Avg,Max,Avg,Tot,WVc,Smp,Smp
        2024-06-10 03:00:00,10,12,10,1,2,4,90
        """);
    Run adjust = rule(at, "adjust --offset=2Cel -v " + temperature);
    rule(at, "flag --as bad -v " + rain);
    rule(at, "adjust --gain 2 -v WSpeed");
    rule(at, "adjust --rotate 10 -v wind_dir");

    String csv = ok("b", "get -s $ -f csv --qc remove" + TENTH).out;
    Map.of(
            "T2m[",
            12.0,
            "air_temperature",
            12.0,
            "T2m_Max",
            14.0,
            "Probe",
            10.0,
            "WindGust",
            8.0,
            "Dir",
            100.0)
        .forEach((name, value) -> assertThat(column(csv, name)).as(name).containsExactly(value));
    assertThat(column(csv, "PrcpTot")).isEmpty();
    assertThat(column(csv, "lwe")).isEmpty();
    assertThat(adjust.out).containsOnlyOnce("--withdraw");
    assertThat(rule(at, "adjust --offset=1mm -v PrcpTot").err).contains("is not covered");
    if (at.equals("a")) {
      assertThat(adjust.err).contains("does not include Probe").doesNotContain("T2m[");
    }
  }

  @Test
  void the_extremes_at_a_loggers_only_height_belong_to_its_mean() {
    put(
        "a",
        " --zone UTC",
        """
        TOA5,$,CR1000,1,OS,p,1,Daily
        TIMESTAMP,AirTC_3m_Avg,AirTC_3m_Max,AirTC_3m_Min
        TS,Deg C,Deg C,Deg C
        ,Avg,Max,Min
        2024-06-11 00:00:00,10,20,5
        """);
    assertThat(index("a", "TX", "UTC")).containsExactly(20.0);
    assertThat(
            http("a", "/stats.csv?station=$&every=day&var=air_temperature&stat=min,mean,max")
                .text())
        .hasLineCount(2);
    assertThat(stats("b", "air_temperature", "max")).containsExactly(20.0);

    put(
        "a",
        " --zone UTC",
        """
        TOA5,$T,CR1000,1,OS,p,1,Daily
        TIMESTAMP,AirTC_2m_Avg,AirTC_2m_Max,AirTC_3m_Avg,AirTC_3m_Max
        TS,Deg C,Deg C,Deg C,Deg C
        ,Avg,Max,Avg,Max
        2024-06-11 00:00:00,10,25,10,24
        """);
    assertThat(
            column(
                http("a", "/stats.csv?station=$,$T&every=day&var=air_temperature&stat=max").text(),
                "max"))
        .containsExactlyInAnyOrder(20.0, 25.0, 24.0);
  }

  @Test
  void saturated_air_stays_in_a_mean_under_an_offset() {
    hourly("a", "relative_humidity[%]", "100", "68", "150");
    rule("a", "adjust -v humidity --offset=12%");

    assertThat(stats("b", "relative_humidity", "mean")).containsExactly(90.0);
    assertThat(values("a", "relative_humidity --where relative_humidity<=100%"))
        .containsExactly(100.0, 80.0);
  }

  @Test
  void the_download_of_a_joined_counter_and_its_put_name_the_join() {
    hourly("a", "precipitation_gauge_total[mm]", "20", "21");
    put(
        "a",
        "",
        "network,station,time,precipitation_gauge_total[mm]\n7,$N,2024-06-10T03:00:00Z,85\n7,$N,2024-06-10T04:00:00Z,86\n");
    ok("a", "station rename $ $N --join");
    Run download = ok("a", "get -s $N -f csv --raw" + TENTH);

    assertThat(download.err).contains(named("7/$ was joined with $N"));
    assertThat(put("b", "", download.out).err).contains(named("7/$ was joined with $N"));
    assertThat(put("a", "", download.out).err).contains(named("7/$ was joined with $N"));
    assertThat(stats("a", "precipitation", "sum")).containsExactly(2.0);
  }
}
