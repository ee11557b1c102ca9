package org.mesohub.http.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.StationEdits;
import org.mesohub.http.HttpRoutes;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Query;

/** What a limit of the Mesonet API costs where of thousands of stations one of the last reports. */
class FirstReportingIT {
  private static final int STATIONS = 5_000;
  private static final StationSelector REPORTING = new StationSelector("1", "K4990");
  private static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");
  private static final String NEAREST =
      "/v2/stations/nearesttime?limit=1&attime=201803162200&within=30";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = HttpClient.newHttpClient();

  private final List<Query> reads = new CopyOnWriteArrayList<>();

  private HttpServer server;

  @BeforeEach
  void open() throws Exception {
    NodeApi node =
        (NodeApi)
            Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, method, values) ->
                    switch (method.getName()) {
                      case "calledBy", "reaching" -> self;
                      case "version" -> Future.succeededFuture(new NodeApi.Version(1, List.of()));
                      case "stations" -> Future.succeededFuture(stations());
                      case "snapshot" -> Future.succeededFuture(self);
                      case "checkAccess" -> null;
                      case "canonical" -> values[0];
                      case "knownStations" -> Future.succeededFuture(stations());
                      case "edits" ->
                          Proxy.newProxyInstance(
                              StationEdits.class.getClassLoader(),
                              new Class<?>[] {StationEdits.class},
                              (edits, held, any) -> Future.succeededFuture(Map.of()));
                      case "days" -> Future.succeededFuture(List.of());
                      case "query" -> Future.succeededFuture(answer(reads, (Query) values[0]));
                      case "prepare" ->
                          Future.succeededFuture(
                              PreparedRead.unnamed(
                                  () -> Future.succeededFuture(answer(reads, (Query) values[0]))));
                      default -> throw new UnsupportedOperationException(method.getName());
                    });
    var web =
        new Web(
            node,
            (token, right) -> "",
            new WebGuard(1 << 30),
            () -> false,
            () -> true,
            () -> 0,
            null,
            null,
            null);
    var readiness = new Readiness(vertx, Future::succeededFuture);
    Router router = HttpRoutes.router(vertx, readiness, null, web);
    server = await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private static List<StationInfo> stations() {
    return IntStream.range(0, STATIONS)
        .mapToObj(i ->
            new StationInfo(
                new StationKey("1", "K" + i),
                Description.of("40.77", "-111.97", "1288", "", "", "", "", "", ""),
                0,
                2_000_000_000_000_000L,
                9,
                "",
                List.of("air_temperature"),
                List.of(),
                NodeApi.ListedPlace.NONE,
                RecordHistory.NONE))
        .toList();
  }

  /** A row of the station that reports, if it is asked for. */
  private static AnswerStream answer(List<Query> asked, Query query) {
    asked.add(query);
    int rows = query.selection().stations().contains(REPORTING) ? 1 : 0;
    var batch =
        new ObservationBatch(
            rows,
            List.of(new StationKey("1", "K4990")),
            new int[rows],
            new long[rows],
            List.of(new ColumnVector.Decimals(TEMPERATURE, rows, new byte[rows], new long[rows])));
    return new AnswerStream() {
      private boolean given;

      @Override
      public AnswerHeader header() {
        return new AnswerHeader(1, List.of(TEMPERATURE));
      }

      @Override
      public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
        boolean ended = given;
        given = true;
        return Future.succeededFuture(
            ended ? null : encode.apply(new AnswerBatch(batch, null, List.of(), null)));
      }

      @Override
      public AnswerSources sources() {
        return new AnswerSources();
      }

      @Override
      public void close() {}
    };
  }

  private HttpResponse<String> get(String path, String... headers) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aFewQueriesFindIt() throws Exception {
    assertThat(get(NEAREST).body()).contains("\"STID\":\"K4990\"", "\"NUMBER_OF_OBJECTS\":1");
    assertThat(reads).hasSizeBetween(2, 7);
  }

  @Test
  void nobodyLooksForWhatHasNotChanged() throws Exception {
    String tag = get(NEAREST).headers().firstValue("etag").orElseThrow();
    reads.clear();
    assertThat(get(NEAREST, "if-none-match", tag).statusCode()).isEqualTo(304);
    assertThat(reads).isEmpty();
  }

  @Test
  void readingStopsAtTheLimit() throws Exception {
    assertThat(get(NEAREST + "&stid=K4990,K4991,K4992").body()).contains("K4990");
    assertThat(reads).hasSize(1);
    assertThat(reads.get(0).selection().stations()).containsExactly(REPORTING);
  }
}
