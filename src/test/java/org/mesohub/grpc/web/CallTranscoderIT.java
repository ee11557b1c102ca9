package org.mesohub.grpc.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.MessageLite;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FakeLeadership;
import org.mesohub.grpc.FakeNode;
import org.mesohub.grpc.InternalPort;
import org.mesohub.grpc.PortLimits;
import org.mesohub.grpc.Principals;
import org.mesohub.grpc.PublicPort;
import org.mesohub.grpc.RandomBatches;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.Quality;

/** Calls over HTTP/1.1, by gRPC-Web and by JSON. */
class CallTranscoderIT {
  private static final String SERVICE = "/mesohub.v1.ObservationService/";
  private static final Principals ALL = Principals.of(List.of());
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static HttpRequest.Builder request(PublicPort port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port + path));
  }

  private static HttpResponse<byte[]> web(PublicPort port, String method, MessageLite message)
      throws Exception {
    byte[] bytes = message.toByteArray();
    Buffer framed = Buffer.buffer().appendByte((byte) 0).appendInt(bytes.length).appendBytes(bytes);
    return CLIENT.send(
        request(port, SERVICE + method)
            .header("content-type", "application/grpc-web+proto")
            .header("x-grpc-web", "1")
            .POST(HttpRequest.BodyPublishers.ofByteArray(framed.getBytes()))
            .build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }

  private static HttpResponse<String> json(PublicPort port, String method, String body) {
    return CLIENT
        .sendAsync(
            request(port, SERVICE + method)
                .header("content-type", "application/json; charset=utf-8")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  /** Messages, and the text of the trailers after them. */
  private static List<Object> messages(byte[] body) throws Exception {
    List<Object> messages = new ArrayList<>();
    Buffer all = Buffer.buffer(body);
    for (int at = 0; at < all.length(); ) {
      int end = at + 5 + all.getInt(at + 1);
      byte[] message = all.getBytes(at + 5, end);
      messages.add(
          all.getByte(at) == 0 ? DaysResponse.parseFrom(message) : new String(message, "UTF-8"));
      at = end;
    }
    return messages;
  }

  private static void answers(PublicPort port, FakeNode node) throws Exception {
    HttpResponse<byte[]> web = web(port, "Days", DaysRequest.getDefaultInstance());
    assertThat(web.headers().firstValue("content-type")).contains("application/grpc-web+proto");
    List<Object> messages = messages(web.body());
    assertThat(messages).hasSize(2);
    assertThat(((DaysResponse) messages.get(0)).getDays(0).getDay()).isEqualTo("2012-02-01");
    assertThat((String) messages.get(1)).contains("grpc-status: 0\r\n");

    HttpResponse<String> json = json(port, "Days", "{\"fromUs\": \"0\"}");
    assertThat(json.statusCode()).isEqualTo(200);
    assertThat(new JsonObject(json.body()).getJsonArray("days").getJsonObject(0).getString("day"))
        .isEqualTo("2012-02-01");

    node.failure = new ApiException(ApiException.Reason.NOT_FOUND, "no such thing: 100 % + ä");
    web = web(port, "Days", DaysRequest.getDefaultInstance());
    assertThat(web.statusCode()).isEqualTo(200);
    assertThat((String) messages(web.body()).get(0))
        .contains("grpc-status: 5\r\n", "no%20such%20thing%3A%20100%20%25%20%2B%20%C3%A4");
    json = json(port, "Days", "");
    assertThat(json.statusCode()).isEqualTo(404);
    assertThat(new JsonObject(json.body()).getString("error"))
        .isEqualTo("no such thing: 100 % + ä");
    node.failure = null;
  }

  private static HttpResponse<String> text(PublicPort port, String method, String body)
      throws Exception {
    return CLIENT.send(
        request(port, SERVICE + method)
            .header("content-type", "application/grpc-web-text")
            .header("accept", "application/grpc-web-text")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** The bytes of pieces that are padded one by one, as Google's client puts them together. */
  private static byte[] ofPaddedPieces(String text) {
    Buffer bytes = Buffer.buffer();
    for (int at = 0; at < text.length(); at += 4) {
      bytes.appendBytes(Base64.getDecoder().decode(text.substring(at, at + 4)));
    }
    return bytes.getBytes();
  }

  @Test
  void callsInBase64AreAnsweredInBase64() throws Exception {
    try (var port = new PublicPort(ALL)) {
      // Prefix and message as two pieces, each with its padding.
      HttpResponse<String> days = text(port, "Days", "AAAAAAI=" + "CAA=");
      assertThat(days.statusCode()).as(days.body()).isEqualTo(200);
      assertThat(days.headers().firstValue("content-type"))
          .contains("application/grpc-web-text+proto");
      List<Object> messages = messages(ofPaddedPieces(days.body()));
      assertThat(messages).hasSize(2);
      assertThat(((DaysResponse) messages.get(0)).getDays(0).getDay()).isEqualTo("2012-02-01");
      assertThat((String) messages.get(1)).contains("grpc-status: 0\r\n");

      port.node.failure = new ApiException(ApiException.Reason.NOT_FOUND, "nothing");
      assertThat((String) messages(ofPaddedPieces(text(port, "Days", "AAAAAAA=").body())).get(0))
          .contains("grpc-status: 5\r\n");

      assertThat(text(port, "Days", "AAAA*AA=").statusCode()).isEqualTo(400);
      assertThat(text(port, "Days", "A".repeat(70_000)).statusCode()).isEqualTo(413);
    }
  }

  @Test
  void servicesAnswerWebClientsAndJson() throws Exception {
    try (var port = new PublicPort(ALL)) {
      answers(port, port.node);
    }
  }

  @Test
  void theLeaderAnswersThemThroughAnotherNode() throws Exception {
    var leadership = new FakeLeadership();
    try (var port =
        new PublicPort(
            ALL,
            1,
            0,
            PortLimits.of(Runtime.getRuntime().maxMemory()),
            new RelayOptions("n2", leadership, age -> false, null))) {
      InternalPort internal = InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null);
      leadership.leads(internal.member());
      PublicPort.eventually(
          "the leader is reached", () -> json(port, "Days", "{}").statusCode() == 200);
      answers(port, port.node);
      answersRows(port, port.node);
    }
  }

  private static void answersRows(PublicPort port, FakeNode node) {
    var batch = RandomBatches.mesowest(new Random(1), 8_192, 0);
    node.columns = VariableDictionary.mesowest();
    node.batches = List.of(batch, RandomBatches.mesowest(new Random(2), 10, 0));
    HttpResponse<String> json = json(port, "Query", "{\"selection\": {\"stations\": [\"KSLC\"]}}");
    assertThat(json.statusCode()).isEqualTo(200);
    assertThat(json.headers().firstValue("content-type")).contains("application/x-ndjson");
    List<String> lines = json.body().lines().toList();
    assertThat(lines).hasSize(1 + 8_192 + 10 + 1);
    JsonObject header = new JsonObject(lines.get(0)).getJsonObject("header");
    assertThat(header.getString("commit")).isEqualTo("42");
    assertThat(header.getJsonArray("columns").getJsonObject(3).getString("label"))
        .isEqualTo("TMPF");
    for (int row : new int[] {0, 255, 256, 8_191}) {
      JsonObject told = new JsonObject(lines.get(1 + row));
      assertThat(told.getString("station")).isEqualTo(batch.stationAt(row).station());
      var temperature = (ColumnVector.Decimals) batch.columns().get(3);
      byte state = temperature.states()[row];
      assertThat(told.getValue("TMPF"))
          .isEqualTo(
              state < 0
                  ? null
                  : BigDecimal.valueOf(temperature.unscaled()[row], state).doubleValue());
      assertThat(told.getString("time")).isEqualTo(Timestamps.format(batch.timeMicros()[row]));
    }
    assertThat(new JsonObject(lines.get(lines.size() - 1)).getJsonObject("end").getMap())
        .containsKey("sources");
  }

  @Test
  void rowsAreLines() throws Exception {
    try (var port = new PublicPort(ALL)) {
      answersRows(port, port.node);
      port.node.failAfter = 1;
      assertThatThrownBy(() -> json(port, "Query", "{}")).hasRootCauseInstanceOf(IOException.class);
    }
  }

  @Test
  void versionsTellWhereTheyComeFrom() throws Exception {
    Random random = new Random(4);
    AnswerBatch versions;
    do {
      versions = RandomBatches.answer(random, 300, VariableDictionary.mesowest());
    } while (versions.origin() == null);
    var rows = new RowLines();
    var header = ResponseCodec.header(new AnswerHeader(9, VariableDictionary.mesowest()));
    assertThat(rows.of(header.toByteArray()).next().toString()).startsWith("{\"header\":");
    var text = new StringBuilder();
    rows.of(BatchCodec.queryResponse(versions, Quality.KEEP).getBytes())
        .forEachRemaining(text::append);
    List<String> lines = text.toString().lines().toList();
    assertThat(lines).hasSize(300);
    assertThat(lines.get(0))
        .contains("\"commit\":7,\"commit_time\":", "\"source\":\"file\",\"licence\":\"CC0-1.0\"");
    assertThat(lines.get(299)).contains("\"commit\":9,");
  }

  /** Posts by hand, without reading the answer. */
  private static void post(Socket socket, String method, String headers, String body)
      throws IOException {
    socket
        .getOutputStream()
        .write(
            ("POST %s%s HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\n%s\r\n%s"
                    .formatted(SERVICE, method, headers, body))
                .getBytes(StandardCharsets.US_ASCII));
  }

  private static void endless(PublicPort port) {
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches =
        Collections.nCopies(10_000, RandomBatches.mesowest(new Random(1), 8_192, 0));
  }

  @Test
  void aReaderOfLinesThatDoesNotReadHoldsTheNodeBack() throws Exception {
    try (var port = new PublicPort(ALL);
        var socket = new Socket("127.0.0.1", port.port)) {
      endless(port);
      post(socket, "Query", "content-length: 2\r\n", "{}");
      assertThat(socket.getInputStream().read()).isEqualTo('H');
      FakeNode.Stream stream = port.node.streams.get(0);
      assertThat(port.plateau(stream.handedOut::get)).isLessThan(100);
      socket.close();
      PublicPort.eventually("the answer is closed", () -> stream.closed);
    }
  }

  @Test
  void anAnswerThatNobodyReadsIsLetGoOfAtItsDeadline() throws Exception {
    try (var port = new PublicPort(ALL);
        var socket = new Socket("127.0.0.1", port.port)) {
      endless(port);
      post(socket, "Query", "grpc-timeout: 3600S\r\ncontent-length: 2\r\n", "{}");
      assertThat(socket.getInputStream().read()).isEqualTo('H');
      port.plateau(port.node.streams.get(0).handedOut::get);
      assertThat(port.guard.calls().taken()).isEqualTo(1);
      port.timers.fire(Duration.ofHours(1));
      PublicPort.eventually("the place is free", () -> port.guard.calls().taken() == 0);
      PublicPort.eventually("the connection is closed", () -> port.guard.connections().size() == 0);
    }
  }

  @Test
  void anIncompleteRequestCountsAsACall() throws Exception {
    try (var port = new PublicPort(ALL);
        var socket = new Socket("127.0.0.1", port.port)) {
      post(socket, "Query", "content-length: 500\r\n", "{");
      PublicPort.eventually("it is counted", () -> port.guard.calls().taken() == 1);
    }
  }

  @Test
  void aRequestThatStaysIncompleteIsCancelledAndNoLongerCounts() throws Exception {
    PortLimits usual = PortLimits.of(Runtime.getRuntime().maxMemory());
    var limits =
        new PortLimits(
            usual.connectionsMax(),
            usual.callsMax(),
            usual.firstRequestMillis(),
            400,
            usual.idleMillis(),
            usual.unfinishedBytesMax(),
            usual.stalledMillis());
    try (var port = new PublicPort(ALL, 1, 0, limits);
        var socket = new Socket("127.0.0.1", port.port)) {
      post(socket, "Query", "content-length: 500\r\n", "{");
      socket.setSoTimeout(30_000);
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
      PublicPort.eventually("it no longer counts", () -> port.guard.calls().taken() == 0);
    }
  }

  @Test
  void countsAndSeveralCallsOfOneConnection() throws Exception {
    try (var port = new PublicPort(ALL)) {
      for (int i = 0; i < 3; i++) {
        assertThat(json(port, "Query", "{\"countOnly\": true}").body())
            .isEqualTo("{\"header\":{\"commit\":\"42\",\"count\":\"7\"}}\n");
      }
      assertThat(port.guard.connections().size()).isEqualTo(1);

      json(port, "Query", "{\"countOnly\": true, \"selection\": {\"fromUs\": 5}}");
      assertThat(port.node.counts.get(3).range())
          .isEqualTo(new TimeRange(5, TimeRange.ALL.toMicros()));
    }
  }

  @Test
  void aMethodThatTakesAStreamTakesLines() throws Exception {
    try (var port = new PublicPort(ALL)) {
      String data = Base64.getEncoder().encodeToString("rows".getBytes(StandardCharsets.US_ASCII));
      HttpResponse<String> put =
          json(
              port,
              "Put",
              "{\"header\": {\"source\": \"garden\"}}\n\n{\"data\": \"" + data + "\"}\n");
      assertThat(put.body()).startsWith("{");
      assertThat(put.statusCode()).isEqualTo(200);
      assertThat(port.node.puts).hasSize(1);
      assertThat(port.node.puts.get(0).bytes)
          .containsExactly("rows".getBytes(StandardCharsets.US_ASCII));
    }
  }

  @Test
  void whatIsWrongIsNamed() throws Exception {
    try (var port = new PublicPort(ALL)) {
      HttpResponse<String> unknown = json(port, "Days", "{\"fromUs\": 0, \"until\": 1}");
      assertThat(unknown.statusCode()).isEqualTo(400);
      assertThat(unknown.body()).contains("mesohub.v1.DaysRequest", "until");
      assertThat(json(port, "Days", " ".repeat(70_000)).statusCode()).isEqualTo(413);
      assertThat(
              json(port, "Delete", "{\"selection\": {\"toUs\": 1}}\n{\"dryRun\": true}")
                  .statusCode())
          .isEqualTo(400);
      assertThat(port.node.deletes).isEmpty();
      var plain =
          request(port, SERVICE + "Delete").POST(HttpRequest.BodyPublishers.ofString("{}")).build();
      assertThat(CLIENT.send(plain, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(415);
      var forged =
          request(port, SERVICE + "Days")
              .header("content-type", "application/json")
              .header(ProxyHeaders.PROXIED_BY, "n1")
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build();
      assertThat(CLIENT.send(forged, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(403);
    }
  }

  @Test
  void tokensCountAndPagesOfElsewhereMayOnlyRead() throws Exception {
    var principals =
        Principals.of(List.of(new Principals.Token("reader", "r-secret", Set.of(Right.READ))));
    try (var port = new PublicPort(principals)) {
      assertThat(json(port, "Days", "{}").statusCode()).isEqualTo(401);
      for (String method : List.of("Days", "Delete")) {
        var asked =
            request(port, SERVICE + method)
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .header("origin", "https://example.org")
                .header("access-control-request-method", "POST")
                .build();
        var answer = CLIENT.send(asked, HttpResponse.BodyHandlers.ofString());
        assertThat(
                answer
                    .headers()
                    .firstValue("access-control-allow-headers")
                    .filter(headers -> headers.contains("content-type"))
                    .isPresent())
            .as(method)
            .isEqualTo(method.equals("Days"));
      }
    }
  }
}
