package org.mesohub.observation;

import org.jspecify.annotations.Nullable;

/**
 * Which correction of its report a row holds, where only the bulletin or the BUFR message says so:
 * 1 for {@code CCA} or the first update, 2 for the next. It is stored with the row, so that an
 * earlier version of the report that is put later cannot undo the correction.
 */
public final class CorrectionNumber {
  /** A text column, because no statistic, check or plot applies to it. An original has no cell. */
  public static final Column COLUMN = Column.text("report_correction");

  private CorrectionNumber() {}

  /** Returns the number in a row of {@link #COLUMN}; 0 if the cell holds no number. */
  public static int of(@Nullable ColumnVector cells, int row) {
    if (!(cells instanceof ColumnVector.Texts texts) || !texts.isPresent(row)) {
      return 0;
    }
    String text = texts.dictionary()[texts.codes()[row]];
    return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
  }
}
