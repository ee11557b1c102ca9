package org.mesohub.weather.check;

import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;

/**
 * The reads for one group of sites. Groups bound the heap, and the history shrinks with the number
 * of rows to bound the time.
 *
 * @param checked the sites to report on
 * @param needed these, their neighbours, and the neighbours that show whether those are faulty
 * @param context the checked range with the history before and after it
 * @param earlierYears the range's calendar months in earlier years, ascending, before the context
 */
record ReadPlan(
    Set<CheckedSite> checked,
    Set<CheckedSite> needed,
    TimeRange context,
    List<TimeRange> earlierYears) {
  private static final int DAYS_BEFORE_MAX = 120;
  private static final int DAYS_AFTER_MAX = 35;
  private static final int DAYS_MIN = 4;
  private static final int YEARS_MAX = 5;
  private static final double HISTORY_ROWS_MAX = 16e6;

  /** The values that a group may hold of each variable. */
  static final long GROUP_HOURS_MAX = 16_000_000;

  /** What a series takes beside its hours, in the unit of {@link #GROUP_HOURS_MAX}. */
  private static final int SERIES_HOURS = (int) (CheckedSeries.BYTES / CheckSuite.HOUR_BYTES);

  /**
   * @param range within the records of the selected sites
   */
  static List<ReadPlan> of(
      List<CheckedSite> all,
      List<CheckedSite> selected,
      Set<String> variables,
      TimeRange range,
      CheckSuite.Budget budget) {
    Map<CheckedSite, List<CheckedSite>> neighbours = neighbours(all, selected, variables, range);
    Set<CheckedSite> everyNeeded = new HashSet<>();
    selected.forEach(site -> everyNeeded.addAll(needed(site, neighbours)));
    // Analysing an hour costs about as much as reading two rows.
    double rowsPerDay =
        everyNeeded.stream().mapToDouble(site -> Math.max(48, site.rowsPerDay())).sum();
    long days =
        Math.max(
            DAYS_MIN, Math.min(budget.historyDaysMax(), (long) (HISTORY_ROWS_MAX / rowsPerDay)));
    long end = selected.stream().mapToLong(site -> site.stored().toMicros()).max().orElseThrow();
    long after =
        Math.min(Math.min(DAYS_AFTER_MAX, days / 3), (end - range.toMicros()) / Day.MICROS + 1);
    long before = Math.min(DAYS_BEFORE_MAX, days - after);
    TimeRange context =
        new TimeRange(
                range.firstDay().startMicros() - before * Day.MICROS,
                range.lastDay().endMicros() + after * Day.MICROS)
            .intersect(TimeRange.ALL);
    List<TimeRange> years = earlierYears(range, context, days - before - after);

    var plans = new ArrayList<ReadPlan>();
    var checked = new LinkedHashSet<CheckedSite>();
    var needed = new LinkedHashSet<CheckedSite>();
    // A gauge has a slot for every day, however short its record.
    long gaugeDays = (context.toMicros() - context.fromMicros()) / Day.MICROS;
    double hours = 0;
    for (CheckedSite site : inBands(selected)) {
      if (hours > budget.groupHoursMax()) {
        plans.add(new ReadPlan(checked, needed, context, years));
        checked = new LinkedHashSet<>();
        needed = new LinkedHashSet<>();
        hours = 0;
      }
      checked.add(site);
      hours += 3 * hours(site, range);
      for (CheckedSite other : needed(site, neighbours)) {
        if (needed.add(other)) {
          long series = other.variables().stream().filter(variables::contains).count();
          hours += SERIES_HOURS * series + hours(other, context);
          hours += other.hasGauge() ? gaugeDays : 0;
        }
      }
    }
    plans.add(new ReadPlan(checked, needed, context, years));
    return plans;
  }

  private static double hours(CheckedSite site, TimeRange range) {
    TimeRange held = site.stored().intersect(range);
    return Math.max(0, held.toMicros() - held.fromMicros())
        / (double) Day.MICROS
        * Math.min(24, 6 * site.rowsPerDay());
  }

  /** An order in which consecutive sites share their neighbours. */
  private static List<CheckedSite> inBands(List<CheckedSite> sites) {
    return sites.stream()
        .sorted(
            Comparator.<CheckedSite>comparingDouble(site -> Math.floor(site.latitude() / 5))
                .thenComparingDouble(CheckedSite::longitude))
        .toList();
  }

  private static Set<CheckedSite> needed(
      CheckedSite site, Map<CheckedSite, List<CheckedSite>> neighbours) {
    var needed = new LinkedHashSet<>(List.of(site));
    for (CheckedSite near : neighbours.getOrDefault(site, List.of())) {
      needed.add(near);
      needed.addAll(neighbours.getOrDefault(near, List.of()));
    }
    return needed;
  }

  /** The candidates, for any variable, of the selected sites and of their own candidates. */
  private static Map<CheckedSite, List<CheckedSite>> neighbours(
      List<CheckedSite> all, List<CheckedSite> selected, Set<String> variables, TimeRange range) {
    List<CheckedSite> active =
        all.stream()
            .filter(site -> !site.stored().intersect(range).isEmpty())
            .filter(withinTwoRings(selected))
            .toList();
    List<CheckedSite> gauges = active.stream().filter(CheckedSite::hasGauge).toList();
    // Variables that the same sites have share one index.
    Set<List<CheckedSite>> holders = new LinkedHashSet<>();
    for (String variable : variables) {
      Limits limits = Limits.BY_VARIABLE.get(variable);
      if (Gauges.VARIABLES.contains(variable)) {
        holders.add(gauges);
      } else if (limits != null && limits.spatial() != null) {
        // Daily tables must not displace the stations that report by the hour.
        List<CheckedSite> own =
            active.stream().filter(site -> site.variables().contains(variable)).toList();
        holders.add(own);
        holders.add(own.stream().filter(site -> site.rowsPerDay() >= 2).toList());
      }
    }
    var neighbours = new HashMap<CheckedSite, List<CheckedSite>>();
    for (List<CheckedSite> sites : holders) {
      var index = new NearestSites<>(sites.stream(), site -> site);
      var pending = new HashSet<>(sites);
      Collection<CheckedSite> ring = selected;
      for (int depth = 0; depth < 2; depth++) {
        var next = new LinkedHashSet<CheckedSite>();
        for (CheckedSite site : ring) {
          if (pending.remove(site)) {
            List<CheckedSite> near =
                index.near(site, Background.NEIGHBOURS_MAX, Background.RADIUS_KM);
            neighbours.merge(
                site,
                near,
                (known, more) -> Stream.concat(known.stream(), more.stream()).distinct().toList());
            next.addAll(near);
          }
        }
        ring = next;
      }
    }
    return neighbours;
  }

  /** Holds for some sites' neighbours and for theirs, so that no distant site is indexed. */
  private static Predicate<CheckedSite> withinTwoRings(List<CheckedSite> sites) {
    List<CheckedSite> located = sites.stream().filter(CheckedSite::hasPosition).toList();
    if (located.isEmpty()) {
      return site -> false;
    }
    CheckedSite centre = located.get(0);
    double spread = located.stream().mapToDouble(centre::kilometresTo).max().orElseThrow();
    // The radius is a chord, which is slightly shorter than its arc.
    return site -> centre.kilometresTo(site) <= spread + 2.01 * Background.RADIUS_KM;
  }

  private static List<TimeRange> earlierYears(TimeRange range, TimeRange context, long daysMax) {
    YearMonth first = MonthlyLimits.monthOf(range.fromMicros());
    YearMonth last = MonthlyLimits.monthOf(range.toMicros() - 1);
    var years = new ArrayList<TimeRange>();
    long end = context.fromMicros();
    long days = 0;
    for (int back = 1; back <= YEARS_MAX; back++) {
      TimeRange months =
          MonthlyLimits.range(first.minusYears(back), last.minusYears(back))
              .intersect(new TimeRange(TimeRange.TIME_MIN_MICROS, end));
      if (!months.isEmpty()) {
        days += (months.toMicros() - months.fromMicros()) / Day.MICROS;
        if (days <= daysMax) {
          years.add(0, months);
        }
        end = months.fromMicros();
      }
    }
    return years;
  }
}
