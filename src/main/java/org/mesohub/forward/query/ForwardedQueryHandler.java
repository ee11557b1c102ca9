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
import org.mesohub.forward.query.FanOut.Ask;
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
  private final InboundPeerGuard arrivals;
  private final SharingPolicies policies;

  public ForwardedQueryHandler(
      FederationSettings settings,
      NodeApi local,
      InboundPeerGuard arrivals,
      SharingPolicies policies) {
    this.policies = policies;
    this.settings = settings;
    this.local = local;
    this.arrivals = arrivals;
  }

  /**
   * Answers a query, as {@link org.mesohub.api.FederationApi#answer} says.
   *
   * @param forwarder asks those behind this cluster
   */
  public Future<AnswerStream> answer(
      RelayedQuery relayed,
      @Nullable String caller,
      Reach reach,
      Forwarder forwarder,
      OwnFilter filter) {
    Ticket ticket = arrivals.admit(relayed.ticket(), caller);
    List<DaysPart> parts = relayed.parts();
    Visits.Verdict verdict = arrivals.visit(ticket, parts, reach.deadlineNanos());
    Order order = relayed.latest() ? Order.STATIONS : Order.KEYS;
    Query query =
        relayed.query().of(local.canonical(relayed.query().selection()), relayed.query().limit());
    if (!parts.isEmpty()) {
      query = query.of(within(query.selection(), parts), query.limit());
    }
    SortedSet<String> denied = policies.now().denied(ticket.path());
    // Clusters that are full and ask each other would else wait for one another.
    NodeApi here =
        local
            .calledBy(new Caller(ticket.caller(), reach.deadlineNanos()))
            .relayed(ticket.clusters());
    SumGrid sums = relayed.sums();
    // What is asked for is what the caller wants of this cluster and of those behind it.
    Future<AnswerStream> answer =
        settings.transit() && verdict == Visits.Verdict.FIRST
            ? forwarder.answer(
                new Ask(
                    here,
                    query,
                    order,
                    Scope.ALL,
                    ticket,
                    settings.patience(relayed.patienceMillis()),
                    reach),
                filter)
            : order == Order.KEYS
                ? here.query(sums == null ? query : unstamped(query))
                : here.latest(query);
    boolean whole = parts.isEmpty() || order == Order.STATIONS;
    if (!whole || !denied.isEmpty()) {
      answer =
          answer.map(rows -> new FilteredResult(rows, order, whole ? List.of() : parts, denied));
    }
    TimeRange range = query.selection().range();
    return sums == null ? answer : answer.map(rows -> new SummedResult(rows, sums, range));
  }

  /** Sums carry no stamps, and rows without them are cheaper and can come from tiles. */
  private static Query unstamped(Query query) {
    return new Query(query.selection(), query.variables(), query.units(), 0, false, 0)
        .with(query.quality());
  }

  /** The selection cut to the days and networks that some parts have together. */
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
