package org.mesohub.format;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.Units;

/**
 * What a heading of a table, or a field of a sender, means.
 *
 * @param heading how a mapping names it
 * @param unitCell its cell in a row of units, which is part of its identity; may be empty
 * @param isName whether it names a variable of a long or wide table, and so is no column
 * @param untimed the column without the interval of its table; null if the values are not stored
 * @param scale by what the input's numbers are multiplied
 * @param tableSeconds the interval that its table gives it; 0 for none
 * @param isProvisional whether no values have borne it out yet, so that a put may replace it
 * @param former of a field that a curator has changed, the column that it had before
 */
public record SensorRecord(
    String heading,
    String unitCell,
    boolean isName,
    @Nullable Column untimed,
    BigDecimal scale,
    int tableSeconds,
    Basis basis,
    boolean isProvisional,
    @Nullable Column former) {
  /** Who settled the meaning, in rising authority. The order is part of the stored format. */
  public enum Basis {
    /** Nobody: the column has its own name, or an open question. */
    OPEN,
    /** The format of the input. */
    DEFINED,
    DETECTED,
    /** A proposal that was accepted unseen. */
    ASSUMED,
    ANSWERED,
    /** A curator. */
    SET;

    /** Whether later input is read by the record. The other records only describe a reading. */
    public boolean decides() {
      return compareTo(DETECTED) >= 0;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The record of a field, or of a heading whose table gives it no interval. */
  public static SensorRecord of(
      String name, @Nullable Column column, BigDecimal scale, Basis basis) {
    return new SensorRecord(name, "", false, column, scale, 0, basis, false, null);
  }

  /** The column that stores the values; null for none. */
  public @Nullable Column column() {
    return untimed == null || untimed.intervalSeconds() > 0
        ? untimed
        : untimed.withInterval(tableSeconds);
  }

  /** What a value that is read by this record keeps of it; nothing if it is not stored. */
  public List<FieldMeaning> meaning() {
    Column column = column();
    return column == null
        ? List.of()
        : List.of(new FieldMeaning(column, heading, unitCell, scale, basis == Basis.SET));
  }

  /** Whether a person has marked it as indoor or private, which only a curator may undo. */
  public boolean isMarked() {
    return untimed != null
        && basis.compareTo(Basis.ANSWERED) >= 0
        && (untimed.variable().startsWith(Sensitivity.PRIVATE_PREFIX)
            || untimed.variable().startsWith(Indoor.PREFIX));
  }

  /** The variable of its column; empty if the values are not stored. */
  public String variable() {
    return untimed == null ? "" : untimed.variable();
  }

  public boolean isScaled() {
    return scale.compareTo(BigDecimal.ONE) != 0;
  }

  /** Whether both describe one heading. Letter case does not count. */
  public boolean hasHeadingOf(SensorRecord other) {
    return heading.equalsIgnoreCase(other.heading) && unitCell.equalsIgnoreCase(other.unitCell);
  }

  /** Whether both read a table alike. */
  public boolean agreesWith(SensorRecord other) {
    return Objects.equals(untimed, other.untimed) && scale.compareTo(other.scale) == 0;
  }

  public SensorRecord withMeaning(@Nullable Column column, BigDecimal factor) {
    return new SensorRecord(
        heading, unitCell, isName, column, factor, tableSeconds, basis, isProvisional, former);
  }

  public SensorRecord withHeading(String other) {
    return new SensorRecord(
        other, unitCell, isName, untimed, scale, tableSeconds, basis, isProvisional, former);
  }

  public SensorRecord withUnitCell(String cell) {
    return new SensorRecord(
        heading, cell, isName, untimed, scale, tableSeconds, basis, isProvisional, former);
  }

  public SensorRecord withBasis(Basis other, boolean provisional) {
    return new SensorRecord(
        heading, unitCell, isName, untimed, scale, tableSeconds, other, provisional, former);
  }

  public SensorRecord withTableSeconds(int seconds) {
    return new SensorRecord(
        heading, unitCell, isName, untimed, scale, seconds, basis, isProvisional, former);
  }

  public SensorRecord withFormer(@Nullable Column column) {
    return new SensorRecord(
        heading, unitCell, isName, untimed, scale, tableSeconds, basis, isProvisional, column);
  }

  /**
   * The same record in a unit that goes before its own, if that is one of its quantity. No curator
   * has said that.
   */
  public SensorRecord inUnit(String unit) {
    return untimed == null
            || unit.isEmpty()
            || !Units.convertible(unit, untimed.unit())
            || Units.conversion(unit, untimed.unit()).isIdentity()
        ? this
        : withMeaning(untimed.withUnit(unit), BigDecimal.ONE)
            .withBasis(basis == Basis.SET ? Basis.DEFINED : basis, isProvisional);
  }
}
