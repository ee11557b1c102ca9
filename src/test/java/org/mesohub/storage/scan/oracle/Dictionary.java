package org.mesohub.storage.scan.oracle;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The names, units and ranges of the variables that the random catalogues and queries use. */
public final class Dictionary {
  static final Channel LATITUDE = Channel.decimal("latitude", "deg");
  static final Channel LONGITUDE = Channel.decimal("longitude", "deg");
  static final Channel FAILED_CHECKS = Channel.text("failed_checks");
  static final Channel ADJUSTED = Channel.text("adjusted");

  private static final String TEMPERATURE = "air_temperature";
  private static final String PRECIPITATION = "lwe_thickness_of_precipitation_amount";

  /** In the order of results. */
  private static final List<String> MESOWEST =
      List.of("SLAT", "SLON", "TMPF", "SKNT", "DRCT", "RELH", "WTHR", "P24I");

  private static final Map<String, Channel> NAMES =
      Map.ofEntries(
          Map.entry("SLAT", LATITUDE),
          Map.entry("SLON", LONGITUDE),
          Map.entry("TMPF", Channel.decimal(TEMPERATURE, "[degF]")),
          Map.entry("SKNT", Channel.decimal("wind_speed", "[kn_i]")),
          Map.entry("DRCT", Channel.decimal("wind_from_direction", "deg")),
          Map.entry("RELH", Channel.decimal("relative_humidity", "%")),
          Map.entry("WTHR", Channel.decimal("present_weather", "")),
          Map.entry(
              "P24I", new Channel(PRECIPITATION, "", 0, 86_400, "[in_i]", Channel.Kind.DECIMAL)),
          Map.entry("latitude", LATITUDE),
          Map.entry(TEMPERATURE, Channel.decimal(TEMPERATURE, "Cel")),
          Map.entry("air_temp", Channel.decimal(TEMPERATURE, "Cel")),
          Map.entry("temperature", Channel.decimal(TEMPERATURE, "K")),
          Map.entry("air_temperature_qc", Channel.text("air_temperature_qc")),
          Map.entry("wxcodes", Channel.text("present_weather_text")));

  /** The least and the greatest possible value, by variable and unit. Precipitation is a day's. */
  private static final Map<String, List<Double>> RANGES =
      Map.of(
          "latitude deg", List.of(-90.0, 90.0),
          "longitude deg", List.of(-180.0, 180.0),
          "air_temperature Cel", List.of(-95.0, 60.0),
          "air_temperature K", List.of(178.15, 333.15),
          "air_temperature [degF]", List.of(-139.0, 140.0),
          "wind_from_direction deg", List.of(0.0, 360.0),
          "relative_humidity %", List.of(0.0, 110.0),
          "lwe_thickness_of_precipitation_amount [in_i]", List.of(0.0, 2_000 / 25.4));

  /** The conversion {@code (x + before) * times / over + after}. */
  private record Line(String before, int times, int over, String after) {
    BigDecimal apply(BigDecimal x, int scale) {
      BigDecimal divisor = BigDecimal.valueOf(over);
      return x.add(new BigDecimal(before))
          .multiply(BigDecimal.valueOf(times))
          .add(new BigDecimal(after).multiply(divisor))
          .divide(divisor, scale, RoundingMode.HALF_EVEN);
    }
  }

  private static final Map<String, Line> CONVERSIONS =
      Map.of(
          "K Cel", new Line("0", 1, 1, "-273.15"),
          "K [degF]", new Line("0", 9, 5, "-459.67"),
          "Cel K", new Line("0", 1, 1, "273.15"),
          "Cel [degF]", new Line("0", 9, 5, "32"),
          "[degF] K", new Line("459.67", 5, 9, "0"),
          "[degF] Cel", new Line("-32", 5, 9, "0"),
          "[in_i] mm", new Line("0", 127, 5, "0"));

  private Dictionary() {}

  static Channel named(String name) {
    return Objects.requireNonNull(NAMES.get(name), name);
  }

  static String unitCode(String name) {
    return name.equals("F") ? "[degF]" : name;
  }

  /** MesoWest's columns first, in their order. */
  public static List<Channel> inResultOrder(Collection<Channel> columns) {
    List<Channel> first = MESOWEST.stream().map(NAMES::get).toList();
    return columns.stream()
        .sorted(
            Comparator.<Channel>comparingInt(
                    c -> first.contains(c) ? first.indexOf(c) : first.size())
                .thenComparing(Channel.ORDER))
        .toList();
  }

  static String label(Channel column) {
    for (String name : MESOWEST) {
      if (named(name).equals(column)) {
        return name;
      }
    }
    String kind = column.kind().name().toLowerCase(Locale.ROOT);
    return column.variable()
        + ("[" + column.unit() + "]")
        + (column.level().isEmpty() ? "" : "@" + column.level())
        + (column.sensor() == 0 ? "" : "#" + column.sensor())
        + (column.seconds() == 0 ? "" : "/" + column.seconds() + "s")
        + (column.kind() == Channel.Kind.DECIMAL ? "" : "!" + kind);
  }

  /** The column in which a system of units shows the values of a stored one. */
  static Channel shown(Channel stored, String system) {
    if (system.equals("source")) {
      return stored;
    }
    boolean isEnglish = system.equals("english");
    return switch (stored.variable()) {
      case TEMPERATURE -> stored.in(isEnglish ? "[degF]" : "Cel");
      case PRECIPITATION -> stored.in(isEnglish ? "[in_i]" : "mm");
      default -> stored;
    };
  }

  /** A bound may be exceeded by a millionth of itself. */
  static boolean isPossible(Channel column, double value) {
    List<Double> range = RANGES.get(column.variable() + " " + column.unit());
    return range == null
        || (value >= range.get(0) - 1e-6 * Math.abs(range.get(0))
            && value <= range.get(1) + 1e-6 * Math.abs(range.get(1)));
  }

  /** A converted decimal has two more digits. */
  static Object convert(Object cell, String from, String to) {
    if (from.equals(to) || cell instanceof String) {
      return cell;
    }
    if (cell instanceof Digits digits) {
      return new Digits(line(from, to).apply(digits.value(), digits.value().scale() + 2));
    }
    return (float) convertFloat((Float) cell, from, to);
  }

  static double convertFloat(double value, String from, String to) {
    Line line = line(from, to);
    return value * line.times / line.over + line.apply(BigDecimal.ZERO, 30).doubleValue();
  }

  private static Line line(String from, String to) {
    String pair = from + " " + to;
    return Objects.requireNonNull(CONVERSIONS.get(pair), pair);
  }
}
