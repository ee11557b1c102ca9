package org.mesohub.http.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.http.HttpRoutes;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;

/**
 * Answers that are made as a whole have a share of the heap, until their clients have read them.
 */
class AnswersHeldIT {
  private static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");
  private static final int STATIONS = 20_000;
  private static final String LIST = "/v2/stations/metadata";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;
  private WebGuard guard;
  private final AtomicInteger listings = new AtomicInteger();
  private volatile int batches = 1;

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  /**
   * @param bytes that all answers together may hold
   */
  private void open(long bytes) throws Exception {
    NodeApi node =
        (NodeApi)
            Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, method, values) ->
                    switch (method.getName()) {
                      case "calledBy", "allowing", "reaching" -> self;
                      case "canonical" -> values[0];
                      case "version" -> Future.succeededFuture(new NodeApi.Version(1, List.of()));
                      case "stations" -> Future.succeededFuture(stations());
                      case "snapshot" -> Future.succeededFuture(self);
                      case "checkAccess" -> null;
                      case "knownStations" -> Future.succeededFuture(stations());
                      case "days" -> Future.succeededFuture(List.of());
                      case "query" -> Future.succeededFuture(new Rows());
                      case "prepare", "edits" ->
                          InvocationHandler.invokeDefault(self, method, values);
                      default -> throw new UnsupportedOperationException(method.getName());
                    });
    guard = new WebGuard(bytes * 4);
    var web =
        new Web(
            node,
            (token, right) -> "",
            guard,
            guard::isCrowded,
            () -> true,
            () -> 0,
            null,
            null,
            null);
    var readiness = new Readiness(vertx, Future::succeededFuture);
    Router router = HttpRoutes.router(vertx, readiness, null, web);
    server = await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"));
  }

  private List<StationInfo> stations() {
    listings.incrementAndGet();
    return IntStream.range(0, STATIONS)
        .mapToObj(i ->
            new StationInfo(
                new StationKey("1", "K" + i),
                Description.of(
                    "40.77",
                    "-111.97",
                    "1288",
                    "A station with a name",
                    "UT",
                    "US",
                    "NWS",
                    "ACTIVE",
                    ""),
                0,
                1,
                1,
                "",
                List.of(),
                List.of(),
                NodeApi.ListedPlace.NONE,
                RecordHistory.NONE))
        .toList();
  }

  /** Batches of a hundred rows, a second apart. */
  private final class Rows implements AnswerStream {
    private int given;

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(1, List.of(TEMPERATURE));
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      boolean ended = given == batches;
      var times = new long[100];
      Arrays.fill(times, given++ * 1_000_000L);
      var batch =
          new ObservationBatch(
              100,
              List.of(new StationKey("1", "K1")),
              new int[100],
              times,
              List.of(new ColumnVector.Decimals(TEMPERATURE, 100, new byte[100], new long[100])));
      return ended
          ? Future.succeededFuture(null)
          : vertx.executeBlocking(
              () -> encode.apply(new AnswerBatch(batch, null, List.of(), null)), false);
    }

    @Override
    public AnswerSources sources() {
      return new AnswerSources();
    }

    @Override
    public void close() {}
  }

  private HttpResponse<String> get(String path) throws Exception {
    var uri = URI.create("http://127.0.0.1:" + server.actualPort() + path);
    return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Asks until there is an answer of this status. */
  private HttpResponse<String> until(int status, String path) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    HttpResponse<String> answer = get(path);
    while (answer.statusCode() != status) {
      assertThat(System.nanoTime()).as("%s after a minute", answer.statusCode()).isLessThan(end);
      answer = get(path);
    }
    return answer;
  }

  /** A client that asks for a list and does not read it. */
  private Socket ask(String from) throws Exception {
    var socket = new Socket();
    socket.setSoTimeout(60_000);
    socket.setReceiveBufferSize(4_096);
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress("127.0.0.1", server.actualPort()));
    socket
        .getOutputStream()
        .write(
            ("GET " + LIST + " HTTP/1.1\r\nhost: x\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static String status(Socket socket) throws Exception {
    byte[] begin = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
    return new String(begin, StandardCharsets.US_ASCII);
  }

  @Test
  void aListThatNobodyReadsHoldsItsShareUntilItsClientGoes() throws Exception {
    open(15_000_000);
    assertThat(get(LIST).body().length()).isBetween(7_000_000, 11_000_000);
    try (Socket idle = ask("127.0.0.1")) {
      assertThat(status(idle)).endsWith("200"); // else others may come first
      assertThat(until(429, LIST).body()).contains("try again later");
    }
    assertThat(until(200, LIST).body()).contains("K19999");
  }

  /** How many lists a client gets that reads none. */
  private int untilRefused(String from, List<Socket> unread) throws Exception {
    int served = 0;
    while (true) {
      Socket socket = ask(from);
      unread.add(socket);
      String status = status(socket);
      if (!status.endsWith("200")) {
        assertThat(status).endsWith("429");
        return served;
      }
      served++;
    }
  }

  @Test
  void aClientThatTakesAllItCanGetLeavesRoomForAnother() throws Exception {
    open(40_000_000);
    List<Socket> unread = new ArrayList<>();
    try {
      assertThat(untilRefused("127.0.0.1", unread)).isGreaterThan(1);
      assertThat(guard.isCrowded()).isFalse();
      assertThat(untilRefused("127.0.0.2", unread)).isPositive();
      assertThat(guard.isCrowded()).isTrue();
    } finally {
      for (Socket socket : unread) {
        socket.close();
      }
    }
    assertThat(until(200, LIST).body()).contains("K19999");
  }

  @Test
  void aSortedTableThatIsTooLargeIsToldSoInTheWordsOfErddap() throws Exception {
    open(1_000);
    HttpResponse<String> refused =
        get("/erddap/tabledap/observations.csv?time,air_temperature&orderBy(%22time%22)");
    assertThat(refused.statusCode()).as(refused.body()).isEqualTo(413);
    assertThat(refused.body())
        .contains("code=413;", "Payload Too Large: ", "request fewer days, stations or variables");
  }

  @Test
  void chainedFunctionsThatExceedTheMemorySpill() throws Exception {
    open(10_000_000);
    batches = 1_000;

    HttpResponse<String> counts =
        get(
            "/erddap/tabledap/observations.csv0?time,air_temperature"
                + "&orderByDescending(%22time%22)&orderBy(%22air_temperature%22)&orderByCount(%22time%22)");

    assertThat(counts.body().lines())
        .containsExactlyElementsOf(
            IntStream.range(0, batches)
                .mapToObj(second -> Instant.ofEpochSecond(second) + ",100.0")
                .toList());
    assertThat(guard.spool().usedBytes()).isZero();
  }

  @Test
  void onlyATableThatDescribesItsDatasetNeedsTheStationList() throws Exception {
    open(10_000_000);

    for (String query : List.of("", "?time,air_temperature", "?latitude,longitude")) {
      assertThat(get("/erddap/tabledap/observations.csv0" + query).body()).hasLineCount(100);
    }
    assertThat(listings).hasValue(0);
    assertThat(get("/erddap/tabledap/observations.nccsv").statusCode()).isEqualTo(200);
    assertThat(listings).hasValue(1);
  }

  @Test
  void theRowsOfAMeteogramCount() throws Exception {
    open(1_000);
    for (String path : List.of("/pages/series", "/plot.png")) {
      HttpResponse<String> refused = get(path + "?station=1/K1&hours=1&to=1970-01-01T00:30Z");
      assertThat(refused.statusCode()).as(refused.body()).isEqualTo(413);
      assertThat(refused.body()).contains("must buffer all its rows");
    }
  }
}
