package org.mesohub.format.source.metar;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;

/**
 * Decodes the groups of one METAR report (WMO No. 306, FM 15). The raw text is kept too, for what
 * is not decoded: runways, trends and most remarks.
 */
final class MetarReport {
  /** The value of a cell that is missing, not absent. */
  static final String MISSING = "";

  private static final Pattern WIND =
      Pattern.compile(
          "E?(VRB|[0-9]{3}|///)P?([0-9]{2,3}|//)(?:GP?([0-9]{2,3}))?(KT|MPS|KMH)(?:\\(E\\))?");
  private static final Pattern MILES = Pattern.compile("[MP]?([0-9]{1,3})(?:/([0-9]{1,2}))?SM");
  private static final Pattern METRES = Pattern.compile("([0-9]{4})(?:NDV|[NS][EW]?|[EW])?");
  private static final Pattern KILOMETRES = Pattern.compile("([0-9]{1,2})KM");
  private static final Pattern TEMPERATURE =
      Pattern.compile("(M?[0-9]{2}|//|XX)/(M?[0-9]{2}|//|XX|MM?|-[0-9]{1,2})?");
  private static final Pattern CLOUD =
      Pattern.compile("(FEW|SCT|BKN|OVC|VV)([0-9]{3}|///)(?:TCU|C[BUICS]|A[CS]|S[CT]|NS|///)?");

  /** The pairs of letters that present weather is made of: descriptors and phenomena. */
  private static final Set<String> WEATHER =
      Set.of(
          ("MI PR BC DR BL SH TS FZ DZ RA SN SG IC PL GR GS UP BR FG FU VA DU SA HZ PY PO SQ FC SS"
                  + " DS")
              .split(" "));

  private static final Set<String> CLEAR = Set.of("CLR", "SKC", "NSC", "NCD");

  /**
   * Where the observation ends: at the words that begin a forecast, and at the colour states of
   * NATO airfields, which precede one.
   */
  private static final Pattern END =
      Pattern.compile(
          "TEMPO|BECMG|NOSIG|INTER|PROB[0-9]{2}|FM[0-9]{4}|FCST"
              + "|(?:(?:BLACK|BLK)/?)?(?:(?:BLU\\+?|WHT|GRN|YLO[12]?|AMB|RED)/?)*+(?:FCST)?");

  /** Groups of which a report has one; a second belongs to a forecast or to a part of the sky. */
  private enum Kind {
    WIND,
    VISIBILITY,
    TEMPERATURE,
    INCHES,
    HECTOPASCALS
  }

  private final Map<Column, String> cells = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>(0);
  private final Set<Kind> seen = EnumSet.noneOf(Kind.class);
  private int layers;

  MetarReport(CodedReport report) {
    // What most reports have is missing, not absent.
    cells.put(MetarColumns.TEMPERATURE, MISSING);
    cells.put(MetarColumns.DEW_POINT, MISSING);
    cells.put(MetarColumns.DIRECTION, MISSING);
    cells.put(MetarColumns.RAW, report.text());
    cells.put(MetarColumns.WEATHER, MISSING);
    List<String> groups = List.of(report.body().split(" "));
    int keyword = groups.indexOf("RMK");
    int end = keyword < 0 ? groups.size() : keyword;
    var remarks = new MetarRemarks(cells, report);
    var phenomena = new StringBuilder();
    for (int at = 0; at < end && !isEnd(groups.get(at)); at++) {
      String group = groups.get(at);
      if (isWeather(group)) {
        phenomena.append(phenomena.isEmpty() ? "" : " ").append(group);
      } else if (!cloud(group)
          && !wind(group)
          && !visibility(group, at == 0 ? "" : groups.get(at - 1))
          && !temperature(group)
          && !altimeter(group)) {
        remarks.readMisplaced(group);
      }
    }
    cells.put(MetarColumns.WEATHER, phenomena.toString());
    if (keyword >= 0) {
      remarks.read(groups.subList(keyword + 1, groups.size()));
    }
  }

  /** The values as a table would spell them, or {@link #MISSING}. */
  Map<Column, String> cells() {
    return cells;
  }

  /** Why groups were recognized but have no value. */
  List<String> problems() {
    return problems;
  }

  private static boolean isEnd(String group) {
    return !group.isEmpty() && END.matcher(group).matches();
  }

  private static boolean isWeather(String group) {
    int from = group.startsWith("-") || group.startsWith("+") ? 1 : 0;
    from += group.startsWith("VC", from) ? 2 : 0;
    int length = group.length() - from;
    if (length < 2 || length % 2 != 0) {
      return false;
    }
    for (int i = from; i < group.length(); i += 2) {
      if (!WEATHER.contains(group.substring(i, i + 2))) {
        return false;
      }
    }
    return true;
  }

  private boolean wind(String group) {
    Matcher m = WIND.matcher(group);
    if (!m.matches()) {
      return false;
    }
    if (!seen.add(Kind.WIND)) {
      return true;
    }
    if (isDigits(m.group(1), 0, 3)) {
      if (Integer.parseInt(m.group(1)) <= 360) {
        cells.put(MetarColumns.DIRECTION, number(m.group(1)));
      } else {
        problems.add("the wind direction of '" + group + "' exceeds 360 degrees");
      }
    }
    cells.put(
        Objects.requireNonNull(MetarColumns.SPEED.get(m.group(4))),
        m.group(2).equals("//") ? MISSING : number(m.group(2)));
    cells.put(
        Objects.requireNonNull(MetarColumns.GUST.get(m.group(4))),
        m.group(3) == null ? MISSING : number(m.group(3)));
    return true;
  }

  private boolean visibility(String group, String previous) {
    Matcher miles = MILES.matcher(group);
    if (miles.matches()) {
      if (seen.add(Kind.VISIBILITY)) {
        cells.put(MetarColumns.MILES, miles(miles, previous));
      }
      return true;
    }
    Matcher metres = METRES.matcher(group);
    Matcher kilometres = KILOMETRES.matcher(group);
    int value;
    if (metres.matches()) {
      value = Integer.parseInt(metres.group(1));
    } else if (kilometres.matches()) {
      value = Integer.parseInt(kilometres.group(1)) * 1_000;
    } else if (group.equals("CAVOK")) {
      value = 9_999;
    } else {
      return false;
    }
    // After the temperature, four digits are the rest of a broken pressure group.
    if (!seen.contains(Kind.TEMPERATURE) && seen.add(Kind.VISIBILITY)) {
      cells.put(MetarColumns.METRES, String.valueOf(value == 9_999 ? 10_000 : value));
    }
    return true;
  }

  /** Whole miles precede a fraction as a group of their own, or without the blank: 11/2SM. */
  private String miles(Matcher group, String previous) {
    int numerator = Integer.parseInt(group.group(1));
    if (group.group(2) == null) {
      return String.valueOf(numerator);
    }
    int denominator = Integer.parseInt(group.group(2));
    int whole = isDigits(previous, 0, 1) ? Integer.parseInt(previous) : 0;
    if (whole == 0 && numerator > denominator) {
      int split = denominator > 10 && numerator >= 100 ? 100 : 10;
      whole = numerator / split;
      numerator %= split;
    }
    if (numerator == 0 || numerator >= denominator || Integer.bitCount(denominator) != 1) {
      problems.add("the visibility '" + group.group() + "' is not a reportable fraction of a mile");
      return MISSING;
    }
    return String.valueOf(whole + (double) numerator / denominator);
  }

  private boolean temperature(String group) {
    Matcher m = TEMPERATURE.matcher(group);
    if (!m.matches()) {
      return false;
    }
    // A missing wind looks like a missing temperature.
    String air = degrees(m.group(1));
    if (air.isEmpty() ? !seen.contains(Kind.TEMPERATURE) : seen.add(Kind.TEMPERATURE)) {
      cells.put(MetarColumns.TEMPERATURE, air);
      cells.put(MetarColumns.DEW_POINT, m.group(2) == null ? MISSING : degrees(m.group(2)));
    }
    return true;
  }

  private static String degrees(String text) {
    if (isDigits(text, 0, 2)) {
      return number(text);
    }
    return isDigits(text, 1, 2) ? "-" + number(text.substring(1)) : MISSING;
  }

  private boolean altimeter(String group) {
    if (!isDigits(group, 1, 4) || (group.charAt(0) != 'A' && group.charAt(0) != 'Q')) {
      return false;
    }
    if (group.charAt(0) == 'A' && seen.add(Kind.INCHES)) {
      cells.put(MetarColumns.ALTIMETER_INCHES, group.substring(1, 3) + "." + group.substring(3));
    } else if (group.charAt(0) == 'Q' && seen.add(Kind.HECTOPASCALS)) {
      cells.put(MetarColumns.ALTIMETER_MILLIBARS, number(group.substring(1)));
    }
    return true;
  }

  private boolean cloud(String group) {
    if (layers == 0 && CLEAR.contains(group)) {
      cells.put(MetarColumns.SKY_COVER.get(layers++), group);
      return true;
    }
    Matcher m = CLOUD.matcher(group);
    if (!m.matches()) {
      return false;
    }
    if (layers < MetarColumns.SKY_COVER.size()) {
      cells.put(MetarColumns.SKY_COVER.get(layers), m.group(1));
      if (m.group(2).charAt(0) != '/') {
        cells.put(
            MetarColumns.CLOUD_BASE.get(layers),
            String.valueOf(Integer.parseInt(m.group(2)) * 100));
      }
    }
    layers++;
    return true;
  }

  static String number(String digits) {
    return String.valueOf(Integer.parseInt(digits));
  }

  /** Whether a group has exactly so many digits, and nothing else, from a position on. */
  static boolean isDigits(String group, int from, int count) {
    if (group.length() != from + count) {
      return false;
    }
    for (int i = from; i < group.length(); i++) {
      if (group.charAt(i) < '0' || group.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }
}
