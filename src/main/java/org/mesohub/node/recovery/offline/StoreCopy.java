package org.mesohub.node.recovery.offline;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.storage.store.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the content of other stores of a node to one store, and leaves theirs as it is. Repeating an
 * interrupted copy resumes it. Blocks; not for a Vert.x thread.
 */
final class StoreCopy {
  private static final Logger LOG = LoggerFactory.getLogger(StoreCopy.class);

  /** Chunks in memory at once, each of at most 2 MiB. */
  private static final int BATCH = 16;

  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final MongoVerticle target;
  private final String targetName;
  private final FolderOwner owner;
  private final @Nullable String recorded;

  StoreCopy(MongoVerticle target, String targetName, FolderOwner owner, @Nullable String recorded) {
    this.target = target;
    this.targetName = targetName;
    this.owner = owner;
    this.recorded = recorded;
  }

  /**
   * Throws StoreException if the source does not open or is not this node's, and
   * IllegalStateException if the copy fails.
   *
   * @return whether the node used the source last, so that its checkpoint prevails
   */
  boolean from(String name, Supplier<OfflineStore> open) {
    LOG.info("copying {} to {}; the node serves when that is done", name, targetName);
    try (OfflineStore source = open.get()) {
      if (!source.owner().equals(Optional.of(owner))) {
        throw new StoreException(
            StoreException.Reason.FOREIGN,
            "%s has no data of %s. Check 'mongoFrom' and 'data'.".formatted(name, owner),
            null);
      }
      try {
        checkDistinct(source, name);
        boolean isCurrent =
            name.equals(recorded) || source.database.location().await().equals(recorded);
        copyChunks(source.chunks());
        source.database.copyRejectsTo(target.rejects()).await();
        var checkpoints = new Checkpoints(target.checkpoints());
        if (isCurrent || checkpoints.heads().isEmpty()) {
          source.checkpoints().readNewest().ifPresent(checkpoints::write);
        }
        return isCurrent;
      } catch (StoreException e) {
        throw new IllegalStateException(
            "the copy of %s to %s stopped; start again to resume it, or restore the former 'mongo' setting. Cause: %s"
                .formatted(name, targetName, e.getMessage()),
            e);
      }
    }
  }

  /** Two URIs may name one database, which must not be reported as safe to delete. */
  private void checkDistinct(OfflineStore source, String name) {
    String marker = UUID.randomUUID().toString();
    target.checkpoints().put(marker, new byte[1]).await();
    boolean isShared = source.database.checkpoints().names().await().contains(marker);
    target.checkpoints().delete(List.of(marker)).await();
    if (isShared) {
      throw new IllegalStateException(
          "%s and %s are the same database: remove 'mongoFrom'".formatted(name, targetName));
    }
  }

  private void copyChunks(ChunkStore source) {
    long total = source.count().await();
    long done = 0;
    long written = 0;
    long loggedNanos = System.nanoTime() - PROGRESS_NANOS;
    List<ChunkId> ids = source.list(null, BATCH).await();
    while (!ids.isEmpty()) {
      List<ChunkId> missing = new ArrayList<>(ids);
      intact(target.chunks(), ids).forEach(chunk -> missing.remove(chunk.id()));
      List<ChunkStore.Blob> chunks = intact(source, missing);
      target.chunks().put(chunks).await();
      // A read verifies the chunk's hash.
      Future.all(chunks.stream().map(chunk -> target.chunks().get(chunk.id())).toList()).await();
      chunks.forEach(chunk -> missing.remove(chunk.id()));
      missing.forEach(id -> LOG.warn("chunk {} is corrupt and is not copied", id));
      done += ids.size() - missing.size();
      written += chunks.size();
      total = Math.max(total, done); // a MongoDB that was killed counts too few
      ids = source.list(ids.get(ids.size() - 1), BATCH).await();
      if (ids.isEmpty() || System.nanoTime() - loggedNanos >= PROGRESS_NANOS) {
        loggedNanos = System.nanoTime();
        LOG.info("{} of about {} chunks verified, {} copied now", done, total, written);
      }
    }
  }

  private static List<ChunkStore.Blob> intact(ChunkStore store, List<ChunkId> ids) {
    List<Future<byte[]>> reads = ids.stream().map(store::get).toList();
    List<ChunkStore.Blob> chunks = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      try {
        chunks.add(new ChunkStore.Blob(ids.get(i), reads.get(i).await()));
      } catch (StoreException e) {
        if (!StoreException.isDamage(e)) {
          throw e;
        }
      }
    }
    return chunks;
  }
}
