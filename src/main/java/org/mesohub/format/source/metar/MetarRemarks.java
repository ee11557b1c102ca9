package org.mesohub.format.source.metar;

import static org.mesohub.format.source.metar.MetarReport.isDigits;
import static org.mesohub.format.source.metar.MetarReport.number;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.Trace;

/** Decodes the coded remarks of a report (Federal Meteorological Handbook No. 1, chapter 12). */
final class MetarRemarks {
  /** Inches; an amount of zero is reported only for a trace. */
  private static final String TRACE = Trace.CODE.toString();

  private static final double MILLIBARS_PER_INCH = 33.8639;

  private static final Pattern TENTHS = Pattern.compile("T([01][0-9]{3})([01][0-9]{3}|////)?");
  private static final Pattern SIX_HOUR_EXTREME = Pattern.compile("[12][01][0-6][0-9]{2}");
  private static final Pattern DAILY_EXTREMES =
      Pattern.compile("4([01][0-6][0-9]{2}|////)([01][0-6][0-9]{2}|////)");
  private static final Pattern PEAK_WIND =
      Pattern.compile("([0-3][0-9]{2})([0-9]{2,3})(?:KT)?(?:/(?:[0-9]{2}){0,2})?");

  private final Map<Column, String> cells;
  private final CodedReport report;

  /**
   * @param cells those of the report's body, to be added to
   */
  MetarRemarks(Map<Column, String> cells, CodedReport report) {
    this.cells = cells;
    this.report = report;
  }

  /** Reads the groups after RMK. */
  void read(List<String> groups) {
    for (int at = 0; at < groups.size(); at++) {
      String group = groups.get(at);
      if (at > 0 && groups.get(at - 1).equals("WND")) {
        // Not an additive group, even where its time is cut off.
        if (at > 1 && groups.get(at - 2).equals("PK")) {
          peakWind(group);
        }
      } else {
        readMisplaced(group);
        additive(group);
      }
    }
  }

  /** Reads the remarks that are unmistakable even before RMK. */
  void readMisplaced(String group) {
    if (group.startsWith("T")) {
      temperatures(group);
    } else if (group.startsWith("SLP") && isDigits(group, 3, 3)) {
      seaLevelPressure(Integer.parseInt(group.substring(3)));
    }
  }

  private void additive(String group) {
    if (group.startsWith("P") && isDigits(group, 1, 4)) {
      amount(MetarColumns.PRECIPITATION, 1, group.substring(1));
    } else if (group.startsWith("7") && isDigits(group, 1, 4)) {
      amount(MetarColumns.PRECIPITATION, 24, group.substring(1));
    } else if (group.startsWith("6") && isDigits(group, 1, 4)) {
      // Six hours at the main synoptic hours, three at those between.
      int nearestHour = report.hour() + (report.minute() >= 30 ? 1 : 0);
      amount(MetarColumns.PRECIPITATION, nearestHour % 6 == 0 ? 6 : 3, group.substring(1));
    } else if (group.startsWith("I") && isDigits(group, 1, 4)) {
      amount(MetarColumns.ICE, group.charAt(1) - '0', group.substring(2));
    } else if (group.startsWith("4/") && isDigits(group, 2, 3)) {
      cells.put(MetarColumns.SNOW_DEPTH, number(group.substring(2)));
    } else if (group.startsWith("4")) {
      Matcher m = DAILY_EXTREMES.matcher(group);
      if (m.matches()) {
        extreme(MetarColumns.MAXIMUM, 24, m.group(1));
        extreme(MetarColumns.MINIMUM, 24, m.group(2));
      }
    } else if (isDigits(group, 0, 5) && SIX_HOUR_EXTREME.matcher(group).matches()) {
      extreme(
          group.startsWith("1") ? MetarColumns.MAXIMUM : MetarColumns.MINIMUM,
          6,
          group.substring(1));
    }
  }

  private void temperatures(String group) {
    Matcher m = TENTHS.matcher(group);
    if (m.matches()) {
      cells.put(MetarColumns.TEMPERATURE, tenths(m.group(1)));
      if (m.group(2) != null && !m.group(2).startsWith("/")) {
        cells.put(MetarColumns.DEW_POINT, tenths(m.group(2)));
      }
    }
  }

  /** The group omits the hundreds: 900 or 1000 hPa, whichever is nearer to the altimeter. */
  private void seaLevelPressure(int tenths) {
    int whole = tenths + (950 + tenths / 10.0 > altimeterMillibars() - 0.05 ? 9_000 : 10_000);
    cells.put(MetarColumns.SEA_LEVEL_PRESSURE, whole / 10 + "." + whole % 10);
  }

  /** 1000 for a report without a plausible one. */
  private double altimeterMillibars() {
    String millibars = cells.get(MetarColumns.ALTIMETER_MILLIBARS);
    String inches = cells.get(MetarColumns.ALTIMETER_INCHES);
    double value =
        millibars != null
            ? Double.parseDouble(millibars)
            : inches != null ? Double.parseDouble(inches) * MILLIBARS_PER_INCH : 0;
    return value >= 870 && value <= 1_090 ? value : 1_000;
  }

  private void peakWind(String group) {
    Matcher m = PEAK_WIND.matcher(group);
    if (m.matches() && Integer.parseInt(m.group(1)) <= 360) {
      cells.put(MetarColumns.PEAK_DIRECTION, number(m.group(1)));
      cells.put(MetarColumns.PEAK_SPEED, number(m.group(2)));
    }
  }

  private void amount(Map<Integer, Column> byHours, int hours, String hundredths) {
    Column column = byHours.get(hours);
    if (column != null) {
      int value = Integer.parseInt(hundredths);
      cells.put(column, value == 0 ? TRACE : value / 100 + "." + value / 10 % 10 + "" + value % 10);
    }
  }

  private void extreme(Map<Integer, Column> byHours, int hours, String signedTenths) {
    if (!signedTenths.startsWith("/")) {
      cells.put(Objects.requireNonNull(byHours.get(hours)), tenths(signedTenths));
    }
  }

  /** A sign digit, 1 for negative, and three digits. */
  private static String tenths(String group) {
    return (group.startsWith("1") ? "-" : "")
        + number(group.substring(1, 3))
        + "."
        + group.charAt(3);
  }
}
