package org.mesohub.weather.check;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.rules.Target;

/**
 * The hours in which a site had rain or a squall, from one series whose values come in time order.
 */
final class Showers {
  /** Millimetres in an hour; less is drizzle or dew. */
  private static final double RAIN_MIN = 0.5;

  /** A squall's least speed, and its least rise above the recent mean, in metres per second. */
  private static final double SQUALL_MIN = 10;

  private static final double SQUALL_RISE = 4;
  private static final double RECENT = 3.0 * CheckedSeries.HOUR;

  private final BitSet hours = new BitSet(0);
  private final boolean isWind;
  private final boolean isCounter;
  private final int intervalHours;
  private int firstHour;
  private long lastTime;
  private double rain;

  /** A counter's last value, or the recent mean of the wind. */
  private double base = Double.NaN;

  private Showers(Column quantity) {
    isWind = Witnesses.WINDS.contains(quantity.variable());
    isCounter = Target.isCounter(quantity);
    intervalHours = Math.max(1, quantity.intervalSeconds() / 3_600);
  }

  /** Null for a quantity that cannot show the time of a shower. */
  static @Nullable Showers of(Column quantity) {
    String id = quantity.variable();
    return quantity.intervalSeconds() <= 3 * 3_600
            && (Witnesses.WINDS.contains(id) || Gauges.VARIABLES.contains(id))
        ? new Showers(quantity)
        : null;
  }

  void add(long time, double value) {
    int hour = CheckedSeries.hourOf(time);
    if (Double.isNaN(base)) {
      firstHour = hour - intervalHours;
      lastTime = time;
      base = value;
    }
    boolean shows;
    if (isWind) {
      shows = value >= Math.max(SQUALL_MIN, base + SQUALL_RISE);
      base += (value - base) * Math.min(1, (time - lastTime) / RECENT);
    } else {
      rain = hour == CheckedSeries.hourOf(lastTime) ? rain : 0;
      // Falls count too, or the noise of a weighing gauge would add up to rain.
      rain = Math.max(0, rain + (isCounter ? value - base : value));
      shows = rain >= RAIN_MIN;
      base = value;
    }
    if (shows) {
      hours.set(hour + 1 - intervalHours - firstHour, hour + 1 - firstHour);
    }
    lastTime = time;
  }

  /** Whether there was one within an hour of an hour. */
  boolean isNear(int hour) {
    int next = hours.nextSetBit(Math.max(0, hour - 1 - firstHour));
    return next >= 0 && firstHour + next <= hour + 1;
  }
}
