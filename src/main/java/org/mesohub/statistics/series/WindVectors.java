package org.mesohub.statistics.series;

import java.util.Arrays;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.WindRose;

/** The wind of one period. A calm has no direction, and is a zero vector. */
final class WindVectors {
  /** A mean vector shorter than this is rounding noise of winds that cancel. */
  private static final double NOISE = 1e-9;

  private final WindRose rose;
  private final long[] cells;
  private boolean undirected;
  private long calms;
  private long directions;
  private long vectors;
  private double unitEast;
  private double unitNorth;
  private double east;
  private double north;

  WindVectors(WindRose rose) {
    this.rose = rose;
    this.cells = new long[rose.cells()];
  }

  /** Either may be NaN. */
  void add(double degrees, double speed) {
    if (speed == 0) {
      calms++;
      vectors++;
    } else if (Double.isNaN(degrees)) {
      undirected = true;
    } else {
      double sine = Math.sin(Math.toRadians(degrees));
      double cosine = Math.cos(Math.toRadians(degrees));
      directions++;
      unitEast += sine;
      unitNorth += cosine;
      cells[rose.cell(degrees, Digits.round(speed))]++;
      if (!Double.isNaN(speed)) {
        vectors++;
        east += speed * sine;
        north += speed * cosine;
      }
    }
  }

  double value(Statistic statistic) {
    return switch (statistic.measure()) {
      case COUNT -> (double) directions;
      case CALMS -> (double) calms;
      case ROSE -> (double) cells[(int) statistic.argument()];
      case MEAN -> direction(unitEast, unitNorth);
      case VECTOR_DIRECTION -> direction(east, north);
      // Without a vane only the calms are vectors.
      case VECTOR_SPEED ->
          undirected && directions == 0 ? Double.NaN : Math.hypot(east, north) / vectors;
      default -> throw new IllegalArgumentException(statistic.name());
    };
  }

  /** North is 360, as in reports. */
  private double direction(double x, double y) {
    if (Math.hypot(x, y) <= NOISE * directions) {
      return Double.NaN;
    }
    double degrees = Math.toDegrees(Math.atan2(x, y));
    return degrees < NOISE ? degrees + 360 : degrees;
  }

  void clear() {
    Arrays.fill(cells, 0);
    undirected = false;
    calms = 0;
    directions = 0;
    vectors = 0;
    unitEast = 0;
    unitNorth = 0;
    east = 0;
    north = 0;
  }

  long bytes() {
    return (long) Long.BYTES * cells.length;
  }
}
