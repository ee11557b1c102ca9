package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.settings.Partner;
import org.mesohub.node.access.Client;
import org.mesohub.node.backup.folder.Generations;
import org.mesohub.node.federation.Organisations;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** Stored tokens and the credentials of peers, through the command line. */
@Tag("long")
@Timeout(300)
class TokensIT {
  private static final String ROWS = "station,time,TMPF\nROOF,2018-03-01T00:00:00Z,1\n";
  private static final String CREATE_ADMIN = "token create ops --rights read,put,admin";
  private static final String GET = "get --from 2018-03-01 --to 2018-03-02";
  private static final String TABLE = "/erddap/tabledap/observations.csv";

  @TempDir Path folder;
  private final List<NodeFixture> nodes = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    NodeFixture.closeAll(nodes);
  }

  private NodeConfig config(String name, String yaml) {
    try {
      return ConfigFile.parse(name, "data: " + folder.resolve(name) + "\n" + yaml, folder);
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private NodeFixture start(String name, int port, String yaml) {
    var node = new NodeFixture(config(name, "listen: 127.0.0.1:" + port + "\n" + yaml));
    nodes.add(node);
    return node;
  }

  private static Client client(NodeFixture node, String token, String... options) {
    return new Client(node.port(), token.strip(), List.of(options));
  }

  private static HttpProbe.Reply get(Client client, String path) {
    return new HttpProbe(client.port()).get(path, "authorization", "Bearer " + client.token());
  }

  /** Writes an authority and a certificate, and returns the keys of the latter. */
  private String certificate(String name) throws IOException {
    var authority = Authority.create(name, Instant.now(), Duration.ofDays(90), new SecureRandom());
    Certified node = authority.node(name, List.of("127.0.0.1"), Instant.now(), Duration.ofDays(60));
    Files.writeString(folder.resolve(name + ".ca"), authority.certified().certificatePem());
    Files.writeString(folder.resolve(name + ".pem"), node.certificatePem());
    Files.writeString(folder.resolve(name + ".key"), node.keyPem());
    return "certificate: %1$s.pem, key: %1$s.key".formatted(name);
  }

  @Test
  void a_public_network_discloses_nothing_else_and_follows_its_rename() throws Exception {
    String policy = "federation: {policies: {closed: private}}\n";
    NodeFixture node = start("one", 0, policy);
    Client nobody = client(node, "");
    nobody.ok("put - --network town", ROWS);
    nobody.ok("put - --network closed", ROWS.replace("ROOF", "HIDDEN"));
    assertThat(nobody.refused("access publish town", "")).contains("needs no token");
    Client ops = client(node, nobody.ok(CREATE_ADMIN));
    assertThat(ops.refused("access publish closed", "")).contains("sharing policy");
    assertThat(ops.refused("access publish later", "")).contains("not an own network");
    ops.ok("access publish town");
    ops.ok("put - --network later", ROWS.replace("ROOF", "HIDDEN"));
    ops.ok("network rename town city");

    assertThat(ops.ok("access list")).contains("city,public,ops,", "later,private,ops,");
    assertThat(nobody.ok(GET)).contains("city,ROOF").doesNotContain("HIDDEN");
    for (String command :
        List.of(
            GET + " --network later", "objects", "commits", "status", "peer status", "alerts")) {
      assertThat(nobody.refused(command, "")).as(command).contains("no anonymous access");
    }
    assertThat(nobody.refused("access publish later", "")).contains("wants a token");
    var http = new HttpProbe(node.port());
    for (String path : List.of(TABLE, "/overview.csv", "/pages/network-ids", "/pages/holdings")) {
      assertThat(http.get(path).expect(200).text()).contains("city").doesNotContain("later");
    }
    http.get("/pages/cluster").expect(403);

    node.close();
    nodes.remove(node);
    node = start("one", 0, policy + "security: {rateLimit: {requestsPerMinute: 1, burst: 1}}");
    http = new HttpProbe(node.port());
    http.get(TABLE).expect(200);
    assertThat(http.get(TABLE).text()).contains("rate limit");
    client(node, ops.token()).ok("access publish city --stop");
    http.get(TABLE).expect(401);
  }

  @Test
  void the_first_token_closes_a_node_for_good() throws Exception {
    NodeFixture node = start("one", FreePorts.one(), "");
    Client nobody = client(node, "");
    nobody.ok("put - --network a", ROWS);
    assertThatThrownBy(() -> config("one", "listen: 0.0.0.0:80"))
        .hasMessageContaining("token create");
    assertThat(nobody.refused("token create feed --rights put", "")).contains("the right admin");
    assertThat(nobody.refused(CREATE_ADMIN + " --network a", "")).contains("networks: given with");
    assertThat(nobody.refused(CREATE_ADMIN + ",fly", "")).contains("one of read, put");
    Client ops;
    try (var log = new CapturedLog()) {
      ops = client(node, nobody.ok(CREATE_ADMIN));
      assertThat(log.text()).contains("CreateToken").doesNotContain(ops.token());
    }
    assertThat(nobody.refused(GET, "")).contains("wants a token");
    assertThat(config("one", "listen: 0.0.0.0:80").listen().isLoopback()).isFalse();
    Client feed = client(node, ops.ok("token create feed --rights read,put --network b"));
    assertThat(ops.refused("token create feed --rights put", "")).contains("other rights");
    assertThat(ops.refused("token revoke ops", "")).contains("first create another");
    assertThat(ops.ok("token list")).contains(",feed,read put,b,stored,").doesNotContain("mht_");

    node.stop();
    start("one", node.port(), "metrics: {requireToken: true}");
    assertThat(nobody.refused(GET, "")).contains("wants a token");
    get(nobody, "/metrics").expect(401);
    get(ops, "/metrics").expect(200);
    assertThat(get(ops, TABLE).text()).contains("ROOF");
    assertThat(feed.refused("put - --network a", ROWS)).contains("limited to the networks [b]");
    var http = new HttpProbe(node.port());
    http.send(
            http.request("/write?db=b", "authorization", "Token " + feed.token())
                .POST(HttpRequest.BodyPublishers.ofString("weather,station=S TMPF=1")))
        .expect(204);
  }

  @Test
  void all_members_apply_a_token_and_its_revocation_ends_proxied_streams() throws Exception {
    List<Member> members = NodeFixture.three();
    String shared =
        "tls: {%s, authority: n.ca}\ncluster: {id: three, members: %s}"
            .formatted(
                certificate("n"),
                members.stream()
                    .map(one ->
                        "{id: %s, number: %d, host: 127.0.0.1, public: '%s', discoveryPort: %d, busPort: %d, internalPort: %d}"
                            .formatted(
                                one.id(),
                                one.number(),
                                one.publicAddress(),
                                one.discoveryPort(),
                                one.busPort(),
                                one.internalPort()))
                    .toList());
    List<NodeFixture> all =
        NodeFixture.startAll(
            members,
            one ->
                start(
                    one.id(),
                    HostPort.parse(one.publicAddress()).orElseThrow().port(),
                    "node: {id: %s, number: %d}\n%s".formatted(one.id(), one.number(), shared)));
    Client nobody = client(all.get(0), "");
    eventually("a put", () -> nobody.ok("put - --network a", ROWS));
    Client ops = client(all.get(0), eventually("the first token", () -> nobody.ok(CREATE_ADMIN)));
    String reader = ops.ok("token create reader --rights read,put").strip();
    ops.ok("put - --network a", ROWS.replace("ROOF", "FIELD"));
    client(all.get(0), ops.ok("token create curator --rights read,curate"))
        .ok("station set a/FIELD --attribute grower=miller");
    String grower = ops.ok("token create grower --rights read --group grower=miller");
    var events = new ArrayList<InputStream>();
    var uploads = new ArrayList<Socket>();
    for (NodeFixture member : all) {
      client(member, reader).ok("peer status");
      assertThat(client(member, "").refused("peer status", "")).contains("wants a token");
      assertThat(client(member, reader).ok(GET)).contains("ROOF");
      Client ofGroup = client(member, grower);
      for (String read :
          List.of(
              ofGroup.ok("get"),
              get(ofGroup, TABLE).text(),
              get(ofGroup, "/pages/stations?q=").text())) {
        assertThat(read).contains("FIELD").doesNotContain("ROOF");
      }
      var upload = new Socket("127.0.0.1", member.port());
      uploads.add(upload);
      String head =
          "POST /observations?network=b HTTP/1.1\r\nhost: x\r\nauthorization: Bearer %s\r\ncontent-type: text/csv\r\ncontent-length: 9999999\r\n\r\n";
      upload
          .getOutputStream()
          .write((head.formatted(reader) + ROWS).getBytes(StandardCharsets.UTF_8));
      events.add(new HttpProbe(member.port()).open("/events?&token=" + reader));
    }

    ops.ok("token revoke reader");

    for (InputStream stream : events) {
      assertThatThrownBy(stream::readAllBytes).isInstanceOf(IOException.class);
    }
    for (Socket upload : uploads) {
      try (upload) {
        assertThat(upload.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 401");
      }
    }
    for (NodeFixture member : all) {
      get(client(member, reader), TABLE).expect(401);
    }
    all.get(2).stop();
    Files.move(folder.resolve(members.get(2).id()), folder.resolve("lost"));
    eventually("a leader", () -> ops.ok(GET));
    all.get(2).start();
    assertThat(client(all.get(2), "").refused("peer status", "")).contains("wants a token");
    assertThat(client(all.get(2), ops.token()).ok(GET)).contains("ROOF");
  }

  @Test
  void a_certificate_does_not_replace_a_token_that_was_taken_away() throws Exception {
    String tls = "cluster: {id: %s}\ntls: {public: {%s}}\n";
    String labYaml =
        tls.formatted("lab", certificate("lab"))
            + "security: {tokens: [{principal: ops, token: ops-token, rights: [read, put, admin]}%s]}";
    NodeFixture labNode = start("lab", FreePorts.one(), labYaml.formatted(""));
    NodeFixture hubNode = start("hub", FreePorts.one(), tls.formatted("hub", certificate("hub")));
    Client lab = client(labNode, "ops-token", "--ca=" + folder.resolve("lab.ca"));
    Client hub = client(hubNode, "", "--ca=" + folder.resolve("hub.ca"));
    String add = "peer add %1$s -e 127.0.0.1:%2$d --authority %3$s/%1$s.ca";
    String addHub = add.formatted("hub", hub.port(), folder);
    String addLab = add.formatted("lab", lab.port(), folder);
    lab.ok("put - --network valley", ROWS);
    lab.ok(addHub);
    hub.ok(addLab);
    awaitOutput(hub, GET, "ROOF");
    awaitOutput(lab, "peer status", "security.certificateAccess: false");

    labNode
        .node()
        .reload(
            config(
                "lab", labYaml.formatted(", {principal: hub, token: hub-token, rights: [peer]}")));
    awaitOutput(hub, "peer status", "hub was given a token");
    hub.ok(
        addLab + " --peer-token-file " + Files.writeString(folder.resolve("token"), "hub-token"));
    awaitOutput(hub, GET, "ROOF");

    assertThat(lab.ok("peer remove hub")).contains("suspended");
    awaitOutput(hub, "peer status", "hub was removed");
    assertThat(lab.refused("peer remove hub", "")).contains("revoke its tokens");
    assertThat(lab.ok(addHub)).contains("valid again");
    awaitOutput(hub, GET, "ROOF");
    eventually(
        "the token is recorded",
        () ->
            assertThat(labNode.node().security().principals().unrecordedHolders())
                .doesNotContain("hub"));

    labNode.restart(); // with the first configuration, which has no token for hub
    hub.ok(addLab);
    awaitOutput(hub, "peer status", "hub was given a token");
    assertThat(hub.refused(GET, "")).contains("lab");

    lab.ok("peer remove hub");
    assertThat(lab.refused("token create hub --rights peer", "")).contains("was removed");
    lab.ok("peer remove hub");
    lab.ok("token create hub --rights peer");
    assertThat(lab.ok("token list")).contains(",hub,peer,");
  }

  private static void awaitOutput(Client client, String command, String text)
      throws InterruptedException {
    eventually(text, () -> assertThat(client.ok(command)).contains(text));
  }

  @Test
  void a_target_with_its_own_access_gets_names_and_partners_but_no_access() throws Exception {
    try (var all = new Organisations(folder)) {
      Client open = client(all.start("hub"), "");
      client(all.start("lab"), "").ok("put - --network valley", ROWS.replace("ROOF", "VALE"));
      open.ok("put - --network old", ROWS);
      open.ok("network rename old uni");
      all.partners("hub", "--share uni", "lab", "--share valley --allow copy,anonymous,forward");
      eventually("the share", () -> open.ok("peer copy lab valley"));
      awaitOutput(open, GET + " --scope local", "VALE");
      open.ok("peer invite farm");
      all.start("gone");
      all.partners("hub", "--share uni", "gone", "--joint shared");
      open.ok("peer remove gone");
      Client ops = client(all.node("hub"), open.ok(CREATE_ADMIN));
      Client guest =
          client(all.node("hub"), ops.ok("token create guest --rights read --network valley"));
      ops.ok("token create feed --rights put --network valley");
      assertThat(ops.ok("token list")).contains(",guest,read,valley@lab,", ",feed,put,valley,");
      assertThat(guest.ok(GET)).contains("VALE").doesNotContain("ROOF");
      Path backup = folder.resolve("backup");
      assertThat(ops.ok("backup " + backup)).contains("--with-secrets", "added peers lab");
      Path catalogue = Generations.readExisting(backup).newest().orElseThrow().catalogue();
      Registers saved = Snapshots.decode(Files.readAllBytes(catalogue)).registers();
      assertThat(saved.get(AccessRules.REMOVED + "gone")).isNotNull();
      assertThat(Partner.KIND.in(saved)).containsOnlyKeys("lab");

      NodeFixture target =
          all.start(
              "target",
              "security: {anonymous: [read], tokens: [{principal: root, token: root-token, rights: [admin]}]}");
      Client own = client(target, client(target, "root-token").ok(CREATE_ADMIN));
      own.ok("put - --network old", ROWS.replace("ROOF", "YARD"));
      assertThat(own.refused("restore --merge " + backup, "")).contains("network rename old uni");
      own.ok("network rename old uni");
      assertThat(own.ok("restore --merge " + backup))
          .containsSubsequence(
              "paused",
              "tokens: feed, guest, ops",
              "shares with lab: uni",
              "missing",
              "keeps its own, target");

      assertThat(own.ok(GET + " --network old")).contains("ROOF", "YARD");
      assertThat(own.ok(GET + " --scope local")).contains("VALE");
      assertThat(client(target, ops.token()).refused(GET, "")).contains("unknown token");
      assertThat(client(target, "").ok(GET)).contains("ROOF").doesNotContain("VALE");
      Client third = client(all.start("third"), "");
      for (String peer : List.of("third", "lab")) {
        Path token =
            Files.writeString(
                folder.resolve("token"), own.ok("token create " + peer + " --rights peer"));
        all.run(
            peer, "peer add target -e 127.0.0.1:" + target.port() + " --peer-token-file " + token);
        all.awaitCurrent(peer, "target");
      }
      assertThat(third.ok(GET + " --scope all")).contains("ROOF").doesNotContain("VALE");
      assertThat(all.attempt("lab", (GET + " --scope all").split(" ")).out())
          .contains("VALE")
          .doesNotContain("YARD");
    }
  }
}
