package org.mesohub.weather.statistics;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.time.Periods;

/**
 * Supplies the result rows of one series in time order, then null: the periods that the request
 * lists, with their labels.
 */
final class PeriodRows implements Supplier<@Nullable SeriesResults> {
  private final StationKey station;
  private final Periods periods;
  private final String variable;
  private final String unit;
  private final Supplier<@Nullable PeriodResults> results;

  /** The values of an empty period. */
  private final double[] nothing;

  private final boolean listsEmpty;
  private final double minCoverage;

  /** Null if every result is listed as it is. */
  private final @Nullable PeriodCursor ahead;

  /** Where the next period begins, if empty ones are listed. */
  private long time;

  PeriodRows(
      StatisticsRequest request,
      StationKey station,
      Periods periods,
      String variable,
      String unit,
      Supplier<@Nullable PeriodResults> results) {
    this.station = station;
    this.periods = periods;
    this.variable = variable;
    this.unit = unit;
    this.results = results;
    this.nothing = Statistic.ofNothing(request.computed());
    this.listsEmpty = request.listsEmpty() || request.isNormals();
    this.minCoverage = request.isNormals() ? 0 : request.minCoverage();
    this.time = periods.hasStart() ? periods.range().fromMicros() : Long.MAX_VALUE;
    this.ahead = listsEmpty || minCoverage > 0 ? new PeriodCursor(results) : null;
  }

  @Override
  public @Nullable SeriesResults get() {
    PeriodResults part = ahead == null ? results.get() : listed(ahead);
    if (part == null || part.size() == 0) {
      return null;
    }
    for (int row = 0; row < part.size(); row++) {
      if (part.label(row).isEmpty()) {
        part.setLabel(row, periods.label(part.period(row)));
      }
    }
    return new SeriesResults(station, periods.zone().getId(), variable, unit, part, 0, part.size());
  }

  private PeriodResults listed(PeriodCursor next) {
    var listed = new PeriodResults(nothing.length, next.left());
    while (listed.size() < PeriodResults.PART_ROWS) {
      if (listsEmpty && time < emptyUntil(next)) {
        TimeRange empty = periods.at(time);
        listed.setValues(listed.add(empty.fromMicros(), empty.toMicros()), nothing);
        time = empty.toMicros();
      } else if (next.hasRow()) {
        add(next.part(), next.row(), listed);
        next.advance();
      } else {
        break;
      }
    }
    return listed;
  }

  /** The time up to which periods have no result. */
  private long emptyUntil(PeriodCursor next) {
    if (next.hasRow()) {
      return next.part().period(next.row()).fromMicros();
    }
    return periods.hasEnd() ? periods.range().toMicros() : Long.MIN_VALUE;
  }

  /** A period with too little coverage has only its counts, and is listed only with empty ones. */
  private void add(PeriodResults part, int row, PeriodResults listed) {
    time = part.period(row).toMicros();
    if (!(part.coverage(row) < minCoverage)) {
      listed.addCopy(part, row);
    } else if (listsEmpty) {
      int added = listed.addLike(part, row);
      for (int statistic = 0; statistic < nothing.length; statistic++) {
        if (nothing[statistic] == 0) {
          listed.setValue(added, statistic, part.value(row, statistic));
        }
      }
    }
  }
}
