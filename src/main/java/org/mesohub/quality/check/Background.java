package org.mesohub.quality.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.Rules;

/**
 * The first pass over the rows: collects the series of some sites around the checked range, and
 * finds their lasting faults.
 */
final class Background {
  static final int NEIGHBOURS_MIN = 3;
  static final int NEIGHBOURS_MAX = 14;
  static final double RADIUS_KM = 300;
  private static final int ROUNDS_MAX = 12;

  private final Map<StationKey, List<Site>> sites;
  private final Rules rules;
  private final TimeRange context;
  private final Map<Site, Map<Column, Series>> bySite = new LinkedHashMap<>();

  Background(Collection<Site> sites, Rules rules, TimeRange context) {
    this.sites = sites.stream().collect(Collectors.groupingBy(Site::station));
    this.rules = rules;
    this.context = context;
  }

  /** Adds rows. Those before the context count only for the monthly limits. */
  void add(ObservationBatch batch) {
    List<Cells> columns = Cells.of(batch, rules);
    long[] times = batch.timeMicros();
    Cells.forEachRun(
        batch,
        columns,
        sites,
        (site, from, to) -> {
          for (Cells cells : columns) {
            Series series = null;
            for (int row = from; row < to; row++) {
              if (cells.isPresent(row) && !cells.isBad(row)) {
                series = series == null ? series(site, cells) : series;
                double value = cells.value(row);
                if (!cells.possible().contains(value)) {
                  continue;
                }
                if (times[row] < context.fromMicros()) {
                  series.climate.add(times[row], value);
                } else {
                  series.add(times[row], value);
                }
              }
            }
          }
        });
  }

  /** The series of a column; an empty one if it had no values. */
  Series series(Site site, Cells cells) {
    return bySite
        .computeIfAbsent(site, absent -> new HashMap<>())
        .computeIfAbsent(
            cells.quantity,
            quantity ->
                new Series(
                    site, quantity, cells.limits, site.stored().intersect(context).toMicros()));
  }

  /** Analyses the series after the last rows, and prepares the checks of some sites in a range. */
  void finish(Set<Site> checked, TimeRange range) {
    bySite.values().forEach(site -> TemporalChecks.finish(site.values()));
    List<Series> all = bySite.values().stream().flatMap(site -> site.values().stream()).toList();
    for (List<Series> variable :
        all.stream()
            .filter(Series::isHourly)
            .collect(Collectors.groupingBy(series -> series.quantity.variable()))
            .values()) {
      link(variable);
      List<Series> linked =
          variable.stream().filter(series -> series.neighbours.size() >= NEIGHBOURS_MIN).toList();
      rejectShifts(linked);
      for (Series series : linked) {
        series.hourly = checked.contains(series.site) ? new HourlyCheck(series, range) : null;
      }
    }
    all.forEach(Series::sortFaults);
  }

  /** Gives each series of a variable its neighbours, of which a site contributes one. */
  private static void link(List<Series> variable) {
    Comparator<Series> preferred =
        Comparator.<Series>comparingInt(series -> series.firstHour() - series.endHour())
            .thenComparing(series -> series.quantity);
    var principal = new LinkedHashMap<Site, Series>();
    for (Series series : variable) {
      if (series.isStandard()) {
        principal.merge(series.site, series, (a, b) -> preferred.compare(a, b) <= 0 ? a : b);
      }
    }
    var index = new NearestSites<>(principal.values().stream(), series -> series.site);
    variable.forEach(
        series -> series.neighbours = index.near(series.site, NEIGHBOURS_MAX, RADIUS_KM));
  }

  /**
   * A faulty station shifts the residuals of its neighbours too, but by less. So each round rejects
   * only the offsets that are the largest among their neighbours, and the rest are tested again.
   */
  private static void rejectShifts(List<Series> linked) {
    var levels = new LinkedHashMap<Series, List<Shift>>();
    List<Series> pending = linked;
    for (int round = 0; round < ROUNDS_MAX && !pending.isEmpty(); round++) {
      var offsets = new LinkedHashMap<Series, List<Shift>>();
      for (Series series : pending) {
        var differences = new DailyDifferences(series);
        double[] level = differences.level();
        series.hasBaseline |= OffsetSearch.hasBaseline(level);
        series.hasLevel = differences.hasElevations();
        offsets.put(series, OffsetSearch.find(differences, level));
        levels.put(series, series.isStandard() ? LevelSearch.find(differences, level) : List.of());
      }
      var changed = new HashSet<Series>();
      offsets.forEach(
          (series, shifts) -> {
            for (Shift shift : shifts) {
              if (series.neighbours.stream()
                  .flatMap(other -> offsets.getOrDefault(other, List.of()).stream())
                  .noneMatch(
                      other ->
                          shift.isWithin(0, other)
                              && Math.abs(other.amount()) > Math.abs(shift.amount()))) {
                series.reject(shift.toFault(series));
                changed.add(series);
              }
            }
          });
      pending =
          linked.stream()
              .filter(
                  series ->
                      !offsets.getOrDefault(series, List.of()).isEmpty()
                          || series.neighbours.stream().anyMatch(changed::contains))
              .toList();
    }
    levels.forEach(
        (series, shifts) -> shifts.forEach(shift -> series.reject(shift.toFault(series))));
  }
}
