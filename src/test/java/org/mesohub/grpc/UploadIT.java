package org.mesohub.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.grpc.PublicPort.await;
import static org.mesohub.grpc.PublicPort.eventually;

import com.google.protobuf.ByteString;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Right;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/** {@code /observations} of a public port, byte by byte as clients send it. */
class UploadIT {
  private static final String POST = "POST /observations HTTP/1.1";
  private static final String ROWS = "a,b\n1,2\n";
  private static final String CHUNKED = "Transfer-Encoding: chunked";
  private static final String EXPECT = "Expect: 100-continue";
  private static final String UPGRADE =
      "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk";
  private static final int MIB = 1 << 20;

  private PublicPort port;

  /** The head in lower case. */
  private record Reply(int status, String head, String body) {
    String error() {
      return new JsonObject(body).getString("error");
    }
  }

  PublicPort made(Principals principals) throws Exception {
    return new PublicPort(principals);
  }

  @BeforeEach
  void open() throws Exception {
    port = made(Principals.of(List.of()));
  }

  @AfterEach
  void close() throws Exception {
    port.close();
  }

  @Test
  void theBodyArrivesUnchangedByEveryVersionAndFraming() throws Exception {
    for (int size : List.of(1, 32 << 10, (32 << 10) + 1, 3 * MIB + 17)) {
      byte[] file = new byte[size];
      new Random(size).nextBytes(file);
      for (String line : List.of(POST, "PUT /observations/a.dat HTTP/1.0")) {
        try (Socket socket = start(line, "Content-Length: " + size)) {
          socket.getOutputStream().write(file);
          assertStored(read(socket).status(), file);
        }
      }
      try (Socket socket = start(POST, CHUNKED)) {
        var random = new Random(size);
        for (int at = 0, length; at < size; at += length) {
          length = Math.min(size - at, 1 + random.nextInt(50_000));
          write(socket, Integer.toHexString(length) + "\r\n");
          socket.getOutputStream().write(file, at, length);
          write(socket, "\r\n");
        }
        write(socket, "0\r\n\r\n");
        assertStored(read(socket).status(), file);
      }
      HttpClient client = http2();
      assertStored(
          await(request(client).send(Buffer.buffer(file)).map(response -> response.statusCode())),
          file);
      await(client.close());
    }
  }

  @Test
  void theReportHasTheFieldsOfPutAndTheConnectionIsReusable() throws Exception {
    try (Socket socket = start("PUT /observations/a%20b.dat HTTP/1.1", "Content-Length: 1")) {
      write(socket, "x");
      var report = new JsonObject(read(socket).body());
      assertThat(report.getValue("stored")).isEqualTo(3);
      assertThat(report.getString("file")).isEqualTo("a b.dat");
      assertThat(report.fieldNames()).contains("putId", "rejectedCells", "notes", "warnings");

      write(socket, POST + "\r\nHost: localhost\r\nContent-Length: 1\r\n\r\ny");
      assertStored(read(socket).status(), new byte[] {'y'});
    }
    String counted =
        "mesohub_http_requests_seconds_count{interface=\"observations\",status=\"200\"} 2";
    eventually("both are counted", () -> port.registry.scrape().contains(counted));
  }

  @Test
  void aMappingOfFiveKilobytesFitsTheUrlAndALongerUrlIsExplained() throws Exception {
    String mapping = "°;".repeat(1_700);
    String line = "POST /observations?mapping=%s HTTP/1.1";
    assertThat(post(line.formatted(URLEncoder.encode(mapping, UTF_8))).status()).isEqualTo(200);
    assertThat(lastPut().options.hints().mapping()).isEqualTo(mapping);

    Reply tooLong = post(line.formatted("x".repeat(17_000)));
    assertThat(tooLong.status()).isEqualTo(414);
    assertThat(tooLong.error()).contains("mapping");
  }

  @Test
  void rejectedRowsFailTheUploadIfNoneWasReadOrItIsStrict() throws Exception {
    port.node.outcome = FakeNode.outcome(2, 0, 0, 1);
    assertThat(post(POST).status()).isEqualTo(200);
    Reply strict = post("POST /observations?strict HTTP/1.1");
    assertThat(strict.status()).isEqualTo(422);
    assertThat(strict.error()).contains("the others were stored");

    port.node.outcome = FakeNode.outcome(0, 0, 0, 5);
    Reply none = post(POST);
    assertThat(none.status()).isEqualTo(422);
    assertThat(none.body()).contains("no row could be read", "no time");
  }

  @Test
  void aFileWithoutItsLineBreaksIsNotReportedAsAnEmptySuccess() throws Exception {
    port.node.outcome = FakeNode.outcome(0, 0, 0, 0);
    String form = "Content-Type: application/x-www-form-urlencoded";
    assertThat(post(POST, form).status()).isEqualTo(200);
    try (Socket socket = start(POST, form, "Content-Length: 6")) {
      write(socket, "a,b1,2");
      Reply reply = read(socket);
      assertThat(reply.status()).isEqualTo(422);
      assertThat(reply.error()).contains("--data-binary");
    }
  }

  @Test
  void everyFailureHasItsStatus() throws Exception {
    Map<Reason, Integer> statuses =
        Map.of(
            Reason.INVALID, 400,
            Reason.TOKEN_CONFLICT, 409,
            Reason.TOKEN_EXPIRED, 412,
            Reason.TOO_LARGE, 413,
            Reason.OVERLOADED, 429,
            Reason.INTERNAL, 500,
            Reason.UNAVAILABLE, 503,
            Reason.INDETERMINATE, 504);
    for (var expected : statuses.entrySet()) {
      port.node.failure = new ApiException(expected.getKey(), "the cause");
      Reply reply = post(POST);
      assertThat(reply.status()).as("%s", expected.getKey()).isEqualTo(expected.getValue());
      assertThat(reply.error()).isNotEmpty();
      assertThat(reply.head().contains("retry-after: 1"))
          .isEqualTo(Set.of(429, 503, 504).contains(reply.status()));
    }
  }

  @Test
  void whatIsNoRawFileIsRefusedWithTheRemedy() throws Exception {
    Reply multipart = post(POST, "Content-Type: multipart/form-data; boundary=x");
    assertThat(multipart.status()).isEqualTo(415);
    assertThat(multipart.error()).contains("curl --data-binary @FILE");
    assertThat(post(POST, "Content-Encoding: br").status()).isEqualTo(415);
    assertThat(post(POST, "Content-Range: bytes 8-15/16").status()).isEqualTo(400);
    assertThat(post("GET /observations HTTP/1.1").head()).contains(" 405 ", "allow: post, put");
    try (Socket socket = start("POST /observations HTTP/1.0")) {
      assertThat(read(socket).status()).isEqualTo(411);
    }
    for (String framing : List.of("Content-Length: 0", CHUNKED + "\r\n\r\n0")) {
      try (Socket socket = start(POST, framing)) {
        assertThat(read(socket).error()).startsWith("the body is empty");
      }
    }
    assertThat(port.node.puts).noneMatch(put -> put.finished);
  }

  @Test
  void theBodyIsRequestedOnlyIfTheHeadersAreAccepted() throws Exception {
    try (Socket socket = start(POST, EXPECT, UPGRADE, "Content-Length: 1")) {
      assertThat(read(socket).status()).isEqualTo(100);
      write(socket, "x");
      assertStored(read(socket).status(), new byte[] {'x'});
    }
    try (Socket socket = start("POST /observations?zone=Mars HTTP/1.1", EXPECT, CHUNKED)) {
      assertThat(read(socket).head()).contains(" 400 ", "connection: close");
    }
  }

  @Test
  void anUploadThatBreaksOffIsCancelled() throws Exception {
    String part = "x".repeat(100_000);
    for (String upgrade : List.of("Accept: */*", UPGRADE)) {
      try (Socket socket = start(POST, upgrade, "Content-Length: 100001")) {
        writeUntilOpen(socket, part);
      }
      assertCancelled();
      try (Socket socket = start(POST, upgrade, CHUNKED)) {
        writeUntilOpen(socket, "186a0\r\n" + part + "\r\n");
        socket.shutdownOutput();
        assertCancelled();
      }
      try (Socket socket = start(POST, upgrade, CHUNKED)) {
        writeUntilOpen(socket, "186a0\r\n" + part + "\r\n");
        write(socket, "no length\r\n");
        assertCancelled();
      }
    }
    HttpClient client = http2();
    for (boolean reset : List.of(true, false)) {
      int before = port.node.puts.size();
      HttpClientRequest request = request(client).putHeader("content-length", "100001");
      request.write(part);
      eventually("the put is open", () -> port.node.puts.size() > before);
      if (reset) {
        request.reset(0);
      } else {
        request.end();
      }
      assertCancelled();
    }
    await(client.close());
    eventually("every slot is free", () -> port.guard.calls().taken() == 0);
  }

  @Test
  void aClientIsPausedWhileTheNodeIsBusy() throws Exception {
    Promise<Void> gate = Promise.promise();
    port.node.gate = gate.future();
    var written = new AtomicLong();
    try (Socket socket = start(POST, UPGRADE, "Content-Length: " + 36 * MIB)) {
      var sending = CompletableFuture.runAsync(() -> writeMebibytes(socket, 36, written));
      eventually("the put is open", () -> !port.node.puts.isEmpty());
      assertThat(port.plateau(() -> 1 + written.get()) - 1).isLessThan(32);

      port.node.gate = null;
      gate.complete();
      sending.get(60, TimeUnit.SECONDS);
      assertStored(read(socket).status(), new byte[36 * MIB]);
      assertThat(lastPut().overlapped).isFalse();
    }
  }

  @Test
  void anEarlyErrorReachesAClientThatReadsAtOnceOrOnlyAfterSending() throws Exception {
    port.node.failure = new ApiException(Reason.INVALID, "no such format");
    try (Socket socket = start(POST, "Content-Length: " + 32 * MIB)) {
      writeMebibytes(socket, 1, new AtomicLong());
      assertThat(read(socket).error()).isEqualTo("no such format");
    }
    for (String line :
        List.of(POST, "POST /observations HTTP/1.0", "PUT /observations?x HTTP/1.0")) {
      try (Socket socket = start(line, "Connection: close", "Content-Length: " + 32 * MIB)) {
        CompletableFuture.runAsync(() -> writeMebibytes(socket, 32, new AtomicLong()))
            .get(60, TimeUnit.SECONDS);
        assertThat(read(socket).status()).isEqualTo(400);
      }
    }
  }

  @Test
  void aTokenIsBearerOrBasicAndNeedsTheRightToPut() throws Exception {
    requireTokens();
    Reply without = post(POST);
    assertThat(without.head()).contains(" 401 ", "www-authenticate: basic realm=");
    assertThat(post(POST, basic("any:wrong")).status()).isEqualTo(401);
    assertThat(post(POST, "Authorization: Bearer reads").status()).isEqualTo(403);
    assertThat(
            post("POST /observations/a.csv?replace HTTP/1.1", "Authorization: Bearer pu:ts")
                .status())
        .as("replacing needs the right to delete")
        .isEqualTo(403);
    assertThat(post(POST, "mesohub-principal: logger", "mesohub-rights: put").status())
        .isEqualTo(401);
    assertThat(port.node.puts).isEmpty();

    for (String header : List.of("Authorization: Bearer pu:ts", basic("any:pu:ts"))) {
      assertThat(post(POST, header).status()).isEqualTo(200);
      assertThat(lastPut().options.principal()).isEqualTo("logger");
    }
  }

  @Test
  void aPageOfAnotherOriginCannotWriteWithoutTokensOrWithCachedCredentials() throws Exception {
    assertPagesAreRefused("Accept: */*");
    requireTokens();
    assertPagesAreRefused(basic("any:pu:ts"));
  }

  private void assertPagesAreRefused(String credentials) throws Exception {
    for (String page :
        List.of(
            "Origin: https://other.example",
            "Origin: null",
            "Origin: http://localhost:3000",
            "Origin: https://localhost\r\nSec-Fetch-Site: cross-site",
            "Referer: https://other.example/localhost")) {
      for (String type : List.of("text/plain", "application/x-www-form-urlencoded")) {
        assertThat(post(POST, credentials, page, "Content-Type: " + type).status())
            .as(page)
            .isEqualTo(403);
        Reply call =
            post(
                "POST /mesohub.v1.ObservationService/Put HTTP/1.1",
                credentials,
                page,
                "Content-Type: " + type);
        assertThat(call.status()).isIn(403, 415);
      }
    }
    String[] preflight = {"Origin: http://localhost:3000", "Access-Control-Request-Method: POST"};
    assertThat(post("OPTIONS /observations HTTP/1.1", preflight).head())
        .doesNotContain("access-control");
    assertThat(post("OPTIONS /mesohub.v1.ObservationService/Put HTTP/1.1", preflight).head())
        .doesNotContainPattern("allow-headers:.*content-type");
    assertThat(port.node.puts).isEmpty();

    assertThat(post(POST, credentials, "Origin: http://localhost").status()).isEqualTo(200);
  }

  @Test
  void aLongErrorArrivesWholeOrIsCutToWhatTheClientTakes() throws Exception {
    String usual = "column 'Temp (°F)' = air_temperature, +02:00, 5 %\n".repeat(120);
    String cyrillic = "Температура = ?\n".repeat(230);
    String endless = "温度 🌡\n".repeat(20_000);
    assertThat(usual.getBytes(UTF_8).length).isGreaterThan(6_000);

    assertThat(httpError(usual)).isEqualTo(usual);
    assertThat(httpError(cyrillic)).isEqualTo(cyrillic);
    assertCut(httpError(endless), endless);
    assertThat(grpcError(usual, 8 << 10)).isEqualTo(usual);
    assertCut(grpcError(cyrillic, 8 << 10), cyrillic);
    assertThat(grpcError(cyrillic, 32 << 10)).isEqualTo(cyrillic);
    assertCut(grpcError(endless, 32 << 10), endless);
    assertCut(grpcError(endless, 4 << 10), endless);
  }

  private static void assertCut(String received, String sent) {
    assertThat(received).endsWith("…").hasSizeGreaterThan(500);
    assertThat(sent).startsWith(received.substring(0, received.length() - 1));
  }

  private String httpError(String message) throws IOException {
    port.node.failure = new ApiException(Reason.INVALID, message);
    return post(POST).error();
  }

  private String grpcError(String message, int headerBytesMax) throws Exception {
    port.node.failure = new ApiException(Reason.INVALID, message);
    GrpcClient client =
        GrpcClient.client(
            port.vertx,
            new GrpcClientOptions(),
            http2Options()
                .setInitialSettings(new Http2Settings().setMaxHeaderListSize(headerBytesMax)));
    PublicPort.Outcome<PutResponse> outcome =
        PublicPort.call(
            await(client.request(port.address, ObservationServiceGrpcClient.Put)),
            List.of(
                PutRequest.newBuilder().setHeader(PutHeader.getDefaultInstance()).build(),
                PutRequest.newBuilder().setData(ByteString.copyFromUtf8(ROWS)).build()));
    await(client.close());
    assertThat(outcome.status()).isEqualTo(GrpcStatus.INVALID_ARGUMENT);
    return outcome.message();
  }

  private void requireTokens() throws Exception {
    port.close();
    port =
        made(
            Principals.of(
                List.of(
                    new Principals.Token("logger", "pu:ts", Set.of(Right.PUT)),
                    new Principals.Token("reader", "reads", Set.of(Right.READ)))));
  }

  private static String basic(String pair) {
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
  }

  private FakeNode.Put lastPut() {
    return port.node.puts.get(port.node.puts.size() - 1);
  }

  private void assertStored(int status, byte[] file) {
    assertThat(status).isEqualTo(200);
    var received = new ByteArrayOutputStream();
    lastPut().bytes.forEach(received::writeBytes);
    assertThat(Arrays.mismatch(received.toByteArray(), file)).isEqualTo(-1);
    assertThat(lastPut().finished).isTrue();
  }

  private void assertCancelled() throws InterruptedException {
    eventually("the put is cancelled", () -> lastPut().cancelled);
    assertThat(lastPut().finished).isFalse();
  }

  private static HttpClientOptions http2Options() {
    return new HttpClientOptions()
        .setProtocolVersion(HttpVersion.HTTP_2)
        .setHttp2ClearTextUpgrade(false);
  }

  private HttpClient http2() {
    return port.vertx.createHttpClient(http2Options());
  }

  private HttpClientRequest request(HttpClient client) throws Exception {
    return await(client.request(HttpMethod.POST, port.port, "127.0.0.1", "/observations"));
  }

  private Reply post(String line, String... headers) throws IOException {
    try (Socket socket = connect()) {
      write(socket, head(line + "\r\nContent-Length: " + ROWS.length(), headers) + ROWS);
      return read(socket);
    }
  }

  private Socket start(String line, String... headers) throws IOException {
    Socket socket = connect();
    write(socket, head(line, headers));
    return socket;
  }

  private Socket connect() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), port.port);
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static String head(String line, String... headers) {
    var head = new StringBuilder(line + "\r\nHost: localhost\r\n");
    List.of(headers).forEach(header -> head.append(header).append("\r\n"));
    return head + "\r\n";
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  private void writeUntilOpen(Socket socket, String text) throws Exception {
    int before = port.node.puts.size();
    write(socket, text);
    eventually("the put is open", () -> port.node.puts.size() > before);
  }

  private static void writeMebibytes(Socket socket, int count, AtomicLong written) {
    try {
      while (written.get() < count) {
        socket.getOutputStream().write(new byte[MIB]);
        written.incrementAndGet();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reply read(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      assertThat(next).as("the response after '%s'", head).isNotNegative();
      head.append(Character.toLowerCase((char) next));
    }
    String[] length = head.toString().split("content-length: ", 2);
    byte[] body =
        in.readNBytes(length.length < 2 ? 0 : Integer.parseInt(length[1].split("\r", 2)[0]));
    return new Reply(
        Integer.parseInt(head.substring(9, 12)), head.toString(), new String(body, UTF_8));
  }
}
