package org.mesohub.http.edr;

import static org.mesohub.http.wire.edr.EdrRequest.JSON;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Refusal;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.PublicUrl;
import org.mesohub.http.Web;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.metadata.LegacyStations;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache.Known;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.edr.EdrCollection;
import org.mesohub.http.wire.edr.EdrDocuments;
import org.mesohub.http.wire.edr.EdrPlan;
import org.mesohub.http.wire.edr.EdrRequest;
import org.mesohub.http.wire.edr.EdrRequest.Kind;
import org.mesohub.http.wire.edr.EdrResult;
import org.mesohub.http.wire.edr.ResponsePart;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** {@code /edr/...}: OGC API - Environmental Data Retrieval 1.1. */
public record EdrRoutes(Web web, MetadataCaches caches) {
  private static final String COLLECTION = "/edr/collections/:collectionId";

  /** Most reads that are prepared up front, which makes a response cacheable. */
  private static final int PREPARED_MAX = 16;

  /** Heap per station of a plan and its queries. */
  private static final long STATION_BYTES = 256;

  private static final EdrDescription DESCRIPTION = new EdrDescription();

  public static final HttpInterface<EdrRoutes> INTERFACE =
      new HttpInterface<>(
          "edr",
          "/edr             OGC API EDR: CoverageJSON and GeoJSON",
          Params::parse,
          new ErrorFormat("application/problem+json", (rc, refusal) -> problem(refusal)),
          Audience.CLIENTS,
          (vertx, web, caches) -> new EdrRoutes(web, caches),
          List.of(
              Endpoint.get(
                  "/edr", (routes, e) -> reply(e, JSON, routes.documents(e).landingPage())),
              document("/edr/conformance", JSON, e -> EdrDocuments.conformance()),
              document(
                  "/edr/api",
                  EdrDocuments.OPENAPI + "3.0",
                  e -> DESCRIPTION.json("3.0.3", base(e))),
              document(
                  "/edr/api-3.1.json",
                  EdrDocuments.OPENAPI + "3.1",
                  e -> DESCRIPTION.json("3.1.0", base(e))),
              document("/edr/api.html", "text/html; charset=utf-8", e -> DESCRIPTION.html()),
              Endpoint.get("/edr/collections", EdrRoutes::collections),
              Endpoint.get(COLLECTION, EdrRoutes::collection),
              Endpoint.get(COLLECTION + "/locations", EdrRoutes::locations),
              query("/locations/:locationId", Kind.LOCATION),
              query("/position", Kind.POSITION),
              query("/radius", Kind.RADIUS),
              query("/area", Kind.AREA),
              new Endpoint<>("/edr/*", Endpoint.Kind.UNKNOWN, EdrRoutes::notServed)));

  private static Endpoint<EdrRoutes> document(
      String path, String mediaType, Function<Exchange, String> text) {
    return Endpoint.get(path, (routes, e) -> reply(e, mediaType, text.apply(e)));
  }

  private static Endpoint<EdrRoutes> query(String path, Kind kind) {
    return Endpoint.get(COLLECTION + path, (routes, exchange) -> routes.query(exchange, kind));
  }

  /** RFC 9457. */
  private static String problem(Refusal refusal) {
    return JsonObject.of("type", "about:blank")
        .put("title", HttpResponseStatus.valueOf(refusal.httpStatus()).reasonPhrase())
        .put("status", refusal.httpStatus())
        .put("detail", refusal.text())
        .encode();
  }

  private static ApiException notFound(String text) {
    return new ApiException(ApiException.Reason.NOT_FOUND, text);
  }

  private void notServed(Exchange exchange) {
    exchange.refuse(
        notFound(
            "no such resource; GET /edr/collections lists the collections, each with the queries"
                + " locations, position, radius and area"));
  }

  private static String base(Exchange exchange) {
    return PublicUrl.base(exchange.request()) + "/edr";
  }

  private EdrDocuments documents(Exchange exchange) {
    return new EdrDocuments(base(exchange), web.networks().shownTo(exchange.view()));
  }

  private static void reply(Exchange exchange, String mediaType, String text) {
    EdrRequest.checkDocument(exchange.params());
    var body = new ByteBuilder(text.length());
    body.append(text);
    exchange.respond().reply(mediaType, body);
  }

  private void collections(Exchange exchange) {
    EdrRequest.checkDocument(exchange.params());
    exchange.then(
        caches.completeStations(exchange),
        known -> {
          // One after the other: each may take a query slot.
          var all = new ArrayList<EdrCollection>();
          Future<?> read = Future.succeededFuture();
          for (Dataset dataset : caches.datasets(exchange, known)) {
            read = read.compose(before -> collection(exchange, known, dataset)).map(all::add);
          }
          exchange.then(
              read,
              done -> list(exchange, JSON, known, all, () -> documents(exchange).collections(all)));
        });
  }

  private void collection(Exchange exchange) {
    exchange.asCatalogue();
    EdrRequest.checkDocument(exchange.params());
    describe(
        exchange,
        JSON,
        TimeRange.ALL,
        found -> List.of(ResponsePart.of(documents(exchange).collection(found))).iterator());
  }

  private void locations(Exchange exchange) {
    var request = new EdrRequest(Kind.LOCATIONS, exchange.params());
    Groups groups = exchange.params().groups();
    describe(
        exchange,
        request.mediaType(),
        request.range(),
        found -> documents(exchange).locations(found.within(groups), request));
  }

  private void describe(
      Exchange exchange,
      String mediaType,
      TimeRange range,
      Function<EdrCollection, Iterator<ResponsePart>> text) {
    exchange.then(
        stations(exchange, range, ""),
        known ->
            exchange.then(
                collection(exchange, known, dataset(exchange, caches.datasets(exchange, known))),
                found ->
                    list(exchange, mediaType, known, List.of(found), () -> text.apply(found))));
  }

  private void list(
      Exchange exchange,
      String mediaType,
      Known known,
      List<EdrCollection> shown,
      Supplier<Iterator<ResponsePart>> text) {
    Stream<Object> key =
        Stream.concat(Stream.of(documents(exchange)), shown.stream().map(EdrCollection::columns));
    exchange
        .respond()
        .serveList(
            mediaType,
            TextHash.of(key.map(Object::toString)),
            known.name(),
            encoder -> new PieceBody(exchange.vertx(), text, encoder));
  }

  /** The rows of the requested collection in a range. */
  private static Selection selection(Exchange exchange, TimeRange range) {
    Set<String> networks =
        EdrCollection.networks(collectionId(exchange))
            .orElseThrow(() -> unknownCollection(exchange));
    return new Selection(range, List.of(), networks, null, List.of());
  }

  private static Dataset dataset(Exchange exchange, List<Dataset> all) {
    String id = collectionId(exchange);
    return all.stream()
        .filter(one -> EdrCollection.id(one).equals(id))
        .findFirst()
        .orElseThrow(() -> unknownCollection(exchange));
  }

  private static String collectionId(Exchange exchange) {
    return EdrCollection.resolveId(exchange.pathParam("collectionId"), exchange::network);
  }

  /**
   * With its network if it names one, or if it is the bare id of one own station that a partner
   * could have too.
   */
  private static Future<String> locationId(Exchange exchange) {
    String id = exchange.pathParam("locationId");
    int colon = id.indexOf(':');
    if (colon >= 1) {
      return Future.succeededFuture(exchange.network(id.substring(0, colon)) + id.substring(colon));
    }
    if (!selection(exchange, TimeRange.ALL).networks().isEmpty()) {
      return Future.succeededFuture(id);
    }
    ReadContext context = exchange.context();
    return context
        .select(Selection.ALL.withStations(List.of(new StationSelector("", id))), 0)
        .compose(selected ->
            selected.ownIds().isEmpty()
                ? Future.succeededFuture(List.<StationInfo>of())
                // A peer that is no partner may hold another own station of that id.
                : context.stations(selected.selection()))
        .map(own -> own.size() == 1 ? own.get(0).key().network() + ":" + id : id);
  }

  private static ApiException unknownCollection(Exchange exchange) {
    return notFound(
        "there is no collection '%.100s'; /edr/collections lists them"
            .formatted(exchange.pathParam("collectionId")));
  }

  /**
   * A current list with every station that has rows of the requested collection in a range.
   *
   * @param location the id of the only one that is needed; empty for all
   */
  private Future<Known> stations(Exchange exchange, TimeRange range, String location) {
    Selection named = selection(exchange, TimeRange.ALL);

    Function<List<Site>, Selection> needed =
        sites ->
            location.isEmpty()
                ? named
                : named.withStations(
                    EdrCollection.named(sites, location, named)
                        .map(key ->
                            new StationSelector(
                                key.station().equals(location) ? "" : key.network(), key.station()))
                        .toList());
    Groups groups = exchange.params().groups();
    // Resolving them warns of a group without a station.
    Future<?> warned =
        groups.isEmpty()
            ? Future.succeededFuture()
            : exchange.context().select(named.withGroups(groups), 0);
    return warned
        .compose(done ->
            caches.stations(
                exchange,
                named,
                cache -> cache.confirmed(exchange, exchange.scope(), named, needed)))
        .map(known -> {
          known.readable().requireComplete(range);
          return known;
        });
  }

  private Future<EdrCollection> collection(Exchange exchange, Known known, Dataset dataset) {
    return caches
        .columns(exchange)
        .confirmed(exchange, known, dataset)
        .map(columns -> new EdrCollection(dataset, columns, known.sites(), known.tracks()));
  }

  /** Includes what the rows of legacy peers show, which have MesoWest's columns. */
  private Future<EdrCollection> queried(
      Exchange exchange, Known known, TimeRange range, String location) {
    if (!LegacyStations.mayExist(web, exchange)) {
      Dataset dataset = dataset(exchange, known.datasets());

      if (!location.isEmpty() && known.peers().stream().anyMatch(PeerOutcome::isIncomplete)) {
        // The columns of all networks would depend on the cluster that has failed.
        List<String> networks =
            EdrCollection.named(known.sites(), location, selection(exchange, range))
                .map(StationKey::network)
                .toList();
        Dataset own =
            known.datasets().stream()
                .filter(one -> networks.equals(List.of(one.network())))
                .findFirst()
                .orElse(dataset);
        return collection(exchange, known, own)
            .map(found ->
                new EdrCollection(dataset, found.columns(), found.sites(), found.tracks()));
      }
      return collection(exchange, known, dataset);
    }
    Query rows = Query.of(selection(exchange, range));
    return LegacyStations.mergedWith(known.sites(), exchange, rows, false)
        .compose(sites ->
            exchange
                .onWorker(() -> dataset(exchange, Dataset.of(sites)))
                .compose(dataset -> collection(exchange, known, dataset))
                .map(own ->
                    new EdrCollection(
                        own.dataset(),
                        TableColumns.union(own.columns(), VariableDictionary.mesowest()),
                        sites,
                        own.tracks())));
  }

  private void query(Exchange exchange, Kind kind) {
    var request = new EdrRequest(kind, exchange.params());
    exchange.then(
        kind == Kind.LOCATION ? locationId(exchange) : Future.succeededFuture(""),
        id -> query(exchange, request, id));
  }

  private void query(Exchange exchange, EdrRequest request, String id) {
    exchange.then(
        stations(exchange, request.range(), id)
            .compose(known -> queried(exchange, known, request.range(), id))
            .map(all -> all.within(exchange.params().groups())),
        found -> {
          Callable<Planned> plan = () -> Planned.of(request, found, id);
          exchange.then(
              exchange.onWorker(plan),
              planned -> {
                Future<Void> reserved = exchange.reserve(STATION_BYTES * planned.plan.stations());
                // Planned again after a wait: a waiting request must not hold its stations.
                exchange.then(
                    reserved.succeeded()
                        ? Future.succeededFuture(planned)
                        : reserved.compose(granted -> exchange.onWorker(plan)),
                    ready -> serve(exchange, request, ready));
              });
        });
  }

  private record Planned(EdrPlan plan, List<Query> queries, String key) {
    static Planned of(EdrRequest request, EdrCollection collection, String id) {
      String unknown = "there is no location '%.140s'; the collection's /locations lists them";
      EdrPlan plan =
          EdrPlan.of(request, collection, id).orElseThrow(() -> notFound(unknown.formatted(id)));
      return new Planned(plan, plan.queries(), TextHash.of(plan.key()));
    }
  }

  private static void serve(Exchange exchange, EdrRequest request, Planned planned) {
    exchange.onNotFound(exchange.respond()::replyNoContent);
    exchange
        .respond()
        .serve(
            request.mediaType(),
            planned.key,
            request.range().isEmpty() ? null : request.range(),
            () ->
                Content.of(
                    prepare(exchange.answerer(), planned.queries),
                    (reads, encoder) ->
                        new EdrBody(exchange, reads, new EdrResult(planned.plan), encoder)));
  }

  /** Too many reads are deferred until their turn comes; their response is then not cached. */
  private static Future<PreparedReads> prepare(Answerer answerer, List<Query> queries) {
    var reads = new ArrayList<Future<PreparedRead>>();
    for (Query query : queries) {
      Supplier<Future<PreparedRead>> table =
          () -> answerer.table(new Question.Table(query, false, List.of()));
      reads.add(
          queries.size() > PREPARED_MAX
              ? Future.succeededFuture(PreparedReads.deferred(table))
              : PreparedReads.restartable(table));
    }
    return PreparedReads.all(reads);
  }
}
