package org.mesohub.weather.statistics.precipitation;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.mesohub.weather.statistics.time.Micros;

/**
 * A total since midnight. Loggers reset late, on standard time, or in a zone that is not known
 * here, so a fall marks the reset. Only if there is none near midnight, because the new day began
 * wetter than the old one ended, is the reset assumed.
 */
final class DailyCounter extends Counter {
  /**
   * Microseconds that a reset leaves uncovered at least. Rain between the last reading and the
   * reset is in no reading, and another kind of report can supply it only into a gap.
   */
  static final long RESET_GAP = 1;

  private final ZoneId zone;
  private final boolean stated;

  /** Whether the zone is the station's, and not merely the default. */
  private final boolean zoneKnown;

  /** The declared time of the reset, for which midnight stands here; null if none is declared. */
  private final @Nullable LocalTime reset;

  /** How far from midnight a reset may be. */
  private final long window;

  /** How long after midnight in the zone the counter was last seen to reset. */
  private long lag;

  /** When {@link #lag} was last seen. */
  private long lagTime;

  private long first;
  private long lastFall = Long.MIN_VALUE;

  /** The day of the current reading, open at its start: a reading at midnight closes a day. */
  private long midnight;

  private long nextMidnight = Long.MIN_VALUE;

  /**
   * @param stated whether the variable itself names the zone
   * @param zoneKnown whether the variable or the user does
   */
  DailyCounter(
      ZoneId zone, boolean stated, boolean zoneKnown, @Nullable LocalTime reset, Amounts out) {
    super(out);
    this.reset = reset;
    this.zone = zone;
    this.stated = stated;
    this.zoneKnown = zoneKnown;
    this.window = stated ? Micros.HOUR / 2 : Micros.DAY / 2;
  }

  @Override
  boolean accept(long time, double value) {
    forget(time);
    if (time > nextMidnight) {
      findDay(time);
    }
    if (Double.isNaN(mark)
        || time - last >= 23 * Micros.HOUR + (last > midnight ? Micros.HOUR : 0)) {
      begin(time, value);
      return true;
    }
    boolean newDay = last <= midnight;
    if (isFall(mark, value) || (newDay && value < mark && (zoneKnown || value < mark - JITTER))) {
      // A reset that was seen is known only to within a step.
      boolean expected =
          newDay || time == nextMidnight || (lag != 0 && last - midnight <= time - last);
      int change = out.isConfirmed(time) ? 0 : nextChange(JITTER);
      if (!expected && isOutage(change)) {
        return skipTo(change, stated || (isSoon(change) && !mayReset(time)));
      }
      if (!expected
          && zoneKnown
          && mark > JUMP
          && change > 0
          && isSoon(change)
          && readings.value(change) >= mark) {
        return skipTo(change, false); // an outage in rain, or a reset in another zone
      }
      if (!expected
          && isResetTimeKnown()
          && last - midnight > Micros.LAG
          && nextMidnight - time > Micros.LAG) {
        uncover(); // the zeros may be an outage that lasts until the reset
      }
      if (!stated && time - last > Micros.LAG && last != midnight && !(expected && zoneKnown)) {
        uncover(); // what fell between the last reading and the reset is unknown
      }
      // Away from midnight, a fall that ends above zero may be a correction.
      boolean ambiguous = !expected && value > JITTER && time - last <= Micros.HOUR;
      if (!stated && reset == null && time - last <= Micros.HOUR) {
        learnLag(time);
      }
      lastFall = time;
      restart();
      if (ambiguous) {
        doubt(Doubt.Cause.FALL, value, false);
        mark = value;
        uncover();
      }
    } else if (newDay && isStuck(time, value)) {
      doubt(Doubt.Cause.HIDDEN_RESET, value, false);
    } else if (newDay && hasHiddenReset(value)) {
      if (mark > 0 && !zoneKnown && !isResetTimeKnown()) {
        uncover(); // it may have been at any time of the day
      }
      if (mark > JITTER && lag != 0 && reset == null) {
        doubt(Doubt.Cause.HIDDEN_RESET, mark, true);
      }
      restart();
    }
    int end = value > mark + JITTER && !out.isConfirmed(time) ? endOfSpike(value) : 0;
    if (end > 0 && isSpike(end)) {
      return skipTo(end, isSoon(end));
    }
    if (end > 0 && value > mark + JUMP && mayBeSpike(end)) {
      return skipTo(end, false);
    }
    if (end > 0
        && isSoon(end)
        && !wasWet
        && Doubt.exceeds(Doubt.HOURLY_HEAVY, value - mark, time - last)) {
      doubt(Doubt.Cause.SPIKE, value - mark, true); // or a shower just before the reset
    }
    rise(time, value);
    return true;
  }

  /** Drops what a shorter read would not have seen. */
  private void forget(long time) {
    if (lastFall < time - MEMORY) {
      lastFall = Long.MIN_VALUE;
    }
    if (lag != 0 && lagTime < time - MEMORY) {
      lag = 0;
      findDay(time);
    }
  }

  /** Takes the time of the reset from the step that ends in a fall, whatever was known before. */
  private void learnLag(long time) {
    lag = 0;
    findDay(time);
    if (last > midnight && time != nextMidnight) {
      lag = (last - midnight) % Micros.DAY;
      findDay(time);
    }
    lagTime = time;
  }

  /** Whether a fall is taken back in one step, at this position, before the day ends. */
  private boolean isOutage(int change) {
    double next = readings.value(change);
    if (change == 0
        || (!isSoon(change) && readings.time(change) > nextMidnight)
        || readings.value(change - 1) > readings.value(0)) {
      return false;
    }
    return isResetTimeKnown() ? next >= mark : isBack(next, mark);
  }

  /** Whether the step that ends at a time may contain the reset. */
  private boolean mayReset(long time) {
    return !(zoneKnown || isResetTimeKnown())
        || last - midnight <= Micros.LAG
        || nextMidnight - time <= Micros.LAG;
  }

  /** A fall to zero disproves a rise only where it cannot be the reset. */
  private boolean isSpike(int end) {
    return readings.time(end) < nextMidnight - Micros.LAG
        && (readings.value(end) > JITTER
            ? isBack(readings.value(end), mark)
            : isResetTimeKnown() && isSoon(end));
  }

  /** Whether a fall within the day may end a spike, although it has other explanations. */
  private boolean mayBeSpike(int end) {
    if (readings.value(end) > JITTER) {
      return readings.time(end) <= nextMidnight;
    }
    return readings.time(end) < nextMidnight - Micros.LAG
        && (isResetTimeKnown() || (zoneKnown && isSoon(end)));
  }

  private boolean isResetTimeKnown() {
    return stated || (reset != null && zoneKnown) || lastFall != Long.MIN_VALUE;
  }

  private void findDay(long time) {
    LocalDateTime start =
        Micros.local(time - 1 - lag, zone)
            .toLocalDate()
            .atTime(reset == null ? LocalTime.MIDNIGHT : reset);
    start = Micros.of(start, zone) + lag >= time ? start.minusDays(1) : start;
    midnight = Micros.of(start, zone) + lag;
    nextMidnight = Micros.of(start.plusDays(1), zone) + lag;
  }

  private void begin(long time, double value) {
    first = time;
    mark = value;
    boolean daily = readings.size() == 1 || readings.time(1) - time >= 23 * Micros.HOUR;
    // Among frequent readings, a zero at midnight may as well open a day as close one.
    if (daily || value > 0 || time < nextMidnight) {
      out.add(midnight, time, value);
    }
  }

  private void restart() {
    mark = 0;
    last = Math.max(stated ? last : last + RESET_GAP, zoneKnown ? midnight : last);
  }

  private static boolean isFall(double before, double after) {
    return after < Math.min(before - JITTER, 0.75 * before) || after < before / 2;
  }

  /** Whether a fall at this position would not be the next midnight's. */
  private boolean isOtherReset(int index) {
    return readings.time(index - 1) <= midnight + window
        || readings.time(index) < nextMidnight - Micros.HOUR / 2;
  }

  /** Whether it shows yesterday's total just after the reset, and keeps it all day. */
  private boolean isStuck(long time, double value) {
    int change = value == mark ? nextChange(0) : 0;
    return value == mark
        && (change == 0 || readings.time(change) > nextMidnight)
        && mark > JITTER
        && time - last <= Micros.LAG
        && !out.isConfirmed(time)
        && hasHiddenReset(value);
  }

  private boolean hasHiddenReset(double value) {
    if (mark == 0) {
      return true;
    }
    if (lastFall > midnight - window) {
      return false;
    }
    // In another zone, the counter may reset at any time of this day.
    long until = stated ? midnight + window : nextMidnight;
    for (int i = 1; i < readings.size() && readings.time(i - 1) <= until; i++) {
      if ((stated ? readings.time(i) < nextMidnight : isOtherReset(i))
          && readings.value(i) < value
          && isFall(readings.value(i - 1), readings.value(i))) {
        return false;
      }
    }
    boolean seen =
        first <= midnight - window && readings.time(readings.size() - 1) >= midnight + window;
    boolean known = zoneKnown || lastFall != Long.MIN_VALUE;
    return value == mark ? seen && known : seen || known;
  }
}
