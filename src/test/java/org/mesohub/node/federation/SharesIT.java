package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.await;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.common.ServiceMethod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.FederationApi;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.proto.v1.GivenRows;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.proto.v1.RelayedQuery.Rules;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Ticket;

/** A hub with the partners lab and farm. Each test restores the shares that it changes. */
@Tag("long")
class SharesIT {
  private static final QueryRequest ALL = FederationIT.query(Scope.SCOPE_AUTO);
  private static final String UNI = "uni@hub/U";
  private static final String VALLEY = "valley@lab/V";
  private static Organisations all;
  private static NodeFixture hub;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    all = new Organisations(folder);
    hub =
        all.start(
            "hub",
            "networks: {aliases: {campus: uni}, licences: {uni: CC0-1.0}}",
            "federation: {policies: {sealed: private}}",
            "peers: [{cluster: old, endpoints: ['127.0.0.1:%d'], push: {networks: [uni]}}]"
                .formatted(FreePorts.one()));
    all.start("lab", "networks: {licences: {valley: CC-BY-4.0}}");
    all.start("farm");
    put("hub", "uni", "U", "1.0");
    all.put("hub", "network,station,time,RELH,secret_gauge", "secret,S,2020-01-01T00:00Z,50,1");
    put("lab", "valley", "V", "3.0");
    put("lab", "soil", "W", "4.0");
    all.partners("hub", "", "lab", "--share valley,soil");
    all.partners("hub", "--share campus", "farm", "");
  }

  @AfterAll
  static void stop() {
    all.close();
  }

  private static void put(String at, String network, String station, String value) {
    all.put(
        at,
        "network,station,time,TMPF",
        String.join(
            ",",
            network,
            station,
            Instant.ofEpochMilli(ALL.getSelection().getFromUs() / 1_000).toString(),
            value));
  }

  private static List<String> stationsRead(String at) {
    return all.node(at).rows(ALL).stream().map(row -> row.replaceFirst("@[0-9].*", "")).toList();
  }

  private static void farmReads(String... rows) throws InterruptedException {
    eventually("rows at farm", 15, () -> assertThat(stationsRead("farm")).containsExactly(rows));
  }

  private static Ticket ticket(String... path) {
    return Ticket.newBuilder()
        .setRequestId(ByteString.copyFromUtf8(UUID.randomUUID().toString().substring(0, 16)))
        .setOrigin(path[0])
        .addAllPath(List.of(path))
        .setHopsLeft(3)
        .setCallsLeft(10)
        .build();
  }

  private static RelayedList list(String... path) {
    return RelayedList.newBuilder().setTicket(ticket(path)).build();
  }

  private static <Q> String response(ServiceMethod<?, Q> method, Q request) {
    return await(hub.call(method, List.of(request))).toString();
  }

  /** The hub's digests and first heartbeat for farm. */
  private static String announcement() {
    var call = hub.talk(FederationServiceGrpcClient.Digests);
    call.send(
        DigestsRequest.newBuilder()
            .setCluster("farm")
            .setProtocolMin(FederationApi.PROTOCOL)
            .setProtocolMax(FederationApi.PROTOCOL)
            .build());
    call.end();
    var all = new StringBuilder();
    DigestUpdate update;
    do {
      update = call.next();
      all.append(update);
    } while (update.hasPiece());
    call.cancel();
    return all.toString();
  }

  @Test
  void no_call_reveals_what_is_not_shared() {
    var query =
        RelayedQuery.newBuilder()
            .setKnowsMoves(true)
            .setRules(Rules.APPLY)
            .setTicket(ticket("farm"))
            .setQuery(QueryRequest.getDefaultInstance())
            .build();
    assertThat(
            List.of(
                announcement(),
                response(FederationServiceGrpcClient.Query, query),
                response(FederationServiceGrpcClient.Stations, list("farm")),
                response(FederationServiceGrpcClient.Days, list("farm"))))
        .allSatisfy(text ->
            assertThat(text)
                .contains("\"uni\"")
                .doesNotContain("secret", "humidity", "lab\"", "\"old\""));
    assertThat(response(FederationServiceGrpcClient.Confirm, list("farm")))
        .contains("hub")
        .doesNotContain("lab");
    assertThat(response(FederationServiceGrpcClient.Stations, list("(anonymous)", "farm")))
        .doesNotContain("\"uni\"");
    assertThat(response(FederationServiceGrpcClient.Stations, list("farm", "third")))
        .contains("\"uni\"")
        .doesNotContain("secret");
    assertThat(all.refused("farm", "get --var secret_gauge")).contains("secret_gauge");
    assertThat(all.refused("farm", "get --var secret_gaug")).doesNotContain("secret_gauge");
  }

  @Test
  void a_new_network_is_private_until_it_is_shared() throws Exception {
    put("hub", "fresh", "FRESH", "2.0");
    farmReads(UNI);
    String stations = "/erddap/tabledap/allDatasets.csv";
    assertThat(all.node("farm").page(stations)).doesNotContain("fresh");
    assertThat(all.run("hub", "peer share farm fresh")).isEqualTo("farm can read fresh, uni\n");
    farmReads("fresh@hub/FRESH", UNI);
    eventually("listed", 15, () -> assertThat(all.node("farm").page(stations)).contains("fresh"));
    assertThat(all.run("hub", "peer unshare farm fresh")).contains("farm can read uni\n");
    assertThat(stationsRead("farm")).containsExactly(UNI);
    eventually(
        "not listed",
        15,
        () -> assertThat(all.node("farm").page(stations)).doesNotContain("fresh"));
  }

  @Test
  void a_hub_passes_a_network_on_while_its_owner_allows_it() throws Exception {
    assertThat(all.refused("hub", "peer share farm valley")).contains("ask lab", "--allow forward");
    all.run("lab", "peer share hub valley soil --allow forward");
    eventually("granted", () -> all.run("hub", "peer share farm valley"));
    assertThat(all.refused("hub", "peer share farm valley --allow anonymous"))
        .contains("forward,anonymous");
    farmReads(UNI, VALLEY);
    assertThat(all.run("farm", "stations")).contains("valley@lab").doesNotContain("soil");
    assertThat(announcement())
        .contains("valley@lab", "CC-BY-4.0", "CC0-1.0")
        .doesNotContain("soil");
    assertThat(all.run("hub", "peer status"))
        .contains(
            "can read here: uni, valley@lab", "shares with us: soil@lab, valley@lab (forward)");

    all.node("lab").stop();
    try {
      assertThat(all.refused("farm", "get --network valley@lab")).contains("lab");
      all.run("farm", "get --network uni@hub");
    } finally {
      all.node("lab").start();
    }
    all.awaitCurrent("hub", "lab");

    all.run("lab", "peer share hub valley soil");
    farmReads(UNI);
    eventually("withdrawn", 15, () -> assertThat(announcement()).doesNotContain("lab\""));
    all.run("hub", "peer unshare farm valley");
  }

  @Test
  void a_copy_needs_its_grant_and_is_reported_on_revocation() {
    var pull = GiveRequest.newBuilder().setCluster("lab").setLastDay(100_000).build();
    all.run("hub", "peer share lab uni");
    assertThatThrownBy(() -> response(FederationServiceGrpcClient.Give, pull))
        .hasMessageContaining("peer share lab uni --allow copy");
    all.run("hub", "peer share lab uni --allow copy");
    assertThat(await(hub.call(FederationServiceGrpcClient.Give, List.of(pull))))
        .filteredOn(GivenRows::hasRows)
        .extracting(part -> PassedCodec.read(part.getRows()).rows().stations().toString())
        .containsExactly("[uni/U]");
    assertThat(all.run("hub", "peer unshare lab uni"))
        .contains("lab can read nothing", "lab keeps the rows");
  }

  @Test
  void an_open_stream_fails_when_its_network_is_unshared() throws Exception {
    var random = new Random(5);
    var file = new StringBuilder("network,station,time,TMPF,DWPF,RELH,SKNT,DRCT");
    for (int row = 0; row < 240_000; row++) { // more than the send buffer holds
      file.append("\nbulk,s")
          .append(row % 100)
          .append(",2010-03-10T")
          .append(LocalTime.ofSecondOfDay(row / 100))
          .append('Z');
      random.ints(5, 0, 1_000_000).forEach(value -> file.append(',').append(value));
    }
    all.put("hub", file.toString());
    all.run("hub", "peer share farm bulk");
    var query =
        RelayedQuery.newBuilder()
            .setKnowsMoves(true)
            .setRules(Rules.APPLY)
            .setTicket(ticket("farm"))
            .setQuery(QueryRequest.getDefaultInstance())
            .build();
    Vertx vertx = Vertx.vertx();
    try {
      // A gRPC client would buffer the whole result.
      var client =
          vertx.createHttpClient(
              new HttpClientOptions()
                  .setProtocolVersion(HttpVersion.HTTP_2)
                  .setHttp2ClearTextUpgrade(false));
      Buffer frame =
          Buffer.buffer(new byte[1])
              .appendInt(query.getSerializedSize())
              .appendBytes(query.toByteArray());
      var stream =
          await(
              client
                  .request(
                      HttpMethod.POST,
                      hub.port(),
                      "127.0.0.1",
                      "/mesohub.v1.FederationService/Query")
                  .compose(call ->
                      call.putHeader("content-type", "application/grpc")
                          .send(frame)
                          .map(opened -> opened.pause())));
      all.run("hub", "peer unshare farm bulk");
      Thread.sleep(2_000); // open calls are checked once a second
      var ended = stream.end();
      stream.resume();
      await(ended);
      assertThat(stream.getTrailer("grpc-status")).isEqualTo("7");
      await(client.close());
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void a_configured_peer_keeps_pushed_networks_joint_and_is_not_reopened_by_removal() {
    assertThat(all.refused("hub", "peer share old uni")).contains("peer separate old");
    assertThat(all.run("hub", "peer separate old --share later"))
        .contains("later; uni (copy, joint)", "later has no rows", "push, pull or overflow: uni");
    assertThat(all.run("hub", "peer share old uni --allow forward"))
        .contains("uni (forward, joint)", "copying ends");
    assertThat(all.run("hub", "peer remove old")).contains("old can read nothing");
    assertThat(response(FederationServiceGrpcClient.Stations, list("old")))
        .doesNotContain("network");
  }

  @Test
  void impossible_shares_are_refused_with_the_next_step() {
    assertThat(all.refused("hub", "peer share farm sealed")).contains("federation.policies");
    assertThat(all.refused("hub", "peer share farm " + "n".repeat(61))).contains("64 bytes");
    assertThat(all.refused("hub", "peer share nobody uni")).contains("peer invite nobody");
    assertThat(all.refused("hub", "peer share lab valley@lab")).contains("belongs to lab");
    assertThat(all.refused("hub", "peer unshare farm uni typo")).contains("nothing was changed");
    assertThat(all.refused("hub", "peer separate farm")).contains("already a partner");
  }

  @Test
  void both_sides_report_a_joint_network_that_only_one_has_declared() throws Exception {
    all.run("farm", "peer share hub both --joint");
    eventually(
        "reported",
        15,
        () ->
            assertThat(all.run("hub", "peer status")).contains("farm holds both jointly with hub"));
    eventually(
        "reported",
        15,
        () ->
            assertThat(all.run("farm", "peer status"))
                .contains("farm holds both jointly with hub"));
    assertThat(all.run("farm", "peer unshare hub both")).contains("no longer joint");
    all.awaitCurrent("farm", "hub");
  }

  @Test
  void anonymous_readers_of_a_partner_need_the_grant() throws Exception {
    String token = "0123456789abcdef0123456789abcdef";
    String admin = " --token " + token;
    all.start(
        "site",
        "security: {anonymous: [read], tokens: [{principal: ops, token: %s, rights: [read, admin]}]}"
            .formatted(token));
    all.run("lab", "peer add site --dial in");
    all.run("lab", "peer separate site --share valley");
    all.run("site", "peer add lab -e 127.0.0.1:" + all.node("lab").port() + admin);
    all.run("site", "peer separate lab" + admin);
    all.run("site", "peer share lab within beyond" + admin);
    all.run("site", "token create lab --rights peer --network within" + admin);
    assertThat(all.run("site", "peer status" + admin)).contains("can read here: within\n");
    eventually(
        "shared", 15, () -> assertThat(all.run("site", "get" + admin)).contains("valley@lab"));
    assertThat(stationsRead("site")).isEmpty();
    assertThat(all.attempt("site", "get", "--network", "valley").toString()).doesNotContain("@lab");
    assertThat(all.refused("site", "get --network valley@lab")).contains("no anonymous access");
    assertThat(all.run("site", "peer status --json")).doesNotContain("valley");

    all.run("lab", "peer share site valley --allow anonymous");
    eventually("granted", 15, () -> assertThat(stationsRead("site")).containsExactly(VALLEY));

    assertThat(all.run("lab", "peer remove site")).contains("no copy was replicated");
    assertThat(all.attempt("site", ("get --scope all" + admin).split(" ")).out())
        .doesNotContain("@lab");
  }

  @Test
  void objects_are_private_until_they_are_shared(@TempDir Path folder) throws Exception {
    all.run("hub", "put --id radar --object " + Files.writeString(folder.resolve("radar"), "echo"));
    assertThat(all.run("farm", "objects")).doesNotContain("radar");
    all.run("hub", "peer share farm objects");
    eventually("shared", 15, () -> assertThat(all.run("farm", "objects")).contains("radar"));
    all.run("hub", "peer unshare farm objects");
  }

  @Test
  void a_hub_that_has_lost_its_holdings_reports_the_outage_behind_it(@TempDir Path folder)
      throws Exception {
    try (var chain = new Organisations(folder)) {
      for (String name : List.of("owner", "far", "near", "reader")) {
        chain.start(name);
      }
      chain.put("owner", "network,station,time,TMPF", "deep,D,2020-01-01T00:00Z,1");
      chain.put("far", "network,station,time,TMPF", "kept,K,2020-01-01T00:00Z,2");
      chain.partners("owner", "--share deep --allow forward", "far", "");
      chain.partners("far", "--share kept --allow forward,copy", "near", "");
      chain.partners("near", "", "reader", "");
      eventually(
          "at far", 15, () -> chain.run("far", "peer share near deep@owner --allow forward"));
      eventually("at near", 15, () -> chain.run("near", "peer share reader deep@owner kept@far"));
      chain.run("near", "peer copy far kept");
      eventually(
          "copied",
          15,
          () -> assertThat(chain.run("near", "get --scope local")).contains("kept@far"));
      eventually(
          "passed on",
          15,
          () -> assertThat(chain.run("reader", "get")).contains("deep@owner", "kept@far"));

      chain.node("far").stop();
      chain.node("near").stop();
      Files.move(folder.resolve("near/peers"), folder.resolve("lost"));
      chain.node("near").start();
      eventually(
          "copy withheld",
          15,
          () ->
              assertThat(chain.refused("reader", "get --network kept@far"))
                  .contains("cannot pass on kept@far"));
      chain.run("near", "peer unshare reader kept@far");
      assertThat(chain.refused("reader", "get --network deep@owner")).contains("far");
    }
  }
}
