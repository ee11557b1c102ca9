package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.SeriesResults;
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
    SeriesResults.of(statistics).forEach(days::add);
  }

  /**
   * @param request differs from the first only in its range, periods and normals
   */
  public List<StatisticsRow> rows(IndexRequest request) {
    return rows(request, any -> true);
  }

  /**
   * As {@link #rows(IndexRequest)}, for the days or months that lie in some months of each year.
   */
  public List<StatisticsRow> rows(IndexRequest request, Predicate<Month> months) {
    return new IndexRows(days.under(request)).startingOn(day -> months.test(month(day)));
  }

  /**
   * The days in some months of each year, and the first and the last day on which each index has a
   * value. They are those of the first request, whose periods must be days.
   */
  public List<StatisticsRow> daysAndEnds(Predicate<Month> months) {
    var rows = new IndexRows(days);
    Set<Integer> ends = rows.firstAndLastDays();
    return rows.startingOn(day -> months.test(month(day)) || ends.contains(day));
  }

  private static Month month(int day) {
    return LocalDate.ofEpochDay(day).getMonth();
  }
}
