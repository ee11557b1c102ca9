package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.grpc.common.ServiceMethod;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.v1.CacheStatus;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Selection;
import org.mesohub.query.cache.Memcached;

/**
 * The same few questions again and again, while their rows change and memcached does not do well.
 */
@Tag("smoke")
class ResultCacheIT {
  private static final long MINUTE = 60_000_000L;
  private static final long MIDNIGHT = 1_521_158_400_000_000L;
  private static final int STEPS = 125;

  /** More callers than the node has query slots. */
  private static final int CROWD = 300;

  @TempDir Path folder;
  private final OracleWorld world = new OracleWorld();

  /** A question, and which rows it is about. */
  private record Question(QueryRequest query, Predicate<Row> which) {}

  private static final List<Question> QUESTIONS =
      List.of(
          new Question(QueryRequest.getDefaultInstance(), row -> true),
          new Question(
              QueryRequest.newBuilder()
                  .setSelection(Selection.newBuilder().addStations("S3"))
                  .build(),
              row -> row.key().station().equals("S3")),
          new Question(
              QueryRequest.newBuilder()
                  .setSelection(
                      Selection.newBuilder()
                          .setFromUs(MIDNIGHT)
                          .setToUs(MIDNIGHT + OracleWorld.DAY))
                  .build(),
              row -> row.key().time() >= MIDNIGHT),
          new Question(
              QueryRequest.newBuilder()
                  .setSelection(
                      Selection.newBuilder()
                          .setFromUs(MIDNIGHT - OracleWorld.DAY)
                          .setToUs(MIDNIGHT)
                          .addNetworks("65"))
                  .build(),
              row -> row.key().time() < MIDNIGHT && row.key().network().equals("65")));

  @Test
  void everyAnswerIsOfNowWhateverMemcachedDoes() throws Exception {
    long seed = 17;
    var random = new Random(seed);
    try (Memcached memcached = Memcached.start(16);
        var node = new NodeFixture(config(List.of(new HostPort("127.0.0.1", memcached.port()))))) {
      for (int step = 0; step < STEPS; step++) {
        String at = "seed " + seed + " step " + step;
        change(node, random, at);
        trouble(memcached, step);
        for (int i = 0; i < 4; i++) {
          Question question = QUESTIONS.get(random.nextInt(QUESTIONS.size()));
          assertThat(node.rows(question.query()))
              .as("%s: %s", at, question.query())
              .isEqualTo(world.rows(0, question.which()));
        }
      }
      var cache = node.status().getCache();
      assertThat(cache.getHits()).isGreaterThan(STEPS / 2);
      assertThat(cache.getMisses()).isPositive();
    }
  }

  /** Changes something in one step of three, most often in the later day. */
  private void change(NodeFixture node, Random random, String at) {
    int what = random.nextInt(15);
    if (what < 4) {
      Map<Key, Row> rows = new LinkedHashMap<>();
      for (int i = 0; i < 20; i++) {
        var key =
            new Key(
                random.nextBoolean() ? "1" : "65",
                "S" + random.nextInt(6),
                MIDNIGHT + (random.nextInt(40) - (what == 0 ? 40 : 0)) * MINUTE);
        rows.put(key, new Row(key, new TreeMap<>(Map.of("TMPF", random.nextInt(90) + ".50"))));
      }
      node.put(OracleWorld.file(List.of("TMPF"), rows.values()));
      world.put(rows.values());
    } else if (what == 4) {
      long from = MIDNIGHT + (random.nextInt(80) - 40) * MINUTE;
      long to = from + 5 * MINUTE;
      node.delete(
          DeleteRequest.newBuilder()
              .setSelection(Selection.newBuilder().setFromUs(from).setToUs(to))
              .build());
      world.delete(key -> key.time() >= from && key.time() < to);
    } else if (what == 5 && random.nextInt(4) == 0) {
      assertThat(node.compact().getDays()).as(at).isNotNegative();
    }
  }

  private static void trouble(Memcached memcached, int step) throws Exception {
    switch (step) {
      case 40 -> memcached.kill();
      case 55 -> memcached.start();
      case 75 -> memcached.freeze();
      case 85 -> memcached.thaw();
      default -> {}
    }
  }

  @Test
  void aCrowdThatAsksTheSameIsAnsweredByOneReading() throws Exception {
    try (var node = new NodeFixture(config(List.of()))) {
      Map<Key, Row> rows = new LinkedHashMap<>();
      for (int i = 0; i < 20_000; i++) {
        var key = new Key("1", "S" + i % 100, MIDNIGHT + i / 100 * MINUTE);
        rows.put(key, new Row(key, new TreeMap<>(Map.of("TMPF", i % 90 + ".50"))));
      }
      node.put(OracleWorld.file(List.of("TMPF"), rows.values()));
      List<Future<List<QueryResponse>>> answers = new ArrayList<>();
      for (int i = 0; i < CROWD; i++) {
        answers.add(
            node.call(
                ObservationServiceGrpcClient.Query, List.of(QueryRequest.getDefaultInstance())));
      }
      for (Future<List<QueryResponse>> answer : answers) {
        assertThat(
                NodeFixture.await(answer).stream()
                    .mapToInt(part -> part.getBatch().getRows())
                    .sum())
            .isEqualTo(rows.size());
      }
      var cache = node.status().getCache();
      assertThat(cache.getMisses()).isEqualTo(1);
      assertThat(cache.getShared() + cache.getHits()).isEqualTo(CROWD - 1);
    }
  }

  @Test
  void aThousandDifferentQuestionsAtOnceAreAllAnswered() throws Exception {
    try (var node = new NodeFixture(config(List.of()))) {
      List<Row> rows = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        rows.add(new Row(new Key("1", "S" + i, MIDNIGHT), Map.of("TMPF", "1.50")));
      }
      node.put(OracleWorld.file(List.of("TMPF"), rows));
      List<Future<List<QueryResponse>>> answers = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        var selection = Selection.newBuilder().addStations("S" + i);
        answers.add(
            node.call(
                ObservationServiceGrpcClient.Query,
                List.of(QueryRequest.newBuilder().setSelection(selection).build())));
      }
      for (Future<List<QueryResponse>> answer : answers) {
        assertThat(NodeFixture.await(answer).get(1).getBatch().getRows()).isEqualTo(1);
      }
      assertThat(node.status().getCache().getMisses()).isEqualTo(1_000);
    }
  }

  @Test
  void whatMemcachedKeepsOutlivesTheNode() throws Exception {
    try (Memcached memcached = Memcached.start(16);
        var node = new NodeFixture(config(List.of(new HostPort("127.0.0.1", memcached.port()))))) {
      var row = new Row(new Key("1", "S1", MIDNIGHT), Map.of("TMPF", "1.50"));
      node.put(OracleWorld.file(List.of("TMPF"), List.of(row)));
      QueryRequest all = QueryRequest.getDefaultInstance();
      NodeFixture.eventually(
          "a hit of a node whose heap is empty",
          () -> {
            node.restart();
            assertThat(node.rows(all)).hasSize(1);
            return assertThat(node.status().getCache().getHits()).isEqualTo(1);
          });
    }
  }

  @Test
  void whoWantsNoKeptAnswerHasItMadeAnew() throws Exception {
    try (var node = new NodeFixture(config(List.of()))) {
      var row = new Row(new Key("1", "S1", MIDNIGHT), Map.of("TMPF", "1.50"));
      node.put(OracleWorld.file(List.of("TMPF"), List.of(row)));
      for (int i = 0; i < 3; i++) {
        assertThat(mesohub(node, "get", "--no-cache")).contains("S1");
      }
      assertThat(node.status().getCache().getHits()).isZero();
      assertThat(node.status().getCache().getMisses()).isEqualTo(3);
      mesohub(node, "get");
      mesohub(node, "get");
      assertThat(node.status().getCache().getHits()).isEqualTo(1);
      assertThat(mesohub(node, "status")).contains("1 hits, 0 coalesced, 4 misses", "on the heap");
    }
  }

  @Test
  void whatIsLatestAndAnswersOfTheContractAreKeptToo() throws Exception {
    try (var node = new NodeFixture(config(List.of()))) {
      var row = new Row(new Key("1", "S1", MIDNIGHT), Map.of("TMPF", "1.50"));
      node.put(OracleWorld.file(List.of("TMPF"), List.of(row)));
      var range =
          QueryParams.newBuilder()
              .setFromUtc("2018-03-16 00:00:00")
              .setToUtc("2018-03-17 00:00:00");
      Request contract =
          Request.newBuilder()
              .setFromSender("external-client")
              .setGetRequest(GetRequest.newBuilder().setQueryParams(range))
              .build();
      asksTwice(node, ObservationServiceGrpcClient.Latest, LatestRequest.getDefaultInstance(), 1);
      asksTwice(node, CommunicationServiceGrpcClient.getHandler, contract, 2);
    }
  }

  /** The second answer is the first one, kept. */
  private static <Q, R> void asksTwice(
      NodeFixture node, ServiceMethod<R, Q> method, Q question, int kept) {
    List<R> first = NodeFixture.await(node.call(method, List.of(question)));
    assertThat(first.toString()).contains("S1");
    assertThat(NodeFixture.await(node.call(method, List.of(question)))).isEqualTo(first);
    assertThat(node.status().getCache())
        .returns((long) kept, CacheStatus::getHits)
        .returns((long) kept, CacheStatus::getMisses);
  }

  private static String mesohub(NodeFixture node, String... command) {
    var out = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(out, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    assertThat(Cli.run(command, console)).as(out.toString()).isZero();
    return out.toString();
  }

  private NodeConfig config(List<HostPort> memcached) {
    NodeConfig usual = NodeFixture.config(folder.resolve("data"));
    return usual.toBuilder()
        .cache(new NodeConfig.Cache(true, memcached, 16 << 20, 16 << 20))
        .build();
  }
}
