package org.mesohub.weather.statistics;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Consecutive {@link StatisticsRow}s of one series, as columns: the rows {@code from} to {@code to
 * - 1} of some labelled periods. It has at least one.
 */
public record SeriesResults(
    StationKey station,
    String zone,
    String variable,
    String unit,
    PeriodResults periods,
    int from,
    int to) {

  public int size() {
    return to - from;
  }

  /** Some of its rows, by their positions in {@link #periods}. */
  public SeriesResults between(int first, int end) {
    return new SeriesResults(station, zone, variable, unit, periods, first, end);
  }

  /** One of its rows, by its position in {@link #periods}. */
  StatisticsRow row(int at) {
    return new StatisticsRow(
        station,
        periods.label(at),
        zone,
        new TimeRange(periods.from(at), periods.to(at)),
        variable,
        unit,
        periods.values(at, new double[periods.width()]),
        periods.coverage(at),
        periods.basis(at));
  }

  /** A list that makes each row when it is read. {@link #of} returns the same parts for it. */
  public static List<StatisticsRow> asRows(List<SeriesResults> parts) {
    return new View(parts);
  }

  /** Some rows as columns. */
  public static List<SeriesResults> of(List<StatisticsRow> rows) {
    if (rows instanceof View view) {
      return view.parts;
    }
    var parts = new ArrayList<SeriesResults>();
    for (int from = 0, to; from < rows.size(); from = to) {
      to = from + 1;
      while (to < rows.size() && isOneSeries(rows.get(from), rows.get(to))) {
        to++;
      }
      parts.add(ofSeries(rows.subList(from, to)));
    }
    return parts;
  }

  private static boolean isOneSeries(StatisticsRow a, StatisticsRow b) {
    return a.station().equals(b.station())
        && a.zone().equals(b.zone())
        && a.variable().equals(b.variable())
        && a.unit().equals(b.unit());
  }

  private static SeriesResults ofSeries(List<StatisticsRow> rows) {
    StatisticsRow first = rows.get(0);
    var periods = new PeriodResults(first.values().length, rows.size());
    for (StatisticsRow row : rows) {
      int at = periods.add(row.range().fromMicros(), row.range().toMicros());
      periods.setLabel(at, row.period());
      periods.setValues(at, row.values());
      periods.setCoverage(at, row.coverage());
      periods.setBasis(at, row.basis());
    }
    return new SeriesResults(
        first.station(), first.zone(), first.variable(), first.unit(), periods, 0, rows.size());
  }

  private static final class View extends AbstractList<StatisticsRow> {
    private final List<SeriesResults> parts;

    /** The position of each part's first row, and then the size. */
    private final int[] offsets;

    View(List<SeriesResults> parts) {
      this.parts = parts;
      this.offsets = new int[parts.size() + 1];
      for (int i = 0; i < parts.size(); i++) {
        offsets[i + 1] = offsets[i] + parts.get(i).size();
      }
    }

    @Override
    public int size() {
      return offsets[parts.size()];
    }

    @Override
    public StatisticsRow get(int index) {
      int found = Arrays.binarySearch(offsets, Objects.checkIndex(index, size()));
      int part = found < 0 ? -found - 2 : found;
      return parts.get(part).row(parts.get(part).from + index - offsets[part]);
    }
  }
}
