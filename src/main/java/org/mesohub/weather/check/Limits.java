package org.mesohub.weather.check;

import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Target;

/**
 * The limits of a variable, in the dictionary's unit. NaN disables a check.
 *
 * @param climateMargin the least distance of a monthly limit from the usual daily extremes
 * @param spatial null if the variable is not compared with neighbours
 */
record Limits(Step step, Persistence persistence, double climateMargin, @Nullable Spatial spatial) {
  /**
   * The greatest change between two reports: {@code base + perRootHour * sqrt(hours)}.
   *
   * @param smooth whether a change of half as much that is taken back at once is a fault too
   */
  record Step(double base, double perRootHour, boolean smooth) {
    /** Beyond this, the diurnal cycle and fronts allow any change. */
    static final long GAP_MAX = 3 * CheckedSeries.HOUR;

    double limit(long gapMicros) {
      return gapMicros > GAP_MAX
          ? Double.NaN
          : base + perRootHour * Math.sqrt(gapMicros / (double) CheckedSeries.HOUR);
    }
  }

  /**
   * The hours for which a value may stay unchanged.
   *
   * @param fineChange a series that often changes by no more than this has a fine resolution
   * @param naturalMin values from here to {@code naturalMax} last by nature: calms, saturated air,
   *     melting snow
   */
  record Persistence(
      double fineChange,
      double fineHours,
      double coarseHours,
      double naturalMin,
      double naturalMax,
      double naturalHours) {
    boolean isNatural(double value) {
      return value >= naturalMin && value <= naturalMax;
    }
  }

  /**
   * @param scale the difference that corresponds to 1 K of air temperature
   * @param isolated the least error of a single hour that is reported, in {@code scale}
   * @param level the least departure from the neighbours' level that is a fault without history
   * @param profile the usual value at an elevation in metres, up to a constant
   * @param allowancePerKm the uncertainty of the profile
   * @param warmSide the sign of the departures that an unknown elevation is unlikely to explain; 0
   *     for neither
   */
  record Spatial(
      double scale,
      double isolated,
      double level,
      DoubleUnaryOperator profile,
      double allowancePerKm,
      int warmSide) {}

  /** Metres per second; anemometers report their starting threshold in a calm. */
  static final double CALM = 0.5;

  private static final double NONE = Double.NaN;
  private static final Step NO_STEP = new Step(NONE, NONE, false);
  private static final Persistence TEMPERATURE = new Persistence(0.25, 6, 24, -0.5, 0.5, 24);
  private static final Persistence WIND = new Persistence(0.25, 9, 48, 0, CALM, 72);
  private static final Limits EXTREME =
      new Limits(NO_STEP, new Persistence(0.25, 24, 48, NONE, NONE, NONE), 12, null);
  private static final Limits ONLY_CONSISTENCY =
      new Limits(NO_STEP, new Persistence(NONE, NONE, NONE, NONE, NONE, NONE), NONE, null);
  private static final Limits SEA_LEVEL = pressure(new Spatial(70, 5, 500, z -> 0, 400, 0));

  static final Map<String, Limits> BY_VARIABLE =
      Map.ofEntries(
          Map.entry(
              "air_temperature",
              new Limits(
                  new Step(3, 12, true),
                  TEMPERATURE,
                  10,
                  new Spatial(1, 3, 4.5, z -> -0.006 * z, 2, 1))),
          Map.entry(
              "dew_point_temperature",
              new Limits(
                  new Step(4, 16, true),
                  new Persistence(0.25, 12, 36, -0.5, 0.5, 36),
                  15,
                  new Spatial(1.4, 5, 6, z -> -0.004 * z, 3, 1))),
          Map.entry(
              "relative_humidity",
              new Limits(
                  new Step(25, 60, true),
                  new Persistence(1, 18, 36, 90, Double.MAX_VALUE, NONE),
                  NONE,
                  new Spatial(6, 5, 25, z -> 0, 20, 0))),
          Map.entry("air_pressure_at_mean_sea_level", SEA_LEVEL),
          Map.entry("altimeter_setting", SEA_LEVEL),
          Map.entry(
              "surface_air_pressure",
              pressure(
                  new Spatial(
                      70, 5, 700, z -> 101_325 * Math.pow(1 - 2.25577e-5 * z, 5.25588), 900, 0))),
          Map.entry("wind_speed", new Limits(new Step(20, 20, false), WIND, NONE, null)),
          Map.entry("wind_speed_of_gust", new Limits(NO_STEP, WIND, NONE, null)),
          Map.entry(
              "wind_from_direction",
              new Limits(NO_STEP, new Persistence(4, 12, 48, 0, 0, 72), NONE, null)),
          Map.entry("air_temperature_maximum", EXTREME),
          Map.entry("air_temperature_minimum", EXTREME),
          Map.entry("relative_humidity_maximum", ONLY_CONSISTENCY),
          Map.entry("relative_humidity_minimum", ONLY_CONSISTENCY),
          Map.entry("wind_speed_maximum", ONLY_CONSISTENCY));

  /** The variables that have checks, ascending. Those without limits have only their range. */
  static final SortedSet<String> VARIABLES =
      VariableDictionary.variables().stream()
          .map(variable -> Column.decimal(variable.id(), 3_600, variable.unit()))
          .filter(new Target(Target.ALL, null, Target.ANY, Target.ANY)::covers)
          .filter(column ->
              VariableDictionary.range(column).isPresent()
                  || Gauges.VARIABLES.contains(column.variable()))
          .map(Column::variable)
          .collect(Collectors.toCollection(TreeSet::new));

  /** Null for a variable without checks. */
  static @Nullable Limits of(String variable) {
    return VARIABLES.contains(variable)
        ? BY_VARIABLE.getOrDefault(variable, ONLY_CONSISTENCY)
        : null;
  }

  /**
   * Limits by interval. Hourly extremes of temperature are checked like samples at a site that has
   * none.
   */
  Limits at(CheckedSite site, Column column) {
    if (column.variable().equals(PlainNames.PRECIPITATION)) {
      // Drizzle repeats a gauge's resolution. A rolling total lasts for its interval, which may be
      // a day if unknown.
      double hours =
          column.intervalSeconds() == 0
              ? 36
              : Math.max(12, 10 * column.intervalSeconds() / 3_600.0);
      return new Limits(NO_STEP, new Persistence(NONE, NONE, hours, 0, 1.1, NONE), NONE, null);
    }
    boolean isHourly = column.intervalSeconds() > 0 && column.intervalSeconds() <= 3_600;
    return isHourly && equals(EXTREME) && !site.variables().contains(Witnesses.TEMPERATURE)
        ? Objects.requireNonNull(of(Witnesses.TEMPERATURE))
        : this;
  }

  private static Limits pressure(Spatial spatial) {
    return new Limits(
        new Step(150, 1_350, true), new Persistence(15, 12, 24, NONE, NONE, NONE), 4_000, spatial);
  }
}
