package org.mesohub.cluster.raft;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state machine to which the log is applied. All methods are called from one thread at a time
 * and must not block on I/O; {@link #apply} must be deterministic in its arguments and the state.
 */
public interface LogStateMachine {
  /**
   * Applies a committed entry.
   *
   * @param index ascending position of the entry; entries at or below the restored snapshot's index
   *     are never applied again
   * @param timeMicros the leader's clock when it proposed the entry, microseconds since 1970; never
   *     before that of an earlier entry
   * @return the result for the submitter of the entry
   */
  byte[] apply(long index, long timeMicros, byte[] entry);

  /**
   * Called after each Raft entry, which may have carried many entries or none.
   *
   * @param stampMicros the time of its batch, or {@link LogHistory#NO_STAMP}
   */
  default void advanced(long term, long raftIndex, long stampMicros) {}

  /** Called after {@link #restore} with the last Raft entry that the snapshot covers. */
  default void restored(long term, long raftIndex) {}

  /** The Raft entries applied so far; safe from any thread. Empty where they are not recorded. */
  default LogHistory history() {
    return LogHistory.EMPTY;
  }

  /** Serializes the current state into consecutive buffers. */
  List<ByteBuffer> snapshot();

  /**
   * Replaces the state with a snapshot; throws IllegalStateException for an unknown format version.
   */
  void restore(byte[] snapshot);

  /** Whether background work is about to make a snapshot much smaller; safe from any thread. */
  default boolean isAboutToShrink() {
    return false;
  }
}
