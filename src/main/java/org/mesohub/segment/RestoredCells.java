package org.mesohub.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.segment.merge.SupersedingColumns;
import org.mesohub.segment.vector.ColumnGather;

/**
 * Collects the versions that a revert writes: every wanted cell that readers do not get from its
 * original version. That includes cells which hiding alone would uncover, since other clusters may
 * never have stored them. Each keeps its source and licence.
 */
final class RestoredCells {
  private final VersionBatch batch;
  private final VersionView wanted;
  private final VersionView shown;
  private final VersionRank rank;
  private final int[][] superseding;

  /** Per column, the versions whose cell is written. */
  private final BitSet[] cells;

  private final IntStream.Builder rows = IntStream.builder();
  private final IntStream.Builder origin = IntStream.builder();
  private final Map<Origin, Integer> origins = new LinkedHashMap<>();

  RestoredCells(VersionBatch batch, VersionView wanted, VersionView shown, VersionRank rank) {
    this.batch = batch;
    this.wanted = wanted;
    this.shown = shown;
    this.rank = rank;
    this.superseding = SupersedingColumns.of(batch.rows().columns());
    this.cells = new BitSet[superseding.length];
    Arrays.setAll(cells, column -> new BitSet());
  }

  /** Adds the next key. */
  void add(int key) {
    if (!wanted.has(key)) {
      return;
    }
    int last = wanted.last(key);
    Set<String> owners = rank.owners(batch.rows().stationAt(last).network());
    Comparator<Integer> byRank = (a, b) -> rank.compare(originOf(a), originOf(b), owners);
    // Per version, whether its copy ranks as of now. Rows of other clusters keep their rank.
    var versions = new TreeMap<Integer, Boolean>(byRank.thenComparing(Comparator.naturalOrder()));
    boolean hasCells = false;
    for (int column = 0; column < cells.length; column++) {
      int version = wanted.winner(column, key);
      if (version != VersionView.NONE) {
        hasCells = true;
        boolean superseded = isSuperseded(column, key, false);
        if (superseded || version != shown.winner(column, key)) {
          cells[column].set(version);
          versions.merge(
              version, isLocal(version) || isSuperseded(column, key, true), Boolean::logicalOr);
        }
      }
    }
    if (!hasCells) {
      versions.put(last, isLocal(last));
    }
    versions.forEach(this::write);
  }

  /**
   * Whether a restored value would hide a column, such as its flags, unless that is written too.
   */
  private boolean isSuperseded(int column, int key, boolean byLocal) {
    for (int other : superseding[column]) {
      int version = wanted.winner(other, key);
      if (version != VersionView.NONE
          && version != shown.winner(other, key)
          && (!byLocal || isLocal(version))) {
        return true;
      }
    }
    return false;
  }

  private void write(int version, boolean local) {
    Origin old = originOf(version);
    Origin copy = local ? Origin.local(old.source(), old.licence()) : old.recommitted();
    rows.add(version);
    origin.add(origins.computeIfAbsent(copy, added -> origins.size()));
  }

  private boolean isLocal(int version) {
    return originOf(version).cluster().isEmpty();
  }

  private Origin originOf(int version) {
    return batch.origins().get(batch.origin()[version]);
  }

  /** Null if nothing is written. */
  @Nullable VersionBatch build() {
    int[] picks = rows.build().toArray();
    if (picks.length == 0) {
      return null;
    }
    ObservationBatch from = batch.rows();
    List<ColumnVector> columns = new ArrayList<>();
    for (int column = 0; column < cells.length; column++) {
      BitSet written = cells[column];
      if (!written.isEmpty()) {
        int[] ofColumn = Arrays.stream(picks).map(row -> written.get(row) ? row : -1).toArray();
        columns.add(Batches.gather(from.columns().get(column), ofColumn));
      }
    }
    return new VersionBatch(
        new ObservationBatch(
            picks.length,
            from.stations(),
            ColumnGather.ints(from.station(), picks, picks.length),
            ColumnGather.longs(from.timeMicros(), picks, picks.length),
            columns),
        List.copyOf(origins.keySet()),
        origin.build().toArray());
  }
}
