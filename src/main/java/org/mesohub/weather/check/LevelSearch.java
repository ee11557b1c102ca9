package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Finds days on which a series is far from the level of nearly all its neighbours, allowing for
 * elevation. It needs no history, and so finds a sensor that has always been wrong.
 */
final class LevelSearch {
  /** Inversions and sea breezes last for days; a shorter departure must be most of the record. */
  private static final int DAYS_MIN = 10;

  /** The allowance for distance, in {@link Limits.Spatial#scale}. */
  private static final double ALLOWANCE_PER_KM = 0.01;

  private LevelSearch() {}

  static List<Shift> find(DailyDifferences differences, double[] level) {
    Limits.Spatial limits = differences.series.spatial();
    int needed = Math.min(DAYS_MIN, (Sample.of(level, 0, level.length).count() + 1) / 2);
    var found = new ArrayList<Shift>();
    for (int sign : new int[] {1, -1}) {
      if (differences.hasElevations() || sign == limits.warmSide()) {
        for (int from = 0; from < level.length; from++) {
          if (sign * level[from] > 0.7 * limits.level()) {
            int to = end(level, from, sign, 0.7 * limits.level());
            Sample days = Sample.of(level, from, to);
            if (days.count() >= needed && sign * days.mean() >= limits.level()) {
              confirm(differences, from, to, days.mean(), found);
            }
            from = to - 1;
          }
        }
      }
    }
    return found;
  }

  /** The end of the days that are above a threshold on the whole. */
  private static int end(double[] level, int from, int sign, double threshold) {
    int end = from + 1;
    double sum = 0;
    double highest = 0;
    for (int day = from; day < level.length && sum >= Math.max(0, highest - 2 * threshold); day++) {
      sum += Double.isNaN(level[day]) ? 0 : sign * level[day] - threshold;
      if (sum > highest) {
        highest = sum;
        end = day + 1;
      }
    }
    return end;
  }

  /** Adds a shift if most neighbours differ by more than their allowance. */
  private static void confirm(
      DailyDifferences differences, int from, int to, double amount, List<Shift> found) {
    CheckedSeries series = differences.series;
    Limits.Spatial limits = series.spatial();
    var departures = new TreeMap<Integer, Sample>();
    for (int day = from; day < to; day++) {
      for (int i : differences.levelNeighbours(day, differences.hasElevations())) {
        departures.computeIfAbsent(i, absent -> new Sample()).add(differences.departure(i, day));
      }
    }
    var witnesses = new ArrayList<CheckedSeries>();
    departures.forEach((i, departure) -> {
      CheckedSeries other = series.neighbours.get(i);
      double height = Math.abs(series.site.elevation() - other.site.elevation()) / 1_000;
      double allowance =
          limits.level() / 2
              + (Double.isNaN(height) ? 0 : height * limits.allowancePerKm())
              + series.site.kilometresTo(other.site) * ALLOWANCE_PER_KM * limits.scale();
      if (Math.signum(amount) * departure.mean() > allowance) {
        witnesses.add(other);
      }
    });
    if (witnesses.size() >= 0.7 * departures.size()) {
      found.add(
          new Shift(
              Check.LEVEL,
              differences.hour(from),
              differences.hour(to),
              amount,
              CheckedSeries.stations(
                  departures.keySet().stream().map(series.neighbours::get).toList())));
    }
  }
}
