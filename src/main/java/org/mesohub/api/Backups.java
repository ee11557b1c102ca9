package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * Backs up a running cluster and restores into a new one. Threading and failures are those of
 * {@link NodeApi}.
 */
public interface Backups {
  /** The backup format; no other is read. */
  int FORMAT = 1;

  /** Starts a backup of the current snapshot. */
  Future<Copy> copy();

  /**
   * Starts a backup that omits the content of lost chunks. Reads every chunk first to find them.
   */
  default Future<Copy> copySkippingDamage() {
    return copy();
  }

  /** Starts a backup, which has the plain secrets of the settings on request. */
  default Future<Copy> copy(boolean skipsDamage, boolean withSecrets) {
    return skipsDamage ? copySkippingDamage() : copy();
  }

  /** When the last backup of this cluster ended, in microseconds; 0 if it has had none. */
  default long lastBackupMicros() {
    return 0;
  }

  /** Whether access that a restore has brought back waits for an administrator. */
  default boolean hasPausedAccess() {
    return false;
  }

  /** Repair of lost chunks. */
  default Repairs repairs() {
    throw ApiException.invalid("this node cannot repair lost chunks");
  }

  /** Opens a restore, which has no effect before {@link Restore#header}. */
  Restore restore();

  /**
   * The metadata of a backup.
   *
   * @param format {@link #FORMAT}, unless another release wrote it
   * @param cluster id of the source cluster
   * @param commit last commit in the backup
   * @param catalogueBytes length of the catalogue
   * @param chunks number of chunks that the catalogue references
   * @param bytes total size of the chunks whose size is known
   * @param catalogueId SHA-256 of the catalogue
   */
  record Header(
      int format,
      String cluster,
      long commit,
      long timeMicros,
      long catalogueBytes,
      long chunks,
      long bytes,
      ChunkId catalogueId) {}

  /** A snapshot that stays pinned until it is closed. */
  interface Copy extends AutoCloseable {
    Header header();

    /** The lost content that was omitted; null if the backup is complete. */
    default Repairs.@Nullable Dropped leftOut() {
      return null;
    }

    /** The secrets that were left out, one line for each kind. */
    default List<String> omittedSecrets() {
      return List.of();
    }

    /** Records that the client has received all that it wants. Never fails. */
    default Future<Void> completed() {
      return Future.succeededFuture();
    }

    /** The encoded catalogue; the caller must not modify it. */
    byte[] catalogue();

    /** The chunks that the catalogue references, with their sizes in bytes; 0 if unknown. */
    Map<ChunkId, Integer> chunks();

    /** Reads and verifies a chunk. Fails as INVALID if the catalogue does not reference it. */
    Future<byte[]> chunk(ChunkId id);

    /** Idempotent. */
    @Override
    void close();
  }

  /**
   * A restore in progress: the header, the whole catalogue, then the chunks. Confined to one
   * context; each call must succeed before the next is made.
   */
  interface Restore {
    /** Accepts a cluster that holds other data, and keeps its rows; precedes the header. */
    default void allowMerge() {}

    /** Leaves out the settings that let anybody read or write; precedes the header. */
    default void leaveAccessOut() {}

    /** After {@link #finish}: the settings that have returned, are paused or are missing. */
    default List<String> settings() {
      return List.of();
    }

    /** Fails as INVALID if the backup has another format. */
    Future<Void> header(Header header);

    /**
     * Appends the next bytes of the catalogue. The last fail as INVALID if the cluster holds other
     * data.
     */
    Future<Void> catalogue(byte[] piece);

    /** Stores chunks. Fails as INVALID if one does not match its id. */
    Future<Void> chunks(List<Blob> chunks);

    /** Commits the catalogue, provided that all its chunks have arrived. */
    Future<Restored> finish();

    /** Aborts the restore. Idempotent; no effect after {@link #finish}. */
    void cancel();
  }

  /**
   * The outcome of a restore.
   *
   * @param chunks number of chunks that the catalogue references
   * @param bytes total size of the chunks whose size is known
   */
  record Restored(long commit, long days, long rows, long chunks, long bytes) {}
}
