package org.mesohub.observation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The variables that the names of a logger's columns stand for. Names are in lower case. */
public final class LoggerNames {
  private record Usual(Pattern name, String variable) {
    static Usual of(String name, String variable) {
      return new Usual(Pattern.compile(name), variable);
    }
  }

  /** The names of Campbell's program generator, in lower case. */
  private static final List<Usual> USUAL =
      List.of(
          Usual.of("(airt[cf]?|air_?temp.*|temp_c|tair)(_.*)?", "air_temperature"),
          Usual.of("(rh|relhum.*)(_.*)?", "relative_humidity"),
          Usual.of("(dewpt.*|tdc|tdf|dewpoint.*)(_.*)?", "dew_point_temperature"),
          Usual.of("(ws|windspeed|wind_speed)(_.*)?", "wind_speed"),
          Usual.of("(winddir|wd|wind_dir.*)(_.*)?", "wind_from_direction"),
          Usual.of("(bp|baro.*|press.*)(_.*)?", "surface_air_pressure"),
          Usual.of("(rain|precip)(_.*)?", PlainNames.PRECIPITATION),
          Usual.of("(slrw|slrfd|solar.*)(_.*)?", "surface_downwelling_shortwave_flux_in_air"));

  /** Words that make a column something else than the variable with which its name begins. */
  private static final Pattern OTHER_QUANTITY =
      Pattern.compile(
          "(?:max|mx|(?<![0-9])min|std|stdev|stddev|sigma|tmx|tmn|smm|change|tend|diff|delta|trend|raw|offset"
              + "|sealevel|slp|msl|qnh|vap|soil|panel|indoor|inside|internal|encl|logger|yesterday|gust|refl|direct|net)"
              + "|_(?:sd[0-9u]*|u_wvt|u_wvc)(?:_|\\(|$)");

  private LoggerNames() {}

  /** The variable with which a name begins. Takes quadratic time. */
  public static Optional<String> variable(String name) {
    return USUAL.stream()
        .filter(usual -> usual.name.matcher(name).matches())
        .map(Usual::variable)
        .findFirst();
  }

  /** Whether a name has a word that makes it something else than its {@link #variable}. */
  public static boolean isOtherQuantity(String name) {
    return OTHER_QUANTITY.matcher(name.replace("direction", "dir")).find();
  }
}
