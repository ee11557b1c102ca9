package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.TestPeers;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.ScriptedPeer.Row;
import org.mesohub.node.federation.ScriptedPeer.Script;
import org.mesohub.node.host.SystemClock;

/** Bodies of HTTP with rows of another cluster, played by a script, that many want at once. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FarBodiesIT {
  private static final long DAY = 86_400_000_000L;
  private static final int MONDAY = 17_600;
  private static final int CROWD = 12;
  private static final int MANY = 300_000;
  private static final int BATCH = 2_000;

  /** It takes so long that a crowd has asked before it has answered. */
  private static final int ANSWER_MS = 400;

  private static final String TABLE =
      "/erddap/tabledap/observations.csv?network,station,time,air_temperature";

  @TempDir static Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private NodeFixture node;
  private ScriptedPeer far;

  @BeforeAll
  void start() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    far = new ScriptedPeer(vertx, "far", ports.get(1), value(20));
    far.holds("21", MONDAY, MONDAY + 5);
    var peer = TestPeers.of("far", List.of(new HostPort("127.0.0.1", ports.get(1))), null);
    // On a stopped clock, requests that overlap are always concurrent.
    long now = SystemClock.micros();
    node =
        new NodeFixture(
            NodeFixture.config(
                folder,
                "a",
                ports.get(0),
                new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(30), 4, false)),
            () -> now);
    FederationIT.put(node, "11", "S1", 0, "1.0");
    FederationIT.awaitCurrent(node, "far");
  }

  @AfterAll
  void close() throws Exception {
    node.close();
    far.close();
    vertx.close().await(60, SECONDS);
  }

  @BeforeEach
  void heal() throws Exception {
    far.script = value(20);
    eventually("it answers", () -> assertThat(body(TABLE)).contains("21,G1,"));
  }

  /** Answers with one row. */
  private static Script value(long tenths) {
    var row = new Row("21", "G1", (MONDAY + 1) * DAY, tenths);
    return (reply, q) -> reply.every(ANSWER_MS, turn -> turn.header().rows(List.of(row)).end());
  }

  private CompletableFuture<HttpResponse<byte[]>> get(String url) {
    var uri = URI.create("http://127.0.0.1:" + node.port() + url);
    return client.sendAsync(
        HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static String text(CompletableFuture<HttpResponse<byte[]>> response) {
    HttpResponse<byte[]> got = response.orTimeout(120, SECONDS).join();
    String text = new String(got.body(), UTF_8);
    assertThat(got.statusCode()).as(text).isEqualTo(200);
    return text;
  }

  private String body(String url) {
    return text(get(url));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE,
        "/v2/stations/timeseries?stid=G1&start=201803100000&end=201803150000",
        "/pages/field?time=2018-03-11T01:00Z&within=1440",
        "/pages/series?station=21/G1&to=2018-03-12T00:00Z&hours=48",
        "/plot.png?station=21/G1&to=2018-03-12T00:00Z&hours=48"
      })
  void a_crowd_asks_the_other_cluster_once(String url) throws Exception {
    eventually(
        "a crowd that comes within a second", // else it is asked again
        () -> {
          int before = far.asked.size();
          List<CompletableFuture<HttpResponse<byte[]>>> crowd =
              IntStream.range(0, CROWD).mapToObj(i -> get(url)).toList();
          List<String> bodies = crowd.stream().map(FarBodiesIT::text).distinct().toList();
          assertThat(bodies).hasSize(1);
          return assertThat(far.asked.size() - before).isEqualTo(1);
        });
  }

  @Test
  void the_next_body_has_what_came_since_at_both_clusters() {
    String before = body(TABLE);
    assertThat(before).doesNotContain("11,S2,");
    far.script = value(30);
    FederationIT.put(node, "11", "S2", 0, "1.0");
    String after = body(TABLE);
    assertThat(after).contains("11,S2,");
    assertThat(farRow(after)).startsWith("21,G1,").isNotEqualTo(farRow(before));
  }

  private static String farRow(String table) {
    return table.substring(table.indexOf("21,G1,")).lines().findFirst().orElseThrow();
  }

  @Test
  void a_body_that_lacks_rows_is_not_kept() throws Exception {
    far.script = (reply, q) -> reply.status("14");
    assertThat(get(TABLE).join().statusCode()).isEqualTo(503);
    assertThat(body(TABLE + "&.partial=allow")).contains("11,S1,").doesNotContain("21,G1,");
    far.script = value(20);
    eventually("all rows", () -> assertThat(body(TABLE)).contains("11,S1,", "21,G1,"));
  }

  @Test
  void a_peer_that_fails_after_the_first_rows_aborts_the_transfer() throws Exception {
    var http = new HttpProbe(node.port());
    for (HttpRequest.Builder request : List.of(http.request(TABLE), http.json("Query", "{}"))) {
      var begun = new CompletableFuture<ScriptedPeer.Reply>();
      far.script =
          (reply, q) -> {
            rows(reply, 20 * BATCH);
            begun.complete(reply);
          };
      HttpResponse<InputStream> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      assertThat(response.statusCode()).isEqualTo(200);
      far.script = (reply, q) -> reply.status("14");
      begun.join().status("14");
      assertThatThrownBy(response.body()::readAllBytes).isInstanceOf(IOException.class);
      heal();
    }
  }

  @Test
  void a_strict_client_never_shares_a_partial_body() {
    far.script = (reply, q) -> reply.every(ANSWER_MS, turn -> turn.status("14"));
    var lenient =
        client.sendAsync(
            new HttpProbe(node.port()).request(TABLE, "te", "trailers").build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertThat(get(TABLE).join().statusCode()).isEqualTo(503);
    assertThat(text(lenient)).contains("11,S1,");
  }

  @Test
  void a_client_that_falls_behind_gets_the_same_body() throws Exception {
    var first = new CompletableFuture<ScriptedPeer.Reply>();
    far.script =
        (reply, q) -> {
          if (!first.complete(reply)) {
            many(reply);
          }
        };
    HttpClientAgent slowly =
        vertx.createHttpClient(new HttpClientOptions().setReceiveBufferSize(4_096));
    long shared = node.status().getCache().getShared();
    int asked = far.asked.size();
    Future<HttpClientResponse> begun =
        slowly
            .request(HttpMethod.GET, node.port(), "127.0.0.1", TABLE)
            .compose(HttpClientRequest::send)
            .map(response -> (HttpClientResponse) response.pause());
    CompletableFuture<HttpResponse<byte[]>> quickly = get(TABLE);
    // A request shares a body only if it arrives before the body has begun.
    eventually(
        "both requests",
        () -> assertThat(node.status().getCache().getShared()).isGreaterThan(shared));
    many(first.get(120, SECONDS));
    String fast = text(quickly);
    HttpClientResponse slow = await(begun);
    Future<Buffer> rest = slow.body();
    slow.resume();
    assertThat(await(rest).toString().equals(fast)).as("the same").isTrue();
    assertThat(fast.lines().filter(line -> line.startsWith("21,G1,"))).hasSize(MANY);
    assertThat(node.status().getCache().getShared()).isEqualTo(shared + 1);
    assertThat(far.asked).as("a second request for the slow client").hasSize(asked + 2);
  }

  private static <T> T await(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().orTimeout(120, SECONDS).join();
  }

  /** Answers with more than what is held for those behind and what connections take. */
  private static void many(ScriptedPeer.Reply reply) {
    rows(reply, MANY);
    reply.end();
  }

  private static void rows(ScriptedPeer.Reply reply, int count) {
    reply.header();
    for (int from = 0; from < count; from += BATCH) {
      int first = from;
      reply.rows(
          IntStream.range(0, BATCH)
              .mapToObj(i -> new Row("21", "G1", (MONDAY + 1) * DAY + (first + i) * 250_000L, i))
              .toList());
    }
  }
}
