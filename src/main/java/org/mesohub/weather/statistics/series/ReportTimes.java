package org.mesohub.weather.statistics.series;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.statistics.days.DayColumn;
import org.mesohub.weather.statistics.days.DayTable;
import org.mesohub.weather.statistics.time.Gaps;
import org.mesohub.weather.statistics.time.Micros;

/** The times of a series' values: those of the open period, and the gaps of the whole series. */
final class ReportTimes {
  private final long requested;
  private final long interval;
  private final Gaps ofPeriod = new Gaps();
  private final Gaps ofSeries = new Gaps();
  private final @Nullable LongestRun run;
  private long count;
  private long first;
  private long lastOutside = Long.MIN_VALUE;
  private long last = Long.MIN_VALUE;

  /** A run of equal gaps that is in neither histogram yet. */
  private long gap;

  private long repeats;

  /** The interval of the whole series; 0 until it is needed. */
  private long usual;

  /**
   * @param requested the cadence of the request, 0 to detect it
   * @param interval the time that each value stands for, 0 for an instant
   * @param run also gets the times of each period
   */
  ReportTimes(long requested, long interval, @Nullable LongestRun run) {
    this.run = run;
    this.requested = requested;
    this.interval = interval;
  }

  void add(long time) {
    if (run != null) {
      run.addSample(time);
    }
    if (count++ == 0) {
      first = time;
      addOutside(time);
    } else {
      if (time - last != gap) {
        endRun();
        gap = time - last;
      }
      repeats++;
    }
    last = time;
  }

  /** Takes each run of equal gaps at once. */
  void add(Samples samples) {
    long[] times = samples.times;
    for (int i = samples.from, end = samples.to; i < end; ) {
      add(times[i++]);
      int start = i;
      for (long step = count > 1 && run == null ? gap : -1;
          i < end && times[i] - times[i - 1] == step; ) {
        i++;
      }
      count += i - start;
      repeats += i - start;
      last = times[i - 1];
    }
  }

  /**
   * Adds the rows {@code from} to {@code to - 1} of finished days, without a {@link LongestRun}.
   */
  void add(DayTable days, int from, int to) {
    long[] instants = days.get(DayColumn.INSTANT);
    long[] firsts = days.get(DayColumn.FIRST);
    long[] lasts = days.get(DayColumn.LAST);
    long[] counts = days.get(DayColumn.COUNT);
    long[] steps = days.get(DayColumn.STEP);
    long[] ends = days.get(DayColumn.GAPS_END);
    for (int row = from; row < to; row++) {
      add(instants[row] + firsts[row]);
      int at = row == 0 ? 0 : (int) ends[row - 1];
      if (at < ends[row]) {
        endRun();
        ofPeriod.addAll(days.list(DayColumn.GAPS), at, (int) ends[row]);
        ofSeries.addAll(days.list(DayColumn.GAPS), at, (int) ends[row]);
      } else if (counts[row] > 1) {
        if (steps[row] != gap) {
          endRun();
          gap = steps[row];
        }
        repeats += counts[row] - 1;
      }
      count += counts[row] - 1;
      last = instants[row] + lasts[row];
    }
  }

  /** For a series that needs neither coverage nor runs. */
  void addWithoutGaps(Samples samples) {
    if (samples.from < samples.to) {
      first = count == 0 ? samples.times[samples.from] : first;
      last = samples.times[samples.to - 1];
      count += samples.to - samples.from;
    }
  }

  /** A value whose gap to the one before lies in no period, but shows the cadence. */
  void addOutside(long time) {
    long before = Math.max(last, lastOutside);
    if (before != Long.MIN_VALUE) {
      ofSeries.add(time - before, 1);
    }
    lastOutside = time;
  }

  private void endRun() {
    if (repeats > 0) {
      ofPeriod.add(gap, repeats);
      ofSeries.add(gap, repeats);
      repeats = 0;
    }
  }

  long count() {
    return count;
  }

  long first() {
    return first;
  }

  long last() {
    return last;
  }

  /** Ends the period and passes on its gaps, as {@link Gaps#drainTo}. */
  void drainTo(LongConsumer out) {
    endRun();
    count = 0;
    if (run != null) {
      run.clear();
    }
    ofPeriod.drainTo(out);
  }

  /**
   * The expected time between the values of a period, once the series has ended.
   *
   * @param recorded the station's interval, which does not apply to daily values; 0 for none
   */
  long cadence(Gaps gaps, long recorded) {
    if (requested > 0) {
      return requested;
    }
    usual = usual == 0 ? ofSeries.cadence() : usual;
    return cadence(interval, recorded, gaps.cadence(usual));
  }

  static long cadence(long interval, long recorded, long estimated) {
    return Math.max(interval, recorded > 0 && estimated < 23 * Micros.HOUR ? recorded : estimated);
  }

  long bytes() {
    return ofPeriod.bytes() + ofSeries.bytes();
  }
}
