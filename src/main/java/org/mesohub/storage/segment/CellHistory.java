package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.StationKey;

/**
 * Follows the versions of one key through ascending commits. At each it gives the few versions that
 * fold to the same cells as all of them, so that no commit needs a pass over the whole history.
 */
final class CellHistory {
  private final VersionBatch batch;
  private final List<Tombstone> covering;

  /** The versions that have not been reached yet, by commit. */
  private final PriorityQueue<Integer> coming;

  /** Per column, the versions with a cell, the highest rank first. Hidden ones leave at the top. */
  private final List<PriorityQueue<Version>> columns = new ArrayList<>();

  /**
   * @param hiddenFrom the commit of the first tombstone that hides it
   */
  private record Version(int row, Origin origin, long hiddenFrom) {}

  /** The key's versions are the rows from {@code start} to before {@code end}. */
  CellHistory(VersionBatch batch, int start, int end, List<Tombstone> view, VersionRank rank) {
    this.batch = batch;
    StationKey station = batch.rows().stationAt(start);
    long time = batch.rows().timeMicros()[start];
    this.covering =
        view.stream().filter(one -> one.range().contains(time) && one.covers(station)).toList();
    this.coming =
        new PriorityQueue<>(Comparator.comparingLong(row -> batch.originAt(row).commit()));
    IntStream.range(start, end).forEach(coming::add);
    Set<String> owners = rank.owners(station.network());
    Comparator<Version> byRank = (a, b) -> rank.compare(a.origin, b.origin, owners);
    Comparator<Version> highestFirst = byRank.thenComparingInt(Version::row).reversed();
    batch.rows().columns().forEach(column -> columns.add(new PriorityQueue<>(1, highestFirst)));
  }

  /**
   * The rows that have, for some column, the highest cell that readers saw after a commit;
   * ascending. The commit must not precede that of an earlier call.
   */
  int[] highest(long commit) {
    while (!coming.isEmpty() && batch.originAt(coming.element()).commit() <= commit) {
      add(coming.remove());
    }
    IntStream.Builder rows = IntStream.builder();
    for (PriorityQueue<Version> column : columns) {
      while (!column.isEmpty() && column.element().hiddenFrom <= commit) {
        column.remove();
      }
      if (!column.isEmpty()) {
        rows.add(column.element().row);
      }
    }
    return rows.build().sorted().distinct().toArray();
  }

  private void add(int row) {
    Origin origin = batch.originAt(row);
    long hiddenFrom = Long.MAX_VALUE;
    for (Tombstone tombstone : covering) {
      if (tombstone.commit() < hiddenFrom && tombstone.hides(origin)) {
        hiddenFrom = tombstone.commit();
      }
    }
    var version = new Version(row, origin, hiddenFrom);
    List<ColumnVector> cells = batch.rows().columns();
    for (int column = 0; column < cells.size(); column++) {
      if (cells.get(column).states()[row] != CellState.ABSENT) {
        columns.get(column).add(version);
      }
    }
  }
}
