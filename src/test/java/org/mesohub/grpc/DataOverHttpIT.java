package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.api.admission.Shares;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/** What all data over plain HTTP have in common, at the Mesonet API. */
class DataOverHttpIT {
  private static final String LATEST = "/v2/stations/latest?stid=KSLC";
  private static final Principals TOKENS =
      Principals.of(
          List.of(
              new Principals.Token("reader", "secret", Set.of(Right.READ)),
              new Principals.Token("writer", "other", Set.of(Right.PUT))));

  private final HttpClient client = HttpClient.newHttpClient();
  private PublicPort port;

  private void open(Principals principals) throws Exception {
    open(new PublicPort(principals));
  }

  private void open(PublicPort opened) {
    port = opened;
    Column column = Column.decimal("air_temperature", 0, "Cel");
    port.node.columns = List.of(column);
    port.node.batches =
        List.of(
            new ObservationBatch(
                1,
                List.of(new StationKey("1", "KSLC")),
                new int[1],
                new long[] {1_521_237_600_000_000L},
                List.of(new ColumnVector.Decimals(column, 1, new byte[] {1}, new long[] {125}))));
  }

  @AfterEach
  void close() throws Exception {
    port.close();
  }

  private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port + path));
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  @Test
  void aTokenIsTakenFromTheHeaderThePasswordOrTheUrl() throws Exception {
    open(TOKENS);
    String basic = Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8));
    assertThat(get(LATEST, "authorization", "Bearer secret").statusCode()).isEqualTo(200);
    assertThat(get(LATEST, "authorization", "Basic " + basic).statusCode()).isEqualTo(200);
    assertThat(get(LATEST + "&token=secret").statusCode()).isEqualTo(200);

    HttpResponse<byte[]> without = get(LATEST);
    assertThat(without.statusCode()).isEqualTo(401);
    assertThat(without.headers().firstValue("www-authenticate")).isPresent();
    assertThat(new JsonObject(text(without)).getJsonObject("SUMMARY").getInteger("RESPONSE_CODE"))
        .isEqualTo(200); // the API's own number for a bad token
    assertThat(get(LATEST + "&token=wrong").statusCode()).isEqualTo(401);
    assertThat(get(LATEST + "&token=other").statusCode()).isEqualTo(403);
    assertThat(port.node.queries).hasSize(3);
  }

  @Test
  void tablesTakeATokenWhereverItStandsAndNameABrokenUrl() throws Exception {
    open(TOKENS);
    for (String path : List.of("/erddap/tabledap/observations.csv", "/events")) {
      assertThat(statusLine(path + "?time&x=%1&token=secret")).as(path).contains(" 400 ");
      assertThat(get(path + "?time&x=1&token=sec%72et").statusCode()).as(path).isEqualTo(400);
      assertThat(get(path + "?time%26x=1%26token=secret").statusCode()).as(path).isEqualTo(400);
      assertThat(get(path + "?time&x=1").statusCode()).as(path).isEqualTo(401);
    }
    assertThat(get("/erddap/version?token=secret").statusCode()).isEqualTo(200);
    assertThat(get("/erddap/tabledap/observations.csv?token=secret").statusCode()).isEqualTo(200);
  }

  /** Of an answer to a URL that no client of Java's would send. */
  private String statusLine(String path) throws Exception {
    try (var socket = new Socket("127.0.0.1", port.port)) {
      String request = "GET " + path + " HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return answer.substring(0, answer.indexOf('\r'));
    }
  }

  @Test
  void anAnswerIsGzippedForWhoTakesThat() throws Exception {
    open(Principals.of(List.of()));
    HttpResponse<byte[]> plain = get(LATEST);
    HttpResponse<byte[]> packed = get(LATEST, "accept-encoding", "deflate, gzip");
    assertThat(packed.headers().firstValue("content-encoding")).contains("gzip");
    try (var in = new GZIPInputStream(new ByteArrayInputStream(packed.body()))) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(text(plain));
    }
    assertThat(get(LATEST, "accept-encoding", "gzip;q=0").headers().firstValue("content-encoding"))
        .isEmpty();
  }

  @Test
  void whatHasNotChangedIsNotSentAgain() throws Exception {
    open(Principals.of(List.of()));
    port.node.stations = List.of(FakeNode.station(new StationKey("1", "KSLC")));
    String tag = get(LATEST).headers().firstValue("etag").orElseThrow();
    HttpResponse<byte[]> again = get(LATEST, "if-none-match", "\"x\", " + tag);
    assertThat(again.statusCode()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
    assertThat(port.node.queries).hasSize(1);
    port.node.days = List.of(FakeNode.day(15_372, Set.of("1")));
    port.node.epoch = 2;
    assertThat(get(LATEST, "if-none-match", tag).statusCode()).isEqualTo(200);
  }

  @Test
  void aFailureBeforeTheFirstRowIsAStatusAndALaterOneBreaksOff() throws Exception {
    open(Principals.of(List.of()));
    port.node.failure = new ApiException(ApiException.Reason.OVERLOADED, "come back later");
    HttpResponse<byte[]> refused = get("/v2/stations/metadata?state=UT");
    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(text(refused)).contains("come back later");
    assertThat(refused.headers().firstValue("retry-after")).isPresent();

    port.node.failure = null;
    port.node.failAfter = 0;
    assertThat(get(LATEST).statusCode()).isEqualTo(500);
    port.node.failAfter = 1; // in the middle of the first station
    assertThat(get(LATEST).statusCode()).isEqualTo(500);
    PublicPort.eventually(
        "all answers are closed",
        () -> port.node.streams.stream().allMatch(stream -> stream.closed));
  }

  @Test
  void aNodeThatDoesNotLeadHandsRequestsForDataOn() throws Exception {
    open(PublicPort.relayed(Principals.of(List.of())));
    HttpResponse<byte[]> answer = get(LATEST, "accept-encoding", "gzip");
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("content-encoding")).contains("gzip");
    assertThat(port.node.queries).hasSize(1);
    assertThat(get("/plot.png?station=1/KSLC&to=2018-03-16T22:30Z").statusCode()).isEqualTo(200);
    assertThat(port.node.queries).hasSizeGreaterThan(1);
    assertThat(port.here.queries).isEmpty();
    assertThat(get("/erddap/nothing").statusCode()).isEqualTo(404);
    assertThat(get("/health/live").statusCode()).isEqualTo(200);
  }

  @Test
  void pagesOfElsewhereMayReadAndNothingElse() throws Exception {
    open(Principals.of(List.of()));
    assertThat(get(LATEST).headers().firstValue("access-control-allow-origin")).contains("*");
    var ask =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port + LATEST))
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<String> allowed = client.send(ask, HttpResponse.BodyHandlers.ofString());
    assertThat(allowed.headers().firstValue("access-control-allow-methods")).contains("GET, HEAD");
    var post =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port + LATEST))
            .POST(HttpRequest.BodyPublishers.ofString("x"))
            .build();
    assertThat(client.send(post, HttpResponse.BodyHandlers.ofString()).statusCode()).isIn(404, 405);
  }

  @Test
  void probesFindAPlaceWhenTheirHostHasTakenAllItMay() throws Exception {
    open(Principals.of(List.of()));
    Shares calls = port.guard.calls();
    assertThat(calls.tryTake("127.0.0.1", calls.mostOfOne())).isTrue();
    assertThat(get("/").statusCode()).isEqualTo(429);
    for (String path : List.of("/health/live", "/health/ready", "/metrics")) {
      assertThat(get(path).statusCode()).as(path).isEqualTo(200);
    }
  }

  /** Asks for new rows, and tells how the answer begins. */
  private String listen(String from, List<Socket> listening) throws Exception {
    var socket = new Socket();
    listening.add(socket);
    socket.setSoTimeout(60_000);
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress("127.0.0.1", port.port));
    String request = "GET /events?station HTTP/1.1\r\nhost: x\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readNBytes(13), StandardCharsets.US_ASCII);
  }

  @Test
  void aClientThatListensAsOftenAsItMayLeavesPlacesForOthers() throws Exception {
    open(Principals.of(List.of()));
    List<Socket> listening = new ArrayList<>();
    try {
      while (!listen("127.0.0.1", listening).endsWith("429 ")) {
        assertThat(listening).hasSizeLessThan(256);
      }
      assertThat(listening).hasSizeGreaterThan(100);
      assertThat(listen("127.0.0.2", listening)).endsWith("200 ");
    } finally {
      for (Socket socket : listening) {
        socket.close();
      }
    }
  }
}
