package org.mesohub.node.model.oracle;

import static org.mesohub.node.model.oracle.Variable.ELEVATION;
import static org.mesohub.node.model.oracle.Variable.LATITUDE;
import static org.mesohub.node.model.oracle.Variable.LONGITUDE;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A position in degrees, and its elevation in metres. */
public record Place(double latitude, double longitude, double elevation) {
  /** Places with different numbers are kilometres apart; those with odd ones are in the north. */
  public static Place numbered(int number) {
    return new Place(46 + 2 * (number % 2), 5 + number / 16.0, 400 + 5 * number);
  }

  /** Whether the longitude gives another zone than UTC. No place is more than an hour ahead. */
  public boolean isAheadOfUtc() {
    return longitude > 7.5;
  }

  static @Nullable Place of(Map<Variable, Double> cells) {
    return cells.containsKey(LATITUDE)
        ? new Place(cells.get(LATITUDE), cells.get(LONGITUDE), cells.get(ELEVATION))
        : null;
  }

  public Map<Variable, Double> cells() {
    return Map.of(LATITUDE, latitude, LONGITUDE, longitude, ELEVATION, elevation);
  }
}
