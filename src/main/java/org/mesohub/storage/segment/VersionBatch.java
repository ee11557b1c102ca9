package org.mesohub.storage.segment;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.mesohub.observation.ObservationBatch;

/**
 * Row versions with their origins. In key order wherever it leaves a sorter, a cursor or a chunk:
 * then {@code rows.stations()} is in ascending order, and versions of one key stand in ascending
 * commit order.
 *
 * @param rows the cells; a correction carries only the columns it changes, the others are absent
 * @param origins origin table, at most 65,536 entries
 * @param origin per row, index into {@code origins}; may be longer than the number of rows
 */
@SuppressWarnings("ArrayRecordComponent")
public record VersionBatch(ObservationBatch rows, List<Origin> origins, int[] origin) {
  /** Rows with a table of their distinct origins. */
  public static VersionBatch of(ObservationBatch rows, IntFunction<Origin> ofRow) {
    Map<Origin, Integer> table = new LinkedHashMap<>();
    var index = new int[rows.rows()];
    Origin previous = null;
    for (int row = 0; row < index.length; row++) {
      Origin origin = ofRow.apply(row);
      index[row] =
          origin.equals(previous)
              ? index[row - 1]
              : table.computeIfAbsent(origin, o -> table.size());
      previous = origin;
    }
    return new VersionBatch(rows, List.copyOf(table.keySet()), index);
  }

  public Origin originAt(int row) {
    return origins.get(origin[row]);
  }
}
