package org.mesohub.node.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.FederationIT.peers;
import static org.mesohub.node.federation.FederationIT.put;
import static org.mesohub.node.federation.FederationIT.query;
import static org.mesohub.node.federation.FederationIT.rows;
import static org.mesohub.node.federation.FederationIT.states;
import static org.mesohub.node.federation.FederationIT.status;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.NodeConfig.Peer.Dial;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.support.rpc.ServiceTable;

/** A cluster of other make, played by a script in each of the dialects that were seen. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignClusterIT {
  private static final String MONDAY = "2018-03-10";

  @TempDir static Path folder;
  private final Vertx vertx = Vertx.vertx();
  private List<Request> asked;
  private volatile Function<QueryParams, List<Response>> dialect = params -> List.of();
  private NodeFixture hub;

  /** Whether the hub may have rows, or knowledge of the peer, that the next test must not see. */
  private boolean used;

  @BeforeEach
  void reset() throws Exception {
    dialect = params -> List.of();
    if (used) {
      hub.close();
    }
    if (used || hub == null) {
      start();
    }
    asked.clear();
    used = true;
  }

  private void start() throws Exception {
    var requests = new CopyOnWriteArrayList<Request>();
    asked = requests;
    List<Integer> ports = FreePorts.some(2);
    GrpcServer foreign = GrpcServer.server(vertx);
    foreign.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        call ->
            call.handler(request -> {
              requests.add(request);
              dialect
                  .apply(request.getGetRequest().getQueryParams())
                  .forEach(call.response()::write);
              call.response().end();
            }));
    foreign.callHandler(
        ServiceTable.served(CommunicationServiceGrpcClient.ping, Request.getDefaultInstance()),
        call -> call.handler(request -> call.response().end(Response.getDefaultInstance())));
    vertx
        .createHttpServer()
        .requestHandler(foreign)
        .listen(ports.get(1), "127.0.0.1")
        .await(60, TimeUnit.SECONDS);
    var peer =
        new NodeConfig.Peer(
            "other",
            List.of(new HostPort("127.0.0.1", ports.get(1))),
            Dial.CONTRACT,
            null,
            null,
            null,
            null,
            false);
    hub =
        new NodeFixture(
            NodeFixture.config(
                folder.resolve("hub-" + ports.get(0)),
                "hub",
                ports.get(0),
                new NodeConfig.Federation(List.of(peer), Duration.ofSeconds(20), 4, false)));
  }

  @AfterAll
  void close() throws Exception {
    hub.close();
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** For a test that stores nothing, uses no filter and lets no call fail. */
  private void keepHub() {
    used = false;
  }

  private static String row(String station, String time, String value) {
    return station + "," + time + ",11,None,None,None," + value + ",None".repeat(9);
  }

  private static Response text(StatusCode code, String text) {
    return Response.newBuilder()
        .setCode(code)
        .setDatFragment(DatFragment.newBuilder().setData(ByteString.copyFromUtf8(text)))
        .build();
  }

  /** The rows of the first two days of the world of this script, where they are asked for. */
  private static List<String> world(QueryParams params, boolean withEnd) {
    var rows = new ArrayList<String>();
    for (String time : List.of(MONDAY + " 12:00:00", MONDAY + " 00:00:00", "2018-03-11 00:00:00")) {
      boolean inside =
          time.compareTo(params.getFromUtc()) >= 0
              && (time.compareTo(params.getToUtc()) < 0
                  || (withEnd && time.equals(params.getToUtc())));
      if (inside) {
        rows.add(row("s2", time, "2.5"));
        rows.add(row("s1", time, "-1.0"));
      }
    }
    return rows;
  }

  private void assertWorld() {
    assertThat(rows(hub, query(Scope.SCOPE_AUTO)))
        .containsExactly(
            "11/s1 0: -1.0",
            "11/s1 0: -1.0",
            "11/s2 0: 2.5",
            "11/s2 0: 2.5",
            "11/s1 1: -1.0",
            "11/s2 1: 2.5");
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other OK 6");
  }

  @Test
  void many_rows_a_message() {
    keepHub();
    dialect =
        params -> List.of(text(StatusCode.Ok, String.join("\n", world(params, false)) + "\n"));
    assertWorld();
    assertThat(asked.get(0).getFromSender()).isEqualTo("hub");
  }

  @Test
  void a_row_a_message_without_line_end_and_with_code_0() {
    keepHub();
    dialect =
        params -> world(params, false).stream().map(row -> text(StatusCode.Unknown, row)).toList();
    assertWorld();
  }

  @Test
  void blanks_a_comma_too_many_fractions_and_the_end_included() {
    keepHub();
    dialect =
        params ->
            world(params, true).stream()
                .map(row -> row.replace(",", ", ").replace(":00,", ":00.0,") + ",\n")
                .map(row -> text(StatusCode.Ok, row))
                .toList();
    assertWorld();
  }

  @Test
  void objects_in_place_of_rows() {
    keepHub();
    dialect =
        params ->
            world(params, false).stream()
                .map(row -> row.split(","))
                .map(f ->
                    "{\"STN\":\"%s\",\"TIMESTAMP\":\"%s\",\"MNET\":\"%s\",\"TMPF\":\"%s\"},"
                        .formatted(f[0], f[1], f[2], f[6]))
                .map(object -> text(StatusCode.Ok, object))
                .toList();
    assertWorld();
  }

  private static List<Response> each(QueryParams params, Function<String[], String> format) {
    return world(params, true).stream()
        .map(row -> text(StatusCode.Unknown, format.apply(row.split(","))))
        .toList();
  }

  private static String mongo(String[] f) {
    return "SERVERRESPONSE{'station':'%s','WeatherDate':{'$date':'%s.000Z'},'MNET':'%s','temperature':'%s'}"
        .formatted(f[0], f[1].replace(' ', 'T'), f[2], f[6])
        .replace('\'', '"');
  }

  private static String tabs(String[] f) {
    f[1] =
        String.format(
            Locale.US,
            "%tc",
            Instant.parse(f[1].replace(' ', 'T') + "Z").atZone(ZoneId.of("America/Los_Angeles")));
    return String.join("\t", f);
  }

  private static String python(String[] f) {
    return "{u'STN': u'%s', u'timestamp': u'%s', u'MNET': u'%s', u'TMPF': u'%s'}"
        .formatted(f[0], f[1], f[2], f[6]);
  }

  @Test
  void mongo_documents_tabs_and_python_dicts() {
    keepHub();
    dialect = params -> each(params, ForeignClusterIT::mongo);
    assertWorld();
    dialect = params -> each(params, ForeignClusterIT::tabs);
    assertWorld();
    dialect = params -> each(params, ForeignClusterIT::python);
    assertWorld();
  }

  private static QueryRequest station(String id) {
    QueryRequest.Builder query = query(Scope.SCOPE_AUTO).toBuilder();
    query.getSelectionBuilder().addStations(id);
    return query.build();
  }

  @Test
  void a_cluster_that_answers_every_filter_with_nothing_is_read_without_one() {
    dialect =
        params ->
            params.getParamsJson().isEmpty() ? each(params, ForeignClusterIT::mongo) : List.of();
    assertThat(rows(hub, station("s1")))
        .containsExactly("11/s1 0: -1.0", "11/s1 0: -1.0", "11/s1 1: -1.0");
  }

  @Test
  void a_filter_that_works_is_verified_once() {
    dialect =
        params ->
            params.getParamsJson().contains("s9")
                ? List.of()
                : each(params, ForeignClusterIT::python);
    assertThat(states(peers(hub, station("s9")))).isEqualTo("other OK 0");
    assertThat(rows(hub, station("s9"))).isEmpty();
    assertThat(asked)
        .filteredOn(request -> request.getGetRequest().getQueryParams().getParamsJson().isEmpty())
        .hasSize(1);
  }

  @Test
  void any_unreadable_message_makes_the_answer_incomplete() {
    for (Response response :
        List.of(
            text(StatusCode.Ok, "SERVERRESPONSE{ \"station\" : "),
            text(StatusCode.Ok, "[ERROR] disk full"),
            ForeignStore.says(StatusCode.Unknown, "NullPointerException"))) {
      dialect = params -> List.of(response);
      assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other PARTIAL 0");
    }
    dialect = params -> List.of(ForeignStore.says(StatusCode.Failed, ""));
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other REFUSED 0");
  }

  @Test
  void networks_by_another_name_are_those_that_are_stored() throws Exception {
    dialect =
        params ->
            List.of(
                text(
                    StatusCode.Ok,
                    String.join("\n", world(params, false)).replace(",11,", ",KSL,") + "\n"));
    assertWorld();
    put(hub, "11", "s1", 0, "7.0"); // replaces the row with its key, and only that
    assertThat(rows(hub, query(Scope.SCOPE_AUTO)))
        .containsExactly(
            "11/s1 0: 7.0",
            "11/s1 0: -1.0",
            "11/s2 0: 2.5",
            "11/s2 0: 2.5",
            "11/s1 1: -1.0",
            "11/s2 1: 2.5");
  }

  @Test
  void words_for_nothing_are_no_rows() {
    keepHub();
    dialect = params -> List.of(text(StatusCode.Ok, "No Result"));
    assertThat(rows(hub, query(Scope.SCOPE_AUTO))).isEmpty();
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other OK 0");
  }

  @Test
  void lines_that_are_no_rows_are_told_and_the_others_are_there() throws Exception {
    dialect =
        params ->
            List.of(text(StatusCode.Ok, String.join("\n", world(params, false)) + "\ns3,what,8"));
    assertThat(rows(hub, query(Scope.SCOPE_AUTO))).hasSize(6);
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other PARTIAL 6");
    assertThat(peers(hub, query(Scope.SCOPE_AUTO)).get(0).toString())
        .contains("are not valid rows");
  }

  @Test
  void a_refusal_is_told() {
    dialect =
        params -> List.of(Response.newBuilder().setCode(StatusCode.Failed).setMsg("busy").build());
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO)))).isEqualTo("other REFUSED 0");
    assertThat(peers(hub, query(Scope.SCOPE_AUTO)).get(0).toString()).contains("busy");
  }

  @Test
  void conditions_are_judged_here_and_own_rows_go_before_theirs() throws Exception {
    dialect =
        params -> List.of(text(StatusCode.Ok, String.join("\n", world(params, false)) + "\n"));
    put(hub, "11", "s1", 0, "7.0"); // the row of midnight
    assertThat(rows(hub, query(Scope.SCOPE_ALL)))
        .containsExactly(
            "11/s1 0: 7.0",
            "11/s1 0: -1.0",
            "11/s2 0: 2.5",
            "11/s2 0: 2.5",
            "11/s1 1: -1.0",
            "11/s2 1: 2.5");
    QueryRequest.Builder one = query(Scope.SCOPE_ALL).toBuilder();
    one.getSelectionBuilder().addStations("s2");
    assertThat(rows(hub, one.build()))
        .containsExactly("11/s2 0: 2.5", "11/s2 0: 2.5", "11/s2 1: 2.5");
    assertThat(asked.get(asked.size() - 1).getGetRequest().getQueryParams().getParamsJson())
        .isEqualTo("[{\"lhs\":\"STN\",\"op\":\"eq\",\"rhs\":[\"s2\"]}]");
  }

  @Test
  void it_is_shown_as_what_it_is() throws Exception {
    keepHub();
    NodeFixture.eventually(
        "answers",
        () -> {
          assertThat(status(hub, "other").getTrouble()).isEmpty();
          assertThat(status(hub, "other").getDial()).isEqualTo("contract");
          return 0;
        });
    List<QueryResponse> all =
        NodeFixture.await(
            hub.call(ObservationServiceGrpcClient.Query, List.of(query(Scope.SCOPE_LOCAL))));
    assertThat(all.get(all.size() - 1).getEnd().getPeersList()).isEmpty();
    assertThat(asked).isEmpty();
  }

  @Test
  void a_limit_does_not_hide_an_unreadable_message() {
    dialect =
        params ->
            List.of(text(StatusCode.Ok, "s0,what,8\n" + String.join("\n", world(params, false))));
    assertThat(states(peers(hub, query(Scope.SCOPE_AUTO).toBuilder().setLimit(1).build())))
        .startsWith("other PARTIAL");
  }

  @Test
  void lists_say_that_they_leave_it_out() {
    keepHub();
    assertThat(RecoveryRig.run(hub, "days").succeeded().err())
        .contains("cluster other is not listed");
  }
}
