package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.grpc.client.GrpcClientResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;

/** What clients together may take of the public port, with small limits. */
class PortLimitsIT {
  private static final String PUT = "/mesohub.v1.ObservationService/Put";
  private static final String TABLE = "/erddap/tabledap/observations.csv";
  private static final byte[] ASK =
      "GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1);

  /** A message without any fields. */
  private static final byte[] EMPTY = new byte[5];

  private static final int CONNECTIONS = 40;
  private static final int CALLS = 50;
  private static final int UNFINISHED = 2 << 20;

  /** A time limit that no test reaches, in milliseconds. */
  private static final long NEVER = 600_000;

  /** A time limit that a test waits for, and that nothing has to beat, in milliseconds. */
  private static final long SOON = 400;

  private PublicPort port;
  private HttpClient client;

  private static PortLimits limits(
      long firstRequestMillis, long nextRequestMillis, long stalledMillis) {
    return new PortLimits(
        CONNECTIONS,
        CALLS,
        firstRequestMillis,
        nextRequestMillis,
        NEVER,
        UNFINISHED,
        stalledMillis);
  }

  private void open(PortLimits limits) throws Exception {
    port = new PublicPort(Principals.of(List.of()), 2, 0, limits);
    connectClient();
  }

  private void connectClient() {
    client =
        port.vertx.createHttpClient(
            new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false));
  }

  @AfterEach
  void close() throws Exception {
    port.close();
  }

  @Test
  void connections_that_send_no_request_in_time_are_closed() throws Exception {
    open(limits(SOON, NEVER, NEVER));
    List<String> openings =
        List.of(
            "",
            "P",
            "PRI * HTTP/2.0\r\n",
            "GET /health/live HTTP/1.1\r\nHost: x\r\nX: ",
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    List<Socket> sockets = new ArrayList<>();
    for (String opening : openings) {
      sockets.add(connect(opening));
    }
    for (int i = 0; i < sockets.size(); i++) {
      readToEnd(sockets.get(i), "connection that began with " + openings.get(i));
    }
  }

  @Test
  void a_connection_that_sends_its_headers_bit_by_bit_is_closed() throws Exception {
    open(limits(SOON, NEVER, NEVER));
    try (Socket socket = connect("GET /health/live HTTP/1.1\r\nHost: x\r\n")) {
      boolean refused = false;
      for (int i = 0; i < 100 && !refused; i++) {
        Thread.sleep(100);
        try {
          socket.getOutputStream().write('x');
          refused = socket.getInputStream().available() == 0 && ended(socket);
        } catch (IOException e) {
          refused = true;
        }
      }
      assertThat(refused).isTrue();
    }
  }

  @Test
  @Tag("long")
  void a_connection_that_has_sent_a_request_may_be_idle() throws Exception {
    open(limits(10_000, SOON, SOON));
    assertThat(status(send(EMPTY))).isEqualTo("3");
    PublicPort.eventually("one is open", () -> port.guard.connections().size() == 1);
    Thread.sleep(11_000);
    assertThat(port.guard.connections().size()).isOne();
    assertThat(status(send(EMPTY))).isEqualTo("3");
    assertThat(port.guard.connections().size()).isOne();
  }

  @Test
  void connections_beyond_a_hosts_share_are_closed_and_others_served() throws Exception {
    open(limits(NEVER, NEVER, NEVER));
    assertThat(status(send(EMPTY))).isEqualTo("3");
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < 2 * CONNECTIONS; i++) {
      sockets.add(connect("GET / HTTP/1.1\r\nHost: x\r\n\r\n"));
    }
    PublicPort.eventually(
        "the share is taken", () -> port.guard.connections().size() == CONNECTIONS * 4 / 5);
    assertThat(status(send(EMPTY))).isEqualTo("3");
    try (var other = new Socket("127.0.0.1", port.port, InetAddress.getByName("127.0.0.2"), 0)) {
      other.getOutputStream().write(ASK);
      assertThat(other.getInputStream().read()).isEqualTo('H');
    }
    long beyond = sockets.size() + 1 - CONNECTIONS * 4 / 5;
    PublicPort.eventually(
        "the others are closed",
        () -> sockets.stream().filter(PortLimitsIT::ended).count() == beyond);
    for (Socket socket : sockets) {
      socket.close();
    }
    PublicPort.eventually("all are gone", () -> port.guard.connections().size() == 1);
  }

  @Test
  void a_connection_by_http1_that_sends_no_further_request_is_closed() throws Exception {
    open(limits(NEVER, SOON, NEVER));
    Socket socket = connect(new String(ASK, StandardCharsets.ISO_8859_1));
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    readToEnd(socket, "connection that was answered");
    PublicPort.eventually("it is gone", () -> port.guard.connections().size() == 0);
  }

  /** Vert.x alone would wait for ever until they have been read. */
  @Test
  void a_connection_whose_answers_nobody_reads_is_closed() throws Exception {
    open(limits(NEVER, SOON, SOON));
    String ask = "GET /pages/outlines.json HTTP/1.1\r\nHost: x\r\n\r\n";
    try (Socket idle = connect(ask.repeat(100))) { // more than sockets take by themselves
      assertThat(idle.getInputStream().read()).isEqualTo('H');
      PublicPort.eventually("it is closed", () -> port.guard.connections().size() == 0);
    }
  }

  /** By a window of zero it takes headers only, and no answer ever ends. */
  private HttpClient stingy() {
    return port.vertx.createHttpClient(
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setInitialSettings(new Http2Settings().setInitialWindowSize(0)));
  }

  @Test
  void answers_that_nobody_takes_keep_their_places_until_they_are_cut() throws Exception {
    open(limits(NEVER, NEVER, SOON));
    HttpClient stingy = stingy();
    var page = new RequestOptions().setHost("127.0.0.1").setPort(port.port).setURI("/");
    RequestOptions ping = options().setURI("/grpcComm.CommunicationService/ping");
    for (RequestOptions ask : List.of(page, ping)) {
      port.timers.pausePeriodic(true); // the sweep that resets unread streams
      List<Future<HttpClientResponse>> answers = new ArrayList<>();
      for (int i = 0; i < 2 * CALLS; i++) {
        answers.add(
            stingy
                .request(ask)
                .compose(
                    request -> ask == page ? request.send() : request.send(Buffer.buffer(EMPTY))));
      }
      int refused = 0;
      for (Future<HttpClientResponse> each : answers) {
        HttpClientResponse answer = PublicPort.await(each);
        refused +=
            answer.statusCode() == 429 || "8".equals(answer.getHeader("grpc-status")) ? 1 : 0;
      }
      assertThat(refused).isPositive();
      assertThat(port.guard.calls().taken()).isEqualTo(2 * CALLS - refused);
      port.timers.pausePeriodic(false);
      PublicPort.eventually("the others are cut", () -> port.guard.calls().taken() == 0);
    }
  }

  @Test
  void unfinished_messages_of_all_calls_together_are_bounded() throws Exception {
    open(limits(NEVER, NEVER, NEVER));
    byte[] begun = new byte[512 << 10];
    begun[1] = 0;
    begun[2] = 0x20; // of 2 MiB
    List<HttpClientRequest> requests = new ArrayList<>();
    List<Future<String>> statuses = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      HttpClientRequest request = PublicPort.await(client.request(options()));
      statuses.add(answer(request));
      request.setChunked(true).write(Buffer.buffer(begun));
      requests.add(request);
    }
    PublicPort.eventually(
        "calls are refused", () -> statuses.stream().filter(Future::isComplete).count() >= 4);
    assertThat(port.guard.unfinished().taken()).isLessThanOrEqualTo(UNFINISHED);
    assertThat(statuses.stream().filter(Future::isComplete).map(Future::result))
        .allMatch(status -> status.equals("8"));
    for (HttpClientRequest request : requests) {
      request.reset(8);
    }
    PublicPort.eventually("all is let go", () -> port.guard.unfinished().taken() == 0);
    assertThat(status(send(EMPTY))).isEqualTo("3");
  }

  /** Opens the port of a node that does not lead. */
  private void relay(PortLimits limits) throws Exception {
    var leadership = new FakeLeadership();
    port =
        new PublicPort(
            Principals.of(List.of()),
            2,
            0,
            limits,
            new RelayOptions("n2", leadership, age -> false, null));
    leadership.leads(
        InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null).member());
    connectClient();
  }

  /** Each waits for its first message. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void calls_beyond_a_clients_share_are_refused_and_those_of_others_are_not(boolean relayed)
      throws Exception {
    PortLimits limits = limits(NEVER, NEVER, NEVER);
    if (relayed) {
      relay(limits);
    } else {
      open(limits);
    }
    List<HttpClientRequest> requests = new ArrayList<>();
    List<Future<String>> statuses = new ArrayList<>();
    for (int i = 0; i < 2 * CALLS; i++) {
      HttpClientRequest request = PublicPort.await(client.request(options()));
      statuses.add(answer(request));
      request.setChunked(true).sendHead();
      requests.add(request);
    }
    PublicPort.eventually(
        "the rest is refused",
        () -> statuses.stream().filter(Future::isComplete).count() == 2 * CALLS - CALLS * 4 / 5);
    assertThat(statuses.stream().filter(Future::isComplete).map(Future::result))
        .allMatch(status -> status.equals("8"));
    assertThat(port.guard.calls().tryTake("somebody else", 1)).isTrue();
    port.guard.calls().give("somebody else", 1);
    for (HttpClientRequest request : requests) {
      request.reset(8);
    }
    PublicPort.eventually("all is let go", () -> port.guard.calls().taken() == 0);
    assertThat(status(send(EMPTY))).isEqualTo("3");
  }

  @Test
  void readers_that_stop_reading_hold_a_few_batches_and_are_cut_after_a_while() throws Exception {
    open(limits(NEVER, NEVER, SOON));
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches = Collections.nCopies(500, RandomBatches.mesowest(new Random(1), 8_192, 0));
    for (int i = 0; i < 30; i++) {
      var query = port.request(ObservationServiceGrpcClient.Query);
      query.response().onSuccess(GrpcClientResponse::pause);
      query.end(QueryRequest.getDefaultInstance());
    }
    PublicPort.eventually("all have begun", () -> port.node.streams.size() == 30);
    PublicPort.eventually(
        "all are cut", () -> port.node.streams.stream().allMatch(stream -> stream.closed));
    assertThat(port.node.streams).allMatch(stream -> stream.handedOut.get() < 100);
  }

  /** The leader has sent its whole answer, and forgotten the call. */
  @Test
  void what_a_client_leaves_unread_of_a_leaders_answer_is_let_go_after_a_while() throws Exception {
    relay(limits(NEVER, NEVER, SOON));
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches = List.of(RandomBatches.mesowest(new Random(1), 2_000, 0));
    for (int i = 0; i < 30; i++) {
      var query = port.request(ObservationServiceGrpcClient.Query);
      query.response().onSuccess(GrpcClientResponse::pause);
      query.end(QueryRequest.getDefaultInstance());
    }
    PublicPort.eventually(
        "the leader is done with some",
        () -> port.node.streams.stream().anyMatch(stream -> stream.handedOut.get() == 1));
    PublicPort.eventually("all are let go", () -> port.guard.calls().taken() == 0);
  }

  @Test
  void a_table_of_a_leader_that_nobody_takes_is_let_go_after_a_while() throws Exception {
    relay(limits(NEVER, NEVER, SOON));
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches = List.of(RandomBatches.mesowest(new Random(1), 2_000, 0));
    var table = new RequestOptions().setHost("127.0.0.1").setPort(port.port).setURI(TABLE);
    HttpClientResponse answer =
        PublicPort.await(stingy().request(table).compose(HttpClientRequest::send));
    assertThat(answer.statusCode()).isEqualTo(200);
    PublicPort.eventually("it is let go", () -> port.guard.calls().taken() == 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET " + TABLE + " HTTP/1.1\r\nhost: x\r\n\r\n",
        "POST /mesohub.v1.ObservationService/Query HTTP/1.1\r\nhost: x\r\ncontent-length: 5\r\n"
            + "content-type: application/grpc-web+proto\r\n\r\n\0\0\0\0\0"
      })
  void a_connection_that_leaves_a_leaders_answer_unread_is_closed(String ask) throws Exception {
    relay(limits(NEVER, NEVER, SOON));
    port.node.columns = VariableDictionary.mesowest();
    port.node.batches = Collections.nCopies(500, RandomBatches.mesowest(new Random(1), 8_192, 0));
    try (Socket idle = connect(ask)) {
      assertThat(idle.getInputStream().read()).isEqualTo('H');
      PublicPort.eventually("it is closed", () -> port.guard.connections().size() == 0);
    }
  }

  private RequestOptions options() {
    return new RequestOptions()
        .setMethod(HttpMethod.POST)
        .setHost("127.0.0.1")
        .setPort(port.port)
        .setURI(PUT)
        .putHeader("content-type", "application/grpc");
  }

  private Future<String> send(byte[] body) throws Exception {
    HttpClientRequest request = PublicPort.await(client.request(options()));
    Future<String> status = answer(request);
    request.end(Buffer.buffer(body));
    return status;
  }

  private static Future<String> answer(HttpClientRequest request) {
    return request
        .response()
        .compose(response ->
            response
                .end()
                .map(ended -> {
                  String trailer = response.trailers().get("grpc-status");
                  return trailer != null ? trailer : response.getHeader("grpc-status");
                }));
  }

  private static String status(Future<String> status) throws Exception {
    return PublicPort.await(status);
  }

  private Socket connect(String opening) throws IOException {
    var socket = new Socket("127.0.0.1", port.port);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(opening.getBytes(StandardCharsets.ISO_8859_1));
    return socket;
  }

  /** Reads what has arrived; true if the node has closed the connection. */
  private static boolean ended(Socket socket) {
    try {
      socket.setSoTimeout(1);
      socket.getInputStream().readAllBytes();
      return true;
    } catch (java.net.SocketTimeoutException e) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  /** Fails when the node does not close the connection. */
  private static void readToEnd(Socket socket, String what) throws IOException {
    try (socket) {
      socket.getInputStream().readAllBytes();
    } catch (java.net.SocketTimeoutException e) {
      throw new AssertionError("still open: " + what, e);
    } catch (IOException reset) {
      // as good as closed
    }
  }
}
