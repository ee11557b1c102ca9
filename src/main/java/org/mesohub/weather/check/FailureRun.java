package org.mesohub.weather.check;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;

/** Collects consecutive values that failed in the same way into a {@link Finding}. */
final class FailureRun {
  /** A longer gap ends a span, unless one fault covers it. */
  private static final long GAP_MAX = 36 * CheckedSeries.HOUR;

  private final StationKey station;
  private final Column column;
  private final Check check;

  /**
   * What its values have in common: a {@link Fault}, a departure, or the text that names their
   * limit.
   */
  private final Object cause;

  /** Of all its values. They decide who may read the evidence. */
  final Set<StationKey> neighbours;

  private final boolean isWrong;
  private final long from;
  private long to;
  private long rows;
  private double value;
  private double expected;

  FailureRun(
      StationKey station,
      Column column,
      Check check,
      Object cause,
      List<StationKey> neighbours,
      boolean isWrong,
      long from) {
    this.station = station;
    this.column = column;
    this.check = check;
    this.cause = cause;
    this.neighbours = new LinkedHashSet<>(neighbours);
    this.isWrong = isWrong;
    this.from = from;
  }

  boolean continues(Column otherColumn, Object otherCause, boolean otherIsWrong, long time) {
    return column.equals(otherColumn)
        && cause.equals(otherCause)
        && isWrong == otherIsWrong
        && (!(cause instanceof String) || time - to <= GAP_MAX);
  }

  /** Takes numbers in the column's unit. */
  void add(long time, double next, double nextExpected) {
    to = time;
    rows++;
    if (check == Check.OFFSET || check == Check.LEVEL) {
      value += (next - value) / rows;
      expected += (nextExpected - expected) / rows;
    } else if (check == Check.DRY_GAUGE) {
      value += next;
      expected = nextExpected;
    } else if (rows == 1 || Math.abs(next - nextExpected) > Math.abs(value - expected)) {
      value = next;
      expected = nextExpected;
    }
  }

  Finding finding() {
    return new Finding(
        station,
        column,
        check,
        from,
        to,
        rows,
        value,
        Double.NaN,
        expected,
        List.copyOf(neighbours),
        evidence(),
        isWrong ? new TimeRange(from, to + 1) : null);
  }

  private String evidence() {
    String own = Wording.value(column, value);
    if (cause instanceof Fault fault && check == Check.PERSISTENCE) {
      return own + " unchanged for " + Math.round(fault.amount()) + " hours";
    }
    String side = value > expected ? " above " : " below ";
    String difference = Wording.difference(column, Math.abs(value - expected)) + side;
    if (cause instanceof SensorPair.Departure departure) {
      String other = "sensor " + (departure.other().sensor() + 1);
      return (check == Check.OFFSET
              ? "on average " + difference + other
              : own + " while " + other + " had " + Wording.value(column, expected))
          + "; either may be wrong";
    }
    return switch (check) {
      case OFFSET -> "on average " + difference + "its usual relation to its neighbours";
      case LEVEL -> "on average " + difference + "the level of its neighbours";
      default ->
          "%s is %s%s (%s)"
              .formatted(
                  own,
                  difference,
                  cause instanceof Fault ? "the reports before and after it" : cause,
                  Wording.value(column, expected));
    };
  }
}
