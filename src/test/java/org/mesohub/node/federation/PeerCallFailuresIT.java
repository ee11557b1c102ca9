package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.Organisations.Output;

/**
 * Fails the nth call to a partner, for every n and every kind of question: the result is unchanged,
 * marked or refused.
 */
class PeerCallFailuresIT {
  private static final String DAYS = "from=2020-01-02&to=2020-01-04";
  private static final String TIMES = "time%3E=2020-01-02&time%3C2020-01-04";
  private static final String SPAN = "start=202001020000&end=202001040000";

  /** No question makes this many calls, unless it repeats them without end. */
  private static final int CALLS_MAX = 100;

  static final List<String> URLS =
      List.of(
          "/erddap/tabledap/observations.csv?station,time,air_temperature&" + TIMES,
          "/erddap/tabledap/observations.csv?station,time,air_temperature&orderByMax(%22station,time%22)",
          "/erddap/tabledap/observations.csv?station,air_temperature&orderByMax(%22station,air_temperature%22)",
          "/v2/stations/timeseries?stid=OWN,FAR&output=json&" + SPAN,
          "/v2/stations/precip?stid=OWN,FAR&" + SPAN,
          "/edr/collections/insitu-observations/locations/FAR?datetime=2020-01-02T00:00:00Z/2020-01-03T00:00:00Z",
          "/stats.csv?var=temp&zone=station,UTC&" + DAYS,
          "/stats.csv?station=OWN,FAR&var=precipitation&" + DAYS,
          "/stats.csv?var=wind_speed&where=temp%3E2&" + DAYS,
          "/indices.csv?index=TXx,RR&every=day&" + DAYS,
          "/report.json?station=FAR&month=2020-01",
          "/workbook.xlsx?station=OWN,FAR&" + DAYS,
          "/pages/reports?station=OWN,FAR&var=air_temperature&" + DAYS,
          "/check.csv?station=OWN&" + DAYS,
          "/check.csv?" + DAYS,
          "/overview.csv?scope=all&station=MISSPELT");

  static final List<String> COMMANDS =
      List.of(
          "get -s OWN,FAR -v temp",
          "get -s FAR --derive -v surface_air_pressure,dew_point_temperature",
          "get --count --where temp>2",
          "latest -v temp",
          "stats -v precipitation --every all",
          "indices --index TXx --every all",
          "report -s FAR --month 2020-01 -f json",
          "check -s FAR",
          "stations -f csv",
          "days -f csv");

  private static Organisations all;
  private static FailingRelay relay;
  private static HttpProbe hub;
  private static Path scratch;

  /** What a client sees of a response. */
  private record Seen(String content, boolean isMarkedOrRefused) {}

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    scratch = folder;
    all = new Organisations(folder);
    hub = new HttpProbe(all.start("hub").port());
    relay = new FailingRelay(all.start("lab").port());
    put("hub", "uni", "OWN");
    put("lab", "valley", "FAR");
    all.run("lab", "station set valley/FAR --time-zone America/Denver");
    all.run("hub", "peer add lab -e 127.0.0.1:" + relay.port());
    all.run("hub", "peer separate lab");
    all.add("lab", "hub");
    all.run("lab", "peer separate hub --share valley");
    all.awaitCurrent("hub", "lab");
    NodeFixture.eventually(
        "the partner's rows",
        () -> assertThat(all.run("hub", "get -s FAR --count")).isEqualTo("120\n"));
  }

  private static void put(String at, String network, String station) {
    var lines =
        new ArrayList<>(
            List.of(
                "network,station,time,latitude,longitude,air_temperature[Cel],relative_humidity[%],wind_speed[m/s],precipitation_gauge_total[mm]"));
    for (int hour = 0; hour < 120; hour++) {
      Instant time = Instant.parse("2020-01-01T00:00:00Z").plusSeconds(3_600L * hour);
      lines.add(
          "%s,%s,%s,40.1,-111.2,%d,%d,%d,%d"
              .formatted(
                  network,
                  station,
                  time,
                  hour % 24 / 3,
                  50 + hour % 9,
                  1 + hour % 4,
                  10 + hour / 6));
    }
    all.put(at, lines.toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    all.close();
    relay.close();
  }

  @ParameterizedTest
  @FieldSource("URLS")
  @Tag("thorough")
  void aUrlNeverHidesAFailedCall(String url) throws Exception {
    assertNoSilentChange(() -> get(url));
    assertNoSilentChange(
        () -> get(url + (url.startsWith("/erddap") ? "&.partial=allow" : "&partial=allow")));
  }

  @ParameterizedTest
  @FieldSource("COMMANDS")
  void aCommandNeverHidesAFailedCall(String command) throws Exception {
    assertNoSilentChange(() -> run(command));
  }

  private static void assertNoSilentChange(Supplier<Seen> ask) throws InterruptedException {
    int failed = 0;
    for (int n = 1; n <= CALLS_MAX; n++) {

      // A new commit at the partner outdates whatever was cached of it.
      all.put("lab", "network,station,time,wind_speed[m/s]", "valley,FAR,2020-01-01T00:00:00Z,7");
      all.put("lab", "network,station,time,wind_speed[m/s]", "valley,FAR,2020-01-01T00:00:00Z,1");
      relay.failCall(n);
      Seen seen = ask.get();
      if (!relay.disarm()) {
        assertThat(failed).as("calls that were failed").isPositive();
        return;
      }
      failed++;
      String expected =
          NodeFixture.eventually(
              "a complete response",
              () -> {
                Seen healthy = ask.get();
                assertThat(healthy.isMarkedOrRefused).as(healthy.content).isFalse();
                return healthy.content;
              });
      if (!seen.isMarkedOrRefused) {
        assertThat(seen.content).as("after call %d has failed", n).isEqualTo(expected);
      }
    }
    fail("more than %d calls", CALLS_MAX);
  }

  private static Seen get(String url) {
    Reply reply = hub.get(url, "cache-control", "no-cache");
    if (reply.status() != 200) {
      assertThat(reply.header("mesohub-incomplete")).as(reply::text).startsWith("lab: ");
    }
    // The overview is asked for a name that is unknown, so it always has that warning.
    String notices = reply.header("mesohub-notices");
    boolean warns =
        !reply.header("mesohub-warning").isEmpty() && !notices.contains("\"unknown_station\"");
    boolean marked =
        !reply.header("mesohub-incomplete").isEmpty()
            || warns
            || notices.contains("\"owner_did_not_answer\"");
    String body =
        url.startsWith("/workbook") && reply.status() == 200
            ? Workbooks.sheets(reply.bytes(), scratch)
            : reply.text();
    // A cluster sends a result, or else the rows for it.
    return new Seen(
        notices + "\n" + withoutClock(body).replaceAll("(?<=\"OK\"),\"rows\":\\d+", ""), marked);
  }

  private static Seen run(String command) {
    Output output = all.attempt("hub", command.split(" "));
    if (output.code() != ExitCode.OK) {
      assertThat(output.err()).contains(" lab ");
    }
    return new Seen(
        withoutClock(output.out()),
        output.code() != ExitCode.OK
            || output.err().contains("cluster lab did not")
            || output.err().contains("were not checked"));
  }

  private static String withoutClock(String text) {
    return text.replaceAll("\"(\\w+_TIME|created|generated)\": ?\"[^\"]*\"", "");
  }
}
