package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.grpc.common.GrpcStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoTopology;
import org.mesohub.storage.store.Mongod;

/** A node under continuous puts and reads while its real MongoDB restarts, fails over or grows. */
@Tag("slow")
class MongoFaultsIT {
  private static final long MIDNIGHT = 1_521_158_400_000_000L;

  /** At 13 random bits each, too many for the 64 KiB that are inlined in the Raft log. */
  private static final int ROWS = 48_000;

  private static final int WRITERS = 2;

  @TempDir Path folder;

  private final AtomicInteger started = new AtomicInteger();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  private interface Fault {
    void inject() throws Exception;
  }

  @Test
  void aStandaloneServerIsStoppedAndKilled() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"))) {
      survives(
          server.uri("utah"),
          () -> {
            server.stop();
            server.start();
          },
          () -> crash(server),
          () -> {
            server.kill();
            Thread.sleep(MongoOptions.DEADLINE_MS + 2_000);
            server.start();
          });
      assertThat(chunks(server)).isGreaterThan(acknowledged.size());
    }
  }

  @Test
  void aReplicaSetFailsOver() throws Exception {
    try (var topology = new MongoTopology(folder)) {
      MongoTopology.ReplicaSet set = topology.replicaSet("rs", 3);
      survives(
          set.uri("utah"),
          () -> set.primary().run("admin", "{'replSetStepDown': 15}"),
          () -> {
            Mongod primary = set.primary();
            primary.kill();
            awaitPuts();
            primary.start();
          },
          () -> set.primary().kill());
      assertThat(chunks(set.primary())).isGreaterThan(acknowledged.size());
    }
  }

  @Test
  void aDatabaseInUseIsShardedAndThenLosesAShardAndItsRouter() throws Exception {
    try (var topology = new MongoTopology(folder)) {
      Mongod router = topology.router();
      List<Mongod> shards = new ArrayList<>(List.of(topology.addShard(router, "a")));
      survives(
          router.uri("utah"),
          () -> {
            shards.add(topology.addShard(router, "b"));
            router.run(
                "utah",
                "{'createIndexes': 'chunks', 'indexes': [{'key': {'_id': 'hashed'}, 'name': 'hashed'}]}");
            router.run("admin", "{'shardCollection': 'utah.chunks', 'key': {'_id': 'hashed'}}");
          },
          // What the balancer does once the shards differ by some hundred megabytes.
          () ->
              router.run(
                  "admin",
                  "{'moveRange': 'utah.chunks', 'min': {'_id': 4294967296}, 'toShard': 'b'}"),
          () -> crash(shards.get(1)),
          () -> crash(router));
      for (Mongod shard : shards) {
        assertThat(chunks(shard)).isPositive();
      }
    }
  }

  /** Puts resume after each fault, and each is stored whole or, if it failed, not at all. */
  private void survives(String uri, Fault... faults) throws Exception {
    String yaml =
        "{data: '%s', listen: '127.0.0.1:0', mongo: '%s'}".formatted(folder.resolve("node"), uri);
    var done = new AtomicBoolean();
    try (var node = new NodeFixture(ConfigFile.parse("node", yaml, folder))) {
      List<CompletableFuture<Void>> clients = new ArrayList<>();
      try {
        for (int i = 0; i < WRITERS; i++) {
          clients.add(
              CompletableFuture.runAsync(() -> load(node, done), work -> new Thread(work).start()));
        }
        awaitPuts();
        for (Fault fault : faults) {
          fault.inject();
          awaitPuts();
        }
      } finally {
        done.set(true);
        clients.forEach(CompletableFuture::join);
      }
      // With empty caches, every row comes from the server.
      node.restart();
      IntStream.range(0, started.get()).forEach(put -> verify(node, put));
    }
  }

  private void load(NodeFixture node, AtomicBoolean done) {
    while (!done.get()) {
      int put = started.getAndIncrement();
      try {
        node.put(OracleWorld.file(List.of("TMPF"), rows(put)));
        acknowledged.add(put);
        verify(node, put);
      } catch (NodeFixture.Refused refused) {
        assertThat(refused).hasMessageStartingWith(GrpcStatus.UNAVAILABLE + ":");
      }
    }
  }

  private void awaitPuts() throws InterruptedException {
    int target = acknowledged.size() + 3 * WRITERS;
    NodeFixture.eventually("puts", () -> assertThat(acknowledged.size()).isGreaterThan(target));
  }

  private void verify(NodeFixture node, int put) {
    var station = Selection.newBuilder().addStations("S" + put);
    List<String> stored = node.rows(QueryRequest.newBuilder().setSelection(station).build());
    if (acknowledged.contains(put) || !stored.isEmpty()) {
      assertThat(stored.size()).as("rows of put %d", put).isEqualTo(ROWS);
      var random = new Random(put);
      assertThat(
              IntStream.range(0, ROWS)
                  .filter(i -> !stored.get(i).endsWith("=" + value(random) + "}"))
                  .count())
          .as("wrong values of put %d, which starts with %s", put, stored.get(0))
          .isZero();
    }
  }

  private static List<Row> rows(int put) {
    var random = new Random(put);
    long day = MIDNIGHT + TimeUnit.DAYS.toMicros(put);
    return IntStream.range(0, ROWS)
        .mapToObj(i ->
            new Row(new Key("1", "S" + put, day + i * 60_000_000L), Map.of("TMPF", value(random))))
        .toList();
  }

  private static String value(Random random) {
    return random.nextInt(100) + "." + random.nextInt(10, 100);
  }

  private static void crash(Mongod server) throws Exception {
    server.kill();
    server.start();
  }

  /** With a query, because the plain count is an estimate after a crash. */
  private static int chunks(Mongod server) throws Exception {
    return server.run("utah", "{'count': 'chunks', 'query': {'_id': {'$gt': ''}}}").getInteger("n");
  }
}
