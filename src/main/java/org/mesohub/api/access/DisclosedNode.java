package org.mesohub.api.access;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Backups;
import org.mesohub.api.Caller;
import org.mesohub.api.Commits;
import org.mesohub.api.DayFingerprints;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.Overviews;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * Gives a reader only what is disclosed to it of each network: in rows, lists of stations, edits
 * and overviews. Which networks it may read is left to {@link ScopedNode}.
 *
 * @param disclosures asked for each read
 * @param previewed as in {@link DisclosedReads}
 */
public record DisclosedNode(
    NodeApi node, Supplier<Disclosures> disclosures, Predicate<String> previewed)
    implements NodeApi {
  public DisclosedNode(NodeApi node, Supplier<Disclosures> disclosures) {
    this(node, disclosures, network -> false);
  }

  /** What is disclosed of some stations; the same list if that is everything. */
  public static List<StationInfo> stations(List<StationInfo> all, Disclosures disclosures) {
    if (disclosures.isWhole()) {
      return all;
    }
    // Thousands of stations have the same variables.
    var variables = new HashMap<List<?>, List<String>>();
    var shown = new ArrayList<StationInfo>(all.size());
    boolean isChanged = false;
    for (StationInfo one : all) {
      String network = one.key().network();
      Disclosure disclosure = disclosures.of(network);
      List<String> ids =
          variables.computeIfAbsent(
              List.of(network, one.variables()),
              absent -> one.variables().stream().filter(disclosure::shows).toList());
      RecordHistory history = disclosure.history(one.history());
      Set<Column> held =
          one.held().isEmpty()
              ? one.held()
              : one.held().stream()
                  .filter(column -> disclosure.shows(column.variable()))
                  .collect(Collectors.toSet());
      boolean isSame =
          ids.size() == one.variables().size()
              && held.size() == one.held().size()
              && history.equals(one.history());
      isChanged |= !isSame;
      shown.add(
          isSame
              ? one
              : new StationInfo(
                  one.key(),
                  one.description(),
                  one.firstMicros(),
                  one.lastMicros(),
                  one.rows(),
                  one.source(),
                  ids,
                  one.places(),
                  one.listed(),
                  history,
                  held));
    }
    return isChanged ? Collections.unmodifiableList(shown) : all;
  }

  private DisclosedReads reads() {
    return new DisclosedReads(node, disclosures.get(), previewed);
  }

  private List<StationInfo> disclosed(List<StationInfo> all) {
    return stations(all, disclosures.get());
  }

  private NodeApi over(NodeApi other) {
    return new DisclosedNode(other, disclosures, previewed);
  }

  @Override
  public Future<AnswerStream> query(Query query) {
    return reads().open(query, false, node::query);
  }

  @Override
  public Future<AnswerStream> latest(Query query) {
    return reads().open(query, true, node::latest);
  }

  @Override
  public Future<PreparedRead> prepare(Query query, boolean latest) {
    return reads().prepare(query, latest);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit) {
    return count(selection, asOfCommit, Quality.KEEP);
  }

  @Override
  public Future<Counted> count(Selection selection, long asOfCommit, Quality quality) {
    return reads().count(selection, asOfCommit, quality);
  }

  @Override
  public Future<Set<String>> withoutEarlierValues(Selection selection) {
    return reads()
        .withoutEarlierValues(selection)
        .compose(own ->
            node.withoutEarlierValues(selection)
                .map(others ->
                    Stream.concat(own.stream(), others.stream()).collect(Collectors.toSet())));
  }

  @Override
  public Future<List<StationInfo>> stations(Selection selection) {
    return node.stations(selection).map(this::disclosed);
  }

  @Override
  public Future<List<StationInfo>> recentStations(Selection selection) {
    return node.recentStations(selection).map(this::disclosed);
  }

  @Override
  public Future<List<StationInfo>> knownStations(Selection selection) {
    return node.knownStations(selection).map(this::disclosed);
  }

  @Override
  public Future<List<StationInfo>> stationsAsOf(Selection selection, long commit) {
    return node.stationsAsOf(selection, commit).map(this::disclosed);
  }

  @Override
  public Future<ReadableStations> readableStations(Selection selection) {
    return node.readableStations(selection)
        .map(all -> new ReadableStations(disclosed(all.stations()), all.gaps()));
  }

  @Override
  public Future<Listed<StationInfo>> listStations(Selection selection) {
    return node.listStations(selection)
        .map(all -> new Listed<>(disclosed(all.items()), all.peers()));
  }

  @Override
  public StationEdits edits() {
    return new DisclosedEdits(node.edits(), disclosures.get());
  }

  @Override
  public Overviews overviews() {
    return new DisclosedOverviews(node.overviews(), disclosures.get());
  }

  @Override
  public Future<NodeApi> snapshot(CompletionStage<?> done) {
    return node.snapshot(done).map(this::over);
  }

  @Override
  public NodeApi allowing(Duration staleness) {
    return over(node.allowing(staleness));
  }

  @Override
  public NodeApi reaching(Reach reach) {
    return over(node.reaching(reach));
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
  public NodeApi calledBy(Caller caller) {
    return over(node.calledBy(caller));
  }

  @Override
  public NodeApi redirecting() {
    return over(node.redirecting());
  }

  @Override
  public NodeApi relayed(int clusters) {
    return over(node.relayed(clusters));
  }

  // The rest has no values, variables or records.

  @Override
  public PutSession put(PutOptions options) {
    return node.put(options);
  }

  @Override
  public Future<DeleteOutcome> delete(
      Selection selection, PutOptions.@Nullable Token token, boolean dryRun, String principal) {
    return node.delete(selection, token, dryRun, principal);
  }

  @Override
  public Future<Erased> erase(Selection selection, boolean dryRun) {
    return node.erase(selection, dryRun);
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
  public Future<Boolean> asksPeers(Selection selection) {
    return node.asksPeers(selection);
  }

  @Override
  public Future<List<Map.Entry<Day, DayEntry>>> days(TimeRange range) {
    return node.days(range);
  }

  @Override
  public Future<Set<String>> networks() {
    return node.networks();
  }

  @Override
  public Future<Set<String>> networksListedAs(Set<String> names) {
    return node.networksListedAs(names);
  }

  @Override
  public Future<Boolean> hasPut(PutOptions.Token token, List<String> principals) {
    return node.hasPut(token, principals);
  }

  @Override
  public Future<DayFingerprints> fingerprints(TimeRange range) {
    return node.fingerprints(range);
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> listDays(TimeRange range) {
    return node.listDays(range);
  }

  @Override
  public Future<Listed<Map.Entry<Day, DayEntry>>> countDays(TimeRange range) {
    return node.countDays(range);
  }

  @Override
  public Future<List<Rejected>> rejects(@Nullable String putId, int limit) {
    return node.rejects(putId, limit);
  }

  @Override
  public Future<CompactOutcome> compact() {
    return node.compact();
  }

  @Override
  public Future<ScrubStatus> scrub(boolean start) {
    return node.scrub(start);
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
  public void checkAccess(Selection selection) {
    node.checkAccess(selection);
  }

  @Override
  public Backups backups() {
    return node.backups();
  }

  @Override
  public Commits commits() {
    return node.commits();
  }

  @Override
  public ObjectApi objects() {
    return node.objects();
  }

  @Override
  public Future<NodeStatus> status() {
    return node.status();
  }

  @Override
  public Map<String, String> profiles() {
    return node.profiles();
  }

  @Override
  public Future<Void> ready() {
    return node.ready();
  }

  @Override
  public Future<String> confirmPeers(Selection selection) {
    return node.confirmPeers(selection);
  }

  @Override
  public Future<Set<String>> unaffectedPeers(Selection selection) {
    return node.unaffectedPeers(selection);
  }
}
