package org.mesohub.weather.check;

import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Decides whether the other sensors of a site confirm an unexpected value. A fault moves one
 * sensor, while a shower, a sea breeze or a downslope wind moves several in directions that physics
 * fixes.
 *
 * <p>A sensor's own extremes are no witnesses, because they share its faults. Humidity confirms no
 * temperature at a station with METAR or SYNOP text. Elsewhere, a humidity that the source computed
 * from the dew point can confirm a wrong temperature.
 */
final class Witnesses {
  static final String TEMPERATURE = "air_temperature";
  private static final String HUMIDITY = "relative_humidity";
  private static final String DEW_POINT = "dew_point_temperature";
  static final List<String> WINDS =
      List.of("wind_speed", "wind_speed_of_gust", "wind_speed_maximum");

  /** The variables that may confirm another. */
  static final List<String> VARIABLES =
      Stream.of(List.of(TEMPERATURE, HUMIDITY), WINDS, Gauges.VARIABLES)
          .flatMap(List::stream)
          .toList();

  /** The largest departure of a single dry hour, and of any, in {@link Limits.Spatial#scale}. */
  private static final double ORDINARY = 9;

  private static final double LARGEST = 15;

  /** The share of a departure that a witness must show; 1 is about constant vapour pressure. */
  private static final double SHARE = 0.3;

  /** Metres above its neighbours from which a site can be in the dry air over an inversion. */
  private static final double SUMMIT = 400;

  private Witnesses() {}

  /**
   * @param departure of a value from the expected one, in the dictionary's unit
   */
  static boolean explains(CheckedSeries series, long time, double departure) {
    if (series.limits.spatial() == null) {
      return false;
    }
    double size = departure / series.spatial().scale();
    int hour = CheckedSeries.hourOf(time);
    boolean shower =
        series.siblings.stream().anyMatch(one -> one.showers != null && one.showers.isNear(hour));
    boolean lasts =
        residual(series, hour - 1) / departure > 0.5
            || residual(series, hour + 1) / departure > 0.5;
    if (isDrySummit(series, departure)) {
      return true;
    }
    // The last hour before a front departs from the next hour only.
    boolean isSteady = Math.abs(series.at(hour) - series.at(hour - 1)) < Math.abs(departure) / 2;
    if (Math.abs(size) > (shower || lasts || isSteady ? LARGEST : ORDINARY)) {
      return false;
    }
    String variable = FindingGroup.instrument(series.quantity.variable());
    CheckedSeries witness = series.sibling(variable.equals(TEMPERATURE) ? HUMIDITY : TEMPERATURE);
    // Beside a coded report, the humidity is computed from the temperature, and repeats its errors.
    boolean isComputed =
        variable.equals(TEMPERATURE) && series.site.variables().contains("raw_report");
    double share = witness == null || isComputed ? Double.NaN : share(witness, time, -size, lasts);
    return switch (variable) {
      // Rain cools by evaporation, so a hygrometer must show it.
      case TEMPERATURE -> share >= SHARE || (shower && size < 0 && !(share < SHARE / 2));
      case HUMIDITY -> share >= SHARE || (shower && size > 0);
      case DEW_POINT -> share >= SHARE || (shower && Math.abs(size) <= ORDINARY);
      // A thunderstorm has its own high and low of a few hectopascals.
      default -> shower && Math.abs(size) <= ORDINARY;
    };
  }

  /** Whether a departure is towards dry air, at a site far above most of its neighbours. */
  static boolean isDrySummit(CheckedSeries series, double departure) {
    return departure < 0
        && List.of(HUMIDITY, DEW_POINT).contains(series.quantity.variable())
        && series.site.elevation()
                - Sample.median(
                    series.neighbours.stream().mapToDouble(one -> one.site.elevation()).toArray())
            >= SUMMIT;
  }

  /** How much of a departure a witness shows in the full hours around a time; NaN if unknown. */
  private static double share(CheckedSeries witness, long time, double size, boolean lasts) {
    return CheckedSeries.hoursAround(time, time)
        .boxed()
        .flatMapToDouble(hour ->
            DoubleStream.of(
                peak(witness::at, hour),
                lasts ? residual(witness, hour) : peak(at -> residual(witness, at), hour)))
        .map(departure -> departure / witness.spatial().scale() / size)
        .filter(Double::isFinite)
        .max()
        .orElse(Double.NaN);
  }

  /** How far an hour is above the adjacent ones. */
  private static double peak(IntToDoubleFunction byHour, int hour) {
    double[] adjacent = {byHour.applyAsDouble(hour - 1), byHour.applyAsDouble(hour + 1)};
    return byHour.applyAsDouble(hour) - Sample.median(adjacent);
  }

  private static double residual(CheckedSeries series, int hour) {
    return series.hourly == null ? Double.NaN : series.hourly.residual(hour);
  }
}
