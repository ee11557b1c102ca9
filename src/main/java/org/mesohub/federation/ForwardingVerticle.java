package org.mesohub.federation;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.CopyHolder;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.FoundObject;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.FederationApi.Subscription;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.Listed;
import org.mesohub.api.ListedSettings;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overflow;
import org.mesohub.api.OwnerRenames;
import org.mesohub.api.PeerDeletions;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.Routes;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Sharing;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.digest.DigestBarrier;
import org.mesohub.federation.digest.DigestPublisher;
import org.mesohub.federation.digest.RouteKeeper;
import org.mesohub.federation.digest.TransitRoutes;
import org.mesohub.federation.legacy.LegacyDays;
import org.mesohub.federation.listing.DayListing;
import org.mesohub.federation.listing.HoldingsRefresh;
import org.mesohub.federation.listing.ListCorrections;
import org.mesohub.federation.listing.ListFanOut;
import org.mesohub.federation.listing.StationListing;
import org.mesohub.federation.objects.ForwardedObjectHandler;
import org.mesohub.federation.objects.ObjectLocator;
import org.mesohub.federation.overflow.OverflowTargets;
import org.mesohub.federation.peer.EditAuthority;
import org.mesohub.federation.peer.FederationWarnings;
import org.mesohub.federation.peer.InboundPeerGuard;
import org.mesohub.federation.peer.NetworkOwners;
import org.mesohub.federation.peer.OverflowLocations;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerListClient;
import org.mesohub.federation.peer.PeerRoutes;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.ReplicatedDays;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.federation.query.ConfirmedReads;
import org.mesohub.federation.query.ForwardedQueryHandler;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.federation.query.RouteCounts;
import org.mesohub.federation.query.RoutePlanner;
import org.mesohub.federation.question.PeerOwners;
import org.mesohub.federation.sync.CopyGuards;
import org.mesohub.federation.sync.DeletionExchange;
import org.mesohub.federation.sync.EditExchange;
import org.mesohub.federation.sync.PartnerCopies;
import org.mesohub.federation.sync.ReplicationSink;
import org.mesohub.federation.sync.SentAheadTracker;
import org.mesohub.federation.sync.SentCopies;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.query.question.Owners;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The federation service: subscribes to peers' digests, publishes this cluster's digest, forwards
 * queries and serves forwarded ones. Peer connections and digests are confined to its event loop;
 * each result is confined to its caller's context.
 */
public final class ForwardingVerticle extends VerticleBase implements FederationApi {
  /** Timeout of a peer's confirmation before a read, and again of the digest that follows it. */
  public static final Duration DIGEST_TIMEOUT = Duration.ofSeconds(1);

  private Duration digestTimeout = DIGEST_TIMEOUT;
  private Duration quietAfter = HeartbeatPace.QUIET_AFTER;
  private @Nullable Path holdingsFolder;
  private @Nullable HoldingsRefresh holdings;

  private static final long WARNINGS_INTERVAL_MS = 1_000;
  private static final long LEADERSHIP_INTERVAL_MS = 500;

  /** Interval between checks of whether peers still hold this cluster's overflow rows. */
  private static final long PRUNE_INTERVAL_MS = 60_000;

  final RouteCounts routeCounts = new RouteCounts();
  private final FederationSettings settings;
  private final Catalogue catalogue;
  private final LongSupplier clockMicros;
  private final NodeApi local;
  private final WorkerExecutor workers;
  private final AtomicReference<@Nullable PeerConnections> peers = new AtomicReference<>();
  private final InboundPeerGuard guard;
  private final FederationWarnings warnings = new FederationWarnings();
  private final OverflowLocations overflowLocations;
  private final ReplicatedDays replicatedDays;
  private final Supplier<About> about;
  private final SharingPolicies policies;
  private final TransitRoutes routes;
  private final ForwardedQueryHandler queryHandler;
  private final ForwardedObjectHandler objectHandler;
  private final AtomicReference<@Nullable DigestPublisher> publisher = new AtomicReference<>();
  private final AtomicReference<@Nullable OutboundReads> reads = new AtomicReference<>();
  private final AtomicReference<@Nullable Context> loop = new AtomicReference<>();
  private final LocalCommits commits;
  private final DeletionExchange deletions;
  private final EditExchange edits;
  private final SentCopies sentCopies;
  private final CopyGuards guards;
  private final ResultWarnings resultWarnings;
  private final AtomicReference<@Nullable DigestBarrier> barrier = new AtomicReference<>();
  private final AtomicReference<@Nullable RouteKeeper> keeper = new AtomicReference<>();
  private final AtomicReference<@Nullable ConfirmedReads> confirmed = new AtomicReference<>();

  private final AtomicReference<@Nullable InboundReplication> replication = new AtomicReference<>();

  /**
   * Access to this cluster's catalogue.
   *
   * @param now supplies the state that this node has applied
   * @param confirmed a linearizable read: includes everything acknowledged before the call
   * @param generation supplies a digest generation above all that this cluster has published
   */
  public record Catalogue(
      Supplier<CatalogueState> now,
      Supplier<Future<CatalogueState>> confirmed,
      LongSupplier generation) {}

  /**
   * @param identity supplies this cluster's {@link About#identity}
   * @param local serves requests from this cluster alone
   * @param commits the local storage, for replication
   */
  public ForwardingVerticle(
      FederationSettings settings,
      Supplier<String> identity,
      Catalogue catalogue,
      LongSupplier clockMicros,
      NodeApi local,
      LocalCommits commits,
      WorkerExecutor workers) {
    this.settings = settings;
    this.about =
        () ->
            new About(
                settings.cluster(),
                identity.get(),
                settings.claimed(),
                commits.now().restorations().skipped());
    this.policies = new SharingPolicies(settings, this::trackers, commits);
    this.guard = new InboundPeerGuard(settings, this::requireCompatible, this::onRequest);
    this.queryHandler = new ForwardedQueryHandler(settings, local, guard, policies);
    this.objectHandler = new ForwardedObjectHandler(settings, local, guard, policies);
    this.catalogue = catalogue;
    this.clockMicros = clockMicros;
    this.local = local;
    this.commits = commits;
    this.deletions = new DeletionExchange(settings, commits, policies);
    this.edits = new EditExchange(settings, commits, policies, deletions);
    this.sentCopies = new SentCopies(settings, commits, policies);
    this.guards = new CopyGuards(commits);
    this.routes =
        new TransitRoutes(
            settings,
            this::trackers,
            policies,
            deletions::pullers,
            sources -> started(keeper).keepFresh(sources));
    this.overflowLocations = new OverflowLocations(commits, System.nanoTime());
    this.replicatedDays = new ReplicatedDays(commits);
    this.resultWarnings = new ResultWarnings(this, new PartnerCopies(settings, commits));
    this.workers = workers;
  }

  /** Replaces {@link #DIGEST_TIMEOUT}; call it before deployment. */
  public void setDigestTimeout(Duration timeout) {
    digestTimeout = timeout;
  }

  /** Replaces {@link HeartbeatPace#QUIET_AFTER}; call it before deployment. */
  public void setQuietAfter(Duration idle) {
    quietAfter = idle;
  }

  /** Remembers the stations of peers, and stores their holdings; call it before deployment. */
  public void setHoldingsFolder(Path folder) {
    holdingsFolder = folder;
  }

  /** Sets the age up to which a copy stands in for a peer, for readers who state none. */
  public void setMaxCopyAge(Duration age) {
    resultWarnings.setMaxCopyAge(age);
  }

  ResultWarnings resultWarnings() {
    return resultWarnings;
  }

  @Override
  public Future<?> start() {
    loop.set(context);
    holdings = holdingsFolder == null ? null : new HoldingsRefresh(vertx, holdingsFolder);
    var digestPublisher =
        new DigestPublisher(
            vertx,
            settings::cluster,
            catalogue.now(),
            catalogue.confirmed(),
            clockMicros,
            catalogue.generation().getAsLong(),
            policies::now,
            routes);
    digestPublisher.start();
    publisher.set(digestPublisher);
    var replicationSink =
        new ReplicationSink(
            vertx, settings::cluster, commits, replicatedDays, policies, clockMicros);
    replication.set(
        new InboundReplication(
            settings,
            commits,
            catalogue.confirmed(),
            this::trackers,
            policies,
            edits,
            sentCopies,
            replicationSink,
            new SentAheadTracker(),
            workers));
    var connections =
        new PeerConnections(
            vertx,
            context,
            settings,
            about,
            clockMicros,
            commits,
            replicationSink,
            overflowLocations,
            policies,
            deletions,
            edits,
            sentCopies,
            guards);
    peers.set(connections);
    keeper.set(new RouteKeeper(vertx, settings, connections, quietAfter));
    barrier.set(new DigestBarrier(vertx, context, settings, connections, digestTimeout));
    confirmed.set(new ConfirmedReads(vertx, workers, started(barrier)));
    vertx.setPeriodic(WARNINGS_INTERVAL_MS, timer -> updateWarnings());
    vertx.setPeriodic(
        LEADERSHIP_INTERVAL_MS,
        timer -> {
          if (digestPublisher.hasListeners() && !commits.leads()) {
            digestPublisher.flushAll();
          }
        });
    vertx.setPeriodic(
        PRUNE_INTERVAL_MS, timer -> workers.executeBlocking(this::pruneOverflowLocations));
    return applyPeers(connections, settings.peers())
        .andThen(applied -> {
          resultWarnings.start(vertx, local);
          new PeerChores(vertx, this::hasPeers, () -> commits.now().commit())
              .start(
                  List.of(
                      owners()::refresh,
                      () -> guards.update(trackers()),
                      () -> sentCopies.compare(local),
                      resultWarnings::updateCopies));
        });
  }

  private void updateWarnings() {
    List<PeerTracker> current = trackers();
    var localWarnings = new ArrayList<>(settings.notices().get());
    localWarnings.addAll(
        overflowLocations.removedPeerWarnings(
            current.stream().map(PeerTracker::cluster).collect(Collectors.toSet())));
    localWarnings.addAll(LeftPartners.endGrants(commits.now().registers(), current));
    edits.notices().forEach(localWarnings::add);
    resultWarnings.notices().forEach(localWarnings::add);
    warnings.update(about.get(), current, localWarnings);
  }

  private @Nullable Void pruneOverflowLocations() {
    overflowLocations.prune(trackers().stream().map(PeerTracker::view).toList(), System.nanoTime());
    return null;
  }

  /** Whether a day has rows that are not yet pushed to a peer; true until the peers are known. */
  public boolean owes(Day day, DayEntry rows) {
    return reads.get() == null
        || trackers().stream().anyMatch(tracker -> tracker.hasUnpushedRows(day, rows));
  }

  InboundReplication replication() {
    return started(replication);
  }

  /** Serves and requests the return of archived copies, with the current peers. */
  public CopyReturns copyReturns() {
    return new CopyReturns(vertx, settings, commits, workers, clockMicros, reads().clients());
  }

  /** The peers that store puts while this cluster is full. */
  public Overflow overflow() {
    return new OverflowTargets(commits, this::trackers);
  }

  /** Replaces the set of peers. Queries in flight continue with the previous set. */
  public Future<?> meet(List<Peer> newPeers) {
    return Future.future(promise ->
        started(loop)
            .runOnContext(
                v -> applyPeers(started(peers), newPeers).<Void>mapEmpty().onComplete(promise)));
  }

  private Future<?> applyPeers(PeerConnections connections, List<Peer> newPeers) {
    return connections
        .update(newPeers)
        .map(updated -> {
          var planner =
              new RoutePlanner(
                  settings,
                  commits,
                  overflowLocations,
                  workers,
                  () -> resultWarnings.outdated(Scope.AUTO));
          var lists = new PeerListClient(vertx, settings.cluster(), connections.clients());
          List<PeerTracker> current = connections.trackers();
          reads.set(
              new OutboundReads(
                  local,
                  new Forwarder(vertx, settings, workers, planner, current, connections.clients()),
                  new ListFanOut(
                      vertx, settings, workers, guard, planner, policies, current, lists),
                  new ObjectLocator(vertx, settings, workers, current, lists),
                  Map.copyOf(connections.clients()),
                  started(publisher),
                  started(barrier),
                  started(confirmed),
                  resultWarnings));
          return updated;
        })
        .compose(updated ->
            holdings == null
                ? Future.succeededFuture()
                : holdings.update(reads().lister()).mapEmpty());
  }

  @Override
  public LinkEnd link(
      String cluster, String node, long epoch, @Nullable String caller, LinkEnd other) {
    return started(peers).attach(cluster, node, epoch, caller, other);
  }

  @Override
  public Future<Taken> take(
      String from, VersionBatch rows, Sharing sharing, @Nullable String caller) {
    requireCompatible(from);
    return started(replication).take(from, rows, sharing, caller);
  }

  @Override
  public boolean takeEdits(String from, List<Edit> passed, Sharing sharing) {
    requireCompatible(from);
    return started(replication).takeEdits(from, passed, sharing);
  }

  @Override
  public Future<List<Edit>> editsOf(String author, long sinceMicros) {
    return started(replication).editsOf(author, sinceMicros);
  }

  @Override
  public PassedPolicies policies() {
    return policies;
  }

  @Override
  public PeerDeletions deletions() {
    return deletions;
  }

  /** The clusters that may store rows of a selection because of push or pull. */
  Future<List<CopyHolder>> copyHolders(Selection selection) {
    return new CopyHolders(
            vertx, settings.cluster(), commits, deletions, policies, replicatedDays, started(peers))
        .of(local.canonical(selection));
  }

  @Override
  public Future<Map<String, Long>> confirm(RelayedList request) {
    onRequest(request.ticket().caller());
    Future<CatalogueState> own = catalogue.confirmed().get();
    return started(barrier)
        .relay(request, policies.sources(request.ticket().path()))
        .compose(downstream ->
            own.map(state -> {
              started(loop)
                  .runOnContext(
                      v -> started(publisher).flush(request.ticket().caller(), downstream));
              var versions = new HashMap<>(downstream);
              routes.retainKnown(request.ticket().caller(), versions.keySet());
              versions.put(settings.cluster(), state.commit());
              return versions;
            }));
  }

  @Override
  public Future<Given> give(
      String to, PassCursor cursor, Choice choice, @Nullable String caller, PulledCopy copy) {
    requireCompatible(to);
    return started(replication).give(to, cursor, choice, caller, copy);
  }

  @Override
  public List<String> privateCopies() {
    return sentCopies.warnings();
  }

  @Override
  public Future<?> stop() {
    PeerConnections connections = peers.get();
    if (connections != null) {
      connections.close();
    }
    DigestPublisher digestPublisher = publisher.get();
    if (digestPublisher != null) {
      digestPublisher.close();
    }
    return Future.succeededFuture();
  }

  /** Ends digest streams and inbound tunnels for a graceful shutdown; other responses continue. */
  public void leave() {
    Context own = loop.get();
    if (own != null) {
      own.runOnContext(v -> {
        started(publisher).end(ApiException.unavailable("this node is shutting down"));
        PeerConnections connections = peers.get();
        if (connections != null) {
          connections.leave();
        }
      });
    }
  }

  /** A view of the node whose reads may query peers. */
  public NodeApi federated() {
    return new FederatedNode(local, this);
  }

  /** The peers that answer questions about their networks. */
  public Owners answeringOwners() {
    return new PeerOwners(this::reads, null, List.of());
  }

  /** Whether any cluster subscribes to this cluster's digests. */
  public boolean isAsked() {
    DigestPublisher digestPublisher = publisher.get();
    return digestPublisher != null && digestPublisher.hasListeners();
  }

  @Override
  public Set<String> subscribers() {
    DigestPublisher digestPublisher = publisher.get();
    return digestPublisher == null ? Set.of() : digestPublisher.subscribers();
  }

  /** Names of the peers that speak only the 2018 contract. */
  List<String> contractPeers() {
    return trackers().stream()
        .filter(tracker -> tracker.peer().dial() == FederationSettings.Dial.CONTRACT)
        .map(PeerTracker::cluster)
        .toList();
  }

  @Override
  public Map<String, ListedSettings> listedSettings() {
    var byPeer = new HashMap<String, ListedSettings>();
    trackers().forEach(peer -> byPeer.put(peer.cluster(), peer.listedSettings()));
    return byPeer;
  }

  @Override
  public List<KnownHoldings> holdings() {
    List<PeerTracker> current = trackers();
    Routes chosen = PeerRoutes.ofOwnUsers(current);
    return current.stream().flatMap(peer -> peer.holdings(chosen).stream()).toList();
  }

  boolean hasPeers() {
    return !trackers().isEmpty();
  }

  @Override
  public SortedSet<String> closedTo(String name, boolean client) {
    return accessOf(name, client).denied();
  }

  @Override
  public NetworkAccess accessOf(String name, boolean client) {
    return policies.accessOf(name, client);
  }

  @Override
  public AccessRules shares() {
    return policies.now();
  }

  @Override
  public List<AnnouncedNetwork> offeredTo(String peer) {
    return routes.offered(peer, commits.now());
  }

  @Override
  public List<String> remarks() {
    return policies.remarks(timeMicros());
  }

  /** Sets the source of the descriptions that are announced with own networks. */
  public void describeNetworks(Supplier<Map<String, NetworkDescription>> descriptions) {
    routes.describe(descriptions);
  }

  @Override
  public Future<Void> foreignAnswered(Selection selection) {
    PeerConnections connections = peers.get();
    return connections == null
        ? Future.succeededFuture()
        : connections.awaitLegacyQueries(selection);
  }

  @Override
  public Future<List<Listed<Day>>> foreignDays() {
    PeerConnections connections = peers.get();
    return connections == null
        ? Future.succeededFuture(List.of())
        : LegacyDays.list(connections, settings);
  }

  @Override
  public String cluster() {
    return settings.cluster();
  }

  @Override
  public About about() {
    return about.get();
  }

  @Override
  public long timeMicros() {
    return clockMicros.getAsLong();
  }

  @Override
  public List<String> notices() {
    return warnings.active();
  }

  @Override
  public Future<AnswerStream> answer(RelayedQuery relayed, @Nullable String caller, Reach reach) {
    return queryHandler.serve(
        relayed, caller, reach, reads().forwarder(), started(publisher)::filter);
  }

  @Override
  public Future<String> state(RelayedList relayed, @Nullable String caller, Reach reach) {
    return queryHandler
        .state(relayed, caller, reach, reads().forwarder(), started(publisher)::filter)
        .map(state -> state + " " + commits.now().commit());
  }

  /** Corrects merged lists by the reads of a federated node. */
  ListCorrections corrections(NodeApi node) {
    return new ListCorrections(node, commits.now(), trackers(), workers);
  }

  StationListing stationListing(Predicate<StationKey> remote) {
    return new StationListing(
        () -> commits.now().edits().ledger().renames(), new EditAuthority(settings)::owns, remote);
  }

  /** For the current peers. */
  OutboundReads reads() {
    return started(reads);
  }

  @Override
  public Future<FoundObject> object(
      RelayedObject request, @Nullable String caller, long deadlineNanos) {
    return objectHandler.object(request, caller, deadlineNanos, reads().locator());
  }

  @Override
  public Future<ObjectApi.Listing> objects(
      RelayedObjects request, @Nullable String caller, long deadlineNanos) {
    return objectHandler.list(request, caller, deadlineNanos, reads().locator());
  }

  @Override
  public Future<Listed<NodeApi.StationInfo>> stations(
      RelayedList relayed, @Nullable String caller, Reach reach) {
    // A hub's records of a partner's stations count for its own users only.
    return reads()
        .lister()
        .serve(
            stationListing(station -> owners().isForeign(station.network())),
            local.relayed(relayed.ticket().clusters()),
            relayed,
            caller,
            reach);
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> days(
      RelayedList relayed, @Nullable String caller, Reach reach) {
    return reads().lister().serve(new DayListing(), local, relayed, caller, reach);
  }

  @Override
  public Subscription digests(String subscriber, Consumer<Told> listener, Consumer<Throwable> end) {
    return started(publisher)
        .listenFrom(
            vertx.getOrCreateContext(), started(loop), subscriber, quietAfter, listener, end);
  }

  /** Treats every subscriber as if it had just sent a request. */
  public void endQuiet() {
    started(loop).runOnContext(v -> started(publisher).endQuiet());
  }

  /** Only digest streams negotiate a protocol, so their outcome decides for the other calls. */
  private void requireCompatible(String caller) {
    if (trackers().stream().anyMatch(one -> one.cluster().equals(caller) && one.isIncompatible())) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "%s refuses %s: %s".formatted(cluster(), caller, PeerFailure.INCOMPATIBLE));
    }
  }

  private void onRequest(String cluster) {
    started(loop).runOnContext(v -> started(publisher).onRequest(cluster));
  }

  @Override
  public List<PeerState> peers() {
    long now = System.nanoTime();
    return trackers().stream().map(tracker -> tracker.state(now)).toList();
  }

  @Override
  public List<AnnouncedNetwork> announced() {
    return trackers().stream().flatMap(peer -> peer.announced().stream()).toList();
  }

  @Override
  public Map<String, Long> routedRequests() {
    return routeCounts.snapshot();
  }

  List<PeerTracker> trackers() {
    PeerConnections connections = peers.get();
    return connections == null ? List.of() : connections.trackers();
  }

  private static <T> T started(AtomicReference<@Nullable T> component) {
    T value = component.get();
    if (value == null) {
      throw ApiException.unavailable("this node is still starting; try again");
    }
    return value;
  }

  NetworkOwners owners() {
    return started(peers).owners;
  }

  /**
   * Lets the meaning of bare network names follow a write before it is acknowledged. Never fails:
   * the periodic refresh follows otherwise.
   */
  Future<NetworkOwners.Usage> refreshOwners() {
    NetworkOwners owners = owners();
    return owners.mayChangeMeanings()
        ? vertx
            .executeBlocking(owners::refresh, false)
            .timeout(NetworkOwners.REFRESH_TIMEOUT_MS, TimeUnit.MILLISECONDS)
            .otherwise(failure -> owners.usage())
        : Future.succeededFuture(owners.usage());
  }

  @Override
  public Map<String, String> frozenCopies() {
    return resultWarnings.frozenCopies();
  }

  @Override
  public OwnerRenames ownerRenames() {
    return policies.confirmedRenames();
  }
}
