package org.mesohub.weather.statistics.precipitation;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.days.Evidence;

/**
 * What fell after {@code start} and up to {@code end}, in microseconds since 1970.
 *
 * @param millimetres {@link Amounts#TRACE} for a trace
 * @param kind the position of its kind of report in {@link Reports#kinds}
 * @param spread if this is an estimated share of a longer report: the time within which the shares
 *     add up to what was measured; else null
 * @param finer what a shorter report has measured in place of such a share; NaN for nothing
 */
public record Amount(
    long start, long end, double millimetres, int kind, @Nullable TimeRange spread, double finer) {
  /** A spread amount that crosses a bound by less than this is not divided. */
  public static final long EDGE = Evidence.EDGE;

  /** An amount that replaces no shorter one. */
  public Amount(long start, long end, double millimetres, int kind, @Nullable TimeRange spread) {
    this(start, end, millimetres, kind, spread, Double.NaN);
  }

  public long length() {
    return end - start;
  }

  /** The instant that decides its period. */
  public long instant(List<Column> kinds) {
    return Reports.instant(kinds.get(kind), start, end);
  }

  public boolean isWet() {
    return millimetres > Amounts.TRACE;
  }

  /** Millimetres, with a trace as zero. */
  public double measured() {
    return isWet() ? millimetres : 0;
  }

  /** The share of a part of its time. */
  public Amount part(long from, long to) {
    return new Amount(
        from, to, share(millimetres, to - from), kind, spread, share(finer, to - from));
  }

  private double share(double depth, long micros) {
    return depth > Amounts.TRACE ? depth * (double) micros / (double) length() : depth;
  }

  /** Whether it counts only for a period that contains its whole {@link #spread}. */
  public boolean isEstimate() {
    return spread != null && (isWet() || !Double.isNaN(finer));
  }

  /** What counts of it for a period; NaN if nobody knows how much of it fell there. */
  public double depthIn(TimeRange period) {
    if (spread == null || !isEstimate()) {
      return millimetres;
    }
    boolean liesWithin = Evidence.liesWithin(spread.fromMicros(), spread.toMicros(), period);
    return switch (Evidence.of(liesWithin, !Double.isNaN(finer), false)) {
      case PREVAILS -> millimetres;
      case YIELDS -> finer;
      case STANDS_IN -> Double.NaN;
    };
  }

  /** Whether it is divided between periods: it has no report of its own time. */
  public boolean isDivisible() {
    return spread != null && Double.isNaN(finer);
  }
}
