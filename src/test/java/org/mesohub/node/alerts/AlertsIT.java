package org.mesohub.node.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.StationCalls;
import org.mesohub.node.access.Client;
import org.mesohub.node.host.SystemClock;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/** A repeated message would precede the next expected one, as a destination gets them in order. */
@Timeout(400)
class AlertsIT {
  private static final long MINUTE = 60_000_000L;
  private static final String PYTHON = "/usr/bin/python3";

  /** Prints its port, then one line for each mail. It demands STARTTLS and a login. */
  private static final String SMTP =
      """
      import asyncio, email, ssl, sys
      from aiosmtpd.smtp import SMTP, AuthResult
      tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
      tls.load_cert_chain(sys.argv[1])
      class Handler:
          async def handle_RCPT(self, server, session, envelope, address, options):
              if address.startswith('nobody'):
                  return '550 no such user'
              envelope.rcpt_tos.append(address)
              return '250 OK'
          async def handle_DATA(self, server, session, envelope):
              mail = email.message_from_bytes(envelope.content)
              text = mail.get_payload(decode=True).decode()
              print(envelope.rcpt_tos, mail.get_all('Message-ID'), mail['Subject'], text.splitlines(), flush=True)
              return '250 OK'
      def login(server, session, envelope, mechanism, given):
          return AuthResult(success=(given.login, given.password) == (b'wx', b'SECRET'), handled=False)
      async def main():
          server = await asyncio.get_running_loop().create_server(
              lambda: SMTP(Handler(), hostname='test', tls_context=tls, require_starttls=True,
                           auth_required=True, authenticator=login), '127.0.0.1', 0)
          print(server.sockets[0].getsockname()[1], flush=True)
          await server.serve_forever()
      asyncio.run(main())
      """;

  @TempDir Path folder;

  private final Hook hook = new Hook();
  private final AtomicLong offset = new AtomicLong();
  private final List<Process> receivers = new ArrayList<>();

  AlertsIT() throws IOException {}

  @AfterEach
  void close() {
    hook.close();
    receivers.forEach(Process::destroyForcibly);
  }

  private long now() {
    return SystemClock.micros() + offset.get();
  }

  private NodeFixture start(NodeConfig base, String yaml) {
    try {
      NodeConfig read = ConfigFile.parse("test", yaml.replace("HOOK", hook.url()), folder);
      return new NodeFixture(
          base.toBuilder()
              .alerts(read.alerts())
              .networks(read.networks())
              .tokens(read.tokens())
              .build(),
          this::now);
    } catch (ConfigException e) {
      throw new AssertionError(e);
    }
  }

  private NodeFixture start(String yaml) {
    return start(NodeFixture.config(folder.resolve("data")), yaml);
  }

  private static Client client(int port, String token) {
    return new Client(port, token, List.of());
  }

  /** Puts rows of the form {@code NETWORK,STATION,AGE_IN_MINUTES,FAHRENHEIT,HUMIDITY}. */
  private void put(Client client, String... rows) {
    var file = new StringBuilder("network,station,time,air_temperature[[degF]],RELH\n");
    for (String row : rows) {
      String[] cells = row.split(",", -1);
      cells[2] = Timestamps.format(now() - Long.parseLong(cells[2]) * MINUTE);
      file.append(String.join(",", cells)).append('\n');
    }
    client.ok("put -", file.toString());
  }

  private JsonObject message() throws InterruptedException {
    return hook.next(() -> offset.addAndGet(1_000_000));
  }

  private String subject() throws InterruptedException {
    return message().getString("text").lines().findFirst().orElseThrow();
  }

  private static void awaitDelivered(Client client) throws InterruptedException {
    eventually(
        "an empty outbox",
        () -> assertThat(client.ok("alerts --json")).doesNotContainPattern("\"pending\":[1-9]"));
  }

  @Test
  void a_condition_fires_for_current_good_values_and_callers_see_their_networks() throws Exception {
    try (NodeFixture node =
        start(
            """
            networks: {aliases: {campus: uni}}
            security:
              tokens:
                - {principal: ops, token: ops-token, rights: [admin, read, put, curate]}
                - {principal: farm, token: farm-token, rights: [read], networks: [farm]}
            alerts:
              - {name: frost, when: "air_temperature < 0 Cel", webhook: "HOOK"}
              - {name: dry, when: "dew_point_temperature < -20", networks: [campus], webhook: "HOOK"}
            """)) {
      Client ops = client(node.port(), "ops-token");
      put(ops, "uni,BAD,9,50,90");
      new StationCalls(node, "ops-token").edit(StationCalls.flag("uni/BAD", "BAD"));
      put(
          ops,
          "uni,BAD,0,14,90",
          "uni,OLD,600,14,90",
          "uni,WARM,800,14,90",
          "uni,WARM,0,50,90",
          "uni,ROOF,5,23,90",
          "uni,ROOF,0,,90",
          "farm,SHED,0,14,5");

      JsonObject message = message();
      assertThat(message.getString("text"))
          .startsWith("frost firing: 2 stations\nfarm/SHED: -10")
          .contains("\nuni/ROOF: -5");
      JsonObject roof = message.getJsonArray("stations").getJsonObject(1);
      assertThat(roof.getDouble("value")).isEqualTo(-5);
      assertThat(roof.getString("unit")).isEqualTo("Cel");
      awaitDelivered(ops);
      assertThat(ops.ok("alerts"))
          .hasLineCount(4)
          .contains(
              "frost,air_temperature < 0 Cel,,firing,uni,ROOF," + roof.getString("time") + ",0,\n",
              "dry,dew_point_temperature < -20 Cel,,ok,,,,0,\n");
      Client farm = client(node.port(), "farm-token");
      assertThat(farm.ok("alerts --json"))
          .contains("SHED", "\"firing\":1")
          .doesNotContain("ROOF", "dry", "127.0.0.1");
      assertThat(farm.ok("status --json")).contains("\"alerts\":{\"rules\":1,\"firing\":1,");
      assertThat(farm.refused("alerts --test", "")).contains("admin");

      assertThat(ops.ok("alerts --test dry")).contains("dry,webhook 127.0.0.1:", ",delivered,");
      assertThat(subject()).isEqualTo("dry test");
      hook.status = 500;
      ops.refused("alerts --test", "");
      assertThat(ops.refused("alerts --test wet", "")).contains("the rules are [frost, dry]");
    }
  }

  @Test
  @Tag("long")
  void a_condition_finds_the_columns_that_where_finds() throws Exception {
    try (NodeFixture node =
        start(
            """
            alerts:
              - {name: word, when: "temp > 30", webhook: "HOOK"}
              - {name: shadow, when: "precipitation > 5 mm", webhook: "HOOK"}
              - {name: heading, when: "'Door state' = open", webhook: "HOOK"}
              - {name: component, when: "eastward_wind > 5", webhook: "HOOK"}
              - {name: absent, when: "'stake' > 5", webhook: "HOOK"}
              - {name: names, when: silent, networks: [uni, unii], stations: [A, uni/B], mail: [ops@example.org]}
            """)) {
      Client client = client(node.port(), "");
      client.ok(
          "put -",
          "network,station,time,TMPF,precipitation[mm],Door state,wind_speed[m/s],DRCT\n"
              + "uni,A,%s,95,7,open,10,270\n".formatted(Timestamps.format(now())));

      assertThat(List.of(subject(), subject(), subject(), subject()))
          .map(subject -> subject.replace(" firing: uni/A", ""))
          .containsExactlyInAnyOrder("word", "shadow", "heading", "component");
      assertThat(client.ok("alerts absent --json"))
          .contains("no current value of this variable", "\"state\":\"idle\"");
      assertThat(client.ok("status"))
          .contains(
              "names: no station with rows matches network unii, station uni/B;",
              "names: there is no mail server");
    }
  }

  @Test
  @Tag("long")
  void a_failed_delivery_is_shown_and_survives_a_restart_with_the_firing_state() throws Exception {
    try (NodeFixture node =
        start(
            """
            alerts:
              - {name: dry, when: "dew_point_temperature < -20", webhook: "HOOK"}
              - {name: outage, when: silent, for: 2h, webhook: "HOOK"}
            """)) {
      hook.status = 307;
      put(client(node.port(), ""), "uni,A,5,50,5", "uni,A,0,50,5", "uni,ARCHIVE,20000,50,5");
      eventually(
          "a failure",
          () ->
              assertThat(client(node.port(), "").ok("alerts --json"))
                  .contains("HTTP status 307; redirects are not followed")
                  .doesNotContain("SECRET"));
      eventually(
          "metrics",
          () ->
              assertThat(node.page("/metrics"))
                  .contains("mesohub_alerts_failing_destinations 1", "mesohub_alerts_pending 1"));
      assertThat(client(node.port(), "").ok("status"))
          .contains("2 rules, 1 firing, 1 undelivered", "dry: delivery to webhook 127.0.0.1:");
      String key = hook.refusedKey;

      node.stop();
      hook.status = 204;
      node.start();
      assertThat(message().getString("id")).isEqualTo(key);

      offset.addAndGet(121 * MINUTE);
      assertThat(subject()).isEqualTo("outage firing: uni/A");
      awaitDelivered(client(node.port(), ""));
      node.restart();
      put(client(node.port(), ""), "uni,A,0,50,90");
      assertThat(List.of(subject(), subject()))
          .containsExactlyInAnyOrder("dry resolved: uni/A", "outage resolved: uni/A");
    }
  }

  @Test
  @Tag("long")
  void a_node_that_was_down_gives_stations_time_to_report() throws Exception {
    try (NodeFixture node = start("alerts: [{name: outage, when: silent, webhook: 'HOOK'}]")) {
      put(client(node.port(), ""), "uni,A,30,50,5", "uni,A,0,50,5");
      node.stop();
      offset.addAndGet(300 * MINUTE);
      node.start();
      put(client(node.port(), ""), "uni,EARLIER,900,50,5");

      assertThat(subject()).isEqualTo("outage firing: uni/EARLIER");
      offset.addAndGet(31 * MINUTE);
      assertThat(subject()).isEqualTo("outage firing: uni/A");
    }
  }

  @Test
  @Tag("long")
  void a_new_leader_continues_where_the_old_one_stopped() throws Exception {
    List<Member> members = NodeFixture.three();
    var nodes =
        new ArrayList<>(
            NodeFixture.startAll(
                members,
                member ->
                    start(
                        NodeFixture.config(
                            folder.resolve(member.id()), new Members(member.id(), members)),
                        "alerts: [{name: frost, when: TMPF < 32, webhook: 'HOOK'}]")));
    try {
      NodeFixture leader =
          eventually(
              "a leader",
              () ->
                  nodes.stream()
                      .filter(node -> node.status().getNode().equals(node.status().getLeader()))
                      .findFirst()
                      .orElseThrow(AssertionError::new));
      Client other = client(nodes.get(nodes.get(0) == leader ? 1 : 0).port(), "");
      put(other, "uni,A,0,20,90", "uni,B,0,20,90");
      assertThat(subject()).isEqualTo("frost firing: 2 stations");
      awaitDelivered(other);

      nodes.remove(leader);
      leader.close();
      eventually("a new leader", () -> other.ok("alerts"));
      put(other, "uni,A,0,50,90");
      assertThat(subject()).isEqualTo("frost resolved: uni/A");
      assertThat(other.ok("alerts")).hasLineCount(2).contains(",firing,uni,B,");
    } finally {
      NodeFixture.closeAll(nodes);
    }
  }

  @Test
  @Tag("long")
  void mail_goes_by_starttls_with_a_login_and_a_refused_address_delays_no_other() throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of(PYTHON))
            && new ProcessBuilder(PYTHON, "-c", "import aiosmtpd").start().waitFor() == 0,
        "no aiosmtpd: install python3-aiosmtpd");
    Duration day = Duration.ofDays(1);
    Authority authority = Authority.create("test", Instant.now(), day, new SecureRandom());
    Certified own = authority.node("smtp", List.of("127.0.0.1"), Instant.now(), day);
    Files.writeString(folder.resolve("ca.pem"), authority.certified().certificatePem());
    Path pem = Files.writeString(folder.resolve("smtp.pem"), own.keyPem() + own.certificatePem());
    Process smtp =
        new ProcessBuilder(PYTHON, "-c", SMTP, pem.toString())
            .redirectError(folder.resolve("smtp.log").toFile())
            .start();
    try {
      BufferedReader mails = smtp.inputReader();
      String yaml =
          """
          mail: {host: 127.0.0.1, port: %s, from: wx@example.org, tls: starttls, authority: ca.pem, user: wx, password: SECRET}
          alerts:
            - {name: outage, when: silent, for: 2h, webhook: "HOOK", mail: [ops@example.org, nobody@example.org]}
          """
              .formatted(mails.readLine());
      try (NodeFixture node = start(yaml)) {
        Client client = client(node.port(), "");
        put(client, "uni,A,200,50,90", "uni,B,200,50,90");
        String id = message().getString("id");
        assertThat(mails.readLine())
            .startsWith(
                "['ops@example.org'] ['<%s@example.org>'] [Mesohub] outage firing: 2 stations"
                    .formatted(id))
            .contains("uni/B: silent for 3 h, last report ");
        put(client, "uni,A,0,50,90");
        assertThat(subject()).isEqualTo("outage resolved: uni/A");
        assertThat(mails.readLine()).contains("[Mesohub] outage resolved: uni/A");
        eventually(
            "the refusal",
            () -> assertThat(client.ok("alerts")).endsWith(",2,mail nobody@example.org\n"));
      }
      assertThat(testResult(yaml.replace("authority: ca.pem,", "")))
          .contains("not from a trusted authority");
      assertThat(testResult(yaml.replace("SECRET", "wrong"))).contains("535");
    } finally {
      smtp.destroy();
    }
  }

  @Test
  @Tag("long")
  void a_reload_keeps_the_state_of_a_rule_and_an_invalid_file_changes_nothing() throws Exception {
    String rule = "- {name: %s, when: '%s', webhook: '%s'}\n";
    try (var second = new Hook();
        var node =
            new NodeProcess(
                folder.resolve("data"),
                "alerts:\n"
                    + rule.formatted("frost", "TMPF < 32", hook.url())
                    + rule.formatted("wet", "RELH > 95", hook.url()))) {
      Client client = client(node.port(), "");
      put(client, "uni,A,1,20,99");
      hook.next(() -> {});
      hook.next(() -> {});
      awaitDelivered(client);

      reload(node, rule.formatted("frost", "TMPX < 32", second.url()));
      eventually(
          "the failed reload",
          () ->
              assertThat(new HttpProbe(node.port()).get("/metrics").text())
                  .contains("mesohub_config_last_reload_successful 0"));
      assertThat(client.ok("alerts")).hasLineCount(3);

      reload(node, rule.formatted("frost", "TMPF < 32", second.url()));
      eventually("one rule", () -> assertThat(client.ok("alerts")).hasLineCount(2));
      put(client, "uni,A,0,50,20");
      assertThat(second.next(() -> {}).getString("text")).startsWith("frost resolved: uni/A");
    }
  }

  @Test
  @Tag("long")
  void a_curator_sets_rules_for_its_networks_with_the_destinations_of_an_administrator()
      throws Exception {
    try (NodeFixture node =
        start(
            """
            security:
              tokens:
              - {principal: ops, token: ops-token, rights: [admin, read, put, curate]}
              - {principal: all, token: all-token, rights: [read, curate]}
              - {principal: root, token: root-token, rights: [admin]}
              - {principal: guest, token: guest-token, rights: [read]}
              - {principal: farm, token: farm-token, rights: [read, curate], networks: [farm]}
            """)) {
      Client ops = client(node.port(), "ops-token");
      Client all = client(node.port(), "all-token");
      Client farm = client(node.port(), "farm-token");
      String outage = "alerts outage --set silent --for 2h --webhook " + hook.url();
      assertThat(client(node.port(), "guest-token").refused(outage, ""))
          .contains("right to curate");
      client(node.port(), "root-token").ok(outage);
      assertThat(ops.ok("alerts hidden --set silent --network uni --mail a@example.org"))
          .contains("warning: alert hidden: there is no mail server");
      String frost = "alerts frost --set TMPF<32 ";
      Map.of(
              "--webhook " + hook.url(),
              "right admin",
              "--mail a@example.org",
              "right admin",
              "--notify hidden",
              "the rules [outage]",
              "--notify outage --network uni",
              "no access to network 'uni'",
              "--notify outage --station uni/A",
              "no access to network 'uni'",
              "--notify outage --scope all",
              "no access to the scope",
              "--notify outage --for soon",
              "for: 'soon'; expected")
          .forEach(
              (options, error) -> assertThat(farm.refused(frost + options, "")).contains(error));
      farm.ok(frost + "--notify outage");
      assertThat(all.refused(frost + "--notify outage", "")).contains("another user");
      assertThat(all.refused("alerts frost --remove", "")).contains("may remove");
      assertThat(ops.refused("alerts outage --remove", "")).contains("frost uses the destinations");

      hook.status = 400;
      put(ops, "uni,A,0,20,90", "farm,B,0,20,90");
      eventually(
          "the refusal",
          () -> {
            offset.addAndGet(1_000_000);
            return assertThat(ops.ok("alerts --json"))
                .contains("HTTP status 400: no channel")
                .doesNotContain("SECRET");
          });
      assertThat(all.ok("alerts --json")).contains("HTTP status 400").doesNotContain("no channel");
      assertThat(farm.ok("alerts --json"))
          .contains("\"notify\":\"outage\"")
          .doesNotContainPattern("\\buni\\b")
          .doesNotContain("hidden", "127.0.0.1", "HTTP status");

      node.stop();
      hook.status = 204;
      node.start();
      assertThat(message().getString("text"))
          .startsWith("frost firing: farm/B\nfarm/B: 20.0 °F at ")
          .contains("http://127.0.0.1:" + node.port() + "/#/station?station=farm/B");
      var http = new HttpProbe(node.port());
      http.send(
              http.request(
                      "/mesohub.v1.AlertService/Remove",
                      "content-type",
                      "application/json",
                      "authorization",
                      "Bearer farm-token")
                  .POST(BodyPublishers.ofString("{\"name\":\"frost\"}")))
          .expect(200);
      assertThat(client(node.port(), "ops-token").ok("alerts"))
          .contains("outage")
          .doesNotContain("frost");
    }
  }

  /** Starts a program of {@code install_alert_receivers}, and waits until its port responds. */
  private Process receiver(int port, String program, String... arguments) throws Exception {
    Path file = Path.of("target/tools", program).toAbsolutePath();
    assumeTrue(Files.isExecutable(file), "no " + file + ": run deploy/slow.sh");
    var command = new ArrayList<>(List.of(file.toString()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("receiver.log").toFile())
            .start();
    receivers.add(process);
    eventually(
        program,
        () ->
            assertThat(catchThrowable(() -> new Socket("127.0.0.1", port).close()) == null)
                .isTrue());
    return process;
  }

  private void awaitPage(int port, String path, Consumer<String> check)
      throws InterruptedException {
    eventually(path, () -> assertThat(new HttpProbe(port).get(path).text()).satisfies(check));
  }

  @Test
  @Tag("slow")
  void alertmanager_gets_an_alert_again_after_its_restart_and_resolves_it() throws Exception {
    int port = FreePorts.one();
    Files.writeString(
        folder.resolve("am.yml"), "{route: {receiver: none}, receivers: [{name: none}]}");
    String program = "alertmanager/bin/prometheus-alertmanager";
    String[] options = {
      "--config.file=am.yml",
      "--storage.path=am",
      "--cluster.listen-address=",
      "--web.listen-address=127.0.0.1:" + port
    };
    Process first = receiver(port, program, options);
    try (NodeFixture node = start("alerts: []")) {
      Client client = client(node.port(), "");
      String path = "/api/v2/alerts";
      client.ok(
          "alerts frost --set TMPF<32 --body alertmanager --webhook http://127.0.0.1:"
              + port
              + path);
      client.ok("alerts --test");
      put(client, "uni,A,0,20,90", "uni,B,0,21,90");
      Consumer<String> both = page -> assertThat(page).contains("uni/A: 20.0 °F", "uni/B: 21.0 °F");
      awaitPage(port, path, both);
      first.destroyForcibly().waitFor();
      receiver(port, program, options);
      awaitPage(port, path, both);
      put(client, "uni,A,0,50,90");
      awaitPage(port, path, page -> assertThat(page).contains("uni/B").doesNotContain("uni/A"));
    }
  }

  @Test
  @Tag("slow")
  void ntfy_accepts_its_own_body_and_the_short_form_of_the_default() throws Exception {
    int port = FreePorts.one();
    Files.writeString(
        folder.resolve("ntfy.yml"),
        "{listen-http: '127.0.0.1:%d', upstream-base-url: '', visitor-request-limit-burst: 100000}"
            .formatted(port));
    receiver(port, "ntfy/bin/ntfy", "serve", "-c", "ntfy.yml");
    try (NodeFixture node = start("publicUrl: https://wx.example.org")) {
      Client client = client(node.port(), "");
      String rule = " --set TMPF<32 --webhook http://127.0.0.1:" + port;
      client.ok("alerts frost" + rule + "/own --body ntfy");
      client.ok("alerts plain" + rule + "/default");
      client.ok("alerts --test");
      put(
          client,
          IntStream.range(0, 80).mapToObj(i -> "uni,S" + i + ",0,20,90").toArray(String[]::new));
      awaitPage(
          port,
          "/own/json?poll=1",
          page ->
              assertThat(page)
                  .contains(
                      "\"title\":\"frost firing: 80 stations\"",
                      "uni/S0: 20.0 °F",
                      "\"click\":\"https://wx.example.org/#/station?station=uni/S0\""));
      awaitPage(port, "/default/json?poll=1", page -> assertThat(page).contains("and 77 more"));
    }
  }

  private String testResult(String yaml) {
    try (NodeFixture node = start(yaml)) {
      var http = new HttpProbe(node.port());
      return http.send(
              http.request("/mesohub.v1.AlertService/Test", "content-type", "application/json")
                  .POST(BodyPublishers.ofString("{}")))
          .expect(200)
          .text();
    }
  }

  private void reload(NodeProcess node, String rules) throws Exception {
    Files.writeString(folder.resolve("data.yaml"), "alerts:\n" + rules);
    // A build under nohup passes its ignored SIGHUP on to the node.
    boolean ignored = new ProcessBuilder("sh", "-c", "kill -HUP $$").start().waitFor() == 0;
    new ProcessBuilder("sh", "-c", "kill -" + (ignored ? "USR1 " : "HUP ") + node.pid())
        .start()
        .waitFor();
  }
}
