package org.mesohub.storage.store;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;

/**
 * Content-addressed storage of immutable chunks on this node.
 *
 * <p>Threading: callable from any thread; futures complete on the caller's Vert.x context when it
 * has one. Every future completes, with failure after the store's own deadline at the latest.
 * Failures are {@link StoreException}s.
 */
public interface ChunkStore {
  /**
   * A chunk and its name.
   *
   * @param bytes content, at most 2 MiB, whose SHA-256 is {@code id}
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Blob(ChunkId id, byte[] bytes) {}

  /**
   * Stores chunks; when the future succeeds every one of them survives kill -9 and power loss.
   * Storing one again changes nothing, unless the stored one is corrupt: that is replaced.
   */
  Future<Void> put(List<Blob> chunks);

  /**
   * Overwrites a chunk, as durably as {@link #put}. This repairs a corrupt copy, and a deletion
   * that began earlier does not remove the new one. Concurrent readers find the old or the new
   * copy, never neither.
   */
  Future<Void> replace(Blob chunk);

  /** The bytes of a chunk, verified against its name. Fails as NOT_FOUND or CORRUPT. */
  Future<byte[]> get(ChunkId id);

  /** Those of the ids that are stored here. */
  Future<Set<ChunkId>> present(Collection<ChunkId> ids);

  /** Removes chunks; an id that is not there is no error. */
  Future<Void> delete(Collection<ChunkId> ids);

  /**
   * Ids in ascending order after {@code after} (null from the beginning), at most {@code limit}.
   * For scrub and collection.
   */
  Future<List<ChunkId>> list(@Nullable ChunkId after, int limit);

  /** The number of stored chunks; it may be slightly out of date. */
  Future<Long> count();

  /**
   * Gives space of removed chunks back to the file system where the engine can; may take seconds.
   */
  Future<Void> compact();

  /**
   * Tests readiness by writing and reading a probe document. If the disk is full, it only reads.
   */
  Future<Void> probe();

  /** A decorator that forwards every call it does not override to another store. */
  interface Forwarding extends ChunkStore {
    /** The decorated store. */
    ChunkStore store();

    @Override
    default Future<Void> put(List<Blob> chunks) {
      return store().put(chunks);
    }

    @Override
    default Future<Void> replace(Blob chunk) {
      return store().replace(chunk);
    }

    @Override
    default Future<byte[]> get(ChunkId id) {
      return store().get(id);
    }

    @Override
    default Future<Set<ChunkId>> present(Collection<ChunkId> ids) {
      return store().present(ids);
    }

    @Override
    default Future<Long> count() {
      return store().count();
    }

    @Override
    default Future<Void> compact() {
      return store().compact();
    }

    @Override
    default Future<Void> probe() {
      return store().probe();
    }

    @Override
    default Future<Void> delete(Collection<ChunkId> ids) {
      return store().delete(ids);
    }

    @Override
    default Future<List<ChunkId>> list(@Nullable ChunkId after, int limit) {
      return store().list(after, limit);
    }
  }
}
