package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Records the values of a series for a stored block. It keeps the sum and the extremes of each run:
 * the values at equal steps within one UTC day and one local day.
 */
final class SampleRuns implements Series {
  /** What can be computed from runs. */
  static final Set<Measure> MEASURES =
      EnumSet.of(
          Measure.MIN,
          Measure.MAX,
          Measure.MIN_TIME,
          Measure.MAX_TIME,
          Measure.MEAN,
          Measure.SUM,
          Measure.COUNT,
          Measure.MEAN_MIN,
          Measure.MEAN_MAX,
          Measure.DAYS,
          Measure.FIRST_TIME,
          Measure.LAST_TIME);

  /** The columns of a block. Values are digits at its {@link #SCALE}, and positions count steps. */
  static final int FIRST = 0;

  static final int STEP = 1;
  static final int COUNT = 2;
  static final int SUM = 3;
  static final int MIN = 4;
  static final int MAX = 5;
  static final int MIN_POSITION = 6;
  static final int MAX_POSITION = 7;
  static final int SCALE = 8;

  private static final int RUN_BYTES = 100;

  /** Shorter runs, on average, are read as quickly from rows. */
  private static final int LENGTH_MIN = 4;

  private static final int FEW_RUNS = 64;

  /** Up to here, digits and their sums are exact as doubles. */
  private static final double DIGITS_MAX = 1e15;

  private final ValueInput input;
  private final ValuePlan plan;
  private final Periods periods;
  private final List<long[]> runs = new ArrayList<>();
  private long[] run = new long[SCALE + 1];
  private long end = Long.MIN_VALUE;
  private long count;
  private boolean isRefused;

  SampleRuns(ValueInput input, String storedUnit, Periods periods) {
    this.input = input;
    this.plan = input.plan(storedUnit);
    this.periods = periods;
    this.isRefused =
        input.holdsMeans || plan.storedTrace != null || plan.needsWind || plan.shift > Micros.DAY;
  }

  @Override
  public void add(int from, int to) {
    isRefused |= input.cells.hasOtherUnit(unit(), from, to);
    long[] times = input.cells.times();
    ColumnVector.Decimals cells = input.cells.in(unit());
    for (int row = from; row < to && !isRefused; row++) {
      if (cells.isPresent(row)) {
        add(times[row], cells.unscaled()[row], CellState.scale(cells.states()[row]));
        isRefused |= input.dates.isStated(row);
      }
    }
  }

  private void add(long time, long unscaled, int scale) {
    if (time >= end || (run[COUNT] > 1 && time != run[FIRST] + run[COUNT] * run[STEP])) {
      run = new long[] {time, run[STEP], 0, 0, 0, 0, 0, 0, run[SCALE]};
      runs.add(run);
      end =
          Math.min(
              Day.of(time).endMicros(), periods.day(time - plan.shift).toMicros() + plan.shift);
    }
    for (; run[SCALE] < scale; run[SCALE]++) {
      for (int column = SUM; column <= MAX; column++) {
        run[column] = checked(10.0 * (double) run[column]);
      }
    }
    long digits = checked((double) unscaled);
    for (int own = scale; own < run[SCALE]; own++) {
      digits = checked(10.0 * (double) digits);
    }
    long position = run[COUNT]++;
    run[STEP] = position == 1 ? time - run[FIRST] : run[STEP];
    run[SUM] = checked((double) (run[SUM] + digits));
    if (position == 0 || digits < run[MIN]) {
      run[MIN] = digits;
      run[MIN_POSITION] = position;
    }
    if (position == 0 || digits > run[MAX]) {
      run[MAX] = digits;
      run[MAX_POSITION] = position;
    }
    count++;
  }

  private long checked(double digits) {
    isRefused |= Math.abs(digits) > DIGITS_MAX;
    return (long) digits;
  }

  /** Its text is the stored unit. */
  @Nullable DayBlock block() {
    var columns = new long[run.length][];
    Arrays.setAll(columns, column -> runs.stream().mapToLong(one -> one[column]).toArray());
    return isRefused || runs.size() > Math.max(FEW_RUNS, count / LENGTH_MIN)
        ? null
        : DayBlock.of(List.of(unit()), columns);
  }

  @Override
  public long bytes() {
    return (long) RUN_BYTES * runs.size();
  }

  @Override
  public String unit() {
    return plan.column.unit();
  }

  @Override
  public Supplier<@Nullable PeriodResult> finish() {
    throw new IllegalStateException("a recorded series has a block instead of results");
  }
}
