package org.mesohub.cluster.replication;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.mesohub.storage.segment.ChunkId;

/**
 * Tracks the removals from this node's database that are in flight or were abandoned. Thread-safe.
 *
 * <p>A chunk cannot be put while its removal is in flight: the database might delete the old
 * document just after the put found it. An abandoned removal may still execute, so its chunks must
 * be written as new documents, which it does not match.
 *
 * <p>Abandoned removals are remembered only in memory. If a node restarts while an external MongoDB
 * still runs one, a replica that is put again can be lost until repair copies it back.
 */
final class PendingRemovals {
  private final Set<ChunkId> running = new HashSet<>();
  private final Set<ChunkId> indeterminate = new HashSet<>();

  /** Registers a removal; returns the ids that no other removal has in flight. */
  synchronized Set<ChunkId> begin(Collection<ChunkId> ids) {
    Set<ChunkId> begun = new HashSet<>(ids);
    begun.removeAll(running);
    running.addAll(begun);
    return begun;
  }

  /**
   * Ends a removal.
   *
   * @param acknowledged whether the database confirmed the removal
   */
  synchronized void end(Set<ChunkId> begun, boolean acknowledged) {
    running.removeAll(begun);
    if (acknowledged) {
      indeterminate.removeAll(begun);
    } else {
      indeterminate.addAll(begun);
    }
  }

  /** Unregisters a removal that was never sent to the database. */
  synchronized void cancel(Set<ChunkId> begun) {
    running.removeAll(begun);
  }

  synchronized boolean isRunning(ChunkId id) {
    return running.contains(id);
  }

  synchronized boolean isIndeterminate(ChunkId id) {
    return indeterminate.contains(id);
  }

  /** Whether an in-flight or abandoned removal may still delete a chunk. */
  synchronized boolean mayBeRemoved(ChunkId id) {
    return running.contains(id) || indeterminate.contains(id);
  }

  /** Records that a chunk was rewritten as a document that no earlier removal matches. */
  synchronized void replaced(ChunkId id) {
    indeterminate.remove(id);
  }
}
