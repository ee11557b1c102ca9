package org.mesohub.cluster.replication;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;

/**
 * Tracks one quorum write: which of its chunks are durable on which members.
 *
 * <pre>
 *   open ── every chunk has its quorum ──────────► durable
 *     └──── some chunk can no longer reach it ───► failed
 * </pre>
 *
 * Responses after the decision are still counted. Thread-safe.
 */
final class WriteQuorumTracker {
  enum State {
    OPEN,
    DURABLE,
    FAILED
  }

  /** The response counts for one chunk. */
  private static final class Tally {
    private final int replicas;
    private int durable;
    private int failed;

    private Tally(int replicas) {
      this.replicas = replicas;
    }
  }

  private final int quorum;
  private final Map<ChunkId, Tally> tallies = new HashMap<>();
  private final Map<String, StoreException> failures = new LinkedHashMap<>();
  private int belowQuorum;
  private State state;

  /**
   * @param quorum replicas of a chunk that must be durable
   * @param replicas by chunk, the number of members that it is sent to; at least {@code quorum}
   */
  WriteQuorumTracker(int quorum, Map<ChunkId, Integer> replicas) {
    this.quorum = quorum;
    replicas.forEach((id, count) -> tallies.put(id, new Tally(count)));
    this.belowQuorum = tallies.size();
    this.state = belowQuorum == 0 ? State.DURABLE : State.OPEN;
  }

  synchronized State state() {
    return state;
  }

  /** Records that one member has stored the given chunks. */
  synchronized State durable(Collection<ChunkId> ids) {
    for (ChunkId id : ids) {
      Tally tally = tally(id);
      tally.durable++;
      if (tally.durable == quorum) {
        belowQuorum--;
      }
    }
    if (state == State.OPEN && belowQuorum == 0) {
      state = State.DURABLE;
    }
    return state;
  }

  /** Records that a member failed to store the given chunks. */
  synchronized State failed(String member, Collection<ChunkId> ids, StoreException error) {
    failures.put(member, error);
    for (ChunkId id : ids) {
      Tally tally = tally(id);
      tally.failed++;
      if (state == State.OPEN && tally.replicas - tally.failed < quorum) {
        state = State.FAILED;
      }
    }
    return state;
  }

  /** Fails the write if it is still undecided. */
  synchronized State timeOut() {
    if (state == State.OPEN) {
      state = State.FAILED;
    }
    return state;
  }

  /** The number of chunks that at least one of their members has not acknowledged. */
  synchronized long incomplete() {
    return tallies.values().stream().filter(tally -> tally.durable < tally.replicas).count();
  }

  synchronized long chunks() {
    return tallies.size();
  }

  /**
   * The error of a failed write: FULL if every failure was, and UNAVAILABLE otherwise.
   *
   * @param outstanding members with outstanding responses; may include members that failed
   */
  synchronized StoreException failure(Collection<String> outstanding) {
    var details = new StringJoiner("; ");
    failures.forEach((member, error) -> details.add(member + ": " + error.getMessage()));
    List<String> pending =
        outstanding.stream().filter(member -> !failures.containsKey(member)).toList();
    pending.forEach(member -> details.add(member + ": no response yet"));
    boolean full =
        !failures.isEmpty() && failures.values().stream().allMatch(f -> f.reason() == Reason.FULL);
    @Nullable Throwable cause = failures.values().stream().findFirst().orElse(null);
    return new StoreException(
        full ? Reason.FULL : Reason.UNAVAILABLE,
        "chunks must be durable on %d members and are not (%s). Check these members, then try again."
            .formatted(quorum, details),
        cause);
  }

  private Tally tally(ChunkId id) {
    Tally tally = tallies.get(id);
    if (tally == null) {
      throw new IllegalArgumentException("chunk " + id + " is not part of this put");
    }
    return tally;
  }
}
