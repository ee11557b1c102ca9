package org.mesohub.weather.check;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Target;

/** Finds out from a station's reports, in time order, whether a sensor is missing at their end. */
final class SensorWatch {
  /** The variables that have a value in any weather, unlike gusts, snow and ceilings. */
  private static final Pattern CONTINUOUS =
      Pattern.compile(
          "(air|dew_point|soil|water|fuel|surface|road_.*)_temperature|relative_humidity|wind_speed|wind_from_direction"
              + "|surface_air_pressure|air_pressure_at_mean_sea_level|altimeter_setting|visibility_in_air"
              + "|volume_fraction_of_water_in_soil|soil_moisture_tension|fuel_moisture|.*wave_flux_in_air");

  /** A sensor with fewer values is not one of the station's usual ones. */
  private static final int VALUES_MIN = 12;

  /** Metres per second. Up to 6 knots, a METAR may call the wind variable and give no direction. */
  private static final double LIGHT_WIND = 3.1;

  private static final int MISSED_MIN = 3;
  private static final long ABSENCE_MIN = 3 * CheckedSeries.HOUR;

  private final Column column;
  private long values;
  private long zeros;
  private long first;
  private long last;
  private double lastValue;
  private long longestAbsence;
  private boolean lightWind;

  // The reports without it since its last value.
  private long missed;
  private long from;
  private long to;

  SensorWatch(Column column) {
    this.column = column;
  }

  /** What the columns of one sensor have in common; null for a column that is not watched. */
  static @Nullable Target sensorOf(Column column) {
    String name = column.variable();
    if (Gauges.VARIABLES.contains(name)) {
      return Target.ofInstrument(column.withVariable(PlainNames.PRECIPITATION));
    }
    // Of a file's own columns, those of events are sparse, and extremes repeat their sensor.
    boolean watched =
        VariableDictionary.variable(name).isPresent()
            ? CONTINUOUS.matcher(name).matches()
            : !column.unit().isEmpty()
                && !name.matches(
                    "(?i).*(lightning|gust|peak|snow|rain|precip|hail|cloud|ceil|skyl|chill|heat_?i|imum).*")
                && Housekeeping.isMeasurement(column);
    return watched ? Target.ofInstrument(column) : null;
  }

  void add(long time, double value) {
    first = values++ == 0 ? time : first;
    zeros += value == 0 || (value == lastValue && Target.isCounter(column)) ? 1 : 0;
    last = time;
    lastValue = value;
    longestAbsence = Math.max(longestAbsence, to - from);
    missed = 0;
  }

  /** Takes a report after its values. Without a wind speed (m/s) in it, the last one holds. */
  void report(long time, double wind) {
    lightWind = Double.isNaN(wind) ? lightWind : wind <= LIGHT_WIND;
    if (time > last && !(lightWind && column.variable().equals("wind_from_direction"))) {
      from = missed++ == 0 ? time : from;
      to = time;
    }
  }

  /**
   * @param polar whether a night may last longer than a day
   */
  @Nullable Finding finding(StationKey station, boolean polar) {
    boolean solar = column.variable().contains("shortwave");
    // Some gauges report only while it rains.
    boolean sparse =
        (solar && polar) || (Gauges.VARIABLES.contains(column.variable()) && zeros < values / 2);
    if (sparse || values < VALUES_MIN || missed < MISSED_MIN) {
      return null;
    }
    long usual =
        Math.max(
            4 * (last - first) / values,
            solar ? Day.MICROS : Math.min(Day.MICROS, 2 * longestAbsence));
    return to - from < Math.max(ABSENCE_MIN, usual)
        ? null
        : new Finding(
            station,
            column,
            Check.STOPPED,
            from,
            to,
            missed,
            lastValue,
            Double.NaN,
            Double.NaN,
            List.of(),
            "missing from " + missed + " reports",
            null);
  }
}
