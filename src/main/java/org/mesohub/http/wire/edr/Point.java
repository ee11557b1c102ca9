package org.mesohub.http.wire.edr;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText.Members;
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

  /** A GeoJSON geometry; null for an unknown position. */
  static @Nullable Members geometry(@Nullable Point point) {
    return point == null
        ? null
        : json -> {
          json.writeStringField("type", "Point");
          json.writeObjectField("coordinates", List.of(point.longitude, point.latitude));
        };
  }

  double metresTo(Point other) {
    return Site.EARTH_RADIUS_METRES
        * Located.centralAngle(latitude, longitude, other.latitude, other.longitude);
  }
}
