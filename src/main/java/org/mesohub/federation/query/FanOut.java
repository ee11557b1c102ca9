package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.EditAuthority;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerProbe;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerMerge;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.InsideStations;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RowMerge;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.VersionMerge;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Tombstone;

/**
 * Scatter-gather: sends peers their sub-queries in parallel and merges their results with the local
 * one.
 */
public final class FanOut {
  /**
   * A query in progress, with its routing state.
   *
   * @param local reads from this cluster alone
   * @param timeout cumulative wait budget for each peer
   * @param reach the client's deadline and cancellation hook
   */
  public record Request(
      NodeApi local,
      Query query,
      Order order,
      Scope scope,
      Ticket ticket,
      Duration timeout,
      Reach reach) {
    /** Returns a copy that also registers its cancellation action with {@code onCancel}. */
    Request withCancelHook(Consumer<Runnable> onCancel) {
      var both = reach.cancelledBy(reach.whenGone().andThen(onCancel));
      return new Request(local, query, order, scope, ticket, timeout, both);
    }

    /** Another query for the same caller, with a new request id. */
    Request followUp(Query other, Order otherOrder) {
      return new Request(
          local, other, otherOrder, scope, ticket.renamed(RequestIds.random()), timeout, reach);
    }

    Future<PreparedRead> prepareLocal(Query localQuery) {
      return local.prepare(localQuery, order == Order.STATIONS);
    }
  }

  /** Maximum restarts of a read for edits that peers report; each can reveal more station ids. */
  private static final int RESTARTS_MAX = 3;

  private static final long OUTAGE_POLL_MS = 200;

  private final Vertx vertx;
  private final EditAuthority authority;
  private final PeerTags tags;
  private final FederationSettings settings;
  private final WorkerExecutor workers;
  private final Function<String, PeerTracker> peers;
  private final Function<String, PeerClient> clients;
  private final Function<Request, Future<AnswerStream>> router;
  private final Function<Request, Future<Ticket>> skipping;

  /**
   * Peers and clients are looked up by cluster id.
   *
   * @param router plans and begins another read
   * @param skipping rules out the clusters that are down now, and that a request cannot concern
   */
  FanOut(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      Function<String, PeerTracker> peers,
      Function<String, PeerClient> clients,
      PeerTags tags,
      Function<Request, Future<AnswerStream>> router,
      Function<Request, Future<Ticket>> skipping) {
    this.vertx = vertx;
    this.settings = settings;
    this.authority = new EditAuthority(settings);
    this.workers = workers;
    this.peers = peers;
    this.clients = clients;
    this.tags = tags;
    this.router = router;
    this.skipping = skipping;
  }

  /** Prepares a read that follows the plan. */
  Future<PreparedRead> prepare(Request request, FanOutPlan plan) {
    List<EditUnion.Report> unknown =
        plan.shares().stream()
            .map(share -> new EditUnion.Report(share.networksByDay(), List.of()))
            .toList();
    return withReportedEdits(request, plan, unknown)
        .compose(known ->
            prepare(request, known, known.part(request.query(), request.order()), Pass.FIRST));
  }

  /**
   * Which of the reads for a query this is.
   *
   * @param first false for a follow-up, whose days may lack a variable that the first read found
   * @param restarts how often it has started over; negative if the edits of peers do not matter
   */
  private record Pass(boolean first, int restarts) {
    static final Pass FIRST = new Pass(true, 0);
    static final Pass FOLLOW_UP = new Pass(false, 0);
    static final Pass ESTIMATE = new Pass(false, -1);
  }

  private Future<FanOutPlan> withReportedEdits(
      Request request, FanOutPlan plan, List<EditUnion.Report> reports) {
    return plan.edits().moves() == null
            && reports.stream().allMatch(report -> report.edits().isEmpty())
        ? Future.succeededFuture(plan)
        : workers.executeBlocking(
            () -> plan.with(request.query(), reports, authority::accepts), false);
  }

  /** Prepares a read in which each cluster runs {@code part}. */
  private Future<PreparedRead> prepare(Request request, FanOutPlan plan, Query part, Pass pass) {
    String name =
        "%s %s %d %b %s %s"
            .formatted(
                request.ticket().origin(),
                plan.name(),
                request.query().limit(),
                request.query().stamped(),
                request.query().rules(),
                plan.edits().union().all().stream().map(Edit::id).toList());
    PeerTags.Read validator = tags.new Read(request, plan, "");
    // The merge needs key order.
    return request
        .prepareLocal(part.hinting(ScanHint.NONE))
        .map(read ->
            new FederatedRead(
                read,
                name,
                request.reach().deadlineNanos(),
                validator,
                // Take the local query slot first: never wait for it while holding a peer's.
                onCancel ->
                    read.begin()
                        .compose(local ->
                            queryPeers(request.withCancelHook(onCancel), plan, part, local, pass))
                        .andThen(begun -> {
                          if (begun.succeeded()) {
                            validator.follow(begun.result()::peers);
                          }
                        })));
  }

  private Future<AnswerStream> queryPeers(
      Request request, FanOutPlan plan, Query part, AnswerStream local, Pass pass) {
    List<PeerSubquery> subqueries = new ArrayList<>();
    Runnable cancel =
        () -> {
          local.close();
          subqueries.forEach(PeerSubquery::close);
        };
    var sources = new AnswerSources();
    // Shares that overlap are read as versions, which are stamped.
    boolean alone = !part.stamped() && request.order() == Order.KEYS;
    try {
      subqueries.addAll(subqueries(request, part, plan, alone, sources));
      Future<?> begun = Future.join(subqueries.stream().map(PeerSubquery::begin).toList());
      request.reach().whenGone().accept(cancel);
      long timer = vertx.setPeriodic(OUTAGE_POLL_MS, id -> dismissUnaffected(request, subqueries));
      return begun
          .andThen(done -> vertx.cancelTimer(timer))
          .compose(started -> withReportedEdits(request, plan, reports(plan, subqueries)))
          .compose(known -> {
            Query needed = pass.restarts < 0 ? part : needed(request, known, part);
            if (!needed.equals(part)) {
              cancel.run();
              return restart(request, known, needed, pass);
            }
            return part.versions() == null
                ? Future.succeededFuture(mergeRows(request, known, local, subqueries, sources))
                : mergeVersions(request, known, local, subqueries, pass.first);
          })
          .onFailure(e -> cancel.run());
    } catch (RuntimeException e) {
      cancel.run();
      throw e;
    }
  }

  /** Stops waiting for the peers that would have been skipped if their outage had been known. */
  private void dismissUnaffected(Request request, List<PeerSubquery> subqueries) {
    if (subqueries.stream().anyMatch(PeerSubquery::isStalled)) {
      skipping
          .apply(request)
          .onSuccess(ticket ->
              subqueries.stream()
                  .filter(sub -> sub.isStalled() && !ticket.mayAsk(sub.cluster()))
                  .forEach(PeerSubquery::dismiss));
    }
  }

  private static List<EditUnion.Report> reports(FanOutPlan plan, List<PeerSubquery> subqueries) {
    var reports = new ArrayList<EditUnion.Report>();
    for (int i = 0; i < subqueries.size(); i++) {
      VersionRead.Context context = subqueries.get(i).context();
      if (subqueries.get(i).hasRows()) {
        reports.add(
            new EditUnion.Report(
                plan.shares().get(i).networksByDay(),
                context == null ? List.of() : context.edits()));
      }
    }
    return reports;
  }

  /** The query that each cluster has to run, once the edits of all clusters are known. */
  private static Query needed(Request request, FanOutPlan plan, Query part) {
    return part.versions() == null
        ? plan.part(request.query(), request.order())
        : plan.versions(request.query(), request.order());
  }

  private Future<AnswerStream> restart(Request request, FanOutPlan plan, Query part, Pass pass) {
    if (pass.restarts == RESTARTS_MAX) {
      throw ApiException.unavailable(
          "the clusters report ever more rules or renames of these stations; try again, or name all their ids");
    }
    return begin(
        request.followUp(request.query(), request.order()),
        plan,
        part,
        new Pass(pass.first, pass.restarts + 1));
  }

  private Future<AnswerStream> begin(Request request, FanOutPlan plan, Query part, Pass pass) {
    return prepare(request, plan, part, pass)
        .compose(read -> read.begin().onComplete(begun -> read.close()));
  }

  /** For a peer's query, the edits that were applied to its rows; null for none. */
  private VersionRead.@Nullable Context applied(Request request, FanOutPlan plan) {
    List<Edit> edits = plan.edits().union().all();
    return edits.isEmpty() || isOrigin(request.ticket())
        ? null
        : VersionRead.Context.NONE.with(edits);
  }

  private AnswerStream mergeRows(
      Request request,
      FanOutPlan plan,
      AnswerStream local,
      List<PeerSubquery> subqueries,
      AnswerSources sources) {
    var headers = new ArrayList<>(List.of(local.header().columns()));
    subqueries.stream().filter(PeerSubquery::hasRows).forEach(sub -> headers.add(sub.columns()));
    Query query = request.query();
    RowMerge merge = new AnswerMerge(request.order(), headers, query.variables(), plan.owned(), 0);
    return new FederatedResult(
        local,
        settings.cluster(),
        subqueries,
        merge,
        new AnswerHeader(local.header().commit(), merge.columns(), applied(request, plan)),
        sources,
        query,
        isOrigin(request.ticket()),
        workers);
  }

  private Future<AnswerStream> mergeVersions(
      Request request,
      FanOutPlan plan,
      AnswerStream local,
      List<PeerSubquery> subqueries,
      boolean first) {
    Query query = request.query();
    var merge =
        new VersionMerge(
            request.order(), query, inputs(plan, local.header(), subqueries), plan.owned());
    boolean relays = query.versions() != null;
    var header =
        new AnswerHeader(
            local.header().commit(),
            merge.columns(),
            relays ? merge.context() : applied(request, plan));
    AnswerStream result =
        new FederatedResult(
            local,
            settings.cluster(),
            subqueries,
            merge,
            header,
            new AnswerSources(),
            query,
            isOrigin(request.ticket()),
            workers);
    if (relays) {
      return Future.succeededFuture(result);
    }
    List<String> unknown =
        first && subqueries.stream().allMatch(PeerSubquery::hasRows)
            ? unknown(query.quality().stored(query.variables()), merge.columns())
            : List.of();
    return requireLocally(request, unknown)
        .transform(checked -> {
          if (checked.succeeded()) {
            return request.order() == Order.KEYS
                ? Future.succeededFuture(result)
                : LatestSearch.of(result, merge, query, reader(request, plan), workers);
          }
          // A common name or a heading gets here only to test whether the selection has it.
          if (unknown.stream()
              .anyMatch(name ->
                  !VariableNames.common(name).isEmpty() || !CustomNames.of(name).equals(name))) {
            return Future.failedFuture(checked.cause());
          }
          result.close(); // frees the query slots for the search
          return requireAnywhere(request, unknown)
              .compose(known ->
                  restart(request, plan, plan.versions(query, request.order()), Pass.FOLLOW_UP));
        });
  }

  private List<VersionMerge.Input> inputs(
      FanOutPlan plan, AnswerHeader local, List<PeerSubquery> subqueries) {
    VersionRead.Context localContext = Objects.requireNonNull(local.context());
    InsideStations inside =
        plan.edits().withoutOutdated(localContext.inside(), reports(plan, subqueries));
    var inputs = new ArrayList<VersionMerge.Input>();
    inputs.add(
        new VersionMerge.Input(
            settings.cluster(),
            local.columns(),
            new VersionRead.Context(
                    localContext.deletions(),
                    inside.always(),
                    inside.moved(),
                    plan.edits().union().all())
                .exported(settings.cluster()),
            (day, station) -> true));
    for (int i = 0; i < subqueries.size(); i++) {
      PeerSubquery subquery = subqueries.get(i);
      if (subquery.hasRows()) {
        FederationSettings.Peer peer = peers.apply(subquery.cluster()).peer();
        var ownedHere = new NotedDays(plan.shares().get(i).notOf());
        inputs.add(
            new VersionMerge.Input(
                subquery.cluster(),
                subquery.columns(),
                peer.dial() == FederationSettings.Dial.CONTRACT
                    ? legacyContext(peer, localContext)
                    : accepted(subquery.context()),
                (day, station) -> !ownedHere.has(day, station.network())));
      }
    }
    return inputs;
  }

  /**
   * A peer's context without its edits, which the plan has, and without its dated records of
   * networks that this cluster owns.
   */
  private VersionRead.@Nullable Context accepted(VersionRead.@Nullable Context context) {
    return context == null
        ? null
        : new VersionRead.Context(
            context.deletions(),
            context.listed(),
            context.inside().ofNetworks(network -> !authority.owns(network)).moved(),
            List.of());
  }

  /** Rows of a 2018 cluster have no origin: those of networks pushed to it count as copies. */
  private static VersionRead.Context legacyContext(
      FederationSettings.Peer peer, VersionRead.Context localContext) {
    Choice pushed = peer.push();
    var author = new Tombstone.Author(peer.cluster(), Long.MAX_VALUE, Origin.UNKNOWN);
    return new VersionRead.Context(
        pushed == null
            ? List.of()
            : DeletionExchange.outgoing(localContext.deletions(), peer.cluster(), pushed)
                .map(t ->
                    new Tombstone(Long.MAX_VALUE, t.range(), t.networks(), t.stations(), author))
                .toList(),
        Set.of());
  }

  /** The variables that are neither in the dictionary nor among some columns. */
  private static List<String> unknown(List<String> variables, List<Column> columns) {
    return variables.stream()
        .filter(name -> VariableDictionary.named(name).isEmpty())
        .filter(name -> columns.stream().noneMatch(column -> column.variable().equals(name)))
        .toList();
  }

  /** Fails like a local query for a variable that no cluster has in any row that it shares. */
  private Future<?> requireAnywhere(Request request, List<String> variables) {
    Query all = Query.builder(Selection.ALL).variables(variables).rules(RuleMode.RAW).build();
    return router
        .apply(request.followUp(all.asVersions(VersionRead.UNFILTERED), Order.KEYS))
        .compose(found -> {
          found.close();
          return requireLocally(request, unknown(variables, found.header().columns()));
        });
  }

  /** Fails for a variable that this cluster lacks. */
  private static Future<?> requireLocally(Request request, List<String> unknown) {
    return unknown.isEmpty()
        ? Future.succeededFuture()
        : request
            .local()
            .relayed(request.ticket().clusters() + 1)
            .query(Query.builder(request.query().selection()).variables(unknown).limit(1).build())
            .onSuccess(AnswerStream::close);
  }

  private LatestSearch.Reader reader(Request request, FanOutPlan plan) {
    return (query, order, excluded) ->
        begin(
            request.followUp(query, order),
            plan.without(excluded),
            order == Order.KEYS ? plan.versions(query, order) : query,
            order == Order.KEYS ? Pass.FOLLOW_UP : Pass.ESTIMATE);
  }

  private boolean isOrigin(Ticket ticket) {
    return ticket.caller().equals(settings.cluster());
  }

  /**
   * Creates the sub-queries, not yet begun. A peer whose circuit breaker is open is probed instead,
   * and is not listed in the routing header, so that other clusters may still query it.
   */
  private List<PeerSubquery> subqueries(
      Request request, Query part, FanOutPlan plan, boolean alone, AnswerSources sources) {
    List<Share> shares = plan.shares();
    Ticket ticket = request.ticket();
    List<Share> available =
        shares.stream().filter(share -> !peers.apply(share.peer()).breaker().isOpen()).toList();
    List<Share> permitted = available.subList(0, Math.min(available.size(), ticket.fanOutMax()));
    Ticket forwarded =
        permitted.isEmpty()
            ? ticket
            : ticket.passedOn(settings.cluster(), permitted.stream().map(Share::peer).toList());
    var template =
        new SubqueryAttempts.Template(
            vertx,
            settings,
            workers,
            part.of(part.selection(), 0),
            request.order(),
            forwarded,
            request.timeout(),
            alone,
            sources,
            plan.commit());
    List<PeerSubquery> subqueries = new ArrayList<>();
    for (Share share : shares) {
      PeerTracker peer = peers.apply(share.peer());
      PeerClient client = clients.apply(share.peer());
      var budget = new WaitBudget(vertx, request.timeout(), request.reach().deadlineNanos());
      if (!available.contains(share)) {
        PeerProbe.probeIfDue(vertx, settings.cluster(), peer, client);
        subqueries.add(PeerSubquery.circuitOpen(peer));
      } else {
        String reason = skipReason(permitted.contains(share), budget);
        subqueries.add(
            reason == null
                ? new PeerSubquery(
                    peer, new SubqueryAttempts(template, share, peer, client, budget))
                : PeerSubquery.skipped(
                    peer,
                    budget.isExhausted() ? State.TIMEOUT : State.REFUSED,
                    "it was not queried: " + reason));
      }
    }
    return subqueries;
  }

  private static @Nullable String skipReason(boolean permitted, WaitBudget budget) {
    if (budget.isExhausted()) {
      return "the deadline had passed";
    }
    return permitted ? null : "the query has reached its forwarding limit";
  }
}
