package org.mesohub.cluster.replication;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.replication.ChunkCluster.Node;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStoreContract;

/** The contract over three embedded engines, with gRPC between them. */
class ReplicatedChunkStoreIT extends ChunkStoreContract {
  /** The usual ones, with timeouts that no busy machine reaches. */
  private static final ReplicationLimits LIMITS =
      new ReplicationLimits(
          3,
          50_000,
          55_000,
          30_000,
          30_000,
          ReplicationLimits.USUAL.hedgeMs(),
          ReplicationLimits.USUAL.inFlightBytes());

  @TempDir Path folder;
  private ChunkCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new ChunkCluster(3, folder, LIMITS);
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Override
  protected ChunkStore store() {
    return new Collecting(cluster, cluster.nodes.get(0).store);
  }

  @Override
  protected void damage(ChunkId id, JsonObject fields) throws Exception {
    for (Node node : cluster.nodes) {
      ChunkCluster.eventually("the last copy of " + id, () -> node.has(id));
      node.damage(id, fields);
    }
  }

  /** Removes as collection does: chunks are condemned before and are not any more afterwards. */
  private record Collecting(ChunkCluster cluster, ChunkStore store) implements ChunkStore {
    @Override
    public Future<Void> delete(Collection<ChunkId> ids) {
      // A copy that arrives after the removal stays as garbage until the next collection.
      assertThatCode(cluster.nodes.get(0)::awaitCopies).doesNotThrowAnyException();
      cluster.apply(ChunkCluster.condemn(ids));
      return store.delete(ids).andThen(done -> cluster.apply(ChunkCluster.collected()));
    }

    @Override
    public Future<Void> put(List<Blob> chunks) {
      return store.put(chunks);
    }

    @Override
    public Future<Void> replace(Blob chunk) {
      return store.replace(chunk);
    }

    @Override
    public Future<byte[]> get(ChunkId id) {
      return store.get(id);
    }

    @Override
    public Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
      return store.present(ids);
    }

    @Override
    public Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
      return store.list(after, limit);
    }

    @Override
    public Future<Void> compact() {
      return store.compact();
    }

    @Override
    public Future<Long> count() {
      return store.count();
    }

    @Override
    public Future<Void> probe() {
      return store.probe();
    }
  }
}
