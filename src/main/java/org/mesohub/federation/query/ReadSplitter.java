package org.mesohub.federation.query;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.SplitRead;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsTask;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.api.routing.Share;
import org.mesohub.api.routing.Ticket;
import org.mesohub.federation.peer.EditAuthority;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RequestIds;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.federation.query.FanOut.Request;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.PeerStatisticsCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.Workspace;

/**
 * Splits a read by network, where its plan proves that each network's selected rows are at one
 * cluster, and that this cluster needs no rules, deletions or positions of the others.
 *
 * @param peers looks a peer up by its cluster id, as does {@code clients}
 */
record ReadSplitter(
    Vertx vertx,
    RoutePlanner planner,
    PeerTags tags,
    Function<String, PeerTracker> peers,
    Function<String, PeerClient> clients) {
  /** The longest wait for a peer's heartbeat. */
  private static final Duration IDLE_TIMEOUT_MAX = Duration.ofSeconds(3);

  /** A cluster that is recreated under its name repeats its commits, and memcached outlives it. */
  private static final UUID PROCESS = UUID.randomUUID();

  /** Splits a read; empty if the rows of the clusters have to be merged. */
  Future<Optional<SplitRead>> split(Request request, FanOutPlan plan) {
    Selection selection = request.query().selection();
    if (plan.shares().isEmpty()) {
      return Future.succeededFuture(Optional.of(new Split(request, plan, selection, List.of())));
    }
    if (plan.shares().size() > request.ticket().fanOutMax()
        || !plan.shares().stream().allMatch(share -> isAvailable(share, plan.commit()))
        || (selection.bbox() != null && !plan.soleSource())) {
      return Future.succeededFuture(Optional.empty());
    }
    if (plan.local().isEmpty() && plan.edits().local().all().isEmpty()) {
      return Future.succeededFuture(split(request, plan, List.of()));
    }
    var keys =
        new Selection(TimeRange.ALL, selection.stations(), selection.networks(), null, List.of());
    Future<List<StationInfo>> named =
        keys.stations().isEmpty() || plan.local().isEmpty()
            ? Future.succeededFuture(List.of())
            : request.local().stations(keys);
    return named.compose(
        localStations ->
            planner.workers().executeBlocking(() -> split(request, plan, localStations), false));
  }

  private boolean isAvailable(Share share, long commit) {
    PeerTracker peer = peers.apply(share.peer());
    return share.networksByDay() != null
        && peer.view().isCurrent(System.nanoTime())
        && !peer.breaker().isOpen()
        && !peer.isLegacy()
        && !peer.awaitsRename(commit);
  }

  /** The networks with rows here; for named stations, only those that concern them. */
  private Set<String> localNetworks(Selection rows, FanOutPlan plan, List<StationInfo> named) {
    var networks = new HashSet<String>();
    plan.local().values().forEach(networks::addAll);
    if (!rows.stations().isEmpty() && !networks.isEmpty()) {
      Set<String> concerned = planner.deletedNetworks(rows.range());
      // On the days that an owner holds, the rows of peers do not count.
      plan.shares().forEach(share -> share.notOf().values().forEach(concerned::addAll));
      named.stream()
          .filter(station -> station.rows() > 0)
          .forEach(station -> concerned.add(station.key().network()));
      networks.retainAll(concerned);
    }
    return networks;
  }

  /** Splits a read by network, in time proportional to the local days and edits. */
  private Optional<SplitRead> split(Request request, FanOutPlan plan, List<StationInfo> named) {
    Selection selection = request.query().selection();
    Set<String> own = localNetworks(selection, plan, named);
    var all = new HashSet<>(own);
    var remote = new ArrayList<Selection>();
    for (Share share : plan.shares()) {
      var networks = new HashSet<String>();
      share.parts().forEach(part -> networks.addAll(part.networks()));
      if (!networks.stream().allMatch(all::add)) {
        return Optional.empty();
      }
      remote.add(of(selection, networks));
    }
    var split = new Split(request, plan, own.isEmpty() ? null : of(selection, own), remote);
    return split.agreeOnEdits(i -> List.of()) ? Optional.of(split) : Optional.empty();
  }

  private static Selection of(Selection all, Set<String> networks) {
    return all.withNetworks(networks);
  }

  private final class Split implements SplitRead {
    private final Request request;
    private final FanOutPlan plan;
    private final @Nullable Selection local;

    /** The selection for each share of the plan, in the same order. */
    private final List<Selection> remote;

    private final Set<String> peerNetworks = new HashSet<>();
    private final CatalogueState state = planner.commits().now();
    private final PeerTags.Read validator;

    Split(Request request, FanOutPlan plan, @Nullable Selection local, List<Selection> remote) {
      this.request = request;
      this.plan = plan;
      this.local = local;
      this.remote = remote;
      // The plan may be older than the state, and lack a network of it.
      this.validator =
          tags
          .new Read(
              request, plan, local == null ? "" : PROCESS + " " + state.runsEpoch() + " " + local);
      remote.forEach(part -> peerNetworks.addAll(part.networks()));
    }

    @Override
    public @Nullable Selection local() {
      return local;
    }

    @Override
    public Set<String> peerNetworks() {
      return peerNetworks;
    }

    @Override
    public long commit() {
      return state.commit();
    }

    @Override
    public AnswerName name() {
      String commit = local == null ? "edits " + state.edits().commit() : "rows " + commit();
      String text =
          request.ticket().origin() + " " + commit + " " + plan.name() + " " + request.query();
      return new AnswerName(text, false, request.reach().deadlineNanos(), validator);
    }

    @Override
    public void observe(List<PeerOutcome> outcomes) {
      validator.observe(() -> outcomes);
    }

    @Override
    public Duration timeout() {
      return request.timeout();
    }

    @Override
    public Future<List<Edit>> edits() {
      return planner.edits(request.query());
    }

    /** Whether each cluster has the edits that count for its rows. */
    boolean agreeOnEdits(IntFunction<List<Edit>> ofShare) {
      List<EditUnion.Report> reports =
          IntStream.range(0, remote.size())
              .mapToObj(
                  i -> new EditUnion.Report(plan.shares().get(i).networksByDay(), ofShare.apply(i)))
              .toList();
      var authority = new EditAuthority(planner.settings());
      return plan.with(request.query(), reports, authority::accepts).edits().disputed().isEmpty();
    }

    @Override
    public Future<List<StatisticsPart>> statistics(
        StatisticsTask task, int values, Supplier<Workspace> spools, Consumer<Runnable> onCancel) {
      List<Future<StatisticsPart>> calls =
          IntStream.range(0, remote.size())
              .mapToObj(share -> call(share, task, values, spools.get(), onCancel))
              .toList();
      return Future.all(calls).map(all -> all.<StatisticsPart>list()).compose(this::checked);
    }

    private Future<List<StatisticsPart>> checked(List<StatisticsPart> parts) {
      List<PeerOutcome> outcomes = parts.stream().flatMap(part -> part.peers().stream()).toList();
      observe(outcomes);
      if (parts.stream().allMatch(part -> part.edits().isEmpty())) {
        return Future.succeededFuture(parts);
      }
      return planner
          .workers()
          .executeBlocking(() -> agreeOnEdits(i -> parts.get(i).edits()), false)
          .compose(
              agreed ->
                  agreed
                      ? Future.succeededFuture(parts)
                      : Future.failedFuture(
                          SplitRead.declined("the clusters differ in rules or renames")));
    }

    private Future<StatisticsPart> call(
        int share, StatisticsTask task, int values, Workspace spool, Consumer<Runnable> onCancel) {
      String cluster = plan.shares().get(share).peer();
      PeerTracker peer = peers.apply(cluster);
      Selection rows = remote.get(share);
      LinkNames names = peer.names(request.ticket().routes());
      var message = LinkMessages.toRemote(peer, names, message(rows, task));
      Duration idleTimeout = Collections.min(List.of(request.timeout(), IDLE_TIMEOUT_MAX));
      var budget = new WaitBudget(vertx, idleTimeout, request.reach().deadlineNanos());
      if (message == null || budget.isExhausted() || !peer.tryAcquireQuery()) {
        return Future.failedFuture(
            SplitRead.declined("cluster " + cluster + " cannot be queried now"));
      }
      var stream =
          new PeerStream<>(
              clients.apply(cluster), FederationServiceGrpcClient.Query, message, budget);
      Context context = vertx.getOrCreateContext();
      onCancel.accept(() -> context.runOnContext(v -> stream.close()));
      return new StatisticsCall(peer, names, stream, budget, planner.workers(), spool, rows, values)
          .receive()
          .recover(
              e -> {
                peer.releaseQuery();
                return Future.failedFuture(
                    SplitRead.declined("cluster " + cluster + ": " + e.getMessage()));
              })
          .map(
              part -> {
                peer.countQuery();
                peer.endQuery(part.peers().get(0).rows(), true);
                return part;
              });
    }

    /** The request. Its limit of one row bounds the work of a release that ignores statistics. */
    private org.mesohub.proto.v1.RelayedQuery message(Selection rows, StatisticsTask task) {
      Ticket ticket =
          request
              .ticket()
              .passedOn(
                  planner.settings().cluster(), plan.shares().stream().map(Share::peer).toList());
      var query =
          new RelayedQuery(
              ticket.renamed(RequestIds.random()),
              request.query().of(rows, 1),
              false,
              List.of(),
              request.timeout().toMillis(),
              true);
      return FederationCodec.write(query).toBuilder()
          .setStatistics(PeerStatisticsCodec.write(task.of(rows.networks()::contains)))
          .build();
    }
  }
}
