package org.mesohub.storage.scan.derived;

/** Formulas in °C, %, m/s, Pa and m. They give NaN for NaN, and where they are not defined. */
final class Formulas {
  private static final double MPH = 0.44704;

  /** Of the barometric formula in the standard atmosphere. */
  private static final double EXPONENT = 0.190284;

  private static final double STANDARD_PRESSURE = 101_325;
  private static final double PER_METRE = Math.pow(STANDARD_PRESSURE, EXPONENT) * 0.0065 / 288;

  /** An altimeter is set for 3 m above the ground. */
  private static final double COCKPIT = 30;

  private Formulas() {}

  /** Over water; Bolton (1980). */
  private static double saturation(double temperature) {
    return 611.2 * Math.exp(17.67 * temperature / (temperature + 243.5));
  }

  static double dewPoint(double temperature, double humidity) {
    double log = Math.log(Math.min(humidity, 100) / 100 * saturation(temperature) / 611.2);
    return 243.5 * log / (17.67 - log);
  }

  /** A dew point up to 1 K above the temperature is saturation, and a higher one an error. */
  static double humidity(double temperature, double dewPoint) {
    return dewPoint > temperature + 1
        ? Double.NaN
        : Math.min(100, 100 * saturation(dewPoint) / saturation(temperature));
  }

  static double deficit(double temperature, double humidity) {
    return saturation(temperature) * (1 - Math.min(humidity, 100) / 100);
  }

  /** Solves the psychrometer equation of WMO-No. 8 by Newton's method. */
  static double wetBulb(double temperature, double humidity, double pressure) {
    double vapour = Math.min(humidity, 100) / 100 * saturation(temperature);
    double wet = temperature;
    for (int round = 0; round < 20; round++) {
      double psychrometer = 6.53e-4 * (1 + 0.000944 * wet) * pressure;
      double saturated = saturation(wet);
      double slope = saturated * 17.67 * 243.5 / ((wet + 243.5) * (wet + 243.5)) + psychrometer;
      double step = (saturated - psychrometer * (temperature - wet) - vapour) / slope;
      wet -= step;
      if (!(Math.abs(step) > 1e-4)) {
        break;
      }
    }
    return wet;
  }

  /** The National Weather Service's procedure after Rothfusz (1990), from 80 °F. */
  static double heatIndex(double temperature, double humidity) {
    double t = fahrenheit(temperature);
    double r = Math.min(humidity, 100);
    if (t < 80) {
      return Double.NaN;
    }
    double index = (t + 61 + 1.2 * (t - 68) + 0.094 * r) / 2;
    if (index >= 79) {
      index =
          (-42.379 + 2.04901523 * t - 0.00683783 * t * t)
              + (10.14333127 - 0.22475541 * t + 0.00122874 * t * t) * r
              + (-0.05481717 + 0.00085282 * t - 0.00000199 * t * t) * r * r;
      if (r < 13 && t <= 112) {
        index -= (13 - r) / 4 * Math.sqrt((17 - Math.abs(t - 95)) / 17);
      } else if (r > 85 && t <= 87) {
        index += (r - 85) * (87 - t) / 50;
      }
    }
    return (index - 32) / 1.8;
  }

  /** The North American index of 2001, up to 50 °F and above 3 mph. */
  static double windChill(double temperature, double speed) {
    double t = fahrenheit(temperature);
    if (t > 50 || speed / MPH < 3.01) {
      return Double.NaN;
    }
    return (35.74 + 0.6215 * t + (0.4275 * t - 35.75) * Math.pow(speed / MPH, 0.16) - 32) / 1.8;
  }

  /** Rounded, so that a limit that was reported in °F survives its conversion. */
  private static double fahrenheit(double celsius) {
    return Math.rint((celsius * 1.8 + 32) * 100) / 100;
  }

  /** Smithsonian Meteorological Tables (1951). */
  static double stationPressure(double altimeter, double elevation) {
    return Math.pow(Math.pow(altimeter, EXPONENT) - PER_METRE * elevation, 1 / EXPONENT) + COCKPIT;
  }

  static double altimeter(double pressure, double elevation) {
    return Math.pow(Math.pow(pressure - COCKPIT, EXPONENT) + PER_METRE * elevation, 1 / EXPONENT);
  }

  /** Of the standard atmosphere; at sea level if the elevation is unknown. */
  static double standardPressure(double elevation) {
    return Double.isNaN(elevation)
        ? STANDARD_PRESSURE
        : stationPressure(STANDARD_PRESSURE, elevation);
  }

  /** The ratio of sea-level to station pressure, for a column at the station's temperature. */
  static double reduction(double temperature, double elevation) {
    return Math.exp(elevation / (29.27 * (temperature + 273.15)));
  }
}
