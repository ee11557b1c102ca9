package org.mesohub.format.source.bufr;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.bufr.Elements.Meaning;
import org.mesohub.format.source.synop.Quantity;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;

/**
 * Interprets the fields of one subset. Elements of classes 4 to 8 (period, height, significance)
 * qualify those that follow, until they are redefined or missing.
 */
final class SurfaceReport {
  private static final int SENSORS_MAX = 4;
  private static final long PERIOD_SECONDS_MAX = 31 * 86_400;

  /** The averaging period of synoptic wind, which SYNOP and METAR imply. */
  private static final int WIND_SECONDS = 600;

  private static final int YEAR = 4_001;
  private static final int MINUTE = 4_005;
  private static final int TIME_SIGNIFICANCE = 8_021;
  private static final int TIME_AVERAGED = 2;
  private static final int LAST_KNOWN_POSITION = 26;

  private final BufrMessage message;
  private final Map<Integer, String> identifiers = new HashMap<>();
  private final Map<Integer, BigDecimal> qualifiers = new HashMap<>();
  private final Map<Integer, Integer> time = new HashMap<>();
  private final Map<Integer, Map<Column, Optional<BigDecimal>>> rows = new TreeMap<>();
  private final Set<String> omissions = new LinkedHashSet<>();

  /** Bounds of the period in force, in seconds before the report; 0 if not stated. */
  private int periodStart;

  private int periodEnd;
  private boolean hasSensorHeight;
  private boolean hasObservations;
  private boolean isOtherTime;

  SurfaceReport(BufrMessage message, List<BitField> fields, int subset) {
    this.message = message;
    int previous = 0;
    for (BitField field : fields) {
      int descriptor = field.descriptor();
      if (field.element().kind() == Tables.Kind.TEXT) {
        identify(descriptor, field.text(message, subset));
      } else {
        read(descriptor, previous, field.number(message, subset));
      }
      previous = descriptor;
    }
  }

  /**
   * The cells by the seconds that their period ends before {@link #micros}. A cell is empty if the
   * report has the element but no value.
   */
  Map<Integer, Map<Column, Optional<BigDecimal>>> rows() {
    return rows;
  }

  /** False for a NIL report, which has at most a position. */
  boolean hasObservations() {
    return hasObservations;
  }

  /** The kinds of values that were left out, and why. */
  Set<String> omissions() {
    return omissions;
  }

  /** The WMO index as in SYNOP, else the most specific other identifier. */
  String station() {
    if (has(1_001, 1_002) && !(id(1_001).equals("0") && id(1_002).equals("0"))) {
      return padded(id(1_001), 2) + padded(id(1_002), 3);
    }
    if (has(1_125, 1_126, 1_127, 1_128)) {
      String issuer = String.join("-", id(1_125), id(1_126), id(1_127));
      return issuer.equals("0-20000-0") ? id(1_128) : issuer + "-" + id(1_128);
    }
    if (id(1_011).equals("SHIP")) {
      // Ships that withhold their call sign would overwrite each other.
      return "SHIP_" + position(Quantity.LATITUDE) + "_" + position(Quantity.LONGITUDE);
    }
    if (has(1_003, 1_020, 1_005) && id(1_005).length() <= 3) {
      // A buoy's region, sub-area and serial number.
      return id(1_003) + id(1_020) + padded(id(1_005), 3);
    }
    if (has(1_101, 1_102)) {
      return id(1_101) + "-" + id(1_102);
    }
    // Call sign, platform and buoy number, ICAO code, local WIGOS identifier, names.
    return Stream.of(1_011, 1_087, 1_005, 1_063, 1_128, 1_018, 1_015, 1_019, 1_102)
        .filter(identifiers::containsKey)
        .map(this::id)
        .findFirst()
        .orElseThrow(() -> new UnreadableMessage("it identifies no station"));
  }

  long micros() {
    try {
      long seconds =
          LocalDateTime.of(part(0), part(1), part(2), part(3), time.getOrDefault(MINUTE, 0))
              .toEpochSecond(ZoneOffset.UTC);
      if (part(0) < 10_000
          && TimeRange.ALL.contains(seconds * 1_000_000)
          && TimeRange.ALL.contains((seconds - PERIOD_SECONDS_MAX) * 1_000_000)) {
        return seconds * 1_000_000;
      }
      throw new UnreadableMessage("its year " + part(0) + " is out of range");
    } catch (DateTimeException e) {
      throw new UnreadableMessage("its date or time is missing or does not exist");
    }
  }

  private int part(int index) {
    return time.getOrDefault(YEAR + index, -1);
  }

  private boolean has(Integer... descriptors) {
    return identifiers.keySet().containsAll(List.of(descriptors));
  }

  private String id(int descriptor) {
    return identifiers.getOrDefault(descriptor, "");
  }

  private static String padded(String number, int digits) {
    return "0".repeat(Math.max(0, digits - number.length())) + number;
  }

  private String position(Quantity coordinate) {
    return rows.getOrDefault(0, Map.of())
        .getOrDefault(coordinate.column(), Optional.empty())
        .map(SurfaceReport::plain)
        .orElse("");
  }

  private void identify(int descriptor, String value) {
    if (!value.isEmpty()) {
      identifiers.putIfAbsent(descriptor, value);
    }
  }

  private void read(int descriptor, int previous, @Nullable BigDecimal value) {
    Meaning meaning =
        descriptor == 10_009 ? Elements.geopotential(code(7_004)) : Elements.of(descriptor);
    if (meaning != null) {
      observe(meaning, value == null ? null : meaning.conversion().apply(value));
    } else if (descriptor / 1_000 == 1) {
      identify(descriptor, value == null ? "" : value.toPlainString());
    } else if (descriptor / 1_000 == 4) {
      readTime(descriptor, previous, value);
    } else if (descriptor / 1_000 == 7 || descriptor / 1_000 == 8) {
      qualifiers.compute(descriptor, (key, before) -> value);
    }
  }

  private void readTime(int descriptor, int previous, @Nullable BigDecimal value) {
    if (descriptor >= 4_021 && descriptor <= 4_026) {
      int unit =
          switch (descriptor) {
            case 4_023 -> 86_400;
            case 4_024 -> 3_600;
            case 4_025 -> 60;
            case 4_026 -> 1;
            default -> 0;
          };
      // Periods precede the report, but some centres omit the sign.
      double length = value == null ? 0 : Math.abs(value.doubleValue()) * unit;
      int seconds = length > PERIOD_SECONDS_MAX ? 0 : (int) length;
      // Two displacements in a row are the bounds of a period.
      boolean isSecond = descriptor == previous;
      periodEnd = isSecond ? Math.min(periodStart, seconds) : 0;
      periodStart = isSecond ? Math.max(periodStart, seconds) : seconds;
    } else if (value != null && code(TIME_SIGNIFICANCE) != LAST_KNOWN_POSITION) {
      if (descriptor <= MINUTE) {
        Integer first = time.putIfAbsent(descriptor, value.intValue());
        isOtherTime |= first != null && first != value.intValue();
      } else if (descriptor >= 4_011 && descriptor <= 4_016) {
        isOtherTime |= value.signum() != 0;
      }
    }
  }

  /** -1 if the qualifier is not in force. */
  private int code(int descriptor) {
    BigDecimal value = qualifiers.get(descriptor);
    return value == null ? -1 : value.intValue();
  }

  private void observe(Meaning meaning, @Nullable BigDecimal value) {
    Quantity quantity = meaning.quantity();
    int significance = code(TIME_SIGNIFICANCE);
    boolean isForecast = significance >= 4 && significance <= 16;
    int layer = quantity == Quantity.CLOUD_BASE ? layer() : 0;
    // 008023 declares a statistic, such as a standard deviation.
    if (isForecast || code(8_023) >= 0 || layer < 0) {
      return;
    }
    boolean usesPeriod =
        meaning.period() == Elements.AVERAGE ? significance == TIME_AVERAGED : meaning.period() < 0;
    int interval = usesPeriod ? periodStart - periodEnd : Math.max(0, meaning.period());
    String level = level(meaning, value != null);
    if (isOtherTime || (interval == 0 && meaning.period() == Elements.STATED)) {
      if (value != null) {
        omissions.add(
            quantity.column().variable()
                + (isOtherTime ? " at further times within a report" : " without a period"));
      }
      return;
    }
    if (interval == WIND_SECONDS
        && (quantity == Quantity.SPEED || quantity == Quantity.DIRECTION)) {
      interval = 0;
    }
    hasObservations |= value != null && !Quantity.POSITION.contains(quantity);
    Map<Column, Optional<BigDecimal>> cells =
        rows.computeIfAbsent(
            usesPeriod && interval > 0 ? periodEnd : 0, end -> new LinkedHashMap<>());
    // Further codes describe additional weather, and do not stand in for a missing first one.
    if (quantity == Quantity.WEATHER && cells.containsKey(quantity.column())) {
      return;
    }
    // A second value of a measurement is that of another sensor.
    int sensors = meaning.atSensorHeight() || quantity == Quantity.PRECIPITATION ? SENSORS_MAX : 1;
    for (int sensor = layer; sensor < layer + sensors; sensor++) {
      Column column = quantity.column(level, sensor, interval);
      Optional<BigDecimal> earlier = cells.getOrDefault(column, Optional.empty());
      if (earlier.isEmpty()) {
        cells.put(column, Optional.ofNullable(value));
        return;
      }
      if (value == null || earlier.get().compareTo(value) == 0) {
        return;
      }
    }
  }

  /** The cloud layer of table 0 08 002, by an observer or an instrument; -1 for other heights. */
  private int layer() {
    int significance = code(8_002);
    int layer = significance > 20 ? significance - 21 : significance - 1;
    return layer >= 0 && layer < Quantity.LAYERS_MAX ? layer : -1;
  }

  private String level(Meaning meaning, boolean hasValue) {
    if (meaning.quantity() == Quantity.SOIL_TEMPERATURE) {
      return depth(qualifiers.get(7_061));
    }
    if (meaning.quantity() == Quantity.WATER_TEMPERATURE) {
      return depth(qualifiers.get(7_062));
    }
    // At sea, 007032 counts from the deck.
    BigDecimal height = qualifiers.get(message.isMarine ? 7_033 : 7_032);
    if (!meaning.atSensorHeight() || height == null) {
      return "";
    }
    // Some centres write 0 for every unknown height; beside real heights it is the ground.
    if (height.signum() == 0) {
      return hasSensorHeight && meaning.quantity() == Quantity.MINIMUM ? "0" : "";
    }
    hasSensorHeight |= hasValue;
    double usual =
        Double.parseDouble(VariableDictionary.usualLevel(meaning.quantity().column().variable()));
    double metres = height.doubleValue();
    // WMO No. 8 allows screens from 1.25 to 2 m, and masts are rarely exactly 10 m.
    boolean isUsual = usual == 2 ? metres >= 1.2 && metres <= 2.5 : Math.abs(metres - usual) <= 2;
    return isUsual ? "" : plain(height);
  }

  private static String depth(@Nullable BigDecimal metres) {
    return metres == null || metres.signum() == 0 ? "" : plain(metres.negate());
  }

  private static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }
}
