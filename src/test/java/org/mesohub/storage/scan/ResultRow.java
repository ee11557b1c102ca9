package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/**
 * A row as an object.
 *
 * @param origin origin of a version, null for folded rows
 */
public record ResultRow(RowKey key, Map<Column, Object> cells, int flags, Origin origin) {
  static List<ResultRow> of(AnswerBatch batch) {
    var rows = new ArrayList<ResultRow>();
    for (int row = 0; row < batch.rows().rows(); row++) {
      rows.add(
          new ResultRow(
              key(batch.rows(), row),
              cells(batch.rows(), row),
              batch.flags() == null ? 0 : batch.flags()[row],
              batch.origin() == null ? null : batch.origins().get(batch.origin()[row])));
    }
    return rows;
  }

  /** A text cell of words whose order does not count. */
  private static String list(List<String> words) {
    return "'" + String.join(" ", words.stream().sorted().toList());
  }

  /** {@link RemovedValueMarksTest} checks the values in marks, which depend on the header. */
  private static String withoutValues(String marks) {
    return marks.replaceAll(",=[^ ]+", "");
  }

  static RowKey key(ObservationBatch rows, int row) {
    return new RowKey(rows.stationAt(row), rows.timeMicros()[row]);
  }

  static Map<Column, Object> cells(ObservationBatch rows, int row) {
    var cells = new LinkedHashMap<Column, Object>();
    for (ColumnVector vector : rows.columns()) {
      Object cell = Cell.of(vector, row);
      if (cell != null && !vector.column().equals(GaugeRules.COLUMN)) {
        boolean isList = List.of(Quality.FAILED_CHECKS, Quality.ADJUSTED).contains(vector.column());
        cells.put(
            vector.column(),
            isList ? list(List.of(withoutValues((String) cell).substring(1).split(" "))) : cell);
      }
    }
    return cells;
  }
}
