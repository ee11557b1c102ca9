package org.mesohub.weather.statistics.index;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.DegreeDays;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.Threshold;
import org.mesohub.weather.statistics.series.Digits;

/**
 * A quantity that has one value a day.
 *
 * @param unit of its values; empty if it is not known
 * @param englishUnit in which {@code units=english} shows them
 * @param needs each is a list of variables or elements of the daily summary, one of which a station
 *     must have
 * @param measures the statistics of those variables that it reads
 */
record Element(
    String name,
    Kind kind,
    String unit,
    String englishUnit,
    List<List<String>> needs,
    Set<Measure> measures,
    Function<StationDays, Daily> compute) {

  enum Kind {
    /** Averaged over a period. */
    LEVEL,
    /** A difference of temperatures, which converts without an offset. */
    DIFFERENCE,
    /** Added over a period. */
    AMOUNT
  }

  static final String TEMPERATURE = "air_temperature";
  static final List<String> HIGHS = List.of(TEMPERATURE + ".max");
  static final List<String> LOWS = List.of(TEMPERATURE + ".min");
  static final String WIND = "wind_speed.mean";
  static final String CELSIUS = "Cel";
  static final String FAHRENHEIT = "[degF]";
  static final String INCH = "[in_i]";

  /** Other heights, such as that of a grass minimum, give other quantities. */
  static final Predicate<InputSeries> IN_SCREEN =
      track -> Double.isNaN(track.level) || (track.level >= 1 && track.level <= 3);

  private static final Set<Measure> EXTREMES = Set.of(Measure.MIN, Measure.MAX, Measure.MEAN);

  private static final Set<Measure> TOTALS =
      Set.of(
          Measure.SUM,
          Measure.FIRST_TIME,
          Measure.LAST_TIME,
          Measure.LONG_SUM,
          Measure.LONG_START,
          Measure.LONG_END);

  static final Element TX = temperature("TX", HIGHS.get(0), Measure.MAX);
  static final Element TN = temperature("TN", LOWS.get(0), Measure.MIN);
  static final Element TM = temperature("TM", TEMPERATURE + ".midrange", Measure.MEAN);

  private static final Map<String, Element> NAMED =
      Stream.concat(
              Stream.of(
                  TX,
                  TN,
                  TM,
                  new Element(
                      "DTR",
                      Kind.DIFFERENCE,
                      CELSIUS,
                      FAHRENHEIT,
                      List.of(HIGHS, LOWS),
                      EXTREMES,
                      Element::range),
                  ofVariable("RR", Subject.PRECIPITATION, null, Measure.SUM, "mm", INCH),
                  new Element(
                      "Chill",
                      Kind.AMOUNT,
                      "h",
                      "h",
                      List.of(List.of(TEMPERATURE)),
                      Set.of(Measure.CHILL_HOURS),
                      days -> days.read(TEMPERATURE, "", IN_SCREEN, Measure.CHILL_HOURS))),
              Evaporation.ELEMENTS.stream())
          .collect(Collectors.toMap(one -> one.name.toLowerCase(Locale.ROOT), one -> one));

  private static final String DEGREES = "(-?[0-9]{1,3}(?:\\.[0-9]{1,3})?[CF]?)";
  private static final Pattern DEGREE_DAYS =
      Pattern.compile("(?i)(GDD|HDD|CDDcold)(?:" + DEGREES + "(?:-" + DEGREES + ")?)?");
  private static final Pattern VARIABLE = Pattern.compile("(\\w+?)(?:\\.(min|max|mean|sum))?");

  /** For messages. */
  static final String NAMES =
      "TX, TN, TM, DTR, RR, GDD, HDD, CDDcold, Chill, ET0, ETos, ETrs, VPD, or a variable such as wind_speed.max";

  /**
   * Null for a name that is neither an element nor a variable of the dictionary, unless it has a
   * statistic. Throws {@link InvalidQueryException}.
   */
  static @Nullable Element parse(String text, boolean english) {
    Element named = NAMED.get(text.toLowerCase(Locale.ROOT));
    Matcher degrees = DEGREE_DAYS.matcher(text);
    Matcher variable = VARIABLE.matcher(text);
    if (named != null) {
      return named;
    }
    if (degrees.matches()) {
      return degreeDays(degrees, english);
    }
    return variable.matches() ? variable(text, variable.group(1), variable.group(2)) : null;
  }

  /** The word of a basis that says that its incomplete days were used. */
  String incomplete() {
    return "incomplete_" + name;
  }

  Daily of(StationDays days) {
    return days.memo(name, compute);
  }

  String unitIn(DisplayUnits system) {
    return unit.equals("m/s") ? system.speedUnit() : system.isEnglish() ? englishUnit : unit;
  }

  /** Converts a value, or a mean or total of values. */
  double convert(double value, DisplayUnits system) {
    double offset = kind == Kind.LEVEL ? 0 : Units.convert(0, unit, unitIn(system));
    return Units.convert(value, unit, unitIn(system)) - offset;
  }

  /** Converts a threshold in another unit. */
  double from(double value, String other) {
    double offset = kind == Kind.LEVEL ? 0 : Units.convert(0, other, unit);
    return Digits.round(Units.convert(value, other, unit) - offset);
  }

  private static Element temperature(String name, String element, Measure measure) {
    return new Element(
        name,
        Kind.LEVEL,
        CELSIUS,
        FAHRENHEIT,
        List.of(List.of(element)),
        Set.of(measure),
        days -> days.read(element, CELSIUS, IN_SCREEN, measure));
  }

  private static Daily range(StationDays days) {
    Daily lows = TN.of(days);
    Daily highs = TX.of(days);
    var result = new Daily(days.span());
    for (int day = result.span.from(); day < result.span.to(); day++) {
      double value = highs.get(day) - lows.get(day);
      result.offer(day, Digits.round(value), lows.marks(day) | highs.marks(day));
    }
    return result;
  }

  /** They are in the unit of their base, which their name states. */
  private static Element degreeDays(Matcher parts, boolean english) {
    String type = parts.group(1).toUpperCase(Locale.ROOT).replace("COLD", "cold");
    boolean growing = type.equals("GDD");
    String written = parts.group(2) == null ? "" : parts.group(2).toUpperCase(Locale.ROOT);
    boolean fahrenheit = written.endsWith("F") || (english && !written.endsWith("C"));
    String unit = fahrenheit ? FAHRENHEIT : CELSIUS;
    double base =
        (written.isEmpty() ? DegreeDays.defaultBase(growing, unit) : Threshold.of(written))
            .in(unit, DegreeDays.BASE_MAX);
    double cap = parts.group(3) == null ? Double.NaN : Threshold.of(parts.group(3)).in(unit);
    if (parts.group(3) != null && (!growing || cap <= base)) {
      throw new InvalidQueryException(
          "index: only GDD has a cap, and it must be above the base, as in GDD50F-86F");
    }
    String letter = fahrenheit ? "F" : "C";
    String name =
        type + plain(base) + letter + (Double.isNaN(cap) ? "" : "-" + plain(cap) + letter);
    Units.Conversion in = Units.conversion(CELSIUS, unit);
    return new Element(
        name,
        Kind.AMOUNT,
        unit,
        unit,
        Double.isNaN(cap) ? TM.needs : List.of(HIGHS, LOWS, TM.needs.get(0)),
        EXTREMES,
        days -> {
          Daily means = TM.of(days);
          Daily lows = TN.of(days).measured();
          Daily highs = TX.of(days).measured();
          var result = new Daily(days.span());
          for (int day = result.span.from(); day < result.span.to(); day++) {
            double mean = in.apply(means.get(day));
            double value =
                type.equals("HDD")
                    ? DegreeDays.below(base, mean)
                    : DegreeDays.above(
                        base, cap, in.apply(lows.get(day)), mean, in.apply(highs.get(day)));
            result.offer(
                day, fahrenheit ? converted(value) : Digits.round(value), means.marks(day));
          }
          return result;
        });
  }

  /** Hides the rounding of a value that was converted to metric units and back. */
  static double converted(double value) {
    return Math.rint(value * 1e4) / 1e4 + 0.0;
  }

  static String plain(double number) {
    return BigDecimal.valueOf(Math.rint(number * 1e3) / 1e3).stripTrailingZeros().toPlainString();
  }

  private static @Nullable Element variable(String text, String name, @Nullable String statistic) {
    Matcher suffixed = InputSeries.NAME.matcher(name);
    InputSeries.Identity series = null;
    String id = id(name);
    if (id == null && suffixed.matches() && id(suffixed.group(1)) != null) {
      id = id(suffixed.group(1));
      series = InputSeries.Identity.of(suffixed);
    }
    if (id == null && statistic == null) {
      return null;
    }
    id = id == null ? name : id;
    boolean isAmount = Subject.isAmount(id);
    if (isAmount && series != null) {
      throw new InvalidQueryException(
          "index: amounts are totalled from all their reports; write "
              + id
              + " instead of "
              + name);
    }
    Measure measure =
        statistic == null
            ? (isAmount ? Measure.SUM : Measure.MEAN)
            : Measure.valueOf(statistic.toUpperCase(Locale.ROOT));
    var known = VariableDictionary.variable(id);
    if (id.endsWith("_from_direction")
        || (known.isPresent() && isAmount != (measure == Measure.SUM))) {
      throw new InvalidQueryException(
          "index: %s has no daily %s; %s"
              .formatted(
                  name,
                  measure.name().toLowerCase(Locale.ROOT),
                  id.endsWith("_from_direction")
                      ? "use stats for directions"
                      : isAmount ? "use its sum" : "use its min, max or mean"));
    }
    return ofVariable(
        text,
        id,
        series,
        measure,
        known.map(one -> VariableDictionary.unit(one, UnitSystem.METRIC)).orElse(""),
        known.map(one -> VariableDictionary.unit(one, UnitSystem.ENGLISH)).orElse(""));
  }

  private static @Nullable String id(String name) {
    return VariableDictionary.named(name)
        .map(named -> named.variable().id())
        .or(() -> VariableNames.common(name).stream().findFirst())
        .orElse(null);
  }

  /**
   * @param series one level, sensor or interval; null for the usual one
   */
  private static Element ofVariable(
      String name,
      String id,
      InputSeries.@Nullable Identity series,
      Measure measure,
      String unit,
      String englishUnit) {
    Optional<Subject> daily =
        Subject.ofElement(id + "." + measure.name().toLowerCase(Locale.ROOT))
            .filter(any -> series == null);
    String subject =
        daily.map(Subject::name).orElse(Subject.isPrecipitation(id) ? Subject.PRECIPITATION : id);
    boolean isGust = daily.filter(Subject::isGust).isPresent();
    boolean needsScreen =
        measure != Measure.MEAN
            && !Subject.extremes(id).isEmpty()
            && VariableDictionary.usualLevel(id).equals("2");
    Predicate<InputSeries> usable =
        series != null ? series::selects : needsScreen ? IN_SCREEN : any -> true;
    return new Element(
        name,
        measure == Measure.SUM ? Kind.AMOUNT : Kind.LEVEL,
        unit,
        englishUnit,
        List.of(isGust ? List.of(subject, WIND) : List.of(subject)),
        isGust ? EXTREMES : measure == Measure.SUM ? TOTALS : Set.of(measure),
        days -> {
          Daily values = days.read(subject, unit, usable, measure);
          return isGust ? withGustlessDays(values, days) : values;
        });
  }

  /** A station that reports gusts only when there are any misses no day on which it has wind. */
  private static Daily withGustlessDays(Daily gusts, StationDays days) {
    Daily winds = days.read(WIND, "", any -> true, Measure.MEAN);
    for (int day = winds.span.from(); day < winds.span.to(); day++) {
      if (winds.has(day)) {
        gusts.measured().offer(day, Double.NEGATIVE_INFINITY, 0);
      }
    }
    return gusts;
  }
}
