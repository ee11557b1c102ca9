package org.mesohub.storage.segment.diff;

import static org.mesohub.storage.segment.ShownCells.NONE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CorrectionNumber;
import org.mesohub.observation.WholeReports;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.ShownCells;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * Keeps one report of each key, and withdraws what the replaced ones had and it lacks. Cells that
 * other sources added to the row stay.
 */
public final class ReplacedReports {
  private final WholeReports rules;
  private final Revision revision;
  private final boolean replacesSource;

  /** Per group the incoming report that counts, or {@link ShownCells#NONE}. */
  private final int[] chosen;

  public ReplacedReports(WholeReports rules, Revision revision, boolean replacesSource) {
    this.rules = rules;
    this.revision = revision;
    this.replacesSource = replacesSource;
    this.chosen = new int[revision.groups().count()];
    Arrays.fill(chosen, NONE);
  }

  /**
   * Empties the incoming reports that lose to other incoming ones; gives the keys with a report.
   */
  public List<RowKey> chooseAmongIncoming() {
    List<RowKey> keys = new ArrayList<>();
    ColumnVector texts = revision.cells(rules.text());
    List<ColumnVector> foreign =
        revision.original().columns().stream()
            .filter(cells -> !rules.columns().contains(cells.column()))
            .toList();
    KeyGroups groups = revision.groups();
    for (int group = 0; texts != null && group < groups.count(); group++) {
      for (int row = groups.start(group); row < groups.end(group); row++) {
        if (!texts.isPresent(row) || hasAny(foreign, row)) {
          continue;
        }
        if (chosen[group] == NONE) {
          keys.add(RowKey.of(revision.original(), row));
          chosen[group] = row;
        } else if (rules.replaces(
            text(texts, row),
            revision.correction(row),
            text(texts, chosen[group]),
            revision.correction(chosen[group]))) {
          revision.empty(chosen[group]);
          chosen[group] = row;
        } else {
          revision.empty(row);
        }
      }
    }
    return keys;
  }

  private static boolean hasAny(List<ColumnVector> columns, int row) {
    return columns.stream().anyMatch(cells -> cells.states()[row] != CellState.ABSENT);
  }

  /** Compares the report of an incoming group with the stored row of its key. */
  public void revise(int group, String source, ShownCells stored, int key) {
    int row = chosen[group];
    if (row == NONE) {
      return;
    }
    String incoming = text(Objects.requireNonNull(revision.cells(rules.text())), row);
    int textColumn = stored.position(rules.text());
    int current = stored.versionWithValue(textColumn, key);
    if (current != NONE
        && !(replacesSource && stored.isFrom(current, source))
        && !rules.replaces(
            incoming,
            revision.correction(row),
            text(stored.columns().get(textColumn), current),
            correction(stored, key))) {
      revision.empty(row);
      return;
    }
    for (int c = 0; c < stored.columns().size(); c++) {
      Column column = stored.columns().get(c).column();
      int version = stored.versionWithValue(c, key);
      if (version != NONE
          && rules.columns().contains(column)
          && !revision.covers(group, column)
          && (stored.isFrom(version, source)
              || column.equals(CorrectionNumber.COLUMN)
              || isDecodedFrom(stored, textColumn, current, column)
              || isDecodedFrom(stored, textColumn, version, column))) {
        revision.withdraw(row, column);
      }
    }
  }

  private static int correction(ShownCells stored, int key) {
    int column = stored.position(CorrectionNumber.COLUMN);
    int version = stored.versionWithValue(column, key);
    return version == NONE ? 0 : CorrectionNumber.of(stored.columns().get(column), version);
  }

  /** Whether a version has the text of a report with a value for a column. */
  private boolean isDecodedFrom(ShownCells stored, int textColumn, int version, Column column) {
    if (textColumn == NONE || version == NONE) {
      return false;
    }
    ColumnVector texts = stored.columns().get(textColumn);
    return texts.isPresent(version) && rules.columnsOf(text(texts, version)).contains(column);
  }

  private static String text(ColumnVector cells, int row) {
    var texts = (ColumnVector.Texts) cells;
    return texts.dictionary()[texts.codes()[row]];
  }
}
