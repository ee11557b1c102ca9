package org.mesohub.format.source.metar;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.observation.Timestamps;

/**
 * Joins lines into reports. A report ends at its equals sign, or where the next one begins. TAF,
 * SHIP and SYNOP MOBIL messages are counted and left out.
 */
final class BulletinParser {
  private static final int REPORT_CHARS_MAX = 2_000;

  /** Labels between reports, such as the time of all that follow. */
  private static final Pattern LABEL =
      Pattern.compile(
          "[0-9]{3,5}|[A-Z0-9]{3,6}|[A-Z]{3,4} NIL|(?:METAR|SPECI) [0-9]{4,6}Z?|ZCZC [0-9]+");

  /** The beginning of a report, even with a mistyped station or time. */
  private static final Pattern DAMAGED_BEGINNING =
      Pattern.compile("(?:METAR|SPECI) [A-Z0-9]{4} |[A-Z0-9]{4} [0-9O]{5,7}Z ");

  private static final Pattern TAF_LABEL = Pattern.compile("TAF(?: (?:AMD|COR|RTD|[0-9]{6}Z?))?");
  private static final Pattern TEMPERATURE = Pattern.compile(" M?[0-9]{2}/M?[0-9]{2}(?: |$)");
  private static final Pattern NIL = Pattern.compile("(?:(?:AUTO|COR|RTD) )*(?:NIL(?: .*)?)?");
  private static final Pattern SYNOP_NIL = Pattern.compile("(?:[0-9]{5} ?)?(?i:NIL)");

  /** A station, iRixhVV, Nddff and groups 1 to 3 or 4, for reports that lack their equals sign. */
  private static final Pattern SYNOP_BEGINNING =
      Pattern.compile(
          "[0-9]{5} [0-4][1-7][0-9/]{3} [0-9/]{5} 1[01/][0-9/]{3} 2[019/][0-9/]{3} [34]");

  private enum Content {
    METAR,
    TAF,
    SYNOP,
    SHIP
  }

  private final Consumer<CodedReport> reports;
  private final RejectReporter rejects;
  private final StringBuilder text = new StringBuilder();
  private Content bulletin = Content.METAR;
  private int bulletinCorrection;
  private long stamp = Timestamps.INVALID;
  private long firstLine;

  /** Where the last line begins in {@link #text} if it may be a sequence number, else -1. */
  private int sequenceStart = -1;

  private boolean started;
  private boolean page;
  private boolean preformatted;
  private long forecasts;
  private long ships;

  /** The section 0 that the SYNOP reports of the bulletin share; empty before it. */
  private String section0 = "";

  BulletinParser(Consumer<CodedReport> reports, RejectReporter rejects) {
    this.reports = reports;
    this.rejects = rejects;
  }

  long forecasts() {
    return forecasts;
  }

  long ships() {
    return ships;
  }

  void line(String raw, long number) {
    int from = 0;
    for (int i = 0; i < raw.length(); i++) {
      if (raw.charAt(i) == BulletinLines.SOH || raw.charAt(i) == BulletinLines.ETX) {
        unframed(raw.substring(from, i), number);
        startBulletin(Content.METAR, 0);
        from = i + 1;
      }
    }
    unframed(raw.substring(from), number);
  }

  private void unframed(String raw, long number) {
    String line = withoutMarkup(BulletinLines.normalized(raw));
    if (line.isEmpty()) {
      return;
    }
    if (line.startsWith("#") || line.equalsIgnoreCase("NNNN")) {
      endReport();
      return;
    }
    Matcher heading = BulletinLines.HEADING.matcher(line);
    if (heading.matches()) {
      startBulletin(heading);
      return;
    }
    BulletinLines.Stamped stamped = BulletinLines.stamped(line);
    if (stamped != null) {
      startBulletin(Content.METAR, 0);
      if (stamped.micros() == Timestamps.INVALID) {
        rejects.add(number, "the date does not exist", line);
        return;
      }
      stamp = stamped.micros();
      line = stamped.rest();
    } else if (line.equals("METAR") || line.equals("SPECI") || TAF_LABEL.matcher(line).matches()) {
      endReport();
      bulletin = line.startsWith("TAF") ? Content.TAF : Content.METAR;
    } else if (BulletinLines.CSV_HEADING.matcher(line).matches()) {
      return;
    } else if (CodedReport.BEGINNING.matcher(line).lookingAt()
        || DAMAGED_BEGINNING.matcher(line).lookingAt()
        || BulletinLines.TAF.matcher(line).lookingAt()
        || BulletinLines.SYNOP.matcher(line).lookingAt()
        || (isInSynops() && SYNOP_BEGINNING.matcher(line).lookingAt())) {
      endReport();
    }
    int at = 0;
    for (int end = line.indexOf('='); end >= 0; end = line.indexOf('=', at)) {
      append(line.substring(at, end), number);
      endReport();
      at = end + 1;
    }
    append(line.substring(at), number);
  }

  private boolean isInSynops() {
    return !section0.isEmpty() || text.indexOf("AAXX ") == 0;
  }

  /** Of a web page, only the preformatted text counts. */
  private String withoutMarkup(String line) {
    if (!started && !line.isEmpty()) {
      started = true;
      page = line.startsWith("<");
    }
    if (!page && line.indexOf('<') < 0) {
      return line;
    }
    String lower = line.toLowerCase(Locale.ROOT);
    int open = lower.indexOf("<pre");
    int close = lower.lastIndexOf("</pre");
    if (open < 0 && close < 0) {
      return !page || preformatted ? BulletinLines.withoutTags(line) : "";
    }
    page = true;
    preformatted = open > close;
    return BulletinLines.withoutTags(
        line.substring(Math.max(0, open), preformatted ? line.length() : close).strip());
  }

  private void startBulletin(Matcher heading) {
    if (sequenceStart >= 0) {
      text.setLength(sequenceStart);
    }
    String amendment = heading.group(2) == null ? "" : heading.group(2);
    startBulletin(
        switch (heading.group(1)) {
          case "FT", "FC" -> Content.TAF;
          case "SM", "SI", "SN" -> Content.SYNOP;
          default -> Content.METAR;
        },
        amendment.startsWith("CC")
            ? amendment.charAt(2) - 'A' + 1
            : amendment.equals("COR") ? 1 : 0);
  }

  private void startBulletin(Content content, int correction) {
    endReport();
    bulletin = content;
    bulletinCorrection = correction;
    section0 = "";
  }

  private void append(String part, long number) {
    String more = part.strip();
    if (more.isEmpty()) {
      return;
    }
    if (text.isEmpty()) {
      firstLine = number;
    }
    sequenceStart = BulletinLines.SEQUENCE.matcher(more).matches() ? text.length() : -1;
    int room = REPORT_CHARS_MAX - text.length();
    if (room > 1) {
      text.append(text.isEmpty() ? "" : " ").append(more, 0, Math.min(more.length(), room - 1));
    }
  }

  /** Ends the report that is being joined, if any. */
  void endReport() {
    String whole = text.toString().strip();
    text.setLength(0);
    sequenceStart = -1;
    if (whole.isEmpty() || LABEL.matcher(whole).matches() || TAF_LABEL.matcher(whole).matches()) {
      return;
    }
    // Labels may precede the first report of a bulletin.
    for (String rest = whole; ; rest = rest.substring(rest.indexOf(' ') + 1)) {
      if (BulletinLines.TAF.matcher(rest).lookingAt()) {
        forecasts++;
        return;
      }
      if (BulletinLines.SYNOP.matcher(rest).lookingAt()) {
        startSynops(rest);
        return;
      }
      CodedReport report = CodedReport.parse(rest, firstLine, stamp, bulletinCorrection);
      if (report != null) {
        accept(report, rest);
        return;
      }
      int blank = rest.indexOf(' ');
      if (blank < 0 || !LABEL.matcher(rest.substring(0, blank)).matches()) {
        break;
      }
    }
    if (bulletin == Content.TAF) {
      forecasts++;
    } else if (bulletin == Content.SHIP) {
      ships++;
    } else if (bulletin == Content.SYNOP) {
      acceptSynop(whole);
    } else if (!whole.endsWith("NIL")) {
      rejects.add(
          firstLine, "a report must begin with a station and a time, as in KSLC 011154Z", whole);
    }
  }

  /** Reads a section 0, and the report that may follow it. */
  private void startSynops(String written) {
    if (!written.startsWith("AAXX")) {
      bulletin = Content.SHIP;
      ships++;
      return;
    }
    bulletin = Content.SYNOP;
    int length = Math.min(written.length(), "AAXX YYGGi".length());
    section0 = written.substring(0, length);
    acceptSynop(written.substring(length).strip());
  }

  private void acceptSynop(String written) {
    if (written.isEmpty() || SYNOP_NIL.matcher(written).matches()) {
      return;
    }
    // The mark stays with the report, so that it outranks an original that is put later.
    String mark = bulletinCorrection > 0 ? "CC" + (char) ('A' + bulletinCorrection - 1) + " " : "";
    CodedReport report = CodedReport.parseSynop(mark + section0 + " " + written, firstLine, stamp);
    if (report == null) {
      rejects.add(
          firstLine,
          "a SYNOP must begin with AAXX, a time and a station, as in AAXX 17121 15015",
          (section0 + " " + written).strip());
    } else {
      acceptIfDated(report, report.text());
    }
  }

  private void accept(CodedReport report, String written) {
    boolean labelled = written.startsWith("METAR ") || written.startsWith("SPECI ");
    if (bulletin == Content.TAF && !labelled && !TEMPERATURE.matcher(written).find()) {
      forecasts++;
    } else if (!NIL.matcher(report.body()).matches()) {
      acceptIfDated(report, written);
    }
  }

  private void acceptIfDated(CodedReport report, String written) {
    if (report.hasValidTime()) {
      reports.accept(report);
    } else {
      rejects.add(firstLine, "the day, hour or minute of the report does not exist", written);
    }
  }
}
