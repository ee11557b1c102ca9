package org.mesohub.format.source.metar;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.synop.SynopReport;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.WholeReports;

/**
 * Which of two reports of one station and time counts: the later correction, else the copy that is
 * not abridged, else the one that arrived last.
 */
enum ReportPrecedence implements WholeReports {
  INSTANCE;

  private static final Pattern CORRECTION = Pattern.compile("(?:^| )(?:COR|CC([A-Z]))(?: |$)");

  /** Military stations give the time of a correction in the remarks. */
  private static final Pattern CORRECTED_AT = Pattern.compile(" COR [0-9]{4}(?: |$)");

  private static final Set<String> MARKERS = Set.of("COR", "RTD", "RMK");

  /** A put has one set of rules, and may hold both kinds of reports. */
  private static final Set<Column> COLUMNS =
      Stream.concat(MetarColumns.ALL.stream(), SynopReport.COLUMNS.stream())
          .collect(Collectors.toUnmodifiableSet());

  @Override
  public Column text() {
    return MetarColumns.RAW;
  }

  @Override
  public Set<Column> columns() {
    return COLUMNS;
  }

  @Override
  public Set<Column> columnsOf(String text) {
    CodedReport report = parse(text);
    return report == null
        ? Set.of()
        : report.decode().cells().entrySet().stream()
            .filter(cell -> !cell.getValue().equals(MetarReport.MISSING))
            .map(cell -> cell.getKey())
            .collect(Collectors.toSet());
  }

  /**
   * A METAR that comes without its bulletin's heading may be an unmarked correction. So only a copy
   * that lacks the end, as relays cut it off, counts as abridged: one that lacks other groups may
   * withdraw them.
   */
  @Override
  public boolean replaces(String later, String earlier) {
    CodedReport a = parse(later);
    CodedReport b = parse(earlier);
    if (a == null || b == null || later.equals(earlier)) {
      return true;
    }
    if (differInBlanks(later, earlier)) {
      return columnsOf(later).size() >= columnsOf(earlier).size();
    }
    int byCorrection = Integer.compare(correction(a), correction(b));
    return byCorrection != 0 ? byCorrection > 0 : !isCutOff(groups(a), groups(b));
  }

  @Override
  public boolean replaces(
      String later, int laterCorrection, String earlier, int earlierCorrection) {
    if (laterCorrection == 0 && earlierCorrection == 0) {
      return replaces(later, earlier);
    }
    CodedReport a = CodedReport.parse(later, 0, Timestamps.INVALID, laterCorrection);
    CodedReport b = CodedReport.parse(earlier, 0, Timestamps.INVALID, earlierCorrection);
    return a == null || b == null ? replaces(later, earlier) : replacesByBulletin(a, b);
  }

  /** Whether only the bulletin shows which correction a report is. */
  static boolean needsCorrectionNumber(CodedReport report) {
    return report.bulletinCorrection() > correction(report);
  }

  /** Whether a report replaces an earlier one, where the bulletins of both are known. */
  static boolean replacesByBulletin(CodedReport later, CodedReport earlier) {
    if (later.text().equals(earlier.text())) {
      return later.bulletinCorrection() > earlier.bulletinCorrection();
    }
    if (differInBlanks(later.text(), earlier.text())) {
      return INSTANCE.replaces(later.text(), earlier.text());
    }
    int a = correction(later);
    int b = correction(earlier);
    List<String> laterGroups = groups(later);
    List<String> earlierGroups = groups(earlier);
    // A corrected bulletin repeats reports that have not changed, some without their remarks.
    if (a == b && isWithoutRemarks(later, earlier)) {
      return false;
    }
    if (a == b && isWithoutRemarks(earlier, later)) {
      return true;
    }
    int byCorrection =
        Integer.compare(
            Math.max(a, later.bulletinCorrection()), Math.max(b, earlier.bulletinCorrection()));
    if (byCorrection != 0 || a != b) {
      return byCorrection != 0 ? byCorrection > 0 : a > b;
    }
    return a > 0 ? !isCutOff(laterGroups, earlierGroups) : !isAbridged(laterGroups, earlierGroups);
  }

  private static @Nullable CodedReport parse(String text) {
    CodedReport synop = CodedReport.parseSynop(text, 0, Timestamps.INVALID);
    return synop != null ? synop : CodedReport.parse(text, 0, Timestamps.INVALID, 0);
  }

  /** 0 for an original, 1 for COR and CCA, 2 for CCB. */
  private static int correction(CodedReport report) {
    String text = report.text();
    int remarks = text.indexOf(" RMK ");
    Matcher m = CORRECTION.matcher(remarks < 0 ? text : text.substring(0, remarks));
    if (m.find()) {
      return m.group(1) == null ? 1 : m.group(1).charAt(0) - 'A' + 1;
    }
    return CORRECTED_AT.matcher(text).find() ? 1 : 0;
  }

  private static List<String> groups(CodedReport report) {
    return Stream.of(report.body().split(" "))
        .filter(group -> !group.isEmpty() && !MARKERS.contains(group))
        .toList();
  }

  /** Relays break lines within groups and join groups; the intact copy decodes to more values. */
  private static boolean differInBlanks(String a, String b) {
    return a.replace(" ", "").equals(b.replace(" ", ""));
  }

  private static boolean isWithoutRemarks(CodedReport copy, CodedReport full) {
    return full.body().startsWith(copy.body() + " RMK ");
  }

  /** Whether a copy is the beginning of a longer one, perhaps ending within a group. */
  private static boolean isCutOff(List<String> copy, List<String> full) {
    String start = String.join(" ", copy);
    String whole = String.join(" ", full);
    return start.length() < whole.length() && whole.startsWith(start);
  }

  /** Whether a copy is another one without some of its groups. */
  private static boolean isAbridged(List<String> copy, List<String> full) {
    int found = 0;
    for (String group : full) {
      found += found < copy.size() && copy.get(found).equals(group) ? 1 : 0;
    }
    return (found == copy.size() && found < full.size()) || isCutOff(copy, full);
  }
}
