package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.Federation;

/** What callers and peers learn about a private network that shares chunks with a public one. */
class HiddenMetadataIT {
  private static final String SECURITY =
      """
      federation: {policies: {secret: private}}
      metrics: {requireToken: true}
      security:
        anonymous: [read]
        rateLimit: {burst: 10000}
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, curate, admin]}
          - {principal: feed, token: feed-token, rights: [read], networks: [open]}
          - {principal: near, token: near-token, rights: [peer]}
      """;
  private static final String HEADER = "network,station,time,latitude,longitude,TMPF,SOLR,radon\n";
  private static final String HIDDEN = "secret|HIDDEN|radon|shortwave|solar_radiation|SOLR";
  private static final String CALL = "/mesohub.v1.ObservationService/";
  private static final String MAY =
      "/erddap/tabledap/observations.csv?&time%3E=2015-05-01&time%3C2015-05-02";

  @TempDir static Path shared;
  private static Federation nodes;
  private static Client ops;
  private static Client feed;
  private static Client anonymous;
  private static Client near;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(shared, List.of("far", "near"));
    int port = nodes.start("far", SECURITY).port();
    ops = new Client(port, "ops-token");
    feed = new Client(port, "feed-token");
    anonymous = new Client(port, "");
    put(
        """
        open,A,2018-03-01T12:00:00Z,40,-111,50,,
        open,A,2018-03-02T12:00:00Z,40,-111,51,,
        secret,HIDDEN,2018-02-28T12:00:00Z,43,-112,78,20,3
        secret,HIDDEN,2018-03-02T13:00:00Z,43,-112,79,21,4
        """);
    near = new Client(nodes.start("near", "", nodes.peer("far", "token: near-token")).port(), "");
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  /** An empty field would be stored as a missing value of the public station. */
  private static void put(String rows) {
    List<String> names = List.of(HEADER.strip().split(","));
    var json = new StringBuilder();
    for (String row : rows.lines().toList()) {
      String[] cells = row.split(",");
      var members = new StringJoiner(",", "{", "}\n");
      for (int i = 0; i < cells.length; i++) {
        members.add((i < 3 ? "\"%s\":\"%s\"" : "\"%s\":%s").formatted(names.get(i), cells[i]));
      }
      json.append(members);
    }
    ops.ok("put -", json.toString());
  }

  private static String days(Client client) {
    return (client.post(CALL + "Days", "{\"fingerprints\":true}").expect(200).text()
            + client.post(CALL + "Days", "{}").expect(200).text())
        .replaceAll("\"commit\":\"\\d+\"", "");
  }

  @Test
  void days_do_not_show_private_rows_or_their_changes() {
    List<String> before = List.of(days(anonymous), days(feed));
    assertThat(days(ops)).contains("2018-02-28");
    assertThat(before)
        .allSatisfy(text -> assertThat(text).contains("2018-03-02").doesNotContain("2018-02-28"));

    put(
        "secret,HIDDEN,2018-03-02T14:00:00Z,43,-112,80,22,5\nsecret,GONE,2018-03-01T14:00:00Z,43,-112,80,22,5");
    assertThat(List.of(days(anonymous), days(feed))).isEqualTo(before);
    ops.ok("delete --station=secret/GONE --from=2018-01-01 --to=2019-01-01 --zone=UTC --yes");
    assertThat(List.of(days(anonymous), days(feed))).isEqualTo(before);
  }

  @Test
  void an_export_follows_puts_corrections_and_deletions(@TempDir Path folder) throws Exception {
    String export = "export --format=parquet --from=2017-01-01 --to=2018-01-01 " + folder;
    put(
        "open,B,2017-05-01T12:00:00Z,40,-111,50\nsecret,HIDDEN,2017-06-01T12:00:00Z,43,-112,78,20,3");
    assertThat(anonymous.run(export, "").toString()).contains("1 row", "1 written");
    assertThat(anonymous.run(export, "").toString()).contains("0 written");
    put("open,B,2017-05-01T12:00:00Z,40,-111,55");
    assertThat(anonymous.run(export, "").toString()).contains("1 row", "1 written");
    put("open,C,2017-05-01T13:00:00Z,40,-111,56");
    assertThat(anonymous.run(export, "").toString()).contains("2 rows", "1 written");
    ops.ok("delete --station=open/C --from=2017-01-01 --to=2018-01-01 --zone=UTC --yes");
    assertThat(anonymous.run(export, "").toString()).contains("1 row", "1 written");
    try (var files = Files.list(folder)) {
      Path manifest =
          files.filter(file -> file.toString().endsWith(".json")).findFirst().orElseThrow();
      assertThat(Files.readString(manifest))
          .contains("2017-05-01")
          .doesNotContain("2017-06", "2018-02");
    }
  }

  @Test
  void tags_and_fingerprints_follow_only_visible_rules() {
    put("open,R,2015-05-01T12:00:00Z,40,-111,50\nsecret,R,2015-05-01T12:00:00Z,43,-112,78");
    String rule = " -v temp --from=2015-05-01 --to=2015-05-02 --reason=inspection --station=";
    List<String> before = versions();

    ops.ok("adjust --gain=2" + rule + "secret/R");
    ops.ok("flag --as=bad" + rule + "secret/R");
    ops.ok("station rename secret/R S");
    assertThat(versions()).isEqualTo(before);
    for (Client client : List.of(anonymous, feed)) {
      assertThat(client.ok("get --from=2015-05-01 --to=2015-05-02")).doesNotContain("adjusted");
      assertThat(client.get(MAY + "&station=%22R%22").expect(200).text())
          .doesNotContain("adjusted");
    }

    ops.ok("flag --as=bad" + rule + "open/R");
    List<String> flagged = versions();
    assertThat(flagged).doesNotContainAnyElementsOf(before);
    ops.ok("station rename open/R T");
    assertThat(versions()).doesNotContainAnyElementsOf(flagged);
  }

  /** Of each limited caller, the entity tag of a table and the fingerprints of days. */
  private static List<String> versions() {
    return Stream.of(anonymous, feed)
        .flatMap(client -> Stream.of(client.get(MAY).expect(200).header("etag"), days(client)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/erddap/info/observations/index.csv",
        "/erddap/tabledap/observations.das",
        "/erddap/tabledap/observations.csv",
        "/erddap/tabledap/observations.csv?radom",
        "/erddap/tabledap/observations.csv?&orderByMax(%22station,time%22)",
        "/erddap/categorize/variableName/index.csv",
        "/v2/stations/metadata?sensorvars=1",
        "/v2/stations/latest?bbox=-120,30,-100,50",
        "/v2/stations/latest?stid=A,HIDDEN",
        "/v2/stations/timeseries?bbox=-120,30,-100,50&start=201802010000&end=201804010000",
        "/edr/collections",
        "/edr/collections/insitu-observations/locations",
        "/edr/collections/insitu-observations/locations/A?parameter-name=radom",
        "/edr/collections/insitu-observations/radius?coords=POINT(-111+40)&within=900",
        "/pages/stations?q=",
        "/pages/variables",
        "/pages/holdings"
      })
  void routes_name_nothing_private(String path) {
    assertThat(ops.get(path).text()).containsPattern(HIDDEN);
    for (Client client : List.of(anonymous, feed, near)) {
      // A name of the request itself is unknown, as if nothing had it.
      assertThat(client.get(path).text().replace("station HIDDEN is unknown", ""))
          .doesNotContainPattern(HIDDEN);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/erddap/info/network_open/index.csv",
        "/edr/collections/insitu-observations-open",
        "/v2/stations/latest?stid=A",
        "/v2/stations/latest?network=open&showemptyvars=1",
        "/v2/stations/nearesttime?stid=A&attime=201803021200",
        "/v2/stations/timeseries?stid=A&start=201802010000&end=201804010000"
      })
  void a_public_network_has_only_its_own_variables(String path) {
    for (Client client : List.of(ops, anonymous, near)) {
      assertThat(client.get(path).expect(200).text())
          .contains("air_temp")
          .doesNotContainPattern(HIDDEN);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"get --var=%s", "latest --var=%s", "get --where=%s>1", "stats --var=%s"})
  void a_guessed_private_column_is_as_unknown_as_any(String command) {
    String read = command + " --from=2018-03-01 --to=2018-04-01";
    ops.ok(read.formatted("radon"));
    for (Client client : List.of(anonymous, feed)) {
      assertThat(client.refused(read.formatted("radon"), "")).contains("unknown variable 'radon'");
      assertThat(client.refused(read.formatted("radom"), ""))
          .contains("unknown variable 'radom'")
          .doesNotContain("radon");
    }
  }

  @Test
  void a_visible_custom_column_is_read_and_an_unknown_name_reveals_no_other() {
    ops.ok("put - --network=open", "station,time,TMPF,pollen\nP,2016-03-01T12:00:00Z,50,17\n");
    ops.ok("access show open pollen");
    String range = " --from=2016-01-01 --to=2018-04-01";
    for (Client client : List.of(anonymous, feed)) {
      assertThat(client.ok("latest --station=open/P --var=pollen" + range)).contains(",17");
      assertThat(client.refused("get --var=pollen --var=radon --var=radom" + range, ""))
          .contains("unknown variable 'radon'");
    }
  }

  @Test
  void a_forwarded_query_has_no_private_columns() {
    for (String method : List.of("Query", "Latest")) {
      for (String stations : List.of("", "\"open/A\"")) {
        String request = "{\"selection\":{\"stations\":[" + stations + "]}}";
        assertThat(near.post(CALL + method, request).expect(200).text())
            .contains("air_temperature")
            .doesNotContainPattern(HIDDEN);
      }
    }
  }

  @Test
  void a_pull_names_nothing_private() {
    String pulled =
        new Client(ops.port(), "near-token")
            .post(
                "/mesohub.v1.FederationService/Give",
                "{\"cluster\":\"near\",\"nextDay\":0,\"lastDay\":99999}")
            .expect(200)
            .text();
    String batches =
        Pattern.compile("\"rows\": ?\"([^\"]+)\"")
            .matcher(pulled)
            .results()
            .map(rows -> new String(Base64.getDecoder().decode(rows.group(1)), UTF_8))
            .collect(Collectors.joining());
    assertThat(pulled + batches).contains("open", "air_temperature").doesNotContainPattern(HIDDEN);
  }

  @Test
  void protected_metrics_need_a_token_for_all_networks() {
    assertThat(anonymous.get("/metrics").expect(401).text()).contains("metrics.requireToken");
    anonymous.get("/metrics/").expect(401);
    new Client(ops.port(), "anonymous").get("/metrics").expect(401);
    new Client(ops.port(), "near-token").get("/metrics").expect(403);
    feed.get("/metrics").expect(403);
    assertThat(ops.get("/metrics").expect(200).text()).contains("mesohub_");
    anonymous.get("/health/ready").expect(200);
    near.get("/metrics").expect(200);
  }
}
