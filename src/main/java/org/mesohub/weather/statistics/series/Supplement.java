package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Channels;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodCursor;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.time.Periods;

/**
 * A series without rows of its own, which gives some statistics to those of a series of samples.
 *
 * @param sign 1 for the reported maxima, -1 for the minima, 0 for degree days
 */
public record Supplement(SeriesInput input, SeriesInput plain, int sign) {

  /** Those that a request needs for an input. */
  public static List<Supplement> of(SeriesInput input) {
    if (!(input instanceof ValueInput plain)) {
      return List.of();
    }
    StatisticsRequest request = plain.request;
    Column column = plain.cells.column();
    var all = new ArrayList<Supplement>();
    for (int sign : new int[] {-1, 1}) {
      Optional<Subject> element = request.reportedExtremes(plain.subject(), sign);
      if (element.isPresent() && !plain.holdsMeans) {
        extremes(plain, element.get()).forEach(one -> all.add(new Supplement(one, plain, sign)));
      }
    }
    if (plain.subject().kind() == Subject.Kind.TEMPERATURE && request.has(Measure::isDegreeDays)) {
      all.add(
          new Supplement(
              new DayInput(request, plain.subject().daily(), column, plain.lone), plain, 0));
    }
    return all;
  }

  /** Whole days have the extremes of their summary, and shorter periods those of up to an hour. */
  private static List<? extends SeriesInput> extremes(ValueInput plain, Subject element) {
    StatisticsRequest request = plain.request;
    Column own = plain.cells.column();
    if (request.hasSummaryExtremes()) {
      var summary = new DayInput(request, element, own, plain.lone);
      return summary.reporting == 0 ? List.of() : List.of(summary);
    }
    String variable = element.variables().get(0);
    var subject = new Subject(variable, Subject.Kind.NUMBER, variable, element.intervalSeconds());
    Predicate<Column> isShort =
        column ->
            subject.matches(column)
                && column.intervalSeconds() > 0
                && column.intervalSeconds() <= Math.min(3_600, request.periodSeconds())
                && Channels.feeds(
                    column.withVariable(own.variable()).withInterval(own.intervalSeconds()), own);
    return QuantityCells.of(plain.lone.columns, isShort).stream()
        .map(cells -> new ValueInput(request, subject, cells, plain.lone))
        .toList();
  }

  /**
   * Completes the results of a plain series.
   *
   * @param ended each of its supplements with its series, which is null if the station has none
   * @param unit of the results
   * @param addsPeriods whether a period without samples gets a result too
   */
  public static Supplier<@Nullable PeriodResults> complete(
      Map<Supplement, @Nullable Series> ended,
      Supplier<@Nullable PeriodResults> results,
      String unit,
      Periods periods,
      boolean addsPeriods) {
    var sources = new ArrayList<ExtremesMerge.Source>();
    Supplier<@Nullable PeriodResults> completed = results;
    for (Map.Entry<Supplement, @Nullable Series> entry : ended.entrySet()) {
      Supplement one = entry.getKey();
      Series series = entry.getValue();
      if (one.sign != 0 && series != null) {
        sources.add(
            series instanceof DaySeries days
                ? new ExtremesMerge.Source(
                    one.sign, new PeriodCursor(days.statistics(unit).results(true)), null)
                : new ExtremesMerge.Source(
                    one.sign,
                    new PeriodCursor(series.finish()),
                    Units.conversion(series.unit(), unit)));
      }
    }
    if (!sources.isEmpty()) {
      var plain = (ValueInput) ended.keySet().iterator().next().plain;
      completed =
          new ExtremesMerge(plain.request.computed(), results, sources, periods, addsPeriods)::next;
    }
    for (Supplement one : ended.keySet()) {
      if (one.sign == 0) {
        completed = one.withDegreeDays(ended.get(one), completed, unit, periods);
      }
    }
    return completed;
  }

  private Supplier<@Nullable PeriodResults> withDegreeDays(
      @Nullable Series series,
      Supplier<@Nullable PeriodResults> results,
      String unit,
      Periods periods) {
    DayStatistics days =
        series == null
            ? new DayStatistics((DayInput) input, periods, unit, () -> null)
            : ((DaySeries) series).statistics(unit);
    return () -> {
      PeriodResults next = results.get();
      if (next != null) {
        days.addDegreeDays(next);
      }
      return next;
    };
  }
}
