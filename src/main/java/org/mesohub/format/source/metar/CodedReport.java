package org.mesohub.format.source.metar;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.synop.SynopReport;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;

/**
 * The text of one METAR or SYNOP report, with its station and time group.
 *
 * @param text groups separated by single blanks, without a leading {@code METAR}; a SYNOP begins
 *     with section 0, or with the {@code CCA} of its bulletin
 * @param bodyStart position in the text after the station and the time group
 * @param line line of the input where it begins
 * @param stamp the full time that the input gives beside it, or {@link Timestamps#INVALID}
 * @param bulletinCorrection 0, or which correction its bulletin is: 1 for CCA, 2 for CCB
 */
record CodedReport(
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

  /** Section 0 and the station of a SYNOP, after the mark of a corrected bulletin. */
  private static final Pattern SYNOP =
      Pattern.compile("(?:CC[A-Z] )?AAXX ([0-9]{2})([0-9]{2})[0-9/] ([0-9]{5})(?![^ ])");

  /** Null unless the text begins like a SYNOP. */
  static @Nullable CodedReport parseSynop(String text, long line, long stamp) {
    Matcher m = SYNOP.matcher(text);
    if (!m.lookingAt()) {
      return null;
    }
    int day = Integer.parseInt(m.group(1));
    int hour = Integer.parseInt(m.group(2));
    return new CodedReport(text, m.group(3), day, hour, 0, m.end(), line, stamp, 0);
  }

  /** Null unless the text begins like a METAR. */
  static @Nullable CodedReport parse(String text, long line, long stamp, int bulletinCorrection) {
    // The same report comes with and without this word.
    String kept = text.startsWith("METAR ") ? text.substring("METAR ".length()) : text;
    Matcher m = BEGINNING.matcher(kept);
    if (!m.lookingAt()) {
      return null;
    }
    return new CodedReport(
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

  /** A METAR's station begins with a letter. */
  boolean isSynop() {
    return Character.isDigit(station.charAt(0));
  }

  /** The values of a report as a table would spell them, and why groups have none. */
  record Decoded(Map<Column, String> cells, List<String> problems) {}

  Decoded decode() {
    if (!isSynop()) {
      var metar = new MetarReport(this);
      return new Decoded(metar.cells(), metar.problems());
    }
    char windIndicator = text.charAt(bodyStart - station.length() - 2);
    var synop = new SynopReport(station, hour, windIndicator, body());
    var cells = new LinkedHashMap<>(synop.cells());
    cells.put(MetarColumns.RAW, text);
    return new Decoded(cells, synop.problems());
  }

  /** The groups after the station and the time group. */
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
