package org.mesohub.format.source.contract;

import static java.util.Map.entry;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as {@code java.util.Date.toString()} prints them: {@code Fri Mar 16 14:45:00 PDT 2018}. */
final class JavaDate {
  private static final Pattern SHAPE =
      Pattern.compile("(\\w{3} \\w{3} \\d\\d? [\\d:]{8}) (\\S+)( \\d{4})");

  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss uuuu", Locale.US)
          .withResolverStyle(ResolverStyle.STRICT);

  /**
   * Hours east of UTC. The JDK's parser maps an abbreviation to a region, which confuses the two
   * 01:30s of a night in autumn, and guesses at ambiguous ones such as IST.
   */
  private static final Map<String, Integer> OFFSETS =
      Map.ofEntries(
          entry("UTC", 0),
          entry("GMT", 0),
          entry("EST", -5),
          entry("EDT", -4),
          entry("CST", -6),
          entry("CDT", -5),
          entry("MST", -7),
          entry("MDT", -6),
          entry("PST", -8),
          entry("PDT", -7),
          entry("AKST", -9),
          entry("AKDT", -8),
          entry("HST", -10),
          entry("WET", 0),
          entry("WEST", 1),
          entry("CET", 1),
          entry("CEST", 2),
          entry("EET", 2),
          entry("EEST", 3),
          entry("JST", 9));

  private JavaDate() {}

  /** The time in ISO 8601 and UTC; any other text, or one with an unknown zone, unchanged. */
  static String toIso(String text) {
    Matcher parts = SHAPE.matcher(text);
    if (!parts.matches()) {
      return text;
    }
    Integer hours = OFFSETS.get(parts.group(2));
    try {
      ZoneOffset offset =
          hours == null
              ? ZoneOffset.of(parts.group(2).replace("GMT", ""))
              : ZoneOffset.ofHours(hours);
      return LocalDateTime.parse(parts.group(1) + parts.group(3), LOCAL)
          .toInstant(offset)
          .toString();
    } catch (DateTimeException e) {
      return text; // the row reader rejects it, quoting the text
    }
  }
}
