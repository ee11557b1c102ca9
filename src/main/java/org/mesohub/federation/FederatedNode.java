package org.mesohub.federation;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Backups;
import org.mesohub.api.Caller;
import org.mesohub.api.Commits;
import org.mesohub.api.CopyHolder;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.ListedSettings;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overviews;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.StationEdits;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Scope;
import org.mesohub.federation.listing.DayListing;
import org.mesohub.federation.listing.FederatedListing;
import org.mesohub.federation.listing.ListFanOut;
import org.mesohub.federation.listing.StationListing;
import org.mesohub.federation.peer.NetworkOwners;
import org.mesohub.federation.query.FanOutPlan;
import org.mesohub.federation.query.RedirectedResult;
import org.mesohub.federation.query.RouteCounts;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Shift;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * A {@code NodeApi} decorator whose reads may also query other clusters. Everything else is
 * delegated to the local node.
 *
 * @param reader the client's scope; null before {@link #calledBy} and for a peer, whose names are
 *     literal
 * @param beforeSnapshot no newer than the snapshot of {@code local}; null if it has none
 */
record FederatedNode(
    NodeApi local,
    ForwardingVerticle federation,
    Reach reach,
    boolean redirects,
    @Nullable NetworkScope reader,
    Consumer<FanOutPlan> observer,
    @Nullable CatalogueState beforeSnapshot)
    implements NodeApi {

  FederatedNode(NodeApi local, ForwardingVerticle federation) {
    this(local, federation, Reach.LOCAL, false, null, RouteCounts.UNCOUNTED, null);
  }

  @Override
  public NodeApi reaching(Reach other) {
    return federation.hasPeers() || federation.resultWarnings().exist()
        ? new FederatedNode(local, federation, other, redirects, reader, observer, beforeSnapshot)
        : local;
  }

  @Override
  public NodeApi allowing(Duration staleness) {
    return new FederatedNode(
        local.allowing(staleness), federation, reach, redirects, reader, observer, beforeSnapshot);
  }

  @Override
  public Future<NodeApi> snapshot(CompletionStage<?> done) {
    CatalogueState before = federation.resultWarnings().state();
    return local
        .snapshot(done)
        .map(fixed ->
            new FederatedNode(fixed, federation, reach, redirects, reader, observer, before));
  }

  @Override
  public NodeApi withRules(List<Edit> rules) {
    return new FederatedNode(
        local.withRules(rules), federation, reach, redirects, reader, observer, beforeSnapshot);
  }

  @Override
  public NodeApi skippingDamage() {
    return new FederatedNode(
        local.skippingDamage(), federation, reach, redirects, reader, observer, beforeSnapshot);
  }

  @Override
  public NodeApi redirecting() {
    return new FederatedNode(local, federation, reach, true, reader, observer, beforeSnapshot);
  }

  /** Adds to a local result the peers that the client may query directly. */
  private Future<AnswerStream> redirected(
      Future<AnswerStream> localResult, Query query, Scope scope) {
    return localResult.compose(result ->
        confirmedLister(query.selection())
            .compose(lister -> lister.referrals(local, query.selection(), scope))
            .<AnswerStream>map(referrals -> new RedirectedResult(result, referrals))
            .onFailure(e -> result.close()));
  }

  @Override
  public NodeApi calledBy(Caller caller) {
    return new FederatedNode(
        local.calledBy(caller),
        federation,
        reach,
        redirects,
        reader == null ? caller.scope() : reader,
        // Only the reads of clients have a profile.
        caller.profile() == null ? observer : federation.routeCounts.newRequest(),
        beforeSnapshot);
  }

  @Override
  public NodeApi relayed(int clusters) {
    return new FederatedNode(
        local.relayed(clusters), federation, reach, redirects, null, observer, beforeSnapshot);
  }

  @Override
  public void checkAccess(Selection selection) {
    local.checkAccess(selection);
  }

  private ReadWarnings warnings(Selection selection) {
    ResultWarnings all = federation.resultWarnings();
    return all.of(
        local.canonical(selection), reach, beforeSnapshot == null ? all.state() : beforeSnapshot);
  }

  @Override
  public Future<AnswerStream> query(Query query) {
    return resolved(query).compose(meant -> queryResolved(meant));
  }

  private Future<AnswerStream> queryResolved(Query query) {
    ReadWarnings warnings = warnings(query.selection());
    boolean historical = query.history() || query.asOfCommit() != 0;
    if (historical && reach.scope() == Scope.ALL) {
      return Future.failedFuture(historyIsLocal());
    }
    if (redirects && !historical) {
      return redirected(local.query(query), query, reach.scope());
    }
    return historical || reach.scope() == Scope.LOCAL
        ? local.query(query).map(warnings::result)
        : federation
            .reads()
            .execute(local, query, Order.KEYS, reach, observer)
            .map(warnings::result);
  }

  @Override
  public Future<AnswerStream> latest(Query query) {
    return resolved(query).compose(meant -> latestResolved(meant));
  }

  private Future<AnswerStream> latestResolved(Query query) {
    if (query.asOfCommit() != 0) {
      return reach.scope() == Scope.ALL
          ? Future.failedFuture(historyIsLocal())
          : local.latest(query);
    }
    if (redirects && reach.scope() != Scope.LOCAL) {
      return redirected(local.latest(query), query, reach.scope());
    }
    ReadWarnings warnings = warnings(query.selection());
    // A search for the latest keys only corrects a list of stations.
    var counted = query.variables().equals(Query.KEYS_ONLY) ? RouteCounts.UNCOUNTED : observer;
    return reach.scope() == Scope.LOCAL
        ? local.latest(query).map(warnings::result)
        : federation
            .reads()
            .execute(local, query, Order.STATIONS, reach, counted)
            .map(warnings::result);
  }

  @Override
  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return resolved(query).compose(meant -> prepareResolved(meant, latest));
  }

  private Future<PreparedRead> prepareResolved(Query query, boolean latest) {
    boolean historical = query.history() || query.asOfCommit() != 0;
    if (historical && reach.scope() == Scope.ALL) {
      return Future.failedFuture(historyIsLocal());
    }
    if (redirects && !historical) {
      return NodeApi.super.prepare(query, latest);
    }
    ReadWarnings warnings = warnings(query.selection());
    return historical || reach.scope() == Scope.LOCAL
        ? local.prepare(query, latest).map(warnings::read)
        : federation
            .reads()
            .prepare(local, query, latest ? Order.STATIONS : Order.KEYS, reach, observer)
            .map(warnings::read);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit) {
    return count(selection, asOfCommit, Quality.KEEP);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return resolvedRows(selection, asOfCommit != 0)
        .compose(meant -> {
          ReadWarnings warnings = warnings(meant);
          return countResolved(meant, asOfCommit, quality).map(warnings::count);
        });
  }

  private Future<Counted> countResolved(Selection selection, long asOfCommit, Quality quality) {
    if (asOfCommit != 0 && reach.scope() == Scope.ALL) {
      return Future.failedFuture(historyIsLocal());
    }
    if (reach.scope() == Scope.LOCAL || asOfCommit != 0) {
      return local.count(selection, asOfCommit, quality);
    }
    if (redirects) {
      return confirmedLister(selection)
          .compose(lister -> lister.referrals(local, selection, reach.scope()))
          .compose(referrals ->
              local
                  .count(selection, 0, quality)
                  .map(localResult ->
                      new Counted(localResult.rows(), localResult.commit(), referrals)));
    }
    var query = Query.builder(selection).variables(Query.KEYS_ONLY).quality(quality).build();
    return federation
        .reads()
        .execute(local, query, Order.KEYS, reach, observer)
        .compose(result -> {
          if (result.peers().isEmpty()) {
            result.close();
            return local.count(selection, 0, quality);
          }
          reach.whenGone().accept(result::close);
          var rows = new AtomicLong();
          return ResultDrain.into(result, batch -> rows.addAndGet(batch.rows().rows()))
              .map(read -> new Counted(rows.get(), read.header().commit(), read.peers()));
        });
  }

  private static ApiException historyIsLocal() {
    return ApiException.invalid(
        "scope: history and commits are local to each cluster; use scope local");
  }

  @Override
  public PutSession put(PutOptions options) {
    PutSession put =
        local.put(
            federation.hasPeers()
                ? (options.passedOn() ? federation.replication().withinJoint(options) : options)
                    .toBuilder().ownerCheck(federation.owners()::requireWritable).build()
                : options);
    return federation.trackers().size() > federation.contractPeers().size()
        ? new PeerCheckedPut(put, this, options.scope(), federation.owners().usage())
        : put;
  }

  /**
   * Whether a peer that can have edits may hold some rows. Fails if one is known to be down, so
   * that puts neither wait for it nor open its circuit breaker.
   */
  Future<Boolean> mayHavePeerEdits(Selection rows) {
    return federation
        .reads()
        .lister()
        .referrals(local, rows, Scope.AUTO)
        .map(referrals -> {
          var names = new HashSet<>(referrals.stream().map(PeerOutcome::cluster).toList());
          federation.contractPeers().forEach(names::remove);
          for (var peer : federation.trackers()) {
            if (names.contains(peer.cluster()) && !peer.isStreaming()) {
              throw ApiException.unavailable("cluster " + peer.cluster() + " is not connected");
            }
          }
          return !names.isEmpty();
        });
  }

  @Override
  public Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal) {
    Future<List<CopyHolder>> holders = federation.copyHolders(selection);
    return local
        .delete(selection, token, dryRun, principal)
        .compose(this::afterRefresh)
        .compose(done ->
            holders.map(
                copies -> new DeleteOutcome(done.deleted(), done.commit(), copies, done.ids())));
  }

  /** Delays the outcome of a write until bare network names have their new meaning. */
  private <T> Future<T> afterRefresh(T outcome) {
    return federation.refreshOwners().map(outcome);
  }

  @Override
  public Future<Erased> erase(Selection selection, boolean dryRun) {
    return local.erase(selection, dryRun);
  }

  @Override
  public Future<String> peerVersions(boolean confirm) {
    return confirm
        ? federation
            .reads()
            .confirmDigests(reach.deadlineNanos())
            .map(passed -> federation.reads().peerVersions())
        : Future.succeededFuture(federation.reads().peerVersions());
  }

  @Override
  public Future<Boolean> asksPeers(Selection selection) {
    return resolved(selection)
        .compose(meant -> federation.reads().lister().referrals(local, meant, reach.scope()))
        .map(referrals -> !referrals.isEmpty());
  }

  @Override
  public Future<String> confirmPeers(Selection selection) {
    return resolved(selection)
        .map(meant -> federation.reads().mayInvolvePeers(meant))
        .compose(this::peerVersions);
  }

  @Override
  public Future<Set<String>> unaffectedPeers(Selection selection) {
    return resolved(selection)
        .compose(meant -> federation.reads().lister().unaffected(local, meant, reach.scope()));
  }

  /** Confirms the digests first, for results that may become empty when the caller filters them. */
  private Future<ListFanOut> confirmedLister(Selection selection) {
    return reach.scope() == Scope.LOCAL || !federation.reads().mayInvolvePeers(selection)
        ? Future.succeededFuture(federation.reads().lister())
        : federation
            .reads()
            .confirmDigests(reach.deadlineNanos())
            .map(passed -> federation.reads().lister());
  }

  @Override
  public Future<Set<String>> withoutEarlierValues(Selection selection) {
    return resolvedRows(selection, true).compose(local::withoutEarlierValues);
  }

  @Override
  public Future<AsOf.Found> findCommit(AsOf asked) {
    return local.findCommit(asked);
  }

  @Override
  public Future<Version> version() {
    return local.version();
  }

  @Override
  public Future<List<StationInfo>> stations(Selection selection) {
    return resolved(selection).compose(local::stations).map(this::withoutDeletedCopies);
  }

  private List<StationInfo> withoutDeletedCopies(List<StationInfo> stations) {
    if (!federation.resultWarnings().exist()) {
      return stations;
    }
    Predicate<StationKey> outdated = federation.resultWarnings().outdated(Scope.LOCAL);
    return stations.stream().filter(one -> !outdated.test(one.key())).toList();
  }

  @Override
  public Future<List<StationInfo>> recentStations(Selection selection) {
    return resolved(selection).compose(local::recentStations).map(this::withoutDeletedCopies);
  }

  @Override
  public Future<List<StationInfo>> knownStations(Selection selection) {
    return resolved(selection).compose(local::knownStations).map(this::withoutDeletedCopies);
  }

  @Override
  public Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return resolvedRows(selection, commit != 0).compose(meant -> local.stationsAsOf(meant, commit));
  }

  @Override
  public Future<ReadableStations> readableStations(Selection selection) {
    return resolved(selection)
        .compose(local::readableStations)
        .map(all -> new ReadableStations(withoutDeletedCopies(all.stations()), all.gaps()));
  }

  @Override
  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return local.days(range);
  }

  @Override
  public Future<Set<String>> networks() {
    return local.networks();
  }

  @Override
  public Future<Set<String>> networksListedAs(Set<String> names) {
    return local.networksListedAs(names);
  }

  @Override
  public Future<Boolean> hasPut(PutOptions.Token token, List<String> principals) {
    return local.hasPut(token, principals);
  }

  @Override
  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return local.fingerprints(range);
  }

  @Override
  public Future<Listed<StationInfo>> listStations(Selection selection) {
    StationListing listing =
        federation.stationListing(
            federation.resultWarnings().outdated(redirects ? Scope.LOCAL : reach.scope()));
    return resolved(selection)
        .compose(meant -> list(listing, listing.withAllIds(meant)))
        .compose(list -> federation.corrections(this).stations(list))
        .map(this::withUnlisted);
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    var days = Selection.ALL.withRange(range);
    return list(new DayListing(), days)
        .compose(list -> federation.corrections(this).days(list))
        .map(this::withUnlisted);
  }

  /** Names the peers that cannot be listed, whose rows queries return nevertheless. */
  private <T> Listed<T> withUnlisted(Listed<T> list) {
    if (redirects || reach.scope() == Scope.LOCAL) {
      return list;
    }
    var peers = new ArrayList<>(list.peers());
    for (String peer : federation.contractPeers()) {
      peers.add(
          new PeerOutcome(
              peer,
              PeerOutcome.State.OK,
              0,
              "cluster "
                  + peer
                  + " is not listed: it supports only the 2018 contract; queries include its rows"));
    }
    return new Listed<>(list.items(), peers);
  }

  private <T, R extends Message> Future<Listed<T>> list(
      FederatedListing<T, R> listing, Selection selection) {
    ReadWarnings warnings = warnings(selection);
    return confirmedLister(selection)
        .compose(lister ->
            redirects
                ? lister
                    .referrals(local, selection, reach.scope())
                    .compose(referrals ->
                        listing
                            .listLocal(local, selection)
                            .map(items -> new Listed<>(items, referrals)))
                : lister.list(listing, local, selection, reach).map(warnings::list));
  }

  @Override
  public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
    return local.rejects(putId, limit);
  }

  @Override
  public Future<CompactOutcome> compact() {
    return local.compact();
  }

  @Override
  public Future<ScrubStatus> scrub(boolean start) {
    return local.scrub(start);
  }

  @Override
  public Selection canonical(Selection selection) {
    return canonical(selection, false);
  }

  @Override
  public Selection canonicalHere(Selection selection) {
    return canonical(selection, true);
  }

  /**
   * @param hereOnly whether the selection is for the rows of this cluster alone
   */
  private Selection canonical(Selection selection, boolean hereOnly) {
    Selection stored = local.canonical(selection);
    NetworkScope scope = reader;
    if (scope == null || !federation.hasPeers()) {
      return stored;
    }
    var names =
        new NetworkOwners.Reader(visible(scope), !scope.publicOnly(), hereOnly, stored.networks());
    var meant = new HashMap<String, String>();
    return stored.mapNetworks(
        given -> meant.computeIfAbsent(given, name -> federation.owners().resolve(name, names)));
  }

  Predicate<String> visible(NetworkScope scope) {
    return NetworkView.of(scope, federation)::shows;
  }

  private Future<Selection> resolved(Selection selection) {
    return Future.succeededFuture(selection).map(this::canonical);
  }

  private Future<Selection> resolvedRows(Selection selection, boolean historical) {
    return Future.succeededFuture(selection)
        .map(asked -> canonical(asked, historical || reach.scope() == Scope.LOCAL));
  }

  private Future<Query> resolved(Query query) {
    return resolvedRows(query.selection(), query.history() || query.asOfCommit() != 0)
        .map(meant -> query.of(meant, query.limit()).hinting(query.hint()));
  }

  @Override
  public Backups backups() {
    return local.backups();
  }

  @Override
  public Commits commits() {
    return new Commits() {
      @Override
      public Future<Commits.Page> list(Filter filter) {
        return local.commits().list(filter);
      }

      /** Only a dry run can name the holders of copies, which are found by the stored rows. */
      @Override
      public Future<Reverted> revert(Revert request) {
        Future<Reverted> done = local.commits().revert(request);
        return request.dryRun()
            ? done.compose(
                planned -> federation.copyHolders(planned.rows()).map(planned::withCopies))
            : done.compose(FederatedNode.this::afterRefresh);
      }
    };
  }

  @Override
  public StationEdits edits() {
    StationEdits localEdits = local.edits();
    return new StationEdits() {
      @Override
      public Future<Outcome> edit(Request request) {
        return localEdits
            .edit(request)
            .compose(FederatedNode.this::afterRefresh)
            .map(done -> withOlderHolders(request, done))
            .compose(FederatedNode.this::withKeptCopies);
      }

      @Override
      public Future<AsideResponse> aside(Aside request) {
        return localEdits.aside(request);
      }

      @Override
      public Future<List<Entry>> list(Filter filter) {
        return resolved(filter.selection()).map(filter::selecting).compose(localEdits::list);
      }

      @Override
      public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
        return resolved(filter.selection()).map(filter::selecting).compose(localEdits::histories);
      }

      @Override
      public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
        return localEdits.columnsOf(station, heading, micros);
      }

      @Override
      public Future<List<String>> variablesOf(String heading, Predicate<String> networks) {
        return localEdits.variablesOf(heading, networks);
      }

      @Override
      public Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks) {
        return localEdits.held(networks).map(own -> withHeldAtPeers(own, networks));
      }

      @Override
      public Future<String> digest(
          TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
        return localEdits.digest(range, asOfCommit, withRecords, networks);
      }
    };
  }

  /** Adds the held columns that peers have last listed; makes no request. */
  private Map<StationKey, Set<Column>> withHeldAtPeers(
      Map<StationKey, Set<Column>> own, Predicate<String> networks) {
    var all = new HashMap<StationKey, Set<Column>>();
    Stream.concat(
            Stream.of(own), federation.listedSettings().values().stream().map(ListedSettings::held))
        .flatMap(held -> held.entrySet().stream())
        .filter(one -> networks.test(one.getKey().network()))
        .forEach(one ->
            all.computeIfAbsent(one.getKey(), key -> new HashSet<>()).addAll(one.getValue()));
    return all;
  }

  /** A shift, and its withdrawal, delete rows, which a copy may keep. */
  private Future<StationEdits.Outcome> withKeptCopies(StationEdits.Outcome done) {
    Edit shift =
        done.edits().stream().filter(edit -> Shift.of(edit).isPresent()).findAny().orElse(null);
    if (shift == null) {
      return Future.succeededFuture(done);
    }
    String warning =
        "the copy at cluster %s keeps rows at the times that are vacated, unless its federation.acceptDeletionsFrom names this cluster";
    return federation
        .copyHolders(
            Selection.ALL.withRange(shift.period()).withNetworks(Set.of(shift.station().network())))
        .map(holders ->
            done.with(
                holders.stream()
                    .filter(one ->
                        one.effect() == CopyHolder.Effect.KEEPS
                            || one.effect() == CopyHolder.Effect.UNKNOWN)
                    .map(one -> Notice.warning(warning.formatted(one.cluster())))));
  }

  private StationEdits.Outcome withOlderHolders(
      StationEdits.Request request, StationEdits.Outcome done) {
    // In place of a withdrawal, the outcome has the edits that it undoes.
    boolean withdraws =
        request.edits().stream().allMatch(edit -> edit.change() instanceof Change.Withdraw);
    Stream<String> older =
        federation.replication().olderCopyHolders(withdraws ? List.of() : done.edits());
    return done.with(older.map(Notice::warning));
  }

  @Override
  public ObjectApi objects() {
    return reach.scope() == Scope.LOCAL
        ? local.objects()
        : federation.reads().objects(local.objects(), reach);
  }

  @Override
  public Map<String, String> profiles() {
    return local.profiles();
  }

  @Override
  public Overviews overviews() {
    return local.overviews();
  }

  @Override
  public Future<NodeStatus> status() {
    return local.status();
  }

  @Override
  public Future<Void> ready() {
    return local.ready();
  }
}
