package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.mesohub.observation.station.Located;

/**
 * Where a station was from some time on.
 *
 * @param sinceMicros first observation there, microseconds since 1970
 * @param latitude degrees north
 * @param longitude degrees east
 * @param elevation metres as decimal text, of the first row there that has it; else empty
 */
public record StationPlace(long sinceMicros, double latitude, double longitude, String elevation) {
  /**
   * Degrees by which a station must have moved: networks tell positions to two decimals, and each
   * other's stations with another rounding.
   */
  private static final double MOVE_DEGREES = 0.011;

  /** Places remembered of a station: one on wheels or at sea has more, and they say little. */
  static final int PLACES_MAX = 20;

  public StationPlace {}

  /** Without an elevation. */
  public StationPlace(long sinceMicros, double latitude, double longitude) {
    this(sinceMicros, latitude, longitude, "");
  }

  boolean isNear(Located site) {
    return site.hasPosition()
        && isNear(
            new StationPlace(
                0, Double.parseDouble(site.latitude()), Double.parseDouble(site.longitude())));
  }

  boolean isNear(StationPlace other) {
    return Math.abs(latitude - other.latitude) < MOVE_DEGREES
        && Math.abs(longitude - other.longitude) < MOVE_DEGREES;
  }

  /** Adds this to places of no later time, if it is another; of two of a time the second counts. */
  void addTo(List<StationPlace> places) {
    int last = places.size() - 1;
    if (last >= 0 && places.get(last).sinceMicros == sinceMicros) {
      places.remove(last--);
    }
    if (last < 0 || !places.get(last).isNear(this)) {
      places.add(this);
    } else if (places.get(last).elevation.isEmpty() && !elevation.isEmpty()) {
      StationPlace same = places.get(last);
      places.set(
          last, new StationPlace(same.sinceMicros, same.latitude, same.longitude, elevation));
    }
  }

  /**
   * The places of one station from two sources, in order of time; the latest when there are many.
   *
   * @param b put later: it corrects what is of the same time
   */
  public static List<StationPlace> merged(List<StationPlace> a, List<StationPlace> b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.isEmpty() ? b : a;
    }
    if (a.size() == 1
        && b.size() == 1
        && a.get(0).isNear(b.get(0))
        && a.get(0).elevation.equals(b.get(0).elevation)) {
      return b.get(0).sinceMicros <= a.get(0).sinceMicros ? b : a;
    }
    var all = new ArrayList<StationPlace>(a);
    all.addAll(b);
    all.sort(Comparator.comparingLong(StationPlace::sinceMicros));
    var places = new ArrayList<StationPlace>();
    all.forEach(place -> place.addTo(places));
    int from = Math.max(0, places.size() - PLACES_MAX);
    return List.copyOf(places.subList(from, places.size()));
  }
}
