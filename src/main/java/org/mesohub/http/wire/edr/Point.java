package org.mesohub.http.wire.edr;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.station.Located;

/** A position in degrees east and north. */
record Point(double longitude, double latitude) {
  /** Null if the position is unknown. */
  static @Nullable Point of(Located place) {
    return place.hasPosition()
        ? new Point(Double.parseDouble(place.longitude()), Double.parseDouble(place.latitude()))
        : null;
  }

  /** A GeoJSON geometry; JSON's null for an unknown position. */
  static String geometry(@Nullable Point point) {
    return point == null
        ? "null"
        : Json.of("type", "Point")
            .and("coordinates", List.of(point.longitude, point.latitude))
            .toString();
  }

  double metresTo(Point other) {
    return Site.EARTH_RADIUS_METRES
        * Located.centralAngle(latitude, longitude, other.latitude, other.longitude);
  }
}
