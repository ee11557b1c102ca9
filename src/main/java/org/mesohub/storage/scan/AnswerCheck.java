package org.mesohub.storage.scan;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.result.SelectionVector;

/**
 * Validates a result from another cluster: rows must ascend and lie within the query; rows of
 * stations and days that were not requested are dropped. Used by one thread at a time.
 */
public final class AnswerCheck {
  /** Which stations are wanted of which days. */
  public interface Wanted {
    boolean has(int epochDay, StationKey station);
  }

  /** Versions of one key that are accepted: a merge holds them all at once. */
  private static final int VERSIONS_MAX = 1 << 16;

  private final Order order;
  private final boolean versions;
  private int repeats;
  private final TimeRange range;
  private final Wanted wanted;
  private @Nullable StationKey lastStation;
  private long lastTime;

  /** The same where a key may repeat, as in the result of a {@link VersionRead}. */
  public AnswerCheck(Order order, TimeRange range, Wanted wanted, boolean versions) {
    this.versions = versions;
    this.order = order;
    this.range = range;
    this.wanted = wanted;
  }

  /**
   * The rows of a batch that are wanted; null when there are none.
   *
   * @throws IllegalArgumentException when rows do not ascend or were not asked for
   */
  public @Nullable AnswerBatch wanted(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    List<StationKey> stations = rows.stations();
    var keep = new boolean[rows.rows()];
    boolean all = true;
    var wantedStation = new byte[stations.size()]; // of the day: 0 not known, 1 wanted, 2 not
    int day = Integer.MIN_VALUE;
    long dayEnd = Long.MIN_VALUE;
    int before = -1;
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      int number = rows.station()[row];
      if (!range.contains(time)) {
        throw new IllegalArgumentException("a row is outside the requested time range");
      }
      // Most rows are of the station and the day of the one before.
      boolean same = number == before && time < dayEnd && order == Order.KEYS;
      if (same ? time > lastTime : ascends(stations.get(number), time)) {
        repeats = 0;
      } else if (!versions || time != lastTime || !stations.get(number).equals(lastStation)) {
        throw new IllegalArgumentException("rows are not in ascending order");
      } else if (++repeats == VERSIONS_MAX) {
        throw new IllegalArgumentException("a row has more than " + VERSIONS_MAX + " versions");
      }
      lastTime = time;
      if (!same) {
        lastStation = stations.get(number);
        before = number;
        int rowDay = Day.epochDayOf(time);
        if (rowDay != day) {
          day = rowDay;
          dayEnd = new Day(day).endMicros();
          Arrays.fill(wantedStation, (byte) 0);
        }
        if (wantedStation[number] == 0) {
          wantedStation[number] = (byte) (wanted.has(day, stations.get(number)) ? 1 : 2);
        }
      }
      keep[row] = wantedStation[number] == 1;
      all &= keep[row];
    }
    if (all) {
      return rows.rows() == 0 ? null : batch;
    }
    int[] picks = SelectionVector.of(keep, rows.rows());
    return picks == null || picks.length == 0 ? null : batch.gather(picks);
  }

  private boolean ascends(StationKey station, long time) {
    StationKey before = lastStation;
    if (before == null) {
      return true;
    }
    if (order == Order.KEYS) {
      int byDay = Integer.compare(Day.epochDayOf(lastTime), Day.epochDayOf(time));
      if (byDay != 0) {
        return byDay < 0;
      }
    }
    int byStation = before.compareTo(station);
    return byStation != 0 ? byStation < 0 : order == Order.KEYS && lastTime < time;
  }
}
