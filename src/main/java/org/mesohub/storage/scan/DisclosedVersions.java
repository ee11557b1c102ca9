package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.ShownCells;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionRank;

/**
 * Removes from row versions the cells that another cluster's copy must not get. A withheld value
 * may have been stored under another variable at first, so a row that has got one in a later
 * version also loses its superseded values. Other rows keep them, for a revert.
 *
 * @param onMove learns of each withheld value that a correction has moved out of a shown column
 */
public record DisclosedVersions(Disclosures disclosures, Consumer<Move> onMove) {
  /** The new variable of a value, and the commit of its correction. */
  public record Move(String network, String variable, long commit) {}

  public static final DisclosedVersions WHOLE =
      new DisclosedVersions(Disclosures.WHOLE, move -> {});

  /**
   * @param versions every key complete
   * @param after the copy has the versions up to this commit
   */
  VersionBatch of(VersionBatch versions, long after, VersionRank rank, Journal journal) {
    if (disclosures.isWhole()) {
      return versions;
    }
    ObservationBatch rows = versions.rows();
    var withheld = new ArrayList<BitSet>();
    rows.columns().forEach(cells -> withheld.add(withheld(rows, cells)));
    if (withheld.stream().allMatch(BitSet::isEmpty)) {
      return versions;
    }
    reportMoves(versions, withheld, after, journal);

    int[] key = keys(rows);
    var sensitive = new BitSet();
    withheld.forEach(cells ->
        cells.stream()
            .filter(row -> row > 0 && key[row - 1] == key[row])
            .forEach(row -> sensitive.set(key[row])));
    var shown = new ShownCells(versions, rank);
    var absent = new HashMap<Column, IntPredicate>();
    for (int i = 0; i < withheld.size(); i++) {
      int column = i;
      ColumnVector cells = rows.columns().get(i);
      absent.put(
          cells.column(),
          row ->
              withheld.get(column).get(row)
                  || (sensitive.get(key[row])
                      && cells.isPresent(row)
                      && shown.version(column, key[row]) != row));
    }
    return withoutOtherHeadings(
        new VersionBatch(
            Batches.withoutCells(rows, column -> absent.getOrDefault(column, row -> true)),
            versions.origins(),
            versions.origin()));
  }

  /** Leaves each origin only the headings of the columns in which it has a value. */
  private static VersionBatch withoutOtherHeadings(VersionBatch versions) {
    var filled = new HashMap<Column, BitSet>();
    for (ColumnVector cells : versions.rows().columns()) {
      var origins = new BitSet();
      IntStream.range(0, versions.rows().rows())
          .filter(cells::isPresent)
          .forEach(row -> origins.set(versions.origin()[row]));
      filled.put(cells.column(), origins);
    }
    var origins = new ArrayList<Origin>();
    for (Origin origin : versions.origins()) {
      int position = origins.size();
      List<FieldMeaning> fields =
          origin.meanings().fields().stream()
              .filter(field -> filled.getOrDefault(field.column(), new BitSet()).get(position))
              .toList();
      origins.add(origin.meanings().areKnown() ? origin.with(Meanings.of(fields)) : origin);
    }
    return new VersionBatch(versions.rows(), origins, versions.origin());
  }

  /** The rows in which a column has a cell that is withheld. */
  private BitSet withheld(ObservationBatch rows, ColumnVector cells) {
    var shows = new HashMap<String, Boolean>();
    var isShown = new boolean[rows.stations().size()];
    for (int i = 0; i < isShown.length; i++) {
      isShown[i] =
          shows.computeIfAbsent(
              rows.stations().get(i).network(),
              network -> disclosures.shows(network, cells.column().variable()));
    }
    var withheld = new BitSet();
    for (int row = 0; row < rows.rows(); row++) {
      if (!isShown[rows.station()[row]] && cells.states()[row] != CellState.ABSENT) {
        withheld.set(row);
      }
    }
    return withheld;
  }

  /** For each version, the position of its key among the keys. */
  private static int[] keys(ObservationBatch rows) {
    var key = new int[rows.rows()];
    for (int row = 1; row < key.length; row++) {
      boolean repeats =
          rows.station()[row] == rows.station()[row - 1]
              && rows.timeMicros()[row] == rows.timeMicros()[row - 1];
      key[row] = key[row - 1] + (repeats ? 0 : 1);
    }
    return key;
  }

  /** Finds the new corrections that replace a shown cell by a withheld value. */
  private void reportMoves(
      VersionBatch versions, List<BitSet> withheld, long after, Journal journal) {
    var corrections = new BitSet();
    for (int i = 0; i < versions.origins().size(); i++) {
      long commit = versions.origins().get(i).commit();
      corrections.set(i, commit > after && journal.isReplacement(commit));
    }
    ObservationBatch rows = versions.rows();
    List<ColumnVector> columns = rows.columns();
    for (int row = 0; row < rows.rows(); row++) {
      int version = row;
      if (corrections.get(versions.origin()[row])
          && IntStream.range(0, columns.size())
              .anyMatch(i ->
                  columns.get(i).states()[version] != CellState.ABSENT
                      && !withheld.get(i).get(version))) {
        IntStream.range(0, columns.size())
            .filter(i -> withheld.get(i).get(version) && columns.get(i).isPresent(version))
            .forEach(i ->
                onMove.accept(
                    new Move(
                        rows.stationAt(version).network(),
                        columns.get(i).column().variable(),
                        versions.originAt(version).commit())));
      }
    }
  }
}
