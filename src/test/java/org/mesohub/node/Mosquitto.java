package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A mosquitto broker on loopback, with persistent sessions. */
final class Mosquitto implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/mosquitto");

  final int port;

  private final Path folder;
  private Process process;

  /**
   * @param more lines of configuration, such as another listener
   */
  Mosquitto(Path folder, String more) throws Exception {
    assumeInstalled();
    this.port = freePort();
    this.folder = Files.createDirectories(folder);
    Files.writeString(
        folder.resolve("mosquitto.conf"),
        """
        per_listener_settings true
        user %s
        persistence true
        persistence_location %s/
        max_queued_messages 0
        listener %d 127.0.0.1
        allow_anonymous true
        %s
        """
            .formatted(System.getProperty("user.name"), folder, port, more));
    start();
  }

  static void assumeInstalled() {
    assumeTrue(
        Files.isExecutable(PROGRAM) && Files.isExecutable(Path.of("/usr/bin/mosquitto_pub")),
        "no mosquitto: install mosquitto and mosquitto-clients");
  }

  static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  void start() throws Exception {
    process =
        new ProcessBuilder(PROGRAM.toString(), "-c", folder.resolve("mosquitto.conf").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("mosquitto.log").toFile())
            .start();
    NodeFixture.eventually("mosquitto listens", this::connect);
  }

  private boolean connect() {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Publishes each line with QoS 1; single quotes stand for double ones. */
  void publish(String topic, List<String> lines, String... options) throws Exception {
    var command =
        new ArrayList<>(
            List.of("mosquitto_pub", "-h", "127.0.0.1", "-p", "" + port, "-q", "1", "-t", topic));
    command.add(lines.size() == 1 ? "-s" : "-l");
    command.addAll(List.of(options));
    run(String.join("\n", lines).replace('\'', '"'), command);
  }

  static void run(String input, List<String> command) throws Exception {
    Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var in = program.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);
    assertThat(program.waitFor()).as(output).isZero();
  }

  /** Stops the broker, which saves its sessions. */
  @Override
  public void close() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }
}
