package org.mesohub.format.table.time;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Offsets of the zone designators that follow a timestamp or stand in a heading. */
public final class ZoneNames {
  /** Result for an abbreviation that several zones use, such as IST. */
  public static final int AMBIGUOUS = Integer.MIN_VALUE + 1;

  private static final Pattern OFFSET =
      Pattern.compile(
          "(?:UTC|GMT|UT)? ?([+-])([0-9]{1,2})(?::?([0-9]{2}))?(?: ?\\[[\\w/+-]+]| [A-Z]{3,4})?");

  private static final Pattern ABBREVIATION = Pattern.compile("[A-Z]{2,4}T");

  /** Minutes east of UTC, of the abbreviations that have one meaning in practice. */
  private static final Map<String, Integer> MINUTES =
      Map.ofEntries(
          Map.entry("Z", 0),
          Map.entry("UT", 0),
          Map.entry("UTC", 0),
          Map.entry("GMT", 0),
          Map.entry("WET", 0),
          Map.entry("WEST", 60),
          Map.entry("CET", 60),
          Map.entry("MEZ", 60),
          Map.entry("CEST", 120),
          Map.entry("MESZ", 120),
          Map.entry("EET", 120),
          Map.entry("EEST", 180),
          Map.entry("JST", 540),
          Map.entry("AWST", 480),
          Map.entry("ACST", 570),
          Map.entry("AEST", 600),
          Map.entry("ACDT", 630),
          Map.entry("AEDT", 660),
          Map.entry("NZST", 720),
          Map.entry("NZDT", 780),
          Map.entry("EDT", -240),
          Map.entry("EST", -300),
          Map.entry("CDT", -300),
          Map.entry("MDT", -360),
          Map.entry("MST", -420),
          Map.entry("PDT", -420),
          Map.entry("PST", -480),
          Map.entry("AKDT", -480),
          Map.entry("AKST", -540),
          Map.entry("HST", -600));

  /** Meanings in North America of abbreviations that have others elsewhere. */
  private static final Map<String, Integer> AMERICAN_MINUTES =
      Map.of("CST", -360, "AST", -240, "ADT", -180, "NST", -210, "NDT", -150, "HDT", -540);

  private ZoneNames() {}

  /**
   * Seconds east of UTC, {@link #AMBIGUOUS}, or {@link ClockTime#NO_OFFSET} for any other text.
   *
   * @param american whether the source is known to use North American abbreviations
   */
  public static int offsetSeconds(String designator, boolean american) {
    String name = designator.strip().toUpperCase(Locale.ROOT);
    Integer minutes = MINUTES.getOrDefault(name, american ? AMERICAN_MINUTES.get(name) : null);
    if (minutes != null) {
      return minutes * 60;
    }
    Matcher offset = OFFSET.matcher(name);
    if (!offset.matches()) {
      return ABBREVIATION.matcher(designator.strip()).matches() ? AMBIGUOUS : ClockTime.NO_OFFSET;
    }
    int hours = Integer.parseInt(offset.group(2));
    int rest = offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3));
    if (hours > 14 || rest > 59) {
      return ClockTime.NO_OFFSET;
    }
    return (offset.group(1).equals("-") ? -60 : 60) * (hours * 60 + rest);
  }
}
