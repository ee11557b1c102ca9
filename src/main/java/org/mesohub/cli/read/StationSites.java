package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.mesohub.catalog.EditCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationPlace;
import org.mesohub.quality.check.Site;
import org.mesohub.station.History;
import org.mesohub.station.Period;

/** Divides a listed station into the sites at which it has stood. */
final class StationSites {
  /** A listing has at most this many places; a station with that many is mobile. */
  private static final int PLACES_MAX = 20;

  private record Position(long fromMicros, double latitude, double longitude, double elevation) {
    boolean isAt(Position other) {
      return equals(new Position(fromMicros, other.latitude, other.longitude, other.elevation));
    }
  }

  private StationSites() {}

  static StationKey key(StationInfo station) {
    return new StationKey(station.getStation().getNetwork(), station.getStation().getId());
  }

  private static boolean hasRows(StationInfo station) {
    return station.getRows() != 0 || station.getFirstUs() != 0 || station.getLastUs() != 0;
  }

  /** A listed station, extended to the times and variables of rows that were read. */
  static StationInfo widened(StationInfo listed, StationInfo read) {
    StationInfo known = hasRows(listed) ? listed : read;
    return listed.toBuilder()
        .setFirstUs(Math.min(known.getFirstUs(), read.getFirstUs()))
        .setLastUs(Math.max(known.getLastUs(), read.getLastUs()))
        .setRows(Math.max(known.getRows(), read.getRows()))
        .addAllVariables(read.getVariablesList())
        .build();
  }

  /** Empty for a station without rows. */
  static List<Site> of(StationInfo station) {
    var sites = new ArrayList<Site>();
    if (!hasRows(station)) {
      return sites;
    }
    var stored = new TimeRange(station.getFirstUs(), station.getLastUs() + 1);
    double days = (stored.toMicros() - stored.fromMicros()) / (double) Day.MICROS;
    List<Position> positions = positions(station);
    for (int i = 0; i < positions.size(); i++) {
      Position position = positions.get(i);
      var period =
          new TimeRange(
              i == 0 ? TimeRange.TIME_MIN_MICROS : position.fromMicros,
              i + 1 < positions.size()
                  ? positions.get(i + 1).fromMicros
                  : TimeRange.TIME_END_MICROS);
      sites.add(
          new Site(
              key(station),
              period,
              stored.intersect(period),
              position.latitude,
              position.longitude,
              position.elevation,
              Set.copyOf(station.getVariablesList()),
              station.getRows() / Math.max(1, days)));
    }
    return sites;
  }

  /** In time order. Coordinates in rows take precedence over records. */
  private static List<Position> positions(StationInfo station) {
    List<StationPlace> places = station.getPlacesList();
    if (places.size() >= PLACES_MAX) {
      return List.of(new Position(0, Double.NaN, Double.NaN, Double.NaN));
    }
    History history = station.hasHistory() ? EditCodec.read(station.getHistory()) : History.NONE;
    var positions = new ArrayList<Position>();
    if (places.size() > 1) {
      for (int i = 0; i < places.size(); i++) {
        StationPlace place = places.get(i);
        // The listed elevation is that of the last place.
        String elevation =
            i == places.size() - 1
                ? station.getElevationM()
                : history.hasMoved() ? history.at(place.getSinceUs()).elevation() : "";
        positions.add(
            new Position(
                place.getSinceUs(), place.getLatitude(), place.getLongitude(), number(elevation)));
      }
    } else if (history.hasMoved()) {
      for (Period period : history.periods()) {
        var position =
            new Position(
                period.range().fromMicros(),
                places.isEmpty() ? number(period.latitude()) : places.get(0).getLatitude(),
                places.isEmpty() ? number(period.longitude()) : places.get(0).getLongitude(),
                number(period.elevation()));
        if (positions.isEmpty() || !position.isAt(positions.get(positions.size() - 1))) {
          positions.add(position);
        }
      }
    } else {
      positions.add(
          new Position(
              0,
              number(station.getLatitude()),
              number(station.getLongitude()),
              number(station.getElevationM())));
    }
    return positions;
  }

  private static double number(String text) {
    return text.isEmpty() ? Double.NaN : Double.parseDouble(text);
  }
}
