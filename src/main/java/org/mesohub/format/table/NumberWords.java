package org.mesohub.format.table;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Trace;

/** The words that stand for numbers in some columns: compass points, a trace, a lower bound. */
final class NumberWords {

  private static final BigDecimal POINT_DEGREES = new BigDecimal("22.5");
  private static final Set<String> NO_DIRECTION =
      Set.of(
          "VRB",
          "VAR",
          "VARIABLE",
          "CALM",
          "CALMA",
          "CALME",
          "CALMO",
          "WINDSTILLE",
          "VARIABEL",
          "VARIABILE",
          "C",
          "静穏",
          "CALM, NO WIND",
          "VARIABLE WIND DIRECTION",
          "ШТИЛЬ, БЕЗВЕТРИЕ",
          "ПЕРЕМЕННОЕ НАПРАВЛЕНИЕ");

  private static final Pattern AT_LEAST =
      Pattern.compile("([0-9]{1,5}(?:\\.[0-9])?) (?:AND MORE|И БОЛЕЕ)");

  private static final Set<String> DRY = Set.of("NO PRECIPITATION", "ОСАДКОВ НЕТ");
  private static final Set<String> TRACES =
      Set.of("T", "TR", "IP", "TRAZA", "SPUR", "TRACE", "TRACE OF PRECIPITATION", "СЛЕДЫ ОСАДКОВ");

  /**
   * In English, German, Dutch, French, Spanish, Portuguese, Italian, Russian, Japanese and Chinese.
   */
  private static final Pattern CARDINAL =
      Pattern.compile(
          "(NORTH|NORTE|NOO?RD(?:EN)?|NOR|СЕВЕР[АО]|北)|(SOUTH|(?:S[UÜ]|SUE|ZUI)D(?:EN)?|SUR|SUL|ЮГ[АО]|南)"
              + "|(WEST(?:EN)?|OESTE|OUEST|OVEST|ЗАПАД[АО]|西)|(EAST|L?ESTE|EST|OO?ST(?:EN)?|东|ВОСТОК[АО]|東)"
              + "|^WIND BLOWING FROM THE |^ВЕТЕР, ДУЮЩИЙ С |[- ]");

  /** The letters for north, east, south and west in various languages. */
  private static final List<String> ALPHABETS =
      List.of("NESW", "NOSW", "NESO", "NLSO", "NOZW", "NØSV", "NÖSV", "NOSV", "SVJZ", "СВЮЗ");

  private NumberWords() {}

  /**
   * The English for a column's compass points, in the languages that explain most of its cells. An
   * O that they leave to be east or west translates to no point.
   */
  static Map<String, String> points(Stream<String> cells) {
    List<String> words = cells.map(cell -> cell.toUpperCase(Locale.ROOT)).toList();
    Map<String, String> english = new HashMap<>();
    long most = -1;
    for (String letters : ALPHABETS) {
      Map<String, String> own = new HashMap<>();
      for (String point : Compass.POINTS) {
        var word = new StringBuilder();
        point.chars().forEach(letter -> word.append(letters.charAt("NESW".indexOf(letter))));
        own.put(word.toString(), point);
      }
      if (letters.equals("NESO")) {
        own.put("L", "E"); // Portuguese has L beside NE and SE
      }
      // A lone V may be a variable wind.
      long explained =
          words.stream().filter(word -> own.containsKey(word) && !word.equals("V")).count();
      if (explained > most) {
        most = explained;
        english = own;
      } else if (explained == most && !english.keySet().containsAll(Compass.POINTS)) {
        english.entrySet().retainAll(own.entrySet());
      }
    }
    return english;
  }

  /** The number that a word means in a column; null if none. */
  static @Nullable BigDecimal number(Column column, String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    if (isDirection(column)) {
      int point = Compass.POINTS.indexOf(upper);
      if (point < 0) {
        point = Compass.POINTS.indexOf(CARDINAL.matcher(upper).replaceAll(NumberWords::letter));
      }
      // North is 360, because 0 means calm in most archives.
      return point < 0
          ? null
          : POINT_DEGREES
              .multiply(BigDecimal.valueOf(point == 0 ? 16 : point))
              .stripTrailingZeros();
    }
    if (upper.equals("CALM") && column.variable().equals("wind_speed")) {
      return BigDecimal.ZERO;
    }
    if (column.variable().equals("visibility_in_air")) {
      Matcher bound = AT_LEAST.matcher(upper);
      return bound.matches() ? new BigDecimal(bound.group(1)) : null;
    }
    if (DRY.contains(upper) && Trace.occursIn(column.variable())) {
      return BigDecimal.ZERO;
    }
    return TRACES.contains(upper) ? trace(column) : null;
  }

  private static String letter(MatchResult cardinal) {
    for (int group = 1; group <= cardinal.groupCount(); group++) {
      if (cardinal.group(group) != null) {
        return "NSWE".substring(group - 1, group);
      }
    }
    return "";
  }

  /** Whether a word says that the wind has no direction. */
  static boolean isNoDirection(Column column, String word) {
    return isDirection(column) && NO_DIRECTION.contains(word.toUpperCase(Locale.ROOT));
  }

  static boolean isDirection(Column column) {
    return column.variable().endsWith("from_direction");
  }

  private static @Nullable BigDecimal trace(Column column) {
    if (!Trace.occursIn(column.variable())) {
      return null;
    }
    Trace trace = Trace.of(column);
    Decimal code = trace == null ? Trace.CODE : trace.code();
    return BigDecimal.valueOf(code.unscaled(), code.scale());
  }
}
