package org.mesohub.storage.segment.diff;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.Conflicts;
import org.mesohub.storage.segment.merge.SupersedingColumns;

/** Finds {@link Conflicts}. Cells are read only where a put repeats a key. */
public final class ConflictScan {
  private static final int NONE = -1;
  private static final int EXAMPLE_CHARS_MAX = 100;

  /** What is kept of the text of a rejected row. */
  private static final int LINE_CHARS_MAX = 512;

  private final ObservationBatch rows;
  private final List<ColumnVector> columns;

  public ConflictScan(ObservationBatch sorted) {
    this.rows = sorted;
    this.columns = sorted.columns();
  }

  /** Adds the conflicts to those of their puts. */
  public void collect(int[] putOf, Conflicts[] byPut) {
    Cells cells = null;
    int first = 0;
    for (int row = 1; row < rows.rows(); row++) {
      if (rows.timeMicros()[row] != rows.timeMicros()[first]
          || rows.station()[row] != rows.station()[first]
          || putOf[row] != putOf[first]) {
        first = row;
        continue;
      }
      cells = cells == null ? new Cells() : cells;
      cells.remember(row - 1);
      int[] conflicting = cells.conflictingColumns(row, first);
      if (conflicting.length > 0) {
        Conflicts before = byPut[putOf[row]];
        byPut[putOf[row]] =
            new Conflicts(
                before.rows() + 1,
                before.rows() == 0 ? cells.example(conflicting[0], row) : before.example(),
                before.isComplete()
                    ? Stream.concat(before.lost().stream(), cells.lost(conflicting, row)).toList()
                    : before.lost());
      }
    }
  }

  private final class Cells {
    private final ColumnMatcher matcher = new ColumnMatcher(columns, columns);
    private final int[][] superseding = SupersedingColumns.of(columns);

    /** By column, the latest remembered row that has a cell in it. */
    private final int[] latest = new int[columns.size()];

    private final int[] numbersFirst =
        IntStream.concat(
                IntStream.range(0, latest.length).filter(c -> !isText(c)),
                IntStream.range(0, latest.length).filter(this::isText))
            .toArray();

    Cells() {
      Arrays.fill(latest, NONE);
    }

    void remember(int row) {
      for (int c = 0; c < latest.length; c++) {
        if (columns.get(c).states()[row] != CellState.ABSENT) {
          latest[c] = row;
        }
      }
    }

    /**
     * The columns in which a row contradicts the rows from {@code first} on; numbers come first.
     */
    int[] conflictingColumns(int row, int first) {
      return Arrays.stream(numbersFirst).filter(c -> contradicts(c, row, first)).toArray();
    }

    private boolean contradicts(int column, int row, int first) {
      if (columns.get(column).states()[row] == CellState.ABSENT) {
        return false;
      }
      int held = holder(column);
      return latest[held] >= first
          && columns.get(held).isPresent(latest[held])
          && !matcher.isSame(column, row, latest[held]);
    }

    /** The cells that some of a row's replace, in as few lines as hold them. */
    Stream<String> lost(int[] conflicting, int row) {
      String key = rows.stationAt(row) + " " + Timestamps.format(rows.timeMicros()[row]);
      Stream.Builder<String> lines = Stream.builder();
      var line = new StringBuilder(key);
      for (int held : Arrays.stream(conflicting).map(this::holder).distinct().toArray()) {
        ColumnVector cells = columns.get(held);
        String cell =
            " %s=%s"
                .formatted(
                    ColumnLabels.write(cells.column()), value(cells, latest[held], LINE_CHARS_MAX));
        if (line.length() > key.length() && line.length() + cell.length() > LINE_CHARS_MAX) {
          lines.add(line.toString());
          line.setLength(key.length());
        }
        line.append(cell);
      }
      return lines.add(line.toString()).build();
    }

    /** The column with the latest cell of a column's quantity, in any unit. */
    private int holder(int column) {
      int held = column;
      for (int other : superseding[column]) {
        held = !isText(column) && latest[other] > latest[held] ? other : held;
      }
      return held;
    }

    private boolean isText(int column) {
      return columns.get(column).column().kind() == ValueKind.TEXT;
    }

    String example(int column, int row) {
      int held = holder(column);
      return "%s at %s has %s %s, then %s%s"
          .formatted(
              rows.stationAt(row),
              Timestamps.format(rows.timeMicros()[row]),
              ColumnLabels.write(columns.get(held).column()),
              value(columns.get(held), latest[held], EXAMPLE_CHARS_MAX),
              held == column ? "" : ColumnLabels.write(columns.get(column).column()) + " ",
              value(columns.get(column), row, EXAMPLE_CHARS_MAX));
    }
  }

  private static String value(ColumnVector cells, int row, int charsMax) {
    if (!cells.isPresent(row)) {
      return "a missing value";
    }
    if (cells instanceof ColumnVector.Texts texts) {
      String text = texts.dictionary()[texts.codes()[row]].replaceAll("\\p{Cc}", "?");
      return "'" + (text.length() > charsMax ? text.substring(0, charsMax) + "..." : text) + "'";
    }
    return cells instanceof ColumnVector.Decimals decimals
        ? new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString()
        : Float.toString(((ColumnVector.Floats) cells).values()[row]);
  }
}
