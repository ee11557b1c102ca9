package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question.Choice;
import org.mesohub.observation.Column;
import org.mesohub.observation.StoredValues.Sample;
import org.mesohub.observation.Units;

/**
 * Finds radiation or sunshine that is far too weak in its unit, and ordinary in another. A table
 * seldom has a latitude, so the rows themselves must show that the sun was up.
 */
public final class Sunlight extends Steps {
  private static final String FLUX = "surface_downwelling_shortwave_flux_in_air";
  private static final String TOTAL = "integral_wrt_time_of_" + FLUX;
  private static final String SUNSHINE = "duration_of_sunshine";
  private static final int DAY_SECONDS = 86_400;
  private static final int LIT_ROWS_MIN = 8;

  // In W/m², as means over the period of a row.
  private static final double NOON_MIN = 5;
  private static final double BRIGHTEST_DAY_MIN = 40;
  private static final double RESOLUTION = 0.01;
  private static final double NOON_MAX = 1_500;
  private static final double DAY_MAX = 500;

  private final Column column;
  private final double[] sumByHour = new double[24];
  private final long[] rowsByHour = new long[24];
  private long shortestGap = Long.MAX_VALUE;

  /** A bit for each twelfth of the year that has rows. */
  private int seasons;

  private Sunlight(Column column) {
    this.column = column;
  }

  /** Null for any other column. */
  public static @Nullable Sunlight ofColumn(Column column) {
    String unit = baseUnit(column);
    return !unit.isEmpty() && Units.convertible(column.unit(), unit) ? new Sunlight(column) : null;
  }

  private static String baseUnit(Column column) {
    return switch (column.variable()) {
      case FLUX -> "W/m2";
      case TOTAL -> "J/m2";
      case SUNSHINE -> "s";
      default -> "";
    };
  }

  @Override
  void step(Last last, long clock, double value) {
    long hours = Math.floorDiv(clock, HOUR);
    int hour = Math.floorMod(hours, 24);
    sumByHour[hour] += value;
    rowsByHour[hour]++;
    seasons |= 1 << (Math.floorMod(hours, 8_766) * 12 / 8_766);
    shortestGap = Math.min(shortestGap, Math.abs(clock - last.clock));
  }

  /** Judges all values, in view of the table's median air temperature, which may be NaN. */
  public @Nullable Finding finding(
      ColumnReading reading, ValueSample values, double celsius, ClockSteps clocks) {
    double peak = peak(values.sorted());
    if (Double.isNaN(peak) || shortestGap == Long.MAX_VALUE || !isDark(peak, celsius, clocks)) {
      return null;
    }
    List<Choice> others = others(reading, peak);
    return others.isEmpty()
        ? null
        : Finding.change(
            "its highest values are about %s, which is far too little sun in that unit"
                .formatted(peak),
            others.toArray(Choice[]::new));
  }

  /** Whether the last stored day is as weak as the table, which then shows no change. */
  public static boolean continues(List<Sample> stored, ValueSample values) {
    double highest =
        stored.stream()
            .filter(one -> stored.getLast().micros() - one.micros() < 24 * HOUR)
            .mapToDouble(Sample::value)
            .max()
            .orElse(0);
    return highest > 0 && highest < 5 * peak(values.sorted());
  }

  /** Without single spikes. NaN for too few values, or for the few levels of a failed sensor. */
  private static double peak(double[] sorted) {
    double[] lit = Arrays.stream(sorted).filter(value -> value > 0).toArray();
    return lit.length < LIT_ROWS_MIN || Arrays.stream(lit).distinct().count() < 3
        ? Double.NaN
        : lit[lit.length - 2 - lit.length / 50];
  }

  private boolean isDark(double peak, double celsius, ClockSteps clocks) {
    double rate = rate(column, peak);
    if (column.variable().equals(SUNSHINE)) {
      // However rare the sun is, it sometimes shines for more than a minute in the hour.
      return rate < 1 / 59.0;
    }
    if (column.variable().equals(TOTAL) && rate < RESOLUTION) {
      return true;
    }
    boolean hasSummer = Integer.bitCount(seasons) >= 9;
    if (isDaily()) {
      return rate < BRIGHTEST_DAY_MIN && (hasSummer || (celsius > 15 && clocks.days() >= 14));
    }
    // In frost, snow may cover the sensor. Without a temperature, only long days rule that out.
    int hoursMin = hasSummer || celsius > 3 ? 7 : Double.isNaN(celsius) ? 11 : 24;
    return rate < NOON_MIN && daylightHours(clocks) >= hoursMin;
  }

  /** The hours of light in the mean day, if they form one spell; noise has no night. */
  private long daylightHours(ClockSteps clocks) {
    double[] means =
        IntStream.range(0, 24)
            .filter(clocks::hasRowsAt) // some sources leave the cells of the night empty
            .mapToDouble(hour -> sumByHour[hour] / Math.max(1, rowsByHour[hour]))
            .toArray();
    double dusk = Arrays.stream(means).max().orElse(0) / 50;
    long dawns =
        IntStream.range(0, means.length)
            .filter(i -> means[i] <= dusk && means[(i + 1) % means.length] > dusk)
            .count();
    long lit = Arrays.stream(means).filter(mean -> mean > dusk).count();
    return dawns == 1 && means.length - lit >= 3 ? lit : 0;
  }

  private List<Choice> others(ColumnReading reading, double peak) {
    List<Choice> others = new ArrayList<>();
    if (column.variable().equals(SUNSHINE)) {
      for (String unit : List.of("h", "min")) {
        double share = rate(column.withUnit(unit), peak);
        if (share >= 1 / 59.0 && share <= 1.05) {
          others.add(reading.in(unit));
        }
      }
      return others;
    }
    boolean isFlux = column.variable().equals(FLUX);
    if (isFlux && isOrdinary(rate(column, 1_000 * peak))) {
      others.add(reading.scaled("1000", "kW/m²"));
    }
    for (String unit : List.of("MJ/m2", "kJ/m2", "W.h/m2", "J/cm2", "Ly")) {
      Column total = column.withVariable(TOTAL).withUnit(unit);
      if (isOrdinary(rate(total, peak))) {
        others.add(isFlux ? reading.in(total.withInterval(seconds())) : reading.in(unit));
      }
    }
    if (isOrdinary(rate(column.withVariable(TOTAL).withUnit("W.h/m2"), 1_000 * peak))) {
      Column total = column.withVariable(TOTAL).withUnit("W.h/m2");
      others.add(reading.scaled(isFlux ? total.withInterval(seconds()) : total, "1000", "kWh/m²"));
    }
    return others;
  }

  private boolean isOrdinary(double watts) {
    return watts >= 2 * NOON_MIN && watts <= (isDaily() ? DAY_MAX : NOON_MAX);
  }

  /** A flux without an interval may be a sample of the night. */
  private boolean isDaily() {
    return column.variable().equals(FLUX)
        ? column.intervalSeconds() >= DAY_SECONDS
        : seconds() >= DAY_SECONDS;
  }

  /** In W/m², or for sunshine as a share of the time. */
  private double rate(Column as, double value) {
    double amount = Units.convert(value, as.unit(), baseUnit(as));
    return as.variable().equals(FLUX) ? amount : amount / seconds();
  }

  private int seconds() {
    return column.intervalSeconds() > 0
        ? column.intervalSeconds()
        : Math.clamp(shortestGap / 1_000_000, 1, DAY_SECONDS);
  }
}
