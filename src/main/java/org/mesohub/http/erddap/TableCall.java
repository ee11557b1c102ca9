package org.mesohub.http.erddap;

import io.vertx.core.Future;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.ReadableStations;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.routing.Scope;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.body.SpoolSpace;
import org.mesohub.http.metadata.ColumnCache;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.metadata.StationCache.Known;
import org.mesohub.http.wire.erddap.DapText;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.FileType;
import org.mesohub.http.wire.erddap.HeaderText;
import org.mesohub.http.wire.erddap.OptionNames;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.http.wire.erddap.TableAnswer;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.erddap.TableType;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.http.wire.table.UnknownColumn;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ResultSummary;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;

/**
 * One request for the rows or the description of a dataset. Rows are planned with cached stations
 * and columns, so that they depend only on the clusters that may hold them. Descriptions, time
 * bounds and every "not found" use confirmed ones.
 */
final class TableCall {
  /** With less memory than this, merging runs would take more than spilling them frees. */
  private static final long SPILL_CELLS_MIN = 200_000;

  /** The columns that every dataset has, with names and units that its rows cannot change. */
  private static final List<TableColumn> STANDARD = TableColumns.of(List.of());

  private final Exchange exchange;
  private final MetadataCaches caches;
  private final ColumnCache columns;
  private final SortedMap<String, NetworkDescription> descriptions;
  private final String id;
  private final @Nullable String query;
  private final Scope scope;
  private final Groups groups;

  /**
   * A dataset with its stored columns.
   *
   * @param known the station list that it comes from; null when the request needs none
   */
  record Schema(Dataset dataset, List<Column> stored, @Nullable Known known) {
    List<TableColumn> columns() {
      return stored.isEmpty() ? STANDARD : dataset.columns(stored);
    }
  }

  /**
   * @param descriptions those of the networks that the caller may see
   */
  TableCall(
      Exchange exchange,
      MetadataCaches caches,
      SortedMap<String, NetworkDescription> descriptions,
      String id) {
    this.exchange = exchange;
    this.caches = caches;
    this.columns = caches.columns(exchange);
    this.descriptions = descriptions;
    this.id = Dataset.resolveId(id, exchange::network);
    this.query = exchange.request().query();
    this.scope = exchange.scope();
    this.groups = OptionNames.groups(query);
  }

  /** Includes everything that any cluster acknowledged before the call. */
  Future<Schema> confirmed() {
    if (!id.equals(Dataset.ALL) && Dataset.ofNetworkId(id).isEmpty()) {
      throw unknown();
    }
    return caches
        .stations(exchange, selection(), cache -> cache.confirmed(exchange, scope, selection()))
        .compose(known -> {
          Optional<Dataset> found = find(known);
          if (found.isEmpty()) {
            known.readable().requireComplete(TimeRange.ALL); // its rows may all be lost
            throw unknown();
          }
          return columns
              .confirmed(exchange, known, found.get())
              .map(stored -> new Schema(found.get(), stored, known));
        });
  }

  private Selection selection() {
    Set<String> networks = Dataset.ofNetworkId(id).map(Dataset::networks).orElse(Set.of());
    return Selection.ALL.withNetworks(networks);
  }

  /** Queries no peer; a network that is unknown here is assumed to be at one. */
  Future<Schema> cached() {
    return caches
        .stations(exchange, selection(), StationCache::local)
        .compose(known ->
            find(known)
                .or(() -> exchange.isFederated() ? Dataset.ofNetworkId(id) : Optional.empty())
                .map(dataset ->
                    columns
                        .cached(dataset.networks(), scope)
                        .map(stored -> new Schema(dataset, stored, known)))
                .orElseGet(this::confirmed));
  }

  /** Enough for rows without a description: no station list, and stored columns only if needed. */
  private Future<Schema> minimal() {
    if (id.equals(Dataset.ALL)) {
      return minimal(Dataset.ANY);
    }
    Dataset dataset = Dataset.ofNetworkId(id).orElseThrow(this::unknown);
    return exchange
        .local()
        .days(TimeRange.ALL)
        .compose(days ->
            days.stream().anyMatch(day -> day.getValue().present().contains(dataset.network()))
                ? minimal(dataset)
                : cached());
  }

  private Future<Schema> minimal(Dataset dataset) {
    var standard = new Schema(dataset, List.of(), null);
    return TableRequest.namesColumns(query)
            && !TableRequest.namesAdjusted(query)
            && suffices(standard)
        ? Future.succeededFuture(standard)
        : columns
            .cached(dataset.networks(), scope)
            .map(stored -> new Schema(dataset, stored, null));
  }

  private Optional<Dataset> find(Known known) {
    return caches.datasets(exchange, known).stream()
        .filter(one -> one.id().equals(id))
        .findFirst()
        .map(one -> one.described(descriptions, one.networks()));
  }

  private ApiException unknown() {
    return new ApiException(
        ApiException.Reason.NOT_FOUND,
        "Currently unknown datasetID=" + id + "; /erddap/info/index.csv lists them");
  }

  void serve(TableType format, FormulaGuard guard) {
    boolean describes =
        format.header() != null
            && !(format.header() == FileType.dds && TableRequest.namesColumns(query));
    Future<Schema> schema =
        describes || mentions("min(time)") || mentions("max(time)")
            ? confirmed()
            : (format.header() != null || format.isDescribing() ? cached() : minimal())
                .compose(known -> suffices(known) ? Future.succeededFuture(known) : confirmed());
    exchange.then(schema.compose(this::withLatestTime), known -> serve(known, format, guard));
  }

  /** {@code max(time)} ignores rows beyond the horizon, unless the dataset has no others. */
  private Future<Schema> withLatestTime(Schema schema) {
    if (schema.known == null || !mentions("max(time)")) {
      return Future.succeededFuture(schema);
    }
    return caches
        .stations(exchange)
        .plausible(exchange, schema.known)
        .map(known -> find(known).filter(Dataset::hasTimes).orElse(schema.dataset))
        .map(dataset -> new Schema(dataset, schema.stored, schema.known));
  }

  private void serve(Schema schema, TableType format, FormulaGuard guard) {
    requireTimeBounds(schema);
    long nowMicros = exchange.nowMicros();
    TableRequest request =
        TableRequest.parse(schema.dataset, schema.columns(), query, nowMicros)
            .resolving(exchange::network);
    if (format.header() != null) {
      exchange
          .respond()
          .reply(
              HeaderText.mediaType(format.header()),
              HeaderText.of(format.header(), request, schema.columns()));
      return;
    }
    Runnable send =
        () ->
            exchange.then(
                places(schema, request),
                places ->
                    exchange.then(
                        times(request),
                        times ->
                            stream(schema, request.at(places), times, nowMicros, format, guard)));
    Consumer<Throwable> refuse =
        OptionNames.isOn(DapText.parts(query), ".explain")
            ? notFound -> refuseWithReasons(request, notFound)
            : notFound -> refuse(notFound, exchange.notices().own());
    exchange.onNotFound(refuse);
    if (exchange.isFederated()) {
      confirmingNotFound(send, refuse);
    } else {
      send.run();
    }
  }

  private void refuseWithReasons(TableRequest request, Throwable notFound) {
    var keys =
        new Question.Rows(
            Query.of(request.query().selection().filteredBy(null, List.of()).withGroups(groups)),
            false);
    var result = ResultSummary.empty("rows are stored, but none meets all constraints");
    exchange.then(
        keys.selection().range().isEmpty()
            ? Future.succeededFuture(
                List.of(Notice.plain(Severity.NOTE, "no row can meet all constraints")))
            : exchange.answerer().explain(keys, result, ZoneOffset.UTC),
        reasons -> {
          exchange.notices().addAll(reasons);
          refuse(notFound, exchange.notices().own());
        });
  }

  /** The reasons follow ERDDAP's own words, which clients search for. */
  private void refuse(Throwable notFound, List<Notice> reasons) {
    String text =
        notFound.getMessage() + " Reason: " + String.join(". ", ResponseMetadata.texts(reasons));
    exchange.refuse(
        reasons.isEmpty()
            ? notFound
            : new ApiException(ApiException.Reason.NOT_FOUND, text, notFound.getCause()));
  }

  private Future<TimeRange> times(TableRequest request) {
    return request.seeksLatest()
        ? exchange.latestRange(request.query().selection().range())
        : Future.succeededFuture(TimeRange.ALL);
  }

  private boolean suffices(Schema schema) {
    try {
      TableRequest.parse(schema.dataset, schema.columns(), query, exchange.nowMicros());
      return true;
    } catch (InvalidQueryException e) {
      if (UnknownColumn.caused(e)) {
        return false;
      }
      throw e;
    }
  }

  private boolean mentions(String bound) {
    return DapText.parts(query).stream().anyMatch(part -> part.contains(bound));
  }

  /** {@code min(time)} and {@code max(time)} are unknown when lost rows may lie beyond them. */
  private void requireTimeBounds(Schema schema) {
    if (schema.known == null) {
      return;
    }
    ReadableStations readable = schema.known.readable();
    if (mentions("min(time)")) {
      readable.requireComplete(
          new TimeRange(TimeRange.ALL.fromMicros(), schema.dataset.firstMicros()));
    }
    if (mentions("max(time)")) {
      readable.requireComplete(
          new TimeRange(schema.dataset.lastMicros(), TimeRange.ALL.toMicros()));
    }
  }

  private Future<Places> places(Schema schema, TableRequest request) {
    if (!request.needsPlaces()) {
      return Future.succeededFuture(Places.NONE);
    }
    Selection named = request.query().selection();
    if (exchange.isFederated()) {
      return caches
          .stations(exchange, named, cache -> cache.known(exchange, scope, named, any -> true))
          .map(Known::places);
    }
    return schema.known == null
        ? caches.stations(exchange, named, StationCache::places)
        : Future.succeededFuture(schema.known.places());
  }

  /**
   * A read confirms the peers' digests only when it is empty, but a table may drop all its rows.
   */
  private void confirmingNotFound(Runnable send, Consumer<Throwable> refuse) {
    exchange.then(
        exchange.local().peerVersions(false),
        before -> {
          exchange.onNotFound(failure -> sendIfChanged(before, send, refuse, failure));
          send.run();
        });
  }

  private void sendIfChanged(
      String versions, Runnable send, Consumer<Throwable> refuse, Throwable notFound) {
    exchange.then(
        exchange.local().confirmPeers(selection()),
        now -> {
          if (now.equals(versions)) {
            refuse.accept(notFound);
          } else {
            exchange.onNotFound(refuse);
            send.run();
          }
        });
  }

  private void stream(
      Schema schema,
      TableRequest request,
      TimeRange times,
      long nowMicros,
      TableType format,
      FormulaGuard guard) {
    boolean named = TableRequest.namesColumns(query);
    Set<String> networks = request.query().selection().namedNetworks();
    Dataset dataset =
        format.isDescribing() ? schema.dataset.described(descriptions, networks) : schema.dataset;
    TableWriter writer = format.writers().create(dataset, request.written(), guard);
    Query hinted =
        (named ? request.tableQuery(writer, format) : request.queryOfAllVariables()).within(times);
    // Only the header of an unreduced read has exactly the columns of the selection.
    Query rows =
        request.missedUnits(schema.stored, schema.stored, named).isPresent()
            ? hinted.hinting(ScanHint.NONE)
            : hinted;
    // "All columns" includes those that only the read itself reveals.
    Function<List<Column>, TableRequest> requests =
        read -> {
          var refusal = request.missedUnits(read, schema.stored, named);
          if (refusal.isPresent() && rows.hint().unfiltered() instanceof ScanHint.Order) {
            throw refusal.get();
          }
          return named
              ? request
              : TableRequest.parse(
                      dataset,
                      dataset.columns(TableColumns.union(schema.stored, read)),
                      query,
                      nowMicros)
                  .resolving(exchange::network)
                  .at(request.places());
        };

    Query asked = request.asked(rows);
    var question =
        new Question.Table(
            asked.selecting(asked.selection().withGroups(groups)),
            request.isLatest(),
            request.derived());
    Function<TableRequest, TableWriter> writers =
        full -> format.writers().create(dataset, full.written(), guard);
    exchange
        .respond()
        .serve(
            writer.mediaType(),
            cacheKey(request, dataset, format),
            // The elevations of derived variables may come from any day or station list, and
            // groups come from the records.
            request.derives() || !groups.isEmpty() ? null : rows.selection().range(),
            () ->
                Content.of(
                    PreparedReads.of(() -> exchange.answerer().table(question)),
                    (reads, encoder) -> body(reads.get(0), requests, writers, encoder)));
  }

  private BodySource body(
      PreparedRead read,
      Function<List<Column>, TableRequest> requests,
      Function<TableRequest, TableWriter> writers,
      BodyEncoder encoder) {
    RowMemory.Share memory = exchange.memory();
    long cellsMax = Math.max(SPILL_CELLS_MIN, memory.cellsMax());
    var space = new SpoolSpace(exchange.guard().spool(), exchange.caller().name());
    Function<List<Column>, TableAnswer> tables =
        requests.andThen(full -> new TableAnswer(full, writers.apply(full), space, cellsMax));
    return BodySource.closing(
        new TableBody(exchange.vertx(), read, tables, encoder, memory, exchange.notices()),
        space::close);
  }

  /** What a body depends on beside its rows and its URL. */
  private static String cacheKey(TableRequest request, Dataset dataset, TableType format) {
    return request.columns()
        + " "
        + request.constraints()
        + " "
        + request.places()
        + (format.isDescribing() ? " " + dataset.withoutCoverage() : "");
  }
}
