package org.mesohub.weather.overview;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.statistics.StationZones;

/**
 * A station as a listing describes it.
 *
 * @param firstMicros like {@code lastMicros} and {@code rows}, 0 without rows
 * @param variables the dictionary ids of its values
 * @param places the positions that its rows have, in time order
 */
public record Listing(
    StationKey key,
    Description description,
    long firstMicros,
    long lastMicros,
    long rows,
    List<String> variables,
    List<StationPlace> places,
    RecordHistory history)
    implements Located {

  private record Position(long fromMicros, double latitude, double longitude, double elevation) {
    boolean isAt(Position other) {
      return equals(new Position(fromMicros, other.latitude, other.longitude, other.elevation));
    }
  }

  public boolean hasRows() {
    return rows != 0 || firstMicros != 0 || lastMicros != 0;
  }

  public boolean isRetiredAt(long timeMicros) {
    return history.at(timeMicros).status().equalsIgnoreCase("INACTIVE");
  }

  /** The zone of its days. */
  public ZoneId zoneAt(long timeMicros) {
    return StationZones.of(
        StationZones.OWN, key, StationTimeline.of(history, description, places).at(timeMicros));
  }

  /** Empty if unknown. */
  public String recordedZoneAt(long timeMicros) {
    String dated = history.at(timeMicros).timeZone();
    return dated.isEmpty() ? timeZone() : dated;
  }

  /** The attribute {@code interval}, such as {@code 10min}; 0 unless it is a duration. */
  long recordedIntervalMicros(long timeMicros) {
    return history.at(timeMicros).intervalMicros();
  }

  /** The sites at which it has stood; empty without rows. */
  public List<CheckedSite> sites() {
    var sites = new ArrayList<CheckedSite>();
    if (!hasRows()) {
      return sites;
    }
    var stored = new TimeRange(firstMicros, lastMicros + 1);
    double days = (stored.toMicros() - stored.fromMicros()) / (double) Day.MICROS;
    List<Position> positions = positions();
    for (int i = 0; i < positions.size(); i++) {
      Position position = positions.get(i);
      var period =
          new TimeRange(
              i == 0 ? TimeRange.TIME_MIN_MICROS : position.fromMicros,
              i + 1 < positions.size()
                  ? positions.get(i + 1).fromMicros
                  : TimeRange.TIME_END_MICROS);
      sites.add(
          new CheckedSite(
              key,
              period,
              stored.intersect(period),
              position.latitude,
              position.longitude,
              position.elevation,
              Set.copyOf(variables),
              rows / Math.max(1, days),
              history));
    }
    return sites;
  }

  /** In time order; unknown for a station with too many places to list. */
  private List<Position> positions() {
    if (new StationPositions(history, places).isTruncated()) {
      return List.of(new Position(0, Double.NaN, Double.NaN, Double.NaN));
    }
    var positions = new ArrayList<Position>();
    for (Period period : StationTimeline.of(history, description, places).selected()) {
      var position =
          new Position(
              period.range().fromMicros(),
              number(period.latitude()),
              number(period.longitude()),
              number(period.elevation()));
      if (positions.isEmpty() || !position.isAt(positions.get(positions.size() - 1))) {
        positions.add(position);
      }
    }
    return positions;
  }

  static double number(String text) {
    return text.isEmpty() ? Double.NaN : Double.parseDouble(text);
  }
}
