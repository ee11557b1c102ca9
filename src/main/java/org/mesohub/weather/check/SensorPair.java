package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;

/**
 * Compares two sensors that report one variable in the same rows, at one level and interval. It
 * keeps a few sums for each UTC day.
 */
final class SensorPair {
  /** Bounds the pairs of a variable, whose number grows with the square of its sensors. */
  private static final int SENSORS_MAX = 4;

  private static final long DAY_BYTES = 140;

  /** The share of a day's rows that must depart to one side. Sun and inversions last less. */
  private static final double SHARE = 0.8;

  /** Of the days of a fault, the sum of their mean differences, in limits. */
  private static final double EXCESS_MIN = 4;

  /** A second sensor may be in a greenhouse, so a pair must agree on these days at least. */
  private static final int AGREED_DAYS_MIN = 7;

  private static final double AGREED_SHARE_MIN = 0.2;

  /** A fault continues over days without a comparison, if the next one is this near. */
  private static final int GAP_DAYS_MAX = 4;

  /** A gauge is dry with this share of the other's rain, or with two tips in millimetres. */
  private static final double DRY_SHARE = 0.1;

  private static final double DRY = 0.55;

  /** The millimetres that a dry gauge must miss. */
  private static final double MISSED_MIN = 10;

  /**
   * The mean difference of a day that two sound sensors rarely reach, in the dictionary's unit.
   *
   * @param share of the greater value, if that is more than {@code least}
   */
  private record Limit(double least, double share) {}

  private static final Map<String, Limit> LIMITS =
      Map.of(
          "air_temperature", new Limit(1, 0),
          "dew_point_temperature", new Limit(2, 0),
          "relative_humidity", new Limit(10, 0),
          "surface_air_pressure", new Limit(100, 0),
          "wind_speed", new Limit(1, 0.4));

  private static final class Sums {
    long from;
    long to;
    int rows;
    int above;
    int below;
    double first;
    double second;

    /** The sums of the differences and of their sizes, in limits. */
    double excess;

    double size;

    /** 1 if the second sensor read too high, -1 if too low, and otherwise 0. */
    int side() {
      boolean isLasting = (excess > 0 ? above : below) >= SHARE * rows;
      return isLasting && Math.abs(excess) >= rows ? (int) Math.signum(excess) : 0;
    }

    /** Single rows may differ more, as a sample does from the mean of its hour. */
    boolean agrees() {
      return Math.abs(excess) <= 0.5 * rows && size <= 1.5 * rows;
    }
  }

  /**
   * A period in which a sensor departed from the other, of which either may be wrong.
   *
   * @param amount the mean difference, or the other gauge's rain, in the dictionary's unit
   */
  record Departure(Check check, TimeRange period, double amount, Column other) {}

  private final CheckedSeries first;
  private final CheckedSeries second;
  private final boolean isGauge;
  private final long interval;
  private final NavigableMap<Integer, Sums> days = new TreeMap<>();
  private long lastTime = TimeRange.TIME_MIN_MICROS - Day.MICROS;

  SensorPair(CheckedSeries first, CheckedSeries second) {
    this.first = first;
    this.second = second;
    isGauge = first.quantity.variable().equals(PlainNames.PRECIPITATION);
    interval = first.quantity.intervalSeconds() * 1_000_000L;
  }

  /** Whether two quantities are a pair, in this order. */
  static boolean relates(Column first, Column second) {
    return first.sensor() < second.sensor()
        && second.sensor() < SENSORS_MAX
        && first.intervalSeconds() <= 86_400
        && (LIMITS.containsKey(first.variable())
            || (first.variable().equals(PlainNames.PRECIPITATION) && first.intervalSeconds() > 0))
        && first.withSensor(second.sensor()).equals(second);
  }

  /** Adds the values of a row that is later than all before it. */
  void add(long time, double a, double b) {
    // A rolling total repeats the rain of the one before.
    if (isGauge && time - lastTime < 0.9 * interval) {
      return;
    }
    lastTime = time;
    int index = Day.epochDayOf(interval == 0 ? time : time - 1);
    Sums day = days.get(index);
    if (day == null) {
      first.arrays.charge(DAY_BYTES);
      day = new Sums();
      day.from = time;
      days.put(index, day);
    }
    day.to = time;
    day.rows++;
    day.first += a;
    day.second += b;
    if (!isGauge) {
      Limit limit = Objects.requireNonNull(LIMITS.get(first.quantity.variable()));
      double excess = (b - a) / Math.max(limit.least, limit.share * Math.max(a, b));
      day.excess += excess;
      day.size += Math.abs(excess);
      day.above += excess > 0 ? 1 : 0;
      day.below += excess < 0 ? 1 : 0;
    }
  }

  /** Gives the series of a site their departures, after all other faults have been found. */
  static void finish(List<SensorPair> site) {
    site.forEach(SensorPair::keepComparableDays);
    for (SensorPair pair : site) {
      if (pair.isGauge) {
        pair.findDry(true);
        pair.findDry(false);
      } else if (pair.usuallyAgrees()) {
        pair.findOffsets(site);
      }
    }
  }

  /** Drops the days that are incomplete, or that the lasting fault of one sensor explains. */
  private void keepComparableDays() {
    days.values()
        .removeIf(day ->
            (!isGauge && day.to - day.from + interval < 18 * CheckedSeries.HOUR)
                || isFaulty(first, day)
                || isFaulty(second, day));
  }

  private static boolean isFaulty(CheckedSeries series, Sums day) {
    return series.faults.stream()
        .anyMatch(
            one -> one.check() != Check.SPIKE && one.period().overlapsClosed(day.from, day.to));
  }

  private boolean usuallyAgrees() {
    long agreed = days.values().stream().filter(Sums::agrees).count();
    return agreed >= Math.max(AGREED_DAYS_MIN, AGREED_SHARE_MIN * days.size());
  }

  private void findOffsets(List<SensorPair> site) {
    var run = new ArrayList<Sums>();
    for (Sums day : days.values()) {
      if (!run.isEmpty()
          && (day.side() != run.getLast().side()
              || day.from - run.getLast().to > GAP_DAYS_MAX * Day.MICROS)) {
        addOffset(run, site);
        run.clear();
      }
      if (day.side() != 0) {
        run.add(day);
      }
    }
    addOffset(run, site);
  }

  private void addOffset(List<Sums> run, List<SensorPair> site) {
    if (Math.abs(run.stream().mapToDouble(day -> day.excess / day.rows).sum()) < EXCESS_MIN) {
      return;
    }
    var period = new TimeRange(run.getFirst().from, run.getLast().to + 1);
    double amount =
        run.stream().mapToDouble(day -> day.second - day.first).sum()
            / run.stream().mapToInt(day -> day.rows).sum();
    if (site.stream().anyMatch(other -> other.confirms(second, period))) {
      first.departures.add(new Departure(Check.OFFSET, period, -amount, second.quantity));
    } else {
      second.departures.add(new Departure(Check.OFFSET, period, amount, first.quantity));
    }
  }

  /** Whether a series is of this pair, which agreed on most of its days in a period. */
  private boolean confirms(CheckedSeries series, TimeRange period) {
    return (series.equals(first) || series.equals(second))
        && days.values().stream()
                .filter(day -> period.overlapsClosed(day.from, day.to))
                .mapToInt(day -> day.agrees() ? 1 : -1)
                .sum()
            > 0;
  }

  private void findDry(boolean ofFirst) {
    List<Sums> all = List.copyOf(days.values());
    double[] own = all.stream().mapToDouble(day -> ofFirst ? day.first : day.second).toArray();
    double[] other = all.stream().mapToDouble(day -> ofFirst ? day.second : day.first).toArray();
    for (int from = 0, end; from < own.length; from = end + 1) {
      double missed = 0;
      int lastWet = from;
      for (end = from;
          end < own.length && own[end] <= Math.max(DRY, DRY_SHARE * other[end]);
          end++) {
        if (other[end] > 2 * DRY) {
          from = missed == 0 ? end : from;
          lastWet = end;
          missed += other[end];
        }
      }
      // Snow melts into an unheated gauge later, and rain at midnight may fall on either day.
      double late = end < own.length && end <= lastWet + 2 ? own[end] - other[end] : 0;
      double early = from > 0 ? own[from - 1] - other[from - 1] : 0;
      if (missed >= MISSED_MIN && Math.max(early, late) < missed / 2) {
        // A gauge that has measured no rain since is still blocked.
        Sums last = all.get(end == own.length ? end - 1 : lastWet);
        var period = new TimeRange(all.get(from).from, last.to + 1);
        (ofFirst ? first : second)
            .departures.add(
                new Departure(
                    Check.DRY_GAUGE, period, missed, (ofFirst ? second : first).quantity));
      }
    }
  }
}
