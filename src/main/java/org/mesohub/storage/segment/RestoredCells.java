package org.mesohub.storage.segment;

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
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.segment.merge.SupersedingColumns;

/**
 * Collects the versions that a revert writes: every wanted cell that readers do not get from its
 * original version. That includes cells which hiding alone would uncover, since other clusters may
 * never have stored them. Each keeps its source and licence. Of a row under several ids, the cells
 * that reads show are all written, and the others keep their old rank.
 */
final class RestoredCells {
  private final VersionBatch batch;
  private final VersionView wanted;
  private final VersionView shown;
  private final VersionRank rank;
  private final int[][] superseding;

  /** Per column, the written rows that have a cell. */
  private final BitSet[] cells;

  /** The written rows whose cells are missing, whatever their versions had. */
  private final BitSet missing = new BitSet();

  private final IntStream.Builder rows = IntStream.builder();
  private final IntStream.Builder origin = IntStream.builder();
  private final Map<Origin, Integer> origins = new LinkedHashMap<>();
  private int count;

  RestoredCells(VersionBatch batch, VersionView wanted, VersionView shown, VersionRank rank) {
    this.batch = batch;
    this.wanted = wanted;
    this.shown = shown;
    this.rank = rank;
    this.superseding = SupersedingColumns.of(batch.rows().columns());
    this.cells = new BitSet[superseding.length];
    Arrays.setAll(cells, column -> new BitSet());
  }

  /**
   * Adds the next key.
   *
   * @param won see {@link RenamedRows#shown}
   */
  void add(int key, @Nullable Set<Column> won) {
    if (!wanted.has(key)) {
      return;
    }
    int last = wanted.last(key);
    Set<String> owners = rank.owners(batch.rows().stationAt(last).network());
    Comparator<Integer> byRank =
        (a, b) -> rank.compare(batch.originAt(a), batch.originAt(b), owners);
    // The columns to write, by version.
    var restored = new TreeMap<Integer, BitSet>(byRank.thenComparing(Comparator.naturalOrder()));
    var outranked = new TreeMap<Integer, BitSet>(restored.comparator());
    boolean hasCells = false;
    for (int column = 0; column < cells.length; column++) {
      int version = wanted.winner(column, key);
      if (version != VersionView.NONE) {
        hasCells = true;
        boolean wins = won != null && won.contains(batch.rows().columns().get(column).column());
        if (wins || isSuperseded(column, key, false) || version != shown.winner(column, key)) {
          (wins || won == null ? restored : outranked)
              .computeIfAbsent(version, absent -> new BitSet())
              .set(column);
        }
      }
    }
    if (!hasCells) {
      restored.put(last, new BitSet());
    }
    outranked.forEach((version, columns) -> write(version, columns, withOldRank(version)));
    restored.forEach((version, columns) -> {
      // Rows of other clusters keep their rank, unless a restored value would hide them.
      Origin old = batch.originAt(version);
      boolean local =
          isLocal(version) || columns.stream().anyMatch(column -> isSuperseded(column, key, true));
      write(version, columns, local ? old.rewritten(0) : old.recommitted());
    });
  }

  /**
   * Adds a missing cell for each needed one that the key of the last {@link #add} would lose. The
   * date of a daily table stays with it.
   *
   * @return whether there was one
   */
  boolean addMissing(int key, NeededCells needed) {
    ObservationBatch from = batch.rows();
    int before = count;
    for (int column = 0; column < cells.length; column++) {
      if (isLost(column, key)
          && needed.has(from, shown.winner(column, key), from.columns().get(column).column())) {
        missing.set(count);
        writeForEstimate(column, key);
      }
    }
    if (count == before) {
      return false;
    }
    from.indexOf(Day.TABLE_DATE).stream()
        .filter(dates -> isLost(dates, key))
        .forEach(dates -> writeForEstimate(dates, key));
    return true;
  }

  /** Whether readers have a cell that the wanted view lacks, in any unit. */
  private boolean isLost(int column, int key) {
    return shown.winner(column, key) != VersionView.NONE
        && wanted.winner(column, key) == VersionView.NONE
        && Arrays.stream(superseding[column])
            .allMatch(other -> wanted.winner(other, key) == VersionView.NONE);
  }

  private void writeForEstimate(int column, int key) {
    var columns = new BitSet();
    columns.set(column);
    write(shown.winner(column, key), columns, Origin.local(Change.Estimate.SOURCE, ""));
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

  private Origin withOldRank(int version) {
    Origin old = batch.originAt(version);
    return isLocal(version) ? old.rewritten(old.originTimeMicros()) : old.recommitted();
  }

  private void write(int version, BitSet columns, Origin copy) {
    columns.stream().forEach(column -> cells[column].set(count));
    count++;
    rows.add(version);
    origin.add(origins.computeIfAbsent(copy, added -> origins.size()));
  }

  private boolean isLocal(int version) {
    return batch.originAt(version).cluster().isEmpty();
  }

  private ColumnVector withMissing(ColumnVector numbers, BitSet written) {
    ColumnVector copy = numbers.copyNumbers(count);
    missing.stream().filter(written::get).forEach(row -> copy.states()[row] = CellState.MISSING);
    return copy;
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
        int[] ofColumn =
            IntStream.range(0, count)
                .map(row -> written.get(row) && !missing.get(row) ? picks[row] : -1)
                .toArray();
        ColumnVector gathered = Batches.gather(from.columns().get(column), ofColumn);
        columns.add(written.intersects(missing) ? withMissing(gathered, written) : gathered);
      }
    }
    return new VersionBatch(
        Batches.gatherKeys(from, picks, picks.length, columns),
        List.copyOf(origins.keySet()),
        origin.build().toArray());
  }
}
