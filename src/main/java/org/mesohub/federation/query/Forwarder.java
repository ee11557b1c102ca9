package org.mesohub.federation.query;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.query.FanOut.Request;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Routes a query to this cluster and its peers. If the peers' Bloom filters rule them all out, it
 * runs locally. Otherwise it is split into sub-queries according to what is held here; these run in
 * parallel, here and at the peers, and are merged into one result.
 */
public final class Forwarder {
  private final Vertx vertx;
  private final RoutePlanner planner;
  private final List<PeerTracker> peers;
  private final Map<String, PeerClient> clients = new HashMap<>();
  private final FanOut fanOut;
  private final PeerTags tags;

  /** The clients are keyed by cluster id. */
  public Forwarder(
      Vertx vertx,
      FederationSettings settings,
      WorkerExecutor workers,
      RoutePlanner planner,
      List<PeerTracker> peers,
      Map<String, PeerClient> clients) {
    this.vertx = vertx;
    this.planner = planner;
    this.peers = peers;
    this.clients.putAll(clients);
    this.tags = new PeerTags(vertx, planner, this::peer, this::client);
    this.fanOut =
        new FanOut(
            vertx,
            settings,
            workers,
            this::peer,
            this::client,
            tags,
            request -> execute(request, commit -> null),
            request -> skippingUnaffected(request).map(Request::ticket));
  }

  private Forwarder(Forwarder all, List<PeerTracker> peers) {
    this.vertx = all.vertx;
    this.planner = all.planner;
    this.peers = peers;
    this.fanOut = all.fanOut;
    this.tags = all.tags;
  }

  /** A forwarder that queries only some of the peers. */
  Forwarder among(List<PeerTracker> some) {
    Set<String> names = some.stream().map(PeerTracker::cluster).collect(Collectors.toSet());
    return new Forwarder(
        this, peers.stream().filter(peer -> names.contains(peer.cluster())).toList());
  }

  /** Supplies the Bloom filter of this cluster's days as of a commit or later; null if none. */
  public interface OwnFilter {
    @Nullable DayFilter of(long commit);
  }

  /** See {@link RoutePlanner#edits}. */
  Future<List<Edit>> edits(Query query) {
    return planner.edits(query);
  }

  Future<AnswerStream> execute(Request request, OwnFilter filter) {
    return prepare(request, filter, RouteCounts.UNCOUNTED)
        .compose(read -> read.begin().onComplete(begun -> read.close()));
  }

  /**
   * Plans which peers to query, skipping those that the routing header lists as visited or already
   * queried. The query's networks must have their stored names, not aliases.
   */
  public Future<PreparedRead> prepare(
      Request request, OwnFilter filter, Consumer<FanOutPlan> observer) {
    return replan(
        request,
        filter,
        observer.andThen(plan -> countSkipped(candidates(request), plan.shares())));
  }

  /** Like {@link #prepare}, but does not count the query in the peers' statistics again. */
  public Future<PreparedRead> replan(
      Request request, OwnFilter filter, Consumer<FanOutPlan> observer) {
    Wanted wanted = wanted(request.query().selection(), request.scope());
    if (wanted == null) {
      return request.prepareLocal(request.query());
    }
    return skippingUnaffected(request)
        .compose(routed ->
            plan(routed, wanted, filter, observer)
                .compose(plan ->
                    plan.shares().isEmpty()
                        ? routed.prepareLocal(routed.query())
                        : fanOut.prepare(routed, plan)));
  }

  /** The tag of the peers that a request would query, and of their parts; empty if one has none. */
  Future<String> tag(Request request, OwnFilter filter) {
    Wanted wanted = wanted(request.query().selection(), request.scope());
    return wanted == null
        ? Future.succeededFuture("")
        : skippingUnaffected(request)
            .compose(routed ->
                plan(routed, wanted, filter, RouteCounts.UNCOUNTED)
                    .compose(plan ->
                        plan.shares().isEmpty()
                            ? Future.succeededFuture("no peers")
                            : tags.new Read(routed, plan, plan.name()).tag(true)));
  }

  private Future<Request> skippingUnaffected(Request request) {
    return planner
        .route(
            vertx.getOrCreateContext(),
            request.local(),
            request.ticket(),
            request.query().selection(),
            request.scope(),
            peers,
            false)
        .map(ticket ->
            new Request(
                request.local(),
                request.query(),
                request.order(),
                request.scope(),
                ticket,
                request.timeout(),
                request.reach()));
  }

  private List<PeerTracker> candidates(Request request) {
    return peers.stream().filter(peer -> request.ticket().mayAsk(peer.cluster())).toList();
  }

  private Future<FanOutPlan> plan(
      Request request, Wanted wanted, OwnFilter filter, Consumer<FanOutPlan> observer) {
    List<PeerTracker> candidates = candidates(request);
    List<PeerView> views = views(candidates, request.ticket());
    Future<FanOutPlan> plan =
        planner.isRuledOut(wanted, candidates, views)
            ? Future.succeededFuture(FanOutPlan.NO_PEERS)
            : planner.plan(request.local(), wanted, candidates, views, filter);
    return plan.andThen(done -> Optional.ofNullable(done.result()).ifPresent(observer));
  }

  /** What each peer may hold, without the clusters behind it that are queried by another route. */
  public static List<PeerView> views(List<PeerTracker> peers, Ticket ticket) {
    Set<String> queried = new HashSet<>(ticket.asked());
    queried.addAll(ticket.path());
    peers.stream()
        .filter(peer -> !peer.breaker().isOpen())
        .map(PeerTracker::cluster)
        .forEach(queried::add);
    return peers.stream().map(peer -> view(peer, ticket.routes(), queried)).toList();
  }

  /** What a request reads by one link, given the clusters that it queries by others. */
  public static PeerView view(PeerTracker peer, Routes routes, Set<String> queried) {
    PeerView view = peer.view(routes);
    if (view.behind().isEmpty()) {
      return view;
    }
    var others = new HashSet<>(queried);
    others.removeAll(peer.names(routes).use().reached());
    return view.without(others);
  }

  /** The days and networks that a selection needs; null if its time range is empty. */
  public static @Nullable Wanted wanted(Selection selection, Scope scope) {
    TimeRange range = selection.range().intersect(TimeRange.ALL);
    return range.isEmpty()
        ? null
        : new Wanted(
            scope, range.firstDay().epochDay(), range.lastDay().epochDay(), networks(selection));
  }

  /** The networks that can have matching rows; null for any. */
  static @Nullable SortedSet<String> networks(Selection selection) {
    boolean named =
        !selection.stations().isEmpty()
            && selection.stations().stream().noneMatch(station -> station.network().isEmpty());
    if (!named) {
      return selection.networks().isEmpty() ? null : new TreeSet<>(selection.networks());
    }
    var networks = new TreeSet<String>();
    selection.stations().stream().map(StationSelector::network).forEach(networks::add);
    if (!selection.networks().isEmpty()) {
      networks.retainAll(selection.networks());
    }
    return networks;
  }

  private static void countSkipped(List<PeerTracker> peers, List<Share> shares) {
    for (PeerTracker peer : peers) {
      if (shares.stream().noneMatch(share -> share.peer().equals(peer.cluster()))) {
        peer.countSkipped();
      }
    }
  }

  private PeerClient client(String cluster) {
    PeerClient client = clients.get(cluster);
    if (client == null) {
      throw new IllegalStateException("unknown peer " + cluster);
    }
    return client;
  }

  private PeerTracker peer(String cluster) {
    return peers.stream().filter(peer -> peer.cluster().equals(cluster)).findFirst().orElseThrow();
  }
}
