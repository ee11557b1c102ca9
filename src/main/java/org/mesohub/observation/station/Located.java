package org.mesohub.observation.station;

import org.mesohub.observation.station.Description.Field;

/** A {@link Described} type that exposes its coordinates as decimal text. */
public interface Located extends Described {
  /** Degrees north. */
  default String latitude() {
    return description().get(Field.LATITUDE);
  }

  /** Degrees east. */
  default String longitude() {
    return description().get(Field.LONGITUDE);
  }

  /** Metres above sea level. */
  default String elevation() {
    return description().get(Field.ELEVATION);
  }

  /** Whether both latitude and longitude are known. */
  default boolean hasPosition() {
    return !latitude().isEmpty() && !longitude().isEmpty();
  }

  /** Great-circle angle between two points in degrees, as radians (haversine formula). */
  static double centralAngle(
      double latitudeA, double longitudeA, double latitudeB, double longitudeB) {
    double a = Math.toRadians(latitudeA);
    double b = Math.toRadians(latitudeB);
    double north = Math.sin((b - a) / 2);
    double east = Math.sin(Math.toRadians(longitudeB - longitudeA) / 2);
    double haversine = north * north + Math.cos(a) * Math.cos(b) * east * east;
    return 2 * Math.asin(Math.min(1, Math.sqrt(haversine)));
  }
}
