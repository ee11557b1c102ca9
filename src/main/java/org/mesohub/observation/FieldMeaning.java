package org.mesohub.observation;

import java.math.BigDecimal;

/**
 * How stored values were read: those of a column are the numbers under a heading, times a factor.
 *
 * @param heading of a table's column, or the name of a sender's field. The label of a column stands
 *     for the numbers that a reader would have stored in that column.
 * @param unitCell the heading's cell in a row of units; may be empty
 * @param isCurated whether a curator has given the heading this meaning
 */
public record FieldMeaning(
    Column column, String heading, String unitCell, BigDecimal factor, boolean isCurated) {
  /** The factor of a value whose heading alone is known. */
  public static final BigDecimal UNKNOWN_FACTOR = BigDecimal.ZERO;

  public FieldMeaning {
    factor = factor.stripTrailingZeros();
  }

  /** Whether both describe one heading. Letter case does not count. */
  public boolean hasHeadingOf(FieldMeaning other) {
    return heading.equalsIgnoreCase(other.heading) && unitCell.equalsIgnoreCase(other.unitCell);
  }

  public boolean hasFactor() {
    return factor.signum() != 0;
  }
}
