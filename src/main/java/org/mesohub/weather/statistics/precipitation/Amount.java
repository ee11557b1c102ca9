package org.mesohub.weather.statistics.precipitation;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Micros;

/**
 * What fell after {@code start} and up to {@code end}, in microseconds since 1970.
 *
 * @param millimetres {@link Amounts#TRACE} for a trace
 * @param kind the position of its kind of report in {@link Reports#kinds}
 * @param spread if this is an estimated share of a longer report: the time within which the shares
 *     add up to what was measured; else null
 * @param agreement from 0 to 1: how far shorter reports confirm an estimated share
 */
public record Amount(
    long start,
    long end,
    double millimetres,
    int kind,
    @Nullable TimeRange spread,
    double agreement) {
  /** A spread amount that crosses a bound by less than this is not divided. */
  public static final long EDGE = 15 * Micros.MINUTE;

  /** An amount that no shorter report confirms. */
  public Amount(long start, long end, double millimetres, int kind, @Nullable TimeRange spread) {
    this(start, end, millimetres, kind, spread, 0);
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
    double share = isWet() ? millimetres * (double) (to - from) / (double) length() : millimetres;
    return new Amount(from, to, share, kind, spread, agreement);
  }
}
