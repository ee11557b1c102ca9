package org.mesohub.weather.statistics.index;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * Computes the same indices of one station for several ranges and periods. The days are collected
 * once, and so are their elements. Not thread-safe.
 */
public final class StationIndices {
  private final StationDays days;

  /**
   * @param statistics the result of {@link IndexRequest#statistics}; not empty
   */
  public StationIndices(IndexRequest request, List<StatisticsRow> statistics) {
    StatisticsRow first = statistics.get(0);
    days =
        new StationDays(
            first.station(),
            request,
            StationTimeline.NONE,
            request.timing.in(ZoneId.of(first.zone())));
    statistics.forEach(days::add);
  }

  /**
   * @param request differs from the first only in its range, periods and normals
   */
  public List<StatisticsRow> rows(IndexRequest request) {
    var rows = new ArrayList<StatisticsRow>();
    new IndexRows(days.under(request)).forEachRemaining(rows::add);
    return rows;
  }
}
