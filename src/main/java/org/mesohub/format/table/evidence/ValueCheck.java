package org.mesohub.format.table.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question.Choice;
import org.mesohub.format.table.heading.AmbiguousHeadings;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/**
 * Compares the reading of a column with the quantiles of its values and those of its neighbours.
 */
public final class ValueCheck {
  /**
   * Where most values of a quantity lie, in the first of the units in which it is written. A storm
   * or a hot afternoon can reach {@code peak}.
   */
  private record Usual(double min, double max, double peak, List<String> units) {}

  private static final String STATION = "surface_air_pressure";
  private static final String SEA_LEVEL = "air_pressure_at_mean_sea_level";
  private static final Usual TEMPERATURE = new Usual(-85, 55, 60, List.of("Cel", "[degF]", "K"));
  private static final Usual HUMIDITY = new Usual(1.05, 110, 110, List.of("%", "1"));
  private static final Usual WIND =
      new Usual(0, 45, 90, List.of("m/s", "km/h", "[mi_i]/h", "[kn_i]"));
  private static final Usual PRESSURE =
      new Usual(300, 1090, 1090, List.of("hPa", "Pa", "kPa", "[in_i'Hg]", "mm[Hg]"));

  /** For a variable, the one that it cannot exceed. */
  private static final Map<String, String> UPPER =
      Map.of(
          "air_temperature_minimum", "air_temperature_maximum",
          "relative_humidity_minimum", "relative_humidity_maximum",
          "dew_point_temperature", "air_temperature",
          "wind_speed", "wind_speed_of_gust");

  /** How far weather moves the median pressure from that of the standard atmosphere. */
  private static final double WEATHER_HPA = 40;

  private static final int DOUBT_VALUES_MIN = 3;
  private static final int DECISIVE_VALUES_MIN = 24;

  /** A storm or a steady wind does not last this long. */
  private static final int WEATHER_DAYS = 3;

  private final ColumnReading reading;
  private final Column column;
  private final double[] sorted;
  private final ValueSample values;
  private final double days;

  /** The table's rows span {@code days}. */
  public ValueCheck(ColumnReading reading, ValueSample values, double days) {
    this.reading = reading;
    this.column = reading.column();
    this.sorted = values.sorted();
    this.values = values;
    this.days = days;
  }

  /**
   * @param statesUnit whether the input itself gives the column's unit, which is then only doubted
   * @param neighbours finds the table's only column of another variable
   */
  public @Nullable Finding finding(
      BooleanSupplier statesUnit, Function<String, @Nullable ValueCheck> neighbours) {
    String variable = column.variable();
    Finding found =
        switch (variable.replace("_minimum", "").replace("_maximum", "")) {
          case "air_temperature", "dew_point_temperature" -> otherUnit(TEMPERATURE);
          case "relative_humidity" -> otherUnit(HUMIDITY);
          case "wind_speed", "wind_speed_of_gust" -> otherUnit(WIND);
          case STATION, SEA_LEVEL, "altimeter_setting" -> otherUnit(PRESSURE);
          case "wind_from_direction", "wind_gust_from_direction" -> directionCode();
          default -> null;
        };
    if (found != null && statesUnit.getAsBoolean()) {
      return found.asDoubt();
    }
    if (found == null && UPPER.containsKey(variable)) {
      found = exceeding(neighbours.apply(UPPER.get(variable)));
    }
    return found == null ? otherMeaning(neighbours) : found;
  }

  private @Nullable Finding otherMeaning(Function<String, @Nullable ValueCheck> neighbours) {
    return switch (column.variable()) {
      case STATION -> stationPressure(neighbours.apply("surface_altitude"));
      case SEA_LEVEL, "altimeter_setting" -> seaLevelPressure();
      case "air_temperature" ->
          reading.name().equals("TA_F") && !reading.isStated()
              ? Finding.doubt(
                  "in FLUXNET's files, _F means gap-filled and the unit is °C", reading.in("Cel"))
              : tooHigh(45, "Cel", "[degF]");
      case "wind_speed" -> tooHigh(25, "m/s", "km/h");
      case "wind_speed_of_gust" ->
          column.intervalSeconds() >= 86_400
                  && !reading.isStated()
                  && AmbiguousHeadings.isMaximumWind(Heading.of(reading.name()))
              ? Finding.doubt(
                  "it may be the highest mean wind",
                  reading.as("wind_speed_maximum", "the highest mean wind"))
              : null;
      default -> null;
    };
  }

  private @Nullable Finding otherUnit(Usual usual) {
    String unit = usual.units.get(0);
    boolean isUnusual = quantile(0.75, unit) > usual.max || quantile(0.9, unit) < usual.min;
    // A failed sensor repeats a few values.
    if (!isUnusual || distinct() < DOUBT_VALUES_MIN) {
      return null;
    }
    List<Choice> fitting = new ArrayList<>();
    List<String> units = usual.units.stream().filter(other -> fits(usual, other, 1)).toList();
    units.forEach(other -> fitting.add(reading.in(other)));
    if (areWhole() && fits(usual, column.unit(), 0.1)) {
      fitting.add(reading.scaled("0.1", "tenths"));
    } else if (areWhole() && fitting.isEmpty() && fits(usual, column.unit(), 0.01)) {
      fitting.add(reading.scaled("0.01", "hundredths"));
    }
    String reason =
        "most of its values lie from %s to %s, which suggests %s"
            .formatted(
                quantile(0.1),
                quantile(0.9),
                String.join(" or ", fitting.stream().map(Choice::label).toList()));
    boolean isClear =
        days >= WEATHER_DAYS
            || quantile(0.75, unit) > usual.peak
            || quantile(0.9, unit) < usual.min;
    if (fitting.isEmpty()) {
      return null;
    }
    boolean proposes = isClear && fitting.size() == 1;
    return new Finding(reason, isClear && isAmple(), proposes, fitting)
        .pointingTo(proposes && !units.isEmpty() ? column.withUnit(units.get(0)) : null);
  }

  private boolean fits(Usual usual, String unit, double factor) {
    Units.Conversion conversion = Units.conversion(unit, usual.units.get(0));
    return conversion.apply(factor * quantile(0.05)) >= usual.min
        && conversion.apply(factor * quantile(0.95)) <= usual.max;
  }

  private @Nullable Finding tooHigh(int limit, String unit, String other) {
    return sorted.length >= DECISIVE_VALUES_MIN && quantile(0.5, unit) > limit
        ? Finding.doubt(
            PutCode.VALUES_EXCEED_UNIT.of(limit, new Argument.Unit(unit)),
            column.unit().equals(unit) ? reading.in(other) : reading.scaled("0.1", "tenths"))
        : null;
  }

  private @Nullable Finding directionCode() {
    // Beside tens of degrees, these stand for no data and for a variable wind.
    double[] codes = Arrays.stream(sorted).filter(value -> value != 88 && value != 99).toArray();
    if (codes.length < DECISIVE_VALUES_MIN / 2 || !column.unit().equals("deg")) {
      return null;
    }
    double top = codes[codes.length - 2 - codes.length / 100];
    if (top > 36) {
      return null;
    }
    List<Choice> scales =
        List.of(
                reading.scaled("10", "tens of degrees"),
                reading.scaled("22.5", "16 compass points"),
                reading.scaled("45", "8 compass points"))
            .subList(0, top > 16 ? 1 : top > 8 ? 2 : 3);
    if (distinct() < DOUBT_VALUES_MIN) {
      // A vane that hardly moves does not show how many sectors it has.
      String reason = "it hardly varies, and %.0f may be the number of a sector".formatted(top);
      return top > 0 && areWhole() && !reading.isStated()
          ? new Finding(reason, false, false, scales)
          : null;
    }
    Choice other = top > 8 || areWhole() ? scales.getLast() : reading.scaled("57.3", "radians");
    String missing =
        codes.length < sorted.length ? "\nmissing " + reading.reference() + " : 88, 99" : "";
    // A trade wind or a stuck vane stays in a narrow sector for weeks.
    boolean veers = codes[codes.length / 20] <= top / 3;
    boolean isClear = veers && days >= WEATHER_DAYS && isAmple() && (areWhole() || top < 6.3);
    return new Finding(
        PutCode.VALUES_FIT_UNIT.of("%.0f".formatted(Math.ceil(top)), other.notice()),
        isClear,
        isClear,
        List.of(new Choice(other.value() + missing, other.notice())),
        column,
        /* showsChange= */ false);
  }

  private @Nullable Finding exceeding(@Nullable ValueCheck upper) {
    // Columns with different gaps may cover different seasons.
    if (upper == null
        || sorted.length < DOUBT_VALUES_MIN
        || Math.abs(values.count - upper.values.count) > values.count / 10) {
      return null;
    }
    boolean areExtremes = column.variable().endsWith("_minimum");
    double margin = areExtremes && values.count == upper.values.count ? 0.1 : 1;
    if (!(quantile(0.5) > upper.quantile(0.5, column.unit()) + margin
        && quantile(0.9) > upper.quantile(0.9, column.unit()))) {
      return null;
    }
    String swapped =
        reading.as(upper.column.variable(), "").value()
            + "\n"
            + upper.reading.as(column.variable(), "").value();
    return new Finding(
        "most of its values exceed those of '%s', so one of the two has another unit or meaning"
            .formatted(upper.reading.name()),
        areExtremes && isAmple(),
        areExtremes,
        List.of(new Choice(swapped, "the two are swapped")));
  }

  private @Nullable Finding seaLevelPressure() {
    if (sorted.length < DOUBT_VALUES_MIN
        || !(quantile(0.5, "hPa") > PRESSURE.min && quantile(0.5, "hPa") < 930)) {
      return null;
    }
    Choice station = reading.as(STATION, "the pressure at the station");
    boolean mayBeMercury = Math.abs(quantile(0.5) - 760) < 25 && !column.unit().equals("mm[Hg]");
    boolean mayBeCyclone = days < WEATHER_DAYS && quantile(0.5, "hPa") > 880;
    return new Finding(
            "its values are too low for sea level",
            isAmple() && !mayBeCyclone,
            !mayBeMercury && !mayBeCyclone,
            mayBeMercury ? List.of(station, reading.in("mm[Hg]")) : List.of(station))
        .pointingTo(column.withVariable(STATION));
  }

  private @Nullable Finding stationPressure(@Nullable ValueCheck elevation) {
    double hectopascals = quantile(0.5, "hPa");
    // Of several stations, only the low ones may have a barometer.
    double metres =
        elevation == null ? Double.NaN : elevation.converted(elevation.values.min(), "m");
    // The ICAO standard atmosphere.
    double expected = 1013.25 * Math.pow(1 - 2.25577e-5 * metres, 5.25588);
    Choice reduced = reading.as(SEA_LEVEL, "the pressure at sea level");
    if (hectopascals > Math.max(950, expected + WEATHER_HPA)) {
      return Finding.proposal(
              "at %.0f m that is about %.0f hPa, and its values of about %.0f hPa suggest sea-level pressure"
                  .formatted(metres, expected, hectopascals),
              isAmple(),
              reduced)
          .pointingTo(column.withVariable(SEA_LEVEL));
    }
    boolean isSettled =
        reading.isStated()
            || Double.isNaN(hectopascals)
            || (hectopascals > PRESSURE.min && hectopascals < 950)
            || (elevation != null && Math.abs(metres) < 10 && !(elevation.quantile(1, "m") >= 10))
            || (expected < 1013.25 - WEATHER_HPA && hectopascals < expected + WEATHER_HPA / 4)
            || !AmbiguousHeadings.isAnyPressure(Heading.of(reading.name()), column);
    return isSettled
        ? null
        : Finding.doubt(PutCode.READING_ASSUMED.of(new Argument.Variable(SEA_LEVEL)), reduced);
  }

  private boolean isAmple() {
    return sorted.length >= DECISIVE_VALUES_MIN && distinct() >= 2 * DOUBT_VALUES_MIN;
  }

  private long distinct() {
    return Arrays.stream(sorted).distinct().count();
  }

  private boolean areWhole() {
    return Arrays.stream(sorted).filter(value -> value != Math.rint(value)).count()
        <= sorted.length / 20;
  }

  /** NaN without values. */
  private double quantile(double share) {
    return sorted.length == 0 ? Double.NaN : sorted[(int) Math.round(share * (sorted.length - 1))];
  }

  /** NaN without values, or if they have another quantity. */
  public double quantile(double share, String unit) {
    return converted(quantile(share), unit);
  }

  private double converted(double value, String unit) {
    return Units.convertible(column.unit(), unit)
        ? Units.convert(value, column.unit(), unit)
        : Double.NaN;
  }
}
