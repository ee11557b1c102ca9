package org.mesohub.web;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.station.Description;
import org.mesohub.station.Located;

/**
 * A station as the HTTP interfaces present it.
 *
 * @param firstMicros time of the earliest row, 0 without rows
 * @param lastMicros time of the latest row, 0 without rows
 * @param rows approximate number of rows
 * @param variables dictionary ids of the variables that it has values of
 */
public record Site(
    StationKey key,
    @Internal(shared = true) Description description,
    long firstMicros,
    long lastMicros,
    long rows,
    List<String> variables)
    implements Located {
  private static final double EARTH_RADIUS_METRES = 6_371_009;

  @Internal(shared = true)
  public Site {}

  public Site(
      StationKey key,
      String latitude,
      String longitude,
      String elevation,
      String name,
      String state,
      String country,
      String networkName,
      String status,
      String timeZone,
      long firstMicros,
      long lastMicros,
      long rows,
      List<String> variables) {
    this(
        key,
        Description.of(
            latitude, longitude, elevation, name, state, country, networkName, status, timeZone),
        firstMicros,
        lastMicros,
        rows,
        variables);
  }

  /** A station of which only the key is known. */
  public static Site of(StationKey key) {
    return new Site(key, Description.NONE, 0, 0, 0, List.of());
  }

  /** Fills the coordinates that are unknown. */
  public Site at(String latitude, String longitude, String elevation) {
    Description filled = description.orElse(Description.of(latitude, longitude, elevation));
    return new Site(key, filled, firstMicros, lastMicros, rows, variables);
  }

  /** The status; {@code ACTIVE} if it is unknown. */
  public String activity() {
    return status().isEmpty() ? "ACTIVE" : status();
  }

  /** Great-circle distance to a point; requires {@link #hasPosition}. */
  public double metresTo(double otherLatitude, double otherLongitude) {
    double north = Double.parseDouble(latitude());
    double east = Double.parseDouble(longitude());
    return EARTH_RADIUS_METRES * Located.centralAngle(north, east, otherLatitude, otherLongitude);
  }
}
