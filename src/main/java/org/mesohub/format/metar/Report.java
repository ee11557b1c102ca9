package org.mesohub.format.metar;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Timestamps;

/**
 * The text of one report, with its station and time group.
 *
 * @param text groups separated by single blanks, without a leading {@code METAR}
 * @param bodyStart position in the text after the time group
 * @param line line of the input where it begins
 * @param stamp the full time that the input gives beside it, or {@link Timestamps#INVALID}
 * @param bulletinCorrection 0, or which correction its bulletin is: 1 for CCA, 2 for CCB
 */
record Report(
    String text,
    String station,
    int day,
    int hour,
    int minute,
    int bodyStart,
    long line,
    long stamp,
    int bulletinCorrection) {
  /** Station and time group, with the words that may precede them. */
  static final Pattern BEGINNING =
      Pattern.compile(
          "(?:(?:METAR|SPECI) )?(?:COR )?([A-Z][A-Z0-9]{3}) (?:COR )?"
              + "([0-9]{2})([0-9]{2})([0-9]{2})Z(?![^ =])");

  /** Null unless the text begins like a report. */
  static @Nullable Report parse(String text, long line, long stamp, int bulletinCorrection) {
    // The same report comes with and without this word.
    String kept = text.startsWith("METAR ") ? text.substring("METAR ".length()) : text;
    Matcher m = BEGINNING.matcher(kept);
    if (!m.lookingAt()) {
      return null;
    }
    return new Report(
        kept,
        m.group(1),
        Integer.parseInt(m.group(2)),
        Integer.parseInt(m.group(3)),
        Integer.parseInt(m.group(4)),
        m.end(),
        line,
        stamp,
        bulletinCorrection);
  }

  /** The groups after the time group. */
  String body() {
    return text.substring(bodyStart).strip();
  }

  boolean hasValidTime() {
    return day >= 1 && day <= 31 && hour <= 23 && minute <= 59;
  }

  /** Minutes since the month began. */
  int minuteOfMonth() {
    return ((day - 1) * 24 + hour) * 60 + minute;
  }
}
