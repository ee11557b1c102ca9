package org.mesohub.format.binary.cf;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Variable;

/** Reads the units of a dictionary variable as UDUNITS writes them. */
final class Udunits {
  private static final int CHARS_MAX = 64;
  private static final Pattern FACTOR =
      Pattern.compile("\\G[ .*]*(/|per )? *([a-z_]+)(?:\\^|\\*\\*)?(-?[0-9])?");

  private static final Pattern DENOMINATOR = Pattern.compile("/\\(([a-z0-9^ ]+)\\)");

  private static final Map<String, String> SYMBOLS =
      Map.ofEntries(
          Map.entry("meter", "m"),
          Map.entry("metre", "m"),
          Map.entry("millimeter", "mm"),
          Map.entry("kilometer", "km"),
          Map.entry("kilogram", "kg"),
          Map.entry("watt", "w"),
          Map.entry("joule", "j"),
          Map.entry("sec", "s"),
          Map.entry("second", "s"),
          Map.entry("minute", "min"),
          Map.entry("hr", "h"),
          Map.entry("hour", "h"),
          Map.entry("day", "d"),
          Map.entry("okta", "octa"),
          Map.entry("us_statute_mile", "mi"));

  /** A stored unit, and the fraction by which values are multiplied to have it. */
  record Scaled(String code, int numerator, int denominator) {
    boolean isIdentity() {
      return numerator == denominator;
    }

    BigDecimal apply(BigDecimal value) {
      return value
          .multiply(BigDecimal.valueOf(numerator))
          .divide(BigDecimal.valueOf(denominator), MathContext.DECIMAL64)
          .stripTrailingZeros();
    }
  }

  /** By the dictionary's unit and the factors in alphabetical order. */
  private static final Map<String, Scaled> PRODUCTS =
      Map.ofEntries(
          Map.entry("mm: kg1 m-2", new Scaled("mm", 1, 1)),
          Map.entry("mm/h: kg1 m-2 s-1", new Scaled("mm/h", 3_600, 1)),
          Map.entry("mm/h: h-1 kg1 m-2", new Scaled("mm/h", 1, 1)),
          Map.entry("mm/h: d-1 kg1 m-2", new Scaled("mm/h", 1, 24)),
          Map.entry("mm/h: mm1 s-1", new Scaled("mm/h", 3_600, 1)),
          Map.entry("mm/h: min-1 mm1", new Scaled("mm/h", 60, 1)),
          Map.entry("mm/h: h-1 mm1", new Scaled("mm/h", 1, 1)),
          Map.entry("mm/h: d-1 mm1", new Scaled("mm/h", 1, 24)),
          Map.entry("m/s: m1 s-1", new Scaled("m/s", 1, 1)),
          Map.entry("m/s: cm1 s-1", new Scaled("m/s", 1, 100)),
          Map.entry("m/s: h-1 km1", new Scaled("km/h", 1, 1)),
          Map.entry("m: mi1", new Scaled("[mi_i]", 1, 1)),
          Map.entry("Pa: bar1", new Scaled("mbar", 1_000, 1)),
          Map.entry("W/m2: m-2 w1", new Scaled("W/m2", 1, 1)),
          Map.entry("J/m2: j1 m-2", new Scaled("J/m2", 1, 1)),
          Map.entry("J/m2: m-2 s1 w1", new Scaled("J/m2", 1, 1)),
          Map.entry("%: ", new Scaled("1", 1, 1)),
          Map.entry("%: octa1", new Scaled("%", 100, 8)),
          Map.entry("s: s1", new Scaled("s", 1, 1)),
          Map.entry("s: min1", new Scaled("s", 60, 1)),
          Map.entry("s: h1", new Scaled("s", 3_600, 1)));

  /** Thicknesses that are not of liquid water, so that a mass does not give them. */
  private static final Set<String> SOLID =
      Set.of("thickness_of_snowfall_amount", "thickness_of_ice_accretion");

  private static final Pattern POSITION = Pattern.compile("degrees?_?[NE]");

  private Udunits() {}

  /** Empty for units that the variable cannot have. Durations are stored in seconds. */
  static Optional<Scaled> of(String units, Variable variable) {
    if (units.isEmpty() || units.length() > CHARS_MAX) {
      return Optional.empty();
    }
    return UnitNames.code(POSITION.matcher(units).matches() ? "deg" : units, variable.unit())
        .map(code -> PRODUCTS.getOrDefault("s: " + code + "1", new Scaled(code, 1, 1)))
        .or(() ->
            factors(units)
                .filter(factors -> !SOLID.contains(variable.id()))
                .map(factors -> PRODUCTS.get(variable.unit() + ": " + factors)));
  }

  /** {@code kg1 m-2 s-1} for {@code kg/m^2/s}; empty if the text is no such product. */
  private static Optional<String> factors(String units) {
    Map<String, Integer> powers = new TreeMap<>();
    String text =
        DENOMINATOR
            .matcher(units.toLowerCase(Locale.ROOT))
            .replaceAll(group -> "/" + group.group(1).replace(' ', '/'));
    Matcher factor = FACTOR.matcher(text);
    int end = 0;
    while (factor.find()) {
      String word = factor.group(2);
      String singular = word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
      int power = factor.group(3) == null ? 1 : Integer.parseInt(factor.group(3));
      powers.merge(
          SYMBOLS.getOrDefault(singular, word),
          factor.group(1) == null ? power : -power,
          Integer::sum);
      end = factor.end();
    }
    powers.values().removeIf(power -> power == 0);
    return end < text.length()
        ? Optional.empty()
        : Optional.of(
            powers.entrySet().stream()
                .map(entry -> entry.getKey() + entry.getValue())
                .collect(Collectors.joining(" ")));
  }
}
