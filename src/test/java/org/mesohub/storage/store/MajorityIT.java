package org.mesohub.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.StoreException.Reason;

/** What the store reports about a chunk that only the primary of a real replica set has. */
@Tag("slow")
class MajorityIT {
  @TempDir Path folder;

  @Test
  void aChunkIsNeitherAcknowledgedNorPresentUntilAMajorityHasIt() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var topology = new MongoTopology(folder)) {
      MongoTopology.ReplicaSet set = topology.replicaSet("rs", 3);
      String weakened = set.uri("utah") + "&w=1&readConcernLevel=local&readPreference=secondary";
      var verticle = new MongoVerticle(MongoOptions.of(weakened), Duration.ofSeconds(30));
      await(vertx.deployVerticle(verticle));
      ChunkStore store = verticle.chunks();
      Blob safe = ChunkStoreContract.blob(new byte[] {1});
      Blob pending = ChunkStoreContract.blob(new byte[] {2});
      ChunkId absent = ChunkId.of(new byte[] {3});
      await(store.put(List.of(safe)));

      onSecondaries(set, "{'fsync': 1, 'lock': true}");
      assertThat(failure(store.put(List.of(pending))).reason()).isEqualTo(Reason.UNAVAILABLE);
      assertThat(await(store.get(pending.id()))).as("on the primary").isEqualTo(pending.bytes());
      assertThat(failure(store.put(List.of(pending))).reason())
          .as("as a duplicate")
          .isEqualTo(Reason.UNAVAILABLE);
      assertThat(failure(store.present(List.of(pending.id())))).hasMessageContaining("majority");
      assertThat(await(store.present(List.of(safe.id(), absent)))).containsExactly(safe.id());

      onSecondaries(set, "{'fsyncUnlock': 1}");
      assertThat(await(store.present(List.of(pending.id())))).containsExactly(pending.id());
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void mongosDoesNotAcknowledgeADuplicateThatLacksAMajority() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (var topology = new MongoTopology(folder)) {
      Mongod router = topology.router();
      MongoTopology.ReplicaSet shard = topology.replicaSet("a", 2, "--shardsvr");
      router.run("admin", "{'addShard': 'a/%s'}".formatted(shard.primary().address()));
      router.run("admin", "{'shardCollection': 'utah.chunks', 'key': {'_id': 'hashed'}}");
      var options = MongoOptions.of(router.uri("utah") + "?wTimeoutMS=3000");
      var verticle = new MongoVerticle(options, Duration.ofSeconds(30));
      await(vertx.deployVerticle(verticle));
      ChunkStore store = verticle.chunks();
      await(store.put(List.of(ChunkStoreContract.blob(new byte[] {1}))));
      List<Blob> pending = List.of(ChunkStoreContract.blob(new byte[] {2}));

      onSecondaries(shard, "{'fsync': 1, 'lock': true}");
      assertThat(failure(store.put(pending))).hasMessageContaining("majority");
      assertThat(failure(store.put(pending))).as("as a duplicate").hasMessageContaining("majority");

      onSecondaries(shard, "{'fsyncUnlock': 1}");
      await(store.put(pending));
    } finally {
      await(vertx.close());
    }
  }

  private static void onSecondaries(MongoTopology.ReplicaSet set, String command) throws Exception {
    Mongod primary = set.primary();
    for (Mongod member : set.members()) {
      if (!member.equals(primary)) {
        member.run("admin", command);
      }
    }
  }
}
