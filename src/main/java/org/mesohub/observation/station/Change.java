package org.mesohub.observation.station;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description.Field;

/** What an {@link Edit} does. */
public sealed interface Change {
  /** The name of its kind in messages and requests: {@code describe}, {@code flag}. */
  default String kind() {
    return getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  /** A change of a station's {@link RecordHistory}. */
  sealed interface Entry extends Change {}

  /** A change of the values that reads return. */
  sealed interface Rule extends Change {
    /** The {@link #kind} of each. */
    Set<String> KINDS = Set.of("flag", "adjust", "estimate");

    /** The columns that it covers, as {@code observation.rules.Target} writes them. */
    String variable();

    /**
     * The zone of a rule of whole days, which covers values by their {@link Assignment}. Empty for
     * a rule that covers rows by their times.
     */
    String daysZone();

    default boolean isOfDays() {
      return !daysZone().isEmpty();
    }

    /** See {@link Flag}. */
    default boolean isByValue() {
      return false;
    }

    /** The same rule with another {@link #isByValue}, which only a flag has. */
    default Rule byValue(boolean isByValue) {
      return this instanceof Flag flag
          ? new Flag(flag.variable, flag.grade, flag.daysZone, isByValue)
          : this;
    }

    /** The same rule for other columns. */
    default Rule of(String target) {
      return with(target, daysZone());
    }

    default Rule inDaysOf(String zone) {
      return with(variable(), zone);
    }

    private Rule with(String target, String zone) {
      return switch (this) {
        case Flag flag -> new Flag(target, flag.grade, zone, flag.isByValue);
        case Adjust adjust ->
            new Adjust(target, adjust.operation, adjust.amount, adjust.unit, zone, adjust.drift);
        case Estimate estimate -> new Estimate(target, estimate.value, estimate.unit, zone);
      };
    }

    /** What messages call it. */
    default String noun() {
      return this instanceof Adjust ? "adjustment" : kind();
    }

    /** Whether it is a drift or an estimate, which releases before feature level 22 lack. */
    default boolean needsStandIn() {
      return this instanceof Estimate || (this instanceof Adjust adjust && adjust.drift != null);
    }

    /**
     * What it does in the period of its edit: {@code bad}, {@code offset -1.2 Cel}, {@code offset 0
     * to -2 Cel}, {@code 12 mm}.
     */
    default String effect(TimeRange period) {
      return switch (this) {
        case Flag flag -> flag.grade.toString();
        case Adjust adjust ->
            (adjust.operation + " " + adjust.amounts(period) + " " + adjust.unit).strip();
        case Estimate estimate -> (estimate.value.toPlainString() + " " + estimate.unit).strip();
      };
    }
  }

  /**
   * Sets or clears fields; the others stay.
   *
   * @param identifiers by scheme; an empty text clears one, as in {@code attributes}
   * @param keepsHistory whether a field that varies over time is only filled in where it is
   *     unknown, so that a station list without dates cannot undo a move
   */
  record Describe(
      Description values,
      Set<Field> cleared,
      Map<String, String> identifiers,
      Map<String, String> attributes,
      boolean keepsHistory)
      implements Entry {
    public Describe {
      cleared = Set.copyOf(cleared);
      identifiers = Map.copyOf(identifiers);
      attributes = Map.copyOf(attributes);
    }

    /** Whether it gives or clears a field. */
    public boolean sets(Field field) {
      return !values.get(field).isEmpty() || cleared.contains(field);
    }

    public boolean setsCoordinate() {
      return sets(Field.LATITUDE) || sets(Field.LONGITUDE) || sets(Field.ELEVATION);
    }

    /** An undated line of a station list. */
    public static Describe listed(Description values) {
      return new Describe(values, Set.of(), Map.of(), Map.of(), true);
    }
  }

  /**
   * Installs a sensor. With only a variable, it removes those of the variable.
   *
   * @param height metres above ground as decimal text; empty if unknown
   */
  record Sensor(String variable, String height, String model, String serial) implements Entry {
    boolean isRemoval() {
      return height.isEmpty() && model.isEmpty() && serial.isEmpty();
    }

    /** Sensors of one variable coexist only at different heights, and if they are two devices. */
    boolean replaces(Sensor other) {
      return variable.equals(other.variable)
          && (height.isEmpty()
              || other.height.isEmpty()
              || new BigDecimal(height).compareTo(new BigDecimal(other.height)) == 0
              || (!serial.isEmpty() && serial.equals(other.serial)));
    }
  }

  record Note(String text) implements Entry {}

  /** Discards the fields, sensors and notes so far. */
  record Remove() implements Entry {}

  /** A change of which station an id means, see {@link Renames}. */
  sealed interface Identity extends Change {}

  /**
   * Gives a station another id in its network.
   *
   * @param join null unless another station had that id
   */
  record Rename(String id, @Nullable Join join) implements Identity {
    public Rename(String id) {
      this(id, null);
    }
  }

  /** Frees a former id: the rows under it from a time on are those of a new station. */
  record Release(long fromMicros) implements Identity {}

  /** A person's verdict on values. */
  enum Grade {
    GOOD,
    SUSPECT,
    BAD;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * @param isByValue whether it covers the same values in rows and in totals. The flags of releases
   *     up to 0.5.0 do not: a bad one removes from totals every amount that overlaps its period,
   *     and one of days may miss an extreme across midnight.
   */
  record Flag(String variable, Grade grade, String daysZone, boolean isByValue) implements Rule {
    public Flag(String variable, Grade grade) {
      this(variable, grade, "", false);
    }
  }

  enum Operation {
    OFFSET,
    GAIN,
    ROTATE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Corrects values.
   *
   * @param unit of an offset; empty for the other operations, and for columns without a unit
   * @param drift how the amount changes with time; null if it is constant
   */
  record Adjust(
      String variable,
      Operation operation,
      BigDecimal amount,
      String unit,
      String daysZone,
      @Nullable Drift drift)
      implements Rule {
    public Adjust(String variable, Operation operation, BigDecimal amount, String unit) {
      this(variable, operation, amount, unit, "", null);
    }

    public Adjust {
      amount = amount.stripTrailingZeros();
      drift = drift != null && drift.end().equals(amount) ? null : drift;
    }

    public Adjust as(Operation other, String otherUnit) {
      return new Adjust(variable, other, amount, otherUnit, daysZone, drift);
    }

    public Adjust drifting(Drift other) {
      return new Adjust(variable, operation, amount, unit, daysZone, other);
    }

    /** The amount for the row of a time. */
    public BigDecimal amountAt(long micros) {
      return drift == null ? amount : drift.line(amount).amountAt(micros);
    }

    /** {@code -1.2}; of a drift, those at the bounds of a period: {@code 0 to -2}. */
    public String amounts(TimeRange period) {
      return amountAt(period.fromMicros()).toPlainString()
          + (drift == null ? "" : " to " + amountAt(period.toMicros()).toPlainString());
    }
  }

  /**
   * Stands in for one cell, whatever was stored there, flagged or adjusted. The period of its edit
   * is the microsecond of the row, and its variable names the level, the sensor and the interval.
   * The cell must be stored, if only as missing.
   *
   * @param daysZone only in a request for the value of a day, whose row is still to be found
   */
  record Estimate(String variable, BigDecimal value, String unit, String daysZone) implements Rule {
    /** The source of the missing cells that are put for estimates. They never replace a cell. */
    public static final String SOURCE = "(estimates)";

    public Estimate(String variable, BigDecimal value, String unit) {
      this(variable, value, unit, "");
    }

    /** The period of the edit for a row. */
    public static TimeRange rowAt(long micros) {
      return new TimeRange(micros, micros + 1);
    }
  }

  /**
   * Undoes edits of its network, which may be withdrawals.
   *
   * @param target see {@link Edit#isNamedBy}
   */
  record Withdraw(String target) implements Change {
    /** The batch of its target. */
    public String batch() {
      int dot = target.indexOf('.');
      return dot < 0 ? target : target.substring(0, dot);
    }
  }
}
