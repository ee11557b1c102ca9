package org.mesohub.forward;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.CopyHolder;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.FoundObject;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.FederationApi.Subscription;
import org.mesohub.api.FederationApi.Taken;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.LinkEnd;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overflow;
import org.mesohub.api.PeerDeletions;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.SplitRead;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.DayEntry;
import org.mesohub.forward.FederationSettings.Peer;
import org.mesohub.forward.digest.DigestBarrier;
import org.mesohub.forward.digest.DigestPublisher;
import org.mesohub.forward.digest.TransitRoutes;
import org.mesohub.forward.legacy.LegacyDays;
import org.mesohub.forward.listing.DayListing;
import org.mesohub.forward.listing.ListCorrections;
import org.mesohub.forward.listing.ListFanOut;
import org.mesohub.forward.listing.StationListing;
import org.mesohub.forward.objects.FederatedObjects;
import org.mesohub.forward.objects.ForwardedObjectHandler;
import org.mesohub.forward.objects.ObjectLocator;
import org.mesohub.forward.overflow.OverflowTargets;
import org.mesohub.forward.peer.EditAuthority;
import org.mesohub.forward.peer.FederationWarnings;
import org.mesohub.forward.peer.InboundPeerGuard;
import org.mesohub.forward.peer.OverflowLocations;
import org.mesohub.forward.peer.PeerListClient;
import org.mesohub.forward.peer.PeerTracker;
import org.mesohub.forward.peer.ReplicatedDays;
import org.mesohub.forward.peer.RequestIds;
import org.mesohub.forward.peer.SharingPolicies;
import org.mesohub.forward.query.ConfirmedReads;
import org.mesohub.forward.query.FanOut.Request;
import org.mesohub.forward.query.ForwardedQueryHandler;
import org.mesohub.forward.query.Forwarder;
import org.mesohub.forward.query.RoutePlanner;
import org.mesohub.forward.sync.DeletionExchange;
import org.mesohub.forward.sync.EditExchange;
import org.mesohub.forward.sync.ReplicationSink;
import org.mesohub.forward.sync.ReplicationSource;
import org.mesohub.forward.sync.ReplicationSource.Curation;
import org.mesohub.forward.sync.SentAheadTracker;
import org.mesohub.forward.sync.WithheldRows;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.query.AnswerMerge.Order;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.routing.About;
import org.mesohub.routing.Choice;
import org.mesohub.routing.PassCursor;
import org.mesohub.routing.PeerView;
import org.mesohub.routing.Sharing;
import org.mesohub.routing.Ticket;
import org.mesohub.segment.VersionBatch;
import org.mesohub.station.Edit;

/**
 * Between clusters: listens to what peers hold, tells them what this cluster holds, passes queries
 * on, and answers those that are passed on to it. Its own event loop has the links and the feed;
 * answers belong to whoever asks.
 */
public final class ForwardingVerticle extends VerticleBase implements FederationApi {
  /** Timeout of a peer's confirmation before a read, and again of the digest that follows it. */
  @Internal(shared = true)
  public static final Duration DIGEST_TIMEOUT = Duration.ofSeconds(1);

  private Duration digestTimeout = DIGEST_TIMEOUT;

  /** Pause between two looks for what is wrong between clusters. */
  private static final long NOTICES_MS = 1_000;

  /** Pause between two looks whether rows that were put to others are there. */
  private static final long TIDY_MS = 60_000;

  private final FederationSettings settings;
  private final Catalogue catalogue;
  private final LongSupplier clockMicros;
  private final NodeApi local;
  private final WorkerExecutor workers;
  private final AtomicReference<@Nullable PeerConnections> peers = new AtomicReference<>();
  private final InboundPeerGuard arrivals;
  private final FederationWarnings notices = new FederationWarnings();
  private final OverflowLocations notes;
  private final ReplicatedDays copies;
  private final Supplier<About> about;
  private final SharingPolicies policies;
  private final ForwardedQueryHandler relays;
  private final ForwardedObjectHandler objectAnswers;
  private final AtomicReference<@Nullable DigestPublisher> feed = new AtomicReference<>();
  private final AtomicReference<@Nullable Forwarder> forwarder = new AtomicReference<>();
  private final AtomicReference<@Nullable ListFanOut> lister = new AtomicReference<>();
  private final AtomicReference<@Nullable ObjectLocator> objects = new AtomicReference<>();
  private final AtomicReference<@Nullable Context> loop = new AtomicReference<>();
  private final LocalCommits commits;
  private final DeletionExchange deletions;
  private final EditExchange edits;
  private final AtomicReference<@Nullable DigestBarrier> barrier = new AtomicReference<>();
  private final AtomicReference<@Nullable ConfirmedReads> confirmed = new AtomicReference<>();
  private final SentAheadTracker sentAhead = new SentAheadTracker();
  private final AtomicReference<@Nullable ReplicationSink> intake = new AtomicReference<>();

  /**
   * What this cluster holds.
   *
   * @param now as it is here
   * @param confirmed with everything that was acknowledged before the call
   * @param generation above those of nodes that told of this cluster before
   */
  public record Catalogue(
      Supplier<CatalogueState> now,
      Supplier<Future<CatalogueState>> confirmed,
      LongSupplier generation) {}

  /**
   * @param identity of this cluster: see {@link About}
   * @param local answers from this cluster alone
   * @param commits for passing rows on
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
    this.about = () -> new About(settings.cluster(), identity.get(), settings.claimed());
    this.policies = new SharingPolicies(settings, this::books, commits);
    this.arrivals = new InboundPeerGuard(settings);
    this.relays = new ForwardedQueryHandler(settings, local, arrivals, policies);
    this.objectAnswers = new ForwardedObjectHandler(settings, local, arrivals, policies);
    this.catalogue = catalogue;
    this.clockMicros = clockMicros;
    this.local = local;
    this.commits = commits;
    this.deletions = new DeletionExchange(settings, commits, policies);
    this.edits = new EditExchange(settings, commits, policies, deletions);
    this.notes = new OverflowLocations(commits, System.nanoTime());
    this.copies = new ReplicatedDays(commits);
    this.workers = workers;
  }

  /** Replaces {@link #DIGEST_TIMEOUT}; call it before deployment. */
  @Internal(shared = true)
  public void setDigestTimeout(Duration timeout) {
    digestTimeout = timeout;
  }

  @Override
  public Future<?> start() {
    loop.set(context);
    var told =
        new DigestPublisher(
            vertx,
            settings.cluster(),
            catalogue.now(),
            catalogue.confirmed(),
            clockMicros,
            catalogue.generation().getAsLong(),
            policies::now,
            new TransitRoutes(settings, this::books));
    told.start();
    feed.set(told);
    var way =
        new ReplicationSink(vertx, settings.cluster(), commits, copies, policies, clockMicros);
    intake.set(way);
    var all =
        new PeerConnections(
            vertx,
            context,
            settings,
            about,
            clockMicros,
            commits,
            way,
            notes,
            policies,
            deletions,
            edits);
    peers.set(all);
    barrier.set(new DigestBarrier(vertx, context, settings, all, digestTimeout));
    confirmed.set(new ConfirmedReads(vertx, workers, started(barrier)));
    vertx.setPeriodic(NOTICES_MS, look -> look());
    vertx.setPeriodic(TIDY_MS, look -> workers.executeBlocking(this::tidy));
    return meet(all, settings.peers());
  }

  private void look() {
    List<PeerTracker> met = books();
    var standing = new ArrayList<>(settings.notices().get());
    standing.addAll(
        notes.unasked(met.stream().map(PeerTracker::cluster).collect(Collectors.toSet())));
    edits.notices().forEach(standing::add);
    notices.look(about.get(), met, standing);
  }

  private @Nullable Void tidy() {
    notes.tidy(books().stream().map(PeerTracker::view).toList(), System.nanoTime());
    return null;
  }

  /** Whether a peer lacks rows of a day that are passed on to it; true until peers are known. */
  public boolean owes(Day day, DayEntry rows) {
    return forwarder.get() == null || books().stream().anyMatch(book -> book.owes(day, rows));
  }

  /** The peers that take what there is no room for here. */
  public Overflow overflow() {
    return new OverflowTargets(commits, this::books);
  }

  /** Meets these clusters from now on, and no others; answers under way go on as they began. */
  public Future<?> meet(List<Peer> others) {
    return Future.future(
        met ->
            started(loop)
                .runOnContext(
                    turn -> meet(started(peers), others).<Void>mapEmpty().onComplete(met)));
  }

  private Future<?> meet(PeerConnections all, List<Peer> others) {
    return all.become(others)
        .map(
            met -> {
              var planner = new RoutePlanner(settings, commits, notes, workers);
              var lists = new PeerListClient(vertx, settings.cluster(), all.clients());
              lister.set(
                  new ListFanOut(
                      vertx, settings, workers, arrivals, planner, policies, all.books(), lists));
              objects.set(new ObjectLocator(vertx, settings, workers, all.books(), lists));
              forwarder.set(
                  new Forwarder(vertx, settings, workers, planner, all.books(), all.clients()));
              return met;
            });
  }

  @Override
  public LinkEnd link(
      String cluster, String node, long epoch, @Nullable String caller, LinkEnd other) {
    return started(peers).attach(cluster, node, epoch, caller, other);
  }

  @Override
  public Future<Taken> take(
      String from, VersionBatch rows, Sharing sharing, @Nullable String caller) {
    return started(intake).take(from, rows, sharing, caller);
  }

  @Override
  public boolean takeEdits(String from, List<Edit> passed, Sharing sharing) {
    return edits.take(from, passed, sharing);
  }

  /**
   * A warning for each cluster that has copies of rows which some edits change, and cannot store
   * edits.
   */
  Stream<String> olderCopyHolders(List<Edit> changes) {
    SortedMap<String, Choice> older = edits.olderPullers();
    for (PeerTracker peer : books()) {
      Choice pushed = peer.peer().push();
      if (pushed != null && peer.lacksEdits()) {
        older.put(peer.cluster(), pushed.without(policies.closedTo(peer.cluster())));
      }
    }
    return older.entrySet().stream()
        .filter(
            holder ->
                changes.stream()
                    .anyMatch(edit -> EditExchange.changesCopies(edit, holder.getValue())))
        .map(holder -> EditExchange.tooOld(holder.getKey()));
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
            vertx, settings.cluster(), commits, deletions, policies, copies, started(peers))
        .of(local.canonical(selection));
  }

  @Override
  public Future<Map<String, Long>> confirm(RelayedList request) {
    Future<CatalogueState> own = catalogue.confirmed().get();
    return started(barrier)
        .relay(request)
        .compose(
            behind ->
                own.map(
                    state -> {
                      started(loop)
                          .runOnContext(
                              turn -> started(feed).flush(request.ticket().caller(), behind));
                      var versions = new HashMap<>(behind);
                      versions.put(settings.cluster(), state.commit());
                      return versions;
                    }));
  }

  /** Passes the {@link DigestBarrier}. */
  Future<Void> confirmDigests(long deadlineNanos) {
    return hasPeers() ? started(barrier).await(deadlineNanos) : Future.succeededFuture();
  }

  /** See {@link NodeApi#peerVersions}. */
  String peerVersions() {
    long now = System.nanoTime();
    return books().stream()
        .map(PeerTracker::view)
        .flatMap(
            view ->
                Stream.concat(Stream.of(view), view.behind().stream().map(PeerView.Behind::view)))
        .map(view -> view.peer() + "=" + view.version() + (view.isCurrent(now) ? "" : "?"))
        .collect(Collectors.joining(" "));
  }

  @Override
  public Future<Given> give(String to, PassCursor at, Choice choice, @Nullable String caller) {
    return give(to, at, choice, caller, OptionalLong.empty());
  }

  @Override
  public Future<Given> give(
      String to, PassCursor at, Choice choice, @Nullable String caller, long editsAfter) {
    return give(to, at, choice, caller, OptionalLong.of(editsAfter));
  }

  private Future<Given> give(
      String to, PassCursor at, Choice choice, @Nullable String caller, OptionalLong editsAfter) {
    if (caller != null && !caller.equals(to)) {
      return Future.failedFuture(
          new ApiException(Reason.FORBIDDEN, caller + " cannot pull rows on behalf of " + to));
    }
    Choice allowed = choice.without(policies.now().denied(List.of(to)));
    return catalogue
        .confirmed()
        .get()
        .compose(
            state ->
                workers.executeBlocking(
                    () -> round(to, at, allowed, state.commit(), editsAfter), false));
  }

  /** Blocks. */
  private Given round(
      String to, PassCursor at, Choice allowed, long commit, OptionalLong editsAfter) {
    edits.pulledBy(to, editsAfter.isPresent());
    var withheld = WithheldRows.ofPull(commits, to);
    if (!at.isBegun()) {
      withheld.forget();
    }
    boolean valid =
        policies.isCursorValid(to, at, allowed.closed())
            && !withheld.areDue(allowed, editsAfter.isPresent());
    var curation =
        editsAfter.isPresent()
            ? new Curation(
                valid ? edits.outgoing(to, allowed, editsAfter.getAsLong()) : List.of(),
                List.of(),
                null)
            : new Curation(List.of(), edits.gaps(allowed), withheld);
    // A round below its cursor makes the caller start over.
    return new ReplicationSource(
        commits,
        workers,
        settings.cluster(),
        to,
        allowed,
        at,
        valid ? commit : 0,
        sentAhead,
        curation);
  }

  @Override
  public Future<?> stop() {
    PeerConnections met = peers.get();
    if (met != null) {
      met.close();
    }
    DigestPublisher told = feed.get();
    if (told != null) {
      told.close();
    }
    return Future.succeededFuture();
  }

  /** Tells those that listen that this node goes; its answers are given to their end. */
  public void leave() {
    Context own = loop.get();
    if (own != null) {
      own.runOnContext(
          turn -> {
            started(feed).end(new ApiException(Reason.UNAVAILABLE, "this node is shutting down"));
            PeerConnections met = peers.get();
            if (met != null) {
              met.leave();
            }
          });
    }
  }

  /** The node with reads that may ask peers. */
  public NodeApi federated() {
    return new FederatedNode(local, this);
  }

  /** Whether other clusters listen to what this one holds. */
  public boolean isAsked() {
    DigestPublisher told = feed.get();
    return told != null && told.hasListeners();
  }

  /** Names of the peers that speak only the 2018 contract. */
  List<String> contractPeers() {
    return books().stream()
        .filter(book -> book.peer().dial() == FederationSettings.Dial.CONTRACT)
        .map(PeerTracker::cluster)
        .toList();
  }

  /** Whether there is anybody to ask. */
  boolean hasPeers() {
    return !books().isEmpty();
  }

  /** Answers a client's query. */
  Future<AnswerStream> ask(NodeApi from, Query query, Order order, Reach reach) {
    return planned(from, query, order, reach)
        .compose(read -> read.begin().onComplete(begun -> read.close()));
  }

  /** Settles whom a client's query is asked of; others may wait for the same answer. */
  Future<PreparedRead> prepare(NodeApi from, Query query, Order order, Reach reach) {
    var shared = reach.cancelledBy(action -> {});
    return planned(from, query, order, shared);
  }

  /** See {@link NodeApi#split}. */
  Future<Optional<SplitRead>> split(NodeApi from, Query query, Reach reach) {
    return started(forwarder)
        .split(issued(from, query, Order.KEYS, reach), started(feed)::filter)
        .map(split -> split.filter(one -> !one.peerNetworks().isEmpty()));
  }

  private Future<PreparedRead> planned(NodeApi from, Query query, Order order, Reach reach) {
    Forwarder.OwnFilter filter = started(feed)::filter;
    Supplier<Future<PreparedRead>> replan =
        () -> started(forwarder).replan(issued(from, query, order, reach), filter);
    return started(forwarder)
        .prepare(issued(from, query, order, reach), filter)
        .compose(read -> started(confirmed).of(read, reach.deadlineNanos(), replan));
  }

  private Request issued(NodeApi from, Query query, Order order, Reach reach) {
    Ticket ticket =
        Ticket.issue(RequestIds.random(), settings.cluster(), settings.hops(), reach.anonymous());

    return new Request(
        from, canonical(query), order, reach.scope(), ticket, settings.patience(), reach);
  }

  /** Networks by the names that are stored: those are in filters, and others know them. */
  private Query canonical(Query query) {
    return query.of(local.canonical(query.selection()), query.limit()).hinting(query.hint());
  }

  @Override
  public SortedSet<String> closedTo(String name, boolean client) {
    return policies.closedTo(name, client);
  }

  @Override
  public Future<Void> foreignAnswered(Selection selection) {
    PeerConnections met = peers.get();
    return met == null ? Future.succeededFuture() : met.foreignAnswered(selection);
  }

  @Override
  public Future<List<Listed<Day>>> foreignDays() {
    PeerConnections links = peers.get();
    return links == null ? Future.succeededFuture(List.of()) : LegacyDays.list(links, settings);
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
    return notices.now();
  }

  @Override
  public Future<AnswerStream> answer(RelayedQuery relayed, @Nullable String caller, Reach reach) {
    return relays.answer(relayed, caller, reach, started(forwarder), started(feed)::filter);
  }

  @Override
  @Internal(shared = true)
  public Future<SplitRead> split(RelayedQuery relayed, @Nullable String caller, Reach reach) {
    return relays.split(relayed, caller, reach, started(forwarder), started(feed)::filter);
  }

  /** Corrects merged lists by the reads of a federated node. */
  ListCorrections corrections(NodeApi node) {
    return new ListCorrections(node, commits.now(), books(), workers);
  }

  StationListing stationListing() {
    return new StationListing(
        () -> commits.now().edits().ledger().renames(), new EditAuthority(settings)::owns);
  }

  /** Lists of this cluster and others. */
  ListFanOut lister() {
    return started(lister);
  }

  /** Objects of this cluster, and of others where it has none. */
  ObjectApi objects(ObjectApi own, Reach reach) {
    ObjectLocator others = started(objects);
    return new FederatedObjects(
        own,
        others,
        () -> confirmDigests(reach.deadlineNanos()).map(passed -> others.client(reach)));
  }

  @Override
  public Future<FoundObject> object(
      RelayedObject ask, @Nullable String caller, long deadlineNanos) {
    return objectAnswers.object(ask, caller, deadlineNanos, started(objects));
  }

  @Override
  public Future<ObjectApi.Listing> objects(
      RelayedObjects ask, @Nullable String caller, long deadlineNanos) {
    return objectAnswers.list(ask, caller, deadlineNanos, started(objects));
  }

  @Override
  public Future<Listed<NodeApi.StationInfo>> stations(
      RelayedList relayed, @Nullable String caller, Reach reach) {
    return lister().answer(stationListing(), local, relayed, caller, reach);
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> days(
      RelayedList relayed, @Nullable String caller, Reach reach) {
    return lister().answer(new DayListing(), local, relayed, caller, reach);
  }

  @Override
  public Subscription digests(String asker, Consumer<Told> listener, Consumer<Throwable> end) {
    return started(feed)
        .listenFrom(vertx.getOrCreateContext(), started(loop), asker, listener, end);
  }

  @Override
  public List<PeerState> peers() {
    long now = System.nanoTime();
    return books().stream().map(book -> book.state(now)).toList();
  }

  List<PeerTracker> books() {
    PeerConnections met = peers.get();
    return met == null ? List.of() : met.books();
  }

  private static <T> T started(AtomicReference<@Nullable T> part) {
    T value = part.get();
    if (value == null) {
      throw new ApiException(Reason.UNAVAILABLE, "this node is still starting; try again");
    }
    return value;
  }
}
