package org.mesohub.observation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Gives networks of rows the names that are stored. */
public final class NetworkAliases {
  private NetworkAliases() {}

  /**
   * The rows with every network under its own name; the station dictionary keeps distinct keys.
   *
   * @param aliases other name → network
   */
  public static ObservationBatch resolve(ObservationBatch batch, Map<String, String> aliases) {
    if (aliases.isEmpty()
        || batch.stations().stream().noneMatch(key -> aliases.containsKey(key.network()))) {
      return batch;
    }
    return rekey(
        batch,
        key -> new StationKey(aliases.getOrDefault(key.network(), key.network()), key.station()));
  }

  /** The rows under other keys; the station dictionary keeps distinct keys. */
  public static ObservationBatch rekey(ObservationBatch batch, UnaryOperator<StationKey> keys) {
    var place = new int[batch.stations().size()];
    Map<StationKey, Integer> places = new LinkedHashMap<>();
    for (int i = 0; i < place.length; i++) {
      StationKey meant = keys.apply(batch.stations().get(i));
      place[i] = places.computeIfAbsent(meant, added -> places.size());
    }
    List<StationKey> stations = List.copyOf(places.keySet());
    var station = new int[batch.rows()];
    for (int row = 0; row < station.length; row++) {
      station[row] = place[batch.station()[row]];
    }
    return new ObservationBatch(
        batch.rows(), stations, station, batch.timeMicros(), batch.columns());
  }
}
