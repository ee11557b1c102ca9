package org.mesohub.statistics.precipitation;

import java.util.BitSet;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.statistics.time.Micros;

/**
 * When a kind of report repeats a long total at short intervals. A UTC day is judged by its reports
 * and those of the day before, and so alike in every range that is read.
 */
@Internal(shared = true)
public final class RollingDays {
  private final long repeatGap;

  /** By day since the first report. */
  private final BitSet rolling = new BitSet();

  private int firstDay;
  private long lastTime = Long.MIN_VALUE;

  /** Reports that closely follow another, less the others. */
  private long total;

  private int today;
  private int yesterday;

  /**
   * @param interval the stated one, in microseconds
   */
  public RollingDays(long interval) {
    this.repeatGap = interval <= Micros.HOUR ? interval * 3 / 4 : interval / 6;
  }

  /** Takes the time of a report. Times must ascend. */
  public void add(long time) {
    int day = Day.epochDayOf(time - 1);
    if (lastTime == Long.MIN_VALUE) {
      firstDay = day;
    } else if (day != Day.epochDayOf(lastTime - 1)) {
      yesterday = day - 1 == Day.epochDayOf(lastTime - 1) ? today : 0;
      today = 0;
    }
    int vote = time - repeatGap < lastTime ? 1 : -1;
    today += vote;
    total += vote;
    rolling.set(day - firstDay, today + yesterday > 0);
    lastTime = time;
  }

  boolean contains(Amount amount) {
    return rolling.get(Math.max(0, Day.epochDayOf(amount.end() - 1) - firstDay));
  }

  /** Whether most reports repeat the one before. */
  boolean prevail() {
    return total > 0;
  }

  public long bytes() {
    return rolling.size() / Byte.SIZE;
  }
}
