package org.mesohub.observation;

/** Measures the texts of a batch row by row, a repeated text each time it occurs. */
public final class TextLengths {
  /**
   * Characters of a row that its row limit allows for; the raw text of a METAR report has fewer.
   */
  private static final int USUAL_CHARS = 256;

  private final ColumnVector.Texts[] columns;

  public TextLengths(ObservationBatch batch) {
    this.columns =
        batch.columns().stream()
            .filter(ColumnVector.Texts.class::isInstance)
            .map(ColumnVector.Texts.class::cast)
            .filter(texts -> texts.dictionary().length > 0)
            .toArray(ColumnVector.Texts[]::new);
  }

  /** Whether the batch has no text at all. */
  public boolean isEmpty() {
    return columns.length == 0;
  }

  /** How many of some characters in a row are more than usual. */
  public static int excess(int chars) {
    return Math.max(0, chars - USUAL_CHARS);
  }

  /** Characters of all texts in a row. */
  public int of(int row) {
    int length = 0;
    for (ColumnVector.Texts texts : columns) {
      if (texts.states()[row] >= 0) {
        length += texts.dictionary()[texts.codes()[row]].length();
      }
    }
    return length;
  }
}
