package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * A station dictionary reduced to the stations that some rows refer to.
 *
 * @param stations ascending when the dictionary was
 * @param station per row, index into {@code stations}
 */
@SuppressWarnings("ArrayRecordComponent")
public record StationSubset(List<StationKey> stations, int[] station) {
  /** The rows with only their own stations in the dictionary. */
  public static ObservationBatch reduced(ObservationBatch rows) {
    StationSubset used = of(rows.stations(), rows.station(), rows.rows());
    return new ObservationBatch(
        rows.rows(), used.stations, used.station, rows.timeMicros(), rows.columns());
  }

  static StationSubset of(List<StationKey> dictionary, int[] station, int rows) {
    var position = new int[dictionary.size()];
    for (int row = 0; row < rows; row++) {
      position[station[row]] = 1;
    }
    var stations = new ArrayList<StationKey>();
    for (int i = 0; i < position.length; i++) {
      if (position[i] != 0) {
        position[i] = stations.size();
        stations.add(dictionary.get(i));
      }
    }
    var renumbered = new int[rows];
    for (int row = 0; row < rows; row++) {
      renumbered[row] = position[station[row]];
    }
    return new StationSubset(stations, renumbered);
  }
}
