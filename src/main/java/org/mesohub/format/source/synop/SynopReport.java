package org.mesohub.format.source.synop;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.DryReports;
import org.mesohub.observation.Trace;

/**
 * Decodes sections 1 and 3 of a SYNOP report, and the water temperature of section 2 (WMO No. 306,
 * volume I.1, FM 12). Numbers of code tables refer to that manual.
 *
 * <p>The time of a report is the hour of its bulletin, not that of the group 9GGgg.
 */
public final class SynopReport {
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;
  private static final int GUST_SECONDS = 600;
  private static final int OBSCURED = 9;
  private static final String KNOTS = "[kn_i]";

  /** By tR, table 4019. */
  private static final int[] PRECIPITATION_HOURS = {0, 6, 12, 18, 24, 1, 2, 3, 9, 15};

  /** By VV from 90 on, table 4377. */
  private static final int[] COARSE_VISIBILITY_METRES = {
    0, 50, 200, 500, 1_000, 2_000, 4_000, 10_000, 20_000, 50_000
  };

  /** By hshs from 90 on, table 1677. */
  private static final int[] COARSE_CLOUD_METRES = {
    0, 50, 100, 200, 300, 600, 1_000, 1_500, 2_000, 2_500
  };

  /** Every column that a report may have a cell in. */
  public static final Set<Column> COLUMNS = columns();

  private final Map<Column, String> cells = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>(0);
  private final int station;
  private final int hour;
  private final int windIndicator;
  private final List<String> groups;
  private int at;

  /**
   * @param station the five digits of its WMO index
   * @param windIndicator iw of section 0, table 1855
   * @param body the groups after the station, separated by single blanks
   */
  public SynopReport(String station, int hour, char windIndicator, String body) {
    this.station = Integer.parseInt(station);
    this.hour = hour;
    this.windIndicator = windIndicator - '0';
    // Some observers repeat the station; that is certain only where it cannot be the next group.
    boolean repeated = body.startsWith(station + " ") && !isIndicators(station);
    this.groups = List.of(body.substring(repeated ? station.length() + 1 : 0).split(" ", -1));
    if (groups.size() < 2 || !isGroup(groups.get(0)) || !isGroup(groups.get(1))) {
      problems.add("the station must be followed by the groups iRixhVV and Nddff");
    } else if (!isIndicators(groups.get(0))) {
      problems.add("'" + groups.get(0) + "' is not a group iRixhVV");
    } else {
      decode();
    }
  }

  /** The values as decimal texts. */
  public Map<Column, String> cells() {
    return cells;
  }

  /** Why groups were not decoded. */
  public List<String> problems() {
    return problems;
  }

  private static Set<Column> columns() {
    var all = new HashSet<Column>();
    Stream.of(Quantity.values()).forEach(quantity -> all.add(quantity.column()));
    Quantity.POSITION.forEach(position -> all.remove(position.column()));
    all.add(Quantity.SPEED.column().withUnit(KNOTS));
    all.add(Quantity.PRESSURE_CHARACTER.column(3 * HOUR));
    IntStream.range(1, 24).forEach(hours -> all.add(Quantity.PRECIPITATION.column(hours * HOUR)));
    for (int hours : PRECIPITATION_HOURS) {
      Stream.of(
              Quantity.PRECIPITATION,
              Quantity.MAXIMUM,
              Quantity.MINIMUM,
              Quantity.PRESSURE_CHANGE,
              Quantity.SUNSHINE,
              Quantity.GLOBAL_RADIATION,
              Quantity.DIFFUSE_RADIATION)
          .forEach(quantity -> all.add(quantity.column(hours * HOUR)));
    }
    IntStream.concat(IntStream.of(GUST_SECONDS), IntStream.rangeClosed(1, 60).map(tt -> tt * 360))
        .mapToObj(Quantity.GUST::column)
        .forEach(gust -> all.addAll(List.of(gust, gust.withUnit(KNOTS))));
    for (int layer = 0; layer < Quantity.LAYERS_MAX; layer++) {
      all.add(Quantity.CLOUD_BASE.column("", layer, 0));
    }
    return Set.copyOf(all);
  }

  private void decode() {
    put(Quantity.VISIBILITY.column(), visibilityMetres(number(groups.get(0), 3, 5)), 0);
    String wind = groups.get(1);
    int oktas = number(wind, 0, 1);
    put(
        Quantity.CLOUD_COVER.column(),
        oktas < 0 || oktas == OBSCURED ? -1 : (oktas * 25 + 1) / 2,
        0);
    int tens = number(wind, 1, 3);
    if (tens > 36 && tens != 99) {
      problems.add("the wind direction of '" + wind + "' exceeds 360 degrees");
    } else if (tens != 99) {
      put(Quantity.DIRECTION.column(), tens, -1);
    }
    at = 2;
    speed(Quantity.SPEED.column(), number(wind, 3, 5));
    if (!section1()) {
      return;
    }
    if (at + 1 < groups.size() && groups.get(at).startsWith("222")) {
      String water = groups.get(at + 1);
      if (isGroup(water) && water.startsWith("0") && number(water, 1, 2) >= 0) {
        signed(Quantity.WATER_TEMPERATURE.column(), number(water, 1, 2) % 2, number(water, 2, 5));
      }
    }
    while (at < groups.size() && !isSection(groups.get(at))) {
      at++;
    }
    if (at < groups.size() && groups.get(at++).equals("333")) {
      section3();
    }
  }

  /** False if the groups are out of order, so that nothing after them can be trusted. */
  private boolean section1() {
    char last = '0';
    for (; at < groups.size(); at++) {
      String group = groups.get(at);
      if (isSection(group) || group.startsWith("222")) {
        break;
      }
      if (!isUsable(group)) {
        continue;
      }
      if (group.charAt(0) <= last) {
        return outOfOrder(group);
      }
      last = group.charAt(0);
      switch (last) {
        case '1' -> temperature(Quantity.TEMPERATURE.column(), group);
        case '2' -> moisture(group);
        case '3' -> pressure(Quantity.PRESSURE, group);
        case '4' -> seaLevelOrGeopotential(group);
        case '5' -> tendency(group);
        case '6' -> precipitation(group);
        case '7' -> weather(group);
        default -> {}
      }
    }
    return true;
  }

  private void section3() {
    int end = at;
    // 80000 introduces regional groups.
    while (end < groups.size() && !isSection(groups.get(end)) && !groups.get(end).equals("80000")) {
      end++;
    }
    char last = '/';
    int layers = 0;
    int gustSeconds = DryReports.synopticHours(hour) * HOUR;
    while (at < end) {
      String group = groups.get(at++);
      if (!isUsable(group)) {
        continue;
      }
      char kind = group.charAt(0);
      if (last == '9' && group.startsWith("00")) {
        continue;
      }
      if (kind < last || (kind == last && "5689".indexOf(kind) < 0)) {
        outOfOrder(group);
        return;
      }
      last = kind;
      switch (kind) {
        case '1' -> temperature(Quantity.MAXIMUM.column(extremeHours(true) * HOUR), group);
        case '2' -> temperature(Quantity.MINIMUM.column(extremeHours(false) * HOUR), group);
        case '4' -> snow(number(group, 2, 5));
        case '5' -> supplementary(group, end);
        case '6' -> precipitation(group);
        case '7' -> dailyPrecipitation(number(group, 1, 5));
        case '8' -> cloudLayer(layers++, group);
        case '9' -> gustSeconds = special(group, gustSeconds);
        default -> {}
      }
    }
  }

  private boolean outOfOrder(String group) {
    problems.add(
        "the group '" + group + "' is out of order; it and those after it are not decoded");
    return false;
  }

  /** Whether a group has its indicator; reports one that is malformed. */
  private boolean isUsable(String group) {
    if (!isGroup(group)) {
      problems.add("'" + group + "' is not a group of five digits");
      return false;
    }
    return group.charAt(0) != '/';
  }

  /** A speed of 99 units or more follows in a group 00fff. */
  private void speed(Column column, int ff) {
    int speed = ff;
    if (ff == 99 && at < groups.size() && groups.get(at).startsWith("00")) {
      speed = isGroup(groups.get(at)) ? number(groups.get(at), 2, 5) : -1;
      at++;
    }
    switch (windIndicator) {
      case 0, 1 -> put(column, speed, 0);
      case 3, 4 -> put(column.withUnit(KNOTS), speed, 0);
      default -> {
        if (speed >= 0) {
          problems.add(
              "the group after AAXX gives no unit of wind speed; it must end in 0, 1, 3 or 4");
        }
      }
    }
  }

  private void temperature(Column column, String group) {
    int sign = number(group, 1, 2);
    if (sign > 1) {
      problems.add("the sign of the temperature '" + group + "' is neither 0 nor 1");
    } else if (sign >= 0 && group.endsWith("/") && number(group, 2, 4) >= 0) {
      cells.put(column, "" + (sign == 1 ? -1 : 1) * number(group, 2, 4)); // whole degrees
    } else if (sign >= 0) {
      signed(column, sign, number(group, 2, 5));
    }
  }

  private void moisture(String group) {
    if (group.charAt(1) == '9') {
      put(Quantity.HUMIDITY.column(), number(group, 2, 5), 0);
    } else {
      temperature(Quantity.DEW_POINT.column(), group);
    }
  }

  /** The group omits the thousand. */
  private void pressure(Quantity quantity, String group) {
    int tenths = number(group, 1, 5);
    put(quantity.column(), tenths >= 0 && tenths < 1_000 ? tenths + 10_000 : tenths, 1);
  }

  /** High stations give the height of a standard level (table 0264) without its thousands. */
  private void seaLevelOrGeopotential(String group) {
    int hhh = number(group, 2, 5);
    if (hhh < 0) {
      return;
    }
    switch (group.charAt(1)) {
      case '0', '9' -> pressure(Quantity.SEA_LEVEL_PRESSURE, group);
      case '1' -> cells.put(Quantity.HEIGHT_1000.column(), "" + (hhh < 500 ? hhh : 500 - hhh));
      case '2' -> height(Quantity.HEIGHT_925, hhh, 200);
      case '8' -> height(Quantity.HEIGHT_850, hhh, 850);
      case '7' -> height(Quantity.HEIGHT_700, hhh, 2_350);
      case '5' -> height(Quantity.HEIGHT_500, hhh, 5_000);
      default -> problems.add("'" + group + "' is neither a sea level pressure nor a geopotential");
    }
  }

  private void height(Quantity level, int hhh, int lowestMetres) {
    put(level.column(), lowestMetres + Math.floorMod(hhh - lowestMetres, 1_000), 0);
  }

  private void tendency(String group) {
    int character = number(group, 1, 2);
    if (character >= 0 && character <= 8) {
      put(Quantity.PRESSURE_CHARACTER.column(3 * HOUR), character, 0);
      signed(Quantity.PRESSURE_CHANGE.column(3 * HOUR), character / 5, number(group, 2, 5));
    }
  }

  /** Table 3590. */
  private void precipitation(String group) {
    int amount = number(group, 1, 4);
    int hours = PRECIPITATION_HOURS[Math.max(0, number(group, 4, 5))];
    if (group.endsWith("/") && DryReports.isIndian(station)) {
      hours = DryReports.hoursSince0300(hour);
    }
    Column column = Quantity.PRECIPITATION.column(hours * HOUR);
    if (hours == 0) {
      if (amount > 0) {
        problems.add("the precipitation '" + group + "' states no period");
      }
    } else if (amount == 990) {
      cells.put(column, Trace.CODE.toString());
    } else {
      put(column, amount > 990 ? amount - 990 : amount, amount > 990 ? 1 : 0);
    }
  }

  private void dailyPrecipitation(int tenths) {
    if (tenths == 9_999) {
      cells.put(Quantity.PRECIPITATION.column(DAY), Trace.CODE.toString());
    } else {
      put(Quantity.PRECIPITATION.column(DAY), tenths, 1);
    }
  }

  private void weather(String group) {
    int code = number(group, 1, 3);
    boolean automaticTable = groups.get(0).charAt(1) == '7';
    put(Quantity.WEATHER.column(), code >= 0 && automaticTable ? code + 100 : code, 0);
  }

  /** The period is not coded but regional practice (volume II); the index shows the region. */
  private int extremeHours(boolean maximum) {
    if (station / 10_000 == 7) {
      return switch (hour) {
        case 0 -> maximum ? 12 : 18;
        case 12 -> maximum ? 24 : 12;
        case 18 -> maximum ? 12 : 24;
        default -> 24;
      };
    }
    boolean southWestPacific = station >= 90_000 || (station >= 48_600 && station < 48_800);
    return southWestPacific ? 24 : 12;
  }

  /** Table 3889: 997 is less than 0.5 cm; 998, a broken cover, and 999 have no depth. */
  private void snow(int centimetres) {
    if (centimetres == 997) {
      cells.put(Quantity.SNOW_DEPTH.column(), Trace.CODE.toString());
    } else if (centimetres < 997) {
      put(Quantity.SNOW_DEPTH.column(), centimetres, 2);
    }
  }

  /** The groups 5j1j2j3j4, table 2061. */
  private void supplementary(String group, int end) {
    if (group.startsWith("58") || group.startsWith("59")) {
      signed(Quantity.PRESSURE_CHANGE.column(DAY), group.charAt(1) - '8', number(group, 2, 5));
    } else if (group.startsWith("554") || group.startsWith("555")) {
      // Net short-wave or direct radiation, whose value follows.
      at += at < end && groups.get(at).startsWith("4") ? 1 : 0;
    } else if (group.startsWith("55")) {
      boolean hourly = group.charAt(2) == '3';
      int tenths = number(group, hourly ? 3 : 2, 5);
      if (tenths > (hourly ? 10 : 240)) {
        problems.add("the sunshine of '" + group + "' is longer than its period");
      } else if (tenths >= 0) {
        put(Quantity.SUNSHINE.column(hourly ? HOUR : DAY), tenths * 360, 0);
      }
      radiation(hourly, end);
    }
  }

  /** The groups after sunshine, in kJ/m2 of an hour or J/cm2 of a day, look like groups 0 to 6. */
  private void radiation(boolean hourly, int end) {
    for (; at < end && isRadiation(groups.get(at), end); at++) {
      String group = groups.get(at);
      if (group.startsWith("2") || group.startsWith("3")) {
        Quantity kind =
            group.startsWith("2") ? Quantity.GLOBAL_RADIATION : Quantity.DIFFUSE_RADIATION;
        put(kind.column(hourly ? HOUR : DAY), number(group, 1, 5), hourly ? -3 : -4);
      }
    }
  }

  private boolean isRadiation(String group, int end) {
    if (!isGroup(group)) {
      return false;
    }
    if (group.startsWith("6")) {
      // iR says whether the section has a precipitation group, which is then its last group 6.
      return "027".indexOf(groups.get(0).charAt(0)) < 0
          || groups.subList(at + 1, end).stream().anyMatch(later -> later.startsWith("6"));
    }
    return group.compareTo("55") < 0;
  }

  /** Table 1677. */
  private void cloudLayer(int layer, String group) {
    int code = number(group, 3, 5);
    // With an amount of 9, the height is the vertical visibility.
    if (layer < Quantity.LAYERS_MAX && code >= 0 && group.charAt(1) != '9') {
      int metres = code >= 90 ? COARSE_CLOUD_METRES[code - 90] : steps(code) * 30;
      put(Quantity.CLOUD_BASE.column("", layer, 0), metres, 0);
    }
  }

  /**
   * The groups 9SpSpspsp, table 3778.
   *
   * @param seconds the period of a gust: that of past weather, or of a group 907tt; 0 if unknown
   * @return that period for the groups that follow
   */
  private int special(String group, int seconds) {
    int value = number(group, 3, 5);
    if (group.startsWith("907")) {
      return value > 0 && value <= 60 ? value * 360 : 0;
    }
    if (group.startsWith("910")) {
      speed(Quantity.GUST.column(GUST_SECONDS), value);
    } else if (group.startsWith("911") && seconds > 0) {
      speed(Quantity.GUST.column(seconds), value);
    }
    return seconds;
  }

  /** The lower bound of a class; negative for none. */
  private static int visibilityMetres(int code) {
    return code >= 90 ? COARSE_VISIBILITY_METRES[code - 90] : steps(code) * 100;
  }

  /** The scale that tables 1677 and 4377 share below 90, in its finest step; negative for none. */
  private static int steps(int code) {
    if (code <= 50) {
      return code;
    }
    return code < 56 ? -1 : code <= 80 ? (code - 50) * 10 : 300 + (Math.min(code, 88) - 80) * 50;
  }

  /** Stores a number with so many decimals; a negative one stands for none. */
  private void put(Column column, int unscaled, int decimals) {
    if (unscaled >= 0) {
      cells.put(column, BigDecimal.valueOf(unscaled, decimals).toPlainString());
    }
  }

  /** Stores tenths, with a sign that is 1 for negative. */
  private void signed(Column column, int sign, int tenths) {
    if (tenths >= 0) {
      cells.put(column, BigDecimal.valueOf(sign == 1 ? -tenths : tenths, 1).toPlainString());
    }
  }

  /** Whether a group can be iRixhVV; Russia extends iR to 8. */
  private static boolean isIndicators(String group) {
    return number(group, 0, 1) <= 8 && number(group, 1, 2) <= 7;
  }

  private static boolean isSection(String group) {
    return group.equals("333") || group.equals("444") || group.equals("555");
  }

  private static boolean isGroup(String group) {
    for (int i = 0; i < group.length(); i++) {
      if (group.charAt(i) < '/' || group.charAt(i) > '9') {
        return false;
      }
    }
    return group.length() == 5;
  }

  /** The number in a part of a group; -1 if it has a solidus. */
  private static int number(String group, int from, int to) {
    int solidus = group.indexOf('/', from);
    return solidus >= 0 && solidus < to ? -1 : Integer.parseInt(group, from, to, 10);
  }
}
