package org.mesohub.observation.station;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;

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

  /** Those that may have moved a row to a time. */
  public List<Shift> into(StationKey id, long timeMicros) {
    return of(renames.current(id, timeMicros)).stream()
        .filter(shift -> shift.moved(shift.period()).contains(timeMicros))
        .toList();
  }

  /**
   * Where a row is.
   *
   * @param sinceMicros the moment from which it has had that time
   */
  public record Place(long timeMicros, long sinceMicros) {}

  /** Where a row is after the shifts that were made since it had some time. */
  public Place moved(StationKey id, long timeMicros, long sinceMicros) {
    var place = new Place(timeMicros, sinceMicros);
    for (Shift shift : of(renames.current(id, timeMicros))) {
      long made = shift.edit().stamp().timeMicros();
      if (made >= sinceMicros && shift.period().contains(place.timeMicros)) {
        place = new Place(place.timeMicros + shift.micros(), made);
      }
    }
    return place;
  }
}
