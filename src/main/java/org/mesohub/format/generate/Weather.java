package org.mesohub.format.generate;

import static java.lang.StrictMath.atan2;
import static java.lang.StrictMath.cos;
import static java.lang.StrictMath.exp;
import static java.lang.StrictMath.sin;
import static java.lang.StrictMath.toDegrees;
import static java.lang.StrictMath.toRadians;

/**
 * The true weather at a station, as a function of time. The climate resembles that of Spain's
 * northern plateau: about 3 °C in January and 21 °C in July at 750 m, and 500 mm a year.
 *
 * <p>Pressure systems, fronts and cloud are one pattern that crosses the region from the
 * west-northwest. StrictMath makes the values equal on every machine.
 */
final class Weather {
  /**
   * @param celsius air temperature; the dew point is never higher
   * @param speed m/s, likewise the gust
   * @param direction degrees, from which the wind blows
   * @param pressure hPa at sea level
   * @param radiation global, in W/m2
   */
  record Reading(
      double celsius,
      double dewPoint,
      double humidity,
      double speed,
      double gust,
      double direction,
      double pressure,
      double radiation,
      double batteryVolts) {}

  /** The effects of nearby fronts, each about 1 at the height of an average one. */
  private record Fronts(double trough, double cloud, double rain, double veer, double cold) {}

  private static final double HOUR_MICROS = 3_600e6;
  private static final double YEAR_HOURS = 365.2425 * 24;
  private static final double TURN = 2 * Math.PI;
  private static final double TRAVEL_KM_PER_HOUR = 40;
  private static final double LAPSE_KELVIN_PER_METRE = .0065;
  private static final double REFERENCE_METRES = 750;

  /** Each such period has at most one front, whose effects end within a period of it. */
  private static final double FRONT_PERIOD_HOURS = 72;

  /** An anemometer stands still below this. */
  private static final double CALM_METRES_PER_SECOND = .5;

  private static final int RAIN_STEP_MINUTES = 10;

  // Channels of the noise.
  private static final int SYSTEMS = 10;
  private static final int SPELLS = 11;
  private static final int AIR_MASS = 12;
  private static final int MOISTURE = 13;
  private static final int CLOUD = 14;
  private static final int FRONT = 15;
  private static final int FRONT_TIME = 16;
  private static final int FRONT_STRENGTH = 17;
  private static final int BANDS = 18;
  private static final int INSTABILITY = 19;
  private static final int SHOWERS = 20;
  private static final int WEST_WIND = 21;
  private static final int SOUTH_WIND = 22;
  private static final int TEMPERATURE = 23;
  private static final int DEW_POINT = 24;
  private static final int SPEED = 25;
  private static final int GUST = 26;
  private static final int DIRECTION = 27;
  private static final int EXPOSURE = 28;
  private static final int ADVECTION = 29;

  private final Noise region;
  private final Noise local;
  private final MesonetStation station;
  private final double delayHours;
  private final double acrossKm;
  private final double sinLatitude;
  private final double cosLatitude;

  /** Above the basin's floor, in km. */
  private final double height;

  /** From -1 for a sheltered site with cold nights to 1 for a windy one. */
  private final double exposure;

  Weather(Noise region, MesonetStation station) {
    this.region = region;
    this.station = station;
    local = region.of(station.index());
    double east = station.kilometresEast();
    double north = station.kilometresNorth();
    delayHours = (.92 * east - .38 * north) / TRAVEL_KM_PER_HOUR;
    acrossKm = .38 * east + .92 * north;
    sinLatitude = sin(toRadians(station.latitude()));
    cosLatitude = cos(toRadians(station.latitude()));
    height = (station.elevation() - REFERENCE_METRES) / 1000;
    exposure = local.signed(EXPOSURE, 0);
  }

  Reading at(long micros) {
    double hours = micros / HOUR_MICROS;
    double pattern = hours - delayHours;
    double winter = winter(hours);
    Fronts fronts = fronts(pattern);
    double high = .6 * region.smooth(SYSTEMS, pattern / 55) + .7 * spell(pattern);
    double overcast = clamp(.36 + .14 * winter - .2 * high + .9 * fronts.cloud);
    double shower = shower(hours);
    double wet = clamp(fronts.rain * 2 + shower / 2);
    double patches = region.smooth(CLOUD, pattern / 2.5, acrossKm / 70);
    double cloud = clamp(overcast + (.08 + overcast * (1 - overcast)) * patches + wet);

    double hourAngle = TURN * (solarHours(hours) - 12) / 24;
    // Lowest near sunrise and highest at about 15:00.
    double daily = .95 * cos(hourAngle - .85) + .2 * cos(2 * hourAngle - .55);
    double mean =
        12.8
            - 9.2 * winter
            - LAPSE_KELVIN_PER_METRE * (station.elevation() - REFERENCE_METRES)
            + 2.1 * region.smooth(AIR_MASS, pattern / 95)
            + .7 * region.smooth(ADVECTION, pattern / 26)
            - 1.3 * winter * high
            + 1.5 * (winter - .4) * (overcast - .4)
            - (2.6 - .8 * winter) * fronts.veer
            - 1.5 * fronts.cold;
    double amplitude = (8.1 - 1.5 * winter - .5 * exposure - height) * (1 - .75 * overcast);
    double celsius =
        mean
            + amplitude * daily
            - 1.2 * wet
            + .3 * exposure
            + .22 * local.smooth(TEMPERATURE, hours / 1.3);

    double dryness = (9.6 - 5.2 * winter) * (1 - .7 * overcast);
    double vapour =
        mean
            - dryness * (1 + .16 * region.smooth(MOISTURE, pattern / 30))
            + (.5 + .5 * winter) * daily
            + wet
            + .25 * local.smooth(DEW_POINT, hours / 1.7);
    // Dew forms as the air nears saturation, so the spread only approaches zero.
    double excess = celsius - vapour;
    double spread =
        (excess + Math.sqrt(excess * excess + 1.5)) / 2 * (1 - .3 * clamp(fronts.cloud));
    double dewPoint = celsius - spread;

    double west = .7 + 1.7 * region.smooth(WEST_WIND, pattern / 41) - high + 5 * fronts.trough;
    double south = 1.5 * region.smooth(SOUTH_WIND, pattern / 33) - 4.5 * fronts.veer;
    double mixing = 1 + daily * (.45 - .3 * overcast);
    double wind =
        (.15 + .92 * Math.sqrt(west * west + south * south) + wet)
            * mixing
            * (1 + .18 * exposure + .6 * height)
            * (1 + .14 * local.smooth(SPEED, hours * 1.9));
    double speed = wind < CALM_METRES_PER_SECOND ? 0 : wind;
    double gust = .4 + wind * (1.4 + .3 * local.uniform(GUST, micros) + .3 * clamp(shower));
    double direction =
        toDegrees(atan2(-west, -south))
            + 10 * exposure
            + (4 + 22 / (1 + speed)) * local.smooth(DIRECTION, hours * 1.3);

    double pressure =
        1018.5
            + 3 * winter
            + (5.5 + 2.5 * winter) * high
            - (9 + 3 * winter) * fronts.trough
            + .55 * cos(2 * hourAngle + 1.05);
    // Kasten and Czeplak (1980) give the loss by cloud.
    double radiation = clearSky(hours, hourAngle) * (1 - .78 * cloud * cloud * cloud);
    double volts = 12.7 + .12 * daily - .15 * overcast + 1.1 * clamp(radiation / 350);
    return new Reading(
        celsius,
        dewPoint,
        100 * exp(GeneratedStation.magnus(dewPoint) - GeneratedStation.magnus(celsius)),
        speed,
        gust,
        (direction + 720) % 360,
        pressure,
        radiation,
        volts);
  }

  /** The millimetres that fell in the minutes before a time. */
  double precipitation(long micros, int minutes) {
    int steps = (minutes + RAIN_STEP_MINUTES - 1) / RAIN_STEP_MINUTES;
    double stepHours = minutes / 60.0 / steps;
    double sum = 0;
    for (int i = 0; i < steps; i++) {
      double hours = micros / HOUR_MICROS - (i + .5) * stepHours;
      double pattern = hours - delayHours;
      double wide = fronts(pattern).rain;
      if (wide > 0) {
        sum += .8 * wide * Math.max(0, 1 + .7 * region.smooth(BANDS, pattern, acrossKm / 45));
      }
      sum += shower(hours);
    }
    return sum * stepHours * (1 + .7 * height);
  }

  /** The rate in mm/h, from cells about 20 km wide on unstable afternoons of the warm season. */
  private double shower(double hours) {
    double afternoon = bell((solarHours(hours) - 17) / 5);
    double unstable = afternoon == 0 ? 0 : region.smooth(INSTABILITY, hours / 40) - .95;
    if (unstable <= 0) {
      return 0;
    }
    double cell = region.smooth(SHOWERS, (hours - delayHours) / .7, acrossKm / 22) - .35;
    return 9 * afternoon * unstable * Math.max(0, cell) * clamp(.6 - winter(hours + 700));
  }

  private Fronts fronts(double pattern) {
    double trough = 0;
    double cloud = 0;
    double rain = 0;
    double veer = 0;
    double cold = 0;
    long current = (long) Math.floor(pattern / FRONT_PERIOD_HOURS);
    for (long period = current - 1; period <= current + 1; period++) {
      double passage = (period + region.uniform(FRONT_TIME, period)) * FRONT_PERIOD_HOURS;
      double since = pattern - passage;
      if (Math.abs(since) > 60) {
        continue;
      }
      double summer = bell((passage % YEAR_HOURS / 24 - 208) / 75);
      if (region.uniform(FRONT, period) > .55 - .45 * summer - .2 * spell(passage)) {
        continue;
      }
      double size = region.uniform(FRONT_STRENGTH, period);
      double strength = (.5 + size * size) * (1 - .3 * summer);
      double side = since / Math.sqrt(since * since + 4);
      trough += strength * bell(since / 40) * (1 - .25 * side * side);
      cloud += bell((since + 3) / 26);
      rain += strength * (bell((since + 3) / (4 + 8 * size)) + bell(since / 1.2));
      veer += strength * side * bell(since / 36);
      cold += strength * bell((since - 28) / 30);
    }
    return new Fronts(trough, cloud, rain, veer, cold);
  }

  /** Positive in a settled spell of a week or two. */
  private double spell(double pattern) {
    return region.smooth(SPELLS, pattern / 210);
  }

  /** Global radiation without cloud, in W/m2 (Haurwitz 1945). */
  private double clearSky(double hours, double hourAngle) {
    double declination = toRadians(-23.44) * cos(TURN * (hours + 10 * 24) / YEAR_HOURS);
    double sun = sinLatitude * sin(declination) + cosLatitude * cos(declination) * cos(hourAngle);
    return sun <= 0 ? 0 : 1098 * sun * exp(-.057 / sun);
  }

  /** Mean solar time, from 0 to 24. */
  private double solarHours(double hours) {
    double solar = hours + station.longitude() / 15;
    return solar - 24 * Math.floor(solar / 24);
  }

  /** 1 in mid-January and -1 in mid-July. */
  private static double winter(double hours) {
    return cos(TURN * (hours - 17 * 24) / YEAR_HOURS);
  }

  /** 1 at 0, falling smoothly to 0 at -1 and 1. */
  private static double bell(double x) {
    double rest = Math.max(0, 1 - x * x);
    return rest * rest;
  }

  private static double clamp(double share) {
    return Math.clamp(share, 0, 1);
  }
}
