package org.mesohub.http.mesonet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.Web;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.Params;
import org.mesohub.web.Site;
import org.mesohub.web.mesonet.MesonetAnswer;
import org.mesohub.web.mesonet.MesonetPlan;
import org.mesohub.web.mesonet.MesonetPlan.Step;
import org.mesohub.web.mesonet.MesonetRequest;
import org.mesohub.web.mesonet.MesonetRequest.Kind;
import org.mesohub.web.mesonet.MesonetText;
import org.mesohub.web.mesonet.NetworkChoice;
import org.mesohub.web.mesonet.StationFilter.Found;
import org.mesohub.web.pages.FieldRequest;

/** {@code /v2/...}: the Mesonet API of MesoWest and Synoptic Data. */
public final class MesonetRoutes {
  private static final String JSON = "application/json; charset=utf-8";

  /** Heap per station while metadata is written: the text, its growing buffer and a copy. */
  private static final long METADATA_BYTES = 2_048;

  /** Most reads of latest values that are prepared up front, which makes a response cacheable. */
  private static final int PREPARED_MAX = 128;

  /** Most candidates for a small limit whose response is cached. */
  private static final int KEYED_CANDIDATES_MAX = 2_000;

  private final Web web;
  private final MetadataCaches caches;

  public MesonetRoutes(Web web, MetadataCaches caches) {
    this.web = web;
    this.caches = caches;
  }

  public void mount(Router router) {
    path(router, "/v2/stations/timeseries", (e, p) -> observations(e, p, Kind.TIMESERIES));
    path(router, "/v2/stations/latest", (e, p) -> observations(e, p, Kind.LATEST));
    path(router, "/v2/stations/nearesttime", (e, p) -> observations(e, p, Kind.NEAREST));
    path(router, "/v2/stations/precip", (e, p) -> observations(e, p, Kind.PRECIPITATION));
    path(router, "/v2/stations/precipitation", (e, p) -> observations(e, p, Kind.PRECIPITATION));
    path(router, "/v2/stations/statistics", (e, p) -> observations(e, p, Kind.STATISTICS));
    path(router, "/v2/stations/climatology", (e, p) -> observations(e, p, Kind.CLIMATOLOGY));
    path(router, "/v2/stations/latency", (e, p) -> observations(e, p, Kind.LATENCY));
    path(router, "/v2/stations/qcsegments", (e, p) -> observations(e, p, Kind.QC_SEGMENTS));
    path(router, "/v2/qcsegments", (e, p) -> observations(e, p, Kind.QC_SEGMENTS));
    path(router, "/v2/stations/metadata", this::metadata);
    path(router, "/v2/variables", (e, p) -> e.reply(JSON, MesonetText.variables(p)));
    path(router, "/v2/networks", this::networks);
    path(router, "/v2/networktypes", (e, p) -> e.reply(JSON, MesonetText.networkTypes(p)));
    path(router, "/v2/qctypes", (e, p) -> e.reply(JSON, MesonetText.checks(p)));
    router.route("/v2/*").handler(rc -> exchange(rc).refuse(notServed(rc)));
  }

  private void path(Router router, String path, BiConsumer<Exchange, Params> action) {
    router
        .route(path)
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            rc -> {
              Exchange exchange = exchange(rc);
              exchange.guarded(
                  () -> {
                    Params params = MesonetRequest.params(rc.request().query());
                    String token = params.has("token") ? params.get("token") : params.get("apikey");
                    exchange.serve(token, () -> action.accept(exchange, params));
                  });
            });
  }

  private Exchange exchange(RoutingContext rc) {
    return new Exchange(web, rc, new MesonetErrors(rc));
  }

  private static ApiException notServed(RoutingContext rc) {
    return new ApiException(
        ApiException.Reason.NOT_FOUND,
        rc.request().path()
            + " is not served; the available paths are /v2/stations/timeseries, latest,"
            + " nearesttime, precip, statistics, climatology, latency, qcsegments"
            + " and metadata, /v2/variables, /v2/networks, /v2/networktypes and"
            + " /v2/qctypes");
  }

  private void metadata(Exchange exchange, Params params) {
    MesonetRequest request = MesonetRequest.parse(Kind.METADATA, params, exchange.nowMicros());
    reply(
        exchange,
        request.output().mediaType,
        "",
        caches
            .stations(exchange)
            .confirmed(
                exchange,
                scope(params),
                request.resolvesIn(List.of()) ? request.listing() : Selection.ALL),
        known -> MesonetStations.requireReadable(known, request),
        sites -> METADATA_BYTES * request.stations(sites).size(),
        sites -> MesonetText.metadata(request, request.stations(sites), notes(exchange)));
  }

  private void networks(Exchange exchange, Params params) {
    NetworkChoice choice = NetworkChoice.parse(params);
    long now = FieldRequest.wholeMinute(exchange.nowMicros());
    reply(
        exchange,
        JSON,
        "" + now,
        caches.stations(exchange).confirmed(exchange, scope(params), Selection.ALL),
        known -> known.readable().requireComplete(TimeRange.ALL),
        sites -> 0,
        sites -> MesonetText.networks(sites, choice, now, notes(exchange)));
  }

  /** The clusters whose stations a partial list lacks, for its summary. */
  private static Map<String, String> notes(Exchange exchange) {
    return exchange.missing().isEmpty()
        ? Map.of()
        : Map.of("CLUSTERS", ResponseMetadata.peers(exchange.missing()).encode());
  }

  /**
   * Answers with what a worker makes of all stations.
   *
   * @param what it depends on beside them and the URL
   * @param check fails when stations that it needs are in lost chunks
   * @param heapBytes estimates the memory needed to build the body
   */
  private void reply(
      Exchange exchange,
      String mediaType,
      String what,
      Future<StationCache.Known> stations,
      Consumer<StationCache.Known> check,
      ToLongFunction<List<Site>> heapBytes,
      Function<List<Site>, ByteBuilder> body) {
    exchange.then(
        stations.map(
            known -> {
              check.accept(known);
              return known;
            }),
        known ->
            exchange.unlessUnchanged(
                known.name().text() + " " + what,
                () ->
                    exchange.stream(
                        mediaType,
                        known.name(),
                        what,
                        packer ->
                            new BufferedBody(
                                exchange.memory(),
                                whole ->
                                    build(
                                        exchange,
                                        () -> heapBytes.applyAsLong(known.sites()),
                                        () -> packer.last(body.apply(known.sites())))),
                        () -> {})));
  }

  /** Builds a body on a worker once there is memory for it. */
  private static Future<Buffer> build(
      Exchange exchange, Callable<Long> heapBytes, Callable<Buffer> body) {
    Vertx vertx = exchange.vertx();
    return vertx
        .executeBlocking(heapBytes, false)
        .compose(bytes -> exchange.withMemory(bytes, () -> vertx.executeBlocking(body, false)));
  }

  private void observations(Exchange exchange, Params params, Kind kind) {
    MesonetRequest request = MesonetRequest.parse(kind, params, exchange.nowMicros());
    Scope scope = kind == Kind.LATENCY ? localOnly(exchange, params) : scope(params);
    exchange.then(
        new MesonetStations(web, caches.stations(exchange)).of(exchange, scope, request),
        sites ->
            admit(
                exchange,
                request,
                () -> request.candidates(sites),
                found ->
                    exchange.unlessUnchanged(
                        request.dependsOn(),
                        scope,
                        List.of(found.hashCode(), request.clockKey()),
                        () -> observations(exchange, request, scope, found))));
  }

  /** Clusters do not share the history of their rows. */
  private static Scope localOnly(Exchange exchange, Params params) {
    if (exchange.asksOthers(scope(params))) {
      throw new InvalidQueryException(
          "scope: arrival times are known only for the rows of this cluster; add scope=local");
    }
    return Scope.LOCAL;
  }

  /** Continues with the selected stations once there is memory for a request of so many. */
  private static void admit(
      Exchange exchange,
      MesonetRequest request,
      Supplier<List<Found>> select,
      Consumer<List<Found>> next) {
    List<Found> stations = select.get();
    Future<Void> reserved = exchange.reserve(MesonetPlan.heapBytes(request, stations));
    if (reserved.succeeded()) {
      next.accept(stations);
    } else {
      // Selected again: a waiting request must not hold the list.
      exchange.then(reserved, granted -> next.accept(select.get()));
    }
  }

  private void observations(
      Exchange exchange, MesonetRequest request, Scope scope, List<Found> found) {
    exchange.then(
        readsFew(request, found)
            ? Future.succeededFuture("")
            : exchange.vertx().executeBlocking(() -> told(request, found), false),
        told -> observations(exchange, request, scope, found, told));
  }

  private void observations(
      Exchange exchange, MesonetRequest request, Scope scope, List<Found> found, String told) {
    List<Step> steps = MesonetPlan.steps(request, found);
    int errorCode = MesonetErrors.code(exchange.request());
    exchange.stream(
        request.output().mediaType,
        readsFew(request, found)
            ? deferred(exchange.node(scope), steps)
            : prepare(exchange.node(scope), steps),
        told + " " + errorCode,
        (reads, packer) ->
            new MesonetBody(
                    exchange.vertx(),
                    request,
                    steps,
                    reads,
                    errorCode,
                    new MesonetAnswer(request, found),
                    packer,
                    exchange.memory())
                .report(exchange.missing()));
  }

  /** Whether a cache key over all candidates would cost more than reading up to the limit. */
  private static boolean readsFew(MesonetRequest request, List<Found> found) {
    int limit = request.filter().limit();
    return limit > 0 && found.size() > Math.max(KEYED_CANDIDATES_MAX, 10L * limit);
  }

  private static Future<PreparedReads> prepare(NodeApi node, List<Step> steps) {
    if (steps.stream().noneMatch(Step::latest)) {
      return PreparedReads.prepare(node, steps.stream().map(Step::query).toList(), false);
    }
    if (steps.size() > PREPARED_MAX) {
      return deferred(node, steps);
    }
    return PreparedReads.all(
        steps.stream()
            .map(step -> PreparedReads.prepare(node, step.query(), step.latest()))
            .toList());
  }

  /** Reads that are planned when their turn comes; their response is not cached. */
  private static Future<PreparedReads> deferred(NodeApi node, List<Step> steps) {
    return Future.succeededFuture(
        new PreparedReads(steps.stream().map(step -> deferred(node, step)).toList()));
  }

  private static PreparedRead deferred(NodeApi node, Step step) {
    return PreparedRead.unnamed(
        () -> step.latest() ? node.latest(step.query()) : node.query(step.query()));
  }

  /** What an answer tells beside rows, in short: its times, and all that is known of stations. */
  private static String told(MesonetRequest request, List<Found> found) {
    return TextHash.of(
        Stream.concat(
            Stream.of(request.range() + " " + request.attimeMicros() + " " + request.clockKey()),
            found.stream().map(Found::toString)));
  }

  /** Whom to ask: an addition to the original, as other nodes have it. */
  public static Scope scope(Params params) {
    return scope(params.get("scope"));
  }

  /** Whom a word means; nothing said is {@code auto}. */
  public static Scope scope(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "local" -> Scope.LOCAL;
      case "all" -> Scope.ALL;
      case "", "auto" -> Scope.AUTO;
      default ->
          throw new InvalidQueryException(
              "scope: '" + word + "' is not one of auto, local and all");
    };
  }
}
