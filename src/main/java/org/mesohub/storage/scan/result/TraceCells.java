package org.mesohub.storage.scan.result;

import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/** Carries the {@link Trace}s of a column through a conversion. */
final class TraceCells {
  private TraceCells() {}

  /**
   * Writes the code of the converted column's unit wherever the source has a trace.
   *
   * @param converted of the source's kind, with arrays that nothing else uses yet
   * @return {@code converted}
   */
  static ColumnVector restore(ColumnVector source, ColumnVector converted) {
    Trace from = Trace.of(source.column());
    Trace to = from == null ? null : Trace.of(converted.column());
    if (from == null || to == null) {
      return converted;
    }
    Decimal code = to.code();
    for (int row = 0; row < converted.size(); row++) {
      if (!from.matches(source, row)) {
        continue;
      }
      if (converted instanceof ColumnVector.Decimals decimals) {
        decimals.states()[row] = (byte) code.state();
        decimals.unscaled()[row] = code.unscaled();
      } else {
        ((ColumnVector.Floats) converted).values()[row] = (float) code.toDouble();
      }
    }
    return converted;
  }
}
