package org.mesohub.cli.station;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Description.Field;
import picocli.CommandLine.Option;

/** The fields that depend on a station's site. */
final class PositionOptions {
  private static final String NUMBER = "([-+]?(?:[0-9]{1,6}(?:\\.[0-9]{0,18})?|\\.[0-9]{1,18}))";
  private static final Pattern DEGREES = Pattern.compile(NUMBER + " ?°? ?([NSEW]?)");
  private static final Pattern LENGTH = Pattern.compile(NUMBER + " ?(\\p{L}*)");
  private static final int CONVERTED_SCALE_MAX = 6;

  @Option(
      names = {"--latitude", "--lat"},
      paramLabel = "DEGREES",
      description = "Degrees north.")
  @Nullable String latitude;

  @Option(
      names = {"--longitude", "--lon"},
      paramLabel = "DEGREES",
      description = "Degrees east; negative for west.")
  @Nullable String longitude;

  @Option(
      names = "--elevation",
      paramLabel = "METRES",
      description = "Above sea level: 1400, or with a unit as '4600 ft'.")
  @Nullable String elevation;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description = "The station's local time zone, such as America/Denver.")
  @Nullable String timeZone;

  /** The fields that were given. */
  Map<Field, String> fields() {
    var fields = new EnumMap<Field, String>(Field.class);
    if (latitude != null) {
      fields.put(Field.LATITUDE, degrees("--latitude", latitude, "N", "S"));
    }
    if (longitude != null) {
      fields.put(Field.LONGITUDE, degrees("--longitude", longitude, "E", "W"));
    }
    if (elevation != null) {
      fields.put(Field.ELEVATION, metres("--elevation", elevation));
    }
    if (timeZone != null) {
      fields.put(Field.TIME_ZONE, timeZone.strip());
    }
    return fields;
  }

  private static String degrees(String option, String text, String plus, String minus) {
    Matcher parts = DEGREES.matcher(text.strip());
    if (parts.matches()) {
      var value = new BigDecimal(parts.group(1));
      String side = parts.group(2);
      if (side.isEmpty() || (value.signum() >= 0 && (side.equals(plus) || side.equals(minus)))) {
        return (side.equals(minus) ? value.negate() : value).toPlainString();
      }
    }
    throw CliException.usage(
        "%s '%s': expected decimal degrees, such as -40.75 or 40.75%s"
            .formatted(option, text, minus));
  }

  /** A length as decimal text in metres, which it is in unless it has a unit. */
  static String metres(String option, String text) {
    Matcher parts = LENGTH.matcher(text.strip());
    String unit =
        parts.matches()
            ? Units.code(parts.group(2).isEmpty() ? "m" : parts.group(2)).orElse("")
            : "";
    if (!Units.convertible(unit, "m")) {
      throw CliException.usage(
          "%s '%s': expected metres, such as 2.5, or a length such as '8 ft'"
              .formatted(option, text));
    }
    var value = new BigDecimal(parts.group(1));
    if (unit.equals("m")) {
      return value.toPlainString();
    }
    return BigDecimal.valueOf(Units.convert(value.doubleValue(), unit, "m"))
        .setScale(CONVERTED_SCALE_MAX, RoundingMode.HALF_EVEN)
        .stripTrailingZeros()
        .toPlainString();
  }
}
