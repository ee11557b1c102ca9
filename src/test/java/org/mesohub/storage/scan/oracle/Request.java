package org.mesohub.storage.scan.oracle;

import java.util.List;
import java.util.function.Predicate;

/**
 * A query.
 *
 * @param box null for anywhere
 * @param variables none for all
 * @param asOf the last commit that counts
 */
public record Request(
    Keys keys,
    Box box,
    List<Condition> where,
    List<String> variables,
    String units,
    long asOf,
    boolean history,
    boolean stamped,
    long limit,
    Quality quality,
    Rules rules) {
  public enum Quality {
    KEEP,
    MARK,
    REMOVE
  }

  public enum Rules {
    APPLY,
    WITHOUT_BAD,
    RAW
  }

  public enum Op {
    EQ,
    NE,
    LT,
    LE,
    GT,
    GE,
    IN
  }

  /**
   * @param unit empty for that of the name
   */
  public record Condition(String name, Op op, List<String> values, String unit) {}

  /**
   * A box, which crosses the date line if its west is east of its east.
   *
   * @param listed whether a list has a station in it
   */
  public record Box(
      double west, double south, double east, double north, Predicate<Station> listed) {
    boolean contains(double longitude, double latitude) {
      boolean isWithinLongitudes =
          west <= east
              ? west <= longitude && longitude <= east
              : west <= longitude || longitude <= east;
      return isWithinLongitudes && south <= latitude && latitude <= north;
    }
  }

  boolean removesBad() {
    return quality == Quality.REMOVE || rules == Rules.WITHOUT_BAD;
  }
}
