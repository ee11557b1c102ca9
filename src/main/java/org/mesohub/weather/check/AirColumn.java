package org.mesohub.weather.check;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The effect of temperature on the difference between barometers at different elevations, by the
 * hypsometric equation. Air that is 10 K colder takes about 4 hPa more per 1,000 m.
 */
final class AirColumn {
  /** The pressures that have not been reduced with an observed temperature. */
  static final List<String> VARIABLES = List.of("surface_air_pressure", "altimeter_setting");

  /** The standard atmosphere, in °C at sea level and K per metre. */
  private static final double STANDARD = 15;

  private static final double LAPSE_RATE = 0.0065;

  /** g p / (R T²) in Pa per metre and kelvin, which changes little in the lowest 3 km. */
  private static final float PASCALS = 0.039f;

  private final CheckedSeries barometer;

  /** By hour, the kelvins above the standard atmosphere; a gap has the value before it. */
  private final float[] warmth;

  /** Averages the site's own temperature with the median of its neighbours. */
  AirColumn(CheckedSeries barometer) {
    this.barometer = barometer;
    CheckedSeries own = barometer.sibling(Witnesses.TEMPERATURE);
    List<CheckedSeries> others =
        barometer.neighbours.stream()
            .map(other -> other.sibling(Witnesses.TEMPERATURE))
            .filter(Objects::nonNull)
            .limit(5)
            .toList();
    warmth = barometer.arrays.allocate(barometer.endHour() - barometer.firstHour());
    var around = new double[others.size()];
    boolean known = false;
    for (int i = 0; i < warmth.length; i++) {
      int hour = barometer.firstHour() + i;
      Arrays.setAll(around, other -> warmth(others.get(other), hour));
      double mean = Sample.median(new double[] {warmth(own, hour), Sample.median(around)});
      if (!Double.isNaN(mean)) {
        Arrays.fill(warmth, known ? i : 0, i + 1, (float) mean);
        known = true;
      } else if (known) {
        warmth[i] = warmth[i - 1];
      }
    }
  }

  private static double warmth(@Nullable CheckedSeries thermometer, int hour) {
    return thermometer == null
        ? Double.NaN
        : thermometer.at(hour) - STANDARD + LAPSE_RATE * thermometer.site.elevation();
  }

  /**
   * The pascals by which warm air raises the barometer against one at another site; 0 if unknown.
   */
  float excess(CheckedSite other, int hour) {
    float height = (float) (barometer.site.elevation() - other.elevation());
    int index = hour - barometer.firstHour();
    return index < 0 || index >= warmth.length || Float.isNaN(height)
        ? 0
        : PASCALS * height * warmth[index];
  }
}
