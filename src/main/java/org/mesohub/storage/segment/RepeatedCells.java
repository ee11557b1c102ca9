package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * The stored versions of a batch, and the versions that puts did not store because their cells were
 * already there. A logical view has such an <i>implied</i> version when it has the put but lacks a
 * version that the put repeated.
 */
public final class RepeatedCells {
  /**
   * The row that a put had for a stored key.
   *
   * @param origin of a put that changed nothing, with the commit that it followed
   * @param before whether the put is in effect without the revert
   * @param after whether it is in effect with it
   * @param keep called if the revert depends on the row; false if the row cannot be kept
   */
  public record Repeat(
      Origin origin,
      boolean changed,
      Predicate<Column> columns,
      boolean before,
      boolean after,
      BooleanSupplier keep) {}

  /** Per column, {@code cells} has the stored version of the cell, or none. */
  private static final class Implied {
    final int key;
    final Repeat repeat;

    /** See {@link CellHistory#highest}. */
    final int[] highest;

    int[] cells = {};
    boolean before;
    boolean after;

    Implied(int key, Repeat repeat, int[] highest) {
      this.key = key;
      this.highest = highest;
      this.repeat = repeat;
    }

    boolean precedes(Origin stored) {
      return repeat.origin.commit() + (repeat.changed ? 0 : 1) <= stored.commit();
    }
  }

  VersionBatch batch;
  BitSet physical;
  BitSet before;
  BitSet after;

  /** Per column and row of {@link #batch}, the stored version of the cell; empty if all are. */
  private int[][] cells = {};

  /** The rows of {@link #batch} that are implied versions. */
  private final BitSet implied = new BitSet();

  /**
   * @param repeats those of a key, in the order of their puts
   */
  RepeatedCells(
      VersionBatch stored,
      List<Tombstone> physicalView,
      List<Tombstone> beforeView,
      List<Tombstone> afterView,
      VersionRank rank,
      Function<RowKey, List<Repeat>> repeats) {
    batch = stored;
    physical = RevertDiff.visible(stored, physicalView);
    before = RevertDiff.visible(stored, beforeView);
    after = RevertDiff.visible(stored, afterView);
    KeyGroups keys = KeyGroups.of(stored.rows());
    List<Implied> all = new ArrayList<>();
    Map<Long, List<Implied>> byCommit = new TreeMap<>();
    for (int key = 0; key < keys.count(); key++) {
      if (IntStream.range(keys.start(key), keys.end(key))
          .anyMatch(row -> !before.get(row) || !after.get(row))) {
        List<Repeat> ofKey = repeats.apply(RowKey.of(stored.rows(), keys.start(key)));
        if (ofKey.isEmpty()) {
          continue;
        }
        var history = new CellHistory(stored, keys.start(key), keys.end(key), physicalView, rank);
        for (Repeat repeat : ofKey) {
          var one = new Implied(key, repeat, history.highest(repeat.origin.commit()));
          if (one.highest.length > 0) {
            all.add(one);
            byCommit.computeIfAbsent(repeat.origin.commit(), c -> new ArrayList<>()).add(one);
          }
        }
      }
    }
    byCommit.values().forEach(some -> resolve(some, rank));
    all.removeIf(one -> !one.before && !one.after);
    if (!all.isEmpty()) {
      insert(keys, all);
      before.andNot(deletedImplied(beforeView));
      after.andNot(deletedImplied(afterView));
    }
  }

  /**
   * Finds the cells of the implied versions of one commit among those that readers saw after it.
   */
  private void resolve(List<Implied> some, VersionRank rank) {
    int[] wanted = some.stream().mapToInt(one -> one.key).distinct().toArray();
    int[] picks =
        some.stream().flatMapToInt(one -> Arrays.stream(one.highest)).distinct().toArray();
    VersionBatch part = Batches.gather(batch, picks, picks.length);
    var visible = new BitSet();
    visible.set(0, picks.length);
    var shown = new VersionView(part, KeyGroups.of(part.rows()), visible, rank);
    List<ColumnVector> columns = batch.rows().columns();
    for (Implied one : some) {
      Repeat repeat = one.repeat;
      one.cells = new int[columns.size()];
      for (int c = 0; c < one.cells.length; c++) {
        int winner = shown.winner(c, Arrays.binarySearch(wanted, one.key));
        boolean repeated =
            winner != VersionView.NONE
                && repeat.columns.test(columns.get(c).column())
                && !isOwn(repeat, batch.originAt(picks[winner]));
        one.cells[c] = repeated ? picks[winner] : VersionView.NONE;
        one.before |= repeated && repeat.before && !before.get(picks[winner]);
        one.after |= repeated && repeat.after && !after.get(picks[winner]);
      }
      one.after = one.after && repeat.keep.getAsBoolean();
    }
  }

  /** A file that is put twice does not confirm itself. */
  private static boolean isOwn(Repeat repeat, Origin stored) {
    return repeat.changed
        ? stored.commit() == repeat.origin.commit()
        : stored.source().equals(repeat.origin.source());
  }

  private void insert(KeyGroups keys, List<Implied> all) {
    ObservationBatch stored = batch.rows();
    int count = stored.rows() + all.size();
    List<Origin> origins = new ArrayList<>(batch.origins());
    var keyRow = new int[count];
    var origin = new int[count];
    var views = new BitSet[] {new BitSet(), new BitSet(), new BitSet()};
    cells = new int[stored.columns().size()][count];
    int next = 0;
    int at = 0;
    for (int key = 0; key < keys.count(); key++) {
      for (int row = keys.start(key); ; at++) {
        Implied one = next < all.size() && all.get(next).key == key ? all.get(next) : null;
        if (one != null && (row == keys.end(key) || one.precedes(batch.originAt(row)))) {
          implied.set(at);
          origin[at] = origins.size();
          origins.add(one.repeat.origin.with(meanings(one)));
          views[1].set(at, one.before);
          views[2].set(at, one.after);
          for (int c = 0; c < cells.length; c++) {
            cells[c][at] = one.cells[c];
          }
          next++;
        } else if (row < keys.end(key)) {
          origin[at] = batch.origin()[row];
          views[0].set(at, physical.get(row));
          views[1].set(at, before.get(row));
          views[2].set(at, after.get(row));
          for (int[] column : cells) {
            column[at] = row;
          }
          row++;
        } else {
          break;
        }
        keyRow[at] = keys.start(key);
      }
    }
    List<ColumnVector> columns = new ArrayList<>();
    for (int c = 0; c < cells.length; c++) {
      columns.add(Batches.gather(stored.columns().get(c), cells[c]));
    }
    batch = new VersionBatch(Batches.gatherKeys(stored, keyRow, count, columns), origins, origin);
    physical = views[0];
    before = views[1];
    after = views[2];
  }

  /** A repeated cell was read like the stored one. */
  private Meanings meanings(Implied one) {
    List<FieldMeaning> fields = new ArrayList<>();
    for (int c = 0; c < one.cells.length; c++) {
      if (one.cells[c] != VersionView.NONE) {
        Meanings stored = batch.originAt(one.cells[c]).meanings();
        if (!stored.areKnown()) {
          return stored;
        }
        fields.addAll(stored.in(batch.rows().columns().get(c).column()));
      }
    }
    return Meanings.of(fields);
  }

  private BitSet deletedImplied(List<Tombstone> view) {
    BitSet rows = RevertDiff.hidden(batch, view.stream().filter(t -> !t.retracts()).toList());
    rows.and(implied);
    return rows;
  }

  boolean isImplied(int row) {
    return implied.get(row);
  }

  boolean hasImplied() {
    return !implied.isEmpty();
  }

  /** Identifies the stored cell behind a cell of {@link #batch}. */
  int storedCell(int column, int row) {
    return hasImplied() ? cells[column][row] : row;
  }

  /** Rows of {@link #batch} as rows of the stored batch, without the implied ones. */
  BitSet stored(BitSet rows) {
    var stored = new BitSet();
    for (int row = 0, at = 0; row < rows.length(); row++) {
      if (!implied.get(row)) {
        stored.set(at++, rows.get(row));
      }
    }
    return stored;
  }
}
