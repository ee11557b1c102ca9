package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Batches as text, one line a row, independent of dictionaries and array lengths: the oracle of
 * equality.
 */
public final class BatchText {
  private BatchText() {}

  public static List<String> of(AnswerBatch answer) {
    var lines = of(answer.rows());
    for (int i = 0; i < lines.size(); i++) {
      String flags = answer.flags() == null ? "-" : Byte.toString(answer.flags()[i]);
      String origin =
          answer.origin() == null ? "-" : answer.origins().get(answer.origin()[i]).toString();
      lines.set(i, lines.get(i) + " " + flags + " " + origin);
    }
    return lines;
  }

  public static List<String> of(ObservationBatch batch) {
    var lines = new ArrayList<String>();
    List<String> labels =
        batch.columns().stream().map(vector -> " " + vector.column() + "=").toList();
    for (int row = 0; row < batch.rows(); row++) {
      var line = new StringBuilder(batch.stationAt(row) + "@" + batch.timeMicros()[row]);
      for (int column = 0; column < labels.size(); column++) {
        line.append(labels.get(column)).append(cell(batch.columns().get(column), row));
      }
      lines.add(line.toString());
    }
    return lines;
  }

  private static String cell(ColumnVector vector, int row) {
    byte state = vector.states()[row];
    if (state < 0) {
      return "state" + state;
    }
    if (vector instanceof ColumnVector.Decimals decimals) {
      return decimals.unscaled()[row] + "e-" + state;
    }
    if (vector instanceof ColumnVector.Floats floats) {
      return Integer.toHexString(Float.floatToRawIntBits(floats.values()[row]));
    }
    var texts = (ColumnVector.Texts) vector;
    return '"' + texts.dictionary()[texts.codes()[row]] + '"';
  }
}
