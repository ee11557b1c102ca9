package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.access.Client;

/** Stored keys of consoles, at a node that starts without the section {@code senders}. */
class ConsoleKeysIT {
  private static final String STORED = " 200 OK";
  private static final String UNKNOWN = " 401 ";

  @TempDir static Path folder;
  private static NodeFixture node;
  private static Client ops;

  @BeforeAll
  static void start() throws ConfigException {
    node = new NodeFixture(config(""));
    ops = new Client(node.port(), "", List.of());
    ops = token("ops --rights read,put,delete,curate,admin");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static NodeConfig config(String more) throws ConfigException {
    String yaml = "data: '%s'\nlisten: 127.0.0.1:0\nsecurity: {trustedProxies: [127.0.0.1]}\n";
    return ConfigFile.parse("node", yaml.formatted(folder.resolve("data")) + more, folder);
  }

  private static Client token(String arguments) {
    return new Client(node.port(), ops.ok("token create " + arguments).strip(), List.of());
  }

  private static String key(String station) {
    return ops.ok("console create " + station).strip();
  }

  private static String id(String network) {
    return ops.ok("console list")
        .lines()
        .filter(line -> line.contains("," + network + ","))
        .findFirst()
        .orElseThrow()
        .split(",", -1)[0];
  }

  private static String send(int port, String request) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static String report(int port, String key, int day) throws IOException {
    return send(
        port,
        "GET /data/report/%s?&dateutc=2024-1-%d+0:0:0&tempf=50 HTTP/1.0\r\n\r\n"
            .formatted(key, day));
  }

  private static String rows(String station) {
    return ops.ok("get --from 2024-01-01 --to 2025-01-01 --station " + station);
  }

  @Test
  void the_public_port_takes_odd_requests_and_no_log_has_the_key() throws Exception {
    Path audit = folder.resolve("audit.log");
    try (var log = new CapturedLog()) {
      Logging.apply(config("log: {level: debug, audit: '" + audit + "'}").log());
      String key = key("odd/A");
      String post = "POST /data/report/%s HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n\r\n%s";
      for (String host : List.of("", "my_server:", "a b")) {
        assertThat(send(node.port(), post.formatted(key, host, 8, "tempf=50")))
            .contains(STORED)
            .endsWith("\r\n\r\nOK");
      }
      assertThat(send(node.port(), post.formatted(key, "", 8, "tempf=50").replace(" /", " //")))
          .contains(STORED);
      String get = "GET /weatherstation/updateweatherstation.php?PASSWORD=%s&%s HTTP/1.1\r\n\r\n";
      String capitalized = Character.toUpperCase(key.charAt(0)) + key.substring(1);
      assertThat(send(node.port(), get.formatted(capitalized, "tempf=50&x=%")))
          .endsWith("success\n");
      assertThat(send(node.port(), get.formatted(key, "dateutc=2024-1-1 0:0:0")))
          .contains(" 400 ")
          .doesNotContain(key);
      assertThat(send(node.port(), post.formatted(key, "", 16_385, "x".repeat(16_385))))
          .contains(" 413 ");
      assertThat(ops.ok("console list")).doesNotContain(key);
      ops.ok("console revoke " + id("odd"));
      assertThat(report(node.port(), key, 1)).contains(UNKNOWN).doesNotContain(key);
      assertThat(log.text() + Files.readString(audit))
          .contains("ConsoleService/Create", "ConsoleService/Revoke")
          .doesNotContainIgnoringCase(key);
    }
  }

  @Test
  void guessing_is_limited_on_the_public_port() throws IOException {
    String request = "GET /data/report/%s?tempf=50 HTTP/1.0\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n";
    for (int guess = 0; guess < 20; guess++) {
      assertThat(send(node.port(), request.formatted(guess))).contains(UNKNOWN);
    }
    assertThat(send(node.port(), request.formatted(key("guess/A")))).contains(" 429 ");
  }

  @Test
  void keys_need_the_right_to_their_network_and_outlast_their_creator() throws IOException {
    key("theirs/A");
    Client farmer = token("farmer --rights read,put --network mine");
    String key = farmer.ok("console create mine/A").strip();
    assertThat(farmer.ok("console list")).contains("mine,A", "farmer").doesNotContain("theirs");
    assertThat(farmer.refused("console create theirs/B", "")).contains("network 'theirs'");
    assertThat(farmer.refused("console revoke " + id("theirs"), "")).contains("no console key");
    assertThat(token("reader --rights read").refused("console create mine/A", "")).contains("put");
    assertThat(ops.refused("console create valley@lab/A", "")).contains("partner");
    assertThat(ops.refused("console create A", "")).contains("needs a network");
    report(node.port(), key, 2);
    assertThat(farmer.ok("commits --principal console:mine/A#" + id("mine"))).hasLineCount(2);
    ops.ok("token revoke farmer");
    assertThat(report(node.port(), key, 1)).contains(STORED);
  }

  @Test
  void a_key_stays_with_its_station_when_another_takes_its_id() throws IOException {
    String first = key("old/ROOF");
    report(node.port(), first, 1);
    ops.ok("station rename old/ROOF SHED");
    report(node.port(), first, 2);
    ops.ok("station release old/ROOF --from 2024-01-03");
    String second = key("old/ROOF");
    ops.ok("network rename old new");
    report(node.port(), first, 4);
    report(node.port(), second, 5);
    assertThat(rows("new/SHED")).contains("01-01T", "01-02T", "01-04T").doesNotContain("01-05T");
    assertThat(rows("new/ROOF")).contains("01-05T").doesNotContain("01-04T");
    assertThat(ops.ok("console list")).contains("new,SHED", "new,ROOF");
  }

  @Test
  void a_reload_opens_the_listener_and_only_that_takes_configured_keys() throws Exception {
    String senders =
        "senders: {listen: '127.0.0.1:%d', stations: [{network: n, station: A, key: from-the-file}]}";
    node.node().reload(config(senders.formatted(0)));
    var open =
        Pattern.compile("weather consoles on 127.0.0.1:(\\d+)").matcher(ops.ok("status --json"));
    assertThat(open.find()).isTrue();
    int port = Integer.parseInt(open.group(1));
    try (var log = new CapturedLog();
        var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Logging.apply("info", false);
      node.node().reload(config(senders.formatted(taken.getLocalPort())));
      node.node().reload(config(senders.formatted(node.port())));
      assertThat(log.text())
          .contains(
              "senders.listen stays 127.0.0.1:" + port, "cannot listen", "is the public port");
    }
    assertThat(report(port, key("n/B"), 1)).contains(STORED);
    assertThat(report(port, "from-the-file", 1)).contains(STORED);
    assertThat(report(node.port(), "from-the-file", 1)).contains(UNKNOWN);
    try (var taken = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.2"))) {
      node.node().reload(config(senders.formatted(taken.getLocalPort()).replace(".1:", ".2:")));
    }
    assertThat(report(port, "from-the-file", 2)).contains(STORED);
    node.node().reload(config(""));
    assertThat(ops.ok("status --json")).doesNotContain("weather consoles");
  }
}
