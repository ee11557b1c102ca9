package org.mesohub.storage.segment.diff;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.PutCounts;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.merge.SupersedingColumns;
import org.mesohub.storage.segment.vector.ColumnGather;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * The working state of a diff: which incoming cells must be written, and which rows changed
 * anything.
 */
public final class DiffState {
  private static final int NONE = -1;

  private final VersionBatch incoming;
  private final KeyGroups groups;
  private final List<ColumnVector> columns;
  private final int[][] superseding;

  /** What the incoming rows have for each other. */
  private final ColumnMatcher among;

  /** Per column and group the row whose cell is to be written, or {@link #NONE}. */
  private final int[][] written;

  /** Per group whether the store has the key. */
  private final boolean[] isStored;

  /** Groups that came more than once from the store. */
  private final BitSet several = new BitSet();

  /** Per row whether a cell of it differed from the state before it. */
  private final boolean[] isChanged;

  /** Per row whether such a cell took the place of another. */
  private final boolean[] overwrites;

  public DiffState(VersionBatch incoming, KeyGroups groups) {
    this.incoming = incoming;
    this.groups = groups;
    this.columns = incoming.rows().columns();
    this.superseding = SupersedingColumns.of(columns);
    this.among = new ColumnMatcher(columns, columns);
    this.isStored = new boolean[groups.count()];
    this.isChanged = new boolean[incoming.rows().rows()];
    this.overwrites = new boolean[isChanged.length];
    var first = new int[groups.count()];
    for (int group = 0; group < first.length; group++) {
      first[group] = groups.start(group);
    }
    this.written = new int[columns.size()][];
    Arrays.setAll(written, c -> first.clone());
  }

  /** Compares groups with the rows that the store has for them; a group's first row counts. */
  public void compare(ObservationBatch stored, int[] matchedGroup, int[] matchedRow, int matches) {
    var group = new int[matches];
    var inRow = new int[matches];
    var storedRow = new int[matches];
    int singles = 0;
    var repeated = new ArrayList<Integer>();
    for (int i = 0; i < matches; i++) {
      if (isStored[matchedGroup[i]]) {
        several.set(matchedGroup[i]);
        continue;
      }
      isStored[matchedGroup[i]] = true;
      if (groups.isSingle(matchedGroup[i])) {
        group[singles] = matchedGroup[i];
        inRow[singles] = groups.start(matchedGroup[i]);
        storedRow[singles++] = matchedRow[i];
      } else {
        repeated.add(i);
      }
    }
    var there = new ColumnMatcher(columns, stored.columns());
    var differs = new boolean[singles];
    for (int c = 0; c < written.length; c++) {
      there.differs(c, inRow, storedRow, singles, differs);
      for (int i = 0; i < singles; i++) {
        if (differs[i] && !(there.hasCell(c, storedRow[i]) && onlyFills(inRow[i]))) {
          isChanged[inRow[i]] = true;
          overwrites[inRow[i]] |= there.hasCell(c, storedRow[i]);
        } else {
          written[c][group[i]] = NONE;
        }
      }
    }
    writeTogether(group, inRow, singles);
    for (int i : repeated) {
      layOver(matchedGroup[i], there, matchedRow[i]);
    }
  }

  /** A value may arrive after an estimate has found its cell absent, and must then stay. */
  private boolean onlyFills(int row) {
    return incoming.originAt(row).isOfEstimates();
  }

  /**
   * A value that is written takes the place of all that it supersedes, so that what the same row
   * tells of it is written again, changed or not.
   */
  private void writeTogether(int[] group, int[] inRow, int count) {
    for (int c = 0; c < written.length; c++) {
      for (int newer : superseding[c]) {
        for (int i = 0; i < count; i++) {
          if (written[newer][group[i]] != NONE) {
            written[c][group[i]] = inRow[i];
          }
        }
      }
    }
  }

  /**
   * Forgets what was compared of the groups that came more than once; gives a row of each, in key
   * order.
   */
  public int[] takeSeveral() {
    int[] rows = several.stream().map(groups::start).toArray();
    several.stream()
        .forEach(group -> {
          isStored[group] = false;
          Arrays.fill(isChanged, groups.start(group), groups.end(group), false);
          Arrays.fill(overwrites, groups.start(group), groups.end(group), false);
          for (int[] column : written) {
            column[group] = groups.start(group);
          }
        });
    several.clear();
    return rows;
  }

  /** Compares the rows of new keys that come more than once among themselves. */
  public void compareNew() {
    var nothing = new ColumnMatcher(columns, List.of());
    for (int group = 0; group < groups.count(); group++) {
      if (!isStored[group] && !groups.isSingle(group)) {
        layOver(group, nothing, NONE);
      }
    }
  }

  /**
   * Lays a group's rows over the stored one in turn, and notes per column the row of the last
   * change, or none if it undid the others.
   */
  private void layOver(int group, ColumnMatcher stored, int storedRow) {
    var current = new int[columns.size()];
    Arrays.fill(current, NONE);
    var differs = new boolean[current.length];
    for (int row = groups.start(group); row < groups.end(group); row++) {
      for (int c = 0; c < current.length; c++) {
        differs[c] =
            columns.get(c).states()[row] != CellState.ABSENT
                && !(stored.hasCell(c, storedRow) && onlyFills(row))
                && !(current[c] == NONE
                    ? stored.isSame(c, row, storedRow)
                    : among.isSame(c, row, current[c]));
        isChanged[row] |= differs[c];
        overwrites[row] |=
            differs[c] && (stored.hasCell(c, storedRow) || hasEarlierCell(c, group, row));
      }
      for (int c = 0; c < current.length; c++) {
        if (differs[c] || isAny(superseding[c], differs)) {
          current[c] = row;
        }
      }
    }
    for (int c = 0; c < current.length; c++) {
      differs[c] = current[c] != NONE && !stored.isSame(c, current[c], storedRow);
    }
    boolean[] writes = differs.clone();
    for (int c = 0; c < current.length; c++) {
      for (int newer : superseding[c]) {
        writes[c] |= differs[newer];
        writes[newer] |= differs[c]; // an equal value, but nothing is said of it any more
      }
    }
    for (int c = 0; c < current.length; c++) {
      written[c][group] = writes[c] ? current[c] : NONE;
    }
  }

  private boolean hasEarlierCell(int column, int group, int row) {
    for (int earlier = row - 1; earlier >= groups.start(group); earlier--) {
      if (among.hasCell(column, earlier)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isAny(int[] some, boolean[] marked) {
    for (int i : some) {
      if (marked[i]) {
        return true;
      }
    }
    return false;
  }

  /** Counts rows by put. */
  public List<PutCounts> counts(int[] putOf, int puts) {
    var stored = new long[puts];
    var unchanged = new long[puts];
    var corrected = new long[puts];
    var extended = new long[puts];
    for (int group = 0; group < groups.count(); group++) {
      for (int row = groups.start(group); row < groups.end(group); row++) {
        if (!isStored[group] && row == groups.start(group)) {
          stored[putOf[row]]++;
        } else if (isChanged[row]) {
          corrected[putOf[row]]++;
          extended[putOf[row]] += overwrites[row] ? 0 : 1;
        } else {
          unchanged[putOf[row]]++;
        }
      }
    }
    var counts = new ArrayList<PutCounts>(puts);
    for (int put = 0; put < puts; put++) {
      counts.add(new PutCounts(stored[put], unchanged[put], corrected[put], extended[put]));
    }
    return counts;
  }

  /** The rows to be written. */
  public PutChanges result(List<PutCounts> counts) {
    var kept = new int[groups.count()];
    var row = new int[groups.count()];
    var created = new boolean[groups.count()];
    int count = 0;
    for (int group = 0; group < groups.count(); group++) {
      if (!isStored[group] || isWritten(group)) {
        kept[count] = group;
        created[count] = !isStored[group];
        row[count++] = lastChanged(group);
      }
    }
    VersionBatch changed = count == 0 ? null : changed(kept, row, count);
    return new PutChanges(changed, Arrays.copyOf(created, count), counts);
  }

  /** Some groups as rows, their keys and origins taken from {@code row}. */
  private VersionBatch changed(int[] kept, int[] row, int count) {
    var vectors = new ArrayList<ColumnVector>(columns.size());
    for (int c = 0; c < written.length; c++) {
      ColumnVector vector =
          ColumnGather.gather(columns.get(c), ColumnGather.ints(written[c], kept, count), count);
      if (Batches.saysAnything(vector)) {
        vectors.add(vector);
      }
    }
    ObservationBatch changed = Batches.gatherKeys(incoming.rows(), row, count, vectors);
    return new VersionBatch(
        changed, incoming.origins(), ColumnGather.ints(incoming.origin(), row, count));
  }

  private boolean isWritten(int group) {
    for (int[] column : written) {
      if (column[group] != NONE) {
        return true;
      }
    }
    return false;
  }

  /** The row of a group that its origin is taken from. */
  private int lastChanged(int group) {
    int row = groups.end(group) - 1;
    while (row > groups.start(group) && !isChanged[row]) {
      row--;
    }
    return row;
  }
}
