package org.mesohub.format.table;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Function;

/** A text for each sampled row, computed at its first use. Planners often need only a few. */
final class LazyTexts extends AbstractList<String> implements RandomAccess {
  private final TableRow[] rows;
  private final Function<TableRow, String> textOf;
  private final String[] texts;

  LazyTexts(List<TableRow> rows, Function<TableRow, String> textOf) {
    this.rows = rows.toArray(new TableRow[0]);
    this.textOf = textOf;
    this.texts = new String[rows.size()];
  }

  @Override
  public String get(int index) {
    if (texts[index] == null) {
      texts[index] = textOf.apply(rows[index]);
    }
    return texts[index];
  }

  @Override
  public int size() {
    return texts.length;
  }
}
