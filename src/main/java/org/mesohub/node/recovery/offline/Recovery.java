package org.mesohub.node.recovery.offline;

import io.vertx.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.node.recovery.DiskFailure;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.node.recovery.SetAside;
import org.mesohub.node.recovery.offline.RecoveryPlan.StoreAction;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkCarver;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.StoreException;

/**
 * The recovery of a stopped node: inspected when it is made, carried out by {@link #apply}. Blocks.
 * No node can open the log until it is closed.
 */
public final class Recovery implements Closeable {
  /** Chunks copied into a rebuilt store by one write, bytes. */
  private static final int COPY_BYTES = 4 << 20;

  /**
   * An inspection for people, one sentence fragment an item.
   *
   * @param subject the node and its folder
   * @param problems what is wrong
   * @param notes what else was found
   * @param actions what {@link #apply} does; empty when it has nothing to do
   * @param losses what the node will no longer have
   * @param lostChunks chunks that the recovered catalogue names and this node lacks
   */
  public record Report(
      String subject,
      List<String> problems,
      List<String> notes,
      List<String> actions,
      List<String> losses,
      int lostChunks) {}

  private final NodeConfig config;
  private final Vertx vertx;
  private final Closeable lock;
  private final RecoveryPlan plan;

  /**
   * @param trustsClock whether commits that lie in the future by this machine's clock are dated
   *     back
   */
  public Recovery(NodeConfig config, @Nullable Path otherLog, boolean trustsClock)
      throws IOException {
    DiskFailure.requireNone(config.data());
    this.config = config;
    this.lock = LogBootstrap.lock(config.data());
    this.vertx = Vertx.vertx();
    try {
      this.plan = new Inspection(vertx, config, otherLog, trustsClock).plan();
    } catch (StoreException e) {
      close();
      throw new IllegalStateException(e.getMessage(), e);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** What was found, and what {@link #apply} would do. */
  public Report report() {
    return plan.report();
  }

  /**
   * Carries it out. After an interruption at any step it can be inspected and applied again with
   * the same result: nothing is removed before its replacement is durable.
   *
   * @return the folder with the replaced files
   */
  public Path apply() throws IOException {
    try {
      return replace();
    } catch (StoreException e) {
      throw new IllegalStateException(e.getMessage() + " Then run this again.", e);
    }
  }

  private Path replace() throws IOException {
    Path data = config.data();
    FolderOwner owner = plan.owner();
    if (!Files.exists(data)) {
      owner.write(data);
    }
    SetAside aside = SetAside.create(data, Instant.now(), plan.reason());
    if (plan.rewriteOwner()) {
      aside.copy(data.resolve(FolderOwner.FILE), FolderOwner.FILE);
      owner.write(data);
    }
    if (plan.store() != StoreAction.NONE && config.mongoUri() == null) {
      EmbeddedMongo.writeFormat(OfflineStore.folder(config));
    }
    if (plan.store() == StoreAction.REBUILD) {
      rebuildStore(aside);
    }
    if (plan.store() == StoreAction.RELABEL || plan.log().isPresent()) {
      try (OfflineStore store = OfflineStore.open(vertx, config)) {
        store.claim(owner);
        if (plan.log().isPresent()) {
          replaceLog(aside, store, plan.log().get());
        }
      }
    }
    new StoreLocation(config).record();
    return aside.folder();
  }

  /** Builds the new file beside the old one, and then exchanges them. */
  private void rebuildStore(SetAside aside) throws IOException {
    Path folder = OfflineStore.folder(config);
    Path scratch = aside.folder().resolve("rebuilding");
    var old = new ChunkCarver(folder);
    try (OfflineStore store = OfflineStore.openEmbedded(vertx, scratch)) {
      store.claim(plan.owner());
      List<ChunkStore.Blob> batch = new ArrayList<>();
      int bytes = 0;
      for (ChunkId id : plan.chunks()) {
        byte[] chunk = old.get(id);
        if (chunk == null) {
          throw new IOException("chunk %s can no longer be read from %s".formatted(id, folder));
        }
        batch.add(new ChunkStore.Blob(id, chunk));
        bytes += chunk.length;
        if (bytes >= COPY_BYTES) {
          OfflineStore.await(store.chunks().put(batch));
          batch = new ArrayList<>();
          bytes = 0;
        }
      }
      OfflineStore.await(store.chunks().put(batch));
      plan.log().ifPresent(store.checkpoints()::write);
    }
    Path file = EmbeddedMongo.dataFile(folder);
    aside.take(file, "mongo/" + file.getFileName());
    Files.move(EmbeddedMongo.dataFile(scratch), file);
    SetAside.removeScratch(scratch);
  }

  /** The checkpoint comes first: it has everything from the moment the old log moves. */
  private void replaceLog(SetAside aside, OfflineStore store, CatalogueImage image)
      throws IOException {
    Path data = config.data();
    RaftConfig log = RaftConfig.alone(plan.owner().node(), plan.owner().cluster(), data);
    if (plan.pin()) {
      aside.pin(store.chunks());
    }
    Optional<CatalogueImage> replaced = store.checkpoints().readNewest();
    store.checkpoints().write(image);
    aside.takeContent(log.raftFolder(), "raft", Set.of("lock"));
    if (replaced.isPresent() && !image.history().contains(replaced.get().history())) {
      LogBootstrap.saveSnapshot(aside.folder().resolve("raft"), log, replaced.get());
    }
    aside.take(data.resolve(CommitMark.FILE), CommitMark.FILE);
    LogBootstrap.create(log, image);
  }

  @Override
  public void close() throws IOException {
    try {
      OfflineStore.await(vertx.close());
    } finally {
      lock.close();
    }
  }
}
