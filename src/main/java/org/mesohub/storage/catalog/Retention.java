package org.mesohub.storage.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.proto.v1.Restoration;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * How far back states can be read, and enough of the times of commits to say which of them a number
 * of days ago was the last. Immutable.
 *
 * @param floor oldest commit whose state can be read; 0 while every one can
 * @param marks some commits with their times, ascending; the last is the newest commit
 * @param journal the latest commits in detail
 * @param reversals the reverts above the floor
 * @param restorations the restores, and the commits that they have lost
 */
public record Retention(
    long floor,
    PVector<Mark> marks,
    Journal journal,
    Reversals reversals,
    Restorations restorations) {
  /**
   * Least time between two marks, microseconds. A floor found by them is that much too low at most;
   * ten years of marks take about half a megabyte. The commits between two marks were all made less
   * than this after the first.
   */
  public static final long MARKS_APART_MICROS = 6L * 3600 * 1_000_000;

  /** A commit and its leader-stamped time. */
  public record Mark(long commit, long timeMicros) {}

  static final Retention EMPTY = new Retention(0, TreePVector.empty());

  public Retention {}

  /** Without restores. */
  public Retention(long floor, PVector<Mark> marks, Journal journal, Reversals reversals) {
    this(floor, marks, journal, reversals, Restorations.NONE);
  }

  /** Without a journal and reverts. */
  public Retention(long floor, PVector<Mark> marks) {
    this(floor, marks, Journal.EMPTY, Reversals.NONE);
  }

  /** The last marked commit at or before a time, lowered to a valid floor; 0 when there is none. */
  public long commitAt(long timeMicros) {
    int later = Bisection.first(0, marks.size(), i -> marks.get(i).timeMicros > timeMicros);
    return later == 0 ? 0 : reversals.floorAtMost(marks.get(later - 1).commit);
  }

  /** The last commit that the marks or the journal date at or before a time. */
  public Optional<Mark> datedUpTo(long timeMicros) {
    int later = Bisection.first(0, marks.size(), i -> marks.get(i).timeMicros > timeMicros);
    return Stream.concat(
            marks.subList(Math.max(0, later - 1), later).stream(), mark(journal.upTo(timeMicros)))
        .max(Comparator.comparingLong(Mark::commit));
  }

  /** The first later commit that the marks or the journal date. */
  public Optional<Mark> datedAfter(long commit) {
    int later = Bisection.first(0, marks.size(), i -> marks.get(i).commit > commit);
    Long next = journal.records().higherKey(commit);
    return Stream.concat(
            marks.subList(later, Math.min(later + 1, marks.size())).stream(),
            mark(next == null ? null : journal.get(next)))
        .min(Comparator.comparingLong(Mark::commit));
  }

  private static Stream<Mark> mark(@Nullable CommitRecord record) {
    return Stream.ofNullable(record).map(one -> new Mark(one.getCommit(), one.getTimeUs()));
  }

  /**
   * With a new commit: it takes the place of the last mark while that is close to its neighbour.
   */
  Retention committed(long commit, long timeMicros) {
    int size = marks.size();
    boolean close =
        size >= 2
            && marks.get(size - 1).timeMicros - marks.get(size - 2).timeMicros < MARKS_APART_MICROS;
    PVector<Mark> before = close ? marks.minus(size - 1) : marks;
    return new Retention(
        floor, before.plus(new Mark(commit, timeMicros)), journal, reversals, restorations);
  }

  Retention raised(long newFloor) {
    PVector<Mark> left = marks;
    while (left.size() > 1 && left.get(1).commit <= newFloor) {
      left = left.minus(0);
    }
    return new Retention(newFloor, left, journal, reversals.above(newFloor), restorations);
  }

  Retention recorded(CommitRecord record) {
    return new Retention(floor, marks, journal.plus(record), reversals, restorations);
  }

  Retention repeated(List<Repeats> repeats, long commit, long timeMicros) {
    return new Retention(
        floor, marks, journal.plus(repeats, commit, timeMicros), reversals, restorations);
  }

  Retention reverted(Reversal reversal) {
    return new Retention(floor, marks, journal, reversals.plus(reversal), restorations);
  }

  Retention restored(Restoration restoration) {
    return new Retention(floor, marks, journal, reversals, restorations.plus(restoration));
  }
}
