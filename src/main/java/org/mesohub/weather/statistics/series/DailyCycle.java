package org.mesohub.weather.statistics.series;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.derived.HeldMean;
import org.mesohub.weather.statistics.PeriodCursor;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.Pool;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * A series with one result for each local hour of the day. Values go to a series of their hour;
 * amounts are totalled by the hour first. The coverage is the share of the days that have the hour.
 */
public abstract class DailyCycle implements Series {
  private static final int HOURS = HourOrder.HOURS;

  final Periods whole;
  final Periods hours;

  /** By hour of the day, the hours with data. */
  final double[] covered = new double[HOURS];

  long first = Long.MAX_VALUE;
  long last = Long.MIN_VALUE;

  private DailyCycle(Periods whole) {
    this.whole = whole;
    this.hours = whole.hourly();
  }

  /**
   * As {@link SeriesInput#open}; also null for values that stand for more than an hour.
   *
   * @param whole one period over the requested range
   */
  public static @Nullable Series open(
      SeriesInput input, int from, int to, Supplier<Periods> whole, PeriodStore store) {
    if (input instanceof ValueInput values) {
      String unit = values.cells.unitOfFirst(from, to);
      return unit == null || values.cells.column().intervalSeconds() * Micros.SECOND > Micros.HOUR
          ? null
          : new Values(values, unit, whole.get(), store);
    }
    Series hourly = input.open(from, to, () -> whole.get().hourly(), store);
    return hourly == null ? null : new Amounts((AmountInput) input, hourly, whole.get());
  }

  /**
   * One row with the result of an hour of the day; null if it has none. After {@link #complete}.
   */
  abstract @Nullable PeriodResults result(int hour);

  void complete() {}

  /** Counts an hour that has data, and returns its hour of the day. */
  final int cover(TimeRange period, double share) {
    // Its first half may precede a change of the clocks.
    int hour = Micros.local(period.fromMicros() + Micros.HOUR / 2, whole.zone()).getHour();
    covered[hour] += share;
    if (share > 0) {
      first = Math.min(first, period.fromMicros());
      last = Math.max(last, period.toMicros());
    }
    return hour;
  }

  @Override
  public final Supplier<@Nullable PeriodResults> finish() {
    complete();
    TimeRange range = whole.closed(whole.range(), first, last);
    PeriodResults results = null;
    for (int hour = 0; hour < HOURS; hour++) {
      PeriodResults one = covered[hour] > 0 ? result(hour) : null;
      if (one != null) {
        results = results == null ? new PeriodResults(one.width(), HOURS) : results;
        int row = results.add(range.fromMicros(), range.toMicros());
        results.setValues(row, one.values(0, new double[one.width()]));
        results.setCoverage(row, Digits.share(covered[hour] / occurrences(range, hour)));
        results.setBasis(row, one.basis(0));
        results.setLabel(row, (hour < 10 ? "0" : "") + hour + ":00");
      }
    }
    return PeriodResults.once(results);
  }

  private long occurrences(TimeRange range, int hour) {
    long all = (whole.elapsed(range, last, 0) + Micros.HOUR - 1) / Micros.HOUR;
    int start = Micros.local(range.fromMicros(), whole.zone()).getHour();
    return Math.max(1, (all + HOURS - 1 - Math.floorMod(hour - start, HOURS)) / HOURS);
  }

  private static final class Values extends DailyCycle {
    private final ValueInput input;
    private final ValuePlan plan;
    private final ValueSeries[] series = new ValueSeries[HOURS];

    /** The start of the last hour that has a value. */
    private long counted = Long.MIN_VALUE;

    private long bytes;

    /** That of the last report's hour; null unless the values hold. */
    private @Nullable HeldMean held;

    private int heldHour;

    Values(ValueInput input, String storedUnit, Periods whole, PeriodStore store) {
      super(whole);
      this.input = input;
      this.plan = input.plan(storedUnit);
      Arrays.setAll(
          series, hour -> new ValueSeries(input, storedUnit, whole, store.new Log(), false));
    }

    @Override
    public void add(int from, int to) {
      long[] times = input.cells.times();
      ColumnVector.Decimals cells = input.cells.in(plan.column.unit());
      int end = RunBounds.after(times, from, to, whole.range().toMicros() + plan.shift - 1);
      int start = RunBounds.after(times, from, end, whole.range().fromMicros() + plan.shift - 1);
      HourOrder order = input.byHour;
      order.sort(times, start, end, plan.shift, hours);
      countHours(order, cells.states(), start, end);
      if (held == null && from < to && series[0].holds(to - 1)) {
        held = input.heldMean(to - 1);
      }
      series[0].hold(held, times, cells, from, start);
      for (int row = start; held != null && row < end; row++) {
        if (!held.period().contains(times[row])) {
          series[heldHour].addHeld(held);
          held = held.next(hours.at(times[row]).intersect(whole.range()));
          heldHour = order.hour[row];
        }
        series[heldHour].hold(held, times, cells, row, row + 1);
      }
      bytes = 0;
      for (int hour = 0, at = 0; hour < HOURS; at = order.ends[hour++]) {
        series[hour].addPicked(cells, order.rows, at, order.ends[hour]);
        bytes += series[hour].bytes();
      }
    }

    private void countHours(HourOrder order, byte[] states, int from, int to) {
      for (int row = from; row < to; row++) {
        if (states[row] >= 0 && order.start[row] != counted) {
          counted = order.start[row];
          first = Math.min(first, counted);
          covered[order.hour[row]]++;
        }
      }
    }

    @Override
    void complete() {
      series[heldHour].addHeld(held);
      last = counted == Long.MIN_VALUE ? last : hours.at(counted).toMicros();
    }

    @Override
    @Nullable PeriodResults result(int hour) {
      return series[hour].finish().get();
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public String unit() {
      return plan.unit;
    }
  }

  private static final class Amounts extends DailyCycle {
    private final Series hourly;
    private final Pool[] pools = new Pool[HOURS];
    private final @Nullable String[] bases = new String[HOURS];

    Amounts(AmountInput input, Series hourly, Periods whole) {
      super(whole);
      this.hourly = hourly;
      Arrays.setAll(pools, hour -> new Pool(input.request.computed(), true, false));
    }

    @Override
    public void add(int from, int to) {
      hourly.add(from, to);
    }

    @Override
    public void end() {
      hourly.end();
    }

    @Override
    void complete() {
      for (var totals = new PeriodCursor(hourly.finish()); totals.hasRow(); totals.advance()) {
        PeriodResults part = totals.part();
        int hour = cover(part.period(totals.row()), part.coverage(totals.row()));
        pools[hour].add(part.values(totals.row(), new double[part.width()]));
        bases[hour] = part.basis(totals.row());
      }
    }

    @Override
    PeriodResults result(int hour) {
      double[] values = pools[hour].result();
      var result = new PeriodResults(values.length, 1);
      result.setValues(result.add(first, last), values);
      result.setBasis(0, Objects.requireNonNull(bases[hour]));
      return result;
    }

    @Override
    public long bytes() {
      return hourly.bytes() + 200L * HOURS;
    }

    @Override
    public String unit() {
      return hourly.unit();
    }
  }
}
