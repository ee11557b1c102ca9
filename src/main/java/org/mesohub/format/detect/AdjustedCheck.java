package org.mesohub.format.detect;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.AdjustedMark;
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
  private static final String EDR_MARKS = "mesohub_adjusted";

  public AdjustedCheck(RowSink sink) {
    super(sink);
  }

  @Override
  public void batch(ObservationBatch batch) {
    for (ColumnVector cells : batch.columns()) {
      String column = cells.column().variable();
      if (cells instanceof ColumnVector.Texts marks
          && (column.equals(MARKS) || column.equals(EDR_MARKS))) {
        texts(marks, batch)
            .forEach(text -> check(text.split(" |:unadjustable|:estimated", -1)[0], batch));
      } else if (cells instanceof ColumnVector.Texts bases
          && column.equals("basis")
          && batch.columns().stream()
              .anyMatch(other -> other.column().variable().equals("coverage"))
          && texts(bases, batch).anyMatch(text -> List.of(text.split(" ", -1)).contains(MARKS))) {
        throw AdjustedMark.refusal("the column 'basis'", "these statistics");
      }
    }
    super.batch(batch);
  }

  private static Stream<String> texts(ColumnVector.Texts cells, ObservationBatch batch) {
    return IntStream.range(0, batch.rows())
        .filter(cells::isPresent)
        .map(row -> cells.codes()[row])
        .distinct()
        .mapToObj(code -> cells.dictionary()[code]);
  }

  private static void check(String name, ObservationBatch batch) {
    String variable = VariableDictionary.byLabel(name).map(Column::variable).orElse(name);
    // An HTTP table appends the level, interval and sensor to a variable.
    if (batch.columns().stream()
        .map(cells -> cells.column().variable())
        .anyMatch(stored ->
            !stored.equals(MARKS)
                && (stored.equals(variable) || variable.startsWith(stored + "_")))) {
      throw AdjustedMark.refusal("the column 'adjusted'", name);
    }
  }
}
