package org.mesohub.http.wire.edr;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.mesohub.http.wire.SiteIndex;

/** The region of a query. It includes its border. */
sealed interface Shape {
  /** Station lists ignore moves of about a kilometre, so rows may lie that far from their list. */
  double MARGIN_METRES = 4_000;

  double MARGIN_DEGREES = 0.03;

  boolean contains(Point point);

  /** Whether a station that is listed at a point may have rows inside. */
  boolean isNear(Point point);

  /** Includes all points that are near. */
  SiteIndex.Band band();

  /** The points within a great-circle distance of any centre. */
  record Circles(List<Point> centres, double metres) implements Shape {
    double metresTo(Point point) {
      return centres.stream().mapToDouble(point::metresTo).min().orElseThrow();
    }

    @Override
    public boolean contains(Point point) {
      return metresTo(point) <= metres;
    }

    @Override
    public boolean isNear(Point point) {
      return metresTo(point) <= metres + MARGIN_METRES;
    }

    @Override
    public SiteIndex.Band band() {
      var all = centres.stream().mapToDouble(Point::latitude).summaryStatistics();
      return new SiteIndex.Band(all.getMin(), all.getMax()).widened(metres + MARGIN_METRES);
    }
  }

  /** Polygons whose edges are straight in longitude and latitude. */
  final class Polygons implements Shape {
    /** Rounding error of a point on a slanted edge, in square degrees. */
    private static final double EPSILON = 1e-12;

    private final List<List<List<Point>>> polygons;
    private final DoubleSummaryStatistics longitudes = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics latitudes = new DoubleSummaryStatistics();

    /**
     * @param polygons each as closed rings: its outline, then its holes
     */
    Polygons(List<List<List<Point>>> polygons) {
      this.polygons = polygons;
      for (List<List<Point>> rings : polygons) {
        rings.get(0).forEach(corner -> longitudes.accept(corner.longitude()));
        rings.get(0).forEach(corner -> latitudes.accept(corner.latitude()));
      }
    }

    @Override
    public boolean contains(Point point) {
      return isNear(point) && polygons.stream().anyMatch(rings -> contains(rings, point));
    }

    @Override
    public SiteIndex.Band band() {
      return new SiteIndex.Band(
          latitudes.getMin() - MARGIN_DEGREES, latitudes.getMax() + MARGIN_DEGREES);
    }

    /** The even-odd rule. */
    private static boolean contains(List<List<Point>> rings, Point point) {
      boolean inside = false;
      for (List<Point> ring : rings) {
        for (int i = 1; i < ring.size(); i++) {
          double ax = ring.get(i - 1).longitude() - point.longitude();
          double ay = ring.get(i - 1).latitude() - point.latitude();
          double bx = ring.get(i).longitude() - point.longitude();
          double by = ring.get(i).latitude() - point.latitude();
          double cross = ax * by - ay * bx;
          if (Math.abs(cross) < EPSILON && ax * bx + ay * by <= 0) {
            return true;
          }
          inside ^= (ay > 0) != (by > 0) && (cross > 0) == (by > 0);
        }
      }
      return inside;
    }

    @Override
    public boolean isNear(Point point) {
      return isNear(longitudes, point.longitude()) && isNear(latitudes, point.latitude());
    }

    private static boolean isNear(DoubleSummaryStatistics bounds, double degrees) {
      return degrees >= bounds.getMin() - MARGIN_DEGREES
          && degrees <= bounds.getMax() + MARGIN_DEGREES;
    }
  }
}
