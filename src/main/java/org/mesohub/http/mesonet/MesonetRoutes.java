package org.mesohub.http.mesonet;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Scope;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.OptionSyntax;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.body.TextHash;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.MesonetAnswer;
import org.mesohub.http.wire.mesonet.MesonetPlan;
import org.mesohub.http.wire.mesonet.MesonetPlan.Step;
import org.mesohub.http.wire.mesonet.MesonetRequest;
import org.mesohub.http.wire.mesonet.MesonetRequest.Kind;
import org.mesohub.http.wire.mesonet.MesonetText;
import org.mesohub.http.wire.mesonet.NetworkChoice;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.http.wire.pages.FieldRequest;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.Selected;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;

/** {@code /v2/...}: the Mesonet API of MesoWest and Synoptic Data. */
public record MesonetRoutes(Web web, MetadataCaches caches) {
  private static final String JSON = "application/json; charset=utf-8";

  /** Heap per station while metadata is written: the text, its growing buffer and a copy. */
  private static final long METADATA_BYTES = 2_048;

  /** Most candidates for a small limit whose response is cached. */
  private static final int KEYED_CANDIDATES_MAX = 2_000;

  public static final HttpInterface<MesonetRoutes> INTERFACE =
      new HttpInterface<>(
          "mesonet",
          "/v2/stations/... the Mesonet API of MesoWest and Synoptic Data",
          new Syntax(),
          MesonetErrors.FORMAT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new MesonetRoutes(web, caches),
          List.of(
              observations("/v2/stations/timeseries", Kind.TIMESERIES),
              observations("/v2/stations/latest", Kind.LATEST),
              observations("/v2/stations/nearesttime", Kind.NEAREST),
              observations("/v2/stations/precip", Kind.PRECIPITATION),
              observations("/v2/stations/precipitation", Kind.PRECIPITATION),
              observations("/v2/stations/statistics", Kind.STATISTICS),
              observations("/v2/stations/climatology", Kind.CLIMATOLOGY),
              observations("/v2/stations/latency", Kind.LATENCY),
              observations("/v2/stations/qcsegments", Kind.QC_SEGMENTS),
              observations("/v2/qcsegments", Kind.QC_SEGMENTS),
              Endpoint.get("/v2/stations/metadata", MesonetRoutes::metadata),
              Endpoint.get("/v2/networks", MesonetRoutes::networks),
              catalogue("/v2/variables", MesonetText::variables),
              catalogue("/v2/networktypes", MesonetText::networkTypes),
              catalogue("/v2/qctypes", MesonetText::checks),
              new Endpoint<>("/v2/*", Endpoint.Kind.UNKNOWN, MesonetRoutes::notServed)));

  private static final class Syntax implements OptionSyntax {
    @Override
    public Params parse(@Nullable String query) {
      return MesonetRequest.params(query);
    }

    @Override
    public String token(Exchange exchange) {
      return exchange.params().get(exchange.params().has("token") ? "token" : "apikey");
    }
  }

  private static Endpoint<MesonetRoutes> observations(String path, Kind kind) {
    return Endpoint.get(path, (routes, exchange) -> routes.select(exchange, kind));
  }

  private static Endpoint<MesonetRoutes> catalogue(
      String path, Function<Params, ByteBuilder> body) {
    return Endpoint.get(path, (routes, e) -> e.respond().reply(JSON, body.apply(e.params())));
  }

  private void notServed(Exchange exchange) {
    exchange.refuse(
        new ApiException(
            ApiException.Reason.NOT_FOUND,
            exchange.request().path()
                + " is not served; the available paths are /v2/stations/timeseries, latest,"
                + " nearesttime, precip, statistics, climatology, latency, qcsegments"
                + " and metadata, /v2/variables, /v2/networks, /v2/networktypes and /v2/qctypes"));
  }

  private void metadata(Exchange exchange) {
    var request = MesonetRequest.parse(Kind.METADATA, exchange.params(), exchange.nowMicros());
    Selection selection = request.resolvesIn(List.of()) ? request.listing() : Selection.ALL;
    exchange.then(
        caches.stationsInAnyCase(
            exchange,
            request::named,
            cache -> cache.confirmed(exchange, exchange.scope(), selection, request::needed)),
        known -> {
          MesonetStations.requireReadable(known, request);
          exchange.then(
              select(exchange, request, known.sites()),
              selected -> serveMetadata(exchange, request, known, selected));
        });
  }

  private static void serveMetadata(
      Exchange exchange, MesonetRequest request, StationCache.Known known, Selected selected) {
    Supplier<List<Found>> stations =
        () -> request.filter().limited(candidates(request, known.sites(), selected));
    exchange
        .respond()
        .serveList(
            request.output().mediaType,
            "",
            known.name(),
            body(
                exchange,
                () -> METADATA_BYTES * stations.get().size(),
                () -> MesonetText.metadata(request, stations.get(), notes(exchange))));
  }

  private static Future<Selected> select(
      Exchange exchange, MesonetRequest request, List<Site> sites) {
    Selection named = request.filter().asStored(sites);
    // Here a hidden network is no error: it matches no station, like any name that the list lacks.
    var hidden = new TreeSet<>(named.networks());
    named.stations().forEach(station -> hidden.add(station.network()));
    hidden.removeIf(network -> network.isEmpty() || exchange.view().shows(network));
    hidden.forEach(network ->
        exchange.notices().add(ReadCode.UNKNOWN_NETWORK.of(network, "it may need another token")));
    Selection visible =
        named
            .withStations(
                named.stations().stream().filter(one -> !hidden.contains(one.network())).toList())
            .withNetworks(
                named.networks().stream()
                    .filter(one -> !hidden.contains(one))
                    .collect(Collectors.toSet()));
    return exchange.context().select(visible.withGroups(request.filter().wantedGroups()), 0);
  }

  private static List<Found> candidates(
      MesonetRequest request, List<Site> sites, Selected selected) {
    List<Found> found = request.candidates(sites);
    if (selected.ownIds().isEmpty()) {
      return found;
    }
    Predicate<List<StationKey>> isNamesake = selected.namesakes();
    return found.stream().filter(one -> !isNamesake.test(one.site().keys().toList())).toList();
  }

  private void networks(Exchange exchange) {
    NetworkChoice choice =
        NetworkChoice.parse(exchange.params().resolving(exchange::network, "id"));
    long now = FieldRequest.wholeMinute(exchange.nowMicros());
    exchange.then(
        caches
            .completeStations(exchange)
            .compose(all -> caches.stations(exchange).plausible(exchange, all)),
        known -> {
          Supplier<ByteBuilder> text =
              () -> MesonetText.networks(known.sites(), choice, now, notes(exchange));
          exchange
              .respond()
              .serveList(JSON, "" + now, known.name(), body(exchange, () -> 0L, text));
        });
  }

  /** For the summary of a list: the clusters whose stations it lacks, and its notices. */
  private static Map<String, String> notes(Exchange exchange) {
    var notes = new LinkedHashMap<String, String>();
    if (!exchange.missing().isEmpty()) {
      notes.put("CLUSTERS", ResponseMetadata.peers(exchange.missing()).encode());
    }
    List<Notice> notices = exchange.notices().all();
    if (!notices.isEmpty()) {
      notes.put("NOTICES", new JsonArray(ResponseMetadata.texts(notices)).encode());
    }
    return notes;
  }

  /**
   * A body that is rendered on a worker once there is the memory that {@code heapBytes} estimates.
   */
  private static Function<BodyEncoder, BodySource> body(
      Exchange exchange, Callable<Long> heapBytes, Supplier<ByteBuilder> text) {
    return encoder -> {
      Supplier<Future<Buffer>> render = () -> exchange.onWorker(() -> encoder.finish(text.get()));
      return new BufferedBody(
          exchange.memory(),
          body ->
              exchange.onWorker(heapBytes).compose(bytes -> exchange.withMemory(bytes, render)));
    };
  }

  /** Selects the stations of a request for observations, and reserves memory for so many. */
  private void select(Exchange exchange, Kind kind) {
    MesonetRequest request = MesonetRequest.parse(kind, exchange.params(), exchange.nowMicros());

    exchange.then(
        caches.stationsInAnyCase(
            exchange,
            request::named,
            cache -> new MesonetStations(web, cache, exchange, request).sites()),
        sites ->
            exchange.then(
                select(exchange, request, sites.all())
                    .compose(selected ->
                        kind == Kind.LATENCY
                            ? requireOwn(exchange, selected)
                            : Future.succeededFuture(selected)),
                selected -> reserve(exchange, request, sites, selected)));
  }

  /** Clusters do not share the history of their rows. */
  private static Future<Selected> requireOwn(Exchange exchange, Selected selected) {
    return exchange
        .context()
        .asksPeers(selected.selection())
        .map(remote -> {
          if (remote) {
            throw new InvalidQueryException(
                "scope: arrival times are known only for the rows of this cluster; add scope=local");
          }
          exchange.overrideScope(Scope.LOCAL);
          return selected;
        });
  }

  private static void reserve(
      Exchange exchange, MesonetRequest request, MesonetStations.Sites sites, Selected selected) {
    List<Found> found = candidates(request, sites.all(), selected);
    Future<Void> reserved = exchange.reserve(MesonetPlan.heapBytes(request, found));
    if (reserved.succeeded()) {
      serve(exchange, request, new Stations(sites.version(), found));
    } else {
      // Selected again: a waiting request must not hold the list.
      exchange.then(
          reserved,
          granted ->
              serve(
                  exchange,
                  request,
                  new Stations(sites.version(), candidates(request, sites.all(), selected))));
    }
  }

  /** The stations of a request for observations. */
  private record Stations(String listVersion, List<Found> found) {}

  private static void serve(Exchange exchange, MesonetRequest request, Stations selection) {
    Future<TimeRange> times =
        request.isAnyAge()
            ? exchange.latestRange(TimeRange.ALL)
            : Future.succeededFuture(TimeRange.ALL);
    var held = exchange.context().held();
    exchange.then(
        Future.all(times, held),
        both -> serve(exchange, request, selection, times.result(), held.result().keySet()));
  }

  /**
   * @param times limits every read of observations
   * @param held the stations whose values hold until they change
   */
  private static void serve(
      Exchange exchange,
      MesonetRequest request,
      Stations selection,
      TimeRange times,
      Set<StationKey> held) {
    List<Found> found = selection.found;
    int errorCode = MesonetErrors.code(exchange.request());
    int limit = request.filter().limit();
    // With a small limit, hashing all candidates would cost more than the reads. The ETag then
    // takes the version of the whole list, which changes too often for a cache key.
    boolean uncached = limit > 0 && found.size() > Math.max(KEYED_CANDIDATES_MAX, 10L * limit);
    String key = request.range() + " " + request.attimeMicros() + " " + errorCode + " " + times;
    Supplier<Future<Content>> content =
        () -> {
          List<Step> steps =
              MesonetPlan.steps(request, found, held).stream()
                  .map(step -> step instanceof MesonetPlan.Rows rows ? rows.within(times) : step)
                  .toList();
          var questions = new MesonetReads(exchange, request);
          return Content.of(
              questions.prepare(steps, uncached),
              (reads, encoder) ->
                  new MesonetBody(
                      exchange.vertx(),
                      request,
                      steps,
                      reads,
                      questions::open,
                      errorCode,
                      new MesonetAnswer(request, found),
                      encoder,
                      exchange.memory(),
                      exchange.notices()));
        };
    // Held values and running totals depend on rows of any age.
    boolean looksBack =
        request.readsGauge(found)
            || (!held.isEmpty() && found.stream().anyMatch(one -> held.contains(one.site().key())));
    TimeRange read = request.readRange();
    TimeRange days = looksBack ? new TimeRange(TimeRange.TIME_MIN_MICROS, read.toMicros()) : read;
    exchange.then(
        uncached
            ? Future.succeededFuture(selection.listVersion)
            : exchange.onWorker(() -> TextHash.of(found.stream().map(Found::toString))),
        stations ->
            exchange
                .respond()
                .serve(
                    request.output().mediaType,
                    key + " " + stations,
                    // Only the names of their reads tell what statistics depend on.
                    request.hasStatistics() ? null : days,
                    content));
  }
}
