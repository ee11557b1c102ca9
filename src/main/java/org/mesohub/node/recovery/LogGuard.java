package org.mesohub.node.recovery;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.CatalogueMachine;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.MongoVerticle;

/**
 * What a running node does so that a lost or short log is detected and can be recovered from: it
 * keeps the commit mark and the checkpoints current, and guards the store against deletions that
 * would defeat them.
 */
public final class LogGuard implements AutoCloseable {
  private final Vertx vertx;
  private final Path data;
  private final MongoVerticle database;
  private final CatalogueMachine machine;
  private final Checkpoints checkpoints;
  private final StoreWitness witness;
  private volatile @Nullable CommitMarkWriter marks;
  private volatile @Nullable CheckpointWriter writer;

  /**
   * Reads what the folder and the store record about the log; blocks. Before the log opens.
   *
   * @param log names the node, its cluster and its data folder
   */
  public LogGuard(Vertx vertx, RaftConfig log, MongoVerticle database, CatalogueMachine machine)
      throws IOException {
    this.vertx = vertx;
    this.data = log.folder();
    this.database = database;
    this.machine = machine;
    this.checkpoints = new Checkpoints(database.checkpoints());
    this.witness = new StoreWitness(log, checkpoints, database.chunks());
    machine.observe(new Observer());
  }

  /** What the log is checked against. */
  public LogWitness witness() {
    return witness;
  }

  /** The mark that the node found, unless its log has been replaced since. */
  public Optional<CommitMark> mark() {
    return witness.found().mark();
  }

  /**
   * Starts recording, once the log is open.
   *
   * @param freshAsOfMicros see {@link CommitMark}; null for a lone node
   * @return completes when the store is bound to the log by a checkpoint
   */
  public Future<Void> start(@Nullable LongSupplier freshAsOfMicros) {

    marks = new CommitMarkWriter(data, mark().orElse(null), machine::image, freshAsOfMicros);
    var started =
        new CheckpointWriter(
            checkpoints, witness.found().checkpoint().orElse(null), machine::image);
    writer = started;
    return future(started.bind());
  }

  /** A view of the node's store through which garbage can be collected safely. */
  public ChunkStore guard(ChunkStore store) {
    return new GuardedChunkStore(
        vertx,
        store,
        new PinnedChunks(data),
        () -> future(Objects.requireNonNull(writer, "not started").coverCondemned()),
        database::sizes);
  }

  private Future<Void> future(CompletableFuture<Void> stage) {
    return Future.fromCompletionStage(stage, vertx.getOrCreateContext())
        .recover(failure ->
            Future.failedFuture(
                failure instanceof CompletionException && failure.getCause() != null
                    ? failure.getCause()
                    : failure));
  }

  /** Seconds for which the catalogue has had changes that no checkpoint has. */
  public double checkpointLagSeconds() {
    CheckpointWriter started = writer;
    return started == null ? 0 : started.lagSeconds();
  }

  /** One line for each folder with commits that were set aside; blocks. */
  public List<String> setAside() {
    try {
      List<String> lines = new ArrayList<>();
      for (SetAside aside : SetAside.in(data)) {
        if (aside.pinsChunks()) {
          lines.add(aside.folder() + ": " + aside.reason());
        }
      }
      return lines;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list what is set aside in " + data, e);
    }
  }

  /** Writes the final checkpoint and mark; before the store closes. */
  @Override
  public void close() {
    CheckpointWriter checkpointing = writer;
    if (checkpointing != null) {
      checkpointing.close();
    }
    CommitMarkWriter marking = marks;
    if (marking != null) {
      try {
        marking.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private final class Observer implements CatalogueMachine.Observer {
    @Override
    public void advanced() {
      CommitMarkWriter started = marks;
      if (started != null) {
        started.advanced();
      }
    }

    @Override
    public void snapshotTaken() {
      CheckpointWriter started = writer;
      if (started != null) {
        started.request();
      }
    }

    @Override
    public void overwritten(CatalogueImage lost) {
      try {
        witness.setAside(
            lost,
            "this node held committed entries up to log index %d that the leader's snapshot lacks"
                .formatted(lost.history().lastIndex()));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot set aside committed entries in " + data, e);
      }
    }
  }
}
