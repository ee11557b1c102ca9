package org.mesohub.format.source.bufr;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.synop.Quantity;
import org.mesohub.observation.Trace;

/** The elements of table B that are stored, and their conversion to the units of SYNOP. */
final class Elements {
  /** A period: the one that precedes the element, which means nothing without it. */
  static final int STATED = -1;

  /** A period: the one that precedes the element, if any. */
  static final int OPTIONAL = -2;

  /** A period: the one that precedes the element if values are declared to be time averages. */
  static final int AVERAGE = -3;

  private static final int HOUR = 3_600;
  private static final BigDecimal FREEZING = new BigDecimal("273.15");
  private static final BigDecimal TRACE = new BigDecimal(Trace.CODE.toString());
  private static final BigDecimal SNOW_TRACE = new BigDecimal("-0.01");
  private static final Map<Integer, Meaning> MEANINGS = new HashMap<>();

  /** Gives null for a code that stands for no value. */
  interface Conversion {
    @Nullable BigDecimal apply(BigDecimal value);
  }

  /**
   * @param period in seconds, or one of the constants above
   * @param atSensorHeight false if the element's name fixes its height, or it has none
   */
  record Meaning(Quantity quantity, int period, boolean atSensorHeight, Conversion conversion) {}

  static {
    Conversion same = value -> value;
    Conversion kelvin = value -> value.subtract(FREEZING);
    Conversion pascal = value -> value.movePointLeft(2);
    Conversion rain = value -> value.signum() < 0 ? TRACE : value;
    fixed(Quantity.LATITUDE, 0, same, 5_001, 5_002);
    fixed(Quantity.LONGITUDE, 0, same, 6_001, 6_002);
    fixed(Quantity.ELEVATION, 0, same, 7_001, 7_030);
    fixed(Quantity.PRESSURE, 0, pascal, 10_004);
    fixed(Quantity.SEA_LEVEL_PRESSURE, 0, pascal, 10_051);
    fixed(Quantity.ALTIMETER, 0, pascal, 10_052);
    fixed(Quantity.PRESSURE_CHANGE, 3 * HOUR, pascal, 10_061);
    fixed(Quantity.PRESSURE_CHANGE, 24 * HOUR, pascal, 10_062);
    fixed(Quantity.PRESSURE_CHARACTER, 3 * HOUR, same, 10_063);
    atHeight(Quantity.DIRECTION, AVERAGE, same, 11_001);
    atHeight(Quantity.SPEED, AVERAGE, same, 11_002);
    fixed(Quantity.DIRECTION, 0, same, 11_011);
    fixed(Quantity.SPEED, 0, same, 11_012);
    atHeight(Quantity.GUST, OPTIONAL, same, 11_041);
    atHeight(Quantity.GUST_DIRECTION, OPTIONAL, same, 11_043);
    atHeight(Quantity.TEMPERATURE, AVERAGE, kelvin, 12_001, 12_101);
    atHeight(Quantity.WET_BULB, AVERAGE, kelvin, 12_002, 12_102);
    atHeight(Quantity.DEW_POINT, AVERAGE, kelvin, 12_003, 12_103);
    atHeight(Quantity.TEMPERATURE, AVERAGE, same, 12_023);
    atHeight(Quantity.DEW_POINT, AVERAGE, same, 12_024);
    fixed(Quantity.TEMPERATURE, 0, kelvin, 12_004, 12_104);
    fixed(Quantity.WET_BULB, 0, kelvin, 12_005, 12_105);
    fixed(Quantity.DEW_POINT, 0, kelvin, 12_006, 12_106);
    atHeight(Quantity.MAXIMUM, STATED, kelvin, 12_011, 12_111);
    atHeight(Quantity.MINIMUM, STATED, kelvin, 12_012, 12_112);
    fixed(Quantity.MAXIMUM, 12 * HOUR, kelvin, 12_014, 12_114);
    fixed(Quantity.MINIMUM, 12 * HOUR, kelvin, 12_015, 12_115);
    fixed(Quantity.MAXIMUM, 24 * HOUR, kelvin, 12_016, 12_116);
    fixed(Quantity.MINIMUM, 24 * HOUR, kelvin, 12_017, 12_117);
    fixed(Quantity.SOIL_TEMPERATURE, 0, kelvin, 12_030, 12_130);
    atHeight(Quantity.HUMIDITY, AVERAGE, same, 13_003, 13_009);
    fixed(Quantity.PRECIPITATION, STATED, rain, 13_011);
    fixed(Quantity.PRECIPITATION, HOUR, rain, 13_019);
    fixed(Quantity.PRECIPITATION, 3 * HOUR, rain, 13_020);
    fixed(Quantity.PRECIPITATION, 6 * HOUR, rain, 13_021);
    fixed(Quantity.PRECIPITATION, 12 * HOUR, rain, 13_022);
    fixed(Quantity.PRECIPITATION, 24 * HOUR, rain, 13_023);
    fixed(Quantity.SNOW_DEPTH, 0, Elements::snow, 13_013);
    fixed(Quantity.GLOBAL_RADIATION, STATED, same, 14_021, 14_028);
    fixed(Quantity.DIFFUSE_RADIATION, STATED, same, 14_023, 14_029);
    fixed(Quantity.SUNSHINE, STATED, value -> value.multiply(BigDecimal.valueOf(60)), 14_031);
    fixed(Quantity.VISIBILITY, 0, same, 20_001);
    // From 500 on, the codes say why there is none.
    fixed(Quantity.WEATHER, 0, value -> value.intValue() < 500 ? value : null, 20_003);
    // 113 is the code for an obscured sky.
    fixed(Quantity.CLOUD_COVER, 0, value -> value.intValue() == 113 ? null : value, 20_010);
    fixed(Quantity.CLOUD_BASE, 0, same, 20_013);
    fixed(Quantity.WAVE_PERIOD, 0, same, 22_011, 22_074);
    fixed(Quantity.WAVE_HEIGHT, 0, same, 22_021, 22_070);
    fixed(Quantity.WATER_TEMPERATURE, 0, kelvin, 22_042, 22_043, 22_045, 22_049);
  }

  private Elements() {}

  /** Null for an element that is not stored. */
  static @Nullable Meaning of(int descriptor) {
    return MEANINGS.get(descriptor);
  }

  /** The meaning of a geopotential height; null unless the pressure is a standard level. */
  static @Nullable Meaning geopotential(int pascals) {
    Quantity level =
        switch (pascals) {
          case 100_000 -> Quantity.HEIGHT_1000;
          case 92_500 -> Quantity.HEIGHT_925;
          case 85_000 -> Quantity.HEIGHT_850;
          case 70_000 -> Quantity.HEIGHT_700;
          case 50_000 -> Quantity.HEIGHT_500;
          default -> null;
        };
    return level == null ? null : new Meaning(level, 0, false, value -> value);
  }

  /** -0.01 m is less than 0.5 cm, and -0.02 m a broken cover. */
  private static @Nullable BigDecimal snow(BigDecimal metres) {
    return metres.signum() >= 0 ? metres : metres.compareTo(SNOW_TRACE) == 0 ? TRACE : null;
  }

  private static void fixed(Quantity quantity, int period, Conversion to, int... descriptors) {
    add(new Meaning(quantity, period, false, to), descriptors);
  }

  private static void atHeight(Quantity quantity, int period, Conversion to, int... descriptors) {
    add(new Meaning(quantity, period, true, to), descriptors);
  }

  private static void add(Meaning meaning, int... descriptors) {
    for (int descriptor : descriptors) {
      MEANINGS.put(descriptor, meaning);
    }
  }
}
