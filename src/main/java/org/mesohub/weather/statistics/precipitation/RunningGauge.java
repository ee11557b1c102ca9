package org.mesohub.weather.statistics.precipitation;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.GaugeKind;
import org.mesohub.weather.statistics.time.Micros;

/**
 * A total that runs until somebody resets it. A rise counts, a fall sets a new level, and a change
 * that is taken back within a day is ignored. So is an {@link Excursion} of any length. Only the
 * noise of a weighing gauge is measured against a high-water mark. An undeclared gauge counts as
 * one on days with several small falls.
 */
final class RunningGauge extends Counter {
  /**
   * The noise in millimetres of a weighing gauge that declares none. A gauge below it may have been
   * emptied.
   */
  private static final double NOISE = 5;

  /** The share of its level by which a full weighing gauge drifts with the temperature of a day. */
  private static final double DRIFT = 0.03;

  private static final double NONE = Double.NEGATIVE_INFINITY;

  private final @Nullable GaugeKind kind;

  /**
   * The UTC day of the last accepted reading, and the highest readings of that day and the one
   * before since the level was last set.
   */
  private int day = Integer.MIN_VALUE;

  private double highToday = NONE;
  private double highYesterday = NONE;

  /** The last accepted reading. */
  private double previous = Double.NaN;

  /** The last reading above zero, however old: zeros may be an outage. */
  private double lastPositive = Double.NaN;

  /** The last fall to a new level: the level before it, its size and its time. */
  private double fallLevel;

  private double fallSize;
  private long fallTime = Long.MIN_VALUE;

  private long lastSmallFall = Long.MIN_VALUE;

  /** The last reading that was judged, even if it was then ignored. */
  private double judged = Double.NaN;

  /** The jump since which the reading has not changed; null for none. Its amounts are held back. */
  private @Nullable Excursion excursion;

  private final HeldAmounts held;

  /** Whether some reading has differed from the first. */
  private boolean hasChanged;

  /** Whether some change was from or to zero, or could open or close an excursion. */
  private boolean hasJumped;

  /**
   * @param kind null if none is declared
   */
  RunningGauge(@Nullable GaugeKind kind, Amounts out) {
    this(new HeldAmounts(out), kind);
  }

  private RunningGauge(HeldAmounts held, @Nullable GaugeKind kind) {
    super(held);
    this.held = held;
    this.kind = kind;
  }

  @Override
  boolean accept(long time, double value) {
    if (Day.epochDayOf(time) != day) {
      turnDay(Day.epochDayOf(time));
    }

    boolean accepted = value == judged ? judge(time, value) : change(time, value);
    judged = value;
    lastPositive = value > 0 ? value : lastPositive;
    if (accepted) {
      lastSmallFall = isSmallFall(previous, value) ? time : lastSmallFall;

      previous = value;
      highToday = Math.max(highToday, value);
      if (value < mark - JITTER) {
        evaporate();
      }
    }
    return accepted;
  }

  /** Judges a reading that differs from the one before. It may close an excursion, and open one. */
  private boolean change(long time, double value) {
    if (Double.isNaN(judged)) {
      return judge(time, value);
    }
    boolean isFree = !out.isConfirmed(time);
    Excursion closed =
        excursion != null && isFree && excursion.isClosedBy(time, value, time - last)
            ? excursion
            : null;
    if (closed == null) {
      held.release();
    } else {
      discard(closed, time);
    }
    boolean opens =
        isFree
            && Excursion.opens(judged, value, time - last)
            && (value < judged || value > mark)
            && !(judged == 0 && isBack(value, lastPositive));
    hasChanged = true;
    hasJumped |= opens || judged == 0 || value == 0 || Excursion.mayClose(judged, value);
    excursion = opens ? new Excursion(last, time, judged, value) : null;
    if (opens) {
      held.hold();
    }
    // The rise that ends an outage may itself be a spike.
    if (closed != null
        && (closed.isRise() || isBack(value, closed.level()) || endOfSpike(value) == 0)) {
      resume(closed, time, value);
      return true;
    }
    boolean accepted = judge(time, value);
    if (!accepted) {
      excursion = null;
      held.release();
    }
    return accepted;
  }

  /** Drops the amounts of an excursion. Its doubt is at the rise, which a flag can confirm. */
  private void discard(Excursion closed, long time) {
    held.discard();
    if (closed.isRise()) {
      out.doubt(
          new Doubt(closed.start(), closed.jumpTime(), closed.size(), Doubt.Cause.SPIKE, false));
    } else {
      doubt(Doubt.Cause.RETURN, closed.size(), false);
    }
  }

  /** Counts what fell during an excursion as one step, which covers no day. */
  private void resume(Excursion closed, long time, double value) {
    if (value > closed.level()) {
      boolean isLong = time - closed.start() > Reports.STEP_MAX;
      out.add(isLong ? closed.start() : time - 1, time, value - closed.level());
    }
    if (closed.isRise()) {
      rememberFall(time, value);
    }
    setLevel(value);
  }

  @Override
  public void finish() {
    super.finish();

    excursion = null;
    held.release();
  }

  @Override
  public boolean needsDistantReadings() {
    return hasJumped || !hasChanged;
  }

  @Override
  public long bytes() {
    return super.bytes() + held.bytes();
  }

  /**
   * The mark starts each UTC day from the readings of the day before, and so alike in every range
   * that is read.
   */
  private void turnDay(int next) {
    highYesterday = next == day + 1 ? highToday : NONE;
    highToday = NONE;
    day = next;
    mark = Math.max(previous, highYesterday);
  }

  /** False if the reading is ignored. */
  private boolean judge(long time, double value) {
    if (Double.isNaN(mark)) {
      mark = value;
      return true;
    }
    if (value < previous && !isNoise(time, value)) {
      return fall(time, value);
    }
    if (value > mark && !out.isConfirmed(time)) {
      return climb(time, value);
    }
    if (value > 0 || time - last <= Reports.STEP_MAX) {
      rise(time, value); // a long step to zero may hide any rain and a reset
    }
    return true;
  }

  private boolean climb(long time, double value) {
    double step = value - mark;
    int end = step > JITTER ? endOfSpike(value) : 0;
    if (end > 0 && !isEvaporation(end)) {
      double after = readings.value(end);
      boolean mayBeEmptied = after <= NOISE && !(after > 0 && after == mark);
      if (!mayBeEmptied) {
        return skipTo(end, isSoon(end) || step <= JUMP);
      }
      if (isSoon(end) && after <= mark + JITTER) {
        return skipTo(end, false);
      }
      if (isSoon(end) || Doubt.exceeds(Doubt.HOURLY_HEAVY, step, time - last)) {
        doubt(Doubt.Cause.SPIKE, step, true);
      }
    }
    double level = earlierLevel(time, value);
    boolean returns = !Double.isNaN(level);
    if (returns
        && (Doubt.exceeds(Doubt.HOURLY_STEEP, step, time - last)
            || (level > JUMP && value <= level + JITTER))) {
      leaveOut(
          time,
          value,
          Doubt.Cause.RETURN,
          isImpossible(time, value - level) ? value : Math.min(value, level));
    } else if (isImpossible(time, step)) {
      leaveOut(time, value, Doubt.Cause.STEEP, value);
    } else {
      if (returns) {
        doubt(Doubt.Cause.RETURN, step, true);
      }
      mark = isJitter(value) ? value : mark;
      rise(time, value);
    }
    return true;
  }

  private boolean isImpossible(long time, double step) {
    return Doubt.exceeds(Doubt.HOURLY_MAX, step, time - last);
  }

  /** Counts only what a reading has above a level, and does not cover its step. */
  private void leaveOut(long time, double value, Doubt.Cause cause, double level) {
    doubt(cause, level - mark, false);
    out.add(time - 1, time, value - level);
    mark = value;
  }

  private boolean fall(long time, double value) {
    int change = out.isConfirmed(time) ? 0 : nextChange(Math.min(JITTER, (mark - value) / 2));
    if (change > 0 && endsDropout(change)) {
      double after = readings.value(change);
      boolean cannotBeRain =
          Doubt.exceeds(
              Doubt.HOURLY_STEEP, after - value, readings.time(change) - readings.time(change - 1));
      return skipTo(
          change, cannotBeRain || (after <= mark + JITTER && (value > 0 || isSoon(change))));
    }
    int back = change == 0 || value == 0 || isDeclared(GaugeKind.Type.TIPPING) ? 0 : endOfDip();
    if (back > 0) {
      return skipTo(back, mark - value <= JITTER);
    }
    if (!wraps(time, value)) {
      lose(time, value);
    }
    setLevel(value);
    return true;
  }

  private void setLevel(double value) {
    mark = value;
    highToday = NONE;
    highYesterday = NONE;
  }

  private void rememberFall(long time, double value) {
    fallLevel = mark;
    fallSize = mark - value;
    fallTime = time;
  }

  /** Counts the rain across a declared wrap; false if that does not explain a fall. */
  private boolean wraps(long time, double value) {
    double wrap =
        kind != null && kind.type() == GaugeKind.Type.TIPPING ? kind.millimetres() : Double.NaN;
    double across = wrap - mark + value;
    if (!(across >= 0 && across < wrap / 2) || isImpossible(time, across)) {
      return false;
    }
    if (across > JUMP && value == 0) {
      doubt(Doubt.Cause.FALL, across, true); // or it was reset
    }
    mark -= wrap;
    rise(time, value);
    return true;
  }

  /** The rain of a step that ends at a lower level is unknown, so its time is not covered. */
  private void lose(long time, double value) {
    if (mark - value <= JITTER) {
      rise(time, value);
      return;
    }
    rememberFall(time, value);
    boolean mayHaveRestarted =
        value > 0 && value <= mark / 2 && !isDeclared(GaugeKind.Type.WEIGHING);
    if (mayHaveRestarted
        || wasWet
        || (value > 0 && readings.size() > 1 && readings.value(1) > value)) {
      doubt(Doubt.Cause.FALL, mayHaveRestarted ? value : fallSize, false);
      out.add(time - 1, time, 0);
    }
  }

  /** The level before an outage that a rise may end; NaN for none. */
  private double earlierLevel(long time, double value) {
    if (previous == 0) {
      return lastPositive > JITTER && value >= lastPositive - JITTER ? lastPositive : Double.NaN;
    }
    boolean undoesFall =
        fallTime >= time - MEMORY
            && mark < fallLevel - JUMP
            && value >= fallLevel - JITTER
            && value - mark >= fallSize / 2;
    return undoesFall ? fallLevel : Double.NaN;
  }

  /**
   * Whether the reading at a position takes the oldest one's fall back. After a longer time at
   * zero, a low level is more likely rain after a reset.
   */
  private boolean endsDropout(int index) {
    double after = readings.value(index);
    boolean isSpike =
        after > mark + JUMP
            && index + 1 < readings.size()
            && readings.value(index + 1) < mark - JITTER;
    if (isSpike
        || after < mark - Math.min(JITTER, mark / 10)
        || after > 2 * mark
        || readings.time(index) - last > Reports.STEP_MAX) {
      return false;
    }
    return isSoon(index)
        || readings.value(0) > 0
        || mark >= Doubt.HOURLY_HEAVY
        || (mark > JUMP && after <= mark + JITTER);
  }

  /**
   * The position at which the level is back at the mark, if it goes no higher within the day; else
   * 0.
   */
  private int endOfDip() {
    int end = 0;
    for (int i = 1; i < readings.size() && readings.time(i) - last <= Reports.STEP_MAX; i++) {
      if (readings.value(i) > mark + JITTER) {
        return 0;
      }
      end = end == 0 && readings.value(i) >= mark ? i : end;
    }
    return end;
  }

  private boolean isDeclared(GaugeKind.Type type) {
    return kind != null && kind.type() == type;
  }

  /** NaN unless it is declared. */
  private double declaredNoise() {
    return kind != null && kind.type() == GaugeKind.Type.WEIGHING ? kind.millimetres() : Double.NaN;
  }

  /** Whether the noise of a weighing gauge could explain a fall. */
  private boolean isSmallFall(double from, double to) {
    double noise = declaredNoise();
    double size = from - to;
    return size > 0
        && (Double.isNaN(noise)
            ? size <= JITTER || (to >= from / 2 && size <= Math.max(NOISE, DRIFT * from))
            : size <= noise);
  }

  private boolean isNoise(long time, double value) {
    if (isDeclared(GaugeKind.Type.TIPPING)
        || !(isSmallFall(mark, value) || isSmallFall(previous, value))) {
      return false;
    }
    return kind != null
        || lastSmallFall >= time - Micros.DAY
        || IntStream.range(1, readings.size())
            .anyMatch(i -> isSmallFall(readings.value(i - 1), readings.value(i)));
  }

  /** Whether a small rise after dry days is taken back. The mark has forgotten earlier ones. */
  private boolean isJitter(double value) {
    double band = Double.isNaN(declaredNoise()) ? JITTER : declaredNoise();
    if (isDeclared(GaugeKind.Type.TIPPING)
        || (kind == null && mark == 0)
        || value > Math.min(mark, highYesterday) + band) {
      return false;
    }
    for (int i = 1; i < readings.size() && readings.value(i) <= mark + band; i++) {
      if (readings.value(i) <= mark) {
        return readings.value(i) >= mark - band;
      }
    }
    return false;
  }

  /** Whether the level sinks slowly up to a position, and stays above the mark for a day. */
  private boolean isEvaporation(int end) {
    return !isSoon(end)
        && readings.value(end - 1) - readings.value(end) <= JITTER
        && IntStream.range(end, readings.size()).allMatch(i -> readings.value(i) > mark);
  }

  /** Lowers the mark if no reading of the next day comes near it. */
  private void evaporate() {
    double near = mark - JITTER;
    double highest = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < readings.size() && highest < near; i++) {
      highest = Math.max(highest, readings.value(i));
    }
    mark = highest < near ? highest : mark;
  }
}
