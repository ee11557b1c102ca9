package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.merge.SupersedingColumns;
import org.mesohub.storage.segment.vector.ColumnGather;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * Leaves out what no state from a floor on shows: of the versions of a key at or below the floor,
 * cells that another of them supersedes become absent, and versions without any other cell go. What
 * {@link Fold} makes of the rest is the same as of every commit from the floor on. Thread-safe.
 */
public final class HistoryTrim {
  private final long floor;
  private final VersionRank rank;

  /** Whether a cell gives way only to one of the same source. */
  private final boolean bySource;

  /** The same by a rank. */
  public HistoryTrim(long floor, VersionRank rank) {
    this(floor, rank, false);
  }

  private HistoryTrim(long floor, VersionRank rank, boolean bySource) {
    this.floor = floor;
    this.rank = rank;
    this.bySource = bySource;
  }

  /**
   * Keeps only what each source of another cluster said last, which tells whether it repeats itself
   * later. Of this cluster's own versions, which come back after a loss, it drops only duplicates:
   * they tell since when a source has said the same.
   */
  static HistoryTrim toLastStatements(VersionRank rank) {
    return new HistoryTrim(Long.MAX_VALUE, rank, true);
  }

  /**
   * What is kept of versions that exist as of the floor or a later commit.
   *
   * @param versions complete keys, all their columns, resolved origins, without versions that are
   *     deleted
   */
  public VersionBatch apply(VersionBatch versions) {
    if (floor == 0 || versions.origins().stream().noneMatch(o -> o.commit() <= floor)) {
      return versions;
    }
    ObservationBatch rows = versions.rows();
    KeyGroups groups = KeyGroups.of(rows);
    if (groups.count() == rows.rows()) {
      return versions;
    }
    var better = new int[rows.rows()];
    Arrays.fill(better, -1);
    boolean any = false;
    for (int group = 0; group < groups.count(); group++) {
      any |= !groups.isSingle(group) && rank(versions, groups, group, better);
    }
    return any ? without(versions, better) : versions;
  }

  /**
   * Ranks the versions of a key at or below the floor. When there are several, {@code better} of
   * each becomes the next higher one, of the highest itself. Others keep -1: nothing is above them.
   */
  private boolean rank(VersionBatch versions, KeyGroups groups, int group, int[] better) {
    List<Integer> old = new ArrayList<>();
    for (int row = groups.start(group); row < groups.end(group); row++) {
      if (versions.originAt(row).commit() <= floor) {
        old.add(row);
      }
    }
    if (old.size() < 2) {
      return false;
    }
    Set<String> owners = rank.owners(versions.rows().stationAt(groups.start(group)).network());
    old.sort((a, b) -> rank.compare(versions.originAt(a), versions.originAt(b), owners));
    Map<List<Object>, Integer> above = new HashMap<>();
    for (int i = old.size() - 1; i >= 0; i--) {
      int row = old.get(i);
      Integer higher = above.put(rivals(versions.originAt(row)), row);
      better[row] = higher == null ? row : higher;
    }
    return true;
  }

  /** A cell gives way only to those of versions for which this is equal. */
  private List<Object> rivals(Origin origin) {
    return bySource
        ? List.of(origin.source(), origin.cluster().isEmpty() ? origin.originTimeMicros() : 0L)
        : List.of();
  }

  private static VersionBatch without(VersionBatch versions, int[] better) {
    ObservationBatch rows = versions.rows();
    var keep = new boolean[rows.rows()];
    for (int row = 0; row < keep.length; row++) {
      // The highest stays even without cells: that there is a row at all is told by it.
      keep[row] = better[row] < 0 || better[row] == row;
    }
    int[][] superseding = SupersedingColumns.of(rows.columns());
    List<ColumnVector> columns = new ArrayList<>();
    for (int i = 0; i < superseding.length; i++) {
      ColumnVector vector = rows.columns().get(i);
      List<byte[]> telling = new ArrayList<>(List.of(vector.states()));
      for (int other : superseding[i]) {
        telling.add(rows.columns().get(other).states());
      }
      columns.add(blanked(vector, telling, better, keep));
    }
    var trimmed =
        new VersionBatch(rows.withColumns(columns), versions.origins(), versions.origin());
    var picks = new int[keep.length];
    int count = 0;
    for (int row = 0; row < keep.length; row++) {
      if (keep[row]) {
        picks[count++] = row;
      }
    }
    return count == keep.length ? trimmed : Batches.gather(trimmed, picks, count);
  }

  /**
   * The column without cells that a higher version supersedes; notes which rows still have one.
   *
   * @param telling states of this column and of those that supersede it
   */
  private static ColumnVector blanked(
      ColumnVector vector, List<byte[]> telling, int[] better, boolean[] keep) {
    byte[] states = vector.states();
    byte[] left = states;
    for (int row = 0; row < keep.length; row++) {
      if (better[row] < 0 || better[row] == row || states[row] == CellState.ABSENT) {
        continue;
      }
      if (hasBetter(telling, better, row)) {
        left = left == states ? Arrays.copyOf(states, keep.length) : left;
        left[row] = CellState.ABSENT;
      } else {
        keep[row] = true;
      }
    }
    return left == states ? vector : ColumnGather.withStates(vector, left);
  }

  private static boolean hasBetter(List<byte[]> telling, int[] better, int row) {
    int at = row;
    while (better[at] != at) {
      at = better[at];
      for (byte[] states : telling) {
        if (states[at] != CellState.ABSENT) {
          return true;
        }
      }
    }
    return false;
  }
}
