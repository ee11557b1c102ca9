package org.mesohub.statistics.index;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.query.StationTimeline;
import org.mesohub.statistics.Stage;
import org.mesohub.statistics.StatisticsRow;

/** Collects the daily statistics of one station at a time, and computes its indices. */
final class IndexStage implements Stage {
  private final IndexRequest request;
  private final Map<StationKey, StationTimeline> timelines;
  private @Nullable StationDays current;
  private long completeBytes;

  IndexStage(IndexRequest request, Map<StationKey, StationTimeline> timelines) {
    this.request = request;
    this.timelines = timelines;
  }

  @Override
  public Iterator<StatisticsRow> add(List<StatisticsRow> rows) {
    var complete = new ArrayList<StationDays>();
    StationDays days = current;
    for (StatisticsRow row : rows) {
      if (days == null || !days.key.equals(row.station())) {
        if (days != null) {
          complete.add(days);
        }
        days =
            new StationDays(
                row.station(),
                request,
                timelines.getOrDefault(row.station(), StationTimeline.NONE),
                request.timing.in(ZoneId.of(row.zone())));
      }
      days.add(row);
    }
    if (rows.isEmpty() && days != null) {
      complete.add(days);
    }
    current = rows.isEmpty() ? null : days;
    completeBytes = complete.stream().mapToLong(StationDays::bytes).max().orElse(0);
    return rowsOf(complete);
  }

  /** Computes the elements of one station at a time. */
  private static Iterator<StatisticsRow> rowsOf(List<StationDays> stations) {
    Collections.reverse(stations);
    return new Iterator<>() {
      private Iterator<StatisticsRow> rows = Collections.emptyIterator();

      @Override
      public boolean hasNext() {
        while (!rows.hasNext() && !stations.isEmpty()) {
          rows = new IndexRows(stations.remove(stations.size() - 1));
        }
        return rows.hasNext();
      }

      @Override
      public StatisticsRow next() {
        return hasNext() ? rows.next() : Collections.<StatisticsRow>emptyIterator().next();
      }
    };
  }

  @Override
  public long bytes() {
    return completeBytes + (current == null ? 0 : current.bytes());
  }
}
