package org.mesohub.analysis;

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
import org.mesohub.api.StationEdits;
import org.mesohub.heap.HeapPlan;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.Listing;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.CheckedSite;
import org.mesohub.quality.check.Event;
import org.mesohub.quality.check.FailedRead;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Reviews;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.RuleMode;
import org.mesohub.query.Selection;
import org.mesohub.station.Edit;

/**
 * The steps of one {@link CheckQuery}: it lists stations and flags, runs the checks and groups
 * their findings. Blocks.
 */
final class CheckRun {
  /** The history of a brief check. */
  static final long BRIEF_DAYS = 30;

  private final CheckQuery request;
  private final Query query;
  private final CheckSource source;
  private final List<String> notices = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Set<String> failures = new LinkedHashSet<>();

  CheckRun(CheckQuery request, CheckSource source) {
    this.request = request;
    this.query = request.rows();
    this.source = source;
  }

  CheckQuery.Result run(boolean anonymous) {
    var outcomes = new CheckOutcomes(source::holdOutcomes);
    List<Event> events = List.of();
    if (hasRows()) {
      Set<String> needed = Set.copyOf(source.peers.keySet());
      list(Selection.ALL).forEach(one -> source.stations.put(one.key(), one));
      List<String> absent =
          failedPeers().filter(one -> isNamed() && !needed.contains(one)).toList();
      List<Edit> flags = flags(anonymous);
      outcomes = check(selected(), flags);
      events = events(outcomes.findings(), flags);
      for (String peer : absent) {
        source.peers.remove(peer);
        warnings.add(
            "warning: cluster %s did not respond, so its stations were not used as neighbours"
                .formatted(peer));
      }
    }
    notices.addAll(outcomes.summary(events));
    warnings.addAll(source.unadjustable.notices());
    source.failed.forEach(
        (station, e) ->
            failures.add(
                station + " was neither checked nor used as a neighbour: " + Refusal.of(e).text()));
    if (failures.isEmpty() && failedPeers().findAny().isEmpty()) {
      var keys = source.reporting.stream().map(StationKey::toString).collect(Collectors.toSet());
      var read = new ResultSummary(keys.size(), keys, source.variables, "");
      notices.addAll(
          source.await(new MissingData(source.node, query, false, read, request.zone())::explain));
    }
    return new CheckQuery.Result(
        events,
        outcomes.unchecked(),
        notices,
        warnings,
        List.copyOf(failures),
        source.sources,
        List.copyOf(source.peers.values()));
  }

  private Stream<String> failedPeers() {
    return source.peers.values().stream()
        .filter(PeerOutcome::isIncomplete)
        .map(PeerOutcome::cluster);
  }

  private boolean isNamed() {
    return !query.selection().stations().isEmpty() || !query.selection().networks().isEmpty();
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
        rows,
        batch -> IntStream.range(0, batch.rows()).mapToObj(batch::stationAt).forEach(keys::add));
    return keys;
  }

  private Set<StationKey> selected() {
    // A box selects rows by their positions, and a listing only by the current one.
    return query.selection().bbox() != null
        ? stationsOf(query)
        : list(query.selection().withRange(TimeRange.ALL)).stream()
            .map(StationInfo::key)
            .collect(Collectors.toSet());
  }

  private List<StationInfo> list(Selection named) {
    if (query.asOfCommit() != 0) {
      return source.await(() -> source.node.stationsAsOf(named, query.asOfCommit()));
    }
    try {
      Listed<StationInfo> listed = source.await(() -> source.node.listStations(named));
      source.note(listed.peers());
      return listed.items();
    } catch (ApiException e) {
      if (e.reason() != ApiException.Reason.CORRUPT) {
        throw e;
      }
      failures.add("only this cluster's stations with intact rows were checked: " + e.getMessage());
      return source.await(() -> source.node.readableStations(named)).stations();
    }
  }

  private List<Edit> flags(boolean anonymous) {
    if (query.rules() == RuleMode.RAW) {
      return List.of();
    }
    if (anonymous) {
      notices.add(
          "flags are ignored, because listing them needs a token; --qc remove leaves out bad values");
      return List.of();
    }
    var all =
        new StationEdits.Filter(
            Selection.ALL, Set.of("flag"), false, query.asOfCommit(), any -> true);
    return source.await(() -> source.node.edits().list(all)).stream()
        .map(StationEdits.Entry::edit)
        .toList();
  }

  /** Starts again without the stations whose rows cannot be read. */
  private CheckOutcomes check(Set<StationKey> selected, List<Edit> flags) {
    var budget =
        new CheckSuite.Budget(
            HeapPlan.CHECKS.bytes() / CheckReads.HEAP_BYTES_PER_HOUR,
            request.brief() ? BRIEF_DAYS : Long.MAX_VALUE);
    Set<String> variables = CheckQuery.variables(query.variables());
    while (true) {
      var outcomes = new CheckOutcomes(source::holdOutcomes);
      List<CheckedSite> sites =
          source.stations.values().stream()
              .filter(one -> !source.failed.containsKey(one.key()))
              .flatMap(one -> one.listing().sites().stream())
              .toList();
      try {
        new CheckSuite(new CheckReads(source, query), sites, flags, budget)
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

  private List<Event> events(Map<StationKey, List<Finding>> found, List<Edit> flags) {
    var events = new ArrayList<Event>();
    boolean dismissed = false;
    for (var entry : found.entrySet()) {
      Listing station = Objects.requireNonNull(source.stations.get(entry.getKey())).listing();
      List<Edit> own =
          request.brief()
              ? flags.stream().filter(one -> one.station().equals(station.key())).toList()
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
      notices.add("dismissed findings are left out; --raw includes them");
    }
    return events;
  }
}
