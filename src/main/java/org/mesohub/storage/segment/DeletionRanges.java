package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Covers the rows to be deleted with few tombstones, each a time range and some stations, that
 * cover no other stored row. Ranges extend to the bounds of their days where they can, so that
 * stations share them.
 */
public final class DeletionRanges implements SourceRemoval.Keys {
  private static final class Open {
    final long from;
    long last;

    Open(long from) {
      this.from = from;
    }
  }

  private final int tombstonesMax;
  private final int selectorsMax;
  private final Map<StationKey, Open> open = new HashMap<>();
  private final SortedMap<TimeRange, List<StationKey>> closed =
      new TreeMap<>(
          Comparator.comparingLong(TimeRange::fromMicros).thenComparingLong(TimeRange::toMicros));
  private @Nullable RowKey previous;
  private int selectors;
  private long rows;

  /**
   * @param selectorsMax stations in all tombstones together
   */
  public DeletionRanges(int tombstonesMax, int selectorsMax) {
    this.tombstonesMax = tombstonesMax;
    this.selectorsMax = selectorsMax;
  }

  /** Takes every stored key of whole days, in key order. */
  @Override
  public void accept(RowKey key, boolean deleted) {
    rows += deleted ? 1 : 0;
    if (isTooMany()) {
      return;
    }
    Day day = Day.of(key.timeMicros());
    Open range = open.get(key.station());
    if (deleted) {
      if (range == null) {
        boolean followsKept =
            previous != null
                && previous.station().equals(key.station())
                && previous.timeMicros() >= day.startMicros();
        range = new Open(followsKept ? key.timeMicros() : day.startMicros());
        open.put(key.station(), range);
        selectors++;
      }
      range.last = key.timeMicros();
    } else if (range != null) {
      open.remove(key.station());
      close(key.station(), range, range.last >= day.startMicros());
    }
    previous = key;
  }

  /** Ends all ranges, before a stored day whose keys are not passed. */
  public void skipDay() {
    open.forEach((station, range) -> close(station, range, false));
    open.clear();
  }

  private void close(StationKey station, Open range, boolean withinDay) {
    long to = withinDay ? range.last + 1 : Day.of(range.last).endMicros();
    closed.computeIfAbsent(new TimeRange(range.from, to), r -> new ArrayList<>()).add(station);
  }

  /** Number of rows to be deleted. */
  public long rows() {
    return rows;
  }

  /** The stations of each range; null if the limits are exceeded. */
  public @Nullable SortedMap<TimeRange, List<StationKey>> finish() {
    skipDay();
    return isTooMany() ? null : closed;
  }

  private boolean isTooMany() {
    return closed.size() > tombstonesMax || selectors > selectorsMax;
  }
}
