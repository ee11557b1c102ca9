package org.mesohub.weather.check;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A spatial index: the items are sorted by latitude, and a search widens its band of latitudes
 * until that alone excludes the rest. A difference in elevation counts as distance.
 */
final class NearestSites<T> {
  static final double EARTH_RADIUS_KM = 6_371;

  /** 100 m of elevation count as 10 km. */
  private static final double KM_PER_METRE = 0.1;

  private final List<T> items;
  private final CheckedSite[] sites;
  private final double[] latitudes;

  /** Cartesian coordinates in kilometres, three for each site. */
  private final double[] points;

  /** Ignores the items without a position. */
  NearestSites(Stream<T> all, Function<T, CheckedSite> site) {
    items =
        all.filter(item -> site.apply(item).hasPosition())
            .sorted(
                Comparator.comparing(
                    site,
                    Comparator.comparingDouble(CheckedSite::latitude)
                        .thenComparing(CheckedSite::station)))
            .toList();
    sites = items.stream().map(site).toArray(CheckedSite[]::new);
    latitudes = Stream.of(sites).mapToDouble(CheckedSite::latitude).toArray();
    points = Stream.of(sites).flatMapToDouble(one -> Arrays.stream(point(one))).toArray();
  }

  private static double[] point(CheckedSite site) {
    double north = Math.toRadians(site.latitude());
    double east = Math.toRadians(site.longitude());
    double parallel = EARTH_RADIUS_KM * Math.cos(north);
    return new double[] {
      parallel * Math.cos(east), parallel * Math.sin(east), EARTH_RADIUS_KM * Math.sin(north)
    };
  }

  /** The nearest items of other stations within a radius whose records overlap the site's. */
  List<T> near(CheckedSite centre, int count, double radiusKm) {
    if (!centre.hasPosition()) {
      return List.of();
    }
    double[] origin = point(centre);
    var best = new int[count + 1];
    var distances = new double[count + 1];
    int found = 0;
    int up = Arrays.binarySearch(latitudes, centre.latitude());
    up = up >= 0 ? up : -up - 1;
    for (int down = up - 1; down >= 0 || up < sites.length; ) {
      boolean south =
          up == sites.length
              || (down >= 0
                  && centre.latitude() - latitudes[down] < latitudes[up] - centre.latitude());
      int at = south ? down-- : up++;
      double reach = found == count ? Math.min(radiusKm, distances[count - 1]) : radiusKm;
      // Slightly less than the length of a degree, as distances are chords.
      if (Math.abs(latitudes[at] - centre.latitude()) * 111 > reach) {
        break;
      }
      double x = points[3 * at] - origin[0];
      double y = points[3 * at + 1] - origin[1];
      double z = points[3 * at + 2] - origin[2];
      double square = x * x + y * y + z * z;
      if (square > reach * reach
          || sites[at].station().equals(centre.station())
          || sites[at].stored().intersect(centre.stored()).isEmpty()) {
        continue;
      }
      double height = Math.abs(sites[at].elevation() - centre.elevation());
      double distance = Math.sqrt(square) + (Double.isNaN(height) ? 0 : height * KM_PER_METRE);
      int slot = found;
      for (; slot > 0 && distances[slot - 1] > distance; slot--) {
        distances[slot] = distances[slot - 1];
        best[slot] = best[slot - 1];
      }
      distances[slot] = distance;
      best[slot] = at;
      found = Math.min(count, found + 1);
    }
    return Arrays.stream(best, 0, found).mapToObj(items::get).toList();
  }
}
