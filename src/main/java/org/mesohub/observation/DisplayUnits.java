package org.mesohub.observation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A unit system with a choice of the units of wind speeds and pressures.
 *
 * @param speedUnit a UCUM code
 * @param hasInchesOfMercury whether all pressures are in inHg, and not only the altimeter setting
 */
public record DisplayUnits(UnitSystem system, String speedUnit, boolean hasInchesOfMercury) {
  /** The choices that pages and reports offer; the first is the default. */
  public static final List<String> NAMES =
      List.of("metric", "metric-kmh", "english-mph", "english", "us");

  private static final Pattern DIFFERENCE =
      Pattern.compile("(?i)std|sigma|dev|delta|diff|spread|depress|(?<![a-z])(sd|dt)(?![a-z])");

  public static DisplayUnits of(UnitSystem system) {
    return new DisplayUnits(system, system == UnitSystem.ENGLISH ? "[kn_i]" : "m/s", false);
  }

  /** Parses one of {@link #NAMES}, in any case. */
  public static Optional<DisplayUnits> parse(String name) {
    return switch (name.strip().toLowerCase(Locale.ROOT)) {
      case "metric" -> Optional.of(of(UnitSystem.METRIC));
      case "metric-kmh" -> Optional.of(new DisplayUnits(UnitSystem.METRIC, "km/h", false));
      case "english-mph" -> Optional.of(new DisplayUnits(UnitSystem.ENGLISH, "[mi_i]/h", false));
      case "us" -> Optional.of(new DisplayUnits(UnitSystem.ENGLISH, "[mi_i]/h", true));
      case "english" -> Optional.of(of(UnitSystem.ENGLISH));
      default -> Optional.empty();
    };
  }

  public boolean isEnglish() {
    return system == UnitSystem.ENGLISH;
  }

  /**
   * The unit for a column outside the dictionary: its own, unless another choice would show that.
   */
  public String unit(Column own) {
    // The name of a spread or a difference is all that keeps it from being shifted like a reading.
    if (DIFFERENCE.matcher(own.variable()).find() && Units.convertible(own.unit(), "K")) {
      return own.unit();
    }
    return Stream.of(
            "air_temperature",
            "wind_speed",
            PlainNames.PRECIPITATION,
            "lwe_precipitation_rate",
            "surface_air_pressure")
        .flatMap(id -> VariableDictionary.variable(id).stream())
        .filter(like ->
            NAMES.stream()
                .flatMap(name -> parse(name).stream())
                .anyMatch(choice -> choice.unit(like).equals(own.unit())))
        .map(this::unit)
        .findFirst()
        .orElse(own.unit());
  }

  public String unit(Variable variable) {
    if (hasInchesOfMercury && variable.unit().equals("Pa")) {
      return "[in_i'Hg]";
    }
    return variable.unit().equals("m/s") ? speedUnit : VariableDictionary.unit(variable, system);
  }
}
