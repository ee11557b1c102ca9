package org.mesohub.grpc.service;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Reach;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.routing.Ticket;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.Scope;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Owners;

/**
 * Opens the {@link ReadContext} of a call, which ends with it. A failed peer marks a response, and
 * never fails it.
 */
public record CallContexts(
    NodeApi node,
    @Nullable FederationApi federation,
    WebGuard guard,
    NetworkDescriptions networks,
    Owners owners) {
  /**
   * @param maxStalenessMillis 0 for linearizable reads
   */
  ReadContext open(Call call, long maxStalenessMillis, Scope scope) {
    Reach reach = ReadCalls.reach(call, scope);
    ReadContext context =
        ReadContext.of(
                node,
                federation,
                call.reader(),
                staleness(maxStalenessMillis),
                Notices.acceptingFailures())
            .reaching(reach);
    call.cleanup(context.hold());
    return context;
  }

  /** As {@link #open}, for the calls whose clients may query the peers themselves. */
  ReadContext redirectable(Call call, long maxStalenessMillis, Scope scope) {
    ReadContext context = open(call, maxStalenessMillis, scope);
    return redirects(call) ? context.redirecting() : context;
  }

  private static boolean redirects(Call call) {
    return ProxyHeaders.PEERS.equals(call.request().headers().get(ProxyHeaders.REDIRECT));
  }

  /** For a stream without an end: it reads this cluster, and holds no snapshot. */
  ReadContext endless(Call call) {
    return ReadContext.of(
        node, federation, call.caller(), Duration.ZERO, Notices.acceptingFailures());
  }

  Answerer answerer(ReadContext context) {
    return answerer(context, owners);
  }

  /** For a {@link #redirectable} context. */
  Answerer answerer(Call call, ReadContext context) {
    return answerer(context, redirects(call) ? Owners.NONE : owners);
  }

  /**
   * For the question of a peer. It reads rows from this cluster alone, since other clusters would
   * take such a read for one of this cluster's own clients.
   *
   * @param readable not empty
   * @param rules see {@link NodeApi#withRules}
   */
  Answerer relayed(
      Call call, Ticket ticket, Set<String> readable, List<Edit> rules, Owners behind) {
    NodeApi relayed = node.relayed(ticket.clusters());
    long deadline = Call.deadlineNanos(call.request().timeout());
    var scope =
        new NetworkScope(readable, ticket.origin().equals(Ticket.ANONYMOUS)).outside(ticket.path());
    var caller = new Caller(ticket.caller(), deadline, scope, call.caller().revoked());
    ReadContext context =
        ReadContext.of(
                rules.isEmpty() ? relayed : relayed.withRules(rules),
                federation,
                caller,
                Duration.ZERO,
                Notices.acceptingFailures())
            .reaching(new Reach(org.mesohub.api.routing.Scope.LOCAL, deadline, call::cleanup));
    call.cleanup(context.hold());
    return answerer(context, behind);
  }

  private Answerer answerer(ReadContext context, Owners asked) {
    return new Answerer(context, () -> guard.workspace(context.caller().name()), networks, asked);
  }

  static Duration staleness(long millis) {
    if (millis < 0) {
      throw ApiException.invalid(
          "max_staleness_ms: must not be negative; use 0 for a linearizable read");
    }
    return Duration.ofMillis(millis);
  }
}
