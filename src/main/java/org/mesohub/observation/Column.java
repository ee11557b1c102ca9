package org.mesohub.observation;

import java.util.Comparator;

/**
 * The identity of a column: two values belong to the same column only when all of this is equal.
 *
 * @param variable id in the {@link VariableDictionary}, a CF standard name where CF has one
 * @param level height above ground in metres as a plain decimal ({@code "2"}, {@code "-0.05"});
 *     empty when the source does not say
 * @param sensor sensor instance, 0 for the first or only one
 * @param intervalSeconds length of the averaging or accumulation interval that ends at the
 *     observation time; 0 when instantaneous or not stated
 * @param unit UCUM code of the numbers as the source gives them; empty for text
 * @param kind how values are held
 */
public record Column(
    String variable, String level, int sensor, int intervalSeconds, String unit, ValueKind kind)
    implements Comparable<Column> {

  private static final Comparator<Column> ORDER =
      Comparator.comparing(Column::variable)
          .thenComparing(Column::level)
          .thenComparingInt(Column::sensor)
          .thenComparingInt(Column::intervalSeconds)
          .thenComparing(Column::unit)
          .thenComparing(Column::kind);

  /** A decimal column of the first sensor at an unstated level. */
  public static Column decimal(String variable, int intervalSeconds, String unit) {
    return new Column(variable, "", 0, intervalSeconds, unit, ValueKind.DECIMAL);
  }

  /** A text column of the first sensor at an unstated level. */
  public static Column text(String variable) {
    return new Column(variable, "", 0, 0, "", ValueKind.TEXT);
  }

  public Column withVariable(String other) {
    return new Column(other, level, sensor, intervalSeconds, unit, kind);
  }

  public Column withLevel(String other) {
    return new Column(variable, other, sensor, intervalSeconds, unit, kind);
  }

  public Column withSensor(int other) {
    return new Column(variable, level, other, intervalSeconds, unit, kind);
  }

  public Column withInterval(int other) {
    return new Column(variable, level, sensor, other, unit, kind);
  }

  public Column withUnit(String other) {
    return new Column(variable, level, sensor, intervalSeconds, other, kind);
  }

  public Column withKind(ValueKind other) {
    return new Column(variable, level, sensor, intervalSeconds, unit, other);
  }

  /**
   * Whether a later value in this column replaces the other column's cell of the same row. That
   * holds for the same quantity in a convertible unit, and for that quantity's quality flags.
   */
  public boolean supersedes(Column other) {
    return kind != ValueKind.TEXT
        && sensor == other.sensor
        && intervalSeconds == other.intervalSeconds
        && level.equals(other.level)
        && (other.kind == ValueKind.TEXT
            ? isFlaggedBy(other.variable)
            : variable.equals(other.variable) && Units.convertible(unit, other.unit));
  }

  private boolean isFlaggedBy(String flags) {
    return flags.length() == variable.length() + VariableDictionary.FLAGS.length()
        && flags.startsWith(variable)
        && flags.endsWith(VariableDictionary.FLAGS);
  }

  @Override
  public int compareTo(Column other) {
    return ORDER.compare(this, other);
  }

  /**
   * Written by hand, because columns are looked up for each chunk, and the generated methods of a
   * record are slow until the JIT has compiled them.
   */
  @Override
  public int hashCode() {
    return (variable.hashCode() * 31 + level.hashCode()) * 31 + sensor + intervalSeconds;
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof Column column
            && variable.equals(column.variable)
            && unit.equals(column.unit)
            && level.equals(column.level)
            && sensor == column.sensor
            && intervalSeconds == column.intervalSeconds
            && kind == column.kind);
  }
}
