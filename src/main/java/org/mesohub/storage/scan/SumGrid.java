package org.mesohub.storage.scan;

import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;

/**
 * The partial sums that clusters exchange: one row per station and time step, in key order. A step
 * lies within one UTC day, so its row is routed, validated and resumed like any other. Sums of
 * whole groups, such as months, could not be cut at a day by a policy or a retry.
 *
 * @param quantities distinct decimal columns, in the units in which they are summed
 * @param stepMicros divides a day; steps begin at midnight UTC
 */
public record SumGrid(List<Column> quantities, long stepMicros) {
  public static final int QUANTITIES_MAX = 64;

  public SumGrid {
    quantities = List.copyOf(quantities);
    if (!isValid(quantities, stepMicros)) {
      throw new IllegalArgumentException("no sums of " + quantities + " by " + stepMicros + " µs");
    }
  }

  /**
   * Whether this release can compute such sums. A unit that it does not know might be convertible
   * in another, so the caller has to convert single rows itself.
   */
  public static boolean isValid(List<Column> quantities, long stepMicros) {
    return stepMicros > 0
        && Day.MICROS % stepMicros == 0
        && !quantities.isEmpty()
        && quantities.size() <= QUANTITIES_MAX
        && Set.copyOf(quantities).size() == quantities.size()
        && quantities.stream()
            .allMatch(
                quantity ->
                    quantity.kind() == ValueKind.DECIMAL
                        && (quantity.unit().isEmpty() || Units.code(quantity.unit()).isPresent()));
  }

  /** For how many single rows a batch of sums stands, at least. */
  public static int singleRows(ObservationBatch sums) {
    long total = 0;
    for (int row = 0; row < sums.rows(); row++) {
      long rows = 1;
      for (int column = 1; column < sums.columns().size(); column += 2) {
        rows = Math.max(rows, ((ColumnVector.Decimals) sums.columns().get(column)).unscaled()[row]);
      }
      total = Math.min(Integer.MAX_VALUE, total + Math.min(Integer.MAX_VALUE, rows));
    }
    return (int) total;
  }

  /** The header of a result that has these sums. */
  public List<Column> columns() {
    return ScanHint.Sums.columnsOf(quantities);
  }
}
