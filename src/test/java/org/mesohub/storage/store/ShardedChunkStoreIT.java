package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.store.ChunkStore.Blob;

/** The contract through mongos, with the chunks on two shards by the hash of their id. */
@Tag("slow")
class ShardedChunkStoreIT extends DatabaseContract {
  @TempDir static Path folder;
  private static MongoTopology topology;
  private static Mongod router;
  private static List<Mongod> shards;

  private final String database = "test-" + UUID.randomUUID();

  @BeforeAll
  static void startCluster() throws Exception {
    topology = new MongoTopology(folder);
    router = topology.router();
    shards = List.of(topology.addShard(router, "a"), topology.addShard(router, "b"));
  }

  @AfterAll
  static void stopCluster() throws Exception {
    topology.close();
  }

  @Override
  MongoOptions open() throws Exception {
    router.run(
        "admin", "{'shardCollection': '%s.chunks', 'key': {'_id': 'hashed'}}".formatted(database));
    return MongoOptions.of(router.uri(database));
  }

  @Override
  MongoVerticle verticle(Vertx vertx, MongoOptions options) {
    return new MongoVerticle(options);
  }

  @Override
  void close() {}

  @Test
  void spreadsChunksAndCountsTheSpaceOfAllShards() throws Exception {
    await(store().put(blobs(200, 10_000)));

    for (Mongod shard : shards) {
      assertThat(shard.run(database, "{'count': 'chunks'}").getInteger("n")).isBetween(70, 130);
    }
    assertThat(await(store().count())).isEqualTo(200);
    DatabaseSpace space = DatabaseSpace.of(router.run(database, "{'dbStats': 1}"));
    assertThat(space.usedBytes()).isBetween(2_000_000L, 2_500_000L);
    assertThat(space.disk().totalBytes()).isEqualTo(DiskSpace.of(folder).totalBytes());
  }

  @Test
  void listsAndFindsChunksWithoutReadingThem() throws Exception {
    List<Blob> blobs = blobs(200, 100);
    await(store().put(blobs.subList(0, 150)));
    Mongod shard = shards.get(0);
    shard.run(database, "{'profile': 2}");

    assertThat(await(store().list(null, 1_000))).hasSize(150);
    assertThat(await(store().present(ids(blobs)))).hasSize(150);

    JsonArray queries =
        shard
            .run(
                database,
                "{'find': 'system.profile', 'filter': {'command.find': 'chunks'}, 'projection': {'docsExamined': 1}}")
            .getJsonObject("cursor")
            .getJsonArray("firstBatch");
    assertThat(queries).containsOnly(new JsonObject().put("docsExamined", 0));
  }
}
