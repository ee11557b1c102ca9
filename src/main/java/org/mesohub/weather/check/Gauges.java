package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;

/** Compares the daily totals of rain gauges with those of their nearest neighbours. */
final class Gauges {
  static final Column TOTAL = Column.decimal(PlainNames.PRECIPITATION, 86_400, "mm");

  /** Stands for the readings of any kind of gauge. */
  private static final Column READINGS = TOTAL.withInterval(0);

  private static final Target ANY_GAUGE =
      new Target(TOTAL.variable(), null, Target.ANY, Target.ANY);
  static final List<String> VARIABLES = ANY_GAUGE.variables();

  private static final int NEIGHBOURS_MAX = 5;
  private static final double COVERAGE_MIN = 0.8;

  /** More distant neighbours may have another climate, so their rain flags no dry gauge. */
  private static final double FLAG_RADIUS_KM = 100;

  /** Millimetres: a total below the first is dry, and one from the second on is wet. */
  private static final double DRY = 0.1;

  private static final double WET = 1;

  /**
   * The rain that a gauge must miss, or invent, in millimetres. Showers pass between distant
   * gauges, so it grows with the distance to the neighbours.
   */
  private static final double AMOUNT_MIN = 10;

  private static final double AMOUNT_PER_KM = 0.7;

  /** A wet gauge must also exceed this multiple of its wettest neighbour. */
  private static final double WET_FACTOR = 5;

  /**
   * The sum of {@link Around#wetness} that a gauge must miss if no single rain proves it blocked.
   * Wetness grows as ln(1 + mm), because one storm often misses a gauge, but five wet days rarely
   * do.
   */
  private static final double WETNESS_MIN = 4.5;

  /**
   * Millimetres in a day that are reported unless a neighbour has a third as much. Twice this is
   * always reported, as the gauges of a network may share a mistake.
   */
  private static final double RARE = 300;

  /**
   * The nearest neighbours with a total on a day; the amounts ascend.
   *
   * @param wetness their mean of ln(1 + mm), weighted by nearness, times the share that had rain.
   *     Many wet days thus count for more than one storm, which may miss a gauge.
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Around(List<CheckedSite> sites, double[] amounts, double limit, double wetness) {

    double median() {
      return Sample.median(amounts);
    }
  }

  private final Map<StationKey, List<CheckedSite>> sites;
  private final Map<CheckedSite, float[]> totals = new LinkedHashMap<>();

  /** The days whose totals are more than lower bounds. */
  private final Map<CheckedSite, BitSet> complete = new HashMap<>();

  private final Map<StationKey, List<Observations.DoubtfulSteps>> doubts = new HashMap<>();

  /** The gauges that were reported as dry until the last day. */
  private final Set<CheckedSite> blocked = new HashSet<>();

  /** If its totals include bad values, the end of their flag. Findings begin no earlier. */
  private long flaggedUntil = Long.MIN_VALUE;

  private final int firstDay;
  private final int days;
  private final TimeRange range;
  private final Rules rules;
  private final CheckSuite.Outcomes outcomes;

  Gauges(
      Collection<CheckedSite> sites,
      TimeRange context,
      TimeRange range,
      Rules rules,
      CheckSuite.Outcomes outcomes) {
    this.range = range;
    this.rules = rules;
    this.outcomes = outcomes;
    this.sites = sites.stream().collect(Collectors.groupingBy(CheckedSite::station));
    firstDay = context.firstDay().epochDay();
    days = context.lastDay().epochDay() + 1 - firstDay;
  }

  void add(Observations.DailyTotal total) {
    Observations.DoubtfulSteps steps = total.steps();
    if (steps != null && range.overlapsClosed(steps.firstMicros(), steps.lastMicros())) {
      doubts.computeIfAbsent(total.station(), absent -> new ArrayList<>()).add(steps);
    }
    int day = total.day().epochDay() - firstDay;
    for (CheckedSite site : sites.getOrDefault(total.station(), List.of())) {
      if (day >= 0 && day < days && site.period().contains(total.day().startMicros())) {
        float[] own = totals.get(site);
        if (own == null) {
          own = new float[days];
          Arrays.fill(own, Float.NaN);
          totals.put(site, own);
        }
        own[day] = (float) total.millimetres();
        complete
            .computeIfAbsent(site, absent -> new BitSet())
            .set(day, total.coverage() >= COVERAGE_MIN);
      }
    }
  }

  /**
   * @param sensors as {@link RowChecks#gauges}
   */
  void check(
      Set<CheckedSite> checked,
      Map<CheckedSite, SortedMap<Integer, TimeRange>> sensors,
      Observations source) {
    var index = new NearestSites<>(totals.keySet().stream(), site -> site);
    for (CheckedSite site : checked) {
      SortedMap<Integer, TimeRange> own = sensors.getOrDefault(site, new TreeMap<>());
      float[] daily = totals.get(site);
      List<CheckedSite> near = index.near(site, Background.NEIGHBOURS_MAX, Background.RADIUS_KM);
      if (daily != null) {
        new Gauge(site, daily, own, near).check();
      } else if (!own.isEmpty()) {
        // Its reports give no totals, as rates do not.
        TimeRange period = own.values().stream().reduce(TimeRange::span).orElseThrow();
        List<Integer> omitted =
            IntStream.rangeClosed(period.firstDay().epochDay(), period.lastDay().epochDay())
                .mapToObj(day -> day - firstDay)
                .toList();
        omit(site, Unchecked.Reason.TOO_FEW_REPORTS, omitted);
      }
      checkAfterFlag(site, own, near, source);
      reportDoubts(site.station());
    }
  }

  /** Only a person can tell whether such a step is wrong, so it has no period to flag. */
  private void reportDoubts(StationKey station) {
    for (var steps :
        Objects.requireNonNullElse(doubts.remove(station), List.<Observations.DoubtfulSteps>of())) {
      String evidence =
          Wording.value(READINGS, steps.millimetres()) + " may be rain or a fault of the gauge";
      outcomes.found(
          new Finding(
              station,
              READINGS,
              Check.STEP,
              steps.firstMicros(),
              steps.lastMicros(),
              1,
              steps.millimetres(),
              Double.NaN,
              Double.NaN,
              List.of(),
              evidence,
              null));
    }
  }

  private List<Edit> flags(CheckedSite site) {
    var station = new StationSelector(site.station().network(), site.station().station());
    return rules.select(TimeRange.ALL, List.of(station), Set.of()).edits().stream()
        .filter(Gauges::settles)
        .toList();
  }

  /** Reports a gauge that missed rain while it was flagged bad, and has measured none since. */
  private void checkAfterFlag(
      CheckedSite site,
      SortedMap<Integer, TimeRange> sensors,
      List<CheckedSite> near,
      Observations source) {
    long last = sensors.isEmpty() ? Long.MIN_VALUE : sensors.values().iterator().next().toMicros();

    long end =
        flags(site).stream()
            .filter(one -> isBad(one) && one.period().fromMicros() < last)
            .mapToLong(one -> one.period().toMicros())
            .max()
            .orElse(last);
    if (end <= start(0) || end >= last || blocked.contains(site)) {
      return;
    }
    var context = new TimeRange(start(0), start(days));
    var found = new ArrayList<Finding>();
    var raw = new Gauges(List.of(site), context, range, rules, found::add);
    raw.flaggedUntil = end;
    FailedRead.<Observations.DailyTotal>guard(
        Set.of(site.station()), raw::add, (some, to) -> source.readRawTotals(some, context, to));
    float[] daily = raw.totals.get(site);
    if (daily != null) {
      near.forEach(other -> raw.totals.put(other, totals.get(other)));
      near.forEach(other -> raw.complete.put(other, complete.get(other)));
      raw.new Gauge(site, daily, sensors, near).check();
    }
    found.removeIf(one -> one.check() != Check.DRY_GAUGE || one.toMicros() < last - 1);
    found.forEach(outcomes::found);
  }

  private void omit(CheckedSite site, Unchecked.Reason reason, List<Integer> omitted) {
    long from = start(omitted.get(0));
    long to = start(omitted.get(omitted.size() - 1) + 1);
    for (Check check : List.of(Check.DRY_GAUGE, Check.WET_GAUGE)) {
      outcomes.unchecked(
          new Unchecked(site.station(), TOTAL, check, reason, from, to, omitted.size()));
    }
  }

  /** NaN unless the day is complete. */
  private double total(CheckedSite site, int day) {
    return day >= 0 && Objects.requireNonNull(complete.get(site)).get(day)
        ? measured(site, day)
        : Double.NaN;
  }

  private double measured(CheckedSite site, int day) {
    return Objects.requireNonNull(totals.get(site))[day];
  }

  private long start(int day) {
    return (firstDay + day) * Day.MICROS;
  }

  private final class Gauge {
    private final CheckedSite site;
    private final float[] own;
    private final SortedMap<Integer, TimeRange> sensors;
    private final List<CheckedSite> near;

    /** Those of good or bad that concern its precipitation. */
    private final List<Edit> flags;

    private final @Nullable Around[] around = new @Nullable Around[days];
    private final BitSet reported = new BitSet();

    Gauge(
        CheckedSite site,
        float[] own,
        SortedMap<Integer, TimeRange> sensors,
        List<CheckedSite> near) {
      this.site = site;
      this.own = own;
      this.sensors = sensors;
      this.near = near;
      flags =
          flags(site).stream()
              .filter(one -> flaggedUntil == Long.MIN_VALUE || !isBad(one))
              .toList();
    }

    void check() {
      var omitted = new EnumMap<Unchecked.Reason, List<Integer>>(Unchecked.Reason.class);
      for (int day = 0; day < days; day++) {
        if (!Float.isNaN(own[day]) && !isSettled(day)) {
          around[day] = around(day);
          if (!isCompared(day) && isSelected(day)) {
            Unchecked.Reason reason =
                !site.hasPosition()
                    ? Unchecked.Reason.NO_POSITION
                    : Double.isFinite(total(site, day))
                        ? Unchecked.Reason.TOO_FEW_NEIGHBOURS
                        : Unchecked.Reason.TOO_FEW_REPORTS;
            omitted.computeIfAbsent(reason, absent -> new ArrayList<>()).add(day);
          }
        }
      }
      omitted.forEach((reason, some) -> omit(site, reason, some));
      forEachSpell(day -> !(own[day] >= DRY), this::checkDry);
      forEachSpell(
          day -> around[day] != null && own[day] >= WET + WET_FACTOR * wettestAround(day),
          this::checkWet);
      forEachSpell(this::isRare, spell -> report(Check.WET_GAUGE, spell, List.of()));
    }

    private boolean isCompared(int day) {
      return around[day] != null && !Double.isNaN(total(site, day));
    }

    private boolean isRare(int day) {
      return own[day] >= RARE
          && !reported.get(day)
          && (own[day] >= 2 * RARE
              || near.stream().noneMatch(other -> measured(other, day) >= own[day] / 3));
    }

    private boolean isSelected(int day) {
      return start(day + 1) >= flaggedUntil && range.overlapsClosed(start(day), start(day + 1) - 1);
    }

    /** Whether a flag covers a part of a day. An amount at midnight may be of either day. */
    private boolean isSettled(int day) {
      var inside = new TimeRange(start(day) + 1, start(day + 1));
      return flags.stream().anyMatch(flag -> flag.overlaps(inside));
    }

    private @Nullable Around around(int day) {
      List<CheckedSite> used =
          near.stream()
              .filter(other -> !Double.isNaN(total(other, day)))
              .limit(NEIGHBOURS_MAX)
              .toList();
      if (used.size() < Background.NEIGHBOURS_MIN) {
        return null;
      }
      double sum = 0;
      double weights = 0;
      int wet = 0;
      for (CheckedSite other : used) {
        double weight = 1 / (10 + site.kilometresTo(other));
        sum += weight * Math.log1p(total(other, day));
        weights += weight;
        wet += total(other, day) < DRY ? 0 : 1;
      }
      return new Around(
          used,
          used.stream().mapToDouble(other -> total(other, day)).sorted().toArray(),
          AMOUNT_MIN + AMOUNT_PER_KM * site.kilometresTo(used.get(1)),
          sum / weights * wet / used.size());
    }

    private Around at(int day) {
      return Objects.requireNonNull(around[day]);
    }

    /** Includes the adjacent days for observers, whose days end at other hours. */
    private double wettestAround(int day) {
      double wettest = 0;
      for (CheckedSite other : at(day).sites) {
        int margin = isDaily(site) || isDaily(other) ? 1 : 0;
        for (int adjacent = day - margin; adjacent <= day + margin; adjacent++) {
          wettest = total(other, adjacent) > wettest ? total(other, adjacent) : wettest;
        }
      }
      return wettest;
    }

    private void forEachSpell(IntPredicate belongs, Consumer<List<Integer>> action) {
      var spell = new ArrayList<Integer>();
      for (int day = 0; day <= days; day++) {
        if (day < days && belongs.test(day) && !isSettled(day)) {
          spell.add(day);
        } else if (!spell.isEmpty()) {
          action.accept(List.copyOf(spell));
          spell.clear();
        }
      }
    }

    private void checkDry(List<Integer> spell) {
      List<Integer> wet =
          spell.stream().filter(day -> isCompared(day) && at(day).wetness > 0).toList();
      List<Integer> missed = wet.stream().filter(day -> at(day).median() >= WET).toList();
      if (missed.isEmpty()) {
        return;
      }
      Around first = at(missed.get(0));
      if (missed.stream().filter(this::missesRain).mapToDouble(day -> at(day).median()).sum()
              >= first.limit()
          || (wet.stream().mapToDouble(day -> at(day).wetness).sum() >= WETNESS_MIN
              // An observer may report a single storm a day off.
              && (missed.size() > 1 || !isDaily(site))
              && missed.stream().mapToDouble(day -> at(day).median()).sum() >= AMOUNT_MIN)) {
        // A gauge that has measured no rain since is still blocked.
        int last = spell.contains(days - 1) ? days - 1 : missed.getLast();
        if (last == days - 1) {
          blocked.add(site);
        }
        report(
            Check.DRY_GAUGE,
            spell.subList(spell.indexOf(missed.get(0)), spell.indexOf(last) + 1),
            first.sites);
      }
    }

    /** Whether all neighbours but one were wet, and the gauge did not report it a day off. */
    private boolean missesRain(int day) {
      double[] amounts = at(day).amounts;
      return amounts[amounts.length > Background.NEIGHBOURS_MIN ? 1 : 0] >= WET
          && IntStream.of(day - 1, day + 1)
              .noneMatch(adjacent -> {
                Around then = adjacent >= 0 && adjacent < days ? around[adjacent] : null;
                double surplus = total(site, adjacent) - (then == null ? 0 : then.median());
                return surplus > at(day).median() / 2;
              });
    }

    private void checkWet(List<Integer> spell) {
      double surplus =
          spell.stream().mapToDouble(day -> own[day] - WET_FACTOR * wettestAround(day)).sum();
      // A shower over one gauge is more common than a gap in widespread rain.
      if (surplus >= 2 * at(spell.get(0)).limit()) {
        spell.forEach(reported::set);
        report(Check.WET_GAUGE, spell, at(spell.get(0)).sites);
      }
    }

    /**
     * @param neighbours empty for totals that are only rare
     */
    private void report(Check check, List<Integer> spell, List<CheckedSite> neighbours) {
      List<Integer> selected =
          spell.stream().filter(day -> isSelected(day) && !Float.isNaN(own[day])).toList();
      if (selected.isEmpty()) {
        return;
      }
      long from = Math.max(flaggedUntil, start(selected.get(0)));
      long to = start(selected.get(selected.size() - 1) + 1);
      double value = Math.rint(selected.stream().mapToDouble(day -> own[day]).sum() * 100) / 100;
      // The rain that a gauge has missed may have fallen before the range.
      List<Integer> counted = check == Check.DRY_GAUGE ? spell : selected;
      double expected =
          neighbours.isEmpty()
              ? Double.NaN
              : counted.stream()
                  .filter(day -> around[day] != null)
                  .mapToDouble(day -> at(day).median())
                  .sum();
      // The neighbours vary by day, and a reader must be allowed to see all that the sum reveals.
      var compared = new LinkedHashSet<>(neighbours);
      counted.stream()
          .filter(day -> !neighbours.isEmpty() && around[day] != null)
          .forEach(day -> compared.addAll(at(day).sites));
      String evidence =
          neighbours.isEmpty()
              ? ", which is very rare anywhere"
              : " while its neighbours had " + Wording.value(TOTAL, expected);
      boolean mayBeClimate =
          check == Check.DRY_GAUGE
              && site.kilometresTo(neighbours.get(Background.NEIGHBOURS_MIN - 1)) > FLAG_RADIUS_KM;
      // An amount belongs to the day in which it ends. The time of a daily table's row depends on
      // the zone of its put.
      // Dry weather after a flag has no wrong value.
      TimeRange wrong =
          isDaily(site) || mayBeClimate || from == flaggedUntil
              ? null
              : new TimeRange(from + 1, to + 1);
      // Totals prefer the first of several gauges.
      int sensor =
          sensors.entrySet().stream()
              .filter(gauge -> gauge.getValue().overlapsClosed(from + 1, to))
              .map(Map.Entry::getKey)
              .findFirst()
              .orElse(0);
      outcomes.found(
          new Finding(
              site.station(),
              TOTAL.withSensor(sensor),
              check,
              from,
              to,
              selected.size(),
              value,
              Double.NaN,
              expected,
              compared.stream().map(CheckedSite::station).distinct().toList(),
              Wording.value(TOTAL, value) + evidence,
              wrong));
    }
  }

  private static boolean settles(Edit edit) {
    return edit.change() instanceof Change.Flag flag
        && flag.grade() != Grade.SUSPECT
        && Objects.requireNonNull(Target.parse(flag.variable())).overlaps(ANY_GAUGE);
  }

  private static boolean isDaily(CheckedSite site) {
    return site.rowsPerDay() < 2;
  }

  private static boolean isBad(Edit flag) {
    return ((Change.Flag) flag.change()).grade() == Grade.BAD;
  }
}
