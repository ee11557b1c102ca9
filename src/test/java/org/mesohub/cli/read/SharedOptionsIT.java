package org.mesohub.cli.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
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
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;

/** The options for selecting, zones and output mean the same to every command and URL. */
class SharedOptionsIT {
  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;

  private record Run(int exit, String out, String err) {}

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("node"));
    http = new HttpProbe(node.port());
    node.put(
        """
        network,station,time,TMPF
        us,JFK,2020-03-01T02:00:00Z,30
        us,JFK,2020-03-01T12:00:00Z,31
        us,JFK,2020-03-02T12:00:00Z,32
        us,LGA,2020-03-01T12:00:00Z,33
        us,DEN,2020-03-01T12:00:00Z,34
        us,DEN,2020-03-05T12:00:00Z,
        old,OLD,1965-01-01T00:00:00Z,1
        old,OLD,1975-01-01T00:00:00Z,2
        """
            .getBytes(UTF_8));
    ok("station set us/JFK --time-zone America/New_York --name Kennedy");
    ok("station set us/LGA --time-zone America/New_York");
    ok("station set us/DEN --time-zone America/Denver");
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
    int exit = Cli.run(line.replace("DIR", folder.toString()).split(" ", -1), console);
    return new Run(exit, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static Run ok(String line) {
    Run run = run(line);
    assertThat(run.exit).as(line + ": " + run.err).isZero();
    return run;
  }

  private static String body(String path, int status) {
    return http.get(path).expect(status).text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"get --from 20200301", "latest", "stations", "check --unchecked"})
  void the_zone_of_the_stations_applies_if_they_share_it(String command) {
    assertThat(ok(command + " -s JFK,LGA --zone station").out)
        .contains("-05:00")
        .isEqualTo(ok(command + " -s JFK,LGA --zone America/New_York").out);

    Run mixed = run(command + " -n us --zone station");
    assertThat(mixed.exit).isEqualTo(2);
    assertThat(mixed.out).isEmpty();
    assertThat(mixed.err).contains("us/DEN has America/Denver", "us/JFK has America/New_York");
  }

  @Test
  void the_zone_of_a_station_applies_to_the_range() {
    assertThat(ok("get --count -s JFK --from 20200301 --zone station").out).isEqualTo("2\n");
    assertThat(ok("export DIR/set -s JFK --from 20200301 --zone station").out).contains("2 rows");
    assertThat(ok("get -n us --from 2020-03-05 --zone station").out).contains("05:00:00-07:00");
    assertThat(run("get -s JFK --zone station --as-of 1").err).contains("latest commit");
    assertThat(body("/check.csv?station=JFK&zone=station&unchecked", 200)).contains("-05:00");
    assertThat(body("/check.csv?network=us&zone=station", 400)).contains("several zones");
  }

  @Test
  void words_for_days_are_times_in_every_read() {
    assertThat(ok("get --count -s JFK --to yesterday").out).isEqualTo("3\n");
    assertThat(ok("commits --from yesterday --to tomorrow --zone Asia/Tokyo").out)
        .contains("+09:00");
    assertThat(
            body(
                "/stats.csv?station=JFK&var=temp&stat=count&every=all&zone=station&from=20200301&to=today",
                200))
        .contains(",2.0,");
    assertThat(body("/stats.csv?var=temp&zone=station&from=today&to=yesterday", 400))
        .contains("later than from");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get",
        "stats -v temp",
        "stations",
        "days",
        "commits",
        "objects",
        "station show us/JFK"
      })
  void the_name_of_a_file_chooses_its_format(String command) throws IOException {
    assertThat(ok(command + " -o DIR/a.html").err).doesNotContain("is written as");
    assertThat(folder.resolve("a.html")).content().isEqualTo(ok(command + " -f html").out);

    ok(command + " -o DIR/a.json.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(folder.resolve("a.json.gz")))) {
      assertThat(in).asString(UTF_8).isEqualTo(ok(command + " -f json").out);
    }

    assertThat(ok(command + " -o DIR/a.nc").err).containsOnlyOnce("a.nc is written as CSV");
    assertThat(folder.resolve("a.nc")).content().isEqualTo(ok(command).out);
    assertThat(ok(command + " -f csv -o DIR/a.nc").err).doesNotContain("is written as");
  }

  @Test
  void a_report_and_a_status_follow_the_same_rule_but_refuse_other_names() throws IOException {
    ok("report -n us -s JFK --month 2020-03 -o DIR/r.json.gz");
    try (var in = new GZIPInputStream(Files.newInputStream(folder.resolve("r.json.gz")))) {
      assertThat(in).asString(UTF_8).startsWith("{").contains("JFK");
    }
    assertThat(run("report -s JFK -o DIR/r.pdf").err).contains(".html", "print the HTML");
    assertThat(run("report -s JFK -f csv").exit).isEqualTo(2);
    assertThat(new JsonObject(ok("status -f json").out).fieldNames()).contains("members");
    assertThat(ok("peer status -f json").out).startsWith("{");
    assertThat(ok("status").out).startsWith("node ");
    assertThat(run("status -o DIR/s.csv").exit).isEqualTo(2);
  }

  @Test
  void days_are_those_of_the_selected_stations() {
    assertThat(ok("days -s JFK").out.replaceAll(",\\d+,us", ""))
        .isEqualTo("day,rows,version,networks\n2020-03-01,2\n2020-03-02,1\n");
    assertThat(ok("days -n us --from 2020-03-01T20:00").out)
        .isEqualTo(ok("days --from 2020-03-01T20:00").out)
        .contains("2020-03-05");
    assertThat(ok("days -s JFK,JKF").err).contains("JKF is unknown");
  }

  @Test
  void search_and_name_are_one_option() {
    for (String line :
        new String[] {"stations --search", "stations --name", "overview --wait 0 --name"}) {
      assertThat(ok(line + " kennedy").out).contains("JFK").doesNotContain("LGA");
    }
    assertThat(body("/overview.csv?wait=0&name=kennedy", 200))
        .contains("JFK")
        .doesNotContain("LGA");
  }

  @Test
  void a_report_takes_a_network_and_names_the_option_at_fault() {
    assertThat(body("/report.json?network=us&station=JFK&month=2020-03", 200)).contains("JFK");
    assertThat(body("/report.json?network=old&station=JFK&month=2020-03", 404)).contains("old/JFK");
    assertThat(body("/report.json?network=old&station=us/JFK", 400)).contains("network: 'old'");
    assertThat(run("report -s JFK --month 2019-01").err).contains("mesohub: --month: station");
    assertThat(run("report -s NONE").err).contains("mesohub: --station: 'NONE'");
    assertThat(run("report -s OLD --zone solar").err).contains("mesohub: --zone: station");
  }

  @Test
  void a_workbook_takes_a_zone() throws IOException {
    ok("workbook -s JFK --zone Asia/Tokyo --scope local --max-copy-age 1h -o DIR/w.xlsx");
    String path = "/workbook.xlsx?station=JFK&zone=Asia/Tokyo&max-copy-age=1h&partial=deny";
    Path served = Files.write(folder.resolve("served.xlsx"), http.get(path).expect(200).bytes());

    for (Path book : List.of(served, folder.resolve("w.xlsx"))) {
      var text = new StringBuilder();
      try (var parts = new ZipFile(book.toFile())) {
        for (ZipEntry part : Collections.list(parts.entries())) {
          text.append(new String(parts.getInputStream(part).readAllBytes(), UTF_8));
        }
      }
      assertThat(text).contains("time zone Asia/Tokyo").doesNotContain("by its longitude");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/observations?station=JFK&var=temp | 405 | 3",
        "/observations?station=JFK&var=rain | 405 | 3",
        "/observations.csv?station=JFK,LGA&var=temp&token=secret | 404 | 4",
        "/observations.csv?station=us/JFK&from=20200301&zone=-05:00&units=metric | 404 | 2",
        "/erddap/tabledap/observations.csv?station=JFK | 400 | 3",
        "/erddap/tabledap/observations.csv?time,temp&station=JFK | 400 | 3",
        "/erddap/tabledap/network_old.csv?time,temp&time%3C1970-01-01 | 400 | 1",
      })
  void a_refused_request_for_rows_names_the_url_that_works(String path, int status, int rows) {
    String refusal = body(path, status);
    String url = refusal.replaceFirst("(?s).* rows are at (/[^\"]*)\".*", "$1");

    assertThat(refusal).doesNotContain("secret");
    assertThat(body(url, 200)).contains("air_temperature").hasLineCount(2 + rows);
  }

  @Test
  void a_url_is_offered_only_if_it_is_exact_and_never_with_markup() {
    assertThat(body("/observations.csv?station=JFK&where=temp%3E3", 404))
        .contains("as in /erddap")
        .doesNotContain("JFK");
    assertThat(body("/erddap/tabledap/observations.csv?time&TMPF%3E80", 400))
        .doesNotContain("rows are at");
    assertThat(body("/observations?station=%3Cb%3E", 405))
        .contains("%3Cb%3E")
        .doesNotContain("<b>");
    assertThat(http.get("/observations?station=JFK").header("allow")).isEqualTo("POST, PUT");
  }

  @Test
  void a_request_in_json_can_state_an_open_bound() {
    assertThat(
            post(
                "Query",
                "{'countOnly':true,'selection':{'stations':['OLD'],'range':{'fromUs':'-315619200000000'}}}"))
        .contains("\"count\":\"2\"");
    assertThat(post("Days", "{'range':{'toUs':'0'}}"))
        .contains("1965-01-01")
        .doesNotContain("1975");
    assertThat(post("Delete", "{'dryRun':true,'selection':{'range':{'toUs':'0'}}}"))
        .contains("a deletion must confirm it");
    assertThat(ok("delete --dry-run --from 1960 --to 1970 --zone UTC").out).startsWith("1 rows");
  }

  private static String post(String method, String json) {
    String path = "/mesohub.v1.ObservationService/" + method;
    var body = HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'));
    return http.send(http.request(path, "content-type", "application/json").POST(body)).text();
  }
}
