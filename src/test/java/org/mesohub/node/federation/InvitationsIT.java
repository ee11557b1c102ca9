package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.NetClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.federation.InviterClient;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.node.AddressTranslator;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.federation.Organisations.Output;
import org.mesohub.proto.internal.v1.PartnerLink;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.Invitation;
import org.mesohub.proto.v1.InvitePeerRequest;
import org.mesohub.proto.v1.RemovePeerRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.PinnedKey;

/** Invitations and links, through the command line. */
@Tag("long")
class InvitationsIT {
  private static final Path NGINX = Path.of("/usr/sbin/nginx");

  @TempDir Path folder;
  private final List<NodeFixture> nodes = new CopyOnWriteArrayList<>();
  private final AtomicLong proxiedBytes = new AtomicLong();
  private final AtomicLong aheadMicros = new AtomicLong();
  private String httpsProxy = "";
  private final Vertx vertx = Vertx.vertx();
  private final Map<NodeFixture, String> authorities = new HashMap<>();

  @AfterEach
  void close() {
    NodeFixture.closeAll(nodes);
    vertx.close().await();
  }

  @Test
  void from_invitation_to_removal() throws Exception {
    NodeFixture hub = start("hub", "cluster: {id: hub}");
    NodeFixture lab = start("lab", "");
    put(hub, "uni", "TOWER");
    put(lab, "valley", "RIVER");
    assertRefusalsChangeNothing(hub, lab);

    String invitation = run(hub, "peer invite lab --share uni");
    assertThat(invitation).hasLineCount(1);
    assertThat(run(lab, "peer join " + invitation + " --share valley"))
        .contains("joined hub as lab", "uni@hub", "valley")
        .doesNotContain("warning");
    assertBothRead(hub, lab);
    assertThat(run(lab, "peer status")).contains("127.0.0.1:" + hub.port());
    assertThat(run(hub, "peer status")).doesNotContain("127.0.0.1");
    assertThat(run(hub, "peer status --json"))
        .containsPattern("\"endpoint\" ?: ?\"127\\.0\\.0\\.1:\\d+\"");
    assertThat(refused(lab, "peer join " + invitation)).contains("already used");
    assertThat(refused(hub, "peer invite lab")).contains("taken", "can read uni", "--replace");
    assertThat(refused(lab, "peer join " + run(hub, "peer invite farm")))
        .contains("peer invite lab");
    assertThatThrownBy(() -> client(invitation).redeem(PinnedKey.create(), false))
        .hasMessageContaining("already used by another cluster");
    assertKeyGrantsOnlyPeerCalls(hub);

    // The state after a lost response: only the inviter has stored the partner.
    run(lab, "peer remove hub");
    eventually(
        "lab has left",
        () -> assertThat(run(hub, "peer status")).contains("no open reverse tunnel"));
    assertThat(refused(hub, "get --network valley@lab")).contains("tunnel").doesNotContain("TLS");
    run(lab, "peer join " + invitation + " --share valley");
    assertBothRead(hub, lab);

    assertClonesConflict(List.of(hub), lab);
    run(hub, "peer remove lab");
    eventually(
        "lab knows why",
        () -> assertThat(run(lab, "peer status")).contains("it has removed this cluster"));
    eventually(
        "lab's pages know why",
        () ->
            assertThat(run(lab, "peer status --json"))
                .containsPattern("(?i)has_?removed_?this_?cluster\" ?: ?true"));
    refused(lab, "get --network uni@hub");
  }

  private void assertRefusalsChangeNothing(NodeFixture hub, NodeFixture lab) {
    String before = run(lab, "peer status --json");
    String replaced = run(hub, "peer invite lab");
    String valid = run(hub, "peer invite lab --expires 1m");
    Invitation otherKey =
        InvitationText.PEER.read(valid).toBuilder()
            .setFingerprint(ByteString.copyFrom(new byte[32]))
            .build();
    assertThat(refused(hub, "peer invite hub")).contains("taken");
    assertThat(refused(hub, "peer invite a@b")).contains("not a cluster name");
    assertThat(refused(hub, "peer invite lab --address nowhere")).contains("HOST:PORT");
    assertThat(refused(hub, "peer join " + valid)).contains("has issued the invitation");
    assertThat(refused(lab, "peer join " + valid.substring(0, 60))).contains("truncated");
    assertThat(refused(lab, "peer join " + replaced)).contains("withdrawn or replaced");
    assertThat(refused(lab, "peer join " + InvitationText.PEER.write(otherKey)))
        .contains("the key that the invitation pins");
    String closed = "127.0.0.1:" + FreePorts.one();
    assertThat(refused(lab, "peer join " + valid + " --address " + closed))
        .contains("cannot connect to " + closed);
    assertThat(refused(lab, "peer join " + valid + " --address 127.0.0.1:" + lab.port()))
        .contains("no invitation");
    assertThat(refused(lab, "peer join " + valid + " --proxy socks5://" + closed))
        .contains("not supported");
    aheadMicros.set(61_000_000);
    assertThat(refused(lab, "peer join " + valid))
        .contains("its last invitation expired at", "a new invitation")
        .doesNotContain("can be repeated");
    run(hub, "peer invite farm"); // admits links again
    assertThat(refused(lab, "peer join " + valid)).contains("the invitation expired at");
    run(hub, "peer remove farm");
    assertThat(run(lab, "peer status --json")).isEqualTo(before);
  }

  private void assertKeyGrantsOnlyPeerCalls(NodeFixture hub) throws InterruptedException {
    InviterClient inviter = client(run(hub, "peer invite farm"));
    PinnedKey key = PinnedKey.create();
    var client = new PeerClient(vertx, inviter.peer(key), null);
    var calls = new SingleResponseCalls(vertx, client);
    var removal = RemovePeerRequest.newBuilder().setCluster("lab").build();
    assertThatThrownBy(() -> calls.begin(FederationServiceGrpcClient.RemovePeer, removal).await())
        .hasMessageContaining("no invitation");
    inviter.redeem(key, false);
    client.reconnect(0);
    assertThatThrownBy(() -> calls.begin(FederationServiceGrpcClient.RemovePeer, removal).await())
        .hasMessageContaining("lacks the right");
    assertThatThrownBy(() ->
            calls
                .begin(SettingsServiceGrpcClient.InvitePeer, InvitePeerRequest.getDefaultInstance())
                .await())
        .hasMessageContaining("only the calls between clusters");
    client.close();
    run(hub, "peer remove farm");
  }

  private void assertClonesConflict(List<NodeFixture> members, NodeFixture lab) throws Exception {
    NodeFixture hub = members.get(0);
    lab.stop();
    vertx
        .fileSystem()
        .copyRecursiveBlocking(
            folder.resolve("lab").toString(), folder.resolve("clone").toString(), true);
    lab.start();
    NodeFixture clone = start("clone", "");
    put(lab, "valley", "NEW");
    for (NodeFixture member : members) {
      eventually(
          "a conflict",
          () -> assertThat(run(member, "peer status")).contains("conflict at cluster lab"));
    }
    assertThat(refused(hub, "get --network valley@lab -s NEW")).contains("INCOMPLETE");
    clone.stop();
    eventually("no conflict", () -> assertThat(run(hub, "peer status")).doesNotContain("clones"));
    eventually(
        "the new row", () -> assertThat(run(hub, "get --network valley@lab")).contains("NEW"));
  }

  @Test
  void through_a_proxy_and_nginx() throws Exception {
    assumeTrue(Files.isExecutable(NGINX), "no nginx: install Debian's nginx-light");
    certificate();
    NodeFixture hub = start("hub", "cluster: {id: hub}");
    NodeFixture lab = start("lab", "");
    put(hub, "uni", "TOWER");
    put(lab, "valley", "RIVER");
    int port = FreePorts.one();
    var targets = new CopyOnWriteArrayList<String>();
    String proxy = "127.0.0.1:" + proxy(targets);
    Process nginx = nginx(port, List.of(hub));
    try {
      eventually("nginx listens", () -> assertThat(folder.resolve("nginx.pid")).exists());
      String join =
          "peer join "
              + run(hub, "peer invite lab --share uni --address https://localhost:" + port)
              + " --share valley --proxy http://";
      assertThat(refused(lab, join + "me:hunter2@" + proxy))
          .contains("407", proxy)
          .doesNotContain("hunter2");
      assertThat(run(lab, join + "me:p%40ss@" + proxy)).doesNotContain("warning");
      assertBothRead(hub, lab);
      assertThat(targets).containsOnly("localhost:" + port);
      assertOtherCallsAreNotPublished(port);

      // More than nginx's default limit of a request body, also when compressed.
      var random = new Random(1);
      var rows = new StringBuilder("network,station,time,TMPF\n");
      for (int i = 0; i < 200_000; i++) {
        rows.append("valley,BIG,")
            .append(Instant.ofEpochSecond(1_500_000_000L + i))
            .append(',')
            .append(i % 97)
            .append('.')
            .append(random.nextLong(100_000_000_000_000L))
            .append('\n');
      }
      lab.put(rows.toString().getBytes(UTF_8));
      proxiedBytes.set(0);
      eventually(
          "all rows",
          () ->
              assertThat(run(hub, "get --network valley@lab -s BIG").lines().count())
                  .isEqualTo(200_001));
      assertThat(proxiedBytes).hasValueGreaterThan(1_200_000);

      httpsProxy = "me:p%40ss@" + proxy;
      run(lab, join.replace("--proxy http://", "--address http://hub.localhost:" + hub.port()));
    } finally {
      nginx.destroyForcibly().waitFor();
    }
    eventually("the plain port", () -> assertBothRead(hub, lab));
    assertThat(targets).contains("hub.localhost:" + hub.port());
  }

  @Test
  @Tag("slow")
  void the_inviter_restarts_with_tls_and_the_path_is_lost() throws Exception {
    int port = FreePorts.one();
    NodeFixture plain = start("hub", port, "cluster: {id: hub}");
    NodeFixture lab = start("lab", "");
    put(plain, "uni", "TOWER");
    put(lab, "valley", "RIVER");
    try (var router = new AddressTranslator(port)) {
      run(
          lab,
          "peer join "
              + run(plain, "peer invite lab --share uni --address 127.0.0.1:" + router.port())
              + " --share valley");
      plain.stop();
      certificate();
      NodeFixture hub =
          start(
              "hub",
              port,
              "cluster: {id: hub}\ntls: {public: {certificate: cert.pem, key: key.pem}}");
      authorities.put(hub, folder.resolve("ca.pem").toString());
      eventually("over TLS", () -> assertBothRead(hub, lab));

      router.forget();
      router.remember();
      put(lab, "valley", "NEW");
      eventually(
          "a new path", () -> assertThat(run(hub, "get --network valley@lab")).contains("NEW"));
      eventually("both directions", () -> assertBothRead(hub, lab));
      assertThat(run(hub, "peer status")).doesNotContain("clones");
    }
  }

  @Test
  @Tag("slow")
  void both_clusters_lose_each_member_in_turn() throws Exception {
    List<NodeFixture> hub = cluster("hub");
    List<NodeFixture> lab = cluster("lab");
    String invitation =
        eventually("a leader", () -> run(hub.get(1), "peer invite lab --share uni"));
    assertThat(InvitationText.PEER.read(invitation).getAddressesList()).hasSize(3);
    for (String address : InvitationText.PEER.read(invitation).getAddressesList()) {
      InviterClient all = client(invitation);
      var one =
          new InviterClient(
              vertx,
              all.invitation(),
              all.link().toBuilder().clearAddresses().addAddresses(address).build());
      assertThat(one.redeem(PinnedKey.create(), true).getSharesCount()).isOne();
    }
    eventually("a leader", () -> run(lab.get(1), "peer join " + invitation + " --share valley"));
    put(hub.get(0), "uni", "TOWER");
    put(lab.get(0), "valley", "RIVER");
    for (int i = 0; i < 3; i++) {
      int next = (i + 1) % 3;
      hub.get(i).interrupt();
      lab.get(i).interrupt();
      eventually("a failover", () -> assertBothRead(hub.get(next), lab.get(next)));
      assertThat(run(hub.get(next), "peer status")).doesNotContain("clones");
      hub.get(i).start();
      lab.get(i).start();
    }
    nodes.forEach(NodeFixture::interrupt); // followers proxy the digest streams, which stay open
  }

  @Test
  @Tag("thorough")
  void a_partner_follows_an_inviter_that_grows_and_loses_its_first_node() throws Exception {
    List<Member> members = NodeFixture.three();
    Member first = members.get(0);
    NodeFixture alone =
        start(
            "hub" + first.id(), port(first), "node: {id: " + first.id() + "}\ncluster: {id: hub}");
    NodeFixture lab = start("lab", "");
    put(alone, "uni", "TOWER");
    put(lab, "valley", "RIVER");
    run(lab, "peer join " + run(alone, "peer invite lab --share uni") + " --share valley");
    alone.stop();
    NodeFixture founder =
        start("hub" + first.id(), port(first), yaml("hub", first, List.of(first)));
    List<Member> added = members.subList(1, 3);
    for (Member one : added) {
      Path file = Files.writeString(folder.resolve("added.yaml"), yaml("hub", one, members));
      eventually("a leader", () -> run(founder, "node add --no-wait " + file));
    }
    List<NodeFixture> hub =
        NodeFixture.startAll(
            added, one -> start("hub" + one.id(), port(one), yaml("hub", one, members)));
    for (NodeFixture member : hub) {
      eventually(
          "its address",
          () -> assertThat(run(lab, "peer status --json")).contains(":" + member.port()));
    }
    eventually("a removal", () -> run(hub.get(0), "node remove " + first.id()));
    founder.interrupt();
    eventually("another leader", () -> assertBothRead(hub.get(0), lab));
    lab.restart();
    eventually("a restart", () -> assertBothRead(hub.get(1), lab));
    lab.stop();
  }

  @Test
  @Tag("slow")
  void every_member_reads_through_one_address_and_detects_clones() throws Exception {
    assumeTrue(Files.isExecutable(NGINX), "no nginx: install Debian's nginx-light");
    certificate();
    NodeFixture lab = start("lab", "");
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      // From the partner, the members' addresses hang, lead to another cluster, or refuse.
      List<Integer> wrong = List.of(silent.getLocalPort(), lab.port(), FreePorts.one());
      var members = new ArrayList<Member>();
      for (Member one : NodeFixture.three()) {
        members.add(
            new Member(
                one.id(),
                one.number(),
                one.host(),
                one.discoveryPort(),
                one.busPort(),
                one.internalPort(),
                "127.0.0.1:" + wrong.get(members.size()),
                true));
      }
      List<NodeFixture> hub =
          NodeFixture.startAll(members, one -> start("hub" + one.id(), yaml("hub", one, members)));
      int port = FreePorts.one();
      Process nginx = nginx(port, hub);
      try {
        eventually("nginx listens", () -> assertThat(folder.resolve("nginx.pid")).exists());
        String invitation =
            eventually(
                "a leader",
                () ->
                    run(
                        hub.get(0),
                        "peer invite lab --share uni --address https://127.0.0.1:" + port));
        put(hub.get(0), "uni", "TOWER");
        put(lab, "valley", "RIVER");
        assertThat(run(lab, "peer join " + invitation + " --share valley"))
            .doesNotContain("warning");
        assertThat(refused(lab, "peer join " + invitation)).contains("already used");
        for (int i = 0; i < 3; i++) {
          for (NodeFixture member : hub) {
            eventually(
                "a tunnel", () -> assertThat(run(member, "peer status")).contains("current"));
          }
          NodeFixture next = hub.get((i + 1) % 3);
          hub.get(i).interrupt();
          eventually("a failover", () -> assertBothRead(next, lab));
          assertThat(run(next, "peer status")).doesNotContain("clones");
          assertThat(run(lab, "peer status --json")).doesNotContain("127.0.0.1:" + wrong.get(i));
          hub.get(i).start();
        }
        assertClonesConflict(hub, lab);
      } finally {
        nginx.destroyForcibly().waitFor();
      }
    }
  }

  private List<NodeFixture> cluster(String name) throws IOException {
    List<Member> members = NodeFixture.three();
    return NodeFixture.startAll(
        members, one -> start(name + one.id(), port(one), yaml(name, one, members)));
  }

  private static int port(Member member) {
    return HostPort.parse(member.publicAddress()).orElseThrow().port();
  }

  private static String yaml(String name, Member self, List<Member> members) {
    List<String> items =
        members.stream()
            .map(one ->
                "{id: %s, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: '%s'}"
                    .formatted(
                        one.id(),
                        one.number(),
                        one.discoveryPort(),
                        one.busPort(),
                        one.internalPort(),
                        one.publicAddress()))
            .toList();
    return "node: {id: %s, number: %d}\ncluster: {id: %s, members: %s}\ntls: {plaintext: true}"
        .formatted(self.id(), self.number(), name, items);
  }

  private boolean assertBothRead(NodeFixture hub, NodeFixture lab) {
    assertThat(run(hub, "get --network valley@lab -s RIVER")).contains("RIVER");
    assertThat(run(lab, "get --network uni@hub")).contains("TOWER");
    return true;
  }

  private InviterClient client(String text) {
    Invitation invitation = InvitationText.PEER.read(text);
    return new InviterClient(
        vertx,
        invitation,
        PartnerLink.newBuilder()
            .addAllAddresses(invitation.getAddressesList())
            .setFingerprint(HexFormat.of().formatHex(invitation.getFingerprint().toByteArray()))
            .build());
  }

  private void certificate() throws IOException {
    var authority =
        Authority.create("test", Instant.now(), Duration.ofDays(90), new SecureRandom());
    Certified server =
        authority.node("hub", List.of("127.0.0.1"), Instant.now(), Duration.ofDays(90));
    Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    Files.writeString(folder.resolve("cert.pem"), server.certificatePem());
    Files.writeString(folder.resolve("key.pem"), server.keyPem());
  }

  /** Starts a CONNECT proxy to loopback ports, and returns its own. */
  private int proxy(List<String> targets) {
    NetClient sockets = vertx.createNetClient();
    String login = "Basic " + Base64.getEncoder().encodeToString("me:p@ss".getBytes(UTF_8));
    return vertx
        .createHttpServer()
        .requestHandler(request -> {
          if (!login.equals(request.getHeader("proxy-authorization"))) {
            request.response().setStatusCode(407).end();
            return;
          }
          targets.add(request.uri());
          request.pause();
          sockets
              .connect(HostPort.parse(request.uri()).orElseThrow().port(), "127.0.0.1")
              .onFailure(e -> request.response().setStatusCode(502).end())
              .onSuccess(far ->
                  request
                      .toNetSocket()
                      .onSuccess(near -> {
                        near.handler(
                                bytes -> {
                                  proxiedBytes.addAndGet(bytes.length());
                                  far.write(bytes);
                                })
                            .endHandler(end -> far.close());
                        far.pipeTo(near);
                      }));
        })
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  private Process nginx(int port, List<NodeFixture> hub) throws IOException {
    String upstream =
        hub.stream()
            .map(one -> "server 127.0.0.1:" + one.port() + ";")
            .collect(Collectors.joining("", "upstream hub {", "}"));
    String paths =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining());
    Files.writeString(
        folder.resolve("nginx.conf"),
"""
daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
http { access_log off; %s
  server { listen 127.0.0.1:%d ssl http2; ssl_certificate cert.pem; ssl_certificate_key key.pem; %s } }
"""
            .formatted(
                paths + upstream,
                port,
                Files.readString(Path.of("conf/nginx-location.conf"))
                    .replace("127.0.0.1:8080", "hub")));
    return new ProcessBuilder(
            NGINX.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("nginx.log").toFile())
        .start();
  }

  private NodeFixture start(String data, String yaml) {
    return start(data, FreePorts.one(), yaml);
  }

  private NodeFixture start(String data, int port, String yaml) {
    String text =
        "data: %s\nlisten: 127.0.0.1:%d\n%s\n".formatted(folder.resolve(data), port, yaml);
    var node =
        new NodeFixture(
            assertDoesNotThrow(() -> ConfigFile.parse(data, text, folder)),
            () -> 1_000 * System.currentTimeMillis() + aheadMicros.get());
    nodes.add(node);
    return node;
  }

  private static void put(NodeFixture node, String network, String station) {
    node.put(
        "network,station,time,TMPF\n%s,%s,2018-03-17T00:00:00Z,1\n"
            .formatted(network, station)
            .getBytes(UTF_8));
  }

  private String run(NodeFixture node, String command) {
    Output output = attempt(node, command);
    assertThat(output.code()).as("%s: %s", command, output.err()).isZero();
    return output.out().strip();
  }

  private String refused(NodeFixture node, String command) {
    Output output = attempt(node, command);
    assertThat(output.code()).as("%s: %s", command, output).isNotZero();
    return output.err();
  }

  private Output attempt(NodeFixture node, String command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var environment =
        Map.of(
            "https_proxy",
            httpsProxy,
            "MESOHUB_NODE",
            "127.0.0.1:" + node.port(),
            "MESOHUB_CA",
            authorities.getOrDefault(node, "none"));
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, UTF_8),
            false,
            false,
            false,
            environment);
    return new Output(
        Cli.run(command.split(" "), console), out.toString(UTF_8), err.toString(UTF_8));
  }

  private void assertOtherCallsAreNotPublished(int port) {
    var http = vertx.createHttpClient(new HttpClientOptions().setSsl(true).setTrustAll(true));
    String status =
        http.request(HttpMethod.POST, port, "127.0.0.1", "/mesohub.v1.FederationService/Peers")
            .compose(request ->
                request
                    .putHeader("content-type", "application/grpc")
                    .send(Buffer.buffer(new byte[5])))
            .await()
            .getHeader("grpc-status");
    http.close();
    assertThat(status).as("PERMISSION_DENIED").isEqualTo("7");
  }
}
