package org.mesohub.storage.catalog;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.Tombstone;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * What the reverts above the floor have undone. Immutable.
 *
 * @param list in commit order
 */
public record Reversals(PVector<Reversal> list) {
  static final Reversals NONE = new Reversals(TreePVector.empty());

  /** With a later one. */
  public Reversals plus(Reversal reversal) {
    return new Reversals(list.plus(reversal));
  }

  /** Null if a commit is not a revert above the floor. */
  public @Nullable Reversal get(long commit) {
    return list.stream().filter(one -> one.getCommit() == commit).findFirst().orElse(null);
  }

  /** Those that are not reverted themselves, newest first. */
  public List<Reversal> active() {
    List<Reversal> active = new ArrayList<>();
    Set<Long> undone = new HashSet<>();
    for (int i = list.size() - 1; i >= 0; i--) {
      Reversal reversal = list.get(i);
      if (!undone.contains(reversal.getCommit())) {
        active.add(reversal);
        undone.addAll(reversal.getTarget().getCommitsList());
      }
    }
    return active;
  }

  /** Whether a revert undoes a commit, or one put of it. Source and put may be empty. */
  public static boolean undoes(Reversal reversal, long commit, String source, String putId) {
    return Tombstones.fromProto(reversal.getTarget()).has(commit, source)
        || (!putId.isEmpty() && reversal.getPutId().equals(putId));
  }

  /**
   * The tombstones under which the stored versions read as if neither the reverts nor what they
   * undo had been committed.
   */
  public List<Tombstone> logicalView(List<Tombstone> stored) {
    Set<Long> skipped = new HashSet<>();
    list.forEach(reversal -> skipped.add(reversal.getCommit()));
    List<Tombstone> view = new ArrayList<>();
    for (Reversal reversal : active()) {
      skipped.addAll(reversal.getTarget().getCommitsList());
      if (!reversal.getTarget().getSource().isEmpty()) {
        view.add(Tombstones.fromProto(reversal.getTarget()).everywhere());
      }
      reversal.getPutRowsList().forEach(t -> view.add(Tombstones.fromProto(t, Long.MAX_VALUE)));
    }
    view.add(Retraction.of(skipped).everywhere());
    stored.stream().filter(tombstone -> !skipped.contains(tombstone.commit())).forEach(view::add);
    return view;
  }

  /**
   * The highest floor up to a commit that separates no revert from what it undid. Between the two,
   * compaction would drop values that the logical view has.
   */
  long floorAtMost(long commit) {
    long floor = commit;
    for (int i = list.size() - 1; i >= 0 && list.get(i).getCommit() > floor; i--) {
      floor = Math.min(floor, list.get(i).getOldest() - 1);
    }
    return floor;
  }

  Reversals above(long floor) {
    return new Reversals(
        TreePVector.from(list.stream().filter(one -> one.getCommit() > floor).toList()));
  }

  /**
   * Whether none of some active reverts undoes a put. A put that changed nothing has no commit, and
   * is reverted only with its source.
   */
  public static boolean isInEffect(List<Reversal> active, Repeats put) {
    return active.stream()
        .noneMatch(revert ->
            put.getChanged()
                ? undoes(revert, put.getCommit(), put.getSource(), put.getPutId())
                : put.getCommit() <= revert.getTarget().getSourceUpTo()
                    && put.getSource().equals(revert.getTarget().getSource()));
  }
}
