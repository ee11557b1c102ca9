package org.mesohub.query.question;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Isolation;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Refusal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Edit;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.FailedRead;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.OwnLimit;
import org.mesohub.weather.check.Reviews;
import org.mesohub.weather.overview.Listing;

/**
 * The steps of one {@link CheckQuery}: it lists stations and rules, runs the checks and groups
 * their findings. Blocks.
 */
final class CheckRun {
  /** The history of a brief check. */
  static final long BRIEF_DAYS = 30;

  private static final int LIMIT_WARNINGS_MAX = 5;

  private final CheckQuery request;
  private final Query query;
  private final CheckSource source;
  private final StationResults results = new StationResults();
  private final Set<String> failures = new LinkedHashSet<>();

  CheckRun(CheckQuery request, CheckSource source) {
    this.request = request;
    this.query = request.rows();
    this.source = source;
  }

  StationResults run() {
    if (hasRows()) {
      Set<StationKey> selected = listStations();
      List<Edit> rules = rules();
      CheckOutcomes outcomes = check(selected, rules);
      results.events.addAll(events(outcomes.findings(), rules));
      results.unchecked.addAll(outcomes.unchecked());
      results.testedRows.putAll(outcomes.testedRows());
      warnOfLimits();
    }
    results.notices.addAll(source.unadjustable.notices());
    source.failed.forEach((station, e) ->
        failures.add(
            station + " was neither checked nor used as a neighbour: " + Refusal.of(e).text()));
    results.failures.addAll(failures);
    results.reporting.addAll(source.reporting);
    results.variables.addAll(source.variables);
    results.sources.include(source.sources);
    results.peers.addAll(source.peers.values());
    return results;
  }

  /** Names the first few limits of the checked stations that cannot be read. */
  private void warnOfLimits() {
    results.testedRows.keySet().stream()
        .sorted()
        .flatMap(key ->
            Objects.requireNonNull(source.stations.get(key)).listing().history().periods().stream()
                .filter(period -> !period.range().intersect(query.selection().range()).isEmpty())
                .flatMap(period -> OwnLimit.problems(period.attributes()))
                .map(problem -> FindingCode.LIMIT_NOT_APPLIED.of(key, problem)))
        .distinct()
        .limit(LIMIT_WARNINGS_MAX)
        .forEach(results.notices::add);
  }

  /** Lists the possible neighbours, and returns the stations to check. */
  private Set<StationKey> listStations() {
    Selection rows = query.selection();
    boolean isNamed = !rows.stations().isEmpty() || !rows.networks().isEmpty();
    Listed<StationInfo> listed =
        list(source.reads, rows.filteredBy(null, List.of()).withRange(TimeRange.ALL));
    List<StationInfo> named = listed.items();
    if (isNamed) {
      // A check can do without the neighbours at a peer that has none of its stations.
      Set<String> needed =
          listed.peers().stream()
              .filter(peer -> peer.rows() > 0)
              .map(PeerOutcome::cluster)
              .collect(Collectors.toSet());
      source.around = source.reads.bestEffort(ReadCode.NO_NEIGHBOURS, needed);
    }
    List<StationInfo> all = isNamed ? list(source.around, Selection.ALL).items() : named;
    source.memory.holdStations(all.size(), named.size());
    Stream.concat(all.stream(), named.stream())
        .forEach(one -> source.stations.putIfAbsent(one.key(), one));
    // A box selects rows by their positions, and a listing only by the current one.
    return rows.bbox() != null
        ? stationsOf(query)
        : named.stream().map(StationInfo::key).collect(Collectors.toSet());
  }

  /** Whether the query may have a row. The node thereby validates it. */
  private boolean hasRows() {
    try {
      return !stationsOf(query.of(query.selection(), 1)).isEmpty();
    } catch (RuntimeException e) {
      if (!concernsStations(e)) {
        throw e;
      }
      // An invalid query fails again without any station's rows.
      stationsOf(query.of(Selection.ALL.withStations(List.of(StationSelector.parse("(none)"))), 1));
      return true;
    }
  }

  private Set<StationKey> stationsOf(Query rows) {
    var keys = new HashSet<StationKey>();
    source.drain(
        source.reads,
        rows,
        batch -> IntStream.range(0, batch.rows()).mapToObj(batch::stationAt).forEach(keys::add));
    return keys;
  }

  private Listed<StationInfo> list(ReadContext from, Selection named) {
    if (query.asOfCommit() != 0) {
      return Listed.own(source.await(() -> from.stationsAsOf(named, query.asOfCommit())));
    }
    try {
      return source.await(() -> from.listStations(named));
    } catch (ApiException e) {
      if (e.reason() != ApiException.Reason.CORRUPT) {
        throw e;
      }
      failures.add("only this cluster's stations with intact rows were checked: " + e.getMessage());
      return Listed.own(source.await(() -> from.readableStations(named)).stations());
    }
  }

  private List<Edit> rules() {
    if (query.rules() == RuleMode.RAW) {
      return List.of();
    }
    var rules = new ArrayList<>(source.await(() -> source.reads.rules(query.asOfCommit())));
    if (query.asOfCommit() == 0) {
      Set<String> stored = rules.stream().map(Edit::id).collect(Collectors.toSet());
      Selection rows = query.selection().filteredBy(null, List.of());
      source.await(() -> source.reads.peerRules(rows)).stream()
          .filter(rule -> !stored.contains(rule.id()))
          .forEach(rules::add);
    }
    return rules;
  }

  /** Starts again without the stations whose rows cannot be read. */
  private CheckOutcomes check(Set<StationKey> selected, List<Edit> rules) {
    var budget =
        new CheckSuite.Budget(
            source.memory.groupBytes() / CheckReads.HEAP_BYTES_PER_HOUR,
            request.brief() ? BRIEF_DAYS : Long.MAX_VALUE,
            true);
    Set<String> variables = CheckQuery.variables(query.variables());
    while (true) {
      var outcomes = new CheckOutcomes(source.memory::holdOutcomes);
      List<CheckedSite> sites =
          source.stations.values().stream()
              .filter(one -> !source.failed.containsKey(one.key()))
              .flatMap(one -> one.listing().sites().stream())
              .toList();
      try {
        new CheckSuite(new CheckReads(source, query), sites, rules, budget)
            .run(selected::contains, variables, query.selection().range(), outcomes);
        return outcomes;
      } catch (FailedRead e) {
        if (!concernsStations(e.failure())) {
          throw e.failure();
        }
        source.failed.putAll(
            e.culprits((some, read) -> Isolation.run(some, read, CheckRun::concernsStations)));
      }
    }
  }

  private static boolean concernsStations(RuntimeException e) {
    return (e instanceof ApiException api && Isolation.concernsStations(api))
        || (e instanceof InvalidQueryException invalid && !invalid.isTooLarge());
  }

  private List<Event> events(Map<StationKey, List<Finding>> found, List<Edit> rules) {
    var events = new ArrayList<Event>();
    boolean dismissed = false;
    for (var entry : found.entrySet()) {
      Listing station = Objects.requireNonNull(source.stations.get(entry.getKey())).listing();
      List<Edit> own =
          request.brief()
              ? rules.stream().filter(one -> one.station().equals(station.key())).toList()
              : List.of();
      List<Finding> open = entry.getValue();
      ZoneId zone = station.zoneAt(open.get(0).fromMicros());
      // A sensor whose values were removed has not stopped.
      open.removeIf(one -> one.check() == Check.STOPPED && query.quality() == Quality.REMOVE);
      dismissed |=
          query.rules() != RuleMode.RAW
              && open.removeIf(one -> Reviews.isReviewed(one, own, station.history()));
      var context =
          new Event.Context(
              zone, station.variables(), station.lastMicros(), query.selection().range());
      events.addAll(Event.summarize(open, context, any -> true));
    }
    if (dismissed) {
      results.notices.add(ReadCode.DISMISSED_FINDINGS.of());
    }
    return events;
  }
}
