package org.mesohub.weather.statistics.precipitation;

import org.mesohub.weather.statistics.time.Micros;

/**
 * An accumulating value. Each reading is judged once the readings of the following day are known.
 */
abstract class Counter implements ReportDecoder {
  /** Millimetres by which readings of the same level may differ. */
  static final double JITTER = 0.5;

  /** Millimetres above which a single step that is taken back is suspect at any level. */
  static final double JUMP = 5;

  /** A level that lasts longer than this before it is taken back may have been real. */
  static final long GLITCH_MAX = 3 * Micros.HOUR;

  /** How long a fall is remembered: only a wet day shows the time of a daily reset. */
  static final long MEMORY = 6 * Micros.DAY;

  final ReportQueue readings = new ReportQueue();
  final Amounts out;

  /** The level above which a reading is new precipitation; NaN before the first. */
  double mark = Double.NaN;

  /** Time of the last accepted reading. */
  long last;

  /** Whether the last accepted step had rain. */
  boolean wasWet;

  /** Readings before this time are ignored. */
  private long resume = Long.MIN_VALUE;

  /** Whether the amount of the next step is only a lower bound. */
  private boolean uncovered;

  Counter(Amounts out) {
    this.out = out;
  }

  @Override
  public final void add(long time, double millimetres) {
    while (readings.size() > 0 && time - readings.time(0) > Reports.STEP_MAX) {
      step();
    }
    readings.add(time, millimetres);
    while (time - readings.time(0) > Micros.DAY) {
      step();
    }
  }

  @Override
  public void finish() {
    while (readings.size() > 0) {
      step();
    }
  }

  private void step() {
    double before = mark;
    if (readings.time(0) >= resume && accept(readings.time(0), readings.value(0))) {
      wasWet = readings.value(0) > before;
      last = readings.time(0);
    }
    readings.remove(1);
  }

  /** Handles the oldest reading; false if it is ignored. */
  abstract boolean accept(long time, double value);

  /** The position of the first reading that differs from the oldest by more than a band; else 0. */
  final int nextChange(double band) {
    for (int i = 1; i < readings.size(); i++) {
      if (Math.abs(readings.value(i) - readings.value(0)) > band) {
        return i;
      }
    }
    return 0;
  }

  /** Whether a later reading comes within {@link #GLITCH_MAX} of the oldest. */
  final boolean isSoon(int index) {
    return readings.time(index) - readings.time(0) <= GLITCH_MAX;
  }

  /**
   * Ignores the readings before a position.
   *
   * @param certain whether they are false for certain; else the step across them is in doubt, and
   *     its time is not covered
   * @return false, for {@link #accept}
   */
  final boolean skipTo(int index, boolean certain) {
    resume = readings.time(index);
    double size = readings.value(0) - mark;
    if (!certain && Math.abs(size) > JITTER) {
      doubt(size > 0 ? Doubt.Cause.SPIKE : Doubt.Cause.DIP, Math.abs(size), false);
    }
    uncovered |= !certain;
    return false;
  }

  /** Reports the step that ends with the oldest reading. */
  final void doubt(Doubt.Cause cause, double millimetres, boolean isCounted) {
    out.doubt(new Doubt(last, readings.time(0), millimetres, cause, isCounted));
  }

  /** Makes the next step's amount a lower bound, whose time is not covered. */
  final void uncover() {
    uncovered = true;
  }

  /**
   * The position at which the oldest reading's rise is taken back in one step, to no less than the
   * mark; 0 if it is not. A level that returns after a long time is that of a daily dip.
   */
  final int endOfSpike(double value) {
    int end = nextChange(Math.max(JITTER, (value - mark) / 2));
    if (end == 0 || readings.value(end) > value || readings.value(end) < mark - JITTER) {
      return 0;
    }
    for (int i = end + 1; i < readings.size() && !isSoon(end); i++) {
      if (Math.abs(readings.value(i) - value) <= JITTER) {
        return 0;
      }
    }
    return end;
  }

  /** Whether a reading is back at a level, with at most a little precipitation on top. */
  static boolean isBack(double value, double level) {
    return value >= level - Math.min(JITTER, level / 10) && value <= level * 1.25;
  }

  /** Emits what a reading has above the mark. */
  final void rise(long time, double value) {
    long start = uncovered ? time - 1 : last;
    boolean isAlone = !wasWet && readings.size() > 1 && readings.value(1) <= value;
    if (value > mark
        && Doubt.exceeds(
            isAlone ? Doubt.HOURLY_ALONE : Doubt.HOURLY_STEEP, value - mark, time - last)) {
      out.doubt(new Doubt(start, time, value - mark, Doubt.Cause.STEEP, true));
    }
    if (!uncovered || value > mark) {
      out.add(start, time, Math.max(0, value - mark));
    }
    uncovered = false;
    mark = Math.max(mark, value);
  }

  @Override
  public long bytes() {
    return readings.bytes();
  }
}
