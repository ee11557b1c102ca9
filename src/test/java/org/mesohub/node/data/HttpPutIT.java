package org.mesohub.node.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Files sent by curl and Java's HTTP client to a follower of three whole nodes. */
@Tag("smoke")
class HttpPutIT {
  private static final String HEADING = "network,station,time,air_temperature[Cel]\n";

  @TempDir static Path folder;

  private static List<NodeFixture> nodes = List.of();
  private static NodeFixture follower;

  private record Reply(int status, JsonObject json) {}

  @BeforeAll
  static void start() throws Exception {
    List<Member> members = NodeFixture.three();
    nodes =
        NodeFixture.startAll(
            members,
            self ->
                new NodeFixture(
                    NodeFixture.config(
                        folder.resolve(self.id()), new Members(self.id(), members))));
    for (NodeFixture node : nodes) {
      eventually("each node stores", () -> node.put(rows("first", 1), 1));
    }
    follower = nodes.stream().filter(HttpPutIT::follows).findFirst().orElseThrow();
  }

  private static boolean follows(NodeFixture node) {
    StatusResponse status = node.status();
    return !status.getNode().equals(status.getLeader());
  }

  @AfterAll
  static void stop() {
    NodeFixture.closeAll(nodes);
  }

  @Test
  void curlStoresAFileByEveryVersionOfHttp() throws Exception {
    for (String version : List.of("http1.0", "http1.1", "http2", "http2-prior-knowledge")) {
      String station = version.replace('.', '-');
      Files.write(folder.resolve("roof.csv"), rows(station, 40_000));
      Reply put = curl("/?licence=CC0-1.0", "--" + version, "-T", "roof.csv");
      assertThat(put.status()).as(version + " " + put.json()).isEqualTo(200);
      assertThat(put.json().getLong("stored")).isEqualTo(40_000);
      assertThat(put.json().getString("file")).isEqualTo("roof.csv");
      assertThat(count(station)).isEqualTo(40_000);

      Reply post = curl("", "--" + version, "--data-binary", "@roof.csv");
      assertThat(post.json().getLong("unchanged")).isEqualTo(40_000);
    }
  }

  @Test
  void curlsOtherWaysToSendAFileNameTheRightOne() throws Exception {
    Files.write(folder.resolve("form.csv"), rows("form", 3));
    for (Reply reply : List.of(curl("", "-d", "@form.csv"), curl("", "-F", "f=@form.csv"))) {
      assertThat(reply.status()).isIn(400, 415, 422);
      assertThat(reply.json().getString("error")).contains("--data-binary @FILE");
    }
    assertThat(count("form")).isZero();
  }

  @Test
  void aPageWhoseNameResolvesToTheNodeIsRefused() throws Exception {
    Files.write(folder.resolve("page.csv"), rows("page", 3));
    Reply reply =
        curl("/", "-T", "page.csv", "-H", "Host: a.example", "-H", "Origin: http://a.example");
    assertThat(reply.status()).isEqualTo(403);
    assertThat(reply.json().getString("error")).contains("security.allowedHosts");
    assertThat(count("page")).isZero();
  }

  @Test
  void gzipIsReadAndATruncatedStreamStoresNothing() throws Exception {
    byte[] packed = gzip(rows("gzip", 40_000));
    String[] encoding = {"Content-Encoding", "gzip"};
    assertThat(post(follower, "", Arrays.copyOf(packed, packed.length / 2), encoding).status())
        .isEqualTo(400);
    assertThat(count("gzip")).isZero();
    assertThat(post(follower, "", packed, encoding).json().getLong("stored")).isEqualTo(40_000);
  }

  @Test
  void aKeyReplaysItsBodyAtAnyNodeAndConflictsWithAnother() throws Exception {
    String[] key = {"Idempotency-Key", "\"any text, " + "x".repeat(300) + "\""};
    assertThat(post(follower, "?dry-run", rows("key", 3), key).json().getLong("stored"))
        .isEqualTo(3);
    assertThat(count("key")).isZero();

    JsonObject first = post(follower, "", rows("key", 3), key).json();
    assertThat(first.getBoolean("replayed")).isFalse();
    for (NodeFixture node : nodes) {
      JsonObject again = post(node, "", rows("key", 3), key).json();
      assertThat(again.getBoolean("replayed")).isTrue();
      assertThat(again.getString("putId")).isEqualTo(first.getString("putId"));
    }
    Reply other = post(follower, "", rows("key", 4), key);
    assertThat(other.status()).isEqualTo(409);
    assertThat(other.json().getString("error")).contains("Idempotency-Key");
    assertThat(count("key")).isEqualTo(3);
  }

  @Test
  void theReportHasTheFieldsOfPutJson() throws Exception {
    byte[] file = (HEADING + "n,bad,no time,1\n").getBytes(UTF_8);
    Reply reply = post(follower, "", file);
    assertThat(reply.status()).isEqualTo(422);
    reply.json().remove("error");
    assertThat(reply.json().fieldNames())
        .isEqualTo(new JsonObject(mesohubPut(file, "--json")).fieldNames());
  }

  /** The message for a wrong format quotes the name, which stands in for a suggested mapping. */
  @Test
  void aLongErrorReachesPutWithItsLineBreaks() throws Exception {
    String lines = "column 'Temp (°F)' = air_temperature, +02:00, 5 %\n".repeat(120);
    assertThat(mesohubPut(rows("long", 1), "--format", lines)).contains(lines);
    assertThat(mesohubPut(rows("long", 1), "--format", lines.repeat(20))).contains(lines, "…");
    String cyrillic = "Температура = ?\n".repeat(230);
    assertThat(mesohubPut(rows("long", 1), "--format", cyrillic)).contains(cyrillic);
  }

  @Test
  void aFileOverTheLimitIsTooLargePlainOrCompressed() throws Exception {
    String yaml =
        "data: %s\nlisten: 127.0.0.1:0\nlimits: {putBytesMax: 1 MiB}"
            .formatted(folder.resolve("small"));
    try (var node = new NodeFixture(ConfigFile.parse("node", yaml, folder))) {
      byte[] file = rows("large", 60_000);
      assertThat(post(node, "", file).status()).isEqualTo(413);
      assertThat(post(node, "", gzip(file)).status()).isEqualTo(413);
      assertThat(node.count(QueryRequest.newBuilder())).isZero();
    }
  }

  private static byte[] rows(String station, int count) {
    var text = new StringBuilder(HEADING);
    for (int i = 0; i < count; i++) {
      text.append(
          "n," + station + "," + Instant.ofEpochSecond(1_600_000_000 + i) + "," + i % 30 + ".5\n");
    }
    return text.toString().getBytes(UTF_8);
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(plain);
    }
    return packed.toByteArray();
  }

  private static long count(String station) {
    return follower.count(
        QueryRequest.newBuilder().setSelection(Selection.newBuilder().addStations(station)));
  }

  private static String url(NodeFixture node, String rest) {
    return "http://127.0.0.1:" + node.port() + "/observations" + rest;
  }

  private static Reply post(NodeFixture node, String rest, byte[] body, String... headers)
      throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(url(node, rest))).POST(BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    var response = HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    return new Reply(response.statusCode(), new JsonObject(response.body()));
  }

  private static Reply curl(String rest, String... arguments) throws IOException {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(bin -> Files.isExecutable(Path.of(bin, "curl"))),
        "curl is not installed");
    var command =
        new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "-m", "60", "-w", "%{http_code}"));
    command.addAll(List.of(arguments));
    command.add(url(follower, rest));
    List<String> lines =
        ClientPrograms.run(folder, command.toArray(String[]::new)).lines().toList();
    return new Reply(Integer.parseInt(lines.get(1)), new JsonObject(lines.get(0)));
  }

  /** Standard output and standard error. */
  private static String mesohubPut(byte[] file, String... options) throws IOException {
    Path path = Files.write(folder.resolve("put.csv"), file);
    var out = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(out, true, UTF_8),
            false,
            false,
            false,
            Map.of());
    var command =
        new ArrayList<>(List.of("put", "--node", "127.0.0.1:" + follower.port(), path.toString()));
    command.addAll(List.of(options));
    Cli.run(command.toArray(String[]::new), console);
    return out.toString(UTF_8);
  }
}
