package org.mesohub.query.question;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.Observations;
import org.mesohub.weather.check.Observations.DailyTotal;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Subject;

/** Turns the reads of the checks into queries and statistics. */
public record CheckReads(Source source, Query options) implements Observations {
  /** The heap per hourly value of a variable, in a check of all variables. */
  public static final long HEAP_BYTES_PER_HOUR = CheckSuite.HOUR_BYTES;

  /** Runs them. Calls block. */
  public interface Source {
    /**
     * @param selected whether these are the rows to check, and not their history or neighbours
     */
    void read(Query query, boolean selected, Consumer<ObservationBatch> rows);

    void aggregate(StatisticsOptions options, Consumer<StatisticsRow> rows);

    /** See {@link Observations#hold}. */
    default void holdSeries(long bytes) {}
  }

  @Override
  public void hold(long bytes) {
    source.holdSeries(bytes);
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    Query history = query(select(Selection.ALL, stations, range), variables);
    source.read(history.hinting(ScanHint.BY_STATION), false, rows);
  }

  @Override
  public void readSelected(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    source.read(query(select(options.selection(), stations, range), variables), true, rows);
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    var daily = new StatisticsOptions();
    // An amount at midnight closes the day before, which the local range allows for.
    daily.selection = select(Selection.ALL, stations, TimeRange.ALL);
    daily.from = range.firstDay().toString();
    daily.to = Day.of(range.toMicros()).toString();
    daily.zone = "UTC";
    daily.variables = List.of(Subject.PRECIPITATION);
    daily.statistics = List.of("sum", "doubt", "doubt_first", "doubt_last");
    daily.units = "metric";
    daily.raw = options.rules() == RuleMode.RAW;
    daily.asOfCommit = options.asOfCommit();
    source.aggregate(
        daily,
        row -> {
          if (!Double.isNaN(row.values()[0]) && Units.convertible(row.unit(), "mm")) {
            double sum = Units.convert(row.values()[0], row.unit(), "mm");
            totals.accept(
                new DailyTotal(
                    row.station(),
                    Day.of(row.range().fromMicros()),
                    sum,
                    row.coverage(),
                    steps(row)));
          }
        });
  }

  @Override
  public void readRawTotals(
      Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    new CheckReads(source, options.toBuilder().rules(RuleMode.RAW).build())
        .readTotals(stations, range, totals);
  }

  private static @Nullable DoubtfulSteps steps(StatisticsRow day) {
    double[] values = day.values();
    return Double.isNaN(values[1])
        ? null
        : new DoubtfulSteps(
            Units.convert(values[1], day.unit(), "mm"), (long) values[2], (long) values[3]);
  }

  private Query query(Selection rows, Set<String> variables) {
    return options.toBuilder().selection(rows).variables(List.copyOf(variables)).limit(0).build();
  }

  private static Selection select(Selection within, Set<StationKey> stations, TimeRange range) {
    var named = stations.stream().map(key -> new StationSelector(key.network(), key.station()));
    return within.withStations(named.toList()).withRange(range.intersect(TimeRange.ALL));
  }
}
