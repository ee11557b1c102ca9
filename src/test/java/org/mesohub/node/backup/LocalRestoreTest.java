package org.mesohub.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.Space;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.store.ChunkStore.Blob;

class LocalRestoreTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) {
    return Blocking.await(future, 60_000, "the restore");
  }

  /** A log that does not answer in time: whether an entry is applied later nobody knows. */
  private static final class Late implements ReplicatedLog {
    @Override
    public Future<byte[]> submit(byte[] entry) {
      return Future.failedFuture(
          new LogException(LogException.Reason.INDETERMINATE, "no answer yet", null));
    }

    @Override
    public Future<Void> barrier() {
      return Future.succeededFuture();
    }

    @Override
    public LogStatus status() {
      return new LogStatus("n", "n", "LEADER", 1, 0, 0, List.of("n"));
    }
  }

  @Test
  void chunks_stay_held_while_the_catalogue_that_names_them_may_still_be_applied()
      throws Exception {
    try (var from = new IngestWorld();
        var to = new IngestWorld()) {
      var random = new Random(3);
      from.put(
          IntStream.range(0, 30_000)
              .mapToObj(i -> new Row("S" + i % 100, i / 100, random.nextInt()))
              .toArray(Row[]::new));
      BackupSnapshot copy =
          new BackupSnapshot(
              from.catalogue.state(),
              null,
              from.chunks,
              from,
              BackedUpSettings.of(from.catalogue.state().registers(), ServiceAccess.NONE, false),
              new RejectPages(),
              new BackupSnapshot.Observer(bytes -> {}, Future::succeededFuture, () -> {}));
      assertThat(copy.chunks()).isNotEmpty();
      var parts =
          new LocalBackups.Parts(
              vertx,
              new CatalogueLog(new Late(), new CatalogueMachine()),
              to.chunks,
              to,
              to.leases,
              to.pins,
              to.committer,
              Space.UNLIMITED);
      var restore =
          new LocalRestore(
              parts, new QueryEngine(to.chunks), new AtomicBoolean(), ServiceAccess.NONE);
      await(restore.header(copy.header()));
      await(restore.catalogue(copy.catalogue()));
      await(
          restore.chunks(
              copy.chunks().keySet().stream()
                  .map(id -> new Blob(id, from.stored.get(id)))
                  .toList()));

      assertThatThrownBy(() -> await(restore.finish())).hasMessageContaining("no answer yet");

      assertThat(to.leases.held()).isEqualTo(copy.chunks().keySet());
    }
  }
}
