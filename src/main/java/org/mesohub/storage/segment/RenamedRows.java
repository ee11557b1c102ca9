package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.diff.ColumnMatcher;

/**
 * The rows that a renamed station has stored under several ids. A revert resolves their versions
 * together, so that a value which it restores under one id does not outrank a later one of another.
 */
public final class RenamedRows {
  /** Reads the other ids of renamed stations. */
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
   * @param elsewhere those in which they show the cell of another id
   * @param counted whether the row counts as reverted under this id, which is so for at most one
   */
  private record Share(
      boolean changes, Set<Column> shown, Set<Column> elsewhere, boolean counted) {}

  static final RenamedRows NONE = new RenamedRows();

  private final Map<RowKey, Share> shares = new HashMap<>();

  private RenamedRows() {}

  /**
   * @param views of {@link Source#versions}
   * @param reranks whether a row also changes if reads take a cell from another id than they should
   */
  RenamedRows(RepeatedCells views, Source source, VersionRank rank, boolean reranks) {
    ObservationBatch rows = views.batch.rows();
    for (Row row : sharedRows(views.batch, source, rank)) {
      Map<RowKey, Set<Column>> wanted = row.shown(views.after);
      Optional<RowKey> reverted =
          row.versions.stream()
              .filter(one -> views.before.get(one) != views.after.get(one))
              .map(one -> RowKey.of(rows, one))
              .findFirst();
      boolean changes =
          reverted.isPresent() || (reranks && !wanted.equals(row.shown(views.physical)));
      wanted.forEach((key, shown) -> {
        var elsewhere = new HashSet<Column>();
        wanted.values().forEach(elsewhere::addAll);
        elsewhere.removeAll(shown);
        shares.put(key, new Share(changes, shown, elsewhere, reverted.equals(Optional.of(key))));
      });
    }
  }

  /** The versions of one time of a station, under several ids. */
  private record Row(VersionBatch all, StationKey current, List<Integer> versions, Fold fold) {
    /** Of two versions of one commit the last wins, which in reads is that of the current id. */
    int[] in(BitSet view) {
      return versions.stream()
          .filter(view::get)
          .sorted(Comparator.comparing(row -> all.rows().stationAt(row).equals(current)))
          .mapToInt(Integer::intValue)
          .toArray();
    }

    VersionBatch asOneKey(int[] picks) {
      VersionBatch own = Batches.gather(all, picks, picks.length);
      var rows =
          new ObservationBatch(
              picks.length,
              List.of(current),
              new int[picks.length],
              own.rows().timeMicros(),
              own.rows().columns());
      return new VersionBatch(rows, own.origins(), own.origin());
    }

    /** By stored key, the columns that a view takes from it. */
    Map<RowKey, Set<Column>> shown(BitSet view) {
      var shown = new HashMap<RowKey, Set<Column>>();
      versions.forEach(row -> shown.put(RowKey.of(all.rows(), row), new HashSet<>()));
      int[] picks = in(view);
      int[][] winners = picks.length == 0 ? new int[0][] : fold.winners(asOneKey(picks));
      for (int column = 0; column < winners.length; column++) {
        if (winners[column][0] >= 0) {
          Objects.requireNonNull(shown.get(RowKey.of(all.rows(), picks[winners[column][0]])))
              .add(all.rows().columns().get(column).column());
        }
      }
      return shown;
    }
  }

  private static List<Row> sharedRows(VersionBatch all, Source source, VersionRank rank) {
    var fold = new Fold(Long.MAX_VALUE, List.of(), rank);
    var byKey = new HashMap<RowKey, Row>();
    for (int row = 0; row < all.rows().rows(); row++) {
      RowKey stored = RowKey.of(all.rows(), row);
      byKey
          .computeIfAbsent(
              new RowKey(source.station(stored), stored.timeMicros()),
              key -> new Row(all, key.station(), new ArrayList<>(), fold))
          .versions
          .add(row);
    }
    return byKey.values().stream()
        .filter(row -> row.versions.stream().map(all.rows()::stationAt).distinct().count() > 1)
        .toList();
  }

  /**
   * By stored key, the columns in which reads show a different value of another id.
   *
   * @param all of {@link Source#versions}
   */
  public static Map<RowKey, Set<Column>> overridden(
      VersionBatch all, List<Tombstone> tombstones, Source source, VersionRank rank) {
    var overridden = new HashMap<RowKey, Set<Column>>();
    VersionBatch existing = new Fold(Long.MAX_VALUE, tombstones, rank).filter(all);
    BitSet every = RevertDiff.visible(existing, List.of());
    for (Row row : sharedRows(existing, source, rank)) {
      int[] picks = row.in(every);
      ObservationBatch shown = row.fold.fold(row.asOneKey(picks)).rows();
      ObservationBatch byId = row.fold.fold(Batches.gather(existing, picks, picks.length)).rows();
      var matcher = new ColumnMatcher(byId.columns(), shown.columns());
      for (int column = 0; column < byId.columns().size(); column++) {
        ColumnVector cells = byId.columns().get(column);
        for (int id = 0; id < byId.rows(); id++) {
          if (cells.isPresent(id) && !matcher.isSame(column, id, 0)) {
            overridden
                .computeIfAbsent(RowKey.of(byId, id), absent -> new HashSet<>())
                .add(cells.column());
          }
        }
      }
    }
    return overridden;
  }

  /** False if the row of a version is counted under another id. */
  boolean isCounted(ObservationBatch rows, int row) {
    Share share = shares.isEmpty() ? null : shares.get(RowKey.of(rows, row));
    return share == null || share.counted;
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

  /** Whether reads take a column, in any unit, from another id than that of a version. */
  boolean isShownElsewhere(ObservationBatch rows, int row, Column column) {
    Share share = shares.isEmpty() ? null : shares.get(RowKey.of(rows, row));
    return share != null && share.elsewhere.stream().anyMatch(column::supersedes);
  }

  /** The columns that reads take from the id of a version; null if no other id has its row. */
  @Nullable Set<Column> shown(ObservationBatch rows, int row) {
    Share share = shares.isEmpty() ? null : shares.get(RowKey.of(rows, row));
    return share == null ? null : share.shown;
  }
}
