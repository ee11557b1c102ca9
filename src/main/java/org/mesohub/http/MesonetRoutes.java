package org.mesohub.http;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Query;
import org.mesohub.routing.Scope;
import org.mesohub.web.Params;
import org.mesohub.web.Site;
import org.mesohub.web.mesonet.MesonetAnswer;
import org.mesohub.web.mesonet.MesonetPlan;
import org.mesohub.web.mesonet.MesonetRequest;
import org.mesohub.web.mesonet.MesonetRequest.Kind;
import org.mesohub.web.mesonet.MesonetText;
import org.mesohub.web.mesonet.NetworkChoice;
import org.mesohub.web.mesonet.StationFilter.Found;
import org.mesohub.web.pages.FieldRequest;

/** {@code /v2/...}: the Mesonet API of MesoWest and Synoptic Data. */
final class MesonetRoutes {
  private static final String JSON = "application/json; charset=utf-8";

  private final Web web;
  private final StationBook book;

  MesonetRoutes(Web web, StationBook book) {
    this.web = web;
    this.book = book;
  }

  void mount(Router router) {
    path(router, "/v2/stations/timeseries", (e, p) -> observations(e, p, Kind.TIMESERIES));
    path(router, "/v2/stations/latest", (e, p) -> observations(e, p, Kind.LATEST));
    path(router, "/v2/stations/nearesttime", (e, p) -> observations(e, p, Kind.NEAREST));
    path(router, "/v2/stations/metadata", this::metadata);
    path(router, "/v2/variables", (e, p) -> e.reply(JSON, MesonetText.variables()));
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
    return new Exchange(web, rc, MesonetRoutes::refusal);
  }

  private static ApiException notServed(RoutingContext rc) {
    return new ApiException(
        ApiException.Reason.NOT_FOUND,
        rc.request().path()
            + " is not served; there are /v2/stations/timeseries, latest, nearesttime and metadata,"
            + " /v2/variables, /v2/networks, /v2/networktypes and /v2/qctypes");
  }

  private static Map.Entry<String, String> refusal(int status, Refusal refusal) {
    return Map.entry(JSON, MesonetText.refusal(status == 401 || status == 403, refusal.text()));
  }

  private void metadata(Exchange exchange, Params params) {
    MesonetRequest request = MesonetRequest.parse(Kind.METADATA, params, exchange.nowMicros());
    reply(
        exchange,
        request.output().mediaType,
        "",
        known -> requireComplete(known, request),
        sites -> MesonetText.metadata(request, request.stations(sites)));
  }

  private void networks(Exchange exchange, Params params) {
    NetworkChoice choice = NetworkChoice.parse(params);
    long now = FieldRequest.wholeMinute(exchange.nowMicros());
    reply(
        exchange,
        JSON,
        "" + now,
        known -> known.readable().requireComplete(TimeRange.ALL),
        sites -> MesonetText.networks(sites, choice, now));
  }

  /**
   * Answers with what a worker makes of all stations.
   *
   * @param what it depends on beside them and the URL
   * @param check fails when stations that it needs are in lost chunks
   */
  private void reply(
      Exchange exchange,
      String mediaType,
      String what,
      Consumer<StationBook.Known> check,
      Function<List<Site>, ByteBuilder> body) {
    exchange.then(
        book.known()
            .map(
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
                            new WholePieces(
                                exchange.memory(),
                                whole ->
                                    exchange
                                        .vertx()
                                        .executeBlocking(
                                            () -> packer.last(body.apply(known.sites())), false)),
                        () -> {})));
  }

  private void observations(Exchange exchange, Params params, Kind kind) {
    MesonetRequest request = MesonetRequest.parse(kind, params, exchange.nowMicros());
    Scope scope = scope(params);
    // Who reports elsewhere is not known here.
    boolean looks = request.isLimitOfReporting() && !exchange.asksOthers(scope);
    exchange.then(
        book.known()
            .map(
                known -> {
                  requireComplete(known, request);
                  return looks
                      ? request.candidates(known.sites())
                      : request.stations(known.sites());
                }),
        stations ->
            exchange.unlessUnchanged(
                request.range(),
                scope,
                List.of(stations.hashCode()),
                () ->
                    exchange.then(
                        looks
                            ? FirstReporting.of(
                                exchange.local(), exchange.results(), request, stations)
                            : Future.succeededFuture(stations),
                        found -> observations(exchange, request, scope, found))));
  }

  private void observations(
      Exchange exchange, MesonetRequest request, Scope scope, List<Found> found) {
    exchange.then(
        exchange.vertx().executeBlocking(() -> told(request, found), false),
        told -> observations(exchange, request, scope, found, told));
  }

  private void observations(
      Exchange exchange, MesonetRequest request, Scope scope, List<Found> found, String told) {
    List<Query> queries = MesonetPlan.queries(request, found);
    if (request.isTable() && found.size() > 1) {
      throw new InvalidQueryException(
          "output: csv is for one station, and %d networks have one with this stid; name one by network"
              .formatted(found.size()));
    }
    exchange.stream(
        request.output().mediaType,
        Reads.prepare(exchange.node(scope), queries, request.isAnyAge()),
        told,
        (reads, packer) ->
            new MesonetPieces(
                exchange.vertx(),
                request,
                reads,
                new MesonetAnswer(request, found),
                packer,
                exchange.memory()));
  }

  /** What an answer tells beside rows, in short: its times, and all that is known of stations. */
  private static String told(MesonetRequest request, List<Found> found) {
    return TextHash.of(
        Stream.concat(
            Stream.of(request.range() + " " + request.attimeMicros()),
            found.stream().map(Found::toString)));
  }

  /**
   * Stations that only lost chunks know would be left out without a word, unless the request names
   * its stations and all are known.
   */
  private static void requireComplete(StationBook.Known known, MesonetRequest request) {
    if (!known.readable().gaps().isEmpty() && !request.filter().namesOnlyKnown(known.sites())) {
      known.readable().requireComplete(request.range());
    }
  }

  /** Whom to ask: an addition to the original, as other nodes have it. */
  static Scope scope(Params params) {
    return scope(params.get("scope"));
  }

  /** Whom a word means; nothing said is {@code auto}. */
  static Scope scope(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "local" -> Scope.LOCAL;
      case "all" -> Scope.ALL;
      case "", "auto" -> Scope.AUTO;
      default ->
          throw new InvalidQueryException("scope: '" + word + "' is none of auto, local and all");
    };
  }
}
