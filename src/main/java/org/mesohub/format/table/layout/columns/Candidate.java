package org.mesohub.format.table.layout.columns;

import static org.mesohub.observation.PlainNames.GAUGE_TOTAL;
import static org.mesohub.observation.PlainNames.PRECIPITATION;
import static org.mesohub.observation.PlainNames.SINCE_LOCAL_MIDNIGHT;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.AmbiguousHeadings;
import org.mesohub.format.table.heading.HeadingReading;
import org.mesohub.format.table.heading.HeadingReading.Use;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.heading.UnitScale;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings.Field;
import org.mesohub.observation.Column;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;

/** The reading of one column while its values and the other columns are weighed. */
final class Candidate {
  /** The pressure at sea level does not stay below this. */
  private static final double SEA_LEVEL_HPA_MIN = 940;

  /** The pressure at sea level is mostly above this. */
  private static final double SEA_LEVEL_HPA_USUAL = 1000;

  /** A counter falls after few of its wet rows, an amount after many. */
  private static final double COUNTER_FALLS_MAX = 0.1;

  static final double AMOUNT_FALLS_MIN = 0.3;

  private static final int DAYS_MAX = 31;

  final Field field;
  HeadingReading reading;
  Column column;
  BigDecimal factor = BigDecimal.ONE;
  boolean isOwn;
  boolean isWeak;

  /** Whether neither this column nor another of its {@link #stem} has a number. */
  boolean isUnused;

  /** Why the variable is likely; empty if it is certain. */
  String reason = "";

  /** Where the unit comes from, unless it is stated. */
  String unitReason = "";

  boolean isUnitCertain;
  private @Nullable ColumnSample sample;

  Candidate(Field field, RowPeriod period) {
    this.field = field;
    column = field.former().column();
    reading =
        new HeadingReading(
            List.of(column), factor, Use.SURE, "", List.of(), true, false, false, List.of());
    isOwn = !field.former().isKnown();
    if (!isSettled()) {
      List<HeadingReading> all = HeadingReading.of(field.heading(), period.seconds());
      all.stream()
          .filter(one -> fits(one, one.equals(all.get(0))))
          .findFirst()
          .or(() ->
              all.stream()
                  .filter(one -> one.isNamed() && one.use() != Use.SPARE && !sample().isText)
                  .findFirst())
          .ifPresent(one -> take(one, one.equals(all.get(0))));
    }
    // As a whole name, RH_1 is a fraction; with such values, the 1 numbers a sensor.
    if (field.former().basis() == Basis.NAME
        && column.unit().equals("1")
        && like(column).equals("%")
        && sample().high > 2) {
      column = column.withUnit("%");
    }
    if (lacksUnit()) {
      UnitNames.code(field.unit(), like(column)).ifPresent(this::giveUnit);
    }
    isUnitCertain = !lacksUnit();
  }

  /** Whether the reader knew both variable and unit. */
  boolean isSettled() {
    return field.former().isKnown() && !field.former().lacksUnit();
  }

  ColumnSample sample() {
    if (sample == null) {
      sample = new ColumnSample(field.cells().get());
    }
    return sample;
  }

  /** Whether the values bear out a reading. Text can only be a direction. */
  private boolean fits(HeadingReading other, boolean isBest) {
    Column target = other.columns().get(0);
    if (sample().isText) {
      return like(target).equals("deg") && (sample().isCompass || (other.isNamed() && isBest));
    }
    // H, HR and D are also the hour and the day.
    boolean mayBeDate = Set.of("%", "deg").contains(like(target)) && sample().high <= DAYS_MAX;
    boolean lacksEvidence = mayBeDate || (Double.isNaN(sample().high) && other.use() == Use.SPARE);
    return (other.isNamed() || !lacksEvidence) && isPlausible(target, other.factor());
  }

  private boolean isPlausible(Column target, BigDecimal by) {
    if (Double.isNaN(sample().high)) {
      return true;
    }
    return target.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)
        ? UnitScale.of(like(target)).stream().anyMatch(sample()::fits)
        : UnitScale.unscaled(like(target), target.unit()).stream()
            .anyMatch(scale -> scale.range().contains(sample().high * by.doubleValue()));
  }

  private void take(HeadingReading taken, boolean isBest) {
    Column target = taken.columns().get(0);
    // A whole name that lacks only its unit keeps its variable, but P may be precipitation.
    if (!isOwn && !like(target).equals(like(column)) && !quantity().equals("pressure")) {
      return;
    }
    boolean keepsColumn = !isOwn && like(target).equals(like(column));
    column = keepsColumn ? column : target;
    reading = taken;
    isWeak = taken.isWeak() && !keepsColumn;
    factor = taken.factor();
    reason = taken.reason();
    if (lacksUnit()) {
      column = column.withUnit(UnitNames.code(sample().suffix, like(column)).orElse(column.unit()));
    }
    if (!taken.unexplained().isEmpty()) {
      doubt(
          "its heading suggests that, but '%s' may change the meaning"
              .formatted(String.join(" ", taken.unexplained())));
    } else if (!taken.isNamed() && lacksUnit() && !keepsColumn) {
      doubt("its heading is a usual abbreviation of that");
    } else if (((sample().isText || !isBest) && !sample().isCompass)
        || (isOwn && field.heading().text().equals("RH") && lacksUnit())) {
      // Words may be in any language, and a legend may define RH as rain.
      doubt("its heading suggests that");
    }
    if (!lacksUnit() && !isPlausible(column, factor)) {
      doubt(
          "its heading names that, though its values do not fit the unit "
              + UnitSymbols.of(column.unit()));
      column = column.withUnit(HeadingVocabulary.UNKNOWN_UNIT);
    }
    isOwn &= taken.use() == Use.OPTIONAL && (lacksUnit() || !reason.isEmpty());
  }

  /** Whether the values have led to another unit or scale than the heading or the cells state. */
  boolean changesStatedUnit() {
    if (field.former().isKnown() || lacksUnit()) {
      return false;
    }
    var stated = new StatedUnit(field.heading(), field.cells().get());
    return stated.contradicts(column)
        || (factor.compareTo(reading.factor()) != 0 && stated.confirms(column));
  }

  boolean isDoubted() {
    return !reading.unexplained().isEmpty();
  }

  void doubt(String why) {
    reason = reason.isEmpty() ? why : reason;
  }

  /** Chooses among the kinds of pressure or rain by the values, once the unit is known. */
  void weighValues(boolean tableHasSeaLevel) {
    if (quantity().equals("pressure") && !lacksUnit()) {
      double hectopascals =
          Units.convert(sample().high * factor.doubleValue(), column.unit(), "hPa");
      boolean isLow = hectopascals < SEA_LEVEL_HPA_MIN;
      if (isLow
          && reading.use() == Use.LIKELY
          && reading.isNamed()
          && reading.unexplained().isEmpty()) {
        propose("surface_air_pressure", "");
      } else if (isLow && !is("surface_air_pressure")) {
        propose("surface_air_pressure", "its values are too low for sea level");
      } else if (hectopascals >= SEA_LEVEL_HPA_USUAL
          && !tableHasSeaLevel
          && !reason.isEmpty()
          && reading.use() != Use.SURE
          && !field.former().isKnown()
          && AmbiguousHeadings.isAnyPressure(field.heading(), column)) {
        isWeak = true;
        reason += ", though its values also fit sea level";
      }
    } else if (quantity().equals("rain") && column.intervalSeconds() == 0) {
      double falls = sample().falls();
      if (falls >= AMOUNT_FALLS_MIN && !is(PRECIPITATION)) {
        column = column.withInterval(is(SINCE_LOCAL_MIDNIGHT) ? 86_400 : 0);
        propose(PRECIPITATION, "its values fall too often for a running total");
      } else if (falls <= COUNTER_FALLS_MAX && (is(PRECIPITATION) || reading.use() == Use.LIKELY)) {
        propose(
            sample().returnsToZero() ? SINCE_LOCAL_MIDNIGHT : GAUGE_TOTAL,
            "its values hardly ever fall, as those of a running total");
      } else if (is(PRECIPITATION) && reading.use() == Use.LIKELY && sample().high > 0) {
        // A total is proposed as amounts only if it falls like them.
        isWeak |= Double.isNaN(falls) || falls < AMOUNT_FALLS_MIN;
      }
    }
  }

  private void propose(String variable, String why) {
    column = column.withVariable(variable);
    reason = why;
  }

  void setUnit(String unit, boolean isCertain, String why) {
    column = column.withUnit(unit);
    isUnitCertain = isCertain;
    unitReason = why;
  }

  /**
   * Takes the sender's unit. A whole name that lacked only that is then as certain as with the unit
   * in its heading, but no unit says which kind of rain or pressure a column has.
   */
  void giveUnit(String unit) {
    setUnit(unit, true, "");
    if (field.former().lacksUnit()
        && is(field.former().column().variable())
        && !isDoubted()
        && !Set.of("rain", "pressure").contains(quantity())) {
      reason = "";
    }
  }

  /** The heading without its numbers. */
  String stem() {
    return field.heading().key().replaceAll("[0-9]", "");
  }

  boolean is(String variable) {
    return column.variable().equals(variable);
  }

  boolean lacksUnit() {
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }

  /** The variable, or the name of a group whose variables can stand in for each other. */
  String quantity() {
    return switch (column.variable()) {
      case PRECIPITATION, SINCE_LOCAL_MIDNIGHT, GAUGE_TOTAL -> "rain";
      case "surface_air_pressure", "air_pressure_at_mean_sea_level", "altimeter_setting" ->
          "pressure";
      default -> column.variable();
    };
  }

  /** The dictionary's unit of a column's variable. */
  static String like(Column column) {
    return VariableDictionary.variable(column.variable()).map(Variable::unit).orElse("");
  }
}
