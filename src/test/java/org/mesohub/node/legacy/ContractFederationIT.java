package org.mesohub.node.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.awaitRows;
import static org.mesohub.node.federation.FederationIT.put;
import static org.mesohub.node.federation.FederationIT.query;
import static org.mesohub.node.federation.FederationIT.status;

import com.google.protobuf.ByteString;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.server.GrpcServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Peer;
import org.mesohub.api.config.NodeConfig.Peer.Dial;
import org.mesohub.grpc.StatusText;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.DateResponse;
import org.mesohub.proto.contract.Dates;
import org.mesohub.proto.contract.EmptyRequest;
import org.mesohub.proto.contract.GetRequest;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.Scope;
import org.mesohub.support.rpc.ServiceTable;

/** What clusters and clients of 2018 get of a cluster that has peers. */
class ContractFederationIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String CLIENT = "external-client";

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final GrpcClient grpc = GrpcClient.client(vertx);
  private final List<NodeFixture> nodes = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    NodeFixture.closeAll(nodes);
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  private NodeFixture start(
      String name, int port, Map<String, Set<String>> closed, List<Peer> peers) {
    var node =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve(name),
                name,
                port,
                new NodeConfig.Federation(peers, PATIENCE, 4, false, closed)));
    nodes.add(node);
    return node;
  }

  private static Peer peer(String name, int port, Dial dial) {
    return new NodeConfig.Peer(
        name, List.of(new HostPort("127.0.0.1", port)), dial, null, null, null, null, false);
  }

  /** The days of {@code FederationIT.query}. */
  private static Request get(String sender) {
    return Request.newBuilder()
        .setFromSender(sender)
        .setGetRequest(
            GetRequest.newBuilder()
                .setQueryParams(
                    QueryParams.newBuilder()
                        .setFromUtc("2018-03-10 00:00:00")
                        .setToUtc("2018-03-11 00:00:00")))
        .build();
  }

  /** Networks of the rows that a sender gets, in their order. */
  private static List<String> networks(NodeFixture node, String sender) {
    return NodeFixture.await(
            node.call(CommunicationServiceGrpcClient.getHandler, List.of(get(sender))))
        .stream()
        .flatMap(response ->
            Stream.of(
                response
                    .getDatFragment()
                    .getData()
                    .toStringUtf8()
                    .split(sender.equals(CLIENT) ? "(?<=\\})," : "\n")))
        .filter(row -> !row.isBlank())
        .map(row ->
            sender.equals(CLIENT)
                ? row.replaceAll("(?s).*\"MNET\" ?: ?\"([0-9]+).*", "$1")
                : row.split(",")[2].replaceAll("\\..*", ""))
        .toList();
  }

  @Test
  void requests_of_clients_are_forwarded_and_those_of_clusters_are_not() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    NodeFixture other = start("b", ports.get(1), Map.of(), List.of());
    put(other, "12", "s2", 0, "2.0");
    NodeFixture node =
        start("a", ports.get(0), Map.of(), List.of(peer("b", ports.get(1), Dial.BOTH)));
    put(node, "11", "s1", 0, "1.0");
    assertThat(networks(node, CLIENT)).containsExactly("11", "12");
    assertThat(networks(node, "c")).containsExactly("11");
  }

  /** Everything a client receives of a call. */
  private record Received<R>(
      List<R> messages, GrpcStatus status, String text, @Nullable String peers) {}

  private <Q, R> Received<R> receive(
      NodeFixture node, ServiceMethod<R, Q> method, Q message, Map<String, String> headers) {
    Promise<Received<R>> done = Promise.promise();
    var messages = new ArrayList<R>();
    vertx.runOnContext(start ->
        grpc.request(SocketAddress.inetSocketAddress(node.port(), "127.0.0.1"), method)
            .compose(request -> {
              request.headers().addAll(headers);
              request.end(message);
              return request.response();
            })
            .onComplete(
                response -> {
                  response.handler(messages::add);
                  response.endHandler(end ->
                      done.complete(
                          new Received<>(
                              messages,
                              response.status(),
                              StatusText.of(response),
                              response.trailers().get("mesohub-peers"))));
                },
                done::fail));
    return NodeFixture.await(done.future());
  }

  private Received<Response> receive(NodeFixture node, String sender) {
    return receive(node, CommunicationServiceGrpcClient.getHandler, get(sender), Map.of());
  }

  private Received<DateResponse> days(NodeFixture node, Map<String, String> headers) {
    return receive(
        node,
        CommunicationServiceGrpcClient.getUniqueDateIds,
        EmptyRequest.getDefaultInstance(),
        headers);
  }

  private static List<String> dates(Received<DateResponse> received) {
    assertThat(received.status).as(received.text).isEqualTo(GrpcStatus.OK);
    return received.messages.get(0).getDatesList().stream().map(Dates::getDate).toList();
  }

  private static String data(Received<Response> received) {
    return received.messages.stream()
        .map(response -> response.getDatFragment().getData().toStringUtf8())
        .collect(Collectors.joining());
  }

  private static void assertIncomplete(Received<Response> received, String cause) {
    Response last = received.messages.get(received.messages.size() - 1);
    assertThat(last.getCode()).isEqualTo(StatusCode.Failed);
    assertThat(last.getMsg()).startsWith("INCOMPLETE").contains(cause);
    assertThat(received.status).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(received.text).contains(cause);
  }

  @Test
  void a_day_split_between_clusters_gives_the_union_with_corrections() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    NodeFixture other = start("b", ports.get(1), Map.of(), List.of());
    NodeFixture node =
        start("a", ports.get(0), Map.of(), List.of(peer("b", ports.get(1), Dial.BOTH)));
    put(node, "11", "s1", 0, "1.5");
    put(node, "11", "s2", 0, "2.5");
    put(other, "11", "s2", 0, "7.5");
    put(other, "11", "s3", 0, "3.5");
    put(other, "11", "s3", 1, "4.5");

    assertThat(dates(days(node, Map.of()))).containsExactly("20180310", "20180311");
    Received<Response> union = receive(node, CLIENT);
    assertThat(data(union))
        .containsSubsequence("s1", "1.5", "s2", "7.5", "s3", "3.5")
        .doesNotContain("2.5");
    assertThat(union.messages).allMatch(response -> response.getCode() == StatusCode.Ok);
    assertThat(union.status).isEqualTo(GrpcStatus.OK);
    assertThat(union.peers).isEqualTo("b=OK");
  }

  @Test
  void with_a_peer_down_the_available_rows_are_followed_by_a_failure() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    NodeFixture other = start("b", ports.get(1), Map.of(), List.of());
    NodeFixture node =
        start(
            "a",
            ports.get(0),
            Map.of(),
            List.of(peer("b", ports.get(1), Dial.BOTH), peer("dead", ports.get(2), Dial.BOTH)));
    assertIncomplete(receive(node, CLIENT), "cluster dead UNREACHABLE");
    put(node, "11", "s1", 0, "1.0");
    put(other, "12", "s2", 0, "2.0");
    NodeFixture.eventually(
        "rows of both", () -> assertThat(data(receive(node, CLIENT))).contains("s1", "s2"));

    Received<Response> partial = receive(node, CLIENT);
    assertIncomplete(partial, "cluster dead UNREACHABLE");
    assertThat(partial.peers).isEqualTo("b=OK,dead=UNREACHABLE");
    assertThat(networks(node, "c")).as("a cluster, not forwarded").containsExactly("11");
    assertThat(receive(node, "c").peers).isNull();
    Received<DateResponse> days = days(node, Map.of());
    assertThat(days.status).isEqualTo(GrpcStatus.UNAVAILABLE);
    assertThat(days.text).contains("cluster dead", "mesohub-scope: local");
    assertThat(dates(days(node, Map.of("mesohub-scope", "local")))).containsExactly("20180310");
  }

  @Test
  @Tag("long")
  void a_request_that_is_not_forwarded_for_fear_of_a_loop_is_incomplete() throws Exception {
    Promise<Runnable> asked = Promise.promise();
    GrpcServer slow = GrpcServer.server(vertx);
    slow.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        call -> call.handler(request -> asked.tryComplete(() -> call.response().end())));
    int port =
        NodeFixture.await(vertx.createHttpServer().requestHandler(slow).listen(0, "127.0.0.1"))
            .actualPort();
    NodeFixture node =
        start("a", FreePorts.one(), Map.of(), List.of(peer("slow", port, Dial.CONTRACT)));
    var first = node.call(CommunicationServiceGrpcClient.getHandler, List.of(get(CLIENT)));
    Runnable answer = NodeFixture.await(asked.future());

    assertIncomplete(receive(node, CLIENT), "identical request");
    answer.run();
    assertThat(NodeFixture.await(first)).isEmpty();
  }

  @Test
  void clusters_get_no_rows_of_networks_that_are_closed_to_them() throws Exception {
    List<Integer> ports = FreePorts.some(3);
    Map<String, Set<String>> closed =
        Map.of("12", Set.of("b"), "13", Set.of(), "14", Set.of(NodeConfig.Federation.MEMBERS));
    NodeFixture node =
        start("a", ports.get(0), closed, List.of(peer("b", ports.get(1), Dial.BOTH)));
    for (String network : List.of("11", "12", "13", "14")) {
      put(node, network, "s" + network, 0, "1.0");
    }
    put(node, "13", "s13", 1, "1.0");
    assertThat(data(receive(node, CLIENT))).containsSubsequence("s11", "s12", "s13", "s14");
    assertThat(networks(node, "b")).containsExactly("11", "12", "14");
    assertThat(networks(node, "c")).containsExactly("11");
    assertThat(dates(days(node, Map.of("mesohub-scope", "local")))).hasSize(2);
    // The same by the protocol of today.
    var asked = List.of(peer("a", ports.get(0), Dial.BOTH));
    NodeFixture member = start("b", ports.get(1), Map.of(), asked);
    NodeFixture stranger = start("c", ports.get(2), Map.of(), asked);
    List<String> told = List.of("11/s11 0: 1.0", "12/s12 0: 1.0", "14/s14 0: 1.0");
    awaitRows(member, query(Scope.SCOPE_AUTO), told);
    awaitRows(stranger, query(Scope.SCOPE_AUTO), told.subList(0, 1));
  }

  @Test
  void clusters_get_no_objects_that_are_closed_to_them() {
    NodeFixture node =
        start("a", FreePorts.some(1).get(0), Map.of("objects", Set.of("b")), List.of());
    var meta = MetaData.newBuilder().setUuid("image").setMediaType(3);
    NodeFixture.await(
        node.call(
            CommunicationServiceGrpcClient.putHandler,
            List.of(
                Request.newBuilder()
                    .setFromSender(CLIENT)
                    .setPutRequest(
                        PutRequest.newBuilder()
                            .setMetaData(meta)
                            .setDatFragment(
                                DatFragment.newBuilder()
                                    .setTimestampUtc("2018-03-16 22:15:00")
                                    .setData(ByteString.copyFromUtf8("pixels"))))
                    .build())));
    Map<String, String> told = new TreeMap<>();
    for (String sender : List.of(CLIENT, "b", "c")) {
      Request ask =
          Request.newBuilder()
              .setFromSender(sender)
              .setGetRequest(GetRequest.newBuilder().setMetaData(meta))
              .build();
      told.put(
          sender,
          NodeFixture.await(node.call(CommunicationServiceGrpcClient.getHandler, List.of(ask)))
              .stream()
              .map(response -> response.getDatFragment().getData().toStringUtf8())
              .collect(Collectors.joining()));
    }
    assertThat(told).isEqualTo(Map.of(CLIENT, "pixels", "b", "pixels", "c", ""));
  }

  @Test
  @Tag("long")
  void a_request_that_comes_back_from_another_program_is_answered_here() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    var asked = new AtomicInteger();
    GrpcClient client = GrpcClient.client(vertx);
    GrpcServer mirror = GrpcServer.server(vertx);
    mirror.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        call ->
            call.handler(request -> {
              asked.incrementAndGet();
              client
                  .request(
                      SocketAddress.inetSocketAddress(ports.get(0), "127.0.0.1"),
                      CommunicationServiceGrpcClient.getHandler)
                  .compose(back -> {
                    back.end(request.toBuilder().setFromSender(CLIENT).build());
                    return back.response();
                  })
                  .onSuccess(answer -> {
                    answer.handler(call.response()::write);
                    answer.endHandler(end -> call.response().end());
                  });
            }));
    mirror.callHandler(
        ServiceTable.served(CommunicationServiceGrpcClient.ping, Request.getDefaultInstance()),
        call -> call.handler(request -> call.response().end(Response.getDefaultInstance())));
    vertx
        .createHttpServer()
        .requestHandler(mirror)
        .listen(ports.get(1), "127.0.0.1")
        .await(60, TimeUnit.SECONDS);
    NodeFixture node =
        start("a", ports.get(0), Map.of(), List.of(peer("mirror", ports.get(1), Dial.CONTRACT)));
    put(node, "11", "s1", 0, "1.0");
    assertThat(networks(node, CLIENT)).containsExactly("11");
    assertThat(asked).hasValue(1);
    assertThat(status(node, "mirror").getFailed()).isZero(); // it was not waited for in vain
  }

  @Test
  void users_who_ask_the_same_at_once_get_the_same() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    String row = "s2,2018-03-10 12:00:00,12,None,None,None,1.0" + ",None".repeat(9);
    Response rows =
        Response.newBuilder()
            .setCode(StatusCode.Ok)
            .setDatFragment(DatFragment.newBuilder().setData(ByteString.copyFromUtf8(row)))
            .build();
    Promise<Void> asked = Promise.promise();
    Promise<Void> answers = Promise.promise();
    GrpcServer old = GrpcServer.server(vertx);
    old.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        call ->
            call.handler(request -> {
              asked.tryComplete();
              answers.future().onSuccess(now -> call.response().end(rows));
            }));
    old.callHandler(
        ServiceTable.served(CommunicationServiceGrpcClient.ping, Request.getDefaultInstance()),
        call -> call.handler(request -> call.response().end(Response.getDefaultInstance())));
    vertx
        .createHttpServer()
        .requestHandler(old)
        .listen(ports.get(1), "127.0.0.1")
        .await(60, TimeUnit.SECONDS);
    NodeFixture node =
        start("a", ports.get(0), Map.of(), List.of(peer("old", ports.get(1), Dial.CONTRACT)));
    put(node, "11", "s1", 0, "1.0");
    var first = CompletableFuture.supplyAsync(() -> networks(node, CLIENT));
    asked.future().await(60, TimeUnit.SECONDS);
    var second = CompletableFuture.supplyAsync(() -> networks(node, CLIENT));
    vertx.setTimer(500, later -> answers.complete());
    assertThat(first.get(60, TimeUnit.SECONDS)).containsExactly("11", "12");
    assertThat(second.get(60, TimeUnit.SECONDS)).containsExactly("11", "12");
  }

  @Test
  void the_days_include_those_of_contract_peers_without_looping() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    NodeFixture node =
        start("a", ports.get(0), Map.of(), List.of(peer("b", ports.get(1), Dial.CONTRACT)));
    put(node, "11", "s1", 1, "1.0");
    assertThat(days(node, Map.of()).text).contains("INCOMPLETE: cluster b UNREACHABLE");
    NodeFixture other =
        start("b", ports.get(1), Map.of(), List.of(peer("a", ports.get(0), Dial.CONTRACT)));
    put(other, "11", "s1", 0, "2.0");
    assertThat(dates(days(node, Map.of()))).containsExactly("20180310", "20180311");
  }
}
