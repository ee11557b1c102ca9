package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.CapturedLog;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.Nginx;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** Nodes behind a real nginx: with its defaults, and with the two files in conf. */
@Tag("long")
class ReverseProxyIT {

  private static final String TABLE = "/erddap/tabledap/observations.jsonlKVP";

  /** Far more bytes than the sockets between node and client buffer. */
  private static final int ROWS = 300_000;

  private static final String TOKEN = "0123456789abcdef0123456789";

  @TempDir Path folder;

  @Test
  @Timeout(300)
  void responsesAreWholeOrVisiblyTruncated() throws Exception {
    Nginx.assumeInstalled();
    var http = new HttpProbe(FreePorts.some(1).get(0));
    try (var node =
            new NodeProcess(
                folder.resolve("data"),
                "security: {trustedProxies: [127.0.0.1]}",
                "-XX:TieredStopAtLevel=1");
        var client = new NodeFixture(node.port())) {
      client.put(HttpProbe.rows(ROWS));
      Nginx nginx = nginx(http.port(), node.port());
      try (nginx) {
        assertThat(http.get(TABLE).expect(200).text().lines().count()).isEqualTo(ROWS);
        try (var events =
            new BufferedReader(
                new InputStreamReader(http.open("/events?station&.since=1"), UTF_8))) {
          client.put("network,station,time,TMPF\n1,LIVE,2018-03-17T00:00:00Z,1\n".getBytes(UTF_8));
          assertThat(events.lines().anyMatch(line -> line.contains("LIVE"))).isTrue();
        }
        assertLinksHaveThePrefix(http);
        try (InputStream stock = http.open(TABLE);
            InputStream documented = http.open("/weather" + TABLE)) {
          node.kill();
          assertThatThrownBy(stock::readAllBytes).isInstanceOf(IOException.class);
          assertThatThrownBy(documented::readAllBytes).isInstanceOf(IOException.class);
        }
      }
    }
  }

  @Test
  void theLocationsPassRequestsOnlyWithTokens() throws Exception {
    Nginx.assumeInstalled();
    int port = FreePorts.one();
    String url = "https://localhost:" + port;
    certificate();
    try (var node = new NodeFixture(folder.resolve("data"))) {
      var nginx =
          new Nginx(
              folder,
              "server { listen 127.0.0.1:%d ssl http2; ssl_certificate cert.pem; ssl_certificate_key key.pem; %s }"
                  .formatted(port, locations(node.port())));
      try (nginx) {
        assertThat(curl(url + "/weather" + TABLE)).contains("mesohub token create");
        assertThat(cli(url, "", "get --count")).contains("mesohub token create");
        String token =
            cli(
                    "http://127.0.0.1:" + node.port(),
                    "",
                    "token create ops --rights read,put,admin --ca none")
                .lines()
                .findFirst()
                .orElseThrow();
        String bearer = "Authorization: Bearer " + token;
        assertThat(curl("-H", bearer, "-T", largeFile("A"), url + "/weather/observations"))
            .contains("3000");
        assertThat(cli(url, token, "get --count")).isEqualTo("3000\n");
        assertTokenIsNotLogged(url + "/weather", token);
      }
    }
  }

  @Test
  @Tag("thorough")
  void clientsOfOneAddressOutliveAMember() throws Exception {
    Nginx.assumeInstalled();
    Authority authority = certificate();
    List<Member> members = NodeFixture.three();
    for (Member one : members) {
      Certified own =
          authority.node(one.id(), List.of("127.0.0.1"), Instant.now(), Duration.ofDays(90));
      Files.writeString(folder.resolve(one.id() + ".pem"), own.certificatePem());
      Files.writeString(folder.resolve(one.id() + ".key"), own.keyPem());
    }
    List<Integer> ports = FreePorts.some(5);
    String url = "https://localhost:" + ports.get(3);
    List<NodeFixture> nodes =
        NodeFixture.startAll(members, one -> member(one, members, ports.get(members.indexOf(one))));
    ExecutorService feeds = Executors.newSingleThreadExecutor();
    try {
      var nginx =
          new Nginx(
              folder,
              Nginx.cluster(
                  ports.get(3),
                  nodes.stream().map(NodeFixture::port).toList(),
                  ports.get(4),
                  ports));
      try (nginx) {
        String id =
            new JsonObject(curl("--json", "{}", url + "/mesohub.v1.ClusterService/Status"))
                .getString("node");
        NodeFixture serving = nodes.get(members.stream().map(Member::id).toList().indexOf(id));
        Path inbox = Files.createDirectory(folder.resolve("inbox"));
        String direct = "127.0.0.1:" + serving.port();
        feeds.execute(() -> cli(direct, TOKEN, "watch --ca none --interval 100ms " + inbox));
        feed(inbox, "BEFORE");
        serving.interrupt();
        feed(inbox, "AFTER");

        assertThat(curl("-H", "accept: text/html", url + "/")).contains("<html");
        assertThat(curl(url + "/erddap/info/index.csv")).contains(url + "/erddap/tabledap");
        curl("-T", largeFile("HTTP"), "--oauth2-bearer", TOKEN, url + "/observations");
        cli(url, TOKEN, "put " + largeFile("GRPC"));
        assertThat(cli(url, "", "get --count")).isEqualTo("6002\n");
        assertThat(cli("https://127.0.0.1:" + ports.get(3), "", "status"))
            .contains("another host name");
        List<NodeFixture> left = nodes.stream().filter(one -> one != serving).toList();
        assertThat(arrow(left.get(0))).contains("AFTER").isEqualTo(arrow(left.get(1)));
        assertStreamsPass(url, inbox);
        assertAddressesPass(url, "http://127.0.0.1:" + ports.get(4));
      }
    } finally {
      feeds.shutdownNow();
      nodes.forEach(NodeFixture::abandon);
    }
  }

  private static String arrow(NodeFixture node) {
    var request = QueryRequest.newBuilder().setArrow(true).addVariables("TMPF").build();
    return NodeFixture.await(node.call(ObservationServiceGrpcClient.Query, List.of(request)))
        .stream()
        .map(message -> message.getArrow().toString(StandardCharsets.ISO_8859_1))
        .collect(Collectors.joining());
  }

  private void assertStreamsPass(String url, Path inbox) throws Exception {
    // An empty FollowRequest, which begins with the stored rows.
    Files.write(folder.resolve("empty"), new byte[5]);
    for (String request :
        List.of(
            "/events?station&.since=1",
            "/mesohub.v1.ObservationService/Follow -H content-type:application/grpc --data-binary @empty")) {
      Path output = Files.createTempFile(folder, "stream", "");
      Process curl =
          new ProcessBuilder(("curl -sNi --noproxy * --cacert ca.pem " + url + request).split(" "))
              .directory(folder.toFile())
              .redirectOutput(output.toFile())
              .start();
      try {
        NodeFixture.eventually("the stream begins", () -> assertThat(output).isNotEmptyFile());
        String station = "LIVE" + request.length();
        feed(inbox, station);
        NodeFixture.eventually(
            request,
            () -> assertThat(output).content(StandardCharsets.ISO_8859_1).contains(station));
      } finally {
        curl.destroyForcibly();
      }
    }
  }

  private void assertAddressesPass(String url, String consoles) throws Exception {
    for (int member = 0; member < 3; member++) {
      assertThat(curl(consoles + "/?PASSWORD=k3Jq8sVw2pLx&dateutc=now&tempf=54.3"))
          .contains("success");
    }
    try (var log = new CapturedLog()) {
      curl("--interface", "127.0.0.7", consoles + "/?PASSWORD=mistyped&tempf=1");
      curl("--interface", "127.0.0.8", "-d", "x", url + "/observations");
      curl(
          "--interface",
          "127.0.0.9",
          "-H",
          "content-type: application/grpc",
          "-d",
          "",
          url + "/mesohub.v1.ObservationService/Delete");
      NodeFixture.eventually(
          "the refusals",
          () -> assertThat(log.text()).contains("127.0.0.7", "127.0.0.8", "127.0.0.9"));
    }
    assertTokenIsNotLogged(url, TOKEN);
    assertThat(logs()).doesNotContain("k3Jq8sVw2pLx");
  }

  private void assertTokenIsNotLogged(String url, String token) throws Exception {
    String line = "m,station=LOGGED temp_c=1.5 1700000000000000000";
    assertThat(curl("-w", "%{http_code}", "-d", line, url + "/write?db=unlogged&p=" + token))
        .endsWith("204");
    assertThat(curl(url + "/v2/stations/metadata?network=unlogged&token=" + token))
        .contains("LOGGED");
    curl(url + "/health/live?last");
    NodeFixture.eventually(
        "the last request",
        () -> assertThat(folder.resolve("access.log")).content().contains("live?last"));
    assertThat(logs()).doesNotContain(token);
  }

  private String logs() throws IOException {
    return Files.readString(folder.resolve("nginx.log"))
        + Files.readString(folder.resolve("access.log"));
  }

  private static void feed(Path inbox, String station) throws Exception {
    Path file =
        Files.writeString(
            inbox.resolve(station + ".csv"),
            "network,station,time,TMPF\n1," + station + ",2018-03-17T00:00:00Z,1\n");
    NodeFixture.eventually("the feed takes " + station, () -> assertThat(file).doesNotExist());
  }

  /** 3,000 rows, longer than nginx's default limit of 1 MB. */
  private String largeFile(String station) throws IOException {
    var text = new StringBuilder("network,station,time,TMPF,a,b,c\n");
    for (int i = 0; i < 3_000; i++) {
      text.append(
          "1,%s,%s,1%s\n"
              .formatted(
                  station,
                  Instant.ofEpochSecond(1_521_158_400L + i),
                  ("," + "x".repeat(150)).repeat(3)));
    }
    return Files.writeString(folder.resolve(station + ".csv"), text).toString();
  }

  private NodeFixture member(Member self, List<Member> members, int consolePort) {
    List<String> items =
        members.stream()
            .map(one ->
                "{id: %s, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: '%s'}"
                    .formatted(
                        one.id(),
                        one.number(),
                        one.discoveryPort(),
                        one.busPort(),
                        one.internalPort(),
                        one.publicAddress()))
            .toList();
    String yaml =
        """
        data: %s
        listen: %s
        node: {id: %s, number: %d}
        cluster: {id: hub, members: %s}
        tls: {certificate: %3$s.pem, key: %3$s.key, authority: ca.pem}
        senders: {listen: '127.0.0.1:%d', stations: [{network: home, station: SHED, key: k3Jq8sVw2pLx}]}
        security:
          anonymous: [read]
          trustedProxies: [127.0.0.1]
          tokens: [{principal: ops, token: %s, rights: [put, read]}]
        """
            .formatted(
                folder.resolve(self.id()),
                self.publicAddress(),
                self.id(),
                self.number(),
                items,
                consolePort,
                TOKEN);
    return new NodeFixture(assertDoesNotThrow(() -> ConfigFile.parse(self.id(), yaml, folder)));
  }

  private Authority certificate() throws IOException {
    var authority =
        Authority.create("test", Instant.now(), Duration.ofDays(90), new SecureRandom());
    Certified server =
        authority.node("hub", List.of("localhost"), Instant.now(), Duration.ofDays(90));
    Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("cert.pem"), server.certificatePem());
    Files.writeString(folder.resolve("key.pem"), server.keyPem());
    return authority;
  }

  private String curl(String... arguments) throws IOException {
    return ClientPrograms.run(
        folder,
        Stream.concat(Stream.of("curl", "-4sS", "--cacert", "ca.pem"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** The standard output of a command, or its error output if it fails. */
  private String cli(String node, String token, String command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var environment =
        Map.of(
            "MESOHUB_NODE",
            node,
            "MESOHUB_TOKEN",
            token,
            "MESOHUB_CA",
            folder.resolve("ca.pem").toString());
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            environment);
    return (Cli.run(command.split(" "), console) == 0 ? out : err).toString(UTF_8);
  }

  private static void assertLinksHaveThePrefix(HttpProbe http) {
    assertThat(
            new JsonObject(http.get("/weather/openapi.json").text())
                .getJsonArray("servers")
                .encode())
        .isEqualTo("[{\"url\":\"/weather\"}]");
    assertThat(http.get("/weather/erddap/").header("location"))
        .isEqualTo(http.url("/weather/erddap/info/index.html"));
    assertThat(http.get("/weather/erddap/info/index.csv").text())
        .contains(http.url("/weather/erddap/tabledap/observations"));
  }

  /**
   * Without temporary files, so that a client that does not read keeps the node in mid-response.
   */
  private Nginx nginx(int port, int upstream) throws Exception {
    return new Nginx(
        folder,
        "proxy_max_temp_file_size 0; server { listen 127.0.0.1:%d sndbuf=64k; location / { proxy_pass http://127.0.0.1:%d; } %s }"
            .formatted(port, upstream, locations(upstream)));
  }

  private static String locations(int upstream) throws IOException {
    return Files.readString(Path.of("conf/nginx-location.conf")).replace(":8080", ":" + upstream);
  }
}
