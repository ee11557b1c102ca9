package org.mesohub.query.context;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.FederationApi;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.Listed;
import org.mesohub.api.NewRounds;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.Counted;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.Overviews;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerRules;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Reach;
import org.mesohub.api.StationEdits;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Code;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;

/**
 * The only way to the data for the reads of a request. It has the caller, the federation scope and
 * the deadline; it makes all reads on one snapshot, and records every peer's outcome in one list of
 * {@link Notices}. A failed peer therefore marks or refuses the result, unless the code asks for
 * {@link #bestEffort}, {@link #tentative} or {@link #aside}.
 *
 * <p>Methods that return a context return a view of the same snapshot. Thread-safe; futures are as
 * those of {@link NodeApi}.
 */
public final class ReadContext {
  private final Snapshot snapshot;
  private final Caller caller;
  private final @Nullable FederationApi federation;

  /** Which clusters reads may query; null to keep the setting of the underlying {@link NodeApi}. */
  private final @Nullable Reach reach;

  private final UnaryOperator<NodeApi> variant;
  private final Notices notices;
  private final Consumer<List<PeerOutcome>> recorder;

  private ReadContext(
      Snapshot snapshot,
      Caller caller,
      @Nullable FederationApi federation,
      @Nullable Reach reach,
      UnaryOperator<NodeApi> variant,
      Notices notices,
      Consumer<List<PeerOutcome>> recorder) {
    this.snapshot = snapshot;
    this.caller = caller;
    this.federation = federation;
    this.reach = reach;
    this.variant = variant;
    this.notices = notices;
    this.recorder = recorder;
  }

  /**
   * Creates the context of a client's request. It reads only this cluster, unless {@link #reaching}
   * extends it to peers.
   *
   * @param staleness zero for linearizable reads
   */
  public static ReadContext of(
      NodeApi node,
      @Nullable FederationApi federation,
      Caller caller,
      Duration staleness,
      Notices notices) {
    NodeApi view = (staleness.isZero() ? node : node.allowing(staleness)).calledBy(caller);
    return new ReadContext(
        new Snapshot(view),
        caller,
        federation,
        Reach.LOCAL,
        same -> same,
        notices,
        notices::record);
  }

  /** The context of the node's own work, on a view that already has its caller and its reach. */
  public static ReadContext of(NodeApi view, Notices notices) {
    return new ReadContext(
        new Snapshot(view), Caller.ANYBODY, null, null, same -> same, notices, notices::record);
  }

  private ReadContext with(@Nullable Reach other, UnaryOperator<NodeApi> next) {
    return new ReadContext(
        snapshot,
        caller,
        federation,
        other,
        node -> next.apply(variant.apply(node)),
        notices,
        recorder);
  }

  private ReadContext recording(Notices other, Consumer<List<PeerOutcome>> into) {
    return new ReadContext(snapshot, caller, federation, reach, variant, other, into);
  }

  public ReadContext reaching(Reach other) {
    return with(other, same -> same);
  }

  /**
   * Returns a view with another federation scope, and the same deadline and maximum age of copies.
   */
  public ReadContext within(Scope scope) {
    Reach own = reach();
    return reaching(
        new Reach(scope, own.deadlineNanos(), own.whenGone(), own.anonymous(), own.maxCopyAge()));
  }

  public ReadContext local() {
    return within(Scope.LOCAL);
  }

  /** See {@link NodeApi#redirecting}. */
  public ReadContext redirecting() {
    return with(reach, NodeApi::redirecting);
  }

  /** See {@link NodeApi#skippingDamage}. */
  public ReadContext skippingDamage() {
    return with(reach, NodeApi::skippingDamage);
  }

  /**
   * For reads that the result can do without: a failed peer gives a warning.
   *
   * @param consequence takes the name of the cluster
   * @param needed the clusters whose failure counts nevertheless
   */
  public ReadContext bestEffort(Code consequence, Set<String> needed) {
    return recording(
        notices,
        outcomes -> {
          notices.record(
              outcomes.stream().filter(peer -> needed.contains(peer.cluster())).toList());
          failed(outcomes)
              .filter(cluster -> !needed.contains(cluster))
              .forEach(cluster -> notices.add(consequence.of(cluster)));
        });
  }

  /**
   * As {@link #bestEffort}, for reads that plan a result: the warning applies only if that peer
   * contributes to it.
   */
  public ReadContext tentative(Code consequence) {
    return recording(
        notices,
        outcomes ->
            failed(outcomes).forEach(cluster -> notices.doubt(cluster, consequence.of(cluster))));
  }

  private static Stream<String> failed(List<PeerOutcome> outcomes) {
    return outcomes.stream()
        .filter(peer -> peer.isReported() && peer.isIncomplete())
        .map(PeerOutcome::cluster);
  }

  /**
   * Returns a view for auxiliary reads, whose notices do not reach the response. A failed peer
   * fails such a read as UNAVAILABLE.
   *
   * @param refusal makes that error from the name of the cluster
   */
  public ReadContext aside(Function<String, Notice> refusal) {
    return aside(
        new Notices(failures -> {
          throw new ApiException(
              ApiException.Reason.UNAVAILABLE, refusal.apply(failures.get(0).cluster()));
        }));
  }

  /** As {@link #aside(Function)}, with a generic error for a failed peer. */
  public ReadContext aside() {
    return aside(cluster -> ReadCode.ROWS_MISSING.of("cluster " + cluster));
  }

  /**
   * Returns a view that records the peers' outcomes in other notices, for the caller to evaluate.
   */
  public ReadContext aside(Notices other) {
    return recording(other, other::record);
  }

  /**
   * Keeps the snapshot until the returned action runs. Without a holder, each read sees the latest
   * state.
   */
  public Runnable hold() {
    return snapshot.hold();
  }

  /**
   * Prepares a read for the result cache, where it may outlive the request. It holds the snapshot
   * until it is closed, and its cache key includes the notices so far.
   */
  public PreparedRead shared(PreparedRead read) {
    Runnable release = hold();
    AnswerName name = notices.name(read.name());
    return new ForwardingRead(read) {

      @Override
      public @Nullable AnswerName name() {
        return name;
      }

      @Override
      public void close() {
        read.close();
        release.run();
      }
    };
  }

  public Caller caller() {
    return caller;
  }

  public Scope scope() {
    return reach == null ? Scope.AUTO : reach.scope();
  }

  /**
   * The federation scope and deadline of reads; marked as anonymous if the caller may read only
   * public networks.
   */
  public Reach reach() {
    Reach own = reach == null ? Reach.LOCAL : reach;
    return caller.scope().publicOnly() ? own.anonymously() : own;
  }

  /** Tests whether the caller may read a network that a peer has announced. */
  public Predicate<String> readable() {
    return federation == null ? view()::shows : PeerStations.visible(view(), federation);
  }

  /** The networks that the caller may see now. */
  public NetworkView view() {
    return NetworkView.of(caller.scope(), federation);
  }

  public Notices notices() {
    return notices;
  }

  /** Records outcomes that did not come through this context, such as those of a cached list. */
  public void record(List<PeerOutcome> outcomes) {
    recorder.accept(outcomes);
  }

  /** What other clusters are known to hold of the networks that the caller may see. */
  PeerStations peerStations() {
    // They are known by network, which says too much to the reader of a group.
    return new PeerStations(caller.scope().isOfGroup() ? null : federation, view());
  }

  /**
   * Checks the names of a selection, and decides what its bare ids and its groups mean.
   *
   * @param asOfCommit 0 for the latest
   */
  public Future<Selected> select(Selection asked, long asOfCommit) {
    return Futures.attempt(() -> new SelectionResolver(this, asked, asOfCommit).resolve())
        .compose(named -> GroupResolver.resolve(this, named, asOfCommit));
  }

  /**
   * The {@link Groups#attributes} that the caller may see of the named stations, in key order.
   *
   * @param asOfCommit 0 for the latest
   */
  public Future<Map<StationKey, Map<String, String>>> attributes(Selection named, long asOfCommit) {
    Selection keys = named.filteredBy(null, List.of());
    return (asOfCommit == 0 ? skippingDamage().stations(keys) : stationsAsOf(keys, asOfCommit))
        .compose(listed ->
            Vertx.currentContext()
                .executeBlocking(
                    () -> {
                      var all = new LinkedHashMap<StationKey, Map<String, String>>();
                      long now = nowMicros();
                      listed.forEach(
                          one -> all.put(one.key(), Groups.attributes(one.history(), now)));
                      return all;
                    },
                    false));
  }

  /** The selection that {@link #select} would read with. Records nothing. */
  public Future<Selection> meaning(Selection asked) {
    return peerStations().hasPartners() || !asked.groups().isEmpty()
        ? aside(Notices.acceptingFailures()).select(asked, 0).map(Selected::selection)
        : Future.succeededFuture(asked);
  }

  private NodeApi viewOf(NodeApi node) {
    return variant.apply(reach == null ? node : node.reaching(reach));
  }

  private <T> Future<T> read(Function<NodeApi, Future<T>> call) {
    return snapshot.read(node -> call.apply(viewOf(node)));
  }

  // Reads that may reach peers.

  public Future<AnswerStream> query(Query query) {
    return read(node -> node.query(query)).map(result -> RecordedResult.of(result, this));
  }

  public Future<AnswerStream> latest(Query query) {
    return read(node -> node.latest(query)).map(result -> RecordedResult.of(result, this));
  }

  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return read(node -> node.prepare(query, latest))
        .map(prepared ->
            new ForwardingRead(prepared) {
              @Override
              public Future<AnswerStream> begin() {
                return prepared.begin().map(result -> RecordedResult.of(result, ReadContext.this));
              }
            });
  }

  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return read(node -> node.count(selection, asOfCommit, quality))
        .map(counted -> new Counted(counted.rows(), counted.commit(), recorded(counted.peers())));
  }

  /** The selected stations of all clusters in scope. */
  public Future<List<StationInfo>> stations(Selection selection) {
    return listStations(selection).map(Listed::items);
  }

  /** As {@link #stations}, for a list that is itself the result. */
  public Future<Listed<StationInfo>> listStations(Selection selection) {
    return read(node -> node.listStations(selection)).map(this::recorded);
  }

  /** See {@link NodeApi#listDays}. */
  public Future<Listed<Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    return read(node -> node.listDays(range)).map(this::recorded);
  }

  /** See {@link NodeApi#countDays}. */
  public Future<List<Map.Entry<Day, DayEntry>>> countDays(TimeRange range) {
    return read(node -> node.countDays(range)).map(this::recorded).map(Listed::items);
  }

  private <T> Listed<T> recorded(Listed<T> listed) {
    return new Listed<>(listed.items(), recorded(listed.peers()));
  }

  /** Records the outcomes of a result, and returns them with those of the other reads. */
  private List<PeerOutcome> recorded(List<PeerOutcome> outcomes) {
    record(outcomes);
    return notices.with(outcomes);
  }

  /** See {@link PeerRules#adjustments}, which fails for a missing peer. */
  public Future<List<Edit>> peerAdjustments(Selection rows) {
    return read(node -> PeerRules.adjustments(node, rows));
  }

  /** The flags among the {@link #peerRules}. */
  public Future<List<Edit>> peerFlags(Selection rows) {
    return peerRules(rows).map(ReadContext::onlyFlags);
  }

  /** See {@link PeerRules#inForce}. Records no outcome: a read of the same rows does. */
  public Future<List<Edit>> peerRules(Selection rows) {
    return asksPeers(rows)
        .compose(asks ->
            asks ? read(node -> PeerRules.inForce(node, rows)) : Future.succeededFuture(List.of()));
  }

  // Reads of this cluster alone.

  public Future<List<StationInfo>> ownStations(Selection selection) {
    return read(node -> node.stations(selection));
  }

  public Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return read(node -> node.stationsAsOf(selection, commit));
  }

  public Future<ReadableStations> readableStations(Selection selection) {
    return read(node -> node.readableStations(selection));
  }

  Future<List<StationInfo>> recentStations() {
    return read(node -> node.recentStations(Selection.ALL));
  }

  Future<List<StationInfo>> knownStations(Selection selection) {
    return read(node -> node.knownStations(selection));
  }

  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return read(node -> node.days(range));
  }

  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return read(node -> node.fingerprints(range));
  }

  /** See {@link NodeApi#withoutEarlierValues}. */
  public Future<Set<String>> withoutEarlierValues(Selection selection) {
    return read(node -> node.withoutEarlierValues(selection));
  }

  public Future<Set<String>> networks() {
    return read(NodeApi::networks);
  }

  public Future<Set<String>> networksListedAs(Set<String> names) {
    return read(node -> node.networksListedAs(names));
  }

  public Future<AsOf.Found> findCommit(AsOf asked) {
    return read(node -> node.findCommit(asked));
  }

  public Future<NodeApi.Version> version() {
    return read(NodeApi::version);
  }

  public Future<List<StationEdits.Entry>> edits(StationEdits.Filter filter) {
    return read(node -> node.edits().list(filter));
  }

  /** The flags among the {@link #rules}. */
  public Future<List<Edit>> flags(long asOfCommit) {
    return rules(asOfCommit).map(ReadContext::onlyFlags);
  }

  private static List<Edit> onlyFlags(List<Edit> rules) {
    return rules.stream().filter(edit -> edit.change() instanceof Change.Flag).toList();
  }

  /** The flags and adjustments in force at a commit; 0 for the latest. */
  public Future<List<Edit>> rules(long asOfCommit) {
    return edits(
            new StationEdits.Filter(
                Selection.ALL, Change.Rule.KINDS, false, asOfCommit, any -> true))
        .map(all -> all.stream().map(StationEdits.Entry::edit).toList());
  }

  public Future<SortedMap<StationKey, RecordHistory>> histories(StationEdits.Filter filter) {
    return read(node -> node.edits().histories(filter));
  }

  /** The variables that the sensor records of some networks, or of all, give a heading. */
  public Future<List<String>> variablesOf(String heading, Set<String> networks) {
    return read(node ->
        node.edits()
            .variablesOf(heading, network -> networks.isEmpty() || networks.contains(network)));
  }

  /** For this cluster's stations that the caller may see, the columns whose values hold. */
  public Future<Map<StationKey, Set<Column>>> held() {
    return read(node -> node.edits().held(network -> true));
  }

  /** A text that changes with the rules of a range that the caller may see. */
  public Future<String> rulesDigest(TimeRange range) {
    return read(node -> node.edits().digest(range, 0, false, view()::shows));
  }

  // Lookups of names and routes, which need no pinned snapshot.

  /** See {@link NodeApi#canonical}. */
  public Selection canonical(Selection selection) {
    return snapshot.current().canonical(selection);
  }

  /** See {@link NodeApi#checkAccess}. */
  public void checkAccess(Selection selection) {
    snapshot.current().checkAccess(selection);
  }

  /** The node's clock. */
  public long nowMicros() {
    return federation == null ? System.currentTimeMillis() * 1_000 : federation.timeMicros();
  }

  /** Whether this cluster has any peer, whatever the scope. */
  public Future<Boolean> hasPeers() {
    return peerVersions(false).map(versions -> !versions.isEmpty());
  }

  public Future<String> peerVersions(boolean confirm) {
    return viewOf(snapshot.current()).peerVersions(confirm);
  }

  public Future<String> confirmPeers(Selection selection) {
    return viewOf(snapshot.current()).confirmPeers(selection);
  }

  public Future<Boolean> asksPeers(Selection selection) {
    return viewOf(snapshot.live()).asksPeers(selection);
  }

  public Future<Set<String>> unaffectedPeers(Selection selection) {
    return viewOf(snapshot.live()).unaffectedPeers(selection);
  }

  // Reads of the node's live state, outside the snapshot.

  /** See {@link Overviews#list}. */
  public Future<Overview> overview(
      OverviewRequest request, @Nullable List<StationStatus> ofOwners) {
    return Overviews.of(snapshot.live(), request, ofOwners);
  }

  /** See {@link Overviews#states}. */
  public Future<List<StationStatus>> states(
      OverviewRequest request, UnaryOperator<String> shownAs) {
    return snapshot.live().overviews().states(request, network -> true, shownAs);
  }

  public Future<List<Health>> health() {
    return snapshot.live().overviews().health(network -> true);
  }

  public Future<NodeApi.NodeStatus> status() {
    return snapshot.live().status();
  }

  /** When the cluster's last backup ended; 0 for never. Only for a caller of all networks. */
  public long lastBackupMicros() {
    return snapshot.live().backups().lastBackupMicros();
  }

  public Future<List<Rejected>> rejects(int limit) {
    return snapshot.live().rejects(null, limit);
  }

  /** A feed of this cluster's new rows. */
  public NewRounds follow(Vertx vertx, Query query, long since) {
    return new NewRounds(vertx, snapshot.live(), query, since, caller);
  }
}
