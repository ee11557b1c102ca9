package org.mesohub.weather.statistics;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * A temperature for degree days.
 *
 * @param unit UCUM code; empty for the unit of the result
 */
public record Threshold(double value, String unit) {
  private static final double BARE_MAX = 40;
  private static final Pattern FORM = Pattern.compile("(-?[0-9]{1,3}(?:\\.[0-9]+)?) *(.*)");

  /** Throws {@link InvalidQueryException}. */
  @Internal
  public static Threshold of(String text) {
    return Objects.requireNonNull(parse("index", text));
  }

  /** Null for an empty text. Throws {@link InvalidQueryException}. */
  static @Nullable Threshold parse(String name, String text) {
    if (text.isEmpty()) {
      return null;
    }
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || !(parts.group(2).isEmpty() || Units.convertible(parts.group(2), "K"))) {
      throw new InvalidQueryException(
          "%s: '%s' is not a temperature such as 65F or 18C".formatted(name, text));
    }
    return new Threshold(Double.parseDouble(parts.group(1)), Units.code(parts.group(2)).orElse(""));
  }

  /**
   * NaN if the other unit is not one of temperature. Throws if a bare number makes no sense in it.
   */
  public double in(String other) {
    return in(other, BARE_MAX);
  }

  /** As {@link #in(String)}, with the highest plausible bare number in degrees Celsius. */
  @Internal
  public double in(String other, double celsiusMax) {
    if (!Units.convertible(other, "Cel")) {
      return Double.NaN;
    }
    if (!unit.isEmpty()) {
      return Units.convert(value, unit, other);
    }
    double celsius = Units.convert(value, other, "Cel");
    if (celsius < -5 || celsius > celsiusMax) {
      throw new InvalidQueryException(
          "base, cap: %s is implausible for a result in %s; add its unit, as in 65F or 18C"
              .formatted(value, other));
    }
    return value;
  }
}
