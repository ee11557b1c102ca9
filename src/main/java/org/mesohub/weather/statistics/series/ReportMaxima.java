package org.mesohub.weather.statistics.series;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The greatest report of one kind in each period, whether or not it counts for the total. */
final class ReportMaxima {
  /** The first greatest report of a period. */
  record Maximum(double millimetres, long time, long intervalMicros) {}

  private final long interval;
  private final Periods periods;
  private final PeriodStore.Log log;
  private TimeRange period = new TimeRange(0, Long.MIN_VALUE);
  private double max = Double.NaN;
  private long maxTime;
  private @Nullable Supplier<@Nullable PeriodEntry> finished;
  private @Nullable PeriodEntry ahead;

  ReportMaxima(long intervalMicros, Periods periods, PeriodStore.Log log) {
    this.interval = intervalMicros;
    this.periods = periods;
    this.log = log;
  }

  void add(long time, double millimetres) {
    long anchor = Micros.anchor(time - interval, time);
    if (!periods.range().contains(anchor)) {
      return;
    }
    if (anchor >= period.toMicros()) {
      close();
      period = periods.at(anchor);
    }
    if (Double.isNaN(max) || millimetres > max) {
      max = millimetres;
      maxTime = time;
    }
  }

  private void close() {
    if (!Double.isNaN(max)) {
      log.begin(period, maxTime, maxTime).add(max);
      log.end();
    }
    max = Double.NaN;
  }

  /** Null for a period without a report. Periods must ascend, after the last {@link #add}. */
  @Nullable Maximum of(TimeRange wanted) {
    if (finished == null) {
      close();
      finished = log.read();
      ahead = finished.get();
    }
    while (ahead != null && ahead.period().fromMicros() < wanted.fromMicros()) {
      ahead = finished.get();
    }
    return ahead == null || !ahead.period().equals(wanted)
        ? null
        : new Maximum(ahead.number(0), ahead.first(), interval);
  }
}
