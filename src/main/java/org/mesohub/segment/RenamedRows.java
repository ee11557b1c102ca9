package org.mesohub.segment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * The rows that a renamed station has stored under several ids. A revert resolves their versions
 * together, so that a value which it restores under one id does not outrank a later one of another.
 */
@Internal(shared = true)
public final class RenamedRows {
  /** Reads the other ids of renamed stations. */
  @Internal(shared = true)
  public interface Source {
    /**
     * All versions of some rows of renamed stations, under all their ids and in key order; null if
     * none of the rows is of such a station.
     */
    @Nullable VersionBatch versions(ObservationBatch rows);

    /** The current id of a stored row's station. */
    StationKey station(RowKey stored);
  }

  /**
   * @param changes whether the revert changes the versions of the row under some id
   * @param shown the columns in which reads show the cell of this id afterwards
   */
  private record Share(boolean changes, Set<Column> shown) {}

  static final RenamedRows NONE = new RenamedRows();

  private final Map<RowKey, Share> shares = new HashMap<>();

  private RenamedRows() {}

  /**
   * @param views of {@link Source#versions}
   */
  RenamedRows(RepeatedCells views, Source source, VersionRank rank) {
    ObservationBatch rows = views.batch.rows();
    var byRow = new HashMap<RowKey, List<Integer>>();
    for (int row = 0; row < rows.rows(); row++) {
      RowKey stored = RowKey.of(rows, row);
      byRow
          .computeIfAbsent(
              new RowKey(source.station(stored), stored.timeMicros()), absent -> new ArrayList<>())
          .add(row);
    }
    byRow.forEach(
        (key, versions) -> {
          if (versions.stream().map(rows::stationAt).distinct().count() > 1) {
            add(views, key.station(), versions, rank);
          }
        });
  }

  private void add(
      RepeatedCells views, StationKey current, List<Integer> versions, VersionRank rank) {
    ObservationBatch rows = views.batch.rows();
    boolean changes =
        versions.stream().anyMatch(row -> views.before.get(row) != views.after.get(row));
    versions.forEach(row -> shares.put(RowKey.of(rows, row), new Share(changes, new HashSet<>())));
    // Of two versions of one commit the last wins, which in reads is that of the current id.
    int[] wanted =
        versions.stream()
            .filter(views.after::get)
            .sorted(Comparator.comparing(row -> rows.stationAt(row).equals(current)))
            .mapToInt(Integer::intValue)
            .toArray();
    if (wanted.length == 0) {
      return;
    }
    VersionBatch own = Batches.gather(views.batch, wanted, wanted.length);
    List<ColumnVector> columns = own.rows().columns();
    var oneKey =
        new ObservationBatch(
            wanted.length,
            List.of(current),
            new int[wanted.length],
            own.rows().timeMicros(),
            columns);
    int[][] winners =
        new Fold(Long.MAX_VALUE, List.of(), rank)
            .winners(new VersionBatch(oneKey, own.origins(), own.origin()));
    for (int column = 0; column < winners.length; column++) {
      if (winners[column][0] >= 0) {
        Objects.requireNonNull(shown(rows, wanted[winners[column][0]]))
            .add(columns.get(column).column());
      }
    }
  }

  /** The versions whose row the revert changes under any of its ids. */
  BitSet changed(ObservationBatch rows) {
    var changed = new BitSet();
    for (int row = 0; !shares.isEmpty() && row < rows.rows(); row++) {
      Share share = shares.get(RowKey.of(rows, row));
      changed.set(row, share != null && share.changes);
    }
    return changed;
  }

  /** The columns that reads take from the id of a version; null if no other id has its row. */
  @Nullable Set<Column> shown(ObservationBatch rows, int row) {
    Share share = shares.isEmpty() ? null : shares.get(RowKey.of(rows, row));
    return share == null ? null : share.shown;
  }
}
