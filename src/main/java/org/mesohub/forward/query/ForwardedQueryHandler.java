package org.mesohub.forward.query;

import io.vertx.core.Future;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedQuery;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.peer.InboundPeerGuard;
import org.mesohub.forward.peer.SharingPolicies;
import org.mesohub.forward.query.FanOut.Request;
import org.mesohub.forward.query.Forwarder.OwnFilter;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.AnswerMerge.Order;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.SumGrid;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.Scope;
import org.mesohub.routing.Ticket;
import org.mesohub.routing.Visits;

/**
 * Serves queries forwarded by other clusters: each once, with back-pressure, and restricted to what
 * they may read.
 */
public final class ForwardedQueryHandler {
  private final FederationSettings settings;
  private final NodeApi local;
  private final InboundPeerGuard guard;
  private final SharingPolicies policies;

  public ForwardedQueryHandler(
      FederationSettings settings,
      NodeApi local,
      InboundPeerGuard guard,
      SharingPolicies policies) {
    this.policies = policies;
    this.settings = settings;
    this.local = local;
    this.guard = guard;
  }

  /**
   * Implements {@link org.mesohub.api.FederationApi#answer}.
   *
   * @param forwarder queries this cluster's own peers, if it is a hub
   */
  public Future<AnswerStream> answer(
      RelayedQuery relayed,
      @Nullable String caller,
      Reach reach,
      Forwarder forwarder,
      OwnFilter filter) {
    Ticket ticket = guard.admit(relayed.ticket(), caller);
    List<DaysPart> parts = relayed.parts();
    Visits.Verdict verdict = guard.visit(ticket, parts, reach.deadlineNanos());
    Order order = relayed.latest() ? Order.STATIONS : Order.KEYS;
    Query query =
        relayed.query().of(local.canonical(relayed.query().selection()), relayed.query().limit());
    if (!parts.isEmpty()) {
      query = query.of(within(query.selection(), parts), query.limit());
    }
    SortedSet<String> denied = policies.now().denied(ticket.path());
    // Without a queue per hop count, saturated clusters that query each other could deadlock.
    NodeApi node =
        local
            .calledBy(new Caller(ticket.caller(), reach.deadlineNanos()))
            .relayed(ticket.clusters());
    SumGrid sums = relayed.sums();
    // The query covers what the caller wants from this cluster and from those behind it.
    Future<AnswerStream> result =
        settings.transit() && verdict == Visits.Verdict.FIRST
            ? forwarder.execute(
                new Request(
                    node,
                    query,
                    order,
                    Scope.ALL,
                    ticket,
                    settings.patience(relayed.patienceMillis()),
                    reach),
                filter)
            : order == Order.KEYS
                ? node.query(sums == null ? query : unstamped(query))
                : node.latest(query);
    boolean allParts = parts.isEmpty() || order == Order.STATIONS;
    if (!allParts || !denied.isEmpty()) {
      result =
          result.map(rows -> new FilteredResult(rows, order, allParts ? List.of() : parts, denied));
    }
    TimeRange range = query.selection().range();
    return sums == null ? result : result.map(rows -> new SummedResult(rows, sums, range));
  }

  /** Sums carry no stamps, and rows without them are cheaper and can come from tiles. */
  private static Query unstamped(Query query) {
    return Query.builder(query.selection())
        .variables(query.variables())
        .units(query.units())
        .quality(query.quality())
        .build();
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
}
