package org.mesohub.format.detect;

import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;

/**
 * Refuses a query result with adjusted values, in any format: stored as observations, they would
 * replace the originals and be adjusted again. A user's own column "adjusted" names no variables.
 */
public final class AdjustedCheck extends ForwardingSink {
  private static final String MARKS = "adjusted";

  public AdjustedCheck(RowSink sink) {
    super(sink);
  }

  @Override
  public void batch(ObservationBatch batch) {
    for (ColumnVector cells : batch.columns()) {
      if (cells instanceof ColumnVector.Texts marks && cells.column().variable().equals(MARKS)) {
        IntStream.range(0, batch.rows())
            .filter(marks::isPresent)
            .map(row -> marks.codes()[row])
            .distinct()
            .forEach(code -> check(marks.dictionary()[code].split(" ", -1)[0], batch));
      }
    }
    super.batch(batch);
  }

  private static void check(String name, ObservationBatch batch) {
    String variable = VariableDictionary.byLabel(name).map(Column::variable).orElse(name);
    // An HTTP table appends the level, interval and sensor to a variable.
    if (batch.columns().stream()
        .map(cells -> cells.column().variable())
        .anyMatch(
            stored ->
                !stored.equals(MARKS)
                    && (stored.equals(variable) || variable.startsWith(stored + "_")))) {
      throw new FormatException(
          ("the column 'adjusted' says that values of %.80s are adjusted; they would replace the"
                  + " originals, and be adjusted again; nothing was stored: get the rows with --raw"
                  + " (&.raw=true), or remove the column to store adjusted values")
              .formatted(name),
          0);
    }
  }
}
