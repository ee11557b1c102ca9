package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * The chunk store of one member: this node's own store, or another's over the network.
 *
 * <p>Callable from any thread; futures complete on any. Every future completes, with failure after
 * a deadline at the latest; failures are {@code StoreException}s.
 */
interface Replica {
  Member member();

  /**
   * Stores chunks durably.
   *
   * @param condemnEpoch the sender's garbage collection epoch, which the member waits to reach
   * @param chunks at most {@link ReplicationLimits#BATCH_BYTES_MAX} together
   */
  Future<Void> put(long condemnEpoch, List<Blob> chunks);

  /** Stores one chunk like {@link #put}, overwriting any replica with its id. */
  Future<Void> replace(long condemnEpoch, Blob chunk);

  /**
   * Reads a chunk; the caller must verify its hash.
   *
   * @param healing whether the read is to repair the caller's replica; a member whose own is
   *     corrupt must then not start a repair in return
   */
  Future<byte[]> get(ChunkId id, boolean healing);

  Future<Set<ChunkId>> present(Collection<ChunkId> ids);

  /** Removes the given chunks if the member's own catalogue marks them as garbage. */
  Future<Void> delete(long condemnEpoch, Collection<ChunkId> ids);

  Future<List<ChunkId>> list(@Nullable ChunkId after, int limit);

  Future<ReplicaStat> stat();
}
