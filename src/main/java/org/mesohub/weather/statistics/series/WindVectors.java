package org.mesohub.weather.statistics.series;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Units;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;

/** The wind of one period. A calm has no direction, and is a zero vector. */
final class WindVectors {
  private final @Nullable RoseCounts rose;
  private final boolean needsSums;
  private boolean undirected;
  private long calms;
  private long directions;
  private long vectors;
  private double unitEast;
  private double unitNorth;
  private double east;
  private double north;

  WindVectors(StatisticsRequest request, Subject.Kind kind) {
    this.rose = request.has(one -> one == Measure.ROSE) ? new RoseCounts(request.rose()) : null;
    this.needsSums =
        request.has(one ->
            one == Measure.VECTOR_SPEED
                || one == Measure.VECTOR_DIRECTION
                || (one == Measure.MEAN && kind == Subject.Kind.DIRECTION));
  }

  /** Speeds, whose companions are directions. */
  void add(Samples speeds, Units.Conversion conversion) {
    for (int i = speeds.from; i < speeds.to; i++) {
      if (rose != null && !needsSums) {
        long before = rose.reports();
        int end = rose.addWholeDegrees(speeds.companions, speeds.values, i, speeds.to);
        long moving = rose.reports() - before;
        directions += moving;
        calms += end - i - moving;
        vectors += end - i - moving;
        i = end;
      }
      if (i < speeds.to) {
        add(speeds.companions[i], conversion.apply(speeds.values[i]));
      }
    }
  }

  /** Either may be NaN. */
  void add(double degrees, double speed) {
    if (speed == 0) {
      calms++;
      vectors++;
    } else if (Double.isNaN(degrees)) {
      undirected = true;
    } else {
      directions++;
      if (rose != null) {
        rose.add(degrees, speed);
      }
      if (needsSums) {
        addToSums(Compass.east(degrees), Compass.north(degrees), speed);
      }
    }
  }

  private void addToSums(double sine, double cosine, double speed) {
    unitEast += sine;
    unitNorth += cosine;
    if (!Double.isNaN(speed)) {
      vectors++;
      east += speed * sine;
      north += speed * cosine;
    }
  }

  double value(Statistic statistic) {
    return switch (statistic.measure()) {
      case COUNT -> (double) directions;
      case CALMS -> (double) calms;
      case ROSE -> Objects.requireNonNull(rose).count((int) statistic.argument());
      case MEAN -> Compass.mean(unitEast, unitNorth, (double) directions);
      case VECTOR_DIRECTION -> Compass.mean(east, north, (double) directions);
      // Without a vane only the calms are vectors.
      case VECTOR_SPEED ->
          undirected && directions == 0 ? Double.NaN : Math.hypot(east, north) / vectors;
      default -> throw new IllegalArgumentException(statistic.name());
    };
  }

  void clear() {
    if (rose != null) {
      rose.clear();
    }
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
    return rose == null ? 0 : rose.bytes();
  }
}
