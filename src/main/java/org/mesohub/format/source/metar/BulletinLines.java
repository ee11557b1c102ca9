package org.mesohub.format.source.metar;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/** The kinds of lines in bulletins and downloads of reports. */
final class BulletinLines {
  static final char SOH = 1;
  static final char ETX = 3;

  /** A WMO abbreviated heading: the data type, and the kind of amendment. Some omit the number. */
  static final Pattern HEADING =
      Pattern.compile("([A-Z]{2})[A-Z]{2}(?:[0-9]{2})? [A-Z]{4} [0-9]{6}(?: ([A-Z]{3}))?");

  /** The number of a bulletin, on the line before its heading. */
  static final Pattern SEQUENCE = Pattern.compile("(?:ZCZC ?)?[0-9]{3,5}|ZCZC");

  /** A forecast: by its keyword, or by the period of validity after its station or issue time. */
  static final Pattern TAF =
      Pattern.compile(
          "TAF(?: (?:AMD|COR|RTD)){0,8}(?: [A-Z][A-Z0-9]{3})? [0-9]{4}(?:[0-9]{2}|/)"
              + "|(?:TAF )?(?:AMD |COR )?[A-Z][A-Z0-9]{3} (?:AMD |COR )?[0-9]{6}Z (?:AMD |COR )?"
              + "(?:[0-9]{4}/[0-9]{4}|[0-9]{6})(?![^ =])");

  /** The section 0 of a land or sea station's SYNOP. */
  static final Pattern SYNOP = Pattern.compile("AAXX [0-9]{4}[0-9/]|(?:AAXX|BBXX|OOXX)(?: |$)");

  /** The heading of Ogimet's CSV, in Spanish or English. */
  static final Pattern CSV_HEADING =
      Pattern.compile(
          "(?:[A-Z_]+,ANO,MES,DIA,HORA,MINUTO|[A-Z_]+,YEAR,MONTH,DAY,HOUR,MIN(?:UTE)?)"
              + ",(?:PARTE|REPORT|METAR)");

  private static final String MINUTE = "([0-9]{2}):([0-9]{2})(?::00)?Z?";

  /** Year, month, day, hour and minute before a report: Ogimet's text and CSV, and NOAA's line. */
  private static final List<Pattern> STAMPS =
      List.of(
          Pattern.compile("([0-9]{4})([0-9]{2})([0-9]{2})([0-9]{2})([0-9]{2}) "),
          Pattern.compile(
              "[A-Z0-9]{4,5},([0-9]{4}),([0-9]{1,2}),([0-9]{1,2}),([0-9]{1,2}),([0-9]{1,2}),"),
          Pattern.compile("([0-9]{4})[/-]([0-9]{2})[/-]([0-9]{2})[ T]" + MINUTE + "(?: |$)"));

  private static final Pattern TAGS = Pattern.compile("<[^<>]*+>");

  /**
   * A line that begins with a full time.
   *
   * @param micros {@link Timestamps#INVALID} if there is no such time
   * @param rest what follows the time
   */
  record Stamped(long micros, String rest) {}

  private BulletinLines() {}

  /** Null for a line that does not begin with a full time. */
  static @Nullable Stamped stamped(String line) {
    for (Pattern stamp : STAMPS) {
      Matcher m = stamp.matcher(line);
      if (m.lookingAt()) {
        long micros =
            Timestamps.parse(
                "%s-%s-%s %s:%s".formatted(m.group(1), two(m, 2), two(m, 3), two(m, 4), two(m, 5)));
        return new Stamped(
            TimeRange.ALL.contains(micros) ? micros : Timestamps.INVALID,
            line.substring(m.end()).replace("\"", "").strip());
      }
    }
    return null;
  }

  private static String two(Matcher m, int group) {
    return m.group(group).length() == 1 ? "0" + m.group(group) : m.group(group);
  }

  /** A line with single blanks between its groups, and without control characters. */
  static String normalized(String line) {
    var text = new StringBuilder(line.length());
    boolean gap = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c <= ' ' || c == 0x7F || c == 0xA0) {
        gap = !text.isEmpty();
      } else {
        text.append(gap ? " " : "").append(c);
        gap = false;
      }
    }
    return text.toString();
  }

  static String withoutTags(String line) {
    return line.indexOf('<') < 0 ? line : normalized(TAGS.matcher(line).replaceAll(" "));
  }

  private static boolean isCoded(String line) {
    return CodedReport.BEGINNING.matcher(line).lookingAt()
        || TAF.matcher(line).lookingAt()
        || SYNOP.matcher(line).lookingAt();
  }

  /** Whether the first lines of an input are those of a bulletin or of a download of reports. */
  static boolean recognizes(List<String> firstLines) {
    boolean page = !firstLines.isEmpty() && normalized(firstLines.get(0)).startsWith("<");
    boolean ogimet = false;
    boolean mentionsMetar = false;
    int unknown = 0;
    for (String raw : firstLines) {
      String line = page ? withoutTags(normalized(raw)) : normalized(raw);
      Stamped stamped = stamped(line);
      String coded = stamped == null ? line : stamped.rest();
      if (HEADING.matcher(line).matches()
          || line.startsWith("# METAR/SPECI from ")
          || (isCoded(coded) && !isTableRow(coded))
          || (line.startsWith("ESTACION,") && CSV_HEADING.matcher(line).matches())) {
        return true;
      }
      ogimet |= raw.toLowerCase(Locale.ROOT).contains("ogimet");
      mentionsMetar |= raw.contains("METAR");
      boolean known =
          page || coded.isEmpty() || line.startsWith("#") || CSV_HEADING.matcher(line).matches();
      // A title or the end of a cut-off report may come first, but not the heading of a table.
      if (!known && (isTableRow(raw) || ++unknown > 5)) {
        return false;
      }
    }
    return page && ogimet && mentionsMetar;
  }

  private static boolean isTableRow(String line) {
    int remarks = line.indexOf(" RMK ");
    return (remarks < 0 ? line : line.substring(0, remarks))
        .strip()
        .chars()
        .anyMatch(c -> c == ',' || c == ';' || c == '\t');
  }
}
