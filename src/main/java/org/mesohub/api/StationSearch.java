package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.SearchFold;
import org.mesohub.observation.station.SearchWords;
import org.mesohub.storage.scan.VariableNames;

/**
 * Search criteria for stations, in addition to a selection. A station must meet all of them; an
 * empty list or text matches every station. Case and accents are ignored in states, countries and
 * names.
 *
 * @param near null for anywhere
 * @param states states or provinces
 * @param countries country codes
 * @param name words that each occur in the id, the station's or network's name, a former id or
 *     another identifier
 * @param variables dictionary ids or common names; a station must have values of all
 * @param unplaced only stations that have rows but no position
 */
public record StationSearch(
    @Nullable Circle near,
    List<String> states,
    List<String> countries,
    String name,
    List<String> variables,
    boolean unplaced) {
  /** Mean radius of the Earth, kilometres. */
  private static final double EARTH_KM = 6_371.0088;

  /**
   * A circle on the Earth.
   *
   * @param latitude of its centre, degrees north
   * @param longitude of its centre, degrees east
   */
  public record Circle(double latitude, double longitude, double radiusKm) {
    /** Throws IllegalArgumentException for values out of range. */
    public Circle {
      if (!(Math.abs(latitude) <= 90) || !(Math.abs(longitude) <= 360) || !(radiusKm >= 0)) {
        throw new IllegalArgumentException(
            "latitude "
                + latitude
                + ", longitude "
                + longitude
                + ", radius "
                + radiusKm
                + " km is out of range: expected -90 to 90, -360 to 360, and 0 or more");
      }
    }

    /** Distance from the centre by the haversine formula, kilometres. */
    public double distanceKm(double otherLatitude, double otherLongitude) {
      return EARTH_KM * Located.centralAngle(latitude, longitude, otherLatitude, otherLongitude);
    }
  }

  public boolean matches(NodeApi.StationInfo station) {
    return isIn(states, station.state())
        && isIn(countries, station.country())
        && variables.stream()
            .allMatch(name ->
                station.variables().contains(name)
                    || VariableNames.common(name).stream().anyMatch(station.variables()::contains))
        && (!unplaced || (station.rows() > 0 && !station.hasPosition()))
        && (name.isEmpty()
            || new SearchWords(name)
                .matches(
                    name.contains("/") ? station.key().toString() : station.key().station(),
                    station,
                    station.history()))
        && isNear(station);
  }

  private static boolean isIn(List<String> allowed, String text) {
    return allowed.isEmpty()
        || allowed.stream().map(SearchFold::of).anyMatch(SearchFold.of(text)::equals);
  }

  private boolean isNear(NodeApi.StationInfo station) {
    Circle circle = near;
    return circle == null
        || (station.hasPosition()
            && circle.distanceKm(
                    Double.parseDouble(station.latitude()), Double.parseDouble(station.longitude()))
                <= circle.radiusKm);
  }
}
