package org.mesohub.api.access;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Backups;
import org.mesohub.api.Caller;
import org.mesohub.api.Commits;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overviews;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.api.StationEdits;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * Limits a node to the {@link NetworkScope} of its caller. Reads are narrowed before they are
 * planned, so limits, aggregates, cache keys and forwarded queries need no filter of their own. So
 * are the reads of a token that is limited to groups, to their {@link GroupMembers}. What the
 * caller gets of a network is left to a {@link DisclosedNode}.
 *
 * <p>It serves no data before {@link #calledBy}, so a route that forgets its caller fails instead
 * of leaking. An unlimited caller gets the underlying node.
 */
public final class ScopedNode implements NodeApi {
  /**
   * @param root has no caller, so it resolves aliases but no names of partners' networks
   */
  private record Shared(
      NodeApi root, FederationApi federation, KnownNetworks networks, VisibleDays days) {}

  private final NodeApi node;
  private final Shared shared;
  private final @Nullable NetworkScope scope;
  private final Reach reach;

  /** Of a snapshot for a caller with groups, so that all its reads have the same stations. */
  private final @Nullable GroupMembers pinned;

  /**
   * @param federation the source of sharing policies and of the networks of peers
   */
  public ScopedNode(NodeApi node, FederationApi federation) {
    this(
        node,
        new Shared(node, federation, new KnownNetworks(federation), new VisibleDays()),
        null,
        Reach.LOCAL,
        null);
  }

  private ScopedNode(
      NodeApi node,
      Shared shared,
      @Nullable NetworkScope scope,
      Reach reach,
      @Nullable GroupMembers pinned) {
    this.node = node;
    this.shared = shared;
    this.scope = scope;
    this.reach = reach;
    this.pinned = pinned;
  }

  private NetworkScope scope() {
    if (scope == null) {
      throw new IllegalStateException("the node was used without a caller; use calledBy first");
    }
    return scope;
  }

  private NetworkView view() {
    return NetworkView.of(scope(), shared.federation);
  }

  private boolean isFederated() {
    return reach.scope() != Scope.LOCAL;
  }

  private NodeApi over(NodeApi other) {
    return new ScopedNode(other, shared, scope, reach, pinned);
  }

  /** An id may have been another station's at an earlier commit, so it must be a member at both. */
  private Future<GroupMembers> members(long asOfCommit) {
    LongFunction<Future<GroupMembers>> at =
        commit -> GroupMembers.of(shared.root, scope().groups(), scope().networks(), commit);
    Future<GroupMembers> now = pinned == null ? at.apply(0) : Future.succeededFuture(pinned);
    return asOfCommit == 0
        ? now
        : now.compose(present -> at.apply(asOfCommit).map(then -> then.where(present::has)));
  }

  private Future<Selection> inGroup(Selection resolved, long asOfCommit) {
    return scope().isOfGroup()
        ? members(asOfCommit).map(group -> group.narrow(resolved))
        : Future.succeededFuture(resolved);
  }

  @Override
  public NodeApi calledBy(Caller caller) {
    NetworkScope first = scope == null ? caller.scope() : scope;
    NodeApi called = node.calledBy(caller);
    if (first.isAll()) {
      return called;
    }
    Supplier<Disclosures> disclosures =
        () -> NetworkView.of(first, shared.federation).disclosures();
    return new ScopedNode(
        scope == null ? new DisclosedNode(called, disclosures, first::previews) : called,
        shared,
        first,
        reach,
        pinned);
  }

  @Override
  public NodeApi reaching(Reach reach) {
    return new ScopedNode(
        node.reaching(scope().publicOnly() ? reach.anonymously() : reach),
        shared,
        scope,
        reach,
        pinned);
  }

  @Override
  public NodeApi allowing(Duration staleness) {
    return over(node.allowing(staleness));
  }

  @Override
  public Future<NodeApi> snapshot(CompletionStage<?> done) {
    return node.snapshot(done)
        .compose(fixed ->
            scope != null && scope.isOfGroup()
                ? members(0).map(group -> new ScopedNode(fixed, shared, scope, reach, group))
                : Future.succeededFuture(over(fixed)));
  }

  @Override
  public NodeApi withRules(List<Edit> rules) {
    return over(node.withRules(rules));
  }

  @Override
  public NodeApi skippingDamage() {
    return over(node.skippingDamage());
  }

  @Override
  public NodeApi redirecting() {
    return over(node.redirecting());
  }

  @Override
  public NodeApi relayed(int clusters) {
    return over(node.relayed(clusters));
  }

  /** A condition on a withheld weather variable must be able to exclude its network by name. */
  private static boolean needsNoList(NetworkView view) {
    return view.showsAll()
        && view.disclosures().byNetwork().values().stream()
            .allMatch(one -> one.withheld().isEmpty());
  }

  private Future<Selection> narrow(NetworkView view, Selection asked, boolean withPeers) {
    return narrow(view, asked, withPeers, node);
  }

  private Future<Selection> narrow(
      NetworkView view, Selection asked, boolean withPeers, NodeApi names) {
    return Future.succeededFuture(asked)
        .map(named -> view.resolve(named, withPeers ? names::canonical : names::canonicalHere))
        .compose(selection -> {
          if (needsNoList(view) || !selection.namedNetworks().isEmpty()) {
            return Future.succeededFuture(selection);
          }
          Future<Set<String>> candidates =
              view.candidates().isEmpty()
                  ? shared.networks.of(node, selection, withPeers)
                  : Future.succeededFuture(view.candidates());
          return candidates.map(networks -> view.select(selection, networks));
        });
  }

  /**
   * A policy is recorded before the replicated rows that it covers. If none has arrived by the time
   * that the read has its snapshot, the narrowed selection is right for that snapshot.
   */
  private <T> Future<T> read(Query query, Function<Query, Future<T>> open, Consumer<T> close) {
    NetworkView before = view();
    return narrow(
            before, query.selection(), isFederated() && !query.history() && query.asOfCommit() == 0)
        .compose(rows -> inGroup(rows, query.asOfCommit()))
        // Only a selection that lists its networks is sure to get no columns of others.
        .map(rows -> before.showsAll() ? rows : before.select(rows, rows.namedNetworks()))
        .map(selection -> query.of(selection, query.limit()).hinting(query.hint()))
        .compose(narrowed -> requireVisibleVariables(before, narrowed).map(narrowed))
        .compose(open)
        .compose(result -> {
          if (before.equals(view())) {
            return Future.succeededFuture(result);
          }
          close.accept(result);
          return read(query, open, close);
        });
  }

  private Future<?> requireVisibleVariables(NetworkView view, Query query) {
    return view.showsAll() && view.disclosures().isWhole()
        ? Future.succeededFuture()
        : VisibleVariables.require(
            node::query,
            query,
            () -> narrow(view, Selection.ALL, isFederated()).compose(all -> inGroup(all, 0)));
  }

  @Override
  public Future<AnswerStream> query(Query query) {
    return read(query, node::query, AnswerStream::close);
  }

  @Override
  public Future<AnswerStream> latest(Query query) {
    return read(query, node::latest, AnswerStream::close);
  }

  @Override
  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return read(query, narrowed -> node.prepare(narrowed, latest), PreparedRead::close);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit) {
    return count(selection, asOfCommit, Quality.KEEP);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return read(
        Query.builder(selection).asOfCommit(asOfCommit).build(),
        narrowed -> node.count(narrowed.selection(), asOfCommit, quality),
        counted -> {});
  }

  @Override
  public PutSession put(PutOptions options) {
    return node.put(options.within(scope()));
  }

  @Override
  public Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal) {
    return selection.equals(Selection.ALL)
        ? forbidden("all networks")
        : narrow(view().own(), selection, false, shared.root)
            .compose(narrowed ->
                node.delete(
                    narrowed,
                    token == null ? null : token.ofPrincipal(principal),
                    dryRun,
                    principal));
  }

  @Override
  public Future<Erased> erase(Selection selection, boolean dryRun) {
    return selection.equals(Selection.ALL)
        ? forbidden("all networks")
        : narrow(view().own(), selection, false, shared.root)
            .compose(narrowed -> node.erase(narrowed, dryRun));
  }

  /** Lists are filtered afterwards: they have no limit, and include networks without rows. */
  private Future<Selection> listed(Selection asked) {
    return listed(asked, node::canonical, 0);
  }

  private Future<Selection> listed(
      Selection asked, UnaryOperator<Selection> canonical, long asOfCommit) {
    return Future.succeededFuture(asked)
        .map(named -> view().resolve(named, canonical))
        .map(selection ->
            !selection.namedNetworks().isEmpty() || view().candidates().isEmpty()
                ? selection
                : view().select(selection, view().candidates()))
        .compose(selection -> inGroup(selection, asOfCommit));
  }

  @Override
  public Future<Set<String>> withoutEarlierValues(Selection selection) {
    return listed(selection, node::canonicalHere, 0)
        .compose(node::withoutEarlierValues)
        .map(all -> view().visible(all));
  }

  @Override
  public Future<Boolean> asksPeers(Selection selection) {
    return listed(selection).compose(node::asksPeers);
  }

  @Override
  public Future<List<StationInfo>> stations(Selection selection) {
    return listed(selection).compose(node::stations).map(all -> view().stations(all));
  }

  @Override
  public Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return listed(selection, node::canonicalHere, commit)
        .compose(shown -> node.stationsAsOf(shown, commit))
        .map(all -> view().stations(all));
  }

  @Override
  public Future<ReadableStations> readableStations(Selection selection) {
    return listed(selection)
        .compose(node::readableStations)
        .map(all -> new ReadableStations(view().stations(all.stations()), all.gaps()));
  }

  @Override
  public Future<Listed<StationInfo>> listStations(Selection selection) {
    return listed(selection)
        .compose(node::listStations)
        .map(all -> new Listed<>(view().stations(all.items()), all.peers()));
  }

  /** The members of a group change without the versions of days, so its counts are not kept. */
  private VisibleDays visibleDays() {
    return scope().isOfGroup() ? new VisibleDays() : shared.days;
  }

  private NodeApi counter() {
    return scope().isOfGroup() ? this : node;
  }

  /** Keeps every day, for its version; {@link #listDays} is the list for clients. */
  @Override
  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return node.days(range)
        .map(all -> {
          NetworkView view = view();
          return view.showsAll() ? all : all.stream().map(view::day).toList();
        });
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    return node.listDays(range).compose(all -> visibleDays().list(counter(), view(), all, true));
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> countDays(TimeRange range) {
    return node.listDays(range).compose(all -> visibleDays().list(counter(), view(), all, false));
  }

  @Override
  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return node.fingerprints(range)
        .compose(all ->
            view().showsAll() && view().disclosures().isWhole()
                ? Future.succeededFuture(all)
                : visibleDays().fingerprints(this, view(), all));
  }

  @Override
  public Future<Set<String>> networks() {
    return node.networks().map(all -> view().visible(all));
  }

  @Override
  public Future<Set<String>> networksListedAs(Set<String> names) {
    return node.networksListedAs(names).map(all -> view().visible(all));
  }

  /** Is not limited, because a token belongs to no network and the caller must know it already. */
  @Override
  public Future<Boolean> hasPut(PutOptions.Token token, List<String> principals) {
    return node.hasPut(token, principals);
  }

  @Override
  public Map<String, String> profiles() {
    return node.profiles();
  }

  @Override
  public Future<NodeStatus> status() {
    return scope().isPublishedOnly() || scope().isOfGroup()
        ? forbidden("the cluster's status")
        : node.status().map(all -> view().status(all));
  }

  @Override
  public Commits commits() {
    return new ScopedCommits(node.commits(), scope());
  }

  @Override
  public StationEdits edits() {
    var edits = new ScopedEdits(node.edits(), view());
    return scope().isOfGroup() ? new GroupEdits(node, edits, scope(), this::members) : edits;
  }

  @Override
  public Overviews overviews() {
    var overviews = new ScopedOverviews(node, view());
    return scope().isOfGroup()
        ? new GroupOverviews(overviews, scope(), () -> members(0))
        : overviews;
  }

  @Override
  public ObjectApi objects() {
    NetworkScope visitor = scope().visitor().get();
    return visitor == null || visitor.isPublishedOnly()
        ? new ScopedObjects(node.objects(), view())
        : new ScopedObjects(
            node.reaching(reach.anonymously()).objects(),
            NetworkView.of(visitor, shared.federation));
  }

  @Override
  public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
    return forbidden("rejected lines, whose network is unknown");
  }

  @Override
  public Future<CompactOutcome> compact() {
    return forbidden("compaction");
  }

  @Override
  public Future<ScrubStatus> scrub(boolean start) {
    return forbidden("the scrub");
  }

  @Override
  public Backups backups() {
    throw scope().forbidden("backups");
  }

  private <T> Future<T> forbidden(String object) {
    return Future.failedFuture(scope().forbidden(object));
  }

  @Override
  public Future<AsOf.Found> findCommit(AsOf asked) {
    return node.findCommit(asked);
  }

  @Override
  public Future<Version> version() {
    return node.version();
  }

  @Override
  public Future<String> peerVersions(boolean confirm) {
    return node.peerVersions(confirm);
  }

  @Override
  public Selection canonical(Selection selection) {
    return node.canonical(selection);
  }

  @Override
  public Selection canonicalHere(Selection selection) {
    return node.canonicalHere(selection);
  }

  @Override
  public Future<String> confirmPeers(Selection selection) {
    return listed(selection).compose(node::confirmPeers);
  }

  @Override
  public Future<Set<String>> unaffectedPeers(Selection selection) {
    return listed(selection).compose(node::unaffectedPeers);
  }

  @Override
  public Future<Void> ready() {
    return node.ready();
  }

  @Override
  public void checkAccess(Selection selection) {
    view().resolve(selection, node::canonical);
  }

  @Override
  public Future<List<StationInfo>> recentStations(Selection selection) {
    return listed(selection).compose(node::recentStations).map(all -> view().stations(all));
  }

  @Override
  public Future<List<StationInfo>> knownStations(Selection selection) {
    // For a named network it would return any of its stations.
    return scope().isOfGroup()
        ? Future.succeededFuture(List.of())
        : listed(selection).compose(node::knownStations).map(all -> view().stations(all));
  }
}
