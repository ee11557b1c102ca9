package org.mesohub.forward.query;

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
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerProbe;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.RequestIds;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.forward.sync.DeletionExchange;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.AnswerMerge;
import org.mesohub.query.AnswerMerge.Order;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.Query;
import org.mesohub.query.RowMerge;
import org.mesohub.query.ScanHint;
import org.mesohub.query.SumGrid;
import org.mesohub.query.VersionMerge;
import org.mesohub.query.VersionRead;
import org.mesohub.query.grid.GridMerge;
import org.mesohub.routing.Choice;
import org.mesohub.routing.NotedDays;
import org.mesohub.routing.Scope;
import org.mesohub.routing.Share;
import org.mesohub.routing.Ticket;
import org.mesohub.segment.Origin;
import org.mesohub.segment.Tombstone;

/**
 * Scatter-gather: sends peers their sub-queries in parallel and merges their results with the local
 * one.
 */
public final class FanOut {
  /**
   * A query on its way.
   *
   * @param local answers from this cluster alone
   * @param patience longest wait for each of the others
   * @param reach deadline of the client, and what happens when it has gone
   */
  public record Ask(
      NodeApi local,
      Query query,
      Order order,
      Scope scope,
      Ticket ticket,
      Duration patience,
      Reach reach) {
    /** The same for which somebody else is told what to let go of as well. */
    Ask untilGone(Consumer<Runnable> whenGone) {
      var both = reach.cancelledBy(reach.whenGone().andThen(whenGone));
      return new Ask(local, query, order, scope, ticket, patience, both);
    }

    /** Another query for the same caller, under a request id of its own. */
    Ask followUp(Query other, Order otherOrder) {
      return new Ask(
          local, other, otherOrder, scope, ticket.renamed(RequestIds.random()), patience, reach);
    }

    /** What this cluster answers, not begun. */
    Future<PreparedRead> here(Query own) {
      return local.prepare(own, order == Order.STATIONS);
    }
  }

  private final Vertx vertx;
  private final FederationSettings settings;
  private final WorkerExecutor workers;
  private final Function<String, PeerTracker> books;
  private final Function<String, PeerClient> clients;

  /**
   * @param books by name of the cluster
   * @param clients likewise
   */
  FanOut(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      Function<String, PeerTracker> books,
      Function<String, PeerClient> clients) {
    this.vertx = vertx;
    this.settings = settings;
    this.workers = workers;
    this.books = books;
    this.clients = clients;
  }

  /**
   * The answers of peers are as new as the moment in which they are asked: reads that are to ask
   * the same at one time, on top of the same rows here, may share one.
   */
  Future<PreparedRead> prepare(Ask ask, FanOutPlan asking) {
    Query query = ask.query();
    return prepare(
        ask,
        asking,
        asking.needsVersions(query, ask.order()) ? asking.versions(query, ask.order()) : query);
  }

  /**
   * @param part what each cluster answers
   */
  private Future<PreparedRead> prepare(Ask ask, FanOutPlan asking, Query part) {
    String name =
        "%s %s %d %b %s"
            .formatted(
                ask.ticket().origin(),
                asking.name(),
                ask.query().limit(),
                ask.query().stamped(),
                sums(ask.order(), part));
    // The merge needs key order.
    return ask.here(part.hinting(ScanHint.NONE))
        .map(
            read ->
                new FederatedRead(
                    read,
                    name,
                    ask.reach().deadlineNanos(),
                    // The turn here comes first: who waits for it must not hold turns elsewhere.
                    gone ->
                        read.begin()
                            .compose(local -> askPeers(ask.untilGone(gone), asking, part, local))));
  }

  /** The partial sums that clusters may contribute; null if their rows have to be merged first. */
  private static @Nullable SumGrid sums(Order order, Query part) {
    boolean disjoint = order == Order.KEYS && part.versions() == null;
    return part.hint() instanceof ScanHint.Sums hint
            && disjoint
            && !part.stamped()
            && part.limit() == 0
        ? hint.grid()
        : null;
  }

  private Future<AnswerStream> askPeers(
      Ask ask, FanOutPlan asking, Query part, AnswerStream local) {
    List<PeerSubquery> asked = new ArrayList<>();
    Runnable giveUp =
        () -> {
          local.close();
          asked.forEach(PeerSubquery::close);
        };
    var sources = new AnswerSources();
    boolean alone = !part.stamped() && ask.order() == Order.KEYS && asking.shares().size() == 1;
    try {
      asked.addAll(asks(ask, part, asking.shares(), alone, sources));
      Future<?> begun = Future.join(asked.stream().map(PeerSubquery::begin).toList());
      ask.reach().whenGone().accept(giveUp);
      return begun
          .compose(
              met ->
                  part.versions() == null
                      ? Future.succeededFuture(mergeRows(ask, asking, local, asked, sources))
                      : mergeVersions(ask, asking, local, asked))
          .onFailure(e -> giveUp.run());
    } catch (RuntimeException e) {
      giveUp.run();
      throw e;
    }
  }

  private AnswerStream mergeRows(
      Ask ask,
      FanOutPlan asking,
      AnswerStream local,
      List<PeerSubquery> asked,
      AnswerSources sources) {
    var headers = new ArrayList<>(List.of(local.header().columns()));
    asked.stream().filter(PeerSubquery::hasRows).forEach(peer -> headers.add(peer.columns()));
    Query query = ask.query();
    SumGrid sums = sums(ask.order(), query);
    RowMerge merge =
        sums == null
            ? new AnswerMerge(ask.order(), headers, query.variables(), asking.owned(), 0)
            : new GridMerge(sums, headers, query.selection().range());
    return new FederatedResult(
        new LocalRows(local, settings.cluster()),
        asked,
        merge,
        new AnswerHeader(local.header().commit(), merge.columns()),
        sources,
        query,
        isOrigin(ask.ticket()),
        workers);
  }

  private Future<AnswerStream> mergeVersions(
      Ask ask, FanOutPlan asking, AnswerStream local, List<PeerSubquery> asked) {
    Query query = ask.query();
    var merge =
        new VersionMerge(ask.order(), query, inputs(asking, local.header(), asked), asking.owned());
    boolean relays = query.versions() != null;
    var header =
        new AnswerHeader(local.header().commit(), merge.columns(), relays ? merge.context() : null);
    AnswerStream answer =
        new FederatedResult(
            new LocalRows(local, settings.cluster()),
            asked,
            merge,
            header,
            new AnswerSources(),
            query,
            isOrigin(ask.ticket()),
            workers);
    if (relays) {
      return Future.succeededFuture(answer);
    }
    Future<?> valid =
        asked.stream().allMatch(PeerSubquery::hasRows)
            ? checkVariables(ask, merge.columns())
            : Future.succeededFuture();
    return ask.order() == Order.KEYS
        ? valid.map(answer)
        : valid.compose(
            known -> LatestSearch.of(answer, merge, query, reader(ask, asking), workers));
  }

  private List<VersionMerge.Input> inputs(
      FanOutPlan asking, AnswerHeader local, List<PeerSubquery> asked) {
    VersionRead.Context own = Objects.requireNonNull(local.context());
    var inputs = new ArrayList<VersionMerge.Input>();
    inputs.add(
        new VersionMerge.Input(
            settings.cluster(),
            local.columns(),
            own.exported(settings.cluster()),
            (day, station) -> true));
    for (int i = 0; i < asked.size(); i++) {
      PeerSubquery peer = asked.get(i);
      if (peer.hasRows()) {
        FederationSettings.Peer known = books.apply(peer.cluster()).peer();
        var ownedHere = new NotedDays(asking.shares().get(i).notOf());
        inputs.add(
            new VersionMerge.Input(
                peer.cluster(),
                peer.columns(),
                known.dial() == FederationSettings.Dial.CONTRACT
                    ? contractContext(known, own)
                    : peer.context(),
                (day, station) -> !ownedHere.has(day, station.network())));
      }
    }
    return inputs;
  }

  /** Rows of a 2018 cluster have no origin: those of networks pushed to it count as copies. */
  private static VersionRead.Context contractContext(
      FederationSettings.Peer peer, VersionRead.Context own) {
    Choice pushed = peer.push();
    var author = new Tombstone.Author(peer.cluster(), Long.MAX_VALUE, Origin.UNKNOWN);
    return new VersionRead.Context(
        pushed == null
            ? List.of()
            : DeletionExchange.outgoing(own.deletions(), peer.cluster(), pushed)
                .map(
                    t ->
                        new Tombstone(
                            Long.MAX_VALUE, t.range(), t.networks(), t.stations(), author))
                .toList(),
        Set.of());
  }

  /** Fails as a local query does for a name that no cluster returned and this one does not know. */
  private static Future<?> checkVariables(Ask ask, List<Column> columns) {
    List<String> unknown =
        ask.query().variables().stream()
            .filter(name -> VariableDictionary.named(name).isEmpty())
            .filter(name -> columns.stream().noneMatch(column -> column.variable().equals(name)))
            .toList();
    return unknown.isEmpty()
        ? Future.succeededFuture()
        : ask.local()
            .relayed(ask.ticket().clusters() + 1)
            .query(new Query(ask.query().selection(), unknown, "source", 0, false, 1))
            .onSuccess(AnswerStream::close);
  }

  private LatestSearch.Reader reader(Ask ask, FanOutPlan asking) {
    return (query, order, without) ->
        prepare(
                ask.followUp(query, order),
                asking.without(without),
                order == Order.KEYS ? asking.versions(query, order) : query)
            .compose(read -> read.begin().onComplete(begun -> read.close()));
  }

  private boolean isOrigin(Ticket ticket) {
    return ticket.caller().equals(settings.cluster());
  }

  /**
   * Peers and their shares, not yet asked. Those that did not answer lately are not asked, but
   * tried on the side; others may reach them, and so are not told that they are asked.
   */
  private List<PeerSubquery> asks(
      Ask ask, Query part, List<Share> shares, boolean alone, AnswerSources sources) {
    Ticket ticket = ask.ticket();
    List<Share> answering =
        shares.stream().filter(share -> !books.apply(share.peer()).breaker().isOpen()).toList();
    List<Share> possible = answering.subList(0, Math.min(answering.size(), ticket.fanOutMax()));
    Ticket passed =
        possible.isEmpty()
            ? ticket
            : ticket.passedOn(settings.cluster(), possible.stream().map(Share::peer).toList());
    var asked =
        new SubqueryAttempts.Asked(
            vertx,
            settings,
            workers,
            part.of(part.selection(), 0),
            ask.order(),
            passed,
            ask.patience(),
            alone,
            sources,
            sums(ask.order(), part));
    List<PeerSubquery> asks = new ArrayList<>();
    for (Share share : shares) {
      PeerTracker book = books.apply(share.peer());
      PeerClient client = clients.apply(share.peer());
      var waiting = new WaitBudget(vertx, ask.patience(), ask.reach().deadlineNanos());
      if (!answering.contains(share)) {
        PeerProbe.tryNow(vertx, settings.cluster(), book, client);
        asks.add(PeerSubquery.silent(book));
      } else {
        String why = notAsked(possible.contains(share), waiting);
        asks.add(
            why == null
                ? new PeerSubquery(book, new SubqueryAttempts(asked, share, book, client, waiting))
                : PeerSubquery.refused(
                    book,
                    waiting.isOver() ? State.TIMEOUT : State.REFUSED,
                    "it was not queried: " + why));
      }
    }
    return asks;
  }

  private static @Nullable String notAsked(boolean possible, WaitBudget waiting) {
    if (waiting.isOver()) {
      return "the deadline had passed";
    }
    return possible ? null : "the query has reached its forwarding limit";
  }
}
