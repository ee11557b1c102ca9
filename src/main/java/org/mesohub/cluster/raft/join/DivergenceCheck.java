package org.mesohub.cluster.raft.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.folder.LogScan;

/**
 * Compares what this node knows to be committed with what a leader has applied. Raft guarantees
 * that they agree, but only while no member loses state; one that was started from an old disk
 * image can help to elect a leader that lacks acknowledged entries. Pure.
 *
 * @param committed histories of entries that this node has seen committed
 */
record DivergenceCheck(List<LogHistory> committed) {
  /** The check of a node that knows of no committed entries. */
  static final DivergenceCheck NONE = new DivergenceCheck(List.of());

  /** Builds the check from a log that is about to open and the evidence stored outside it. */
  static DivergenceCheck of(LogScan scan, List<LogWitness.Evidence> evidence) {
    List<LogHistory> committed = new ArrayList<>();
    committed.add(scan.history().upTo(scan.committedIndex(evidence)));
    evidence.forEach(known -> committed.add(known.history()));
    return new DivergenceCheck(committed);
  }

  /** Returns a check that also covers the entries that the open log has applied. */
  DivergenceCheck and(LogHistory applied) {
    List<LogHistory> all = new ArrayList<>(committed);
    all.add(applied);
    return new DivergenceCheck(all);
  }

  /**
   * Describes the divergence if a responding leader's history conflicts with the committed entries;
   * otherwise empty.
   */
  Optional<String> conflict(JoinTally responses) {
    for (Map.Entry<String, LogHistory> leader : responses.leaderHistories().entrySet()) {
      if (committed.stream().anyMatch(leader.getValue()::conflictsWith)) {
        return Optional.of(
            ("this node holds committed entries up to log index %d that the leader %s lacks;"
                    + " another member was probably started from an old copy of its disk")
                .formatted(lastIndex(), leader.getKey()));
      }
    }
    return Optional.empty();
  }

  /** Whether a responding leader has all the committed entries. */
  boolean isConfirmed(JoinTally responses) {
    return responses.leaderHistories().values().stream()
        .anyMatch(leader -> committed.stream().allMatch(leader::contains));
  }

  private long lastIndex() {
    return committed.stream().mapToLong(LogHistory::lastIndex).max().orElse(-1);
  }
}
