package org.mesohub.node.recovery.offline;

import io.vertx.core.Vertx;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.node.recovery.FolderAccess;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Startup;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node with its data when {@code mongo} changes. The data folder records where the store
 * is. A database holds the same name, by which it is recognized at another address. Another store
 * takes its place only after a complete copy from it, or by {@code mesohub recover}. Folders of
 * release 0.3.0 have no record. Blocks.
 */
public final class StoreLocation {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLocation.class);

  private static final String EMBEDDED = "the embedded store";

  private final NodeConfig config;
  private final Path file;
  private final String configured;
  private final @Nullable String recorded;

  public StoreLocation(NodeConfig config) throws IOException {
    this.config = config;
    this.file = config.data().resolve(FolderAccess.STORE_LOCATION);
    this.configured = name(config.mongoUri());
    String text =
        Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    String name = text.lines().findFirst().orElse("");
    boolean isRemoved = name.equals(EMBEDDED) && config.mongoUri() != null && !hasStoreFile();
    this.recorded = text.equals(withChecksum(name)) && !isRemoved ? name : null;
  }

  /** Omits credentials and options, which may change while the store stays the same. */
  private static String name(@Nullable String uri) {
    return uri == null
        ? EMBEDDED
        : uri.replaceFirst("//(?:[^/?]*@)?([^/?]*).*", "//$1/") + MongoOptions.of(uri).database();
  }

  private static String withChecksum(String name) {
    return name + "\n" + ChunkId.of(name.getBytes(StandardCharsets.UTF_8)).hex() + "\n";
  }

  private boolean hasStoreFile() {
    return Files.exists(EmbeddedMongo.dataFile(OfflineStore.folder(config)));
  }

  private boolean copiesEmbedded() {
    return config.mongoUri() != null
        && (recorded == null || recorded.equals(EMBEDDED))
        && hasStoreFile();
  }

  /**
   * Makes the configured store the node's, before the log opens. Throws IllegalStateException if a
   * copy fails or the data may be elsewhere.
   */
  public void settle(Vertx vertx, MongoVerticle target, RaftConfig log, Startup startup)
      throws IOException {
    String from = config.mongoFrom();
    if (!configured.equals(recorded)) {
      try (Closeable lock = LogBootstrap.lock(config.data())) {
        // A restored dump has the recorded name too, but may be older than an explicit source.
        boolean hasSource = from != null && name(from).equals(recorded);
        if (recorded != null && !hasSource && target.location().await().equals(recorded)) {
          record();
        } else {
          move(vertx, target, new FolderOwner(log.clusterId(), config.nodeId()), startup);
        }
      }
    } else if (from != null) {
      LOG.warn("'mongoFrom' is ignored, as the node uses {} already; remove the key", recorded);
    }
    if (config.mongoUri() != null) {
      try {
        target.setLocation(configured).await();
      } catch (StoreException e) {
        LOG.warn("cannot label {}; the next start tries again: {}", configured, e.getMessage());
      }
    }
  }

  private void move(Vertx vertx, MongoVerticle target, FolderOwner owner, Startup startup)
      throws IOException {
    var copy = new StoreCopy(target, configured, owner, recorded);
    List<String> copied = new ArrayList<>();
    boolean isComplete = false;
    String from = config.mongoFrom();
    if (from != null && !name(from).equals(configured)) {
      isComplete = copy.from(name(from), () -> new OfflineStore(vertx, null, from));
      copied.add(name(from) + " and the key 'mongoFrom'");
    }
    if (copiesEmbedded()) {
      Path folder = OfflineStore.folder(config);
      long commit = lastCommit();
      boolean isLeftover =
          recorded == null
              && new Checkpoints(target.checkpoints())
                  .heads().stream().anyMatch(head -> head.content().getCommit() >= commit);
      try {
        isComplete |=
            copy.from(
                EMBEDDED, () -> OfflineStore.of(vertx, EmbeddedMongo.inspect(folder), startup));
        copied.add(folder.toString());
      } catch (StoreException | IllegalStateException e) {
        boolean isUnusable = recorded == null && e instanceof StoreException;
        if (!isLeftover && !isUnusable) {
          throw e;
        }
        LOG.warn("{} is not copied: {}", folder, e.getMessage());
      }
    }
    if (recorded == null ? isUnused(target) : !isComplete) {
      throw new IllegalStateException(
          "%s lacks data of this node, which last used %s. Correct 'mongo', or set 'mongoFrom' to the URI of the former database to copy it. Only if that data is lost, run 'mesohub recover --config FILE'"
              .formatted(configured, former()));
    }
    record();
    for (String source : copied) {
      LOG.info(
          "the data is now in {}; if 'mesohub status' shows no damage, you can delete {}",
          configured,
          source);
    }
  }

  private String former() {
    return Objects.requireNonNullElse(recorded, "an unknown store");
  }

  /**
   * Whether a standalone node has commits but never ran with a store, where it would have left a
   * checkpoint. A member refills such a store.
   */
  private boolean isUnused(MongoVerticle store) throws IOException {
    return config.cluster().members() == null
        && lastCommit() > 0
        && OfflineStore.await(store.checkpoints().names()).isEmpty();
  }

  private long lastCommit() throws IOException {
    return CommitMark.read(config.data()).map(CommitMark::commit).orElse(0L);
  }

  /**
   * What a recovery gives up by using the configured store; empty if that is the node's. Throws
   * IllegalStateException if a start would copy into it.
   */
  Optional<String> abandoned(@Nullable OfflineStore intact) throws IOException {
    if (configured.equals(recorded)) {
      return Optional.empty();
    }
    if (copiesEmbedded() || config.mongoFrom() != null) {
      throw new IllegalStateException(
          "the data is not yet copied to %s: start the node to copy it, or recover with the former 'mongo' setting. To give up the source, remove %s"
              .formatted(
                  configured, copiesEmbedded() ? OfflineStore.folder(config) : "'mongoFrom'"));
    }
    return recorded == null && (intact == null || !isUnused(intact.database))
        ? Optional.empty()
        : Optional.of(
            "whatever is only in %s; if there is such a database, name it in 'mongo' or 'mongoFrom' instead"
                .formatted(former()));
  }

  /** Records the configured store. Without an earlier record, a full disk only defers that. */
  void record() throws IOException {
    try {
      DurableFile.write(file, StandardCharsets.UTF_8.encode(withChecksum(configured)));
    } catch (IOException e) {
      if (recorded != null) {
        throw e;
      }
      LOG.warn("cannot write {} ({}); the next start tries again", file, e.toString());
    }
  }
}
