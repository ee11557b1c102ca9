package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.format.table.heading.UnitScale;
import org.mesohub.format.table.heading.UnitScale.Evidence;
import org.mesohub.observation.Column;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;

/** Finds units that headings leave out. Physics settles them; ranges and other columns propose. */
final class MissingUnits {
  private static final int ROWS_MIN = 3;

  /** How far rounding moves a dew point from the computed one, in kelvin. */
  private static final double DEW_POINT_ERROR = 0.5;

  /** Two columns that differ more may hold the same wind in two units. */
  private static final double SAME_UNIT_RATIO_MAX = 1.5;

  private MissingUnits() {}

  /**
   * @param known the columns of known variables, the most trusted first
   * @param units the table's unit for a column; empty if none was given
   */
  static void find(List<Candidate> known, Function<Column, String> units) {
    for (Candidate one : known) {
      String unit = one.lacksUnit() ? units.apply(one.column) : "";
      // A barometer in hPa among inches does not have the table's unit.
      if (!unit.isEmpty() && one.sample().allows(one.column.withUnit(unit))) {
        one.giveUnit(unit);
      }
    }
    byDewPoint(known);
    // An answer about a further sensor must not reopen the unit of the main one.
    byDewPoint(
        known.stream()
            .filter(one -> one.field.former().basis() != ColumnGuess.Basis.EXACT)
            .toList());
    // The first column with a unit, by quantity and by system of units.
    Map<String, Candidate> examples = new HashMap<>();
    known.forEach(one -> register(one, examples));
    // The air's temperature and pressure best indicate the system.
    Comparator<Candidate> order =
        Comparator.comparing((Candidate one) -> !one.quantity().equals("pressure"))
            .thenComparing(one -> !one.is("air_temperature_maximum"))
            .thenComparing(one -> !one.is("air_temperature"))
            .thenComparing(one -> !isUsuallyKnots(one));
    for (Candidate one : known.stream().filter(Candidate::lacksUnit).sorted(order).toList()) {
      find(one, examples);
      register(one, examples);
    }
  }

  /** The headings of NOAA's GSOD, whose wind is in knots beside °F and inches. */
  private static boolean isUsuallyKnots(Candidate one) {
    return one.field.heading().key().matches("wdsp|mxspd");
  }

  private static void register(Candidate one, Map<String, Candidate> examples) {
    for (UnitScale scale : UnitScale.of(Candidate.like(one.column))) {
      // ALTI in inHg says nothing about the others if its values are altitudes.
      if (scale.is(one.column.unit())
          && (!scale.like().equals("Pa") || one.sample().fits(scale))
          && !one.isWeak
          && (one.reading.isNamed() || one.reading.unexplained().isEmpty())) {
        examples.putIfAbsent(scale.like(), one);
        // Miles per hour are also used with °C and mm, and beside tenths any column may be scaled.
        if (!scale.like().equals("m/s") && one.factor.equals(BigDecimal.ONE)) {
          examples.putIfAbsent(scale.system(), one);
        }
      }
    }
  }

  private static void find(Candidate one, Map<String, Candidate> examples) {
    String like = Candidate.like(one.column);
    ColumnSample sample = one.sample();
    List<UnitScale> fitting = UnitScale.of(like).stream().filter(sample::fits).toList();
    if (fitting.isEmpty()
        || (like.equals("Pa") && !one.quantity().equals("pressure"))
        || (like.equals("%") && !one.quantity().contains("humidity"))) {
      return;
    }
    boolean isEmpty = Double.isNaN(sample.high);
    UnitScale first = fitting.get(isEmpty ? fitting.size() - 1 : 0);
    String values = "values such as " + (float) sample.high;
    if (first.evidence() == Evidence.IMPLIED) {
      one.setUnit(first.unit(), true, "");
      return;
    }
    // Whole numbers around 280 may be tenths of a degree.
    if (first.evidence() == Evidence.PHYSICS && !isEmpty) {
      one.setUnit(
          first.unit(),
          !(like.equals("Cel") && sample.areWhole()),
          values + " fit only the unit " + UnitSymbols.of(first.unit()));
      return;
    }
    Candidate same = examples.get(like);
    if (same != null && like.equals("m/s") && same.is(one.column.variable())) {
      double ratio = sample.high / same.sample().high;
      if (Math.max(ratio, 1 / ratio) > SAME_UNIT_RATIO_MAX) {
        return;
      }
    }
    String system = examples.containsKey("metric") ? "metric" : "english";
    Candidate example = same == null ? examples.get(system) : same;
    if (same == null && example != null && system.equals("english") && isUsuallyKnots(one)) {
      one.setUnit("[kn_i]", false, "NOAA gives this column in knots");
      return;
    }
    for (UnitScale scale : fitting) {
      if (example != null
          && (same == null ? scale.system().equals(system) : scale.is(same.column.unit()))) {
        one.factor =
            same != null && sample.areWhole() && !same.factor.equals(BigDecimal.ONE)
                ? same.factor
                : scale.factor();
        one.setUnit(
            scale.unit(),
            false,
            "'%s' %s in %s"
                .formatted(
                    example.field.heading().text(),
                    example.isUnitCertain ? "is" : "seems to be",
                    UnitSymbols.of(example.column.unit())));
        return;
      }
    }
    Candidate wind = examples.get("m/s");
    boolean mayBeEnglish =
        first.system().equals("metric") && wind != null && wind.column.unit().equals("[mi_i]/h");
    if (first.evidence() == Evidence.RANGE && !isEmpty && !mayBeEnglish) {
      one.factor = first.factor();
      one.setUnit(
          first.unit(), false, values + " suggest the unit " + UnitSymbols.of(first.unit()));
    }
  }

  private static void byDewPoint(List<Candidate> known) {
    List<Candidate> three =
        Stream.of("air_temperature", "dew_point_temperature", "relative_humidity")
            .flatMap(id -> known.stream().filter(one -> one.is(id)).limit(1))
            .toList();
    if (three.size() < 3 || !(three.get(0).lacksUnit() || three.get(1).lacksUnit())) {
      return;
    }
    double celsius = dewPointError(three, "Cel");
    double fahrenheit = dewPointError(three, "[degF]");
    double least = Math.min(celsius, fahrenheit);
    String unit = celsius < fahrenheit ? "Cel" : "[degF]";
    if (least < DEW_POINT_ERROR && Math.max(celsius, fahrenheit) > 2 * least + DEW_POINT_ERROR) {
      String why = "temperature, dew point and humidity agree only in the unit " + unit;
      three.stream()
          .limit(2)
          .filter(Candidate::lacksUnit)
          .forEach(one -> one.setUnit(unit, true, why));
    }
  }

  /** The upper quartile of the distances from Magnus's formula; NaN with too few rows. */
  private static double dewPointError(List<Candidate> three, String unit) {
    double[] air = celsius(three.get(0), unit);
    double[] dew = celsius(three.get(1), unit);
    double[] humidity = three.get(2).sample().byRow;
    double[] errors = new double[Math.min(humidity.length, Math.min(air.length, dew.length))];
    for (int i = 0; i < errors.length; i++) {
      double gamma = Math.log(humidity[i] / 100) + 17.62 * air[i] / (243.12 + air[i]);
      errors[i] = Math.abs(dew[i] - 243.12 * gamma / (17.62 - gamma));
    }
    double[] sorted = Arrays.stream(errors).filter(Double::isFinite).sorted().toArray();
    return sorted.length < ROWS_MIN ? Double.NaN : sorted[sorted.length * 3 / 4];
  }

  private static double[] celsius(Candidate one, String assumed) {
    String unit = one.lacksUnit() ? assumed : one.column.unit();
    return Units.convertible(unit, "Cel")
        ? Arrays.stream(one.sample().byRow).map(Units.conversion(unit, "Cel")::apply).toArray()
        : new double[0];
  }
}
