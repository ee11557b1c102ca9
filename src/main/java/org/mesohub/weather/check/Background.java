package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;

/**
 * The first pass over the rows: collects the series of some sites around the checked range, and
 * finds their lasting faults.
 */
final class Background {
  static final int NEIGHBOURS_MIN = 3;
  static final int NEIGHBOURS_MAX = 14;
  static final double RADIUS_KM = 300;
  private static final int ROUNDS_MAX = 12;

  private final Map<StationKey, List<CheckedSite>> sites;
  private final Rules rules;
  private final TimeRange context;
  private final HourArrays arrays;
  private final boolean isParallel;
  private final Map<CheckedSite, Map<Column, CheckedSeries>> bySite = new LinkedHashMap<>();
  private final Set<CheckedSite> checked;
  private final Map<CheckedSite, Map<List<Column>, SensorPair>> pairs = new HashMap<>();

  Background(ReadPlan plan, Rules rules, HourArrays arrays, boolean isParallel) {
    this.isParallel = isParallel;
    this.arrays = arrays;
    checked = plan.checked();
    sites = plan.needed().stream().collect(Collectors.groupingBy(CheckedSite::station));
    this.rules = rules;
    context = plan.context();
  }

  /** Adds rows. Those before the context count only for the monthly limits. */
  void add(ObservationBatch batch) {
    List<CheckedCells> columns = CheckedCells.of(batch, rules);
    long[] times = batch.timeMicros();
    var paired = new ArrayList<List<CheckedCells>>();
    for (CheckedCells first : columns) {
      columns.stream()
          .filter(second -> SensorPair.relates(first.quantity, second.quantity))
          .forEach(second -> paired.add(List.of(first, second)));
    }
    CheckedCells.forEachRun(
        batch,
        columns,
        sites,
        (site, from, to) -> {
          for (CheckedCells cells : columns) {
            CheckedSeries series = null;
            for (int row = from; row < to; row++) {
              if (cells.isPresent(row)) {
                series = series == null ? series(site, cells) : series;
                double value = cells.value(row);
                if (!cells.possible().contains(value)) {
                  continue;
                }
                if (cells.isBad(row)) {
                  if (times[row] >= context.fromMicros()) {
                    series.addBad(times[row], value);
                  }
                } else if (times[row] < context.fromMicros()) {
                  series.climate.add(times[row], value);
                } else {
                  series.add(times[row], value);
                }
              }
            }
          }
          if (checked.contains(site)) {
            paired.forEach(two -> compare(site, two.get(0), two.get(1), times, from, to));
          }
        });
  }

  private void compare(
      CheckedSite site, CheckedCells first, CheckedCells second, long[] times, int from, int to) {
    SensorPair pair = null;
    for (int row = from; row < to; row++) {
      if (times[row] >= context.fromMicros() && first.isUsable(row) && second.isUsable(row)) {
        if (pair == null) {
          pair =
              pairs
                  .computeIfAbsent(site, absent -> new LinkedHashMap<>())
                  .computeIfAbsent(
                      List.of(first.quantity, second.quantity),
                      absent -> new SensorPair(series(site, first), series(site, second)));
        }
        pair.add(times[row], first.value(row), second.value(row));
      }
    }
  }

  /** The series of a column; an empty one if it had no values. */
  CheckedSeries series(CheckedSite site, CheckedCells cells) {
    Map<Column, CheckedSeries> own = bySite.computeIfAbsent(site, absent -> new HashMap<>());
    return own.computeIfAbsent(
        cells.quantity,
        quantity ->
            new CheckedSeries(
                site,
                quantity,
                cells.limits.at(site, quantity),
                site.stored().intersect(context).toMicros(),
                own.values(),
                arrays));
  }

  /** Analyses the series after the last rows, and prepares the checks of a range. */
  void finish(TimeRange range) {
    bySite.values().forEach(site -> TemporalChecks.finish(site.values()));
    // A rejection affects the later ones, so their order must not be that in which rows arrived.
    List<CheckedSeries> all =
        bySite.values().stream()
            .flatMap(site -> site.values().stream())
            .sorted(
                Comparator.comparing((CheckedSeries one) -> one.site.station())
                    .thenComparingLong(one -> one.site.period().fromMicros())
                    .thenComparing(one -> one.quantity))
            .toList();
    // In the order of their ids, faulty temperatures are rejected before barometers need them.
    for (List<CheckedSeries> variable :
        all.stream()
            .filter(CheckedSeries::isHourly)
            .collect(
                Collectors.groupingBy(
                    series -> series.quantity.variable(), TreeMap::new, Collectors.toList()))
            .values()) {
      link(variable);
      List<CheckedSeries> linked =
          variable.stream().filter(series -> series.neighbours.size() >= NEIGHBOURS_MIN).toList();
      linked.stream()
          .filter(series -> AirColumn.VARIABLES.contains(series.quantity.variable()))
          .forEach(series -> series.air = new AirColumn(series));
      rejectShifts(linked);
      for (CheckedSeries series : linked) {
        if (checked.contains(series.site)) {
          series.continueFlagged(whole -> rejectShifts(List.of(whole)));
          series.hourly = new HourlyCheck(series, range);
        }
        series.air = null;
      }
    }
    pairs.values().forEach(site -> SensorPair.finish(List.copyOf(site.values())));
    all.forEach(CheckedSeries::sortFaults);
  }

  /** Gives each series of a variable its neighbours, of which a site contributes one. */
  private static void link(List<CheckedSeries> variable) {
    var index =
        new NearestSites<>(
            variable.stream().filter(one -> one.equals(one.sibling(one.quantity.variable()))),
            series -> series.site);
    variable.forEach(
        series -> series.neighbours = index.near(series.site, NEIGHBOURS_MAX, RADIUS_KM));
  }

  /**
   * A faulty station shifts the residuals of its neighbours too, but by less. So each round rejects
   * only the offsets that are the largest among their neighbours, and the rest are tested again.
   */
  private void rejectShifts(List<CheckedSeries> linked) {
    var searches = new LinkedHashMap<CheckedSeries, Search>();
    var changed = new HashSet<CheckedSeries>();
    List<CheckedSeries> pending = linked;
    for (int round = 0; round < ROUNDS_MAX && !pending.isEmpty(); round++) {
      List<Search> found =
          (isParallel ? pending.parallelStream() : pending.stream())
              .map(series -> search(series, searches.get(series), changed))
              .toList();
      var offsets = new LinkedHashMap<CheckedSeries, List<Shift>>();
      for (Search one : found) {
        searches.put(one.differences.series, one);
        offsets.put(one.differences.series, one.offsets);
      }
      changed.clear();
      offsets.forEach((series, shifts) -> {
        for (Shift shift : shifts) {
          if (series.neighbours.stream()
              .flatMap(other -> offsets.getOrDefault(other, List.of()).stream())
              .noneMatch(other ->
                  shift.isWithin(0, other)
                      && Math.abs(other.amount()) > Math.abs(shift.amount()))) {
            series.reject(shift.toFault(series));
            changed.add(series);
          }
        }
      });
      pending =
          linked.stream()
              .filter(series ->
                  !offsets.getOrDefault(series, List.of()).isEmpty()
                      || series.neighbours.stream().anyMatch(changed::contains))
              .toList();
    }
    searches.forEach(
        (series, last) -> last.levels.forEach(shift -> series.reject(shift.toFault(series))));
  }

  /** Changes no values, and no other series. */
  private static Search search(
      CheckedSeries series, @Nullable Search last, Set<CheckedSeries> changed) {
    if (last == null || changed.contains(series)) {
      return Search.of(new DailyDifferences(series));
    }
    return series.neighbours.stream().anyMatch(changed::contains)
        ? Search.of(last.differences.updated(changed))
        : last;
  }

  /** The shifts of a series, which hold until it or a neighbour loses values. */
  private record Search(DailyDifferences differences, List<Shift> offsets, List<Shift> levels) {
    static Search of(DailyDifferences differences) {
      CheckedSeries series = differences.series;
      double[] level = differences.level();
      series.hasBaseline |= OffsetSearch.hasBaseline(level);
      series.hasLevel = differences.hasElevations();
      return new Search(
          differences,
          OffsetSearch.find(differences, level),
          series.isStandard() ? LevelSearch.find(differences, level) : List.of());
    }
  }
}
