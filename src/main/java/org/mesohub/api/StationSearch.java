package org.mesohub.api;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.station.Located;

/**
 * What stations are looked for by, beside ids, networks and a box: all of it must hold, empty lists
 * and texts hold always.
 *
 * @param near a circle that they are in; null for none
 * @param states states or provinces, case aside
 * @param countries country codes, case aside
 * @param name part of the name of the place or network, case aside
 * @param variables dictionary ids, of all of which there are values
 * @param unplaced only stations with rows of which nobody tells where they are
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
    /** Throws IllegalArgumentException that names what is wrong. */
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
        && station.variables().containsAll(variables)
        && (!unplaced || (station.rows() > 0 && !station.hasPosition()))
        && (name.isEmpty() || has(station.name()) || has(station.networkName()))
        && isNear(station);
  }

  private static boolean isIn(List<String> wanted, String text) {
    return wanted.isEmpty() || wanted.stream().anyMatch(text::equalsIgnoreCase);
  }

  private boolean has(String text) {
    return text.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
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
