package org.mesohub.weather.check;

import java.util.Arrays;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;

/**
 * The daily mean difference between a series and each neighbour, over their common hours. Days
 * count from the first of the series.
 */
final class DailyDifferences {
  /** The neighbours whose levels are compared on a day. */
  private static final int LEVEL_NEIGHBOURS = 7;

  private static final int HOURS_MIN = 4;

  final CheckedSeries series;
  final int days;

  /** By neighbour and day, corrected for missing hours; NaN if most are missing. */
  final float[][] values;

  /**
   * By quarter of the day and day, the series' departure from its own daily mean. It shows the kind
   * of weather, such as a clear night or a sea breeze, and an offset does not change it.
   */
  final float[][] shapes;

  private final int firstDay;

  /** By neighbour, the difference that the elevations explain; NaN if one is unknown. */
  private final double[] explained;

  DailyDifferences(CheckedSeries series) {
    this.series = series;
    firstDay = Math.floorDiv(series.firstHour(), 24);
    days = Math.floorDiv(series.endHour() - 1, 24) + 1 - firstDay;
    values = new float[series.neighbours.size()][];
    compare(any -> true);
    shapes = new float[4][days];
    for (int day = 0; day < days; day++) {
      addShape(day);
    }
    DoubleUnaryOperator profile = series.spatial().profile();
    double own = profile.applyAsDouble(series.site.elevation());
    explained =
        series.neighbours.stream()
            .mapToDouble(other -> own - profile.applyAsDouble(other.site.elevation()))
            .toArray();
  }

  /** Compares again with the neighbours that have lost values. The series must have lost none. */
  DailyDifferences updated(Set<CheckedSeries> changed) {
    compare(changed::contains);
    return this;
  }

  private void compare(Predicate<CheckedSeries> neighbours) {
    var own = new float[24 * days];
    var theirs = new float[own.length];
    series.copy(hour(0), own);
    for (int i = 0; i < values.length; i++) {
      CheckedSeries other = series.neighbours.get(i);
      if (neighbours.test(other)) {
        series.copy(hour(0), other, theirs);
        values[i] = differences(own, theirs);
      }
    }
  }

  private void addShape(int day) {
    var quarters = new double[shapes.length];
    for (int hour = 0; hour < 24; hour++) {
      quarters[hour / 6] += series.at(hour(day) + hour) / 6;
    }
    double mean = (quarters[0] + quarters[1] + quarters[2] + quarters[3]) / 4;
    for (int quarter = 0; quarter < shapes.length; quarter++) {
      shapes[quarter][day] = (float) (quarters[quarter] - mean);
    }
  }

  private float[] differences(float[] own, float[] theirs) {
    var means = new float[days];
    var present = new int[days];
    var byHour = new double[24];
    var counts = new int[24];
    for (int day = 0; day < days; day++) {
      double sum = 0;
      int hours = 0;
      for (int hour = 0; hour < 24; hour++) {
        float difference = own[24 * day + hour] - theirs[24 * day + hour];
        if (!Float.isNaN(difference)) {
          sum += difference;
          hours |= 1 << hour;
          byHour[hour] += difference;
          counts[hour]++;
        }
      }
      present[day] = hours;
      means[day] = (float) (sum / Integer.bitCount(hours));
    }
    int most = Arrays.stream(counts).max().orElseThrow();
    int usualHours = 0;
    for (int hour = 0; hour < 24; hour++) {
      byHour[hour] /= counts[hour];
      usualHours |= 2 * counts[hour] > most ? 1 << hour : 0;
    }
    int needed = Math.max(HOURS_MIN, Integer.bitCount(usualHours) / 3);
    double usual = mean(byHour, usualHours);
    for (int day = 0; day < days; day++) {
      if (Integer.bitCount(present[day]) < needed) {
        means[day] = Float.NaN;
      } else if (present[day] != usualHours) {
        means[day] += (float) (usual - mean(byHour, present[day]));
      }
    }
    return means;
  }

  /** The mean of the hours in a bit set. */
  private static double mean(double[] byHour, int hours) {
    double sum = 0;
    for (int hour = 0; hour < 24; hour++) {
      sum += (hours >> hour & 1) == 0 ? 0 : byHour[hour];
    }
    return sum / Integer.bitCount(hours);
  }

  /** The first hour of a day. */
  int hour(int day) {
    return 24 * (firstDay + day);
  }

  /** Whether the elevations of enough neighbours are known, or do not matter. */
  boolean hasElevations() {
    return Arrays.stream(explained).filter(Double::isFinite).count() >= Background.NEIGHBOURS_MIN;
  }

  /** The neighbours that {@link #level} uses on a day. */
  int[] levelNeighbours(int day, boolean withElevations) {
    var found = new int[LEVEL_NEIGHBOURS];
    int count = 0;
    for (int i = 0; i < values.length && count < found.length; i++) {
      if (!Float.isNaN(values[i][day]) && !(withElevations && Double.isNaN(explained[i]))) {
        found[count++] = i;
      }
    }
    return Arrays.copyOf(found, count < Background.NEIGHBOURS_MIN ? 0 : count);
  }

  /** A difference without the part that known elevations explain. */
  double departure(int neighbour, int day) {
    return values[neighbour][day] - (Double.isNaN(explained[neighbour]) ? 0 : explained[neighbour]);
  }

  /** By day, the median {@link #departure}; NaN with too few neighbours. */
  double[] level() {
    boolean withElevations = hasElevations();
    var levels = new double[days];
    for (int day = 0; day < days; day++) {
      int[] used = levelNeighbours(day, withElevations);
      var departures = new double[used.length];
      for (int i = 0; i < used.length; i++) {
        departures[i] = departure(used[i], day);
      }
      levels[day] = Sample.median(departures);
    }
    return levels;
  }
}
