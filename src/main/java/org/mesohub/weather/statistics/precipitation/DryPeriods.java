package org.mesohub.weather.statistics.precipitation;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.DryReports;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Micros;

/**
 * Adds a zero to a station's amounts for each SYNOP that states that nothing fell. Such a report
 * has no period, so it covers the time since the previous regular report, as far as no amount does.
 * Supplies amounts in time order, then null.
 */
final class DryPeriods implements Supplier<@Nullable Amount> {
  private static final int HOURS = 24;

  private final Supplier<@Nullable Amount> amounts;
  private final Supplier<@Nullable Amount> dryReports;
  private final List<Column> kinds;
  private final NearbyAmounts nearby;

  /** By hour of the day in UTC, the time of the latest report. */
  private final long[] reported = new long[HOURS];

  private @Nullable Amount next;
  private @Nullable Amount dry;
  private long lastEnd = Long.MIN_VALUE;

  /**
   * @param nearby a dry report covers no longer a period than these
   */
  DryPeriods(
      Supplier<@Nullable Amount> amounts,
      Supplier<@Nullable Amount> dryReports,
      List<Column> kinds,
      NearbyAmounts nearby) {
    this.amounts = amounts;
    this.dryReports = dryReports;
    this.kinds = kinds;
    this.nearby = nearby;
    this.next = amounts.get();
    this.dry = dryReports.get();
    Arrays.fill(reported, Long.MIN_VALUE);
  }

  @Override
  public @Nullable Amount get() {
    while (dry != null && (next == null || dry.end() < next.end())) {
      Amount report = dry;
      dry = dryReports.get();
      long start = Math.max(lastEnd, report.end() - hours(report) * Micros.HOUR);
      long end = next == null ? report.end() : Math.min(report.end(), next.start());
      reported[hourOf(report.end())] = report.end();
      if (start < end) {
        lastEnd = end;
        return new Amount(start, end, 0, report.kind(), new TimeRange(start, end));
      }
    }
    nearby.skipTo(dry == null ? Long.MAX_VALUE : dry.end());
    Amount taken = next;
    if (taken != null) {
      lastEnd = taken.end();
      reported[hourOf(lastEnd)] = lastEnd;
      next = amounts.get();
    }
    return taken;
  }

  /** An hour is regular if it had a report within the margin that every request reads. */
  private int hours(Amount report) {
    int hour = hourOf(report.end());
    if (kinds.get(report.kind()).intervalSeconds() == Reports.DRY_SINCE_0300.intervalSeconds()) {
      return DryReports.hoursSince0300(hour);
    }
    int back = 1;
    while (back <= HOURS
        && reported[Math.floorMod(hour - back, HOURS)] < report.end() - Reports.WINDOW) {
      back++;
    }
    int regular = Math.max(DryReports.synopticHours(hour), back > HOURS ? 0 : back);
    return Math.min(nearby.longestHours(report.end()), regular);
  }

  private static int hourOf(long time) {
    return Math.floorMod(Math.floorDiv(time, Micros.HOUR), HOURS);
  }
}
