package org.mesohub.statistics.precipitation;

import org.mesohub.statistics.time.Micros;

/**
 * An accumulating value. Each reading is judged once the readings of the following day are known.
 */
abstract class Counter implements ReportDecoder {
  /** Millimetres by which readings of the same level may differ. */
  static final double JITTER = 0.5;

  private static final int GLITCH_READINGS = 3;
  private static final long GLITCH_MAX = 3 * Micros.HOUR;

  final ReportQueue readings = new ReportQueue();
  final Amounts out;

  /** The level above which a reading is new precipitation; NaN before the first. */
  double mark = Double.NaN;

  /** Time of the last accepted reading. */
  long last;

  Counter(Amounts out) {
    this.out = out;
  }

  @Override
  public final void add(long time, double millimetres) {
    readings.add(time, millimetres);
    while (time - readings.time(0) > Micros.DAY) {
      step();
    }
  }

  @Override
  public final void finish() {
    while (readings.size() > 0) {
      step();
    }
  }

  private void step() {
    if (accept(readings.time(0), readings.value(0))) {
      last = readings.time(0);
    }
    readings.remove(1);
  }

  /** Handles the oldest reading; false if it is ignored. */
  abstract boolean accept(long time, double value);

  /** The reading to which the oldest one jumps within a short time; NaN if it stays. */
  final double jumpsTo() {
    for (int i = 1;
        i <= GLITCH_READINGS
            && i < readings.size()
            && readings.time(i) - readings.time(0) <= GLITCH_MAX;
        i++) {
      if (Math.abs(readings.value(i) - readings.value(0)) > JITTER) {
        return readings.value(i);
      }
    }
    return Double.NaN;
  }

  /** Whether a reading is back at a level, with at most a little precipitation on top. */
  static boolean isBack(double value, double level) {
    return value >= level - Math.min(JITTER, level / 10) && value <= level * 1.25;
  }

  /** Emits what a reading has above the mark. */
  final void rise(long time, double value) {
    out.add(last, time, Math.max(0, value - mark));
    mark = Math.max(mark, value);
  }

  @Override
  public final long bytes() {
    return readings.bytes();
  }
}
