package org.mesohub.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import org.mesohub.Resources;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;

/** A node of the demo, which runs as a child process. */
final class DemoNode {
  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  static final String JAR = new File(System.getProperty("java.class.path")).getAbsolutePath();

  /** Five nodes have to start quickly on two cores, and fit into 3 GB. */
  private static final String JVM_OPTIONS =
      "-Xms128m -Xmx384m -XX:MetaspaceSize=128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
          + " --sun-misc-unsafe-memory-access=allow";

  private static final Duration WAIT_MAX = Duration.ofMinutes(5);
  private static final int TIMEOUT_MS = 2_000;
  private static final int POLL_MS = 200;

  final String name;
  final String address;
  private final Sandbox sandbox;
  private final ToIntBiFunction<String[], Console> cli;
  private Process process;

  /** Starts a node with a memcached address, which may be empty, and options of {@code serve}. */
  DemoNode(
      Sandbox sandbox,
      ToIntBiFunction<String[], Console> cli,
      String name,
      String memcached,
      String... options)
      throws IOException {
    this.sandbox = sandbox;
    this.cli = cli;
    this.name = name;
    address = sandbox.newAddress();
    String yaml =
        Resources.text(DemoNode.class, "node.yaml.in").formatted(address, name, memcached);
    Files.writeString(sandbox.folder.resolve(name + ".yaml"), yaml);
    process = serve(options);
  }

  private Process serve(String... options) throws IOException {
    var command = new ArrayList<>(List.of(JAVA, "-Djava.io.tmpdir=" + sandbox.folder));
    Collections.addAll(command, JVM_OPTIONS.split(" "));
    Collections.addAll(command, "-jar", JAR, "serve", "--config", name + ".yaml");
    Collections.addAll(command, options);
    return sandbox.start(name, command);
  }

  long pid() {
    return process.pid();
  }

  void restartIfDead() throws IOException {
    process = process.isAlive() ? process : serve();
  }

  /** Runs a client command against the node, in this process, and returns its output. */
  String run(String words, String... more) {
    var args = new ArrayList<>(List.of(words.split(" ")));
    Collections.addAll(args, more);
    var out = new ByteArrayOutputStream();
    var messages = new ByteArrayOutputStream();
    var err = new PrintStream(messages, true, UTF_8);
    var env = Map.of("MESOHUB_NODE", address);
    var console = new Console(InputStream.nullInputStream(), out, err, false, false, false, env);
    int code = cli.applyAsInt(args.toArray(String[]::new), console);
    if (code != ExitCode.OK) {
      throw new CliException(
          code, "'%s' failed at %s:\n%s".formatted(words, name, messages.toString(UTF_8).strip()));
    }
    return out.toString(UTF_8).strip();
  }

  /** Tries twice, because the first TLS handshake of a JVM can time out on a busy machine. */
  void joinPeer(String sharedNetwork, String invitation) {
    try {
      run("peer join --share", sharedNetwork, invitation);
    } catch (CliException e) {
      if (e.exitCode() != ExitCode.UNAVAILABLE) {
        throw e;
      }
      run("peer join --share", sharedNetwork, invitation);
    }
  }

  /** The JSON at a path; empty unless the node responds with success. */
  Optional<JsonObject> get(String path) {
    try {
      var http =
          (HttpURLConnection)
              URI.create("http://" + address + path).toURL().openConnection(Proxy.NO_PROXY);
      http.setConnectTimeout(TIMEOUT_MS);
      http.setReadTimeout(TIMEOUT_MS);
      try (InputStream in = http.getInputStream()) {
        return Optional.of(new JsonObject(new String(in.readAllBytes(), UTF_8)));
      } catch (IOException e) {
        http.disconnect(); // an unread error response keeps its socket open
        throw e;
      }
    } catch (IOException | DecodeException e) {
      return Optional.empty();
    }
  }

  /** Waits until the node is ready and its status meets a condition; fails with its log. */
  void await(String goal, Predicate<JsonObject> condition)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (get("/health/ready").isEmpty() || get("/pages/cluster").filter(condition).isEmpty()) {
      if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
        String cause = process.isAlive() ? "timed out" : "exit code " + process.exitValue();
        String log = new String(Files.readAllBytes(sandbox.log(name)), UTF_8);
        throw new CliException(
            ExitCode.UNAVAILABLE,
            "%s did not %s (%s); check that 3 GB of memory are free, and its log:\n%s"
                .formatted(name, goal, cause, log));
      }
    }
  }
}
