package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import org.mesohub.weather.statistics.time.Micros;

/**
 * The Penman-Monteith equation for a reference crop, after FAO-56 (Allen et al. 1998) and ASCE-EWRI
 * (2005), with the simple clear-sky radiation of both. Units are °C, kPa, MJ/m², m/s at 2 m and mm.
 */
enum ReferenceEt {
  FAO(
      "FAO-56",
      4.903e-9,
      new Terms(900, 0.34, 0),
      new Terms(37, 0.34, 0.1),
      new Terms(37, 0.34, 0.5)),
  ASCE_GRASS(
      "ASCE_short",
      4.901e-9,
      new Terms(900, 0.34, 0),
      new Terms(37, 0.24, 0.1),
      new Terms(37, 0.96, 0.5)),
  ASCE_ALFALFA(
      "ASCE_tall",
      4.901e-9,
      new Terms(1600, 0.38, 0),
      new Terms(66, 0.25, 0.04),
      new Terms(66, 1.7, 0.2));

  /** The share of the clear-sky radiation where the sun gives none, as in FAO's example 19. */
  static final double CLEARNESS_UNKNOWN = 0.8;

  private static final double SOLAR_CONSTANT = 4.92;
  private static final double ALBEDO = 0.23;

  /**
   * @param soilShare the soil heat flux as a share of the net radiation
   */
  private record Terms(double numerator, double denominator, double soilShare) {}

  /**
   * The weather of a day or an hour. An hour has equal extremes.
   *
   * @param clearness the ratio of the solar radiation to that of a clear sky
   */
  record Weather(
      double low, double high, double vapour, double wind, double solar, double clearness) {}

  /**
   * The sun at a latitude on a date.
   *
   * @param sunset its hour angle
   * @param lead of solar time over mean time, in hours
   */
  record Sun(double sines, double cosines, double sunset, double nearness, double lead) {
    static Sun at(double latitude, LocalDate date) {
      double angle = 2 * Math.PI * date.getDayOfYear() / 365;
      double declination = 0.409 * Math.sin(angle - 1.39);
      double sines = Math.sin(Math.toRadians(latitude)) * Math.sin(declination);
      double cosines = Math.cos(Math.toRadians(latitude)) * Math.cos(declination);
      double b = 2 * Math.PI * (date.getDayOfYear() - 81) / 364;
      return new Sun(
          sines,
          cosines,
          Math.acos(Math.clamp(-sines / cosines, -1, 1)),
          1 + 0.033 * Math.cos(angle),
          0.1645 * Math.sin(2 * b) - 0.1255 * Math.cos(b) - 0.025 * Math.sin(b));
    }

    double daylightHours() {
      return 24 / Math.PI * sunset;
    }

    /** From -π to π, and 0 at solar noon. */
    double hourAngle(long micros, double longitude) {
      double hours = (double) Math.floorMod(micros, Micros.DAY) / Micros.HOUR;
      return Math.IEEEremainder(Math.PI / 12 * (hours + longitude / 15 + lead - 12), 2 * Math.PI);
    }

    double altitude(double hourAngle) {
      return Math.asin(sines + cosines * Math.cos(hourAngle));
    }

    /** The extraterrestrial radiation of the day. */
    double radiation() {
      return radiation(-sunset, sunset);
    }

    /** The extraterrestrial radiation of the hour around an hour angle. */
    double hourlyRadiation(double hourAngle) {
      double limit = sunset == Math.PI ? 2 * Math.PI : sunset;
      return radiation(
          Math.max(-limit, Math.min(limit, hourAngle - Math.PI / 24)),
          Math.max(-limit, Math.min(limit, hourAngle + Math.PI / 24)));
    }

    private double radiation(double from, double to) {
      double exposure = (to - from) * sines + cosines * (Math.sin(to) - Math.sin(from));
      return 12 / Math.PI * SOLAR_CONSTANT * nearness * exposure;
    }

    /** Angström's formula, with FAO's default coefficients. */
    double fromSunshine(double hours) {
      return sunset == 0 ? 0 * hours : (0.25 + 0.5 * hours / daylightHours()) * radiation();
    }
  }

  /** As the basis of a result names it. */
  final String label;

  private final double stefanBoltzmann;
  private final Terms day;
  private final Terms dayHour;
  private final Terms nightHour;

  ReferenceEt(String label, double stefanBoltzmann, Terms day, Terms dayHour, Terms nightHour) {
    this.label = label;
    this.stefanBoltzmann = stefanBoltzmann;
    this.day = day;
    this.dayHour = dayHour;
    this.nightHour = nightHour;
  }

  static double saturation(double temperature) {
    return 0.6108 * Math.exp(17.27 * temperature / (temperature + 237.3));
  }

  static double deficit(double low, double high, double vapour) {
    return Math.max(0, (saturation(low) + saturation(high)) / 2 - vapour);
  }

  /** By the logarithmic profile over grass. */
  static double windAt2m(double speed, double metres) {
    return speed * 4.87 / Math.log(67.8 * metres - 5.42);
  }

  static double clearness(double solar, double extraterrestrial, double elevation) {
    return extraterrestrial <= 0
        ? CLEARNESS_UNKNOWN
        : Math.clamp(solar / ((0.75 + 2e-5 * elevation) * extraterrestrial), 0.3, 1);
  }

  double daily(Weather weather, double elevation) {
    return evaporation(weather, elevation, netRadiation(weather, 1), day);
  }

  double hourly(Weather weather, double elevation) {
    double net = netRadiation(weather, 1.0 / 24);
    return evaporation(weather, elevation, net, net > 0 ? dayHour : nightHour);
  }

  private double netRadiation(Weather weather, double days) {
    double emitted = (Math.pow(weather.low + 273.16, 4) + Math.pow(weather.high + 273.16, 4)) / 2;
    double emissivity = 0.34 - 0.14 * Math.sqrt(weather.vapour);
    return (1 - ALBEDO) * weather.solar
        - days * stefanBoltzmann * emitted * emissivity * (1.35 * weather.clearness - 0.35);
  }

  private static double evaporation(Weather weather, double elevation, double net, Terms terms) {
    double mean = (weather.low + weather.high) / 2;
    double slope = 4098 * saturation(mean) / Math.pow(mean + 237.3, 2);
    double psychrometer = 0.000665 * 101.3 * Math.pow((293 - 0.0065 * elevation) / 293, 5.26);
    double drying =
        terms.numerator
            / (mean + 273)
            * weather.wind
            * deficit(weather.low, weather.high, weather.vapour);
    return (0.408 * slope * net * (1 - terms.soilShare) + psychrometer * drying)
        / (slope + psychrometer * (1 + terms.denominator * weather.wind));
  }
}
