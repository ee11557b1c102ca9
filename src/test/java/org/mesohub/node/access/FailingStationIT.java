package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.DamageableNode;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.StationCalls;
import org.mesohub.node.alerts.Hook;
import org.mesohub.node.host.SystemClock;
import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** A station's faults and secrets stay with that station. */
@Tag("long")
class FailingStationIT {
  private static final long MINUTE = 60_000_000L;
  private static final String TEMPERATURE = "air_temperature[Cel]";
  private static final String SECURITY =
      """
      networks: {aliases: {guess: secret}}
      security:
        tokens:
          - {principal: ops, token: ops-token, rights: [admin, read, put, curate]}
          - {principal: open, token: open-token, rights: [read, put, curate], networks: [open]}
      """;

  @TempDir Path folder;

  private final Hook hook = new Hook();

  /** Noon, so that the recent rows are of one day. */
  private final long start = Day.of(SystemClock.micros()).startMicros() + Day.MICROS / 2;

  private final AtomicLong offset = new AtomicLong(start - SystemClock.micros());
  private Federation nodes;
  private Client ops;
  private Client open;

  FailingStationIT() throws IOException {}

  @AfterEach
  void close() {
    hook.close();
    if (nodes != null) {
      nodes.close();
    }
  }

  private void start(String yaml) throws Exception {
    nodes =
        new Federation(
            folder, List.of("a", "peer", "copy"), () -> SystemClock.micros() + offset.get());
    connect(nodes.start("a", yaml));
  }

  private void connect(NodeFixture node) {
    ops = new Client(node.port(), "ops-token");
    open = new Client(node.port(), "open-token");
  }

  private String alerts(String... rules) {
    return Stream.of(rules)
        .map(rule -> "  - {%s, webhook: '%s'}\n".formatted(rule, hook.url()))
        .collect(Collectors.joining("", "alerts:\n", ""));
  }

  /** Puts rows of the form {@code NETWORK,STATION,AGE_IN_MINUTES,VALUES}. */
  private void put(String columns, String... rows) {
    var file = new StringBuilder("network,station,time," + columns + "\n");
    for (String row : rows) {
      String[] cells = row.split(",", -1);
      cells[2] = Timestamps.format(start - Long.parseLong(cells[2]) * MINUTE);
      file.append(String.join(",", cells)).append('\n');
    }
    ops.ok("put -", file.toString());
  }

  private static HttpProbe.Reply get(Client client, String path) {
    return new HttpProbe(client.port()).get(path, "authorization", "Bearer " + client.token());
  }

  private static JsonObject overview(Client client, String station) {
    return new JsonObject(get(client, "/overview.json?station=" + station).expect(200).text())
        .getJsonArray("stations")
        .getJsonObject(0);
  }

  private String message() throws InterruptedException {
    return hook.next(() -> offset.addAndGet(1_000_000)).getString("text");
  }

  private void putMismatch() {
    put(TEMPERATURE + ",battery[V]", "secret,HUT,200,5,12.0", "open,A,0,-4,13.0");
    ops.ok("adjust -s HUT -v battery --offset=0.2V --reason meter");
    put(TEMPERATURE + ",battery[%]", "secret,HUT,0,-3,87");
  }

  @Test
  void a_unit_mismatch_stops_neither_the_overview_nor_an_alert() throws Exception {
    start(
        SECURITY
            + alerts(
                "name: frost, when: air_temperature < 0 Cel",
                "name: power, when: \"'battery' < 11 V\"",
                "name: hidden, when: silent, for: 9h, stations: [HUT]",
                "name: own, when: silent, stations: [A]"));
    putMismatch();

    JsonObject hut = overview(ops, "HUT");
    assertThat(hut.getDouble("air_temperature")).isEqualTo(-3);
    assertThat(hut.getValue("battery")).isNull();
    assertThat(hut.getString("state")).isEqualTo("suspect");
    assertThat(hut.getJsonArray("findings").getString(0))
        .startsWith("Unknown (an adjustment")
        .endsWith(": battery");
    assertThat(get(open, "/overview.json").expect(200).text()).doesNotContain("HUT", "secret");
    String first = message();
    assertThat(first.contains("HUT") ? first : first + message())
        .contains("open/A: -4", "secret/HUT: -3");
    eventually(
        "the station's problem",
        () ->
            assertThat(ops.ok("alerts --json"))
                .contains("power: values of secret/HUT are unknown")
                .doesNotContain("frost: "));
    assertThat(open.ok("alerts --json"))
        .contains("\"own\"")
        .doesNotContain("HUT", "secret", "hidden", "unknown");

    ops.ok("flag -s HUT -v battery --from 2020 --as bad --reason replaced");
    assertThat(overview(ops, "HUT").getString("state")).isEqualTo("ok");
  }

  @Test
  void reads_name_an_unadjustable_value_at_the_owner_a_peer_and_a_copy() throws Exception {
    start("");
    putMismatch();
    var peer = new Client(nodes.start("peer", "", nodes.peer("a")).port(), "none");
    var copy =
        new Client(nodes.start("copy", "", nodes.peer("a", "pull: {every: 1s}")).port(), "none");
    nodes.settle();
    String notice = "values of secret/HUT battery[%] are unknown";
    String table = "/erddap/tabledap/observations.csv";

    assertThat(overview(copy, "HUT").getDouble("air_temperature")).isEqualTo(-3);
    for (Client client : List.of(ops, peer, copy)) {
      for (String command :
          List.of(
              "get",
              "latest",
              "get --qc remove",
              "stats -v battery --stat max",
              "stats -v battery --stat max --qc keep")) {
        Client.Result read = client.run(command, "");
        assertThat(read.code()).as(read.err()).isZero();
        assertThat(read.out()).as(command).contains(",13").doesNotContain(",87");
        assertThat(read.err()).as(command).contains(notice);
      }
      assertThat(client.ok("get --qc mark"))
          .contains("battery[%]:unadjustable,battery[%]:unadjustable");
      assertThat(client.ok("get --raw")).contains(",87");
      assertThat(client.run("indices --index max(battery.max)", "").err()).contains(notice);
      client.ok("check");
      assertThat(
              get(client, table + "?station,battery,battery_in_V&battery_in_V%3E12.5")
                  .expect(200)
                  .text())
          .endsWith(",V\nA,NaN,13.0\n");
      for (String bare :
          List.of(
              "?station,battery",
              "?&battery%3C14&.raw=true",
              "?station,battery&orderByMean(%22station%22)&.raw=true",
              "?station,battery&orderByMax(%22station,battery%22)&.raw=true")) {
        assertThat(get(client, table + bare).expect(400).text())
            .contains("battery (percent), battery_in_V (V)");
      }
      get(
              client,
              table
                  + "?station,battery&station=%22HUT%22&time=max(time)&orderByMean(%22station%22)&.raw=true")
          .expect(200);
      for (String path :
          List.of(
              "latest?stid=HUT,A",
              "latest?stid=HUT,A&vars=battery",
              "timeseries?recent=60&stid=HUT,A")) {
        assertThat(get(client, "/v2/stations/" + path).expect(200).text())
            .as(path)
            .contains("\"unadjustable\":true", "13.0")
            .doesNotContain("87.0");
      }
      assertThat(get(client, table).expect(200).text())
          .contains(":unadjustable")
          .doesNotContain(",87");
    }
    for (String command :
        List.of("get", "get --qc keep", "get --count", "latest", "stats -v temperature")) {
      assertThat(ops.refused(command + " --where battery>50%", ""))
          .as(command)
          .contains("secret/HUT", "cannot be applied");
    }
    assertThat(ops.run("export " + folder.resolve("export"), "").err())
        .contains("values of secret/HUT");
    assertThat(get(ops, table + "?battery_in_V,adjusted").text()).contains("12.2,battery_in_V");
    ops.ok("station set secret/HUT --lat 46 --lon 7");
    for (String path :
        List.of(
            "statistics?recent=60", "latest?output=geojson", "timeseries?recent=60&output=csv")) {
      assertThat(
              get(ops, "/v2/stations/" + path + "&stid=HUT&vars=battery,air_temp")
                  .expect(200)
                  .text())
          .as(path)
          .containsIgnoringCase(
              path.startsWith("statistics") ? "values of secret/HUT" : "unadjustable")
          .doesNotContain("87.0");
    }
    assertThat(get(ops, "/v2/stations/qcsegments?recent=60&stid=HUT").expect(200).text())
        .doesNotContain("87.0");
    String mean = table + "?station,battery,battery_in_V&orderByMean(%22station%22)";

    put("level[m]", "open,A,0,2");
    put("level[%]", "open,B,0,50");
    assertThat(get(ops, "/overview.json?var=level").text())
        .contains("level is empty at 1 of 3 stations");
    assertThat(get(ops, mean).expect(400).text()).contains("secret/HUT");
    assertThat(get(ops, mean + "&.qc=keep").expect(400).text()).contains("secret/HUT");

    String since = Timestamps.format(start - 60 * MINUTE);
    ops.ok("flag -s HUT -v battery --as bad --reason unit --from " + since);
    assertThat(get(ops, mean).expect(200).text()).contains("A,NaN,13.0", "HUT,NaN,12.2");
    assertThat(ops.ok("get --count --where battery>50%")).isEqualToIgnoringWhitespace("0");
  }

  @Test
  void a_value_that_cannot_be_converted_stops_no_check_of_another_station() throws Exception {
    start(SECURITY);
    put(
        "air_temperature[Cel],surface_air_pressure[hPa],latitude,longitude",
        "secret,HUT,1440,5,999999999999999999,47,8",
        "open,A,0,300,950,47,8.01");

    Client.Result check = ops.run("check", "");
    assertThat(check.code()).as(check.toString()).isEqualTo(ExitCode.PARTIAL);
    assertThat(check.out()).contains("open,A,air_temperature[Cel],range");
    assertThat(check.err()).contains("secret/HUT was neither checked");
    assertThat(get(ops, "/overview.json").text()).contains("the checks of secret/HUT failed");
    assertThat(get(open, "/overview.json").text())
        .contains("Impossible temperature")
        .doesNotContain("HUT");
  }

  @Test
  void a_lost_chunk_affects_only_its_stations() throws Exception {
    NodeConfig read =
        ConfigFile.parse(
            "test",
            alerts("name: frost, when: air_temperature < 0 Cel", "name: quiet, when: silent")
                + SECURITY,
            folder);
    NodeConfig config = NodeFixture.config(folder.resolve("data"));
    try (var damaged = new DamageableNode(config)) {
      connect(damaged.node);
      put(TEMPERATURE, "secret,HUT,5000,1");
      damaged.node.compact();
      var lost =
          damaged.largest(
              damaged.addedBy(() -> {
                put(
                    TEMPERATURE,
                    IntStream.range(0, 400)
                        .mapToObj(i -> "secret,HUT,%d,1.%d".formatted(i, i * i * 7919 % 100_003))
                        .toArray(String[]::new));
                damaged.node.compact();
              }));
      put(TEMPERATURE + ",RELH", "open,A,0,-4,500");
      damaged.remove(lost);
    }
    try (var node =
        new NodeFixture(
            config.toBuilder().alerts(read.alerts()).tokens(read.tokens()).build(),
            () -> SystemClock.micros() + offset.get())) {
      connect(node);

      JsonObject hut = overview(ops, "HUT");
      assertThat(hut.getString("state")).isEqualTo("suspect");
      assertThat(hut.getJsonArray("findings").getString(0)).contains("stored rows are lost");
      assertThat(overview(open, "A").getDouble("air_temperature")).isEqualTo(-4);
      assertThat(get(open, "/overview.json").text())
          .contains("Impossible relative humidity")
          .doesNotContain("secret");
      assertThat(message()).startsWith("frost firing: open/A");
      assertThat(ops.ok("alerts")).contains("quiet,silent,,ok");
      assertThat(ops.ok("alerts --json")).contains("frost: values of secret/HUT are unknown");
      Client.Result check = ops.run("check", "");
      assertThat(check.code()).as(check.err()).isEqualTo(ExitCode.PARTIAL);
      assertThat(check.out()).contains("open,A,");
    }
  }

  @Test
  void alerts_rest_on_valid_values() throws Exception {
    start(alerts("name: frost, when: air_temperature < 0 Cel"));
    put(TEMPERATURE, "n,DELETED,5,0.5", "n,REVERTED,5,0.5");
    put(TEMPERATURE, "n,REVERTED,0,-3");
    put(
        "temp_c,temp_c_flag",
        "n,RANGE,0,-273,",
        "n,SOURCE,0,-40,failed",
        "n,FLAGGED,0,-3,",
        "n,DELETED,0,-3,",
        "n,LATER,0,-3,",
        "n,COLD,0,-3,");
    assertThat(message()).startsWith("frost firing: 5 stations").doesNotContain("RANGE", "SOURCE");

    ops.ok("flag -s FLAGGED -v all --from 2020 --as bad --reason ice");
    ops.ok("delete --yes --station DELETED --from " + Timestamps.format(start));
    ops.ok("revert --yes --commit 2");
    assertThat(message())
        .startsWith("frost resolved: 3 stations")
        .contains(
            "n/FLAGGED: no valid value", "n/DELETED: no valid value", "n/REVERTED: no valid value");

    offset.addAndGet(3 * Day.MICROS);
    ops.ok("flag -s LATER -v all --from 2020 --as bad --reason ice");
    assertThat(message()).startsWith("frost resolved: n/LATER");
    assertThat(ops.ok("alerts")).contains("firing,n,COLD");
  }

  @Test
  void a_refusal_does_not_resolve_an_alias() throws Exception {
    start(SECURITY);
    put(TEMPERATURE, "secret,HUT,0,1");
    for (String path :
        List.of(
            "/stats.csv?network=guess&var=temp",
            "/plot.png?station=guess/HUT",
            "/v2/stations/latest?network=guess",
            "/erddap/tabledap/observations.csv?&network=%22guess%22")) {
      assertThat(get(open, path).text()).as(path).doesNotContain("secret");
    }
    for (String command :
        List.of(
            "get --network guess",
            "stations --network guess",
            "overview --network guess",
            "stats -v temp -s guess/HUT",
            "station note guess/HUT x",
            "put - --network guess")) {
      assertThat(open.refused(command, "station,time,TMPF\nX,2024-01-01T00:00Z,1\n"))
          .as(command)
          .contains("guess")
          .doesNotContain("secret");
    }
  }

  @Test
  void stored_reasons_are_published_without_the_neighbours_of_other_networks() throws Exception {
    start("");
    ops.ok(
        "put -",
        "network,station,time,TMPF,RELH\nopen,A,2024-01-05T00:00Z,1,50\nopen,A,2024-01-06T00:00Z,1,50\n");
    new StationCalls(nodes.at("a"))
        .edit(
            StationCalls.flag("open/A", "SUSPECT")
                    .replace("test", "check offset: 6.95 Cel above; neighbours open/B secret/S3")
                + " is_public: true");
    var copy = new Client(nodes.start("copy", "", nodes.peer("a", "pull: {every: 1s}")).port(), "");
    nodes.settle();
    ops.ok("export --package " + folder.resolve("package"));

    assertThat(
            List.of(
                ops.ok("flag --list"),
                copy.ok("flag --list"),
                Files.readString(folder.resolve("package/flags.csv")),
                get(ops, "/report.html?station=A&month=2024-01").expect(200).text()))
        .allSatisfy(text ->
            assertThat(text)
                .contains("check offset: compared with")
                .doesNotContain("secret", "6.95 Cel"));
  }

  @Test
  void a_package_guards_formulas_and_is_put_back_unchanged() throws Exception {
    start("");
    ops.ok("put - --source =5+5", "network,station,time,TMPF\nn,=1+1,2024-01-05T00:00Z,1\n");
    ops.ok("station set n/=1+1 --name =2+2 --lat=-33.5 --lon=-70.5");
    ops.ok("station note n/=1+1 =3 --on 2024-01-05 --public");
    ops.ok("adjust -s n/=1+1 -v air_temperature --offset=-1Cel --reason =4+4 --public");
    Path files = folder.resolve("package");
    ops.ok("export --raw --package " + files);

    assertThat(files.resolve("stations.csv")).content().contains("n,'=1+1,'=2+2,-33.5,-70.5,");
    assertThat(files.resolve("station_history.csv")).content().contains(",'=3,");
    assertThat(files.resolve("adjustments.csv")).content().contains(",-1,Cel,'=4+4");
    assertThat(files.resolve("sources.csv")).content().contains(",'=5+5");
    var other = new Client(nodes.start("copy", "").port(), "");
    other.ok("put " + files.resolve("stations.csv"));
    other.ok("put " + files.resolve("month=2024-01/data.parquet"));
    assertThat(other.ok("stations --no-formula-guard"))
        .hasLineCount(2)
        .contains("n,=1+1,", ",=2+2,");
  }
}
