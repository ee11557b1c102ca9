package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.table.heading.AmbiguousHeadings;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingReading.Use;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.heading.UnitScale;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;

/** Decides what the value columns of a table or message mean. */
public final class ColumnMeanings {
  /**
   * A column of values.
   *
   * @param cells its sample, row by row; requested only if needed
   * @param former what the reader knows by the whole name; {@link Basis#EXACT} is never changed
   * @param unit the one that the sender gives besides the heading; empty for none
   */
  public record Field(
      Heading heading, Supplier<List<String>> cells, ColumnGuess former, String unit) {
    public Field(Heading heading, Supplier<List<String>> cells, ColumnGuess former) {
      this(heading, cells, former, "");
    }

    /** A field of a message. */
    public static Field of(String name, List<String> cells) {
      return new Field(Heading.of(name), () -> cells, ColumnGuess.ofName(name));
    }
  }

  private static final String GUST = "wind_speed_of_gust";

  /** Who gets the first sensor. The name comes last, so the order of columns does not matter. */
  private static final Comparator<Candidate> PRECEDENCE =
      Comparator.comparing((Candidate one) -> !one.isSettled())
          .thenComparing(one -> one.field.former().basis())
          .thenComparing(one -> one.isWeak)
          .thenComparing(one -> !one.reason.isEmpty())
          .thenComparing(one -> one.isUnused)
          .thenComparing(one -> one.reading.use())
          .thenComparing(one -> !one.reading.isOutdoor())
          .thenComparing(one -> !one.reading.isNamed())
          .thenComparing(one -> one.reading.unexplained().size())
          .thenComparing(one -> one.reading.columns().size())
          .thenComparing(one -> one.field.heading().text());

  private ColumnMeanings() {}

  /** The meaning of each field, in the same order. */
  public static List<Meaning> of(List<Field> fields, RowPeriod period) {
    return of(fields, period, column -> "");
  }

  /**
   * @param units the table's unit for a column; empty if none was given
   */
  public static List<Meaning> of(
      List<Field> fields, RowPeriod period, Function<Column, String> units) {
    List<Candidate> all = fields.stream().map(field -> new Candidate(field, period)).toList();
    Map<String, List<Candidate>> open =
        all.stream()
            .filter(one -> !one.isOwn && !one.isSettled())
            .collect(Collectors.groupingBy(Candidate::stem));
    if (!open.isEmpty()) {
      open.values().forEach(numbered -> compareNumbered(numbered, period));
      List<Candidate> known =
          new ArrayList<>(all.stream().filter(one -> !one.isOwn).sorted(PRECEDENCE).toList());
      compare(known);
      known.removeIf(one -> one.isOwn);
      known.forEach(one -> one.isWeak |= isGuessed(one) && !fitsOthers(one, known));
      confirm(known);
      MissingUnits.find(known, units);
      var sensors = new SensorNumbers();
      boolean hasSeaLevel =
          known.stream().anyMatch(one -> one.is("air_pressure_at_mean_sea_level"));
      for (Candidate one : known) {
        if (!one.isSettled()) {
          one.weighValues(hasSeaLevel);
        }
        one.column = sensors.distinct(period.applied(one.column));
      }
    }
    Set<Column> taken = new HashSet<>();
    all.forEach(one -> taken.add(one.column.withUnit("")));
    return all.stream().map(one -> meaning(one, period, taken)).toList();
  }

  /** The other units that some cells fit if they cannot be in their column's; else none. */
  public static List<Column> inOtherUnits(List<String> cells, Column column) {
    var sample = new ColumnSample(cells);
    String like = Candidate.like(column);
    // A failed humidity sensor reads like a fraction.
    if (like.equals("%") || sample.allows(column)) {
      return List.of();
    }
    return UnitScale.of(like).stream()
        .filter(scale -> !scale.hasFactor() && sample.fits(scale))
        .map(scale -> column.withUnit(scale.unit()))
        .distinct()
        .toList();
  }

  /** Whether some cells have rain, and if that is asked for, fall as only amounts do. */
  public static boolean showsRain(List<String> cells, boolean asAmounts) {
    var sample = new ColumnSample(cells);
    return asAmounts
        ? sample.falls() >= Candidate.AMOUNT_FALLS_MIN
        : Arrays.stream(sample.byRow).anyMatch(value -> value > 0);
  }

  /** Weighs the columns whose headings differ only in a number. */
  private static void compareNumbered(List<Candidate> numbered, RowPeriod period) {
    // A sensor keeps its number while it has no values.
    boolean areUnused = numbered.stream().allMatch(one -> Double.isNaN(one.sample().high));
    boolean areHoursOfDay =
        period == RowPeriod.DAY
            && numbered.stream()
                .mapToInt(one -> one.column.intervalSeconds())
                .anyMatch(seconds -> seconds > 43_200 && seconds < 86_400);
    for (Candidate one : numbered) {
      one.isUnused = areUnused;
      if (areHoursOfDay && one.column.intervalSeconds() > 0) {
        one.isWeak = true;
        one.doubt("its heading names that, though its number may be a time of day");
      }
    }
  }

  /** Compares each newly recognized column with the most trusted one of its quantity. */
  private static void compare(List<Candidate> known) {
    Map<String, Candidate> best = new HashMap<>();
    for (Candidate one : known) {
      Candidate better = best.putIfAbsent(one.quantity(), one);
      if (better == null || one.field.former().isKnown()) {
        continue;
      }
      // Beside a clearer heading, nothing suggests that a further probe is in the open air.
      one.isWeak |=
          one.quantity().matches("(air_temperature|relative_humidity).*")
              && !one.reading.isOutdoor()
              && one.reading.unexplained().size() > better.reading.unexplained().size();
      if (better.reason.isEmpty()
          && better.field.heading().key().contains("1")
          && (one.reading.isOutdoor() || one.quantity().startsWith("wind"))
          && one.reading.use() == Use.SURE
          && String.join(" ", one.reading.unexplained()).matches("[2-4]")
          && one.stem().equals(better.stem())) {
        one.reason = ""; // AirTemp2 beside AirTemp1
      } else if (one.reading.use() == Use.SPARE) {
        one.isOwn = better.reading.use() != Use.SPARE || one.quantity().equals("rain");
      } else if (one.is(GUST)
          && AmbiguousHeadings.isMaximumWind(one.field.heading())
          && better.field.heading().key().contains("gust")) {
        one.column = one.column.withVariable("wind_speed_maximum");
      } else if (one.is(PlainNames.PRECIPITATION) && one.reading.use() == Use.LIKELY) {
        // As amounts, a running total would prevail over the other column.
        one.column = one.column.withVariable(PlainNames.GAUGE_TOTAL);
      } else if (one.is(PlainNames.PRECIPITATION) && better.is(PlainNames.PRECIPITATION)) {
        // Beside precipitation, rain is only a part of it.
        one.isOwn =
            one.field.heading().key().contains("rain")
                && better.field.heading().key().contains("precip");
      }
    }
  }

  /**
   * Whether an abbreviation, or a heading with unknown words, is all that suggests the variable.
   */
  private static boolean isGuessed(Candidate one) {
    return !one.reason.isEmpty()
        && !one.field.former().isKnown()
        && one.field.heading().unit().isEmpty()
        && (one.isDoubted() || !one.reading.isNamed());
  }

  /** A vane says wind or comes with an anemometer, and a dew point is not above the temperature. */
  private static boolean fitsOthers(Candidate one, List<Candidate> known) {
    if (one.is("wind_from_direction")) {
      return !one.isDoubted()
          || one.field.heading().words().contains("wind")
          || one.sample().isText
          || known.stream().anyMatch(other -> other.column.variable().startsWith("wind_speed"));
    }
    List<Candidate> air =
        known.stream()
            .filter(other -> other.is("air_temperature") || other.is("air_temperature_maximum"))
            .filter(other -> !other.isWeak)
            .toList();
    return !one.is("dew_point_temperature")
        || air.isEmpty()
        || !air.stream().allMatch(other -> one.sample().high > other.sample().high);
  }

  /** Settles a column such as "Speed" beside a gust, unless another may have its quantity. */
  private static void confirm(List<Candidate> known) {
    Set<String> certain = new HashSet<>();
    Map<String, Integer> rivals = new HashMap<>();
    for (Candidate one : known) {
      rivals.merge(rivalry(one), one.isWeak ? 0 : 1, Integer::sum);
      if (one.reason.isEmpty()) {
        certain.add(one.column.variable());
      }
    }
    for (Candidate one : known) {
      if (rivals.getOrDefault(rivalry(one), 0) == 1
          && one.reading.confirmedBy().stream().anyMatch(certain::contains)
          && !one.isWeak
          && (!one.sample().isText || one.sample().isCompass)) {
        one.reason = "";
      }
    }
  }

  private static String rivalry(Candidate one) {
    return one.quantity().equals("rain") ? "rain" : one.column.variable();
  }

  private static Meaning meaning(Candidate one, RowPeriod period, Set<Column> taken) {
    Column former = one.field.former().column();
    if (one.isOwn || one.isSettled()) {
      Certainty certainty = one.isOwn ? Certainty.OWN : Certainty.CERTAIN;
      Column kept = one.isOwn ? former : former.withUnit(one.column.unit());
      return new Meaning(certainty, period.applied(kept), BigDecimal.ONE, "", List.of(), former);
    }
    if (one.reason.isEmpty() && one.isUnitCertain) {
      return new Meaning(
          Certainty.CERTAIN, one.column, one.factor, one.unitReason, List.of(), former);
    }
    one.doubt("its heading names that");
    String unit =
        one.lacksUnit()
            ? "; nothing shows its unit"
            : one.unitReason.isEmpty() ? "" : ", and " + one.unitReason;
    return new Meaning(
        one.isWeak || one.changesStatedUnit() ? Certainty.POSSIBLE : Certainty.LIKELY,
        one.column,
        one.factor,
        one.reason + unit,
        alternatives(one, period, taken),
        former,
        one.isDoubted());
  }

  /** Other variables and units, each on a sensor that no other column has. */
  private static List<Column> alternatives(Candidate one, RowPeriod period, Set<Column> taken) {
    String like = Candidate.like(one.column);
    List<String> units =
        one.isUnitCertain
            ? List.of(one.column.unit())
            : Stream.concat(
                    UnitNames.usual(like).stream()
                        .map(name -> UnitNames.code(name, like).orElse(name)),
                    UnitScale.of(like).stream().map(UnitScale::unit))
                .distinct()
                .toList();
    List<Column> targets = new ArrayList<>(List.of(one.column));
    for (Column other : one.reading.columns()) {
      Column free = period.applied(other).withUnit("");
      if (!free.withSensor(one.column.sensor()).equals(one.column.withUnit(""))) {
        while (taken.contains(free)) {
          free = free.withSensor(free.sensor() + 1);
        }
        targets.add(free);
      }
    }
    return targets.stream()
        .flatMap(target -> units.stream().map(target::withUnit))
        .filter(target -> !target.equals(one.column))
        .distinct()
        .toList();
  }
}
