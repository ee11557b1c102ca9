package org.mesohub.node.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.cluster.raft.LogWitness.Evidence;

/**
 * What a node has recorded about its log outside of {@code raft/}.
 *
 * @param checkpoint the newest in its store
 * @param hasChunks whether the store has any
 */
public record LogEvidence(
    Optional<CommitMark> mark, Optional<Checkpoints.Head> checkpoint, boolean hasChunks) {
  static final LogEvidence NONE = new LogEvidence(Optional.empty(), Optional.empty(), false);

  /** What the log must contain. */
  public List<Evidence> list() {
    List<Evidence> evidence = new ArrayList<>();
    mark.map(marked -> new Evidence(marked.history(), describe(marked))).ifPresent(evidence::add);
    checkpoint.ifPresent(head ->
        evidence.add(
            new Evidence(
                head.history(), "the store's checkpoint (commit %d)".formatted(head.commit()))));
    return evidence;
  }

  private static String describe(CommitMark mark) {
    return String.format(
        Locale.ROOT, "the commit mark (commit %d, %,d rows)", mark.commit(), mark.rows());
  }

  /** Whether the store belongs to some log. */
  public boolean hasData() {
    return hasChunks || checkpoint.isPresent();
  }

  /** The latest commit that the node is known to have had. */
  public long lastCommit() {
    return Math.max(
        mark.map(CommitMark::commit).orElse(0L),
        checkpoint.map(Checkpoints.Head::commit).orElse(0L));
  }

  /** The latest term that the node is known to have been in. */
  public long lastTerm() {
    return list().stream().mapToLong(known -> known.history().lastTerm()).max().orElse(0);
  }
}
