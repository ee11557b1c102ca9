package org.mesohub.weather.statistics.index;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;

/**
 * An operation on the days of an element that meet a criterion, written as {@code count(TN<0)}.
 *
 * @param name of its column
 * @param criterion null for all days
 * @param days the argument of an operation that {@link Operation#takesDays}
 */
record Index(
    String name, Operation operation, Element element, @Nullable Criterion criterion, int days) {

  /** The core indices of ETCCDI. Its Rnnmm stands for any threshold; the default is Climpact's. */
  private static final Map<String, String> CORE =
      table(
          """
          FD count(TN<0C)           SU count(TX>25C)          ID count(TX<0C)
          TR count(TN>20C)          GSL season6(TM>5C)        TXx max(TX)
          TNx max(TN)               TXn min(TX)               TNn min(TN)
          TN10p percent(TN<p10)     TX10p percent(TX<p10)     TN90p percent(TN>p90)
          TX90p percent(TX>p90)     WSDI spells6(TX>p90)      CSDI spells6(TN<p10)
          DTR mean(DTR)             Rx1day max(RR)            Rx5day window5(RR)
          SDII mean(RR>=1mm)        R10mm count(RR>=10mm)     R20mm count(RR>=20mm)
          R30mm count(RR>=30mm)     CDD spell(RR<1mm)         CWD spell(RR>=1mm)
          R95p sum(RR>p95)          R99p sum(RR>p99)          PRCPTOT sum(RR>=1mm)
          """);

  private static final Map<String, String> OTHERS =
      table(
          """
          FirstFrost first_autumn(TN<0C)    LastFrost last_spring(TN<0C)    CDDend spell_end(RR<1mm)
          TXm mean(TX)    TNm mean(TN)    TMm mean(TM)    R95pTOT sum(RR>p95)    R99pTOT sum(RR>p99)
          """);

  /** Names with a number, and what they stand for. */
  private static final Map<Pattern, String> NUMBERED =
      Map.of(
          Pattern.compile("(?i)R([0-9]{1,4}(?:\\.[0-9]{1,2})?)mm"), "count(RR>=$1mm)",
          Pattern.compile("(?i)Rx([0-9]{1,3})day"), "window$1(RR)");

  private static final Pattern ALIAS = Pattern.compile("([A-Za-z]\\w{0,63})=(.+)");
  private static final Pattern FORM =
      Pattern.compile(
          "([a-z_]+)([0-9]{0,3})\\(([\\w.-]+)(?:([<>]=?)(p?)(-?[0-9]{1,7}(?:\\.[0-9]{1,6})?)([^)]*))?\\)");

  private static final int LENGTH_MAX = 200;
  private static final int DAYS_MAX = 366;

  private static Map<String, String> table(String text) {
    String[] words = text.strip().split("\\s+", -1);
    var table = new LinkedHashMap<String, String>();
    for (int i = 0; i < words.length; i += 2) {
      table.put(words[i], words[i + 1]);
    }
    return table;
  }

  /** Whether a text stands for all core indices. */
  static boolean isCore(String text) {
    return text.equalsIgnoreCase("all") || text.equalsIgnoreCase("etccdi");
  }

  /**
   * The indices that a text stands for. Throws {@link InvalidQueryException}.
   *
   * @param units of thresholds that state none
   */
  static List<Index> parse(String written, DisplayUnits units) {
    String text = written.replace(" ", "");
    if (text.length() > LENGTH_MAX) {
      throw new InvalidQueryException("index: more than " + LENGTH_MAX + " characters; shorten it");
    }
    if (isCore(text)) {
      return CORE.keySet().stream().map(name -> one(name, units)).toList();
    }
    Matcher alias = ALIAS.matcher(text);
    return List.of(
        alias.matches() ? one(alias.group(2), units).named(alias.group(1)) : one(text, units));
  }

  private Index named(String other) {
    return new Index(other, operation, element, criterion, days);
  }

  private static Stream<Map.Entry<String, String>> known() {
    return Stream.concat(CORE.entrySet().stream(), OTHERS.entrySet().stream());
  }

  private static Index one(String text, DisplayUnits units) {
    var listed = known().filter(entry -> entry.getKey().equalsIgnoreCase(text)).findFirst();
    if (listed.isPresent()) {
      return expression(listed.get().getValue(), units).named(listed.get().getKey());
    }
    for (Map.Entry<Pattern, String> entry : NUMBERED.entrySet()) {
      Matcher number = entry.getKey().matcher(text);
      if (number.matches()) {
        return expression(number.replaceFirst(entry.getValue()), units).named(text);
      }
    }
    if (text.contains("(")) {
      return expression(text, units);
    }
    Element element = Element.parse(text, units.isEnglish());
    if (element == null) {
      List<String> names = known().map(Map.Entry::getKey).toList();
      throw new InvalidQueryException(
          "index: '%s' is not an index; the closest is %s. Use all, %s, R25mm, Rx3day, an expression such as count(TX>=30), or %s"
              .formatted(
                  text,
                  Suggestions.nearest(text, names).get(0),
                  String.join(", ", names),
                  Element.NAMES));
    }
    Operation usual = element.kind() == Element.Kind.AMOUNT ? Operation.SUM : Operation.MEAN;
    return new Index(element.name(), usual, element, null, 0);
  }

  private static Index expression(String text, DisplayUnits units) {
    Matcher parts = FORM.matcher(text);
    Operation operation =
        Stream.of(Operation.values())
            .filter(one -> parts.matches() && one.word().equals(parts.group(1)))
            .findFirst()
            .orElseThrow(
                () -> invalid(text, "write it as count(TX>=30) or window3(RR), with " + words()));
    Element element = Element.parse(parts.group(3), units.isEnglish());
    if (element == null) {
      throw invalid(text, parts.group(3) + " is not an element; use " + Element.NAMES);
    }
    int days = parts.group(2).isEmpty() ? 0 : Integer.parseInt(parts.group(2));
    Criterion criterion = parts.group(4) == null ? null : criterion(parts, element, units);
    if (operation.takesDays() != (days > 0) || days > DAYS_MAX) {
      throw invalid(
          text, "only window, spells and season take 1 to 366 days, as in spells6(TX>30)");
    }
    if (criterion == null
        && operation.result != Operation.Result.VALUE
        && operation != Operation.COUNT) {
      throw invalid(
          text, "it needs a threshold, as in " + parts.group(1) + parts.group(2) + "(TX>30)");
    }
    if (operation == Operation.SEASON && criterion != null && criterion.isPercentile()) {
      throw invalid(text, "a season needs a fixed threshold, as in season6(TM>5)");
    }
    boolean adds = operation == Operation.SUM || operation == Operation.WINDOW;
    if (adds && element.kind() != Element.Kind.AMOUNT) {
      throw invalid(text, "only amounts can be added; use mean, or degree days such as GDD5C");
    }
    return new Index(columnName(text), operation, element, criterion, days);
  }

  private static Criterion criterion(Matcher parts, Element element, DisplayUnits units) {
    double number = Double.parseDouble(parts.group(6));
    String written = parts.group(7);
    if (!parts.group(5).isEmpty()) {
      if (number <= 0 || number >= 100 || !written.isEmpty()) {
        throw invalid(parts.group(), "a percentile lies between p0 and p100, as in p90");
      }
      if (element.kind() == Element.Kind.AMOUNT && !element.name().equals("RR")) {
        throw invalid(
            parts.group(), "of the amounts only RR has percentiles; use a fixed threshold");
      }
      return new Criterion(parts.group(4), number, true);
    }
    String usual = element.unitIn(units);
    String unit = written.isEmpty() ? usual : Units.code(written).orElse(written);
    if (!unit.equals(element.unit()) && !Units.convertible(unit, element.unit())) {
      throw invalid(
          parts.group(),
          "'%s' is not a unit of %s; leave it out".formatted(written, element.name()));
    }
    return new Criterion(parts.group(4), element.from(number, unit), false);
  }

  private static String columnName(String expression) {
    return expression
        .replace("<=", "_le_")
        .replace(">=", "_ge_")
        .replace("<", "_lt_")
        .replace(">", "_gt_")
        .replace(")", "")
        .replaceAll("[^\\w.-]", "_");
  }

  private static String words() {
    return Stream.of(Operation.values())
        .map(one -> one.word() + (one.takesDays() ? "N" : ""))
        .collect(Collectors.joining(", "));
  }

  private static InvalidQueryException invalid(String text, String cause) {
    return new InvalidQueryException(String.format(Locale.ROOT, "index: '%s': %s", text, cause));
  }

  boolean needsBase() {
    return criterion != null && criterion.isPercentile();
  }

  /** Whether a value lies beyond the threshold on the other side. */
  boolean opposes(double value) {
    return criterion != null
        && !Double.isNaN(value)
        && value != criterion.threshold()
        && !criterion.holds(value, criterion.threshold());
  }

  /** Whether it adds up all days or all wet days, so that the day of an amount does not matter. */
  boolean takesLongAmounts() {
    return (operation == Operation.SUM || operation == Operation.WINDOW)
        && (criterion == null
            || (criterion.follows(1) && !criterion.isPercentile() && criterion.threshold() <= 1));
  }
}
