package org.mesohub.format.table.evidence;

import org.jspecify.annotations.Nullable;

/**
 * Finds amounts of rain that are impossible in their unit, and would be ordinary in millimetres.
 */
final class ExtremeRain {
  /** Amounts above this share of the world record are rare anywhere. */
  private static final double RARE_SHARE = 0.25;

  private long wet;
  private long rare;
  private double highestShare;
  private double highest;
  private double lowestRare = Double.MAX_VALUE;

  /** Jennings' envelope of the highest rainfall that was observed in a duration, in millimetres. */
  private static double worldRecord(double hours) {
    return 422 * Math.pow(hours, 0.475);
  }

  /** Takes a positive amount. */
  void add(double millimetres, double hours) {
    double share = millimetres / worldRecord(hours);
    wet++;
    if (share > RARE_SHARE) {
      rare++;
      lowestRare = Math.min(lowestRare, millimetres);
    }
    if (share > highestShare) {
      highestShare = share;
      highest = millimetres;
    }
  }

  /**
   * One spike, or one repeated code, says nothing about the column.
   *
   * @param unitMillimetres the length of the column's unit
   */
  @Nullable Finding finding(ColumnReading reading, double unitMillimetres) {
    boolean isImpossible = highestShare > 1 && highestShare < RARE_SHARE * unitMillimetres;
    return isImpossible && lowestRare < highest && 4 * rare >= wet
        ? Finding.change(
            "it has %.0f mm in one row, more than was ever observed in so short a time, and many amounts nearly as high"
                .formatted(highest),
            reading.in("mm"))
        : null;
  }
}
