package org.mesohub.observation.station;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The schemes of a station's other identifiers. */
public final class Identifiers {
  public static final String WIGOS = "wigos";
  public static final String WMO = "wmo";
  public static final String ICAO = "icao";

  private static final Pattern WIGOS_ID =
      Pattern.compile("0-([0-9]{1,5})-([0-9]{1,5})-[0-9A-Za-z]{1,16}");
  private static final int WIGOS_NUMBER_MAX = 65_534;

  private Identifiers() {}

  /** Why an identifier is invalid; null if it is valid. Only WIGOS has a fixed form. */
  public static @Nullable String fault(String scheme, String id) {
    if (!scheme.equals(WIGOS)) {
      return null;
    }
    Matcher parts = WIGOS_ID.matcher(id);
    return parts.matches()
            && Integer.parseInt(parts.group(1)) <= WIGOS_NUMBER_MAX
            && Integer.parseInt(parts.group(2)) <= WIGOS_NUMBER_MAX
        ? null
        : "'%.40s' is not a WIGOS identifier; write 0, the issuer, the issue number and up to 16 letters or digits, as in 0-20000-0-72572"
            .formatted(id);
  }
}
