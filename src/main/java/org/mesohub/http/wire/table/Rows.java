package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some rows of a table.
 *
 * @param count number of rows
 * @param cells by column
 * @param credits per row, the stored rows that it is made of; empty when they are not tracked
 */
public record Rows(int count, List<Cells> cells, List<Set<Credit>> credits) {
  static final Rows NONE = new Rows(0, List.of());

  /** Most cells that are read, added to a function or written at once. */
  static final int PIECE_CELLS_MAX = 1 << 18;

  /** How many rows of so many cells make a piece; at least one. */
  public static int pieceRows(long cells) {
    return (int) Math.max(1, PIECE_CELLS_MAX / Math.max(BufferedRows.ROW_CELLS_MIN, cells));
  }

  /** Rows without credits. */
  public Rows(int count, List<Cells> cells) {
    this(count, cells, List.of());
  }

  /** Those at some positions, in the order given. */
  public Rows gather(int[] rows, int picked) {
    var own = new ArrayList<Set<Credit>>(credits.isEmpty() ? 0 : picked);
    for (int i = 0; i < picked && !credits.isEmpty(); i++) {
      own.add(credits.get(rows[i]));
    }
    return new Rows(
        picked, cells.stream().map(column -> column.gather(rows, picked)).toList(), own);
  }

  /** Rows {@code from} to {@code to - 1}. */
  Rows slice(int from, int to) {
    return gather(IntStream.range(from, to).toArray(), to - from);
  }

  /** The same rows with further columns. */
  Rows with(List<Cells> more) {
    return new Rows(count, Stream.concat(cells.stream(), more.stream()).toList(), credits);
  }

  TableColumn.Type[] types() {
    return cells.stream().map(Rows::type).toArray(TableColumn.Type[]::new);
  }

  private static TableColumn.Type type(Cells column) {
    if (column instanceof Cells.Texts) {
      return TableColumn.Type.TEXT;
    }
    return column instanceof Cells.Times ? TableColumn.Type.TIME : TableColumn.Type.NUMBER;
  }
}
