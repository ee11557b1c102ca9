package org.mesohub.node.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.ClusterTrusts;
import org.mesohub.support.tls.PublicTls;
import org.slf4j.LoggerFactory;

/** Every TLS misconfiguration is named wherever a connection failure is reported. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsProblemsIT {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Instant NOW = Instant.now();
  private static final Duration WEEK = Duration.ofDays(7);

  /**
   * @param ca file of the CA to trust; "none" for plaintext
   */
  private record Problem(String name, int port, String ca, String message) {}

  private record Output(int exitCode, String text) {}

  private final Vertx vertx = Vertx.vertx();
  private final List<NodeFixture> nodes = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private final Map<String, String> messageByPeer = new LinkedHashMap<>();
  private final List<String> peers = new ArrayList<>();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("org.mesohub.federation");
  private Path folder;
  private int caller;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    for (String name : List.of("secure", "caller", "stranger")) {
      certify(name, LOOPBACK, NOW);
    }
    int secure =
        node(
            "secure",
            identity("secure")
                + "security: {tokens: [{principal: ann, token: ann-has-this, rights: [read]}]}");
    problems.add(new Problem("wrong-ca", secure, ca("stranger"), "not signed by a trusted CA"));
    problems.add(new Problem("system-ca", secure, "system", "not signed by a trusted CA"));
    problems.add(new Problem("wants-tls", secure, "none", "it expects TLS"));
    certify("plain", LOOPBACK, NOW);
    problems.add(new Problem("plain", node("plain", ""), ca("plain"), "handshake in plaintext"));
    server("wrong-name", "wx.example.org", NOW, "for another host name", options -> {});
    server("expired", LOOPBACK, NOW.minus(WEEK), "certificate has expired", options -> {});
    server("early", LOOPBACK, NOW.plus(WEEK), "is not valid yet", options -> {});
    var strangers =
        new PemTrustOptions()
            .addCertValue(Buffer.buffer(Files.readString(Path.of(ca("stranger")))));
    for (String version : List.of("2", "3")) {
      server(
          "mutual-1-" + version,
          LOOPBACK,
          NOW,
          "client certificate",
          options ->
              options
                  .setClientAuth(ClientAuth.REQUIRED)
                  .setTrustOptions(strangers)
                  .setEnabledSecureTransportProtocols(Set.of("TLSv1." + version)));
    }
    for (Problem problem : problems) {
      peer(
          problem.name,
          problem.port,
          problem.ca.equals("none") ? "" : ", tls: {authority: '" + problem.ca + "'}",
          problem.message);
    }
    peer(
        "pinned", secure, ", tls: {fingerprint: '" + "ab".repeat(32) + "'}", "not the pinned abab");
    peer(
        "secure",
        secure,
        ", tls: {authority: '" + ca("secure") + "'}",
        "no client certificate that it accepts");
    peer("down", FreePorts.one(), "", "nothing answers at");
    caller = node("caller", identity("caller") + "peers: " + peers);
  }

  @AfterAll
  void stop() throws Exception {
    logger.detachAppender(log);
    nodes.parallelStream().forEach(NodeFixture::close);
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  @Test
  void query_outcomes_name_the_problem() throws Exception {
    Output get = assertEventuallyNamed("get");
    assertThat(get.exitCode).as(get.text).isEqualTo(1);
  }

  @Test
  void peer_status_names_the_problem() throws Exception {
    assertEventuallyNamed("peer", "status");
  }

  @Test
  void dialling_out_logs_the_problem() throws Exception {
    awaitLog("no tunnel to peer ");
  }

  @Test
  void the_command_line_names_the_problem_even_if_another_node_is_down() throws Exception {
    int down = FreePorts.one();
    assertThat(problems)
        .allSatisfy(problem -> {
          Output status =
              run(
                  "%s:%d,%s:%d".formatted(LOOPBACK, problem.port, LOOPBACK, down),
                  problem.ca,
                  "days");
          assertThat(status.text).contains(problem.message, ":" + problem.port);
          assertThat(status.exitCode).isEqualTo(3);
        });
  }

  /** A peer shows its latest failure, which on a busy machine may be a timeout. */
  private Output assertEventuallyNamed(String... command) throws InterruptedException {
    awaitLog("peer ");
    return NodeFixture.eventually(
        "problems named",
        120,
        () -> {
          Output output = run(LOOPBACK + ":" + caller, ca("caller"), command);
          assertNamed(output.text.lines().toList(), "");
          return output;
        });
  }

  private void awaitLog(String prefix) throws InterruptedException {
    NodeFixture.eventually(
        "problems logged",
        40,
        () -> {
          assertNamed(log.list.stream().map(ILoggingEvent::getFormattedMessage).toList(), prefix);
          return 0;
        });
  }

  private void assertNamed(List<String> lines, String prefix) {
    assertThat(messageByPeer)
        .allSatisfy((peer, message) ->
            assertThat(lines)
                .filteredOn(line -> line.startsWith(prefix) && line.contains(peer))
                .as(peer)
                .anyMatch(line -> line.contains(message)));
  }

  private void peer(String name, int port, String tls, String message) {
    peers.add(
        "{cluster: p-%s, dial: out, endpoints: ['%s:%d']%s}".formatted(name, LOOPBACK, port, tls));
    messageByPeer.put("p-" + name, message);
  }

  private void server(
      String name, String host, Instant issued, String message, Consumer<HttpServerOptions> change)
      throws Exception {
    var options = new HttpServerOptions();
    certify(name, host, issued).secure(options, ClusterTrusts.NONE);
    change.accept(options);
    int port =
        NodeFixture.await(
                vertx
                    .createHttpServer(options)
                    .requestHandler(request -> request.response().end())
                    .listen(0, LOOPBACK))
            .actualPort();
    problems.add(new Problem(name, port, ca(name), message));
  }

  private PublicTls certify(String name, String host, Instant issued) throws Exception {
    Authority authority =
        Authority.create("mesohub", issued, WEEK.multipliedBy(4), new SecureRandom());
    Certified node = authority.node("node", List.of(host), issued, Duration.ofDays(1));
    Files.writeString(Path.of(ca(name)), authority.certified().certificatePem());
    return new PublicTls(
        Files.writeString(folder.resolve(name + ".pem"), node.certificatePem()),
        Files.writeString(folder.resolve(name + "-key.pem"), node.keyPem()));
  }

  private String ca(String name) {
    return folder.resolve(name + "-ca.pem").toString();
  }

  private static String identity(String name) {
    return "tls: {public: {certificate: %s.pem, key: %s-key.pem}}\n".formatted(name, name);
  }

  private int node(String name, String yaml) throws Exception {
    int port = FreePorts.one();
    String head =
        "cluster: {id: %s}\ndata: %s\nlisten: %s:%d\n"
            .formatted(name, folder.resolve(name), LOOPBACK, port);
    nodes.add(new NodeFixture(ConfigFile.parse(name, head + yaml, folder)));
    return port;
  }

  private static Output run(String address, String ca, String... words) {
    var out = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            out,
            new PrintStream(out, true, UTF_8),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", address, "MESOHUB_CA", ca));
    return new Output(Cli.run(words, console), out.toString(UTF_8));
  }
}
