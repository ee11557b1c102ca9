package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.merge.SupersedingColumns;
import org.mesohub.storage.segment.merge.Visibility;
import org.mesohub.storage.segment.vector.ColumnGather;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * The MVCC version resolver: merges ("folds") the versions of each key into the row that a reader
 * sees. Each column takes the winning version's value; explicit missing marks win like values,
 * absent cells never do. A value also supersedes older ones in other units, and their quality
 * flags. {@link VersionRank} orders the versions; of equal ones, the later in the batch wins.
 * Thread-safe.
 */
public final class Fold {
  private final Visibility visibility;
  private final VersionRank rank;

  /**
   * @param asOfCommit versions and tombstones of later local commits do not exist; Long.MAX_VALUE
   *     for the latest
   * @param tombstones deletions, any order
   * @param owned pairs written {@code network + "\t" + cluster}; that cluster's versions outrank
   *     all others of the network
   */
  public Fold(long asOfCommit, List<Tombstone> tombstones, Set<String> owned) {
    this(asOfCommit, tombstones, new VersionRank(owned));
  }

  /** Creates a resolver that orders versions by the given rank. */
  public Fold(long asOfCommit, List<Tombstone> tombstones, VersionRank rank) {
    this.visibility = new Visibility(asOfCommit, tombstones);
    this.rank = rank;
  }

  /** Folds a batch with resolved origins in which every key is complete. May give 0 rows. */
  public FoldedBatch fold(VersionBatch versions) {
    VersionBatch existing = filter(versions);
    if (hasRepeatedKeys(existing.rows())) {
      return foldRepeated(existing);
    }
    return new FoldedBatch(existing.rows(), flags(existing, existing.rows(), null));
  }

  /** Folds like {@link #fold}; the origin of each row is that of its newest version. */
  public VersionBatch stamped(VersionBatch versions) {
    VersionBatch existing = filter(versions);
    if (!hasRepeatedKeys(existing.rows())) {
      return existing;
    }
    KeyGroups groups = KeyGroups.of(existing.rows());
    int[] newest = newest(groups, rank(existing, groups));
    return new VersionBatch(
        foldRepeated(existing).rows(),
        existing.origins(),
        ColumnGather.ints(existing.origin(), newest, newest.length));
  }

  /**
   * Returns, for each version, whether it supplies a cell of the given columns to its folded row.
   * If a row has no such cell, its newest version is marked.
   *
   * @param existing versions that passed {@link #filter}
   * @return null when no key has two versions
   */
  public boolean @Nullable [] shown(VersionBatch existing, Set<Column> columns) {
    ObservationBatch rows = existing.rows();
    if (!hasRepeatedKeys(rows)) {
      return null;
    }
    KeyGroups groups = KeyGroups.of(rows);
    int[] ranked = rank(existing, groups);
    int[][] superseding = SupersedingColumns.of(rows.columns());
    var shown = new boolean[rows.rows()];
    var hasCell = new boolean[groups.count()];
    for (int i = 0; i < superseding.length; i++) {
      if (!columns.contains(rows.columns().get(i).column())) {
        continue;
      }
      byte[] states = rows.columns().get(i).states();
      int[] winners = winners(rows.columns(), i, superseding[i], groups, ranked);
      for (int group = 0; group < winners.length; group++) {
        if (winners[group] >= 0 && states[winners[group]] != CellState.ABSENT) {
          shown[winners[group]] = true;
          hasCell[group] = true;
        }
      }
    }
    for (int group = 0; group < hasCell.length; group++) {
      shown[ranked[groups.end(group) - 1]] |= !hasCell[group];
    }
    return shown;
  }

  /**
   * Per column and key, the version whose cell the folded row shows; -1 where it has none.
   *
   * @param existing versions that passed {@link #filter}, every key complete
   */
  public int[][] winners(VersionBatch existing) {
    List<ColumnVector> columns = existing.rows().columns();
    KeyGroups groups = KeyGroups.of(existing.rows());
    int[] ranked = rank(existing, groups);
    int[][] superseding = SupersedingColumns.of(columns);
    var winners = new int[columns.size()][];
    for (int i = 0; i < winners.length; i++) {
      winners[i] = winners(columns, i, superseding[i], groups, ranked);
      byte[] states = columns.get(i).states();
      for (int group = 0; group < groups.count(); group++) {
        if (winners[i][group] >= 0 && states[winners[i][group]] == CellState.ABSENT) {
          winners[i][group] = -1;
        }
      }
    }
    return winners;
  }

  private static int[] newest(KeyGroups groups, int[] ranked) {
    var newest = new int[groups.count()];
    for (int group = 0; group < newest.length; group++) {
      newest[group] = ranked[groups.end(group) - 1];
    }
    return newest;
  }

  /** The positions of the versions that some tombstones do not hide. */
  public static BitSet visible(VersionBatch versions, List<Tombstone> tombstones) {
    int[] rows = new Visibility(Long.MAX_VALUE, tombstones).rows(versions);
    var visible = new BitSet();
    if (rows == null) {
      visible.set(0, versions.rows().rows());
    } else {
      Arrays.stream(rows).forEach(visible::set);
    }
    return visible;
  }

  /** The versions that exist as of the commit, none folded: for history reads. */
  public VersionBatch filter(VersionBatch versions) {
    int[] rows = visibility.rows(versions);
    return rows == null ? versions : Batches.gather(versions, rows, rows.length);
  }

  /**
   * Drops the versions that can never be visible, whatever they are merged with later: those that
   * the next version replaces in every cell, with the same source and licence. The batch need not
   * have all versions of a key.
   */
  public VersionBatch withoutHidden(VersionBatch versions) {
    ObservationBatch rows = versions.rows();
    if (!hasRepeatedKeys(rows)) {
      return versions;
    }
    int[] existing = visibility.rows(versions);
    int count = existing == null ? rows.rows() : existing.length;
    var isHidden = new boolean[rows.rows()];
    for (int i = 0; i < count; i++) {
      int row = existing == null ? i : existing[i];
      if (row > 0) {
        isHidden[row - 1] = hides(versions, row, row - 1);
      }
    }
    var kept = new int[rows.rows()];
    int left = 0;
    for (int row = 0; row < kept.length; row++) {
      if (!isHidden[row]) {
        kept[left++] = row;
      }
    }
    return left == kept.length ? versions : Batches.gather(versions, kept, left);
  }

  private boolean hides(VersionBatch versions, int later, int earlier) {
    ObservationBatch rows = versions.rows();
    if (rows.timeMicros()[later] != rows.timeMicros()[earlier]
        || rows.station()[later] != rows.station()[earlier]) {
      return false;
    }
    for (int i = 0; i < rows.columns().size(); i++) {
      byte[] states = rows.columns().get(i).states();
      if (states[later] == CellState.ABSENT && states[earlier] != CellState.ABSENT) {
        return false;
      }
    }
    Origin a = versions.originAt(earlier);
    Origin b = versions.originAt(later);
    // Both are from one cluster, so their order does not depend on who owns the network.
    return a.isLicensedLike(b)
        && a.source().equals(b.source())
        && rank.compare(a, b, Set.of()) <= 0;
  }

  private static boolean hasRepeatedKeys(ObservationBatch rows) {
    int[] station = rows.station();
    long[] time = rows.timeMicros();
    for (int row = 1; row < rows.rows(); row++) {
      if (time[row] == time[row - 1] && station[row] == station[row - 1]) {
        return true;
      }
    }
    return false;
  }

  private FoldedBatch foldRepeated(VersionBatch versions) {
    ObservationBatch rows = versions.rows();
    KeyGroups groups = KeyGroups.of(rows);
    int[] ranked = rank(versions, groups);
    int[] newest = newest(groups, ranked);
    int[][] superseding = SupersedingColumns.of(rows.columns());
    var columns = new ArrayList<ColumnVector>(superseding.length);
    for (int i = 0; i < superseding.length; i++) {
      int[] winners = winners(rows.columns(), i, superseding[i], groups, ranked);
      columns.add(ColumnGather.gather(rows.columns().get(i), winners, winners.length));
    }
    ObservationBatch folded = Batches.gatherKeys(rows, newest, newest.length, columns);
    return new FoldedBatch(folded, flags(versions, folded, newest));
  }

  /** Returns the row indexes, with the versions of each key sorted by ascending rank. */
  private int[] rank(VersionBatch versions, KeyGroups groups) {
    ObservationBatch rows = versions.rows();
    var ranked = new int[rows.rows()];
    for (int group = 0; group < groups.count(); group++) {
      int start = groups.start(group);
      ranked[start] = start;
      if (groups.end(group) == start + 1) {
        continue;
      }
      Set<String> owners = rank.owners(rows.stationAt(start).network());
      for (int row = start + 1; row < groups.end(group); row++) {
        Origin origin = versions.originAt(row);
        int to = row;
        while (to > start && rank.compare(versions.originAt(ranked[to - 1]), origin, owners) > 0) {
          ranked[to] = ranked[to - 1];
          to--;
        }
        ranked[to] = row;
      }
    }
    return ranked;
  }

  /**
   * Returns, for each key, the highest-ranked row with a cell in the column, or a row with an
   * absent cell if there is none. Returns -1 where a higher-ranked row has a cell in a superseding
   * column.
   */
  private static int[] winners(
      List<ColumnVector> columns, int column, int[] superseding, KeyGroups groups, int[] ranked) {
    int[] winners = highest(columns.get(column).states(), groups, ranked);
    for (int other : superseding) {
      int[] theirs = highest(columns.get(other).states(), groups, ranked);
      for (int group = 0; group < winners.length; group++) {
        winners[group] = theirs[group] > winners[group] ? -1 : winners[group];
      }
    }
    for (int group = 0; group < winners.length; group++) {
      winners[group] = winners[group] < 0 ? -1 : ranked[winners[group]];
    }
    return winners;
  }

  /**
   * Returns, for each key, the last position in {@code ranked} whose cell is not absent, or the
   * key's first position if all are absent.
   */
  private static int[] highest(byte[] states, KeyGroups groups, int[] ranked) {
    var highest = new int[groups.count()];
    for (int group = 0; group < highest.length; group++) {
      int start = groups.start(group);
      int at = groups.end(group) - 1;
      while (at > start && states[ranked[at]] == CellState.ABSENT) {
        at--;
      }
      highest[group] = at;
    }
    return highest;
  }

  /**
   * Flags of folded rows; null when all are 0.
   *
   * @param newest per folded row its newest version; null when rows and versions are the same
   */
  private static byte @Nullable [] flags(
      VersionBatch versions, ObservationBatch folded, int @Nullable [] newest) {
    List<Origin> origins = versions.origins();
    int[] origin = versions.origin();
    long[] time = folded.timeMicros();
    byte[] flags = null;
    for (int row = 0; row < folded.rows(); row++) {
      int version = newest == null ? row : newest[row];
      if (time[row] > origins.get(origin[version]).originTimeMicros()) {
        flags = flags == null ? new byte[folded.rows()] : flags;
        flags[row] = FoldedBatch.FUTURE;
      }
    }
    return flags;
  }
}
