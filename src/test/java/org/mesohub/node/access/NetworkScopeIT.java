package org.mesohub.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;

/** Limited callers against an oracle: an open node that stores only what they may see. */
class NetworkScopeIT {
  private static final String SECURITY =
      """
      networks: {aliases: {alias: secret, mine: open}}
      federation: {policies: {alias: private}}
      security:
        anonymous: [read]
        rateLimit: {burst: 10000}
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, admin]}
          - {principal: feed, token: feed-token, rights: [read, put, delete], networks: [mine]}
      """;
  private static final String HEADER = "network,station,time,latitude,longitude,TMPF\n";
  private static final String OPEN =
      "open,A,2018-03-01T12:00:00Z,40,-111,50\nopen,A,2018-03-02T12:00:00Z,40,-111,51\nopen,B,2018-03-02T13:00:00Z,41,-111,52\n";
  private static final String SECRET =
      "secret,A,2018-03-01T12:30:00Z,42,-112,77\nsecret,HIDDEN,2018-02-28T12:00:00Z,43,-112,78\nsecret,HIDDEN,2018-03-02T13:00:00Z,43,-112,79\n";
  private static final String DAYS = " --from=2018-02-01 --to=2018-04-01";
  private static final String TABLE = "/erddap/tabledap/observations";
  private static final String CALL = "/mesohub.v1.ObservationService/";

  @TempDir static Path shared;
  private static Federation nodes;
  private static Client ops;
  private static Client feed;
  private static Client anonymous;
  private static Client oracle;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(shared, List.of("server", "oracle"));
    int port = nodes.start("server", SECURITY).port();
    ops = new Client(port, "ops-token");
    feed = new Client(port, "feed-token");
    anonymous = new Client(port, "");
    oracle = new Client(nodes.start("oracle", "").port(), "");
    ops.post("/observations?source=mixed", HEADER + OPEN + SECRET + "secret,HIDDEN,never,1,1,1\n");
    oracle.post("/observations?source=mixed", HEADER + OPEN).expect(200);
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  /** The unlimited caller goes first and last, so that a shared cache shows in either direction. */
  private static void compare(Function<Client, String> read) {
    String all = read.apply(ops);
    String expected = read.apply(oracle);
    assertThat(all).isNotEqualTo(expected);
    assertThat(read.apply(feed)).isEqualTo(expected);
    assertThat(read.apply(anonymous)).isEqualTo(expected);
    assertThat(read.apply(ops)).isEqualTo(all);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "get" + DAYS,
        "get --limit=1" + DAYS,
        "get --count" + DAYS,
        "get --station=A --as-of=1" + DAYS,
        "latest",
        "stations",
        "days",
        "stats --var=TMPF" + DAYS
      })
  void commands_return_only_visible_networks(String command) {
    compare(client -> client.ok(command));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE + ".csv",
        TABLE + ".csv?station&distinct()",
        TABLE + ".csv?air_temperature&orderByMax(%22air_temperature%22)",
        "/erddap/tabledap/allDatasets.csv?datasetID,minTime,maxLatitude",
        "/erddap/info/index.csv",
        "/v2/stations/metadata",
        "/v2/networks",
        "/v2/stations/latest?bbox=-120,30,-100,50",
        "/v2/stations/timeseries?stid=A&start=201802010000&end=201804010000",
        "/pages/stations?q=A",
        "/pages/field"
      })
  void routes_return_only_visible_networks(String path) {
    compare(client ->
        client
            .get(path)
            .expect(200)
            .text()
            .replace(":" + client.port(), "")
            .replaceAll("\"\\w*(_TIME|commit|cluster)\":[^,}]*", ""));
  }

  @Test
  void other_responses_do_not_name_hidden_networks() {
    String legacy =
        "{\"fromSender\":\"external-client\",\"getRequest\":{\"queryParams\":{\"fromUtc\":\"2018-02-01 00:00:00\",\"toUtc\":\"2018-04-01 00:00:00\"}}}";
    for (Function<Client, String> read :
        List.<Function<Client, String>>of(
            client -> client.get("/pages/holdings").expect(200).text(),
            client -> client.get(TABLE + ".nc").expect(200).text(),
            client -> client.ok("get --history" + DAYS),
            client -> client.post(CALL + "Stations", "{\"skipDamaged\":true}").expect(200).text(),
            client ->
                client
                    .post("/grpcComm.CommunicationService/getUniqueDateIds", "{}")
                    .expect(200)
                    .text(),
            client ->
                client
                    .post("/grpcComm.CommunicationService/getHandler", legacy)
                    .expect(200)
                    .text())) {
      String hidden = "secret|HIDDEN|20180228|\"numOfFragment\": ?6";
      assertThat(read.apply(ops)).containsPattern(hidden);
      assertThat(read.apply(feed)).doesNotContainPattern(hidden);
      assertThat(read.apply(anonymous)).doesNotContainPattern(hidden);
    }
  }

  @Test
  void an_empty_result_is_explained_on_request_by_visible_rows_only() {
    for (String method : List.of("Query", "Latest", "Stats")) {
      String request = "{\"selection\":{\"stations\":[\"HIDDE\"]},\"variables\":[\"TMPF\"]";
      Function<Client, String> explained =
          client -> client.post(CALL + method, request + ",\"explain\":{}}").expect(200).text();
      assertThat(explained.apply(ops)).contains("station HIDDE is unknown", "HIDDEN");
      assertThat(explained.apply(feed))
          .contains("station HIDDE is unknown")
          .doesNotContain("HIDDEN");
      assertThat(feed.post(CALL + method, request + "}").text())
          .contains("unknown_station")
          .doesNotContain("HIDDEN", "\"notices\"");
    }
    compare(client -> client.get(TABLE + ".csv?&time%3E=2019-01-01&.explain").expect(404).text());
  }

  @Test
  void an_export_has_only_visible_rows(@TempDir Path folder) {
    assertThat(ops.run("export --format=parquet " + folder, "").toString()).contains("6 rows");
    assertThat(feed.run("export --format=parquet " + folder, "").toString()).contains("3 rows");
  }

  @Test
  void naming_a_hidden_network_is_an_error_and_not_an_empty_result() {
    for (Client client : List.of(feed, anonymous)) {
      for (String command :
          List.of(
              "get --network=secret" + DAYS,
              "get --network=open,alias" + DAYS,
              "latest --station=secret/A",
              "stations --network=secret")) {
        assertThat(client.refused(command, ""))
            .contains("access to network '" + (command.contains("alias") ? "alias'" : "secret'"));
      }
      client.get("/events?&network=%22secret%22").expect(403);
      client.post(CALL + "Rejects", "{}").expect(403);
    }
    assertThat(feed.post("/mesohub.v1.ObjectService/List", "{}").expect(200).text())
        .doesNotContain("sources/");
    feed.post("/mesohub.v1.ObjectService/Stat", "{\"id\":\"sources/1/file.csv\"}").expect(403);
    anonymous.post("/mesohub.v1.ObjectService/Stat", "{\"id\":\"sources/1/file.csv\"}").expect(403);
    anonymous.get("/v2/networks?token=anonymous").expect(200);
    anonymous.get("/v2/networks?token=mistyped").expect(401);
    anonymous.post("/observations", HEADER + OPEN).expect(401);
  }

  @Test
  @Timeout(60)
  void a_subscription_has_only_visible_rows() throws Exception {
    try (var lines =
        new BufferedReader(
            new InputStreamReader(
                new HttpProbe(feed.port()).open("/events?network,station,time&.since=0"), UTF_8))) {
      assertThat(
              lines
                  .lines()
                  .takeWhile(line -> !line.startsWith("id:"))
                  .collect(Collectors.joining()))
          .contains("open")
          .doesNotContain("secret");
    }
  }

  @Test
  void a_feed_changes_only_its_networks(@TempDir Path folder) throws Exception {
    try (var own = new Federation(folder, List.of("server"));
        var log = new CapturedLog()) {
      int port = own.start("server", SECURITY).port();
      var all = new Client(port, "ops-token");
      var limited = new Client(port, "feed-token");
      all.ok("put - --source=mixed", HEADER + OPEN + SECRET);
      all.ok("put - --source=hidden-file", HEADER + SECRET.replace("77", "76"));
      all.ok("compact");
      String history = "{\"history\":true}";
      assertThat(all.post(CALL + "Query", history).text()).contains("hidden-file");
      assertThat(limited.post(CALL + "Query", history).text())
          .contains("mixed")
          .doesNotContain("hidden-file");
      String before = all.ok("get" + DAYS);
      String secret = all.ok("get --network=secret" + DAYS);

      assertThat(limited.refused("put -", HEADER + OPEN.replace("50", "1") + SECRET))
          .contains("nothing was stored", "'secret'", "[open]");
      limited.post("/observations", HEADER + SECRET.replace("secret", "alias")).expect(403);
      limited
          .post("/observations", "network,station,name,latitude,longitude\nsecret,A,Moved,1,1\n")
          .expect(403);
      limited.post(CALL + "Revert", "{\"commit\":1}").expect(403);
      limited.post(CALL + "Revert", "{\"source\":\"hidden-file\"}").expect(403);
      assertThat(all.ok("commits")).contains("hidden-file");
      assertThat(limited.ok("commits")).doesNotContain("hidden-file");
      new Client(port, "").post(CALL + "Commits", "{}").expect(403);
      limited.ok("put - --source=mistake", HEADER + OPEN.replace("50", "1").replace("B", "C"));
      limited.ok("revert --yes --source=mistake");
      assertThat(log.text()).contains("Revert principal=feed address=127.0.0.1 outcome=OK");
      limited.refused("delete --yes --station=secret/A", "");
      assertThat(all.ok("get" + DAYS)).isEqualTo(before);

      limited.ok(
          "put - --source=mixed --replace-all",
          HEADER + "mine,A,2018-03-01T12:00:00Z,40,-111,49\n");
      assertThat(limited.ok("get --count" + DAYS).strip()).isEqualTo("1");
      limited.ok("delete --yes --zone=UTC" + DAYS);
      assertThat(all.ok("get" + DAYS)).isEqualTo(secret);
      assertThat(log.text())
          .contains("Delete principal=feed address=127.0.0.1 outcome=REFUSED")
          .containsPattern(
              "Delete principal=feed address=127.0.0.1 outcome=OK .*from:2018-02-01T.*deleted:1 commit:")
          .containsPattern("Put principal=feed .*outcome=OK .*replace:true")
          .doesNotContain("feed-token");
    }
  }

  @Test
  void forwarded_queries_keep_the_limits_of_both_clusters(@TempDir Path folder) throws Exception {
    try (var both = new Federation(folder, List.of("near", "far"))) {
      String peer =
          """
          federation: {policies: {club: near}}
          security:
            tokens:
              - {principal: ops, token: ops-token, rights: [read, put]}
              - {principal: near, token: near-token, rights: [peer], networks: [open, other, club, secret]}
          """;
      var far = new Client(both.start("far", peer).port(), "ops-token");
      int port = both.start("near", SECURITY, both.peer("far", "token: near-token")).port();
      List<String> networks = List.of("open", "other", "club", "secret", "withheld");
      far.ok(
          "put -",
          HEADER
              + networks.stream()
                  .map(network -> network + ",A,2018-03-01T12:00:00Z,40,-111,50\n")
                  .collect(Collectors.joining()));
      Map.of("ops-token", 4, "", 2, "feed-token", 2)
          .forEach((token, count) -> {
            var client = new Client(port, token);
            for (String text :
                List.of(
                    client.ok("get" + DAYS),
                    client.ok("latest"),
                    client.ok("stations"),
                    client.post(CALL + "Days", "{}").text(),
                    client.get(TABLE + ".csv").text(),
                    client.get("/v2/stations/metadata").text())) {
              assertThat(networks)
                  .as(token + text)
                  .filteredOn(text::contains)
                  .isEqualTo(networks.subList(0, count));
            }
            assertThat(client.ok("get --count" + DAYS).strip()).isEqualTo(count.toString());
          });

      var visitor = new Client(port, "");
      new Client(port, "ops-token")
          .ok("put -", HEADER + "here,A,2018-03-01T12:00:00Z,40,-111,50\n");
      assertThat(visitor.post(CALL + "Days", "{}").text()).contains("\"rows\":\"3\"");
      both.stop("far");
      both.start("near", SECURITY + "owner: {here: near}", both.peer("far", "token: near-token"));
      assertThat(visitor.refused("get --from=2018-03-01T00:00 --to=2018-03-01T23:00", ""))
          .contains("far");
    }
  }
}
