package org.mesohub.input.ingest.station;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.StationEdits;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.input.ingest.EarlierRenames;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Retrieval;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;

/**
 * Implements {@link StationEdits}. Changes need the leader; reads are as fresh as those of rows.
 *
 * @param shifts runs a request that makes or withdraws a shift; empty for any other. Blocks.
 * @param changes runs one request at a time
 */
public record EditService(
    Vertx vertx,
    EditWriter writer,
    Reranker ranks,
    Function<Request, Optional<Outcome>> shifts,
    Function<Aside, Future<AsideResponse>> asides,
    Retrieval retrieval,
    Executor changes,
    NetworkRules networks,
    Supplier<@Nullable SensorStore> sensors,
    Function<StoredVersions, EarlierRenames> earlierRenames)
    implements StationEdits {
  /** Corrects the rank of restored values where joined stations overlap. Blocks. */
  public interface Reranker {
    void rerank(long join, String network, TimeRange overlap, String principal);
  }

  /** The kinds that are never in pages. */
  private static final Set<String> INLINE_KINDS =
      Set.of("flag", "adjust", "estimate", "rename", "release", "withdraw");

  @Override
  public Future<Outcome> edit(Request request) {
    for (Edit edit : request.edits()) {
      // The refusal has the name as it was given, so that it does not reveal an alias's network.
      String given = edit.station().network();
      if (!(edit.change() instanceof Change.Withdraw)
          && !request.networks().test(networks.network(given))) {
        return Future.failedFuture(Editor.forbidden(given));
      }
    }
    List<Edit> edits =
        request.edits().stream()
            .map(edit ->
                edit.of(
                    new StationKey(
                        networks.network(edit.station().network()), edit.station().station())))
            .toList();
    var named = request.of(edits, request.dryRun());
    return ApiErrors.translated(
        Future.fromCompletionStage(
            CompletableFuture.supplyAsync(
                () -> {
                  writer.catalogue().confirmed();
                  return shifts.apply(named).orElseGet(() -> commit(named));
                },
                changes),
            vertx.getOrCreateContext()));
  }

  private Outcome commit(Request request) {
    return reranked(
        writer.retrying(state -> {
          var stored = new StoredVersions(writer.engine(), state);
          return new Editor(writer, stored, earlierRenames.apply(stored), request).run();
        }),
        request.principal());
  }

  @Override
  public Future<AsideResponse> aside(Aside request) {
    return ApiErrors.translated(asides.apply(request));
  }

  /**
   * Reranks restored values for each join. The joins are committed by now, so a failure is a
   * warning.
   */
  private Outcome reranked(Outcome done, String principal) {
    var warnings = new ArrayList<>(done.notices());
    for (Edit edit : done.edits()) {
      Join join = edit.change() instanceof Change.Rename rename ? rename.join() : null;
      if (join != null && !join.overlap().isEmpty() && done.commit() != 0) {
        try {
          ranks.rerank(done.commit(), edit.station().network(), join.overlap(), principal);
        } catch (RuntimeException e) {
          warnings.add(
              Notice.warning(
                  "values that a revert restored may hide later ones in the join of %s (%s); withdraw the rename and repeat it"
                      .formatted(edit.station(), e.getMessage())));
        }
      }
    }
    return new Outcome(done.commit(), done.edits(), done.unchanged(), warnings);
  }

  @Override
  public Future<List<Entry>> list(Filter filter) {
    boolean inline = !filter.kinds().isEmpty() && INLINE_KINDS.containsAll(filter.kinds());
    return read(
        filter,
        (state, commit) -> {
          Ledger ledger =
              (inline ? state.edits().ledger() : writer.described(state).ledger())
                  .asOf(commit)
                  .with(state.edits().guests());
          Predicate<StationKey> selected = selected(filter, ledger.renames());
          Map<Edit, String> warnings =
              filter.kinds().equals(Set.of("rename"))
                  ? earlierRenames
                      .apply(new StoredVersions(writer.engine(), state))
                      .warnings(selected)
                  : Map.of();
          return (filter.withdrawn() ? ledger.all() : ledger.inForce())
              .stream()
                  .filter(edit ->
                      filter.kinds().isEmpty() || filter.kinds().contains(edit.change().kind()))
                  // Late rows under a former id may extend a rule beyond the period that is shown.
                  .filter(edit -> edit.overlaps(filter.selection().range()))
                  .flatMap(edit -> ledger.renames().byStation(edit).stream())
                  .filter(edit -> selected.test(edit.station()))
                  .map(edit -> entry(edit, ledger, warnings.getOrDefault(edit, "")))
                  .toList();
        });
  }

  private static Entry entry(Edit edit, Ledger ledger, String warning) {
    Edit withdrawal = ledger.withdrawalOf(edit);
    return new Entry(
        ledger.withPresentMark(edit), withdrawal == null ? "" : withdrawal.id(), warning);
  }

  @Override
  public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
    return read(
        filter,
        (state, commit) -> {
          var latest = writer.described(state);
          var described = commit < state.edits().commit() ? latest.asOf(commit) : latest;
          Renames renames = described.ledger().renames();
          SortedMap<StationKey, RecordHistory> found = new TreeMap<>();
          Predicate<StationKey> selected = selected(filter, renames);
          // A station may be described under another spelling of its network.
          Stream<StationKey> spelt =
              networks.canonical(filter.selection()).stations().stream()
                  .filter(named -> !named.network().isEmpty())
                  .map(named -> new StationKey(named.network(), named.station()))
                  .filter(described::describes);
          Stream.of(described.keys().stream(), renames.renamed().stream(), spelt)
              .flatMap(keys -> keys)
              .filter(selected)
              .forEach(key -> found.computeIfAbsent(renames.current(key), described::history));
          return found;
        });
  }

  @Override
  public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
    SensorStore store = sensors.get();
    List<RecordedTable> tables = store == null ? List.of() : store.tables(station.network());
    return Future.succeededFuture(
        tables.stream()
            .filter(table -> table.mayHave(station.station()))
            .flatMap(table -> columnOf(table, station.station(), heading, micros).stream())
            .toList());
  }

  /** What a curator has said goes before what puts have recorded. */
  private static Optional<Column> columnOf(
      RecordedTable table, String station, String heading, long micros) {
    return Stream.concat(
            table.sensors(List.of(station)).stream(),
            table.changes().at(station, micros).changes().stream().map(FieldChanges.Change::sensor))
        .filter(sensor ->
            sensor.heading().equalsIgnoreCase(heading)
                || CustomNames.of(sensor.heading().replaceFirst("\\s*[(\\[].*", ""))
                    .equalsIgnoreCase(heading))
        .reduce((earlier, later) -> later)
        .map(SensorRecord::untimed);
  }

  @Override
  public Future<List<String>> variablesOf(String heading, Predicate<String> allowed) {
    SensorStore store = sensors.get();
    return Future.succeededFuture(store == null ? List.of() : store.variablesOf(heading, allowed));
  }

  @Override
  public Future<Map<StationKey, Set<Column>>> held(Predicate<String> allowed) {
    SensorStore store = sensors.get();
    return Future.succeededFuture(store == null ? Map.of() : store.held(allowed));
  }

  private Predicate<StationKey> selected(Filter filter, Renames renames) {
    Selection selection = networks.canonical(filter.selection());
    var named = new HashSet<>(selection.stations());
    return key ->
        filter.networks().test(key.network())
            && (selection.networks().isEmpty() || selection.networks().contains(key.network()))
            && (named.isEmpty()
                || renames.idsOf(key).stream()
                    .anyMatch(id ->
                        named.contains(new StationSelector("", id.station()))
                            || named.contains(new StationSelector(id.network(), id.station()))));
  }

  private <T> Future<T> read(Filter filter, BiFunction<CatalogueState, Long, T> read) {
    return ApiErrors.translated(
        retrieval.pinned(
            state -> read.apply(state, QueryEngine.commit(state, filter.asOfCommit()))));
  }
}
