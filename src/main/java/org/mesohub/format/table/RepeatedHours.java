package org.mesohub.format.table;

import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Holds the rows whose local time was shown twice, when daylight saving time ended, and assigns
 * their offsets by their order: in an ordered table, a series steps back exactly once. The rows of
 * a series that does not are rejected.
 */
final class RepeatedHours {
  private static final int WEIGHT_MAX = 8 << 20;
  private static final long SECOND = 1_000_000L;

  private record Series(String name, ZoneOffsetTransition change) {}

  private record Held(TableRow row, long shownMicros, String fault) {}

  private final TableContext context;
  private final ObjLongConsumer<TableRow> resolved;

  /** In the order of their last rows. */
  private final Map<Series, List<Held>> held = new LinkedHashMap<>(16, 0.75f, true);

  private int weight;
  private long previous = Long.MIN_VALUE;
  private long stepsForward;
  private long stepsBack;

  RepeatedHours(TableContext context, ObjLongConsumer<TableRow> resolved) {
    this.context = context;
    this.resolved = resolved;
  }

  /** Learns the direction of the table from a row with an unambiguous time. */
  void observe(long micros) {
    if (previous != Long.MIN_VALUE) {
      stepsForward += micros > previous ? 1 : 0;
      stepsBack += micros < previous ? 1 : 0;
    }
    previous = micros;
  }

  /**
   * @param series identifies the rows that follow each other in time
   * @param fault the reason to give if the row is rejected
   */
  void hold(String series, ZoneOffsetTransition change, TableRow row, long shown, String fault) {
    held.computeIfAbsent(new Series(series, change), key -> new ArrayList<>())
        .add(new Held(row.copy(), shown, fault));
    weight += row.weight();
    releaseDownTo(WEIGHT_MAX);
  }

  void finish() {
    releaseDownTo(0);
  }

  private void releaseDownTo(int weightMax) {
    Iterator<Map.Entry<Series, List<Held>>> oldest = held.entrySet().iterator();
    while (weight > weightMax && oldest.hasNext()) {
      Map.Entry<Series, List<Held>> series = oldest.next();
      oldest.remove();
      series.getValue().forEach(row -> weight -= row.row.weight());
      release(series.getKey().change, series.getValue());
    }
  }

  private void release(ZoneOffsetTransition change, List<Held> rows) {
    boolean descending = stepsBack > 2 * stepsForward;
    if (descending) {
      Collections.reverse(rows);
    }
    int second = descending || stepsForward >= 2 * stepsBack ? onlyStepBack(rows) : -1;
    for (int i = 0; i < rows.size(); i++) {
      Held row = rows.get(i);
      if (second < 0) {
        context.reject(row.row, row.fault);
      } else {
        int offset =
            (i < second ? change.getOffsetBefore() : change.getOffsetAfter()).getTotalSeconds();
        resolved.accept(row.row, row.shownMicros - offset * SECOND);
      }
    }
    if (second >= 0) {
      context.note(
          "rows in an hour that repeats when daylight saving time ends are placed by their order");
    }
  }

  /** Position of the only row that is not later than its predecessor; else -1. */
  private static int onlyStepBack(List<Held> rows) {
    int found = -1;
    for (int i = 1; i < rows.size(); i++) {
      if (rows.get(i).shownMicros <= rows.get(i - 1).shownMicros) {
        if (found >= 0) {
          return -1;
        }
        found = i;
      }
    }
    return found;
  }
}
