package org.mesohub.observation.station;

import org.mesohub.observation.StationKey;
import java.util.stream.Stream;
import java.util.Map;
import java.util.List;
/** The shifts in force in a cluster's own networks. Immutable. */
public final class Shifts {
  private final Map<StationKey, List<Shift>> byStation;
  private final Renames renames;

  public Shifts(Ledger ledger) {
    this.byStation = ledger.ownByStation(Shift::of);
    this.renames = ledger.renames();
  }

  public boolean isEmpty() {
    return byStation.isEmpty();
  }

  /** Each under the current id of its station. */
  public Stream<Shift> all() {
    return byStation.values().stream().flatMap(List::stream);
  }

  /** Those of the station that an id names, oldest first. */
  public List<Shift> of(StationKey id) {
    return byStation.getOrDefault(renames.current(id), List.of());
  }

  /** Those whose period has a row's time, oldest first. */
  public List<Shift> at(StationKey id, long timeMicros) {
    return of(renames.current(id, timeMicros)).stream()
        .filter(shift -> shift.period().contains(timeMicros))
        .toList();
  }

  /** The time that a row has after the shifts that were made since some moment. */
  public long moved(StationKey id, long timeMicros, long sinceMicros) {
    long time = timeMicros;
    for (Shift shift : of(renames.current(id, timeMicros))) {
      if (shift.edit().stamp().timeMicros() >= sinceMicros && shift.period().contains(time)) {
        time += shift.micros();
      }
    }
    return time;
  }
}
