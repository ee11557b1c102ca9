package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.SenderSettings;
import org.mesohub.format.BadInputTest;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.Logging;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Consoles and clients of InfluxDB at the members of a cluster, and at a node with tokens. */
class SendersIT {
  private static final String LINE = "m,station=%s temp_c=1.5 1700000000000000000";

  @TempDir static Path folder;

  private static List<NodeFixture> nodes = List.of();
  private static NodeFixture follower;
  private static HttpProbe http;

  @BeforeAll
  static void start() throws Exception {
    var senders =
        new SenderSettings(
            new HostPort("127.0.0.1", 0),
            Stream.of("ANY", "INDOOR", "RAIN", "REAL", "UNDO")
                .map(id -> new SenderSettings.Console(new StationKey("home", id), "secret-" + id))
                .toList(),
            "station | id + channel");
    List<Member> members = NodeFixture.three();
    nodes =
        NodeFixture.startAll(
            members,
            self ->
                new NodeFixture(
                    NodeFixture.config(folder.resolve(self.id()), new Members(self.id(), members))
                        .toBuilder()
                        .senders(senders)
                        .build()));
    for (NodeFixture node : nodes) {
      eventually("each node stores", () -> node.put(LINE.formatted("first").getBytes(UTF_8)));
    }
    follower =
        nodes.stream()
            .filter(node -> !node.status().getNode().equals(node.status().getLeader()))
            .findFirst()
            .orElseThrow();
    http = new HttpProbe(follower.port());
  }

  @AfterAll
  static void stop() {
    NodeFixture.closeAll(nodes);
  }

  private static String console(NodeFixture node, String... packets) throws IOException {
    var port =
        Pattern.compile("weather consoles on [0-9.]+:([0-9]+)").matcher(node.status().toString());
    assertThat(port.find()).isTrue();
    try (var socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1)))) {
      socket.setTcpNoDelay(true);
      for (String packet : packets) {
        socket.getOutputStream().write(packet.getBytes(UTF_8));
      }
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String ecowitt(String station, String form) throws IOException {
    return console(
        follower,
        "POST /data/report/secret-%s HTTP/1.1\r\nContent-Length: %s\r\n\r\n"
            .formatted(station, form.length()),
        form);
  }

  private static List<String> rows(String station) {
    return follower.rows(
        QueryRequest.newBuilder()
            .setSelection(Selection.newBuilder().addStations(station))
            .build());
  }

  private static HttpProbe.Reply post(HttpProbe to, String path, String body, String... headers) {
    return to.send(to.request(path, headers).POST(BodyPublishers.ofString(body)));
  }

  @Test
  void everyPublicPortFollowsAKeyThatAFollowerCreatesAndRevokes() throws Exception {
    var cli = new Client(follower.port(), "", List.of());
    String path = "/data/report/" + cli.ok("console create home/Łódź").strip();
    String id = cli.ok("console list").lines().toList().get(1).split(",", -1)[0];
    for (NodeFixture node : nodes) {
      String form = "tempf=50&dateutc=2020-1-1+0:0:" + nodes.indexOf(node);
      eventually(
          "the key is valid", () -> post(new HttpProbe(node.port()), path, form).expect(200));
    }
    assertThat(cli.ok("commits --principal console:home/Łódź#" + id))
        .hasLineCount(1 + nodes.size());
    cli.ok("console revoke " + id);
    for (NodeFixture node : nodes) {
      eventually(
          "the key is revoked",
          () -> post(new HttpProbe(node.port()), path, "tempf=1").expect(401));
    }
  }

  @Test
  void everyMemberAcknowledgesAReportOnceItIsStored() throws Exception {
    for (int i = 0; i < nodes.size(); i++) {
      String request =
          "GET ID=OTHER&PASSWORD=secret-ANY&dateutc=2020-1-1 0:0:%s&tempf=5%s HTTP/1.0 \n\n";
      assertThat(console(nodes.get(i), request.formatted(i, i)))
          .startsWith("HTTP/1.1 200 OK\r\n")
          .endsWith("\r\n\r\nsuccess\n");
      assertThat(rows("home/ANY")).hasSize(i + 1).last().asString().contains("TMPF=5" + i);
    }
  }

  @Test
  void nothingElseIsServedAndNoKeyIsShown() throws Exception {
    try (var log = new CapturedLog()) {
      Logging.apply("trace", false);
      http.get("/data/report/secret-ANY?PASSWORD=secret-ANY").expect(401);
      String responses =
          console(follower, "GET /metrics?ID=secret-ANY&PASSKEY=secret-ANY HTTP/1.1\r\n\r\n")
              + console(follower, "GET /?PASSWORD=secret-wrong&tempf=1 HTTP/1.1\r\n\r\n")
              + console(follower, "DELETE /data/report/secret-ANY HTTP/1.1\r\n\r\n")
              + ecowitt("ANY", "PASSKEY=1");
      assertThat(Pattern.compile("HTTP/1.1 (...)").matcher(responses).results())
          .extracting(status -> status.group(1))
          .containsExactly("401", "401", "400", "400");
      assertThat(responses + log.text() + follower.page("/metrics"))
          .contains("outcome=\"unauthenticated\",protocol=\"wunderground\"")
          .doesNotContain("secret");
    }
  }

  @Test
  void indoorValuesAndExtraChannelsAreNoAirTemperature() throws Exception {
    assertThat(ecowitt("INDOOR", "dateutc=2020-01-02+10:00:00&tempinf=70.7&temp1f=61.6"))
        .endsWith("OK");

    assertThat(rows("home/INDOOR").get(0)).contains("=70.7", "=61.6");
    assertThat(follower.page("/stats.csv?var=air_temperature&station=home/INDOOR"))
        .startsWith("network,station")
        .doesNotContain("INDOOR");
  }

  @Test
  void rainOfAPiezoGaugeIsTotalledAcrossMidnightAndTheNewYear() throws Exception {
    String[] days = {"0", "0.1", "0.25", "0.05", "0.05", "0.45", "0", "0"};
    String[] years = {"9", "9.1", "9.25", "0.05", "0.05", "0.45", "0.45", "0.45"};
    for (int i = 0; i < days.length; i++) {
      LocalDateTime time = LocalDateTime.of(2020, 12, 31, 7, 50).plusHours(8L * i);
      String form = "dateutc=%s&drain_piezo=%s&yrain_piezo=%s&rrain_piezo=3&hourlyrainin=2";
      assertThat(ecowitt("RAIN", form.formatted(time, days[i], years[i]))).endsWith("OK");
    }

    assertThat(
            follower.page(
                "/stats.csv?var=precipitation&station=home/RAIN&every=day&zone=UTC&units=english"))
        .contains("2020-12-31,precipitation,[in_i],0.25,", "2021-01-01,precipitation,[in_i],0.45,");
  }

  @Test
  void aReportIsRevertedLikeAnyPut() throws Exception {
    assertThat(ecowitt("UNDO", "dateutc=2020-01-03+10:00:00&tempf=50")).endsWith("OK");
    assertThat(ecowitt("UNDO", "dateutc=2020-01-03+10:00:00&tempf=90")).endsWith("OK");
    JsonObject last =
        new JsonObject(http.send(http.json("Commits", "{}")).expect(200).text())
            .getJsonArray("commits")
            .getJsonObject(0);
    assertThat(last.getString("principal")).isEqualTo("console:home/UNDO");

    http.send(http.json("Revert", "{\"commit\":" + last.getString("commit") + "}")).expect(200);

    assertThat(rows("home/UNDO")).singleElement().asString().contains("TMPF=50");
  }

  @Test
  void recordedPayloadsAreStored() throws Exception {
    for (String name :
        List.of("ambweather", "gw1000bpro", "gw1100b", "gw2000a_1", "gw2000a_2", "ws2900")) {
      var payload =
          new JsonObject(Files.readString(SharedData.file("senders/payload_" + name + ".json")));
      String form =
          payload.stream()
              .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue().toString(), UTF_8))
              .collect(Collectors.joining("&"));
      assertThat(ecowitt("REAL", form)).endsWith("OK");
      assertThat(rows("home/REAL"))
          .anySatisfy(row ->
              assertThat(row)
                  .contains(
                      "TMPF=" + payload.getString("tempf"),
                      "surface_air_pressure[[in_i'Hg]]=" + payload.getString("baromabsin")));
    }
  }

  @Test
  void linesAreStoredByBothVersionsOfTheWriteApi() {
    assertThat(http.get("/ping").expect(204).header("X-Influxdb-Version")).isNotBlank();
    assertThat(
            post(http, "/query?q=CREATE+DATABASE+wx%3BSHOW+DATABASES", "None").expect(200).text())
        .contains("{\"statement_id\":0}", "[\"wx\"]");
    post(http, "/write?db=wx", "").expect(204);
    post(http, "/write?db=wx&station=W", LINE.formatted("TAGGED")).expect(204);
    post(
            http,
            "/write?db=wx/autogen&station=W&precision=s",
            "record outTemp_F=1 1700000000\nrecord UV=2 1700000000")
        .expect(204);
    byte[] gzip = BadInputTest.gzip("Bresser-6in1,id=41,channel=0 rain_mm=7".getBytes(UTF_8));
    http.send(
            http.request(
                    "/api/v2/write?org=o&bucket=wx",
                    "Content-Encoding",
                    "gzip",
                    "Authorization",
                    "Token T")
                .POST(BodyPublishers.ofByteArray(gzip)))
        .expect(204);

    assertThat(rows("wx/W")).singleElement().asString().contains("TMPF=1", "uv_index[]=2");
    assertThat(rows("wx/41-0"))
        .singleElement()
        .asString()
        .contains("precipitation_gauge_total[mm]=7");
  }

  @Test
  void fixedFirmwareConnectsAndItsOperatorFindsTheProposalInTheLog() {
    assertThat(http.get("/health").expect(200).text()).contains("\"status\":\"pass\"");
    assertThat(http.get("/ping?verbose=true").expect(200).text()).contains("version");
    try (var log = new CapturedLog()) {
      for (String value : List.of("12.2", "12.3")) {
        post(http, "/write?db=fixed&station=T", "temperature,device=t value=" + value).expect(204);
      }
      assertThat(log.text())
          .containsOnlyOnce("mesohub sensors set --network fixed")
          .contains("'temperature=air_temperature[Cel]'");
    }
    post(http, "/write?db=fixed&station=T", "Ford,type=TPMS,id=3 temperature_C=38").expect(204);
    assertThat(rows("fixed/T")).hasSize(2);
    assertThat(rows("fixed/3")).isEmpty();
  }

  @Test
  void sensorsInSeparateRequestsAreNoticedAndAnAnswerSeparatesThem() {
    String url = "/write?db=two&station=T";
    try (var log = new CapturedLog()) {
      post(http, url, "m,sensor=a temp_c=1").expect(204);
      post(http, url, "m,sensor=b temp_c=2").expect(204);
      assertThat(log.text())
          .contains(
              "'m,sensor=a' and 'm,sensor=b' of station 'T'",
              "mesohub sensors set --network two '");
    }
    post(
            http,
            "/mesohub.v1.SensorService/Set",
            "{\"network\": \"two\", \"changes\": [{\"name\": \"b.temp_c\", \"meaning\": \"pond[Cel]\"}]}",
            "Content-Type",
            "application/json")
        .expect(200);
    post(http, url, "m,sensor=b temp_c=3").expect(204);
    post(http, url, "m,height=10m temp_c=4").expect(204);
    assertThat(rows("two/T").toString()).contains("pond[Cel]=3", "@10=4");
  }

  @Test
  void statisticsTakeTheSortedParametersOfGrafana() {
    String lines = "m temp_c=1 1700000010\nm temp_c=3 1700000020\nm temp_c=7 1700000040";
    post(http, "/write?db=wx&station=G&precision=s", lines).expect(204);
    String url =
        "/stats.csv?from=1699999980123&stat=min%2Cmax&station=wx%2FG&to=1700000100123&var=air_temperature&zone=Asia%2FTokyo";

    assertThat(follower.page(url.replace("?", "?every=30s&")))
        .hasLineCount(3)
        .contains("Cel,1.0,3.0,", "Cel,7.0,7.0,");
    assertThat(follower.page(url.replace("?", "?every=200ms&"))).hasLineCount(4);
    for (String every : List.of("5m", "2h", "7d", "30d", "1y")) {
      assertThat(follower.page(url.replace("?", "?every=" + every + "&"))).contains("Cel,1.0,7.0,");
    }
  }

  @Test
  void goodLinesOfABatchAreKeptAndAPageOfAnotherOriginWritesNone() {
    assertThat(post(http, "/write?db=wx", "bad\n" + LINE.formatted("PART")).expect(400).text())
        .startsWith("{\"error\":\"partial write: unable to parse line 1")
        .contains("dropped=1");
    assertThat(rows("wx/PART")).hasSize(1);

    post(http, "/write", LINE.formatted("NONE")).expect(400);
    post(http, "/write?db=wx", LINE.formatted("NONE"), "Origin", "http://127.0.0.1:1").expect(403);
    post(http, "/write?db=wx", LINE.formatted("NONE"), "Sec-Fetch-Site", "cross-site").expect(403);
    http.get("/write?db=wx").expect(405);
    assertThat(rows("NONE")).isEmpty();
  }

  @Test
  void aTokenIsTakenInEveryFormAndKeepsItsScope() throws Exception {
    Path file = folder.resolve("tokens.yaml");
    Files.writeString(
        file,
        """
        data: '%s'
        listen: 127.0.0.1:0
        security: {tokens: [{principal: p, token: "pass:word", rights: [put], networks: [wx]}]}
        """
            .formatted(folder.resolve("tokens")));
    try (var node = new NodeFixture(ConfigFile.read(file));
        var log = new CapturedLog()) {
      Logging.apply("trace", false);
      var probe = new HttpProbe(node.port());
      String line = LINE.formatted("A");
      for (String header :
          List.of(
              "Bearer pass:word",
              "Token pass:word",
              "Token u:pass:word",
              "Basic dTpwYXNzOndvcmQ=")) {
        post(probe, "/write?db=wx", line, "Authorization", header).expect(204);
      }
      post(probe, "/write?db=wx&u=u&p=pass:word", line).expect(204);
      probe.get("/ping").expect(204);

      post(probe, "/write?db=other&p=pass:word", line).expect(403);
      post(probe, "/write?db=wx&p=pass:wrong%0A", line).expect(401);
      post(probe, "/write?db=wx", line).expect(401);
      probe.get("/query?q=SHOW+DATABASES").expect(401);
      assertThat(log.text()).doesNotContain("pass:");
    }
  }
}
