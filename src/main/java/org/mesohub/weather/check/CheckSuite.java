package org.mesohub.weather.check;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;

/**
 * Runs all checks on some stations. It reads their history and their neighbours first, then the
 * selected rows. Blocks; not thread-safe.
 */
public final class CheckSuite {
  /** The heap per hourly value of a variable, in a check of all variables. */
  public static final long HOUR_BYTES = 40;

  /** An estimate of the heap that checking a station takes. */
  public static long heapBytes(int variables, long rows) {
    return CheckedSeries.BYTES * variables + HOUR_BYTES * rows;
  }

  /** Receives the outcomes, in no particular order. */
  public interface Outcomes {
    Outcomes IGNORED = finding -> {};

    void found(Finding finding);

    default void unchecked(Unchecked values) {}

    /** Counts rows with a value of a requested variable; a station may be counted in parts. */
    default void tested(StationKey station, long rows) {}
  }

  /**
   * Limits of a check.
   *
   * @param groupHoursMax the hourly values of each variable that it holds at a time
   * @param historyDaysMax it reads a few days in any case
   * @param isParallel whether it may use all cores
   */
  public record Budget(long groupHoursMax, long historyDaysMax, boolean isParallel) {}

  private final Observations observations;
  private final List<CheckedSite> sites;
  private final List<Edit> edits;
  private final Budget budget;

  /**
   * @param sites of all stations that may serve as neighbours
   * @param edits the flags and adjustments in force, of any station and time
   */
  public CheckSuite(Observations observations, List<CheckedSite> sites, List<Edit> edits) {
    this(observations, sites, edits, new Budget(ReadPlan.GROUP_HOURS_MAX, Long.MAX_VALUE, true));
  }

  public CheckSuite(
      Observations observations, List<CheckedSite> sites, List<Edit> edits, Budget budget) {
    this.observations = observations;
    this.sites = sites;
    this.edits = edits;
    this.budget = budget;
  }

  /** Tests whether one of some sites is near enough to a site to be its neighbour. */
  public static Predicate<CheckedSite> hasNeighbourAmong(Stream<CheckedSite> others) {
    var index = new NearestSites<>(others, site -> site);
    return site -> !index.near(site, 1, Background.RADIUS_KM).isEmpty();
  }

  /** The variables that have checks, ascending. */
  public static List<String> variables() {
    return List.copyOf(Limits.VARIABLES);
  }

  /**
   * Throws {@link FailedRead}, possibly after some outcomes.
   *
   * @param named some of {@link #variables()}
   */
  public void run(
      Predicate<StationKey> stations, Set<String> named, TimeRange range, Outcomes outcomes) {
    List<CheckedSite> selected =
        sites.stream()
            .filter(site -> stations.test(site.station()))
            .filter(site -> !site.stored().intersect(range).isEmpty())
            .toList();
    if (selected.isEmpty()) {
      return;
    }
    TimeRange stored =
        selected.stream()
            .map(CheckedSite::stored)
            .reduce(TimeRange::span)
            .orElseThrow()
            .intersect(range);
    var variables = new TreeSet<>(named);
    // A wrong sample is in its extremes too.
    Consistency.ALL.stream()
        .filter(rule -> rule.isOfExtreme() && named.contains(rule.other()))
        .forEach(rule -> variables.add(rule.variable()));
    // A total may come from any kind of report.
    boolean withGauges = Gauges.VARIABLES.stream().anyMatch(named::contains);
    if (withGauges) {
      variables.addAll(Gauges.VARIABLES);
    }
    List<ReadPlan> plans = ReadPlan.of(sites, selected, withWitnesses(variables), stored, budget);
    Rules rules = Rules.of(new Ledger(edits));
    Rules forHistory = withoutOwnFlags(stations, range);
    for (ReadPlan plan : plans) {
      var sensors = checkValues(plan, variables, stored, rules, forHistory, outcomes).gauges();
      if (withGauges && plan.checked().stream().anyMatch(CheckedSite::hasGauge)) {
        readGauges(plan, stored, rules, outcomes).check(plan.checked(), sensors, observations);
      }
      EquipmentChecks.run(observations, plan, variables, stored, outcomes);
    }
  }

  /**
   * The rules without the flags that this very check may have stored. Their values are analysed
   * again, so that a repeated check sees the same data and finds nothing new. They are never
   * reported.
   */
  private Rules withoutOwnFlags(Predicate<StationKey> stations, TimeRange range) {
    Predicate<Edit> own =
        edit ->
            FindingReason.isOfCheck(edit)
                && stations.test(edit.station())
                && edit.period().intersect(range).equals(edit.period());
    return Rules.of(new Ledger(edits.stream().filter(own.negate()).toList()));
  }

  /** Adds the variables that confirm or contradict some others. */
  private static Set<String> withWitnesses(Set<String> variables) {
    var all = new TreeSet<>(variables);
    Consistency.ALL.stream()
        .filter(rule -> variables.contains(rule.variable()))
        .forEach(rule -> all.add(rule.other()));
    if (variables.stream().anyMatch(Limits.BY_VARIABLE::containsKey)) {
      all.addAll(Witnesses.VARIABLES);
    }
    return all;
  }

  private RowChecks checkValues(
      ReadPlan plan,
      Set<String> variables,
      TimeRange range,
      Rules rules,
      Rules forHistory,
      Outcomes outcomes) {
    Set<String> read = withWitnesses(variables);
    read.removeIf(id -> !Limits.BY_VARIABLE.containsKey(id) && !Gauges.VARIABLES.contains(id));
    Set<StationKey> checked = stations(plan.checked());
    var background =
        new Background(plan, forHistory, new HourArrays(observations::hold), budget.isParallel);
    boolean onlyGauges = Gauges.VARIABLES.containsAll(read);
    if (!read.isEmpty()) {
      for (TimeRange months : onlyGauges ? List.<TimeRange>of() : plan.earlierYears()) {
        if (plan.checked().stream().anyMatch(site -> !site.stored().intersect(months).isEmpty())) {
          FailedRead.<ObservationBatch>guard(
              checked, background::add, (some, to) -> observations.read(some, read, months, to));
        }
      }
      FailedRead.<ObservationBatch>guard(
          onlyGauges ? checked : stations(plan.needed()),
          background::add,
          (some, to) -> observations.read(some, read, plan.context(), to));
      background.finish(range);
    }
    read.addAll(variables);
    var rows = new RowChecks(background, plan.checked(), variables, rules, outcomes);
    FailedRead.<ObservationBatch>guard(
        checked, rows::add, (some, to) -> observations.readSelected(some, read, range, to));
    rows.finish();
    return rows;
  }

  private Gauges readGauges(ReadPlan plan, TimeRange range, Rules rules, Outcomes outcomes) {
    List<CheckedSite> needed = plan.needed().stream().filter(CheckedSite::hasGauge).toList();
    TimeRange days = plan.context();
    var gauges = new Gauges(needed, days, range, rules, outcomes);
    FailedRead.<Observations.DailyTotal>guard(
        stations(needed), gauges::add, (some, to) -> observations.readTotals(some, days, to));
    return gauges;
  }

  private static Set<StationKey> stations(Collection<CheckedSite> sites) {
    return sites.stream().map(CheckedSite::station).collect(Collectors.toCollection(TreeSet::new));
  }
}
