package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.Federation;

/** Rows with wrong times or control codes, read at their cluster and through a peer. */
class UntrustedRowsIT {
  private static final String HEADER = "network,station,time,latitude,longitude,TMPF,RELH\n";
  private static final String TABLE =
      "/erddap/tabledap/network_wx.csv?station,time,air_temperature";

  @TempDir static Path shared;
  private static Federation nodes;
  private static Client own;
  private static List<Client> clients;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(shared, List.of("far", "near"));
    own = new Client(nodes.start("far", "").port(), "");
    own.ok(
        "put -",
        HEADER
            + """
            wx,OLD,2018-03-16T02:00:00Z,40,-111,40,30
            wx,OLD,2099-01-01T00:00:00Z,40,-111,99,30
            wx,GOOD,2018-03-16T12:00:00Z,41,-111,50,30
            wx,WRONG,2018-03-16T11:30:00Z,42,-111,51,30
            wx,WRONG,2099-01-01T00:00:00Z,42,-111,99,30
            wx,NEVER,2099-01-01T00:00:00Z,43,-111,99,30
            """);
    clients = List.of(own, new Client(nodes.start("near", "", nodes.peer("far")).port(), ""));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "latest --network=wx",
        "latest --network=wx --from=2018",
        "latest --station=wx/WRONG",
        "latest --network=wx --derive --where=dew_point_temperature>-90",
        TABLE + "&orderByMax(%22station,time%22)",
        TABLE + "&air_temperature%3E0&orderByMax(%22station,time%22)",
        TABLE + "&time%3E=max(time)-1hour&time%3C=max(time)",
        TABLE + "&time%3E=max(time)-1hour&orderByMax(%22station,time%22)",
        "/v2/stations/latest?network=wx",
        "/v2/stations/latest?stid=WRONG&vars=air_temp,relative_humidity"
      })
  void the_latest_row_is_not_one_of_a_wrong_clock(String read) {
    for (Client client : clients) {
      String text = read.startsWith("/") ? client.get(read).expect(200).text() : client.ok(read);
      assertThat(text).contains("WRONG", "2018-03-16T11:30").doesNotContain("2099", "NEVER");
    }
  }

  @Test
  void a_range_that_asks_for_them_has_the_rows() {
    for (Client client : clients) {
      assertThat(client.ok("latest --to=2100")).contains("NEVER");
      assertThat(client.ok("latest --from=2098")).contains("NEVER");
      assertThat(client.get(TABLE + "&time%3C2100&orderByMax(%22station,time%22)").text())
          .contains("NEVER");
      assertThat(client.get("/erddap/tabledap/network_wx.csv?station&distinct()").text())
          .contains("NEVER");
    }
  }

  @Test
  void pages_and_network_lists_use_the_latest_rows() {
    long latest = Instant.parse("2018-03-16T11:30:00Z").getEpochSecond();
    // Only the cluster that has a station judges whether it is silent.
    assertThat(own.get("/pages/holdings").expect(200).text()).contains("wx/OLD");
    for (Client client : clients) {
      assertThat(client.get("/pages/stations?q=WRONG").expect(200).text())
          .contains("\"last\":" + latest);
      assertThat(client.get("/v2/networks?shortname=wx").expect(200).text())
          .contains("\"LAST_OBSERVATION\":\"2018-03-16T12:00:00Z\"", "\"REPORTING_STATIONS\":0");
    }
  }

  @Test
  void the_horizon_is_one_day_ahead_and_the_put_warns_of_rows_beyond_it() {
    Instant day = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofDays(1));
    String row = HEADER + "edge,FAST,%s,,,60,30\n";
    Instant plausible = day.minus(Duration.ofMinutes(5));
    assertThat(own.run("put -", row.formatted(plausible)).err()).doesNotContain("future");
    assertThat(own.run("put -", row.formatted(day.plus(Duration.ofMinutes(30)))).err())
        .contains("warning: 1 row is more than a day in the future, such as edge/FAST at");
    assertThat(own.ok("latest --network=edge")).contains(plausible.toString());
  }

  @Test
  void control_codes_reach_pipes_but_no_terminal_or_table() {
    String codes = (char) 0x1b + "[2J" + (char) 0x9b + "1m" + (char) 0x202e;
    own.ok(
        "put - --network=text",
        "station,time,TMPF,remark\nT,2018-03-16T12:00:00Z,50,a" + codes + "b\n");
    String get = "get --network=text --from=2018 --to=2019 --format=";
    String escaped = "a\\u%04x[2J\\u%04x1m\\u%04xb".formatted(0x1b, 0x9b, 0x202e);

    assertThat(own.ok(get + "csv")).contains(codes);
    assertThat(own.ok(get + "table")).contains(escaped);
    for (String format : List.of("table", "csv", "json")) {
      var out = new ByteArrayOutputStream();
      var console =
          new Console(
              InputStream.nullInputStream(),
              out,
              new PrintStream(out, true, UTF_8),
              true,
              true,
              true,
              Map.of("COLUMNS", "200"));
      Cli.run((get + format + " --node=127.0.0.1:" + own.port()).split(" "), console);
      assertThat(out.toString(UTF_8)).containsIgnoringCase(escaped);
    }
    assertThat(own.refused("get --from=" + codes, ""))
        .contains(escaped.substring(1, 10))
        .doesNotContain(codes.substring(0, 1));
  }
}
