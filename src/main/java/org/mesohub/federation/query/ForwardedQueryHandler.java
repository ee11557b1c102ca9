package org.mesohub.federation.query;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.access.DisclosedReads;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.routing.Visits;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.InboundPeerGuard;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.query.FanOut.Request;
import org.mesohub.federation.query.Forwarder.OwnFilter;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Serves queries forwarded by other clusters: each once, with back-pressure, and restricted to what
 * they may read.
 */
public record ForwardedQueryHandler(
    FederationSettings settings, NodeApi local, InboundPeerGuard guard, SharingPolicies policies) {

  /**
   * Implements {@link org.mesohub.api.FederationApi#answer}.
   *
   * @param forwarder queries this cluster's own peers, if it is a hub
   */
  public Future<AnswerStream> serve(
      RelayedQuery relayed,
      @Nullable String caller,
      Reach reach,
      Forwarder forwarder,
      OwnFilter filter) {
    Ticket ticket = guard.admit(relayed.ticket(), caller);
    List<DaysPart> parts = relayed.parts();
    Visits.Verdict verdict = guard.deduplicate(ticket, parts, reach.deadlineNanos());
    Order order = relayed.latest() ? Order.STATIONS : Order.KEYS;
    Query query =
        relayed
            .query()
            .of(
                local.relayed(ticket.clusters()).canonical(relayed.query().selection()),
                relayed.query().limit());
    requireDecided(ticket, query.selection());
    TimeRange days = query.selection().range();
    if (!parts.isEmpty()) {
      query = query.of(within(query.selection(), parts), query.limit());
    }
    policies.requireCurrentNames(ticket, query.selection().namedNetworks());
    NetworkAccess access = policies.now().along(ticket.path());
    List<PeerTracker> sources = policies.sources(ticket.path());
    // Without a queue per hop count, saturated clusters that query each other could deadlock.
    NodeApi node =
        local
            .calledBy(new Caller(ticket.caller(), reach.deadlineNanos()))
            .relayed(ticket.clusters());

    // The query covers what the caller wants from this cluster and from those behind it.
    boolean forwards =
        (settings.transit() || !sources.isEmpty()) && verdict == Visits.Verdict.FIRST;
    Duration timeout = settings.patience(relayed.patienceMillis());
    // Rows without stamps are cheaper and can come from tiles.
    if (order == Order.KEYS && query.versions() == null && relayed.alone()) {
      query = query.toBuilder().stamped(false).build();
    }
    Function<Query, Future<AnswerStream>> whole =
        subquery ->
            forwards
                ? forwarder
                    .among(sources)
                    .execute(
                        new Request(node, subquery, order, Scope.ALL, ticket, timeout, reach),
                        filter)
                : order == Order.KEYS ? node.query(subquery) : node.latest(subquery);
    Disclosures disclosures = policies.now().disclosedAlong(ticket.path());
    Function<Query, Future<AnswerStream>> read =
        subquery -> new DisclosedReads(node, disclosures).open(subquery, relayed.latest(), whole);
    Future<AnswerStream> result =
        access.allowsAll()
                || (forwards
                    && access.only() == null
                    && query.selection().namedNetworks().isEmpty())
            ? read.apply(query)
            : narrowed(node, query, access, forwards).compose(read);
    boolean allParts = parts.isEmpty() || order == Order.STATIONS;
    if (!allParts || !access.allowsAll()) {
      result =
          result.map(rows -> new FilteredResult(rows, order, allParts ? List.of() : parts, access));
    }
    return withEdits(
        result, query.of(during(query.selection(), days), 0), access, disclosures, forwarder);
  }

  /** Implements {@link org.mesohub.api.FederationApi#state}. */
  public Future<String> state(
      RelayedList relayed,
      @Nullable String caller,
      Reach reach,
      Forwarder forwarder,
      OwnFilter filter) {
    Ticket ticket = guard.admit(relayed.ticket(), caller);
    NodeApi node = local.relayed(ticket.clusters());
    Query query = Query.of(node.canonical(relayed.selection()));
    Duration timeout = settings.patience(relayed.patienceMillis());
    var request = new Request(node, query, Order.KEYS, Scope.ALL, ticket, timeout, reach);
    return node.version()
        .compose(version -> {
          String own = policies.version() + " " + version.epoch() + " " + ticket.path();
          List<PeerTracker> sources = policies.sources(ticket.path());
          if (sources.isEmpty()) {
            return Future.succeededFuture(own);
          }
          List<String> generations =
              sources.stream().map(ForwardedQueryHandler::generations).toList();
          return forwarder
              .among(sources)
              .tag(request, filter)
              .map(behind -> {
                if (behind.isEmpty()) {
                  throw ApiException.unavailable(
                      "a cluster behind " + settings.cluster() + " has no tag; query the rows");
                }
                return own + generations + query.selection() + behind;
              });
        });
  }

  /**
   * A hub's plan can recur after a peer hangs, reconnects or rebuilds its filter; its tag must not.
   */
  private static String generations(PeerTracker peer) {
    return List.of(
            peer.connects(),
            peer.outagesBypassed(),
            peer.view().digests().stream().map(Digest::generation).toList())
        .toString();
  }

  /** A rule also counts for the days of the query that the caller reads elsewhere. */
  private static Selection during(Selection selection, TimeRange days) {
    return selection.range().isEmpty() ? selection : selection.withRange(days);
  }

  /** The edits are read after the rows' snapshot was taken, so they include all of it. */
  private Future<AnswerStream> withEdits(
      Future<AnswerStream> result,
      Query query,
      NetworkAccess access,
      Disclosures disclosures,
      Forwarder forwarder) {
    return result.compose(rows ->
        forwarder
            .edits(query)
            .map(all ->
                all.stream().filter(edit -> access.allows(edit.station().network())).toList())
            .map(disclosures::edits)
            .map(own -> ResultWithEdits.of(rows, own))
            .onFailure(e -> rows.close()));
  }

  /** Filtering the rows is not enough: the header would list the columns of denied networks. */
  private Future<Query> narrowed(
      NodeApi node, Query query, NetworkAccess access, boolean forwards) {
    Selection requested = query.selection();
    Set<String> named = requested.namedNetworks();
    Set<String> only = access.only();
    // A forwarded query must not name other networks of this cluster.
    return (forwards || only != null
            ? Future.succeededFuture(only != null && named.isEmpty() ? only : named)
            : candidates(node, requested))
        .map(all -> {
          SortedSet<String> networks = access.among(all);
          TimeRange range = networks.isEmpty() ? new TimeRange(0, 0) : requested.range();
          return query.of(
              new Selection(
                  range, requested.stations(), networks, requested.bbox(), requested.where()),
              query.limit());
        });
  }

  /** The networks of which this cluster may contribute rows, deletions or listed positions. */
  private Future<Set<String>> candidates(NodeApi node, Selection selection) {
    if (!selection.networks().isEmpty()) {
      return Future.succeededFuture(selection.networks());
    }
    Future<List<StationInfo>> listed =
        selection.bbox() == null
            ? Future.succeededFuture(List.of())
            : node.readableStations(Selection.ALL).map(ReadableStations::stations);
    return listed.compose(stations ->
        node.networks()
            .map(stored -> {
              var networks = new TreeSet<>(stored);
              stations.forEach(station -> networks.add(station.key().network()));
              policies.networksOfDeletions().forEach(networks::add);
              return networks;
            }));
  }

  /** Narrows a selection to the range of days and the union of networks that the parts cover. */
  static Selection within(Selection selection, List<DaysPart> parts) {
    var days =
        new TimeRange(
            new Day(parts.get(0).firstDay()).startMicros(),
            new Day(parts.get(parts.size() - 1).lastDay()).endMicros());
    var networks = new TreeSet<String>();
    boolean all = false;
    for (DaysPart part : parts) {
      all |= part.networks().isEmpty();
      networks.addAll(part.networks());
    }
    if (all) {
      networks.clear();
    }
    if (!selection.networks().isEmpty()) {
      if (networks.isEmpty()) {
        networks.addAll(selection.networks());
      } else {
        networks.retainAll(selection.networks());
      }
    }
    boolean none = networks.isEmpty() && (!all || !selection.networks().isEmpty());
    TimeRange range = selection.range().intersect(days);
    return new Selection(
        none ? new TimeRange(range.fromMicros(), range.fromMicros()) : range,
        selection.stations(),
        networks,
        selection.bbox(),
        selection.where());
  }

  private void requireDecided(Ticket ticket, Selection selection) {
    List<String> undecided = policies.undecided(ticket, selection.namedNetworks());
    if (!undecided.isEmpty()) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "%s cannot pass on %s until the owner is reachable: try again later, or name other networks"
              .formatted(settings.cluster(), String.join(", ", undecided)));
    }
  }
}
