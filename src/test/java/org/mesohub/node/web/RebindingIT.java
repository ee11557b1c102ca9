package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.await;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.TrainingClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** Requests as a web page makes them, all sent to a node on loopback. */
class RebindingIT {
  private static final String KEY = "security.allowedHosts";
  private static final String EVIL = "evil.example";
  private static final String DELETE = "/mesohub.v1.ObservationService/Delete";
  private static final String DAYS = "/mesohub.v1.ObservationService/Days";
  private static final String TABLE = "/erddap/tabledap/observations.csv";
  private static final String JSON = "application/json";
  private static final String ROWS = "{\"selection\":{\"networks\":[\"rows\"]}}";
  private static final String FILE = "network,station,time,TMPF\nrows,A,2018-03-17T00:00:00Z,1\n";
  private static final String EMPTY_MESSAGE = "\0\0\0\0\0";

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http1 = vertx.createHttpClient();
  private final HttpClient http2 =
      vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void withoutTokensAnUnknownHostIsRejectedOnEveryRouteAndProtocol() throws Exception {
    try (NodeFixture node = node("security: {allowedHosts: [wx.example.org]}")) {
      int port = node.port();
      GrpcClient writer = GrpcClient.client(vertx);
      await(TrainingClient.putAndQuery(writer, port, "rows"));
      await(writer.close());

      for (HttpClient client : List.of(http1, http2)) {
        for (String type : List.of(JSON, "application/grpc-web", "application/grpc-web-text")) {
          assertRejected(post(client, port, EVIL, DELETE, ROWS, "content-type", type));
        }
        for (String path :
            List.of(
                "/",
                TABLE,
                "/v2/networks",
                "/events",
                "/pages/status",
                "/metrics",
                "/health/live/../../metrics")) {
          assertRejected(get(client, port, EVIL, path));
        }
        for (String host : List.of("localhost", "127.0.0.1", "192.0.2.7", "wx.example.org")) {
          assertThat(get(client, port, host, TABLE)).startsWith("200");
        }
        assertThat(get(client, port, EVIL, "/health/ready")).startsWith("200");
      }
      assertThat(raw(port, "GET /metrics HTTP/1.0\r\nHost: a_{b}.evil.example")).contains(" 403 ");
      assertThat(raw(port, "GET /metrics HTTP/1.0\r\nHost: localhost\r\nHost: " + EVIL))
          .containsAnyOf(" 403 ", " 400 ");
      assertThat(raw(port, "GET /health/live HTTP/1.0")).contains(" 200 ");

      String[] grpc = {"content-type", "application/grpc"};
      assertThat(post(http2, port, EVIL, DAYS, EMPTY_MESSAGE, grpc)).startsWith("200");
      assertRejected(
          post(
              http2,
              port,
              EVIL,
              DAYS,
              EMPTY_MESSAGE,
              grpc[0],
              grpc[1],
              "origin",
              "https://" + EVIL));

      for (String type : List.of("text/plain", "application/x-www-form-urlencoded")) {
        assertThat(post(http1, port, "localhost", DELETE, ROWS, "content-type", type))
            .startsWith("415");
      }
      String[] foreign = {"content-type", JSON, "origin", "https://" + EVIL};
      assertNeedsToken(post(http1, port, "localhost", DELETE, ROWS, foreign));
      assertThat(node.count(QueryRequest.newBuilder())).isOne();

      String[] own = {"content-type", JSON, "origin", "https://wx.example.org:" + port};
      assertThat(post(http1, port, "wx.example.org", DELETE, ROWS, own)).startsWith("200");
      assertThat(node.count(QueryRequest.newBuilder())).isZero();
    }
  }

  @Test
  void withoutTokensAPageOfAnotherOriginGetsNothing() throws Exception {
    try (NodeFixture node = node("security: {allowedHosts: ['*']}")) {
      int port = node.port();
      node.put(FILE.getBytes(StandardCharsets.UTF_8));
      for (HttpClient client : List.of(http1, http2)) {
        for (String origin : List.of("https://" + EVIL, "http://localhost:1", "null")) {
          for (String path : List.of(TABLE, "/v2/networks", "/stats.csv", "/metrics")) {
            assertNeedsToken(get(client, port, "localhost", path, "origin", origin));
          }
          assertNeedsToken(
              post(client, port, "localhost", DAYS, "{}", "content-type", JSON, "origin", origin));
        }
        for (String destination : List.of("script", "image", "document")) {
          String[] headers = {"sec-fetch-site", "cross-site", "sec-fetch-dest", destination};
          assertThat(get(client, port, "localhost", TABLE, headers))
              .startsWith(destination.equals("document") ? "200" : "403");
        }
        String page = "https://" + EVIL + "/";
        assertNeedsToken(get(client, port, "localhost", TABLE, "referer", page));
        assertThat(get(client, port, "localhost", TABLE, "referer", page, "accept", "text/html"))
            .startsWith("200");
        assertThat(get(client, port, "localhost", TABLE, "origin", "http://localhost:" + port))
            .startsWith("200");
      }
    }
  }

  @Test
  void withoutTokensAForwardedRequestIsRefused() throws Exception {
    try (NodeFixture node = node("security: {trustedProxies: [192.0.2.1]}")) {
      int port = node.port();
      node.put(FILE.getBytes(StandardCharsets.UTF_8));
      for (String header : List.of("forwarded", "x-forwarded-for", "X-Forwarded-Proto")) {
        String[] headers = {"content-type", JSON, header, "192.0.2.1"};
        assertNeedsToken(get(http1, port, "localhost", TABLE, header, "192.0.2.1"));
        for (String path : List.of(DELETE, "/observations", "/write?db=rows")) {
          assertNeedsToken(post(http1, port, "localhost", path, ROWS, headers));
        }
        assertThat(get(http1, port, "localhost", "/health/live", header, "192.0.2.1"))
            .startsWith("200");
      }
      assertThat(node.count(QueryRequest.newBuilder())).isOne();
    }
  }

  @Test
  void aTrustedProxyPassesTheOwnPagesOnly() throws Exception {
    try (NodeFixture node = node("security: {trustedProxies: [127.0.0.1]}")) {
      for (String page : List.of("wx.example.org", EVIL)) {
        String[] headers = {
          "content-type", JSON, "x-forwarded-host", "wx.example.org", "origin", "https://" + page
        };
        assertThat(post(http1, node.port(), "localhost", DAYS, "{}", headers))
            .startsWith(page.equals(EVIL) ? "403" : "200");
      }
    }
  }

  @Test
  void anonymousReadsReachProxiesAndOtherOrigins() throws Exception {
    try (NodeFixture node = node("security: {anonymous: [read]}")) {
      String[] headers = {
        "content-type", JSON, "x-forwarded-for", "192.0.2.1", "origin", "https://" + EVIL
      };
      assertThat(post(http1, node.port(), "localhost", DAYS, "{}", headers)).startsWith("200");
    }
  }

  @Test
  void withTokensAnyHostIsServed() throws Exception {
    try (NodeFixture node =
        node("security: {tokens: [{principal: p, token: long-enough, rights: [read]}]}")) {
      String[] token = {"content-type", JSON, "authorization", "Bearer long-enough"};
      assertThat(post(http1, node.port(), EVIL, DAYS, "{}", token)).startsWith("200");
      assertThat(post(http1, node.port(), EVIL, DAYS, "{}", "content-type", JSON))
          .startsWith("401");
    }
  }

  @Test
  void theNamesOfThePublicCertificateAreKnown() throws Exception {
    Instant now = Instant.now();
    Certified own =
        Authority.create("test", now, Duration.ofDays(2), new SecureRandom())
            .node("node1", List.of("wx.example.org"), now, Duration.ofDays(1));
    Files.writeString(folder.resolve("own.pem"), own.certificatePem());
    Files.writeString(folder.resolve("key.pem"), own.keyPem());
    HttpClient secure =
        vertx.createHttpClient(
            new HttpClientOptions().setSsl(true).setTrustAll(true).setVerifyHost(false));
    try (NodeFixture node = node("tls: {public: {certificate: own.pem, key: key.pem}}")) {
      assertThat(get(secure, node.port(), "wx.example.org", "/")).startsWith("200");
      assertRejected(get(secure, node.port(), EVIL, "/"));
    }
  }

  @Test
  @Tag("long")
  void anInternalPortWithoutTlsIsGuardedToo() throws Exception {
    List<Member> members = NodeFixture.three();
    List<NodeFixture> nodes =
        NodeFixture.startAll(
            members,
            self ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(self.id()), new Members(self.id(), members))));
    try {
      String relayed = "GET /erddap/version HTTP/1.0\r\nmesohub-relayed: node1\r\nHost: ";
      for (Member member : members) {
        assertThat(raw(member.internalPort(), relayed + EVIL)).contains(" 403 ", KEY);
        assertThat(raw(member.internalPort(), relayed + member.host())).contains(" 200 ");
      }
      for (NodeFixture node : nodes) {
        assertRejected(get(http1, node.port(), EVIL, TABLE));
        NodeFixture.eventually(
            "a request that may be relayed",
            () ->
                assertThat(get(http1, node.port(), "localhost", "/erddap/version"))
                    .startsWith("200"));
      }
    } finally {
      nodes.forEach(NodeFixture::close);
    }
  }

  private NodeFixture node(String yaml) throws Exception {
    String base = "data: %s\nlisten: 127.0.0.1:0\n".formatted(folder.resolve("data"));
    return new NodeFixture(ConfigFile.parse("node", base + yaml, folder));
  }

  private static void assertRejected(String response) {
    assertThat(response).startsWith("403").contains(EVIL, KEY);
  }

  private static void assertNeedsToken(String response) {
    assertThat(response).startsWith("403").contains("mesohub token create");
  }

  private static String get(
      HttpClient client, int port, String host, String path, String... headers) {
    return send(client, request(port, host, path).setHeaders(headers(headers)), "");
  }

  private static String post(
      HttpClient client, int port, String host, String path, String body, String... headers) {
    RequestOptions options = request(port, host, path).setMethod(HttpMethod.POST);
    return send(client, options.setHeaders(headers(headers)), body);
  }

  private static MultiMap headers(String... pairs) {
    MultiMap all = MultiMap.caseInsensitiveMultiMap();
    for (int i = 0; i < pairs.length; i += 2) {
      all.add(pairs[i], pairs[i + 1]);
    }
    return all;
  }

  /** The host goes into the request only; the connection is to loopback. */
  private static RequestOptions request(int port, String host, String path) {
    return new RequestOptions()
        .setServer(SocketAddress.inetSocketAddress(port, "127.0.0.1"))
        .setHost(host)
        .setPort(port)
        .setURI(path);
  }

  private static String send(HttpClient client, RequestOptions options, String body) {
    return await(
        client
            .request(options)
            .compose(request ->
                request
                    .send(body)
                    .compose(response ->
                        response.body().map(text -> response.statusCode() + " " + text))));
  }

  private static String raw(int port, String head) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
